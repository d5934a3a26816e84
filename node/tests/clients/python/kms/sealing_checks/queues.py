"""Queues with a KMS key."""

import hashlib
import json

from kms.sealing_clients import secret
from support.cluster import check, equal, none, one, receive_exactly, rejected
from support.identities import allow, policy, unique

DISABLED, DENIED = "KMS.DisabledException", "KMS.AccessDeniedException"


def redrive(cluster, url):
    return json.dumps({"deadLetterTargetArn": cluster.arn(url), "maxReceiveCount": 1})


@check
def bodies_are_sealed_from_the_moment_of_the_setting(cluster):
    """an earlier body is in the files; sizes, digests and deduplication use the plain body"""
    url, plain = cluster.queue("sealed", fifo=True, ContentBasedDeduplication="true"), unique("control")
    cluster.node(0).send_message(QueueUrl=url, MessageBody=plain, MessageGroupId="g")
    assert cluster.files_with(plain), "the search finds nothing"
    cluster.configure(url, KmsMasterKeyId=cluster.key())
    small, largest = secret(), secret().ljust(1 << 20, "x")
    entries = [{"Id": id, "MessageBody": small, "MessageGroupId": "g"} for id in "ab"]
    sent = cluster.node(1).send_message_batch(QueueUrl=url, Entries=entries)["Successful"]
    sent.append(cluster.node(2).send_message(QueueUrl=url, MessageBody=small, MessageGroupId="g"))
    equal(len({one["MessageId"] for one in sent}), 1, "different ids")
    equal(sent[0]["MD5OfMessageBody"], hashlib.md5(small.encode()).hexdigest())
    cluster.node(2).send_message(QueueUrl=url, MessageBody=largest, MessageGroupId="g")
    cluster.configure(url, KmsMasterKeyId="")
    for message, body in zip(receive_exactly(cluster.node(0), url, 3), [plain, small, largest]):
        assert message["Body"] == body
        equal(message["MD5OfBody"], hashlib.md5(body.encode()).hexdigest())


@check
def an_unusable_key_costs_no_message(cluster):
    """errors name the key, and failed receives neither count nor use up their attempt id"""
    key, sqs, body = cluster.key(), cluster.node(1), secret()
    dead = cluster.queue("dead", fifo=True)
    url = cluster.queue("sealed", fifo=True, KmsMasterKeyId=key, RedrivePolicy=redrive(cluster, dead))
    send = {"QueueUrl": url, "MessageBody": body, "MessageGroupId": "g", "MessageDeduplicationId": "d"}
    sqs.send_message(**send)
    for change, code, shape in [
        ("disable_key", DISABLED, "KmsDisabled"),
        ("schedule_key_deletion", "KMS.InvalidStateException", "KmsInvalidState"),
        ("cancel_key_deletion", DISABLED, "KmsDisabled"),
    ]:
        cluster.change(change, key)
        assert key in rejected(code, sqs.send_message, shape, **send)
        assert key in rejected(code, sqs.receive_message, shape, QueueUrl=url, ReceiveRequestAttemptId="a")
    cluster.change("enable_key", key)
    cluster.change("rotate_key_on_demand", key)
    cluster.configure(url, KmsMasterKeyId="alias/made-up")
    assert "alias/made-up" in rejected("KMS.NotFoundException", sqs.send_message, "KmsNotFound", **send)
    message = one(sqs, url, ReceiveRequestAttemptId="a")
    equal((message["Body"], message["Attributes"]["ApproximateReceiveCount"]), (body, "1"))
    none(sqs, dead)


@check
def a_former_key_blocks_only_its_message_groups(cluster):
    """readable messages are returned, unless they would overtake an unreadable one"""
    key, sqs, free = cluster.key(), cluster.node(2), secret()
    url = cluster.queue("sealed", fifo=True, ContentBasedDeduplication="true", KmsMasterKeyId=key)
    sqs.send_message(QueueUrl=url, MessageBody=secret(), MessageGroupId="g")
    cluster.configure(url, KmsMasterKeyId="alias/aws/sqs", VisibilityTimeout="3600")
    cluster.change("disable_key", key)
    sqs.send_message(QueueUrl=url, MessageBody=secret(), MessageGroupId="g")
    sqs.send_message(QueueUrl=url, MessageBody=free, MessageGroupId="h")
    equal(one(sqs, url)["Body"], free)
    none(sqs, url)


@check
def a_dead_letter_keeps_its_key(cluster):
    """also in a queue without a key; a move task needs none"""
    key, sqs, body, dead = cluster.key(), cluster.node(1), secret(), cluster.queue("dead", VisibilityTimeout="0")
    url = cluster.queue("sealed", KmsMasterKeyId=key, RedrivePolicy=redrive(cluster, dead))
    sqs.send_message(QueueUrl=url, MessageBody=body)
    one(sqs, url, VisibilityTimeout=0)
    none(sqs, url)
    equal(one(sqs, dead)["Body"], body)
    cluster.change("disable_key", key)
    assert key in rejected(DISABLED, sqs.receive_message, QueueUrl=dead)
    sqs.start_message_move_task(SourceArn=cluster.arn(dead))
    assert key in rejected(DISABLED, sqs.receive_message, QueueUrl=url, WaitTimeSeconds=20)
    cluster.change("enable_key", key)
    equal(one(sqs, url)["Body"], body)


@check
def each_caller_needs_its_own_rights_to_the_key(cluster):
    """a cached data key serves nobody else, and ends with the caller's rights"""
    key = cluster.key()
    url = cluster.queue("sealed", KmsMasterKeyId=key, VisibilityTimeout="0")
    context = {"kms:ViaService": "sqs.us-east-1.amazonaws.com", "kms:EncryptionContext:aws:sqs:arn": cluster.arn(url)}
    users = [
        cluster.admin.user(allow("sqs:*"), allow(actions, key, Condition={"StringEquals": context}))
        for actions in (["kms:GenerateDataKey", "kms:Decrypt"], "kms:Decrypt", "kms:GenerateDataKey")
    ]
    sender, reader, other = [user.client("sqs") for user in users]
    send = {"QueueUrl": url, "MessageBody": secret()}
    sender.send_message(**send)
    equal(one(reader, url)["Body"], send["MessageBody"])
    assert "kms:GenerateDataKey" in rejected(DENIED, reader.send_message, **send)
    assert "kms:Decrypt" in rejected(DENIED, other.send_message, **send)
    assert key in rejected(DENIED, other.receive_message, QueueUrl=url)
    fewer = {"PolicyName": "rights", "PolicyDocument": policy(allow("sqs:*"))}
    cluster.admin.client("iam").put_user_policy(UserName=users[0].name, **fewer)
    cluster.catch_up()
    rejected(DENIED, sender.send_message, **send)
