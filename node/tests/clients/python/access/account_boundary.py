#!/usr/bin/env python3
"""No account and no unsigned caller reaches what belongs to the cluster or to another account.

    account_boundary.py URL URL URL

The nodes enforce access control, and write to AUDIT_LOG. ADMIN_PORTS has their admin ports'
addresses. This script plays their object store at STORE_PORT. Its bucket `tier` is in --tier-url,
and `backups` is reserved. Checks run one at a time, because some count the cluster's commands.
"""

import http.server
import json
import os
import re
import threading
import time
import urllib.parse
import uuid
from queue import Queue

from support import cluster as runner
import urllib3
from access.audit_log import content, record
from support.admin import Admin
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from botocore.exceptions import ClientError
from access.helpers import denied
from support.cluster import check, code, equal, one, rejected
from support.identities import REGION, allow, deny, policy, root, unique

ELSEWHERE = "eu-west-1"
FROM_SNS = allow("sqs:SendMessage", Principal={"Service": "sns.amazonaws.com"})
web = urllib3.PoolManager(timeout=60, retries=False)
# Their CRC-32C is the same.
SAME_CRC = "jrtralzy", "tyaxlroy"
buckets, posts = {"tier"}, Queue()


class Store(http.server.BaseHTTPRequestHandler):
    """Each of its buckets has every key. It is also a subscriber."""

    def answer(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        bucket, _, key = urllib.parse.urlsplit(self.path).path[1:].partition("/")
        if self.command == "PUT" and not key:
            buckets.add(bucket)
        status, body = (200, b"stored" if key else b"") if bucket in buckets else (404, b"")
        if not bucket:
            rows = (f"<Bucket><Name>{name}</Name><CreationDate>2026-01-01T00:00:00Z</CreationDate></Bucket>" for name in buckets)
            status, body = 200, f"<Result><Buckets>{''.join(rows)}</Buckets></Result>".encode()
        self.send_response(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(b"" if self.command == "HEAD" else body)

    do_GET = do_HEAD = do_PUT = answer

    def do_POST(self):
        posts.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response(200)
        self.send_header("Content-Length", 0)
        self.end_headers()

    def log_message(self, *_):
        pass


def post(caller, service, path, body, **headers):
    """A signed request's status and body."""
    headers = {name.replace("_", "-"): value for name, value in headers.items()}
    request = AWSRequest("POST", caller.endpoints[0] + path, headers, body)
    SigV4Auth(Credentials(caller.key, caller.secret, caller.token), service, REGION).add_auth(request)
    reply = web.request("POST", request.url, body=body, headers=dict(request.headers))
    return reply.status, reply.data.decode()


def error_of(call, *arguments, **members):
    try:
        call(*arguments, **members)
    except ClientError as error:
        return code(error)


def metric(name):
    """The sum over all nodes and labels."""
    pages = (web.request("GET", f"http://{node}/metrics").data.decode() for node in os.environ["ADMIN_PORTS"].split())
    return sum(float(value) for page in pages for value in re.findall(rf"^{name}(?:{{.*}})? (\S+)$", page, re.M))


def unsigned(cluster, **parameters):
    return web.request("GET", f"{cluster.endpoints[0]}/?{urllib.parse.urlencode(parameters)}").status


def queue(owner, name=None, **attributes):
    """The URL and the ARN of a new queue that admits every topic."""
    name = name or unique("queue")
    url = owner.client("sqs").create_queue(QueueName=name, Attributes={"Policy": policy(FROM_SNS), **attributes})["QueueUrl"]
    return url, f"arn:aws:sqs:{REGION}:{owner.account_id}:{name}"


def new_topic(owner):
    return owner.client("sns").create_topic(Name=unique("topic"))["TopicArn"]


def new_role(owner, trusted):
    iam, name = owner.client("iam"), unique("role")
    trust = policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": trusted})
    arn = iam.create_role(RoleName=name, AssumeRolePolicyDocument=trust)["Role"]["Arn"]
    iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(allow("*")))
    return arn


def asked_to_confirm(cluster):
    """The confirmation that a new topic sent to an HTTP endpoint."""
    admin = root(cluster.endpoints)
    topic, endpoint = new_topic(admin), f"http://127.0.0.1:{os.environ['STORE_PORT']}/"
    admin.client("sns").subscribe(TopicArn=topic, Protocol="http", Endpoint=endpoint)
    return next(asked for asked in iter(lambda: posts.get(timeout=60), None) if asked["TopicArn"] == topic)


@check
def no_wildcard_for_aws_grants_a_cluster_wide_action(cluster):
    admin, as_json = root(cluster.endpoints), {"Content_Type": "application/x-amz-json-1.1"}
    beat = dict(runner="r", sequence=0, storage="s", runtimes=[], missing={}, capacity=0, reports={}, leaving=False)
    calls = {
        "PollInvocations": ("lambda", "/2026-12-01/runner/poll", "{}", {}),
        "RunnerHeartbeat": ("kinesisanalytics", "/", json.dumps(beat), as_json | {"X_Amz_Target": "KinesisAnalytics_20180523.RunnerHeartbeat"}),
        "GetCluster": ("millrace", "/", "{}", {"Content_Type": "application/x-amz-json-1.0", "X_Amz_Target": "Millrace.GetCluster"}),
        "ListAccounts": ("iam", "/", "Action=ListAccounts&Version=2010-05-08", {"Content_Type": "application/x-www-form-urlencoded"}),
    }

    def allowed(caller):
        replies = {name: post(caller, *call, **headers) for name, (*call, headers) in calls.items()}
        assert all(status < 500 for status, _ in replies.values()), replies
        return {name for name, (_, body) in replies.items() if "is not authorized" not in body}

    administrator = admin.user(allow("*"))
    power_user = admin.user({"Effect": "Allow", "NotAction": "iam:*", "Resource": "*"})
    developer = admin.user(allow(["lambda:*", "kinesisanalytics:*", "iam:*"]))
    for caller in developer, power_user, administrator, admin.account().user(allow("millrace:*")):
        equal(allowed(caller), set())
    Admin(administrator.client("sqs")).call("GetOverview")
    operator = admin.user(allow("millrace:*"))
    equal(allowed(operator), set(calls))
    equal(allowed(admin.user(allow("millrace:*"), deny("*"))), set())
    reset = "Action=ResetAccountRootKeys&Version=2010-05-08&AccountId=000000000000"
    equal(post(operator, "iam", "/", reset, **calls["ListAccounts"][3])[0], 403)


@check
def buckets_of_the_store_are_served_only_once_assigned(cluster):
    admin, older, own = root(cluster.endpoints), unique("older"), unique("own")
    buckets.add(older)
    s3, tenant = admin.user(allow("s3:*")).client("s3"), admin.account()
    s3.create_bucket(Bucket=own)
    function_role = new_role(admin, {"Service": "lambda.amazonaws.com"})
    for name in "tier", "backups", older:
        rejected("NoSuchBucket", s3.get_object, status=404, Bucket=name, Key="k")
        rejected("NoSuchBucket", s3.copy_object, status=404, Bucket=own, Key="k", CopySource=f"{name}/k")
        rejected("BucketAlreadyExists", s3.create_bucket, status=409, Bucket=name)
        function = dict(FunctionName="f", Runtime="python3.13", Handler="a.b", Role=function_role)
        message = rejected("InvalidParameterValueException", admin.client("lambda").create_function, Code={"S3Bucket": name, "S3Key": "k"}, **function)
        assert "NoSuchBucket" in message, message
    listed = {bucket["Name"] for bucket in s3.list_buckets()["Buckets"]}
    equal(listed & {own, older, "tier"}, {own})

    def assign(name, account, caller=admin):
        return error_of(Admin(caller.client("sqs")).call, "AssignBucket", Bucket=name, Account=account.account_id)

    equal([assign(older, tenant, caller) for caller in (tenant, admin.user(allow("*")))], ["AccessDeniedException"] * 2)
    equal([assign(name, tenant) for name in ("tier", "absent", older, older)], ["InvalidArgument", "NoSuchBucket", None, None])
    equal(tenant.client("s3", 1).get_object(Bucket=older, Key="k")["Body"].read(), b"stored")
    denied(s3.get_object, Bucket=older, Key="k")
    equal(assign(older, admin), None)
    denied(tenant.client("s3", 2).get_object, Bucket=older, Key="k")
    # An interrupted CreateBucket leaves a record without a bucket. Only its owner can finish it.
    buckets.remove(own)
    rejected("BucketAlreadyExists", tenant.client("s3").create_bucket, status=409, Bucket=own)
    s3.create_bucket(Bucket=own)
    assert own in buckets


@check
def a_queue_confirms_another_accounts_subscription(cluster):
    admin = root(cluster.endpoints)
    owner, sns = admin.account(), admin.account().client("sns")
    sqs = owner.client("sqs")
    for suffix, ids in ("", {}), (".fifo", {"MessageGroupId": "g", "MessageDeduplicationId": "d"}):
        name = unique("across") + suffix
        topic = sns.create_topic(Name=name, Attributes={"FifoTopic": "true"} if suffix else {})["TopicArn"]
        url, arn = queue(owner, name, **{"FifoQueue": "true"} if suffix else {})
        equal(sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn, Attributes={"RawMessageDelivery": "true"})["SubscriptionArn"], "pending confirmation")
        sns.publish(TopicArn=topic, Message="unwanted", **ids)
        asked = json.loads(one(sqs, url, VisibilityTimeout=3600)["Body"])
        equal((asked["Type"], asked["TopicArn"]), ("SubscriptionConfirmation", topic))
        subscription = owner.client("sns", 1).confirm_subscription(TopicArn=topic, Token=asked["Token"])["SubscriptionArn"]
        sns.publish(TopicArn=topic, Message="wanted", **{member: "later" for member in ids})
        equal(one(sqs, url)["Body"], "wanted")
        owner.client("sns").unsubscribe(SubscriptionArn=subscription)
        equal(sns.list_subscriptions_by_topic(TopicArn=topic)["Subscriptions"], [])


@check
def dead_letters_do_not_go_to_a_strangers_queue(cluster):
    admin = root(cluster.endpoints)
    stranger, (_, victim) = admin.account(), queue(admin)
    sns, redrive = stranger.client("sns"), json.dumps({"deadLetterTargetArn": victim})
    wanted = {"TopicArn": new_topic(stranger), "Protocol": "sqs", "Endpoint": queue(stranger)[1]}
    denied(sns.subscribe, Attributes={"RedrivePolicy": redrive}, **wanted)
    arn = sns.subscribe(**wanted)["SubscriptionArn"]
    denied(sns.set_subscription_attributes, SubscriptionArn=arn, AttributeName="RedrivePolicy", AttributeValue=redrive)


@check
def a_condition_on_the_region_holds_in_every_service(cluster):
    owner, name = root(cluster.endpoints).account(), unique("far")
    located = {"CreateBucketConfiguration": {"LocationConstraint": ELSEWHERE}}
    sqs, sns, s3, dynamodb = (owner.client(service, region=ELSEWHERE) for service in ("sqs", "sns", "s3", "dynamodb"))
    sqs.create_queue(QueueName=name)
    topic = sns.create_topic(Name=name)["TopicArn"]
    s3.create_bucket(Bucket=name, **located)
    keys = {"KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}], "AttributeDefinitions": [{"AttributeName": "k", "AttributeType": "S"}]}
    table = dynamodb.create_table(TableName=name, BillingMode="PAY_PER_REQUEST", **keys)["TableDescription"]["TableArn"]

    def outcomes(*regions):
        user = owner.user(allow("*", Condition={"StringEquals": {"aws:RequestedRegion": regions}}))
        s3, dynamodb, calls = user.client("s3"), user.client("dynamodb"), Admin(user.client("sqs"))
        return [
            error_of(dynamodb.scan, TableName=table),
            error_of(dynamodb.batch_get_item, RequestItems={table: {"Keys": [{"k": {"S": "a"}}]}}),
            error_of(calls.call, "PeekMessages", Arn=topic.replace(":sns:", ":sqs:")),
            error_of(calls.call, "InspectTopic", Arn=topic),
            error_of(s3.get_object, Bucket=name, Key="k"),
            error_of(s3.create_bucket, Bucket=unique("new"), **located),
        ]

    equal(outcomes(REGION, ELSEWHERE), [None] * 6)
    equal(outcomes(REGION), ["AccessDeniedException"] * 4 + ["AccessDenied"] * 2)


def only_denials(attempt, count=150):
    """Demands that attempts count as denials, and cause fewer commands than there are attempts."""
    names = "millrace_access_denied_total", "millrace_raft_commands_total"
    before = [metric(name) for name in names]
    statuses = {attempt() for _ in range(count)}
    denials, commands = (metric(name) - old for name, old in zip(names, before))
    assert denials == count and commands < count, f"{denials} denials, {commands} commands, statuses {statuses}"


@check
def a_made_up_confirmation_token_is_only_a_denial(cluster):
    topic = new_topic(root(cluster.endpoints))
    only_denials(lambda: unsigned(cluster, Action="ConfirmSubscription", TopicArn=topic, Token="ab" * 72))
    asked = asked_to_confirm(cluster)
    forged = asked["Token"][:16] + "ab" * 64
    only_denials(lambda: unsigned(cluster, Action="ConfirmSubscription", TopicArn=asked["TopicArn"], Token=forged))


@check
def a_made_up_unsubscribe_link_is_only_a_denial(cluster):
    topic = new_topic(root(cluster.endpoints))
    only_denials(lambda: unsigned(cluster, Action="Unsubscribe", SubscriptionArn=f"{topic}:{uuid.uuid4()}"))
    asked = asked_to_confirm(cluster)
    only_denials(lambda: unsigned(cluster, Action="Unsubscribe", SubscriptionArn=f"{asked['TopicArn']}:{uuid.uuid4()}"))


@check
def other_made_up_tokens_are_only_denials(cluster):
    role = {"RoleArn": "arn:aws:iam::000000000000:role/r", "RoleSessionName": "session"}
    only_denials(lambda: unsigned(cluster, Action="AssumeRoleWithWebIdentity", Version="2011-06-15", WebIdentityToken="a.b.c", **role))
    for path in "/hls/v1/getHLSMasterPlaylist.m3u8?SessionToken=abcd", f"/_function-code/000000000000/{REGION}/id/1/ab":
        only_denials(lambda: web.request("GET", cluster.endpoints[0] + path).status)


@check
def unsigned_calls_get_a_bounded_share_of_the_audit_trail(cluster):
    """a real unsubscribe link succeeds each time"""
    confirmed = web.request("GET", asked_to_confirm(cluster)["SubscribeURL"]).data.decode()
    [arn] = re.findall("<SubscriptionArn>(.*)</SubscriptionArn>", confirmed)
    began = time.monotonic()
    equal({unsigned(cluster, Action="Unsubscribe", SubscriptionArn=arn) for _ in range(800)}, {200})
    # A slow machine only raises this bound.
    bound = 502 + 10 * (time.monotonic() - began)
    record("CreateUser", root(cluster.endpoints).user().name)
    lines = content().splitlines()
    recorded = sum('"Unsubscribe"' in line and arn.rpartition(":")[0] in line and "errorCode" not in line for line in lines)
    assert 0 < recorded <= bound, f"{recorded} records, not at most {bound:.0f}"


@check
def an_idempotency_key_belongs_to_one_principal_and_one_body(cluster):
    owner = root(cluster.endpoints).account()
    role, sts = new_role(owner, {"AWS": owner.account_id}), owner.client("sts")
    sessions = [owner.session(sts.assume_role(RoleArn=role, RoleSessionName=name)) for name in ("first", "refreshed")]
    ann, bob = owner.user(allow("sqs:*")), owner.user(allow("sqs:*"))
    url, _ = queue(owner)

    def distinct(*sends):
        """The number of messages that sends with one invocation id make."""
        headers = dict(Content_Type="application/x-amz-json-1.0", X_Amz_Target="AmazonSQS.SendMessage", amz_sdk_invocation_id=str(uuid.uuid4()))
        replies = (post(caller, "sqs", "/", json.dumps({"QueueUrl": url, "MessageBody": body}), **headers) for caller, body in sends)
        return len({json.loads(body)["MessageId"] for _, body in replies})

    retries = [distinct((ann, "a"), (ann, "a")), distinct(*((session, "a") for session in sessions))]
    others = [distinct((ann, "a"), (bob, "a")), distinct(*((ann, body) for body in SAME_CRC))]
    equal((retries, others), ([1, 1], [2, 2]))


if __name__ == "__main__":
    store = http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["STORE_PORT"])), Store)
    threading.Thread(target=store.serve_forever, daemon=True).start()
    runner.AT_ONCE = 1
    runner.main()
