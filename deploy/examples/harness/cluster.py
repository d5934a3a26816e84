"""A cluster of three processes of `millrace server` on loopback, and a load balancer before them, as production has one."""

import json
import os
import pathlib
import secrets
import signal
import sys
import urllib.error
import urllib.request

from harness.ports import Ports
from harness.trouble import Trouble, until

SIZE = 3
READY_SECONDS = 60
PROBE_SECONDS = 2
BALANCER = pathlib.Path(__file__).resolve().parent / "balancer.py"


class Node:
    def __init__(self, number, ports):
        self.number, self.process = number, None
        self.api, self.peer, self.admin = (f"127.0.0.1:{ports.take()}" for _ in range(3))

    def is_ready(self):
        if not self.process.runs():
            raise Trouble(f"node {self.number} ended")
        return self.ask("/health/ready") is not None

    def ask(self, path):
        """What the admin port answers, or None if it does not."""
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(f"http://{self.admin}{path}", timeout=PROBE_SECONDS) as answer:
                return answer.read()
        except (urllib.error.URLError, OSError):
            return None


class Cluster:
    """Starts it and waits until all nodes take requests."""

    def __init__(self, stage, flags):
        self.stage, self.flags, self.ports = stage, flags, Ports()
        self.root = {"AccessKeyId": "MILLRACEEXAMPLESROOT", "SecretAccessKey": secrets.token_hex(20)}
        self.root_file = stage.directory / "root-credentials"
        self.root_file.write_text("{AccessKeyId}:{SecretAccessKey}\n".format(**self.root))
        self.nodes = [Node(number, self.ports) for number in range(1, SIZE + 1)]
        for node in self.nodes:
            self.start(node)
        for node in self.nodes:
            self.await_ready(node)
        self.listen = f"127.0.0.1:{self.ports.take()}"
        apis = [node.api for node in self.nodes]
        stage.process("balancer", [sys.executable, BALANCER, self.listen, *apis])

    def start(self, node):
        """Starts a node, also again on what it has on disk."""
        command = [self.stage.millrace, "server", "--node-id", node.number]
        command += ["--data-dir", self.stage.directory / f"node-{node.number}", "--advertise", "127.0.0.1"]
        command += ["--listen", node.api, "--peer-listen", node.peer, "--admin-listen", node.admin]
        command += ["--seeds", ",".join(each.peer for each in self.nodes), "--bootstrap-expect", SIZE, "--insecure-peers"]
        command += ["--auth", "enforce", "--root-credentials-file", self.root_file, *self.flags]
        node.process = self.stage.process(f"node-{node.number}", command)

    def await_ready(self, node):
        until(f"node {node.number} takes requests", node.is_ready, READY_SECONDS)

    def leader_of(self, queue):
        """The node that leads the first partition of a queue, or a topic, as any running node sees it."""
        return until(f"a leader of {queue}", lambda: self.find_leader(queue), READY_SECONDS)

    def find_leader(self, queue):
        running = {node.number: node for node in self.nodes if node.process.runs()}
        for node in running.values():
            status = json.loads(node.ask("/status") or "{}")
            for replica in status.get("replicas", []):
                # For a while after a death, some still name the dead.
                if (replica["queue"] or "").endswith(f"/{queue}") and replica["leader"] in running:
                    return running[replica["leader"]]
        return None

    def kill(self, node):
        """SIGKILL: no buffer of its own gets written."""
        if not node.process.runs():
            raise Trouble(f"node {node.number} ended by itself")
        node.process.send(signal.SIGKILL)
        node.process.wait(PROBE_SECONDS)

    def environment(self, key):
        """What an application finds its endpoint and its credentials by; nothing of this user's own settings for AWS."""
        ours = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")}
        return ours | {
            "AWS_ENDPOINT_URL": f"http://{self.listen}",
            "AWS_ACCESS_KEY_ID": key["AccessKeyId"],
            "AWS_SECRET_ACCESS_KEY": key["SecretAccessKey"],
            "AWS_DEFAULT_REGION": "us-east-1",
            "AWS_CONFIG_FILE": os.devnull,
            "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
            "NO_PROXY": "127.0.0.1",
            "no_proxy": "127.0.0.1",
            "PYTHONDONTWRITEBYTECODE": "1",
            "PYTHONUNBUFFERED": "1",
        }
