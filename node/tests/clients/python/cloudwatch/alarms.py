#!/usr/bin/env python3
"""CloudWatch's alarms, on nodes that enforce access. Each check has its own account.

    alarms.py URL [URL ...]

An alarm that ignores missing data, on a metric without data, changes only through SetAlarmState.
"""

import functools
import json
import os
import subprocess
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

from support import wait
from support.cluster import check, equal, main, receive, rejected
from support.identities import REGION, allow, deny, policy, root

TYPES = ["MetricAlarm", "CompositeAlarm"]
CONDITION = dict(EvaluationPeriods=1, Threshold=21.0, ComparisonOperator="GreaterThanThreshold")
PLAIN = dict(Namespace="Tests", MetricName="load", Statistic="Maximum", Period=10, TreatMissingData="ignore", **CONDITION)


# The limit is long enough for an alarm with a period of a minute to miss an evaluation.
until = functools.partial(wait.until, seconds=180, pause=0.2)


class Account:
    def __init__(self, cluster):
        self.root = root(cluster.endpoints).account()
        self.watch = self.root.client("cloudwatch")

    def arn(self, resource, service="cloudwatch"):
        return f"arn:aws:{service}:{REGION}:{self.root.account_id}:{resource}"

    def put(self, name, **changes):
        members = {member: value for member, value in (PLAIN | changes).items() if value is not None}
        self.watch.put_metric_alarm(AlarmName=name, **members)

    def set(self, name, state, reason="test"):
        self.watch.set_alarm_state(AlarmName=name, StateValue=state, StateReason=reason)

    def alarms(self, **filters):
        found = self.watch.get_paginator("describe_alarms").paginate(**filters).build_full_result()
        return found["MetricAlarms"] + found["CompositeAlarms"]

    def names(self, **filters):
        return [alarm["AlarmName"] for alarm in self.alarms(**filters)]

    def reaches(self, name, state):
        until(f"{name} in {state}", lambda: self.alarms(AlarmNames=[name], AlarmTypes=TYPES, StateValue=state))

    def history(self, **filters):
        found = self.watch.get_paginator("describe_alarm_history").paginate(**filters).build_full_result()
        return [item["HistorySummary"] for item in found["AlarmHistoryItems"]]

    def topic(self):
        """A topic with the default policy. `heard` returns its messages."""
        self.sqs, sns = self.root.client("sqs"), self.root.client("sns")
        topic, queue = sns.create_topic(Name="alarms")["TopicArn"], self.arn("alarms", "sqs")
        admits = policy(allow("sqs:SendMessage", queue, Principal={"Service": "sns.amazonaws.com"}))
        attributes = {"Policy": admits, "VisibilityTimeout": "3600"}
        self.url = self.sqs.create_queue(QueueName="alarms", Attributes=attributes)["QueueUrl"]
        sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=queue)
        return topic

    def heard(self):
        (only,) = until("a notification", lambda: receive(self.sqs, self.url))
        envelope = json.loads(only["Body"])
        return envelope["Subject"], json.loads(envelope["Message"])


@check
def evaluated(cluster):
    """Points of a metric decide plain, math and percentile alarms. The message has AWS's members."""
    own = Account(cluster)
    topic, metric = own.topic(), dict(MetricName="load", Dimensions=[{"Name": "Host", "Value": "a"}])
    # Every window of the next ten minutes has the same points.
    times = range(int(time.time()) - 300, int(time.time()) + 600, 10)
    data = [dict(metric, Timestamp=at, Value=21.5, StorageResolution=1) for at in times]
    own.watch.put_metric_data(Namespace="Tests", MetricData=data)
    own.put("high", **metric, AlarmActions=[topic, topic])
    subject, message = own.heard()
    equal(subject, 'ALARM: "high" in US East (N. Virginia)')
    equal((message["AlarmArn"], message["OldStateValue"]), (own.arn("alarm:high"), "INSUFFICIENT_DATA"))
    assert message["NewStateReason"].startswith("Threshold Crossed: 1 datapoint [21.5 ("), message
    shown = dict(StatisticType="Statistic", Statistic="MAXIMUM", Unit=None, EvaluateLowSampleCountPercentile="")
    equal(message["Trigger"], PLAIN | shown | {"Dimensions": [{"name": "Host", "value": "a"}]})
    own.set("high", "OK")

    stat = {"Metric": {"Namespace": "Tests", **metric}, "Period": 60, "Stat": "Average"}
    queries = [{"Id": "m", "MetricStat": stat, "ReturnData": False}, {"Id": "e", "Expression": "m / 2"}]
    queries[0]["AccountId"] = "1" * 12
    rejected("ValidationError", own.watch.put_metric_alarm, AlarmName="half", Metrics=queries, **CONDITION)
    queries[0]["AccountId"] = own.root.account_id
    own.watch.put_metric_alarm(AlarmName="half", Metrics=queries, **CONDITION)
    own.reaches("half", "OK")
    for name, state, changes in [
        ("p50", "ALARM", dict(Statistic=None, ExtendedStatistic="p50", Threshold=20)),
        ("unit", "OK", dict(Unit="Bytes", TreatMissingData="notBreaching")),
        ("le", "ALARM", dict(Threshold=21.5, ComparisonOperator="LessThanOrEqualToThreshold")),
        ("lt", "OK", dict(Threshold=21.5, ComparisonOperator="LessThanThreshold")),
        ("ge", "ALARM", dict(Threshold=21.5, ComparisonOperator="GreaterThanOrEqualToThreshold")),
    ]:
        own.put(name, **metric, **changes)
        own.reaches(name, state)
    own.reaches("high", "ALARM")
    equal(own.heard()[1]["OldStateValue"], "OK", "the state that the next evaluation replaced")
    found = own.watch.describe_alarms_for_metric(Namespace="Tests", **metric, Unit="Bytes")["MetricAlarms"]
    equal([(alarm["AlarmName"], json.loads(alarm["StateReasonData"])["unit"]) for alarm in found], [("unit", "Bytes")])
    own.watch.put_metric_alarm(AlarmName="fixed", Metrics=[{"Id": "e", "Expression": "TIME_SERIES(22)", "Period": 300}], **CONDITION)
    own.reaches("fixed", "ALARM")
    equal(own.watch.describe_alarms_for_metric(Namespace="Tests", MetricName="load")["MetricAlarms"], [])


@check
def actions(cluster):
    """A missing or forbidden topic blocks no other. Disabled actions and retried calls send nothing."""
    own = Account(cluster)
    topic, broken = own.topic(), [own.arn("missing", "sns"), Account(cluster).topic()]
    own.put("a", AlarmActions=[*broken, topic], InsufficientDataActions=[topic])
    retrying, invocation = own.root.client("cloudwatch"), {"amz-sdk-invocation-id": str(uuid.uuid4())}
    retrying.meta.events.register("before-send", lambda request, **_: request.headers.update(invocation))
    for _ in range(2):
        retrying.set_alarm_state(AlarmName="a", StateValue="ALARM", StateReason="first")
        own.set("a", "OK")
    equal(own.heard()[1]["NewStateReason"], "first")
    equal(len(own.history(HistoryItemType="StateUpdate")), 2)
    expected = {f"Successfully executed action {topic}", *(f"Failed to execute action {arn}" for arn in broken)}
    until("the outcomes of the actions", lambda: set(own.history(HistoryItemType="Action")) == expected)
    own.watch.disable_alarm_actions(AlarmNames=["a", "absent"])
    own.set("a", "ALARM", "silent")
    own.watch.enable_alarm_actions(AlarmNames=["a"])
    own.set("a", "ALARM", "no change")
    own.set("a", "INSUFFICIENT_DATA", "last")
    equal(own.heard()[1]["NewStateReason"], "last")


@check
def composite(cluster):
    """Rules follow their children, also through another rule. Children cannot be missing, cyclic or deleted."""
    own = Account(cluster)
    put, topic = own.watch.put_composite_alarm, own.topic()
    own.put("a")
    own.put("b c")
    put(AlarmName="inner", AlarmRule=f'ALARM({own.arn("alarm:a")}) AND NOT OK("b c")')
    put(AlarmName="outer", AlarmRule="ALARM(inner)", AlarmActions=[topic])
    own.reaches("outer", "OK")
    own.set("a", "ALARM")
    equal([child["Arn"] for child in own.heard()[1]["TriggeringChildren"]], [own.arn("alarm:inner")])
    own.set("inner", "OK")
    own.reaches("outer", "OK")
    own.reaches("inner", "OK")
    own.set("b c", "ALARM")
    own.reaches("outer", "ALARM")
    equal((own.names(), own.names(ChildrenOfAlarmName="inner")), (["a", "b c"], ["a", "b c"]))
    equal(own.names(ParentsOfAlarmName="a"), ["inner"])
    for rule, words in [("OK(outer)", "cycle"), ("OK(inner)", "cycle"), ("OK(x)", "exist"), ("OK(a", "syntax")]:
        assert words in rejected("ValidationError", put, AlarmName="inner", AlarmRule=rule)
    rejected("ValidationError", put, AlarmName="a", AlarmRule="TRUE")
    rejected("ValidationError", put, AlarmName="x", AlarmRule="TRUE", ActionsSuppressor="a")
    rejected("ValidationError", own.watch.delete_alarms, AlarmNames=["a"])
    put(AlarmName="inner", AlarmRule="TRUE")
    own.watch.delete_alarms(AlarmNames=["a", "absent"])
    own.watch.delete_alarms(AlarmNames=["inner", "outer"])
    equal(own.names(AlarmTypes=TYPES), ["b c"])


@check
def suppressed(cluster):
    """A suppressor holds back a rule's actions, also before and after its alarm. Then those of the latest state run."""
    own = Account(cluster)
    topic = own.topic()

    def put(wait, extension, suppressor="deploying"):
        periods = dict(ActionsSuppressorWaitPeriod=wait, ActionsSuppressorExtensionPeriod=extension)
        actions = dict(AlarmActions=[topic], OKActions=[topic])
        own.watch.put_composite_alarm(AlarmName="c", AlarmRule="ALARM(a)", ActionsSuppressor=suppressor, **periods, **actions)

    def held_by(reason):
        until(reason, lambda: own.alarms(AlarmTypes=["CompositeAlarm"])[0].get("ActionsSuppressedBy") == reason)

    own.put("a")
    own.put("deploying")
    for name in ("absent", "c"):
        rejected("ValidationError", put, wait=0, extension=0, suppressor=name)
    put(3600, 3600)
    held_by("WaitPeriod")
    own.set("deploying", "ALARM")
    held_by("Alarm")
    own.set("a", "ALARM")
    own.reaches("c", "ALARM")
    own.set("deploying", "OK")
    held_by("ExtensionPeriod")
    equal(own.history(AlarmTypes=["CompositeAlarm"], HistoryItemType="Action"), [])
    put(3600, 1, own.arn("alarm:deploying"))
    equal(own.heard()[1]["NewStateValue"], "ALARM", "the first notification")
    put(1, 1)
    own.set("a", "OK")
    equal(own.heard()[1]["NewStateValue"], "OK", "the notification after a wait in vain")
    held_by(None)


@check
def listed(cluster):
    """Concurrent creations, filters, pages, history, and `millrace alarm list`."""
    own, names = Account(cluster), [f"n{number:02}" for number in range(12)]
    with ThreadPoolExecutor(6) as pool:
        list(pool.map(own.put, names))
    own.set("n03", "ALARM", "too\tlong")
    own.put("n03", OKActions=[own.arn("t", "sns")])
    equal((own.names(MaxRecords=5), own.names(AlarmNamePrefix="n1")), (names, names[10:]))
    equal((own.names(StateValue="ALARM"), own.names(ActionPrefix="arn:aws:sns")), (["n03"], ["n03"]))
    first = own.alarms(AlarmNames=["n00"])[0]
    equal(first, first | PLAIN | {"StateReason": "Unchecked: Initial alarm creation", "ActionsEnabled": True})
    keys = {"AWS_ACCESS_KEY_ID": own.root.key, "AWS_SECRET_ACCESS_KEY": own.root.secret, "AWS_REGION": REGION}
    command = [os.environ["MILLRACE_BINARY"], "alarm", "list", "--state=ALARM", "--endpoint", cluster.endpoints[0]]
    printed = subprocess.check_output(command, env=keys, text=True)
    assert printed.startswith("n03  ALARM") and printed.endswith("UTC  too long\n"), printed
    own.watch.delete_alarms(AlarmNames=names)
    story = [f'Alarm "n03" {event}' for event in ("created", "updated", "deleted")]
    story.insert(1, "Alarm updated from INSUFFICIENT_DATA to ALARM")
    equal(own.history(AlarmName="n03", MaxRecords=3), story[::-1])
    equal(own.history(AlarmName="n03", MaxRecords=1, ScanBy="TimestampAscending"), story)
    for nothing in ({"StartDate": time.time() + 3600}, {"EndDate": 1}, {"AlarmTypes": ["CompositeAlarm"]}):
        equal(own.history(**nothing), [])


@check
def invalid_input(cluster):
    """What cannot work is rejected, and stores nothing."""
    own = Account(cluster)
    for changes in [
        {"Period": 45},
        {"Period": 60, "EvaluationPeriods": 1441},
        {"EvaluationPeriods": 361},
        {"DatapointsToAlarm": 2},
        {"Threshold": None},
        {"Threshold": float("nan")},
        {"ExtendedStatistic": "p99"},
        {"TreatMissingData": "zero"},
        {"EvaluateLowSampleCountPercentile": "ignore"},
        {"ComparisonOperator": "LessThanLowerThreshold"},
        {"Metrics": [{"Id": "e", "Expression": "1"}]},
        {"OKActions": [own.arn("layer:f", "lambda")]},
        {"OKActions": [own.arn("t", "sns").replace(REGION, "eu-west-1")]},
        {"OKActions": [f"arn:aws:autoscaling:{REGION}:000000000000:scalingPolicy:x"]},
    ]:
        rejected("ValidationError", own.put, name="a", **changes)
    equal(rejected("ResourceNotFound", own.set, status=404, name="a", state="OK"), "")
    state = dict(AlarmName="a", StateValue="OK", StateReason="")
    rejected("InvalidFormat", own.watch.set_alarm_state, **state, StateReasonData="{")
    rejected("InvalidNextToken", own.watch.describe_alarms, NextToken="x")
    rejected("ResourceNotFoundException", own.watch.untag_resource, status=404, ResourceARN=own.arn("alarm:a"), TagKeys=["k"])


@check
def tags_and_conditions(cluster):
    """An update keeps the tags. Policies see them, and see the actions."""
    own, tag = Account(cluster), lambda key: {"Key": key, "Value": "v"}
    alarm = {"ResourceARN": own.arn("alarm:a")}
    own.put("a", Tags=[tag("locked")])
    own.put("a", Tags=[tag("ignored")])
    own.watch.tag_resource(**alarm, Tags=[tag("more")])
    rejected("InvalidParameterValue", own.watch.tag_resource, **alarm, Tags=[tag(str(key)) for key in range(49)])
    equal(own.watch.list_tags_for_resource(**alarm)["Tags"], [tag("locked"), tag("more")])
    user = own.root.user(
        allow(["cloudwatch:DeleteAlarms", "cloudwatch:PutMetricAlarm"]),
        deny("*", Condition={"StringEquals": {"aws:ResourceTag/locked": "v"}}),
        deny("*", Condition={"ForAnyValue:StringLike": {"cloudwatch:AlarmActions": "*:pager"}}),
    ).client("cloudwatch")
    for more in ({"OKActions": [own.arn("pager", "sns")]}, {"Tags": [tag("any")]}):
        rejected("AccessDenied", user.put_metric_alarm, status=403, AlarmName="b", **PLAIN, **more)
    user.put_metric_alarm(AlarmName="b", **PLAIN)
    rejected("AccessDenied", user.describe_alarms, status=403)
    rejected("AccessDenied", user.delete_alarms, status=403, AlarmNames=["b", "a"])
    own.watch.untag_resource(**alarm, TagKeys=["locked"])
    user.delete_alarms(AlarmNames=["a"])
    equal((own.names(), own.watch.list_tags_for_resource(**alarm)["Tags"]), (["b"], []))


if __name__ == "__main__":
    main(covers=[("cloudwatch", "json", lambda operation: "Alarm" in operation or "Resource" in operation)])
