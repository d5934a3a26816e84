"""Inputs of Lambda. Its name is a keyword of Python."""

import base64

from all_services.operations.scenes import Lambda
from all_services.settings.inputs import Inputs, full, only
from lambda_.functions import archive
from support.identities import REGION, Caller, unique
from support.wait import until

_OF_STREAMS = dict.fromkeys(
    ("StartingPosition", "StartingPositionTimestamp", "BisectBatchOnFunctionError", "DestinationConfig")
    + ("MaximumRecordAgeInSeconds", "MaximumRetryAttempts", "ParallelizationFactor", "TumblingWindowInSeconds")
)
_NOT_FROM_S3 = dict.fromkeys(("S3Bucket", "S3Key", "S3ObjectVersion"))
_STALE = "PreconditionFailedException"


class LambdaInputs(Inputs):
    scene_class = Lambda

    def values(self):
        scene, queue = self.scene, self.arn("sqs", "old")
        key = self.arn("kms", "key/00000000-0000-0000-0000-000000000000")
        capacity = {"CapacityProviderArn": scene.arn("capacity-provider:a")}
        return {
            **dict.fromkeys(("RevisionId", "MasterRegion")),
            **dict.fromkeys(("KMSKeyArn", "SourceKMSKeyArn"), key),
            **dict.fromkeys(("TargetArn", "Destination", "SourceArn", "EventSourceArn"), queue),
            "Architectures": ["arm64"],
            "CapacityProviderConfig": {"LambdaManagedInstancesCapacityProviderConfig": capacity},
            "ClientContext": base64.b64encode(b"{}").decode(),
            "CodeSigningConfigArn": scene.arn("code-signing-config:csc-" + "0" * 17),
            "CompatibleRuntime": "python3.12",
            "EphemeralStorage": {"Size": 2048},
            "FileSystemConfigs": [{"Arn": self.arn("elasticfilesystem", "access-point/fsap-" + "0" * 17), "LocalMountPath": "/mnt/a"}],
            "ImageConfig": {"Command": ["app.handler"]},
            "Layers": [scene.arn("layer:old:1")],
            "ListFunctions.FunctionVersion": "ALL",
            "MemorySize": 256,
            "Pattern": '{"body": ["a"]}',
            "Payload": b"{}",
            "PrincipalOrgID": "o-0123456789",
            "Qualifier": "$LATEST",
            "SourceAccount": scene.account,
            "Variables": {"MODE": "new"},
            "VpcConfig": {"SubnetIds": ["subnet-1"], "SecurityGroupIds": ["sg-1"], "Ipv6AllowedForDualStack": True},
        }

    def arn(self, service, resource):
        return f"arn:aws:{service}:{REGION}:{self.scene.account}:{resource}"

    def in_s3(self):
        place = {"Bucket": unique("code"), "Key": "code.zip"}
        s3 = self.s3()
        s3.create_bucket(Bucket=place["Bucket"])
        s3.put_object(**place, Body=archive("in_s3 = 1"))
        return {"S3Bucket": place["Bucket"], "S3Key": place["Key"], "S3ObjectVersion": "null"}

    def s3(self):
        owner = self.scene.owner
        return Caller(owner.endpoints, owner.key, owner.secret).client("s3")

    def stream(self):
        owner = self.scene.owner
        owner.must("kinesis", "CreateStream", StreamName="old", ShardCount=1)
        until("the stream", lambda: not owner.call("kinesis", "PutRecord", {"StreamName": "old", "Data": b"a", "PartitionKey": "a"}).code, seconds=30)
        return {"EventSourceArn": self.arn("kinesis", "stream/old"), "StartingPosition": "AT_TIMESTAMP", "StartingPositionTimestamp": 1}

    def of_streams(self, **members):
        limits = {"MaximumRecordAgeInSeconds": 60, "MaximumRetryAttempts": 1, "DestinationConfig": {"OnSuccess": None}}
        return full(**limits, **members, ScalingConfig=None, ProvisionedPollerConfig=None)

    def weighted(self):
        self.scene.do("PublishVersion")
        self.scene.do("UpdateFunctionCode", Publish=True)
        return {"FunctionVersion": "1", "RoutingConfig": {"AdditionalVersionWeights": {"2": 0.5}}}

    def CreateFunction(self):
        yield full(Code=self.scene.values["Code"] | _NOT_FROM_S3)
        yield only(FunctionName="other", Code=self.in_s3())

    def UpdateFunctionCode(self):
        yield full(DryRun=False, **_NOT_FROM_S3)
        yield only(ZipFile=None, **self.in_s3())
        yield only(RevisionId="old").fails(_STALE)

    def UpdateFunctionConfiguration(self):
        yield full()
        yield only(RevisionId="old").fails(_STALE)

    def PublishLayerVersion(self):
        yield full(Content=self.scene.values["Content"] | _NOT_FROM_S3)
        yield only(Content=self.in_s3())

    def PublishVersion(self):
        yield full(CodeSha256=self.scene.do("GetFunctionConfiguration")["CodeSha256"])
        yield only(RevisionId="old").fails(_STALE)

    def CreateAlias(self):
        yield full(**self.weighted())

    def UpdateAlias(self):
        yield full(**self.weighted())
        yield only(RevisionId="old").fails(_STALE)

    def AddPermission(self):
        yield full(Qualifier="old")
        yield only(RevisionId="old").fails(_STALE)

    def RemovePermission(self):
        self.scene.do("AddPermission", Qualifier="old", StatementId="old")
        yield only(RevisionId="old").fails(_STALE)
        yield full(Qualifier="old")

    def GetPolicy(self):
        self.scene.do("AddPermission", Qualifier="old")
        yield full(Qualifier="old")

    def DeleteFunction(self):
        yield full(Qualifier=self.scene.do("PublishVersion")["Version"])

    def ListFunctions(self):
        yield full()
        replicas = yield only(MasterRegion="ALL", FunctionVersion="ALL")
        assert replicas["Functions"] == [], replicas

    def CreateEventSourceMapping(self):
        yield full(**_OF_STREAMS).shown_by("ListEventSourceMappings")
        yield self.of_streams(**self.stream()).shown_by("ListEventSourceMappings")

    def UpdateEventSourceMapping(self):
        yield full(**{name: None for name in _OF_STREAMS if not name.startswith("Starting")})
        yield self.of_streams(UUID=self.scene.do("CreateEventSourceMapping", **self.stream())["UUID"])

    def ReadFunctionCode(self):
        # Only a runner learns the id of code. `lambda_/processes.py` has one.
        yield full().fails("ResourceNotFoundException")
