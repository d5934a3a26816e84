"""Idempotent producers, through the sample in their documentation."""

import json
import uuid
from pathlib import Path

from support.cluster import check, client, equal, rejected

DOCUMENT = Path(__file__).parents[6] / "api/services/kinesis/producers.md"
SAMPLE = {}
exec(DOCUMENT.read_text().split("```python")[1].split("```")[0], SAMPLE)
LOW, HIGH = "0", str(2**128 - 1)


def _producer(cluster, node=0, name=None, account="test"):
    endpoint = cluster.endpoints[node % len(cluster.endpoints)]
    kinesis = client(endpoint, account, service="kinesis")
    return SAMPLE["Producer"](kinesis, name or str(uuid.uuid4()))


def _record(text, hash_key=LOW, size=0):
    return {"PartitionKey": "k", "ExplicitHashKey": hash_key, "Data": text.ljust(size).encode()}


def _texts(cluster, name):
    shards = [cluster.read(name, shard["ShardId"])[0] for shard in cluster.shards(name)]
    return ["".join(record["Data"].decode().strip() for record in shard) for shard in shards]


def _shard(number):
    return f"shardId-{number:012}"


@check
def a_producers_retry_is_stored_once_after_a_merge_and_a_split(cluster):
    """the parents have different calls, and one of them has throttled a part of the last one"""
    name, first = cluster.stream(shards=2), _producer(cluster)
    old = [_record("a"), _record("b", HIGH)]
    first.put(name, 1, old)
    # Two large records never fit into one second. The small one would.
    last = [_record("c", size=600_000), _record("d", size=600_000), _record("e")]
    first.sequence = 2
    partial = first.kinesis.put_records(StreamName=name, Records=last)["Records"]
    equal(["ErrorCode" in record for record in partial], [False, True, True], "throttled records")
    cluster[0].merge_shards(StreamName=name, ShardToMerge=_shard(0), AdjacentShardToMerge=_shard(1))
    cluster.until_active(name)
    places = first.put(name, 2, last)
    equal(places[0], partial[0], "place of the record in the parent")
    equal(first.put(name, 2, last), places, "places of a call in a parent and its child")
    cluster[0].split_shard(StreamName=name, ShardToSplit=_shard(2), NewStartingHashKey="1000")
    cluster.until_active(name)
    successor = _producer(cluster, 1, first.id)
    equal(successor.put(name, 2, last), places, "places after the split")
    rejected("ProducerSequencePassedException", lambda: successor.put(name, 1, old))
    rejected("ProducerSequenceReusedException", lambda: successor.put(name, 2, [_record("x")]))
    successor.put(name, 9, [_record("f"), _record("g", HIGH)])
    equal(_texts(cluster, name), ["ac", "b", "de", "f", "g"], "records of each shard")


@check
def producers_do_not_suppress_each_other(cluster):
    """PutRecord on an encrypted stream, whose envelopes differ in each attempt"""
    name = cluster.stream()
    cluster[0].start_stream_encryption(
        StreamName=name, EncryptionType="KMS", KeyId="alias/aws/kinesis")
    for producer in [_producer(cluster), _producer(cluster)] * 2:
        reply = producer.kinesis.put_record(StreamName=name, **_record("a"))
        equal(reply["EncryptionType"], "KMS", "encryption")
    for producer, sequence in (_producer(cluster, name="short"), 1), (_producer(cluster), -1):
        rejected("InvalidArgumentException", lambda: producer.put(name, sequence, [_record("x")]))
    equal(_texts(cluster, name), ["aa"], "records")


@check
def accounts_have_their_own_producer_ids(cluster):
    """the same call under the same id is stored for each account"""
    name, own = cluster.stream(), _producer(cluster)
    arn, account = cluster.until_active(name)["StreamARN"], "111122223333"
    grant = {"Effect": "Allow", "Principal": {"AWS": account}, "Action": "kinesis:PutRecord"}
    policy = {"Version": "2012-10-17", "Statement": [grant | {"Resource": arn}]}
    cluster[0].put_resource_policy(ResourceARN=arn, Policy=json.dumps(policy))
    for producer in [own, _producer(cluster, name=own.id, account=account)] * 2:
        producer.kinesis.put_record(StreamARN=arn, **_record("a"))
    equal(_texts(cluster, name), ["aa"], "records")


@check
def a_producers_records_without_keys_are_stored_once(cluster):
    """the strategy AUTO spreads them in the same way for each retry"""
    name = cluster.stream(
        shards=0, StreamModeDetails={"StreamMode": "ON_DEMAND"}, RecordDistributionStrategy="AUTO")
    producer, records = _producer(cluster), [{"Data": b"a"}] * 500
    places = producer.put(name, 0, records)
    equal(len({place["ShardId"] for place in places}), 4, "shards")
    equal(producer.put(name, 0, records), places, "places")
