#!/usr/bin/env python3
"""Topics, buckets, delivery streams and alarms invoke functions that parse their events with Powertools.

    lambda_/triggers.py URL [URL ...]

The nodes need an S3 store, --auth enforce, and a --lambda-endpoint for `shared` at which nothing listens.
"""

import base64
import json
import sys

from lambda_.functions import Function, Runner
from support.cluster import check, equal, main, one, rejected
from support.identities import allow, policy, root, unique
from support.signer import Signer
from support.wait import until

ADMIN = root([url for url in sys.argv if url.startswith("http")])
SOURCE = """
    import base64, json, os
    from aws_lambda_powertools.utilities.data_classes import CloudWatchAlarmEvent, KinesisFirehoseEvent
    from aws_lambda_powertools.utilities.parser import models

    def report(context, *seen):
        assert os.environ["_X_AMZN_TRACE_ID"].startswith("Root=1-")
        print(json.dumps({"function": context.invoked_function_arn, "seen": seen}))

    def topic(event, context):
        [record] = models.SnsModel(**event).Records
        report(context, record.Sns.TopicArn, record.Sns.Message)

    def bucket(event, context):
        if "Records" not in event:
            return report(context, "a test event")
        [record] = models.S3Model(**event).Records
        report(context, record.s3.configurationId, record.s3.object.key)

    def alarm(event, context):
        data = CloudWatchAlarmEvent(event).alarm_data
        report(context, data.alarm_name, data.previous_state.value, data.state.value, data.configuration.raw_event)

    def transform(event, context):
        models.KinesisFirehoseModel(**event)
        assert os.environ["_X_AMZN_TRACE_ID"].startswith("Root=1-")
        records = list(KinesisFirehoseEvent(event).records)
        assert all(record.data_as_text != "poison" for record in records)
        results = [record.build_data_transformation_response() for record in records]
        for record, result in zip(records, results):
            result.data = base64.b64encode(record.data_as_bytes.upper()).decode()
        return {"records": [result.asdict() for result in results]}
"""


def permit(function, service, source, **arguments):
    grant = dict(Action="lambda:InvokeFunction", Principal=f"{service}.amazonaws.com", SourceArn=source)
    function.api.add_permission(FunctionName=function.name, StatementId=unique("s"), **grant, **arguments)


def reporter(handler, owner=ADMIN, **settings):
    """A function, and a call that waits for a number of its distinct reports."""
    function, logs = Function(owner, SOURCE, Handler=f"app.{handler}", **settings), owner.client("logs")
    group = f"/aws/lambda/{function.name}"
    logs.create_log_group(logGroupName=group)

    def reports(count):
        events = logs.filter_log_events(logGroupName=group, filterPattern="{ $.function = * }")["events"]
        found = map(json.loads, sorted({event["message"] for event in events}))
        found = [(report["function"], *report["seen"]) for report in found]
        return len(found) >= count and found

    return function, lambda count: until(f"{count} reports", lambda: reports(count))


@check
def topics(_):
    """a denied or deleted function makes dead letters, even if a URL has its name"""
    owner = ADMIN.account()
    sns, sqs = owner.client("sns"), owner.client("sqs")
    function, reports = reporter("topic", owner, FunctionName="shared")
    topic = sns.create_topic(Name="news")["TopicArn"]
    admits = policy(allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"}))
    queue = sqs.create_queue(QueueName="news", Attributes={"Policy": admits})["QueueUrl"]
    arn = sns.subscribe(TopicArn=topic, Protocol="lambda", Endpoint=function.arn)["SubscriptionArn"]
    redrive = json.dumps({"deadLetterTargetArn": topic.replace(":sns:", ":sqs:")})
    sns.set_subscription_attributes(SubscriptionArn=arn, AttributeName="RedrivePolicy", AttributeValue=redrive)
    assert "CreatedFunction" not in sns.get_subscription_attributes(SubscriptionArn=arn)["Attributes"]

    def becomes_dead_letter(text):
        sns.publish(TopicArn=topic, Message=text)
        assert text in one(sqs, queue, VisibilityTimeout=600)["Body"]

    permit(function, "sns", f"{topic}-other")
    becomes_dead_letter("denied")
    permit(function, "sns", topic)
    for text in "ab":
        sns.publish(TopicArn=topic, Message=text)
    equal(reports(2), [(function.arn, topic, text) for text in "ab"])

    other = ADMIN.client("sns")
    theirs = dict(TopicArn=other.create_topic(Name=unique("topic"))["TopicArn"], Protocol="lambda")
    rejected("AuthorizationError", other.subscribe, status=403, Endpoint=function.arn, **theirs)
    function.api.delete_function(FunctionName=function.name)
    rejected("InvalidParameter", other.subscribe, Endpoint=f"{function.arn}2", **theirs)
    for node in range(len(owner.endpoints)):
        equal(owner.client("lambda", node).list_functions()["Functions"], [])
    becomes_dead_letter("deleted")


@check
def buckets(_):
    """a function and its alias each need a permission, and each get their events"""
    s3, bucket, (function, reports) = ADMIN.client("s3"), unique("bucket"), reporter("bucket")
    s3.create_bucket(Bucket=bucket)
    version = function.api.publish_version(FunctionName=function.name)["Version"]
    targets = {"a": function.arn, "b": f"{function.arn}:live"}
    rules = [
        {"Id": name, "LambdaFunctionArn": arn, "Events": ["s3:ObjectCreated:*"]}
        | {"Filter": {"Key": {"FilterRules": [{"Name": "Prefix", "Value": name}]}}}
        for name, arn in targets.items()
    ]
    request = dict(Bucket=bucket, NotificationConfiguration={"LambdaFunctionConfigurations": rules})
    put = s3.put_bucket_notification_configuration
    permit(function, "s3", f"arn:aws:s3:::{bucket}")
    assert "Unable to validate" in rejected("InvalidArgument", put, **request)
    function.api.create_alias(FunctionName=function.name, Name="live", FunctionVersion=version)
    assert "Unable to validate" in rejected("InvalidArgument", put, **request)
    permit(function, "s3", f"arn:aws:s3:::{bucket}", Qualifier="live", SourceAccount=ADMIN.account_id)
    put(**request)
    equal(s3.get_bucket_notification_configuration(Bucket=bucket)["LambdaFunctionConfigurations"], rules)
    keys = ["a1", "b1", "a2", "b2"]
    for key in ["other", *keys]:
        s3.put_object(Bucket=bucket, Key=key, Body=b"x")
    equal(reports(4), [(targets[key[0]], key[0], key) for key in sorted(keys)])


@check
def alarms(_):
    cloudwatch, name, (function, reports) = ADMIN.client("cloudwatch"), unique("alarm"), reporter("alarm")
    metric = dict(Namespace="Shop", MetricName="errors", Dimensions=[{"Name": "site", "Value": "a"}], Statistic="Sum")
    condition = dict(Period=60, EvaluationPeriods=1, Threshold=1, ComparisonOperator="GreaterThanThreshold")
    actions = dict(OKActions=[function.arn], AlarmActions=[function.arn])
    cloudwatch.put_metric_alarm(AlarmName=name, TreatMissingData="ignore", **metric, **condition, **actions)
    arn = cloudwatch.describe_alarms(AlarmNames=[name])["MetricAlarms"][0]["AlarmArn"]
    permit(function, "cloudwatch", arn)
    cloudwatch.set_alarm_state(AlarmName=name, StateValue="OK", StateReason="denied")
    history = lambda: cloudwatch.describe_alarm_history(AlarmName=name, HistoryItemType="Action")["AlarmHistoryItems"]
    equal(until("the outcome", history)[0]["HistorySummary"], f"Failed to execute action {function.arn}")

    permit(function, "lambda.alarms.cloudwatch", arn)
    cloudwatch.set_alarm_state(AlarmName=name, StateValue="ALARM", StateReason="allowed")
    stat = {"metric": {"namespace": "Shop", "name": "errors", "dimensions": {"site": "a"}}, "period": 60, "stat": "Sum"}
    configuration = {"metrics": [{"id": "m1", "metricStat": stat, "returnData": True}]}
    equal(reports(1), [(function.arn, name, "OK", "ALARM", configuration)])


def denied_stream(owner, function_arn, actions):
    """The name of a new stream, its role and its bucket. Its first record waits for a permission."""
    name, (s3, iam, firehose) = unique("stream"), map(owner.client, ["s3", "iam", "firehose"])
    s3.create_bucket(Bucket=name)
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}}
    role = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    iam.put_role_policy(RoleName=name, PolicyName="store", PolicyDocument=policy(allow(actions)))
    parameters = {"LambdaArn": function_arn, "BufferIntervalInSeconds": "0", "NumberOfRetries": "1"}
    parameters = [{"ParameterName": key, "ParameterValue": value} for key, value in parameters.items()]
    destination = dict(RoleARN=role, BucketARN=f"arn:aws:s3:::{name}", Prefix="data/", ErrorOutputPrefix="errors/")
    destination.update(
        BufferingHints={"SizeInMBs": 1, "IntervalInSeconds": 0},
        ProcessingConfiguration={"Enabled": True, "Processors": [{"Type": "Lambda", "Parameters": parameters}]},
    )
    firehose.create_delivery_stream(DeliveryStreamName=name, ExtendedS3DestinationConfiguration=destination)
    firehose.put_record(DeliveryStreamName=name, Record={"Data": b"hello"})
    signer = Signer(owner.endpoints, owner.key, owner.secret)
    status = lambda: str(signer.must("firehose", "GetDeliveryStatus", DeliveryStreamName=name))
    until("the denial", lambda: "not authorized to perform: lambda:InvokeFunction" in status())
    return name


@check
def the_stream_of_another_account_cannot_call_a_url(_):
    owner = ADMIN.account()
    denied_stream(owner, f"arn:aws:lambda:us-east-1:{owner.account_id}:function:shared", "*")


@check
def delivery_streams(_):
    """records wait while the role is denied, and go to the error prefix if the function fails"""
    s3, iam, firehose = map(ADMIN.client, ["s3", "iam", "firehose"])
    function = Function(ADMIN, SOURCE, Handler="app.transform")
    name = denied_stream(ADMIN, function.arn, "s3:*")

    def stored(prefix):
        [entry] = until(prefix, lambda: s3.list_objects_v2(Bucket=name, Prefix=prefix).get("Contents"))
        return s3.get_object(Bucket=name, Key=entry["Key"])["Body"].read()

    rights = policy(allow("lambda:InvokeFunction", function.arn))
    iam.put_role_policy(RoleName=name, PolicyName="invoke", PolicyDocument=rights)
    equal(stored("data/"), b"HELLO")
    firehose.put_record(DeliveryStreamName=name, Record={"Data": b"poison"})
    error = json.loads(stored("errors/"))
    equal((error["errorCode"], error["attemptsMade"]), ("Lambda.FunctionError", 2))
    equal(base64.b64decode(error["rawData"]), b"poison")


if __name__ == "__main__":
    with Runner(ADMIN):
        main()
