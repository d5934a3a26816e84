"""Functions that subscribe to topics."""

import json

from sns.clients import verify
from support.admin import Admin
from support.cluster import check, equal, one


@check
def a_function_gets_an_event(cluster):
    """as Lambda hands it over, without waiting for what the function returns"""
    topic, arn = cluster.topic("calls", SignatureVersion="2"), function("orders")
    subscribed = cluster.sns(0).subscribe(TopicArn=topic, Protocol="lambda", Endpoint=arn)
    attributes = {"k": {"DataType": "String", "StringValue": "v"}}
    sent = cluster.sns(1).publish(TopicArn=topic, Message="called", MessageAttributes=attributes)
    path = "/2015-03-31/functions/orders/invocations"
    call = cluster.http.notes.take(lambda request: request.path == path, "the call")
    equal(call.headers["x-amz-invocation-type"], "Event", "type of the invocation")
    (record,) = json.loads(call.body)["Records"]
    equal(record["EventSubscriptionArn"], subscribed["SubscriptionArn"], "subscription")
    event = record["Sns"]
    found = [event[name] for name in ("Type", "MessageId", "TopicArn", "Subject", "Message", "MessageAttributes")]
    expected = ["Notification", sent["MessageId"], topic, None, "called", {"k": {"Type": "String", "Value": "v"}}]
    equal(found, expected, "event")
    equal(event["SignatureVersion"], "1", "the version, whatever the topic says")
    verify({name: value for name, value in event.items() if value} | {"SigningCertURL": event["SigningCertUrl"]})


@check
def what_a_function_rejects_is_a_dead_letter(cluster):
    """at once, because Lambda does not know the function; the event is in the queue"""
    topic, dead = cluster.topic("rejected-calls"), cluster.queue("dead-calls")
    cluster.http.answers["/2015-03-31/functions/unknown/invocations"] = lambda _: (404, {})
    policy = {"RedrivePolicy": json.dumps({"deadLetterTargetArn": cluster.arn(dead)})}
    endpoint = {"Protocol": "lambda", "Endpoint": function("unknown"), "Attributes": policy}
    cluster.sns(2).subscribe(TopicArn=topic, **endpoint)
    cluster.sns(0).publish(TopicArn=topic, Message="to nobody")
    letter = json.loads(one(cluster.node(1), dead, wait=20)["Body"])
    equal(letter["Records"][0]["Sns"]["Message"], "to nobody", "dead letter")
    origin = Admin(cluster.node(0)).call("PeekMessages", Arn=cluster.arn(dead))["Messages"][0]["DeadLetter"]
    equal((origin["SourceArn"].rpartition(":")[0], origin["Cause"]), (topic, "rejected by the endpoint"), "origin")


def function(name):
    return f"arn:aws:lambda:us-east-1:000000000000:function:{name}"
