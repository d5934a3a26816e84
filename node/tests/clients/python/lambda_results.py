#!/usr/bin/env python3
"""Large results wait for a destination that is away. The cluster's object store is unreachable."""

import sys
import tempfile
import time

from function_jobs import Jobs
from functions import Function, Runner, until
from identities import root, unique

HANDLER = """
    import os
    def handler(event, context):
        with open(os.environ["NOTES"], "a") as notes:
            notes.write("start large\\n")
        raise ValueError("x" * 5_000_000)
"""
# Each result counts twice, so these would take over half of the node's budget.
EVENTS = 14
admin = root(sys.argv[1:])

with tempfile.TemporaryDirectory() as directory, Runner(admin):
    jobs, bucket = Jobs(admin, directory), unique("failed")
    admin.client("s3").create_bucket(Bucket=bucket)
    large = Function(admin, HANDLER, Environment={"Variables": {"NOTES": str(jobs.notes)}})
    destination = {"OnFailure": {"Destination": f"arn:aws:s3:::{bucket}"}}
    large.api.put_function_event_invoke_config(FunctionName=large.name, MaximumRetryAttempts=0, DestinationConfig=destination)
    for sent in range(1, EVENTS + 1):
        large.invoke(InvocationType="Event")
        if sent <= 4:
            until("the event to start", lambda: len(jobs.noted("start")) == sent)
        # Only results that have arrived can hold back later events.
        time.sleep(1)
    assert len(jobs.noted("start")) < EVENTS, "the results have no bound"

    queue, _ = jobs.mapped_queue()
    for name in ("first", "second"):
        jobs.sqs.send_message(QueueUrl=queue, MessageBody=name)
    until("another function to run two batches", lambda: {"first", "second"} <= set(jobs.noted("start")))
