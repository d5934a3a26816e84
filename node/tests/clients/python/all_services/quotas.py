"""Quotas of accounts and bounds on records, against nodes with tiny quotas (`python.rs`)."""

import concurrent.futures
import json
import time

from botocore.exceptions import ClientError
from support.cluster import check, client, code, equal, main, rejected
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

QUOTA = 2
ONCE = {"total_max_attempts": 1}
KEY = rsa.generate_private_key(65537, 2048).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())


def application(padding=0):
    """The arguments for a platform application, whose credential has so many spaces at its end."""
    account = {
        "type": "service_account",
        "project_id": "project",
        "private_key": KEY.decode(),
        "client_email": "push@example.com",
        "token_uri": "http://127.0.0.1:1/token",
    }
    return {"Platform": "GCM", "Attributes": {"PlatformCredential": json.dumps(account) + " " * padding}}


def clients(cluster, service, account):
    """A client of each node, for an account that no other check uses."""
    return [client(url, f"{account:012}", service, retries=ONCE) for url in cluster.endpoints]


def race(nodes, create, error):
    """Makes nine calls at once on all nodes. Exactly the quota succeeds. Returns their replies."""

    def attempt(number):
        try:
            return create(nodes[number % len(nodes)], f"name{number}")
        except ClientError as rejection:
            equal(code(rejection), error, "code")
            return None

    with concurrent.futures.ThreadPoolExecutor(9) as pool:
        created = [reply for reply in pool.map(attempt, range(9)) if reply]
    equal(len(created), QUOTA, "resources")
    return created


@check
def queues(cluster):
    """A queue that exists is still found, a deletion makes room, and other accounts go on."""
    sqs = clients(cluster, "sqs", 1)
    created = race(sqs, lambda node, name: node.create_queue(QueueName=name), "OverLimit")
    url = created[0]["QueueUrl"]
    sqs[0].create_queue(QueueName=url.rsplit("/", 1)[1])
    clients(cluster, "sqs", 2)[0].create_queue(QueueName="other")
    sqs[0].delete_queue(QueueUrl=url)
    sqs[1].create_queue(QueueName="next")


@check
def topics_and_subscriptions(cluster):
    """Standard and FIFO topics have separate quotas. Subscriptions count for each topic."""
    sns = clients(cluster, "sns", 3)
    for suffix, attributes in [("", {}), (".fifo", {"FifoTopic": "true"})]:

        def create(node, name):
            return node.create_topic(Name=name + suffix, Attributes=attributes)

        def subscribe(node, name):
            queue = f"arn:aws:sqs:us-east-1:{3:012}:{name}{suffix}"
            return node.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=queue)

        topic = race(sns, create, "TopicLimitExceeded")[0]["TopicArn"]
        first, _ = race(sns, subscribe, "SubscriptionLimitExceeded")
        sns[0].unsubscribe(SubscriptionArn=first["SubscriptionArn"])
        subscribe(sns[1], "next")


@check
def platform_applications(cluster):
    """They have a quota of their own."""
    sns = clients(cluster, "sns", 4)
    push = application()
    race(sns, lambda node, name: node.create_platform_application(Name=name, **push), "InvalidParameter")


@check
def tables(cluster):
    """They have a quota of their own."""
    table = {
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
        "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
        "BillingMode": "PAY_PER_REQUEST",
    }
    dynamodb = clients(cluster, "dynamodb", 5)
    race(dynamodb, lambda node, name: node.create_table(TableName=name, **table), "LimitExceededException")


@check
def streams_and_shards(cluster):
    """Creating, scaling and changing the mode all count, and DescribeLimits shows the numbers."""
    nodes = clients(cluster, "kinesis", 6)
    kinesis, exceeded = nodes[0], "LimitExceededException"

    def limits():
        shown = nodes[1].describe_limits()
        equal((shown["ShardLimit"], shown["OnDemandStreamCountLimit"]), (6, 1), "limits")
        return shown["OpenShardCount"], shown["OnDemandStreamCount"]

    def summary(name):
        return kinesis.describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]

    def until_active(name):
        for _ in range(1200):
            if summary(name)["StreamStatus"] == "ACTIVE":
                return
            time.sleep(0.05)
        raise AssertionError(f"{name} is not active")

    kinesis.create_stream(StreamName="fixed", ShardCount=4)
    message = rejected(exceeded, kinesis.create_stream, StreamName="wide", ShardCount=3)
    assert "count for the account: 4. Limit: 6. " in message and message.endswith(": 3."), message
    kinesis.create_stream(StreamName="elastic")
    equal(limits(), (4, 1), "usage")
    message = rejected(exceeded, kinesis.create_stream, StreamName="third", ShardCount=1)
    assert "2 streams" in message, message
    for name, mode, said in [("fixed", "ON_DEMAND", "on-demand"), ("elastic", "PROVISIONED", "shard")]:
        until_active(name)
        change = {"StreamARN": summary(name)["StreamARN"], "StreamModeDetails": {"StreamMode": mode}}
        assert said in rejected(exceeded, kinesis.update_stream_mode, **change)
    scale = {"StreamName": "fixed", "ScalingType": "UNIFORM_SCALING"}
    rejected(exceeded, kinesis.update_shard_count, TargetShardCount=8, **scale)
    kinesis.update_shard_count(TargetShardCount=6, **scale)
    until_active("fixed")
    equal(limits(), (6, 1), "usage")


@check
def keys_and_aliases(cluster):
    """AWS managed keys neither count nor need room."""
    kms, error = clients(cluster, "kms", 20), "LimitExceededException"
    kms[0].describe_key(KeyId="alias/aws/sqs")
    key = race(kms, lambda node, _: node.create_key(), error)[0]["KeyMetadata"]["KeyId"]
    race(kms, lambda node, name: node.create_alias(AliasName=f"alias/{name}", TargetKeyId=key), error)
    managed = kms[0].describe_key(KeyId="alias/aws/sns")["KeyMetadata"]["KeyId"]
    rejected("UnsupportedOperationException", kms[0].disable_key, KeyId=managed)


@check
def permissions_do_not_grow_a_policy_without_end(cluster):
    """A label has a bound, and so has the policy."""
    sns = clients(cluster, "sns", 7)[0]
    topic = sns.create_topic(Name="open")["TopicArn"]
    accounts = [f"{number:012}" for number in range(500)]
    grant = {"TopicArn": topic, "ActionName": ["Publish"], "AWSAccountId": accounts}
    assert "Label" in rejected("InvalidParameter", sns.add_permission, Label="x" * 101, **grant)
    sns.add_permission(Label="x" * 100, **grant)
    rejected("InvalidParameter", sns.add_permission, Label="second", **grant)
    policy = json.loads(sns.get_topic_attributes(TopicArn=topic)["Attributes"]["Policy"])
    equal(len(policy["Statement"]), 2, "statements")


@check
def a_record_has_a_bound(cluster):
    """An attribute without a bound of its own meets that of the catalog."""
    sns = clients(cluster, "sns", 8)[0]
    large = application(padding=1 << 20)
    message = rejected("InvalidParameter", sns.create_platform_application, Name="large", **large)
    assert "1048576 bytes" in message, message


if __name__ == "__main__":
    main()
