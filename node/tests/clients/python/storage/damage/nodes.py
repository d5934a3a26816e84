"""Three nodes that the script starts and kills itself, and plain HTTP calls that retry nothing."""

import contextlib
import http.client
import json
import os
import re
import shutil
import subprocess
import time
import urllib.error
import urllib.request

TARGETS = {"sqs": ("AmazonSQS", "1.0"), "kinesis": ("Kinesis_20131202", "1.1"), "firehose": ("Firehose_20150804", "1.1")}
FLAGS = {
    "auth": "off",
    "insecure-peers": "true",
    "service-metrics": "false",
    "unlimited-shards": "true",
    "bootstrap-expect": 3,
    "worker-threads": 1,
    "segment-bytes": 4 << 20,
    "scrub-bytes-per-second": 1 << 30,
    "scrub-pause-seconds": 1,
    "park-after-seconds": 3600,
}
ENVIRONMENT = {name: value for name, value in os.environ.items() if not re.match("MILLRACE_(?!LOG$)", name)}


class Failed(Exception):
    """A call that may succeed later."""


class Node:
    def __init__(self, number, directory, addresses):
        self.number, (self.api, self.peer, self.admin) = number, addresses
        self.data, self.log_file = directory / f"node-{number}", directory / f"node-{number}.log"
        self.process = None

    def log(self):
        return self.log_file.read_text(errors="replace")

    def has_ended(self):
        return self.process is not None and self.process.poll() is not None

    def get(self, path):
        """A page of the admin port, or None."""
        with contextlib.suppress(OSError, http.client.HTTPException):
            with urllib.request.urlopen(f"http://{self.admin}{path}", timeout=60) as reply:
                return reply.read().decode()
        return None

    def is_ready(self):
        return self.get("/health/ready") is not None

    def metric(self, *names):
        """The sum of all series of these metrics, or None if the node does not show them."""
        values = re.findall(rf"^millrace_(?:{'|'.join(names)})(?:{{.*}})? (\S+)$", self.get("/metrics") or "", re.M)
        return sum(map(float, values)) if values else None

    def call(self, service, operation, body, timeout, invocation=None):
        target, version = TARGETS[service]
        headers = {"X-Amz-Target": f"{target}.{operation}", "Content-Type": f"application/x-amz-json-{version}"}
        if invocation:
            headers["amz-sdk-invocation-id"] = invocation
        request = urllib.request.Request(f"http://{self.api}/", json.dumps(body).encode(), headers)
        try:
            with urllib.request.urlopen(request, timeout=timeout) as reply:
                return json.loads(reply.read() or "{}")
        except urllib.error.HTTPError as error:
            raise Failed(f"{operation}: {error.code} {error.read().decode()}") from None
        except (OSError, http.client.HTTPException) as error:
            raise Failed(f"{operation}: {error!r}") from None


class Nodes(list):
    """`timeout` limits each wait, in seconds."""

    def __init__(self, binary, directory, addresses, timeout):
        super().__init__(Node(n + 1, directory, addresses[3 * n : 3 * n + 3]) for n in range(3))
        self.binary, self.timeout = binary, timeout

    def start(self, **changes):
        flags = {**FLAGS, "seeds": ",".join(node.peer for node in self)}
        flags.update((name.replace("_", "-"), value) for name, value in changes.items())
        for node in self:
            own = {"node-id": node.number, "data-dir": node.data, "listen": node.api}
            own.update({"peer-listen": node.peer, "admin-listen": node.admin})
            command = [self.binary, "server", *(f"--{name}={value}" for name, value in {**flags, **own}.items())]
            with node.log_file.open("a") as log:
                node.process = subprocess.Popen(command, env=ENVIRONMENT, stdout=log, stderr=log)

    def kill(self):
        running = [node for node in self if node.process]
        for node in running:
            node.process.kill()
        for node in running:
            node.process.wait()
            node.process = None

    def restart(self, **changes):
        self.kill()
        self.start(**changes)
        self.await_ready()

    def command(self, *words):
        """Runs `millrace`. Returns whether it succeeded, and what it printed."""
        environment = {**ENVIRONMENT, "MILLRACE_SERVER": self[0].peer}
        ended = subprocess.run(
            [self.binary, *map(str, words)], env=environment, capture_output=True, text=True, timeout=600
        )
        return ended.returncode == 0, ended.stdout + ended.stderr

    def until(self, what, is_so, may_end=False):
        """Polls until `is_so` returns a true value. It may raise `Failed` meanwhile."""
        end, last = time.monotonic() + self.timeout, ""
        while True:
            try:
                if value := is_so():
                    return value
            except Failed as failure:
                last = f": {failure}"
            for node in self:
                assert may_end or not node.has_ended(), f"node {node.number} ended: {node.log().splitlines()[-1]}"
            assert time.monotonic() < end, f"waited {self.timeout} s for {what}{last}"
            time.sleep(0.05)

    def await_ready(self):
        self.until("the nodes to be ready", lambda: all(node.is_ready() for node in self))

    def await_scrub(self, passes=2):
        """Two passes that end from now on include a whole one."""
        count = lambda node: node.metric("scrub_passes_total") or 0
        for node, before in [(node, count(node)) for node in self]:
            self.until(f"the scrubber of node {node.number}", lambda: count(node) >= before + passes)

    def save(self, directory):
        for node in self:
            copy_with_links(node.data, directory / node.data.name)

    def load(self, directory):
        self.clear_data()
        for node in self:
            copy_with_links(directory / node.data.name, node.data)

    def clear_data(self):
        self.kill()
        for node in self:
            shutil.rmtree(node.data, ignore_errors=True)
            node.log_file.write_text("")

    def keep_logs(self, directory):
        directory.mkdir(exist_ok=True)
        for node in self:
            shutil.copy(node.log_file, directory)


def copy_with_links(source, target):
    """Names that share a file in `source` share one in `target`."""
    copies = {}

    def copy(old, new):
        first = copies.setdefault(os.stat(old).st_ino, new)
        return shutil.copyfile(old, new) if first == new else os.link(first, new)

    shutil.copytree(source, target, copy_function=copy)
