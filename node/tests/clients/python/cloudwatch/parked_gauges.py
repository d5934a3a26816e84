#!/usr/bin/env python3
"""The backlog of parked queues that have several partitions. A node is killed between the two parts.

    parked_gauges.py fill|drain ADMIN_ADDRESS URL...
"""

import functools
import json
import sys
import time
import urllib.request

from support import wait
from support.cluster import client

PART, ADMIN, URL = sys.argv[1:4]
retries = {"mode": "standard", "max_attempts": 10}
sqs, cloudwatch = (client(URL, service=name, retries=retries) for name in ("sqs", "cloudwatch"))
NAMES, BACKLOG = ["first", "second", "third"], 12


until = functools.partial(wait.until, seconds=180, pause=0.5, details=lambda: [points(name, 0) for name in NAMES])


def points(name, since, period=10):
    """The sums of the periods that begin after `since`, oldest first."""
    found = cloudwatch.get_metric_statistics(
        Namespace="AWS/SQS",
        MetricName="ApproximateNumberOfMessagesVisible",
        Dimensions=[{"Name": "QueueName", "Value": name}],
        StartTime=time.time() - 900,
        EndTime=time.time() + 60,
        Period=period,
        Statistics=["Sum"],
    )["Datapoints"]
    return [total for at, total in sorted((p["Timestamp"].timestamp(), p["Sum"]) for p in found) if at > since]


def is_any_open():
    replicas = json.load(urllib.request.urlopen(f"http://{ADMIN}/status"))["replicas"]
    return any((replica["queue"] or "").split("/")[-1] in NAMES and not replica.get("parked") for replica in replicas)


def all_report_while_parked(count):
    since = time.time()

    def is_so():
        nonlocal since
        if is_any_open():
            since = time.time()
        return all(points(name, since)[-count:] == [BACKLOG] * count for name in NAMES)

    until("points of parked queues", is_so)


urls = [sqs.create_queue(QueueName=name)["QueueUrl"] for name in NAMES]
if PART == "fill":
    for url in urls * BACKLOG:
        sqs.send_message(QueueUrl=url, MessageBody="job")
    all_report_while_parked(2)
else:
    all_report_while_parked(1)
    # At least two of the three points share a minute, unless the machine stalled.
    for name in NAMES:
        assert max(points(name, 0, period=60)) == BACKLOG, points(name, 0, period=60)
    sqs.delete_queue(QueueUrl=urls[0])
    sqs.purge_queue(QueueUrl=urls[1])

    def only_the_purged_one_reports():
        since = time.time() - 15
        return points(NAMES[1], since)[-1:] == [0] and not points(NAMES[0], since)

    until("the end of both backlogs", only_the_purged_one_reports)
