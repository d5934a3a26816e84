"""The AWS managed policies. The served actions come from the services' tables of operations."""

import json
import re

from all_services.operations import rules
from iam.clients import ADMINISTRATOR, SEND, fails, listed
from lambda_.functions import archive
from support.cluster import check, equal
from support.identities import REGION, allow, deny, policy
from support.replies import API_SOURCES, DIRECTORIES, served

# By the prefix of a service's actions: the policy with all of them, and the one with its reads.
POLICIES = {
    "autoscaling": ("AutoScalingFullAccess", "AutoScalingReadOnlyAccess"),
    "cloudwatch": ("CloudWatchFullAccess", "CloudWatchReadOnlyAccess"),
    "dynamodb": ("AmazonDynamoDBFullAccess", "AmazonDynamoDBReadOnlyAccess"),
    "ec2": ("AmazonEC2FullAccess", "AmazonEC2ReadOnlyAccess"),
    "firehose": ("AmazonKinesisFirehoseFullAccess", "AmazonKinesisFirehoseReadOnlyAccess"),
    "iam": ("IAMFullAccess", "IAMReadOnlyAccess"),
    "kinesis": ("AmazonKinesisFullAccess", "AmazonKinesisReadOnlyAccess"),
    "kinesisanalytics": ("AmazonKinesisAnalyticsFullAccess", "AmazonKinesisAnalyticsReadOnly"),
    "kinesisvideo": ("AmazonKinesisVideoStreamsFullAccess", "AmazonKinesisVideoStreamsReadOnlyAccess"),
    "lambda": ("AWSLambda_FullAccess", "AWSLambda_ReadOnlyAccess"),
    "logs": ("CloudWatchLogsFullAccess", "CloudWatchLogsReadOnlyAccess"),
    "s3": ("AmazonS3FullAccess", "AmazonS3ReadOnlyAccess"),
    "sns": ("AmazonSNSFullAccess", "AmazonSNSReadOnlyAccess"),
    "sqs": ("AmazonSQSFullAccess", "AmazonSQSReadOnlyAccess"),
    # AWS has no such policies of these services' own.
    "glue": ("AWSGlueConsoleFullAccess", "ReadOnlyAccess"),
    "kms": ("PowerUserAccess", "ReadOnlyAccess"),
    "sts": ("PowerUserAccess", "ReadOnlyAccess"),
}
# AWS's `ReadOnlyAccess` departs from the names of these actions.
ALSO_ALLOWED = {"sqs:ReceiveMessage", "kinesisanalytics:DiscoverInputSchema"}
NOT_ALLOWED = {"glue:GetPartitionIndexes", "sts:GetFederationToken"}
LOGS = {"logs:CreateLogGroup", "logs:CreateLogStream", "logs:PutLogEvents"}


def actions_of(service):
    """Each action that the service's operations need, and whether it only reads."""
    if service == "s3":
        rows = re.findall(r'\("([A-Z]+)", \w+, "[^"]*", "(\w+)"\)', (API_SOURCES / "s3/src/routes.rs").read_text())
        assert rows, "no routes of S3"
        return {f"s3:{action}": method in ("GET", "HEAD") for method, action in rows}
    names = {f"{service}:{operation}" for operation in served(service)} - rules.FOR_CLUSTER_ROOT
    return {action: rules.is_read(action) for action in map(rules.action, names)}


def documents(iam):
    """Each policy's document by its name, found as Terraform's data source finds it."""
    found = {}
    for page in iam.get_paginator("list_policies").paginate(Scope="AWS"):
        for one in page["Policies"]:
            equal(one["Arn"], f"arn:aws:iam::aws:policy{one['Path']}{one['PolicyName']}")
            version = iam.get_policy_version(PolicyArn=one["Arn"], VersionId=one["DefaultVersionId"])
            found[one["PolicyName"]] = json.dumps(version["PolicyVersion"]["Document"])
    return found


def allowed(iam, document, actions, resource="*"):
    pages = iam.get_paginator("simulate_custom_policy").paginate(
        PolicyInputList=[document], ActionNames=sorted(actions), ResourceArns=[resource]
    )
    return set(pages.search("EvaluationResults[?EvalDecision == 'allowed'].EvalActionName"))


@check
def aws_managed_policies_are_valid_and_fixed(account):
    """Each can be copied, and none can be changed."""
    iam, found = account.iam, documents(account.iam)
    for name, document in found.items():
        account.create("Policy", name, PolicyDocument=document)
    local, both = (iam.list_policies(Scope=scope, MaxItems=1000)["Policies"] for scope in ("Local", "All"))
    equal([one["PolicyName"] for one in local], list(found))
    equal(len({one["PolicyId"] for one in both}), 2 * len(found))
    assert "AmazonSNSRole" in listed(iam.list_policies, "Policies", "PolicyName", PathPrefix="/service-role/")
    fails("NoSuchEntity", iam.get_policy, PolicyArn="arn:aws:iam::aws:policy/AmazonSNSRole")
    fails("AccessDenied", iam.delete_policy, PolicyArn=ADMINISTRATOR)
    fails("AccessDenied", iam.create_policy_version, PolicyArn=ADMINISTRATOR, PolicyDocument=SEND)


@check
def a_managed_policy_has_an_arn_in_each_partition(account):
    """Lists show the given spelling. It evades no condition, and no search for the policy's users."""
    iam, other = account.iam, ADMINISTRATOR.replace(":aws:", ":aws-us-gov:", 1)
    user = account.root.user(allow("iam:Attach*"), deny("iam:*", Condition={"StringEquals": {"iam:PolicyARN": ADMINISTRATOR}}))
    own, named = user.client("iam"), {"UserName": user.name}
    fails("AccessDenied", own.attach_user_policy, PolicyArn=other, **named)
    fails("AccessDenied", iam.tag_policy, PolicyArn=other, Tags=[{"Key": "a", "Value": "b"}])
    iam.attach_user_policy(PolicyArn=other, **named)
    equal(listed(own.list_attached_user_policies, "AttachedPolicies", "PolicyArn", **named), [other])
    for arn in (ADMINISTRATOR, other):
        found = iam.get_policy(PolicyArn=arn)["Policy"]
        equal((found["Arn"], found["AttachmentCount"]), (arn, 1))
        equal(listed(iam.list_entities_for_policy, "PolicyUsers", "UserName", PolicyArn=arn), [user.name])
    iam.detach_user_policy(PolicyArn=ADMINISTRATOR, **named)
    fails("AccessDenied", own.list_users)


@check
def every_served_action_is_in_the_managed_policies(account):
    """A service's full access has all its actions. Read-only policies have its reads, and no other action."""
    iam, found = account.iam, documents(account.iam)
    prefixes = {DIRECTORIES.get(service, service): service for service in POLICIES}
    directories = {path.name for path in API_SOURCES.iterdir()} - {"admin"}
    equal(directories - prefixes.keys(), set(), "services without managed policies")
    for service in map(prefixes.get, sorted(directories)):
        actions, (full, read_only) = actions_of(service), POLICIES[service]
        reads = {action for action, is_read in actions.items() if is_read}
        expected = {
            full: set(actions),
            "PowerUserAccess": {"iam:ListRoles"} if service == "iam" else set(actions),
            read_only: reads,
            "ReadOnlyAccess": reads - NOT_ALLOWED | ALSO_ALLOWED & set(actions),
        }
        for name, wanted in expected.items():
            equal(allowed(iam, found[name], actions) ^ wanted, set(), f"actions that {name} lacks or should lack")
        for name in ("ViewOnlyAccess", "SecurityAudit"):
            equal(allowed(iam, found[name], actions) - reads, set(), f"writes in {name}")


@check
def managed_policies_reach_across_services(account):
    """They have AWS's actions of other services, and AWS's resources."""
    iam, found = account.iam, documents(account.iam)
    of_queue = {"sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"}
    others = {"sns:Publish", "autoscaling:DescribePolicies", "s3:GetObject", "s3:DeleteObject", "sqs:SendMessage"}
    for name, resource, wanted in (
        ("AWSLambdaBasicExecutionRole", "*", LOGS),
        ("AWSLambdaVPCAccessExecutionRole", "*", LOGS),
        ("AWSLambdaSQSQueueExecutionRole", "*", LOGS | of_queue),
        ("AWSLambdaExecute", "arn:aws:s3:::bucket/key", {"s3:GetObject"}),
        ("AWSLambdaExecute", f"arn:aws:logs:{REGION}:{account.id}:log-group:g:*", LOGS),
        ("AWSXRayDaemonWriteAccess", "*", set()),
        ("CloudWatchFullAccess", "*", LOGS | {"sns:Publish", "autoscaling:DescribePolicies"}),
    ):
        equal(allowed(iam, found[name], LOGS | of_queue | others, resource), wanted, name)


@check
def managed_policies_suffice_for_a_function(account):
    """A user with Lambda's full access passes a role to it. The execution roles let it read a queue and a stream."""
    iam, root, managed = account.iam, account.root, "arn:aws:iam::aws:policy/"
    trusts = policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}})
    role, user = account.create("Role", "r", AssumeRolePolicyDocument=trusts)["Arn"], root.user()
    iam.attach_user_policy(UserName=user.name, PolicyArn=managed + "AWSLambda_FullAccess")
    root.client("sqs").create_queue(QueueName="q")
    root.client("kinesis").create_stream(StreamName="s", ShardCount=1)
    functions = user.client("lambda")
    functions.create_function(FunctionName="f", Role=role, Runtime="python3.12", Handler="f.h", Code={"ZipFile": archive("x = 1")})
    for name, source, options in (
        ("SQSQueue", f"sqs:{REGION}:{account.id}:q", {}),
        ("Kinesis", f"kinesis:{REGION}:{account.id}:stream/s", {"StartingPosition": "LATEST"}),
    ):
        mapping = {"FunctionName": "f", "EventSourceArn": f"arn:aws:{source}", "Enabled": False, **options}
        fails("InvalidParameterValueException", functions.create_event_source_mapping, **mapping)
        iam.attach_role_policy(RoleName="r", PolicyArn=f"{managed}service-role/AWSLambda{name}ExecutionRole")
        functions.create_event_source_mapping(**mapping)
