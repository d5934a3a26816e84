"""Streams: create, list, change, delete."""

from cluster import check, equal, refused


@check
def a_stream_is_created_once(cluster):
    """another call with the name is refused, and the name is free after the stream was deleted"""
    name = cluster.stream()
    refused("ResourceInUseException", cluster[1].create_stream, StreamName=name, ShardCount=1)
    equal(name in cluster[2].list_streams()["StreamNames"], True, "in the list")
    cluster[0].delete_stream(StreamName=name)
    refused("ResourceNotFoundException", cluster[1].describe_stream, StreamName=name)
    cluster[2].create_stream(StreamName=name, ShardCount=2)
    equal(len(cluster.shards(name)), 2, "shards of the new one")


@check
def settings_are_changed_and_shown(cluster):
    """retention, encryption, monitoring, sizes and mode"""
    name = cluster.stream()
    at = {"StreamName": name}
    cluster[0].increase_stream_retention_period(RetentionPeriodHours=48, **at)
    refused("InvalidArgumentException", cluster[1].increase_stream_retention_period, RetentionPeriodHours=24, **at)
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
