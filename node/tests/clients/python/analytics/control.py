#!/usr/bin/env python3
"""Managing Flink applications, without Java. `tests/analytics_control.rs` has the flags that the nodes need.

    analytics/control.py URL [URL ...]
"""

import base64
import concurrent.futures
import functools
import hashlib
import itertools
import os
import uuid

from support import cluster
from support.cluster import equal, rejected
from support.identities import REGION, allow, policy, root, unique
from support.signer import Signer
from support.wait import until

SERVICE, A = "kinesisanalyticsv2", {"ApplicationName": "a"}
CUSTOM, DEFAULT = {"ConfigurationType": "CUSTOM"}, {"ConfigurationType": "DEFAULT"}


def check(function):
    return cluster.check(functools.wraps(function)(lambda nodes: function(Account(root(nodes.endpoints).account()))))


def invalid(words, call, *positional, error="InvalidArgumentException", **arguments):
    message = rejected(error, functools.partial(call, *positional), **arguments)
    assert words in message, f"{message!r} lacks {words!r}"


def code(kind="ZIPFILE", **content):
    return {"ApplicationCodeConfiguration": {"CodeContentType": kind, "CodeContent": content}}


def script(text):
    return code("PLAINTEXT", TextContent=text)


def flink(**sections):
    return {"FlinkApplicationConfiguration": {f"{name}Configuration": values for name, values in sections.items()}}


def properties(*groups):
    return {"EnvironmentProperties": {"PropertyGroups": [{"PropertyGroupId": i, "PropertyMap": m} for i, m in groups]}}


def as_update(value):
    if not isinstance(value, dict):
        return value
    names = {"EnvironmentProperties": "EnvironmentPropertyUpdates", "PropertyGroups": "PropertyGroups"}
    return {names.get(name, f"{name}Update"): as_update(inner) for name, inner in value.items()}


class Account:
    """An account with a role. `api` and `reader` talk to different nodes."""

    def __init__(self, admin):
        self.admin, self.api, self.reader = admin, admin.client(SERVICE), admin.client(SERVICE, node=1)
        self.role = self.new_role(allow("*"))
        self.stream = f"arn:aws:logs:{REGION}:{admin.account_id}:log-group:g:log-stream:s"

    def new_role(self, statement, service="kinesisanalytics"):
        iam, name = self.admin.client("iam"), unique("role")
        trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": f"{service}.amazonaws.com"}}
        made = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))
        iam.put_role_policy(RoleName=name, PolicyName="p", PolicyDocument=policy(statement))
        return made["Role"]["Arn"]

    def create(self, configuration={}, api=None, **more):
        given = dict(A, RuntimeEnvironment="FLINK-2_3", ServiceExecutionRole=self.role, ApplicationConfiguration=configuration)
        return (api or self.api).create_application(**given | more)["ApplicationDetail"]

    def update(self, configuration={}, api=None, **more):
        given = dict(A, ConditionalToken=self.describe()["ConditionalToken"], ApplicationConfigurationUpdate=as_update(configuration))
        return (api or self.api).update_application(**given | more)["ApplicationDetail"]

    def describe(self):
        return self.reader.describe_application(**A)["ApplicationDetail"]

    def section(self, name):
        return self.describe()["ApplicationConfigurationDescription"][f"{name}ConfigurationDescription"]

    def versions(self):
        pages = self.reader.get_paginator("list_application_versions").paginate(**A, PaginationConfig={"PageSize": 7})
        return list(pages.search("ApplicationVersionSummaries[].ApplicationVersionId"))


@check
def defaults_and_partial_updates(a):
    made = a.create(script("SELECT 'é'"), ApplicationDescription="text")
    equal(a.describe(), made)
    equal([made[f"Application{name}"] for name in ("Status", "VersionId", "Description")], ["READY", 1, "text"])
    equal(a.section("ApplicationCode")["CodeContentDescription"], {"TextContent": "SELECT 'é'"})
    equal(a.section("ApplicationSnapshot")["SnapshotsEnabled"], True)
    checkpoints = lambda: list(a.section("FlinkApplication")["CheckpointConfigurationDescription"].values())
    equal(checkpoints(), ["DEFAULT", True, 60_000, 5_000])
    a.update(flink(Checkpoint=dict(CUSTOM, CheckpointInterval=500)) | script("SELECT 2"))
    a.update(flink(Checkpoint={"CheckpointingEnabled": False}))
    equal(checkpoints(), ["CUSTOM", False, 500, 5_000])
    equal(a.update(flink(Checkpoint=DEFAULT))["ApplicationVersionUpdatedFrom"], 3)
    equal(checkpoints(), ["DEFAULT", True, 60_000, 5_000])
    first = a.reader.describe_application_version(**A, ApplicationVersionId=1)["ApplicationVersionDetail"]
    equal(first["ApplicationConfigurationDescription"], made["ApplicationConfigurationDescription"])


@check
def rejections_say_what_to_use(a):
    for runtime, words in ("SQL-1_0", "TextContent"), ("ZEPPELIN-FLINK-3_0", "millrace sql"), ("FLINK-1_18", "FLINK-1_20"):
        invalid(words, a.create, RuntimeEnvironment=runtime)
    invalid("FLINK-2_3", a.create, script("a"), RuntimeEnvironment="FLINK-1_20")
    first_api = a.admin.client("kinesisanalytics")
    invalid("kinesisanalyticsv2", first_api.list_applications, error="UnsupportedOperationException")
    invalid("CreateApplicationSnapshot", a.api.list_snapshots, error="UnsupportedOperationException")
    a.create(script("a"))
    for words, configuration in {
        "discontinued": {"SqlApplicationConfiguration": {}},
        "notebooks": {"ZeppelinApplicationConfiguration": {}},
        "keys": {"ApplicationEncryptionConfiguration": {"KeyType": "CUSTOMER_MANAGED_KEY"}},
        "Enhanced": {"ApplicationSnapshotConfiguration": {"SnapshotsEnabled": True, "SnapshotMode": "ENHANCED_SNAPSHOTS"}},
        "PyFlink": properties(("kinesis.analytics.flink.run.options", {"python": "main.py"})),
        "unique": properties(("g", {"a": "1"}), ("g", {"a": "2"})),
        "exceed": properties(("g", {f"{n:02000}": "v" * 2000 for n in range(50)})),
        "CUSTOM": flink(Parallelism=dict(DEFAULT, Parallelism=2)),
        "at most 64": flink(Parallelism=dict(CUSTOM, Parallelism=65)),
        "exactly one": code(TextContent="a"),
        "not a jar": code(ZipFileContent=b"text"),
    }.items():
        invalid(words, a.create, configuration, ApplicationName="b")
        invalid(words, a.update, configuration)
    invalid("exactly one", a.update, code())
    equal(a.versions(), [1])


@check
def a_run_gets_the_settings_and_a_copy_of_the_jar(a):
    jar, s3, bucket = b"PK" + os.urandom(2_500_000), a.admin.client("s3"), unique("jars")
    s3.create_bucket(Bucket=bucket)
    for key, body in ("old", b"PK old"), ("new", jar):
        s3.put_object(Bucket=bucket, Key=key, Body=body)
    location = {"BucketARN": f"arn:aws:s3:::{bucket}", "FileKey": "old"}
    invalid("AccessDenied", a.create, code(S3ContentLocation=location), ServiceExecutionRole=a.new_role(allow("sqs:*")))
    settings = flink(
        Checkpoint=dict(CUSTOM, CheckpointInterval=700, MinPauseBetweenCheckpoints=30),
        Monitoring=dict(CUSTOM, LogLevel="WARN"),
        Parallelism=dict(CUSTOM, Parallelism=6, ParallelismPerKPU=2, AutoScalingEnabled=True),
    )
    a.create(code(S3ContentLocation=location) | settings | properties(("old", {"k": "v"})))
    invalid("NoSuchKey", a.update, code(S3ContentLocation={"FileKey": "none"}))
    a.update(code(S3ContentLocation={"FileKey": "new"}) | properties(("g", {"k": "v"})), RuntimeEnvironmentUpdate="FLINK-1_20")
    s3.delete_object(Bucket=bucket, Key="new")
    shown = list(a.section("ApplicationCode")["CodeContentDescription"].values())
    equal(shown, [hashlib.md5(jar).hexdigest(), len(jar), location | {"FileKey": "new"}])

    keys, sequence = root(a.admin.endpoints), itertools.count(1)
    runner = dict(runner="r", storage="s", runtimes=["FLINK-1_20"], missing={}, capacity=1, leaving=False, reports={})
    operator = Signer(keys.endpoints, keys.key, keys.secret)
    jobs = lambda: operator.must("kinesisanalytics", "RunnerHeartbeat", **runner, sequence=next(sequence))["assignments"]
    jobs()
    a.api.start_application(**A)
    until("the assignment", jobs, seconds=30)
    application, run, session = map(jobs()[0].get, ("application", "run", "credentials"))
    names = "runtime properties parallelism slots checkpoint_interval_ms checkpoint_pause_ms log_level"
    equal([run[name] for name in names.split()], ["FLINK-1_20", {"g": {"k": "v"}}, 6, 2, 700, 30, "WARN"])
    job, read = Signer(keys.endpoints, session["access_key_id"], session["secret"], session["token"]), b""
    file = {"application": application, "id": run["code"]["id"]}
    while part := job.must("kinesisanalytics", "ReadApplicationCode", **file, offset=len(read))["data"]:
        read += base64.b64decode(part)
    assert read == jar and base64.b64decode(run["code"]["sha256"]) == hashlib.sha256(jar).digest()


@check
def retries_take_effect_once_and_one_rival_wins(a):
    stamp = {"amz-sdk-invocation-id": str(uuid.uuid4()), "amz-sdk-request": "attempt=2"}
    nodes = [a.admin.client(SERVICE, node) for node in range(2)]
    for node in nodes:
        node.meta.events.register("before-send", lambda request, **_: request.headers.update(stamp))
    equal(*(a.create(script("a"), node) for node in nodes))
    rejected("ResourceInUseException", a.create)
    token = a.describe()["ConditionalToken"]
    equal(*(a.update(script("b"), node, ConditionalToken=token) for node in nodes))
    rejected("ConcurrentModificationException", a.update, ConditionalToken=token)
    invalid("must provide", a.api.update_application, **A)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        rivals = [pool.submit(a.update, script(text), CurrentApplicationVersionId=2) for text in "cde"]
    equal([cluster.code(one.exception()) for one in rivals if one.exception()], ["ConcurrentModificationException"] * 2)
    equal(a.versions(), [3, 2, 1])


@check
def the_history_is_bounded(a):
    a.create()
    for _ in range(21):
        a.update()
    equal(a.versions(), list(range(22, 2, -1)))
    rejected("ResourceNotFoundException", a.api.describe_application_version, **A, ApplicationVersionId=2)
    for _ in range(3):
        a.update(properties(("g", {str(n): "v" * 2000 for n in range(50)})))
    equal(a.versions(), [25, 24])


@check
def quotas_and_pages(a):
    jar = code(ZipFileContent=b"PK" + bytes(3_000_000))
    for name in "bc":
        made = a.create(ApplicationName=name)
    invalid("applications", a.create, jar, error="LimitExceededException")
    pages = a.reader.get_paginator("list_applications").paginate(PaginationConfig={"PageSize": 1})
    equal([[one["ApplicationName"] for one in page["ApplicationSummaries"]] for page in pages], [["b"], ["c"]])
    a.api.delete_application(ApplicationName="c", CreateTimestamp=made["CreateTimestamp"])
    # The rejected call has left no code behind.
    a.create(jar)
    invalid("bytes of code", a.update, jar, error="LimitExceededException")


@check
def logging_options(a):
    add, delete = a.api.add_application_cloud_watch_logging_option, a.api.delete_application_cloud_watch_logging_option
    option, shown = {"LogStreamARN": a.stream}, "CloudWatchLoggingOptionDescriptions"
    foreign = a.stream.replace(a.admin.account_id, "1" * 12)
    invalid("LogStreamARN", a.create, CloudWatchLoggingOptions=[{"LogStreamARN": foreign}])
    a.create(CloudWatchLoggingOptions=[option])
    invalid("at most one", add, **A, CurrentApplicationVersionId=1, CloudWatchLoggingOption=option)
    equal(delete(**A, CurrentApplicationVersionId=1, CloudWatchLoggingOptionId="1.1")[shown], [])
    its_id = {"CloudWatchLoggingOptionId": "3.1"}
    equal(add(**A, CurrentApplicationVersionId=2, CloudWatchLoggingOption=option)[shown], [option | its_id])
    updated = a.update(CloudWatchLoggingOptionUpdates=[dict(its_id, LogStreamARNUpdate=f"{a.stream}2")])
    equal(updated[shown], [dict(its_id, LogStreamARN=f"{a.stream}2")])


@check
def a_vpc_is_stored_and_shown(a):
    add, delete = a.api.add_application_vpc_configuration, a.api.delete_application_vpc_configuration
    vpc = {"SubnetIds": ["subnet-1"], "SecurityGroupIds": ["sg-1"]}
    shown = lambda: a.describe()["ApplicationConfigurationDescription"].get("VpcConfigurationDescriptions")
    a.create({"VpcConfigurations": [vpc]})
    equal(shown(), [dict(vpc, VpcConfigurationId="1.1", VpcId="")])
    invalid("at most one", add, **A, CurrentApplicationVersionId=1, VpcConfiguration=vpc)
    invalid("VpcConfigurationId", delete, **A, CurrentApplicationVersionId=1, VpcConfigurationId="2.1")
    delete(**A, CurrentApplicationVersionId=1, VpcConfigurationId="1.1")
    equal(shown(), None)
    added = add(**A, CurrentApplicationVersionId=2, VpcConfiguration=vpc)["VpcConfigurationDescription"]
    change = {"VpcConfigurationId": added["VpcConfigurationId"], "SubnetIdUpdates": ["subnet-2"]}
    a.update(ApplicationConfigurationUpdate={"VpcConfigurationUpdates": [change]})
    equal(shown(), [dict(added, SubnetIds=["subnet-2"])])


@check
def tags_and_roles(a):
    invalid("sufficient privileges", a.create, ServiceExecutionRole=a.new_role(allow("*"), "lambda"))
    arn = {"ResourceARN": a.create(Tags=[{"Key": "team", "Value": "red"}])["ApplicationARN"]}
    user = a.admin.user(allow("kinesisanalytics:*", Condition={"StringEquals": {"aws:ResourceTag/team": "red"}})).client(SERVICE)
    invalid("iam:PassRole", a.update, api=user, ServiceExecutionRoleUpdate=a.role, error="AccessDeniedException")
    rejected("TooManyTagsException", user.tag_resource, **arn, Tags=[{"Key": str(n)} for n in range(50)])
    user.tag_resource(**arn, Tags=[{"Key": "new"}])
    user.untag_resource(**arn, TagKeys=["team"])
    rejected("AccessDeniedException", user.describe_application, **A)
    equal(a.reader.list_tags_for_resource(**arn)["Tags"], [{"Key": "new", "Value": ""}])


if __name__ == "__main__":
    cluster.main()
