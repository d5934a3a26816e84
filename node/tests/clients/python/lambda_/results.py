#!/usr/bin/env python3
"""Large results wait for a destination that is away.

The script prints a line, and a line of input then says that the object store has stopped.
"""

import os
import sys
import tempfile
import time
import urllib.request

from lambda_.functions import Function, Runner
from lambda_.jobs import Jobs
from support.identities import root, unique
from support.wait import until

HANDLER = """
    import os
    def handler(event, context):
        with open(os.environ["NOTES"], "a") as notes:
            notes.write("start large\\n")
        raise ValueError("x" * 5_000_000)
"""
# Each result counts twice, so the first ones exceed the function's 32 MiB.
FIRST, LATER = 4, 10
admin = root(sys.argv[1:])


def metrics():
    with urllib.request.urlopen(f"http://{os.environ['ADMIN_PORTS']}/metrics", timeout=60) as page:
        return page.read().decode()


with tempfile.TemporaryDirectory() as directory, Runner(admin):
    jobs, bucket = Jobs(admin, directory), unique("failed")
    admin.client("s3").create_bucket(Bucket=bucket)
    large = Function(admin, HANDLER, Environment={"Variables": {"NOTES": str(jobs.notes)}})
    destination = {"OnFailure": {"Destination": f"arn:aws:s3:::{bucket}"}}
    large.api.put_function_event_invoke_config(FunctionName=large.name, MaximumRetryAttempts=0, DestinationConfig=destination)
    input("stop the store\n")
    for sent in range(1, FIRST + 1):
        large.invoke(InvocationType="Event")
        until("the event to start", lambda: len(jobs.noted("start")) == sent)
    until("the results to reach the node", lambda: f'millrace_lambda_invocations_total{{outcome="failed"}} {FIRST}\n' in metrics())
    for _ in range(LATER):
        large.invoke(InvocationType="Event")

    queue, _ = jobs.mapped_queue()
    for name in ("first", "second"):
        jobs.sqs.send_message(QueueUrl=queue, MessageBody=name)
    until("another function to run two batches", lambda: {"first", "second"} <= set(jobs.noted("start")))
    time.sleep(5)
    # The poller was already waiting for one more event.
    assert jobs.noted("start").count("large") <= FIRST + 1, jobs.noted("start")
