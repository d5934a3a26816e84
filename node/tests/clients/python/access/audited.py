"""`--auth audit` serves what `enforce` would deny, and records it."""

from access.audit_log import record
from support.cluster import check, equal, main, one
from support.identities import Caller, root, unique


@check
def denied_callers_are_served_and_recorded(cluster):
    admin, url = root(cluster.endpoints), cluster.queue("audited")
    for caller, error in [
        (admin.user(), "AccessDenied"),
        (Caller(cluster.endpoints, unique("key"), "secret"), "InvalidClientTokenId"),
        (Caller(cluster.endpoints, admin.user().key, "wrong"), "SignatureDoesNotMatch"),
    ]:
        sent = caller.client("sqs").send_message(QueueUrl=url, MessageBody=error)
        equal(one(cluster.node(1), url, VisibilityTimeout=600)["Body"], error)
        found = record("SendMessage", sent["ResponseMetadata"]["RequestId"])
        equal((found["errorCode"], found["additionalEventData"]), (error, {"enforced": False}))
        equal(found["userIdentity"]["accessKeyId"], caller.key)


@check
def a_delivery_without_a_queue_policy_arrives_and_is_recorded(cluster):
    sns, url = root(cluster.endpoints).client("sns"), cluster.queue("audited")
    queue = f"arn:aws:sqs:us-east-1:000000000000:{url.split('/')[-1]}"
    topic = sns.create_topic(Name=unique("topic"))["TopicArn"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=queue, Attributes={"RawMessageDelivery": "true"})
    sns.publish(TopicArn=topic, Message="hello")
    equal(one(cluster.node(0), url)["Body"], "hello")
    equal(record("SendMessage", queue)["userIdentity"]["invokedBy"], "sns.amazonaws.com")


if __name__ == "__main__":
    main()
