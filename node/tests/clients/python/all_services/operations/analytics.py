"""The scene of Flink applications. It plays the runner, so it needs no Java."""

import itertools
import time
from dataclasses import replace

from all_services.operations.scenes import Scene, tags
from support.identities import REGION, allow, policy, root
from support.wait import until

_sequence = itertools.count(1)
_NEED_A_RUN = ("Describe", "Snapshot", "Stop", "Rollback", "Url", "Logs", "Code")


class Analytics(Scene):
    """An application. For operations that need it, it runs its second version and has a snapshot."""

    service, also = "kinesisanalytics", ("CurrentApplicationVersionId",)

    def build(self, operation):
        owner, values, arn = self.owner, self.values, self.arn("application/old")
        trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "kinesisanalytics.amazonaws.com"}}
        role = owner.must("iam", "CreateRole", RoleName="old", AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
        owner.must("iam", "PutRolePolicy", RoleName="old", PolicyName="p", PolicyDocument=policy(allow("*")))
        keys, self.reports = root(owner.endpoints), {}
        self.operator = replace(owner, key=keys.key, secret=keys.secret)
        self.resources = {"ApplicationName": self.arn("application/{}"), "ServiceExecutionRole": "*", "ResourceARN": arn}
        option = {"LogStreamARN": f"arn:aws:logs:{REGION}:{self.account}:log-group:old:log-stream:old"}
        values.update(ApplicationName="old", ResourceARN=arn, RuntimeEnvironment="FLINK-2_3", ServiceExecutionRole=role)
        values.update(CloudWatchLoggingOption=option, CloudWatchLoggingOptionId="1.1", Tags=tags("new"), TagKeys=["old"])
        values.update(ApplicationVersionId=1, CurrentApplicationVersionId=1, UrlType="FLINK_DASHBOARD_URL")
        values.update(SnapshotName="old", OperationId="none", VpcConfigurationId="1.1")
        values["VpcConfiguration"] = {"SubnetIds": ["subnet-1"], "SecurityGroupIds": ["sg-1"]}
        code = {"ApplicationCodeConfiguration": {"CodeContentType": "PLAINTEXT", "CodeContent": {"TextContent": "old"}}}
        options = [] if operation.startswith("Add") else [option]
        if operation == "DeleteApplicationVpcConfiguration":
            code["VpcConfigurations"] = [values["VpcConfiguration"]]
        made = self.do("CreateApplication", ApplicationConfiguration=code, CloudWatchLoggingOptions=options, Tags=tags("old"))
        values["CreateTimestamp"] = made["ApplicationDetail"]["CreateTimestamp"]
        self.special = {"CreateApplication": {"ApplicationName": "new"}, "CreateApplicationSnapshot": {"SnapshotName": "new"}}
        self.heartbeat()
        if operation == "DiscoverInputSchema":
            owner.must("kinesis", "CreateStream", StreamName="old", ShardCount=1)
            record = {"StreamName": "old", "Data": b'{"a": 1}', "PartitionKey": "a"}
            until("the stream", lambda: not owner.call("kinesis", "PutRecord", record).code, seconds=30)
            self.special[operation] = {"ResourceARN": f"arn:aws:kinesis:{REGION}:{self.account}:stream/old"}
        if any(word in operation for word in _NEED_A_RUN):
            self.run()

    def run(self):
        for step in ("StartApplication", "UpdateApplication"):
            self.values["OperationId"] = self.do(step)["OperationId"]
            until(step, self.obey, seconds=30)
        snapshot = self.do("ListApplicationSnapshots")["SnapshotSummaries"][0]
        self.values.update(snapshot, CurrentApplicationVersionId=2)
        job = self.heartbeat()
        keys, own = job["credentials"], {"application": job["application"]}
        self.application = replace(self.owner, key=keys["access_key_id"], secret=keys["secret"], token=keys["token"])
        self.special.update(
            PutApplicationLogs=dict(own, process="p", sequence=0, lines=[[int(time.time() * 1000), "line"]]),
            ReadApplicationCode=dict(own, id=job["run"]["code"]["id"], offset=0),
        )

    def obey(self):
        """Reports what the cluster asks for. Returns whether the operation has succeeded."""
        if job := self.heartbeat():
            report = dict(run=job["run"]["number"], phase="Running", checkpointed=True, snapshots={})
            if job["goal"] != "Run":
                report.update(phase="Stopped", snapshots={job["goal"]["Stop"]: {"Ok": "file:///old"}})
            self.reports[job["application"]["id"]] = dict(report, discarded=[], metrics={}, dashboard="http://127.0.0.1:1")
            self.heartbeat()
        return self.do("DescribeApplicationOperation")["ApplicationOperationInfoDetails"]["OperationStatus"] == "SUCCESSFUL"

    def heartbeat(self):
        """Returns this scene's assignment."""
        jobs = self.operator.must(self.service, "RunnerHeartbeat", **self.input("RunnerHeartbeat"))["assignments"]
        return next((job for job in jobs if job["application"]["account"] == self.account), None)

    def input(self, operation):
        if operation != "RunnerHeartbeat":
            return super().input(operation)
        runner = dict(runner="r", storage="s", runtimes=["FLINK-2_3"], missing={}, capacity=100, leaving=False)
        return dict(runner, sequence=next(_sequence), reports=self.reports)

    def beyond_reads(self):
        # Renews the lease.
        self.heartbeat()

    def names_account(self, operation):
        # A stranger may not pass the role, or speak for the application.
        return bool({"ServiceExecutionRole", "ResourceARN", "application"} & set(self.input(operation)))
