"""What the Kinesis Client Library does with its lease table, in the older language that it speaks."""

import concurrent.futures

from botocore.exceptions import ClientError
from dynamodb.clients import failed, number, text
from support.cluster import check, code, equal

INDEX = "LeaseOwnerToLeaseKeyIndex"


def lease(key, owner=None, counter=0):
    """A lease as it is created."""
    item = {
        "leaseKey": text(key),
        "leaseCounter": number(counter),
        "ownerSwitchesSinceCheckpoint": number(0),
        "checkpoint": text("TRIM_HORIZON"),
        "checkpointSubSequenceNumber": number(0),
        "parentShardId": {"SS": ["shardId-000000000001", "shardId-000000000000"]},
    }
    return item | ({"leaseOwner": text(owner)} if owner else {})


def create(dynamodb, table, item):
    """Creates a lease unless there is one."""
    expected = {"leaseKey": {"Exists": False}}
    return dynamodb.put_item(TableName=table, Item=item, Expected=expected)


def take(dynamodb, table, key, counter, owner):
    """Takes a lease whose counter is known."""
    return dynamodb.update_item(
        TableName=table,
        Key={"leaseKey": text(key)},
        Expected={"leaseCounter": {"Value": number(counter)}},
        AttributeUpdates={
            "leaseCounter": {"Value": number(counter + 1), "Action": "PUT"},
            "leaseOwner": {"Value": text(owner), "Action": "PUT"},
            "checkpointOwner": {"Action": "DELETE"},
            "ownerSwitchesSinceCheckpoint": {"Value": number(1), "Action": "ADD"},
        },
    )


def get(dynamodb, table, key):
    """A lease as it is."""
    reply = dynamodb.get_item(TableName=table, Key={"leaseKey": text(key)}, ConsistentRead=True)
    return reply.get("Item")


@check
def leases_are_created_taken_renewed_and_evicted(cluster):
    """A lease goes from worker to worker, and each write counts for the next one at any node."""
    table = cluster.table()
    create(cluster.dynamodb(0), table, lease("shard-0"))
    failed(create, dynamodb=cluster.dynamodb(1), table=table, item=lease("shard-0"))
    take(cluster.dynamodb(1), table, "shard-0", 0, "worker-1")
    failed(take, dynamodb=cluster.dynamodb(2), table=table, key="shard-0", counter=0, owner="worker-2")
    found = get(cluster.dynamodb(2), table, "shard-0")
    equal((found["leaseOwner"], found["leaseCounter"]), (text("worker-1"), number(1)))
    equal(found["ownerSwitchesSinceCheckpoint"], number(1))
    # Evicted by its owner; the other attribute must not exist.
    evict = {
        "TableName": table,
        "Key": {"leaseKey": text("shard-0")},
        "Expected": {"leaseOwner": {"Value": text("worker-1")}, "checkpointOwner": {"Exists": False}},
        "AttributeUpdates": {
            "leaseOwner": {"Action": "DELETE"},
            "leaseCounter": {"Value": number(1), "Action": "ADD"},
        },
    }
    cluster.dynamodb(0).update_item(**evict)
    failed(cluster.dynamodb(1).update_item, **evict)
    found = get(cluster.dynamodb(1), table, "shard-0")
    assert "leaseOwner" not in found, found
    equal(found["leaseCounter"], number(2))
    # What is written only to a lease that exists.
    existing = {"leaseKey": {"Exists": True, "Value": text("shard-1")}}
    failed(
        cluster.dynamodb(0).update_item,
        TableName=table,
        Key={"leaseKey": text("shard-1")},
        Expected=existing,
        AttributeUpdates={"childShardIds": {"Value": {"SS": ["shard-2"]}}},
    )
    cluster.dynamodb(0).delete_item(TableName=table, Key={"leaseKey": text("shard-0")})
    equal(get(cluster.dynamodb(2), table, "shard-0"), None)


@check
def one_worker_gets_each_lease(cluster):
    """Of workers that take the same lease at the same time, one has it."""
    table = cluster.table()
    create(cluster.dynamodb(0), table, lease("shard-0"))

    def attempt(worker):
        try:
            take(cluster.dynamodb(worker), table, "shard-0", counter, f"worker-{worker}")
        except ClientError as error:
            equal(code(error), "ConditionalCheckFailedException")
            return None
        return f"worker-{worker}"

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        for counter in range(10):
            took = [worker for worker in pool.map(attempt, range(8)) if worker]
            equal(len(took), 1, "workers with the lease")
            equal(get(cluster.dynamodb(counter), table, "shard-0")["leaseOwner"], text(took[0]))


@check
def leases_are_found_by_owner(cluster):
    """An index that is added to a table has the leases that are there, and follows them."""
    table = cluster.table()
    for shard in range(30):
        create(cluster.dynamodb(shard), table, lease(f"shard-{shard:02}", f"worker-{shard % 3}"))
    create(cluster.dynamodb(0), table, lease("shard-free"))
    create_index = {
        "IndexName": INDEX,
        "KeySchema": [
            {"AttributeName": "leaseOwner", "KeyType": "HASH"},
            {"AttributeName": "leaseKey", "KeyType": "RANGE"},
        ],
        "Projection": {"ProjectionType": "KEYS_ONLY"},
    }
    names = ["leaseOwner", "leaseKey"]
    updated = cluster.dynamodb(1).update_table(
        TableName=table,
        AttributeDefinitions=[{"AttributeName": name, "AttributeType": "S"} for name in names],
        GlobalSecondaryIndexUpdates=[{"Create": create_index}],
    )
    equal(updated["TableDescription"]["GlobalSecondaryIndexes"][0]["IndexStatus"], "ACTIVE")

    def owned(n, owner, **arguments):
        pages = cluster.dynamodb(n).get_paginator("query").paginate(
            TableName=table,
            IndexName=INDEX,
            KeyConditionExpression="leaseOwner = :leaseOwner",
            ExpressionAttributeValues={":leaseOwner": text(owner)},
            **arguments,
        )
        return [item for page in pages for item in page["Items"]]

    expected = [{"leaseOwner": text("worker-1"), "leaseKey": text(f"shard-{n:02}")} for n in range(1, 30, 3)]
    equal(owned(2, "worker-1"), expected)
    equal(owned(0, "worker-1", PaginationConfig={"PageSize": 3}), expected)
    equal(owned(1, "worker-1", ScanIndexForward=False), expected[::-1])
    take(cluster.dynamodb(0), table, "shard-01", 0, "worker-9")
    equal(owned(1, "worker-1"), expected[1:])
    equal(owned(2, "worker-9"), [{"leaseOwner": text("worker-9"), "leaseKey": text("shard-01")}])


@check
def leases_are_listed_page_by_page_and_in_parallel(cluster):
    """A scan finds each lease once, in pages, in segments, and though the last one was deleted."""
    table = cluster.table()
    keys = {f"shard-{shard}" for shard in range(60)}
    for key in keys:
        create(cluster.dynamodb(0), table, lease(key))

    def scan(n, **arguments):
        pages = cluster.dynamodb(n).get_paginator("scan").paginate(TableName=table, **arguments)
        return [item["leaseKey"]["S"] for page in pages for item in page["Items"]]

    def all_once(found):
        equal((len(found), set(found)), (len(keys), keys))

    all_once(scan(0))
    all_once(scan(1, PaginationConfig={"PageSize": 7}))
    segments = [scan(n, TotalSegments=4, Segment=n, PaginationConfig={"PageSize": 5}) for n in range(4)]
    all_once(sum(segments, []))
    assert all(segments), "an empty segment"
    first = cluster.dynamodb(0).scan(TableName=table, Limit=10)
    equal((first["Count"], first["ScannedCount"]), (10, 10))
    cluster.dynamodb(1).delete_item(TableName=table, Key=first["LastEvaluatedKey"])
    rest = cluster.dynamodb(2).scan(TableName=table, ExclusiveStartKey=first["LastEvaluatedKey"])
    all_once([item["leaseKey"]["S"] for item in first["Items"] + rest["Items"]])
    assert "LastEvaluatedKey" not in rest, "there is no more"
