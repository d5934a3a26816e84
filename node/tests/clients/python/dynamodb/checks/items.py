"""Items: all types of values, what writes answer, and counters."""

import concurrent.futures
import time

from dynamodb.clients import number, text
from support.cluster import check, equal


@check
def items_keep_all_types(cluster):
    """An item comes back as it was put, and numbers as numbers."""
    table = cluster.table()
    item = {
        "leaseKey": text("all"),
        "binary": {"B": b"\x00\xff"},
        "numbers": {"NS": ["-1", "2.5"]},
        "texts": {"SS": ["a", "b"]},
        "binaries": {"BS": [b"", b"x"]},
        "list": {"L": [number(1), {"NULL": True}, {"M": {"in": {"BOOL": False}}}]},
        "long": number("12345678901234567890123456789012345678"),
    }
    cluster.dynamodb(0).put_item(TableName=table, Item=item | {"short": number("1.50E1")})
    found = cluster.dynamodb(1).get_item(TableName=table, Key={"leaseKey": text("all")})
    equal(found["Item"], item | {"short": number(15)})
    part = cluster.dynamodb(2).get_item(
        TableName=table,
        Key={"leaseKey": text("all")},
        ProjectionExpression="#l[2].#i, short",
        ExpressionAttributeNames={"#l": "list", "#i": "in"},
    )
    equal(part["Item"], {"list": {"L": [{"M": {"in": {"BOOL": False}}}]}, "short": number(15)})


@check
def no_increment_is_lost(cluster):
    """Many clients count in one item at the same time, and each sees a number of its own."""
    table = cluster.table()

    def count(n):
        reply = cluster.dynamodb(n).update_item(
            TableName=table,
            Key={"leaseKey": text("counter")},
            UpdateExpression="SET hits = if_not_exists(hits, :zero) + :one",
            ExpressionAttributeValues={":zero": number(0), ":one": number(1)},
            ReturnValues="UPDATED_NEW",
        )
        return int(reply["Attributes"]["hits"]["N"])

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        equal(sorted(pool.map(count, range(80))), list(range(1, 81)))


@check
def writes_answer_what_is_asked_for(cluster):
    """ReturnValues, and the item that a condition does not fit."""
    table, key = cluster.table(), {"leaseKey": text("one")}
    dynamodb = cluster.dynamodb(0)
    equal("Attributes" in dynamodb.put_item(TableName=table, Item=key, ReturnValues="ALL_OLD"), False)
    changes = {"a": {"Value": number(1)}, "b": {"Value": number(2)}}
    for values, answer in [
        ("NONE", None),
        ("ALL_OLD", key | {"a": number(1), "b": number(2)}),
        ("UPDATED_OLD", {"a": number(1), "b": number(2)}),
        ("ALL_NEW", key | {"a": number(1), "b": number(2)}),
        ("UPDATED_NEW", {"a": number(1), "b": number(2)}),
    ]:
        reply = dynamodb.update_item(
            TableName=table, Key=key, AttributeUpdates=changes, ReturnValues=values
        )
        equal(reply.get("Attributes"), answer, values)
    try:
        dynamodb.delete_item(
            TableName=table,
            Key=key,
            ConditionExpression="a = :a",
            ExpressionAttributeValues={":a": number(2)},
            ReturnValuesOnConditionCheckFailure="ALL_OLD",
        )
    except dynamodb.exceptions.ConditionalCheckFailedException as error:
        equal(error.response["Item"], key | {"a": number(1), "b": number(2)})
    else:
        raise AssertionError("the condition does not hold")


@check
def batches_write_and_read(cluster):
    """BatchWriteItem and BatchGetItem, in two tables."""
    tables = [cluster.table(), cluster.table()]
    puts = [{"PutRequest": {"Item": {"leaseKey": text(str(n)), "n": number(n)}}} for n in range(12)]
    reply = cluster.dynamodb(0).batch_write_item(RequestItems={table: puts for table in tables})
    equal(reply["UnprocessedItems"], {})
    delete = [{"DeleteRequest": {"Key": {"leaseKey": text("3")}}}]
    cluster.dynamodb(1).batch_write_item(RequestItems={tables[0]: delete})
    keys = {"Keys": [{"leaseKey": text(str(n))} for n in range(5)], "ProjectionExpression": "n"}
    found = cluster.dynamodb(2).batch_get_item(RequestItems={table: keys for table in tables})
    numbers = [sorted(int(item["n"]["N"]) for item in found["Responses"][table]) for table in tables]
    equal(numbers, [[0, 1, 2, 4], [0, 1, 2, 3, 4]])


@check
def sort_keys_have_an_order(cluster):
    """A query finds a range of one partition key, filters it, and goes both ways."""
    table = cluster.table(key="stream", sort="shard")
    for stream in ("a", "b"):
        for n in range(6):
            item = {"stream": text(stream), "shard": text(f"s{n}"), "n": number(n)}
            cluster.dynamodb(n).put_item(TableName=table, Item=item)

    def query(condition, values, **arguments):
        reply = cluster.dynamodb(1).query(
            TableName=table,
            KeyConditionExpression=f"stream = :stream AND {condition}",
            ExpressionAttributeValues={":stream": text("a")} | values,
            **arguments,
        )
        return [int(item["n"]["N"]) for item in reply["Items"]]

    equal(query("shard BETWEEN :x AND :y", {":x": text("s1"), ":y": text("s3")}), [1, 2, 3])
    equal(query("shard > :x", {":x": text("s2")}, ScanIndexForward=False), [5, 4, 3])
    equal(query("begins_with(shard, :x)", {":x": text("s")}, Limit=2), [0, 1])
    least = {":x": text("s"), ":least": number(4)}
    equal(query("begins_with(shard, :x)", least, FilterExpression="n >= :least"), [4, 5])


@check
def items_end_with_their_time(cluster):
    """An item is deleted hours after its time, unless that is over five years ago. Then it can be created again."""
    table = cluster.table()
    specification = {"AttributeName": "ends", "Enabled": True}
    cluster.dynamodb(0).update_time_to_live(TableName=table, TimeToLiveSpecification=specification)
    described = cluster.dynamodb(1).describe_time_to_live(TableName=table)["TimeToLiveDescription"]
    equal(described, {"TimeToLiveStatus": "ENABLED", "AttributeName": "ends"})
    now, hour, year = int(time.time()), 3600, 365 * 86400
    kept = {"new": now + hour, "expired": now - 5 * hour, "ancient": now - 6 * year, "never": 0}
    for key, ends in {"old": now - 7 * hour, "older": now - 4 * year, **kept}.items():
        item = {"leaseKey": text(key), "ends": number(ends)}
        cluster.dynamodb(1).put_item(TableName=table, Item=item)
    equal("Item" in cluster.dynamodb(2).get_item(TableName=table, Key={"leaseKey": text("old")}), False)
    cluster.dynamodb(0).put_item(
        TableName=table,
        Item={"leaseKey": text("older")},
        ConditionExpression="attribute_not_exists(leaseKey)",
    )
    for key in kept:
        at = {"TableName": table, "Key": {"leaseKey": text(key)}}
        assert "Item" in cluster.dynamodb(2).get_item(**at), key
        cluster.dynamodb(1).update_item(UpdateExpression="REMOVE a", ConditionExpression="attribute_exists(ends)", **at)
    found = cluster.dynamodb(0).scan(TableName=table)
    equal({item["leaseKey"]["S"] for item in found["Items"]}, {"older", *kept})
