"""Records: put, and read in their order."""

import hashlib
import time

from support.cluster import check, equal, rejected


@check
def records_are_read_in_the_order_in_which_they_were_put(cluster):
    """one shard gives all records with their keys, data and rising sequence numbers"""
    name = cluster.stream()
    numbers = []
    for number in range(20):
        answer = cluster[number].put_record(StreamName=name, PartitionKey=f"k{number % 3}", Data=b"%d" % number)
        equal(answer["ShardId"], "shardId-000000000000", "shard")
        numbers.append(int(answer["SequenceNumber"]))
    equal(numbers, sorted(set(numbers)), "order of sequence numbers")
    found, last = cluster.read(name, "shardId-000000000000")
    equal([record["Data"] for record in found], [b"%d" % number for number in range(20)], "data")
    equal([int(record["SequenceNumber"]) for record in found], numbers, "sequence numbers")
    equal([record["PartitionKey"] for record in found][:3], ["k0", "k1", "k2"], "keys")
    equal(last["MillisBehindLatest"], 0, "lag")


@check
def a_record_goes_to_the_shard_that_has_its_hash_key(cluster):
    """the MD5 of the partition key decides, or the explicit hash key"""
    name = cluster.stream(4)
    ranges = {shard["ShardId"]: shard["HashKeyRange"] for shard in cluster.shards(name)}

    def shard_of(key):
        has = [
            shard
            for shard, of in ranges.items()
            if int(of["StartingHashKey"]) <= key <= int(of["EndingHashKey"])
        ]
        equal(len(has), 1, f"shards that have {key}")
        return has[0]

    entries = [{"Data": b"x", "PartitionKey": f"key-{number}"} for number in range(50)]
    answer = cluster[1].put_records(StreamName=name, Records=entries)
    equal(answer["FailedRecordCount"], 0, "failures")
    for entry, put in zip(entries, answer["Records"], strict=True):
        digest = int.from_bytes(hashlib.md5(entry["PartitionKey"].encode()).digest())
        equal(put["ShardId"], shard_of(digest), "shard")
    for key in (0, 2**127, 2**128 - 1):
        put = cluster[2].put_record(StreamName=name, Data=b"x", PartitionKey="any", ExplicitHashKey=str(key))
        equal(put["ShardId"], shard_of(key), "shard of an explicit key")


@check
def reading_begins_where_an_iterator_says(cluster):
    """at and after a sequence number, at a time, with the oldest record, and behind the last one"""
    name, shard = cluster.stream(), "shardId-000000000000"
    puts = [cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"%d" % n) for n in range(3)]
    second = puts[1]["SequenceNumber"]

    def data(**position):
        return [record["Data"] for record in cluster.read(name, shard, **position)[0]]

    equal(data(ShardIteratorType="AT_SEQUENCE_NUMBER", StartingSequenceNumber=second), [b"1", b"2"], "at")
    equal(data(ShardIteratorType="AFTER_SEQUENCE_NUMBER", StartingSequenceNumber=second), [b"2"], "after")
    equal(data(ShardIteratorType="AT_TIMESTAMP", Timestamp=time.time() - 3600), [b"0", b"1", b"2"], "time")
    latest = {"StreamName": name, "ShardId": shard, "ShardIteratorType": "LATEST"}
    iterator = cluster[1].get_shard_iterator(**latest)["ShardIterator"]
    cluster[2].put_record(StreamName=name, PartitionKey="k", Data=b"new")
    found = cluster[0].get_records(ShardIterator=iterator)["Records"]
    equal([record["Data"] for record in found], [b"new"], "latest")


@check
def a_sequence_number_beyond_the_last_record_is_rejected(cluster):
    """a reader would pass over the records that come until then"""
    name = cluster.stream()
    put = cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"x")
    begin = {"StreamName": name, "ShardId": put["ShardId"], "ShardIteratorType": "AFTER_SEQUENCE_NUMBER"}
    cluster[1].get_shard_iterator(StartingSequenceNumber=put["SequenceNumber"], **begin)
    # The record's index begins at this bit.
    beyond = str(int(put["SequenceNumber"]) + (1 << 80))
    rejected("InvalidArgumentException", cluster[2].get_shard_iterator, StartingSequenceNumber=beyond, **begin)


@check
def values_out_of_range_are_judged_by_the_operation(cluster):
    """0 asks for no order, a time before 1970 is the beginning, and milliseconds are the future"""
    name = cluster.stream()
    put = cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"x", SequenceNumberForOrdering="0")
    begin = {"StreamName": name, "ShardId": put["ShardId"], "ShardIteratorType": "AT_TIMESTAMP"}
    iterator = cluster.raw("GetShardIterator", Timestamp=-62135596800, **begin)
    equal(len(cluster.raw("GetRecords", **iterator)["Records"]), 1, "records")
    error = cluster.raw("GetShardIterator", Timestamp=1622282661795, **begin)
    equal(error["__type"], "InvalidArgumentException")
    assert "timestampInMillis: 1622282661795000," in error["message"], error


@check
def a_stream_that_ignores_partition_keys_stays_on_demand(cluster):
    """once provisioned, it could not go back to partition keys"""
    name = cluster.stream()
    arn = cluster[0].describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]["StreamARN"]
    cluster[0].update_stream_mode(StreamARN=arn, StreamModeDetails={"StreamMode": "ON_DEMAND"})
    cluster[1].update_stream_record_distribution_strategy(StreamARN=arn, RecordDistributionStrategy="AUTO")
    provisioned = {"StreamARN": arn, "StreamModeDetails": {"StreamMode": "PROVISIONED"}}
    rejected("InvalidArgumentException", cluster[2].update_stream_mode, **provisioned)


@check
def a_limit_cuts_an_answer_and_the_next_one_goes_on(cluster):
    """every record is read once, whatever the limit is"""
    name = cluster.stream()
    entries = [{"Data": b"%d" % number, "PartitionKey": "k"} for number in range(25)]
    cluster[0].put_records(StreamName=name, Records=entries)
    found, _ = cluster.read(name, "shardId-000000000000", limit=10)
    equal([record["Data"] for record in found], [entry["Data"] for entry in entries], "data")


@check
def what_is_wrong_with_a_call_is_said_in_the_words_of_the_service(cluster):
    """streams, shards, iterators and sizes that are none"""
    rejected("ResourceNotFoundException", cluster[0].describe_stream, StreamName="nobody")
    put = {"PartitionKey": "k", "Data": b"x"}
    rejected("ResourceNotFoundException", cluster[1].put_record, StreamName="nobody", **put)
    name = cluster.stream()
    position = {"StreamName": name, "ShardIteratorType": "LATEST"}
    rejected("ResourceNotFoundException", cluster[0].get_shard_iterator, ShardId="shardId-000000000009", **position)
    rejected("InvalidArgumentException", cluster[1].get_records, ShardIterator="AAAA")
    large = {"PartitionKey": "k", "Data": bytes(1 << 20)}
    rejected("InvalidArgumentException", cluster[2].put_record, StreamName=name, **large)


@check
def a_shard_is_read_five_times_a_second(cluster):
    """more calls are rejected for a moment, whichever nodes they go to"""
    name, shard = cluster.stream(), "shardId-000000000000"
    begin = {"StreamName": name, "ShardId": shard, "ShardIteratorType": "LATEST"}
    iterator = cluster[0].get_shard_iterator(**begin)["ShardIterator"]
    impatient = cluster.impatient("kinesis")
    rejections = 0
    for turn in range(60):
        try:
            impatient[turn % len(impatient)].get_records(ShardIterator=iterator)
        except impatient[0].exceptions.ProvisionedThroughputExceededException:
            rejections += 1
    equal(rejections > 0, True, "rejections")
    equal(cluster[1].get_records(ShardIterator=iterator)["Records"], [], "records, with patience")
