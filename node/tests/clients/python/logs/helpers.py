"""Helpers for the tests of CloudWatch Logs."""

import sys
import time
import uuid

from lambda_.functions import Function
from support.cluster import equal
from support.identities import root
from support.wait import until

ADMIN = root([url for url in sys.argv if url.startswith("http")])
SOURCE = """
    def handler(lines, context):
        for line in lines:
            print(line, flush=True)
        return context.log_stream_name, context.aws_request_id
"""


class Group:
    """A function in a new account, and its group. The first output creates an automatic group."""

    def __init__(self, is_automatic=False):
        self.owner = ADMIN.account()
        self.function, self.logs = Function(self.owner, SOURCE), self.owner.client("logs", node=-1)
        self.name = {"logGroupName": f"/aws/lambda/{self.function.name}"}
        if not is_automatic:
            self.logs.create_log_group(**self.name)

    def describe(self):
        return self.logs.describe_log_groups()["logGroups"][0]

    def write(self, *lines):
        """Returns the stream's name, once the call's last line is stored."""
        stream, request = self.function.call(lines)
        until("the report", lambda: messages(self.logs, self.name["logGroupName"], filterPattern=f'REPORT "{request}"'))
        return stream

    def filter(self, **arguments):
        return filtered(self.logs, self.name["logGroupName"], **arguments)

    def pages(self, stream, direction, **arguments):
        """The messages of each page of GetLogEvents, until the token repeats."""
        while True:
            page = self.logs.get_log_events(**self.name, logStreamName=stream, **arguments)
            if page[f"next{direction}Token"] == arguments.get("nextToken"):
                return equal(page["events"], [])
            arguments["nextToken"] = page[f"next{direction}Token"]
            yield texts(page["events"])


def texts(events):
    return [event["message"].strip() for event in events]


def printed(lines):
    return [line for line in lines if not line.startswith(("INIT_", "START ", "END ", "REPORT "))]


def now_ms():
    return int(time.time() * 1000)


def events(*lines):
    at = now_ms()
    return [{"timestamp": at, "message": line} for line in lines]


def filtered(logs, group, **arguments):
    pages = logs.get_paginator("filter_log_events").paginate(logGroupName=group, **arguments)
    return [event for page in pages for event in page["events"]]


def messages(logs, group, **arguments):
    """A group's messages. One that does not exist yet has none."""
    try:
        return texts(filtered(logs, group, **arguments))
    except logs.exceptions.ResourceNotFoundException:
        return []


def retrying(client):
    """Makes each call of a client look like an SDK's retry of its first call with the same input."""
    invocation = {"amz-sdk-invocation-id": str(uuid.uuid4())}
    client.meta.events.register("before-send", lambda request, **_: request.headers.update(invocation))
    return client
