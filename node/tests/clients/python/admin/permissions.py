#!/usr/bin/env python3
"""Who may make each admin call, and GetSession, ListEvents and GetCluster.

    admin/permissions.py URL URL URL

The URLs are those of `millrace dev --auth enforce`. The last check stops two of its nodes.
"""

import json
import sys

import urllib3
from botocore import UNSIGNED
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from support.admin import Admin
from support.cluster import equal
from support.identities import REGION, Caller, allow, deny, policy, root, unique
from support.replies import served
from support.wait import until

DENIED = "AccessDeniedException"
operator = root(sys.argv[1:])
sqs, sns, kinesis, iam = map(operator.client, ["sqs", "sns", "kinesis", "iam"])
admin = Admin(sqs)


def reply(caller, operation, members, headers=None):
    """The output or the error. It retries while a node is not available, as on a busy machine."""
    got = []

    def is_available():
        got[:] = caller.raw(operation, members, headers)
        return got[0] != 503

    until(operation, is_available, seconds=30)
    return json.loads(got[2])


def outcome(*call):
    return reply(*call).get("__type", "ok").split("#")[-1]


def arn_of(service, name):
    return f"arn:aws:{service}:{REGION}:000000000000:{name}"


class Scene:
    """A queue, a topic and a stream, and a valid input for each action."""

    def __init__(self):
        name = unique("guarded")
        self.url = sqs.create_queue(QueueName=name)["QueueUrl"]
        sqs.send_message(QueueUrl=self.url, MessageBody="secret")
        archived = {"FifoTopic": "true", "ArchivePolicy": '{"MessageRetentionPeriod":1}'}
        self.topic = sns.create_topic(Name=f"{name}.fifo", Attributes=archived)["TopicArn"]
        kinesis.create_stream(StreamName=name, ShardCount=1)
        self.queue, self.stream = arn_of("sqs", name), arn_of("kinesis", f"stream/{name}")
        queue, topic, stream = ({"Arn": arn} for arn in (self.queue, self.topic, self.stream))
        [message] = reply(admin, "PeekMessages", queue)["Messages"]
        selection = queue | {"Messages": [{"Handle": message["Handle"]}], "DryRun": True}
        self.inputs = {
            f"{service}:{operation}": members
            for service, members, operations in [
                ("millrace", {}, "GetOverview GetCluster GetClusterUsage ListEvents"),
                ("sqs", queue, "PeekMessages DiagnoseQueue SummarizeDeadLetters ListEvents"),
                ("sqs", selection, "RedriveMessages DeleteMessages ReleaseMessages"),
                ("sns", topic, "PeekMessages InspectTopic ListEvents"),
                ("sns", topic | {"Body": "{}"}, "TestFilters"),
                ("kinesis", stream, "PeekMessages InspectStream ListEvents"),
            ]
            for operation in operations.split()
        }
        # `account_boundary.py` tries AssignBucket, which needs a bucket that no account has.
        tried = {action.split(":")[1] for action in self.inputs}
        equal(tried | {"GetSession", "AssignBucket"}, set(served("admin")), "operations")

    def expect(self, expected, caller, action, headers=None, **changes):
        members = self.inputs[action] | changes
        equal(outcome(caller, action.split(":")[1], members, headers), expected, action)

    def grant(self, principal):
        """Names each action in its resource's policy."""

        def of(service, arn):
            actions = [action for action in self.inputs if action.startswith(service)]
            return policy(allow(actions, arn, Principal={"AWS": principal}))

        sqs.set_queue_attributes(QueueUrl=self.url, Attributes={"Policy": of("sqs", self.queue)})
        value = of("sns", self.topic)
        sns.set_topic_attributes(TopicArn=self.topic, AttributeName="Policy", AttributeValue=value)
        kinesis.put_resource_policy(ResourceARN=self.stream, Policy=of("kinesis", self.stream))


def set_rights(user, *statements):
    iam.put_user_policy(UserName=user.name, PolicyName="rights", PolicyDocument=policy(*statements))
    # This waits until the node has the change.
    iam.get_user(UserName=user.name)


def each_call_needs_its_action(scene):
    user = operator.user()
    caller = Admin(user.client("sqs"))
    session = reply(caller, "GetSession", {})
    assert session.pop("Version")
    equal(session, {"Arn": user.arn, "Account": "000000000000", "Auth": "enforce", "Dev": True})
    for action, members in scene.inputs.items():
        set_rights(user, {"Effect": "Allow", "NotAction": action, "Resource": "*"})
        scene.expect(DENIED, caller, action)
        set_rights(user, allow(action, members.get("Arn", "*")))
        scene.expect("ok", caller, action)


def denials_for_aws_hold(scene):
    user = operator.user()
    caller = Admin(user.client("sqs"))
    for denied, action in [
        ("sqs:ReceiveMessage", "sqs:PeekMessages"),
        ("sqs:ReceiveMessage", "sqs:RedriveMessages"),
        ("sqs:DeleteMessage", "sqs:DeleteMessages"),
        ("sqs:ChangeMessageVisibility", "sqs:ReleaseMessages"),
        ("sns:Subscribe", "sns:PeekMessages"),
        ("kinesis:GetRecords", "kinesis:PeekMessages"),
    ]:
        arn = scene.inputs[action]["Arn"]
        set_rights(user, allow("*"), deny(denied, arn))
        scene.expect(DENIED, caller, action)
        scene.expect("ValidationException", caller, action, Arn=arn.replace(":aws:", ":aws-cn:"))


def other_accounts_need_the_resources_policy(scene):
    account = operator.account()
    stranger = Admin(account.client("sqs"))
    equal(reply(stranger, "GetOverview", {})["Resources"], [])
    actions = scene.inputs.keys() - {"millrace:GetOverview"}
    for action in actions:
        scene.expect(DENIED, stranger, action)
    scene.grant(account.arn)
    for action in actions:
        is_private = action.endswith(("ListEvents", "GetCluster", "GetClusterUsage"))
        scene.expect(DENIED if is_private else "ok", stranger, action)


def bad_requests_are_rejected(scene):
    scene.grant("*")
    unsigned = Admin(operator.client("sqs", signature_version=UNSIGNED))
    forger = Admin(Caller(operator.endpoints, operator.key, "wrong").client("sqs"))
    equal(outcome(forger, "GetSession", {}), "InvalidSignatureException")
    for action in scene.inputs:
        scene.expect("MissingAuthenticationTokenException", unsigned, action)
        scene.expect("InvalidSignatureException", forger, action)
        scene.expect("SerializationException", admin, action, Misspelled=1)
    for limit in 0, 1001:
        scene.expect("ValidationException", admin, "sqs:ListEvents", Limit=limit)
    named = {"Host": "queues.example", "Origin": "https://queues.example"}
    scene.expect("ok", admin, "millrace:GetOverview", named)


def events_come_from_all_nodes(_):
    name = unique("watched")
    queue = {"Arn": arn_of("sqs", name)}
    url = operator.client("sqs", 1).create_queue(QueueName=name)["QueueUrl"]
    sqs.create_queue(QueueName=f"{name}-dlq")
    operator.client("sqs", 2).tag_queue(QueueUrl=url, Tags={"a": "b"})
    for operation in "DiagnoseQueue", "PeekMessages":
        reply(admin, operation, queue)

    def calls(**members):
        events = reply(admin, "ListEvents", members)["Events"]
        return [(e["Node"], e["Action"]) for e in events if e["Fields"].get("outcome") == "ok"]

    expected = [(1, "PeekMessages"), (3, "TagQueue"), (2, "CreateQueue")]
    until("the queue's events", lambda: calls(**queue) == expected, seconds=30)
    until("the other queue's event", lambda: (1, "CreateQueue") in calls(), seconds=30)
    equal(len(reply(admin, "ListEvents", queue | {"Limit": 2})["Events"]), 2)
    created = [e for e in reply(admin, "ListEvents", queue)["Events"] if e["Action"] == "CreateQueue"][-1]
    assert created["Text"].startswith(f"The root user called CreateQueue on queue {name} from "), created
    equal(created["Fields"].keys(), {"address", "outcome", "principal"})


def stop(node, caller=operator, status=200):
    request = AWSRequest("POST", f"{operator.endpoints[0]}/_millrace/dev/nodes/{node}/stop")
    credentials = Credentials(caller.key, caller.secret, caller.token)
    SigV4Auth(credentials, "millrace", REGION).add_auth(request)
    answer = urllib3.request("POST", request.url, headers=dict(request.headers), timeout=120)
    equal(answer.status, status, answer.data)


def the_cluster_names_its_problems(_):
    cluster = {}

    def problems():
        cluster.update(reply(admin, "GetCluster", {}))
        return [problem["Code"] for problem in cluster["Problems"]]

    until("a healthy cluster", lambda: not problems(), seconds=30)
    for node in cluster["Nodes"]:
        assert node["Replicas"] and 0 < node["DiskUsedBytes"] < node["DiskTotalBytes"], node
    for caller, status in (operator.account(), 403), (operator, 200):
        stop(3, caller.session(caller.client("sts").get_session_token()), status)
    until("groups at risk", lambda: problems() == ["NodeUnreachable", "AtRisk"], seconds=30)
    equal([node["State"] for node in cluster["Nodes"]], ["ready", "ready", "unreachable"])
    equal(cluster["Nodes"][2].keys(), {"Id", "Address", "State", "Version", "Certificates"})
    stop(2)
    until("a lost majority", lambda: problems()[0] == "NoLeader", seconds=30)
    equal({event["Node"] for event in reply(admin, "ListEvents", {})["Events"]}, {1})
    usage = reply(admin, "GetClusterUsage", {})
    equal([bool(node.get("Samples")) for node in usage["Nodes"]], [True, False, False])


if __name__ == "__main__":
    shared = Scene()
    for step in (
        each_call_needs_its_action,
        denials_for_aws_hold,
        other_accounts_need_the_resources_policy,
        bad_requests_are_rejected,
        events_come_from_all_nodes,
        the_cluster_names_its_problems,
    ):
        step(shared)
        print("ok  ", step.__name__, flush=True)
