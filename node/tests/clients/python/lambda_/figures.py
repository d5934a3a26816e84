#!/usr/bin/env python3
"""Measures queue mappings on three new nodes with one runner. Use a release build.

    [MESSAGES=50000] [QUEUES=1000] [SECONDS_MEASURED=60] [PORT=24560] lambda_/figures.py BINARY [latency|drain|idle]...
"""

import http.client
import json
import multiprocessing
import os
import statistics
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import boto3

from lambda_.functions import Function, Runner
from sqs.idle_figures import PORTS, await_gauge, start, usage
from support.identities import REGION, Caller, unique
from support.wait import until

MESSAGES = int(os.environ.get("MESSAGES", 50_000))
QUEUES = int(os.environ.get("QUEUES", 1_000))
SECONDS = int(os.environ.get("SECONDS_MEASURED", 60))
NOTHING = "def handler(event, context): pass"
admin = Caller([f"http://127.0.0.1:{port}" for port in PORTS], "test", "test")


def plain_client(node):
    """A client whose replies are not checked, because that would slow it."""
    keys = {"aws_access_key_id": admin.key, "aws_secret_access_key": admin.secret}
    return boto3.client("sqs", REGION, endpoint_url=admin.endpoints[node % 3], **keys)


sqs = plain_client(0)


def create_queue(messages=0):
    name, entries = unique("queue"), [{"Id": str(n), "MessageBody": "x" * 200} for n in range(10)]
    sqs.create_queue(QueueName=name)
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda _: sqs.send_message_batch(QueueUrl=name, Entries=entries), range(messages // 10)))
    return name


def connect(queue, function):
    arn = f"arn:aws:sqs:{REGION}:000000000000:{queue}"
    return function.api.create_event_source_mapping(FunctionName=function.name, EventSourceArn=arn)["UUID"]


def is_empty(queue):
    names = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"]
    return set(sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=names)["Attributes"].values()) == {"0"}


def latency(_, directory):
    """From before boto3's send to the handler's first line."""
    notes, queue = Path(directory, "latencies"), create_queue()
    code = f"""
        import time
        def handler(event, context):
            now = time.time()
            with open("{notes}", "a") as notes:
                print(now - float(event["Records"][0]["body"]), file=notes)
    """
    notes.touch()
    connect(queue, Function(admin, code))
    for count in range(210):
        sqs.send_message(QueueUrl=queue, MessageBody=str(time.time()))
        until("the invocation", lambda: notes.read_text().count("\n") > count)
    cuts = statistics.quantiles([float(line) * 1000 for line in notes.read_text().split()[10:]], n=100)
    return f"median {cuts[49]:.1f} ms, 99th percentile {cuts[98]:.1f} ms"


def poll(node, queue, ready):
    own = plain_client(node)
    ready.wait()
    while True:
        messages = own.receive_message(QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=1).get("Messages", [])
        if entries := [{"Id": m["MessageId"], "ReceiptHandle": m["ReceiptHandle"]} for m in messages]:
            own.delete_message_batch(QueueUrl=queue, Entries=entries)


def drain(*_):
    """Each poller is a process. The mapping's time includes its cold starts."""

    def rate(queue):
        began = time.monotonic()
        until("an empty queue", lambda: is_empty(queue))
        return MESSAGES / (time.monotonic() - began)

    queue, ready = create_queue(MESSAGES), multiprocessing.Barrier(11)
    pollers = [multiprocessing.Process(target=poll, args=(n, queue, ready), daemon=True) for n in range(10)]
    for poller in pollers:
        poller.start()
    ready.wait()
    polled = rate(queue)
    for poller in pollers:
        poller.kill()
    function, queue = Function(admin, NOTHING), create_queue(MESSAGES)
    connect(queue, function)
    return f"ten pollers {polled:.0f} messages/s, a mapping {rate(queue):.0f}"


def long_poll(port, queue, stop):
    connection = http.client.HTTPConnection("127.0.0.1", port)
    headers = {"X-Amz-Target": "AmazonSQS.ReceiveMessage", "Content-Type": "application/x-amz-json-1.0"}
    while not stop.is_set():
        connection.request("POST", "/", json.dumps({"QueueUrl": queue, "WaitTimeSeconds": 20}), headers)
        assert connection.getresponse().read() == b"{}"


def idle(nodes, _):
    """The mappings come first and empty the queues, which must then be parked."""

    def cost():
        await_gauge("millrace_raft_groups_parked", QUEUES)
        time.sleep(SECONDS / 2)
        before, _ = usage(nodes)
        time.sleep(SECONDS)
        after, memory = usage(nodes)
        return f"{(after - before) / SECONDS:.2%} of a core and {memory:.0f} MiB a node"

    functions, queues = [Function(admin, NOTHING) for _ in range(10)], [create_queue(10) for _ in range(QUEUES)]
    uuids = [connect(queue, functions[n % 10]) for n, queue in enumerate(queues)]
    until("empty queues", lambda: all(map(is_empty, queues)))
    mapped, stop = cost(), threading.Event()
    for uuid in uuids:
        functions[0].api.delete_event_source_mapping(UUID=uuid)
    with ThreadPoolExecutor(QUEUES) as pool:
        polls = pool.map(lambda n: long_poll(PORTS[n % 3], queues[n], stop), range(QUEUES))
        try:
            polled = cost()
        finally:
            stop.set()
        list(polls)
    return f"{QUEUES} mappings {mapped}; {QUEUES} long polls {polled}"


if __name__ == "__main__":
    binary = os.environ["MILLRACE_BINARY"] = os.path.abspath(sys.argv[1])
    for figure in sys.argv[2:] or ["latency", "drain", "idle"]:
        with tempfile.TemporaryDirectory() as directory:
            nodes = [start(binary, directory, number, port) for number, port in enumerate(PORTS, 1)]
            try:
                await_gauge("millrace_catalog_queues", 0)
                with Runner(admin):
                    print(f"{figure}: {globals()[figure](nodes, directory)}", flush=True)
            finally:
                for node in nodes:
                    node.kill()
                    node.wait()
