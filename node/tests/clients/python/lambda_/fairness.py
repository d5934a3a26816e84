#!/usr/bin/env python3
"""Functions share two runners, each with four processes and 1,024 MB. The checks run one at a time.

Each invocation connects to this script, and runs until the script sends it an expression. So the
checks know what runs, and prove order without a clock.
"""

import concurrent.futures
import contextlib
import itertools
import json
import socket
import sys
import threading
import time

from lambda_.functions import TIMEOUT_SECONDS, Function, Runner, role
from support import cluster as checks
from support.cluster import check, equal, rejected
from support.identities import REGION, root, unique
from support.wait import until

HANDLER = """
    import json, os, socket
    # They stay open, so that the script sees when this process ends.
    connections = []
    def invoke(name):
        import boto3
        assert "FunctionError" not in boto3.client("lambda").invoke(FunctionName=name, Payload='"quick"')
    def handler(event, context):
        if event != "quick":
            connections.append(socket.create_connection(("127.0.0.1", int(os.environ["PORT"]))))
            eval(connections[-1].makefile().readline() or "None")
"""
COORDINATORS = range(4)
# A backlog leaves one process of each runner free.
BACKLOG_JOBS = 6
admin = root([argument for argument in sys.argv if argument.startswith("http")])
sqs, ROLE = admin.client("sqs"), role(admin)
threads = concurrent.futures.ThreadPoolExecutor(16)


def coordinator_of(account, name):
    """CRC-32C, as in the nodes' `partitions.rs`."""
    crc = 0xFFFFFFFF
    for byte in (account + REGION + name).encode():
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return ~crc % len(COORDINATORS)


class Held(Function):
    """A function of one coordinator. `running` has a connection for each of its invocations."""

    def __init__(self, coordinator, owner=admin, memory=128, reserved=None):
        self.listener, self.running, self.mapping = socket.create_server(("127.0.0.1", 0)), [], None
        self.lock, self.answer = threading.Lock(), None
        names = (unique("held") for _ in itertools.count())
        super().__init__(
            owner, HANDLER, Timeout=900, MemorySize=memory, Role=ROLE if owner is admin else None,
            FunctionName=next(name for name in names if coordinator_of(owner.account_id, name) == coordinator),
            Environment={"Variables": {"PORT": str(self.listener.getsockname()[1])}},
        )
        self.api = owner.client("lambda", coordinator, retries={"total_max_attempts": 1}, read_timeout=900)
        if reserved:
            self.api.put_function_concurrency(FunctionName=self.name, ReservedConcurrentExecutions=reserved)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            connection = self.listener.accept()[0]
            with self.lock:
                connection.sendall(self.answer) if self.answer else self.running.append(connection)

    def start(self):
        return threads.submit(self.attempt)

    def runs(self, count):
        until(f"{count} invocations", lambda: len(self.running) >= count)

    def end_one(self):
        connection = self.running.pop(0)
        connection.sendall(b"None\n")
        return connection

    def end_all(self, expression="None"):
        """Later invocations get the same expression at once."""
        with self.lock:
            self.answer = expression.encode() + b"\n"
            while self.running:
                self.running.pop().sendall(self.answer)

    def is_throttled(self):
        rejected("TooManyRequestsException", self.call, status=429, event="quick")

    def consume(self, messages, **options):
        dead = sqs.create_queue(QueueName=unique("dead"))["QueueUrl"]
        redrive = json.dumps({"deadLetterTargetArn": attributes(dead)["QueueArn"], "maxReceiveCount": 1})
        settings = {"VisibilityTimeout": "900", "RedrivePolicy": redrive}
        self.queue = sqs.create_queue(QueueName=unique("jobs"), Attributes=settings)["QueueUrl"]
        self.send(messages)
        source = {"EventSourceArn": attributes(self.queue)["QueueArn"], "BatchSize": 1}
        self.mapping = self.api.create_event_source_mapping(FunctionName=self.name, **source, **options)["UUID"]

    def send(self, messages):
        for _ in range(messages):
            sqs.send_message(QueueUrl=self.queue, MessageBody="job")

    def counts(self):
        """The visible messages, and those in flight. A failed one stays in flight."""
        found = attributes(self.queue)
        return tuple(int(found[f"ApproximateNumberOfMessages{state}"]) for state in ("", "NotVisible"))

    def fill_the_runners(self):
        self.consume(12)
        self.runs(BACKLOG_JOBS)
        self.is_throttled()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.end_all()
        self.api.delete_function_concurrency(FunctionName=self.name)
        if self.mapping:
            until("an empty queue", lambda: self.counts() == (0, 0))


def attributes(queue):
    return sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=["All"])["Attributes"]


@check
def a_call_starts_beside_a_backlog(_):
    """It does so at each coordinator, while all jobs of the backlog are still held."""
    others = [Held(coordinator) for coordinator in COORDINATORS]
    with Held(0) as backlog:
        backlog.fill_the_runners()
        for other in others:
            began = time.monotonic()
            other.call("quick")
            print(f"a call with a cold start took {time.monotonic() - began:.2f} s")
        equal(len(backlog.running), BACKLOG_JOBS)


@check
def callers_do_not_starve_their_helper(_):
    """No message fails, although the callers have all the processes that they can get."""
    helper = Held(1)
    with Held(2) as callers:
        callers.fill_the_runners()
        callers.end_all(f"invoke({helper.name!r})")
        until("all messages to succeed", lambda: callers.counts() == (0, 0))


@check
def large_callers_leave_room_for_a_helper_of_their_size(_):
    """A runner has memory for three of them."""
    helper = Held(1, memory=280)
    with Held(2, memory=280) as callers:
        callers.consume(8)
        callers.runs(4)
        callers.is_throttled()
        helper.call("quick")


@check
def a_reservation_keeps_processes_and_an_absurd_one_starves_nobody(_):
    """Half of each runner is reserved, in equal parts for both accounts. Other calls get 429."""
    with contextlib.ExitStack() as stack:
        greedy = admin.account()
        for coordinator in (0, 1, 3):
            stack.enter_context(Held(coordinator, greedy, reserved=1000))
        modest = stack.enter_context(Held(3, reserved=2))
        others = [stack.enter_context(Held(number % 4)) for number in range(6)]
        # A function that needs a whole runner can still start.
        Held(2, memory=1024).call("quick")

        def only_half_is_shared():
            calls = [other.start() for other in others]
            until("a start or an error", lambda: all(o.running or c.done() for o, c in zip(others, calls)))
            errors = [call.result() for call in calls if call.done()]
            assert all("TooManyRequestsException" in error for error in errors), errors
            assert len(errors) <= 2, "calls were throttled beside a free process"
            if len(errors) == 2:
                return True
            # The runners have not heard of all reservations yet.
            [other.end_one() for other in others if other.running]
            concurrent.futures.wait(calls)

        until("the reservations", only_half_is_shared)
        calls = [modest.start(), modest.start()]
        modest.runs(2)
        modest.end_all()
        equal([call.result() for call in calls], [None, None])
        equal(sum(len(other.running) for other in others), 4)


@check
def memory_limits_busy_and_idle_processes(_):
    """A function that no runner can hold is told why."""
    message = rejected("ResourceConflictException", Held(0, memory=1025).invoke, status=409, event="quick")
    assert "MemorySize is 1025 MB" in message and "has 1024 MB" in message, message
    with Held(1, memory=600) as first, Held(2, memory=600) as second:
        calls = [first.start(), first.start()]
        first.runs(2)
        second.is_throttled()
        idle = [first.end_one(), first.end_one()]
        equal([call.result() for call in calls], [None, None])
        second.start(), second.start()
        second.runs(2)
        for connection in idle:
            connection.settimeout(TIMEOUT_SECONDS)
            equal(connection.recv(1), b"", "the end of an idle process")


@check
def a_large_function_gets_its_turn(_):
    """An endless backlog of another coordinator stops taking the room that its jobs free."""
    with Held(0) as backlog, Held(1, memory=1024) as large:
        backlog.consume(12)
        backlog.runs(BACKLOG_JOBS)
        large.consume(1)

        def has_started():
            if backlog.running:
                backlog.send(1)
                backlog.end_one()
            return large.running

        until("the large function", has_started)


@check
def a_large_function_keeps_its_place_through_throttles(_):
    """Each job of the backlog lasts longer than an invocation waits for room."""
    with Held(0, memory=300) as backlog, Held(1, memory=1024) as large:
        backlog.consume(12)
        backlog.runs(4)
        large.invoke(InvocationType="Event")

        def has_started():
            backlog.end_one()
            backlog.send(1)
            end = time.monotonic() + 12
            until("a start or a throttle", lambda: large.running or time.monotonic() > end)
            return large.running

        until("the large function", has_started)


@check
def an_update_does_not_pause_a_mapping(_):
    """The job that was running before counts towards the new limit."""
    with Held(3) as function:
        function.consume(1, ScalingConfig={"MaximumConcurrency": 2})
        function.runs(1)
        function.api.update_event_source_mapping(UUID=function.mapping, ScalingConfig={"MaximumConcurrency": 4})
        function.send(5)
        function.runs(4)
        function.send(1)
        equal(function.counts(), (3, 4))


def runner():
    return Runner(admin, "--max-processes=4", MILLRACE_MAX_MEMORY_MB="1024")


checks.AT_ONCE = 1
with runner(), runner():
    checks.main()
