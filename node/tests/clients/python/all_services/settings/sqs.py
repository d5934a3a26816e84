"""Inputs of SQS."""

import json

from all_services.operations.scenes import Sqs
from all_services.settings.inputs import Inputs, full, only
from support.identities import allow, policy

_TRACE = "Root=1-5759e988-bd862e3fe1be46a994272793"
_OF_FIFO = ("FifoQueue", "ContentBasedDeduplication", "DeduplicationScope", "FifoThroughputLimit")
_TEXT = {"DataType": "String", "StringValue": _TRACE, "BinaryValue": None}
_BYTES = {"DataType": "Binary", "BinaryValue": b"a", "StringValue": None}


class SqsInputs(Inputs):
    scene_class = Sqs

    def values(self):
        arn = self.scene.arn("source")
        return {
            "ContentBasedDeduplication": "true",
            "DeduplicationScope": "messageGroup",
            "FifoQueue": "true",
            "FifoThroughputLimit": "perMessageGroupId",
            "KmsDataKeyReusePeriodSeconds": "600",
            "KmsMasterKeyId": "alias/aws/sqs",
            "MaximumMessageSize": "2048",
            "MessageAttributes": {"text": _TEXT, "bytes": _BYTES},
            "MessageRetentionPeriod": "600",
            "MessageSystemAttributes": {"AWSTraceHeader": _TEXT},
            "Policy": policy(allow("sqs:SendMessage", Principal={"AWS": self.scene.account})),
            "QueueAttributeMap.DelaySeconds": "1",
            "QueueAttributeMap.VisibilityTimeout": "60",
            "ReceiveMessageWaitTimeSeconds": "1",
            "RedriveAllowPolicy": json.dumps({"redrivePermission": "allowAll"}),
            "RedrivePolicy": json.dumps({"deadLetterTargetArn": arn, "maxReceiveCount": 2}),
            "SqsManagedSseEnabled": "false",
        }

    def fifo(self):
        return self.scene.do("CreateQueue", QueueName="old.fifo", Attributes={"FifoQueue": "true"})

    def CreateQueue(self):
        # A new queue's URL is not known before the call, so `SetQueueAttributes` has the stored attribute.
        yield full(QueueName="new.fifo", Attributes={"RedrivePolicy": None, "SqsManagedSseEnabled": None})

    def SetQueueAttributes(self):
        yield full(Attributes=dict.fromkeys(_OF_FIFO))

    def CancelMessageMoveTask(self):
        # The scene's task has ended.
        yield full().fails("InvalidParameterValue")

    def SendMessage(self):
        yield full(MessageDeduplicationId=None)
        yield only(**self.fifo(), MessageGroupId="a", MessageDeduplicationId="a")
        yield only(MessageSystemAttributes={"AWSTraceHeader": {"DataType": "Binary", "BinaryValue": b"a"}})

    def SendMessageBatch(self):
        entry = {"Id": "a", "MessageBody": "body"}
        standard = yield full(Entries=[entry | {"MessageDeduplicationId": None}])
        fifo = yield only(**self.fifo(), Entries=[entry | {"MessageGroupId": "a", "MessageDeduplicationId": "a"}])
        assert not (standard.get("Failed") or fifo.get("Failed")), (standard, fifo)
