"""Inputs of Kinesis. A stream's name goes beside its ARN, and members that exclude each other get a call each."""

import time

from all_services.operations.scenes import Kinesis
from all_services.settings.inputs import Inputs, full

SHARD = "shardId-000000000000"


def with_dry_run(self):
    yield full(DryRun=True).fails("DryRunOperationException")
    yield full()


class KinesisInputs(Inputs):
    scene_class = Kinesis
    GetRecords = PutRecord = PutRecords = with_dry_run

    def values(self):
        return {
            "ConsumerName": "old",
            "DryRun": False,
            "ExclusiveStartShardId": SHARD,
            "SequenceNumberForOrdering": "0",
            "StreamCreationTimestamp": self.scene.do("DescribeStream")["StreamDescription"]["StreamCreationTimestamp"],
            "StreamId": "a" * 20 + "-aaa",
            "StreamName": "old",
            "Timestamp": int(time.time()) - 60,
        }

    def CreateStream(self):
        yield full(ShardCount=None).shown_by("DescribeStreamSummary", StreamName="new", StreamARN=None)
        provisioned = {"StreamModeDetails": None, "WarmThroughputMiBps": None, "RecordDistributionStrategy": None}
        yield full(StreamName="provisioned", **provisioned)

    def GetShardIterator(self):
        number = self.scene.do("PutRecord")["SequenceNumber"]
        yield full(ShardIteratorType="AT_SEQUENCE_NUMBER", StartingSequenceNumber=number)
        yield full(ShardIteratorType="AT_TIMESTAMP", StartingSequenceNumber=None, DryRun=True).fails("DryRunOperationException")

    def SubscribeToShard(self):
        start = {"Type": "AT_SEQUENCE_NUMBER", "SequenceNumber": self.scene.do("PutRecord")["SequenceNumber"]}
        yield full(StartingPosition=start, DryRun=True).fails("DryRunOperationException")
        yield full(StartingPosition=start)
