#!/usr/bin/env python3
"""boto 2, which old applications still run: the query protocol, with signature versions 2 and 4.

    boto2.py URL [URL ...]

Each check runs with both signatures, and its calls go to different nodes.
"""

import importlib.abc
import importlib.util
import json
import sys
import types
from urllib.parse import urlsplit

from support import cluster as nodes


class OldFinders(importlib.abc.MetaPathFinder):
    """Asks import hooks without `find_spec`, as Python did before 3.12. boto's six has one."""

    def find_spec(self, name, path=None, target=None):
        for finder in sys.meta_path:
            if not hasattr(finder, "find_spec") and (loader := finder.find_module(name, path)):
                return importlib.util.spec_from_loader(name, loader)
        return None


if sys.version_info >= (3, 12):
    sys.meta_path.append(OldFinders())
    # boto only uses it to load plug-ins.
    sys.modules["imp"] = types.ModuleType("imp")

from boto.exception import SQSError  # noqa: E402
from boto.sqs.connection import SQSConnection  # noqa: E402
from boto.sqs.message import RawMessage  # noqa: E402
from boto.sqs.regioninfo import SQSRegionInfo  # noqa: E402


class Version4(SQSConnection):
    """What boto 2.49 does by itself."""


class Version2(SQSConnection):
    """What earlier ones did."""

    def _required_auth_capability(self):
        return ["sign-v2"]


def connection(kind, endpoint):
    address = urlsplit(endpoint)
    region = SQSRegionInfo(name="us-east-1", endpoint=address.hostname)
    return kind("test", "test", is_secure=False, port=address.port, region=region)


class Boto(nodes.Cluster):
    """A cluster whose queues are boto's own objects."""

    def signatures(self):
        """For each signature version: a connection to one node, and one to another."""
        for kind in (Version2, Version4):
            yield connection(kind, self.endpoints[0]), connection(kind, self.endpoints[-1])

    def queue(self, sqs, stem, visibility_timeout=None):
        queue = sqs.create_queue(self.name(stem), visibility_timeout)
        self.remember(queue.url)
        return queue


def one(queue, **arguments):
    """The next message, which must come within one long poll."""
    messages = queue.get_messages(wait_time_seconds=5, **arguments)
    nodes.equal(len(messages), 1, f"messages in {queue.name}")
    return messages[0]


def all_of(queue, count):
    """So many messages, none of which is received twice."""
    messages = []
    while len(messages) < count:
        some = queue.get_messages(num_messages=10, wait_time_seconds=5)
        assert some, f"{len(messages)} of {count} messages came"
        messages += some
    nodes.equal(len({message.id for message in messages}), count, "messages")
    return messages


def rejected(status, code, call, *arguments):
    try:
        reply = call(*arguments)
    except SQSError as error:
        nodes.equal((error.status, error.error_code), (status, code), "rejection")
    else:
        raise AssertionError(f"accepted, where {code} was due: {reply}")


@nodes.check
def messages(cluster):
    """bodies arrive in base64 and raw, with attributes, and a deleted message stays deleted"""
    for sqs, other in cluster.signatures():
        queue = cluster.queue(sqs, "boto-messages", visibility_timeout=1)
        there = other.get_queue(queue.name)
        text = "Grüße & <世界>\r\n🦀 +%20"
        sent = queue.write(queue.new_message(text))
        got = one(there, attributes=["All"])
        nodes.equal((got.id, got.get_body()), (sent.id, text), "message")
        nodes.equal(got.attributes["ApproximateReceiveCount"], "1", "receives")
        assert got.delete()

        for each in (queue, there):
            each.set_message_class(RawMessage)
        raw = queue.new_message(text)
        given = {
            "colour": {"data_type": "String", "string_value": "blue & green"},
            "size": {"data_type": "Number", "string_value": "12.5"},
        }
        raw.message_attributes = given
        queue.write(raw)
        got = one(there, message_attributes=["All"])
        nodes.equal(got.get_body(), text, "raw body")
        nodes.equal(got.message_attributes, given, "message attributes")
        assert got.delete()
        nodes.equal(there.read(wait_time_seconds=2), None, "what is left after the timeout")


@nodes.check
def batches(cluster):
    """each entry of a batch has its own result"""
    for sqs, other in cluster.signatures():
        queue = cluster.queue(sqs, "boto-batches")
        there = other.get_queue(queue.name)
        entries = [(f"id-{i}", f"body {i}", 0) for i in range(9)] + [("late", "late", 901)]
        sent = queue.write_batch(entries)
        nodes.equal(
            sorted(result["id"] for result in sent.results), [f"id-{i}" for i in range(9)], "sent"
        )
        [failed] = sent.errors
        nodes.equal((failed["id"], failed["sender_fault"]), ("late", "true"), "rejected entry")

        # boto reads only the errors of this batch, so that its effect tells the rest.
        given_back = queue.change_message_visibility_batch(
            [(message, 0) for message in all_of(there, 9)]
        )
        nodes.equal(given_back.errors, [], "rejected timeouts")
        got = all_of(there, 9)
        nodes.equal(sorted(m.get_body() for m in got), [f"body {i}" for i in range(9)], "bodies")
        deleted = queue.delete_message_batch(got)
        nodes.equal((len(deleted.results), deleted.errors), (9, []), "deleted")
        nodes.equal(there.count(), 0, "messages left")


@nodes.check
def visibility(cluster):
    """a message that is given back comes at once, under another handle"""
    for sqs, other in cluster.signatures():
        queue = cluster.queue(sqs, "boto-visibility", visibility_timeout=120)
        nodes.equal(queue.get_timeout(), 120, "timeout")
        queue.write(queue.new_message("again"))
        first = one(queue)
        first.change_visibility(0)
        second = one(other.get_queue(queue.name), attributes="ApproximateReceiveCount")
        nodes.equal(
            (second.id, second.attributes["ApproximateReceiveCount"]),
            (first.id, "2"),
            "second receive",
        )
        assert second.receipt_handle != first.receipt_handle


@nodes.check
def queues(cluster):
    """queues are found, changed, bound to their dead-letter queue and deleted"""
    for sqs, other in cluster.signatures():
        queue, dead = cluster.queue(sqs, "boto-queues"), cluster.queue(sqs, "boto-dead")
        nodes.equal(
            [q.name for q in other.get_all_queues(queue.name)],
            [queue.name],
            "queues with this prefix",
        )
        policy = {
            "deadLetterTargetArn": dead.get_attributes("QueueArn")["QueueArn"],
            "maxReceiveCount": 3,
        }
        assert other.set_queue_attribute(queue, "RedrivePolicy", json.dumps(policy))
        found = queue.get_attributes()
        nodes.equal(json.loads(found["RedrivePolicy"]), policy, "redrive policy")
        nodes.equal(
            [q.url for q in sqs.get_dead_letter_source_queues(dead)], [queue.url], "source queues"
        )

        assert other.delete_queue(queue)
        nodes.equal(sqs.get_queue(queue.name), None, "deleted queue")
        rejected(400, "AWS.SimpleQueueService.NonExistentQueue", queue.read)
        rejected(400, "InvalidParameterValue", sqs.create_queue, "no spaces allowed")


if __name__ == "__main__":
    nodes.main(Boto)
