"""PeekMessages of queues, SummarizeDeadLetters and DiagnoseQueue.

The three nodes need `--partitions 3 --park-after-seconds 1`. The check `apart_kill` ends the
processes in PIDS, and `apart_restarted` expects that they were then restarted.
"""

import collections
import json
import os
import signal
import sys
from concurrent.futures import ThreadPoolExecutor

from lambda_.functions import EVALUATE, Function
from support.admin import Admin
from support.cluster import check, equal, main, one, receive, rejected
from support.identities import REGION, allow, root, unique
from support.wait import until

owner = root([argument for argument in sys.argv if argument.startswith("http")])
clients = [owner.client("sqs", node) for node in range(3)]
sqs, nodes = clients[0], [Admin(client) for client in clients]
LONG = {"VisibilityTimeout": 43_200}


class Queue:
    def __init__(self, name=None, fifo=False, **attributes):
        if fifo:
            attributes |= {"FifoQueue": "true", "ContentBasedDeduplication": "true"}
        self.name = (name or unique("queue")) + ".fifo" * fifo
        self.url = sqs.create_queue(QueueName=self.name, Attributes=attributes)["QueueUrl"]
        self.arn = f"arn:aws:sqs:{REGION}:000000000000:{self.name}"

    def send(self, *bodies, **more):
        return [sqs.send_message(QueueUrl=self.url, MessageBody=b, **more)["MessageId"] for b in bodies]

    def delete(self, message):
        sqs.delete_message(QueueUrl=self.url, ReceiptHandle=message["ReceiptHandle"])

    def peek(self, via=nodes[1], **members):
        return via.call("PeekMessages", Arn=self.arn, **members)

    def pages(self, **members):
        """Each page comes from another node."""
        pages = [self.peek(**members)]
        while not pages[-1]["AtEnd"]:
            pages.append(self.peek(nodes[len(pages) % 3], **members | {"NextToken": pages[-1]["NextToken"]}))
        return pages

    def bodies(self, **members):
        return sorted(bodies(*self.pages(**members)))

    def why(self, node=2):
        return nodes[node].call("DiagnoseQueue", Arn=self.arn)

    def verdict(self, code, node=2):
        """Waits until this is the worst verdict."""
        return until(code, lambda: (worst := self.why(node)["Verdicts"][0])["Code"] == code and worst)

    def until_parked(self):
        """Returns that diagnosis. It would never come if diagnoses kept the queue open."""
        return until("parking", lambda: (found := self.why()) and all(p["Parked"] for p in found["Partitions"]) and found)


def bodies(*pages):
    return [message["Body"] for page in pages for message in page["Messages"]]


@check
def three_of_5000_take_one_call(_):
    queue = Queue()

    def send(first):
        entries = [{"Id": str(n), "MessageBody": json.dumps({"n": n})} for n in range(first, first + 10)]
        sqs.send_message_batch(QueueUrl=queue.url, Entries=entries)

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(send, range(0, 5000, 10)))
    page = queue.peek(BodyFilter='{"n": [7, 2500, 4999]}')
    equal(sorted(json.loads(body)["n"] for body in bodies(page)), [7, 2500, 4999])
    equal((page["Scanned"], page["AtEnd"]), (5000, True))
    equal(queue.peek(State="delayed")["Scanned"], 5000)
    messages = [message for page in queue.pages(Limit=1000) for message in page["Messages"]]
    equal((len(messages), len({message["Id"] for message in messages})), (5000, 5000))
    times = [message["Time"] for message in messages]
    equal(times, sorted(times))

    first = queue.peek(NewestFirst=True)
    equal(([message["Time"] for message in first["Messages"]], first["Scanned"]), (times[:-51:-1], 50))
    newest = [message for page in queue.pages(NewestFirst=True, Limit=999) for message in page["Messages"]]
    equal([message["Time"] for message in newest], times[::-1])
    equal(sorted(message["Id"] for message in newest), sorted(message["Id"] for message in messages))
    equal(queue.bodies(NewestFirst=True, BodyFilter='{"n": [7, 4999]}'), ['{"n": 4999}', '{"n": 7}'])
    rejected("ValidationException", queue.peek, NextToken=first["NextToken"])


@check
def large_messages_bound_pages_and_scans(_):
    queue = Queue(fifo=True)
    ids = queue.send(*(f"<{n}>".ljust(1 << 20) for n in range(17)), MessageGroupId="g")
    # A queue of this size has its payloads in files when it is opened again.
    queue.until_parked()
    equal([message["Id"] for message in queue.peek()["Messages"]], ids[:2])
    equal([message["Id"] for message in queue.peek(NewestFirst=True)["Messages"]], ids[:-3:-1])
    first = nodes[0].call("SummarizeDeadLetters", Arn=queue.arn)
    equal(first["Groups"], [{"Count": 16}])
    equal(nodes[1].call("SummarizeDeadLetters", Arn=queue.arn, NextToken=first["NextToken"]), {"Groups": [{"Count": 1}]})


@check
def each_condition_selects_and_nothing_changes(_):
    queue, colour = Queue(), {"colour": {"DataType": "String", "StringValue": "red"}}
    queue.send("a")
    one(sqs, queue.url, **LONG)
    [b] = queue.send("b", MessageAttributes=colour)
    queue.send("c", DelaySeconds=900, MessageGroupId="g")
    before = queue.peek()
    by_body = {message["Body"]: message for message in before["Messages"]}
    equal([(by_body[x]["ReceiveCount"], "VisibleTime" in by_body[x]) for x in "abc"], [(1, True), (0, False), (0, True)])
    equal(by_body["b"]["Attributes"], colour)
    time = by_body["b"]["Time"]
    for members, expected in [
        ({"State": "in-flight"}, "a"),
        ({"State": "visible"}, "b"),
        ({"State": "delayed"}, "c"),
        ({"Group": "g"}, "c"),
        ({"MessageIds": [b]}, "b"),
        ({"Contains": "a"}, "a"),
        ({"AttributeFilter": '{"colour": ["red"]}'}, "b"),
        ({"StartTime": time}, [x for x in "abc" if by_body[x]["Time"] >= time]),
        ({"EndTime": time}, [x for x in "abc" if by_body[x]["Time"] < time]),
    ]:
        equal(queue.bodies(Limit=1, **members), list(expected), members)
    equal(queue.peek(), before)
    raw = nodes[0].raw("PeekMessages", {"Arn": queue.arn, "Group": "none"})[2]
    equal(raw, b'{"Messages":[],"Scanned":3,"AtEnd":true,"NextToken":"%s"}' % before["NextToken"].encode())
    equal(one(sqs, queue.url)["Attributes"]["ApproximateReceiveCount"], "1")
    for token in ("x", Queue().peek()["NextToken"], before["NextToken"] + ".1"):
        rejected("ValidationException", queue.peek, NextToken=token)
    rejected("ValidationException", queue.peek, ShardId="shardId-000000000000")


@check
def a_token_outlasts_deletes_and_a_purge(_):
    queue = Queue(fifo=True)
    queue.send(*"abcd", MessageGroupId="g")
    first = queue.peek(Limit=2)
    for message in receive(sqs, queue.url, most=3, **LONG):
        queue.delete(message)
    second = queue.peek(NextToken=first["NextToken"])
    sqs.purge_queue(QueueUrl=queue.url)
    queue.send("e", MessageGroupId="g")
    equal(bodies(first, second, queue.peek(NextToken=second["NextToken"])), list("abde"))


@check
def sealed_bodies_need_the_key(_):
    queue = Queue(KmsMasterKeyId=owner.client("kms").create_key()["KeyMetadata"]["Arn"])
    queue.send("secret")
    equal(queue.bodies(Contains="secret"), ["secret"])
    keyless = Admin(owner.user(allow("sqs:PeekMessages", queue.arn)).client("sqs"))
    [message] = queue.peek(keyless)["Messages"]
    assert message["Body"] == "" and "kms:Decrypt" in message["Error"], message
    equal(queue.peek(keyless, Contains="secret"), queue.peek(keyless, Contains="wrong"))


@check
def dead_letters_by_origin(_):
    dead = Queue()
    source = Queue(RedrivePolicy=json.dumps({"deadLetterTargetArn": dead.arn, "maxReceiveCount": 1}))
    source.send("a", "b")
    dead.send("direct")
    until("dead letters", lambda: not receive(sqs, source.url, wait=0, VisibilityTimeout=0) and len(dead.bodies()) == 3)
    origins = [message["DeadLetter"] for message in dead.peek(SourceArn=source.arn)["Messages"]]
    cause, times = origins[0]["Cause"], sorted(origin["Time"] for origin in origins)
    for name, both, neither in [
        ("SourceArn", source.arn, dead.arn),
        ("Cause", cause, "another"),
        ("DeadStartTime", times[0], times[1] + 1),
        ("DeadEndTime", times[1] + 1, times[0]),
    ]:
        equal((dead.bodies(**{name: both}), dead.bodies(**{name: neither})), (["a", "b"], []), name)
    hours = collections.Counter(time - time % 3_600_000 for time in times).items()
    groups = [{"SourceArn": source.arn, "Cause": cause, "HourTime": hour, "Count": count} for hour, count in hours]
    equal(nodes[1].call("SummarizeDeadLetters", Arn=dead.arn), {"Groups": [{"Count": 1}, *groups]})
    equal(dead.verdict("DeadLetters")["Command"], f"millrace queue redrive {dead.name} --all --dry-run")


@check
def the_newest_dead_letter_is_the_last_that_died(_):
    dead = Queue()
    source = Queue(RedrivePolicy=json.dumps({"deadLetterTargetArn": dead.arn, "maxReceiveCount": 1}))
    source.send("sent first")
    dead.send(*"abcdef")
    until("the dead letter", lambda: not receive(sqs, source.url, wait=0, VisibilityTimeout=0) and len(dead.bodies()) == 7)
    equal(bodies(dead.peek(NewestFirst=True))[0], "sent first")


@check
def verdicts_follow_the_consumers(_):
    queue = Queue()
    queue.verdict("Empty")
    queue.send("later", DelaySeconds=900)
    queue.verdict("AllDelayed")
    queue.send("now")
    equal(queue.verdict("NoConsumer")["Command"], f"millrace queue receive {queue.name}")
    one(clients[0], queue.url, most=1, VisibilityTimeout=0)
    queue.verdict("Healthy")
    message = one(clients[1], queue.url, **LONG)
    equal(queue.verdict("ReceivesWithoutDeletes")["Command"], f"millrace queue peek {queue.name} --state in-flight")
    found = queue.why()
    equal([found[name] for name in ("Visible", "InFlight", "Delayed")], [0, 1, 1])
    equal([(c["Principal"], c["Address"][:4]) for c in found["Consumers"]], [(owner.arn, "127.")])
    queue.delete(message)
    equal(queue.why()["Verdicts"][0]["Code"], "AllDelayed")


@check
def waiting_at_a_parked_queue_counts_as_consuming(_):
    polled, mapped = Queue(), Queue()
    function = Function(owner, EVALUATE)
    owner.client("lambda").create_event_source_mapping(EventSourceArn=mapped.arn, FunctionName=function.name)
    equal(until("the poller", lambda: mapped.why()["Consumers"])[0]["Principal"], "lambda.amazonaws.com")
    with ThreadPoolExecutor(1) as pool:
        pool.submit(receive, sqs, polled.url, wait=20)
        until("the long poll", lambda: polled.why()["Consumers"])
        polled.until_parked()
        polled.send("end")


@check
def a_busy_group_is_not_held_but_a_failing_one_is(_):
    queue = Queue(fifo=True, VisibilityTimeout="3600")
    ids = queue.send(*"abcd", MessageGroupId="$(id);'")
    queue.delete(one(sqs, queue.url, most=1))
    message = one(sqs, queue.url, most=1)
    found = queue.why()
    equal((found["Verdicts"][0]["Code"], found["HeldGroups"]), ("Healthy", []))
    queue.delete(message)
    for timeout in (0, 0, 200):
        one(sqs, queue.url, most=1, VisibilityTimeout=timeout)
    equal(queue.verdict("GroupHeld")["Command"], f"millrace queue delete-messages {queue.name} --id {ids[2]}")


def assert_held(queue, found):
    [first] = queue.peek(State="in-flight")["Messages"]
    same = {name: first[name] for name in ("Group", "Handle", "ReceiveCount", "VisibleTime")}
    equal(found["HeldGroups"], [same | {"MessageId": first["Id"], "Waiting": 2}])
    equal([v["Command"] for v in found["Verdicts"]], [f"millrace queue release {queue.name} --id {first['Id']}"])
    assert "for another 12 hours, with 2 messages behind it" in found["Verdicts"][0]["Summary"]


@check
def a_long_timeout_holds_a_group_at_once_and_while_parked(_):
    queue = Queue("held", fifo=True)
    queue.send(*"abc", MessageGroupId="cust-7")
    one(sqs, queue.url, most=1, **LONG)
    assert_held(queue, queue.why())
    assert_held(queue, queue.until_parked())
    queue.until_parked()


@check
def apart_kill(_):
    queue, pids = Queue("killed"), [int(pid) for pid in os.environ["PIDS"].split()]
    queue.send(*"abcdefghijkl")
    expected, first = queue.peek(), queue.peek(Limit=5)
    leader = until("a leader", lambda: queue.peek() and queue.why()["Partitions"][0].get("Leader")) - 1
    second, last = (leader + 1) % 3, (leader + 2) % 3
    os.kill(pids[leader], signal.SIGKILL)
    equal(first["Messages"] + queue.peek(nodes[last], NextToken=first["NextToken"])["Messages"], expected["Messages"])
    equal(queue.why(last)["Visible"], 12)
    # Its connections stay open, as those of a machine that has lost power.
    os.kill(pids[second], signal.SIGSTOP)
    verdict = queue.verdict("NoMajority", last)
    assert "nodes %d and %d" % tuple(sorted((leader + 1, second + 1))) in verdict["Summary"], verdict
    os.kill(pids[second], signal.SIGKILL)
    assert "Visible" not in queue.why(last)
    os.kill(pids[last], signal.SIGKILL)


@check
def apart_restarted(_):
    """The nodes have forgotten all consumers, but not the held group."""
    Queue("killed").verdict("Healthy")
    held = Queue("held", fifo=True)
    assert_held(held, held.until_parked())


if __name__ == "__main__":
    main()
