"""Floods by accounts that have keys."""

import asyncio
import base64
import collections
import io
import itertools
import json
import secrets
import zipfile

from .wire import Link, for_seconds, request

TAGS = {f"tag{n}": "v" * 250 for n in range(50)}
TRUST = json.dumps({"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Principal": {"Service": ["lambda.amazonaws.com", "firehose.amazonaws.com", "kinesisanalytics.amazonaws.com"]}, "Action": "sts:AssumeRole"}})
EVERYTHING = json.dumps({"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "*", "Resource": "*"}})
SHARDS = 500


def zipped():
    with zipfile.ZipFile(data := io.BytesIO(), "w") as archive:
        archive.writestr("main.py", "")
    return base64.b64encode(data.getvalue()).decode()


def recipes(account, region, name):
    """For each kind of resource, the calls that create one and open its replicas."""
    url, role = f"http://localhost/{account}/{name}", f"arn:aws:iam::{account}:role/worker"
    arn = lambda service, prefix="": f"arn:aws:{service}:{region}:{account}:{prefix}{name}"
    hashes = (str(2**128 // SHARDS * n + 1_000) for n in range(SHARDS))
    records = [{"Data": "eA==", "PartitionKey": "k", "ExplicitHashKey": key} for key in hashes]
    table = {"KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}], "AttributeDefinitions": [{"AttributeName": "k", "AttributeType": "S"}]}
    s3 = {"BucketARN": "arn:aws:s3:::none", "RoleARN": role}
    to_http = {"EndpointConfiguration": {"Url": "https://localhost/"}, "RoleARN": role, "S3Configuration": s3}
    source = {"DeliveryStreamType": "KinesisStreamAsSource", "KinesisStreamSourceConfiguration": {"KinesisStreamARN": arn("kinesis", "stream/"), "RoleARN": role}}
    alarm = {"MetricName": "m", "Namespace": "n", "Statistic": "Sum", "Period": 60, "EvaluationPeriods": 1, "Threshold": 1, "ComparisonOperator": "GreaterThanThreshold"}
    return [
        [("sqs", "CreateQueue", {"QueueName": name}), ("sqs", "SendMessage", {"QueueUrl": url, "MessageBody": "m", "DelaySeconds": 9})],
        [("sqs", "CreateQueue", {"QueueName": name, "tags": TAGS})],
        [("sqs", "CreateQueue", {"QueueName": name}), ("sqs", "DeleteQueue", {"QueueUrl": url})],
        [("sns", "CreateTopic", {"Name": name}), ("sns", "Publish", {"TopicArn": arn("sns"), "Message": "m"})],
        [
            ("kinesis", "CreateStream", {"StreamName": name, "ShardCount": 4}),
            ("firehose", "CreateDeliveryStream", {"DeliveryStreamName": name, "HttpEndpointDestinationConfiguration": to_http, **source}),
            ("kinesis", "UpdateShardCount", {"StreamName": name, "TargetShardCount": 8, "ScalingType": "UNIFORM_SCALING"}),
        ],
        [("dynamodb", "CreateTable", {"TableName": name, "BillingMode": "PAY_PER_REQUEST", **table}), ("dynamodb", "PutItem", {"TableName": name, "Item": {"k": {"S": "k"}}})],
        [("kms", "CreateKey", {"Description": "d" * 8_000})],
        [("logs", "CreateLogGroup", {"logGroupName": name})],
        [("glue", "CreateDatabase", {"DatabaseInput": {"Name": name, "Parameters": {"p": "v" * 100_000}}})],
        [("iam", "CreateUser", {"UserName": name}), ("iam", "CreateAccessKey", {"UserName": name})],
        [("monitoring", "PutMetricAlarm", {"AlarmName": name, **alarm})],
        [("lambda", "/2015-03-31/functions", {"FunctionName": name, "Runtime": "python3.12", "Handler": "main.run", "Role": role, "Code": {"ZipFile": zipped()}})],
        [("kinesisanalytics", "CreateApplication", {"ApplicationName": name, "RuntimeEnvironment": "FLINK-1_20", "ServiceExecutionRole": role})],
        [("kinesisvideo", "/createStream", {"StreamName": name, "DataRetentionInHours": 1})],
        [("kinesis", "CreateStream", {"StreamName": name, "ShardCount": SHARDS}), ("kinesis", "PutRecords", {"StreamName": name, "Records": records})],
    ]


KINDS = range(len(recipes("", "", "")))


async def create_once(addresses, keys, account):
    """Creates one resource of each kind but the widest stream. Returns their names by operation."""
    link, made = Link(addresses[0]), {}
    calls = [[("iam", "CreateRole", {"RoleName": "worker", "AssumeRolePolicyDocument": TRUST}), ("iam", "PutRolePolicy", {"RoleName": "worker", "PolicyName": "all", "PolicyDocument": EVERYTHING})]]
    calls += [recipes(account, "us-east-1", f"once{kind + 1}")[kind] for kind in KINDS[:-1]]
    for kind, recipe in enumerate(calls):
        for service, operation, members in recipe:
            status, body = await link.call(request(keys, service, operation, members))
            assert status // 100 == 2, f"{operation}: {body}"
            made[operation] = f"once{kind}"
    link.close()
    return made


async def create_everything(addresses, keys, account, seconds):
    """Creates all kinds of resources as fast as it can, in invented regions. Returns how many it has made."""
    made = []

    async def follow(link, calls, region):
        for service, operation, members in calls:
            if (await link.call(request(keys, service, operation, members, region)))[0] // 100 != 2:
                return False
        return True

    async def repeat(kind, link):
        for n in itertools.count():
            region, name = f"region-{n % 1_000}", f"r{secrets.token_hex(8)}"
            calls = recipes(account, region, name)[kind]
            if await follow(link, calls[:1], region):
                made.append((calls, region))
                await follow(link, calls[1:], region)
            # What exists is kept in use, so that it is not parked.
            for calls, region in secrets.SystemRandom().sample(made, min(1, len(made))):
                await follow(link, calls[1:2], region)

    await for_seconds(seconds, [repeat(kind, Link(address)) for kind in KINDS for address in addresses])
    return len(made)


async def send(addresses, keys, account, seconds, connections, body_bytes, queues):
    """Sends to that many queues without a pause, also after errors. Counts the statuses."""
    statuses, names = collections.Counter(), [f"flooded-{n}" for n in range(queues)]
    link = Link(addresses[0])
    for name in names:
        await link.call(request(keys, "sqs", "CreateQueue", {"QueueName": name}))

    async def repeat(n):
        link = Link(addresses[n % len(addresses)])
        members = {"QueueUrl": f"http://localhost/{account}/{names[n % queues]}", "MessageBody": "x" * body_bytes}
        while True:
            signed = request(keys, "sqs", "SendMessage", members)
            for _ in range(100):
                statuses[(await link.call(signed))[0]] += 1
            await asyncio.sleep(0)

    await for_seconds(seconds, map(repeat, range(connections)))
    return statuses
