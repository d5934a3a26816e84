"""Errors, with the texts that programs and people know from AWS."""

from dynamodb.clients import invalid, number, text
from support.cluster import check, equal, rejected


@check
def wrong_requests_get_aws_texts(cluster):
    """Wrong keys, values and expressions."""
    table, dynamodb = cluster.table(), cluster.dynamodb(1)
    key = {"leaseKey": text("x")}
    begin = "One or more parameter values were invalid: "
    update = {"TableName": table, "Key": key}
    one = {"ExpressionAttributeValues": {":one": number(1)}}
    query = {"TableName": table} | one
    for call, arguments, message in [
        (dynamodb.put_item, {"TableName": table, "Item": {"a": text("b")}},
         f"{begin}Missing the key leaseKey in the item"),
        (dynamodb.put_item, {"TableName": table, "Item": {"leaseKey": number(1)}},
         f"{begin}Type mismatch for key leaseKey expected: S actual: N"),
        (dynamodb.get_item, {"TableName": table, "Key": {"other": text("b")}},
         "The provided key element does not match the schema"),
        (dynamodb.put_item, {"TableName": table, "Item": key | {"n": number("one")}},
         "The parameter cannot be converted to a numeric value: one"),
        (dynamodb.update_item, update | {"UpdateExpression": "SET leaseKey = :one"} | one,
         f"{begin}Cannot update attribute leaseKey. This attribute is part of the key"),
        (dynamodb.update_item, update | {"UpdateExpression": "SET a = "},
         'Invalid UpdateExpression: Syntax error; token: "<EOF>", near: "="'),
        (dynamodb.update_item, update | {"UpdateExpression": "SET a = :one, b = :two"} | one,
         "Invalid UpdateExpression: An expression attribute value used in expression is not defined; "
         "attribute value: :two"),
        (dynamodb.update_item, update | {"UpdateExpression": "REMOVE a"} | one,
         "Value provided in ExpressionAttributeValues unused in expressions: keys: {:one}"),
        (dynamodb.update_item, update | {"UpdateExpression": "REMOVE a", "Expected": {"a": {"Exists": False}}},
         "Can not use both expression and non-expression parameters in the same request: "
         "Non-expression parameters: {Expected} Expression parameters: {UpdateExpression}"),
        (dynamodb.query, query | {"KeyConditionExpression": "other = :one"},
         "Query condition missed key schema element: leaseKey"),
        (dynamodb.query, query | {"KeyConditionExpression": "a = :one", "IndexName": "none"},
         "The table does not have the specified index: none"),
        (dynamodb.scan, {"TableName": table, "Segment": 3, "TotalSegments": 3},
         "The Segment parameter is zero-based and must be less than parameter TotalSegments: "
         "Segment: 3 is not less than TotalSegments: 3"),
    ]:
        equal(invalid(call, **arguments), message)
    item = key | {"long": text("x" * 70_000)}
    message = invalid(dynamodb.put_item, TableName=table, Item=item)
    equal(message, "Item size has exceeded the maximum allowed size of 65536 bytes")


@check
def what_does_not_exist_is_rejected(cluster):
    """Tables that there are not."""
    name, dynamodb = cluster.name("missing"), cluster.dynamodb(0)
    key = {"leaseKey": text("x")}
    for call, arguments in [
        (dynamodb.get_item, {"Key": key}),
        (dynamodb.put_item, {"Item": key}),
        (dynamodb.scan, {}),
    ]:
        message = rejected("ResourceNotFoundException", call, TableName=name, **arguments)
        equal(message, "Requested resource not found")
    message = rejected("ResourceNotFoundException", dynamodb.delete_table, TableName=name)
    equal(message, f"Requested resource not found: Table: {name} not found")
