"""Tables: how they come, what is kept of them, and how they go."""

from dynamodb.clients import text
from support.cluster import check, equal, rejected


@check
def a_table_is_there_at_once(cluster):
    """A new table is active, at every node, and a second one of its name is rejected."""
    throughput = {"ReadCapacityUnits": 10, "WriteCapacityUnits": 5}
    table = cluster.table(BillingMode="PROVISIONED", ProvisionedThroughput=throughput)
    for n in range(3):
        found = cluster.dynamodb(n).describe_table(TableName=table)["Table"]
        equal(found["TableStatus"], "ACTIVE")
        equal(found["TableArn"], f"arn:aws:dynamodb:us-east-1:000000000000:table/{table}")
        equal(found["ProvisionedThroughput"]["ReadCapacityUnits"], 10)
        assert "BillingModeSummary" not in found, found
    message = rejected(
        "ResourceInUseException",
        cluster.dynamodb(1).create_table,
        TableName=table,
        KeySchema=[{"AttributeName": "other", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "other", "AttributeType": "S"}],
        BillingMode="PAY_PER_REQUEST",
    )
    equal(message, f"Table already exists: {table}")
    cluster.dynamodb(0).put_item(TableName=table, Item={"leaseKey": text("x")})
    equal(cluster.dynamodb(2).describe_table(TableName=table)["Table"]["ItemCount"], 1)


@check
def a_deleted_table_is_gone(cluster):
    """Its items go with it, and a new table of its name is empty."""
    table = cluster.table(DeletionProtectionEnabled=True)
    cluster.dynamodb(0).put_item(TableName=table, Item={"leaseKey": text("x")})
    rejected("ValidationException", cluster.dynamodb(0).delete_table, TableName=table)
    cluster.dynamodb(1).update_table(TableName=table, DeletionProtectionEnabled=False)
    deleted = cluster.dynamodb(2).delete_table(TableName=table)["TableDescription"]
    equal(deleted["TableStatus"], "DELETING")
    cluster.dynamodb(0).get_waiter("table_not_exists").wait(TableName=table)
    message = rejected(
        "ResourceNotFoundException", cluster.dynamodb(1).describe_table, TableName=table
    )
    equal(message, f"Requested resource not found: Table: {table} not found")
    cluster.dynamodb(0).create_table(
        TableName=table,
        KeySchema=[{"AttributeName": "leaseKey", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "leaseKey", "AttributeType": "S"}],
        BillingMode="PAY_PER_REQUEST",
    )
    equal(cluster.dynamodb(1).scan(TableName=table)["Items"], [])


@check
def settings_are_kept(cluster):
    """Tags, backups and names of tables."""
    table = cluster.table(Tags=[{"Key": "team", "Value": "streams"}])
    arn = cluster.dynamodb(0).describe_table(TableName=table)["Table"]["TableArn"]
    cluster.dynamodb(0).tag_resource(ResourceArn=arn, Tags=[{"Key": "stage", "Value": ""}])
    cluster.dynamodb(1).untag_resource(ResourceArn=arn, TagKeys=["team"])
    tags = cluster.dynamodb(2).list_tags_of_resource(ResourceArn=arn)["Tags"]
    equal(tags, [{"Key": "stage", "Value": ""}])
    backups = cluster.dynamodb(0).update_continuous_backups(
        TableName=table, PointInTimeRecoverySpecification={"PointInTimeRecoveryEnabled": False}
    )
    equal(cluster.dynamodb(1).describe_continuous_backups(TableName=table)["ContinuousBackupsDescription"],
          backups["ContinuousBackupsDescription"])
    recovery = backups["ContinuousBackupsDescription"]["PointInTimeRecoveryDescription"]
    equal(recovery["PointInTimeRecoveryStatus"], "DISABLED")
    pages = cluster.dynamodb(2).get_paginator("list_tables").paginate(PaginationConfig={"PageSize": 1})
    assert table in [name for page in pages for name in page["TableNames"]], "the table is not listed"


@check
def a_description_shows_every_setting(cluster):
    """Warm throughput, for which Terraform waits, on-demand limits and the KMS key; also of an index."""

    def warm(read, write):
        return {"ReadUnitsPerSecond": read, "WriteUnitsPerSecond": write, "Status": "ACTIVE"}

    units = {"ReadCapacityUnits": 10, "WriteCapacityUnits": 5}
    keys = [{"AttributeName": "leaseKey", "KeyType": "HASH"}]
    index = {"IndexName": "again", "KeySchema": keys, "Projection": {"ProjectionType": "ALL"}}
    table = cluster.table(
        BillingMode="PROVISIONED",
        ProvisionedThroughput=units,
        GlobalSecondaryIndexes=[{**index, "ProvisionedThroughput": units}],
        SSESpecification={"Enabled": True, "SSEType": "KMS", "KMSMasterKeyId": "alias/aws/dynamodb"},
    )

    def described(**changes):
        if changes:
            cluster.dynamodb(0).update_table(TableName=table, **changes)
        found = cluster.dynamodb(1).describe_table(TableName=table)["Table"]
        return found, found["GlobalSecondaryIndexes"][0]

    found, of_index = described()
    equal([found["WarmThroughput"], of_index["WarmThroughput"]], [warm(10, 5)] * 2)
    key = "arn:aws:kms:us-east-1:000000000000:alias/aws/dynamodb"
    equal(found["SSEDescription"], {"Status": "ENABLED", "SSEType": "KMS", "KMSMasterKeyArn": key})
    limits = {"MaxReadRequestUnits": 7, "MaxWriteRequestUnits": 8}
    found, of_index = described(BillingMode="PAY_PER_REQUEST", OnDemandThroughput=limits)
    equal([found["WarmThroughput"], of_index["WarmThroughput"]], [warm(12000, 4000)] * 2)
    equal([found["OnDemandThroughput"], of_index["ProvisionedThroughput"]["ReadCapacityUnits"]], [limits, 0])
    found, of_index = described(
        OnDemandThroughput={"MaxReadRequestUnits": -1},
        WarmThroughput={"WriteUnitsPerSecond": 5000},
        SSESpecification={"Enabled": False},
        GlobalSecondaryIndexUpdates=[{"Update": {"IndexName": "again", "OnDemandThroughput": limits}}],
    )
    equal([found["OnDemandThroughput"], of_index["OnDemandThroughput"]], [{"MaxWriteRequestUnits": 8}, limits])
    equal([found["WarmThroughput"], found.get("SSEDescription")], [warm(12000, 5000), None])
    replicas = [{"Create": {"RegionName": "eu-west-1"}}]
    rejected("ValidationException", cluster.dynamodb(0).update_table, TableName=table, ReplicaUpdates=replicas)


@check
def replies_report_capacity_and_collections(cluster):
    """Batches and transactions add up each table's units. Only a table with a local index has collections."""
    keys = [{"AttributeName": "leaseKey", "KeyType": "HASH"}, {"AttributeName": "part", "KeyType": "RANGE"}]
    local = {"IndexName": "local", "KeySchema": keys, "Projection": {"ProjectionType": "ALL"}}
    table = cluster.table(sort="part", LocalSecondaryIndexes=[local])
    client, key = cluster.dynamodb(0), {"leaseKey": {"S": "a"}}
    items = [key | {"part": {"S": name}} for name in "xy"]
    units, size = {"ReturnConsumedCapacity": "TOTAL"}, {"ReturnItemCollectionMetrics": "SIZE"}
    collection = {"ItemCollectionKey": key, "SizeEstimateRangeGB": [0.0, 1.0]}
    equal(client.put_item(TableName=table, Item=items[0], **size)["ItemCollectionMetrics"], collection)
    assert "ItemCollectionMetrics" not in client.put_item(TableName=cluster.table(), Item=key, **size)
    puts, gets = ([{kind: {"TableName": table, name: item}} for item in items] for kind, name in (("Put", "Item"), ("Get", "Key")))
    requests = {table: [{"PutRequest": {"Item": item}} for item in items]}
    for reply, expected, collections in (
        (client.batch_write_item(RequestItems=requests, **units, **size), 2, {table: [collection]}),
        (client.transact_write_items(TransactItems=puts, **units, **size), 4, {table: [collection]}),
        (client.batch_get_item(RequestItems={table: {"Keys": items}}, **units), 1, None),
        (client.transact_get_items(TransactItems=gets, **units), 4, None),
    ):
        equal(reply["ConsumedCapacity"], [{"TableName": table, "CapacityUnits": expected}])
        equal(reply.get("ItemCollectionMetrics"), collections)
