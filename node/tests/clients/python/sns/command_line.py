#!/usr/bin/env python3
"""The AWS CLI as a person uses it: a topic that sends some of its messages to a queue.

    sns/command_line.py URL [URL ...]
"""

import functools
import json
import sys

from support.aws_cli import aws

sns, sqs = functools.partial(aws, "sns"), functools.partial(aws, "sqs")


def main(endpoints):
    node = lambda n: endpoints[n % len(endpoints)]  # noqa: E731
    create = ["create-topic", "--name", "orders", "--attributes", "DisplayName=Orders", "--tags", "Key=team,Value=shop"]
    topic = sns(node(0), *create)["TopicArn"]
    assert sns(node(1), *create)["TopicArn"] == topic, "the same topic"
    assert {"TopicArn": topic} in sns(node(2), "list-topics")["Topics"]

    url = sqs(node(0), "create-queue", "--queue-name", "large-orders")["QueueUrl"]
    get = ["get-queue-attributes", "--queue-url", url, "--attribute-names", "QueueArn"]
    queue = sqs(node(1), *get)["Attributes"]["QueueArn"]
    # What people give as shorthand for attributes, they give as JSON if it has a policy in it.
    attributes = json.dumps({"FilterPolicy": json.dumps({"total": [{"numeric": [">=", 100]}]})})
    subscribe = ["subscribe", "--topic-arn", topic, "--protocol", "sqs", "--notification-endpoint", queue]
    subscription = sns(node(2), *subscribe, "--attributes", attributes)["SubscriptionArn"]
    raw = ["--attribute-name", "RawMessageDelivery", "--attribute-value", "true"]
    sns(node(0), "set-subscription-attributes", "--subscription-arn", subscription, *raw)
    get = ["get-subscription-attributes", "--subscription-arn", subscription]
    shown = sns(node(1), *get)["Attributes"]
    assert (shown["PendingConfirmation"], shown["RawMessageDelivery"]) == ("false", "true"), shown
    listed = sns(node(2), "list-subscriptions-by-topic", "--topic-arn", topic)["Subscriptions"]
    assert [one["SubscriptionArn"] for one in listed] == [subscription], listed

    for n, total in enumerate([5, 500]):
        attributes = json.dumps({"total": {"DataType": "Number", "StringValue": str(total)}})
        publish = ["publish", "--topic-arn", topic, "--message", f"{total} coffees"]
        assert "MessageId" in sns(node(n), *publish, "--message-attributes", attributes)
    receive = ["receive-message", "--queue-url", url, "--max-number-of-messages", "10", "--wait-time-seconds", "5"]
    messages = sqs(node(0), *receive, "--message-attribute-names", "All")["Messages"]
    assert [message["Body"] for message in messages] == ["500 coffees"], messages
    assert messages[0]["MessageAttributes"]["total"]["StringValue"] == "500", messages

    sns(node(1), "unsubscribe", "--subscription-arn", subscription)
    sns(node(2), *get, fails_with="(NotFound)")
    sns(node(0), "delete-topic", "--topic-arn", topic)
    sns(node(1), "get-topic-attributes", "--topic-arn", topic, fails_with="Topic does not exist")
    sqs(node(2), "delete-queue", "--queue-url", url)
    print("the AWS CLI is served")


if __name__ == "__main__":
    main(sys.argv[1:])
