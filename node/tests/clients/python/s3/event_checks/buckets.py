"""Events of buckets. A queue gets them in order, so a later event shows that an earlier write raised none."""

import json
import re
from concurrent.futures import ThreadPoolExecutor

import urllib3
from botocore.exceptions import ClientError

from s3.event_clients import S3, record_in, rule
from support.cluster import check, equal, one, rejected
from support.identities import allow, policy

ALL = "ObjectCreated:* ObjectRemoved:* ObjectTagging:*"
TRACE = "Root=1-5759e988-bd862e3fe1be46a994272793;Sampled=1"


def refusal(cluster, bucket, arn):
    """Why a destination fails its validation."""
    try:
        cluster.configure(bucket, rule(arn), skip=False)
    except ClientError as error:
        found = error.response["Error"]
        equal((found["Code"], found["ArgumentName1"]), ("InvalidArgument", arn))
        return found["ArgumentValue1"]
    raise AssertionError(f"{arn} was accepted")


@check
def an_upload_raises_the_record_of_aws(cluster):
    """The test event comes first."""
    bucket = cluster.bucket()
    url, arn = cluster.target(bucket)
    cluster.configure(bucket, rule(arn, name="new"), rule(arn, "ObjectRemoved:*"), skip=False)
    [test] = cluster.bodies(url, 1)
    equal(sorted(test), ["Bucket", "Event", "HostId", "RequestId", "Service", "Time"])
    equal((test["Event"], test["Bucket"]), ("s3:TestEvent", bucket))
    s3 = cluster.root.client("s3")
    s3.meta.events.register("before-sign", lambda request, **_: request.headers.add_header("X-Amzn-Trace-Id", TRACE))
    put = s3.put_object(Bucket=bucket, Key="a b/c=d@é", Body=b"hello")
    message = one(cluster.sqs, url)
    equal(message["Attributes"]["AWSTraceHeader"], TRACE)
    record = record_in(json.loads(message["Body"]))
    assert re.fullmatch(r"[\d-]{10}T[\d:]{8}\.\d{3}Z", record.pop("eventTime"))
    assert re.fullmatch("[0-9A-F]{18}", record["s3"]["object"].pop("sequencer"))
    assert record.pop("requestParameters")["sourceIPAddress"].startswith("127.")
    equal(record.pop("responseElements")["x-amz-request-id"], put["ResponseMetadata"]["RequestId"])
    expected = {
        "eventVersion": "2.1",
        "eventSource": "aws:s3",
        "awsRegion": "us-east-1",
        "eventName": "ObjectCreated:Put",
        "userIdentity": {"principalId": "AWS:000000000000"},
        "s3": {
            "s3SchemaVersion": "1.0",
            "configurationId": "new",
            "bucket": {"name": bucket, "ownerIdentity": {"principalId": "0" * 12}, "arn": f"arn:aws:s3:::{bucket}"},
            "object": {"key": "a+b/c%3Dd%40%C3%A9", "size": 5, "eTag": put["ETag"].strip('"')},
        },
    }
    equal(record, expected)


@check
def each_kind_of_write_has_its_event(cluster):
    """Parts, reads and rejected writes have none."""
    s3, bucket = cluster.s3, cluster.bucket()
    url, arn = cluster.target(bucket)
    cluster.configure(bucket, rule(arn, ALL))
    form = s3.generate_presigned_post(bucket, "posted")
    posted = urllib3.PoolManager().request("POST", form["url"], fields=form["fields"] | {"file": ("f", b"abc")})
    equal(posted.status, 204)
    etag = s3.head_object(Bucket=bucket, Key="posted")["ETag"].strip('"')
    rejected("PreconditionFailed", s3.put_object, status=412, Bucket=bucket, Key="posted", Body=b"x", IfNoneMatch="*")
    copied = s3.copy_object(Bucket=bucket, Key="copied", CopySource=f"{bucket}/posted")["CopyObjectResult"]
    upload = {"Bucket": bucket, "Key": "parts"}
    upload["UploadId"] = s3.create_multipart_upload(**upload)["UploadId"]
    parts = [{"PartNumber": 1, "ETag": s3.upload_part(**upload, PartNumber=1, Body=b"1234567")["ETag"]}]
    whole = s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    s3.put_object_tagging(Bucket=bucket, Key="posted", Tagging={"TagSet": [{"Key": "a", "Value": "b"}]})
    s3.delete_object_tagging(Bucket=bucket, Key="posted")
    s3.delete_object(Bucket=bucket, Key="posted")
    s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "absent"}, {"Key": "copied"}], "Quiet": True})
    # This user may delete only one of the two.
    user = cluster.root.user(allow("s3:DeleteObject", f"arn:aws:s3:::{bucket}/parts")).client("s3")
    user.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "denied"}, {"Key": "parts"}]})
    records = cluster.records(url, 9)
    sequencers = [record["s3"]["object"].pop("sequencer") for record in records if record["eventVersion"] == "2.1"]
    equal(sequencers, sorted(set(sequencers)))
    expected = [
        ("ObjectCreated:Post", {"key": "posted", "size": 3, "eTag": etag}),
        ("ObjectCreated:Copy", {"key": "copied", "size": 3, "eTag": copied["ETag"].strip('"')}),
        ("ObjectCreated:CompleteMultipartUpload", {"key": "parts", "size": 7, "eTag": whole["ETag"].strip('"')}),
        *[(f"ObjectTagging:{verb}", {"key": "posted", "eTag": etag}) for verb in ["Put", "Delete"]],
        *[("ObjectRemoved:Delete", {"key": key}) for key in ["posted", "absent", "copied", "parts"]],
    ]
    equal([(record["eventName"], record["s3"]["object"]) for record in records], expected)


@check
def events_name_their_versions(cluster):
    """A delete without a version id leaves a marker, and each deleted version has its event."""
    s3, bucket = cluster.s3, cluster.bucket()
    (url, arn), at = cluster.target(bucket), {"Bucket": bucket, "Key": "k"}
    s3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
    cluster.configure(bucket, rule(arn, ALL))
    first, second = (s3.put_object(Body=b"same", **at)["VersionId"] for _ in range(2))
    s3.put_object_tagging(VersionId=first, Tagging={"TagSet": [{"Key": "a", "Value": "b"}]}, **at)
    marker = s3.delete_object(**at)["VersionId"]
    s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "k", "VersionId": one} for one in (first, second)]})
    expected = [
        *(("ObjectCreated:Put", version) for version in (first, second)),
        ("ObjectTagging:Put", first),
        ("ObjectRemoved:DeleteMarkerCreated", marker),
        *(("ObjectRemoved:Delete", version) for version in (first, second)),
    ]
    equal([(record["eventName"], record["s3"]["object"]["versionId"]) for record in cluster.records(url, 6)], expected)


@check
def rules_filter_and_apply_at_once_on_every_node(cluster):
    """An overlapping configuration changes nothing, and an empty one clears."""
    s3, bucket = cluster.s3, cluster.bucket()
    url, arn = cluster.target(bucket)
    for turn in range(5):
        cluster.configure(bucket, rule(arn, prefix=f"day%3D{turn}/", suffix=".jpg"))
        for key in [f"day={turn - 1}/a.jpg", f"day={turn}/a.png", f"day={turn}/a.jpg"]:
            s3.put_object(Bucket=bucket, Key=key)
    overlapping = rule(arn, prefix="a"), rule(arn, "ObjectCreated:Put", suffix="b")
    assert "ambiguously" in rejected("InvalidArgument", lambda: cluster.configure(bucket, *overlapping))
    [shown] = s3.get_bucket_notification_configuration(Bucket=bucket)["QueueConfigurations"]
    assert shown.pop("Id")
    equal(shown, rule(arn, Prefix="day%3D4/", Suffix=".jpg"))
    cluster.configure(bucket)
    equal(list(s3.get_bucket_notification_configuration(Bucket=bucket)), ["ResponseMetadata"])
    s3.put_object(Bucket=bucket, Key="day=4/cleared.jpg")
    cluster.configure(bucket, rule(arn))
    s3.put_object(Bucket=bucket, Key="last")
    equal(cluster.keys(url, 6), [f"day%3D{turn}/a.jpg" for turn in range(5)] + ["last"])


@check
def a_destination_must_admit_the_bucket(cluster):
    """Skipping the validation does not get an event past a policy, and fails no write."""
    friend, stranger = cluster.bucket(), cluster.bucket()
    (url, queue), (behind_url, behind) = cluster.target(friend), cluster.target()
    for arn, url, kind in [(queue, url, "queue"), (cluster.topic(friend, behind), behind_url, "topic")]:
        equal(refusal(cluster, friend, arn + "x"), f"The destination {kind} does not exist")
        assert "does not admit" in refusal(cluster, stranger, arn)
        for bucket, destination in [(friend, arn + "x"), (stranger, arn), (friend, arn)]:
            cluster.configure(bucket, rule(destination))
            cluster.s3.put_object(Bucket=bucket, Key=bucket)
        equal(cluster.keys(url, 1), [friend])


@check
def events_wait_for_a_disabled_key_and_outlive_their_bucket(cluster):
    """Other destinations do not wait. The key's policy must admit S3."""
    s3, bucket = cluster.s3, cluster.bucket()
    key = cluster.kms.create_key()["KeyMetadata"]["Arn"]
    url, queue = cluster.target(bucket, KmsMasterKeyId=key)
    (behind_url, behind), (plain_url, plain) = cluster.target(), cluster.target(bucket)
    topic = cluster.topic(bucket, behind, KmsMasterKeyId=key)
    assert all("does not admit" in refusal(cluster, bucket, arn) for arn in [queue, topic])
    rights = allow("kms:*", Principal={"AWS": cluster.root.arn}), allow("kms:*", Principal=S3)
    cluster.kms.put_key_policy(KeyId=key, Policy=policy(*rights))
    cluster.kms.disable_key(KeyId=key)
    assert "disabled" in refusal(cluster, bucket, queue)
    cluster.configure(bucket, rule(queue, prefix="q"), rule(topic, prefix="t"), rule(plain, prefix="p"))
    for name in "qtp":
        s3.put_object(Bucket=bucket, Key=name)
        s3.delete_object(Bucket=bucket, Key=name)
    s3.delete_bucket(Bucket=bucket)
    equal(cluster.keys(plain_url, 1), ["p"])
    counts = cluster.sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["ApproximateNumberOfMessages"])
    equal(counts["Attributes"], {"ApproximateNumberOfMessages": "0"})
    cluster.kms.enable_key(KeyId=key)
    equal(cluster.keys(url, 1), ["q"])
    [envelope] = cluster.bodies(behind_url, 1)
    equal((envelope["Subject"], record_in(envelope)["s3"]["object"]["key"]), ("Amazon S3 Notification", "t"))


@check
def an_event_that_is_rejected_blocks_no_other(cluster):
    """The queue and the topic limit the size."""
    bucket = cluster.bucket()
    (url, queue), (behind_url, behind) = cluster.target(bucket, MaximumMessageSize="1024"), cluster.target()
    topic = cluster.topic(bucket, behind)
    cluster.sns.set_topic_attributes(TopicArn=topic, AttributeName="MaximumMessageSize", AttributeValue="1024")
    cluster.configure(bucket, rule(queue, prefix="q"), rule(topic, prefix="t"))
    for key in ["q" + "=" * 200, "t" + "=" * 200, "q", "t"]:
        cluster.s3.put_object(Bucket=bucket, Key=key)
    equal(cluster.keys(url, 1) + cluster.keys(behind_url, 1), ["q", "t"])


@check
def the_last_of_overlapping_writes_has_the_highest_sequencer(cluster):
    """A long DeleteObjects removes a key early, and ends after a put of that key."""
    s3, bucket = cluster.s3, cluster.bucket()
    url, arn = cluster.target(bucket)
    s3.put_object(Bucket=bucket, Key="race")
    cluster.configure(bucket, rule(arn, ALL, prefix="race"))
    keys = [{"Key": str(key)} for key in ["race", *range(500)]]
    with ThreadPoolExecutor() as pool:
        deleting = pool.submit(cluster.control.delete_objects, Bucket=bucket, Delete={"Objects": keys})
        while not deleting.done() and s3.list_objects_v2(Bucket=bucket)["KeyCount"]:
            pass
        s3.put_object(Bucket=bucket, Key="race")
        deleting.result()
    records = sorted(cluster.records(url, 2), key=lambda record: record["s3"]["object"]["sequencer"])
    equal([record["eventName"] for record in records], ["ObjectRemoved:Delete", "ObjectCreated:Put"])
