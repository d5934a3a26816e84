"""A cluster's nodes as clients of Kinesis see them, with streams that exist for one check only."""

import json
import time
import urllib.error
import urllib.request

from support.cluster import Cluster, client

TIMEOUT = 30


class Streams(Cluster):
    """The nodes as Kinesis clients, and streams that exist for one check only."""

    def __init__(self, endpoints):
        super().__init__(endpoints)
        self.kinesis = [client(endpoint, service="kinesis") for endpoint in endpoints]
        self._streams = []

    def for_one_check(self):
        own = super().for_one_check()
        own._streams = []
        return own

    def __getitem__(self, number):
        """The client of a node; numbers go round."""
        return self.kinesis[number % len(self.kinesis)]

    def impatient(self, service):
        """Clients of the nodes that make each call once."""
        once = {"total_max_attempts": 1}
        return [client(endpoint, service=service, retries=once) for endpoint in self.endpoints]

    def raw(self, operation, **members):
        """The JSON of a reply or an error as it is on the wire, where null differs from absent."""
        headers = {"Content-Type": "application/x-amz-json-1.1", "X-Amz-Target": f"Kinesis_20131202.{operation}"}
        request = urllib.request.Request(self.endpoints[0], json.dumps(members).encode(), headers)
        try:
            with urllib.request.urlopen(request, timeout=60) as reply:
                return json.load(reply)
        except urllib.error.HTTPError as error:
            return json.load(error)

    def stream(self, shards=1, **settings):
        """A new stream, by its name."""
        name = self.name("stream")
        if shards:
            settings["ShardCount"] = shards
        self[0].create_stream(StreamName=name, **settings)
        self._streams.append(name)
        self.until_active(name)
        return name

    def until_active(self, name):
        """Gives the stream's summary once its shards do not change any more."""
        for _ in range(TIMEOUT * 20):
            summary = self[1].describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]
            if summary["StreamStatus"] == "ACTIVE":
                return summary
            time.sleep(0.05)
        raise AssertionError(f"{name} is still {summary['StreamStatus']}")

    def shards(self, name, **filters):
        return self[1].list_shards(StreamName=name, **filters)["Shards"]

    def read(self, name, shard, limit=10_000, **position):
        """All records of a shard from a position on, and the last answer."""
        position = {"ShardIteratorType": "TRIM_HORIZON", **position}
        iterator = self[2].get_shard_iterator(StreamName=name, ShardId=shard, **position)["ShardIterator"]
        records = []
        for turn in range(1000):
            answer = self[turn].get_records(ShardIterator=iterator, Limit=limit)
            records += answer["Records"]
            iterator = answer.get("NextShardIterator")
            if not iterator or (answer["MillisBehindLatest"] == 0 and not answer["Records"]):
                return records, answer
            time.sleep(0.21)
        raise AssertionError("the shard has no end")

    def clean(self):
        for name in self._streams:
            self[0].delete_stream(StreamName=name, EnforceConsumerDeletion=True)
        super().clean()
