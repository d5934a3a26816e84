"""Each option of a stream mapping, shown by its effect. The arguments are the cluster's endpoints.

One function relays its events to this process, so each check writes its handler as a closure.
"""

import base64
import datetime
import http.server
import json
import os
import re
import sys
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor

from lambda_.functions import TIMEOUT_SECONDS, Function, Runner, role
from support.identities import REGION, allow, deny, policy, root, unique
from support.wait import until

RELAY = """
    import http.client, json, os

    def handler(event, context):
        connection = http.client.HTTPConnection("127.0.0.1", int(os.environ["PORT"]))
        connection.request("POST", "/", json.dumps(event))
        answer = json.load(connection.getresponse())
        if answer == "throw":
            raise ValueError("poison")
        return answer
"""
POWERTOOLS = """
    from aws_lambda_powertools.utilities.batch import BatchProcessor, EventType, process_partial_response
    from aws_lambda_powertools.utilities.parser.models import KinesisDataStreamRecord

    processor = BatchProcessor(EventType.KinesisDataStreams, model=KinesisDataStreamRecord)

    def process(record: KinesisDataStreamRecord):
        assert record.kinesis.data != b'"bad"'

    def handler(event, context):
        return process_partial_response(event, process, processor, context)
"""
REPORTS = {"FunctionResponseTypes": ["ReportBatchItemFailures"]}

admin = root(sys.argv[1:])
kinesis, sqs, iam, s3 = map(admin.client, ["kinesis", "sqs", "iam", "s3"])
api = admin.client("lambda", node=1)
streams, checks = {}, []
check = checks.append


class Relay(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        stream = streams[(event["Records"] or [event])[0]["eventSourceARN"].split("/")[1]]
        stream.events.append(event)
        answer = json.dumps(stream.handler(event))
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + answer.encode())


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64


def relay(**settings):
    variables = {"PORT": str(server.server_port)}
    return Function(admin, RELAY, Environment={"Variables": variables}, Timeout=TIMEOUT_SECONDS, **settings)


def values(event):
    return [json.loads(base64.b64decode(record["kinesis"]["data"])) for record in event["Records"]]


def equal(found, expected):
    assert found == expected, f"{found!r:.2000} is not {expected!r:.2000}"


def throws_on(value):
    return lambda event: "throw" if value in values(event) else None


class Stream:
    """A stream, by default of one shard, and the events that its mapping has made."""

    def __init__(self, handler=lambda event: None, **settings):
        self.name, self.handler, self.events = unique("stream"), handler, []
        streams[self.name] = self
        kinesis.create_stream(StreamName=self.name, **settings or {"ShardCount": 1})
        self.arn = self.summary()["StreamARN"]

    def summary(self):
        return kinesis.describe_stream_summary(StreamName=self.name)["StreamDescriptionSummary"]

    def put(self, *data, key=lambda value: "key"):
        records = [{"Data": json.dumps(value), "PartitionKey": key(value)} for value in data]
        return [put["SequenceNumber"] for put in kinesis.put_records(StreamName=self.name, Records=records)["Records"]]

    def map(self, **settings):
        defaults = {"FunctionName": function.name, "EventSourceArn": self.arn, "StartingPosition": "TRIM_HORIZON"}
        self.uuid = api.create_event_source_mapping(**defaults | settings)["UUID"]

    def batches_until(self, last):
        until(f"record {last}", lambda: self.events and last in values(self.events[-1]))
        return list(map(values, self.events))

    def shows(self, result):
        until(result, lambda: result in api.get_event_source_mapping(UUID=self.uuid)["LastProcessingResult"])


class Failures:
    """A queue for failure records."""

    def __init__(self):
        name = unique("failures")
        self.url = sqs.create_queue(QueueName=name)["QueueUrl"]
        self.arn = f"arn:aws:sqs:{REGION}:000000000000:{name}"
        self.config = {"OnFailure": {"Destination": self.arn}}

    def first(self):
        found = until("a failure", lambda: sqs.receive_message(QueueUrl=self.url, WaitTimeSeconds=5).get("Messages"))
        return json.loads(found[0]["Body"])


def extent(failure):
    return [failure["KinesisBatchInfo"][name] for name in ("startSequenceNumber", "endSequenceNumber", "batchSize")]


def grant(to, *statements):
    iam.put_role_policy(RoleName=to.role.split("/")[-1], PolicyName="rights", PolicyDocument=policy(*statements))


@check
def batches_have_their_size_and_resume_after_an_update():
    stream = Stream()
    number = stream.put(*range(5))[0]
    stream.map(BatchSize=2)
    equal(stream.batches_until(4), [[0, 1], [2, 3], [4]])
    record = stream.events[0]["Records"][0]
    arrived = record["kinesis"].pop("approximateArrivalTimestamp")
    assert 1e9 < arrived < 1e10, arrived
    expected = {
        "kinesis": {"kinesisSchemaVersion": "1.0", "partitionKey": "key", "sequenceNumber": number, "data": "MA=="},
        "eventID": f"shardId-000000000000:{number}",
        "eventSource": "aws:kinesis",
        "eventVersion": "1.0",
        "eventName": "aws:kinesis:record",
        "invokeIdentityArn": function.role,
        "awsRegion": REGION,
        "eventSourceARN": stream.arn,
    }
    equal(record, expected)
    stream.shows("OK")
    api.update_event_source_mapping(UUID=stream.uuid, BatchSize=3)
    until("a larger batch", lambda: stream.put(5, 5, 5) and [5, 5, 5] in map(values, stream.events))
    assert all(min(values(event)) >= 4 for event in stream.events[3:])


@check
def latest_starts_at_the_creation_and_follows_a_new_stream():
    stream = Stream()
    stream.put("before")
    stream.map(StartingPosition="LATEST")
    stream.put("after")
    equal(stream.batches_until("after"), [["after"]])
    stream.shows("OK")
    kinesis.delete_stream(StreamName=stream.name)
    stream.shows("Stream not found")

    def create():
        try:
            return kinesis.create_stream(StreamName=stream.name, ShardCount=1)
        except kinesis.exceptions.ResourceInUseException:
            return None

    until("a free name", create)
    stream.put("again")
    equal(stream.batches_until("again"), [["after"], ["again"]])


@check
def a_timestamp_skips_older_records_of_a_consumer():
    stream = Stream()
    start = {"StreamName": stream.name, "ShardId": "shardId-000000000000", "ShardIteratorType": "TRIM_HORIZON"}
    iterator = kinesis.get_shard_iterator(**start)["ShardIterator"]

    def next_second():
        stream.put(len(seconds))
        last = kinesis.get_records(ShardIterator=iterator)["Records"][-1]
        seconds.append(last["ApproximateArrivalTimestamp"].replace(microsecond=0))
        return seconds[-1] > seconds[0]

    seconds = []
    until("the next second", next_second)
    consumer = kinesis.register_stream_consumer(StreamARN=stream.arn, ConsumerName="c")["Consumer"]["ConsumerARN"]
    stream.map(EventSourceArn=consumer, StartingPosition="AT_TIMESTAMP", StartingPositionTimestamp=seconds[-1])
    equal(stream.batches_until(len(seconds) - 1), [[len(seconds) - 1]])
    equal(stream.events[0]["Records"][0]["eventSourceARN"], consumer)
    kinesis.deregister_stream_consumer(ConsumerARN=consumer)
    until("an end", lambda: stream.put(0) and "not found" in str(api.get_event_source_mapping(UUID=stream.uuid)))


@check
def a_window_collects_the_records_that_match():
    stream = Stream()
    filters = {"Filters": [{"Pattern": json.dumps({"data": {"n": [1, 20, 21, 22]}})}]}
    stream.map(BatchSize=3, MaximumBatchingWindowInSeconds=300, FilterCriteria=filters)
    for number in range(23):
        stream.put({"n": number}, "no object")
    equal(stream.batches_until({"n": 21}), [[{"n": 1}, {"n": 20}, {"n": 21}]])
    api.update_event_source_mapping(UUID=stream.uuid, MaximumBatchingWindowInSeconds=1)
    equal(stream.batches_until({"n": 22})[-1], [{"n": 22}])


@check
def an_event_has_at_most_six_megabytes():
    # A provisioned shard would throttle these records.
    stream, failures = Stream(MaxRecordSizeInKiB=5_000, StreamModeDetails={"StreamMode": "ON_DEMAND"}), Failures()
    numbers = [stream.put("x" * size)[0] for size in (2_300_000, 2_300_000, 4_800_000, 1)]
    stream.map(DestinationConfig=failures.config)
    failure = failures.first()
    equal(failure["requestContext"]["condition"], "MaximumPayloadSizeExceeded")
    equal(extent(failure), [numbers[2], numbers[2], 1])
    equal([list(map(len, batch)) for batch in stream.batches_until("x")], [[2_300_000], [2_300_000], [1]])


@check
def a_retry_starts_at_the_lowest_failed_record():
    stream = Stream(lambda event: {"batchItemFailures": [{"itemIdentifier": n} for n in answers.pop(0)]})
    numbers = stream.put(*range(5))
    answers = [["unknown"], [numbers[3], numbers[2]], [], []]
    stream.map(BatchSize=4, **REPORTS)
    equal(stream.batches_until(4), [[0, 1, 2, 3], [0, 1, 2, 3], [2, 3], [4]])


@check
def powertools_reports_a_failed_record():
    stream, failures = Stream(), Failures()
    numbers = stream.put("good", "bad", "good")
    name = Function(admin, POWERTOOLS, Timeout=TIMEOUT_SECONDS).name
    stream.map(FunctionName=name, MaximumRetryAttempts=1, DestinationConfig=failures.config, **REPORTS)
    failure = failures.first()
    equal(extent(failure), [numbers[1], numbers[2], 2])
    equal(failure["responseContext"], {"statusCode": 200, "executedVersion": "$LATEST", "functionError": None})


@check
def bisecting_isolates_a_record_for_a_bucket():
    stream, bucket = Stream(throws_on(2)), unique("failures")
    numbers = stream.put(*range(5))
    s3.create_bucket(Bucket=bucket)
    to = {"OnFailure": {"Destination": f"arn:aws:s3:::{bucket}"}}
    stream.map(BatchSize=4, BisectBatchOnFunctionError=True, MaximumRetryAttempts=1, DestinationConfig=to)
    equal(stream.batches_until(4), [[0, 1, 2, 3], [0, 1], [2, 3], [2], [2], [3], [4]])
    key = s3.list_objects_v2(Bucket=bucket)["Contents"][0]["Key"]
    assert re.fullmatch(rf"aws/lambda/{stream.uuid}/shardId-0+/\d+/\d\d/\d\d/[\d-]+T[\d.]{{8}}-.{{36}}", key), key
    failure = json.load(s3.get_object(Bucket=bucket, Key=key)["Body"])
    equal((extent(failure), values(json.loads(failure["payload"]))), ([numbers[2], numbers[2], 1], [2]))
    del failure["requestContext"]["requestId"]
    context = {"functionArn": function.arn, "condition": "RetryAttemptsExhausted", "approximateInvokeCount": 2}
    equal((failure["requestContext"], failure["responseContext"]["functionError"]), (context, "Unhandled"))


@check
def records_wait_for_the_permissions_to_read_decrypt_and_report():
    stream, failures, sns = Stream(throws_on("bad")), Failures(), admin.client("sns")
    topic = sns.create_topic(Name=stream.name)["TopicArn"]
    from_topics = policy(allow("sqs:SendMessage", failures.arn, Principal={"Service": "sns.amazonaws.com"}))
    sqs.set_queue_attributes(QueueUrl=failures.url, Attributes={"Policy": from_topics})
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=failures.arn, Attributes={"RawMessageDelivery": "true"})
    key = admin.client("kms").create_key()["KeyMetadata"]["KeyId"]
    kinesis.start_stream_encryption(StreamName=stream.name, EncryptionType="KMS", KeyId=key)
    own = relay(Role=role(admin, allow("logs:*")))
    try:
        stream.map(FunctionName=own.name)
        raise AssertionError("the role may not read")
    except api.exceptions.InvalidParameterValueException as error:
        assert "Cannot access stream" in str(error), error
    grant(own, allow("*"))
    to = {"OnFailure": {"Destination": topic}}
    stream.map(FunctionName=own.name, BatchSize=1, MaximumRetryAttempts=0, DestinationConfig=to)
    grant(own, allow("*"), deny("kinesis:GetRecords"))
    number = stream.put("bad", "good")[0]
    stream.shows("kinesis:GetRecords")
    grant(own, allow("*"), deny("kms:Decrypt"))
    stream.shows(key)
    equal(stream.events, [])
    grant(own, allow("*"), deny("sns:Publish"))
    stream.shows("failure destination")
    equal(list(map(values, stream.events)), [["bad"]])
    grant(own, allow("*"))
    equal((stream.batches_until("good"), extent(failures.first())), ([["bad"], ["good"]], [number, number, 1]))


@check
def a_throttle_uses_up_no_retry_and_the_iterator_age_is_published():
    stream, own, cloudwatch = Stream(), relay(), admin.client("cloudwatch")
    api.put_function_concurrency(FunctionName=own.name, ReservedConcurrentExecutions=0)
    stream.map(FunctionName=own.name, MaximumRetryAttempts=0)
    stream.put(1)
    stream.shows("PROBLEM")
    api.delete_function_concurrency(FunctionName=own.name)
    equal(stream.batches_until(1), [[1]])
    metric = {"MetricName": "IteratorAge", "Dimensions": [{"Name": "FunctionName", "Value": own.name}]}
    until("the metric", lambda: cloudwatch.list_metrics(Namespace="AWS/Lambda", **metric)["Metrics"])


@check
def keys_keep_their_order_in_parallel_and_through_resharding():
    together = threading.Barrier(3)
    # The first three invocations end only if they run at the same time.
    stream = Stream(lambda event: values(event)[0] < 3 and together.wait(TIMEOUT_SECONDS))
    for step, shards in enumerate([2, 3, 2, None]):
        stream.put(*range(step * 30, step * 30 + 30), key=lambda value: str(value % 10))
        if shards:
            kinesis.update_shard_count(StreamName=stream.name, TargetShardCount=shards, ScalingType="UNIFORM_SCALING")
            until("new shards", lambda: stream.summary()["StreamStatus"] == "ACTIVE")
    stream.map(BatchSize=4, ParallelizationFactor=3)
    until("all records", lambda: sum(len(event["Records"]) for event in stream.events) >= 120)
    seen = [value for event in stream.events for value in values(event)]
    equal(sorted(seen, key=lambda value: value % 10), sorted(range(120), key=lambda value: value % 10))


@check
def a_tumbling_window_keeps_its_state_across_a_restart():
    def add(event):
        # An answer without state fails, until the mapping has restarted with another batch size.
        return {} if values(event) == [2] else {"state": {"sum": event["state"].get("sum", 0) + sum(values(event))}}

    def finals():
        return [event for event in stream.events if event["isFinalInvokeForWindow"]]

    stream = Stream(add)
    stream.put(1, 2, 4)
    stream.map(BatchSize=1, TumblingWindowInSeconds=2)
    stream.batches_until(2)
    api.update_event_source_mapping(UUID=stream.uuid, BatchSize=2)
    until("the first window", finals)
    stream.put(8)
    until("the second window", lambda: finals()[1:])
    equal([(event["state"], event["Records"]) for event in finals()], [({"sum": 7}, []), ({"sum": 8}, [])])
    window = finals()[0]["window"]
    start, end = (datetime.datetime.strptime(window[edge], "%Y-%m-%dT%H:%M:%S%z") for edge in ("start", "end"))
    arrived = stream.events[0]["Records"][0]["kinesis"]["approximateArrivalTimestamp"]
    equal((start.timestamp(), (end - start).seconds), (arrived // 2 * 2, 2))


@check
def too_much_state_ends_a_window_early():
    stream = Stream(lambda event: {"state": {"text": "x" * sum(values(event))}})
    stream.put(1_100_000, 1)
    stream.map(BatchSize=1, TumblingWindowInSeconds=900)
    until("three events", lambda: stream.events[2:])
    found = [(values(event), len(event["state"]), event["isWindowTerminatedEarly"]) for event in stream.events[:3]]
    equal(found, [([1_100_000], 0, False), ([], 1, True), ([1], 0, False)])


@check
def old_records_are_given_up():
    stream, failures = Stream(throws_on("bad")), Failures()
    stream.put("bad")
    stream.map(MaximumRecordAgeInSeconds=60, DestinationConfig=failures.config)
    failure = failures.first()
    equal((failure["requestContext"]["condition"], failure.get("responseContext")), ("RecordAgeExceeded", None))
    stream.put("good")
    equal(stream.batches_until("good")[-1], ["good"])


def passes(one):
    try:
        one()
        print("ok", one.__name__, flush=True)
        return True
    except Exception:
        print("FAILED", one.__name__, traceback.format_exc(), flush=True)
        return False


server = Server(("127.0.0.1", 0), Relay)
threading.Thread(target=server.serve_forever, daemon=True).start()
with Runner(admin), ThreadPoolExecutor(len(checks)) as pool:
    function = relay()
    sys.exit(0 if all(list(pool.map(passes, checks))) else 1)
