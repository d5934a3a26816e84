"""Filter policies: who gets which messages, by attributes or by the message itself."""

import json

from sns.clients import texts, wrong
from support.cluster import check, equal, receive_exactly, rejected

BODY = "MessageBody"


@check
def filters_by_attributes(cluster):
    """each subscriber gets what its policy lets through; without any attributes only those that have no policy"""
    topic = cluster.topic("attributes")
    policies = {
        "all": None,
        "placed": {"event": ["placed"]},
        "large": {"total": [{"numeric": [">=", 100]}]},
        "not from abroad": {"country": [{"anything-but": ["DE", "FR"]}]},
        "without a gift": {"gift": [{"exists": False}]},
        "placed and large": {"event": [{"prefix": "pla"}], "total": [{"numeric": [">", 99.5, "<", 1000]}]},
        "red or green": {"colours": ["red", "green"]},
    }
    messages = {
        "placed 5": {"event": text("placed"), "total": number("5"), "country": text("CH"), "gift": text("yes")},
        "placed 100": {"event": text("placed"), "total": number("1e2"), "country": text("DE")},
        "cancelled 100": {"event": text("cancelled"), "total": number("100.0")},
        "colours": {"colours": {"DataType": "String.Array", "StringValue": '["blue","red"]'}},
        "none": {},
    }
    expected = {
        "all": list(messages),
        "placed": ["placed 5", "placed 100"],
        "large": ["placed 100", "cancelled 100"],
        "not from abroad": ["placed 5"],
        "without a gift": ["placed 100", "cancelled 100", "colours"],
        "placed and large": ["placed 100"],
        "red or green": ["colours"],
    }
    urls = subscribers(cluster, topic, policies)
    for node, (name, attributes) in enumerate(messages.items()):
        cluster.sns(node).publish(TopicArn=topic, Message=name, MessageAttributes=attributes)
    demand(cluster, topic, urls, expected, {"MessageAttributes": {
        "event": text("placed"), "total": number("500"), "country": text("CH"),
        "colours": {"DataType": "String.Array", "StringValue": '["green"]'},
    }})


@check
def filters_by_the_message(cluster):
    """with the scope MessageBody policies look into the JSON that was published; what is none has no readers"""
    topic = cluster.topic("body")
    policies = {
        "nested": {"order": {"state": ["placed"]}},
        "one of several": {"$or": [{"order": {"total": [{"numeric": [">", 100]}]}}, {"vip": [True]}]},
        "in a list": {"items": {"name": [{"suffix": "nut"}]}},
    }
    messages = [
        {"order": {"state": "placed", "total": 7}},
        {"order": {"state": "cancelled", "total": 700}},
        {"vip": True, "items": [{"name": "bolt"}, {"name": "wingnut"}]},
        "placed",
    ]
    expected = {
        "nested": [json.dumps(messages[0])],
        "one of several": [json.dumps(messages[1]), json.dumps(messages[2])],
        "in a list": [json.dumps(messages[2])],
    }
    urls = subscribers(cluster, topic, policies, BODY)
    cluster.sns(0).publish(TopicArn=topic, Message="{no JSON")
    for node, message in enumerate(messages):
        cluster.sns(node).publish(TopicArn=topic, Message=json.dumps(message))
    last = {"order": {"state": "placed", "total": 101}, "items": [{"name": "nut"}]}
    demand(cluster, topic, urls, expected, {"Message": json.dumps(last)})


@check
def a_filter_can_change(cluster):
    """from the change on, messages are judged by the new policy"""
    topic, url = cluster.topic("change"), cluster.queue("change")
    arn = cluster.subscribe(topic, url, FilterPolicy='{"event":["placed"]}')

    def publish(node, event):
        cluster.sns(node).publish(TopicArn=topic, Message=event, MessageAttributes={"event": text(event)})

    # Messages are filtered in order, after Publish has returned. The second one's arrival shows
    # that the old policy has judged the first.
    publish(0, "cancelled")
    publish(1, "placed")
    equal(texts(receive_exactly(cluster.node(0), url, 1)), ["placed"], "messages")
    policy = {"AttributeName": "FilterPolicy", "AttributeValue": '{"event":["cancelled"]}'}
    cluster.sns(2).set_subscription_attributes(SubscriptionArn=arn, **policy)
    publish(1, "placed")
    publish(2, "cancelled")
    equal(texts(receive_exactly(cluster.node(1), url, 1)), ["cancelled"], "messages")


@check
def filter_policies_are_checked(cluster):
    """a policy that cannot be meant is rejected, with the reason"""
    topic, url = cluster.topic("rejected"), cluster.queue("rejected")
    subscribe = {"TopicArn": topic, "Protocol": "sqs", "Endpoint": cluster.arn(url)}
    for node, policy in enumerate(["[]", "{", '{"a":"b"}', '{"a":[{"nearly":"b"}]}']):
        attributes = {"FilterPolicy": policy}
        message = rejected("InvalidParameter", cluster.sns(node).subscribe, Attributes=attributes, **subscribe)
        assert message.startswith("Invalid parameter: Attributes Reason: FilterPolicy: "), message
    nested = {"FilterPolicy": '{"a":{"b":["c"]}}', "FilterPolicyScope": BODY}
    arn = cluster.sns(0).subscribe(Attributes=nested, **subscribe)["SubscriptionArn"]
    change = {"AttributeName": "FilterPolicyScope", "AttributeValue": "MessageAttributes"}
    rejection = "Filter policy scope MessageAttributes does not support nested filter policy"
    wrong(cluster.sns(1).set_subscription_attributes, rejection, SubscriptionArn=arn, **change)
    change["AttributeValue"] = "Nowhere"
    rejection = "FilterPolicyScope: Invalid value [Nowhere]. Please use either MessageBody or MessageAttributes"
    wrong(cluster.sns(2).set_subscription_attributes, rejection, SubscriptionArn=arn, **change)


def subscribers(cluster, topic, policies, scope="MessageAttributes"):
    """A queue for each policy."""
    urls = {}
    for name, policy in policies.items():
        filters = {"FilterPolicy": json.dumps(policy), "FilterPolicyScope": scope} if policy else {}
        urls[name] = cluster.subscriber(topic, **filters)
    return urls


def demand(cluster, topic, urls, expected, last):
    """Each queue has the expected messages and one that all get, so that none is still on its way."""
    last = {"Message": "last"} | last
    cluster.sns(0).publish(TopicArn=topic, **last)
    for node, (name, url) in enumerate(urls.items()):
        messages = [*expected[name], last["Message"]]
        found = texts(receive_exactly(cluster.node(node), url, len(messages)))
        equal(sorted(found), sorted(messages), f"messages for {name!r}")


def text(value):
    return {"DataType": "String", "StringValue": value}


def number(value):
    return {"DataType": "Number", "StringValue": value}
