#!/usr/bin/env python3
"""Uploads objects while nodes are killed. Each acknowledged upload and each stored object must have its event.

    uploads_under_kills.py URL [URL ...]

MILLRACE_UPLOADS is the number of acknowledged uploads, and MILLRACE_KILLS that of kills. The script prints `kill`
when a node is to be killed, and reads a line once that node is back.
"""

import collections
import hashlib
import itertools
import json
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import BotoCoreError, ClientError

from s3.event_clients import Events, record_in, rule
from support.cluster import equal, receive

UPLOADS, KILLS = int(os.environ.get("MILLRACE_UPLOADS", 240)), int(os.environ.get("MILLRACE_KILLS", 3))
WRITERS, TIMEOUT = 8, 180

cluster = Events(sys.argv[1:])
nodes = [cluster.root.client("s3", node, retries={"total_max_attempts": 1}) for node in range(len(sys.argv) - 1)]
bucket, attempts = cluster.bucket(), itertools.count()
# The ETags of acknowledged uploads by key, in order. Each attempt has a body of its own.
acknowledged = collections.defaultdict(list)


def upload(pattern):
    deadline = time.monotonic() + TIMEOUT
    for attempt in attempts:
        key, body = pattern.format(attempt), str(attempt).encode()
        try:
            nodes[attempt % len(nodes)].put_object(Bucket=bucket, Key=key, Body=body)
            return acknowledged[key].append(hashlib.md5(body).hexdigest())
        except (BotoCoreError, ClientError):
            if time.monotonic() > deadline:
                raise


def write(writer):
    """One writer's uploads around one kill. No other writer has its keys."""
    count = -(-UPLOADS // (KILLS * WRITERS))
    for turn in range(count):
        if writer == 0 and turn == count // 3:
            print("kill", flush=True)
        # A retry with a new key does not overwrite what a killed node has stored without an acknowledgement.
        upload([f"queue/{writer}", f"topic/{writer}", "queue/new-{}", "topic/new-{}"][(writer + turn) % 4])


def sequencers_in(url, prefix):
    """The sequencers by key and ETag, once every upload and object has one and the queue is empty."""
    missing = {(key, etag) for key, etags in acknowledged.items() for etag in etags if key.startswith(prefix)}
    pages = cluster.s3.get_paginator("list_objects_v2").paginate(Bucket=bucket, Prefix=prefix)
    missing |= {(stored["Key"], stored["ETag"].strip('"')) for stored in pages.search("Contents")}
    found, messages, deadline = collections.defaultdict(list), [], time.monotonic() + TIMEOUT
    while missing or messages:
        assert time.monotonic() < deadline, f"{len(missing)} uploads have no event: {sorted(missing)[:10]}"
        messages = receive(cluster.sqs, url, wait=5 if missing else 0)
        for message in messages:
            stored = record_in(json.loads(message["Body"]))["s3"]["object"]
            found[stored["key"], stored["eTag"]].append(stored["sequencer"])
            missing.discard((stored["key"], stored["eTag"]))
    return found


def main():
    (url, queue), (behind_url, behind) = cluster.target(bucket), cluster.target()
    cluster.configure(bucket, rule(queue, prefix="queue"), rule(cluster.topic(bucket, behind), prefix="topic"))
    with ThreadPoolExecutor(WRITERS) as pool:
        for _ in range(KILLS):
            list(pool.map(write, range(WRITERS)))
            input()
    found = sequencers_in(url, "queue") | sequencers_in(behind_url, "topic")
    every = [sequencer for some in found.values() for sequencer in some]
    equal(len(every), len(set(every)), "events, against distinct sequencers")
    for key, etags in acknowledged.items():
        # A lost writer's intent may add an event for a neighbouring upload.
        last = ""
        for etag in etags:
            last = min((sequencer for sequencer in found[key, etag] if sequencer > last), default=None)
            assert last, f"the sequencers of {key} do not rise: {[found[key, etag] for etag in etags]}"
    uploads = sum(map(len, acknowledged.values()))
    print(f"{uploads} acknowledged uploads, {next(attempts)} attempts, {len(every)} events, {KILLS} kills")


main()
