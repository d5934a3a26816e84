"""Transactions: the Kinesis Client Library moves its state from one table to another with them."""

import concurrent.futures

from botocore.exceptions import ClientError
from dynamodb.clients import number, text
from support.cluster import check, code, equal, rejected


def count(cluster, n, table):
    """The keys of a table."""
    return {item["leaseKey"]["S"] for item in cluster.dynamodb(n).scan(TableName=table)["Items"]}


@check
def items_move_between_tables(cluster):
    """An item is put into one table and deleted from another, in one step or not at all."""
    old, new = cluster.table("old"), cluster.table("new")
    cluster.dynamodb(0).put_item(TableName=old, Item={"leaseKey": text("state"), "n": number(1)})
    put = {"Item": {"leaseKey": text("state"), "n": number(1)}, "TableName": new}
    put["ConditionExpression"] = "attribute_not_exists(leaseKey)"
    move = [
        {"Put": put},
        {"Delete": {"TableName": old, "Key": {"leaseKey": text("state")}}},
    ]
    cluster.dynamodb(1).transact_write_items(TransactItems=move)
    equal((count(cluster, 2, old), count(cluster, 0, new)), (set(), {"state"}))
    try:
        cluster.dynamodb(2).transact_write_items(TransactItems=move)
    except ClientError as error:
        equal(code(error), "TransactionCanceledException")
        equal(
            error.response["Error"]["Message"],
            "Transaction cancelled, please refer cancellation reasons for specific reasons "
            "[ConditionalCheckFailed, None]",
        )
        reasons = error.response["CancellationReasons"]
        equal(reasons[0], {"Code": "ConditionalCheckFailed", "Message": "The conditional request failed"})
        equal(reasons[1], {"Code": "None"})
    else:
        raise AssertionError("the item was there already")


def transfer(cluster, n, source, target):
    """Takes one from an account and gives it to another."""
    change = {
        "UpdateExpression": "SET balance = balance + :by",
        "ConditionExpression": "balance >= :least",
    }
    update = [
        {
            "Update": change
            | {
                "TableName": table,
                "Key": {"leaseKey": text("account")},
                "ExpressionAttributeValues": {":by": number(by), ":least": number(least)},
            }
        }
        for table, by, least in ((source, -1, 1), (target, 1, 0))
    ]
    try:
        cluster.dynamodb(n).transact_write_items(TransactItems=update)
    except ClientError as error:
        equal(code(error), "TransactionCanceledException")


@check
def nothing_is_lost_between_two_tables(cluster):
    """Transfers in both directions at the same time keep the sum, and no reader sees another one."""
    tables = [cluster.table("left"), cluster.table("right")]
    for table in tables:
        item = {"leaseKey": text("account"), "balance": number(5)}
        cluster.dynamodb(0).put_item(TableName=table, Item=item)
    gets = [{"Get": {"TableName": table, "Key": {"leaseKey": text("account")}}} for table in tables]

    def total(n):
        found = cluster.dynamodb(n).transact_get_items(TransactItems=gets)["Responses"]
        return sum(int(one["Item"]["balance"]["N"]) for one in found)

    with concurrent.futures.ThreadPoolExecutor(5) as pool:
        transfers = [pool.submit(transfer, cluster, n, *tables[:: (-1) ** n]) for n in range(40)]
        totals = [pool.submit(total, n) for n in range(10)]
        for done in transfers:
            done.result()
        equal({found.result() for found in totals}, {10}, "sums")
    equal(total(0), 10, "sum")


@check
def a_transaction_with_a_token_takes_effect_once(cluster):
    """A repetition with the same token changes nothing more."""
    table = cluster.table()
    update = {
        "TableName": table,
        "Key": {"leaseKey": text("counter")},
        "UpdateExpression": "ADD hits :one",
        "ExpressionAttributeValues": {":one": number(1)},
    }
    for n in range(3):
        arguments = {"TransactItems": [{"Update": update}], "ClientRequestToken": "a-token"}
        cluster.dynamodb(n).transact_write_items(**arguments)
    found = cluster.dynamodb(0).get_item(TableName=table, Key={"leaseKey": text("counter")})
    equal(found["Item"]["hits"], number(1))


@check
def a_token_counts_although_its_items_were_written_since(cluster):
    """Other writes in between change nothing, even if they make a condition fail."""
    key = {"leaseKey": text("counter")}

    def add(table, amount, **more):
        values = {":n": number(amount)}
        update = {"UpdateExpression": "ADD hits :n", "ExpressionAttributeValues": values}
        return {"TableName": table, "Key": key, **update, **more}

    only_once = {"ConditionExpression": "attribute_not_exists(hits)"}
    for how_many, more in [(1, {}), (2, {}), (2, only_once)]:
        tables = [cluster.table() for _ in range(how_many)]

        def transact(node, amount):
            items = [{"Update": add(table, amount, **more)} for table in tables]
            client = cluster.dynamodb(node)
            client.transact_write_items(TransactItems=items, ClientRequestToken="a-token")

        transact(0, 100)
        for table in tables:
            cluster.dynamodb(1).update_item(**add(table, 1))
        transact(2, 100)
        for table in tables:
            found = cluster.dynamodb(0).get_item(TableName=table, Key=key)
            equal(found["Item"]["hits"], number(101))
        rejected("IdempotentParameterMismatchException", transact, node=1, amount=5)
