"""What goes wrong with tiered storage, how it shows, and the ways out. It runs as `tiering.py` does."""

import io
import itertools
import json
import os
import re
import shutil
import subprocess
import zipfile
from concurrent.futures import ThreadPoolExecutor

from botocore.exceptions import ClientError

from storage.tiering import BATCH, DIRECTORY, FLAGS, MIB, URLS, ask, content, firehose, kinesis, metric, nodes, objects
from storage.tiering import put, restart, s3, say, sns, sqs, start, store, texts
from support.cluster import client, code
from support.disks import leader, until
from support.identities import Caller
from video.capture import block, fragment, header
from video.helpers import Video, persisted

ROLE = "arn:aws:iam::000000000000:role/any"
SERVER = until("the members", lambda: nodes[0].status()["members"])[0]["peer"]
BACKUPS = DIRECTORY / "backups"
functions, video = client(URLS[0], service="lambda"), Video(Caller(URLS, "test", "test"))


def millrace(*words):
    """The exit code and the output."""
    variables = {
        "MILLRACE_SERVER": SERVER,
        "MILLRACE_TIER_URL": FLAGS["tier-url"],
        "MILLRACE_TIER_CREDENTIALS_FILE": DIRECTORY / "credentials",
        "MILLRACE_BACKUP_KEY_FILE": DIRECTORY / "key",
        "AWS_ENDPOINT_URL": URLS[0],
    }
    done = subprocess.run([os.environ["BINARY"], *words], env=variables, capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


def succeeds(*words):
    exit_code, said = millrace(*words)
    assert exit_code == 0, said
    return said


def until_shown(text, *words):
    until(f"{words} to show {text}", lambda: text in millrace(*words)[1])


def until_trouble(*parts):
    def is_shown():
        exit_code, said = millrace("status")
        return exit_code == 8 and all(part in said for part in parts)

    until(f"status to fail with {parts}", is_shown)


def of_firehose(name, stream):
    pattern = rf'^millrace_firehose_{name}{{.*stream="{stream}".*}} (\S+)$'
    return sum(float(value) for node in nodes for value in re.findall(pattern, node.get("/metrics"), re.MULTILINE))


def deliver_to(bucket, name, **source):
    destination = {"RoleARN": ROLE, "BucketARN": f"arn:aws:s3:::{bucket}"}
    firehose.create_delivery_stream(DeliveryStreamName=name, ExtendedS3DestinationConfiguration=destination, **source)


def delivered(bucket):
    items = store.list_objects_v2(Bucket=bucket).get("Contents", [])
    return sorted(line for item in items for line in content(item["Key"], bucket).decode().splitlines())


def keys(name):
    """A resource's objects, oldest first. Orphans are gone, and all but the last are committed."""
    folder = f"/{until('a replica', lambda: nodes[0].replica(name))['group']:020}/"

    def settled():
        found = sorted(key for key in objects() if folder in key)
        return len({key[:-16] for key in found}) == len(found) > 2 and found

    return until(f"three objects of {name}", settled)


def covered(name, said):
    """The numbers that a command names for a resource's object."""
    count, first = map(int, re.search(rf"(\d+) \w+ from \w+ (\d+) of \S+/{name} ", said).groups())
    return range(first, first + count)


def read(stream):
    """A stream's records, and the code of the error that ends them."""
    question = {"StreamName": stream, "ShardId": "shardId-000000000000", "ShardIteratorType": "TRIM_HORIZON"}
    iterator, found = kinesis.get_shard_iterator(**question)["ShardIterator"], []
    while True:
        try:
            reply = kinesis.get_records(ShardIterator=iterator)
        except ClientError as error:
            return found, code(error)
        if not reply["Records"] and not reply["MillisBehindLatest"]:
            return found, None
        found += [record["Data"].decode() for record in reply["Records"]]
        iterator = reply["NextShardIterator"]


def a_new_leader_uploads_from_full_disks():
    kinesis.create_stream(StreamName="long", ShardCount=1)
    put(range(24))
    old = leader(nodes, "long")
    others = [node for node in nodes if node is not old]
    last = old.replica("long")["last"]
    until("the followers to have all", lambda: all(node.replica("long")["last"] >= last for node in others))
    ask("kill", nodes.index(old))
    for node in others:
        node.fill_to(100)
    until("an upload from full disks", lambda: leader(others, "long").replica("long")["bytes"] < MIB)
    start([nodes.index(old)])
    until_trouble("throttles writes")
    for node in others:
        node.empty()
    kinesis.delete_stream(StreamName="long")
    succeeds("status", "--wait")


def a_restore_counts_no_expired_records():
    """A slow backup copies the shard first, and then a buffer that has read on. Replaces the cluster."""
    kinesis.create_stream(StreamName="source", ShardCount=1)
    arn = kinesis.describe_stream_summary(StreamName="source")["StreamDescriptionSummary"]["StreamARN"]
    s3.create_bucket(Bucket="copies")
    source = {"KinesisStreamARN": arn, "RoleARN": ROLE}
    deliver_to("copies", "copy", DeliveryStreamType="KinesisStreamAsSource", KinesisStreamSourceConfiguration=source)
    kinesis.put_record(StreamName="source", PartitionKey="k", Data="." * 300_000 + "\n")
    with ThreadPoolExecutor() as threads:
        backup = threads.submit(succeeds, "backup", DIRECTORY / "slow", "--bytes-per-second=100000")
        until("the backup", lambda: kinesis.put_record(StreamName="source", PartitionKey="k", Data="\n") and backup.done())
        backup.result()
    for n in range(3):
        ask("kill", n)
        shutil.rmtree(f"{nodes[n].directory}/data")
    start(range(3), **{"await-restore": "true"})
    succeeds("restore", DIRECTORY / "slow")
    succeeds("cluster", "resume")
    kinesis.put_record(StreamName="source", PartitionKey="k", Data="restored\n")
    until("the new record", lambda: "restored" in delivered("copies"))
    assert of_firehose("records_expired_total", "copy") == 0
    firehose.delete_delivery_stream(DeliveryStreamName="copy")


def nothing_is_uploaded_while_the_locations_differ():
    FLAGS.update({"tier-local-retention-seconds": 0, "tier-object-bytes": MIB, "await-restore": "false"})
    for n in range(3):
        ask("kill", n)
    start([0, 1])
    start([2], **{"tier-url": FLAGS["tier-url"] + "x"})
    before = objects().keys()
    kinesis.create_stream(StreamName="stream", ShardCount=1)
    for text in texts():
        kinesis.put_record(StreamName="stream", PartitionKey="k", Data=text)
    until("an upload or a refusal", lambda: objects().keys() - before or metric('failures_total{operation="upload"}'))
    until_trouble("different tier locations", "some/prefixx/")
    assert not objects().keys() - before
    restart([2])


def fill_all_kinds():
    """Returns the video stream and its fragments. Both delivery streams lack their bucket."""
    settings = {"FifoTopic": "true", "ContentBasedDeduplication": "true", "ArchivePolicy": '{"MessageRetentionPeriod":1}'}
    topic = sns.create_topic(Name="archive.fifo", Attributes=settings)["TopicArn"]
    for name in ("buffer", "expiring"):
        s3.create_bucket(Bucket=name)
        deliver_to(name, name)
        s3.delete_bucket(Bucket=name)
    for text in texts():
        sns.publish(TopicArn=topic, Message=text, MessageGroupId="g")
        for name in ("buffer", "expiring"):
            firehose.put_record(DeliveryStreamName=name, Record={"Data": text + "\n"})
            # The flush that fails has only the first record.
            until("a failed flush", lambda: text != texts()[0] or of_firehose("failures_total", name))
    camera, clip = video.create(), b"".join(fragment(40 * n, block(length=6000)) for n in range(900))
    return camera, persisted(video.put(camera, header() + clip))


def a_missing_object_is_found_and_put_back():
    """Nobody reads the stream before the listing has found it."""
    key = keys("stream")[1]
    succeeds("backup", BACKUPS, "--only=stream")
    store.delete_object(Bucket="tier", Key=key)
    until_trouble(key.rsplit("/", 1)[1] + " is missing")
    assert metric("objects_damaged") >= 1
    lost = covered("stream", millrace("status")[1])
    assert read("stream") == (texts()[: lost.start], "DataDamaged")
    assert millrace("repair-tier")[0] == 8
    assert "put back" in succeeds("repair-tier", BACKUPS, "--accept-loss")
    assert read("stream") == (texts(), None)
    assert metric("objects_damaged") == 0
    succeeds("status", "--wait")


def damage_all_kinds(camera):
    """Harms each resource's second object. The restart empties the caches."""
    harmed = {name: keys(name)[1] for name in ("stream", "archive.fifo", "buffer", "expiring", camera)}
    for n in range(3):
        ask("kill", n)
    for name, key in harmed.items():
        good = content(key)
        if name == "stream":
            store.put_object(Bucket="tier", Key=key, Body=bytes([good[0] ^ 1]) + good[1:])
        elif name == "archive.fifo":
            store.put_object(Bucket="tier", Key=key, Body=good[:100])
        else:
            store.delete_object(Bucket="tier", Key=key)
    start(range(3))
    return harmed


def lose(key):
    said = succeeds("repair-tier", "--accept-loss", "--object", key)
    assert "declared lost" in said, said
    return said


def without(numbers, first=0):
    return [text for n, text in enumerate(texts(), first) if n not in numbers]


def a_delivery_stream_goes_on(key):
    s3.create_bucket(Bucket="buffer")
    until_shown("DataDamaged", "firehose", "show", "buffer")
    assert of_firehose("failures_total", "buffer") > 0
    before, lost = delivered("buffer"), covered("buffer", lose(key))
    assert before == texts()[: lost.start]
    until("the other records", lambda: delivered("buffer") == without(lost))
    until("the loss to be counted", lambda: of_firehose("records_expired_total", "buffer") == len(lost))
    until("an empty buffer", lambda: of_firehose("backlog_bytes", "buffer") == 0)


def a_stream_and_its_mapping_go_on(key):
    """The mapping's filter rejects all records, so it needs no runner."""
    with zipfile.ZipFile(archive := io.BytesIO(), "w") as files:
        files.writestr("bootstrap", "")
    function = {"Role": ROLE, "Runtime": "provided.al2023", "Handler": "none", "Code": {"ZipFile": archive.getvalue()}}
    functions.create_function(FunctionName="reader", **function)
    mapping = functions.create_event_source_mapping(
        FunctionName="reader",
        EventSourceArn=kinesis.describe_stream_summary(StreamName="stream")["StreamDescriptionSummary"]["StreamARN"],
        StartingPosition="TRIM_HORIZON",
        FilterCriteria={"Filters": [{"Pattern": '{"partitionKey": ["other"]}'}]},
    )

    def result():
        return functions.get_event_source_mapping(UUID=mapping["UUID"]).get("LastProcessingResult", "")

    until("the mapping's error", lambda: "DataDamaged" in result())
    until_trouble(key.rsplit("/", 1)[1] + " is damaged")
    lost = covered("stream", lose(key))
    assert read("stream") == (without(lost), None)
    until("the mapping to pass the loss", lambda: "were lost" in result())


def a_replay_goes_on(key):
    url = sqs.create_queue(QueueName="replayed.fifo", Attributes={"FifoQueue": "true"})["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    topic = sns.list_topics()["Topics"][0]["TopicArn"]
    since = sns.get_topic_attributes(TopicArn=topic)["Attributes"]["BeginningArchiveTime"]
    policy = json.dumps({"PointType": "Timestamp", "StartingPoint": since})
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes={"RawMessageDelivery": "true", "ReplayPolicy": policy})
    until_shown("DataDamaged", "topic", "show", "archive.fifo")
    for text in without(covered("archive.fifo", lose(key)), first=1):
        [message] = until("a message", lambda: sqs.receive_message(QueueUrl=url, WaitTimeSeconds=1).get("Messages"))
        assert message["Body"] == text, message["Body"][:6]
        sqs.delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])


def video_goes_on(key, camera, numbers):
    def play():
        media = video.media.get_media(StreamName=camera, StartSelector={"StartSelectorType": "EARLIEST"})["Payload"].read()
        return [number.encode() in media for number in numbers], media

    try:
        assert b"DATA_DAMAGED" in play()[1]
    except ClientError as error:
        assert code(error) == "DataDamaged", error
    assert re.search(r"video of .*, 2\S+Z to 2\S+Z", lose(key))
    played, media = play()
    assert b"AWS_KINESISVIDEO_ERROR_CODE" not in media
    assert [is_played for is_played, _ in itertools.groupby(played)][-2:] == [False, True]


def unreadable_records_expire():
    s3.create_bucket(Bucket="expiring")
    restart(range(3), **{"firehose-retention-seconds": 2})
    until("the backlog to expire", lambda: of_firehose("records_expired_total", "expiring"))
    firehose.put_record(DeliveryStreamName="expiring", Record={"Data": "new\n"})
    until("a new record", lambda: "new" in delivered("expiring"))


def a_failing_store_is_shown():
    succeeds("status", "--wait")
    succeeds("backup", BACKUPS)
    ask("kill", "store")
    until_trouble("Tiered storage fails on node")


if __name__ == "__main__":
    a_new_leader_uploads_from_full_disks()
    say("uploaded from full disks")
    a_restore_counts_no_expired_records()
    nothing_is_uploaded_while_the_locations_differ()
    say("restored, and corrected a location")
    camera, numbers = fill_all_kinds()
    a_missing_object_is_found_and_put_back()
    harmed = damage_all_kinds(camera)
    say("put an object back")
    a_delivery_stream_goes_on(harmed["buffer"])
    a_stream_and_its_mapping_go_on(harmed["stream"])
    a_replay_goes_on(harmed["archive.fifo"])
    video_goes_on(harmed[camera], camera, numbers)
    say("all readers went on")
    unreadable_records_expire()
    a_failing_store_is_shown()
