#!/usr/bin/env python3
"""dramatiq with its SQS broker: actors called at one node, run by a worker at another.

dramatiq_actors.py URL [URL ...]
"""

import functools
import sys
import threading
import time
import uuid
from base64 import b64decode

import dramatiq
from dramatiq_sqs import SQSBroker

from support import cluster as nodes

LIMIT_S = 30
FAILURES = 2


class Application:
    """The actors, with a broker at one node. All applications note in `runs` what was run."""

    runs = []
    _changed = threading.Condition()

    def __init__(self, endpoint, namespace):
        self.broker = SQSBroker(
            namespace=namespace,
            dead_letter=True,
            visibility_timeout=60,
            tags={"application": "actors"},
            endpoint_url=endpoint,
            region_name="us-east-1",
            aws_access_key_id="test",
            aws_secret_access_key="test",
        )
        actor = functools.partial(dramatiq.actor, broker=self.broker)
        self.note = actor(self._note, actor_name="note")
        # With backoffs from one second to two: SQS delays by whole seconds.
        self.fails_twice = actor(
            self._fails_twice, actor_name="fails_twice", min_backoff=1000, max_backoff=2000
        )
        self.fails = actor(
            self._fails, actor_name="fails", max_retries=1, min_backoff=1, max_backoff=2
        )

    def _note(self, value):
        with self._changed:
            self.runs.append((value, time.time()))
            self._changed.notify_all()

    def _fails_twice(self, value):
        self._note(value)
        if len(self.times(value)) <= FAILURES:
            raise dramatiq.Retry("as expected")

    def _fails(self, value):
        self._note(value)
        raise dramatiq.Retry("as expected")

    def times(self, value):
        return [at for found, at in self.runs if found == value]

    def wait_for(self, value, count=1):
        """When the actors got this value, as soon as they did so often."""
        with self._changed:
            done = self._changed.wait_for(lambda: len(self.times(value)) >= count, LIMIT_S)
            assert done, f"{value!r} came {len(self.times(value))} times, not {count}"
            return self.times(value)


def all_arguments_arrive(caller):
    """what an actor is called with arrives once, whatever it is"""
    values = ["Grüße, 世界 🦀 <&>", {"nested": [None, True, 1.5]}, "x" * 200_000, *range(30)]
    for value in values:
        caller.note.send(value)
    for value in values:
        caller.wait_for(value)
    caller.broker.join("default", timeout=LIMIT_S)
    nodes.equal(len(caller.runs), len(values), "runs")


def a_delay_is_kept(caller):
    """a message with a delay waits for it"""
    sent = time.time()
    caller.note.send_with_options(args=("late",), delay=2_000)
    [at] = caller.wait_for("late")
    assert at - sent >= 2, f"ran after {at - sent} s"


def failures_are_repeated(caller):
    """an actor that fails runs again after its backoff"""
    caller.fails_twice.send("in the end")
    times = caller.wait_for("in the end", FAILURES + 1)
    gaps = [after - before for before, after in zip(times, times[1:])]
    assert all(gap >= 1 for gap in gaps), f"backoffs of at least 1 s took {gaps} s"


def dead_letters_are_kept(caller, sqs, namespace):
    """what fails too often goes to the dead-letter queue"""
    sent = caller.fails.send("never")
    caller.wait_for("never", 2)
    url = sqs.get_queue_url(QueueName=f"{namespace}_default_dlq")["QueueUrl"]
    letter = dramatiq.Message.decode(b64decode(nodes.one(sqs, url)["Body"]))
    nodes.equal((letter.message_id, letter.args), (sent.message_id, ("never",)), "dead letter")


def main(endpoints):
    namespace = f"dramatiq-{uuid.uuid4().hex[:8]}"
    caller, called = Application(endpoints[0], namespace), Application(endpoints[-1], namespace)
    worker = dramatiq.Worker(called.broker, worker_timeout=1_000, worker_threads=4)
    worker.start()
    sqs = nodes.client(endpoints[0])
    for check in (all_arguments_arrive, a_delay_is_kept, failures_are_repeated):
        check(caller)
        print(f"ok   {check.__doc__}", flush=True)
    dead_letters_are_kept(caller, sqs, namespace)
    print(f"ok   {dead_letters_are_kept.__doc__}", flush=True)
    caller.broker.join("default", timeout=LIMIT_S)
    worker.stop()
    url = sqs.get_queue_url(QueueName=f"{namespace}_default")["QueueUrl"]
    nodes.equal(sqs.list_queue_tags(QueueUrl=url)["Tags"], {"application": "actors"}, "tags")
    print("dramatiq is served")


if __name__ == "__main__":
    main(sys.argv[1:])
