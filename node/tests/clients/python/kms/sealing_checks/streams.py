"""Streams with a KMS key."""

from botocore.exceptions import EventStreamError
from kms.sealing_clients import secret
from support.cluster import check, code, equal, rejected
from support.identities import allow, unique

FIRST, DISABLED = "shardId-000000000000", "KMSDisabledException"


def shown(records):
    return [(record["Data"], record.get("EncryptionType")) for record in records]


@check
def each_record_has_its_own_encryption(cluster):
    """plain data may look like an envelope; a reader stops before an unreadable record, and resumes there"""
    name, key, kinesis = cluster.stream(), cluster.key(), cluster[1]
    put, setting = {"StreamName": name, "PartitionKey": "k"}, {"StreamName": name, "EncryptionType": "KMS"}
    control, data = unique("control"), secret().encode()
    plain = b"\xff\x01\x20\x00" + bytes(28) + control.encode()
    assert "EncryptionType" not in kinesis.put_record(Data=plain, **put)
    assert cluster.files_with(control), "the search finds nothing"
    rejected("KMSNotFoundException", kinesis.start_stream_encryption, KeyId="alias/made-up", **setting)
    kinesis.start_stream_encryption(KeyId=key, **setting)
    cluster.catch_up()
    records = [{"PartitionKey": "k", "Data": one} for one in (data, b"")]
    equal(kinesis.put_records(StreamName=name, Records=records)["EncryptionType"], "KMS")
    cluster.change("disable_key", key)
    assert key in rejected(DISABLED, kinesis.put_record, Data=data, **put)
    assert key in rejected(DISABLED, kinesis.put_records, StreamName=name, Records=records)
    kinesis.stop_stream_encryption(KeyId=key, **setting)
    cluster.catch_up()
    kinesis.put_record(Data=plain, **put)
    start = kinesis.get_shard_iterator(StreamName=name, ShardId=FIRST, ShardIteratorType="TRIM_HORIZON")
    first = kinesis.get_records(ShardIterator=start["ShardIterator"])
    equal(shown(first["Records"]), [(plain, None)])
    assert key in rejected(DISABLED, kinesis.get_records, ShardIterator=first["NextShardIterator"])
    cluster.change("enable_key", key)
    rest = cluster[2].get_records(ShardIterator=first["NextShardIterator"])
    equal(shown(rest["Records"]), [(data, "KMS"), (b"", "KMS"), (plain, None)])


@check
def producers_and_subscribers_need_different_rights(cluster):
    """kms:GenerateDataKey to put, kms:Decrypt to read"""
    name, key, data = cluster.stream(), cluster.key(), secret().encode().ljust((1 << 20) - 1)
    cluster[0].start_stream_encryption(StreamName=name, EncryptionType="KMS", KeyId=key)
    arn = cluster.until_active(name)["StreamARN"]
    context = {"StringEquals": {"kms:EncryptionContext:aws:kinesis:arn": arn}}
    producer, reader = [
        cluster.admin.user(allow("kinesis:*"), allow(action, key, Condition=context)).client("kinesis", 1)
        for action in ("kms:GenerateDataKey", "kms:Decrypt")
    ]
    equal(producer.put_record(StreamName=name, PartitionKey="k", Data=data)["EncryptionType"], "KMS")
    rejected("KMSAccessDeniedException", reader.put_record, StreamName=name, PartitionKey="k", Data=data)

    def first_event(kinesis):
        consumer = kinesis.register_stream_consumer(StreamARN=arn, ConsumerName=unique("c"))["Consumer"]
        start = {"ShardId": FIRST, "StartingPosition": {"Type": "TRIM_HORIZON"}}
        events = kinesis.subscribe_to_shard(ConsumerARN=consumer["ConsumerARN"], **start)["EventStream"]
        try:
            return shown(next(iter(events))["SubscribeToShardEvent"]["Records"])
        except EventStreamError as error:
            return code(error)
        finally:
            events.close()

    assert first_event(reader) == [(data, "KMS")]
    equal(first_event(producer), "KMSAccessDeniedException")
