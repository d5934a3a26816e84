#!/usr/bin/env python3
"""Long jobs run through a rolling restart and a crash of each node, and a restart of both runners.

    lambda_/survival.py SECONDS NODE NODE NODE

The jobs run for at least SECONDS. Each line of output is `stop N` or `kill N`. A line of input says
that the node runs again.
"""

import json
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from lambda_.functions import TIMEOUT_SECONDS, Runner
from lambda_.jobs import Jobs
from support.cluster import equal, rejected
from support.identities import root
from support.wait import until

admin = root(sys.argv[2:])
RUNNING = ["standard-1", "standard-2", "fifo-1", "a-1", "b-1", "event", "call"]
# A limit, a window or the order of their source keeps these back.
WAITING = ["standard-3", "fifo-2", "a-2", "window-1", "window-2"]

with tempfile.TemporaryDirectory() as directory, ThreadPoolExecutor() as threads, ExitStack() as runners:
    jobs, old = Jobs(admin, directory), [runners.enter_context(Runner(admin)) for _ in range(2)]
    runners.callback(jobs.release, "call")
    standard, standard_dead = jobs.mapped_queue(ScalingConfig={"MaximumConcurrency": 2})
    fifo, fifo_dead = jobs.mapped_queue(".fifo")
    stream, stream_failed = jobs.mapped_stream(ParallelizationFactor=2)
    for name in ("standard-1", "standard-2"):
        jobs.sqs.send_message(QueueUrl=standard, MessageBody=name)
    for name in ("fifo-1", "fifo-2"):
        jobs.sqs.send_message(QueueUrl=fifo, MessageBody=name, MessageGroupId="group")
    jobs.put(stream, "a-1", "b-1")
    # This message waits in its batching window through all restarts.
    window, window_dead = jobs.mapped_queue(BatchSize=2, MaximumBatchingWindowInSeconds=300)
    jobs.sqs.send_message(QueueUrl=window, MessageBody="window-1")
    succeeded = jobs.post("event", "OnSuccess")
    # The call's own node restarts too, so the SDK retries it.
    called = jobs.function()
    called.api.put_function_concurrency(FunctionName=called.name, ReservedConcurrentExecutions=1)
    called.api = admin.client("lambda", read_timeout=900, retries={"mode": "standard", "max_attempts": 20})
    call = threads.submit(called.call, {"name": "call"})
    until("the jobs to start", lambda: set(jobs.noted("start")) == set(RUNNING))
    began = time.monotonic()
    jobs.sqs.send_message(QueueUrl=standard, MessageBody="standard-3")
    jobs.put(stream, "a-2")

    for command in ("stop", "kill"):
        # A receive is safe from a crash about a second later.
        time.sleep(10 * (command == "kill"))
        for node in range(3):
            input(f"{command} {node}\n")
            other = admin.client("lambda", node, retries={"total_max_attempts": 1})
            rejected("TooManyRequestsException", other.invoke, status=429, FunctionName=called.name)
    for runner in old:
        runner.process.terminate()
        runners.enter_context(Runner(admin))
    time.sleep(max(0, began + int(sys.argv[1]) - time.monotonic()))
    equal(sorted(jobs.noted("start")), sorted(RUNNING))

    jobs.release(*RUNNING, *WAITING)
    jobs.sqs.send_message(QueueUrl=window, MessageBody="window-2")
    equal(call.result(TIMEOUT_SECONDS), ["call"])
    record = json.loads(jobs.next(succeeded))
    equal((record["requestPayload"], record["responsePayload"]), ({"name": "event"}, ["event"]))
    equal(record["requestContext"]["approximateInvokeCount"], 1)
    until("the jobs to end", lambda: set(jobs.noted("end")) == {*RUNNING, *WAITING})
    until("empty queues", lambda: jobs.size(standard) + jobs.size(fifo) == 0)
    equal([runner.process.wait(TIMEOUT_SECONDS) for runner in old], [0, 0])
    for what in ("start", "end"):
        equal(sorted(jobs.noted(what)), sorted(RUNNING + WAITING), what)
    equal([jobs.size(queue) for queue in (standard_dead, fifo_dead, window_dead, stream_failed, succeeded)], [0, 0, 0, 0, 1])
