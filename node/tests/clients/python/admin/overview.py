#!/usr/bin/env python3
"""GetOverview on three nodes that enforce access. Two nodes are killed between the two parts.

    overview.py whole|alone ADMIN_ADDRESS URL...
"""

import json
import sys
import time
import urllib.request

from lambda_.functions import Function, Runner
from support.admin import Admin
from support.cluster import equal, rejected
from support.identities import allow, policy, root
from support.wait import until

PART, ADMIN, *URLS = sys.argv[1:]
ACCOUNT = "000000000000"
owner = root(URLS)
nodes = [owner.client("sqs", node) for node in range(len(URLS))]
sqs, sns = nodes[0], owner.client("sns")
FILTER = '{"kind":["order"]}'


def overview(client=sqs, **members):
    return Admin(client).call("GetOverview", **members)


def resources(client=sqs, **members):
    return {one["Name"]: one for one in overview(client, **members)["Resources"]}


def links(client=sqs):
    """By the names of both ends, and the kind."""
    found = overview(client)
    names = {one["Arn"]: one["Name"] for one in found["Resources"]}
    return {(names[one["From"]], one["Kind"], names[one["To"]]): one for one in found["Links"]}


def trouble(name):
    return resources()[name].get("Trouble", {}).get("Code")


def arn(name):
    return f"arn:aws:sqs:us-east-1:{ACCOUNT}:{name}"


def url(name):
    return f"{URLS[0]}/{ACCOUNT}/{name}"


def queue(name, **attributes):
    senders = {"Service": ["sns.amazonaws.com", "s3.amazonaws.com"]}
    attributes["Policy"] = policy(allow("sqs:SendMessage", arn(name), Principal=senders))
    sqs.create_queue(QueueName=name, Attributes=attributes)
    return arn(name)


def redrive(name, **more):
    return json.dumps({"deadLetterTargetArn": queue(name), **more})


def changes_show_at_once_on_every_node():
    for number, node in enumerate(nodes):
        name = f"new{number}"
        queue(name)
        equal(resources(node)[name]["Visible"], 0)
        for delay in [0, 0, 0, 900]:
            sqs.send_message(QueueUrl=url(name), MessageBody="job", DelaySeconds=delay)
        equal(resources(node)[name]["Visible"], 3)
        sqs.receive_message(QueueUrl=url(name), VisibilityTimeout=900, WaitTimeSeconds=20)
        found = resources(node, Kinds=["queue"])[name]
        equal([found[count] for count in ["Visible", "InFlight", "Delayed"]], [2, 1, 1])
        assert found["OldestTime"] > 1e12, found


def create_topic():
    topic = sns.create_topic(Name="events")["TopicArn"]
    orders = queue("orders", RedrivePolicy=redrive("orders-dlq", maxReceiveCount=3))
    attributes = {"FilterPolicy": FILTER, "RedrivePolicy": redrive("events-dlq")}
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=orders, Attributes=attributes)
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=queue("gone"))
    sqs.delete_queue(QueueUrl=url("gone"))
    sqs.send_message(QueueUrl=url("events-dlq"), MessageBody="lost")
    hooks = sns.create_topic(Name="hooks")["TopicArn"]
    sns.subscribe(TopicArn=hooks, Protocol="https", Endpoint="https://u:SECRET@127.0.0.1:1/SECRET")


def create_function():
    code, dead = "def handler(event, context): return 1 / 0", {"TargetArn": queue("resize-dlq")}
    function = Function(owner, code, FunctionName="resize", DeadLetterConfig=dead)
    function.api.create_alias(FunctionName="resize", Name="live", FunctionVersion="$LATEST")
    function.api.create_event_source_mapping(FunctionName="resize:live", EventSourceArn=queue("images"))
    s3 = owner.client("s3")
    s3.create_bucket(Bucket="uploads")
    rule = {"QueueArn": arn("images"), "Events": ["s3:ObjectCreated:*"]}
    rule["Filter"] = {"Key": {"FilterRules": [{"Name": "suffix", "Value": ".png"}]}}
    # Its test event makes the mapping fail.
    s3.put_bucket_notification_configuration(
        Bucket="uploads", NotificationConfiguration={"QueueConfigurations": [rule]}
    )
    return function


def create_streams():
    kinesis, firehose, iam = map(owner.client, ["kinesis", "firehose", "iam"])
    kinesis.create_stream(StreamName="clicks", ShardCount=2)
    stream = f"arn:aws:kinesis:us-east-1:{ACCOUNT}:stream/clicks"
    consumer = kinesis.register_stream_consumer(StreamARN=stream, ConsumerName="reader")["Consumer"]
    equal(resources()["reader"]["Arn"], consumer["ConsumerARN"])
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}}
    role = iam.create_role(RoleName="hose", AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    iam.put_role_policy(RoleName="hose", PolicyName="rights", PolicyDocument=policy(allow("*")))
    bucket = {"RoleARN": role, "BucketARN": "arn:aws:s3:::uploads"}
    firehose.create_delivery_stream(
        DeliveryStreamName="archive",
        DeliveryStreamType="KinesisStreamAsSource",
        KinesisStreamSourceConfiguration={"KinesisStreamARN": stream, "RoleARN": role},
        ExtendedS3DestinationConfiguration=bucket,
    )
    endpoint = {
        "EndpointConfiguration": {"Url": "https://127.0.0.1:2/SECRET", "AccessKey": "SECRET"},
        "BufferingHints": {"SizeInMBs": 1, "IntervalInSeconds": 0},
        "S3Configuration": bucket,
    }
    firehose.create_delivery_stream(DeliveryStreamName="export", HttpEndpointDestinationConfiguration=endpoint)
    firehose.put_record(DeliveryStreamName="export", Record={"Data": b"row"})
    search = {"ClusterEndpoint": "https://u:SECRET@127.0.0.1:3", "IndexName": "rows", "RoleARN": role}
    search["S3Configuration"] = bucket
    firehose.create_delivery_stream(DeliveryStreamName="search", AmazonopensearchserviceDestinationConfiguration=search)


def create_scaling_group():
    scaling, group = owner.client("autoscaling"), {"AutoScalingGroupName": "workers"}
    template = {"LaunchTemplateName": "hook"}
    scaling.create_auto_scaling_group(
        **group, MinSize=2, MaxSize=3, LaunchTemplate=template, AvailabilityZones=["us-east-1a"]
    )
    step = scaling.put_scaling_policy(**group, PolicyName="up", AdjustmentType="ChangeInCapacity", ScalingAdjustment=1)
    alarm("backlog", [step["PolicyARN"]])
    return step["PolicyARN"]


def alarm(name, actions, operator="GreaterThanThreshold", threshold=1e6, **more):
    owner.client("cloudwatch").put_metric_alarm(
        AlarmName=name,
        AlarmActions=actions,
        Namespace="AWS/SQS",
        MetricName="ApproximateNumberOfMessagesVisible",
        Dimensions=[{"Name": "QueueName", "Value": "orders"}],
        Statistic="Sum",
        Period=60,
        EvaluationPeriods=1,
        Threshold=threshold,
        ComparisonOperator=operator,
        **more,
    )


def all_kinds_are_linked():
    expected = """
        events subscription orders, events subscription gone, events dead-letter events-dlq,
        hooks subscription https://127.0.0.1:1/****, orders dead-letter orders-dlq,
        uploads notification images, images trigger resize, resize dead-letter resize-dlq,
        clicks delivery reader, clicks delivery archive, archive delivery uploads,
        export delivery https://127.0.0.1:2/****, export dead-letter uploads, orders scaling workers,
        search delivery https://127.0.0.1:3, search dead-letter uploads,
        orders watch backlog, backlog scaling workers
    """
    linked, found = links(), resources()
    equal(set(linked), {tuple(link.split()) for link in expected.split(",")})
    equal(linked["events", "subscription", "orders"]["Filter"], FILTER)
    equal(linked["uploads", "notification", "images"]["Filter"], "*.png")
    equal(linked["events", "subscription", "gone"]["Trouble"], "gone does not exist.")
    equal([name for name in found if found[name].get("Missing")], ["gone"])
    dead = [name for name in found if found[name].get("IsDeadLetterQueue")]
    equal(dead, ["events-dlq", "orders-dlq", "resize-dlq"])
    details = [found[name]["Detail"] for name in ["events", "clicks", "workers", "https://127.0.0.1:3"]]
    equal(details, ["2 subscriptions", "2 shards", "0 of 2 workers", "index rows"])
    equal(set(resources(Kinds=["topic", "bucket"])), {"events", "hooks", "uploads"})


def trouble_shows_without_secrets(function):
    equal(list(map(trouble, ["events-dlq", "events", "archive"])), ["DeadLetters", "SubscriptionFailing", None])
    until("the function's errors", lambda: function.invoke() and trouble("resize") == "FunctionErrors")
    until("the mapping's error", lambda: links()["images", "trigger", "resize"].get("Trouble"))
    until("the delivery's error", lambda: trouble("export") == "DeliveryFailing")
    until("the back end's error", lambda: trouble("workers") == "ScalingFailing")
    status, _, body = Admin(sqs).raw("GetOverview", {})
    assert status == 200 and b"SECRET" not in body and b"null" not in body, body


def only_readers_of_its_log_see_a_functions_error(function):
    def summary(*statements):
        user = owner.user(allow(["millrace:GetOverview", "lambda:ListFunctions"]), *statements)
        return resources(user.client("sqs"))[function.name]["Trouble"]["Summary"]

    def log(name):
        return allow("logs:FilterLogEvents", f"arn:aws:logs:us-east-1:{ACCOUNT}:log-group:/aws/lambda/{name}:*")

    assert summary(log("resize")).endswith(" ago. ZeroDivisionError: division by zero")
    assert summary(log("other")).endswith(" ago.")


def a_functions_state_follows_its_invocations():
    function = Function(owner, "def handler(event, context): return 1 / event", FunctionName="divide")
    equal(function.invoke(0)["FunctionError"], "Unhandled")
    owner.client("lambda", 1).invoke(FunctionName="divide", Payload="1")
    assert resources()["divide"].get("Trouble", {"Summary": "Some"})["Summary"].startswith("Some")
    function.api.update_function_configuration(FunctionName="divide", Timeout=31)
    equal(trouble("divide"), None)

    stream = f"arn:aws:kinesis:us-east-1:{ACCOUNT}:stream/clicks"
    kinesis = owner.client("kinesis")
    mapping = function.api.create_event_source_mapping(
        FunctionName="divide", EventSourceArn=stream, StartingPosition="TRIM_HORIZON"
    )

    def is_read():
        kinesis.put_record(StreamName="clicks", PartitionKey="key", Data=b"click")
        return links()["clicks", "trigger", "divide"]["Rate"]

    until("the mapping's rate", is_read)
    until("the lags", lambda: all(resources()[name].get("LagMillis") for name in ["divide", "archive"]))
    function.api.delete_event_source_mapping(UUID=mapping["UUID"])


def only_some_alarms_are_trouble(scaling_policy):
    topic, always = resources()["hooks"]["Arn"], {"TreatMissingData": "breaching"}
    alarm("idle", [scaling_policy], "LessThanThreshold", **always)
    alarm("surge", [scaling_policy], threshold=-1, **always)
    alarm("starved", [scaling_policy, topic], "LessThanThreshold", **always)
    cloudwatch = owner.client("cloudwatch")
    cloudwatch.put_composite_alarm(AlarmName="either", AlarmRule="ALARM(idle) OR ALARM(surge)")
    names = ["idle", "surge", "starved", "either"]

    def states():
        found = resources()
        return [(found[name]["Detail"], found[name].get("Trouble", {}).get("Severity")) for name in names]

    firing = [("in alarm", severity) for severity in ["warning", "critical", "critical"]]
    until("the alarms", lambda: states() == [("low, may scale in", None), *firing])
    assert {("starved", "notification", "hooks"), ("idle", "watch", "either")} <= set(links())


def rates_add_up_over_nodes():
    names = (f"busy{number}" for number in range(100))
    entries = [{"Id": str(number), "MessageBody": "job"} for number in range(10)]

    def is_exact():
        """A rate fades after the next flush of the meters, so a burst may need another try."""
        queue(name := next(names))
        for node in nodes:
            node.send_message_batch(QueueUrl=url(name), Entries=entries)
        message = sqs.receive_message(QueueUrl=url(name), WaitTimeSeconds=20)["Messages"][0]
        nodes[1].delete_message(QueueUrl=url(name), ReceiptHandle=message["ReceiptHandle"])
        found = resources()[name]
        return (found["RateIn"], found["RateOut"]) == (3, 0.1)

    until("30 sends and a delete in 10 seconds", is_exact)
    kinesis, kind = owner.client("kinesis"), {"kind": {"DataType": "String", "StringValue": "order"}}

    def all_flow():
        sns.publish(TopicArn=resources()["events"]["Arn"], Message="job", MessageAttributes=kind)
        kinesis.put_record(StreamName="clicks", PartitionKey="key", Data=b"click")
        linked, found = links(), resources()
        paths = [("events", "subscription", "orders"), ("clicks", "delivery", "archive")]
        rates = [found[name]["RateIn"] for name in ["events", "orders", "clicks"]]
        return all(rates) and found["events"]["RateOut"] and all(linked[path]["Rate"] for path in paths)

    until("the rates of other kinds", all_flow)


def callers_see_only_what_they_may_list():
    def user(*actions):
        return owner.user(allow(list(actions))).client("sqs")

    rejected("AccessDeniedException", overview, client=user("sqs:*"))
    for blind in [user("millrace:GetOverview"), owner.account().client("sqs")]:
        found = overview(blind)
        equal([found[name] for name in ["Resources", "Links", "Regions"]], [[], [], []])
    lister = user("millrace:GetOverview", "sqs:ListQueues", "sns:ListTopics")
    equal({one["Kind"] for one in resources(lister).values()}, {"queue", "topic"})
    equal({kind for _, kind, _ in links(lister)}, {"dead-letter"})
    far = owner.client("sqs", region="eu-west-1")
    far.create_queue(QueueName="far")
    equal(list(resources(far)), ["far"])
    assert "far" not in resources()
    equal(overview()["Regions"], ["eu-west-1", "us-east-1"])


def polling_keeps_nothing_awake():
    owner.client("kinesisvideo").create_stream(StreamName="yard", DataRetentionInHours=1)

    def is_parked_after_a_poll():
        equal(resources()["new0"]["Visible"], 2)
        is_silent = trouble("yard") == "Silent"
        is_linked = ("events", "subscription", "orders") in links()
        replicas = json.load(urllib.request.urlopen(f"http://{ADMIN}/status"))["replicas"]
        awake = {(one["queue"] or "").split("/")[-1] for one in replicas if not one.get("parked")}
        return is_linked and is_silent and not awake & {"yard", "new0", "orders", "orders-dlq", "events", "events-dlq"}

    until("an open topic", lambda: sns.list_subscriptions() and not is_parked_after_a_poll())
    until("parked queues and topics", is_parked_after_a_poll)
    # A woken group stays open for a second, so the next look would find it.
    for _ in range(5):
        assert is_parked_after_a_poll()
        time.sleep(0.1)


if PART == "whole":
    with Runner(owner):
        changes_show_at_once_on_every_node()
        create_topic()
        failing = create_function()
        create_streams()
        up = create_scaling_group()
        all_kinds_are_linked()
        trouble_shows_without_secrets(failing)
        only_readers_of_its_log_see_a_functions_error(failing)
        a_functions_state_follows_its_invocations()
    only_some_alarms_are_trouble(up)
    rates_add_up_over_nodes()
    callers_see_only_what_they_may_list()
    polling_keeps_nothing_awake()
else:
    until("the loss of the majority", lambda: trouble("new0") == "NoMajority")
    assert "Visible" not in resources()["new0"]
    for name in "events clicks reader resize archive uploads workers backlog yard".split():
        until(f"the loss of {name}", lambda: trouble(name) == "NoMajority")
        assert "RateIn" not in resources()[name], name
