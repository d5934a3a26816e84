#!/usr/bin/env python3
"""A message, a record, an event and a record of Firehose each keep ending their runner.

The script kills the runner whenever one of them starts. An innocent message dies with them twice.
"""

import json
import sys
import tempfile
import time

from lambda_.functions import Runner
from lambda_.jobs import Jobs
from support.cluster import equal
from support.identities import allow, policy, root, unique
from support.wait import until

admin = root(sys.argv[1:])
s3, iam, firehose = map(admin.client, ["s3", "iam", "firehose"])
POISONS = ["message", "record", "event", "firehose"]
# After this many deaths, an item runs as its runner's only suspect.
FREE_DEATHS = 2


def delivery_stream(function):
    """The name of a new delivery stream without retries, and of its bucket."""
    name = unique("stream")
    s3.create_bucket(Bucket=name)
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}}
    role = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(allow("*")))
    parameters = {"LambdaArn": function.arn, "BufferIntervalInSeconds": "0", "NumberOfRetries": "0"}
    parameters = [{"ParameterName": key, "ParameterValue": value} for key, value in parameters.items()]
    destination = dict(RoleARN=role, BucketARN=f"arn:aws:s3:::{name}", ErrorOutputPrefix="errors/")
    destination.update(
        BufferingHints={"SizeInMBs": 1, "IntervalInSeconds": 0},
        ProcessingConfiguration={"Enabled": True, "Processors": [{"Type": "Lambda", "Parameters": parameters}]},
    )
    firehose.create_delivery_stream(DeliveryStreamName=name, ExtendedS3DestinationConfiguration=destination)
    return name


with tempfile.TemporaryDirectory() as directory, Runner(admin) as runner:
    jobs = Jobs(admin, directory)
    (queue, dead), (innocent, innocent_dead) = jobs.mapped_queue(), jobs.mapped_queue()
    stream, stream_failed = jobs.mapped_stream(BatchSize=1)
    delivery = delivery_stream(jobs.function())
    jobs.sqs.send_message(QueueUrl=queue, MessageBody="message")
    jobs.sqs.send_message(QueueUrl=innocent, MessageBody="innocent")
    jobs.put(stream, "record", "record-after")
    jobs.release("record-after")
    event_failed = jobs.post("event", "OnFailure")
    firehose.put_record(DeliveryStreamName=delivery, Record={"Data": b"firehose"})

    for death in range(1, FREE_DEATHS + 1):
        until("all jobs to start", lambda: all(map(lambda job: jobs.noted("start").count(job) == death, [*POISONS, "innocent"])))
        runner.kill()
        if death == FREE_DEATHS:
            # A failed message returns after its visibility timeout.
            jobs.sqs.set_queue_attributes(QueueUrl=queue, Attributes={"VisibilityTimeout": "10"})
        runner.start()

    def poisons_started():
        started = jobs.noted("start")
        # The innocent job holds its runner for a while. No poison may start meanwhile.
        if started.count("innocent") > FREE_DEATHS and "innocent" not in jobs.noted("end"):
            time.sleep(2)
            equal(jobs.noted("start"), started)
            jobs.release("innocent")
        return sum(map(started.count, POISONS)) - FREE_DEATHS * len(POISONS)

    for death in range(1, len(POISONS) + 1):
        equal(until("a poison to start", lambda: (count := poisons_started()) >= death and count), death)
        runner.kill()
        runner.start()

    jobs.release("innocent")
    equal(jobs.next(dead), "message")
    equal(json.loads(jobs.next(stream_failed))["requestContext"]["condition"], "RetryAttemptsExhausted")
    equal(json.loads(jobs.next(event_failed))["responsePayload"]["errorType"], "Runtime.ExitError")
    [entry] = until("the error object", lambda: s3.list_objects_v2(Bucket=delivery).get("Contents"))
    equal(json.load(s3.get_object(Bucket=delivery, Key=entry["Key"])["Body"])["errorCode"], "Lambda.FunctionError")
    until("the shard to move on", lambda: "record-after" in jobs.noted("end"))
    until("the innocent message to be deleted", lambda: jobs.size(innocent) == 0)
    equal(("innocent" in jobs.noted("end"), jobs.size(innocent_dead)), (True, 0))
    equal([jobs.noted("start").count(job) for job in POISONS], [FREE_DEATHS + 1] * len(POISONS))
