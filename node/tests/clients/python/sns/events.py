#!/usr/bin/env python3
"""The events of a platform application, on three nodes in `enforce` mode: sns/events.py URL URL URL

The line `kill` asks the test to kill and restart the next node.
"""

import json
import re
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import BotoCoreError, ClientError

from all_services.quotas import application
from support.cluster import equal, receive, rejected
from support.identities import allow, policy, root
from support.wait import until

SERVICE = {"Principal": {"Service": "sns.amazonaws.com"}}
KINDS = ("EndpointCreated", "EndpointUpdated", "EndpointDeleted", "DeliveryFailure")


class Watched:
    """A topic with a subscribed queue."""

    def __init__(self, owner, name, **attributes):
        sns, self.sqs, self.seen = owner.client("sns"), owner.client("sqs"), {}
        self.arn = sns.create_topic(Name=name, Attributes=attributes)["TopicArn"]
        settings = {"Policy": policy(allow("sqs:SendMessage", **SERVICE)), "VisibilityTimeout": "3600"}
        self.queue = self.sqs.create_queue(QueueName=name, Attributes=settings)["QueueUrl"]
        sns.subscribe(TopicArn=self.arn, Protocol="sqs", Endpoint=self.arn.replace(":sns:", ":sqs:"))

    def events(self, *last):
        """The type and the endpoint of all events so far, once those in `last` have come."""

        def found():
            for message in receive(self.sqs, self.queue, wait=1):
                envelope = json.loads(message["Body"])
                self.seen[envelope["MessageId"]] = envelope
            bodies = [json.loads(envelope["Message"]) for envelope in self.seen.values()]
            pairs = sorted((body["EventType"], body["EndpointArn"]) for body in bodies)
            return set(last) <= set(pairs) and pairs

        return until(f"the events {last}", found)


def new_application(owner, name, topic):
    new = application() | {"Name": name}
    new["Attributes"] = new["Attributes"] | {f"Event{kind}": topic for kind in KINDS}
    return owner.client("sns").create_platform_application(**new)["PlatformApplicationArn"]


def events_have_the_format_of_aws(owner):
    topic, (a, b, c) = Watched(owner, "events"), (owner.client("sns", node) for node in range(3))
    app = new_application(owner, "shop", topic.arn)
    news = a.create_topic(Name="news")["TopicArn"]
    # Each call is made twice, and only the first one changes something.
    for sns in a, b:
        device = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="ab")["EndpointArn"]
    for sns in b, c:
        sns.set_endpoint_attributes(EndpointArn=device, Attributes={"Enabled": "false"})
    a.subscribe(TopicArn=news, Protocol="application", Endpoint=device)
    message_id = a.publish(TopicArn=news, Message="to nobody")["MessageId"]
    topic.events(("DeliveryFailure", device))
    for sns in c, a:
        sns.delete_endpoint(EndpointArn=device)
    last = a.create_platform_endpoint(PlatformApplicationArn=app, Token="cd")["EndpointArn"]
    a.delete_endpoint(EndpointArn=last)
    expected = [(kind, device) for kind in KINDS] + [("EndpointCreated", last), ("EndpointDeleted", last)]
    equal(topic.events(*expected), sorted(expected))
    for envelope in topic.seen.values():
        body = json.loads(envelope["Message"])
        kind, time = body["EventType"], body["Time"]
        assert re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z", time), time
        wanted = {"EndpointArn": body["EndpointArn"], "EventType": kind, "Resource": app, "Service": "SNS", "Time": time}
        if kind == "DeliveryFailure":
            assert body["DeliveryAttempts"] >= 1, body
            wanted |= {"DeliveryAttempts": body["DeliveryAttempts"], "MessageId": message_id}
            wanted |= {"FailureType": "EndpointDisabled", "FailureMessage": "Endpoint is disabled"}
        equal(envelope["Message"], json.dumps(wanted, sort_keys=True, separators=(",", ":")))
        equal(envelope["Subject"], f"{kind} event for app shop ({app.split('/')[1]})")
    fifo = {"EventEndpointCreated": f"{topic.arn}.fifo"}
    rejected("InvalidParameter", a.set_platform_application_attributes, PlatformApplicationArn=app, Attributes=fifo)


def an_undelivered_failure_event_causes_no_further_one(owner):
    """Otherwise, one dead device on the topic for failures would keep it busy for ever."""
    topic, sns = Watched(owner, "failures"), owner.client("sns")
    app = new_application(owner, "looping", "")
    sns.set_platform_application_attributes(PlatformApplicationArn=app, Attributes={"EventDeliveryFailure": topic.arn})
    dead = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="ab", Attributes={"Enabled": "false"})["EndpointArn"]
    letters, news = Watched(owner, "letters"), sns.create_topic(Name="news")["TopicArn"]
    redrive = json.dumps({"deadLetterTargetArn": letters.arn.replace(":sns:", ":sqs:")})
    sns.subscribe(TopicArn=topic.arn, Protocol="application", Endpoint=dead, Attributes={"RedrivePolicy": redrive})
    last = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="cd", Attributes={"Enabled": "false"})["EndpointArn"]
    sns.subscribe(TopicArn=news, Protocol="application", Endpoint=last)
    sns.publish(TopicArn=news, Message="to nobody")
    # An event is stored before its dead letter is sent. So it would come before that of the next message.
    until("the dead letter", lambda: receive(letters.sqs, letters.queue, wait=1))
    sns.publish(TopicArn=news, Message="to nobody")
    until("both events", lambda: topic.events(("DeliveryFailure", last)).count(("DeliveryFailure", last)) == 2)
    equal(topic.events(), [("DeliveryFailure", last)] * 2)


def a_topic_of_another_account_must_admit_the_application(owner, stranger):
    own, foreign, sns = Watched(owner, "own"), Watched(stranger, "foreign"), owner.client("sns")
    app = new_application(owner, "guest", foreign.arn)
    sns.set_platform_application_attributes(PlatformApplicationArn=app, Attributes={"EventEndpointDeleted": own.arn})
    denied = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="ab")["EndpointArn"]
    sns.delete_endpoint(EndpointArn=denied)
    # The first event has been tried by the time that this one arrives.
    own.events(("EndpointDeleted", denied))
    admits = policy(allow("sns:Publish", foreign.arn, Condition={"ArnEquals": {"aws:SourceArn": app}}, **SERVICE))
    sns.set_platform_application_attributes(PlatformApplicationArn=app, Attributes={"EventEndpointUpdated": own.arn})
    # Once a later event has arrived too, the first has left the outbox.
    marker = sns.create_platform_endpoint(PlatformApplicationArn=app, Token="cd")["EndpointArn"]
    sns.set_endpoint_attributes(EndpointArn=marker, Attributes={"Enabled": "false"})
    own.events(("EndpointUpdated", marker))
    stranger.client("sns").set_topic_attributes(TopicArn=foreign.arn, AttributeName="Policy", AttributeValue=admits)
    admitted = ("EndpointCreated", sns.create_platform_endpoint(PlatformApplicationArn=app, Token="ef")["EndpointArn"])
    assert ("EndpointCreated", denied) not in foreign.events(admitted)


def each_event_arrives_once_through_kills(owner):
    """The events of one application wait for their topic's key, and those of another flow."""
    kms, nodes = owner.client("kms"), [owner.client("sns", node, retries={"total_max_attempts": 1}) for node in range(3)]
    admits = policy(allow("kms:*", Principal={"AWS": owner.arn}), allow("kms:*", **SERVICE))
    key = kms.create_key(Policy=admits)["KeyMetadata"]["Arn"]
    topics = [Watched(owner, "locked", KmsMasterKeyId=key), Watched(owner, "open")]
    apps = [new_application(owner, f"app-{index}", topic.arn) for index, topic in enumerate(topics)]
    kms.disable_key(KeyId=key)
    stop = threading.Event()

    def call(operation, **arguments):
        def succeeds():
            nodes.append(nodes.pop(0))
            try:
                return getattr(nodes[0], operation)(**arguments)
            except (BotoCoreError, ClientError) as error:
                print(f"retrying: {error}", file=sys.stderr)

        return until(operation, succeeds)

    def change_endpoints():
        expected, is_last = {app: [] for app in apps}, False
        while not is_last:
            is_last = stop.wait(0.05)
            for app in apps:
                token = f"{len(expected[app]):08x}"
                device = call("create_platform_endpoint", PlatformApplicationArn=app, Token=token)["EndpointArn"]
                call("set_endpoint_attributes", EndpointArn=device, Attributes={"CustomUserData": "new"})
                call("delete_endpoint", EndpointArn=device)
                expected[app] += [(kind, device) for kind in KINDS[:3]]
        return expected.values()

    with ThreadPoolExecutor() as pool:
        changing = pool.submit(change_endpoints)
        try:
            for _ in owner.endpoints:
                input("kill\n")
        finally:
            stop.set()
    kms.enable_key(KeyId=key)
    for topic, expected in zip(topics, changing.result()):
        equal(topic.events(*expected), sorted(expected))


if __name__ == "__main__":
    admin = root(sys.argv[1:])
    events_have_the_format_of_aws(admin.account())
    an_undelivered_failure_event_causes_no_further_one(admin.account())
    a_topic_of_another_account_must_admit_the_application(admin.account(), admin.account())
    each_event_arrives_once_through_kills(admin.account())
