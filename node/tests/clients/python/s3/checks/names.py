"""Keys that only some stores can keep, names that none can, and the names in errors."""

import json

from s3.checks import HAS_STORE, answered, http
from support.cluster import check, equal, rejected
from support.identities import allow, policy, unique
from support.wait import until


@check
def a_name_that_cannot_be_stored_is_missing(cluster):
    s3, bucket = cluster.s3, cluster.bucket("a/b")
    s3.create_multipart_upload(Bucket=bucket, Key="a/c")
    for prefix in ("/", "./", "../", "/a/", "a//", "a/../", "a\\", ".uploads/", "a.versions/"):
        at = {"Bucket": bucket, "Prefix": prefix}
        for call in (s3.list_objects, s3.list_objects_v2, s3.list_object_versions):
            reply = call(Delimiter="/", **at)
            equal((reply.keys() & {"Contents", "Versions", "CommonPrefixes"}, reply["IsTruncated"]), (set(), False), prefix)
        assert "Uploads" not in s3.list_multipart_uploads(**at), prefix
    for key in ("/a/b", "a//b", "./a/b", "a/../a/b", "a\\b"):
        rejected("404", s3.head_object, status=404, Bucket=bucket, Key=key)
        for call in (s3.get_object, s3.get_object_tagging, s3.get_object_acl):
            rejected("NoSuchKey", call, status=404, Bucket=bucket, Key=key)


@check
def empty_segments_work_if_the_store_keeps_them(cluster):
    """they never stand for another key"""
    s3, bucket, keys = cluster.s3, cluster.bucket("a/b"), ["/", "//a", "/a/b", "a//b"]
    if HAS_STORE:
        for key in keys:
            for call in (s3.put_object, s3.delete_object, s3.create_multipart_upload):
                rejected("InvalidURI", call, Bucket=bucket, Key=key)
    else:
        for key in keys:
            s3.put_object(Bucket=bucket, Key=key, Body=key.encode())
        s3.copy_object(Bucket=bucket, Key="/a/b", CopySource={"Bucket": bucket, "Key": "//a"})
        equal([cluster.read(bucket, key) for key in keys], [b"/", b"//a", b"//a", b"a//b"])
        equal(cluster.keys(bucket), [*keys, "a/b"])
        common = s3.list_objects_v2(Bucket=bucket, Prefix="/", Delimiter="/")["CommonPrefixes"]
        equal(common, [{"Prefix": "//"}, {"Prefix": "/a/"}])
        s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": key} for key in keys]})
    equal((cluster.keys(bucket), cluster.read(bucket, "a/b")), (["a/b"], b"a/b"))


@check
def firehose_writes_where_a_policy_admits_it(cluster):
    """into another account's bucket, and below a log group's name if the store keeps that"""
    bucket, guest, name = cluster.bucket(), cluster.admin.account(), unique("stream")
    iam, firehose, group = guest.client("iam"), guest.client("firehose"), "f" if HAS_STORE else "/aws/lambda/f"
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "firehose.amazonaws.com"}}
    role = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    iam.put_role_policy(RoleName=name, PolicyName="own", PolicyDocument=policy(allow("s3:PutObject")))
    as_in_the_guide = {"StringEquals": {"s3:x-amz-acl": "bucket-owner-full-control"}}
    grant = allow("s3:PutObject", f"arn:aws:s3:::{bucket}/*", Principal={"AWS": role}, Condition=as_in_the_guide)
    cluster.s3.put_bucket_policy(Bucket=bucket, Policy=policy(grant))
    query = {"MetadataExtractionQuery": "{group: .group}", "JsonParsingEngine": "JQ-1.6"}
    parameters = [{"ParameterName": key, "ParameterValue": value} for key, value in query.items()]
    destination = {
        "RoleARN": role,
        "BucketARN": f"arn:aws:s3:::{bucket}",
        "Prefix": "logs/!{partitionKeyFromQuery:group}/",
        "ErrorOutputPrefix": "errors/" if HAS_STORE else "/errors/",
        "BufferingHints": {"SizeInMBs": 64, "IntervalInSeconds": 0},
        "DynamicPartitioningConfiguration": {"Enabled": True},
        "ProcessingConfiguration": {"Enabled": True, "Processors": [{"Type": "MetadataExtraction", "Parameters": parameters}]},
    }
    firehose.create_delivery_stream(DeliveryStreamName=name, ExtendedS3DestinationConfiguration=destination)
    firehose.put_record(DeliveryStreamName=name, Record={"Data": json.dumps({"group": group})})
    until("an object", lambda: cluster.keys(bucket), seconds=30)
    equal([key.rpartition("/")[0] for key in cluster.keys(bucket)], [f"logs/{group}"])


@check
def errors_name_their_bucket_or_key(cluster):
    s3, bucket, missing = cluster.s3, cluster.bucket(), unique("missing")
    for operation, given, code, element in [
        ("get_object", {"Bucket": missing, "Key": "k"}, "NoSuchBucket", f"<BucketName>{missing}</BucketName>"),
        ("list_objects", {"Bucket": missing}, "NoSuchBucket", f"<BucketName>{missing}</BucketName>"),
        ("get_bucket_policy", {"Bucket": bucket}, "NoSuchBucketPolicy", f"<BucketName>{bucket}</BucketName>"),
        ("get_object", {"Bucket": bucket, "Key": "a&b"}, "NoSuchKey", "<Key>a&amp;b</Key>"),
    ]:
        reply = answered(http.request("GET", s3.generate_presigned_url(operation, given)), 404, code)
        assert element.encode() in reply.data, reply.data
    try:
        s3.copy_object(Bucket=bucket, Key="k", CopySource=f"{missing}/k")
    except s3.exceptions.NoSuchBucket as error:
        return equal(error.response["Error"]["BucketName"], missing)
    raise AssertionError("a missing bucket was copied from")
