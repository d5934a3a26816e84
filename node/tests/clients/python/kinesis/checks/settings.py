"""Streams: create, list, change, delete."""

import json

from support.cluster import check, equal, rejected


@check
def a_stream_is_created_once(cluster):
    """another call with the name is rejected, and the name is free after the stream was deleted"""
    name = cluster.stream()
    rejected("ResourceInUseException", cluster[1].create_stream, StreamName=name, ShardCount=1)
    equal(name in cluster[2].list_streams()["StreamNames"], True, "in the list")
    cluster[0].delete_stream(StreamName=name)
    rejected("ResourceNotFoundException", cluster[1].describe_stream, StreamName=name)
    cluster[2].create_stream(StreamName=name, ShardCount=2)
    equal(len(cluster.shards(name)), 2, "shards of the new one")


@check
def a_new_stream_is_told_from_an_earlier_one(cluster):
    """sequence numbers of a deleted stream are rejected, even if both were created in one second"""
    name, numbers = cluster.stream(), []
    after = {"StreamName": name, "ShardId": "shardId-000000000000", "ShardIteratorType": "AFTER_SEQUENCE_NUMBER"}
    for _ in range(4):
        put = cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"x")
        for number in numbers:
            message = rejected("InvalidArgumentException", cluster[0].get_shard_iterator, StartingSequenceNumber=number, **after)
            assert message.endswith("did not come from this stream."), message
        numbers.append(put["SequenceNumber"])
        cluster[0].delete_stream(StreamName=name)
        cluster[0].create_stream(StreamName=name, ShardCount=1)


@check
def settings_are_changed_and_shown(cluster):
    """retention, encryption, monitoring, sizes and mode"""
    name = cluster.stream()
    at = {"StreamName": name}
    cluster[0].increase_stream_retention_period(RetentionPeriodHours=48, **at)
    rejected("InvalidArgumentException", cluster[1].increase_stream_retention_period, RetentionPeriodHours=24, **at)
    cluster[1].start_stream_encryption(EncryptionType="KMS", KeyId="alias/aws/kinesis", **at)
    cluster[2].enable_enhanced_monitoring(ShardLevelMetrics=["IncomingBytes"], **at)
    shown = cluster.until_active(name)
    arn = shown["StreamARN"]
    cluster[0].update_max_record_size(StreamARN=arn, MaxRecordSizeInKiB=2048)
    put = cluster[1].put_record(PartitionKey="k", Data=bytes(1 << 20), **at)
    equal(put["EncryptionType"], "KMS", "encryption of a record")
    cluster[2].update_stream_mode(StreamARN=arn, StreamModeDetails={"StreamMode": "ON_DEMAND"})
    shown = cluster.until_active(name)
    found = [shown[key] for key in ("RetentionPeriodHours", "EncryptionType", "MaxRecordSizeInKiB")]
    equal(found, [48, "KMS", 2048], "settings")
    equal(shown["EnhancedMonitoring"], [{"ShardLevelMetrics": ["IncomingBytes"]}], "metrics")
    equal(shown["StreamModeDetails"], {"StreamMode": "ON_DEMAND"}, "mode")
    same = {"StreamModeDetails": shown["StreamModeDetails"]}
    cluster[0].update_stream_mode(StreamARN=arn, WarmThroughputMiBps=20, **same)
    equal(cluster.until_active(name)["WarmThroughput"]["TargetMiBps"], 20, "warm throughput")


@check
def settings_are_taken_back(cluster):
    """retention, encryption, monitoring, tags and the policy; DescribeStream shows the result"""
    name = cluster.stream(Tags={"a": "1"})
    at, key = {"StreamName": name}, {"EncryptionType": "KMS", "KeyId": "alias/aws/kinesis"}
    cluster[0].increase_stream_retention_period(RetentionPeriodHours=48, **at)
    cluster[1].decrease_stream_retention_period(RetentionPeriodHours=30, **at)
    cluster[2].start_stream_encryption(**key, **at)
    cluster[0].stop_stream_encryption(**key, **at)
    cluster[1].enable_enhanced_monitoring(ShardLevelMetrics=["IncomingBytes"], **at)
    reply = cluster[2].disable_enhanced_monitoring(ShardLevelMetrics=["ALL"], **at)
    equal(reply["DesiredShardLevelMetrics"], [], "metrics")
    shown = cluster[0].describe_stream(**at)["StreamDescription"]
    equal((shown["RetentionPeriodHours"], shown["EncryptionType"]), (30, "NONE"), "settings")
    resource = {"ResourceARN": shown["StreamARN"]}
    cluster[1].untag_resource(TagKeys=["a"], **resource)
    equal(cluster[2].list_tags_for_resource(**resource)["Tags"], [], "tags")
    statement = {"Effect": "Allow", "Principal": {"AWS": "111122223333"}, "Action": "kinesis:GetRecords"}
    policy = json.dumps({"Statement": [{**statement, "Resource": shown["StreamARN"]}]})
    cluster[0].put_resource_policy(Policy=policy, **resource)
    equal(cluster[1].get_resource_policy(**resource)["Policy"], policy, "policy")
    cluster[2].delete_resource_policy(**resource)
    equal(cluster[0].get_resource_policy(**resource)["Policy"], "{}", "no policy")


@check
def an_account_shows_its_limits(cluster):
    """they count a stream on demand, whose throughput can be warmed"""
    name = cluster.stream(shards=0, StreamModeDetails={"StreamMode": "ON_DEMAND"})
    reply = cluster[0].update_stream_warm_throughput(StreamName=name, WarmThroughputMiBps=2)
    equal(reply["WarmThroughput"]["TargetMiBps"], 2, "warm throughput")
    assert cluster[1].describe_limits()["OnDemandStreamCount"] >= 1, "no stream on demand"
    assert cluster[2].describe_account_settings()["MinimumThroughputBillingCommitment"]["Status"]


@check
def tags_are_kept_in_both_styles(cluster):
    """by the stream's name, and by its ARN"""
    name = cluster.stream(Tags={"a": "1"})
    cluster[1].add_tags_to_stream(StreamName=name, Tags={"b": "2"})
    arn = cluster.until_active(name)["StreamARN"]
    cluster[2].tag_resource(ResourceARN=arn, Tags={"c": "3"})
    cluster[0].remove_tags_from_stream(StreamName=name, TagKeys=["a"])
    tags = {tag["Key"]: tag["Value"] for tag in cluster[1].list_tags_for_stream(StreamName=name)["Tags"]}
    equal(tags, {"b": "2", "c": "3"}, "tags")
    by_arn = cluster[2].list_tags_for_resource(ResourceARN=arn)["Tags"]
    equal({tag["Key"]: tag["Value"] for tag in by_arn}, tags, "tags by ARN")
    for invalid in ({"a\tb": "1"}, {"a": "1\n2"}):
        rejected("InvalidArgumentException", cluster[0].tag_resource, ResourceARN=arn, Tags=invalid)


@check
def a_policy_is_deleted_once(cluster):
    """of a stream and of a consumer; without a policy there is nothing to delete"""
    stream = cluster.until_active(cluster.stream())["StreamARN"]
    consumer = cluster[0].register_stream_consumer(StreamARN=stream, ConsumerName="c")["Consumer"]["ConsumerARN"]
    for arn in (stream, consumer):
        statement = {"Effect": "Allow", "Principal": {"AWS": "111122223333"}, "Action": "kinesis:*", "Resource": arn}
        cluster[0].put_resource_policy(ResourceARN=arn, Policy=json.dumps({"Statement": [statement]}))
        cluster[1].delete_resource_policy(ResourceARN=arn)
        rejected("ResourceNotFoundException", cluster[2].delete_resource_policy, ResourceARN=arn)
