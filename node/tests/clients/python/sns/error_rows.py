"""Every way to an error of SNS, as data: what is asked for, and what has to be answered."""

import json
from types import SimpleNamespace

from sqs.error_rows import Row

INVALID = "InvalidParameterException"
VALIDATION = "ValidationException"

# What operations need besides the topic, or the resource, that they are for.
OF_TOPICS = {
    "AddPermission": {"Label": "l", "AWSAccountId": ["1" * 12], "ActionName": ["Publish"]},
    "ConfirmSubscription": {"Token": "0a"},
    "DeleteTopic": {},
    "GetTopicAttributes": {},
    "ListSubscriptionsByTopic": {},
    "Publish": {"Message": "m"},
    "PublishBatch": {"PublishBatchRequestEntries": [{"Id": "a", "Message": "m"}]},
    "RemovePermission": {"Label": "l"},
    "SetTopicAttributes": {"AttributeName": "DisplayName", "AttributeValue": "d"},
    "Subscribe": {"Protocol": "sqs", "Endpoint": "arn:aws:sqs:us-east-1:000000000000:q"},
}
OF_RESOURCES = {
    "GetDataProtectionPolicy": {},
    "ListTagsForResource": {},
    "PutDataProtectionPolicy": {"DataProtectionPolicy": ""},
    "TagResource": {"Tags": [{"Key": "k", "Value": "v"}]},
    "UntagResource": {"TagKeys": ["k"]},
}
OF_SUBSCRIPTIONS = {
    "GetSubscriptionAttributes": {},
    "SetSubscriptionAttributes": {"AttributeName": "RawMessageDelivery", "AttributeValue": "true"},
    "Unsubscribe": {},
}
# Whoever wants a topic or a subscription gone has what they want; an unknown topic has no token to confirm.
NEVER_MISSED = {"ConfirmSubscription", "DeleteTopic", "Unsubscribe"}


def rows(at: SimpleNamespace):
    """The table, for topics that are there; see `sns/error_fixture.py`."""
    parts = [_arns, _missing, _topics, _subscriptions, _messages, _batches]
    return [row for part in parts for row in part(at)]


def invalid(operation, text, **arguments):
    return Row(operation, INVALID, f"Invalid parameter: {text}", arguments)


def not_null(operation, place, **arguments):
    message = (
        f"1 validation error detected: Value null at '{place}' failed to satisfy constraint: "
        "Member must not be null"
    )
    return Row(operation, VALIDATION, message, arguments)


def arns(member, operations, arn):
    """What is wrong with an ARN of any kind."""
    for operation, needed in operations.items():
        what = "TopicArn or TargetArn" if operation == "Publish" else member
        yield invalid(operation, f"{what} Reason: no value for required parameter", **needed)
        texts = f"{member} Reason: An ARN must have at least 6 elements, not 1", member
        malformed, foreign = ("Topic", "Topic") if operation == "ConfirmSubscription" else texts
        yield invalid(operation, malformed, **{member: "news"}, **needed)
        elsewhere = arn.replace("us-east-1", "eu-west-1")
        yield invalid(operation, foreign, **{member: elsewhere}, **needed)


def _arns(at):
    yield from arns("TopicArn", OF_TOPICS, at.topic)
    yield from arns("ResourceArn", OF_RESOURCES, at.topic)
    yield from arns("SubscriptionArn", OF_SUBSCRIPTIONS, at.subscription)


def _missing(at):
    never = at.topic + "-never"
    for operation, needed in OF_TOPICS.items():
        if operation not in NEVER_MISSED:
            yield Row(operation, "NotFoundException", "Topic does not exist", {"TopicArn": never, **needed})
    for operation, needed in OF_RESOURCES.items():
        arguments = {"ResourceArn": never, **needed}
        if "DataProtectionPolicy" in operation:
            yield Row(operation, "NotFoundException", "Topic does not exist", arguments)
        else:
            yield Row(operation, "ResourceNotFoundException", "Resource does not exist", arguments)
    for operation, needed in OF_SUBSCRIPTIONS.items():
        if operation not in NEVER_MISSED:
            arguments = {"SubscriptionArn": at.ended, **needed}
            yield Row(operation, "NotFoundException", "Subscription does not exist", arguments)
    for topic in (at.topic, never):
        yield invalid("ConfirmSubscription", "Token", TopicArn=topic, Token="0a")
    yield Row("ConfirmSubscription", INVALID, "Invalid token", {"TopicArn": at.topic, "Token": "xyz"})


def _topics(at):
    yield not_null("CreateTopic", "name")
    yield invalid("CreateTopic", "Topic Name", Name="white space")
    role = {"SQSFailureFeedbackRoleArn": "arn:aws:iam::111122223333:role/logs"}
    message = "Cross-account pass role is not allowed."
    yield Row("CreateTopic", "AuthorizationErrorException", message, {"Name": at.name, "Attributes": role})
    [(name, value)] = role.items()
    arguments = {"TopicArn": at.topic, "AttributeName": name, "AttributeValue": value}
    yield Row("SetTopicAttributes", "AuthorizationErrorException", message, arguments)
    yield invalid("SetTopicAttributes", "AttributeName", TopicArn=at.topic, AttributeName="Colour")
    yield not_null("SetTopicAttributes", "attributeName", TopicArn=at.topic)

    message = "Could not complete request: tag quota of per resource exceeded"
    tags = [{"Key": f"k{number}", "Value": ""} for number in range(51)]
    yield Row("CreateTopic", "TagLimitExceededException", message, {"Name": at.name, "Tags": tags})
    yield Row("TagResource", "TagLimitExceededException", message, {"ResourceArn": at.topic, "Tags": tags})
    message = "Invalid state: Cannot delete a topic with an ArchivePolicy"
    yield Row("DeleteTopic", "InvalidStateException", message, {"TopicArn": at.archived})
    for operation in ("ListTopics", "ListSubscriptions"):
        yield invalid(operation, "NextToken", NextToken="made up")

    permission = {"TopicArn": at.topic, "Label": "l", "AWSAccountId": ["1" * 12]}
    text = "Policy statement action out of service scope!"
    yield invalid("AddPermission", text, ActionName=["Sing"], **permission)
    policy = {"AttributeName": "Policy", "AttributeValue": "{}"}
    yield invalid("SetTopicAttributes", "Policy Error: null", TopicArn=at.topic, **policy)
    reason = "Millrace does not support message data protection"
    policy = json.dumps({"Statement": [{"DataDirection": "Inbound"}]})
    text = f"DataProtectionPolicy Reason: {reason}"
    yield invalid("PutDataProtectionPolicy", text, ResourceArn=at.topic, DataProtectionPolicy=policy)
    yield invalid("CreateTopic", text, Name="protected", DataProtectionPolicy=policy)


def _subscriptions(at):
    topic = {"TopicArn": at.topic}
    yield not_null("Subscribe", "protocol", **topic)
    text = "Amazon SNS does not support this protocol string: pigeon"
    yield invalid("Subscribe", text, Protocol="pigeon", **topic)
    url = "http://localhost/000000000000/q"
    yield invalid("Subscribe", "SQS endpoint ARN", Protocol="sqs", Endpoint=url, **topic)
    yield invalid("GetSubscriptionAttributes", "SubscriptionId", SubscriptionArn=at.topic)
    change = {"SubscriptionArn": at.subscription, "AttributeName": "RawMessageDelivery"}
    text = "RawMessageDelivery: Invalid value [maybe]. Must be true or false."
    yield invalid("SetSubscriptionAttributes", text, AttributeValue="maybe", **change)


def _messages(at):
    topic = {"TopicArn": at.topic}
    yield not_null("Publish", "message", **topic)
    yield invalid("Publish", "Empty message", Message="", **topic)
    attributes = {"MessageAttributes": {"k": {"DataType": "String", "StringValue": ""}}}
    message = (
        "The message attribute 'k' must contain non-empty message attribute value for message "
        "attribute type 'String'."
    )
    error = "InvalidParameterValueException"
    yield Row("Publish", error, message, {"Message": "m", **topic, **attributes})
    entries = [{"Id": "a", "Message": "m", **attributes}]
    yield Row("PublishBatch", error, message, {"PublishBatchRequestEntries": entries, **topic})
    text = "TopicArn Reason: Both TopicArn and TargetArn specified. Use only one or the other."
    yield invalid("Publish", text, Message="m", TargetArn=at.topic, **topic)
    endpoint = "arn:aws:sns:us-east-1:000000000000:endpoint/GCM/app/0123abcd-0000-4000-8000-000000000001"
    text = "TargetArn Reason: No endpoint found for the target arn specified"
    yield invalid("Publish", text, Message="m", TargetArn=endpoint)
    text = "PhoneNumber Reason: 12 is not valid to publish to"
    yield invalid("Publish", text, Message="m", PhoneNumber="12")


def _batches(at):
    def row(error, message, entries):
        entries = [{"Message": "m", **entry} for entry in entries]
        return Row("PublishBatch", error, message, {"TopicArn": at.topic, "PublishBatchRequestEntries": entries})

    yield row("EmptyBatchRequestException", "The batch request doesn't contain any entries.", [])
    message = "The batch request contains more entries than permissible."
    yield row("TooManyEntriesInBatchRequestException", message, [{"Id": str(n)} for n in range(11)])
    message = "Two or more batch entries in the request have the same Id."
    yield row("BatchEntryIdsNotDistinctException", message, [{"Id": "a"}, {"Id": "a"}])
    message = "The Id of a batch entry in the batch request contains an impermissible character: a b"
    yield row("InvalidBatchEntryIdException", message, [{"Id": "a b"}])
    message = "The length of all the messages put together is more than the limit."
    long = [{"Id": str(n), "Message": "x" * 131_073} for n in range(2)]
    yield row("BatchRequestTooLongException", message, long)
    place = "publishBatchRequestEntries.1.member.id"
    yield not_null("PublishBatch", place, TopicArn=at.topic, PublishBatchRequestEntries=[{"Message": "m"}])
