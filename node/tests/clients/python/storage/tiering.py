"""Tiered storage on three encrypted nodes with small disks.

    tiering.py DIRECTORY (URL ADMIN)...

Each line of its output asks to start or kill a server. A line of input says that this is done.
"""

import base64
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import time
import urllib.error
import urllib.request
import uuid
from concurrent.futures import ThreadPoolExecutor

import boto3

from support.cluster import client
from support.disks import Node, leader, until
from support.identities import Caller
from video.capture import block, fragment, header
from video.helpers import Video, persisted

MIB = 1 << 20
# Ballast leaves the stream less room than it needs.
DISK, TOTAL = 256 * MIB, 48 * MIB
RECORD, BATCH = 12 << 10, 64
MARKER = b"confidential"
FILLER = base64.b64encode(MARKER + os.urandom(RECORD - 24)).decode()
DIRECTORY, URLS, ADMINS = pathlib.Path(sys.argv[1]), sys.argv[2::2], sys.argv[3::2]
STORE, KEY_ID, SECRET = (os.environ[f"STORE_{name}"] for name in ("URL", "KEY_ID", "SECRET"))
FLAGS = {
    "tier-url": f"{STORE}/tier/some/prefix",
    "tier-credentials-file": DIRECTORY / "credentials",
    "tier-delete-after-seconds": 1,
    "s3-endpoint": STORE,
    "s3-credentials-file": DIRECTORY / "credentials",
    "master-key-file": DIRECTORY / "key",
    "firehose-interval-max-seconds": 1,
    "tier-object-bytes": 2 * MIB,
    "tier-cache-bytes": 8 * MIB,
    "segment-bytes": 4 * MIB,
}

store = boto3.client("s3", "us-east-1", endpoint_url=STORE, aws_access_key_id=KEY_ID, aws_secret_access_key=SECRET)
firehose, kinesis, s3, sns, sqs = (
    client(URLS[0], service=service, retries={"mode": "legacy", "max_attempts": 12})
    for service in ("firehose", "kinesis", "s3", "sns", "sqs")
)
began, disks = time.monotonic(), []


def say(text):
    print(f"{time.monotonic() - began:6.1f} s: {text}", file=sys.stderr)


def ask(*words):
    print(*words, sep="\t", flush=True)
    input()


def new_disk(n):
    """A directory on a file system that outlives its node, and ends with this script."""
    path = DIRECTORY / f"disk-{n}"
    path.mkdir()
    command = f"mount -t tmpfs -o size={DISK} disk '{path}' && echo && exec cat"
    unshare = ["unshare", "--mount"] + ["--map-root-user"] * (os.geteuid() != 0)
    disks.append(subprocess.Popen([*unshare, "sh", "-c", command], stdin=subprocess.PIPE, stdout=subprocess.PIPE))
    assert disks[n].stdout.readline()
    return f"/proc/{disks[n].pid}/root{path}"


def start(numbers, **changes):
    def is_ready(n):
        with contextlib.suppress(OSError):
            return urllib.request.urlopen(f"http://{ADMINS[n]}/health/ready").close() or True

    for n in numbers:
        flags = {**FLAGS, "data-dir": f"{nodes[n].directory}/data", **changes}
        ask("start", n, *(word for name, value in flags.items() for word in (f"--{name}", value)))
    until("the nodes to be ready", lambda: all(map(is_ready, numbers)))


def restart(numbers, **changes):
    for n in numbers:
        ask("kill", n)
    start(numbers, **changes)


def restart_leader():
    restart([nodes.index(leader(nodes, "long"))])


def metric(name):
    pattern = re.compile(rf"^millrace_tier_{re.escape(name)} (\S+)$", re.MULTILINE)
    return sum(float(pattern.search(node.get("/metrics"))[1]) for node in nodes)


def objects(folder=""):
    pages = store.get_paginator("list_objects_v2").paginate(Bucket="tier", Prefix=folder)
    return {item["Key"]: item["Size"] for page in pages for item in page.get("Contents", [])}


def content(key, bucket="tier"):
    return store.get_object(Bucket=bucket, Key=key)["Body"].read()


def post(url, operation, body, invocation=None):
    """The status and the reply of one attempt. boto3 would be the bottleneck."""
    headers = {
        "content-type": "application/x-amz-json-1.1",
        "x-amz-target": f"Kinesis_20131202.{operation}",
        "amz-sdk-invocation-id": str(invocation or uuid.uuid4()),
    }
    try:
        with urllib.request.urlopen(urllib.request.Request(url, body.encode(), headers), timeout=60) as reply:
            return 200, json.loads(reply.read() or "{}")
    except urllib.error.HTTPError as error:
        return error.code, json.load(error)
    except (OSError, http.client.HTTPException):
        return 503, {}


def call(operation, body):
    """Retries as an SDK does."""
    urls, invocation = itertools.cycle(URLS), uuid.uuid4()

    def attempt():
        status, reply = post(next(urls), operation, body, invocation)
        assert status in (200, 503) or "Exceeded" in reply["__type"], reply
        return reply if status == 200 and not reply.get("FailedRecordCount") else time.sleep(0.1)

    return until(operation, attempt)


def data(n):
    return base64.b64encode(b"%012d" % n).decode() + FILLER


def put(batches):
    for batch in batches:
        records = ",".join(f'{{"PartitionKey":"k","Data":"{data(batch * BATCH + n)}"}}' for n in range(BATCH))
        call("PutRecords", f'{{"StreamName":"long","Records":[{records}]}}')


def reading(kind="TRIM_HORIZON"):
    question = {"StreamName": "long", "ShardId": "shardId-000000000000", "ShardIteratorType": kind}
    return json.dumps({**call("GetShardIterator", json.dumps(question)), "Limit": 2 * BATCH})


def replay(question, numbers):
    """Returns the question for what follows."""
    at = numbers.start
    while at < numbers.stop:
        reply = call("GetRecords", json.dumps({**json.loads(question), "Limit": min(2 * BATCH, numbers.stop - at)}))
        assert reply["Records"] or reply["MillisBehindLatest"], f"the stream ends at record {at}"
        for record in reply["Records"]:
            assert record["Data"] == data(at), f"{base64.b64decode(record['Data'])[:12]} is not record {at}"
            at += 1
        question = json.dumps({"ShardIterator": reply["NextShardIterator"]})
    return question


def is_unavailable(question):
    for url in URLS:
        status, reply = post(url, "GetRecords", question)
        assert status == 503, status
        if "--tier-url" not in str(reply):
            return False
    return True


def a_stream_outgrows_the_disks(threads):
    """The local retention is a day, so only the lack of room causes uploads."""
    kinesis.create_stream(StreamName="long", ShardCount=1)
    quarter = -(-TOTAL // (4 * RECORD * BATCH))
    for node in nodes:
        node.fill_to(83)
    put(range(quarter))
    writing = threads.submit(put, range(quarter, 3 * quarter))
    until("an upload", objects)
    restart_leader()
    writing.result()
    ask("kill", "store")
    writing = threads.submit(put, range(3 * quarter, 4 * quarter))
    until("an upload to fail", lambda: metric('failures_total{operation="upload"}'))
    until("a retryable error", lambda: is_unavailable(reading()))
    ask("start", "store")
    writing.result()
    count, sizes = 4 * quarter * BATCH, objects().values()
    say(f"wrote {count * RECORD // MIB} MiB; the bucket has {sum(sizes) // MIB} MiB in {len(sizes)} objects")
    first_half = threads.submit(replay, reading(), range(count // 2))
    ask("start", "store")
    restart_leader()
    rest = replay(first_half.result(), range(count // 2, count))
    assert not call("GetRecords", rest)["Records"]
    say(f"replayed {count} records in order")
    for node in nodes:
        node.empty()


def a_node_without_the_flag_serves_only_new_records():
    restart(range(3), **{"tier-url": ""})
    until("a retryable error", lambda: is_unavailable(reading()))
    latest = reading("LATEST")
    put([0])
    replay(latest, range(BATCH))


def is_damaged(question):
    status, reply = post(URLS[0], "GetRecords", question)
    assert status in (424, 503), status
    return reply.get("__type", "").endswith("DataDamaged")


def wrong_objects_are_errors_until_they_are_put_right(first, second):
    good = content(first)
    for wrong in (content(second), good[:-1], good[:100] + bytes([good[100] ^ 1]) + good[101:]):
        store.put_object(Bucket="tier", Key=first, Body=wrong)
        until("a permanent error", lambda: is_damaged(reading()))
    store.put_object(Bucket="tier", Key=first, Body=good)
    replay(reading(), range(BATCH))


def tiered(name):
    """Waits for a resource's second object, which proves that the first is committed. Returns its folder."""
    folder = f"{cluster_folder}/{leader(nodes, name).replica(name)['group']:020}/"
    until(f"objects of {name}", lambda: len({key.rsplit("-", 1)[0] for key in objects(folder)}) > 1)
    assert MARKER not in content(min(objects(folder)))
    return folder


def texts():
    return [f"{n:06} {MARKER.decode()}".ljust(200_000, ".") for n in range(20)]


def video_is_read():
    video = Video(Caller(URLS, "test", "test"))
    name, blocks = video.create(), [block(length=6000) for _ in range(600)]
    numbers = persisted(video.put(name, header() + b"".join(fragment(40 * n, one) for n, one in enumerate(blocks))))
    tiered(name)
    media = video.archive.get_media_for_fragment_list(StreamName=name, Fragments=numbers[::20])["Payload"].read()
    places = [media.index(one[-6000:]) for one in blocks[::20]]
    assert places == sorted(places)


def a_topic_is_replayed():
    settings = {"FifoTopic": "true", "ContentBasedDeduplication": "true", "ArchivePolicy": '{"MessageRetentionPeriod":1}'}
    topic = sns.create_topic(Name="archive.fifo", Attributes=settings)["TopicArn"]
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 60))
    for text in texts():
        sns.publish(TopicArn=topic, Message=text, MessageGroupId="g")
    tiered("archive.fifo")
    url = sqs.create_queue(QueueName="replayed.fifo", Attributes={"FifoQueue": "true"})["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    policy = json.dumps({"PointType": "Timestamp", "StartingPoint": since})
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes={"RawMessageDelivery": "true", "ReplayPolicy": policy})
    for text in texts():
        [message] = until("a message", lambda: sqs.receive_message(QueueUrl=url, WaitTimeSeconds=1).get("Messages"))
        assert message["Body"] == text, message["Body"][:6]
        sqs.delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])


def a_buffer_is_delivered_and_its_objects_expire():
    s3.create_bucket(Bucket="late")
    destination = {"RoleARN": "arn:aws:iam::000000000000:role/delivery", "BucketARN": "arn:aws:s3:::late"}
    firehose.create_delivery_stream(DeliveryStreamName="waiting", ExtendedS3DestinationConfiguration=destination)
    s3.delete_bucket(Bucket="late")
    for text in texts():
        firehose.put_record(DeliveryStreamName="waiting", Record={"Data": text + "\n"})
    folder = tiered("waiting")
    s3.create_bucket(Bucket="late")

    def delivered():
        items = store.list_objects_v2(Bucket="late").get("Contents", [])
        return sorted(line for item in items for line in content(item["Key"], "late").decode().splitlines())

    until("delivered objects to be deleted", lambda: not objects(folder))
    until("all records", lambda: delivered() == texts())


def a_backup_restores_tiered_records():
    """Replaces the cluster. The backup is in a bucket too."""

    def millrace(*words):
        variables = {f"MILLRACE_{name}_CREDENTIALS_FILE": DIRECTORY / "credentials" for name in ("BACKUP", "TIER")}
        variables |= {"MILLRACE_BACKUP_URL": f"{STORE}/tier/backups", "MILLRACE_BACKUP_KEY_FILE": DIRECTORY / "key"}
        variables["MILLRACE_SERVER"] = nodes[0].status()["members"][0]["peer"]
        done = subprocess.run([os.environ["BINARY"], *words], env=variables, capture_output=True, text=True)
        return done.stdout + done.stderr

    def succeeds(*words):
        said = millrace(*words)
        assert "millrace:" not in said, said

    until("the stream's name", lambda: post(URLS[0], "CreateStream", '{"StreamName":"long","ShardCount":1}')[0] == 200)
    put(range(6))
    folder, tier = tiered("long"), f"--tier-url={FLAGS['tier-url']}"
    assert "pass the nodes' --tier-url" in millrace("backup", "--only=long")
    succeeds("backup", "--only=long", tier)
    first = sum(objects("backups").values())
    succeeds("backup", "--only=long", tier)
    assert sum(objects("backups").values()) < first + sum(objects(folder).values())
    for n in range(3):
        ask("kill", n)
        shutil.rmtree(f"{nodes[n].directory}/data")
    for key in objects(folder):
        store.delete_object(Bucket="tier", Key=key)
    start(range(3), **{"await-restore": "true"})
    assert "--tier-url leads to" in millrace("restore", f"{tier}/typo")
    succeeds("restore", tier)
    succeeds("cluster", "resume")
    put([6])
    replay(reading(), range(7 * BATCH))


def only_dead_objects_are_deleted(first):
    folder = tiered("long")
    orphan = first[:-16] + "0" * 16
    foreign = {folder + "notes", orphan.replace(cluster_folder, "some/prefix/another-cluster")}
    for key in (*foreign, orphan):
        store.put_object(Bucket="tier", Key=key, Body=b"x")
    until("the orphan to be deleted", lambda: not objects(orphan))
    assert objects(first)
    kinesis.delete_stream(StreamName="long")
    until("the stream's objects to be deleted", lambda: objects(folder).keys() <= foreign)
    assert foreign <= objects().keys()


(DIRECTORY / "credentials").write_text(f"{KEY_ID}:{SECRET}")
(DIRECTORY / "key").write_bytes(base64.b64encode(os.urandom(32)))
store.create_bucket(Bucket="tier")
nodes = [Node(URLS[n], ADMINS[n], new_disk(n)) for n in range(3)]
start(range(3))
if __name__ == "__main__":
    with ThreadPoolExecutor() as threads:
        a_stream_outgrows_the_disks(threads)
        a_node_without_the_flag_serves_only_new_records()
        restart(range(3), **{"tier-local-retention-seconds": 0, "tier-object-bytes": MIB})
        say("restarted")
        cluster_folder = min(objects()).rsplit("/", 2)[0]
        others = [threads.submit(part) for part in (video_is_read, a_topic_is_replayed, a_buffer_is_delivered_and_its_objects_expire)]
        until("the first object to have no orphan beside it", lambda: len(objects(min(objects())[:-16])) == 1)
        wrong_objects_are_errors_until_they_are_put_right(*sorted(objects())[:2])
        only_dead_objects_are_deleted(min(objects()))
        for part in others:
            part.result()
    assert not any(node.status()["quarantined"] for node in nodes)
    say("read video, a topic and a buffer from the bucket; dead objects are deleted")
    a_backup_restores_tiered_records()
    say("restored a tiered stream from a backup")
