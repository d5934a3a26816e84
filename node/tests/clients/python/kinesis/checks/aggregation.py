"""Many records in one, in the format of the Kinesis Producer Library, by AWS's own package for it."""

import base64

from aws_kinesis_agg.aggregator import RecordAggregator
from aws_kinesis_agg.deaggregator import iter_deaggregate_records
from support.cluster import check, equal

FIRST = "shardId-000000000000"


def put(client, name, record):
    """Puts an aggregated record as its library says."""
    key, hash_key, data = record.get_contents()
    explicit = {"ExplicitHashKey": hash_key} if hash_key else {}
    return client.put_record(StreamName=name, PartitionKey=key, Data=data, **explicit)


def taken_apart(records):
    """Key, data and place of each record that a program put."""
    for record in iter_deaggregate_records(records, "Boto3"):
        record = record["kinesis"]
        is_aggregated = record.get("aggregated", False)
        data = base64.b64decode(record["data"]) if is_aggregated else record["data"]
        yield record["partitionKey"], data, record.get("subSequenceNumber")


@check
def aggregated_records_are_taken_apart_again(cluster):
    """keys and data come back in their order, between records that were put alone"""
    name, aggregator = cluster.stream(), RecordAggregator()
    sent = [(f"key-{number % 3}", bytes([number, 0, 255]) * number) for number in range(50)]
    cluster[0].put_record(StreamName=name, PartitionKey="alone", Data=b"before")
    for key, data in sent:
        equal(aggregator.add_user_record(key, data), None, "a full record")
    put(cluster[1], name, aggregator.clear_and_get())
    cluster[2].put_record(StreamName=name, PartitionKey="alone", Data=b"after")
    records, _ = cluster.read(name, FIRST)
    equal(len(records), 3, "records of the stream")
    found = list(taken_apart(records))
    expected = [(key, data, place) for place, (key, data) in enumerate(sent)]
    equal(found, [("alone", b"before", None), *expected, ("alone", b"after", None)], "records")


@check
def an_aggregated_record_may_be_as_large_as_any(cluster):
    """what the library takes for full, the stream takes, and it goes where its hash key says"""
    name, aggregator, full = cluster.stream(2), RecordAggregator(), None
    last, count = str(2**128 - 1), 0
    while full is None:
        full = aggregator.add_user_record("key", bytes(10_000), last)
        count += 1
    equal(put(cluster[0], name, full)["ShardId"], "shardId-000000000001", "shard")
    records, _ = cluster.read(name, "shardId-000000000001")
    # The one that did not fit is in the next record.
    equal(len(list(taken_apart(records))), count - 1, "records")
