#!/usr/bin/env python3
"""Measures what 10,000 active series and 1,000 alarms cost each node of a new cluster.

    series_figures.py URL PID...

Each series gets a point every PERIOD seconds (10), and the alarms have that period. First HISTORY
minutes (240) of points are put, so that open blocks have their usual size and reads meet sealed
ones. The measurement takes DURATION seconds (180). SERIES sets the number of series.
"""

import os
import random
import re
import sys
import time
from pathlib import Path

from support.cluster import client, equal

URL, *PIDS = sys.argv[1:]
DEFAULTS = {"SERIES": 10_000, "PERIOD": 10, "HISTORY": 240, "DURATION": 180}
SERIES, PERIOD, HISTORY, DURATION = (int(os.environ.get(*item)) for item in DEFAULTS.items())
cloudwatch = client(URL, service="cloudwatch", parameter_validation=False)


def metric(number):
    return {"MetricName": "Latency", "Dimensions": [{"Name": "Worker", "Value": f"worker-{number}"}]}


def put_all(at):
    data = [{**metric(n), "Timestamp": at, "Value": random.uniform(1, 100), "StorageResolution": 1} for n in range(SERIES)]
    for first in range(0, SERIES, 1000):
        cloudwatch.put_metric_data(Namespace="figures", MetricData=data[first : first + 1000])


def keep_active(seconds):
    for _ in range(seconds // PERIOD):
        began = time.time()
        put_all(began)
        time.sleep(max(0, began + PERIOD - time.time()))


def cpu_seconds(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def mib(pid, field):
    return int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) >> 10


now = time.time()
for minutes in range(HISTORY, 0, -1):
    put_all(now - 60 * minutes)
rule = {"Statistic": "Average", "Period": PERIOD, "EvaluationPeriods": 3, "ComparisonOperator": "GreaterThanThreshold"}
for number in range(SERIES // 10):
    cloudwatch.put_metric_alarm(AlarmName=f"figures-{number}", Namespace="figures", Threshold=1000, **metric(number), **rule)
keep_active(3 * PERIOD)
start, before = time.monotonic(), [cpu_seconds(pid) for pid in PIDS]
keep_active(DURATION)
for pid, used in zip(PIDS, before):
    share = (cpu_seconds(pid) - used) / (time.monotonic() - start)
    print(f"{pid}: {share:.1%} of a core, {mib(pid, 'VmRSS')} MiB resident, {mib(pid, 'RssAnon')} MiB of it anonymous")
alarms = cloudwatch.get_paginator("describe_alarms").paginate(AlarmNamePrefix="figures-", StateValue="OK")
equal(len(list(alarms.search("MetricAlarms[]"))), SERIES // 10, "the alarms that have read their series")
