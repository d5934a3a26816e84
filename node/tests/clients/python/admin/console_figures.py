#!/usr/bin/env python3
"""Measures what an open console costs three nodes with parked queues. Use a release build.

    [QUEUES=1000] [SECONDS_MEASURED=60] [PORT=24560] console_figures.py BINARY

Every third queue holds a message, and every twentieth is subscribed to a topic of its own.
"""

import json
import os
import statistics
import sys
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from sqs.idle_figures import PORTS, URL, await_gauge, start, usage
from support.admin import Admin
from support.cluster import client, equal
from support.wait import until

QUEUES = int(os.environ.get("QUEUES", 1_000))
SECONDS = int(os.environ.get("SECONDS_MEASURED", 60))
POLLED, POLL_SECONDS = ["GetOverview", "GetCluster", "ListEvents"], 3
# A woken group stays open for 30 seconds, so a look after each such period finds it.
PERIOD_SECONDS = 15
retries = {"mode": "standard", "max_attempts": 10}
sqs, sns = (client(URL, service=name, retries=retries) for name in ("sqs", "sns"))


def create(number):
    name = f"figures-{number}"
    url = sqs.create_queue(QueueName=name)["QueueUrl"]
    if number % 3 == 0:
        sqs.send_message(QueueUrl=url, MessageBody="job")
    if number % 20 == 0:
        topic = sns.create_topic(Name=name)["TopicArn"]
        sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=topic.replace(":sns:", ":sqs:"))


def awake():
    """The queues and topics that have an open replica on any node."""
    pages = [json.load(urllib.request.urlopen(f"http://127.0.0.1:{port + 2}/status")) for port in PORTS]
    names = {one["queue"] or "" for page in pages for one in page["replicas"] if not one.get("parked")}
    return {name for name in names if "figures-" in name}


def timed(operation):
    began = time.monotonic()
    status, _, body = Admin(sqs).raw(operation, {})
    assert status == 200, body
    return (time.monotonic() - began) * 1_000, body


def watch(nodes, operations):
    """Polls, and returns the share of a core that all nodes used. Looks for wakes do not count."""
    used, elapsed, woken, times = 0, 0, set(), {name: [] for name in operations}
    while elapsed < SECONDS:
        began, before = time.monotonic(), usage(nodes)[0]
        for due in range(POLL_SECONDS, PERIOD_SECONDS + 1, POLL_SECONDS):
            for name in operations:
                times[name].append(timed(name)[0])
            time.sleep(max(0, began + due - time.monotonic()))
        used += (usage(nodes)[0] - before) * len(nodes)
        elapsed += time.monotonic() - began
        woken |= awake()
    print(f"{'polled' if operations else 'idle'}: {used / elapsed:.2%} of a core, {len(woken)} woken")
    for name, taken in times.items():
        print(f"  {name}: median {statistics.median(taken):.0f} ms, longest {max(taken):.0f} ms")
    return used / elapsed


def measure(nodes):
    await_gauge("millrace_catalog_queues", 0)
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(create, range(QUEUES)))
    assert awake(), "open replicas are not detected"
    until("all to be parked", lambda: time.sleep(POLL_SECONDS) or not awake())
    time.sleep(PERIOD_SECONDS)
    idle = watch(nodes, [])
    first, body = timed("GetOverview")
    found = json.loads(body)
    depths = [one["Visible"] for one in found["Resources"] if one["Kind"] == "queue"]
    equal((len(depths), sum(depths)), (QUEUES, len(range(0, QUEUES, 3))), "queues and messages")
    links = f"{len(found['Links'])} of {len(range(0, QUEUES, 20))} links"
    print(f"first GetOverview: {first:.0f} ms, {len(body) >> 10} KiB, {QUEUES} queues, {links}")
    print(f"the console costs {watch(nodes, POLLED) - idle:.2%} of a core over all nodes")


with tempfile.TemporaryDirectory() as directory:
    started = [start(sys.argv[1], directory, number, port) for number, port in enumerate(PORTS, 1)]
    try:
        measure(started)
    finally:
        for node in started:
            node.kill()
            node.wait()
