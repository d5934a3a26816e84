#!/usr/bin/env python3
"""Measures Firehose on an idle cluster that has a store, --unlimited-shards and no authentication.

    firehose/figures.py rate URL [MIB [PARTITIONS]]  PutRecordBatch into the store, against PutRecords
    firehose/figures.py memory URL STREAMS PID...    what full buffers of 64 MiB add to these processes

Bodies are prepared once, so the client needs little CPU.
"""

import base64
import http.client
import json
import os
import re
import sys
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support.cluster import client

FIGURE, URL, *ARGUMENTS = sys.argv[1:]
NAME = f"figures-{uuid.uuid4().hex[:8]}"
# A call has 500 records of 1 KiB.
DATA = [base64.b64encode(os.urandom(1024)).decode() for _ in range(500)]
CALL_BYTES = 500 << 10
TARGETS = {"firehose": "Firehose_20150804", "kinesis": "Kinesis_20131202"}
firehose, kinesis, s3 = (client(URL, service=name) for name in ("firehose", "kinesis", "s3"))
local = threading.local()


def call(service, operation, body):
    if not hasattr(local, "connection"):
        local.connection = http.client.HTTPConnection(URL.removeprefix("http://"))
    scope = f"test/20260101/us-east-1/{service}/aws4_request"
    headers = {
        "X-Amz-Target": f"{TARGETS[service]}.{operation}",
        "Content-Type": "application/x-amz-json-1.1",
        "Authorization": f"AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=0",
    }
    local.connection.request("POST", "/", body, headers)
    reply = local.connection.getresponse()
    text = reply.read()
    assert reply.status == 200 and b"ErrorCode" not in text, text[:300]
    return text


def send(service, operation, bodies):
    with ThreadPoolExecutor(8) as threads:
        list(threads.map(lambda body: len(call(service, operation, body)), bodies))


def create(name, mib, seconds, partitions=1):
    """Creates a delivery stream, and returns the body of a put."""
    destination = {
        "RoleARN": "arn:aws:iam::000000000000:role/delivery",
        "BucketARN": f"arn:aws:s3:::{NAME}",
        "BufferingHints": {"SizeInMBs": mib, "IntervalInSeconds": seconds},
    }
    firehose.create_delivery_stream(
        DeliveryStreamName=name,
        ExtendedS3DestinationConfiguration=destination,
        DirectPutSourceConfiguration={"ThroughputHintInMBs": 25 * partitions},
    )
    return json.dumps({"DeliveryStreamName": name, "Records": [{"Data": data} for data in DATA]}).encode()


def backlog(name):
    return json.loads(call("firehose", "GetDeliveryStatus", json.dumps({"DeliveryStreamName": name})))["BacklogBytes"]


def rate(mib=1024, partitions=1):
    calls = (int(mib) << 20) // CALL_BYTES
    kinesis.create_stream(StreamName=NAME, ShardCount=int(partitions))
    records = [{"Data": data, "PartitionKey": str(n)} for n, data in enumerate(DATA)]
    began = time.monotonic()
    send("kinesis", "PutRecords", [json.dumps({"StreamName": NAME, "Records": records}).encode()] * calls)
    streamed = calls * 500 / (time.monotonic() - began)
    body, began = create(NAME, 5, 1, int(partitions)), time.monotonic()
    send("firehose", "PutRecordBatch", [body] * calls)
    accepted = calls * 500 / (time.monotonic() - began)
    while backlog(NAME):
        time.sleep(0.05)
    delivered = calls * 500 / (time.monotonic() - began)
    pages = s3.get_paginator("list_objects_v2").paginate(Bucket=NAME)
    assert sum(pages.search("Contents[].Size")) == calls * CALL_BYTES
    print(f"records/s: PutRecords {streamed:.0f}, PutRecordBatch {accepted:.0f}, delivered {delivered:.0f}")
    print(f"delivered / PutRecords: {delivered / streamed:.2f}")
    kinesis.delete_stream(StreamName=NAME)
    firehose.delete_delivery_stream(DeliveryStreamName=NAME)


def memory(streams, *pids):
    def mib(field):
        return [int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) >> 10 for pid in pids]

    def report(when):
        now, peak = ([value - start for value, start in zip(mib(field), before)] for field in ("VmRSS", "VmHWM"))
        print(f"{when}: MiB added {now}, at the peak {peak}", flush=True)

    before, calls = mib("VmRSS"), (64 << 20) // CALL_BYTES
    names = [f"{NAME}-{n}" for n in range(int(streams))]
    bodies = [create(name, 64, 900) for name in names]
    send("firehose", "PutRecordBatch", bodies * calls)
    time.sleep(5)
    assert all(backlog(name) == calls * CALL_BYTES for name in names)
    report("full")
    send("firehose", "PutRecordBatch", bodies)
    while any(backlog(name) > CALL_BYTES for name in names):
        time.sleep(0.5)
    report("all flushed at once")
    for name in names:
        firehose.delete_delivery_stream(DeliveryStreamName=name)


s3.create_bucket(Bucket=NAME)
{"rate": rate, "memory": memory}[FIGURE](*ARGUMENTS)
