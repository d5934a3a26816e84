#!/usr/bin/env python3
"""Writes records to a stream with one shard, and reads them in two ways, whatever dies meanwhile.

    kinesis/traffic.py URL STREAM

It writes until its standard input ends. Each record becomes a line with shard, sequence number, partition key and
data, once it is in the stream. In the end each reader must have found each record once, in the order of its key.
"""

import itertools
import os
import sys
import threading
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import BotoCoreError, ClientError
from support.cluster import client
from urllib3.exceptions import HTTPError

KEYS = 16
CATCH_UP_SECONDS = 60
# A shard may be without a leader for seconds.
os.environ["AWS_MAX_ATTEMPTS"] = "12"


class Reader:
    """Reads a shard in a thread of its own. A subclass gives batches of records, and never ends."""

    def __init__(self, url, stream, shard):
        self.kinesis, self.stream, self.shard = client(url, service="kinesis"), stream, shard
        self.found, self.count = defaultdict(list), 0
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for records in self.batches():
            for record in records:
                self.found[record["PartitionKey"]].append(int(record["Data"]))
            self.count += len(records)


class Polling(Reader):
    """Asks for records again and again."""

    def batches(self):
        begin = {"StreamName": self.stream, "ShardId": self.shard, "ShardIteratorType": "TRIM_HORIZON"}
        iterator = self.kinesis.get_shard_iterator(**begin)["ShardIterator"]
        while True:
            answer = self.kinesis.get_records(ShardIterator=iterator)
            iterator = answer["NextShardIterator"]
            yield answer["Records"]
            time.sleep(0.2)


class Subscription(Reader):
    """Gets records as they come. After a failure it subscribes again, behind the last event."""

    def batches(self):
        stream = self.kinesis.describe_stream_summary(StreamName=self.stream)["StreamDescriptionSummary"]["StreamARN"]
        consumer = self.kinesis.register_stream_consumer(StreamARN=stream, ConsumerName="traffic")["Consumer"]
        begin = {"ConsumerARN": consumer["ConsumerARN"], "ShardId": self.shard}
        position = {"Type": "TRIM_HORIZON"}
        while True:
            try:
                for event in self.kinesis.subscribe_to_shard(**begin, StartingPosition=position)["EventStream"]:
                    event = event["SubscribeToShardEvent"]
                    number = event["ContinuationSequenceNumber"]
                    position = {"Type": "AFTER_SEQUENCE_NUMBER", "SequenceNumber": number}
                    yield event["Records"]
            except (BotoCoreError, ClientError, HTTPError) as failure:
                print(f"subscribes again: {failure!r}", file=sys.stderr)
                time.sleep(0.2)


def write(kinesis, stream, key, is_over):
    """Writes the records of a key, one after the other. Gives how many there are."""
    for number in itertools.count():
        if is_over.is_set():
            return number
        record = kinesis.put_record(StreamName=stream, PartitionKey=key, Data=str(number))
        line = (record["ShardId"], record["SequenceNumber"], key, str(number))
        # In one piece, as other threads write, too.
        sys.stdout.write(" ".join(line) + "\n")


def main(url, stream):
    kinesis = client(url, service="kinesis", max_pool_connections=KEYS)
    shard = kinesis.list_shards(StreamName=stream)["Shards"][0]["ShardId"]
    readers = [way(url, stream, shard) for way in (Polling, Subscription)]
    is_over, keys = threading.Event(), [f"key-{n}" for n in range(KEYS)]
    with ThreadPoolExecutor(KEYS) as threads:
        written = [threads.submit(write, kinesis, stream, key, is_over) for key in keys]
        sys.stdin.read()
        is_over.set()
    expected = {key: list(range(count.result())) for key, count in zip(keys, written)}
    total, until = sum(map(len, expected.values())), time.time() + CATCH_UP_SECONDS
    while any(reader.count < total for reader in readers) and time.time() < until:
        time.sleep(0.05)
    for reader in readers:
        for key, numbers in expected.items():
            found = reader.found[key]
            if found != numbers:
                place = next((n for n, pair in enumerate(zip(found, numbers)) if pair[0] != pair[1]), len(found))
                there = found[max(place - 2, 0) : place + 3]
                sys.exit(f"{type(reader).__name__}: {key} has {len(found)} of {len(numbers)}, at {place}: {there}")


if __name__ == "__main__":
    main(*sys.argv[1:])
