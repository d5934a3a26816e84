#!/usr/bin/env python3
"""Queue mappings and asynchronous invocations, each option by its effect.

The node needs `--function-retry-seconds 1`. Checks named "apart" need a node of their own instead, with
`--park-after-seconds 1` and its admin address in ADMIN. Handlers write what they get to a file.
"""

import hashlib
import json
import os
import re
import sys
import tempfile
import textwrap
import time
import urllib.request
from pathlib import Path

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from botocore.httpsession import URLLib3Session

from lambda_.functions import Function, Runner, role
from support.cluster import check, equal, main, receive, rejected
from support.identities import REGION, allow, deny, policy, root, unique
from support.wait import until

admin = root([argument for argument in sys.argv if argument.startswith("http")])
sqs, sns, iam, cloudwatch = (admin.client(service) for service in ("sqs", "sns", "iam", "cloudwatch"))
directory = tempfile.TemporaryDirectory()
PARTIAL = {"FunctionResponseTypes": ["ReportBatchItemFailures"]}
PRELUDE = """
import json, os, time
def note(value):
    with open(os.environ["NOTES"], "ab", buffering=0) as file:
        file.write(json.dumps(value).encode() + b"\\n")
def until_released():
    while not os.path.exists(os.environ["NOTES"] + ".go"):
        time.sleep(0.02)
"""
RECORDS = "def handler(event, context): note(event['Records'])"
POWERTOOLS = """
    from aws_lambda_powertools.utilities.batch import (
        BatchProcessor, EventType, SqsFifoPartialProcessor, process_partial_response)
    from aws_lambda_powertools.utilities.parser.models import SqsRecordModel
    processor = %s
    def record_handler(record: SqsRecordModel):
        note(record.body)
        if record.body == "bad" and record.attributes.ApproximateReceiveCount == "1":
            raise ValueError("not yet")
    def handler(event, context):
        return process_partial_response(event, record_handler, processor, context)
"""
ASYNCHRONOUS = """
    def handler(event, context):
        note(context.aws_request_id)
        if "error" in event:
            raise ValueError(event["error"])
        return [event]
"""


class Queue:
    def __init__(self, fifo=False, dead=None, receives=1):
        attributes = {"FifoQueue": "true", "ContentBasedDeduplication": "true"} if fifo else {}
        if dead:
            attributes["RedrivePolicy"] = json.dumps({"deadLetterTargetArn": dead.arn, "maxReceiveCount": receives})
        name = unique("queue") + ".fifo" * fifo
        self.url = sqs.create_queue(QueueName=name, Attributes=attributes)["QueueUrl"]
        self.arn = f"arn:aws:sqs:{REGION}:000000000000:{name}"

    def send(self, *bodies, **more):
        return [sqs.send_message(QueueUrl=self.url, MessageBody=body, **more) for body in bodies]

    def set(self, **attributes):
        sqs.set_queue_attributes(QueueUrl=self.url, Attributes=attributes)

    def counts(self):
        """The visible messages, and those in flight."""
        found = sqs.get_queue_attributes(QueueUrl=self.url, AttributeNames=["All"])["Attributes"]
        return tuple(int(found[f"ApproximateNumberOfMessages{state}"]) for state in ("", "NotVisible"))

    def drained(self):
        until("an empty queue", lambda: self.counts() == (0, 0))

    def next(self):
        options = {"MessageAttributeNames": ["All"], "VisibilityTimeout": 600}
        return until("a message", lambda: receive(sqs, self.url, 1, **options))[0]


class Noting(Function):
    """A function that can call `note` and `until_released`."""

    def __init__(self, code, **settings):
        self.file = Path(directory.name, unique("notes"))
        self.file.touch()
        variables = {"Variables": {"NOTES": str(self.file)}}
        super().__init__(admin, PRELUDE + textwrap.dedent(code), Environment=variables, **settings)

    def notes(self, least=0):
        until(f"{least} notes", lambda: self.file.read_text().count("\n") >= least)
        return [json.loads(line) for line in self.file.read_text().split("\n")[:-1]]

    def release(self):
        self.file.with_suffix(".go").touch()

    def reserve(self, count):
        self.api.put_function_concurrency(FunctionName=self.name, ReservedConcurrentExecutions=count)

    def map(self, queue, visibility=None, **options):
        """A mapping needs a visibility timeout as long as the function's, so a short one is set afterwards."""
        if visibility:
            self.reserve(0)
        reply = self.api.create_event_source_mapping(FunctionName=self.name, EventSourceArn=queue.arn, **options)
        self.uuid = reply["UUID"]
        if visibility:
            queue.set(VisibilityTimeout=str(visibility))
            self.api.delete_function_concurrency(FunctionName=self.name)
        return self

    def reports(self, text):
        request = AWSRequest("GET", f"{admin.endpoints[0]}/millrace/event-source-mappings/{self.uuid}/status")
        SigV4Auth(Credentials(admin.key, admin.secret), "lambda", REGION).add_auth(request)
        status = lambda: json.loads(URLLib3Session().send(request.prepare()).content)
        until(f"the error {text!r}", lambda: text in status().get("LastError", ""))

    def configure(self, success=None, failure=None, **options):
        arns = {"OnSuccess": success, "OnFailure": failure}
        destinations = {name: {"Destination": arn} for name, arn in arns.items() if arn}
        self.api.put_function_event_invoke_config(FunctionName=self.name, DestinationConfig=destinations, **options)

    def post(self, event, **arguments):
        reply = self.invoke(event, InvocationType="Event", **arguments)
        equal(reply["StatusCode"], 202)
        return reply["ResponseMetadata"]["RequestId"]

    def total(self, metric):
        series = {"MetricName": metric, "Dimensions": [{"Name": "FunctionName", "Value": self.name}]}
        span = {"StartTime": time.time() - 600, "EndTime": time.time() + 60, "Period": 60}
        reply = cloudwatch.get_metric_statistics(Namespace="AWS/Lambda", Statistics=["Sum"], **series, **span)
        return sum(point["Sum"] for point in reply["Datapoints"])


@check
def no_runner(_):
    """Nothing is received while no runner has the function's runtime. Events wait too."""
    queue = Queue(dead=Queue())
    function = Noting(RECORDS, Runtime="nodejs22.x").map(queue, visibility=2)
    function.configure(MaximumRetryAttempts=0)
    queue.send("waits")
    function.post({"Records": []})
    function.reports("nodejs")
    equal(queue.counts(), (1, 0))
    function.api.update_function_configuration(FunctionName=function.name, Runtime="python3.12")
    [], [record] = sorted(function.notes(2), key=len)
    equal(record["attributes"]["ApproximateReceiveCount"], "1")


@check
def rejected_records(_):
    """Destinations are checked when they are set, and later rejections are counted."""
    queue, forbidden = Queue(), Queue()
    rights = role(admin, allow("*"), deny("sqs:SendMessage", forbidden.arn))
    function = Noting(ASYNCHRONOUS, Role=rights, DeadLetterConfig={"TargetArn": queue.arn})
    for arn in (forbidden.arn, queue.arn + "-missing", Queue(fifo=True).arn, function.arn):
        rejected("InvalidParameterValueException", function.configure, failure=arn)
    rejected("RequestTooLargeException", function.post, status=413, event="x" * 2**20)
    function.configure(failure=queue.arn, MaximumRetryAttempts=0)
    sqs.delete_queue(QueueUrl=queue.url)
    function.post({"error": "no"})
    for metric in ("AsyncEventsReceived", "AsyncEventsDropped", "DestinationDeliveryFailures", "DeadLetterErrors"):
        equal(until(metric, lambda: function.total(metric)), 1, metric)
    equal(len(function.notes()), 1)


@check
def record_shape(_):
    """A record has the members that AWS's has."""
    queue = Queue()
    function = Noting(RECORDS).map(queue, BatchSize=1)
    attributes = {"n": {"DataType": "Number", "StringValue": "7"}, "b": {"DataType": "Binary", "BinaryValue": b"\xff"}}
    [sent] = queue.send('é "quoted"', MessageAttributes=attributes)
    [[record]] = function.notes(1)
    system = ["ApproximateFirstReceiveTimestamp", "ApproximateReceiveCount", "SenderId", "SentTimestamp"]
    equal(sorted(record.pop("attributes")), system)
    assert record.pop("receiptHandle")
    lists = {"stringListValues": [], "binaryListValues": []}
    expected = {
        "messageId": sent["MessageId"],
        "body": 'é "quoted"',
        "messageAttributes": {
            "n": {"stringValue": "7", "dataType": "Number", **lists},
            "b": {"binaryValue": "/w==", "dataType": "Binary", **lists},
        },
        "md5OfMessageAttributes": sent["MD5OfMessageAttributes"],
        "md5OfBody": hashlib.md5('é "quoted"'.encode()).hexdigest(),
        "eventSource": "aws:sqs",
        "eventSourceARN": queue.arn,
        "awsRegion": REGION,
    }
    equal(record, expected)
    queue.send("plain")
    assert "md5OfMessageAttributes" not in function.notes(2)[1][0]
    queue.drained()


@check
def window(_):
    """A window fills a batch. An update gives back what it holds, and a short window ends."""
    queue = Queue()
    function = Noting(RECORDS).map(queue, BatchSize=25, MaximumBatchingWindowInSeconds=300)
    queue.send(*map(str, range(26)))
    [batch] = function.notes(1)
    equal((len(batch), batch[0]["md5OfMessageAttributes"]), (25, None))
    until("the next window", lambda: queue.counts() == (0, 1))
    function.api.update_event_source_mapping(UUID=function.uuid, MaximumBatchingWindowInSeconds=1)
    [rest] = function.notes(2)[1]
    equal(rest["attributes"]["ApproximateReceiveCount"], "1")


@check
def apart_large_messages(_):
    """An event has at most 6 MiB. The other messages keep their order and their receive count."""
    queue = Queue(fifo=True, dead=Queue(fifo=True))
    queue.send(*(str(n) * 1_000_000 for n in range(8)), MessageGroupId="g")
    function = Noting("def handler(event, _): note(''.join(r['body'][0] for r in event['Records']))").map(queue)
    queue.drained()
    equal(function.notes(), ["012345", "67"])


@check
def filters(_):
    """Messages that match no pattern are deleted."""
    queue, pattern = Queue(), json.dumps({"body": {"size": [{"numeric": [">", 5]}]}})
    queue.send('{"size": 1}', "text", '{"size": 9}')
    function = Noting(RECORDS).map(queue, FilterCriteria={"Filters": [{"Pattern": pattern}]})
    queue.drained()
    equal([[record["body"] for record in batch] for batch in function.notes()], [['{"size": 9}']])


@check
def powertools_standard(_):
    """Only the message that Powertools reports comes again."""
    queue = Queue()
    queue.send("a", "bad", "c")
    function = Noting(POWERTOOLS % "BatchProcessor(EventType.SQS, model=SqsRecordModel)").map(queue, 4, **PARTIAL)
    queue.drained()
    equal(sorted(function.notes()), ["a", "bad", "bad", "c"])


@check
def powertools_fifo(_):
    """A group goes on from its failed message."""
    queue, later = Queue(fifo=True), list("cdefghijklm")
    queue.send("a", "bad", *later, MessageGroupId="g")
    function = Noting(POWERTOOLS % "SqsFifoPartialProcessor(model=SqsRecordModel)").map(queue, 4, **PARTIAL)
    queue.drained()
    equal(function.notes(), ["a", "bad", "bad", *later])


@check
def slow_fifo_batch(_):
    """A batch outlasts its visibility timeout. Messages after a failed one return, though they were not reported."""
    queue = Queue(fifo=True)
    queue.send(*"abc", MessageGroupId="g")
    code = """
        def handler(event, context):
            note("".join(record["body"] for record in event["Records"]))
            if len(event["Records"]) == 3:
                time.sleep(5)
                return {"batchItemFailures": [{"itemIdentifier": event["Records"][1]["messageId"]}]}
    """
    function = Noting(code).map(queue, 4, **PARTIAL)
    queue.drained()
    equal(function.notes(), ["abc", "bc"])


@check
def failures(_):
    """Errors and unclear responses lead to dead letters. Without the option, a response means nothing."""
    dead, plain = Queue(), Queue()
    queue = Queue(dead=dead)
    bodies = ["1 / 0", "os._exit(1)", "{'batchItemFailures': [{'itemIdentifier': 'unknown'}]}"]
    function = Noting("def handler(event, _): return eval(event['Records'][0]['body'])")
    function.map(plain).map(queue, 2, BatchSize=1, **PARTIAL)
    queue.send(*bodies)
    plain.send(bodies[2])
    equal(sorted(dead.next()["Body"] for _ in bodies), bodies)
    plain.drained()


@check
def concurrency(_):
    """A mapping grows to its maximum and no further, and deletes nothing early."""
    queue = Queue()
    queue.send(*map(str, range(12)))
    function = Noting("def handler(event, _): note(1), until_released()")
    function.map(queue, BatchSize=1, ScalingConfig={"MaximumConcurrency": 7}).notes(7)
    queue.send("more")
    equal(queue.counts(), (6, 7))
    function.release()
    queue.drained()
    equal(len(function.notes()), 13)


@check
def provisioned_pollers(_):
    """Each poller runs at most ten batches."""
    queue = Queue()
    queue.send(*map(str, range(12)))
    function = Noting("def handler(event, _): note(1), until_released()")
    function.map(queue, BatchSize=1, ProvisionedPollerConfig={"MaximumPollers": 1}).notes(10)
    queue.send("more")
    equal(queue.counts(), (3, 10))
    function.release()
    queue.drained()


@check
def every_invocation_has_a_trace(_):
    """It is the caller's if that is valid, and otherwise new."""
    queue, function = Queue(), Noting("def handler(*_): note(os.environ['_X_AMZN_TRACE_ID'])")
    function.call(), function.post({}), function.map(queue), queue.send("a")
    function.notes(3)
    given, header = "Root=1-5759e988-bd862e3fe1be46a994272793;Parent=53995c3f42cd8ad8;Sampled=1", {}
    function.api.meta.events.register("before-sign.lambda.Invoke", lambda request, **_: request.headers.add_header(**header))
    for value in "nonsense", given:
        header.update(_name="X-Amzn-Trace-Id", _value=value)
        function.call()
    *new, passed = function.notes(5)
    equal((passed, len(set(new))), (given, 4))
    for trace in new:
        assert re.fullmatch("Root=1-[0-9a-f]{8}-[0-9a-f]{24};Parent=[0-9a-f]{16};Sampled=0", trace), trace


@check
def permissions(_):
    """A mapping has its role's current permissions."""
    queue = Queue()
    function = Noting(RECORDS).map(queue)
    names = {"RoleName": function.role.split("/")[-1], "PolicyName": "no"}
    iam.put_role_policy(**names, PolicyDocument=policy(deny("sqs:ReceiveMessage")))
    queue.send("secret")
    function.reports("sqs:receivemessage")
    equal(function.notes(), [])
    iam.delete_role_policy(**names)
    function.notes(1)


@check
def retries_and_dead_letters(_):
    """A failing event runs three times under one request id. Then both targets get it."""
    failed, dead = Queue(), Queue()
    function = Noting(ASYNCHRONOUS, DeadLetterConfig={"TargetArn": dead.arn})
    function.configure(failure=failed.arn)
    request = function.post({"error": "broken"})
    record, letter = json.loads(failed.next()["Body"]), dead.next()
    equal(function.notes(), [request] * 3)
    time.strptime(record.pop("timestamp"), "%Y-%m-%dT%H:%M:%S.%fZ")
    equal(record.pop("responsePayload")["errorType"], "ValueError")
    context = {"requestId": request, "functionArn": f"{function.arn}:$LATEST", "approximateInvokeCount": 3}
    expected = {
        "version": "1.0",
        "requestContext": {**context, "condition": "RetriesExhausted"},
        "requestPayload": {"error": "broken"},
        "responseContext": {"statusCode": 200, "executedVersion": "$LATEST", "functionError": "Unhandled"},
    }
    equal(record, expected)
    equal(letter["Body"], '{"error": "broken"}')
    found = {name: (value["DataType"], value["StringValue"]) for name, value in letter["MessageAttributes"].items()}
    equal(found, dict(RequestID=("String", request), ErrorCode=("Number", "200"), ErrorMessage=("String", "broken")))


@check
def success_to_a_function(_):
    """A version has its own destination. A function that is created again gets a new queue."""
    function, target = Noting(ASYNCHRONOUS), Noting("def handler(event, _): note(event)")
    version = function.api.publish_version(FunctionName=function.name)["Version"]
    function.configure(success=target.arn, Qualifier=version)
    function.post({"n": 1}, Qualifier=version)
    [record] = target.notes(1)
    equal((record["requestContext"]["condition"], record["responsePayload"]), ("Success", [{"n": 1}]))
    equal(record["responseContext"], {"statusCode": 200, "executedVersion": version})
    function.api.delete_function(FunctionName=function.name)
    again = Noting(ASYNCHRONOUS, FunctionName=function.name)
    equal([again.post({})], again.notes(1))


@check
def no_concurrency_to_a_topic(_):
    """With a reserved concurrency of zero, an event fails without running."""
    failed, dead, topic = Queue(), Queue(), sns.create_topic(Name=unique("topic"))["TopicArn"]
    dead.set(Policy=policy(allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"})))
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=dead.arn)
    function = Noting(ASYNCHRONOUS, DeadLetterConfig={"TargetArn": topic})
    function.configure(failure=failed.arn)
    function.reserve(0)
    request = function.post("a&b=c+d")
    record, letter = json.loads(failed.next()["Body"]), json.loads(dead.next()["Body"])
    context = record["requestContext"]
    equal((context["condition"], context["approximateInvokeCount"]), ("ZeroReservedConcurrency", 0))
    assert "responseContext" not in record and not function.notes()
    equal((letter["Message"], letter["MessageAttributes"]["RequestID"]["Value"]), ('"a&b=c+d"', request))


@check
def apart_maximum_age(_):
    """An event ends if its retry would come too late."""
    failed, function = Queue(), Noting(ASYNCHRONOUS)
    function.configure(failure=failed.arn, MaximumEventAgeInSeconds=60)
    function.post({"error": "late"})
    context = json.loads(failed.next()["Body"])["requestContext"]
    equal((context["condition"], context["approximateInvokeCount"]), ("EventAgeExceeded", 1))


@check
def apart_parking(_):
    """An idle mapping's queue and a function's event queue are parked, and work again."""
    queue = Queue(fifo=True)
    function = Noting(RECORDS).map(queue)

    def are_parked():
        replicas = json.load(urllib.request.urlopen(f"http://{os.environ['ADMIN']}/status"))["replicas"]
        names = (function.name, queue.arn.split(":")[-1])
        return all(replica.get("parked") for replica in replicas if (replica["queue"] or "").endswith(names))

    for count in (2, 4):
        until("parked queues", are_parked)
        queue.send(str(count), MessageGroupId="g")
        function.post({"Records": []})
        function.notes(count)


with directory, Runner(admin):
    main()
