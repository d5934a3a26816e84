"""Inputs of DynamoDB. Expressions and the older members exclude each other, so each kind gets a call."""

from all_services.operations.scenes import DynamoDb
from all_services.settings.inputs import Inputs, full, only

OLD, TEXT = {"id": {"S": "old"}}, {"S": "old"}
EVERY_TYPE = {
    "id": TEXT,
    "scalars": {"L": [{"B": b"b"}, {"BOOL": True}, {"N": "1"}, {"NULL": True}]},
    "sets": {"M": {"b": {"BS": [b"b"]}, "n": {"NS": ["1"]}, "s": {"SS": ["s"]}}},
}
UNITS = {"ReturnConsumedCapacity": "TOTAL"}
REPORTS = UNITS | {"ReturnItemCollectionMetrics": "SIZE"}
NAMES = {"ExpressionAttributeNames": {"#id": "id"}}
VALUES = {"ExpressionAttributeValues": {":old": TEXT}}
PROJECTION = NAMES | {"ProjectionExpression": "#id"}
CONDITION = NAMES | VALUES | {
    "ConditionExpression": "#id = :old OR attribute_not_exists(#id)",
    "ReturnValuesOnConditionCheckFailure": "ALL_OLD",
}
COMPARISON = {"ComparisonOperator": "EQ", "AttributeValueList": [TEXT]}
EXPECTED = {"Expected": {"id": {"Exists": True, "Value": TEXT}, "other": COMPARISON}, "ConditionalOperator": "OR"}
PROVISIONED = {"ProvisionedThroughput": {"ReadCapacityUnits": 3, "WriteCapacityUnits": 4}}
LIMITS = {
    "OnDemandThroughput": {"MaxReadRequestUnits": 5, "MaxWriteRequestUnits": 6},
    "WarmThroughput": {"ReadUnitsPerSecond": 13000, "WriteUnitsPerSecond": 5000},
}
KEYS = [{"AttributeName": "id", "KeyType": "HASH"}]
INDEX = {"IndexName": "index", "KeySchema": KEYS, "Projection": {"ProjectionType": "INCLUDE", "NonKeyAttributes": ["a"]}}


class DynamoDbInputs(Inputs):
    scene_class = DynamoDb

    def values(self):
        return {
            "StreamSpecification": {"StreamEnabled": True, "StreamViewType": "KEYS_ONLY"},
            "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
            "SSEType": "KMS",
            "TableClass": "STANDARD_INFREQUENT_ACCESS",
            **PROVISIONED,
            **LIMITS,
        }

    def CreateTable(self):
        yield full(LocalSecondaryIndexes=None, GlobalSecondaryIndexes=None, ProvisionedThroughput=None)
        indexes = {"LocalSecondaryIndexes": [INDEX | {"IndexName": "local"}], "GlobalSecondaryIndexes": [INDEX]}
        yield full(TableName="indexed", BillingMode=None, **indexes)

    def UpdateTable(self):
        yield full(GlobalSecondaryIndexUpdates=None, BillingMode="PAY_PER_REQUEST", ProvisionedThroughput=None)
        changed = {"IndexName": "index", "ProvisionedThroughput": {"ReadCapacityUnits": 7, "WriteCapacityUnits": 8}}
        changed["OnDemandThroughput"] = {"MaxReadRequestUnits": 9}
        changed["WarmThroughput"] = {"ReadUnitsPerSecond": 14000}
        for update in ({"Create": INDEX | PROVISIONED | LIMITS}, {"Update": changed}, {"Delete": {"IndexName": "index"}}):
            yield only(GlobalSecondaryIndexUpdates=[update], **PROVISIONED)

    def GetItem(self):
        yield only(ConsistentRead=True, **PROJECTION, **UNITS)
        yield only(AttributesToGet=["id"])

    def BatchGetItem(self):
        for members in (PROJECTION, {"AttributesToGet": ["id"], "ConsistentRead": True}):
            yield only(RequestItems={"old": {"Keys": [OLD], **members}}, **UNITS)

    def TransactGetItems(self):
        yield only(TransactItems=[{"Get": {"TableName": "old", "Key": OLD, **PROJECTION}}], **UNITS)

    def Query(self):
        yield from self.find("QueryFilter", {"ScanIndexForward": False}, {"KeyConditions": {"id": COMPARISON}})

    def Scan(self):
        yield from self.find("ScanFilter", {"Segment": 0, "TotalSegments": 1}, {})

    def find(self, older_filter, own, older):
        self.scene.do("UpdateTable", GlobalSecondaryIndexUpdates=[{"Create": INDEX}])
        shared = {"IndexName": "index", "Limit": 1, "ConsistentRead": False, "ExclusiveStartKey": OLD, **UNITS}
        yield only(
            **own | shared | PROJECTION,
            Select="SPECIFIC_ATTRIBUTES",
            FilterExpression="a <> :id",
            ExpressionAttributeValues={":id": TEXT},
        )
        older |= {older_filter: {"a": COMPARISON}, "ConditionalOperator": "AND", "AttributesToGet": ["id"]}
        yield only(**older, KeyConditionExpression=None, ExpressionAttributeValues=None)

    def PutItem(self):
        yield only(Item=EVERY_TYPE, ReturnValues="ALL_OLD", **CONDITION, **REPORTS)
        yield only(Item=OLD, **EXPECTED)

    def UpdateItem(self):
        yield only(UpdateExpression="SET a = :old", ReturnValues="ALL_NEW", **CONDITION, **REPORTS)
        yield only(Key=OLD, AttributeUpdates={"a": {"Action": "PUT", "Value": TEXT}}, **EXPECTED)

    def DeleteItem(self):
        yield only(**EXPECTED)
        yield only(ReturnValues="ALL_OLD", **CONDITION, **REPORTS)

    def BatchWriteItem(self):
        writes = [{"PutRequest": {"Item": {"id": {"S": "new"}}}}, {"DeleteRequest": {"Key": OLD}}]
        yield only(RequestItems={"old": writes}, **REPORTS)

    def TransactWriteItems(self):
        writes = {
            "ConditionCheck": {"Key": OLD},
            "Put": {"Item": {"id": {"S": "put"}}},
            "Delete": {"Key": {"id": {"S": "deleted"}}},
            "Update": {"Key": {"id": {"S": "updated"}}, "UpdateExpression": "SET a = :old"},
        }
        items = [{kind: {"TableName": "old", **write, **CONDITION}} for kind, write in writes.items()]
        yield only(TransactItems=items, ClientRequestToken="once", **REPORTS)
