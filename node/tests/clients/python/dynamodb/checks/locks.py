"""What the DynamoDB lock client does: the coordinator of the Kinesis Client Library is elected so."""

import concurrent.futures
import uuid

from botocore.exceptions import ClientError
from dynamodb.clients import failed, text
from support.cluster import check, code, equal

ABSENT = "attribute_not_exists(#pk)"
SAME = "attribute_exists(#pk) AND #rvn = :rvn"
RELEASED = "attribute_exists(#pk) AND #ir = :ir"
KEY = {"key": text("Leader")}


def lock(owner, version):
    """The lock as its owner writes it."""
    return KEY | {
        "ownerName": text(owner),
        "leaseDuration": text("20000"),
        "recordVersionNumber": text(version),
    }


def acquire(dynamodb, table, owner, version, seen=None):
    """Takes a lock that nobody has, or whose version has not changed for long."""
    names, values = {"#pk": "key"}, {}
    if seen:
        names |= {"#rvn": "recordVersionNumber"}
        values = {"ExpressionAttributeValues": {":rvn": text(seen)}}
    return dynamodb.put_item(
        TableName=table,
        Item=lock(owner, version),
        ConditionExpression=SAME if seen else ABSENT,
        ExpressionAttributeNames=names,
        **values,
    )


@check
def a_lock_has_one_owner(cluster):
    """Of clients that acquire a lock at the same time, one gets it; its heartbeats keep the others out."""
    table = cluster.table("locks", "key")

    def attempt(worker):
        version = str(uuid.uuid4())
        try:
            acquire(cluster.dynamodb(worker), table, f"worker-{worker}", version)
        except ClientError as error:
            equal(code(error), "ConditionalCheckFailedException")
            return None
        return f"worker-{worker}", version

    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        owners = [owner for owner in pool.map(attempt, range(12)) if owner]
    equal(len(owners), 1, "owners")
    owner, version = owners[0]
    names = {"#pk": "key", "#rvn": "recordVersionNumber", "#ld": "leaseDuration", "#on": "ownerName"}
    heartbeat = {
        "TableName": table,
        "Key": KEY,
        "ConditionExpression": f"{SAME} AND #on = :on",
        "UpdateExpression": "SET #ld = :ld, #rvn = :newRvn",
        "ExpressionAttributeNames": names,
        "ExpressionAttributeValues": {
            ":rvn": text(version),
            ":on": text(owner),
            ":ld": text("20000"),
            ":newRvn": text("second"),
        },
    }
    cluster.dynamodb(1).update_item(**heartbeat)
    failed(cluster.dynamodb(2).update_item, **heartbeat)
    failed(acquire, dynamodb=cluster.dynamodb(0), table=table, owner="late", version="x", seen=version)
    acquire(cluster.dynamodb(0), table, "late", "third", seen="second")


@check
def a_released_lock_is_free(cluster):
    """A lock that is kept after its release can be taken at once, and one that is deleted, too."""
    table = cluster.table("locks", "key")
    acquire(cluster.dynamodb(0), table, "first", "one")
    names = {"#pk": "key", "#rvn": "recordVersionNumber", "#ir": "isReleased"}
    values = {":rvn": text("one"), ":ir": text("1")}
    cluster.dynamodb(1).update_item(
        TableName=table,
        Key=KEY,
        ConditionExpression=SAME,
        UpdateExpression="SET #ir = :ir",
        ExpressionAttributeNames=names,
        ExpressionAttributeValues=values,
    )
    cluster.dynamodb(2).put_item(
        TableName=table,
        Item=lock("second", "two"),
        ConditionExpression=RELEASED,
        ExpressionAttributeNames={"#pk": "key", "#ir": "isReleased"},
        ExpressionAttributeValues={":ir": text("1")},
    )
    delete = {
        "TableName": table,
        "Key": KEY,
        "ConditionExpression": SAME,
        "ExpressionAttributeNames": {"#pk": "key", "#rvn": "recordVersionNumber"},
    }
    failed(cluster.dynamodb(0).delete_item, ExpressionAttributeValues={":rvn": text("one")}, **delete)
    cluster.dynamodb(0).delete_item(ExpressionAttributeValues={":rvn": text("two")}, **delete)
    acquire(cluster.dynamodb(1), table, "third", "three")
