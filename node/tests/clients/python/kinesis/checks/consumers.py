"""Consumers with enhanced fan-out."""

import threading
import time

from botocore.exceptions import EventStreamError
from support.cluster import check, equal, rejected

FIRST = "shardId-000000000000"


def registered(cluster, name):
    arn = cluster[0].describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]["StreamARN"]
    return arn, cluster[0].register_stream_consumer(StreamARN=arn, ConsumerName="reader")["Consumer"]


@check
def a_consumer_is_registered_once(cluster):
    """it is found by its name and its ARN, and keeps the stream from being deleted"""
    name = cluster.stream()
    arn, consumer = registered(cluster, name)
    rejected("ResourceInUseException", cluster[1].register_stream_consumer, StreamARN=arn, ConsumerName="reader")
    by_name = cluster[2].describe_stream_consumer(StreamARN=arn, ConsumerName="reader")["ConsumerDescription"]
    equal(by_name["ConsumerARN"], consumer["ConsumerARN"], "ARN")
    equal(by_name["ConsumerStatus"], "ACTIVE", "status")
    equal(len(cluster[0].list_stream_consumers(StreamARN=arn)["Consumers"]), 1, "consumers")
    rejected("ResourceInUseException", cluster[1].delete_stream, StreamName=name)
    cluster[2].deregister_stream_consumer(ConsumerARN=consumer["ConsumerARN"])
    rejected("ResourceNotFoundException", cluster[0].describe_stream_consumer, ConsumerARN=consumer["ConsumerARN"])


@check
def a_new_consumer_has_a_new_arn(cluster):
    """even if it is registered right after one of the same name"""
    name, arns = cluster.stream(), set()
    for _ in range(3):
        arn = registered(cluster, name)[1]["ConsumerARN"]
        arns.add(arn)
        cluster[0].deregister_stream_consumer(ConsumerARN=arn)
    equal(len(arns), 3, "different ARNs")


@check
def records_are_pushed_as_they_come(cluster):
    """a subscription gives old and new records in their order, and ends with a split shard"""
    name = cluster.stream()
    _, consumer = registered(cluster, name)
    cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"old")
    found, ends, goes_on = [], [], []
    begin = {"ConsumerARN": consumer["ConsumerARN"], "ShardId": FIRST, "StartingPosition": {"Type": "TRIM_HORIZON"}}
    stream = cluster[1].subscribe_to_shard(**begin)["EventStream"]

    def listen():
        for event in stream:
            event = event["SubscribeToShardEvent"]
            found.extend(record["Data"] for record in event["Records"])
            ends.extend(child["ShardId"] for child in event.get("ChildShards", []))
            goes_on.append("ContinuationSequenceNumber" in event)

    listener = threading.Thread(target=listen, daemon=True)
    listener.start()
    until = time.time() + 30
    while found != [b"old"] and time.time() < until:
        time.sleep(0.01)
    for number in range(3):
        cluster[number].put_record(StreamName=name, PartitionKey="k", Data=b"%d" % number)
    cluster[2].split_shard(StreamName=name, ShardToSplit=FIRST, NewStartingHashKey=str(2**127))
    listener.join(30)
    equal(listener.is_alive(), False, "subscription after the end of the shard")
    equal(found, [b"old", b"0", b"1", b"2"], "records")
    equal(sorted(ends), ["shardId-000000000001", "shardId-000000000002"], "children")
    equal(goes_on, [True] * (len(goes_on) - 1) + [False], "only the last event has nothing to go on from")


@check
def the_end_of_a_shard_is_an_event_of_its_own(cluster):
    """the last records have a continuation, and the subscription stays open a while after the end"""
    name = cluster.stream()
    _, consumer = registered(cluster, name)
    cluster[0].put_records(StreamName=name, Records=[{"PartitionKey": "k", "Data": b"x"}] * 3)
    cluster[2].split_shard(StreamName=name, ShardToSplit=FIRST, NewStartingHashKey=str(2**127))
    cluster.until_active(name)
    begin = {"ConsumerARN": consumer["ConsumerARN"], "ShardId": FIRST, "StartingPosition": {"Type": "TRIM_HORIZON"}}
    began = time.monotonic()
    events = [event["SubscribeToShardEvent"] for event in cluster[1].subscribe_to_shard(**begin)["EventStream"]]
    # A lower bound: a slow machine cannot break it.
    lasted = time.monotonic() - began
    shapes = [(len(one["Records"]), "ContinuationSequenceNumber" in one, "ChildShards" in one) for one in events]
    equal(shapes, [(3, True, False), (0, False, True)], "records, continuation and children of each event")
    assert lasted > 2, f"the subscription ended after {lasted:.1f} s"


@check
def a_consumer_has_one_subscription_to_a_shard(cluster):
    """a second one is rejected at first, and ends the first one after five seconds"""
    name = cluster.stream()
    _, consumer = registered(cluster, name)
    begin = {"ConsumerARN": consumer["ConsumerARN"], "ShardId": FIRST, "StartingPosition": {"Type": "LATEST"}}
    first = cluster[0].subscribe_to_shard(**begin)["EventStream"]
    rejected("ResourceInUseException", cluster[1].subscribe_to_shard, **begin)
    time.sleep(5.1)
    second = cluster[2].subscribe_to_shard(**begin)["EventStream"]
    ended = []

    def listen():
        try:
            for _ in first:
                pass
        except EventStreamError as error:
            ended.append(error.response["Error"]["Code"])

    listener = threading.Thread(target=listen, daemon=True)
    listener.start()
    listener.join(30)
    equal(ended, ["ResourceInUseException"], "end of the first subscription")
    cluster[0].put_record(StreamName=name, PartitionKey="k", Data=b"new")
    for event in second:
        records = event["SubscribeToShardEvent"]["Records"]
        if records:
            equal([record["Data"] for record in records], [b"new"], "records")
            break
    # One whose connection is closed is in nobody's way.
    second.close()
    for _ in range(100):
        try:
            cluster[1].subscribe_to_shard(**begin)["EventStream"].close()
            return
        except cluster[1].exceptions.ResourceInUseException:
            time.sleep(0.02)
    raise AssertionError("a subscription that has ended still counts")


@check
def a_subscription_resumes_without_gap_or_repeat(cluster):
    """at and after a continuation, also one from before the first record"""
    name = cluster.stream()
    arn = cluster.until_active(name)["StreamARN"]
    names = iter("abcdefgh")

    def first_event(**position):
        made = cluster[0].register_stream_consumer(StreamARN=arn, ConsumerName=next(names))
        begin = {"ConsumerARN": made["Consumer"]["ConsumerARN"], "ShardId": FIRST}
        events = cluster[1].subscribe_to_shard(StartingPosition=position, **begin)["EventStream"]
        event = next(iter(events))["SubscribeToShardEvent"]
        events.close()
        return [record["Data"] for record in event["Records"]], event["ContinuationSequenceNumber"]

    _, number = first_event(Type="LATEST")
    for data in (b"first", b"second"):
        cluster[2].put_record(StreamName=name, PartitionKey="k", Data=data)
        for kind in ("AFTER_SEQUENCE_NUMBER", "AT_SEQUENCE_NUMBER"):
            found, following = first_event(Type=kind, SequenceNumber=number)
            equal(found, [data], kind)
        number = following


@check
def a_commitment_allows_more_consumers(cluster):
    """a stream on demand has 20 without one, and 50 with one"""
    arn = cluster.until_active(cluster.stream())["StreamARN"]
    cluster[0].update_stream_mode(StreamARN=arn, StreamModeDetails={"StreamMode": "ON_DEMAND"})
    register = cluster[1].register_stream_consumer
    for status, numbers in (("DISABLED", range(20)), ("ENABLED", range(20, 50))):
        cluster[0].update_account_settings(MinimumThroughputBillingCommitment={"Status": status})
        for number in numbers:
            register(StreamARN=arn, ConsumerName=f"reader-{number}")
        rejected("LimitExceededException", register, StreamARN=arn, ConsumerName="more")
