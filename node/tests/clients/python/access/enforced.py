"""`--auth enforce`: signatures, resource policies, condition keys and the audit trail."""

import http.client
import json
import os
import pathlib
import ssl
import urllib.parse
import uuid

import botocore
from access.audit_log import content, record
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from access.helpers import denied
from support.cluster import check, equal, main, one, receive, rejected
from support.identities import REGION, Caller, allow, deny, policy, root, unique
from support.wait import until

ENTRIES = [{"Id": "a", "MessageBody": "body"}]
RAW = {"RawMessageDelivery": "true"}


def queue(owner, **attributes):
    """A new queue's URL and ARN."""
    name = unique("queue")
    url = owner.client("sqs").create_queue(QueueName=name, Attributes=attributes)["QueueUrl"]
    return url, f"arn:aws:sqs:{REGION}:{owner.account_id}:{name}"


def set_policy(owner, url, *statements):
    sqs = owner.client("sqs")
    sqs.set_queue_attributes(QueueUrl=url, Attributes={"Policy": policy(*statements)})
    # Any management call makes the node catch up, so its next send sees a new Deny.
    sqs.list_queues()


def fetch(url, method="GET", headers=(), source="127.0.0.1"):
    """A request's status and body. `headers` is a list of pairs."""
    parts = urllib.parse.urlsplit(url)
    options = {"timeout": 60, "source_address": (source, 0)}
    if parts.scheme == "https":
        connection = http.client.HTTPSConnection(parts.netloc, context=ssl._create_unverified_context(), **options)
    else:
        connection = http.client.HTTPConnection(parts.netloc, **options)
    connection.putrequest(method, f"{parts.path}?{parts.query}")
    for header in headers:
        connection.putheader(*header)
    connection.endheaders()
    reply = connection.getresponse()
    return reply.status, reply.read().decode()


def signature(caller, url):
    request = AWSRequest("GET", url)
    SigV4Auth(Credentials(caller.key, caller.secret, caller.token), "sqs", REGION).add_auth(request)
    return list(request.headers.items())


@check
def a_deny_of_sends_covers_batches(cluster):
    admin = root(cluster.endpoints)
    url, arn = queue(admin)
    user = admin.user(allow("sqs:*"), deny("sqs:SendMessage", arn))
    equal(
        denied(user.client("sqs", 1).send_message_batch, QueueUrl=url, Entries=ENTRIES),
        f"User: {user.arn} is not authorized to perform: sqs:sendmessage on resource: {arn} "
        "with an explicit deny in an identity-based policy",
    )


@check
def a_queue_policy_grants_to_a_user_and_only_delegates_to_an_account(cluster):
    admin = root(cluster.endpoints)
    (url, arn), user = queue(admin), admin.user()
    set_policy(admin, url, allow("sqs:*", arn, Principal={"AWS": admin.account_id}))
    denied(user.client("sqs", 1).send_message, QueueUrl=url, MessageBody="no")
    set_policy(admin, url, allow("sqs:*", arn, Principal={"AWS": user.arn}))
    user.client("sqs", 2).send_message(QueueUrl=url, MessageBody="yes")
    sender = one(cluster.node(0), url)["Attributes"]["SenderId"]
    equal(sender, user.client("sts").get_caller_identity()["UserId"])


@check
def another_account_needs_both_policies_and_never_manages_a_queue(cluster):
    admin = root(cluster.endpoints)
    (url, arn), other = queue(admin), admin.account()
    sqs = other.user(allow("sqs:*")).client("sqs", 1)
    denied(sqs.send_message, QueueUrl=url, MessageBody="no")
    set_policy(admin, url, allow("sqs:*", arn, Principal={"AWS": other.account_id}))
    sqs.send_message(QueueUrl=url, MessageBody="yes")
    denied(other.user().client("sqs").send_message, QueueUrl=url, MessageBody="no")
    denied(sqs.delete_queue, QueueUrl=url)
    denied(sqs.tag_queue, QueueUrl=url, Tags={"a": "b"})
    denied(other.client("sqs").set_queue_attributes, QueueUrl=url, Attributes={"DelaySeconds": "1"})
    equal(one(sqs, url)["Body"], "yes")


@check
def a_move_task_needs_rights_to_both_queues(cluster):
    admin = root(cluster.endpoints)
    _, letters = queue(admin)
    _, origin = queue(admin, RedrivePolicy=json.dumps({"deadLetterTargetArn": letters, "maxReceiveCount": 1}))
    actions = ["StartMessageMoveTask", "ReceiveMessage", "DeleteMessage", "GetQueueAttributes"]
    rights = [allow(f"sqs:{action}", letters) for action in actions] + [allow("sqs:SendMessage", origin)]
    for lacking in rights:
        sqs = admin.user(*(right for right in rights if right != lacking)).client("sqs")
        assert lacking["Action"].lower() in denied(sqs.start_message_move_task, SourceArn=letters)
    admin.user(*rights).client("sqs").start_message_move_task(SourceArn=letters)


@check
def unsigned_calls_need_a_public_queue_without_encryption(cluster):
    admin = root(cluster.endpoints)
    anyone = admin.client("sqs", signature_version=botocore.UNSIGNED)
    (plain, _), (encrypted, _) = queue(admin, SqsManagedSseEnabled="false"), queue(admin)
    denied(anyone.send_message, QueueUrl=plain, MessageBody="no")
    for url in plain, encrypted:
        set_policy(admin, url, allow("sqs:*", Principal="*"))
    anyone.send_message(QueueUrl=plain, MessageBody="yes")
    denied(anyone.delete_queue, QueueUrl=plain)
    assert "must be signed" in denied(anyone.send_message, QueueUrl=encrypted, MessageBody="no")


@check
def a_second_authorization_header_lends_no_identity(cluster):
    admin, url = root(cluster.endpoints), f"{cluster.endpoints[0]}/?Action=ListQueues"
    forged = signature(Caller([], admin.key, "wrong"), url)
    equal(fetch(url, headers=[("Authorization", b"\xff"), *forged])[0], 403)


@check
def only_the_root_can_lift_a_deny_of_everyone(cluster):
    admin = root(cluster.endpoints)
    url, arn = queue(admin)
    set_policy(admin, url, deny("sqs:*", arn, Principal="*"))
    denied(cluster.node(0).purge_queue, QueueUrl=url)
    denied(admin.user(allow("*")).client("sqs").set_queue_attributes, QueueUrl=url, Attributes={"Policy": ""})
    cluster.node(1).set_queue_attributes(QueueUrl=url, Attributes={"Policy": ""})
    cluster.node(0).purge_queue(QueueUrl=url)


@check
def a_topic_needs_the_policy_of_the_queue_and_of_its_dead_letter_queue(cluster):
    admin = root(cluster.endpoints)
    sns, (url, arn), (letters, letters_arn) = admin.client("sns"), queue(admin), queue(admin)
    topic = sns.create_topic(Name=unique("topic"))["TopicArn"]

    def admit(to, source):
        condition = {"ArnEquals": {"aws:SourceArn": source}}
        set_policy(admin, to, allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"}, Condition=condition))

    redrive = {"RedrivePolicy": json.dumps({"deadLetterTargetArn": letters_arn})}
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes=RAW | redrive)
    admit(url, f"{topic}-other")
    sns.publish(TopicArn=topic, Message="lost")
    record("SendMessage", letters_arn)
    admit(letters, topic)
    sns.publish(TopicArn=topic, Message="dead")
    equal(one(cluster.node(0), letters)["Body"], "dead")
    equal(receive(cluster.node(0), url, wait=0), [])
    admit(url, topic)
    sns.publish(TopicArn=topic, Message="delivered")
    equal(one(cluster.node(0), url)["Body"], "delivered")


@check
def a_subscription_belongs_to_its_account_and_to_the_topics(cluster):
    admin = root(cluster.endpoints)
    subscriber, stranger, sns = admin.account(), admin.account(), admin.client("sns")
    topic = sns.create_topic(Name=unique("topic"))["TopicArn"]
    denied(admin.user().client("sns").publish, TopicArn=topic, Message="the default policy grants nothing")
    sns.add_permission(TopicArn=topic, Label="l", AWSAccountId=[subscriber.account_id], ActionName=["Subscribe"])
    only_queues = allow("sns:Subscribe", topic, Condition={"StringEquals": {"sns:Protocol": "sqs"}})
    theirs = subscriber.user(only_queues, allow("sns:Unsubscribe", topic)).client("sns")
    denied(theirs.subscribe, TopicArn=topic, Protocol="http", Endpoint="http://127.0.0.1:1/")
    arn = theirs.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=queue(subscriber)[1])["SubscriptionArn"]
    denied(stranger.client("sns").get_subscription_attributes, SubscriptionArn=arn)
    denied(stranger.client("sns").unsubscribe, SubscriptionArn=arn)
    denied(subscriber.user().client("sns").unsubscribe, SubscriptionArn=arn)
    denied(admin.client("sns", signature_version=botocore.UNSIGNED).unsubscribe, SubscriptionArn=arn)
    change = {"SubscriptionArn": arn, "AttributeName": "RawMessageDelivery", "AttributeValue": "true"}
    subscriber.client("sns").set_subscription_attributes(**change)
    function = f"arn:aws:lambda:{REGION}:{subscriber.account_id}:function:billing"
    denied(subscriber.client("sns").subscribe, TopicArn=topic, Protocol="lambda", Endpoint=function)
    sns.remove_permission(TopicArn=topic, Label="l")
    denied(subscriber.client("sns").set_subscription_attributes, **change)
    theirs.unsubscribe(SubscriptionArn=arn)
    equal(sns.list_subscriptions_by_topic(TopicArn=topic)["Subscriptions"], [])


@check
def a_stream_policy_admits_another_account(cluster):
    admin, name = root(cluster.endpoints), unique("stream")
    other, arn = admin.account(), f"arn:aws:kinesis:{REGION}:{admin.account_id}:stream/{name}"
    admin.client("kinesis").create_stream(StreamName=name, ShardCount=1)
    theirs, entry = other.client("kinesis", 1), {"PartitionKey": "k", "Data": b"d"}
    rejected("AccessDeniedException", theirs.put_record, StreamARN=arn, **entry)
    granted = policy(allow("kinesis:PutRecord", arn, Principal={"AWS": other.account_id}))
    admin.client("kinesis").put_resource_policy(ResourceARN=arn, Policy=granted)
    theirs.put_record(StreamARN=arn, **entry)
    rejected("AccessDeniedException", theirs.put_records, StreamARN=arn, Records=[entry])


@check
def one_invocation_id_in_two_accounts_is_two_calls(cluster):
    admin, name, invocation = root(cluster.endpoints), unique("queue"), str(uuid.uuid4())
    url = f"{cluster.endpoints[0]}/?Action=CreateQueue&QueueName={name}"
    for caller in admin.account(), admin:
        equal(fetch(url, headers=[*signature(caller, url), ("amz-sdk-invocation-id", invocation)])[0], 200)
        caller.client("sqs").get_queue_url(QueueName=name)


@check
def conditions_on_table_items_never_grant_access(cluster):
    admin, item = root(cluster.endpoints), {"TableName": "absent", "Key": {"secret": {"S": "a"}}}
    for error, *statements in [
        ("ResourceNotFoundException", allow("*")),
        ("AccessDeniedException", allow("*", Condition={"ForAllValues:StringNotLike": {"dynamodb:Attributes": "secret"}})),
        ("AccessDeniedException", allow("*"), deny("*", Condition={"ForAnyValue:StringEquals": {"dynamodb:LeadingKeys": "a"}})),
    ]:
        rejected(error, admin.user(*statements).client("dynamodb").get_item, **item)


@check
def conditions_see_tags(cluster):
    admin = root(cluster.endpoints)
    sqs = admin.user(
        allow(["sqs:CreateQueue", "sqs:TagQueue"], Condition={"StringEquals": {"aws:RequestTag/Team": "red"}}),
        allow("sqs:SendMessage", Condition={"StringEquals": {"aws:ResourceTag/Team": "red"}}),
    ).client("sqs")
    denied(sqs.create_queue, QueueName=unique("queue"), tags={"Team": "blue"})
    url = sqs.create_queue(QueueName=unique("queue"), tags={"Team": "red"})["QueueUrl"]
    sqs.send_message(QueueUrl=url, MessageBody="yes")
    denied(sqs.send_message, QueueUrl=queue(admin)[0], MessageBody="no")


@check
def conditions_see_the_connection_and_only_trusted_proxies(cluster):
    condition = {"Bool": {"aws:SecureTransport": "true"}, "IpAddress": {"aws:SourceIp": "127.0.0.8/30"}}
    user = root(cluster.endpoints).user(allow("sqs:ListQueues", Condition=condition))
    for scheme, source, forwarded, status in [
        ("https", "127.0.0.9", None, 200),
        ("http", "127.0.0.9", None, 403),
        ("https", "127.0.0.1", None, 403),
        ("http", "127.0.0.1", "127.0.0.9", 403),
        ("http", "127.0.0.77", "127.0.0.9", 200),
        ("http", "127.0.0.77", "127.0.0.9, 127.0.0.1", 403),
    ]:
        url = f"{cluster.endpoints[0]}/?Action=ListQueues".replace("http", scheme)
        proxy = [("X-Forwarded-For", forwarded), ("X-Forwarded-Proto", "https")] if forwarded else []
        assert fetch(url, headers=signature(user, url) + proxy, source=source)[0] == status, (scheme, source, forwarded)


@check
def presigned_urls_and_compressed_bodies_are_verified(cluster):
    admin = root(cluster.endpoints)
    session = admin.session(admin.user(allow("*")).client("sts").get_session_token())
    topic = admin.client("sns").create_topic(Name=unique("topic"))["TopicArn"]
    url = session.client("sns").generate_presigned_url("publish", {"TopicArn": topic, "Message": "a+b c"}, HttpMethod="GET")
    equal(fetch(url)[0], 200)
    status, body = fetch(url.replace("a%2Bb", "a+b"))
    assert status == 403 and "<Code>SignatureDoesNotMatch</Code>" in body, body
    cloudwatch = session.client("cloudwatch", request_min_compression_size_bytes=1)
    cloudwatch.put_metric_data(Namespace="n", MetricData=[{"MetricName": "m", "Value": 1}])


@check
def the_root_file_can_be_rotated(cluster):
    file, new = pathlib.Path(os.environ["ROOT_FILE"]), Caller([], "NEWROOT", "new:secret")
    old, urls = file.read_text(), [f"{endpoint}/?Action=ListQueues" for endpoint in cluster.endpoints]
    for keys, status in [(f"{old}{new.key}:{new.secret}\n", 200), (old, 403)]:
        file.with_suffix(".new").write_text(keys)
        file.with_suffix(".new").replace(file)
        until(f"status {status} with the new key", lambda: all(fetch(url, headers=signature(new, url))[0] == status for url in urls))


@check
def the_audit_log_has_calls_and_denials_but_no_secrets(cluster):
    admin = root(cluster.endpoints)
    user = admin.user(allow("sqs:CreateQueue"))
    session = admin.session(user.client("sts").get_session_token())
    url, arn = queue(session)
    denied(session.client("sqs").send_message, QueueUrl=url, MessageBody="a confidential body")
    forger = Caller(cluster.endpoints, session.key, "wrong", session.token).client("sqs")
    message = rejected("SignatureDoesNotMatch", forger.list_queues, status=403)
    rejected("InvalidClientTokenId", Caller(cluster.endpoints, user.secret, user.key).client("sns").list_topics, status=403)
    record("ListTopics", "hidden")
    created = record("CreateQueue", arn)
    equal((created["eventSource"], created["userIdentity"]["arn"]), ("sqs.amazonaws.com", user.arn))
    assert "errorCode" not in created and created["sourceIPAddress"].startswith("127."), created
    equal(record("SendMessage", arn)["errorCode"], "AccessDenied")
    equal(record("ListQueues", session.key)["userIdentity"]["type"], "Unknown")
    record("GetSessionToken", user.key)
    record("CreateAccessKey", user.arn)
    for secret in admin.secret, user.secret, session.secret, session.token, "confidential":
        assert secret not in content() + message


if __name__ == "__main__":
    main()
