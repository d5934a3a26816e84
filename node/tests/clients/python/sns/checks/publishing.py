"""What is published, and what queues get of it."""

import concurrent.futures
import hashlib
import json
import re

from sns.clients import texts, verify, wrong
from support.cluster import check, client, equal, none, one, receive_exactly, rejected

ATTRIBUTES = {
    "city": {"DataType": "String", "StringValue": "Zürich"},
    "total": {"DataType": "Number", "StringValue": "12.50"},
    "seal": {"DataType": "Binary", "BinaryValue": b"\x00\xff"},
    "tags": {"DataType": "String.Array", "StringValue": '["a", 1]'},
}


@check
def a_message_with_an_envelope(cluster):
    """the body says who published what where and when; attributes are in it, and not at the message"""
    topic = cluster.topic("envelope")
    url = cluster.queue("envelope")
    subscription = cluster.subscribe(topic, url)
    text = 'a "b"\r\n\t<ü> \U0001f69a'
    sent = cluster.sns(1).publish(TopicArn=topic, Message=text, Subject="Greetings", MessageAttributes=ATTRIBUTES)
    assert "SequenceNumber" not in sent, sent
    message = one(cluster.node(2), url, MessageAttributeNames=["All"])
    assert "MessageAttributes" not in message, message
    assert message["MessageId"] != sent["MessageId"], "the queue's message has an id of its own"
    body = json.loads(message["Body"])
    attributes = {
        "city": {"Type": "String", "Value": "Zürich"},
        "total": {"Type": "Number", "Value": "12.50"},
        "seal": {"Type": "Binary", "Value": "AP8="},
        "tags": {"Type": "String.Array", "Value": '["a", 1]'},
    }
    expected = {
        "Type": "Notification", "MessageId": sent["MessageId"], "TopicArn": topic, "Subject": "Greetings",
        "Message": text, "MessageAttributes": attributes,
    }
    equal({name: body.get(name) for name in expected}, expected, "envelope")
    assert re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z", body["Timestamp"]), body["Timestamp"]
    assert body["UnsubscribeURL"].endswith(f"/?Action=Unsubscribe&SubscriptionArn={subscription}"), body
    equal(body["SignatureVersion"], "1", "version of the signature")
    verify(body)

    cluster.sns(2).publish(TopicArn=topic, Message="plain")
    body = json.loads(one(cluster.node(0), url)["Body"])
    assert not {"Subject", "MessageAttributes", "SequenceNumber"} & body.keys(), body


@check
def queues_get_only_characters_that_they_allow(cluster):
    """XML cannot carry the others, so the checksum would not fit; an envelope escapes them"""
    topic, text = cluster.topic("characters"), "\x1b[31mred\uffff"
    raw, enveloped = cluster.subscriber(topic, RawMessageDelivery="true"), cluster.subscriber(topic)
    cluster.sns(0).publish(TopicArn=topic, Message=text)
    message = one(cluster.node(1), raw)
    equal(message["Body"], "\ufffd[31mred\ufffd", "raw body")
    equal(message["MD5OfBody"], hashlib.md5(message["Body"].encode()).hexdigest(), "checksum")
    body = one(cluster.node(2), enveloped)["Body"]
    assert body.isascii(), body
    equal(json.loads(body)["Message"], text, "message in the envelope")
    verify(json.loads(body))


@check
def a_raw_message(cluster):
    """the body is what was published, and its attributes are the message's; a group goes with it, too"""
    topic = cluster.topic("raw")
    url = cluster.subscriber(topic, RawMessageDelivery="true")
    publish = {"TopicArn": topic, "Message": "as it is", "Subject": "nowhere", "MessageGroupId": "tenant"}
    cluster.sns(1).publish(**publish, MessageAttributes=ATTRIBUTES)
    message = one(cluster.node(2), url, MessageAttributeNames=["All"])
    equal(message["Body"], "as it is", "body")
    equal(message["MessageAttributes"], ATTRIBUTES, "attributes")
    equal(message["Attributes"]["MessageGroupId"], "tenant", "group")


@check
def a_trace_goes_with_a_message(cluster):
    """the queue's message belongs to the trace that the header X-Amzn-Trace-Id names"""
    topic, trace = cluster.topic("trace"), "Root=1-5759e988-bd862e3fe1be46a994272793;Sampled=1"
    url = cluster.subscriber(topic, RawMessageDelivery="true")
    sns = client(cluster.endpoints[-1], service="sns")

    def add_header(params, **_):
        params["headers"]["X-Amzn-Trace-Id"] = trace

    sns.meta.events.register("before-call.sns.Publish", add_header)
    sns.publish(TopicArn=topic, Message="m")
    equal(one(cluster.node(0), url)["Attributes"]["AWSTraceHeader"], trace, "trace")


@check
def texts_for_each_protocol(cluster):
    """with MessageStructure=json queues get their own text, or the default"""
    topic = cluster.topic("structure")
    urls = [cluster.subscriber(topic), cluster.subscriber(topic, RawMessageDelivery="true")]
    for node, (message, expected) in enumerate([
        ({"default": "d", "sqs": "for queues", "email": "e"}, "for queues"),
        ({"default": "for all", "email": "e"}, "for all"),
    ]):
        structured = {"MessageStructure": "json", "Message": json.dumps(message)}
        cluster.sns(node).publish(TopicArn=topic, **structured)
        equal(texts(take(cluster, urls[0])), [expected], "text in the envelope")
        equal([one["Body"] for one in take(cluster, urls[1])], [expected], "raw text")
    publish = cluster.sns(0).publish
    structured = {"TopicArn": topic, "MessageStructure": "json"}
    rejection = "Message Structure - No default entry in JSON message body"
    wrong(publish, rejection, Message='{"sqs": "s"}', **structured)
    rejection = "Message Structure - JSON message body failed to parse"
    wrong(publish, rejection, Message="{", **structured)


@check
def subjects_are_lines(cluster):
    """a subject has 1 to 100 characters and no line breaks"""
    topic = cluster.topic("subject")
    url = cluster.subscriber(topic)
    for node, bad in enumerate(["", "x" * 101, "two\nlines", "bell\x07"]):
        wrong(cluster.sns(node).publish, "Subject", TopicArn=topic, Message="m", Subject=bad)
    cluster.sns(1).publish(TopicArn=topic, Message="m", Subject="x" * 100)
    equal(json.loads(one(cluster.node(0), url)["Body"])["Subject"], "x" * 100, "subject")


@check
def messages_have_a_greatest_size(cluster):
    """256 KiB with attributes, unless the topic says otherwise, up to 1 MiB"""
    topic = cluster.topic("size")
    url = cluster.subscriber(topic, RawMessageDelivery="true")
    attribute = {"k": {"DataType": "String", "StringValue": "v"}}
    wrong(cluster.sns(0).publish, "Message too long", TopicArn=topic, Message="x" * 262_145)
    # The attribute counts with its name, type and value.
    longest = {"TopicArn": topic, "MessageAttributes": attribute}
    wrong(cluster.sns(1).publish, "Message too long", Message="x" * (262_145 - 8), **longest)
    cluster.sns(2).publish(Message="x" * (262_144 - 8), **longest)
    equal(len(take(cluster, url)[0]["Body"]), 262_136, "length")
    large = {"AttributeName": "MaximumMessageSize", "AttributeValue": "1048576"}
    cluster.sns(0).set_topic_attributes(TopicArn=topic, **large)
    cluster.sns(0).publish(TopicArn=topic, Message="x" * 1_048_576)
    equal(len(take(cluster, url)[0]["Body"]), 1_048_576, "length")


@check
def batches_fail_in_parts(cluster):
    """a wrong subject fails alone; whatever else is wrong fails the batch"""
    topic = cluster.topic("batch")
    url = cluster.subscriber(topic)
    good = [{"Id": f"m{n}", "Message": str(n)} for n in range(9)]
    reply = cluster.sns(1).publish_batch(
        TopicArn=topic, PublishBatchRequestEntries=[*good, {"Id": "bad", "Message": "m", "Subject": "a\nb"}]
    )
    equal([entry["Id"] for entry in reply["Successful"]], [entry["Id"] for entry in good], "published")
    failed = {
        "Id": "bad", "Code": "InvalidParameter", "Message": "Invalid parameter: Subject", "SenderFault": True,
    }
    equal(reply["Failed"], [failed], "failures")
    messages = [json.loads(message["Body"]) for message in take(cluster, url, 9)]
    ids = {entry["MessageId"]: entry["Id"] for entry in reply["Successful"]}
    found = {ids[message["MessageId"]]: message["Message"] for message in messages}
    equal(found, {entry["Id"]: entry["Message"] for entry in good}, "messages")

    publish = cluster.sns(2).publish_batch
    long = [{"Id": str(n), "Message": "x" * 131_073} for n in range(2)]
    rejected("BatchRequestTooLong", publish, TopicArn=topic, PublishBatchRequestEntries=long)
    entries = [good[0], {"Id": "empty", "Message": ""}]
    wrong(publish, "Empty message", TopicArn=topic, PublishBatchRequestEntries=entries)


@check
def each_queue_gets_each_message_once(cluster):
    """also if all nodes take messages at once"""
    topic = cluster.topic("many")
    urls = [cluster.subscriber(topic, RawMessageDelivery="true") for _ in range(3)]

    def publish(batch):
        entries = [{"Id": str(n), "Message": f"{batch}-{n}"} for n in range(10)]
        reply = cluster.sns(batch).publish_batch(TopicArn=topic, PublishBatchRequestEntries=entries)
        assert not reply["Failed"], reply

    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        list(pool.map(publish, range(6)))
    expected = sorted(f"{batch}-{n}" for batch in range(6) for n in range(10))
    for url in urls:
        equal(sorted(message["Body"] for message in take(cluster, url, 60)), expected, "messages")
        none(cluster.node(0), url)


def take(cluster, url, count=1):
    """The next messages; they are deleted."""
    messages = receive_exactly(cluster.node(2), url, count)
    for message in messages:
        cluster.node(1).delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])
    return messages
