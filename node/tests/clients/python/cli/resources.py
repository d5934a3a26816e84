"""`millrace apply` and `export`, checked with boto3. Arguments: the binary, and the URL of a `dev`."""

import json
import os
import subprocess
import sys
import tempfile
import tomllib
import zipfile
from pathlib import Path

from support.cluster import client

BINARY, ENDPOINT = sys.argv[1:]
FIRST, SECOND = ("111111111111", "us-east-1"), ("222222222222", "eu-west-1")
SOURCE = Path(__file__).with_suffix(".toml").read_text()
SAME = "Nothing to change.\n"
TOPIC = "arn:aws:sns:us-east-1:111111111111:orders"
temporary = tempfile.TemporaryDirectory()
directory = Path(temporary.name)
sqs, sns, s3, kinesis, dynamodb, functions, firehose = (
    client(ENDPOINT, FIRST[0], service) for service in "sqs sns s3 kinesis dynamodb lambda firehose".split()
)


def millrace(*arguments, scope=FIRST, fails_with=None):
    variables = {"AWS_ACCESS_KEY_ID": scope[0], "AWS_SECRET_ACCESS_KEY": "test", "AWS_REGION": scope[1]}
    command = [os.path.abspath(BINARY), *arguments, "--endpoint", ENDPOINT]
    done = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=120)
    assert bool(done.returncode) == bool(fails_with) and (fails_with or "") in done.stderr, done
    return done.stdout


def apply(source, *flags, **options):
    (directory / "file.toml").write_text(source)
    return millrace("apply", directory / "file.toml", *flags, **options)


def write_code(code):
    with zipfile.ZipFile(directory / "count.zip", "w") as archive:
        archive.writestr("count.py", code)
    return (directory / "count.zip").stat().st_size


def await_message(part):
    while True:
        (message,) = sqs.receive_message(QueueUrl="billing", WaitTimeSeconds=20)["Messages"]
        sqs.delete_message(QueueUrl="billing", ReceiptHandle=message["ReceiptHandle"])
        if "s3:TestEvent" not in message["Body"]:
            assert part in message["Body"], message
            return


def mistakes_and_dry_runs_change_nothing():
    for mistake, error in [
        ("[queue.x]", "queue is unknown"),
        ("[queues.x]\nVisibility = 1", "queues.x has the unknown key Visibility"),
        ("[[topics.x.Subscriptions]]\nRedrivePolicy.typo = 1", "unknown key typo"),
        ("[streams.x]\nShardCount = 'two'", "must be a number"),
        ("[queues.x.fifo]", "quote a name"),
        ("[queues.x]\nFifoQueue = true", "ends in .fifo"),
        ("[buckets.'x/y']", "invalid name"),
        ("[[topics.x.Subscriptions]]\nEndpoint = 'queues.typo'", "queues.typo is not in the file"),
        ("[[topics.x.Subscriptions]]\nEndpoint = 'queues.a'\n" * 2, "two entries"),
        ("[alarms.x]\nAlarmActions = ['scaling-groups.g:typo']\n[scaling-groups.g]", "g:typo is not in the file"),
        ("[applications.x]\nCode = 'x.sql'\nTextContent = 'x'", "only one of"),
        ("[functions.x]\nCode = 'absent.zip'", "absent.zip"),
    ]:
        apply(f"[queues.a]\n{mistake}", fails_with=error)
    write_code("")
    plan = json.loads(apply(SOURCE, "--dry-run", "--output", "json"))
    assert plan["Changes"][0] == {"Action": "create", "Resource": "queues.billing", "Detail": ""}, plan
    assert tomllib.loads(millrace("export")) == {}


def a_failed_run_is_completed_by_the_next():
    apply(SOURCE.replace("Hours = 48", "Hours = 99999"), fails_with="cannot create streams.clicks")
    assert "create queues" not in apply(SOURCE)
    assert (again := apply(SOURCE)) == SAME, again
    for state in "declined", "placed":
        sns.publish(TopicArn=TOPIC, Message=state, MessageAttributes={"state": {"DataType": "String", "StringValue": state}})
    await_message("placed")
    for key in "out/a", "in/a":
        s3.put_object(Bucket="files", Key=key)
    await_message("in/a")


def differences_are_updated():
    source, size = SOURCE, write_code("# changed")
    for old, new in [
        ("Timeout = 60", "Timeout = 30"),
        ("Count = 3", "Count = 4"),
        ('team = "a"', 'cost = "b"'),
        ('"123"', '"Orders"'),
        ('{ state = ["placed"] }', '{ order.state = ["paid"] }\nFilterPolicyScope = "MessageBody"'),
        ("ShardCount = 1", "ShardCount = 2"),
        ("Hours = 48", "Hours = 36"),
        ("KiB = 2048", "KiB = 4096"),
        ("ON_DEMAND", "PROVISIONED"),
        ('"in/"', '"new/"'),
        ("ProtectionEnabled = false", "ProtectionEnabled = true"),
        (', DEBUG = "1"', ""),
        ("BatchSize = 20", "BatchSize = 30"),
        ('"lake/"', '"sea/"'),
    ]:
        assert old in source, old
        source = source.replace(old, new)
    before = millrace("export")
    apply(source.replace('"ALL"', '"KEYS_ONLY"'), fails_with="GlobalSecondaryIndexes differs")
    apply(source.replace("LATEST", "TRIM_HORIZON"), fails_with="StartingPosition differs")
    assert apply("[queues.billing]\n[topics.orders]\n[buckets.files]") == SAME
    assert millrace("export") == before
    apply(source)
    assert (again := apply(source)) == SAME, again

    queue = sqs.get_queue_attributes(QueueUrl="billing", AttributeNames=["All"])["Attributes"]
    assert (queue["VisibilityTimeout"], json.loads(queue["RedrivePolicy"])["maxReceiveCount"]) == ("30", 4)
    sns.publish(TopicArn=TOPIC, Message='{"order": {"state": "paid"}}')
    await_message("paid")
    for key in "in/b", "new/b":
        s3.put_object(Bucket="files", Key=key)
        await_message(key)
    stream = kinesis.describe_stream_summary(StreamName="clicks")["StreamDescriptionSummary"]
    assert (stream["OpenShardCount"], stream["RetentionPeriodHours"], stream["EncryptionType"]) == (2, 36, "KMS")
    assert dynamodb.describe_table(TableName="leases")["Table"]["DeletionProtectionEnabled"]
    function = functions.get_function_configuration(FunctionName="count")
    assert (function["CodeSize"], function["Environment"]["Variables"]) == (size, {"TOPIC": TOPIC})
    (mapping,) = functions.list_event_source_mappings()["EventSourceMappings"]
    assert (mapping["BatchSize"], mapping["State"]) == (30, "Disabled")
    (lake,) = firehose.describe_delivery_stream(DeliveryStreamName="lake")["DeliveryStreamDescription"]["Destinations"]
    assert lake["ExtendedS3DestinationDescription"]["Prefix"] == "sea/"
    sections = tomllib.loads(millrace("export")).values()
    tags = [one["Tags"] for section in sections for one in section.values() if "Tags" in one]
    assert tags == [{"team": "a", "cost": "b"}] * 11, tags
    return source


def an_export_moves_to_another_account_and_region(source):
    saved = millrace("export")
    assert not any(part in saved for part in FIRST) and "Left out of functions.count: its code" in saved, saved
    assert apply(saved) == SAME
    # All accounts share the names of buckets.
    saved, source = (text.replace("buckets.files", "buckets.copy") for text in (saved, source))
    apply(f'Region = "{SECOND[1]}"\n{saved}', scope=(SECOND[0], "us-west-2"))
    assert (copy := millrace("export", scope=SECOND)) == saved, copy + saved
    assert apply(source, scope=SECOND) == SAME


def an_export_reads_all_pages_and_names_what_it_omits():
    source = "[[topics.mail.Subscriptions]]\nProtocol = 'email'\nEndpoint = 'queues.team@example.com'\n"
    for number in range(11):
        source += f"[delivery-streams.d{number}.ExtendedS3DestinationConfiguration]\n"
        source += "BucketARN = 'arn:aws:s3:::files'\nRoleARN = 'roles.app'\n"
    apply(source)
    assert apply(source).endswith("is not confirmed\n" + SAME)
    backup = {"BucketARN": "arn:aws:s3:::files", "RoleARN": "arn:aws:iam::111111111111:role/app"}
    endpoint = {"EndpointConfiguration": {"Url": ENDPOINT}, "S3Configuration": backup}
    firehose.create_delivery_stream(DeliveryStreamName="web", HttpEndpointDestinationConfiguration=endpoint)
    saved = millrace("export")
    assert "topics.mail: unconfirmed" in saved and "delivery-streams.web: everything" in saved, saved
    assert len(tomllib.loads(saved)["delivery-streams"]) == 12


with temporary:
    mistakes_and_dry_runs_change_nothing()
    a_failed_run_is_completed_by_the_next()
    an_export_moves_to_another_account_and_region(differences_are_updated())
    an_export_reads_all_pages_and_names_what_it_omits()
