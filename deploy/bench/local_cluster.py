"""Nodes of one binary on loopback, and a minimal client, for the measurements in this directory.

    with Cluster(binary, nodes=3, port=21_000, signed=True) as cluster:
        url = cluster.client().call("sqs", "CreateQueue", QueueName="jobs")["QueueUrl"]

Node `n`, counted from 0, has the three ports from `port + 3 * n`: API, peers and admin.
The data is in a temporary directory under `TMPDIR`, which should be on a real disk.
"""

import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "node/tests/clients/python"))
from security.flooding.wire import request  # noqa: E402

HOST = "127.0.0.1"
ROOT = ("root", "a-secret-of-twenty-or-more-characters")
READY_SECONDS = CALL_SECONDS = 120


class Cluster:
    """`flags` go to every node. `wrapper` is a command that runs each node, such as a profiler."""

    def __init__(self, binary, nodes=3, port=21_000, signed=False, flags=(), wrapper=(), env=None):
        self.binary, self.signed = str(Path(binary).resolve()), signed
        self.flags, self.wrapper, self.env = list(flags), list(wrapper), env or {}
        self.ports = [port + 3 * node for node in range(nodes)]
        self.processes = {}

    def __enter__(self):
        self.temporary = tempfile.TemporaryDirectory(prefix="millrace-bench-")
        self.directory = Path(self.temporary.name)
        try:
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.kill()
        self.temporary.cleanup()

    def start(self):
        """Starts each node that is not running, on the data that it has, and waits for all."""
        for node in range(len(self.ports)):
            if node not in self.processes:
                self.processes[node] = self.spawn(node)
        deadline = time.monotonic() + READY_SECONDS
        while any(self.page(node, "/health/ready") is None for node in self.processes):
            for node, process in self.processes.items():
                if process.poll() is not None or time.monotonic() > deadline:
                    raise RuntimeError(f"node {node} is not ready:\n{self.log(node)[-3_000:]}")
            time.sleep(0.1)

    def spawn(self, node):
        seeds = ",".join(f"{HOST}:{port + 1}" for port in self.ports)
        command = [*self.wrapper, self.binary, "server", f"--node-id={node + 1}"]
        command += [f"--data-dir={self.directory}/{node}", f"--advertise={HOST}"]
        command += [f"--seeds={seeds}", f"--bootstrap-expect={len(self.ports)}", "--insecure-peers"]
        for offset, name in enumerate(["listen", "peer-listen", "admin-listen"]):
            command.append(f"--{name}={HOST}:{self.ports[node] + offset}")
        command += self.flags
        env = {**os.environ, "MILLRACE_OPEN_METRICS": "true", **self.env}
        # Builds from before access control would reject the flag.
        env["MILLRACE_AUTH"] = "enforce" if self.signed else "off"
        if self.signed:
            env["MILLRACE_ROOT_ACCESS_KEY_ID"], env["MILLRACE_ROOT_SECRET_ACCESS_KEY"] = ROOT
        with open(self.directory / f"{node}.log", "a") as log:
            return subprocess.Popen(command, env=env, cwd=self.directory, stdout=log, stderr=log)

    def kill(self, *nodes):
        """Kills the given nodes, or all."""
        for node in nodes or list(self.processes):
            process = self.processes.pop(node)
            process.kill()
            process.wait()

    def log(self, node):
        return (self.directory / f"{node}.log").read_text(errors="replace")

    def page(self, node, path):
        """A page of the admin port, or None if the node does not serve it now."""
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(f"http://{HOST}:{self.ports[node] + 2}{path}", timeout=10) as reply:
                return reply.read().decode()
        except OSError:
            return None

    def endpoint(self, node=0):
        return f"http://{HOST}:{self.ports[node]}"

    def client(self, node=0, keys=None):
        """A new connection. In a signed cluster it signs with `keys`, or as the root user."""
        return Client(self.ports[node], keys or (ROOT if self.signed else None))

    def cpu_seconds(self):
        """The CPU time of each running node so far."""
        ticks = os.sysconf("SC_CLK_TCK")
        return [(int(stat[11]) + int(stat[12])) / ticks for stat in self.stats()]

    def rss_bytes(self):
        """The resident memory of each running node."""
        return [int(stat[21]) * os.sysconf("SC_PAGESIZE") for stat in self.stats()]

    def stats(self):
        files = (Path(f"/proc/{process.pid}/stat") for _, process in sorted(self.processes.items()))
        return [file.read_text().rpartition(")")[2].split() for file in files]


class Rejected(Exception):
    def __init__(self, status, body):
        super().__init__(f"{status}: {body}")
        self.status, self.body = status, body


class Client:
    """One lasting connection, without retries. `keys` is an access key id and its secret."""

    def __init__(self, port, keys=None):
        self.keys = keys
        self.socket = socket.create_connection((HOST, port), CALL_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.replies = self.socket.makefile("rb")

    def call(self, service, operation, **members):
        """The parsed reply of a JSON service, or the XML text of another. Raises `Rejected`."""
        self.send(service, operation, **members)
        return self.reply()

    def send(self, service, operation, **members):
        self.socket.sendall(request(self.keys, service, operation, members))

    def reply(self):
        first = self.replies.readline()
        if not first:
            raise ConnectionError("the node closed the connection")
        headers = {}
        while line := self.replies.readline().strip():
            name, _, value = line.decode().partition(":")
            headers[name.lower()] = value.strip()
        status = int(first.split()[1])
        body = self.replies.read(int(headers.get("content-length", 0))).decode()
        if status >= 300:
            raise Rejected(status, body)
        return json.loads(body or "{}") if "json" in headers.get("content-type", "") else body

    def close(self):
        self.replies.close()
        self.socket.close()
