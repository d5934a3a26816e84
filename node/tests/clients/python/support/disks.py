"""Three nodes on small disks, and ballast files that fill those disks as another program would."""

import errno
import functools
import json
import os
import urllib.error
import urllib.request

from botocore.exceptions import ClientError

from support import wait
from support.cluster import client, code

# Seconds. One wait may be for filling or draining a whole disk on an overloaded machine.
TIMEOUT = 300


until = functools.partial(wait.until, seconds=TIMEOUT, pause=0.02)


def taken(throttling, call, **arguments):
    """The reply to a call, or None if it gets the error `throttling`. Other errors are raised."""
    try:
        return call(**arguments)
    except ClientError as error:
        if code(error) != throttling:
            raise
        return None


class Node:
    """One node: clients that retry nothing, its admin port, and its disk."""

    def __init__(self, endpoint, admin, directory):
        once = {"total_max_attempts": 1}
        for service in ("sqs", "sns", "kinesis", "firehose", "dynamodb"):
            setattr(self, service, client(endpoint, service=service, retries=once))
        self.admin, self.directory = admin, directory
        self.ballast = os.open(os.path.join(directory, "ballast"), os.O_CREAT | os.O_RDWR)

    def get(self, path):
        try:
            with urllib.request.urlopen(f"http://{self.admin}{path}", timeout=TIMEOUT) as reply:
                return reply.read().decode()
        except urllib.error.HTTPError as error:
            return error.read().decode()

    def status(self):
        return json.loads(self.get("/status"))

    def is_full(self):
        return self.status()["disk_full"]

    def replica(self, name):
        """Its replica of a resource with one group, or of the catalog for None."""
        for replica in self.status()["replicas"]:
            if replica["group"] == 0 if name is None else (replica["queue"] or "").endswith(f"/{name}"):
                return replica
        return None

    def free_bytes(self):
        disk = os.statvfs(self.directory)
        return disk.f_bavail * disk.f_frsize

    def fill_to(self, percent):
        """Resizes the ballast so that this share of the disk is used. 100 is to the last byte."""
        disk = os.statvfs(self.directory)
        wanted_free = int(disk.f_blocks * (100 - percent) / 100) * disk.f_frsize
        while (more := self.free_bytes() - wanted_free) > 0:
            try:
                os.posix_fallocate(self.ballast, os.fstat(self.ballast).st_size, min(more, 8 << 20))
            except OSError as error:
                # The node has written something in between.
                assert error.errno == errno.ENOSPC, error
        os.ftruncate(self.ballast, max(0, os.fstat(self.ballast).st_size + more))

    def leave(self, size):
        """Leaves the node so many bytes of its disk in all. It may have to shrink its log for that."""
        disk = os.statvfs(self.directory)
        ballast = disk.f_blocks * disk.f_frsize - size
        until("the log to shrink", lambda: self.fill_to(88) or os.fstat(self.ballast).st_size >= ballast)
        os.ftruncate(self.ballast, ballast)

    def empty(self):
        os.ftruncate(self.ballast, 0)


def nodes_of(arguments):
    """The nodes of a command line: URL, admin address and data directory of each."""
    return [Node(*arguments[at : at + 3]) for at in range(0, len(arguments), 3)]


def until_room(nodes):
    until("all disks to have room", lambda: not any(node.is_full() for node in nodes))


def leader(nodes, name):
    """The node that leads a resource with one group, or the catalog for None."""
    return until("a leader", lambda: next((n for n in nodes if (n.replica(name) or {}).get("leads")), None))


class Queue:
    """A queue, and the messages that it has acknowledged."""

    def __init__(self, node, name):
        self.sqs, self.name = node.sqs, name
        # Long enough that no message comes twice on a slow machine.
        self.url = self.sqs.create_queue(QueueName=name, Attributes={"VisibilityTimeout": "600"})["QueueUrl"]
        self.bodies, self.number = set(), 0

    def body(self, size):
        self.number += 1
        return f"{self.number} ".ljust(size, "x")

    def send(self, size):
        """Whether a message was taken rather than throttled."""
        body = self.body(size)
        if not taken("RequestThrottled", self.sqs.send_message, QueueUrl=self.url, MessageBody=body):
            return False
        self.bodies.add(body)
        return True

    def drain(self):
        """Receives and deletes every acknowledged message."""

        def is_drained():
            reply = self.sqs.receive_message(QueueUrl=self.url, MaxNumberOfMessages=10, WaitTimeSeconds=1)
            messages = reply.get("Messages", [])
            if messages:
                entries = [{"Id": str(n), "ReceiptHandle": m["ReceiptHandle"]} for n, m in enumerate(messages)]
                deleted = self.sqs.delete_message_batch(QueueUrl=self.url, Entries=entries)
                assert not deleted.get("Failed"), deleted
            self.bodies -= {message["Body"] for message in messages}
            return not self.bodies

        until(f"all messages of {self.name}", is_drained)
