"""The life of a delivery stream, its roles and keys, and `millrace firehose`."""

import json
import os
import subprocess

from firehose.control_checks import INVALID, NAME, check, fails, processing, processor
from support.cluster import equal
from support.identities import REGION, allow
from support.wait import until

DENIED = "AccessDeniedException"


@check
def create_list_and_delete(account):
    """A stream is active at once on every node, with AWS's defaults."""
    firehose = account.firehose
    made = firehose.create_delivery_stream(**NAME, S3DestinationConfiguration=account.bucket)
    equal(made["DeliveryStreamARN"], account.arn("firehose", "deliverystream/orders"))
    equal(account.describe()["DeliveryStreamStatus"], "ACTIVE")
    for kind in ("S3", "ExtendedS3"):
        equal(account.destination(kind)["BufferingHints"], {"SizeInMBs": 5, "IntervalInSeconds": 300})
    equal(account.describe(ExclusiveStartDestinationId="destinationId-000000000001")["Destinations"], [])
    fails("ResourceInUseException", "already exists", account.create)
    account.root.client("kinesis").create_stream(StreamName="clicks", ShardCount=1)
    account.create(DeliveryStreamName="a", **account.source())
    source = account.describe(DeliveryStreamName="a")["Source"]["KinesisStreamSourceDescription"]
    equal(source["KinesisStreamARN"], account.arn("kinesis", "stream/clicks"))
    fails(INVALID, "not permitted", firehose.start_delivery_stream_encryption, DeliveryStreamName="a")
    account.create(DeliveryStreamName="b")
    fails("LimitExceededException", "3", account.create, DeliveryStreamName="c")
    for asked, expected in [
        ({"Limit": 2}, (["a", "b"], True)),
        ({"ExclusiveStartDeliveryStreamName": "b"}, (["orders"], False)),
        ({"DeliveryStreamType": "KinesisStreamAsSource", "Limit": 1}, (["a"], False)),
    ]:
        page = account.reader.list_delivery_streams(**asked)
        equal((page["DeliveryStreamNames"], page["HasMoreDeliveryStreams"]), expected)
    firehose.delete_delivery_stream(**NAME)
    for call in (account.describe, firehose.delete_delivery_stream, firehose.stop_delivery_stream_encryption):
        fails("ResourceNotFoundException", "orders", call, **NAME)


@check
def updates(account):
    """They merge members, replace processors and other types, and never show an access key."""
    delimiter = processing(processor("AppendDelimiterToRecord"))
    account.create({"Prefix": "a/", "S3BackupMode": "Enabled", "S3BackupConfiguration": account.bucket, **delimiter})
    expected = account.destination() | {"CompressionFormat": "GZIP"}
    expected["S3BackupDescription"]["Prefix"] = "b/"
    equal(account.update({"CompressionFormat": "GZIP", "S3BackupUpdate": {"Prefix": "b/"}}), expected)
    equal(account.update({"ProcessingConfiguration": {}})["ProcessingConfiguration"], {"Enabled": False, "Processors": []})
    fails("ConcurrentModificationException", "is 3", account.update, options={}, CurrentDeliveryStreamVersionId="2")
    fails(INVALID, "not found", account.update, options={}, DestinationId="other")
    fails(INVALID, "cannot be disabled", account.update, options={"S3BackupMode": "Disabled"})
    http = {"S3BackupMode": "AllData", "EndpointConfiguration": {"Url": "https://a.invalid", "AccessKey": "secret"}}
    fails(INVALID, "BucketARN", account.update, options=http, kind="HttpEndpoint")
    updated = account.update(http | {"S3Update": account.bucket}, "HttpEndpoint")
    equal((updated["EndpointConfiguration"], updated["RetryOptions"]["DurationInSeconds"]), ({"Url": "https://a.invalid"}, 300))
    moved = {"Url": "https://b.invalid"}
    fails(INVALID, "AccessKey", account.update, options={"EndpointConfiguration": moved}, kind="HttpEndpoint")
    account.update({"EndpointConfiguration": moved | {"AccessKey": ""}}, "HttpEndpoint")


@check
def retries(account):
    """A retry on any node succeeds, and has no further effect."""
    nodes = account.retrying("firehose")
    for node in nodes:
        account.create(by=node)
        account.update({"Prefix": "a/"}, by=node, CurrentDeliveryStreamVersionId="1")
    equal(account.describe()["VersionId"], "2")
    nodes[0].delete_delivery_stream(**NAME)
    account.create()
    nodes[1].delete_delivery_stream(**NAME)
    equal(account.describe()["VersionId"], "1")


@check
def tags(account):
    """They are paged and bounded, and count in policies."""
    firehose = account.firehose
    account.create(Tags=[{"Key": f"{n:02}"} for n in range(50)])
    team = [{"Key": "team", "Value": "a"}]
    fails("LimitExceededException", "50", firehose.tag_delivery_stream, **NAME, Tags=team)
    fails("ValidationException", "key", firehose.tag_delivery_stream, **NAME, Tags=[{"Key": "aws:a"}])
    user = account.root.user(allow("firehose:*", Condition={"StringEquals": {"aws:ResourceTag/team": "a"}}))
    listing = user.client("firehose").list_tags_for_delivery_stream
    fails(DENIED, "ListTags", listing, **NAME)
    firehose.untag_delivery_stream(**NAME, TagKeys=["01"])
    firehose.tag_delivery_stream(**NAME, Tags=team)
    for after, expected in [("00", ([{"Key": "02", "Value": ""}], True)), ("49", (team, False))]:
        page = listing(**NAME, ExclusiveStartTagKey=after, Limit=1)
        equal((page["Tags"], page["HasMoreTags"]), expected)


@check
def encryption(account):
    """A customer's key must be enabled, and the caller must be allowed to use it."""
    firehose, kms = account.firehose, account.root.client("kms")
    member = "DeliveryStreamEncryptionConfiguration"
    own = {"KeyType": "CUSTOMER_MANAGED_CMK", "KeyARN": kms.create_key()["KeyMetadata"]["Arn"]}
    given = NAME | {f"{member}Input": own}

    def expect(status, **key):
        equal(account.describe()[member], {"Status": status, **key})
        equal(account.reader.put_record(**NAME, Record={"Data": b"a"})["Encrypted"], bool(key))

    account.create(**given)
    expect("ENABLED", **own)
    firehose.stop_delivery_stream_encryption(**NAME)
    expect("DISABLED")
    user = account.root.user(allow("firehose:*")).client("firehose")
    fails("InvalidKMSResourceException", "kms:GenerateDataKey", user.start_delivery_stream_encryption, **given)
    user.start_delivery_stream_encryption(**NAME)
    expect("ENABLED", KeyType="AWS_OWNED_CMK")
    kms.disable_key(KeyId=own["KeyARN"])
    fails("InvalidKMSResourceException", "disabled", firehose.start_delivery_stream_encryption, **given)


@check
def roles(account):
    """The caller must be allowed to pass each one. It must trust Firehose, and may read its source or table."""
    weak, of_sns = account.new_role("weak", allow("sqs:*")), account.new_role("sns", allow("*"), service="sns")
    user = account.root.user(allow("firehose:*"), allow("iam:PassRole", account.role)).client("firehose")
    for options in [
        {"RoleARN": weak},
        {"S3BackupMode": "Enabled", "S3BackupConfiguration": account.bucket | {"RoleARN": weak}},
        account.conversion(RoleARN=weak),
        processing(processor("Lambda", LambdaArn=account.arn("lambda", "function:known"), RoleArn=weak)),
    ]:
        fails(DENIED, "iam:PassRole", account.create, options=options, by=user)
    fails(DENIED, "iam:PassRole", account.create, by=user, **account.source(weak))
    log = {"Enabled": True, "LogGroupName": "a", "LogStreamName": "a"}
    http = {"EndpointConfiguration": {"Url": "https://a.invalid"}, "S3Configuration": account.bucket}
    http |= {"RoleARN": weak, "CloudWatchLoggingOptions": log}
    fails(DENIED, "iam:PassRole", user.create_delivery_stream, **NAME, HttpEndpointDestinationConfiguration=http)
    fails(DENIED, "another account", account.create, options={"RoleARN": "arn:aws:iam::111111111111:role/a"})
    for role in (of_sns, f"{weak}2"):
        fails(INVALID, "unable to assume", account.create, options={"RoleARN": role})
    fails(INVALID, "kinesis:DescribeStream", account.create, **account.source(weak))
    fails(INVALID, "glue:GetTableVersions", account.create, options=account.conversion(RoleARN=weak))
    account.create(by=user)


@check
def command(account):
    """`millrace firehose` shows the backlog, the next flush and the last error."""
    root = account.root
    variables = {"AWS_ACCESS_KEY_ID": root.key, "AWS_SECRET_ACCESS_KEY": root.secret}
    variables.update(AWS_ENDPOINT_URL=root.endpoints[1], AWS_REGION=REGION)

    def run(*arguments):
        return subprocess.check_output([os.environ["MILLRACE_BINARY"], "firehose", *arguments], env=variables, text=True)

    def show():
        return dict(map(str.strip, line.split(":", 1)) for line in run("show", "orders").splitlines())

    account.create({"Prefix": "a/"}, DirectPutSourceConfiguration={"ThroughputHintInMBs": 26})
    equal(run("list"), "orders\n")
    shown = show()
    equal([shown[row] for row in ("Destination", "Buffers", "Next flush")], ["s3://missing/a/", "2", "none"])
    assert run("put", "orders", "hello").strip()
    account.firehose.put_record_batch(**NAME, Records=[{"Data": b"a"}] * 2)
    shown = show()
    assert shown["Backlog"].startswith("3 records") and shown["Next flush"].endswith("UTC"), shown
    equal(shown["Last error"], "none")
    # The new interval applies to records that are already buffered.
    account.update({"BufferingHints": {"SizeInMBs": 1, "IntervalInSeconds": 0}})
    until("the error of the missing bucket", lambda: show()["Last error"] != "none", seconds=30)
    equal(json.loads(run("show", "orders", "--output", "json"))["Status"]["BacklogRecords"], 3)
    search = {"ClusterEndpoint": "http://writer:secret@127.0.0.1:1", "IndexName": "a", "RoleARN": account.role}
    account.update(search | {"S3Update": account.bucket}, "Amazonopensearchservice")
    equal(show()["Destination"], "index a at http://writer:****@127.0.0.1:1")
