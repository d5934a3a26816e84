#!/usr/bin/env python3
"""The origin of dead letters, RedriveMessages, DeleteMessages and ReleaseMessages.

The arguments are the URLs of three nodes that enforce access. The last check prints "find QUEUE" and "kill leader",
and waits for a line after each.
"""

import itertools
import json
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import BotoCoreError

from lambda_.functions import Function
from support.admin import Admin
from support.cluster import equal, none, one, receive, receive_exactly, rejected
from support.identities import REGION, allow, policy, root, unique
from support.wait import until

owner = root(sys.argv[1:])
sqs, sns, kms = (owner.client(service) for service in ("sqs", "sns", "kms"))
admins = [Admin(owner.client("sqs", node)) for node in range(3)]
nodes = itertools.cycle(admins)
FIFO = dict(FifoQueue="true", ContentBasedDeduplication="true")
SPREAD = dict(FIFO, DeduplicationScope="messageGroup", FifoThroughputLimit="perMessageGroupId")
COLOUR = {"colour": {"DataType": "String", "StringValue": "red"}}


def call(operation, invocation=None, **members):
    """Retries on one node after another under one invocation id, as an SDK behind a load balancer does."""
    headers = {"amz-sdk-invocation-id": str(invocation or uuid.uuid4())}

    def attempt():
        try:
            status, _, body = next(nodes).raw(operation, members, headers)
        except BotoCoreError:
            return None
        assert status in (200, 503) or b"Throttling" in body, body
        return status == 200 and json.loads(body)

    return until(operation, attempt)


class Queue:
    def __init__(self, dead=None, **attributes):
        if dead:
            attributes["RedrivePolicy"] = json.dumps({"deadLetterTargetArn": dead.arn, "maxReceiveCount": 2})
        self.name = unique("queue") + (".fifo" if "FifoQueue" in attributes else "")
        self.url = sqs.create_queue(QueueName=self.name, Attributes=attributes)["QueueUrl"]
        self.arn, self.dead = f"arn:aws:sqs:{REGION}:000000000000:{self.name}", dead

    def send(self, bodies, **members):
        for first in range(0, len(bodies), 10):
            entries = [dict(Id=body, MessageBody=body, **members) for body in bodies[first : first + 10]]
            assert not sqs.send_message_batch(QueueUrl=self.url, Entries=entries).get("Failed")
        return self

    def peek(self):
        """All messages, sorted by body."""
        pages = [call("PeekMessages", Arn=self.arn, Limit=1000)]
        while not pages[-1]["AtEnd"]:
            pages.append(call("PeekMessages", Arn=self.arn, Limit=1000, NextToken=pages[-1]["NextToken"]))
        return sorted((message for page in pages for message in page["Messages"]), key=lambda m: m["Body"])

    def fail(self, total):
        """Receives until the dead-letter queue has `total` messages, and returns them."""
        take = lambda: receive(sqs, self.url, wait=0, VisibilityTimeout=0)
        until("dead letters", lambda: not take() and len(self.dead.peek()) == total and not self.peek())
        return self.dead.peek()

    def selection(self, messages, body=None, **members):
        edit = {} if body is None else {"Body": body}
        return dict(Arn=self.arn, Messages=[{"Handle": m["Handle"], **edit} for m in messages], **members)

    def act(self, verb, messages, outcome, reason="", **members):
        """Expects the same outcome for all messages. Returns their receipts, once none is in transit."""
        members = self.selection(messages, **{"invocation": uuid.uuid4(), **members})
        settled = lambda reply: "in transit" not in str(reply) and reply["Receipts"]
        receipts = until("arrivals", lambda: settled(call(f"{verb}Messages", **members)))
        equal(each("Handle", receipts), each("Handle", messages))
        assert all(r["Outcome"] == outcome and reason in r.get("Reason", "") for r in receipts), receipts
        return receipts


def each(member, items):
    return [item[member] for item in items]


def has_origin(letter, source, count, cause, **more):
    origin = dict(letter["DeadLetter"])
    assert abs(origin.pop("Time") / 1000 - time.time()) < 3600, letter
    equal(origin, {"SourceArn": source, "ReceiveCount": count, "Cause": cause, **more})


def dead_letters_return_to_their_sources():
    dead = Queue()
    first, second = Queue(dead).send("ab", MessageAttributes=COLOUR), Queue(dead).send("c")
    first.fail(2)
    a, b, c = second.fail(3)
    has_origin(a, first.arn, 2, "too many receives")
    dry = admins[0].raw("RedriveMessages", dead.selection([c], DryRun=True))[2].decode()
    equal(dry, '{"Receipts":[{"Handle":"%s","Outcome":"moved","DestinationArn":"%s"}]}' % (c["Handle"], second.arn))
    equal(dead.peek(), [a, b, c])
    invocation = uuid.uuid4()
    receipts = dead.act("Redrive", [c, a], "moved", invocation=invocation)
    equal(each("DestinationArn", receipts), [second.arn, first.arn])
    equal(each("MessageId", receipts), each("Id", second.peek() + first.peek()))
    equal(dead.act("Redrive", [c, a], "moved", invocation=invocation), receipts)
    equal(dead.peek(), [b])
    assert "DeadLetter" not in first.peek()[0]
    back = one(sqs, first.url, VisibilityTimeout=0, MessageAttributeNames=["All"])
    equal((back["MessageAttributes"], back["Attributes"]["ApproximateReceiveCount"]), (COLOUR, "1"))
    assert int(back["Attributes"]["SentTimestamp"]) > a["Time"]
    again, _ = first.fail(2)
    assert a["Id"] != again["Id"] == receipts[1]["MessageId"]
    dead.act("Redrive", [c, a], "gone")
    second.act("Delete", [b], "gone", "another queue")
    dead.act("Delete", [{"Handle": b["Handle"][:-1]}], "gone", "another queue")
    sqs.delete_queue(QueueUrl=first.url)
    dead.act("Redrive", [b], "rejected", "does not exist")
    dead.act("Redrive", [b], "rejected", "already in", DestinationArn=dead.arn)
    dead.act("Redrive", [b], "rejected", "FIFO", DestinationArn=Queue(**FIFO).arn)
    second.act("Redrive", second.peek(), "rejected", "no known source")
    equal(dead.peek(), [again, b])


def fifo_order_is_kept_within_the_deduplication_interval():
    dead = Queue(**SPREAD)
    source = Queue(dead, **SPREAD).send("abc", MessageGroupId="g").send("xyz", MessageGroupId="k")
    dead.act("Redrive", source.fail(6)[::-1], "moved")
    assert "".join(each("Body", receive_exactly(sqs, source.url, 6))) in ("abcxyz", "xyzabc")


def a_held_group_goes_on():
    queue, to = Queue(**FIFO, VisibilityTimeout="3600").send("abcd", MessageGroupId="g"), Queue(**FIFO).arn
    receive_exactly(sqs, queue.url, 3, most=3)
    a, b, c, d = queue.peek()
    queue.act("Redrive", [a], "rejected", "Release it", DestinationArn=to)
    queue.act("Redrive", [d], "rejected", "earlier message", DestinationArn=to)
    queue.act("Delete", [a], "deleted", DryRun=True)
    queue.act("Release", [a], "released", DryRun=True)
    equal(queue.peek(), [a, b, c, d])
    queue.act("Delete", [a], "deleted")
    none(sqs, queue.url)
    queue.act("Release", [b], "released")
    queue.act("Release", [a, b], "gone")
    equal(each("Body", receive(sqs, queue.url)), list("bcd"))


def edits_are_checked_and_sealed():
    key = kms.create_key()["KeyMetadata"]["KeyId"]
    queue, to = Queue().send("a", MessageAttributes=COLOUR), Queue(KmsMasterKeyId=key, MaximumMessageSize="1024")
    messages, longest = queue.peek(), "x" * (1024 - len("colourStringred"))
    for body, reason in [("", "MessageBody"), ("\0", "character"), (longest + "x", "1024")]:
        queue.act("Redrive", messages, "rejected", reason, body=body, DestinationArn=to.arn)
    edit = queue.selection(messages, longest, DestinationArn=to.arn)
    keyless = owner.user(allow("sqs:*")).client("sqs")
    assert "kms:GenerateDataKey" in Admin(keyless).call("RedriveMessages", **edit)["Receipts"][0]["Reason"]
    editor = owner.user(allow("sqs:RedriveMessages", queue.arn), allow("sqs:SendMessage", to.arn), allow("kms:*"))
    Admin(editor.client("sqs")).call("RedriveMessages", **edit)
    message = one(sqs, to.url, VisibilityTimeout=0)
    editor_id = editor.client("sts").get_caller_identity()["UserId"]
    equal((message["Body"], message["Attributes"]["SenderId"]), (longest, editor_id))
    assert "kms:Decrypt" in Admin(keyless).call("PeekMessages", Arn=to.arn)["Messages"][0]["Error"]


def wrong_calls_change_nothing():
    dead = Queue()
    letters = Queue(dead).send("a").fail(1)
    user = Admin(owner.user(allow("sqs:RedriveMessages")).client("sqs"))
    stranger = Admin(owner.account().client("sqs"))
    for caller, verb, action in [
        (user, "Redrive", "SendMessage"),
        (user, "Delete", "DeleteMessages"),
        (user, "Release", "ReleaseMessages"),
        (stranger, "Redrive", "RedriveMessages"),
    ]:
        members = dead.selection(letters, operation=f"{verb}Messages")
        assert f"sqs:{action}" in rejected("AccessDeniedException", caller.call, **members)
    for verb, members in [
        ("Delete", dead.selection(letters, "body")),
        ("Release", dead.selection(letters, DestinationArn=dead.arn)),
        ("Delete", dead.selection(letters + [{"Handle": letters[0]["Id"]}])),
        ("Redrive", dead.selection(letters, DestinationArn=dead.arn.replace("sqs", "sns"))),
        ("Redrive", dead.selection(letters * 2, "x" * 530_000)),
    ]:
        rejected("ValidationException", admins[0].call, operation=f"{verb}Messages", **members)
    equal(dead.peek(), letters)


def subscriptions_are_sources():
    dead, closed = Queue(Policy=policy(allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"}))), Queue()
    topic = sns.create_topic(Name=unique("topic"))["TopicArn"]
    redrive = {"RedrivePolicy": json.dumps({"deadLetterTargetArn": dead.arn})}
    subscribed = sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=closed.arn, Attributes=redrive)
    sns.publish(TopicArn=topic, Message="news")
    assert "DeadLetterQueueSourceArn" not in one(sqs, dead.url, VisibilityTimeout=0)["Attributes"]
    [letter] = dead.peek()
    has_origin(letter, subscribed["SubscriptionArn"], 1, "queue missing or access denied")
    dead.act("Redrive", [letter], "rejected", "DestinationArn")
    dead.act("Redrive", [letter], "moved", DestinationArn=closed.arn)
    equal(one(sqs, closed.url)["Body"], letter["Body"])


def functions_are_sources():
    dead = Queue()
    function = Function(owner, "def handler(*_): pass", DeadLetterConfig={"TargetArn": dead.arn})
    function.api.put_function_concurrency(FunctionName=function.name, ReservedConcurrentExecutions=0)
    function.api.invoke(FunctionName=function.name, InvocationType="Event", Payload="1")
    error = {"FunctionArn": function.arn, "Message": "ZeroReservedConcurrency"}
    has_origin(until("a dead letter", dead.peek)[0], function.arn, 0, "reserved concurrency is zero", FunctionError=error)


def a_move_task_runs_alongside():
    dead, bodies = Queue(), [f"{number:02}" for number in range(20)]
    source = Queue(dead).send(bodies)
    letters = source.fail(20)
    sqs.start_message_move_task(SourceArn=dead.arn, MaxNumberOfMessagesPerSecond=2)
    until("the first move", source.peek)
    outcomes = each("Outcome", call("RedriveMessages", **dead.selection(letters))["Receipts"])
    task = lambda: sqs.list_message_move_tasks(SourceArn=dead.arn)["Results"][0]
    until("the task's end", lambda: task()["Status"] == "COMPLETED" and len(source.peek()) >= 20)
    equal((each("Body", source.peek()), task()["ApproximateNumberOfMessagesMoved"]), (bodies, outcomes.count("gone")))


def the_leader_dies_halfway():
    queue, to = Queue().send([f"{number:03}" for number in range(600)]), Queue()
    messages = queue.peek()
    selected = messages[::2]

    def redrive(first):
        if first == 100:
            input("kill leader\n")
        return queue.act("Redrive", selected[first : first + 5], "moved", DestinationArn=to.arn)

    input(f"find {queue.name}\n")
    with ThreadPoolExecutor(8) as pool:
        receipts = sum(pool.map(redrive, range(0, 300, 5)), [])
    arrived = to.peek()
    equal((each("Body", arrived), each("Id", arrived)), (each("Body", selected), each("MessageId", receipts)))
    equal(queue.peek(), messages[1::2])


if __name__ == "__main__":
    checks = [
        dead_letters_return_to_their_sources,
        fifo_order_is_kept_within_the_deduplication_interval,
        a_held_group_goes_on,
        edits_are_checked_and_sealed,
        wrong_calls_change_nothing,
        subscriptions_are_sources,
        functions_are_sources,
        a_move_task_runs_alongside,
    ]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda check: check(), checks))
    the_leader_dies_halfway()
