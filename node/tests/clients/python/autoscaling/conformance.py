#!/usr/bin/env python3
"""Auto Scaling's operations, on groups without workers. `tests/autoscaling.rs` has the flags that the node needs.

    autoscaling/conformance.py URL
"""

import functools
import json
import os
import subprocess
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

from support import cluster, wait
from botocore.exceptions import ClientError
from support.cluster import equal
from support.identities import REGION, allow, deny, policy, root

NAME = {"AutoScalingGroupName": "jobs"}
ADD = {"AdjustmentType": "ChangeInCapacity"}
LOAD = {"Namespace": "Tests", "MetricName": "load", "Statistic": "Average"}


class Account:
    """A new account with the group `jobs`."""

    def __init__(self, endpoints):
        self.root = root(endpoints).account()
        self.api, self.watch = self.root.client("autoscaling"), self.root.client("cloudwatch")
        create(self.api, Tags=[{"Key": "team", "Value": "red"}])

    def group(self):
        return self.api.describe_auto_scaling_groups(AutoScalingGroupNames=["jobs"])["AutoScalingGroups"][0]

    def desired(self):
        return self.group()["DesiredCapacity"]

    def causes(self):
        """Why the capacity changed, newest first. In a slow run the lack of workers is an activity too."""
        return [cause for cause in self.listed("scaling_activities", "Cause", **NAME) if "back end" not in cause]

    def put(self, name="p", **members):
        return self.api.put_scaling_policy(**NAME, PolicyName=name, **members)

    def listed(self, operation, member, **arguments):
        """A member of each entry, read in pages of one."""
        pages = self.api.get_paginator(f"describe_{operation}").paginate(MaxRecords=1, **arguments)
        return [entry[member] for entry in pages.result_key_iters()[0]]


def check(function):
    return cluster.check(functools.wraps(function)(lambda nodes: function(Account(nodes.endpoints))))


def create(api, name="jobs", template="workers", **more):
    request = {"LaunchTemplate": {"LaunchTemplateName": template}, "MinSize": 0, "MaxSize": 9} | more
    api.create_auto_scaling_group(AutoScalingGroupName=name, **request)


def fails(words, call, code="ValidationError", **arguments):
    message = cluster.rejected(code, call, **arguments)
    assert words in message, f"{message!r} lacks {words!r}"


until = functools.partial(wait.until, seconds=180, pause=0.3)


def steps(*rows):
    names = ("MetricIntervalLowerBound", "MetricIntervalUpperBound", "ScalingAdjustment")
    rows = [{name: value for name, value in zip(names, row) if value is not None} for row in rows]
    return ADD | {"PolicyType": "StepScaling", "StepAdjustments": rows}


def tracking(metric=LOAD, **more):
    configuration = {"TargetValue": 10, "CustomizedMetricSpecification": metric} | more
    return {"PolicyType": "TargetTrackingScaling", "TargetTrackingConfiguration": configuration}


@check
def sizes_change_and_each_change_has_a_cause(a):
    a.api.update_auto_scaling_group(**NAME, MinSize=2, DefaultInstanceWarmup=5, DefaultCooldown=9000)
    equal(a.group()["DefaultInstanceWarmup"], 5)
    resize = functools.partial(a.api.set_desired_capacity, **NAME, HonorCooldown=True)
    fails("above max value 9", resize, DesiredCapacity=10)
    fails("below min value 2", resize, DesiredCapacity=1)
    resize(DesiredCapacity=7)
    fails("cooldown", resize, "ScalingActivityInProgress", DesiredCapacity=8)
    a.api.update_auto_scaling_group(**NAME, MaxSize=4, DefaultInstanceWarmup=-1)
    assert "DefaultInstanceWarmup" not in a.group()
    causes = a.causes()
    equal([cause.split(" from ")[1] for cause in causes], ["7 to 4.", "2 to 7.", "0 to 2."])
    keys = {"AWS_ACCESS_KEY_ID": a.root.key, "AWS_SECRET_ACCESS_KEY": a.root.secret, "AWS_REGION": REGION}
    command = [os.environ["MILLRACE_BINARY"], "scaling", "show", "jobs", "--endpoint", a.root.endpoints[0]]
    shown = subprocess.check_output(command, env=keys, text=True)
    assert all(words in shown for words in ("4 (from 2 to 4)", *causes)), shown


@check
def bad_requests_change_nothing(a):
    before = a.group()
    fails("already exists", create, "AlreadyExists", api=a.api)
    for words, members in {
        "--scaling-template": {"template": "unknown"},
        "colons": {"name": "a:b"},
        "greater than or equal to 0": {"MinSize": -1},
        "min bound, 10": {"MinSize": 10},
        "at most 1000": {"MaxSize": 1001},
        "must be between": {"DesiredCapacity": 10},
        "does not exist": {"LaunchTemplate": {"LaunchTemplateId": "lt-1"}},
        "TargetGroupARNs is not supported": {"TargetGroupARNs": ["a"]},
        "HealthCheckType is not supported": {"HealthCheckType": "ELB"},
        "TerminationPolicies is not": {"TerminationPolicies": [f"arn:aws:lambda:{REGION}:{'0' * 12}:function:f"]},
        "DesiredCapacityType is not": {"DesiredCapacityType": "vcpu"},
        "protection is not supported": {"template": "hook", "NewInstancesProtectedFromScaleIn": True},
    }.items():
        fails(words, create, api=a.api, **{"name": "new"} | members)
    for words, members in {
        "ScalingAdjustment is required": ADD,
        "PolicyType must be": {"PolicyType": "PredictiveScaling"},
        "Cooldown is not supported": steps((0, None, 1)) | {"Cooldown": 5},
        "gaps": steps((0, 1, 1), (2, None, 1)),
        "no upper bound": steps((0, 1, 1)),
        "positive": tracking(TargetValue=0),
        "10, 30 or 60": tracking(LOAD | {"Period": 300}),
        "need EC2": tracking(PredefinedMetricSpecification={"PredefinedMetricType": "ASGAverageNetworkIn"}),
        "nowhere": tracking({"Metrics": [{"Id": "e", "Expression": "nowhere + 1"}]}),
    }.items():
        fails(words, a.put, **members)
    update = a.api.update_auto_scaling_group
    fails("cannot be changed", update, **NAME, LaunchTemplate={"LaunchTemplateName": "hook"})
    fails("bytes of settings", update, "LimitExceeded", **NAME, AvailabilityZones=["z" * 255] * 600)
    fails("not found", update, AutoScalingGroupName="new")
    fails("NextToken", a.api.describe_tags, "InvalidNextToken", NextToken="x")
    fails("not part of", a.api.set_instance_protection, **NAME, InstanceIds=["i-1"], ProtectedFromScaleIn=True)
    terminate = functools.partial(a.api.terminate_instance_in_auto_scaling_group, ShouldDecrementDesiredCapacity=True)
    for group in ({}, NAME):
        fails("No managed instance found", terminate, InstanceId="i-1", **group)
    equal(a.api.describe_auto_scaling_groups()["AutoScalingGroups"], [before])
    equal((a.listed("policies", "PolicyName"), a.listed("auto_scaling_instances", "InstanceId")), ([], []))


@check
def options_are_shown_until_they_are_removed(a):
    update, before = functools.partial(a.api.update_auto_scaling_group, **NAME), a.group()
    options = {"PlacementGroup": "near", "InstanceMaintenancePolicy": {"MinHealthyPercentage": 90, "MaxHealthyPercentage": 120}}
    update(**options, TerminationPolicies=["OldestInstance"])
    equal(a.group(), before | options | {"TerminationPolicies": ["OldestInstance"]})
    no_policy = dict.fromkeys(options["InstanceMaintenancePolicy"], -1)
    update(PlacementGroup="", InstanceMaintenancePolicy=no_policy, TerminationPolicies=["Default"])
    equal(a.group(), before)


@check
def deletion_protection_holds(a):
    delete = functools.partial(a.api.delete_auto_scaling_group, **NAME)
    for protection, is_forced in ("prevent-all-deletion", False), ("prevent-force-deletion", True):
        a.api.update_auto_scaling_group(**NAME, DeletionProtection=protection)
        fails("DeletionProtection", delete, ForceDelete=is_forced)
    delete()


@check
def tags_metrics_and_processes(a):
    create(a.api, "other")
    tags = [{"ResourceId": "other", "Key": key, "Value": "blue", "PropagateAtLaunch": False} for key in ("a", "team")]
    a.api.create_or_update_tags(Tags=tags)
    equal(a.listed("tags", "Key"), ["team", "a", "team"])
    for name, value, groups in ("tag:team", "red", ["jobs"]), ("tag-key", "team", ["jobs", "other"]):
        equal(a.listed("auto_scaling_groups", *NAME, Filters=[{"Name": name, "Values": [value]}]), groups)
    a.api.delete_tags(Tags=tags[1:])
    equal(a.listed("tags", "Key", Filters=[{"Name": "propagate-at-launch", "Values": ["false"]}]), ["a"])
    fails("50 tags", a.api.create_or_update_tags, "LimitExceeded", Tags=[tags[0] | {"Key": str(n)} for n in range(50)])
    a.api.enable_metrics_collection(**NAME, Granularity="1Minute")
    a.api.disable_metrics_collection(**NAME, Metrics=["GroupMinSize", "GroupStandbyInstances"])
    equal(len(a.group()["EnabledMetrics"]), 19)
    a.api.suspend_processes(**NAME, ScalingProcesses=["Launch", "Terminate"])
    a.api.resume_processes(**NAME, ScalingProcesses=["Launch"])
    equal([one["ProcessName"] for one in a.group()["SuspendedProcesses"]], ["Terminate"])


@check
def concurrent_calls_all_count_and_retries_count_once(a):
    arn = a.put(**ADD, ScalingAdjustment=1)["PolicyARN"]
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda _: a.api.execute_policy(PolicyName=arn), range(4)))
    equal(a.desired(), 4)
    stamp = {"amz-sdk-invocation-id": str(uuid.uuid4()), "amz-sdk-request": "attempt=2"}
    retrying = a.root.client("autoscaling")
    retrying.meta.events.register("before-send", lambda request, **_: request.headers.update(stamp))
    for _ in range(2):
        retrying.execute_policy(PolicyName=arn)
        create(retrying, "other")
    stranger = a.root.user(deny("*")).client("autoscaling")
    stranger.meta.events.register("before-send", lambda request, **_: request.headers.update(stamp))
    fails("not authorized", stranger.execute_policy, "AccessDenied", status=403, PolicyName=arn)
    equal(a.desired(), 5)
    percent = {"AdjustmentType": "PercentChangeInCapacity", "ScalingAdjustment": -1, "MinAdjustmentMagnitude": 3}
    equal(a.put(**percent)["PolicyARN"], arn)
    a.api.execute_policy(**NAME, PolicyName="p")
    equal(a.desired(), 2)
    a.put(**percent, Enabled=False)
    fails("disabled", a.api.execute_policy, PolicyName=arn)


@check
def an_alarm_selects_a_step(a):
    arn = a.put(**steps((0, 10, 1), (10, None, 3)))["PolicyARN"]
    a.api.execute_policy(PolicyName=arn, MetricValue=14, BreachThreshold=5)
    equal(a.desired(), 1)
    rule = {"Period": 60, "EvaluationPeriods": 1, "Threshold": 5, "ComparisonOperator": "GreaterThanThreshold"}
    a.watch.put_metric_alarm(AlarmName="long", AlarmActions=[arn], **LOAD, **rule)
    data = json.dumps({"recentDatapoints": [15], "threshold": 5})
    a.watch.set_alarm_state(AlarmName="long", StateValue="ALARM", StateReason="test", StateReasonData=data)
    equal(a.desired(), 3)
    assert "a monitor alarm long in state ALARM triggered policy p" in a.causes()[0]
    equal(a.listed("policies", "Alarms", PolicyNames=[arn])[0][0]["AlarmName"], "long")
    equal(a.listed("policies", "Alarms", PolicyTypes=["SimpleScaling"]), [])


@check
def target_tracking_follows_its_metric_and_owns_its_alarms(a):
    def thresholds():
        return [alarm["Threshold"] for alarm in a.watch.describe_alarms()["MetricAlarms"]]

    # Every period has the same value, whenever the alarms are evaluated.
    point, now = {"MetricName": "load", "Value": 45, "StorageResolution": 1}, int(time.time())
    a.watch.put_metric_data(Namespace="Tests", MetricData=[point | {"Timestamp": now + s} for s in range(-200, 500, 10)])
    fast = LOAD | {"Period": 10}
    a.put(**tracking(fast))
    equal(thresholds(), [10, 9])
    equal(until("scale-out", a.desired), 5)
    a.put(**tracking(fast, TargetValue=100))
    until("scale-in", lambda: a.desired() == 1)
    a.put(**tracking(DisableScaleIn=True))
    equal(thresholds(), [10])
    a.api.delete_policy(**NAME, PolicyName="p")
    equal(thresholds(), [])
    a.put(**tracking())
    a.api.delete_auto_scaling_group(**NAME)
    equal(thresholds(), [])
    until("the deletion", lambda: not a.listed("auto_scaling_groups", *NAME))


@check
def a_scheduled_action_runs(a):
    put = functools.partial(a.api.put_scheduled_update_group_action, **NAME, ScheduledActionName="s", MinSize=2)
    for recurrence in ("0 0 30 2 *", "* * * * * *", "61 * * * *", "*/0 * * * *"):
        fails("cron", put, Recurrence=recurrence)
    fails("IANA", put, Recurrence="0 8 * * *", TimeZone="Mars")
    put(StartTime="2200-01-01", Recurrence="0 8 * * MON-FRI")
    put(StartTime="2200-01-01", Recurrence="0 9 * * *")
    taken = "Scheduled action with this scheduled start time already exists"
    fails(taken, put, "AlreadyExists", ScheduledActionName="other", StartTime="2200-01-01")
    equal(a.listed("scheduled_actions", "MinSize", StartTime="2199-01-01"), [2])
    equal(a.listed("scheduled_actions", "MinSize", EndTime="2199-01-01"), [])
    a.api.delete_scheduled_action(**NAME, ScheduledActionName="s")
    equal(a.listed("scheduled_actions", "MinSize"), [])
    fails("in the past", put, StartTime="2020-01-01")
    until("a call that arrives in time", lambda: succeeds("in the past", put, StartTime=time.time() + 3))
    equal(until("the action", a.desired), 2)
    equal(a.listed("scheduled_actions", "MinSize"), [])


def succeeds(unless, call, **arguments):
    """Whether a call succeeds. Its only allowed error has the words `unless`."""
    try:
        call(**arguments)
    except ClientError as error:
        assert unless in str(error), error
        return False
    return True


@check
def a_topic_gets_a_test_notification(a):
    sns, sqs = a.root.client("sns"), a.root.client("sqs")
    topic = sns.create_topic(Name="events")["TopicArn"]
    admits = policy(allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"}))
    url = sqs.create_queue(QueueName="events", Attributes={"Policy": admits})["QueueUrl"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=topic.replace(":sns:", ":sqs:"))
    types = ["autoscaling:EC2_INSTANCE_LAUNCH", "autoscaling:EC2_INSTANCE_TERMINATE"]
    a.api.put_notification_configuration(**NAME, TopicARN=topic, NotificationTypes=types)
    (received,) = until("the message", lambda: sqs.receive_message(QueueUrl=url, WaitTimeSeconds=5).get("Messages"))
    message = json.loads(json.loads(received["Body"])["Message"])
    equal((message["Event"], message["AutoScalingGroupName"]), ("autoscaling:TEST_NOTIFICATION", "jobs"))
    equal(a.listed("notification_configurations", "NotificationType"), types)
    a.api.delete_notification_configuration(**NAME, TopicARN=topic)
    equal(a.listed("notification_configurations", "NotificationType"), [])


@check
def a_webhook_serves_one_group_in_the_cluster(a):
    def takes(api, name="hooked"):
        return succeeds("in use by another group", create, api=api, name=name, template="hook")

    fails("only account 000000000000", create, "AccessDenied", status=403, api=a.api, name="hooked", template="hook")
    rivals = [root(a.root.endpoints).client("autoscaling", region=own) for own in (REGION, "eu-west-1", "us-west-2")]
    while rivals:
        with ThreadPoolExecutor() as pool:
            won = list(pool.map(takes, rivals))
        equal(sum(won), 1, "winners")
        winner, name = rivals.pop(won.index(True)), {"AutoScalingGroupName": "hooked"}
        assert not takes(winner, "second")
        (failure,) = until("the webhook's failure", lambda: winner.describe_scaling_activities(**name)["Activities"])
        equal(failure["StatusCode"], "Failed")
        winner.delete_auto_scaling_group(**name, ForceDelete=True)
        fails("pending delete", winner.update_auto_scaling_group, **name, MaxSize=1)
        winner.delete_auto_scaling_group(**name, ForceDelete=True)


@check
def conditions_see_tags_and_sizes(a):
    create(a.api, "other")
    large = deny("*", Condition={"NumericGreaterThan": {"autoscaling:MaxSize": 5}})
    for prefix in ("aws", "autoscaling"):
        user = a.root.user(allow("*", Condition={"StringEquals": {f"{prefix}:ResourceTag/team": "red"}}), large)
        update = user.client("autoscaling").update_auto_scaling_group
        update(**NAME, MaxSize=5)
        for name, size in ("jobs", 6), ("other", 5), ("missing", 5):
            fails("not authorized", update, "AccessDenied", status=403, AutoScalingGroupName=name, MaxSize=size)


if __name__ == "__main__":
    # These need workers, which `autoscaling/backends.py` has.
    elsewhere = ("RecordWorkerHeartbeat", "SetInstanceProtection", "TerminateInstanceInAutoScalingGroup")
    cluster.main(covers=[("autoscaling", "query", lambda operation: operation not in elsewhere)])
