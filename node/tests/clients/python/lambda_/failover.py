#!/usr/bin/env python3
"""Sends messages and records through faulty functions, while nodes and the runner are killed.

    lambda_/failover.py URL COUNT KILLS

A standard queue, a FIFO queue and a stream each get COUNT numbers, and the stream's shard is split.
Each line of output asks for the next node to be killed. A line of input says that it runs again.
"""

import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lambda_.functions import Function, Runner
from support.cluster import receive
from support.identities import REGION, root
from support.wait import until

COUNT, KILLS = int(sys.argv[2]), int(sys.argv[3])
# The message group or partition key of a number is its remainder. No call has a key twice.
KEYS = 100
FAULTS = ["report", "throw", "hang", "exit"]
# About one number in 2,500 has a fault, which happens once. The poisoned number always fails.
FAULT_INTERVAL = min(2_503, COUNT // 4 + 1)
POISONED = 7
HANDLER = """
    import base64, json, os, time
    def is_first(name):
        return not os.path.exists(name) and open(name, "w")
    def handler(event, context):
        path, failed, blocked = os.environ["NOTES"], [], set()
        with open(path, "ab", buffering=0) as notes:
            for record in event["Records"]:
                kinesis = record.get("kinesis")
                number, fault = json.loads(base64.b64decode(kinesis["data"]) if kinesis else record["body"])
                group = "shard" if kinesis else record["attributes"].get("MessageGroupId", number)
                if group not in blocked and fault and (fault == "poison" or is_first(f"{path}.{number}.{fault}")):
                    assert fault != "throw"
                    if fault == "hang":
                        time.sleep(600)
                    if fault == "exit":
                        os._exit(1)
                    blocked.add(group)
                if group in blocked:
                    failed.append({"itemIdentifier": kinesis["sequenceNumber"] if kinesis else record["messageId"]})
                else:
                    notes.write(f"{number} {context.aws_request_id}\\n".encode())
        return {"batchItemFailures": failed}
"""
admin = root([sys.argv[1]])
sqs, kinesis = (admin.client(name, retries={"mode": "legacy", "max_attempts": 12}) for name in ("sqs", "kinesis"))


def body(number):
    turn, rest = divmod(number, FAULT_INTERVAL)
    return json.dumps([number, "poison" if number == POISONED else FAULTS[turn % 4] if rest == 50 else None])


def create_queue(name, **attributes):
    if name.endswith(".fifo"):
        attributes.update(FifoQueue="true", ContentBasedDeduplication="true")
    sqs.create_queue(QueueName=name, Attributes=attributes)
    return f"arn:aws:sqs:{REGION}:000000000000:{name}"


class Source:
    def __init__(self, directory, name):
        self.name, self.notes, self.dead, self.offset = name, Path(directory, name), set(), 0
        # The numbers in the order of their first processing, and the invocations of each key.
        self.processed, self.invocations, self.repeats = {}, {}, 0
        self.notes.touch()
        function = Function(admin, HANDLER, Timeout=2, Environment={"Variables": {"NOTES": str(self.notes)}})
        options = self.create(create_queue(f"dead-{name}"))
        function.api.create_event_source_mapping(
            FunctionName=function.name, FunctionResponseTypes=["ReportBatchItemFailures"], **options
        )

    def settled(self):
        """The count of numbers that were processed or are in the failure destination."""
        for message in receive(sqs, f"dead-{self.name}", wait=0):
            self.dead.update(self.numbers_in(json.loads(message["Body"])))
            sqs.delete_message(QueueUrl=f"dead-{self.name}", ReceiptHandle=message["ReceiptHandle"])
        for line in self.notes.read_bytes()[self.offset :].split(b"\n")[:-1]:
            self.offset += len(line) + 1
            number, request = line.split()
            self.repeats += int(number) in self.processed
            self.processed[int(number)] = True
            requests = self.invocations.setdefault(int(number) % KEYS, [])
            if requests[-1:] != [request]:
                requests.append(request)
        return len(self.dead.union(self.processed))

    def verify(self):
        while (count := self.settled()) < COUNT:
            until(f"more than {count} numbers of {self.name}", lambda: time.sleep(0.3) or self.settled() > count)
        assert self.dead.union(self.processed) == set(range(COUNT))
        assert POISONED in self.dead and len(self.dead) <= 100 + COUNT // 100, (self.name, sorted(self.dead))
        faults = [path.suffix[1:] for path in self.notes.parent.glob(f"{self.name}.*")]
        assert set(faults) == set(FAULTS), (self.name, faults)
        if self.name != "standard":
            last = {}
            for number in (number for number in self.processed if number not in self.dead):
                assert last.get(number % KEYS, -1) < number, f"{self.name}: {last[number % KEYS]} before {number}"
                last[number % KEYS] = number
            for key, requests in self.invocations.items():
                assert len(set(requests)) == len(requests), f"{self.name}: concurrent invocations for key {key}"
        counts = f"{len(self.processed)} processed, {len(self.dead)} failed, {self.repeats} repeats"
        print(f"{self.name}: {counts}, {len(faults)} faults", file=sys.stderr)


class Queue(Source):
    def create(self, dead):
        redrive = json.dumps({"deadLetterTargetArn": dead, "maxReceiveCount": 4})
        arn = create_queue(self.name, VisibilityTimeout="3", RedrivePolicy=redrive)
        return {"EventSourceArn": arn, "ScalingConfig": {"MaximumConcurrency": 6}}

    def send(self, numbers):
        group = lambda number: {} if self.name == "standard" else {"MessageGroupId": str(number % KEYS)}
        for start in range(0, len(numbers), 10):
            entries = [{"Id": str(n), "MessageBody": body(n), **group(n)} for n in numbers[start : start + 10]]
            while entries:
                failed = sqs.send_message_batch(QueueUrl=self.name, Entries=entries).get("Failed", [])
                entries = [entry for entry in entries if any(entry["Id"] == other["Id"] for other in failed)]

    def numbers_in(self, letter):
        return letter[:1]


class Stream(Source):
    def create(self, dead):
        kinesis.create_stream(StreamName=self.name, ShardCount=1)
        self.places = {}
        return {
            "EventSourceArn": f"arn:aws:kinesis:{REGION}:000000000000:stream/{self.name}",
            "StartingPosition": "TRIM_HORIZON",
            "ParallelizationFactor": 3,
            "BisectBatchOnFunctionError": True,
            "MaximumRetryAttempts": 3,
            "DestinationConfig": {"OnFailure": {"Destination": dead}},
        }

    def send(self, numbers):
        for start in range(0, len(numbers), KEYS):
            left = numbers[start : start + KEYS]
            if COUNT // 2 in left:
                half = {"ShardToSplit": "shardId-000000000000", "NewStartingHashKey": str(1 << 127)}
                kinesis.split_shard(StreamName=self.name, **half)
            while left:
                records = [{"Data": body(n), "PartitionKey": str(n % KEYS)} for n in left]
                for n, put in zip(left, kinesis.put_records(StreamName=self.name, Records=records)["Records"]):
                    if "ErrorCode" not in put:
                        self.places[n] = put["ShardId"], int(put["SequenceNumber"])
                left = [n for n in left if n not in self.places]

    def numbers_in(self, failure):
        batch = failure["KinesisBatchInfo"]
        first, last = ((batch["shardId"], int(batch[f"{end}SequenceNumber"])) for end in ("start", "end"))
        return [number for number, place in self.places.items() if first <= place <= last]


with tempfile.TemporaryDirectory() as directory, Runner(admin) as runner, ThreadPoolExecutor(3) as threads:
    sources = [Queue(directory, "standard"), Queue(directory, "ordered.fifo"), Stream(directory, "stream")]
    written = lambda: sum(source.notes.stat().st_size for source in sources)
    for kill in range(KILLS):
        share, before = range(COUNT * kill // KILLS, COUNT * (kill + 1) // KILLS), written()
        sends = [threads.submit(source.send, share) for source in sources]
        # A note has about 40 bytes, so this is a sixth of the round.
        until("functions to run", lambda: written() > before + 20 * len(share))
        if kill % 4 == 1:
            runner.kill()
            runner.start()
        else:
            input("kill\n")
        for sent in sends:
            sent.result()
    for source in sources:
        source.verify()
