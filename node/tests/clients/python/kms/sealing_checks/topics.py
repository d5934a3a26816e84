"""Topics with a KMS key, and deliveries to queues with one."""

import json
import os

from kms.sealing_clients import secret
from sns.clients import texts, verify
from support.cluster import check, equal, none, one, receive_exactly, rejected
from support.identities import allow, policy, unique
from support.stand_ins import Http

RAW = {"RawMessageDelivery": "true"}
KEY_ACTIONS = ["kms:GenerateDataKey", "kms:Decrypt"]


def for_topic(actions, topic):
    return allow(actions, Principal={"Service": "sns.amazonaws.com"}, Condition={"ArnEquals": {"aws:SourceArn": topic}})


def key_policy(owner, topic):
    return policy(allow("kms:*", Principal={"AWS": owner.account_id}), for_topic(KEY_ACTIONS, topic))


def open_to(cluster, topic):
    """The attributes of an encrypted queue that a topic may send to."""
    key = cluster.key(Policy=key_policy(cluster.admin, topic))
    return {"KmsMasterKeyId": key, "Policy": policy(for_topic("sqs:SendMessage", topic))}


def dead_letters(cluster, topic):
    """An encrypted queue's URL, and the attributes that make it a subscription's dead-letter queue."""
    url = cluster.queue("dead", **open_to(cluster, topic))
    return url, {"RedrivePolicy": json.dumps({"deadLetterTargetArn": cluster.arn(url)})}


@check
def a_topic_delivers_to_an_encrypted_queue_of_another_account(cluster):
    """only once the queue policy and the key policy allow it; until then messages become dead letters"""
    topic, owner = cluster.topic("across", KmsMasterKeyId="alias/aws/sns"), cluster.admin.account()
    sqs, kms = owner.client("sqs"), owner.client("kms")
    key = kms.create_key()["KeyMetadata"]["KeyId"]
    url = sqs.create_queue(QueueName=unique("across"))["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    cluster.sns(0).add_permission(TopicArn=topic, Label="l", AWSAccountId=[owner.account_id], ActionName=["Subscribe"])
    dead, redrive = dead_letters(cluster, topic)
    owner.client("sns").subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes=RAW | redrive)

    def publish(by_queue, by_key, key_id=key):
        attributes = {"KmsMasterKeyId": key_id, "Policy": policy(for_topic("sqs:SendMessage", by_queue))}
        sqs.set_queue_attributes(QueueUrl=url, Attributes=attributes)
        kms.put_key_policy(KeyId=key, Policy=key_policy(owner, by_key))
        cluster.catch_up()
        body = secret()
        cluster.sns(1).publish(TopicArn=topic, Message=body)
        return body

    other = topic + "-other"
    for allowed in [(other, other), (topic, other), (other, topic), (topic, topic, "alias/aws/sqs")]:
        equal(publish(*allowed), one(cluster.node(2), dead, VisibilityTimeout=3600)["Body"])
        none(sqs, url)
    equal(publish(topic, topic), one(sqs, url)["Body"])


@check
def workers_see_the_plain_text(cluster):
    """body filters, texts for single protocols and signatures"""
    topic, sns, body = cluster.topic("sealed", KmsMasterKeyId=cluster.key()), cluster.sns(1), secret()
    by_body = {"FilterPolicyScope": "MessageBody", "FilterPolicy": '{"wanted": [true]}'}
    url = cluster.subscriber(topic, queue=open_to(cluster, topic), **by_body)
    cluster.catch_up()
    text = json.dumps({"wanted": True, "text": body})
    entries = [
        {"Id": "a", "Message": json.dumps({"wanted": False, "text": body})},
        {"Id": "b", "Message": text},
        {"Id": "c", "Message": json.dumps({"default": body, "sqs": text}), "MessageStructure": "json"},
    ]
    sns.publish_batch(TopicArn=topic, PublishBatchRequestEntries=entries)
    messages = receive_exactly(cluster.node(2), url, 2)
    equal(texts(messages), [text] * 2)
    verify(json.loads(messages[0]["Body"]))


@check
def deliveries_wait_for_the_key_of_a_queue(cluster):
    """other subscribers go on"""
    topic, body = cluster.topic("sealed", KmsMasterKeyId=cluster.key()), secret()
    queues = [open_to(cluster, topic) for _ in range(2)]
    waits, other = [cluster.subscriber(topic, queue=queue, **RAW) for queue in queues]
    cluster.change("disable_key", queues[0]["KmsMasterKeyId"])
    cluster.sns(1).publish(TopicArn=topic, Message=body)
    equal(one(cluster.node(0), other)["Body"], body)
    cluster.await_count("key_waits", topic)
    cluster.change("enable_key", queues[0]["KmsMasterKeyId"])
    equal(one(cluster.node(0), waits)["Body"], body)


@check
def a_replay_waits_for_the_key_of_its_topic(cluster):
    """publishers get the key's errors meanwhile, and a new key serves new subscribers"""
    key, sns, old, new = cluster.key(), cluster.sns(1), secret(), secret()
    archive = {"ArchivePolicy": '{"MessageRetentionPeriod": 1}', "ContentBasedDeduplication": "true"}
    topic = cluster.topic("archive", fifo=True, KmsMasterKeyId=key, **archive)
    to, queue = {"TopicArn": topic, "MessageGroupId": "g"}, open_to(cluster, topic)
    try:
        equal(len({cluster.sns(n).publish(Message=old, **to)["MessageId"] for n in range(2)}), 1, "different ids")
        stranger = cluster.admin.user(allow("sns:Publish")).client("sns", 1)
        assert key in rejected("KMSAccessDenied", stranger.publish, Message=old, **to)
        for change, code in [("schedule_key_deletion", "KMSInvalidState"), ("cancel_key_deletion", "KMSDisabled")]:
            cluster.change(change, key)
            assert key in rejected(code, sns.publish, Message=old, **to)
        begin = sns.get_topic_attributes(TopicArn=topic)["Attributes"]["BeginningArchiveTime"]
        replay = json.dumps({"PointType": "Timestamp", "StartingPoint": begin})
        replayed = cluster.subscriber(topic, fifo=True, queue=queue, ReplayPolicy=replay)
        cluster.await_count("key_waits", topic)
        alias = unique("alias/new")
        sns.set_topic_attributes(TopicArn=topic, AttributeName="KmsMasterKeyId", AttributeValue=alias)
        cluster.catch_up()
        assert alias in rejected("KMSNotFound", sns.publish, Message=new, **to)
        cluster.kms[0].create_alias(AliasName=alias, TargetKeyId=cluster.key())
        fresh = cluster.subscriber(topic, fifo=True, queue=queue)
        sns.publish(Message=new, **to)
        equal(texts([one(cluster.node(0), fresh)]), [new])
        none(cluster.node(0), replayed)
        cluster.change("enable_key", key)
        for body in (old, new):
            message = one(cluster.node(0), replayed, most=1)
            equal(texts([message]), [body])
            cluster.node(0).delete_message(QueueUrl=replayed, ReceiptHandle=message["ReceiptHandle"])
    finally:
        sns.set_topic_attributes(TopicArn=topic, AttributeName="ArchivePolicy", AttributeValue="{}")


@check
def a_pending_delivery_keeps_its_retries(cluster):
    """it is sealed while it waits for an HTTP endpoint, and so is its dead letter"""
    key, sns, body, port = cluster.key(), cluster.sns(0), secret(), int(os.environ["HTTP_PORT"])
    topic, http = cluster.topic("pending", KmsMasterKeyId=key), Http(port)
    dead, attributes = dead_letters(cluster, topic)
    retries = {"minDelayTarget": 1, "maxDelayTarget": 1, "numRetries": 2}
    attributes |= RAW | {"DeliveryPolicy": json.dumps({"healthyRetryPolicy": retries})}
    sns.subscribe(TopicArn=topic, Protocol="http", Endpoint=f"http://127.0.0.1:{port}/", Attributes=attributes)
    sns.confirm_subscription(TopicArn=topic, Token=json.loads(http.notes.take(bool).body)["Token"])

    def disable_and_fail(_):
        http.answers["/"] = lambda _: (500, {})
        cluster.change("disable_key", key)
        return 500, {}

    http.answers["/"] = disable_and_fail
    sns.publish(TopicArn=topic, Message=body)
    cluster.await_count("key_waits", topic, 3)
    equal(http.notes.count(lambda request: request.body == body), 1, "attempts")
    cluster.change("enable_key", key)
    equal(one(cluster.node(1), dead)["Body"], body)
    equal(http.notes.count(lambda request: request.body == body), 3, "attempts")
