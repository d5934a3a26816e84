"""The lifecycle of applications, on three nodes that enforce access. The script plays the runners.

Arguments: the nodes' URLs, then their admin addresses. To have a node killed, it prints the node's
index and waits for a line.
"""

import base64
import datetime
import itertools
import json
import os
import subprocess
import sys
import tempfile
import types
import uuid

import urllib3
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from support import replies
from support.admin import Admin
from support.cluster import equal, rejected
from support.identities import REGION, Caller, allow, policy, root, unique
from support.wait import until

IN_USE, INVALID = "ResourceInUseException", "InvalidArgumentException"
MISSING, IMPOSSIBLE = "ResourceNotFoundException", "InvalidRequestException"
SCRIPT = "INSERT INTO b SELECT * FROM a"
DASHBOARD = "http://127.0.0.1:1/"
TRUST = {"Effect": "Allow", "Action": "sts:AssumeRole"}
TRUST["Principal"] = {"Service": "kinesisanalytics.amazonaws.com"}

endpoints, admin_ports = sys.argv[1:4], sys.argv[4:]
operator = root(endpoints)
owner = operator.account()
api, iam = owner.client("kinesisanalyticsv2"), owner.client("iam")
http, turns = urllib3.PoolManager(timeout=60), itertools.count()


def post(caller, operation, message, invocation=None, attempt=1):
    """The output or the error's name. Calls go to each node in turn."""
    headers = {
        "Content-Type": "application/x-amz-json-1.1",
        "X-Amz-Target": f"KinesisAnalytics_20180523.{operation}",
        "amz-sdk-invocation-id": invocation or str(uuid.uuid4()),
    }
    for number in range(attempt, 20):
        headers["amz-sdk-request"] = f"attempt={number}"
        url, body = endpoints[next(turns) % len(endpoints)], json.dumps(message).encode()
        request = AWSRequest("POST", url, headers, body)
        credentials = Credentials(caller.key, caller.secret, caller.token)
        SigV4Auth(credentials, "kinesisanalytics", REGION).add_auth(request)
        reply = http.request("POST", url, body=body, headers=dict(request.headers))
        if reply.status < 500:
            break
    output = json.loads(reply.data)
    return output if reply.status == 200 else output["__type"].split("#")[-1]


class Runner:
    def __init__(self, **members):
        self.message = {
            "runner": unique("runner"), "sequence": 0, "storage": "disk", "capacity": 9,
            "runtimes": ["FLINK-2_3"], "missing": {}, "leaving": False, "reports": {}, **members,
        }
        self.beat()

    def beat(self, **members):
        """Returns the assignments by name."""
        self.message["sequence"] += 1
        self.answer = post(operator, "RunnerHeartbeat", self.message | members)
        return {one["application"]["name"]: one for one in self.answer["assignments"]}

    def job(self, app):
        return until("an assignment", lambda: self.beat().get(app.name))

    def report(self, app, phase, **members):
        """Returns the next assignment."""
        job = self.job(app)
        self.message["reports"][job["application"]["id"]] = {
            "run": job["run"]["number"], "phase": phase, "checkpointed": False, "snapshots": {},
            "discarded": [], "metrics": {}, **members,
        }
        self.beat()
        return self.beat().get(app.name)

    def stop(self, app, path):
        return self.report(app, "Stopped", snapshots={self.job(app)["goal"]["Stop"]: {"Ok": path}})


class Application:
    """It has the client's methods, with its name filled in."""

    def __init__(self):
        self.name = unique("app")
        code = {"CodeContentType": "PLAINTEXT", "CodeContent": {"TextContent": SCRIPT}}
        self.created = self.create_application(
            RuntimeEnvironment="FLINK-2_3",
            ServiceExecutionRole=role,
            ApplicationConfiguration={"ApplicationCodeConfiguration": code},
        )["ApplicationDetail"]["CreateTimestamp"]

    def __getattr__(self, method):
        return lambda **members: getattr(api, method)(ApplicationName=self.name, **members)

    def state(self):
        try:
            detail = self.describe_application()["ApplicationDetail"]
        except api.exceptions.ResourceNotFoundException:
            return None
        return detail["ApplicationStatus"], detail["ApplicationVersionId"]

    def operation(self, reply, member="OperationId"):
        found = self.describe_application_operation(OperationId=reply[member])
        return found["ApplicationOperationInfoDetails"]

    def update(self, value):
        groups = {"PropertyGroups": [{"PropertyGroupId": "g", "PropertyMap": {"k": value}}]}
        return self.update_application(
            CurrentApplicationVersionId=self.state()[1],
            ApplicationConfigurationUpdate={"EnvironmentPropertyUpdates": groups},
        )


def restoring(kind, **members):
    return {"ApplicationRestoreConfiguration": {"ApplicationRestoreType": kind, **members}}


def a_retried_start_takes_effect_once():
    rejected(IN_USE, app.stop_application)
    call = owner, "StartApplication", {"ApplicationName": app.name}, str(uuid.uuid4())
    started = post(*call)
    rejected(IN_USE, app.start_application)
    equal(app.operation(started)["OperationStatus"], "IN_PROGRESS")
    for unfit in Runner(capacity=0), Runner(runtimes=[]):
        equal(unfit.beat(), {})
        unfit.beat(leaving=True)
    runner.report(app, "Running")
    equal(app.state(), ("RUNNING", 1))
    runner.report(app, "Finished")
    equal(post(*call, attempt=2), started)
    equal((app.state(), app.operation(started)["OperationStatus"]), (("READY", 1), "SUCCESSFUL"))
    app.start_application()
    runner.report(app, "Running")


def only_the_application_reads_its_code_and_writes_its_logs():
    for caller in owner, operator.user():
        equal(post(caller, "RunnerHeartbeat", runner.message), "AccessDeniedException")
    equal(post(operator, "RunnerHeartbeat", runner.message | {"sequence": 0}), INVALID)
    until("steady credentials", lambda: runner.job(app) == runner.job(app))
    job, other = runner.job(app), runner.job(watched)
    itself, neighbor = (
        Caller(endpoints, *map(one["credentials"].get, ["access_key_id", "secret", "token"]))
        for one in (job, other)
    )
    assert itself.arn.endswith(f":assumed-role/flink/{app.name}"), itself.arn
    read = {"application": job["application"], "id": job["run"]["code"]["id"], "offset": 7}
    equal(base64.b64decode(post(itself, "ReadApplicationCode", read)["data"]).decode(), SCRIPT[7:])
    logs = {"application": job["application"], "process": "p", "sequence": 0}
    logs["lines"] = [[job["run"]["started_ms"], "hello"]]
    for caller in neighbor, owner, operator:
        equal(post(caller, "ReadApplicationCode", read), "AccessDeniedException")
        equal(post(caller, "PutApplicationLogs", logs), "AccessDeniedException")
    theirs = other["application"]
    for forged, error in (theirs, INVALID), (theirs | {"name": app.name}, MISSING):
        equal(post(neighbor, "ReadApplicationCode", read | {"application": forged}), error)
    equal([post(itself, "PutApplicationLogs", logs) for _ in range(2)], [{}, {}])
    group = f"/aws/kinesis-analytics/{app.name}"
    events = owner.client("logs").filter_log_events(logGroupName=group)["events"]
    equal([event["message"] for event in events], ["hello"])
    for statement, is_trusted in (TRUST | {"Effect": "Deny"}, False), (TRUST, True):
        iam.update_assume_role_policy(RoleName="flink", PolicyDocument=policy(statement))
        equal(bool(runner.job(app).get("credentials")), is_trusted)
    journal = Admin(operator.client("sqs")).call("ListEvents")["Events"]
    assert "UpdateAssumeRolePolicy" in str(journal), journal
    assert sum("RunnerHeartbeat" in str(event) for event in journal) <= 2, "more than the denials"


def updates_need_a_checkpoint_or_are_rolled_back():
    rejected(IMPOSSIBLE, app.rollback_application, CurrentApplicationVersionId=1)
    app.update("good")
    equal(runner.stop(app, "first")["run"]["restore"], "first")
    runner.report(app, "Running")
    rejected(IN_USE, app.update, value="early")
    runner.report(app, "Running", checkpointed=True)
    update = app.update("bad")
    runner.stop(app, "second")
    run = runner.report(app, "Failed", error="line 1, column 8")["run"]
    equal((run["restore"], run["properties"]), ("second", {"g": {"k": "good"}}))
    equal(app.state(), ("ROLLING_BACK", 4))
    runner.report(app, "Running", checkpointed=True)
    failure = app.operation(update)["OperationFailureDetails"]
    equal(failure["ErrorInfo"]["ErrorString"], "line 1, column 8")
    equal(app.operation(failure, "RollbackOperationId")["OperationStatus"], "SUCCESSFUL")
    stale = {"CurrentApplicationVersionId": 3}
    rejected("ConcurrentModificationException", app.rollback_application, **stale)
    detail = app.rollback_application(CurrentApplicationVersionId=4)["ApplicationDetail"]
    equal(detail["ApplicationVersionRolledBackTo"], 1)
    equal(runner.report(app, "Stopped")["run"]["properties"], {})
    runner.report(app, "Running", checkpointed=True)
    for wanted, expected in [
        ({"Operation": "UpdateApplication"}, ["FAILED", "SUCCESSFUL"]),
        ({"OperationStatus": "FAILED"}, ["FAILED"]),
    ]:
        paginator = api.get_paginator("list_application_operations")
        pages = paginator.paginate(ApplicationName=app.name, Limit=1, **wanted)
        equal(list(pages.search("ApplicationOperationInfoList[].OperationStatus")), expected)


def snapshots_are_restored_and_discarded():
    mine = {"SnapshotName": "mine"}
    app.create_application_snapshot(**mine)
    rejected(IN_USE, app.create_application_snapshot, **mine)
    details = app.describe_application_snapshot(**mine)["SnapshotDetails"]
    exactly = mine | {"SnapshotCreationTimestamp": details["SnapshotCreationTimestamp"]}
    rejected(IN_USE, app.delete_application_snapshot, **exactly)
    runner.report(app, "Running", snapshots={runner.job(app)["take"][0]: {"Ok": "named"}})
    app.stop_application()
    equal(runner.stop(app, "last"), None)
    rejected(IMPOSSIBLE, app.create_application_snapshot, SnapshotName="late")
    names = [one["SnapshotName"] for one in app.list_application_snapshots()["SnapshotSummaries"]]
    equal([name.split("-")[0] for name in names], ["STOP", "mine", "UPDATE", "UPDATE"])
    for options, path in ({}, "last"), (restoring("SKIP_RESTORE_FROM_SNAPSHOT"), None):
        app.start_application(RunConfiguration=options)
        equal(runner.job(app)["run"]["restore"], path)
        runner.report(app, "Failed")
    custom = restoring("RESTORE_FROM_CUSTOM_SNAPSHOT", **mine)
    custom["FlinkRunConfiguration"] = {"AllowNonRestoredState": True}
    app.start_application(RunConfiguration=custom)
    rejected(INVALID, app.delete_application_snapshot, **mine, SnapshotCreationTimestamp=1)
    app.delete_application_snapshot(**exactly)
    job = runner.job(app)
    equal((job["run"]["restore"], job["run"]["allow_non_restored_state"]), ("named", True))
    equal(job["discard"], [], "the files of a snapshot in use")
    app.stop_application(Force=True)
    equal(runner.report(app, "Stopped")["discard"], ["named"])
    equal(runner.report(app, "Stopped", discarded=["named"]), None)
    rejected(INVALID, app.start_application, RunConfiguration=custom)


def reports_become_metrics_and_a_link():
    link = {"UrlType": "FLINK_DASHBOARD_URL"}
    equal(watched.create_application_presigned_url(**link)["AuthorizedUrl"], DASHBOARD)
    rejected(IN_USE, app.create_application_presigned_url, **link)
    cloudwatch, hour = owner.client("cloudwatch"), datetime.timedelta(hours=1)
    query = dict(
        Namespace="AWS/KinesisAnalytics", MetricName="millisBehindLatest", Statistics=["Maximum"],
        Dimensions=[{"Name": "Application", "Value": watched.name}],
        StartTime=app.created - hour, EndTime=app.created + hour, Period=60,
    )

    def points():
        runner.beat()
        return cloudwatch.get_metric_statistics(**query)["Datapoints"]

    equal(until("a point", points)[0]["Maximum"], 1500)


def a_lease_outlasts_the_leader():
    global api

    def leaders():
        runner.beat()
        pages = [http.request("GET", f"http://{port}/metrics").data for port in admin_ports]
        return [n for n, page in enumerate(pages) if f'{watched.name}"}} 1.5'.encode() in page]

    leader = until("the lag in /metrics", leaders)[0]
    print(leader, flush=True)
    input()
    del endpoints[leader]
    api = owner.client("kinesisanalyticsv2")
    successor, stranger = Runner(), Runner(storage="elsewhere")
    equal(successor.beat(), {})
    run = runner.job(watched)["run"]
    runner.beat(leaving=True)
    equal(stranger.beat(), {})
    equal(successor.job(watched)["run"], run)
    for one in successor, stranger:
        one.beat(leaving=True)


def nothing_waits_for_a_runner_that_is_gone():
    watched.stop_application(Force=True)
    rejected(INVALID, app.delete_application, CreateTimestamp=1)
    app.delete_application(CreateTimestamp=app.created)
    until("their end", lambda: (app.state(), watched.state()) == (None, ("READY", 1)))
    new = Application()
    assert "--state" in rejected(IMPOSSIBLE, watched.start_application)
    assert "millrace flink run" in rejected(IMPOSSIBLE, new.start_application)
    kept, deleted = runner.message["reports"]
    back = Runner(runtimes=[], missing={"FLINK-2_3": "get Java"}, stored=[kept, deleted, "0" * 16])
    equal((back.answer["remove"], back.job(watched)["goal"]), ([deleted], "Interrupt"))
    assert "get Java" in rejected(IMPOSSIBLE, new.start_application)
    for one in new, watched:
        one.delete_application(CreateTimestamp=one.created)
    equal((back.job(watched)["goal"], watched.state()), ("Delete", ("DELETING", 1)))
    equal((back.report(watched, "Deleted"), watched.state(), new.state()), (None, None, None))


def command(line, *, during=lambda: None, code=0):
    """Runs `millrace analytics`, and returns all that it printed."""
    keys = {"AWS_ACCESS_KEY_ID": owner.key, "AWS_SECRET_ACCESS_KEY": owner.secret}
    words = [os.environ["MILLRACE_BINARY"], "analytics", *line.split()]
    words += ["--endpoint", endpoints[0], "--region", REGION]
    runner.beat()
    child = subprocess.Popen(words, env=keys, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    try:
        during()
        output = child.communicate(timeout=120)[0].decode()
    finally:
        child.kill()
    equal(child.returncode, code, output)
    return output


def the_command_waits_for_its_operations():
    def once_asked_to_end(action):
        return lambda: until("a new goal", lambda: runner.job(cli)["goal"] != "Run") and action()

    def roll_back():
        runner.stop(cli, "before")
        runner.report(cli, "Failed", error="Cannot map checkpoint/savepoint state")
        runner.report(cli, "Running", checkpointed=True, dashboard=DASHBOARD)

    command("create cli --role flink", code=2)
    with tempfile.NamedTemporaryFile("w") as file:
        print(SCRIPT, file=file, flush=True)
        command(f"create cli {file.name} --role flink --checkpoint-seconds 3 --property g:a=1")
        command(f"update cli {file.name} --role flink --parallelism 2 --property g:b=2")
    command("start cli", during=lambda: runner.report(cli, "Running", checkpointed=True))
    run = runner.job(cli)["run"]
    equal((run["parallelism"], run["checkpoint_interval_ms"]), (2, 3000))
    equal(run["properties"], {"g": {"a": "1", "b": "2"}})
    output = command("update cli --parallelism 3", during=once_asked_to_end(roll_back), code=1)
    assert "cli is RUNNING: Cannot map" in output and "--no-snapshot" in output, output
    output = command("show cli")
    assert "last failure: Cannot map" in output and "UPDATE-" in output, output
    assert "RUNNING" in command("list")
    a_failing_job_is_shown_even_while_its_tasks_run()
    the_map_hides_what_could_show_records()
    command("stop cli --force", during=once_asked_to_end(lambda: runner.report(cli, "Stopped", kept="checkpoint")))
    command("start cli", during=lambda: runner.report(cli, "Running", checkpointed=True))
    equal(runner.job(cli)["run"]["restore"], "checkpoint")
    command("stop cli", during=once_asked_to_end(lambda: runner.stop(cli, "last")))
    command("delete cli", during=lambda: runner.report(cli, "Deleted"))
    command("logs cli", code=5)


def a_failing_job_is_shown_even_while_its_tasks_run():
    runner.report(cli, "Running", checkpointed=True, is_failing=True, error="bad record", metrics={"numRestarts": 7})
    for line in "list", "show cli":
        until(f"the failure in {line}", lambda: "failing, 7 restarts" in command(line))
        assert "cli (critical): bad record" in command(line)


def the_map_hides_what_could_show_records():
    def shown(caller):
        runner.report(cli, "Starting", error="secret", dashboard=DASHBOARD, sources=["a"])
        overview = Admin(caller.client("sqs")).call("GetOverview")
        [found] = [one for one in overview["Resources"] if one["Kind"] == "application"]
        return found.get("Dashboard"), found["Trouble"]["Summary"], len(overview["Links"])

    lister = owner.user(allow(["millrace:GetOverview", "kinesisanalytics:ListApplications"]))
    until("the report on the map", lambda: shown(owner) == (DASHBOARD, "secret", 1))
    equal(shown(lister), (None, "It has failed.", 0))


role = iam.create_role(RoleName="flink", AssumeRolePolicyDocument=policy(TRUST))["Role"]["Arn"]
iam.put_role_policy(RoleName="flink", PolicyName="logs", PolicyDocument=policy(allow("logs:*")))
app, watched, runner = Application(), Application(), Runner()
watched.start_application()
runner.report(watched, "Running", dashboard=DASHBOARD, metrics={"millisBehindLatest": 1500})
a_retried_start_takes_effect_once()
only_the_application_reads_its_code_and_writes_its_logs()
updates_need_a_checkpoint_or_are_rolled_back()
snapshots_are_restored_and_discarded()
reports_become_metrics_and_a_link()
a_lease_outlasts_the_leader()
nothing_waits_for_a_runner_that_is_gone()
cli, runner = types.SimpleNamespace(name="cli"), Runner()
the_command_waits_for_its_operations()
equal(replies.FAULTS, [])
