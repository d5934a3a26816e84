#!/usr/bin/env python3
"""Measures the CPU and memory of three nodes with idle queues. Use release builds.

    [QUEUES=10000] [SECONDS_MEASURED=120] [PORT=24560] idle_figures.py BINARY...

Every queue was used a moment ago and holds a message, so it reports its gauges.
"""

import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from botocore.exceptions import ClientError

from support.cluster import client, code

QUEUES = int(os.environ.get("QUEUES", 10_000))
SECONDS = int(os.environ.get("SECONDS_MEASURED", 120))
PORTS = [int(os.environ.get("PORT", 24_560)) + 3 * node for node in range(3)]
URL = f"http://127.0.0.1:{PORTS[0]}"


def start(binary, directory, number, port):
    command = [binary, "server", f"--node-id={number}", f"--data-dir={directory}/{number}", "--auth=off"]
    command += ["--advertise=127.0.0.1", "--insecure-peers", "--bootstrap-expect=3"]
    command += ["--seeds=" + ",".join(f"127.0.0.1:{other + 1}" for other in PORTS)]
    command += [f"--{name}listen=127.0.0.1:{port + n}" for n, name in enumerate(["", "peer-", "admin-"])]
    return subprocess.Popen(command, env={**os.environ, "MILLRACE_LOG": "error"})


def await_gauge(name, least):
    for _ in range(600):
        try:
            pages = [urllib.request.urlopen(f"http://127.0.0.1:{port + 2}/metrics").read().decode() for port in PORTS]
            if all((found := re.search(rf"^{name} (\d+)", page, re.M)) and int(found[1]) >= least for page in pages):
                return
        except OSError:
            pass
        time.sleep(1)
    sys.exit(f"{name} did not reach {least}")


def usage(nodes):
    """The mean CPU seconds and resident MiB of the nodes."""
    stats = [Path(f"/proc/{node.pid}/stat").read_text().rpartition(")")[2].split() for node in nodes]
    seconds = sum(int(stat[11]) + int(stat[12]) for stat in stats) / os.sysconf("SC_CLK_TCK")
    return seconds / 3, sum(int(stat[21]) for stat in stats) * os.sysconf("SC_PAGESIZE") / 3 / 2**20


def reporting():
    """How many of up to 100 queues have a point in the last 30 seconds."""
    cloudwatch, numbers = client(URL, service="cloudwatch"), range(0, QUEUES, max(1, QUEUES // 100))
    asked = {"Namespace": "AWS/SQS", "MetricName": "ApproximateNumberOfMessagesVisible", "Statistics": ["Sum"]}
    asked.update(StartTime=time.time() - 30, EndTime=time.time(), Period=10)
    try:
        queues = ([{"Name": "QueueName", "Value": f"q{n}"}] for n in numbers)
        replies = [cloudwatch.get_metric_statistics(**asked, Dimensions=queue) for queue in queues]
    except ClientError as error:
        return code(error)
    return f"{sum(bool(reply['Datapoints']) for reply in replies)} of {len(replies)}"


def measure(nodes):
    await_gauge("millrace_catalog_queues", 0)
    sqs = client(URL, retries={"mode": "standard", "max_attempts": 10})

    def use(number):
        sqs.send_message(QueueUrl=sqs.create_queue(QueueName=f"q{number}")["QueueUrl"], MessageBody="job")

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(use, range(QUEUES)))
    await_gauge("millrace_raft_groups_parked", QUEUES)
    time.sleep(SECONDS / 2)
    before, _ = usage(nodes)
    time.sleep(SECONDS)
    after, memory = usage(nodes)
    return f"{(after - before) / SECONDS:.3%} of a core and {memory:.0f} MiB a node; reporting: {reporting()}"


if __name__ == "__main__":
    for binary in sys.argv[1:]:
        with tempfile.TemporaryDirectory() as directory:
            nodes = [start(binary, directory, number, port) for number, port in enumerate(PORTS, 1)]
            try:
                print(f"{binary}, {QUEUES} idle queues: {measure(nodes)}", flush=True)
            finally:
                for node in nodes:
                    node.kill()
                    node.wait()
