"""Inputs of SNS."""

import json

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from all_services.operations.scenes import Sns
from all_services.settings.inputs import Inputs, full, only
from support.identities import allow, policy

KEY = ec.generate_private_key(ec.SECP256R1()).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
APPLE = {
    "PlatformCredential": KEY.decode(),
    "PlatformPrincipal": "KEYID12345",
    "ApplePlatformTeamID": "TEAMID1234",
    "ApplePlatformBundleID": "com.example.shop",
}


class SnsInputs(Inputs):
    scene_class = Sns

    def values(self):
        topic, role = self.scene.values["TopicArn"], f"arn:aws:iam::{self.scene.account}:role/sns"
        values = {"DeliveryStatusIAMRole": role, "SubscriptionRoleArn": role, "DeliveryStatusSuccessSamplingRate": "5"}
        for protocol in ("", "Application", "Firehose", "HTTP", "Lambda", "SQS"):
            values |= {f"{protocol}{outcome}FeedbackRoleArn": role for outcome in ("Success", "Failure")}
            values[f"{protocol}SuccessFeedbackSampleRate"] = "5"
        for event in ("EndpointCreated", "EndpointDeleted", "EndpointUpdated", "DeliveryFailure"):
            values[f"Event{event}"] = topic
        return values | APPLE | {
            "ArchivePolicy": '{"MessageRetentionPeriod":"1"}',
            "AuthenticateOnUnsubscribe": "true",
            "ContentBasedDeduplication": "true",
            "DataProtectionPolicy": json.dumps({"Statement": [{"DataDirection": "Inbound"}]}),
            "DefaultSMSType": "Transactional",
            "DeliveryPolicy": "{}",
            "Enabled": "true",
            "FifoThroughputScope": "MessageGroup",
            "FifoTopic": "true",
            "FilterPolicy": '{"kind":["a"]}',
            "FilterPolicyScope": "MessageBody",
            "KmsMasterKeyId": "alias/aws/sns",
            "MaximumMessageSize": "2048",
            "MonthlySpendLimit": "5",
            "Policy": policy(allow("sns:Publish", Principal={"AWS": self.scene.account})),
            "RawMessageDelivery": "true",
            "SignatureVersion": "2",
            "TracingConfig": "Active",
        }

    def with_role(self):
        trusts = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "sns.amazonaws.com"}}
        self.scene.owner.must("iam", "CreateRole", RoleName="sns", AssumeRolePolicyDocument=policy(trusts))

    def fifo_topic(self):
        attributes = {"FifoTopic": "true", "ArchivePolicy": self.values()["ArchivePolicy"]}
        return self.scene.do("CreateTopic", Name="own.fifo", Attributes=attributes)["TopicArn"]

    def baidu(self):
        credentials = {"PlatformPrincipal": "principal", "PlatformCredential": "credential"}
        return self.scene.do("CreatePlatformApplication", Platform="BAIDU", Attributes=credentials)

    def CreateTopic(self):
        self.with_role()
        yield full(Name="new.fifo", Attributes={}).shown_by("GetTopicAttributes", TopicArn=self.scene.arn("new.fifo"))

    def Subscribe(self):
        self.with_role()
        queue = f"{self.scene.values['Endpoint']}.fifo"
        attributes = {
            "RedrivePolicy": json.dumps({"deadLetterTargetArn": queue}),
            "ReplayPolicy": json.dumps({"PointType": "Timestamp", "StartingPoint": "2026-01-31T12:00:00.000Z"}),
        }
        yield full(TopicArn=self.fifo_topic(), Endpoint=queue, Attributes=attributes)

    def ConfirmSubscription(self):
        # `sns/gateways.py` has an endpoint that gets valid tokens.
        yield full().fails("InvalidParameter")

    def VerifySMSSandboxPhoneNumber(self):
        yield full().fails("VerificationException")

    def message(self):
        attributes = {
            "text": {"DataType": "String", "StringValue": "a", "BinaryValue": None},
            "bytes": {"DataType": "Binary", "StringValue": None, "BinaryValue": b"a"},
        }
        return {"Message": '{"default":"body"}', "MessageStructure": "json", "MessageAttributes": attributes}

    def Publish(self):
        yield full(TopicArn=self.fifo_topic(), TargetArn=None, PhoneNumber=None, **self.message())
        yield only(TopicArn=None, TargetArn=self.scene.values["TopicArn"])
        yield only(TopicArn=None, PhoneNumber=self.scene.values["PhoneNumber"])

    def PublishBatch(self):
        reply = yield full(TopicArn=self.fifo_topic(), PublishBatchRequestEntries=[self.message()])
        assert not reply.get("Failed"), reply

    def CreatePlatformApplication(self):
        self.with_role()
        yield full(Platform="APNS", Attributes={})

    def SetPlatformApplicationAttributes(self):
        self.with_role()
        yield full(**self.scene.do("CreatePlatformApplication", Platform="APNS", Attributes=APPLE))

    def CreatePlatformEndpoint(self):
        application = self.baidu()
        yield full(**application, Attributes={}).shown_by("ListEndpointsByPlatformApplication", **application)

    def SetEndpointAttributes(self):
        yield full(**self.scene.do("CreatePlatformEndpoint", **self.baidu()))

    def SetSMSAttributes(self):
        self.with_role()
        yield full()
