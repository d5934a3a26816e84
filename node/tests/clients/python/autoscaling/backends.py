#!/usr/bin/env python3
"""Auto Scaling groups with real processes and webhooks.

    HTTP_PORT=PORT MILLRACE_BINARY=FILE autoscaling/backends.py URL

The script serves the webhooks on that port. `scaling_backends.rs` has the node's templates.
"""

import base64
import contextlib
import functools
import http.server
import json
import os
import pathlib
import signal
import subprocess
import tempfile
import threading
import time

from support import wait
from support.cluster import check, equal, main, rejected
from support.identities import Caller, allow, policy, root

TIMEOUT_SECONDS = 180
# A worker writes its process id to a file that is named for its instance.
ANNOUNCE = 'echo $$ >> "$MILLRACE_INSTANCE_ID"'
POLITE = f"trap 'touch \"$MILLRACE_INSTANCE_ID.term\"; exit' TERM; {ANNOUNCE}; while :; do sleep 900 & wait; done"
STUBBORN = f"trap '' TERM; {ANNOUNCE}; exec sleep 900"
HOOKS = {}


until = functools.partial(wait.until, seconds=TIMEOUT_SECONDS, pause=0.5)


class Group:
    """A group with the name of its template."""

    def __init__(self, cluster, name, desired):
        self.caller, self.name, self.key = root(cluster.endpoints), name, {"AutoScalingGroupName": name}
        self.api = self.caller.client("autoscaling")
        self.directory = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        where = {"LaunchTemplate": {"LaunchTemplateName": name}, "AvailabilityZones": ["us-east-1a"]}
        self.api.create_auto_scaling_group(**self.key, **where, MinSize=0, MaxSize=9, DesiredCapacity=desired)

    def described(self):
        return self.api.describe_auto_scaling_groups(AutoScalingGroupNames=[self.name])["AutoScalingGroups"]

    def resize(self, desired):
        self.api.set_desired_capacity(**self.key, DesiredCapacity=desired)

    def settles(self, in_service, pending=0, without=()):
        """Waits for exactly these instances, and returns their ids."""

        def probe():
            found = {each["InstanceId"]: each["LifecycleState"] for each in self.described()[0]["Instances"]}
            wanted = ["InService"] * in_service + ["Pending"] * pending
            return sorted(found.values()) == wanted and found.keys().isdisjoint(without) and [sorted(found)]

        return until(f"{in_service} instances in service and {pending} pending", probe)[0]

    def fails(self, words):
        def failures():
            activities = self.api.describe_scaling_activities(**self.key)["Activities"]
            assert "secret" not in str(activities), activities
            return [each for each in activities if each["StatusCode"] == "Failed" and words in each["StatusMessage"]]

        until(f"a failure with {words!r}", failures)

    def delete(self):
        self.api.delete_auto_scaling_group(**self.key, ForceDelete=True)
        until("the group's end", lambda: not self.described())

    @contextlib.contextmanager
    def supervisor(self, script, *flags, secret=None):
        command = [os.environ["MILLRACE_BINARY"], "workers", self.name, "--endpoint", self.caller.endpoints[0], *flags]
        keys = {"AWS_ACCESS_KEY_ID": self.caller.key, "AWS_SECRET_ACCESS_KEY": secret or self.caller.secret}
        variables = keys | {"PATH": os.environ["PATH"], "AWS_REGION": "us-east-1"}
        with subprocess.Popen([*command, "--", "sh", "-c", script], env=variables, cwd=self.directory.name) as process:
            try:
                yield process
            finally:
                process.kill()

    def file(self, name):
        return pathlib.Path(self.directory.name, name)

    def pids(self, instance):
        file = self.file(instance)
        return until("a worker's start", lambda: file.exists() and [int(pid) for pid in file.read_text().split()])

    def runs(self, instance):
        try:
            return ") Z " not in pathlib.Path(f"/proc/{self.pids(instance)[-1]}/stat").read_text()
        except (FileNotFoundError, ProcessLookupError):
            return False


class Webhook(http.server.BaseHTTPRequestHandler):
    """Serves the documents in HOOKS. Their members `hang`, `GET` and `PATCH` inject faults."""

    def do_GET(self):
        hook = HOOKS[self.path[1:]]
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        if "hang" in hook:
            self.rfile.read(1)
            return
        is_known = self.headers["authorization"] == "Basic " + base64.b64encode(b"user:secret").decode()
        status = hook.get(self.command, 200) if is_known else 401
        if (self.command, status) == ("PATCH", 200):
            hook.update(json.loads(body))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(dict(hook)).encode())

    do_PATCH = do_GET

    def log_message(self, *_):
        pass


@check
def a_killed_supervisor(cluster):
    """leaves no orphan, even one that ignores SIGTERM, and another supervisor takes over"""
    group = Group(cluster, "killed", 1)
    with group.supervisor(STUBBORN, "--grace-seconds", "1"):
        [old] = group.settles(1)
        assert group.runs(old)
    until("the orphan's end", lambda: not group.runs(old))
    group.fails("millrace workers")
    with group.supervisor(STUBBORN, "--grace-seconds", "1"):
        [new] = group.settles(1, without=[old])
        assert group.runs(new)
        group.delete()
        assert not group.runs(new)


@check
def a_broken_machine(cluster):
    """gives its share to one that works"""
    group = Group(cluster, "broken", 1)
    with group.supervisor("touch tried; exit 1"):
        until("a failed start", group.file("tried").exists)
        with group.supervisor(f"touch works; {POLITE}"):
            until("a worker on the other machine", group.file("works").exists)
            group.delete()


@check
def supervisors_share_a_group(cluster):
    """within their limits; one that stops hands over; a protected worker stays"""
    group = Group(cluster, "shared", 3)
    with group.supervisor(POLITE, "--max-workers", "1") as small:
        [first] = group.settles(1)
        with group.supervisor(POLITE):
            assert first in group.settles(3) and group.runs(first)
            small.terminate()
            equal(small.wait(TIMEOUT_SECONDS), 0, "exit code")
            *others, newest = group.settles(3, without=[first])
            assert all(map(group.runs, others))
            group.api.set_instance_protection(**group.key, InstanceIds=[newest], ProtectedFromScaleIn=True)
            group.resize(0)
            equal(group.settles(1), [newest])
            assert group.runs(newest)
            for instance in (first, *others):
                assert group.file(f"{instance}.term").exists() and not group.runs(instance), instance
            group.api.set_instance_protection(**group.key, InstanceIds=[newest], ProtectedFromScaleIn=False)
            group.settles(0)


@check
def a_terminated_worker(cluster):
    """ends, even if it is protected, and is replaced unless its group shrinks"""
    root(cluster.endpoints).client("ec2").create_launch_template(LaunchTemplateName="made", LaunchTemplateData={"ImageId": "i"})
    group = Group(cluster, "made", 2)
    terminate = group.api.terminate_instance_in_auto_scaling_group
    with group.supervisor(POLITE):
        first, second = group.settles(2)
        group.api.set_instance_protection(**group.key, InstanceIds=[first], ProtectedFromScaleIn=True)
        [shown] = group.api.describe_auto_scaling_instances(InstanceIds=[first])["AutoScalingInstances"]
        equal(shown, shown | group.key | {"LifecycleState": "InService", "HealthStatus": "HEALTHY", "ProtectedFromScaleIn": True})
        assert group.runs(first) and group.runs(second)
        begun = terminate(InstanceId=first, ShouldDecrementDesiredCapacity=False)["Activity"]
        [third] = set(group.settles(2, without=[first])) - {second}
        [ended] = group.api.describe_scaling_activities(ActivityIds=[begun["ActivityId"]])["Activities"]
        equal((begun["StatusCode"], ended["StatusCode"]), ("InProgress", "Successful"))
        group.api.update_auto_scaling_group(**group.key, MinSize=1)
        shrink = group.key | {"ShouldDecrementDesiredCapacity": True}
        assert "min size constraint" in rejected("ValidationError", terminate, **shrink, InstanceIds=[second, third])
        terminate(**shrink, InstanceIds=[second, second])
        equal(group.settles(1), [third])
        equal([group.runs(instance) for instance in (first, second, third)], [False, False, True])


@check
def a_crashed_worker(cluster):
    """is restarted as the same instance, also while heartbeats fail"""
    group = Group(cluster, "crashing", 1)
    with group.supervisor(POLITE, secret="wrong") as denied:
        equal(denied.wait(TIMEOUT_SECONDS), 6, "the exit code for a denial")
    iam = group.caller.client("iam")
    iam.create_user(UserName="machine")
    permission = {"UserName": "machine", "PolicyName": "heartbeat"}
    heartbeat = allow("autoscaling:RecordWorkerHeartbeat", group.described()[0]["AutoScalingGroupARN"])
    iam.put_user_policy(**permission, PolicyDocument=policy(heartbeat))
    key = iam.create_access_key(UserName="machine")["AccessKey"]
    group.caller = Caller(cluster.endpoints, key["AccessKeyId"], key["SecretAccessKey"])
    with group.supervisor(POLITE):
        [instance] = group.settles(1)
        iam.delete_user_policy(**permission)
        for starts in (2, 3):
            os.kill(group.pids(instance)[-1], signal.SIGKILL)
            until("a restart", lambda: len(group.pids(instance)) == starts)


@check
def a_webhook(cluster):
    """gets the desired number, also after a change by hand and beside one that hangs"""
    hook = HOOKS["good"] = {"desiredCapacity": 0.0, "actualCapacity": 0.0}
    HOOKS["hung"] = {"hang": True}
    hung, group = Group(cluster, "hung", 1), Group(cluster, "good", 3)
    group.settles(0, pending=3)
    hook["actualCapacity"] = 2.0
    one = {"InstanceId": group.settles(2, pending=1)[0], "ShouldDecrementDesiredCapacity": True}
    assert "chooses which" in rejected("ValidationError", group.api.terminate_instance_in_auto_scaling_group, **one)
    group.api.enable_metrics_collection(**group.key, Granularity="1Minute", Metrics=["GroupInServiceInstances"])
    cloudwatch = group.caller.client("cloudwatch")
    [metric] = until("the metric", lambda: cloudwatch.list_metrics(Namespace="AWS/AutoScaling")["Metrics"])
    equal(metric["Dimensions"], [{"Name": "AutoScalingGroupName", "Value": "good"}])
    window = {"StartTime": time.time() - 600, "EndTime": time.time() + 600, "Period": 60, "Statistics": ["Average"]}
    points = until("a point", lambda: cloudwatch.get_metric_statistics(**metric, **window)["Datapoints"])
    equal({point["Average"] for point in points}, {2})
    hook["desiredCapacity"] = 7
    until("the correction", lambda: hook["desiredCapacity"] == 3)
    hook["actualCapacity"] = 0
    group.delete()
    equal(hook["desiredCapacity"], 0)
    hung.fails("no response")


@check
def a_faulty_webhook(cluster):
    """shows its error, and is scaled once it recovers"""
    HOOKS["faulty"] = {"desiredCapacity": 0, "actualCapacity": 0}
    group = Group(cluster, "faulty", 0)
    faults = {
        "malformed": {"actualCapacity": "many"},
        "PATCH with 503": {"PATCH": 503},
        "sold out": {"scalingStatus": "Failed", "failureReason": "sold out"},
    }
    for size, (words, fault) in enumerate(faults.items(), 1):
        HOOKS["faulty"].update(fault)
        group.resize(size)
        group.fails(words)
        HOOKS["faulty"] = {"desiredCapacity": size - 1, "actualCapacity": size}
        group.settles(size)


if __name__ == "__main__":
    server = http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["HTTP_PORT"])), Webhook)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    main()
