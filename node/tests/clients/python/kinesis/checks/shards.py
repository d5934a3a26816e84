"""Shards that are split and merged."""

from support.cluster import check, equal, rejected

FIRST = "shardId-000000000000"


@check
def a_split_shard_gives_its_records_and_then_its_children(cluster):
    """records go to the children from then on, and the parent can be read to its end"""
    name = cluster.stream()
    cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"before")
    cluster[1].split_shard(StreamName=name, ShardToSplit=FIRST, NewStartingHashKey=str(2**127))
    low = cluster[2].put_record(StreamName=name, PartitionKey="k", ExplicitHashKey="0", Data=b"low")
    high = cluster[0].put_record(StreamName=name, PartitionKey="k", ExplicitHashKey=str(2**127), Data=b"high")
    equal(cluster.until_active(name)["OpenShardCount"], 2, "open shards")
    after = {cluster[0].put_record(StreamName=name, PartitionKey="k", ExplicitHashKey=str(key), Data=b"x")["ShardId"]
             for key in (0, 2**128 - 1)}
    equal(after, {"shardId-000000000001", "shardId-000000000002"}, "shards after the split")
    parent, last = cluster.read(name, FIRST)
    equal(parent[0]["Data"], b"before", "first record of the parent")
    equal(last.get("NextShardIterator"), None, "iterator behind the end")
    children = {child["ShardId"]: child["ParentShards"] for child in last["ChildShards"]}
    equal(children, {"shardId-000000000001": [FIRST], "shardId-000000000002": [FIRST]}, "children")
    everything = [record["Data"] for record in parent]
    for child in children:
        everything += [record["Data"] for record in cluster.read(name, child)[0]]
    equal(sorted(everything), sorted([b"before", b"low", b"high", b"x", b"x"]), "all records")
    numbers = [int(put["SequenceNumber"]) for put in (low, high)]
    equal(min(numbers) > int(parent[0]["SequenceNumber"]), True, "numbers rise over a split")


def _closed(cluster):
    """A stream whose first shard has one record and is closed."""
    name = cluster.stream()
    cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"last")
    cluster[1].split_shard(StreamName=name, ShardToSplit=FIRST, NewStartingHashKey=str(2**127))
    cluster.until_active(name)
    return name


@check
def the_end_of_a_shard_is_a_reply_of_its_own(cluster):
    """the last records come with an iterator; the end has no such member, not even null"""
    begin = {"StreamName": _closed(cluster), "ShardId": FIRST, "ShardIteratorType": "TRIM_HORIZON"}
    last = cluster.raw("GetRecords", **cluster.raw("GetShardIterator", **begin))
    equal((len(last["Records"]), sorted(last)), (1, ["MillisBehindLatest", "NextShardIterator", "Records"]))
    end = cluster.raw("GetRecords", ShardIterator=last["NextShardIterator"])
    equal((end["Records"], sorted(end)), ([], ["ChildShards", "MillisBehindLatest", "Records"]))


@check
def nothing_is_read_after_the_end_of_a_shard(cluster):
    """an iterator may begin at the EndingSequenceNumber, but not after it"""
    name = _closed(cluster)
    number = cluster.shards(name)[0]["SequenceNumberRange"]["EndingSequenceNumber"]
    records, end = cluster.read(name, FIRST, ShardIteratorType="AT_SEQUENCE_NUMBER", StartingSequenceNumber=number)
    equal((records, len(end["ChildShards"])), ([], 2), "records and children")
    after = {"ShardId": FIRST, "ShardIteratorType": "AFTER_SEQUENCE_NUMBER", "StartingSequenceNumber": number}
    message = rejected("InvalidArgumentException", cluster[0].get_shard_iterator, StreamName=name, **after)
    assert message.endswith("SequenceNumber has reached max possible value for the shard."), message


@check
def neighbours_are_merged(cluster):
    """the child has both ranges and both parents; others than neighbours are rejected"""
    name = cluster.stream(3)
    merge = {"StreamName": name, "ShardToMerge": FIRST}
    rejected("InvalidArgumentException", cluster[0].merge_shards, AdjacentShardToMerge="shardId-000000000002", **merge)
    cluster[1].merge_shards(AdjacentShardToMerge="shardId-000000000001", **merge)
    cluster.until_active(name)
    shards = {shard["ShardId"]: shard for shard in cluster.shards(name)}
    child = shards["shardId-000000000003"]
    equal(child["ParentShardId"], FIRST, "parent")
    equal(child["AdjacentParentShardId"], "shardId-000000000001", "other parent")
    equal(child["HashKeyRange"]["StartingHashKey"], "0", "first hash key")
    equal("EndingSequenceNumber" in shards[FIRST]["SequenceNumberRange"], True, "end of the parent")
    equal("EndingSequenceNumber" in child["SequenceNumberRange"], False, "end of the child")
    latest = cluster.shards(name, ShardFilter={"Type": "AT_LATEST"})
    equal([shard["ShardId"] for shard in latest], ["shardId-000000000002", "shardId-000000000003"], "open")


@check
def a_stream_is_scaled_to_a_number_of_shards(cluster):
    """all hash keys have one open shard afterwards; more than double is rejected"""
    name = cluster.stream(2)
    scale = {"StreamName": name, "ScalingType": "UNIFORM_SCALING"}
    rejected("InvalidArgumentException", cluster[0].update_shard_count, TargetShardCount=5, **scale)
    for target in (3, 6, 4):
        answer = cluster[1].update_shard_count(TargetShardCount=target, **scale)
        equal(answer["TargetShardCount"], target, "target")
        equal(cluster.until_active(name)["OpenShardCount"], target, "open shards")
        ranges = [shard["HashKeyRange"] for shard in cluster.shards(name, ShardFilter={"Type": "AT_LATEST"})]
        ranges = sorted((int(of["StartingHashKey"]), int(of["EndingHashKey"])) for of in ranges)
        following = [first for first, _ in ranges[1:]] + [2**128]
        equal([last + 1 for _, last in ranges], following, "hash keys without a gap")


@check
def a_stream_is_changed_by_one_call_at_a_time(cluster):
    """an on-demand stream scales by itself"""
    name = cluster.stream(shards=None)
    equal(len(cluster.shards(name)), 4, "shards")
    split = {"StreamName": name, "ShardToSplit": FIRST, "NewStartingHashKey": "5"}
    rejected("ValidationException", cluster[0].split_shard, **split)
