#!/usr/bin/env python3
"""Requests that are built to take memory, and the peak that they cause in a real node.

    NODE_PID=PID hostile_requests.py URL

The node must be alone in its process, with a memory limit of 256 MiB. Linux reports the peak as
`VmHWM`, and resets it through `clear_refs`.
"""

import gzip
import http.client
import json
import os
import sys
import time
import urllib.parse
from pathlib import Path

from sqs.query import AUTHORIZATION

MIB = 1 << 20
PROCESS = Path("/proc", os.environ["NODE_PID"])
NODE = urllib.parse.urlparse(sys.argv[1]).netloc
QUEUE = "/000000000000/hostile"
TOPIC = "arn:aws:sns:us-east-1:000000000000:hostile"
TARGETS = {
    "sqs": ("AmazonSQS", "1.0"),
    "dynamodb": ("DynamoDB_20120810", "1.0"),
    "kinesis": ("Kinesis_20131202", "1.1"),
    "cloudwatch": ("GraniteServiceVersion20100801", "1.0"),
}
# A request just below the parser's budget takes the most for its size, so each shape comes in several sizes.
COUNTS = (2_000, 6_000, 20_000, 60_000, 350_000)
KEY = '"TableName":"hostile","Key":{"id":{"S":"a"}}'


def call(service, operation, body, media="json"):
    prefix, version = TARGETS[service]
    headers = {"Content-Type": f"application/x-amz-{media}-{version}", "X-Amz-Target": f"{prefix}.{operation}"}
    return headers, body if isinstance(body, bytes) else body.encode()


def form(action, rest, version="2010-03-31"):
    return {"Content-Type": "application/x-www-form-urlencoded"}, f"Action={action}&Version={version}&{rest}".encode()


def rest(method, path, body):
    return {}, body.encode(), method, f"/2015-03-31/{path}"


def packed(request):
    headers, body = request
    # A compressed form names its service only in its credentials.
    credentials = AUTHORIZATION.replace("/sqs/", "/monitoring/")
    return {**headers, "Content-Encoding": "gzip", "Authorization": credentials}, gzip.compress(body)


def items(item, count):
    return "[" + ",".join([item] * count) + "]"


def entries(value, count):
    return "{" + ",".join(f'"{n:x}":{value}' for n in range(count)) + "}"


def pairs(pattern, count):
    return "&".join(pattern.format(n + 1) for n in range(count))


def queue_attribute(name, document):
    return call("sqs", "SetQueueAttributes", json.dumps({"QueueUrl": QUEUE, "Attributes": {name: document}}))


def topic_attribute(name, document):
    return form("SetTopicAttributes", f"TopicArn={TOPIC}&AttributeName={name}&AttributeValue={document}")


def filter_policy(document):
    attributes = {"FilterPolicyScope": "MessageBody", "FilterPolicy": document}.items()
    entry = "Attributes.entry.{0}.key={1}&Attributes.entry.{0}.value={2}"
    attributes = "&".join(entry.format(n, *pair) for n, pair in enumerate(attributes, 1))
    queue = "arn:aws:sqs:us-east-1:000000000000:hostile"
    return form("Subscribe", f"TopicArn={TOPIC}&Protocol=sqs&Endpoint={queue}&{attributes}")


def update(expression, members=""):
    return call("dynamodb", "UpdateItem", f'{{{KEY},"UpdateExpression":"{expression}"{members}}}')


def put(value):
    return call("dynamodb", "PutItem", f'{{"TableName":"hostile","Item":{{"id":{{"S":"a"}},"big":{value}}}}}')


def wide(n):
    """Requests with `n` values, by name."""
    tree = '{"Statement":' + items('{"":0}', n) + "}"
    maps = '{"L":' + items('{"M":{"":{"S":""}}}', n // 2) + "}"
    numbers = '{"L":' + items('{"N":"1"}', n) + "}"
    copies = "SET " + ",".join(f"a{i}=:v" for i in range(300))
    metrics = '{"Namespace":"n","MetricData":' + items("{}", n) + "}"
    cbor_list = b"\x9a" + n.to_bytes(4, "big") + b"\xa0" * n
    publish = f"TopicArn={TOPIC}&Message"
    return {
        "dotted keys": form("ListTopics", pairs("{:x}.........", n)),
        "a form's list": form("PublishBatch", pairs("PublishBatchRequestEntries.member.{}", n // 3)),
        "a form's map": form("TagQueue", f"QueueUrl={QUEUE}&" + pairs("Tag.{0}.Key={0}&Tag.{0}.Value", n // 3), "2012-11-05"),
        "empty entries": call("sqs", "SendMessageBatch", f'{{"QueueUrl":"{QUEUE}","Entries":{items("{}", n)}}}'),
        "short strings": call("sqs", "UntagQueue", f'{{"QueueUrl":"{QUEUE}","TagKeys":{items(json.dumps("a"), n)}}}'),
        "a map": call("sqs", "SendMessage", f'{{"QueueUrl":"{QUEUE}","MessageAttributes":{entries("{}", n)}}}'),
        "a wrong type": call("kinesis", "PutRecords", f'{{"StreamName":5,"Other":{tree}}}'),
        "a duplicate": call("kinesis", "PutRecords", f'{{"StreamName":"a","StreamName":"a","Other":{tree}}}'),
        "records": call("kinesis", "PutRecords", f'{{"Records":{items("{}", n)}}}'),
        "records in CBOR": call("kinesis", "PutRecords", b"\xa1\x67Records" + cbor_list, "cbor"),
        "metrics": call("cloudwatch", "PutMetricData", metrics),
        "packed metrics": packed(call("cloudwatch", "PutMetricData", metrics)),
        "a packed form": packed(form("PutMetricData", "&".join(["a.1"] * n), "2010-08-01")),
        "a queue's policy": queue_attribute("Policy", tree),
        "a document in a string": queue_attribute("Policy", json.dumps({"$serde_json::private::RawValue": tree})),
        "a redrive policy": queue_attribute("RedrivePolicy", tree),
        "a topic's policy": topic_attribute("Policy", tree),
        "a delivery policy": topic_attribute("DeliveryPolicy", tree),
        "an archive policy": topic_attribute("ArchivePolicy", tree),
        "a filter policy": filter_policy(f'{{"a":{items("[[[[0]]]]", n // 3)}}}'),
        "a filter's values": filter_policy(f'{{"a":{items("0", n)}}}'),
        "a filter's long path": filter_policy(f'{{"{"k" * 100_000}":{entries("[0]", n // 6)}}}'),
        "a filter's branches": filter_policy(f'{{"{"k" * 100_000}":{{"$or":{items(entries("[0]", 1), n // 6)}}}}}'),
        "a message structure": form("Publish", f"{publish}={tree}&MessageStructure=json"),
        "a stream's policy": call("kinesis", "PutResourcePolicy", json.dumps(
            {"ResourceARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s", "Policy": tree})),
        "a body beside a label": rest("PUT", "functions/f/configuration", tree),
        "a function's variables": rest("PUT", "functions/f/configuration", '{"Environment":{"Variables":' + entries('""', n) + "}}"),
        "a mapping's filters": rest("POST", "event-source-mappings", f'{{"FilterCriteria":{{"Filters":{items("{}", n)}}}}}'),
        "an event": rest("POST", "functions/f/invocations", tree),
        "an item of maps": put(maps),
        "an item of numbers": put(numbers),
        "a set": put('{"NS":[' + ",".join(f'"{i}"' for i in range(n)) + "]}"),
        "an unknown member": call("dynamodb", "GetItem", f'{{{KEY},"Other":{tree}}}'),
        "copies of maps": update(copies, f',"ExpressionAttributeValues":{{":v":{maps}}}'),
        "a transaction": call("dynamodb", "TransactWriteItems", f'{{"TransactItems":{items("{}", n)}}}'),
    }


def long():
    """Requests with long strings, by name."""
    # An error that quotes these escapes each character with six.
    text, quotes = "\x7f" * (6 * MIB - 1000), '"' * (6 * MIB - 1000)
    value = f',"ExpressionAttributeValues":{{":v":{{"S":"{"v" * 3 * MIB}"}}}}'
    name = f',"ExpressionAttributeNames":{{"#n":"{"n" * 3 * MIB}"}}'
    check = f'{{"ConditionCheck":{{{KEY},"ConditionExpression":"a IN ({",".join("a" * 2000)})"}}}}'
    return {
        "copies of a value": update("SET " + ",".join(f"a{i}=:v" for i in range(300)), value),
        "copies of a name": update("REMOVE " + ".".join(["#n"] * 300), name),
        "long conditions": call("dynamodb", "TransactWriteItems", f'{{"TransactItems":{items(check, 100)}}}'),
        "a string for a list": call("sqs", "SendMessageBatch", f'{{"Entries":"{text}"}}'),
        "a string for a time": call("kinesis", "GetShardIterator", f'{{"Timestamp":"{text}"}}'),
        "a string for a number": form("ListQueues", f"MaxResults={quotes}", "2012-11-05"),
        "a string for a document": queue_attribute("RedriveAllowPolicy", f'"{text[:MIB // 2]}"'),
        "a stream's name": call("kinesis", "PutRecord", f'{{"StreamName":"{text * 2}","PartitionKey":"{text[:MIB]}"}}'),
        "a payload": rest("POST", "functions/f/invocations", f'"{text}"'),
        "a zip file": rest("PUT", "functions/f/code", f'{{"ZipFile":"{"A" * 16 * MIB}"}}'),
        "a function's name": rest("POST", "functions", f'{{"FunctionName":"{text * 2}"}}'),
        "an action": form(quotes, ""),
        "packed spaces": packed(call("cloudwatch", "PutMetricData", '{"Namespace":"' + " " * (6 * MIB - 99) + '"}')),
        "announced lengths": call("kinesis", "PutRecords", b"\xa1\x67Records\x9b" + b"\x7f" * 8, "cbor"),
    }


def with_stored_item():
    """Short updates that copy an attribute of a stored item."""
    nested = "big"
    for _ in range(7):
        nested = f"list_append({nested},{nested})"
    return {
        "copies of an attribute": update("SET " + ",".join(f"a{i}=big" for i in range(400))),
        "appended copies": update(f"SET a={nested}"),
        "waiting copies": update("SET a=" + "list_append(big," * 25 + "big" + ")" * 25),
    }


def send(request):
    """Sends a request. Returns its connection and the response, whose body is not read yet."""
    connection = http.client.HTTPConnection(NODE, timeout=120)
    method, path = request[2:] or ("POST", "/")
    connection.request(method, path, request[1], request[0])
    return connection, connection.getresponse()


def answer(request):
    connection, response = send(request)
    body = response.read()
    connection.close()
    return response.status, body


def succeeds(request):
    status, body = answer(request)
    assert status == 200, body


def memory(field):
    lines = (PROCESS / "status").read_text().splitlines()
    return next(int(line.split()[1]) << 10 for line in lines if line.startswith(field))


def is_bounded(name, request, check=None, stored=0):
    """With `check`, which gets the parsed reply, the reply counts. `stored` bytes count too."""
    (PROCESS / "clear_refs").write_text("5")
    before = memory("VmRSS")
    status, body = answer(request)
    size = len(request[1]) + stored + (len(body) if check else 0)
    rise, limit = memory("VmHWM") - before, 10 * size + 16 * MIB
    assert not check or check(json.loads(body)), (name, body[:300])
    # An error for the size of the body would mean that the parser never saw the request.
    is_parsed = status < 500 and (b"must not be longer than 6291456" not in body)
    word = "ok  " if rise <= limit and is_parsed else "FAIL"
    sizes = f"{size / MIB:.2f} MiB took {rise / MIB:.1f} of {limit / MIB:.1f} MiB"
    print(f"{word} {name}: {sizes}, {status} {body[:90]}")
    return word != "FAIL"


def stored_items_are_bounded():
    """Short requests for many items whose trees or JSON are far larger than their size on AWS."""
    def table(operation, **members):
        return call("dynamodb", operation, json.dumps(members))

    def store(partition, count, value):
        keys = [{"id": {"S": partition}, "at": {"N": str(n)}} for n in range(count)]
        for key in keys:
            succeeds(table("PutItem", TableName="trees", Item={**key, "big": value}))
        return keys

    def transact(operation, kind, keys, **members):
        return table(operation, TransactItems=[{kind: {"TableName": "trees", "Key": key, **members}} for key in keys])

    def is_too_large(reply):
        return "cannot be larger" in reply["message"]

    succeeds(table("CreateTable", TableName="trees", BillingMode="PAY_PER_REQUEST",
        KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}, {"AttributeName": "at", "KeyType": "RANGE"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}, {"AttributeName": "at", "AttributeType": "N"}]))
    maps = store("maps", 25, {"L": [{"M": {"": {"S": ""}}}] * 2_400})
    nulls = store("nulls", 9, {"L": [{"NULL": True}] * 30_000})
    escapes = store("escapes", 36, {"S": "\x01" * 65_000})
    fails = {"ConditionExpression": "attribute_not_exists(id)", "ReturnValuesOnConditionCheckFailure": "ALL_OLD"}
    options = {"ConsistentRead": True, "ProjectionExpression": "#b", "ExpressionAttributeNames": {"#b": "big"}}
    query = {"TableName": "trees", "KeyConditionExpression": "id = :p", "ExpressionAttributeValues": {":p": {"S": "maps"}}}
    every = nulls + escapes
    cases = {
        "a canceled transaction": (transact("TransactWriteItems", "ConditionCheck", nulls, **fails),
            lambda reply: [len(reason["Item"]["big"]["L"]) for reason in reply["CancellationReasons"]] == [30_000] * 9),
        "too many checks": (transact("TransactWriteItems", "ConditionCheck", every, **fails), is_too_large),
        "too many updates": (transact("TransactWriteItems", "Update", every, UpdateExpression="REMOVE z"), is_too_large),
        "too many gets": (transact("TransactGetItems", "Get", every), is_too_large),
        "gets of maps": (transact("TransactGetItems", "Get", maps), lambda reply: len(reply["Responses"]) == 25),
        "a batch of maps": (table("BatchGetItem", RequestItems={"trees": {"Keys": maps}}),
            lambda reply: len(reply["Responses"]["trees"]) == 25),
        "a batch above 16 MiB": (table("BatchGetItem", RequestItems={"trees": {"Keys": every, **options}}),
            lambda reply: len(reply["Responses"]["trees"]) == 42
            and reply["UnprocessedKeys"] == {"trees": {"Keys": every[42:], **options}}),
        "a query": (table("Query", **query, Limit=2, ScanIndexForward=False),
            lambda reply: reply["Count"] == 2 and reply["LastEvaluatedKey"] == maps[-2]),
        "a scan": (table("Scan", TableName="trees", Select="COUNT", ExclusiveStartKey=maps[0]), lambda reply: "Count" in reply),
        "a growing item": (table("UpdateItem", TableName="trees", Key=maps[0], UpdateExpression="SET a = big"),
            lambda reply: "too many nested maps" in reply["message"]),
    }
    results = [is_bounded(name, *case) for name, case in cases.items()]
    updates = transact("TransactWriteItems", "Update", nulls, UpdateExpression="REMOVE z")
    deletes = table("BatchWriteItem", RequestItems={"trees": [{"DeleteRequest": {"Key": key}} for key in maps]})
    results.append(is_bounded("the largest transaction", updates, lambda reply: reply == {}, stored=9 * 420_000))
    results.append(is_bounded("a batch of deletes", deletes, lambda reply: "UnprocessedItems" in reply))
    return all(results)


def many_dimensions():
    """A valid form of 42,000 parameters."""
    metric = "MetricData.member.{0}."
    dimensions = [f"{metric}Dimensions.member.{n}.{part}" for n in range(1, 21) for part in (f"Name=d{n}", "Value=v")]
    metrics = pairs("&".join([f"{metric}MetricName=m", f"{metric}Value=1", *dimensions]), 1000)
    return form("PutMetricData", f"Namespace=n&{metrics}", "2010-08-01")


def unread_replies_are_bounded():
    """A quarter of the memory limit is for bodies, and three quarters of that for large ones."""
    for _ in range(10):
        succeeds(call("sqs", "SendMessage", json.dumps({"QueueUrl": QUEUE, "MessageBody": "m" * 1_000_000})))
    members = {"QueueUrl": QUEUE, "MaxNumberOfMessages": 10, "VisibilityTimeout": 0}
    receive = call("sqs", "ReceiveMessage", json.dumps(members))
    began = time.monotonic()
    clients = [send(receive) for _ in range(12)]
    held = sum(int(response.headers["Content-Length"]) for _, response in clients)
    print(f"12 clients that do not read hold {held / MIB:.1f} MiB")
    # The node disconnects such clients after 30 seconds, and then has room for others.
    if time.monotonic() - began < 30:
        assert 16 * MIB < held <= 48 * MIB, held
        assert b"#RequestThrottled" in clients[-1][1].read()
    succeeds(call("sqs", "SendMessage", json.dumps({"QueueUrl": QUEUE, "MessageBody": "small"})))
    for connection, response in clients:
        response.close()
        connection.close()
    deadline = time.monotonic() + 60
    while answer(receive)[0] != 200:
        assert time.monotonic() < deadline, "closed connections still hold their replies"
        time.sleep(0.1)


def main():
    succeeds(call("sqs", "CreateQueue", '{"QueueName":"hostile"}'))
    succeeds(form("CreateTopic", "Name=hostile"))
    succeeds(call("dynamodb", "CreateTable", json.dumps({
        "TableName": "hostile",
        "BillingMode": "PAY_PER_REQUEST",
        "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
    })))
    succeeds(put('{"S":"opens the table"}'))
    results = [is_bounded(f"{name} ({n})", request) for n in COUNTS for name, request in wide(n).items()]
    results += [is_bounded(name, request) for name, request in long().items()]
    # The longest list that an item can have fits the parser's budget.
    succeeds(put('{"L":' + items('{"NULL":true}', 32_000) + "}"))
    results += [is_bounded(name, request) for name, request in with_stored_item().items()]
    results += [stored_items_are_bounded(), is_bounded("many dimensions", many_dimensions())]
    succeeds(many_dimensions())
    unread_replies_are_bounded()
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
