"""Inputs of CloudWatch Logs."""

from all_services.operations.scenes import Logs
from all_services.settings.inputs import Inputs, full, only


class LogsInputs(Inputs):
    scene_class = Logs

    def values(self):
        entity = {"keyAttributes": {"Type": "Service", "Name": "shop", "Environment": "test"}}
        return {"logGroupIdentifier": None, "accountIdentifiers": [self.scene.account], "entity": entity}

    def by_identifier(self):
        return only(logGroupName=None, logGroupIdentifier=self.scene.values["resourceArn"])

    def DescribeLogGroups(self):
        yield full(logGroupNamePattern=None)
        yield only(logGroupNamePattern="old")

    def DescribeLogStreams(self):
        yield full()
        yield self.by_identifier()

    def FilterLogEvents(self):
        yield full(logStreamNames=None)
        yield only(logStreamNames=["old"])
        yield self.by_identifier()

    def GetLogEvents(self):
        yield full()
        yield self.by_identifier()
