"""Inputs of Flink applications."""

from all_services.operations import rules
from all_services.operations.analytics import Analytics
from all_services.settings.inputs import Inputs, full, only
from support.identities import Caller, unique
from support.wait import until

_CONTENTS = ("TextContent", "ZipFileContent", "S3ContentLocation")
_JAR = b"PK jar"


def _code(kind, content, value, suffix=""):
    """A configuration whose code has one of its three forms."""
    contents = {name + suffix: value if name == content else None for name in _CONTENTS}
    return {f"ApplicationCodeConfiguration{suffix}": {f"CodeContentType{suffix}": kind, f"CodeContent{suffix}": contents}}


class AnalyticsInputs(Inputs):
    scene_class = Analytics

    def values(self):
        own = {
            "CheckpointInterval": 500,
            "ConfigurationType": "CUSTOM",
            "MetricsLevel": "TASK",
            "AutoScalingEnabled": False,
            "LogStreamARN": self.scene.values["CloudWatchLoggingOption"]["LogStreamARN"],
            "RuntimeEnvironment": "FLINK-2_3",
            "ServiceExecutionRole": self.scene.values["ServiceExecutionRole"],
        }
        return own | {f"{name}Update": value for name, value in own.items()} | {
            "ApplicationRestoreType": "RESTORE_FROM_CUSTOM_SNAPSHOT",
            "ConditionalToken": self.scene.do("DescribeApplication")["ApplicationDetail"]["ConditionalToken"],
            "InputProcessingConfiguration": {"InputLambdaProcessor": {"ResourceARN": self.scene.arn("a")}},
            "InputStartingPosition": "TRIM_HORIZON",
            "SessionExpirationDurationInSeconds": 1800,
            "SnapshotArn": self.scene.arn("snapshot/a"),
            "SqlApplicationConfiguration": {},
            "SqlApplicationConfigurationUpdate": {},
            "ZeppelinApplicationConfiguration": {},
            "ZeppelinApplicationConfigurationUpdate": {},
        }

    def call(self, caller, operation, members):
        is_own = f"{self.scene.service}:{operation}" in rules.FOR_APPLICATIONS
        return super().call(self.scene.application if is_own else caller, operation, members)

    def in_s3(self, content):
        owner, bucket = self.scene.owner, unique("code")
        s3 = Caller(owner.endpoints, owner.key, owner.secret).client("s3")
        s3.create_bucket(Bucket=bucket)
        s3.put_object(Bucket=bucket, Key="key", Body=content)
        return {"BucketARN": f"arn:aws:s3:::{bucket}", "FileKey": "key"}

    def other_code(self, suffix=""):
        place = self.in_s3(_JAR) | {"ObjectVersion": "null"}
        yield _code("ZIPFILE", "ZipFileContent", _JAR, suffix)
        yield _code("ZIPFILE", "S3ContentLocation", {name + suffix: value for name, value in place.items()}, suffix)

    def current(self):
        version = self.scene.do("DescribeApplication")["ApplicationDetail"]["ApplicationVersionId"]
        return {"CurrentApplicationVersionId": version}

    def CreateApplication(self):
        yield full(ApplicationConfiguration=_code("PLAINTEXT", "TextContent", "new"))
        for code in self.other_code():
            yield only(ApplicationName=unique("a"), ApplicationConfiguration=code)

    def UpdateApplication(self):
        for code in self.other_code("Update"):
            yield only(**self.current(), ApplicationConfigurationUpdate=code)
        added = self.scene.do("AddApplicationVpcConfiguration", **self.current())["VpcConfigurationDescription"]
        self.scene.values["VpcConfigurationId"] = added["VpcConfigurationId"]
        self.scene.do("StartApplication")
        self.settle()
        latest = {"ApplicationRestoreType": "RESTORE_FROM_LATEST_SNAPSHOT", "SnapshotName": None}
        yield full(
            **self.current(),
            ApplicationConfigurationUpdate=_code("PLAINTEXT", "TextContent", "new", "Update"),
            RunConfigurationUpdate={"ApplicationRestoreConfiguration": latest},
        )

    def StartApplication(self):
        self.scene.run()
        self.scene.do("StopApplication")
        self.settle()
        yield full()

    def ListApplications(self):
        # The token is the name of the last application, so no token is wrong.
        after = yield full(NextToken="old")
        assert after["ApplicationSummaries"] == [], after

    def DiscoverInputSchema(self):
        yield full(S3Configuration=None)
        yield only(ResourceARN=None, S3Configuration=self.in_s3(b'{"a": 1}'))

    def settle(self):
        """Plays the runner until the last operation has succeeded."""
        last = self.scene.do("ListApplicationOperations")["ApplicationOperationInfoList"][0]
        self.scene.values["OperationId"] = last["OperationId"]
        until(last["Operation"], self.scene.obey, seconds=30)
