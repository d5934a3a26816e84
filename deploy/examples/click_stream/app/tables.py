"""What the workers know together: how far each shard is read, by whom, and the counts that came of it.

A lease is an item as the Kinesis Client Library keeps it: a shard, its owner, a checkpoint, and a counter that every write raises.
"""

LEASES, COUNTS = "click-leases", "click-counts"
NOBODY = "nobody"
# The checkpoints of a shard that nobody has read yet, and of one that was split or merged and is read to its end.
BEGINNING, END = "TRIM_HORIZON", "SHARD_END"


def create(dynamodb):
    for table, key in ((LEASES, "leaseKey"), (COUNTS, "page")):
        dynamodb.create_table(
            TableName=table,
            KeySchema=[{"AttributeName": key, "KeyType": "HASH"}],
            AttributeDefinitions=[{"AttributeName": key, "AttributeType": "S"}],
            BillingMode="PAY_PER_REQUEST",
        )
        dynamodb.get_waiter("table_exists").wait(TableName=table)


def items(dynamodb, table):
    pages = dynamodb.get_paginator("scan").paginate(TableName=table, ConsistentRead=True)
    return [item for page in pages for item in page["Items"]]


def add_lease(dynamodb, shard):
    lease = {"leaseKey": shard, "leaseOwner": NOBODY, "leaseCounter": 0, "checkpoint": BEGINNING}
    try:
        dynamodb.put_item(TableName=LEASES, Item=lease, ConditionExpression="attribute_not_exists(leaseKey)")
    except dynamodb.exceptions.ConditionalCheckFailedException:
        # Another worker was faster.
        return


def write(dynamodb, lease, counted=None, **changes):
    """Changes a lease, and adds to the counts of pages what was `counted`. Gives the lease as it is then.

    It is one transaction: all of it happens, or nothing does. It demands the counter that the writer has seen, so of two workers
    that take the lease to be theirs, one is rejected.
    """
    new = lease | changes | {"leaseCounter": lease["leaseCounter"] + 1}
    put = {
        "TableName": LEASES,
        "Item": new,
        "ConditionExpression": "leaseCounter = :seen",
        "ExpressionAttributeValues": {":seen": lease["leaseCounter"]},
    }
    dynamodb.transact_write_items(TransactItems=[{"Put": put}, *additions(counted or {})])
    return new


def additions(counted):
    """A transaction has up to 100 items, so there may be 99 pages at a time."""
    return [
        {
            "Update": {
                "TableName": COUNTS,
                "Key": {"page": page},
                "UpdateExpression": "ADD clicks :more",
                "ExpressionAttributeValues": {":more": more},
            }
        }
        for page, more in counted.items()
    ]
