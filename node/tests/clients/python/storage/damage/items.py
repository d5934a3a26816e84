"""What the cluster has acknowledged: records of a stream, messages of a queue, and queues in the catalog.

Each item starts with its name, so that the files show which items they hold.
"""

import base64
import collections
import re

from storage.damage.nodes import Failed

STREAM, QUEUE, CATALOG = "stream", "queue", "catalog"
GROUPS = (STREAM, QUEUE, CATALOG)
SHARD = {"StreamName": STREAM, "ShardId": "shardId-000000000000"}
NAME = re.compile(rb"item-(stream|queue|catalog)-(\d{4})")


class Item(collections.namedtuple("Item", "group number size")):
    def text(self):
        return f"item-{self.group}-{self.number:04}".ljust(self.size, "abcdefgh"[self.number % 8])

    def __repr__(self):
        return f"{self.group}-{self.number}"


class Items:
    """`written` has the acknowledged items in their order. No checkpoint has those in `only_in_log`."""

    def __init__(self, nodes, written=(), only_in_log=()):
        self.nodes, self.written, self.only_in_log = nodes, list(written), set(only_in_log)
        self.queue = {"QueueUrl": f"http://{nodes[0].api}/000000000000/{QUEUE}"}
        self.received, self.failures = set(), 0

    def copy(self):
        return Items(self.nodes, self.written, self.only_in_log)

    def call(self, service, operation, invocation=None, **body):
        """Each failure tries the next node, and waits longer."""
        try:
            node = self.nodes[self.failures % 3]
            return node.call(service, operation, body, 2 + self.failures, invocation)
        except Failed:
            self.failures += 1
            raise

    def try_create(self):
        self.call("sqs", "CreateQueue", QueueName=QUEUE)
        if STREAM not in self.call("kinesis", "ListStreams")["StreamNames"]:
            self.call("kinesis", "CreateStream", StreamName=STREAM, ShardCount=1)
        return True

    def ask_for(self, group):
        """A call that changes nothing, but needs the group."""
        if group == STREAM:
            self.call("kinesis", "GetShardIterator", ShardIteratorType="LATEST", **SHARD)
        elif group == QUEUE:
            self.call("sqs", "GetQueueAttributes", AttributeNames=["All"], **self.queue)
        else:
            self.read_catalog()

    def next(self, group, size=0):
        return Item(group, len(self.written), size)

    def try_write(self, item):
        """A retry has the same invocation id, so it takes effect once."""
        text, invocation = item.text(), repr(item)
        if item.group == STREAM:
            data = base64.b64encode(text.encode()).decode()
            self.call("kinesis", "PutRecord", invocation, StreamName=STREAM, PartitionKey="key", Data=data)
        elif item.group == QUEUE:
            self.call("sqs", "SendMessage", invocation, MessageBody=text, **self.queue)
        else:
            self.call("sqs", "CreateQueue", invocation, QueueName=text)
        self.written.append(item)
        return item

    def write(self, group, count=1, size=0):
        write = lambda: self.try_write(self.next(group, size))
        return [self.nodes.until(f"a write to the {group}", write) for _ in range(count)]

    def of(self, group):
        return [item for item in self.written if item.group == group]

    def parse(self, data):
        """The item that a reply has. Damaged bytes must never reach a client."""
        name = NAME.match(data)
        item = name and self.written[int(name[2])]
        assert item and item.text().encode() == data, f"{len(data)} bytes that nobody wrote: {data[:40]}"
        return item

    def within(self, data, start=0):
        """The items that end after `start` in the contents of a file, each with its offset."""
        found = ((self.written[int(name[2])], name.start()) for name in NAME.finditer(data))
        return {item: at for item, at in found if at + len(item.text()) > start}

    def read(self, group):
        """The items of a group that can be read. The queue returns more with each call."""
        return {STREAM: self.read_stream, QUEUE: self.read_queue, CATALOG: self.read_catalog}[group]()

    def read_stream(self):
        reply = self.call("kinesis", "GetShardIterator", ShardIteratorType="TRIM_HORIZON", **SHARD)
        iterator, found = reply["ShardIterator"], []
        while True:
            reply = self.call("kinesis", "GetRecords", ShardIterator=iterator)
            found += [self.parse(base64.b64decode(record["Data"])) for record in reply["Records"]]
            if not reply["Records"] and not reply["MillisBehindLatest"]:
                assert found == sorted(set(found)), f"records are doubled or out of order: {found}"
                return set(found)
            iterator = reply["NextShardIterator"]

    def read_queue(self):
        # A message whose reply was too late returns after its visibility timeout.
        receive = {"MaxNumberOfMessages": 10, "VisibilityTimeout": 10, **self.queue}
        while messages := self.call("sqs", "ReceiveMessage", **receive).get("Messages"):
            self.received.update(self.parse(message["Body"].encode()) for message in messages)
            handles = [{"Id": str(n), "ReceiptHandle": one["ReceiptHandle"]} for n, one in enumerate(messages)]
            self.call("sqs", "DeleteMessageBatch", Entries=handles, **self.queue)
        return self.received

    def read_catalog(self):
        urls = self.call("sqs", "ListQueues", QueueNamePrefix="item-").get("QueueUrls", [])
        return {self.parse(url.rsplit("/", 1)[1].encode()) for url in urls}
