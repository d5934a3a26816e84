"""Subscriptions of queues: subscribe, list, change, end."""

import json
import urllib.request

from sns.clients import pages, texts, wrong
from support.cluster import check, client, equal, one, receive_exactly, rejected

# Who has a topic there can list no others: the pages are this check's own.
LONELY = "302030203020"


@check
def a_queue_is_subscribed_once(cluster):
    """the same queue with the same or fewer attributes is the same subscription; others are rejected"""
    topic, url = cluster.topic("once"), cluster.queue("once")
    arn = cluster.subscribe(topic, url, RawMessageDelivery="true")
    assert arn.startswith(topic + ":"), arn
    again = {"TopicArn": topic, "Protocol": "sqs", "Endpoint": cluster.arn(url)}
    same = again | {"Attributes": {"RawMessageDelivery": "true"}, "ReturnSubscriptionArn": True}
    for node, arguments in enumerate([again, same]):
        equal(cluster.sns(node).subscribe(**arguments)["SubscriptionArn"], arn, "subscription")
    rejection = "Attributes Reason: Subscription already exists with different attributes"
    for attributes in [{"RawMessageDelivery": "false"}, {"FilterPolicy": '{"a":["b"]}'}]:
        wrong(cluster.sns(2).subscribe, rejection, **again, Attributes=attributes)
    cluster.sns(0).publish(TopicArn=topic, Message="to one")
    equal(one(cluster.node(1), url)["Body"], "to one", "the only message")


@check
def defaults_are_no_other_attributes(cluster):
    """who subscribes again may say what is so anyway"""
    topic, url = cluster.topic("defaults"), cluster.queue("defaults")
    arn = cluster.subscribe(topic, url)
    for attributes in [{"RawMessageDelivery": "false"}, {"FilterPolicyScope": "MessageAttributes"}]:
        equal(cluster.subscribe(topic, url, **attributes), arn, "subscription")
    shown = cluster.sns(2).get_subscription_attributes(SubscriptionArn=arn)["Attributes"]
    equal(shown["RawMessageDelivery"], "false", "whether messages come as they are")


@check
def attributes_of_subscriptions(cluster):
    """a queue needs no confirmation, which Terraform waits for; what one node sets, the next one shows"""
    topic, url = cluster.topic("settings"), cluster.queue("settings")
    arn = cluster.subscribe(topic, url)

    def shown(node):
        return cluster.sns(node).get_subscription_attributes(SubscriptionArn=arn)["Attributes"]

    expected = {
        "SubscriptionArn": arn, "TopicArn": topic, "Owner": "000000000000", "Protocol": "sqs",
        "Endpoint": cluster.arn(url), "PendingConfirmation": "false", "RawMessageDelivery": "false",
        "ConfirmationWasAuthenticated": "true", "SubscriptionPrincipal": "arn:aws:iam::000000000000:root",
    }
    equal(shown(0), expected, "attributes")
    redrive = json.dumps({"deadLetterTargetArn": cluster.arn(cluster.queue("dead"))})
    changes = {"RawMessageDelivery": "true", "FilterPolicy": '{"a":["b"]}', "RedrivePolicy": redrive}
    for node, (name, value) in enumerate(changes.items()):
        set_attribute(cluster.sns(node), arn, name, value)
    equal(shown(1), expected | changes | {"FilterPolicyScope": "MessageAttributes"}, "attributes")
    set_attribute(cluster.sns(2), arn, "FilterPolicy", "")
    del changes["FilterPolicy"]
    equal(shown(0), expected | changes, "attributes without a filter")
    redrive = {"SubscriptionArn": arn, "AttributeName": "RedrivePolicy"}
    change = cluster.sns(1).set_subscription_attributes
    wrong(change, "RedrivePolicy: missing required value", **redrive, AttributeValue="")
    change(**redrive)
    del changes["RedrivePolicy"]
    equal(shown(2), expected | changes, "attributes without a dead-letter queue")


@check
def a_delivery_policy_is_shown_without_defaults(cluster):
    """Terraform compares what it reads with what it set"""
    given = {"minDelayTarget": 5, "maxDelayTarget": 20, "numRetries": 5}
    defaults = {"numMaxDelayRetries": 0, "numNoDelayRetries": 0, "numMinDelayRetries": 0, "backoffFunction": "linear"}
    arn = cluster.sns(0).subscribe(
        TopicArn=cluster.topic("retries"), Protocol="http", Endpoint="http://127.0.0.1:9/", ReturnSubscriptionArn=True,
        Attributes={"DeliveryPolicy": json.dumps({"healthyRetryPolicy": given})},
    )["SubscriptionArn"]
    shown = cluster.sns(1).get_subscription_attributes(SubscriptionArn=arn)["Attributes"]
    for name, rest in [("DeliveryPolicy", dict.fromkeys(defaults)), ("EffectiveDeliveryPolicy", defaults)]:
        equal(json.loads(shown[name])["healthyRetryPolicy"], given | rest, name)


@check
def lists_hide_passwords(cluster):
    """only GetSubscriptionAttributes shows the whole URL"""
    topic, url = cluster.topic("password"), "http://user:secret@127.0.0.1:9/in"
    reply = cluster.sns(0).subscribe(TopicArn=topic, Protocol="http", Endpoint=url, ReturnSubscriptionArn=True)
    listed = cluster.sns(1).list_subscriptions_by_topic(TopicArn=topic)["Subscriptions"]
    equal([one["Endpoint"] for one in listed], ["http://user:****@127.0.0.1:9/in"], "endpoints")
    shown = cluster.sns(2).get_subscription_attributes(SubscriptionArn=reply["SubscriptionArn"])["Attributes"]
    equal(shown["Endpoint"], url, "endpoint")


@check
def who_unsubscribes_gets_nothing_more(cluster):
    """the other subscribers go on; ending twice is no error; the same queue gets a new subscription"""
    topic = cluster.topic("end")
    stays, leaves = cluster.subscriber(topic), cluster.queue("leaves")
    arn = cluster.subscribe(topic, leaves)
    publish(cluster.sns(0), topic, "first")
    equal(texts([one(cluster.node(1), leaves)]), ["first"], "messages")
    for node in range(2):
        cluster.sns(node).unsubscribe(SubscriptionArn=arn)
    get = cluster.sns(2).get_subscription_attributes
    message = rejected("NotFound", get, status=404, SubscriptionArn=arn)
    equal(message, "Subscription does not exist", "message")
    publish(cluster.sns(1), topic, "second")
    again = cluster.subscribe(topic, leaves)
    assert again != arn, "a subscription that had ended"
    publish(cluster.sns(2), topic, "third")
    equal(texts([one(cluster.node(0), leaves)]), ["third"], "messages")
    counts = cluster.sns(0).get_topic_attributes(TopicArn=topic)["Attributes"]
    equal(counts["SubscriptionsConfirmed"], "2", "subscriptions")
    everything = texts(receive_exactly(cluster.node(2), stays, 3))
    equal(sorted(everything), ["first", "second", "third"], "messages of who stayed")


@check
def the_link_in_a_message_unsubscribes(cluster):
    """whoever follows it needs no credentials"""
    topic, url = cluster.topic("link"), cluster.queue("link")
    arn = cluster.subscribe(topic, url)
    publish(cluster.sns(0), topic, "m")
    link = json.loads(one(cluster.node(1), url)["Body"])["UnsubscribeURL"]
    with urllib.request.urlopen(link, timeout=30) as reply:
        assert b"<UnsubscribeResponse" in reply.read(), "another answer"
    get = cluster.sns(2).get_subscription_attributes
    rejected("NotFound", get, status=404, SubscriptionArn=arn)


@check
def subscriptions_are_listed_in_pages(cluster):
    """100 a page, over topics or of one; tokens of one topic are not good for another"""
    sns = [client(endpoint, LONELY, service="sns") for endpoint in cluster.endpoints]
    topics = [sns[0].create_topic(Name=cluster.name("page"))["TopicArn"] for _ in range(3)]
    queue = f"arn:aws:sqs:us-east-1:{LONELY}:never-"
    try:
        expected = {}
        for topic, count in zip(topics, [101, 0, 60]):
            expected[topic] = {
                sns[n % len(sns)].subscribe(TopicArn=topic, Protocol="sqs", Endpoint=f"{queue}{n}")["SubscriptionArn"]
                for n in range(count)
            }
        found = pages(sns[-1].list_subscriptions, "Subscriptions")
        equal([len(page) for page in found], [100, 61], "subscriptions on the pages")
        arns = [one["SubscriptionArn"] for page in found for one in page]
        equal(sorted(arns), sorted(set().union(*expected.values())), "subscriptions")
        for topic, own in expected.items():
            found = pages(sns[0].list_subscriptions_by_topic, "Subscriptions", TopicArn=topic)
            equal({one["SubscriptionArn"] for page in found for one in page}, own, "subscriptions of a topic")
        token = sns[0].list_subscriptions_by_topic(TopicArn=topics[0])["NextToken"]
        wrong(sns[0].list_subscriptions_by_topic, "NextToken", TopicArn=topics[2], NextToken=token)
    finally:
        for topic in topics:
            sns[0].delete_topic(TopicArn=topic)


def set_attribute(sns, arn, name, value):
    sns.set_subscription_attributes(SubscriptionArn=arn, AttributeName=name, AttributeValue=value)


def publish(sns, topic, text):
    sns.publish(TopicArn=topic, Message=text)
