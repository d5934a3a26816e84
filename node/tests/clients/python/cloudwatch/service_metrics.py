#!/usr/bin/env python3
"""The metrics of queues, topics, streams and delivery streams, on one node with an object store.

    service_metrics.py URL

Each scene makes calls and states the metrics that must follow. Events are summed over the whole run, so
it does not matter into which periods they fall.
"""

import http.server
import json
import sys
import threading
import time

from support.cluster import client, receive, receive_exactly

URL = sys.argv[1]
cloudwatch, firehose, iam, kinesis, s3, sns, sqs = (
    client(URL, service=name) for name in ("cloudwatch", "firehose", "iam", "kinesis", "s3", "sns", "sqs")
)
START = int(time.time()) // 60 * 60 - 120
EXPECTED = []


def positive(value):
    return value > 0


def present(_):
    return True


def expect(service, statistic, unit, values, **dimensions):
    """`values` has a number or a predicate for each metric. The statistic "latest" is a gauge's newest point."""
    EXPECTED.extend((service, dimensions, name, statistic, unit, value) for name, value in values.items())


def mismatch(service, dimensions, name, statistic, unit, expected):
    asked, period = ("Sum", 60) if statistic == "latest" else (statistic, 3600)
    points = cloudwatch.get_metric_statistics(
        Namespace=f"AWS/{service}",
        MetricName=name,
        Dimensions=[{"Name": key, "Value": value} for key, value in dimensions.items()],
        StartTime=START,
        EndTime=START + 3600,
        Period=period,
        Statistics=[asked],
        Unit=unit,
    )["Datapoints"]
    found = max(points, key=lambda point: point["Timestamp"])[asked] if points else None
    if found is None or not (expected(found) if callable(expected) else found == expected):
        return f"{statistic} of {name} {dimensions} is {found}, not {expected}"


def queue(name, **attributes):
    return sqs.create_queue(QueueName=name, Attributes={"VisibilityTimeout": "3600", **attributes})["QueueUrl"]


def a_standard_queue():
    url = queue("plain")
    receive(sqs, url, wait=0)
    sqs.send_message_batch(QueueUrl=url, Entries=[{"Id": str(n), "MessageBody": "x" * n} for n in range(1, 10)])
    attributes = {"k": {"DataType": "String", "StringValue": "vv"}}
    sqs.send_message(QueueUrl=url, MessageBody="x", DelaySeconds=900, MessageAttributes=attributes)
    taken = receive_exactly(sqs, url, 5, most=5)
    entries = [{"Id": str(n), "ReceiptHandle": message["ReceiptHandle"]} for n, message in enumerate(taken)]
    sqs.delete_message(QueueUrl=url, ReceiptHandle=taken[0]["ReceiptHandle"])
    sqs.delete_message_batch(QueueUrl=url, Entries=entries[1:3])
    sqs.change_message_visibility_batch(QueueUrl=url, Entries=[{**entries[3], "VisibilityTimeout": 3600}])
    counts = {"MessagesSent": 10, "MessagesReceived": 5, "MessagesDeleted": 3, "EmptyReceives": 1}
    expect("SQS", "Sum", "Count", named("NumberOf{}", counts), QueueName="plain")
    for statistic, value in {"Sum": 55, "Minimum": 1, "Maximum": 10, "SampleCount": 10}.items():
        expect("SQS", statistic, "Bytes", {"SentMessageSize": value}, QueueName="plain")
    counts = {"Visible": 4, "NotVisible": 2, "Delayed": 1}
    expect("SQS", "latest", "Count", named("ApproximateNumberOfMessages{}", counts), QueueName="plain")
    rises = {"ApproximateAgeOfOldestMessage": lambda age: 11 <= age <= time.time() - START}
    expect("SQS", "latest", "Seconds", rises, QueueName="plain")
    queue("unused")
    expect("SQS", "latest", "Count", {"ApproximateNumberOfMessagesVisible": 0}, QueueName="unused")


def message_groups():
    url = queue("q.fifo", FifoQueue="true", ContentBasedDeduplication="true")
    for body in ("a1", "a2", "b1", "a1"):
        sqs.send_message(QueueUrl=url, MessageBody=body, MessageGroupId=body[0])
    receive_exactly(sqs, url, 3)
    counts = {"NumberOfMessagesSent": 3, "NumberOfDeduplicatedSentMessages": 1}
    expect("SQS", "Sum", "Count", counts, QueueName="q.fifo")
    expect("SQS", "latest", "Count", {"ApproximateNumberOfGroupsWithInflightMessages": 2}, QueueName="q.fifo")

    url = queue("fair")

    def send(group, delays):
        for delay in delays:
            sqs.send_message(QueueUrl=url, MessageBody="x", MessageGroupId=group, DelaySeconds=delay)

    send("noisy", [0, 0, 0, 0, 900])
    receive_exactly(sqs, url, 3, most=3)
    send("quiet", [0, 0, 900])
    counts = named("ApproximateNumberOfMessages{}InQuietGroups", {"Visible": 2, "NotVisible": 0, "Delayed": 1})
    expect("SQS", "latest", "Count", {**counts, "ApproximateNumberOfNoisyGroups": 1}, QueueName="fair")
    expect("SQS", "latest", "Seconds", {"ApproximateAgeOfOldestMessageInQuietGroups": positive}, QueueName="fair")


def a_topic():
    topic = sns.create_topic(Name="news")["TopicArn"]

    def arn(name):
        return topic.replace(":sns:", ":sqs:").replace("news", name)

    def subscribe(name, **attributes):
        sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn(name), Attributes=attributes)

    for name in ("red", "bodies", "letters"):
        queue(name)
    subscribe("red", FilterPolicy='{"color": ["red"]}')
    subscribe("bodies", FilterPolicy='{"a": [1]}', FilterPolicyScope="MessageBody")
    subscribe("missing", RedrivePolicy=json.dumps({"deadLetterTargetArn": arn("letters")}))
    sns.publish(TopicArn=topic, Message='{"a":2}')
    for color in ("red", "red", "tan"):
        attributes = {"color": {"DataType": "String", "StringValue": color}}
        sns.publish(TopicArn=topic, Message="x", MessageAttributes=attributes)
    reasons = {"MessageAttributes": 1, "NoMessageAttributes": 1, "MessageBody": 1, "InvalidMessageBody": 3}
    counts = {"Delivered": 2, "Failed": 4, "RedrivenToDlq": 4, "FailedToRedriveToDlq": 0, "FilteredOut": 2}
    counts = named("NumberOfNotifications{}", {**counts, **named("FilteredOut-{}", reasons)})
    expect("SNS", "Sum", "Count", {**counts, "NumberOfMessagesPublished": 4}, TopicName="news")
    expect("SNS", "Sum", "Bytes", {"PublishSize": 7 + 3 * 15}, TopicName="news")
    expect("SQS", "Sum", "Count", {"NumberOfMessagesSent": 2}, QueueName="red")


def stream(name):
    kinesis.create_stream(StreamName=name, ShardCount=1)
    return kinesis.describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]["StreamARN"]


def a_stream():
    arn, on = stream("clicks"), {"StreamName": "clicks"}
    shard, record = {"ShardId": "shardId-000000000000"}, {"Data": "data", "PartitionKey": "k"}
    kinesis.put_record(**on, **record)
    kinesis.enable_enhanced_monitoring(**on, ShardLevelMetrics=["IncomingRecords", "OutgoingBytes"])
    kinesis.put_records(**on, Records=[record] * 3)
    iterator = kinesis.get_shard_iterator(**on, **shard, ShardIteratorType="TRIM_HORIZON")["ShardIterator"]
    kinesis.get_records(ShardIterator=iterator, Limit=2)
    puts = {"Success": 1, "TotalRecords": 3, "SuccessfulRecords": 3, "FailedRecords": 0, "ThrottledRecords": 0}
    counts = {"IncomingRecords": 4, "PutRecord.Success": 1, "GetRecords.Records": 2, "GetRecords.Success": 1}
    limits = named("{}ProvisionedThroughputExceeded", {"Read": 0, "Write": 0})
    expect("Kinesis", "Sum", "Count", {**counts, **limits, **named("PutRecords.{}", puts)}, **on)
    sizes = {"Incoming": 20, "PutRecord.": 5, "PutRecords.": 15, "GetRecords.": 10}
    expect("Kinesis", "Sum", "Bytes", named("{}Bytes", sizes), **on)
    times = {"GetRecords.IteratorAgeMilliseconds": positive, "PutRecord.Latency": present}
    expect("Kinesis", "Maximum", "Milliseconds", times, **on)
    # The first put came before the shard's metrics were enabled.
    expect("Kinesis", "Sum", "Count", {"IncomingRecords": 3}, **on, **shard)
    expect("Kinesis", "Sum", "Bytes", {"OutgoingBytes": 10}, **on, **shard)

    consumer = kinesis.register_stream_consumer(StreamARN=arn, ConsumerName="app")["Consumer"]["ConsumerARN"]
    reply = kinesis.subscribe_to_shard(ConsumerARN=consumer, **shard, StartingPosition={"Type": "TRIM_HORIZON"})
    next(event for event in reply["EventStream"] if event["SubscribeToShardEvent"]["Records"])
    reply["EventStream"].close()
    counts = {"SubscribeToShard.Success": 1, "SubscribeToShardEvent.Records": 4}
    expect("Kinesis", "Sum", "Count", counts, **on, ConsumerName="app")


class FailsOnce(http.server.BaseHTTPRequestHandler):
    status = 500

    def do_POST(self):
        request = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.startswith("/_bulk"):
            answer = {"items": [{"index": {"status": 201}}] * (request.count(b"\n") // 2)}
        else:
            answer = {name: json.loads(request)[name] for name in ("requestId", "timestamp")}
        body = json.dumps(answer).encode()
        self.send_response_only(FailsOnce.status)
        FailsOnce.status = 200
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def delivery_streams():
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}}
    trust = json.dumps({"Version": "2012-10-17", "Statement": [trust]})
    role = iam.create_role(RoleName="firehose", AssumeRolePolicyDocument=trust)["Role"]["Arn"]
    s3.create_bucket(Bucket="lake")
    at_once, later = ({"BufferingHints": {"SizeInMBs": 1, "IntervalInSeconds": wait}} for wait in (0, 900))
    bucket = {"RoleARN": role, "BucketARN": "arn:aws:s3:::lake", **at_once}
    server = http.server.HTTPServer(("127.0.0.1", 0), FailsOnce)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    endpoint = {"EndpointConfiguration": {"Url": f"http://127.0.0.1:{server.server_port}"}, "RoleARN": role}
    search = {"ClusterEndpoint": endpoint["EndpointConfiguration"]["Url"], "IndexName": "rows", "RoleARN": role}
    backup = {"S3BackupMode": "Enabled", "S3BackupConfiguration": bucket}
    for name, to, prefixes in [
        ("ExtendedS3", {**bucket, **backup}, ["DeliveryToS3", "BackupToS3"]),
        ("HttpEndpoint", {**endpoint, **at_once, "S3Configuration": bucket}, ["DeliveryToHttpEndpoint"]),
        ("Amazonopensearchservice", {**search, **at_once, "S3Configuration": bucket}, ["DeliveryToAmazonOpenSearchService"]),
    ]:
        on = {"DeliveryStreamName": name}
        firehose.create_delivery_stream(**on, **{f"{name}DestinationConfiguration": to})
        firehose.put_record_batch(**on, Records=[{"Data": "data"}] * 3)
        expect("Firehose", "Sum", "Count", {"IncomingRecords": 3, "IncomingPutRequests": 1}, **on)
        expect("Firehose", "Sum", "Bytes", {"IncomingBytes": 12}, **on)
        for prefix in prefixes:
            expect("Firehose", "Maximum", "Count", {f"{prefix}.Records": 3, f"{prefix}.Success": 1}, **on)
            expect("Firehose", "Maximum", "Bytes", {f"{prefix}.Bytes": 12}, **on)
            expect("Firehose", "Maximum", "Seconds", {f"{prefix}.DataFreshness": present}, **on)
    expect("Firehose", "Minimum", "Count", {"DeliveryToHttpEndpoint.Success": 0}, DeliveryStreamName="HttpEndpoint")

    on = {"DeliveryStreamName": "waiting"}
    firehose.create_delivery_stream(
        **on,
        DeliveryStreamType="KinesisStreamAsSource",
        KinesisStreamSourceConfiguration={"KinesisStreamARN": stream("source"), "RoleARN": role},
        ExtendedS3DestinationConfiguration={**bucket, **later},
    )
    kinesis.put_record(StreamName="source", Data="data", PartitionKey="k")
    expect("Firehose", "Sum", "Bytes", {"DataReadFromKinesisStream.Bytes": 4}, **on)
    expect("Firehose", "Minimum", "Milliseconds", {"KinesisMillisBehindLatest": 0}, **on)
    expect("Firehose", "Maximum", "Seconds", {"DeliveryToS3.DataFreshness": positive}, **on)


def named(pattern, values):
    return {pattern.format(name): value for name, value in values.items()}


for scene in (a_standard_queue, message_groups, a_topic, a_stream, delivery_streams):
    scene()
deadline = time.monotonic() + 120
for row in EXPECTED:
    while mismatch(*row) and time.monotonic() < deadline:
        time.sleep(1)
wrong = [text for row in EXPECTED if (text := mismatch(*row))]
assert not wrong, "\n".join(wrong)
print(f"{len(EXPECTED)} metrics are as expected")
