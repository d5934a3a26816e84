#!/usr/bin/env python3
"""The AWS CLI as a person uses it: a FIFO queue with content-based deduplication.

    sqs/command_line.py URL [URL ...]
"""

import functools
import sys

from support.aws_cli import aws as any_service

aws = functools.partial(any_service, "sqs")


def main(endpoints):
    node = lambda n: endpoints[n % len(endpoints)]  # noqa: E731
    attributes = "FifoQueue=true,ContentBasedDeduplication=true"
    created = aws(node(0), "create-queue", "--queue-name", "orders.fifo", "--attributes", attributes)
    url = created["QueueUrl"]
    found = aws(node(1), "get-queue-url", "--queue-name", "orders.fifo")["QueueUrl"]
    assert found.endswith("/orders.fifo"), found
    listed = aws(node(2), "list-queues", "--queue-name-prefix", "orders")["QueueUrls"]
    assert [u.rsplit("/", 1)[1] for u in listed] == ["orders.fifo"], listed

    send = ["send-message", "--queue-url", url, "--message-body", "one coffee", "--message-group-id", "table-4"]
    first, again = aws(node(1), *send), aws(node(2), *send)
    assert first["MessageId"] == again["MessageId"], "the same body and group is the same message"
    assert first["SequenceNumber"] == again["SequenceNumber"]

    receive = ["receive-message", "--queue-url", url, "--max-number-of-messages", "10"]
    messages = aws(node(0), *receive, "--attribute-names", "All", "--wait-time-seconds", "5")["Messages"]
    assert [m["Body"] for m in messages] == ["one coffee"], messages
    assert messages[0]["MessageId"] == first["MessageId"]
    assert messages[0]["Attributes"]["MessageGroupId"] == "table-4"
    aws(node(1), "delete-message", "--queue-url", url, "--receipt-handle", messages[0]["ReceiptHandle"])

    names = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"]
    left = aws(node(2), "get-queue-attributes", "--queue-url", url, "--attribute-names", *names)["Attributes"]
    assert left == dict.fromkeys(names, "0"), left
    aws(node(0), "delete-queue", "--queue-url", url)
    error = "AWS.SimpleQueueService.NonExistentQueue"
    aws(node(1), "get-queue-url", "--queue-name", "orders.fifo", fails_with=error)
    print("the AWS CLI is served")


if __name__ == "__main__":
    main(sys.argv[1:])
