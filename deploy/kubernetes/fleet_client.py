"""The parts of the scenario `autoscaling` that run in pods: fleet_client.py HOST PORT create|send|work|report."""

import json
import signal
import sys
import threading
import time
import urllib.parse
import urllib.request

from client import Api, signed

HOST, PORT, COMMAND = sys.argv[1:]
GROUP = {"AutoScalingGroupName": "fleet"}
# Two workers need longer than a minute for these, so a second step follows.
JOBS, JOB_SECONDS = 240, 1
TIMEOUT_SECONDS = 60
sqs = Api(HOST, int(PORT))


def query(service, action, members):
    version = {"autoscaling": "2011-01-01", "monitoring": "2010-08-01"}[service]
    body = urllib.parse.urlencode({"Action": action, "Version": version, **members})
    headers = {"host": f"{HOST}:{PORT}", "content-type": "application/x-www-form-urlencoded", "accept": "application/json"}
    request = urllib.request.Request(f"http://{HOST}:{PORT}/", body.encode(), signed(headers, body, service))
    with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as reply:
        return json.load(reply)[f"{action}Response"].get(f"{action}Result")


def call(operation, queue, **members):
    return sqs.call(operation, TIMEOUT_SECONDS, QueueUrl=f"http://{HOST}:{PORT}/000000000000/{queue}", **members)


def create():
    for queue in ("jobs", "done"):
        sqs.call("CreateQueue", TIMEOUT_SECONDS, QueueName=queue)
    where = {"LaunchTemplate.LaunchTemplateName": "workers", "AvailabilityZones.member.1": "us-east-1a"}
    query("autoscaling", "CreateAutoScalingGroup", GROUP | where | {"MinSize": 0, "MaxSize": 10, "DefaultCooldown": 0})
    for name, comparison, kind, adjustment in [
        ("busy", "GreaterThanThreshold", "ChangeInCapacity", 2),
        ("idle", "LessThanOrEqualToThreshold", "ExactCapacity", 0),
    ]:
        policy = GROUP | {"PolicyName": name, "AdjustmentType": kind, "ScalingAdjustment": adjustment}
        alarm = {
            "AlarmName": name,
            "Namespace": "AWS/SQS",
            "MetricName": "ApproximateNumberOfMessagesVisible",
            "Dimensions.member.1.Name": "QueueName",
            "Dimensions.member.1.Value": "jobs",
            "Statistic": "Maximum",
            "Period": 10,
            "EvaluationPeriods": 1,
            "ComparisonOperator": comparison,
            "Threshold": 0,
            "TreatMissingData": "ignore",
            "AlarmActions.member.1": query("autoscaling", "PutScalingPolicy", policy)["PolicyARN"],
        }
        query("monitoring", "PutMetricAlarm", alarm)


def send():
    for first in range(0, JOBS, 10):
        call("SendMessageBatch", "jobs", Entries=[{"Id": str(job), "MessageBody": str(job)} for job in range(first, first + 10)])


def work():
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    while not stopping.is_set():
        for message in call("ReceiveMessage", "jobs", WaitTimeSeconds=1).get("Messages", []):
            time.sleep(JOB_SECONDS)
            if call("SendMessage", "done", MessageBody=message["Body"]):
                call("DeleteMessage", "jobs", ReceiptHandle=message["ReceiptHandle"])


def report():
    undone = set(range(JOBS))
    while messages := call("ReceiveMessage", "done", MaxNumberOfMessages=10, WaitTimeSeconds=3, VisibilityTimeout=600).get("Messages"):
        undone -= {int(message["Body"]) for message in messages}
    activities = query("autoscaling", "DescribeScalingActivities", GROUP)["Activities"]
    print(json.dumps({"undone": sorted(undone), "causes": [activity["Cause"] for activity in reversed(activities)]}))


{"create": create, "send": send, "work": work, "report": report}[COMMAND]()
