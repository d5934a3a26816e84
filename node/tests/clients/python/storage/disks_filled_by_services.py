"""Fills all disks through each service in turn. Each throttles with its own error, loses nothing,
can be emptied, and then takes writes again. Arguments: see `disks.nodes_of`."""

import sys
import time

from support.disks import Queue, nodes_of, taken, until, until_room

SIZE = 200_000
ITEM_SIZE = 65_000
# More writes than the disks have room for.
WRITES_MAX = 1_000
# One throttled write may come of a burst.
THROTTLED_IN_A_ROW = 10
EXCEEDED = "ProvisionedThroughputExceededException"


class Queues:
    def __init__(self, node):
        self.queue = Queue(node, "filled")

    def write(self):
        return self.queue.send(SIZE)

    def check_and_delete(self):
        self.queue.drain()


class Topics:
    """The subscribed queue is throttled first. Then messages wait in the topic, until that is too."""

    def __init__(self, node):
        self.sns, self.queue = node.sns, Queue(node, "subscribed")
        self.topic = self.sns.create_topic(Name="filled")["TopicArn"]
        arn = node.sqs.get_queue_attributes(QueueUrl=self.queue.url, AttributeNames=["QueueArn"])
        self.sns.subscribe(
            TopicArn=self.topic,
            Protocol="sqs",
            Endpoint=arn["Attributes"]["QueueArn"],
            Attributes={"RawMessageDelivery": "true"},
        )

    def write(self):
        body = self.queue.body(SIZE)
        reply = taken("Throttling", self.sns.publish, TopicArn=self.topic, Message=body)
        if reply:
            self.queue.bodies.add(body)
        return reply

    def check_and_delete(self):
        self.queue.drain()


class Streams:
    def __init__(self, node):
        self.kinesis, self.name, self.records = node.kinesis, "filled", []
        self.create()

    def create(self):
        self.kinesis.create_stream(StreamName=self.name, ShardCount=1)
        self.kinesis.get_waiter("stream_exists").wait(StreamName=self.name, WaiterConfig={"Delay": 0.1, "MaxAttempts": 900})

    def write(self):
        record = {"PartitionKey": "key", "Data": str(len(self.records)).encode().ljust(SIZE)}
        reply = taken(EXCEEDED, self.kinesis.put_record, StreamName=self.name, **record)
        if not reply:
            (entry,) = self.kinesis.put_records(StreamName=self.name, Records=[record])["Records"]
            assert entry.get("ErrorCode", EXCEEDED) == EXCEEDED, entry
            reply = entry.get("SequenceNumber")
        if reply:
            self.records.append(record["Data"])
        return reply

    def check_and_delete(self):
        start = {"ShardId": "shardId-000000000000", "ShardIteratorType": "TRIM_HORIZON"}
        iterator, read = self.kinesis.get_shard_iterator(StreamName=self.name, **start)["ShardIterator"], []
        while len(read) < len(self.records):
            reply = self.kinesis.get_records(ShardIterator=iterator)
            assert reply["Records"], f"{len(read)} of {len(self.records)} records came"
            read += [record["Data"] for record in reply["Records"]]
            iterator = reply["NextShardIterator"]
        assert read == self.records, "other records came than were acknowledged"
        self.kinesis.delete_stream(StreamName=self.name)
        self.name = "next"
        self.create()


class DeliveryStreams:
    """These nodes have no store, so the backlog only grows."""

    def __init__(self, node):
        self.firehose = node.firehose
        self.create("filled")

    def create(self, name):
        to = {"RoleARN": "arn:aws:iam::000000000000:role/delivery", "BucketARN": "arn:aws:s3:::absent"}
        self.firehose.create_delivery_stream(DeliveryStreamName=name, ExtendedS3DestinationConfiguration=to)
        self.name = name

    def write(self):
        put = {"DeliveryStreamName": self.name, "Record": {"Data": bytes(SIZE)}}
        return taken("ServiceUnavailableException", self.firehose.put_record, **put)

    def check_and_delete(self):
        self.firehose.delete_delivery_stream(DeliveryStreamName=self.name)
        self.create("next")


class Tables:
    def __init__(self, node):
        self.dynamodb, self.items = node.dynamodb, []
        self.dynamodb.create_table(
            TableName="filled",
            KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
            AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "N"}],
            BillingMode="PAY_PER_REQUEST",
        )

    def write(self):
        item = {"id": {"N": str(len(self.items))}, "data": {"S": "x" * ITEM_SIZE}}
        reply = taken(EXCEEDED, self.dynamodb.put_item, TableName="filled", Item=item)
        if reply:
            self.items.append(item)
        return reply

    def check_and_delete(self):
        for item in self.items:
            reply = self.dynamodb.delete_item(TableName="filled", Key={"id": item["id"]}, ReturnValues="ALL_OLD")
            assert reply.get("Attributes") == item, f"item {item['id']} is lost"


def fill(service):
    """Writes until the service throttles; returns how many writes it took."""
    written = throttled = 0

    def is_throttled():
        nonlocal written, throttled
        while service.write():
            written, throttled = written + 1, 0
            assert written < WRITES_MAX, "the writes are never throttled"
        throttled += 1
        # At first a leader may not have heard yet that there is room again.
        return written > 10 and throttled >= THROTTLED_IN_A_ROW

    until("the disks to fill", is_throttled)
    return written


def main(nodes):
    for node in nodes:
        node.leave(80 << 20)
    for kind in (Queues, Topics, Streams, DeliveryStreams, Tables):
        began = time.monotonic()
        service = kind(nodes[0])
        written = fill(service)
        free = [node.free_bytes() >> 20 for node in nodes]
        service.check_and_delete()
        until_room(nodes)
        until("a write to be taken again", service.write)
        print(f"{kind.__name__}: throttled after {written} writes, {free} MiB free; {time.monotonic() - began:.1f} s")


main(nodes_of(sys.argv[1:]))
