"""Data protection policies: what topics take, and what their subscribers get."""

import json

from cluster import check, client, equal, one, receive_exactly, rejected
from sns_cluster import texts, wrong

CARD = "arn:aws:dataprotection::aws:data-identifier/CreditCardNumber"
SENSITIVE = "My credit card number is 4539894458086459"
MASKED = "My credit card number is ################"
MASK = {"Deidentify": {"MaskConfig": {"MaskWithCharacter": "#"}}}
OTHER = "111122223333"


@check
def a_message_that_may_not_come_in(cluster):
    """it is rejected, in a batch alone; the policy holds for publishers of the accounts that it names"""
    topic = protected(cluster, "deny-in", statement("Inbound", {"Deny": {}}, f"arn:aws:iam::{OTHER}:root"))
    url = cluster.subscriber(topic)
    publisher = client(cluster.endpoints[0], account=OTHER, service="sns")
    rejection = f"The topic's data protection policy prohibits this message from being published to {topic}"
    publish = {"TopicArn": topic, "Message": SENSITIVE}
    equal(rejected("AuthorizationError", publisher.publish, status=403, **publish), rejection, "message")
    entries = [{"Id": "bad", "Message": SENSITIVE}, {"Id": "good", "Message": "harmless"}]
    reply = publisher.publish_batch(TopicArn=topic, PublishBatchRequestEntries=entries)
    equal([sent["Id"] for sent in reply["Successful"]], ["good"], "successful entries")
    failed = {"Id": "bad", "Code": "AuthorizationError", "Message": rejection, "SenderFault": True}
    equal(reply["Failed"], [failed], "failed entries")
    cluster.sns(1).publish(**publish)
    equal(sorted(texts(receive_exactly(cluster.node(2), url, 2))), [SENSITIVE, "harmless"], "messages")


@check
def data_that_may_not_come_in(cluster):
    """it is masked in each text of a message, for queues with envelopes and without"""
    topic = protected(cluster, "mask-in", statement("Inbound", MASK))
    url, raw = cluster.subscriber(topic), cluster.subscriber(topic, RawMessageDelivery="true")
    cluster.sns(1).publish(TopicArn=topic, Message=SENSITIVE)
    equal(texts([one(cluster.node(2), url)]), [MASKED], "message")
    equal(one(cluster.node(0), raw)["Body"], MASKED, "raw message")
    text = json.dumps({"default": "none", "sqs": SENSITIVE})
    cluster.sns(2).publish(TopicArn=topic, Message=text, MessageStructure="json")
    equal(one(cluster.node(1), raw)["Body"], MASKED, "message for queues")


@check
def a_message_that_a_subscriber_may_not_get(cluster):
    """others get it, and it is no dead letter; the next message arrives"""
    topic = protected(cluster, "deny-out", statement("Outbound", {"Deny": {}}, OTHER))
    dead = cluster.queue("dead")
    redrive = json.dumps({"deadLetterTargetArn": cluster.arn(dead)})
    own, theirs = cluster.subscriber(topic), cluster.queue("theirs")
    subscribe(cluster, topic, theirs, RedrivePolicy=redrive)
    for text in (SENSITIVE, "harmless"):
        cluster.sns(1).publish(TopicArn=topic, Message=text)
    equal(sorted(texts(receive_exactly(cluster.node(2), own, 2))), [SENSITIVE, "harmless"], "own messages")
    equal(texts(receive_exactly(cluster.node(0), theirs, 1)), ["harmless"], "their messages")
    count = "ApproximateNumberOfMessages"
    reply = cluster.node(1).get_queue_attributes(QueueUrl=dead, AttributeNames=[count])
    equal(reply["Attributes"][count], "0", "dead letters")


@check
def data_that_a_subscriber_may_not_get(cluster):
    """it is masked for subscriptions of one account, with envelopes and without, and stays for others"""
    topic = protected(cluster, "mask-out", statement("Outbound", MASK, f"arn:aws:iam::{OTHER}:user/Jane"))
    own, theirs, raw = cluster.subscriber(topic), cluster.queue("theirs"), cluster.queue("raw")
    subscribe(cluster, topic, theirs)
    subscribe(cluster, topic, raw, RawMessageDelivery="true")
    sent = cluster.sns(1).publish(TopicArn=topic, Message=SENSITIVE, Subject="Card")
    equal(texts([one(cluster.node(2), own)]), [SENSITIVE], "own message")
    body = json.loads(one(cluster.node(0), theirs)["Body"])
    expected = (MASKED, "Card", sent["MessageId"])
    equal((body["Message"], body["Subject"], body["MessageId"]), expected, "their message")
    equal(one(cluster.node(1), raw)["Body"], MASKED, "their raw message")


@check
def an_expression_that_takes_quadratic_time(cluster):
    """its search has a budget: the message is denied, and the topic goes on"""
    custom = {"CustomDataIdentifier": [{"Name": "Slow", "Regex": "[a-z]*X|a"}]}
    topic = protected(cluster, "slow-out", statement("Outbound", MASK, identifier="Slow"), Configuration=custom)
    url = cluster.subscriber(topic)
    for text in ("a" * 250_000, "harmless"):
        cluster.sns(1).publish(TopicArn=topic, Message=text)
    equal(texts([one(cluster.node(2), url, wait=20)]), ["h#rmless"], "messages")
    inbound = policy(statement("Inbound", MASK, identifier="Slow"), Configuration=custom)
    cluster.sns(1).put_data_protection_policy(ResourceArn=topic, DataProtectionPolicy=inbound)
    rejected("AuthorizationError", cluster.sns(1).publish, status=403, TopicArn=topic, Message="a" * 65_000)


@check
def data_that_cannot_be_found(cluster):
    """a policy that names it is rejected: it would let such data through"""
    topic = cluster.topic("names")
    identifier = "arn:aws:dataprotection::aws:data-identifier/Name"
    text = policy(statement("Inbound", {"Deny": {}}, identifier=identifier))
    reason = "Millrace cannot find the data identifier Name. A policy with it would let such data through"
    put = cluster.sns(1).put_data_protection_policy
    wrong(put, f"DataProtectionPolicy Reason: {reason}", ResourceArn=topic, DataProtectionPolicy=text)


def statement(direction, operation, principal="*", identifier=CARD):
    return {
        "DataDirection": direction, "Principal": [principal], "DataIdentifier": [identifier], "Operation": operation,
    }


def policy(statement, **members):
    return json.dumps({"Name": "cards", "Version": "2021-06-01", "Statement": [statement], **members})


def protected(cluster, stem, statement, **members):
    """A new topic with a policy."""
    text = policy(statement, **members)
    arn = cluster.sns(0).create_topic(Name=cluster.name(stem), DataProtectionPolicy=text)["TopicArn"]
    reply = cluster.sns(1).get_data_protection_policy(ResourceArn=arn)
    equal(reply["DataProtectionPolicy"], text, "policy")
    return cluster.remember_topic(arn)


def subscribe(cluster, topic, url, **attributes):
    """Subscribes a queue as another account does."""
    sns = client(cluster.endpoints[1], account=OTHER, service="sns")
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=cluster.arn(url), Attributes=attributes)
