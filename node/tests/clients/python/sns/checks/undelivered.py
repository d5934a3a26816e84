"""Messages that a subscribed queue cannot take."""

import json

from sns.clients import texts, verify, wrong
from support.cluster import check, equal, one, receive_exactly


@check
def a_deleted_queue_has_dead_letters(cluster):
    """they are in the subscription's dead-letter queue, as the queue would have got them; others go on"""
    topic = cluster.topic("deleted")
    dead, raw_dead, stays = cluster.queue("dead"), cluster.queue("raw-dead"), cluster.subscriber(topic)
    gone = cluster.subscriber(topic, RedrivePolicy=redrive(cluster, dead))
    raw_gone = cluster.subscriber(topic, RedrivePolicy=redrive(cluster, raw_dead), RawMessageDelivery="true")
    for url in (gone, raw_gone):
        cluster.node(1).delete_queue(QueueUrl=url)
    attributes = {"k": {"DataType": "String", "StringValue": "v"}}
    sent = cluster.sns(2).publish(TopicArn=topic, Message="to nobody", MessageAttributes=attributes)
    letter = json.loads(one(cluster.node(0), dead)["Body"])
    equal((letter["Message"], letter["MessageId"]), ("to nobody", sent["MessageId"]), "dead letter")
    verify(letter)
    letter = one(cluster.node(1), raw_dead, MessageAttributeNames=["All"])
    equal((letter["Body"], letter["MessageAttributes"]), ("to nobody", attributes), "raw dead letter")
    equal(texts([one(cluster.node(2), stays)]), ["to nobody"], "messages")


@check
def what_a_queue_rejects_is_a_dead_letter(cluster):
    """a message longer than the queue allows, or a raw one with more than 10 attributes; the next ones arrive"""
    topic, dead = cluster.topic("rejected"), cluster.queue("dead")
    own = {"RedrivePolicy": redrive(cluster, dead), "RawMessageDelivery": "true"}
    url = cluster.subscriber(topic, queue={"MaximumMessageSize": "1024"}, **own)
    many = {f"k{n}": {"DataType": "String", "StringValue": "v"} for n in range(11)}
    publish = cluster.sns(0).publish
    publish(TopicArn=topic, Message="x" * 1025)
    publish(TopicArn=topic, Message="many attributes", MessageAttributes=many)
    publish(TopicArn=topic, Message="fits")
    equal(one(cluster.node(1), url)["Body"], "fits", "message")
    letters = sorted(message["Body"] for message in receive_exactly(cluster.node(2), dead, 2))
    equal(letters, ["many attributes", "x" * 1025], "dead letters")


@check
def dead_letters_of_a_fifo_topic(cluster):
    """they keep their group, their id and their order; a FIFO queue has a FIFO queue for them"""
    topic = cluster.topic("fifo", fifo=True)
    dead, gone = cluster.queue("dead", fifo=True), cluster.queue("gone", fifo=True)
    endpoint = {"TopicArn": topic, "Protocol": "sqs", "Endpoint": cluster.arn(gone)}
    standard = {"RedrivePolicy": redrive(cluster, cluster.queue("standard"))}
    rejection = "RedrivePolicy: must use a FIFO queue as DLQ for a FIFO Subscription to a FIFO Topic."
    wrong(cluster.sns(1).subscribe, f"Attributes Reason: {rejection}", Attributes=standard, **endpoint)
    cluster.subscribe(topic, gone, RedrivePolicy=redrive(cluster, dead), RawMessageDelivery="true")
    cluster.node(2).delete_queue(QueueUrl=gone)
    for node, text in enumerate("abc"):
        message = {"Message": text, "MessageGroupId": "g", "MessageDeduplicationId": f"id-{text}"}
        cluster.sns(node).publish(TopicArn=topic, **message)
    letters = []
    while len(letters) < 3:
        letters.append(receive_exactly(cluster.node(0), dead, 1, most=1)[0])
        cluster.node(1).delete_message(QueueUrl=dead, ReceiptHandle=letters[-1]["ReceiptHandle"])
    names = ["MessageGroupId", "MessageDeduplicationId"]
    found = [(letter["Body"], *(letter["Attributes"][name] for name in names)) for letter in letters]
    equal(found, [(text, "g", f"id-{text}") for text in "abc"], "dead letters")


def redrive(cluster, dead):
    return json.dumps({"deadLetterTargetArn": cluster.arn(dead)})
