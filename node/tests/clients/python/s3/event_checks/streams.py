"""Delivery streams as subscribers of topics. The events of their bucket say when an object is there."""

import json

from s3.event_clients import record_in, rule
from support.cluster import check, equal, one, receive, rejected
from support.identities import allow, policy, unique


def role(cluster, service, action):
    name, trust = unique("role"), {"Effect": "Allow", "Action": "sts:AssumeRole"}
    trust["Principal"] = {"Service": f"{service}.amazonaws.com"}
    made = cluster.iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))
    cluster.iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(allow(action)))
    return made["Role"]["Arn"]


def stream(cluster):
    """A new stream's ARN, and a function that reads its objects until one contains `last`."""
    bucket = cluster.bucket()
    url, queue = cluster.target(bucket)
    cluster.configure(bucket, rule(queue))
    destination = {
        "BucketARN": f"arn:aws:s3:::{bucket}",
        "RoleARN": role(cluster, "firehose", "s3:*"),
        "BufferingHints": {"SizeInMBs": 1, "IntervalInSeconds": 0},
    }
    firehose = cluster.root.client("firehose")
    made = firehose.create_delivery_stream(DeliveryStreamName=bucket, ExtendedS3DestinationConfiguration=destination)

    def read():
        objects = {}
        while "last" not in "".join(objects.values()):
            [message] = receive(cluster.sqs, url, most=1, wait=20) or receive(cluster.sqs, url, most=1, wait=20)
            key = record_in(json.loads(message["Body"]))["s3"]["object"]["key"]
            objects[key] = cluster.s3.get_object(Bucket=bucket, Key=key)["Body"].read().decode()
        return "".join(objects.values())

    return made["DeliveryStreamARN"], read


def subscribe(sns, topic, arn, role_arn, **attributes):
    attributes["SubscriptionRoleArn"] = role_arn
    return sns.subscribe(TopicArn=topic, Protocol="firehose", Endpoint=arn, Attributes=attributes)["SubscriptionArn"]


@check
def a_stream_gets_envelopes_as_lines_or_raw_messages(cluster):
    """Filters and per-protocol texts apply."""
    sns, writer = cluster.sns, role(cluster, "sns", "firehose:PutRecordBatch")
    topic = sns.create_topic(Name=unique("orders"))["TopicArn"]
    (wrapped, read_wrapped), (raw, read_raw) = stream(cluster), stream(cluster)
    subscribe(sns, topic, wrapped, writer)
    subscribe(sns, topic, raw, writer, RawMessageDelivery="true", FilterPolicy='{"kind": ["a : b"]}')
    kind = {"kind": {"DataType": "String", "StringValue": "a : b"}}
    first = sns.publish(TopicArn=topic, Message="one : \n two", Subject="s", MessageAttributes=kind)
    sns.publish(TopicArn=topic, Message="filtered")
    texts = json.dumps({"default": "other", "sqs": "other", "firehose": "last"})
    sns.publish(TopicArn=topic, Message=texts, MessageStructure="json", MessageAttributes=kind)
    equal(read_raw(), "one : \n twolast")
    lines = [json.loads(line) for line in read_wrapped().split("\n")[:-1]]
    equal([line.pop("Message") for line in lines], ["one : \n two", "filtered", "last"])
    assert lines[0].pop("Timestamp") and lines[0].pop("UnsubscribeURL")
    equal(lines[0].pop("MessageAttributes"), {"kind": {"Type": "String", "Value": "a : b"}})
    equal(lines[0], {"Type": "Notification", "MessageId": first["MessageId"], "TopicArn": topic, "Subject": "s"})


@check
def what_a_stream_cannot_take_becomes_a_dead_letter(cluster):
    """The stream must exist, and the role must trust SNS and allow the put. The subscriber must pass the role."""
    sns, writer = cluster.sns, role(cluster, "sns", "firehose:PutRecordBatch")
    (arn, read), (url, letters) = stream(cluster), cluster.target()
    redrive = json.dumps({"deadLetterTargetArn": letters})
    for why, endpoint, role_arn in [
        ("missing", arn + "x", writer),
        ("untrusted", arn, role(cluster, "sqs", "firehose:*")),
        ("denied", arn, role(cluster, "sns", "sqs:*")),
    ]:
        topic = sns.create_topic(Name=unique(why))["TopicArn"]
        subscription = subscribe(sns, topic, endpoint, role_arn, RawMessageDelivery="true", RedrivePolicy=redrive)
        sns.publish(TopicArn=topic, Message=why)
        equal(one(cluster.sqs, url)["Body"], why)
    user = cluster.root.user(allow("sns:*")).client("sns")
    change = {"SubscriptionArn": subscription, "AttributeName": "SubscriptionRoleArn", "AttributeValue": writer}
    for call in [lambda: subscribe(user, topic, arn, writer), lambda: user.set_subscription_attributes(**change)]:
        assert "iam:PassRole" in rejected("AuthorizationError", call, status=403)
    sns.set_subscription_attributes(**change)
    sns.publish(TopicArn=topic, Message="last")
    equal(read(), "last")
