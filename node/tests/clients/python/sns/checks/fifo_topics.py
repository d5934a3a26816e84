"""FIFO topics: order, deduplication, sequence numbers, and the queues that may subscribe."""

import json

from sns.clients import texts, wrong
from support.cluster import check, equal, none, receive_exactly, rejected


@check
def groups_keep_their_order(cluster):
    """whichever node takes a message, each FIFO queue gets those of a group in the order of their numbers"""
    topic = cluster.topic("order", fifo=True)
    urls = [cluster.subscriber(topic, fifo=True), cluster.subscriber(topic, fifo=True, RawMessageDelivery="true")]
    numbers = []
    for n in range(30):
        sent = publish(cluster, topic, str(n), n, MessageGroupId=f"g{n % 3}", MessageDeduplicationId=str(n))
        numbers.append(sent["SequenceNumber"])
    equal(sorted(numbers), numbers, "sequence numbers")
    equal({len(number) for number in numbers}, {20}, "digits")
    expected = {f"g{group}": [str(n) for n in range(group, 30, 3)] for group in range(3)}
    for node, url in enumerate(urls):
        groups, bodies = {}, []
        for message in drain(cluster, url, 30):
            bodies.append(message["Body"])
            assert message["Attributes"]["SequenceNumber"] not in numbers, "a queue has numbers of its own"
            text = message["Body"] if node else json.loads(message["Body"])["Message"]
            groups.setdefault(message["Attributes"]["MessageGroupId"], []).append(text)
        equal(groups, expected, "messages by group")
        if not node:
            found = [json.loads(body) for body in bodies]
            equal(sorted(body["SequenceNumber"] for body in found), numbers, "numbers in the envelopes")
            assert not any("Signature" in body for body in found), found[0]


@check
def a_repeated_message_is_published_once(cluster):
    """the same deduplication id, or the same message if the topic goes by content: the first one's id and number"""
    by_id, by_content = (cluster.topic("again", fifo=True, ContentBasedDeduplication=on) for on in ("false", "true"))
    for topic, arguments in [(by_id, {"MessageDeduplicationId": "d"}), (by_content, {})]:
        url = cluster.subscriber(topic, fifo=True)
        first, again, other_group = (
            publish(cluster, topic, "m", node, MessageGroupId=group, **arguments)
            for node, group in enumerate(["g", "g", "h"])
        )
        for repeated in (again, other_group):
            for member in ("MessageId", "SequenceNumber"):
                equal(repeated[member], first[member], member)
        last = {"MessageDeduplicationId": "e"} if arguments else {}
        publish(cluster, topic, "last", 0, MessageGroupId="g", **last)
        equal(texts(drain(cluster, url, 2)), ["m", "last"], "messages")
        none(cluster.node(0), url)


@check
def deduplication_by_group(cluster):
    """with FifoThroughputScope=MessageGroup each group knows its own ids only"""
    topic = cluster.topic("scope", fifo=True, FifoThroughputScope="MessageGroup")
    url = cluster.subscriber(topic, queue={"DeduplicationScope": "messageGroup"}, fifo=True)
    sent = [
        publish(cluster, topic, group, node, MessageGroupId=group, MessageDeduplicationId="d")
        for node, group in enumerate(["g", "h", "g"])
    ]
    equal(sent[2]["MessageId"], sent[0]["MessageId"], "id of the repeated message")
    assert sent[1]["MessageId"] != sent[0]["MessageId"], sent
    equal(sorted(texts(drain(cluster, url, 2))), ["g", "h"], "messages")


@check
def standard_queues_of_fifo_topics(cluster):
    """they get every message once, too; FIFO queues of standard topics are rejected"""
    topic, url = cluster.topic("mixed", fifo=True, ContentBasedDeduplication="true"), cluster.queue("mixed")
    cluster.subscribe(topic, url, RawMessageDelivery="true")
    for node, text in enumerate("abca"):
        publish(cluster, topic, text, node, MessageGroupId="g")
    messages = drain(cluster, url, 3)
    equal(sorted(message["Body"] for message in messages), ["a", "b", "c"], "messages")
    for message in messages:
        assert not {"MessageGroupId", "MessageDeduplicationId"} & message["Attributes"].keys(), message
    queue = {"Protocol": "sqs", "Endpoint": cluster.arn(cluster.queue("fifo", fifo=True))}
    rejection = "Invalid parameter: Endpoint Reason: FIFO SQS Queues can not be subscribed to standard SNS topics"
    wrong(cluster.sns(1).subscribe, rejection, TopicArn=cluster.topic("standard"), **queue)


@check
def fifo_topics_demand_groups(cluster):
    """a message needs a group, and an id unless the topic goes by content; a batch with one wrong message fails"""
    topic, standard = cluster.topic("demand", fifo=True), cluster.topic("standard")
    publish = cluster.sns(1).publish
    group = "The MessageGroupId parameter is required for FIFO topics"
    wrong(publish, group, TopicArn=topic, Message="m")
    identity = (
        "The topic should either have ContentBasedDeduplication enabled or MessageDeduplicationId "
        "provided explicitly"
    )
    wrong(publish, identity, TopicArn=topic, Message="m", MessageGroupId="g")
    rejected("InvalidParameter", publish, TopicArn=standard, Message="m", MessageDeduplicationId="d")
    good = {"Id": "a", "Message": "m", "MessageGroupId": "g", "MessageDeduplicationId": "d"}
    entries = [good, {"Id": "b", "Message": "m", "MessageDeduplicationId": "e"}]
    wrong(cluster.sns(2).publish_batch, group, TopicArn=topic, PublishBatchRequestEntries=entries)
    sent = cluster.sns(0).publish_batch(TopicArn=topic, PublishBatchRequestEntries=[good])["Successful"]
    again = publish(TopicArn=topic, Message="m", MessageGroupId="g", MessageDeduplicationId="d")
    equal(again["SequenceNumber"], sent[0]["SequenceNumber"], "number of the repeated message")


def publish(cluster, topic, text, node, **arguments):
    return cluster.sns(node).publish(TopicArn=topic, Message=text, **arguments)


def drain(cluster, url, count):
    """So many messages, each deleted before the next ones are received: a group shows one batch at a time."""
    messages = []
    while len(messages) < count:
        some = receive_exactly(cluster.node(len(messages)), url, 1, most=1)
        for message in some:
            cluster.node(1).delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])
        messages += some
    return messages
