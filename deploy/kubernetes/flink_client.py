"""The calls of the Flink scenarios, which run in a pod: flink_client.py HOST COMMAND ARGUMENT...

The arguments and the result are JSON.
"""

import base64
import json
import select
import sys
import urllib.error
import urllib.parse
import urllib.request

from client import signed

HOST, COMMAND, *ARGUMENTS = sys.argv[1:]
TARGETS = {"kinesis": "Kinesis_20131202", "kinesisanalytics": "KinesisAnalytics_20180523"}
TICK_SECONDS = 0.5


def post(service, headers, body):
    headers = signed({"host": HOST} | headers, body, service)
    request = urllib.request.Request(f"http://{HOST}/", body.encode(), headers)
    try:
        with urllib.request.urlopen(request, timeout=60) as reply:
            return reply.read()
    except urllib.error.HTTPError as error:
        sys.exit(error.read().decode())


def call(service, operation, members):
    target = f"{TARGETS[service]}.{operation}"
    headers = {"content-type": "application/x-amz-json-1.1", "x-amz-target": target}
    return json.loads(post(service, headers, json.dumps(members)) or "{}")


def kinesis(operation, **members):
    return call("kinesis", operation, members)


def prepare():
    def policy(**statement):
        return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow"} | statement]})

    def iam(action, **members):
        members |= {"Action": action, "Version": "2010-05-08", "RoleName": "flink"}
        headers = {"content-type": "application/x-www-form-urlencoded"}
        post("iam", headers, urllib.parse.urlencode(members))

    service = {"Service": "kinesisanalytics.amazonaws.com"}
    iam("CreateRole", AssumeRolePolicyDocument=policy(Action="sts:AssumeRole", Principal=service))
    rights = policy(Action=["kinesis:*", "logs:*"], Resource="*")
    iam("PutRolePolicy", PolicyName="streams", PolicyDocument=rights)
    kinesis("CreateStream", StreamName="ticks", ShardCount=2)
    kinesis("CreateStream", StreamName="sums", ShardCount=1)


def feed(keys):
    """Writes each tick for each key, until standard input ends. Returns the number of ticks."""

    def put(tick):
        rows = {key: json.dumps({"name": key, "tick": tick}).encode() for key in keys}
        records = [{"PartitionKey": k, "Data": base64.b64encode(rows[k]).decode()} for k in keys]
        assert not kinesis("PutRecords", StreamName="ticks", Records=records)["FailedRecordCount"]

    ticks = 0
    while not select.select([sys.stdin], [], [], TICK_SECONDS)[0]:
        put(ticks)
        ticks += 1
    # This closes all earlier windows.
    put(ticks + 1000)
    return ticks


def output():
    start = {"ShardId": "shardId-000000000000", "ShardIteratorType": "TRIM_HORIZON"}
    iterator, rows = kinesis("GetShardIterator", StreamName="sums", **start)["ShardIterator"], []
    while (page := kinesis("GetRecords", ShardIterator=iterator))["Records"]:
        rows += [json.loads(base64.b64decode(record["Data"])) for record in page["Records"]]
        iterator = page["NextShardIterator"]
    return rows


commands = {"call": call, "prepare": prepare, "feed": feed, "output": output}
print(json.dumps(commands[COMMAND](*map(json.loads, ARGUMENTS))))
