#!/usr/bin/env python3
"""What services write to CloudWatch Logs: the groups that they create, embedded metrics, and SNS's delivery status.

    logs/sources.py URL [URL ...]

The nodes need --auth enforce, --private-endpoints, --sms-gateway http://127.0.0.1:1 and --logs-group-bytes-max 4000000.
"""

import hashlib
import json
import re
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

from lambda_.functions import Function, Runner
from logs.helpers import ADMIN, Group, events, messages, now_ms, printed, retrying, texts
from support.cluster import check, equal, main, rejected
from support.identities import REGION, allow, policy, unique
from support.wait import until

SNS = {"Service": "sns.amazonaws.com"}
POWERTOOLS = """
    from aws_lambda_powertools import Metrics

    metrics = Metrics(namespace="Shop", service="till")

    @metrics.log_metrics
    def handler(amounts, context):
        for amount in amounts:
            metrics.add_metric(name="Orders", unit="Count", value=amount)
"""


@check
def an_automatic_group_drops_old_events_until_a_client_writes(_):
    group, lines = Group(is_automatic=True), [f"{number} {'x' * 50_000}" for number in range(120)]
    for start in range(0, len(lines), 10):
        stream = group.write(*lines[start : start + 10])
    # The next command drops what the last write has displaced.
    group.logs.create_log_stream(**group.name, logStreamName="own")
    pages = [*group.pages(stream, "Backward")]
    kept = printed(sum(pages[::-1], []))
    assert 60 <= len(kept) <= 95 and kept == lines[-len(kept) :], len(kept)
    assert all(len("".join(page)) <= 1 << 20 for page in pages)
    assert printed(texts(group.filter())) == kept
    equal(group.describe()["retentionInDays"], 7)

    for start in range(0, len(lines), 20):
        group.logs.put_log_events(**group.name, logStreamName="own", logEvents=events(*lines[start : start + 20]))
    group.write()
    assert printed(texts(group.filter())) == kept + lines
    equal(group.describe()["retentionInDays"], 7)


def total(owner, name, namespace="Shop", **dimensions):
    """The sum of a metric around now."""
    named = [{"Name": key, "Value": value} for key, value in dimensions.items()]
    span = dict(StartTime=time.time() - 3600, EndTime=time.time() + 600, Period=60)
    reply = owner.client("cloudwatch").get_metric_statistics(
        Namespace=namespace, MetricName=name, Dimensions=named, Statistics=["Sum"], **span
    )
    return sum(point["Sum"] for point in reply["Datapoints"])


def embedded(names, dimensions=(), **members):
    directive = {"Namespace": "Shop", "Dimensions": dimensions, "Metrics": [{"Name": name} for name in names]}
    return json.dumps({"_aws": {"Timestamp": now_ms(), "CloudWatchMetrics": [directive]}, **members})


@check
def a_function_makes_metrics_with_powertools(_):
    owner = ADMIN.account()
    Function(owner, POWERTOOLS).call([1, 2])
    equal(until("the metric", lambda: total(owner, "Orders", service="till")), 3)


@check
def embedded_metrics_count_once_and_fail_no_write(_):
    owner, place = ADMIN.account(), dict(logGroupName="shop", logStreamName="till")
    owner.client("logs").create_log_group(logGroupName="shop")
    owner.client("logs").create_log_stream(**place)
    writer = retrying(owner.user(allow("logs:PutLogEvents")).client("logs"))
    batch = events(
        embedded(["Orders", "Absent"], [["Town"], ["Town", "Till"], []], Orders=[1, 2], Town="Ulm", Till=4),
        embedded(["Orders"], [["Absent"]], Orders=100),
        "2026-01-01T00:00:00Z\tid\tINFO\t" + embedded(["Prefixed"], Prefixed=5),
        embedded(["Histogram"], Histogram={"Values": [1, 10], "Counts": [2, 3]}),
        embedded(["Orders"], Orders=100)[:-1],
        *[embedded(["Many"], Many=1)] * 1500,
    )
    for _ in range(2):
        writer.put_log_events(**place, logEvents=batch)
    equal(len(messages(owner.client("logs"), "shop")), len(batch))
    for dimensions in [{}, {"Town": "Ulm"}, {"Town": "Ulm", "Till": "4"}]:
        equal(total(owner, "Orders", **dimensions), 3, dimensions)
    equal([total(owner, name) for name in ("Prefixed", "Histogram", "Many", "Absent")], [5, 32, 1500, 0])
    # It names a hundred million points, and all are invalid.
    writer = owner.client("logs")
    writer.put_log_events(**place, logEvents=events(embedded(["Big"] * 5000, [[]] * 20_000, Big="x" * 500_000)))
    for name in ("EMFParsingErrors", "EMFValidationErrors"):
        until(name, lambda: total(owner, name, "AWS/Logs", LogGroupName="shop"))


class Sender:
    """An account with a topic, and a role that may write delivery status logs."""

    def __init__(self):
        self.owner = ADMIN.account()
        self.sns, self.logs = self.owner.client("sns"), self.owner.client("logs")
        self.role, self.topic = self.new_role(), self.sns.create_topic(Name="news")["TopicArn"]

    def new_role(self, trusted=SNS):
        iam, name = self.owner.client("iam"), unique("role")
        trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": trusted}
        arn = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
        rights = allow(["logs:CreateLogGroup", "logs:CreateLogStream", "logs:PutLogEvents"])
        iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(rights))
        return arn

    def set(self, **attributes):
        for name, value in attributes.items():
            self.sns.set_topic_attributes(TopicArn=self.topic, AttributeName=name, AttributeValue=value)

    def subscribe_queue(self, name, admits=True):
        arn = f"arn:aws:sqs:{REGION}:{self.owner.account_id}:{name}"
        attributes = {"Policy": policy(allow("sqs:SendMessage", arn, Principal=SNS))} if admits else {}
        self.owner.client("sqs").create_queue(QueueName=name, Attributes=attributes)
        self.sns.subscribe(TopicArn=self.topic, Protocol="sqs", Endpoint=arn)
        return arn

    def publish(self, text):
        return self.sns.publish(TopicArn=self.topic, Message=text)["MessageId"]

    def lines(self, name):
        return [*map(json.loads, messages(self.logs, f"sns/{REGION}/{self.owner.account_id}/{name}"))]

    def line(self, name, message_id):
        def found():
            return [line for line in self.lines(name) if line["notification"]["messageId"] == message_id]

        return until(f"a line in {name}", found)[0]


@check
def deliveries_to_queues_are_logged(_):
    sender = Sender()
    sender.set(SQSSuccessFeedbackRoleArn=sender.role, SQSFailureFeedbackRoleArn=sender.role)
    taking, denying = sender.subscribe_queue("taking"), sender.subscribe_queue("denying", admits=False)
    message = sender.publish("hello")
    success, failure = sender.line("news", message), sender.line("news/Failure", message)
    assert re.fullmatch(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3}", success["notification"].pop("timestamp"))
    digest = hashlib.md5(b"hello").hexdigest()
    equal(success["notification"], {"messageMD5Sum": digest, "messageId": message, "topicArn": sender.topic})
    for line, expected in [(success, ["SUCCESS", taking, 200]), (failure, ["FAILURE", denying, 400])]:
        delivery = line["delivery"]
        equal([*delivery], ["deliveryId", "destination", "providerResponse", "dwellTimeMs", "attempts", "statusCode"])
        equal([line["status"], delivery["destination"], delivery["statusCode"]], expected)
    equal(json.loads(failure["delivery"]["providerResponse"])["ErrorCode"], "AWS.SimpleQueueService.NonExistentQueue")

    sender.set(SQSSuccessFeedbackSampleRate="0")
    unsampled = sender.publish("unsampled")
    sender.line("news/Failure", unsampled)
    sender.set(SQSSuccessFeedbackSampleRate="100", SQSFailureFeedbackRoleArn=sender.new_role({"Service": "other.amazonaws.com"}))
    untrusted = sender.publish("untrusted")
    sender.line("news", untrusted)
    sender.set(SQSFailureFeedbackRoleArn=sender.role)
    last = sender.publish("last")
    for name, absent in [("news", unsampled), ("news/Failure", untrusted)]:
        sender.line(name, last)
        assert absent not in str(sender.lines(name)), name


@check
def a_delivery_to_a_function_is_logged_with_its_request(_):
    sender = Sender()
    function = Function(sender.owner, "def handler(event, context): pass")
    grant = dict(StatementId="sns", Action="lambda:InvokeFunction", Principal=SNS["Service"])
    function.api.add_permission(FunctionName=function.name, **grant)
    sender.set(LambdaSuccessFeedbackRoleArn=sender.role)
    sender.sns.subscribe(TopicArn=sender.topic, Protocol="lambda", Endpoint=function.arn)
    delivery = sender.line("news", sender.publish("hello"))["delivery"]
    equal([*delivery], ["deliveryId", "destination", "providerResponse", "dwellTimeMs", "statusCode"])
    equal((delivery["destination"], delivery["statusCode"]), (function.arn, 202))
    request = json.loads(delivery["providerResponse"])["lambdaRequestId"]
    until("the invocation", lambda: request in str(messages(sender.logs, f"/aws/lambda/{function.name}")))


@check
def each_attempt_at_a_url_is_logged(_):
    sender, tokens, statuses = Sender(), [], [503]

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            token = json.loads(self.rfile.read(int(self.headers["content-length"]))).get("Token")
            tokens.append(token)
            self.send_response(statuses.pop() if statuses and not token else 200)
            self.end_headers()

        def log_message(self, *_):
            pass

    server = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    url = f"http://127.0.0.1:{server.server_port}/hook"
    retries = {"healthyRetryPolicy": {"numRetries": 30, "minDelayTarget": 1, "maxDelayTarget": 1}}
    sender.set(HTTPSuccessFeedbackRoleArn=sender.role, HTTPFailureFeedbackRoleArn=sender.role)
    sender.sns.subscribe(TopicArn=sender.topic, Protocol="http", Endpoint=url, Attributes={"DeliveryPolicy": json.dumps(retries)})
    sender.sns.confirm_subscription(TopicArn=sender.topic, Token=until("the token", lambda: tokens)[0])
    message = sender.publish("hello")
    for name, expected in [("news/Failure", [url, "Service Unavailable", 503]), ("news", [url, "OK", 200])]:
        line = sender.line(name, message)
        equal(line["notification"]["topicArn"], sender.topic)
        equal([line["delivery"][member] for member in ("destination", "providerResponse", "statusCode")], expected)


@check
def text_messages_are_logged(_):
    sender = Sender()
    sender.sns.set_sms_attributes(attributes={"DeliveryStatusIAMRole": sender.role})
    message = sender.sns.publish(PhoneNumber="+12065550100", Message="hello")["MessageId"]
    # Nothing listens at the gateway's address.
    equal(sender.line("DirectPublishToPhoneNumber/Failure", message)["delivery"]["destination"], "+12065550100")


@check
def a_role_for_delivery_status_must_be_passed(_):
    sender, credentials = Sender(), {"PlatformCredential": "key", "PlatformPrincipal": "client"}
    application = dict(Name="app", Platform="ADM")
    arn = sender.sns.create_platform_application(**application, Attributes=credentials)["PlatformApplicationArn"]
    role = {"FailureFeedbackRoleArn": sender.role}
    calls = {
        "create_topic": dict(Name="other", Attributes={"SQSFailureFeedbackRoleArn": sender.role}),
        "set_topic_attributes": dict(TopicArn=sender.topic, AttributeName="HTTPSuccessFeedbackRoleArn", AttributeValue=sender.role),
        "create_platform_application": dict(application, Name="other", Attributes=credentials | role),
        "set_platform_application_attributes": dict(PlatformApplicationArn=arn, Attributes=role),
        "set_sms_attributes": dict(attributes={"DeliveryStatusIAMRole": sender.role}),
    }
    without = sender.owner.user(allow("sns:*")).client("sns")
    passing = sender.owner.user(allow("sns:*"), allow("iam:PassRole", sender.role)).client("sns")
    for name, members in calls.items():
        assert "iam:PassRole" in rejected("AuthorizationError", getattr(without, name), status=403, **members), name
        getattr(passing, name)(**members)
    without.set_topic_attributes(**calls["set_topic_attributes"] | {"AttributeValue": ""})


if __name__ == "__main__":
    with Runner(ADMIN):
        main()
