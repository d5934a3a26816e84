#!/usr/bin/env python3
"""What a delivery stream does with records that it cannot deliver yet, on one node in enforce mode.

    firehose/buffers.py waiting|expiry ADMIN_ADDRESS DATA_DIRECTORY URL
"""

import base64
import json
import os
import re
import socket
import subprocess
import sys
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from firehose.helpers import policy
from support.cluster import client, rejected
from support.disks import until

PART, ADMIN, DIRECTORY, URL = sys.argv[1:]
ROOT = Credentials(os.environ["MILLRACE_ROOT_ACCESS_KEY_ID"], os.environ["MILLRACE_ROOT_SECRET_ACCESS_KEY"])
firehose, iam, kinesis, kms, s3 = (client(URL, service=name) for name in ("firehose", "iam", "kinesis", "kms", "s3"))


class Stream:
    """A delivery stream, with a bucket and a role of the same name."""

    def __init__(self, name, source=None, interval=0, destination=(), **options):
        self.name = name
        trust = policy(Action="sts:AssumeRole", Principal={"Service": "firehose.amazonaws.com"})
        self.role = role = iam.create_role(RoleName=name, AssumeRolePolicyDocument=trust)["Role"]["Arn"]
        self.allow("*")
        s3.create_bucket(Bucket=name)
        if source:
            options["DeliveryStreamType"] = "KinesisStreamAsSource"
            options["KinesisStreamSourceConfiguration"] = {"KinesisStreamARN": source, "RoleARN": role}
        hints = {"SizeInMBs": 64, "IntervalInSeconds": interval}
        to = {"RoleARN": role, "BucketARN": f"arn:aws:s3:::{name}", "BufferingHints": hints, **dict(destination)}
        firehose.create_delivery_stream(DeliveryStreamName=name, ExtendedS3DestinationConfiguration=to, **options)

    def allow(self, *actions, on="*"):
        iam.put_role_policy(RoleName=self.name, PolicyName="p", PolicyDocument=policy(Action=actions, Resource=on))

    def put(self, *records):
        return firehose.put_record_batch(DeliveryStreamName=self.name, Records=[{"Data": data} for data in records])

    def update(self, **changes):
        firehose.update_destination(
            DeliveryStreamName=self.name,
            CurrentDeliveryStreamVersionId="1",
            DestinationId="destinationId-000000000001",
            ExtendedS3DestinationUpdate=changes,
        )

    def flush(self):
        self.update(BufferingHints={"SizeInMBs": 64, "IntervalInSeconds": 0})

    def call(self, operation, headers=(), before_last_byte=lambda: None, **members):
        """A call that boto3 cannot make."""
        target = {"X-Amz-Target": f"Firehose_20150804.{operation}", "Content-Type": "application/x-amz-json-1.1"}
        body = json.dumps({"DeliveryStreamName": self.name, **members}).encode()
        request = AWSRequest("POST", URL, dict(headers, **target), body)
        SigV4Auth(ROOT, "firehose", "us-east-1").add_auth(request)

        def pieces():
            yield body[:-1]
            before_last_byte()
            yield body[-1:]

        headers = {**request.headers, "Content-Length": len(body)}
        return json.load(urllib.request.urlopen(urllib.request.Request(URL, pieces(), headers)))

    def status(self):
        return self.call("GetDeliveryStatus")

    def fails_with(self, text):
        until(f"the error {text}", lambda: text in self.status().get("LastError", ""))

    def metric(self, name):
        page = urllib.request.urlopen(f"http://{ADMIN}/metrics").read().decode()
        return float(re.search(rf'millrace_firehose_{name}{{.*stream="{self.name}".*}} (.*)', page)[1])

    def delivered(self, bucket=None):
        """The bytes of all objects, once the buffer is empty."""
        until("an empty buffer", lambda: self.status()["BacklogRecords"] == 0)
        bucket = bucket or self.name
        items = s3.list_objects_v2(Bucket=bucket).get("Contents", [])
        return b"".join(s3.get_object(Bucket=bucket, Key=item["Key"])["Body"].read() for item in items)


def is_on_disk(text):
    return subprocess.run(["grep", "-rqsF", text, DIRECTORY]).returncode == 0


def a_denied_flush_waits_for_the_permission():
    stream = Stream("denied")
    stream.allow("s3:GetObject")
    stream.put("in plain ", "text")
    stream.fails_with("s3:PutObject")
    assert is_on_disk("in plain ")
    assert stream.status()["BacklogBytes"] == stream.metric("backlog_bytes") == 13
    stream.allow("s3:PutObject")
    assert stream.delivered() == b"in plain text"
    assert stream.metric("records_in_total") == stream.metric("records_delivered_total") == 2


def a_rejected_flush_follows_an_update():
    stream = Stream("moved")
    s3.delete_bucket(Bucket="moved")
    stream.put("a")
    stream.fails_with("NoSuchBucket")
    s3.create_bucket(Bucket="elsewhere")
    stream.update(BucketARN="arn:aws:s3:::elsewhere")
    assert stream.delivered("elsewhere") == b"a"


def a_disabled_key_delays_records():
    key = kms.create_key()["KeyMetadata"]["Arn"]
    encryption = {"KeyType": "CUSTOMER_MANAGED_CMK", "KeyARN": key}
    stream = Stream("sealed", interval=900, DeliveryStreamEncryptionConfigurationInput=encryption)
    assert stream.put("a sealed record")["Encrypted"] and not is_on_disk("a sealed record")
    kms.disable_key(KeyId=key)
    rejected("InvalidKMSResourceException", lambda: stream.put("b"))
    stream.flush()
    stream.fails_with(key)
    kms.enable_key(KeyId=key)
    assert stream.delivered() == b"a sealed record"


def a_source_is_read_as_the_role_and_stays_encrypted():
    kinesis.create_stream(StreamName="source", ShardCount=1)
    key = kms.create_key()["KeyMetadata"]["Arn"]
    kinesis.start_stream_encryption(StreamName="source", EncryptionType="KMS", KeyId=key)
    arn = kinesis.describe_stream_summary(StreamName="source")["StreamDescriptionSummary"]["StreamARN"]
    stream = Stream("reader", source=arn)
    rejected("InvalidArgumentException", lambda: stream.put("a"))
    stream.allow("s3:*")
    stream.fails_with("kinesis:GetRecords")
    kinesis.put_record(StreamName="source", PartitionKey="k", Data="a streamed record")
    stream.allow("s3:*", "kinesis:GetRecords")
    stream.fails_with(key)
    stream.allow("s3:*", "kinesis:GetRecords", "kms:Decrypt")
    assert until("the record", stream.delivered) == b"a streamed record"
    assert not is_on_disk("a streamed record")


def a_retry_takes_effect_once_after_the_stream_has_grown():
    stream = Stream("growing", interval=900)
    rejected("InvalidArgumentException", lambda: stream.put(*[bytes(840_000)] * 5))

    def attempts(attempt):
        for n in range(16):
            call = f"{n * 0x9E3779B97F4A7C15:032x}"
            headers = {"amz-sdk-invocation-id": call, "amz-sdk-request": f"attempt={attempt}"}
            yield stream.call("PutRecord", headers, Record={"Data": "eA=="})["RecordId"]

    first, replies = list(attempts(1)), []
    # Calls that arrive together saturate a partition on any machine. Each has 600,000 zeros.
    together = threading.Barrier(12, timeout=60).wait
    put = lambda _: stream.call("PutRecord", (), together, Record={"Data": "A" * 800_000})
    with ThreadPoolExecutor(12) as threads:
        load = lambda: replies.extend(threads.map(put, range(12))) or time.sleep(0.5)
        until("more partitions", lambda: load() or stream.status()["Partitions"] > 1)
    assert list(attempts(2)) == first
    stream.flush()
    delivered = stream.delivered()
    assert (delivered.count(b"x"), delivered.count(0)) == (16, len(replies) * 600_000)


def hung_endpoints_leave_room_and_end_with_their_stream():
    bucket = {"RoleARN": Stream("hung").role, "BucketARN": "arn:aws:s3:::hung"}

    def start(name, server, calls, size):
        endpoint = {"Url": f"http://127.0.0.1:{server.getsockname()[1]}/"}
        hints = {"SizeInMBs": 6, "IntervalInSeconds": 900 if calls > 1 else 0}
        to = {"EndpointConfiguration": endpoint, "BufferingHints": hints, "S3Configuration": bucket}
        firehose.create_delivery_stream(DeliveryStreamName=name, HttpEndpointDestinationConfiguration=to)
        for _ in range(calls):
            firehose.put_record_batch(DeliveryStreamName=name, Records=[{"Data": bytes(size)}] * 4)

    # Neither server answers. A call would time out only after 180 seconds.
    hung, other = (socket.create_server(("127.0.0.1", 0)) for _ in range(2))
    other.settimeout(120)
    for n in range(6):
        start(f"hung-{n}", hung, 2, 1_000_000)
    start("other", other, 1, 1)
    connection, _ = other.accept()
    connection.settimeout(120)
    firehose.delete_delivery_stream(DeliveryStreamName="other")
    while connection.recv(1 << 16):
        pass


def a_forbidden_partition_goes_to_the_error_prefix():
    """Either the retry duration or the retention ends the retries."""
    retries, name = {"DurationInSeconds": 1 if PART == "waiting" else 7_200}, f"tenants-{PART}"
    query = {"MetadataExtractionQuery": "{k: .k}", "JsonParsingEngine": "JQ-1.6"}
    parameters = [{"ParameterName": name, "ParameterValue": value} for name, value in query.items()]
    processors = [{"Type": "MetadataExtraction", "Parameters": parameters}]
    partitioned = {
        "Prefix": "!{partitionKeyFromQuery:k}/",
        "ErrorOutputPrefix": "errors/",
        "DynamicPartitioningConfiguration": {"Enabled": True, "RetryOptions": retries},
        "ProcessingConfiguration": {"Enabled": True, "Processors": processors},
    }
    stream = Stream(name, destination=partitioned)
    stream.allow("s3:PutObject", on=[f"arn:aws:s3:::{name}/z/*", f"arn:aws:s3:::{name}/errors/*"])
    stream.put('{"k":"a"}', '{"k":"z"}')
    error, good = map(json.loads, stream.delivered().splitlines())
    assert (error["errorCode"], base64.b64decode(error["rawData"])) == ("S3.KeyRejected", b'{"k":"a"}')
    assert good == {"k": "z"}
    stream.put("no JSON")
    stream.fails_with("error prefix as metadata-extraction-failed")


def records_expire_only_if_delivery_fails():
    patient, failing = Stream("patient", interval=2), Stream("failing")
    failing.allow("s3:GetObject")
    patient.put("late")
    failing.put("a", "b")
    until("the expiry", lambda: failing.metric("records_expired_total") == 2)
    failing.allow("s3:*")
    failing.put("c")
    assert (failing.delivered(), patient.delivered()) == (b"c", b"late")


CHECKS = {
    "waiting": [
        a_denied_flush_waits_for_the_permission,
        a_rejected_flush_follows_an_update,
        a_forbidden_partition_goes_to_the_error_prefix,
        a_disabled_key_delays_records,
        a_source_is_read_as_the_role_and_stays_encrypted,
        a_retry_takes_effect_once_after_the_stream_has_grown,
        hung_endpoints_leave_room_and_end_with_their_stream,
    ],
    "expiry": [records_expire_only_if_delivery_fails, a_forbidden_partition_goes_to_the_error_prefix],
}
with ThreadPoolExecutor(6) as pool:
    for running in [pool.submit(check) for check in CHECKS[PART]]:
        running.result()
