#!/usr/bin/env python3
"""Stores, lists and reads CloudWatch's custom metrics.

    custom_metrics.py storage ADMIN DISK URL   the node allows 1,000 series and 4 MB
    custom_metrics.py failover URL             prints "kill N" or "restart N", and waits for a line
"""

import itertools
import os
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import ClientError

from support.cluster import client, code, equal, rejected
from support.disks import Node, taken, until

PART, *NODE, URL = sys.argv[1:]
# The start of the previous hour, so that every sample's period is known.
HOUR = int(time.time()) // 3600 * 3600 - 3600
INVALID = ("InvalidParameterValue", "InvalidParameterCombination")


def connect(**options):
    return client(URL, service="cloudwatch", retries={"mode": "standard", "total_max_attempts": 12}, **options)


cloudwatch = connect()


def datum(name, after=0, **members):
    return {"MetricName": name, "Timestamp": HOUR + after, **members}


def dimensions(**values):
    return [{"Name": name, "Value": value} if value else {"Name": name} for name, value in values.items()]


def put(*data, namespace="app", via=cloudwatch):
    via.put_metric_data(Namespace=namespace, MetricData=data)


def read(name, period=60, stats=("Sum",), start=0, length=3600, via=cloudwatch, **members):
    """For each point, the seconds since HOUR and the statistics."""
    members["ExtendedStatistics" if stats[0].startswith("p") else "Statistics"] = stats
    members.update(StartTime=HOUR + start, EndTime=HOUR + start + length, Period=period)
    points = via.get_metric_statistics(Namespace="app", MetricName=name, **members)["Datapoints"]
    return sorted((p["Timestamp"].timestamp() - HOUR, *map(p.get("ExtendedStatistics", p).get, stats)) for p in points)


def listed(via=cloudwatch, **members):
    return sorted(via.get_paginator("list_metrics").paginate(**members).search("Metrics[].MetricName"))


def samples_are_merged_into_periods():
    equal((listed(), read("m")), ([], []), "before the first write")
    statistics = {"SampleCount": 4, "Sum": 20, "Minimum": -1, "Maximum": 9}
    put(datum("m", 305, StatisticValues=statistics), datum("m", 15, Value=1.5))
    put(datum("m", 25, Values=[2, 100], Counts=[8, 1], StorageResolution=1))
    equal(read("m", 10), [(0, 1.5), (20, 116), (300, 20)])
    for period in (60, 300):
        equal(read("m", period), [(0, 117.5), (300, 20)])
    equal(read("m", 3600, ("SampleCount", "Sum", "Minimum", "Maximum")), [(0, 14, 137.5, -1, 100)])
    [(_, median, top)] = read("m", 300, ("p50", "p99"), length=300)
    assert abs(median - 2) < 0.008 and top == 100, (median, top)
    for after in (-13 * 86400, 7200):
        put(datum("m", after, Value=7))
        equal(read("m", start=after), [(after, 7)])


def units_are_kept_apart():
    units = cloudwatch.meta.service_model.shape_for("StandardUnit").enum
    put(*(datum("units", Value=value, Unit=unit) for value, unit in enumerate(units)))
    for value, unit in enumerate(units):
        equal(read("units", Unit=unit), [(0, value)], unit)


def a_bad_call_stores_nothing():
    for members in (
        {"Timestamp": HOUR - 15 * 86400},
        {"Timestamp": HOUR + 86400},
        {"Value": 1e200},
        {"Values": [1]},
        {"Counts": [1]},
        {"Unit": "Feet"},
        {"StorageResolution": 5},
        {"Dimensions": dimensions(a="1") * 2},
        {"Dimensions": dimensions(a="1\0")},
    ):
        good = datum("bad", Value=1)
        rejected(INVALID, cloudwatch.put_metric_data, Namespace="app", MetricData=[good, good | members])
    equal(read("bad"), [])


def a_retry_counts_once():
    """The call is large enough for several commands to one partition."""
    retrying, invocation, long = connect(), str(uuid.uuid4()), dimensions(a="x" * 1000)
    retrying.meta.events.register("before-send", lambda request, **_: request.headers.update({"amz-sdk-invocation-id": invocation}))
    for _ in range(2):
        put(*[datum("retried", Value=1, Dimensions=long)] * 300, via=retrying)
    equal(read("retried", Dimensions=long), [(0, 300)])


def lists_are_filtered_and_paged():
    put(datum("ab", Value=1, Dimensions=dimensions(b="2", a="1")), datum("a", Value=1, Dimensions=dimensions(a="12")))
    equal((read("ab", Dimensions=dimensions(a="1", b="2")), read("ab")), ([(0, 1)], []))
    equal(listed(Dimensions=dimensions(a=None)), ["a", "ab", "retried"])
    equal(listed(Dimensions=dimensions(a="1"), RecentlyActive="PT3H"), ["ab"])
    equal(listed(Namespace="ap"), [])
    reply = cloudwatch.list_metrics(MetricName="a", IncludeLinkedAccounts=True)
    equal(reply["Metrics"], [{"Namespace": "app", "MetricName": "a", "Dimensions": dimensions(a="12")}])
    equal(reply["OwningAccounts"], ["0" * 12])
    names = [f"{number:03}" for number in range(520)]
    put(*(datum(name, Value=1) for name in names), namespace="many")
    equal(len(cloudwatch.list_metrics(Namespace="many")["Metrics"]), 500)
    equal(listed(Namespace="many"), names)
    rejected(INVALID, cloudwatch.list_metrics, NextToken="nonsense")
    rejected(INVALID, cloudwatch.list_metrics, OwningAccount="1" * 12)
    for other in (connect(account="1" * 12), connect(region="eu-west-1")):
        equal((listed(via=other), read("m", via=other)), ([], []))


def a_full_disk_throttles_puts_but_not_reads():
    node, impatient = Node(URL, *NODE), client(URL, service="cloudwatch", retries={"total_max_attempts": 1})
    replies = []

    def is_taken():
        replies.append(taken("Throttling", impatient.put_metric_data, Namespace="app", MetricData=[datum("disk", Value=1)]))
        return replies[-1]

    until("throttling", lambda: node.fill_to(97) or not is_taken())
    equal(read("m", 3600), [(0, 137.5)])
    node.empty()
    until("room", is_taken)
    equal(read("disk"), [(0, sum(map(bool, replies)))])


def wide(name, count):
    """Points of 1.6 kB in each resolution: they alternate between two hours, so none are merged."""
    members = {"Values": [1.1**n for n in range(150)], "Counts": [1 / 150] * 150}
    return [datum(name, number % 2 * 3600, **members) for number in range(count)]


def limits_have_clear_errors():
    data = [datum(f"new{number}", Value=1) for number in range(999)] + [datum("m", 600, Value=3)]
    message = rejected("LimitExceeded", cloudwatch.put_metric_data, Namespace="app", MetricData=data)
    assert "number of metrics" in message, message
    equal(len(listed()), 996, "the series, of which one with a long name counts five times")
    equal(read("m", start=600), [(600, 3)])
    for calls in itertools.count():
        assert calls < 25, "the bytes have no limit"
        try:
            # This fits one command, so it is stored or rejected as a whole.
            put(*wide("m", 40))
        except ClientError as error:
            assert code(error) == "LimitExceeded" and "bytes" in str(error), error
            break
    equal(round(read("m", stats=("SampleCount",), start=3600)[0][1]), calls * 20)


def failover():
    """Each node is killed during puts, and misses sealed blocks. Then all are restarted."""

    def ask(action, node):
        print(action, node, flush=True)
        input()

    rounds = int(os.environ.get("METRICS_KILLS", 3))
    for number in range(rounds):
        with ThreadPoolExecutor(2) as threads:
            puts = threads.map(lambda _: put(*wide("m", 10)), range(10))
            next(puts)
            ask("kill", number % 3)
            list(puts)
        ask("restart", number % 3)
    ask("kill", "0 1 2")
    ask("restart", "0 1 2")
    for period in (10, 60, 300, 3600):
        points = read("m", period, ("SampleCount",), length=7200)
        equal([(at, round(count)) for at, count in points], [(0, rounds * 50), (3600, rounds * 50)])


if PART == "failover":
    failover()
else:
    samples_are_merged_into_periods()
    units_are_kept_apart()
    a_bad_call_stores_nothing()
    a_retry_counts_once()
    lists_are_filtered_and_paged()
    a_full_disk_throttles_puts_but_not_reads()
    limits_have_clear_errors()
