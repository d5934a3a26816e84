#!/usr/bin/env python3
"""What an operator sees of functions: log events, filters, a stream's metrics, dead letters and loops.

The check named "alone" measures the nodes in NODE_PIDS, each with one worker thread. It must run by itself.
"""

import base64
import json
import os
import pathlib
import subprocess
import sys
import time

from lambda_.functions import Function, Runner, role
from support.admin import Admin
from support.cluster import check, equal, main, receive, rejected
from support.identities import REGION, allow, policy, root, unique
from support.wait import until

admin = root([argument for argument in sys.argv if argument.startswith("http")])
sqs, sns, s3, kinesis, logs = (admin.client(service) for service in ("sqs", "sns", "s3", "kinesis", "logs"))
IDLE = "def handler(event, context): pass"
FAILING = "def handler(event, context): raise ValueError('no such order')"
LOGGING = r"""
    import json, logging, os, struct
    def frame(length, kind=0xA55A0003):
        return struct.pack(">IIQ", kind, length, 0)
    def handler(event, context):
        exec(event)
"""


class Queue:
    def __init__(self, **attributes):
        self.name = unique("queue")
        self.url = sqs.create_queue(QueueName=self.name, Attributes=attributes)["QueueUrl"]
        self.arn = f"arn:aws:sqs:{REGION}:000000000000:{self.name}"

    def send(self, *bodies):
        for body in bodies:
            sqs.send_message(QueueUrl=self.url, MessageBody=body)

    def feed(self, function, *patterns):
        criteria = {"Filters": [{"Pattern": json.dumps(it, separators=(",", ":"))} for it in patterns]}
        return function.api.create_event_source_mapping(FunctionName=function.name, EventSourceArn=self.arn, FilterCriteria=criteria)

    def drained(self):
        names = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"]
        counts = lambda: sqs.get_queue_attributes(QueueUrl=self.url, AttributeNames=names)["Attributes"].values()
        until("an empty queue", lambda: set(counts()) == {"0"})

    def peek(self, caller=admin):
        return Admin(caller.client("sqs")).call("PeekMessages", Arn=self.arn)["Messages"]


def events(function):
    try:
        pages = logs.get_paginator("filter_log_events").paginate(logGroupName=f"/aws/lambda/{function.name}")
        return [event["message"] for event in pages.search("events")]
    except logs.exceptions.ResourceNotFoundException:
        return []


def logged(function, code):
    """The events between an invocation's START and END."""
    request = function.invoke(code)["ResponseMetadata"]["RequestId"]
    start, end = f"START RequestId: {request} Version: $LATEST\n", f"END RequestId: {request}\n"
    found = until("the end of the log", lambda: end in (found := events(function)) and found)
    return found[found.index(start) + 1 : found.index(end)]


def metric(namespace, name, statistic="Sum", **dimensions):
    series = {"MetricName": name, "Dimensions": [{"Name": key, "Value": value} for key, value in dimensions.items()]}
    span = {"StartTime": time.time() - 900, "EndTime": time.time() + 60, "Period": 60}
    reply = admin.client("cloudwatch").get_metric_statistics(Namespace=namespace, Statistics=[statistic], **series, **span)
    return sum(point[statistic] for point in reply["Datapoints"])


def configure(function, success=None, failure=None):
    destinations = {name: {"Destination": arn} for name, arn in {"OnSuccess": success, "OnFailure": failure}.items() if arn}
    function.api.put_function_event_invoke_config(FunctionName=function.name, DestinationConfig=destinations, MaximumRetryAttempts=0)


def permit(function, service):
    grant = {"Action": "lambda:InvokeFunction", "Principal": f"{service}.amazonaws.com"}
    function.api.add_permission(FunctionName=function.name, StatementId=service, **grant)


def command(*words):
    keys = {"AWS_ACCESS_KEY_ID": admin.key, "AWS_SECRET_ACCESS_KEY": admin.secret}
    variables = {"AWS_REGION": REGION, "AWS_ENDPOINT_URL": admin.endpoints[0], **keys}
    return subprocess.run([os.environ["MILLRACE_BINARY"], *words], env=variables, capture_output=True, text=True, timeout=120).stdout


@check
def a_message_of_several_lines_is_one_event(_):
    """It keeps its place among printed lines."""
    function = Function(admin, LOGGING)
    code = "print('a')\ntry: 1 / 0\nexcept Exception: logging.exception('went wrong')\nprint('b\\nc')\nraise KeyError('k')"
    first, trace, *lines, error = [event for event in logged(function, code) if "LAMBDA_WARNING" not in event]
    equal([first, *lines], ["a\n", "b\n", "c\n"])
    assert trace.startswith("[ERROR]\t") and "went wrong\nTraceback" in trace and "ZeroDivisionError" in trace, trace
    assert error.startswith("[ERROR] KeyError") and "\nTraceback" in error, error
    # A frame that is larger than the pipe is split only at the limit of an event.
    equal([len(event) for event in logged(function, r"os.write(3, frame(300_000) + b'x\n' * 150_000)")], [245_760, 54_240])


@check
def malformed_frames_end_with_their_invocation(_):
    function = Function(admin, LOGGING)
    equal(logged(function, r"os.write(3, frame(2**32 - 1) + b'cut\nshort')"), ["cut\nshort"])
    equal(logged(function, r"os.write(3, frame(0) + b'text\n' + frame(5)[:9])"), ["text\n"])
    equal(logged(function, r"os.write(3, frame(3, 0xA55A0001)[:8] + b'\xff\nb' + b'c\n')"), ["\ufffd\nb", "c\n"])
    flood = function.invoke("while True: os.write(3, frame(0) * 4096)")
    equal(flood["Payload"]["errorType"], "Runtime.OutputLimitExceeded")


@check
def printed_json_has_levels(_):
    function = Function(admin, LOGGING, LoggingConfig={"LogFormat": "JSON", "ApplicationLogLevel": "WARN", "SystemLogLevel": "WARN"})
    printed = [json.dumps({"level": level}) for level in ("debug", "INFO", "WARNING", "CRITICAL", "other")] + ["text"]
    code = f"print(*{printed}, sep='\\n'); logging.info('no'); logging.error('a\\nb')"
    *lines, last = base64.b64decode(function.invoke(code, LogType="Tail")["LogResult"]).decode().splitlines()
    equal((lines, json.loads(last)["message"]), (printed[2:], "a\nb"))


@check
def filters_have_the_limits_of_lambda(_):
    queue, function = Queue(), Function(admin, "def handler(event, _): print(*(it['body'] for it in event['Records']), sep='\\n')")
    order = {"state": ["new", "paid", "sent"], "land": ["de", "fr", "it"], "rush": [True, False]} | {f"k{n}": [n] for n in range(4)}
    choice = {"$or": [{"a": [1]}, {"b": [1]}]}
    for reason, pattern in [
        ("Filter 2: Empty arrays are not allowed", {"body": {"a": []}}),
        ("at most 1000 combinations", {"body": {f"k{n}": choice for n in range(40)}}),
        ("4096 values", {"body": {f"k{n}": [1, {"exists": False}] for n in range(100)}}),
        ("4096 values", {"body": {"id": list(range(600))} | {f"k{n}": choice for n in range(3)}}),
    ]:
        message = rejected("InvalidParameterValueException", lambda: queue.feed(function, {"a": [1]}, pattern))
        assert message.startswith("Invalid filter pattern definition.") and reason in message, message
    good = {key: values[-1] for key, values in order.items()}
    bodies = [{"detail": {"order": good | change}} for change in ({}, {"k3": 0}, {"land": "us"})] + [{"id": 599}, {"id": 600}]
    queue.send(*map(json.dumps, bodies))
    queue.feed(function, {"body": {"detail": {"order": order}}}, {"body": {"id": list(range(600))}})
    queue.drained()
    printed = lambda: {event.strip() for event in events(function) if event.startswith("{")}
    until("two bodies in the log", lambda: len(printed()) >= 2)
    equal(printed(), {json.dumps(bodies[0]), json.dumps(bodies[3])})


def stream_with(reader):
    """Three records of 10 bytes are put after `reader` has got the stream's ARN."""
    name = unique("stream")
    kinesis.create_stream(StreamName=name, ShardCount=1)
    describe = lambda: kinesis.describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]
    until("an active stream", lambda: describe()["StreamStatus"] == "ACTIVE")
    reader(describe()["StreamARN"])
    kinesis.put_records(StreamName=name, Records=[{"PartitionKey": "k", "Data": b"123456789"}] * 3)
    return name


@check
def reads_count_in_the_metrics_of_the_stream(_):
    """The age of a mapping that is stuck rises."""
    good, bad, bucket = Function(admin, IDLE), Function(admin, FAILING), unique("bucket")
    feed = lambda function, arn: function.api.create_event_source_mapping(FunctionName=function.name, EventSourceArn=arn, StartingPosition="TRIM_HORIZON")

    def consumer(arn):
        arn = kinesis.register_stream_consumer(StreamARN=arn, ConsumerName="own")["Consumer"]["ConsumerARN"]
        until("an active consumer", lambda: kinesis.describe_stream_consumer(ConsumerARN=arn)["ConsumerDescription"]["ConsumerStatus"] == "ACTIVE")
        feed(good, arn)

    def firehose(arn):
        rights = role(admin)
        trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}}
        admin.client("iam").update_assume_role_policy(RoleName=rights.split("/")[-1], PolicyDocument=policy(trust))
        s3.create_bucket(Bucket=bucket)
        admin.client("firehose").create_delivery_stream(
            DeliveryStreamName=bucket,
            DeliveryStreamType="KinesisStreamAsSource",
            KinesisStreamSourceConfiguration={"KinesisStreamARN": arn, "RoleARN": rights},
            ExtendedS3DestinationConfiguration={"BucketARN": f"arn:aws:s3:::{bucket}", "RoleARN": rights},
        )

    pushed, copied = stream_with(consumer), stream_with(firehose)
    stuck = stream_with(lambda arn: feed(bad, arn))

    def is_on_the_map():
        kinesis.put_record(StreamName=busy, PartitionKey="k", Data=b"x")
        resources = Admin(kinesis).call("GetOverview", Kinds=["stream"])["Resources"]
        return time.sleep(0.5) or next(it for it in resources if it["Name"] == busy)["RateOut"] > 0

    busy = stream_with(lambda arn: feed(good, arn))
    until("a rate on the map", is_on_the_map)
    of = lambda stream, name, *statistic, **more: metric("AWS/Kinesis", name, *statistic, StreamName=stream, **more)
    until("the consumer's records", lambda: of(pushed, "SubscribeToShardEvent.Records", ConsumerName="own") >= 3)
    for stream in copied, stuck:
        records = until("the records", lambda: (count := of(stream, "GetRecords.Records")) >= 3 and count)
        until("their bytes", lambda: of(stream, "GetRecords.Bytes") >= 10 * records)
    until("a rising age", lambda: of(stuck, "GetRecords.IteratorAgeMilliseconds", "Maximum") > 2_000)


@check
def a_dead_letter_shows_the_last_error_of_its_mapping(_):
    """The caller must be allowed to get the mapping. Consumers get the message unchanged."""
    dead, function = Queue(), Function(admin, FAILING)
    queue = Queue(RedrivePolicy=json.dumps({"deadLetterTargetArn": dead.arn, "maxReceiveCount": 1}))
    mapping = queue.feed(function)["EventSourceMappingArn"]
    sqs.set_queue_attributes(QueueUrl=queue.url, Attributes={"VisibilityTimeout": "2"})
    queue.send("order")
    error = lambda caller=admin: [it["DeadLetter"].get("FunctionError") for it in dead.peek(caller)]
    until("the error", lambda: "no such order" in str(error()))
    [found] = error()
    assert found["FunctionArn"] == function.arn and found["Time"] > 0, found
    equal(error(admin.user(allow("sqs:*"))), [None])
    equal(error(admin.user(allow("sqs:*"), allow("lambda:GetEventSourceMapping", mapping))), [found])
    for verb in "peek", "why":
        assert "no such order" in (output := command("queue", verb, dead.name)), output
    [message] = until("the message", lambda: receive(sqs, dead.url, 1, MessageAttributeNames=["All"]))
    equal((message["Body"], message.get("MessageAttributes")), ("order", None))


@check
def a_failed_event_shows_its_own_error(_):
    dead, records = Queue(), Queue()
    function = Function(admin, FAILING, DeadLetterConfig={"TargetArn": dead.arn})
    configure(function, failure=records.arn)
    function.invoke({}, InvocationType="Event")
    for queue in dead, records:
        letter = until("a dead letter", queue.peek)[0]["DeadLetter"]
        equal(letter.get("FunctionError"), {"FunctionArn": function.arn, "Message": "no such order"})
        assert "no such order" in (output := command("queue", "why", queue.name)), output


@check
def a_cycle_of_functions_ends(_):
    failed, one, other = Queue(), Function(admin, IDLE), Function(admin, IDLE)
    configure(one, success=other.arn, failure=failed.arn)
    configure(other, success=one.arn)
    one.invoke({}, InvocationType="Event")
    letter = until("the end of the cycle", failed.peek)[0]
    equal((letter["DeadLetter"]["Cause"], letter["Body"].count('"condition":"Success"')), ("recursive loop", 2 * 16))
    until("the metric", lambda: metric("AWS/Lambda", "RecursiveInvocationsDropped", FunctionName=one.name))


@check
def a_cycle_through_a_bucket_ends(_):
    """The record about the loop comes back too, and causes no other."""
    bucket, function = unique("bucket"), Function(admin, FAILING)
    s3.create_bucket(Bucket=bucket)
    permit(function, "s3")
    rules = [{"LambdaFunctionArn": function.arn, "Events": ["s3:ObjectCreated:*"]}]
    s3.put_bucket_notification_configuration(Bucket=bucket, NotificationConfiguration={"LambdaFunctionConfigurations": rules})
    configure(function, failure=f"arn:aws:s3:::{bucket}")
    function.invoke({}, InvocationType="Event")
    until("two dropped events", lambda: metric("AWS/Lambda", "RecursiveInvocationsDropped", FunctionName=function.name) >= 2)
    equal(s3.list_objects_v2(Bucket=bucket)["KeyCount"], 16 + 1)


@check
def a_cycle_through_a_topic_ends(_):
    topic, function = sns.create_topic(Name=unique("topic"))["TopicArn"], Function(admin, IDLE)
    permit(function, "sns")
    sns.subscribe(TopicArn=topic, Protocol="lambda", Endpoint=function.arn)
    configure(function, success=topic)
    function.invoke({}, InvocationType="Event")
    until("a record that is too large", lambda: metric("AWS/Lambda", "DestinationDeliveryFailures", FunctionName=function.name))
    assert metric("AWS/Lambda", "AsyncEventsReceived", FunctionName=function.name) <= 16


def ticks():
    """The CPU time of the nodes' runtime threads, which are their oldest workers, and of all their threads."""
    used = lambda path: sum(map(int, (path / "stat").read_text().rpartition(")")[2].split()[11:13]))
    runtime = whole = 0
    for node in (pathlib.Path("/proc", pid) for pid in os.environ["NODE_PIDS"].split()):
        workers = []
        for thread in (node / "task").iterdir():
            try:
                stat = (thread / "stat").read_text()
                workers += [(int(stat.rpartition(")")[2].split()[19]), int(thread.name), used(thread))] * ("(tokio-rt-worker)" in stat)
            except (FileNotFoundError, ProcessLookupError):
                pass
        runtime, whole = runtime + min(workers)[2], whole + used(node)
    return runtime, whole


@check
def alone_large_batches_leave_the_runtime_thread_free(_):
    """That thread sends the heartbeats. Its share of the work does not depend on the machine's load."""
    queue, function = Queue(), Function(admin, IDLE)
    function.call()
    queue.send(*[json.dumps(["a"] * 200_000)] * 5)
    before = ticks()
    queue.feed(function)
    until("the invocation", lambda: time.sleep(1) or sum(event.startswith("END") for event in events(function)) >= 2)
    runtime, whole = (now - then for now, then in zip(ticks(), before))
    print(f"the runtime threads used {runtime} of {whole} ticks")
    assert runtime < whole / 2


with Runner(admin), Runner(admin):
    main()
