"""Runs `millrace` against the URL in the first argument, with MILLRACE_BINARY."""

import contextlib
import http.client
import http.server
import json
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor

from support.identities import root
from support.wait import until

URL = sys.argv[1]
ROOT = root([URL])
USAGE, NOT_FOUND, DENIED, UNREACHABLE, TROUBLE, PARTIAL = 2, 5, 6, 7, 8, 9


class Shell:
    """Runs commands as a caller. Each check has its own account."""

    def __init__(self, caller):
        self.caller = caller
        self.sqs = self.caller.client("sqs")
        self.directory = tempfile.TemporaryDirectory()

    def for_one_check(self):
        return Shell(ROOT.account())

    def clean(self):
        self.directory.cleanup()

    @contextlib.contextmanager
    def start(self, line, **streams):
        env = {"AWS_ACCESS_KEY_ID": self.caller.key, "AWS_SECRET_ACCESS_KEY": self.caller.secret}
        env |= {"AWS_ENDPOINT_URL": URL, "HOME": self.directory.name}
        env["TERM"] = "xterm"
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | streams
        words = [os.environ["MILLRACE_BINARY"], *shlex.split(line)]
        with subprocess.Popen(words, env=env, cwd=self.directory.name, text=True, **streams) as process:
            try:
                yield process
            finally:
                process.kill()

    def __call__(self, line, status=0, **streams):
        with self.start(line, **streams) as process:
            out, self.errors = process.communicate(timeout=120)
        assert status in (None, process.returncode), (line, process.returncode, out, self.errors)
        return out

    def json(self, line, status=0):
        return json.loads(self(f"{line} --output json", status))

    def bodies(self, line):
        return sorted(message["Body"] for message in self.json(line))

    def write(self, name, data):
        pathlib.Path(self.directory.name, name).write_bytes(data)

    def kill(self, count):
        """Receives from `orders` until `dead` has this many messages."""
        source, dead = (self.sqs.get_queue_url(QueueName=name)["QueueUrl"] for name in ("orders", "dead"))

        def are_dead():
            while self.sqs.receive_message(QueueUrl=source, MaxNumberOfMessages=10).get("Messages"):
                pass
            found = self.sqs.get_queue_attributes(QueueUrl=dead, AttributeNames=["All"])
            return found["Attributes"]["ApproximateNumberOfMessages"] == str(count)

        until("the dead letters", are_dead)

    def dead_letters(self, count):
        url = self("queue create orders --dead-letter-queue dead --max-receives 1 --visibility-timeout 0").strip()

        def send(first):
            entries = [{"Id": str(n), "MessageBody": json.dumps({"n": n})} for n in range(first, first + 10)]
            self.sqs.send_message_batch(QueueUrl=url, Entries=entries)

        with ThreadPoolExecutor(8) as pool:
            list(pool.map(send, range(0, count, 10)))
            list(pool.map(self.kill, [count] * 4))


@contextlib.contextmanager
def proxy(operation, after, members=None):
    """Calls `after(input)` when the cluster has answered `operation`. True loses the response.

    The name of an exception replaces the response. `members` replace those of a JSON response.
    """

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_POST(self):
            body = self.rfile.read(int(self.headers["content-length"]))
            node = http.client.HTTPConnection(URL.removeprefix("http://"), timeout=60)
            node.request("POST", "/", body, dict(self.headers))
            response = node.getresponse()
            answer, fault = response.read(), None
            if self.headers.get("x-amz-target", "").endswith(operation):
                fault = after(json.loads(body))
                answer = json.dumps(json.loads(answer) | members).encode() if members else answer
            if str(fault).endswith("Exception"):
                response.status, answer, fault = 400, json.dumps({"__type": fault}).encode(), None
            if fault:
                self.close_connection = True
            else:
                self.wfile.write(b"HTTP/1.1 %d -\r\ncontent-length: %d\r\n\r\n%s" % (response.status, len(answer), answer))

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        yield f"--endpoint http://127.0.0.1:{server.server_port}"
        server.shutdown()


def says(text, *parts):
    assert all(part in text for part in parts), (parts, text)
