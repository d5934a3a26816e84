"""Jobs that run until a test releases them, and the sources that feed them to a function.

A job is a name. The handler notes when each starts and ends.
"""

import json
from pathlib import Path

from lambda_.functions import Function
from support.cluster import receive
from support.identities import REGION, unique
from support.wait import until

HANDLER = """
    import base64, os, time
    def note(what, names):
        with open(os.environ["NOTES"], "ab", buffering=0) as notes:
            notes.write("".join(f"{what} {name}\\n" for name in names).encode())
    def name(record):
        return record.get("body") or base64.b64decode(record.get("kinesis", record)["data"]).decode()
    def handler(event, context):
        records = event.get("Records") or event.get("records")
        names = [name(record) for record in records] if records else [event["name"]]
        note("start", names)
        while not all(os.path.exists(f"{os.environ['NOTES']}.{one}") for one in names):
            time.sleep(0.1)
        note("end", names)
        return names
"""


class Jobs:
    def __init__(self, admin, directory):
        self.admin, self.notes = admin, Path(directory, "notes")
        self.sqs, self.kinesis = admin.client("sqs"), admin.client("kinesis")
        self.notes.touch()

    def function(self):
        variables = {"Variables": {"NOTES": str(self.notes)}}
        return Function(self.admin, HANDLER, Timeout=900, MemorySize=128, Environment=variables)

    def noted(self, what):
        """The names of the jobs that have reached `start` or `end`, in that order."""
        lines = (line.split() for line in self.notes.read_text().split("\n")[:-1])
        return [name for kind, name in lines if kind == what]

    def release(self, *names):
        for name in names:
            self.notes.with_suffix(f".{name}").touch()

    def queue(self, suffix="", **attributes):
        """The name and the ARN of a new queue."""
        name = unique("queue") + suffix
        if suffix:
            attributes.update(FifoQueue="true", ContentBasedDeduplication="true")
        self.sqs.create_queue(QueueName=name, Attributes=attributes)
        return name, f"arn:aws:sqs:{REGION}:000000000000:{name}"

    def mapped_queue(self, suffix="", **options):
        """A queue that feeds a function and allows one receive, and its dead-letter queue."""
        dead, dead_arn = self.queue(suffix)
        redrive = json.dumps({"deadLetterTargetArn": dead_arn, "maxReceiveCount": 1})
        name, arn = self.queue(suffix, VisibilityTimeout="900", RedrivePolicy=redrive)
        function = self.function()
        options = {"BatchSize": 1, **options}
        function.api.create_event_source_mapping(FunctionName=function.name, EventSourceArn=arn, **options)
        return name, dead

    def mapped_stream(self, **options):
        """A stream that feeds a function without retries, and its failure destination."""
        name, (failed, failed_arn), function = unique("stream"), self.queue(), self.function()
        self.kinesis.create_stream(StreamName=name, ShardCount=1)
        function.api.create_event_source_mapping(
            FunctionName=function.name,
            EventSourceArn=f"arn:aws:kinesis:{REGION}:000000000000:stream/{name}",
            StartingPosition="TRIM_HORIZON",
            MaximumRetryAttempts=0,
            DestinationConfig={"OnFailure": {"Destination": failed_arn}},
            **options,
        )
        return name, failed

    def put(self, stream, *names):
        self.kinesis.put_records(StreamName=stream, Records=[{"Data": name, "PartitionKey": name[0]} for name in names])

    def post(self, name, kind):
        """Sends an event that has no retries. Returns the queue of its destination `kind`."""
        (queue, arn), function = self.queue(), self.function()
        options = {"MaximumRetryAttempts": 0, "DestinationConfig": {kind: {"Destination": arn}}}
        function.api.put_function_event_invoke_config(FunctionName=function.name, **options)
        function.invoke({"name": name}, InvocationType="Event")
        return queue

    def size(self, queue):
        found = self.sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=["All"])["Attributes"]
        return sum(int(found[f"ApproximateNumberOfMessages{state}"]) for state in ("", "NotVisible"))

    def next(self, queue):
        return until(f"a message in {queue}", lambda: receive(self.sqs, queue, 1))[0]["Body"]
