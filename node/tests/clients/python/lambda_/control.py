#!/usr/bin/env python3
"""Managing functions, and `millrace function`. `tests/lambda_control.rs` has the flags that the nodes need.

    lambda_/control.py URL [URL ...]
"""

import base64
import concurrent.futures
import functools
import hashlib
import json
import os
import struct
import subprocess
import sys
import tempfile
import time
import uuid

import urllib3

from lambda_.accounts import Account, F, check, conflict, content, denied, invalid, missing, returning, stale
from lambda_.functions import Runner, archive, role
from support import cluster
from support.cluster import equal, rejected
from support.identities import REGION, allow, deny, root, unique
from support.wait import until

RUNNER_OPERATIONS = {"PollInvocations", "ReportInvocation", "PutFunctionLogs", "ReadFunctionCode", "GetRunnerStatus"}


@check
def create_list_and_delete(a):
    made = a.create(Tags={"team": "video"})
    equal(made["ResponseMetadata"]["HTTPStatusCode"], 201)
    equal(made["CodeSha256"], base64.b64encode(hashlib.sha256(returning(1)).digest()).decode())
    equal([made[key] for key in ("FunctionArn", "Version", "Timeout", "MemorySize")], [a.arn, "$LATEST", 3, 128])
    for name in "f", a.arn, f"{a.admin.account_id}:function:f":
        equal(a.reader.get_function(FunctionName=name)["Configuration"], content(made))
    missing(a.api.get_function, FunctionName=a.arn.replace(REGION, "eu-west-1"))
    invalid(a.api.get_function, FunctionName="f:1", Qualifier="2")
    equal(content(a.api.get_function_code_signing_config(**F)), F)
    conflict(a.create)
    a.create(FunctionName="f-2", Publish=True), a.create(FunctionName="function")
    assert "3" in invalid(a.create, FunctionName="fourth")
    equal(a.pages("list_functions", "Functions[].FunctionName"), ["f", "f-2", "function"])
    equal(a.pages("list_functions", "Functions[].Version", FunctionVersion="ALL"), ["$LATEST", "$LATEST", "1", "$LATEST"])
    invalid(a.api.list_functions, Marker="nonsense")
    a.api.tag_resource(Resource=a.arn, Tags={"a": "1", "b c": "2"})
    a.api.untag_resource(Resource=a.arn, TagKeys=["team", "b c"])
    equal(a.reader.list_tags(Resource=a.arn)["Tags"], {"a": "1"})
    invalid(a.api.tag_resource, Resource=a.arn, Tags={str(n): "" for n in range(50)})
    url = a.api.get_function(**F)["Code"]["Location"]
    base, expires, signature = url.rsplit("/", 2)
    equal(urllib3.request("GET", url, timeout=60).data, returning(1))
    equal(urllib3.request("GET", f"{base}/{int(expires) + 1}/{signature}", timeout=60).status, 403)
    equal(a.api.delete_function(**F)["ResponseMetadata"]["HTTPStatusCode"], 204)
    equal(urllib3.request("GET", url, timeout=60).status, 403)
    for call in a.reader.get_function, a.api.delete_function, a.api.publish_version:
        equal(missing(call, **F), f"Function not found: {a.arn}")


@check
def bad_archives_and_options(a):
    bomb = bytearray(returning(1))
    struct.pack_into("<I", bomb, bomb.rindex(b"PK\1\2") + 24, (250 << 20) + 1)
    escaping = [(archive({name: ""}), "escapes") for name in ("../x", "a/../../x", "/etc/x")]
    for code, words in [(b"text", "unzip"), (archive({}), "non-empty"), (bytes(bomb), "Unzipped size"), *escaping]:
        assert words in invalid(a.create, code=code), words
    before = content(a.create(Layers=[], VpcConfig={"SubnetIds": []}, TracingConfig={"Mode": "PassThrough"}))
    for option, value in {
        "Environment": {"Variables": {"AWS_REGION": "mars"}},
        "Runtime": "cobol",
        "Role": a.role + "-missing",
    }.items():
        for call, name in (a.create, "g"), (a.api.update_function_configuration, "f"):
            assert option.lower() in invalid(call, FunctionName=name, **{option: value}).lower(), option
    assert "4 KB" in invalid(a.api.update_function_configuration, **F, Environment={"Variables": {"BIG": "x" * 4096}})
    assert "ImageUri" in invalid(a.api.update_function_code, **F, ImageUri="image")
    a.api.update_function_code(**F, ZipFile=returning(2), DryRun=True)
    equal(content(a.reader.get_function_configuration(**F)), before)


@check
def hints_are_stored_with_each_version(a):
    vpc = {"SubnetIds": ["subnet-1"], "SecurityGroupIds": ["sg-1"], "Ipv6AllowedForDualStack": True}
    hints = {"TracingConfig": {"Mode": "Active"}, "EphemeralStorage": {"Size": 1024}, "Architectures": ["arm64"]}
    a.create(**hints, VpcConfig=vpc, SnapStart={"ApplyOn": "PublishedVersions"}, LoggingConfig={"LogFormat": "JSON"}, Publish=True)
    group = {"LogGroup": "/aws/lambda/f"}
    first = hints | {
        "VpcConfig": vpc | {"VpcId": ""},
        "SnapStart": {"ApplyOn": "PublishedVersions", "OptimizationStatus": "Off"},
        "LoggingConfig": group | {"LogFormat": "JSON", "ApplicationLogLevel": "INFO", "SystemLogLevel": "INFO"},
    }
    shown = lambda name: {key: value for key, value in a.reader.get_function_configuration(FunctionName=name).items() if key in first}
    update = functools.partial(a.api.update_function_configuration, **F)
    update(Timeout=60)
    equal(shown("f"), first)
    equal(a.call(), 1, "Python for arm64 runs on any processor")
    assert "must coexist" in invalid(update, VpcConfig={"SubnetIds": ["subnet-1"]})
    assert "LogLevel is not supported" in invalid(update, LoggingConfig={"SystemLogLevel": "WARN"})
    no_vpc = {"SubnetIds": [], "SecurityGroupIds": [], "Ipv6AllowedForDualStack": False}
    plain = {"TracingConfig": {"Mode": "PassThrough"}, "EphemeralStorage": {"Size": 512}}
    update(**plain, VpcConfig=no_vpc, SnapStart={"ApplyOn": "None"}, LoggingConfig={"LogFormat": "Text"})
    a.api.update_function_code(**F, ZipFile=returning(1), Architectures=["x86_64"])
    plain |= {"VpcConfig": no_vpc | {"VpcId": ""}, "SnapStart": {"ApplyOn": "None", "OptimizationStatus": "Off"}}
    equal(shown("f"), plain | {"Architectures": ["x86_64"], "LoggingConfig": group | {"LogFormat": "Text"}})
    equal(shown("f:1"), first)


@check
def a_permission_for_function_urls_allows_no_call(a):
    a.create()
    other = root(a.admin.endpoints).account().client("lambda")
    call = functools.partial(other.invoke, FunctionName=a.arn, InvocationType="DryRun")
    grant = lambda **more: a.api.add_permission(**F, StatementId=unique("s"), Action="lambda:*", Principal="*", **more)
    for member, condition in (
        ({"FunctionUrlAuthType": "NONE"}, {"StringEquals": {"lambda:FunctionUrlAuthType": "NONE"}}),
        ({"InvokedViaFunctionUrl": True}, {"Bool": {"lambda:InvokedViaFunctionUrl": "true"}}),
    ):
        equal(json.loads(grant(**member)["Statement"])["Condition"], condition)
        denied(call)
    grant(InvokedViaFunctionUrl=False)
    equal(call()["StatusCode"], 204)


@check
def versions_and_aliases(a):
    api, live = a.api, {**F, "Name": "live"}
    equal(a.create(Publish=True, Timeout=60)["Version"], "1")
    equal(api.update_function_code(**F, ZipFile=returning(1), Publish=True)["Version"], "1", "nothing changed")
    equal(a.call(), 1)
    api.update_function_code(**F, ZipFile=returning("int(os.environ['RESULT'])"))
    api.update_function_configuration(**F, Environment={"Variables": {"RESULT": "2"}})
    equal(a.call(), 2)
    invalid(api.publish_version, **F, CodeSha256="other")
    equal(api.publish_version(**F, Description="second")["FunctionArn"], a.arn + ":2")
    equal(a.pages("list_versions_by_function", "Versions[].Description", **F), ["", "", "second"])
    equal(a.code(Qualifier="1"), returning(1))
    missing(api.create_alias, **live, FunctionVersion="3")
    api.create_alias(**live, FunctionVersion="1"), api.create_alias(**F, Name="new", FunctionVersion="$LATEST")
    conflict(api.create_alias, **live, FunctionVersion="1")
    for weights, results, calls in ({}, {1}, 5), ({"2": 1.0}, {2}, 5), ({"2": 0.0}, {1}, 5), ({"2": 0.5}, {1, 2}, 40):
        alias = api.update_alias(**live, RoutingConfig={"AdditionalVersionWeights": weights})
        equal({a.call(Qualifier="live") for _ in range(calls)}, results)
    equal(content(a.reader.get_alias(**live)), content(alias))
    equal(a.pages("list_aliases", "Aliases[].Name", **F), ["live", "new"])
    equal(a.pages("list_aliases", "Aliases[].Name", **F, FunctionVersion="1"), ["live"])
    stale(api.update_alias, **live)
    invalid(api.update_alias, **live, FunctionVersion="$LATEST")
    conflict(api.delete_function, **F, Qualifier="2")
    invalid(api.delete_function, **F, Qualifier="$LATEST")
    api.delete_alias(**live), api.delete_function(**F, Qualifier="2")
    for qualifier in "2", "live", "01":
        missing(a.reader.get_function, **F, Qualifier=qualifier)
    equal(api.publish_version(**F)["Version"], "3")


@check
def retries_and_concurrent_changes(a):
    api, attempt = a.admin.client("lambda", node=2), {}
    api.meta.events.register("before-send", lambda request, **_: request.headers.update(attempt))

    def twice(call, **arguments):
        attempt.update({"amz-sdk-invocation-id": str(uuid.uuid4()), "amz-sdk-request": "attempt=2"})
        first = content(call(**F, **arguments))
        equal(content(call(**F, **arguments)), first)
        return first

    revision = twice(a.create, api=api)["RevisionId"]
    twice(api.update_function_code, ZipFile=returning(2), RevisionId=revision, Publish=True)
    equal(a.code(), returning(2))
    twice(api.create_alias, Name="live", FunctionVersion="1")
    for call in api.update_function_configuration, api.publish_version:
        stale(call, **F)

    def add(n):
        (a.api, a.reader)[n % 2].add_permission(**F, StatementId=f"s{n}", Action="lambda:GetAlias", Principal="*")

    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        list(pool.map(add, range(12)))
        revision = a.api.get_policy(**F)["RevisionId"]
        updates = [pool.submit(a.api.update_function_configuration, **F, RevisionId=revision) for _ in range(6)]
    equal(sum(update.exception() is None for update in updates), 1)
    twice(api.remove_permission, StatementId="s0")
    equal(len(json.loads(a.api.get_policy(**F)["Policy"])["Statement"]), 11)
    twice(api.delete_function)


@check
def permissions(a):
    user = a.admin.user(allow("lambda:*"), deny("lambda:UpdateFunctionCode", a.arn)).client("lambda")
    assert "iam:PassRole" in denied(a.create, api=user)
    a.create(Publish=True, Tags={"team": "video"})
    denied(user.update_function_configuration, **F, Role=a.role)
    denied(user.update_function_code, FunctionName="f:$LATEST", ZipFile=returning(2))
    team = a.admin.user(allow("lambda:*", Condition={"StringEquals": {"aws:ResourceTag/team": "video"}})).client("lambda")
    team.untag_resource(Resource=a.arn, TagKeys=["team"])
    denied(team.get_function, **F)

    other = Account(root(a.admin.endpoints).account())
    grant = {**F, "StatementId": "s", "Action": "lambda:*", "Principal": other.admin.account_id}
    denied(other.create, FunctionName=a.arn + "2")
    a.api.add_permission(**grant, Qualifier="1")
    other.reader.get_function(FunctionName=a.arn + ":1")
    denied(other.reader.get_function, FunctionName=a.arn)
    missing(a.api.get_policy, **F)
    statement = json.loads(a.api.add_permission(**grant)["Statement"])
    equal(json.loads(other.api.get_policy(FunctionName=a.arn)["Policy"])["Statement"], [statement])
    invalid(other.api.update_function_configuration, FunctionName=a.arn, Role=other.role)
    conflict(a.api.add_permission, **grant)
    invalid(a.api.add_permission, **grant | {"Principal": "nobody"})
    limited = a.admin.user(allow("lambda:*", Condition={"StringEquals": {"lambda:Principal": "sns.amazonaws.com"}})).client("lambda")
    limited.add_permission(**grant | {"StatementId": "t", "Principal": "sns.amazonaws.com"})
    limited.remove_permission(**F, StatementId="t")
    denied(limited.remove_permission, **F, StatementId="s")
    a.api.remove_permission(**F, StatementId="s")
    a.api.add_permission(**grant, SourceAccount="111111111111")
    denied(other.reader.get_function, FunctionName=a.arn)


@check
def code_from_s3_and_its_quota(a):
    s3, code = a.admin.client("s3"), archive({"data": os.urandom(1_500_000)})
    place = {"S3Bucket": unique("code"), "S3Key": "a b.zip"}
    s3.create_bucket(Bucket=place["S3Bucket"])
    assert "NoSuchKey" in invalid(a.create, Code=place)
    s3.put_object(Bucket=place["S3Bucket"], Key=place["S3Key"], Body=code)
    user = a.admin.user(allow(["lambda:*", "iam:PassRole"])).client("lambda")
    assert "AccessDenied" in invalid(a.create, api=user, Code=place)
    a.create(Code=place)
    assert a.code() == code
    # The quota has room for two copies. Neither of these updates keeps one.
    stale(a.api.update_function_code, **F, **place), a.api.update_function_code(**F, **place)
    a.create(FunctionName="g", Code=place)
    rejected("CodeStorageExceededException", a.create, FunctionName="h", Code=place)
    a.api.delete_function(**F)
    a.create(FunctionName="h", Code=place)


@check
def layers_from_s3_count_once_towards_the_quota(a):
    s3, place = a.admin.client("s3"), {"S3Bucket": unique("code"), "S3Key": "layer.zip"}
    s3.create_bucket(Bucket=place["S3Bucket"])
    s3.put_object(Bucket=place["S3Bucket"], Key=place["S3Key"], Body=archive({"data": os.urandom(2_500_000)}))
    publish = functools.partial(a.api.publish_layer_version, Content=place)
    arn = publish(LayerName="a")["LayerVersionArn"]
    a.create(Layers=[arn]), a.create(FunctionName="g", Layers=[arn])
    rejected("CodeStorageExceededException", publish, LayerName="a")
    assert "3 functions and layers" in invalid(publish, LayerName="b", Content={"ZipFile": returning(1)})


@check
def invocation_settings(a):
    api, (_, queue) = a.api, a.queue()
    invalid(a.create, DeadLetterConfig={"TargetArn": queue}, Role=role(a.admin, allow("logs:*")))
    equal(a.create(DeadLetterConfig={"TargetArn": queue}, Publish=True)["DeadLetterConfig"], {"TargetArn": queue})
    assert "DeadLetterConfig" not in api.update_function_configuration(**F, DeadLetterConfig={"TargetArn": ""})
    api.put_function_concurrency(**F, ReservedConcurrentExecutions=0)
    equal(a.reader.get_function(**F)["Concurrency"], {"ReservedConcurrentExecutions": 0})
    api.delete_function_concurrency(**F)
    equal(content(a.reader.get_function_concurrency(**F)), {})
    missing(api.update_function_event_invoke_config, **F, MaximumRetryAttempts=0)
    invalid(api.put_function_event_invoke_config, **F, DestinationConfig={"OnFailure": {"Destination": queue + "x"}})
    destinations = {"OnSuccess": {}, "OnFailure": {"Destination": queue}}
    api.put_function_event_invoke_config(**F, DestinationConfig=destinations)
    api.update_function_event_invoke_config(**F, MaximumRetryAttempts=0)
    found = a.reader.get_function_event_invoke_config(**F)
    equal((found["DestinationConfig"], found["MaximumRetryAttempts"]), (destinations, 0))
    for qualifier in "$LATEST", "1":
        assert "MaximumRetryAttempts" not in api.put_function_event_invoke_config(**F, Qualifier=qualifier, MaximumEventAgeInSeconds=60)
    listed = functools.partial(a.pages, "list_function_event_invoke_configs", "FunctionEventInvokeConfigs[].FunctionArn", **F)
    equal(listed(), [a.arn + ":$LATEST", a.arn + ":1"])
    api.delete_function_event_invoke_config(**F), api.delete_function(**F, Qualifier="1")
    equal(listed(), [])


@check
def the_command(a):
    command = [os.environ["MILLRACE_BINARY"], "function", f"--endpoint={a.admin.endpoints[0]}"]
    keys = {"AWS_ACCESS_KEY_ID": a.admin.key, "AWS_SECRET_ACCESS_KEY": a.admin.secret}

    def run(*words, status=0):
        done = subprocess.run([*command, *words], env=keys, capture_output=True, text=True, timeout=120)
        equal(done.returncode, status, done.stderr)
        return done.stdout + done.stderr

    a.create(returning(r"print('got\33', event) or event * 2"), Timeout=30, LoggingConfig={"LogGroup": "own"})
    equal(run("logs", "f"), "")
    logs, place = a.admin.client("logs"), {"logGroupName": "own", "logStreamName": "client"}
    logs.create_log_group(logGroupName="own"), logs.create_log_stream(**place)
    logs.put_log_events(**place, logEvents=[{"timestamp": int(time.time() + 3_600) * 1_000, "message": "from the future"}])
    with tempfile.NamedTemporaryFile() as out, subprocess.Popen([*command, "logs", "f", "--follow"], env=keys, stdout=out) as tail:
        try:
            for event, words, result in ("21", [a.arn], "42\n"), ("7", ["--async", "f:$LATEST"], ""):
                equal(run("invoke", *words, event), result)
                until("the output", lambda: f"got  {event}" in open(out.name).read())
            equal(open(out.name).read().count("got"), 2)
        finally:
            tail.kill()
    assert "TypeError" in run("invoke", "f", status=1)
    assert "not found" in run("invoke", "g", status=5)
    url, queue = a.queue()
    a.api.create_event_source_mapping(**F, EventSourceArn=queue)
    a.admin.client("sqs").send_message(QueueUrl=url, MessageBody="fails")
    until("the last error", lambda: "last error" in run("list"))
    assert run("list").startswith(f"f  python3.12  app.handler\n  {queue}  Enabled  lag "), run("list")
    assert json.loads(run("list", "--output=json"))["EventSourceMappings"][0]["Status"]["LastError"]


if __name__ == "__main__":
    with Runner(root([word for word in sys.argv if word.startswith("http")]), MILLRACE_SANDBOX="required"):
        cluster.main(covers=[("lambda", "rest-json", lambda name: "Mapping" not in name and "Layer" not in name and name not in RUNNER_OPERATIONS)])
