"""Resources of each service, and the values that make a valid input for each of its operations.

What exists is named `old`, and what an operation would add is named `new`.
"""

import json
import time

from all_services.quotas import application
from lambda_.functions import archive
from support.identities import REGION, allow, policy, trust, unique
from support.signer import model
from support.wait import until


class Scene:
    """A subclass creates its resources in `build`, and fills the tables."""

    service = None
    # Optional members that every input gets, if its model has them.
    also = ()

    def __init__(self, owner, operation):
        self.owner, self.account = owner, owner.account
        # Values by member, and further members by operation.
        self.values, self.special = {}, {}
        # By member, the resource's ARN, in which `{}` is the member's value. The first in an input counts.
        self.resources = {}
        self.build(operation)

    def input(self, operation):
        shape, special = model(self.service).operation_model(operation).input_shape, self.special.get(operation, {})
        members = [name for name in shape.members if name in (*shape.required_members, *self.also)] if shape else []
        return {name: self.values[name] for name in members if name not in special} | special

    def resource(self, operation):
        member, value = self._subject(operation)
        return self.resources[member].format(value) if member else "*"

    def names_account(self, operation):
        """Whether the input means this scene's resource, whoever sends it."""
        member, value = self._subject(operation)
        return self.account in str(value) or member in ("TaskHandle", "CiphertextBlob")

    def beyond_reads(self):
        """State that the reads of the service do not show."""

    def arn(self, resource):
        region = "" if self.service in ("iam", "sts") else REGION
        return f"arn:aws:{self.service}:{region}:{self.account}:{resource}"

    def do(self, operation, **arguments):
        """Calls as the owner, with the operation's input and these members on top."""
        return self.owner.must(self.service, operation, **self.input(operation) | arguments)

    def _subject(self, operation):
        given = self.input(operation)
        return next(((member, given[member]) for member in self.resources if member in given), (None, None))


def tags(key):
    return [{"Key": key, "Value": "value"}]


class Sqs(Scene):
    """A dead-letter queue with one message in flight and one visible."""

    service, also = "sqs", ("DestinationArn", "QueueOwnerAWSAccountId")

    def build(self, operation):
        arn, values = self.arn("old"), self.values
        self.resources = dict.fromkeys(("QueueUrl", "SourceArn", "TaskHandle", "QueueOwnerAWSAccountId"), arn)
        self.resources["QueueName"] = self.arn("{}")
        values.update(QueueName="old", SourceArn=arn, DestinationArn=self.arn("source"), MessageBody="body")
        values.update(Label="old", AWSAccountIds=["1" * 12], Actions=["SendMessage"], VisibilityTimeout=0)
        values.update(Attributes={"DelaySeconds": "1"}, Tags={"new": "value"}, TagKeys=["old"])
        values.update(self.do("CreateQueue", tags={"old": "value"}), QueueOwnerAWSAccountId=self.account)
        redrive = json.dumps({"deadLetterTargetArn": arn, "maxReceiveCount": 1})
        self.do("CreateQueue", QueueName="source", Attributes={"RedrivePolicy": redrive})
        if operation == "CancelMessageMoveTask":
            values.update(self.do("StartMessageMoveTask"))
            until("the task's end", lambda: self.do("ListMessageMoveTasks")["Results"][0]["Status"] == "COMPLETED", seconds=30)
        for step in ("AddPermission", "SendMessage", "SendMessage"):
            self.do(step)
        received = self.do("ReceiveMessage", WaitTimeSeconds=20, VisibilityTimeout=3600)
        receipt = {"ReceiptHandle": received["Messages"][0]["ReceiptHandle"]}
        values.update(receipt, Entries=[{"Id": "a", **receipt}])
        self.special = {
            "AddPermission": {"Label": "new"},
            "ChangeMessageVisibilityBatch": {"Entries": [{"Id": "a", "VisibilityTimeout": 0, **receipt}]},
            "CreateQueue": {"QueueName": "new"},
            "GetQueueAttributes": {"AttributeNames": ["All"]},
            "SendMessageBatch": {"Entries": [{"Id": "a", "MessageBody": "body"}]},
        }


class Sns(Scene):
    """A topic with a subscribed queue, and a platform application with an endpoint."""

    service, also = "sns", ("TopicArn", "Endpoint", "AttributeValue")

    def build(self, operation):
        arn, values, queue = self.arn("old"), self.values, f"arn:aws:sqs:{REGION}:{self.account}:queue"
        self.resources = dict.fromkeys(("TopicArn", "ResourceArn", "SubscriptionArn"), arn)
        self.resources.update(EndpointArn="{}", PlatformApplicationArn="{}", Platform="*", Name=self.arn("{}"))
        values.update(application(), Name="old", TopicArn=arn, ResourceArn=arn, Protocol="sqs", Endpoint=queue)
        values.update(Label="old", AWSAccountId=["1" * 12], ActionName=["Publish"], Tags=tags("new"), TagKeys=["old"])
        values.update(Message="body", PublishBatchRequestEntries=[{"Id": "a", "Message": "body"}], Token="ab" * 64)
        values.update(PhoneNumber="+12065550100", phoneNumber="+12065550100", OneTimePassword="12345")
        values.update(AttributeName="DisplayName", AttributeValue="true", attributes={"DefaultSenderID": "new"})
        admits = {"Policy": policy(allow("sqs:SendMessage", queue, Principal={"Service": "sns.amazonaws.com"}))}
        self.queue = self.owner.must("sqs", "CreateQueue", QueueName="queue", Attributes=admits)
        self.do("CreateTopic", Tags=tags("old"))
        for step in ("AddPermission", "Subscribe", "CreatePlatformApplication", "CreatePlatformEndpoint"):
            values.update(self.do(step))
        if operation in ("DeleteSMSSandboxPhoneNumber", "VerifySMSSandboxPhoneNumber"):
            self.do("CreateSMSSandboxPhoneNumber")
        values.update(Name="new", Endpoint=f"{queue}2", Token="cd" * 64, DataProtectionPolicy="")
        self.special = {
            "AddPermission": {"Label": "new"},
            "SetEndpointAttributes": {"Attributes": {"Enabled": "false"}},
            "SetPlatformApplicationAttributes": {"Attributes": {"EventEndpointCreated": arn}},
            "SetSubscriptionAttributes": {"AttributeName": "RawMessageDelivery"},
        }

    def beyond_reads(self):
        return self.owner.must("sqs", "GetQueueAttributes", **self.queue, AttributeNames=["All"])


class Kinesis(Scene):
    """A stream with two shards and a consumer."""

    service, also = "kinesis", ("StreamARN", "ConsumerARN", "PartitionKey", "ExplicitHashKey", "ShardCount")
    # What must have happened before an operation can have an effect.
    AFTER = {
        "DecreaseStreamRetentionPeriod": ["IncreaseStreamRetentionPeriod"],
        "DeleteResourcePolicy": ["PutResourcePolicy"],
        "DisableEnhancedMonitoring": ["EnableEnhancedMonitoring"],
        "StopStreamEncryption": ["StartStreamEncryption"],
        "UpdateStreamRecordDistributionStrategy": ["UpdateStreamMode"],
        "UpdateStreamWarmThroughput": ["UpdateAccountSettings", "UpdateStreamMode"],
    }

    def build(self, operation):
        arn, values, shard = self.arn("stream/old"), self.values, "shardId-000000000000"
        self.resources = {"ConsumerARN": "{}", "StreamARN": arn, "ResourceARN": arn, "StreamName": self.arn("stream/{}")}
        record = {"Data": b"data", "PartitionKey": "a", "ExplicitHashKey": "0"}
        values.update(record, Records=[record], StreamName="new", StreamARN=arn, ResourceARN=arn, ConsumerName="new")
        values.update(ShardId=shard, ShardToSplit=shard, ShardToMerge=shard, AdjacentShardToMerge=shard[:-1] + "1")
        values.update(ShardCount=2, TargetShardCount=1, ScalingType="UNIFORM_SCALING", NewStartingHashKey="100")
        values.update(ShardIteratorType="TRIM_HORIZON", StartingPosition={"Type": "LATEST"}, RetentionPeriodHours=48)
        values.update(Tags={"new": "value"}, TagKeys=["old"], ShardLevelMetrics=["ALL"], MaxRecordSizeInKiB=2048)
        values.update(EncryptionType="KMS", KeyId="alias/aws/kinesis", StreamModeDetails={"StreamMode": "ON_DEMAND"})
        values.update(MinimumThroughputBillingCommitment={"Status": "ENABLED"}, WarmThroughputMiBps=2)
        values.update(Policy=policy(allow("kinesis:GetRecords", arn, Principal={"AWS": "1" * 12})))
        values.update(RecordDistributionStrategy="AUTO")
        self.special = {
            "DecreaseStreamRetentionPeriod": {"RetentionPeriodHours": 24},
            "DeleteStream": {"EnforceConsumerDeletion": True},
        }
        self.do("CreateStream", StreamName="old", Tags={"old": "value"})
        for step in ("GetShardIterator", *self.AFTER.get(operation, ())):
            until("the stream", self.is_active, seconds=30)
            values.setdefault("ShardIterator", self.do(step).get("ShardIterator"))
        until("the stream", self.is_active, seconds=30)
        values["ConsumerARN"] = self.do("RegisterStreamConsumer", ConsumerName="old")["Consumer"]["ConsumerARN"]
        until("the consumer", lambda: self.do("ListStreamConsumers")["Consumers"][0]["ConsumerStatus"] == "ACTIVE", seconds=30)

    def is_active(self):
        return self.do("DescribeStream")["StreamDescription"]["StreamStatus"] == "ACTIVE"


class Firehose(Scene):
    """A delivery stream with its role. It flushes nothing during the test."""

    service, also = "firehose", ("S3DestinationConfiguration", "S3DestinationUpdate")

    def build(self, operation):
        trusts = policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}})
        role = self.owner.must("iam", "CreateRole", RoleName="old", AssumeRolePolicyDocument=trusts)["Role"]["Arn"]
        self.resources, values, record = {"DeliveryStreamName": self.arn("deliverystream/{}")}, self.values, {"Data": b"a"}
        values.update(DeliveryStreamName="old", Record=record, Records=[record], Tags=tags("new"), TagKeys=["old"])
        values.update(S3DestinationConfiguration={"RoleARN": role, "BucketARN": "arn:aws:s3:::old"}, RoleArn=role)
        values.update(CurrentDeliveryStreamVersionId="1", DestinationId="destinationId-000000000001")
        values.update(S3DestinationUpdate={"Prefix": "new/"})
        self.do("CreateDeliveryStream", Tags=tags("old"))
        if operation == "StopDeliveryStreamEncryption":
            self.do("StartDeliveryStreamEncryption")
        self.special = {"CreateDeliveryStream": {"DeliveryStreamName": "new"}}

    def names_account(self, operation):
        # A stranger may not pass the role.
        return operation == "CreateDeliveryStream"


class Glue(Scene):
    """A database with a table. Glue has no lists here, so what is to be created is left out and also named `old`."""

    service, also = "glue", ("TableInput",)

    def build(self, operation):
        values, database = self.values, self.arn("database/old")
        self.resources = {"DatabaseName": self.arn("table/old/old"), "DatabaseInput": database, "Name": database}
        self.resources["ResourceArn"] = database
        values.update(ResourceArn=database, TagsToAdd={"new": "value"}, TagsToRemove=["old"])
        self.special = {"UpdateDatabase": {"DatabaseInput": {"Name": "old", "Description": "new"}}}
        values.update(dict.fromkeys(("Name", "DatabaseName", "TableName"), "old"))
        values.update(dict.fromkeys(("DatabaseInput", "TableInput"), {"Name": "old"}))
        values.update(CatalogArn=self.arn("catalog"), DatabaseArn=database, TablesArn=self.arn("table/old/*"))
        for step in ("CreateDatabase", "CreateTable"):
            if step == operation:
                return
            self.do(step)
        self.do("TagResource", TagsToAdd={"old": "value"})


class Lambda(Scene):
    """A function with an alias, a permission and a disabled mapping, and a layer. Paths have its ARN, which signatures encode twice."""

    service, also = "lambda", ("Runtime", "Handler", "ZipFile", "Description")

    def build(self, operation):
        trusts = policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}})
        role = self.owner.must("iam", "CreateRole", RoleName="old", AssumeRolePolicyDocument=trusts)["Role"]["Arn"]
        self.owner.must("iam", "PutRolePolicy", RoleName="old", PolicyName="p", PolicyDocument=policy(allow("*")))
        self.owner.must("sqs", "CreateQueue", QueueName="old")
        arn, values = self.arn("function:old"), self.values
        self.resources = {"EventSourceArn": "*", "UUID": self.arn("event-source-mapping:{}"), "FunctionName": "{}", "Resource": "{}"}
        values.update(FunctionName=arn, Resource=arn, Role=role, Runtime="python3.12", Handler="app.handler", Description="")
        values.update(Code={"ZipFile": archive("old = 1")}, ZipFile=archive("new = 1"), Tags={"new": "value"}, TagKeys=["old"])
        values.update(Name="old", FunctionVersion="$LATEST", ReservedConcurrentExecutions=1)
        values.update(StatementId="old", Action="lambda:InvokeFunction", Principal="sns.amazonaws.com")
        layer = self.arn("layer:old")
        self.resources.update(VersionNumber=f"{layer}:{{}}", LayerName="{}", Arn="{}")
        values.update(LayerName=layer, VersionNumber=1, Arn=f"{layer}:1", Content=values["Code"])
        self.do("CreateFunction", Tags={"old": "value"}), self.do("PublishLayerVersion")
        for step in ("CreateAlias", "AddPermission", "PutFunctionConcurrency"):
            self.do(step)
        self.do("PutFunctionEventInvokeConfig", MaximumRetryAttempts=0)
        source = {"EventSourceArn": f"arn:aws:sqs:{REGION}:{self.account}:old", "Enabled": False}
        values.update(UUID=self.do("CreateEventSourceMapping", **source)["UUID"], Description="new", ReservedConcurrentExecutions=2)
        owner = {"account": self.account, "region": REGION, "name": "old", "role": role}
        of_runners = {
            "PollInvocations": dict(runner="r", coordinator=0, sequence=1, runtimes=[], missing={}, room={}, running=[]),
            "PutFunctionLogs": dict(owner, group="new", stream="new", lines=[[int(time.time() * 1000), "line"]]),
            "ReadFunctionCode": dict(id=f"{arn} unknown", offset=0),
            "ReportInvocation": dict(coordinator=0, id="unknown", ending="Lost", payload="", duration_us=0, log_tail=""),
        }
        self.special = {name: {"Body": json.dumps(body)} for name, body in of_runners.items()} | {
            "AddPermission": {"StatementId": "new"},
            "CreateAlias": {"Name": "new"},
            "CreateEventSourceMapping": source | {"FunctionName": f"{arn}:old"},
            "CreateFunction": {"FunctionName": self.arn("function:new")},
            "Invoke": {"InvocationType": "DryRun"},
            "PutFunctionEventInvokeConfig": {"MaximumRetryAttempts": 1},
            "UpdateEventSourceMapping": {"BatchSize": 5},
            "UpdateFunctionEventInvokeConfig": {"MaximumRetryAttempts": 1},
        }

    def names_account(self, operation):
        # A mapping is always created in the caller's account.
        return "LayerName" in self.input(operation) or (operation != "CreateEventSourceMapping" and super().names_account(operation))


class AutoScaling(Scene):
    """A group without workers, with whatever the operation removes or runs."""

    service, also = "autoscaling", ("AutoScalingGroupName", "LaunchTemplate", "AdjustmentType", "ScalingAdjustment")

    def build(self, operation):
        values, old = self.values, [{"ResourceId": "old", "Key": "old"}]
        values.update(dict.fromkeys(("AutoScalingGroupName", "PolicyName", "ScheduledActionName"), "old"))
        values.update(LaunchTemplate={"LaunchTemplateName": "workers"}, MinSize=0, MaxSize=2, DesiredCapacity=1)
        values.update(AdjustmentType="ExactCapacity", ScalingAdjustment=1, Granularity="1Minute", Tags=old)
        values.update(TopicARN=f"arn:aws:sns:{REGION}:{self.account}:old", InstanceIds=["i-1"], ProtectedFromScaleIn=True)
        values.update(NotificationTypes=["autoscaling:EC2_INSTANCE_LAUNCH"], SupervisorId="0" * 9, Capacity=1)
        self.do("CreateAutoScalingGroup")
        self.group = self.do("DescribeAutoScalingGroups")["AutoScalingGroups"][0]["AutoScalingGroupARN"]
        self.special = {
            "CreateAutoScalingGroup": {"AutoScalingGroupName": "new"},
            "UpdateAutoScalingGroup": {"MaxSize": 3},
            "TerminateInstanceInAutoScalingGroup": {"InstanceId": "i-1", "ShouldDecrementDesiredCapacity": False},
            "PutScheduledUpdateGroupAction": {"StartTime": "2200-01-01", "MinSize": 1},
        }
        first = {
            "DeleteNotificationConfiguration": "PutNotificationConfiguration",
            "DeletePolicy": "PutScalingPolicy",
            "DeleteScheduledAction": "PutScheduledUpdateGroupAction",
            "DeleteTags": "CreateOrUpdateTags",
            "DisableMetricsCollection": "EnableMetricsCollection",
            "ExecutePolicy": "PutScalingPolicy",
            "ResumeProcesses": "SuspendProcesses",
        }
        if operation in first:
            self.do(first[operation])

    def resource(self, operation):
        if operation == "CreateAutoScalingGroup":
            return self.arn("autoScalingGroup:*:autoScalingGroupName/new")
        return "*" if operation.startswith("Describe") else self.group


class DynamoDb(Scene):
    """A table with one item."""

    service, also = "dynamodb", ("KeySchema",)

    def build(self, operation):
        arn, values, old, new = self.arn("table/old"), self.values, {"id": {"S": "old"}}, {"id": {"S": "new"}}
        self.resources = {"KeySchema": self.arn("table/new")}
        self.resources.update(dict.fromkeys(("TableName", "ResourceArn", "RequestItems", "TransactItems"), arn))
        values.update(TableName=arn, ResourceArn=arn, Key=old, Item=new, Tags=tags("new"), TagKeys=["old"])
        values.update(PointInTimeRecoverySpecification={"PointInTimeRecoveryEnabled": False})
        values.update(TimeToLiveSpecification={"Enabled": True, "AttributeName": "end"})
        values.update(KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}])
        definitions = [{"AttributeName": "id", "AttributeType": "S"}]
        self.special = {
            "BatchGetItem": {"RequestItems": {arn: {"Keys": [old]}}},
            "BatchWriteItem": {"RequestItems": {arn: [{"PutRequest": {"Item": new}}]}},
            "CreateTable": {"TableName": "new", "AttributeDefinitions": definitions, "BillingMode": "PAY_PER_REQUEST"},
            "Query": {"KeyConditionExpression": "id = :id", "ExpressionAttributeValues": {":id": old["id"]}},
            "TransactGetItems": {"TransactItems": [{"Get": {"TableName": arn, "Key": old}}]},
            "TransactWriteItems": {"TransactItems": [{"Put": {"TableName": arn, "Item": new}}]},
            "UpdateItem": {"Key": new},
            "UpdateTable": {"DeletionProtectionEnabled": True},
        }
        self.do("CreateTable", TableName="old", Tags=tags("old"))
        self.do("PutItem", Item=old)


class CloudWatch(Scene):
    """An alarm that no evaluation changes."""

    service, also = "cloudwatch", ("MetricData", "AlarmName", "AlarmNames", "Statistics")

    def build(self, operation):
        arn, metric = self.arn("alarm:old"), {"Namespace": "Tests", "MetricName": "silent"}
        self.resources = {"AlarmRule": self.arn("alarm:*"), "AlarmName": arn, "AlarmNames": arn, "ResourceARN": arn}
        self.values.update(metric, MetricData=[{"MetricName": "calls", "Value": 1}], Statistics=["Sum"], Period=3600)
        query = {"Id": "m", "MetricStat": {"Metric": metric, "Period": 3600, "Stat": "Sum"}}
        self.values.update(MetricDataQueries=[query], StartTime=1_700_000_000, EndTime=1_700_003_600)
        self.values.update(AlarmName="old", AlarmNames=["old"], StateValue="OK", StateReason="new", AlarmRule="TRUE")
        self.values.update(ResourceARN=arn, Tags=tags("new"), TagKeys=["old"])
        condition = dict(EvaluationPeriods=1, Threshold=1, ComparisonOperator="LessThanThreshold")
        self.special = {
            "PutMetricAlarm": dict(metric, **condition, Period=60, Statistic="Sum", TreatMissingData="ignore"),
            "PutCompositeAlarm": {"AlarmName": "new"},
        }
        self.do("PutMetricAlarm", Tags=tags("old"), ActionsEnabled=operation != "EnableAlarmActions")

    def beyond_reads(self):
        return self.owner.must(self.service, "DescribeAlarms", AlarmTypes=["CompositeAlarm"])["CompositeAlarms"]


class Logs(Scene):
    """A log group with an empty stream."""

    service, also = "logs", ("logGroupName",)

    def build(self, operation):
        self.resources = {
            "logStreamName": self.arn("log-group:old:log-stream:{}"),
            "logGroupName": self.arn("log-group:{}:log-stream:"),
            "resourceArn": "{}",
            "limit": self.arn("log-group::log-stream:"),
        }
        arn = self.arn("log-group:old")
        self.values.update(logGroupName="old", logStreamName="old", retentionInDays=1, resourceArn=arn)
        self.values.update(tags={"new": "value"}, tagKeys=["old"])
        self.values.update(logEvents=[{"timestamp": int(time.time() * 1000), "message": "line"}])
        self.special = {
            "CreateLogGroup": {"logGroupName": "new"},
            "CreateLogStream": {"logStreamName": "new"},
            "DescribeLogGroups": {"limit": 50},
            "UntagLogGroup": {"tags": ["old"]},
        }
        self.do("CreateLogGroup", logGroupName="old", tags={"old": "value"})
        self.do("PutRetentionPolicy", retentionInDays=3)
        self.do("CreateLogStream", logStreamName="old")


class Sts(Scene):
    """A role that trusts its account."""

    service = "sts"

    def build(self, operation):
        role = self.owner.must("iam", "CreateRole", RoleName="old", AssumeRolePolicyDocument=trust(self.account))
        self.resources = {"RoleArn": "{}", "Name": self.arn("federated-user/{}")}
        self.values.update(RoleArn=role["Role"]["Arn"], RoleSessionName="new", Name="new")
        self.values.update(WebIdentityToken="not.a.token", AccessKeyId=self.owner.key)


class Iam(Scene):
    """One entity of each kind. They are linked only for operations that read or remove links."""

    service, also = "iam", ("UserName", "NewUserName", "NewGroupName", "Description")
    KINDS = ("User", "Group", "Role", "Policy", "InstanceProfile", "OpenIDConnectProvider")
    LINKS = (
        *(f"{verb}{kind}Policy" for kind in KINDS[:3] for verb in ("Put", "Attach")),
        *("PutUserPermissionsBoundary", "PutRolePermissionsBoundary", "AddUserToGroup", "AddRoleToInstanceProfile"),
        *("AddClientIDToOpenIDConnectProvider", "CreateAccountAlias", "CreatePolicyVersion"),
    )

    def build(self, operation):
        arn, values, document = self.arn, self.values, policy(allow("sqs:ListQueues"))
        names = ("InstanceProfileName", "GroupName", "UserName", "RoleName", "PolicyName")
        kinds = ("instance-profile", "group", "user", "role", "policy")
        self.resources = {name: arn(kind + "/{}") for name, kind in zip(names, kinds)}
        self.resources.update(dict.fromkeys(("PolicyArn", "OpenIDConnectProviderArn", "PolicySourceArn"), "{}"))
        self.resources.update(Url=arn("oidc-provider/new.example"))
        values.update(dict.fromkeys(names, "old"), Url="https://old.example", Description="old", VersionId="v2")
        values.update(PolicyDocument=document, AssumeRolePolicyDocument=trust("0" * 12), RoleArn=arn("role/old"))
        values.update(PolicyArn=arn("policy/old"), PermissionsBoundary=arn("policy/old"))
        values.update(OpenIDConnectProviderArn=arn("oidc-provider/old.example"), ClientID="a", ThumbprintList=["a" * 40])
        values.update(NewUserName="new", NewUserArn=arn("user/new"), NewGroupName="new", NewGroupArn=arn("group/new"))
        values.update(PolicyInputList=[document], PolicySourceArn=arn("user/old"), ActionNames=["sqs:ListQueues"])
        values.update(Tags=tags("new"), TagKeys=["old"], Status="Inactive", AccountId=self.account)
        for kind in self.KINDS:
            self.do(f"Create{kind}", **({} if kind == "Group" else {"Tags": tags("old")}))
            self.special[f"Create{kind}"] = {f"{kind}Name": "new"}
        if operation not in (*self.LINKS, *(f"Delete{kind}" for kind in self.KINDS)):
            for link in self.LINKS:
                self.do(link)
            values["AccessKeyId"] = self.do("CreateAccessKey")["AccessKey"]["AccessKeyId"]
        values.update(Description="new")
        self.special.update(
            CreateOpenIDConnectProvider={"Url": "https://new.example"},
            ListAccounts={"MaxItems": 1000},
            SetAccountLimit={"Name": "open-replicas", "Limit": 77},
            UpdateAssumeRolePolicy={"PolicyDocument": trust("1" * 12)},
        )

    def input(self, operation):
        # All accounts share the aliases, so the stranger's call would take this one away.
        if operation == "CreateAccountAlias":
            self.values["AccountAlias"] = unique("alias")
        return super().input(operation)


class Kms(Scene):
    """A key with an alias and a grant, and a second key."""

    service, also = "kms", ("NumberOfBytes", "CiphertextBlob")
    AFTER = {"CancelKeyDeletion": "ScheduleKeyDeletion", "DisableKeyRotation": "EnableKeyRotation", "EnableKey": "DisableKey"}

    def build(self, operation):
        values, root = self.values, f"arn:aws:iam::{self.account}:root"
        old, new = ([{"TagKey": key, "TagValue": "value"}] for key in ("old", "new"))
        arn, second = (self.do("CreateKey", Tags=old)["KeyMetadata"]["Arn"] for _ in range(2))
        self.resources = {"AliasName": self.arn("{}"), "KeyId": arn, "CiphertextBlob": arn, "RetiringPrincipal": "*"}
        values.update(KeyId=arn, TargetKeyId=second, DestinationKeyId=second, AliasName="alias/old", Description="new")
        values.update(Plaintext=b"text", NumberOfBytes=32, Tags=new, TagKeys=["old"], Operations=["Decrypt"])
        values.update(Policy=policy(allow("kms:*", Principal={"AWS": root})))
        self.do("CreateAlias", TargetKeyId=arn)
        values.update(self.do("Encrypt") | self.do("CreateGrant", GranteePrincipal=root))
        if operation in self.AFTER:
            self.do(self.AFTER[operation])
        self.special = {
            "CreateAlias": {"AliasName": "alias/new"},
            "CreateGrant": {"GranteePrincipal": root},
            "ListRetirableGrants": {"RetiringPrincipal": root},
            "RetireGrant": {"KeyId": arn, "GrantId": values["GrantId"]},
        }


_ALL = (Sqs, Sns, Kinesis, Firehose, Glue, Lambda, AutoScaling, DynamoDb, CloudWatch, Logs, Sts, Iam, Kms)
SCENES = {scene.service: scene for scene in _ALL}
