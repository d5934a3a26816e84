#!/usr/bin/env python3
"""Sends numbered records by all three sources while servers are killed, and reads them back.

    firehose/failover.py URL

Each line of its output names a victim: "store", or a delivery stream whose leader is to be killed.
A line of input says that the victim runs again.
"""

import collections
import datetime
import io
import json
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import fastavro
import pyarrow.parquet

from support.cluster import client
from support.disks import until

RECORDS = int(os.environ.get("FIREHOSE_RECORDS", 6_000))
KILLS = int(os.environ.get("FIREHOSE_KILLS", 2))
VICTIMS = ["streamed", "store", "direct", "published"]
ROLE = "arn:aws:iam::000000000000:role/delivery"
COLUMNS = {"n": "bigint", "half": "double", "odd": "boolean", "tags": "array<string>", "day": "date"}
BUCKET = "failover"
CHUNK = 200

firehose, glue, kinesis, s3, sns = (
    client(sys.argv[1], service=service, retries={"mode": "legacy", "max_attempts": 12})
    for service in ("firehose", "glue", "kinesis", "s3", "sns")
)


def row(n):
    day = datetime.date(2026, 1, 1 + n % 3)
    return {"n": n, "half": n / 2, "odd": n % 2 == 1, "tags": [f"t{n}"], "day": day}


def create(name, options=None, **source):
    conversion = {
        "SchemaConfiguration": {"DatabaseName": "db", "TableName": "rows", "RoleARN": ROLE},
        "InputFormatConfiguration": {"Deserializer": {"OpenXJsonSerDe": {}}},
        "OutputFormatConfiguration": {"Serializer": {"ParquetSerDe": {}}},
    }
    destination = {
        "RoleARN": ROLE,
        "BucketARN": f"arn:aws:s3:::{BUCKET}",
        "Prefix": f"{name}/",
        "ErrorOutputPrefix": "errors/",
        "DataFormatConversionConfiguration": conversion,
        **(options or {}),
    }
    return firehose.create_delivery_stream(
        DeliveryStreamName=name, ExtendedS3DestinationConfiguration=destination, **source
    )["DeliveryStreamARN"]


def set_up():
    """Returns the topic's ARN."""
    s3.create_bucket(Bucket=BUCKET)
    glue.create_database(DatabaseInput={"Name": "db"})
    columns = [{"Name": name, "Type": kind} for name, kind in COLUMNS.items()]
    glue.create_table(DatabaseName="db", TableInput={"Name": "rows", "StorageDescriptor": {"Columns": columns}})
    query = {"MetadataExtractionQuery": "{day: .day}", "JsonParsingEngine": "JQ-1.6"}
    parameters = [{"ParameterName": name, "ParameterValue": value} for name, value in query.items()]
    processors = [{"Type": "MetadataExtraction", "Parameters": parameters}]
    partitioned = {
        "Prefix": "direct/!{partitionKeyFromQuery:day}/",
        "DynamicPartitioningConfiguration": {"Enabled": True},
        "ProcessingConfiguration": {"Enabled": True, "Processors": processors},
    }
    create("direct", partitioned)
    kinesis.create_stream(StreamName="source", ShardCount=1)
    arn = kinesis.describe_stream_summary(StreamName="source")["StreamDescriptionSummary"]["StreamARN"]
    # A source is read from its end, so this record must not arrive.
    kinesis.put_record(StreamName="source", PartitionKey="early", Data=json.dumps(row(-1), default=str))
    source = {"KinesisStreamARN": arn, "RoleARN": ROLE}
    published = create("published", Tags=[{"Key": "millrace:format", "Value": "avro"}])
    topic = sns.create_topic(Name="topic")["TopicArn"]
    attributes = {"SubscriptionRoleArn": ROLE, "RawMessageDelivery": "true"}
    sns.subscribe(TopicArn=topic, Protocol="firehose", Endpoint=published, Attributes=attributes)
    create("streamed", DeliveryStreamType="KinesisStreamAsSource", KinesisStreamSourceConfiguration=source)
    return topic


def send(topic, chunk):
    texts = [json.dumps(row(n), default=str) for n in range(RECORDS)[chunk * CHUNK :][:CHUNK]]
    if chunk % 3 == 0:
        reply = firehose.put_record_batch(DeliveryStreamName="direct", Records=[{"Data": text} for text in texts])
        assert reply["FailedPutCount"] == 0, reply
    elif chunk % 3 == 1:
        records = [{"Data": text, "PartitionKey": text[:16]} for text in texts]
        while records:
            results = kinesis.put_records(StreamName="source", Records=records)["Records"]
            records = [record for record, result in zip(records, results) if "ErrorCode" in result]
    else:
        for start in range(0, len(texts), 10):
            entries = [{"Id": str(n), "Message": text} for n, text in enumerate(texts[start : start + 10])]
            assert not sns.publish_batch(TopicArn=topic, PublishBatchRequestEntries=entries).get("Failed")


def reshard(count):
    summary = lambda: kinesis.describe_stream_summary(StreamName="source")["StreamDescriptionSummary"]
    until("the last resharding", lambda: summary()["StreamStatus"] == "ACTIVE")
    shards = kinesis.list_shards(StreamName="source", ShardFilter={"Type": "AT_LATEST"})["Shards"]
    ids = [shard["ShardId"] for shard in shards]
    if count == 2:
        kinesis.split_shard(StreamName="source", ShardToSplit=ids[0], NewStartingHashKey=str(1 << 127))
    else:
        kinesis.merge_shards(StreamName="source", ShardToMerge=ids[0], AdjacentShardToMerge=ids[1])


def read_new(objects):
    """Adds the numbers in each new object, and returns how often each number was found."""
    for page in s3.get_paginator("list_objects_v2").paginate(Bucket=BUCKET):
        for key in {item["Key"] for item in page.get("Contents", [])} - objects.keys():
            body = io.BytesIO(s3.get_object(Bucket=BUCKET, Key=key)["Body"].read())
            assert not key.startswith("errors/"), body.read(500)
            is_avro = key.startswith("published/")
            rows = list(fastavro.reader(body)) if is_avro else pyarrow.parquet.ParquetFile(body).read().to_pylist()
            for found in rows:
                # repr() also tells 1 from 1.0 and True.
                assert repr(found) == repr(row(int(found["n"]))), (key, found)
                assert not key.startswith("direct/") or key.startswith(f"direct/{found['day']}/"), (key, found)
            objects[key] = [found["n"] for found in rows]
    return collections.Counter(n for numbers in objects.values() for n in numbers)


def main():
    topic, chunks = set_up(), -(-RECORDS // CHUNK)
    with ThreadPoolExecutor(6) as threads:
        for kill in range(KILLS):
            share = range(chunks * kill // KILLS, chunks * (kill + 1) // KILLS)
            sends = [threads.submit(send, topic, chunk) for chunk in share]
            reshard(2 - kill % 2)
            sends[len(sends) // 3].result()
            print(VICTIMS[kill % len(VICTIMS)], flush=True)
            input()
            for sent in sends:
                sent.result()
    objects = {}
    until("all records", lambda: len(read_new(objects)) >= RECORDS or time.sleep(0.5))
    # Duplicates get another interval to appear. Objects may have been replaced, so all are read again.
    time.sleep(1.5)
    found = read_new({})
    wrong = {n: found[n] for n in found.keys() | range(RECORDS) if found[n] != (0 <= n < RECORDS)}
    assert not wrong, f"{len(wrong)} records have a wrong count, such as {list(wrong.items())[:10]}"
    print(f"{RECORDS} records once each in {len(objects)} objects, after {KILLS} kills", file=sys.stderr)


main()
