"""What passes through to the store: versions, encryption, lifecycles and storage classes."""

import os
from concurrent.futures import ThreadPoolExecutor

from lambda_.functions import archive
from s3.checks import AES256, EXPIRY, HAS_STORE
from support.cluster import check, equal, rejected, tags
from support.identities import Caller, allow, deny, policy, unique

ENABLED = {"VersioningConfiguration": {"Status": "Enabled"}}


def with_store(function):
    return check(function) if HAS_STORE else function


def store():
    return Caller([os.environ["STORE_URL"]], os.environ["STORE_KEY_ID"], os.environ["STORE_SECRET"]).client("s3")


def versioned(cluster, *bodies):
    """An object in a new bucket with versioning, and the ids of its versions."""
    at = {"Bucket": cluster.bucket(), "Key": "k"}
    cluster.s3.put_bucket_versioning(Bucket=at["Bucket"], **ENABLED)
    return at, [cluster.s3.put_object(Body=body, **at)["VersionId"] for body in bodies]


@check
def a_new_bucket_shows_that_it_has_no_settings(cluster):
    s3, whole = cluster.s3, {"Bucket": cluster.bucket("k")}
    assert "Status" not in s3.get_bucket_versioning(**whole)
    rejected("ServerSideEncryptionConfigurationNotFoundError", s3.get_bucket_encryption, status=404, **whole)
    rejected("NoSuchLifecycleConfiguration", s3.get_bucket_lifecycle_configuration, status=404, **whole)
    s3.delete_bucket_encryption(**whole)
    s3.delete_bucket_lifecycle(**whole)
    s3.put_bucket_versioning(VersioningConfiguration={"Status": "Suspended", "MFADelete": "Disabled"}, **whole)
    if not HAS_STORE:
        assert "versioning" in rejected("NotImplemented", s3.put_bucket_versioning, status=501, **whole | ENABLED)
    shown = cluster.other.get_bucket_versioning(**whole)
    equal((shown["Status"], shown["MFADelete"]), ("Suspended", "Disabled"))


@check
def a_version_id_never_stands_for_an_object_without_versions(cluster):
    s3, bucket = cluster.s3, cluster.bucket("k")
    for version in ("abc", "../k"):
        at = {"Bucket": bucket, "Key": "k", "VersionId": version}
        for call in (s3.get_object, s3.delete_object, s3.delete_object_tagging):
            equal(rejected("InvalidArgument", call, **at), "Invalid version id specified")
        rejected("InvalidArgument", s3.copy_object, Bucket=bucket, Key="copy", CopySource=at)
        reply = s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "k", "VersionId": version}]})
        equal([error["Code"] for error in reply["Errors"]], ["InvalidArgument"])
    equal(cluster.read(bucket, "k", VersionId="null"), b"k")


@with_store
def versions_are_read_listed_and_deleted(cluster):
    s3, (at, ids) = cluster.s3, versioned(cluster, b"0", b"1", b"2")
    bucket = at["Bucket"]
    equal(store().get_bucket_versioning(Bucket=bucket)["Status"], "Enabled")
    equal([cluster.read(bucket, "k", VersionId=version) for version in ids], [b"0", b"1", b"2"])
    copy = s3.copy_object(Bucket=bucket, Key="d/a b+%41", CopySource=at | {"VersionId": ids[0]})["VersionId"]
    equal(cluster.read(bucket, "d/a b+%41", VersionId=copy), b"0")
    s3.put_object_tagging(VersionId=ids[0], Tagging={"TagSet": tags(a="1")}, **at)
    equal([s3.get_object_tagging(VersionId=version, **at)["TagSet"] for version in ids[:2]], [tags(a="1"), []])
    [marker] = s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "k"}]})["Deleted"]
    assert marker["DeleteMarker"]
    rejected("NoSuchKey", s3.get_object, status=404, **at)

    def listed(**options):
        pages = s3.get_paginator("list_object_versions").paginate(Bucket=bucket, PaginationConfig={"PageSize": 2}, **options)
        return sorted(map(tuple, pages.search("[Versions, DeleteMarkers][][].[Key, VersionId, IsLatest]")))

    of_key = sorted([("k", marker["DeleteMarkerVersionId"], True), *(("k", version, False) for version in ids)])
    equal(listed(), [("d/a b+%41", copy, True), *of_key])
    equal((listed(Prefix="k"), listed(Delimiter="/")), (of_key, of_key))
    rejected("InvalidRequest", s3.delete_object, Bucket=bucket, Key="k/", VersionId=ids[0])
    s3.delete_object(Bucket=bucket, Key="d/a b+%41", VersionId=copy)
    # A listing of objects is empty now.
    rejected("BucketNotEmpty", s3.delete_bucket, status=409, Bucket=bucket)
    assert s3.delete_object(VersionId=marker["DeleteMarkerVersionId"], **at)["DeleteMarker"]
    equal(cluster.read(bucket, "k"), b"2")
    s3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Suspended"})
    equal(store().get_bucket_versioning(Bucket=bucket)["Status"], "Suspended")
    s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "k", "VersionId": version} for version in ids]})
    s3.delete_bucket(Bucket=bucket)


@with_store
def a_directory_is_no_object_in_a_bucket_with_versions(cluster):
    """SeaweedFS 4.18 shows it as an empty one."""
    s3, whole, empty = cluster.s3, {"Bucket": cluster.bucket()}, ("empty", "d/a b+%41")
    for status in ("Enabled", "Suspended"):
        for key in empty:
            s3.put_object(Key=key, **whole)
        s3.put_bucket_versioning(VersioningConfiguration={"Status": status}, **whole)
        for key in (f"{status}/k", f"{status}/", f"only-{status}/", f"only-{status}/"):
            s3.put_object(Key=key, **whole)
        for name in (status, f"only-{status}", "d"):
            rejected("404", s3.head_object, status=404, Key=name, **whole)
            rejected("NoSuchKey", s3.get_object, status=404, Key=name, **whole)
        s3.delete_object(Key=f"{status}/", **whole)
        for key in empty:
            equal(cluster.read(whole["Bucket"], key), b"")
            rejected("InvalidRequest", s3.put_object, Key=f"{key}/", **whole)
    listed = s3.list_object_versions(**whole)
    for found in listed["Versions"] + listed["DeleteMarkers"]:
        s3.delete_object(Key=found["Key"], VersionId=found["VersionId"], **whole)
    s3.delete_bucket(**whole)


@with_store
def a_folder_never_replaces_an_old_version(cluster):
    s3, bucket = cluster.s3, cluster.bucket("k")
    s3.put_bucket_versioning(Bucket=bucket, **ENABLED)
    s3.delete_object(Bucket=bucket, Key="k")
    for call in (s3.delete_object, s3.put_object):
        rejected("InvalidRequest", call, Bucket=bucket, Key="k/")
    equal(cluster.read(bucket, "k", VersionId="null"), b"k")


@with_store
def versions_have_their_own_permissions(cluster):
    at, [old, _] = versioned(cluster, b"old", b"new")
    s3 = cluster.admin.user(allow("s3:*"), deny("s3:*ObjectVersion*")).client("s3")
    for version in (old, "null"):
        for call in (s3.get_object, s3.delete_object, s3.get_object_tagging, s3.delete_object_tagging):
            rejected("AccessDenied", call, status=403, VersionId=version, **at)
        rejected("AccessDenied", s3.copy_object, status=403, CopySource=at | {"VersionId": version}, **at)
    reply = s3.delete_objects(Bucket=at["Bucket"], Delete={"Objects": [{"Key": "k"}, {"Key": "k", "VersionId": old}]})
    equal([(error["VersionId"], error["Code"]) for error in reply["Errors"]], [(old, "AccessDenied")])
    reader = cluster.admin.user(allow("s3:GetObjectVersion", Condition={"StringEquals": {"s3:VersionId": old}}))
    equal(reader.client("s3").get_object(VersionId=old, **at)["Body"].read(), b"old")


@with_store
def lambda_reads_a_version_that_a_policy_shares(cluster):
    at, [old, _] = versioned(cluster, archive("old = 1"), b"no archive")
    guest, name = cluster.admin.account(), unique("function")
    trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}
    role = guest.client("iam").create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))["Role"]["Arn"]
    code = {"S3Bucket": at["Bucket"], "S3Key": "k", "S3ObjectVersion": old}
    function = {"FunctionName": name, "Role": role, "Runtime": "python3.12", "Handler": "app.f", "Code": code}
    create = guest.client("lambda").create_function
    assert "AccessDenied" in rejected("InvalidParameterValueException", create, **function)
    grant = allow("s3:GetObjectVersion", f"arn:aws:s3:::{at['Bucket']}/k", Principal={"AWS": guest.account_id})
    cluster.s3.put_bucket_policy(Bucket=at["Bucket"], Policy=policy(grant))
    equal(create(**function)["CodeSize"], len(archive("old = 1")))


@check
def aes256_is_the_only_encryption(cluster):
    s3, bucket = cluster.s3, cluster.bucket()
    equal(s3.put_object(Bucket=bucket, Key="k", Body=b"data", ServerSideEncryption="AES256")["ServerSideEncryption"], "AES256")
    equal((s3.head_object(Bucket=bucket, Key="k")["ServerSideEncryption"], cluster.read(bucket, "k")), ("AES256", b"data"))
    given = {"Rules": [AES256["Rules"][0] | {"BlockedEncryptionTypes": {"EncryptionType": ["SSE-C"]}}]}
    s3.put_bucket_encryption(Bucket=bucket, ServerSideEncryptionConfiguration=given)
    kms = {"Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms"}}]}
    rejected("NotImplemented", s3.put_bucket_encryption, status=501, Bucket=bucket, ServerSideEncryptionConfiguration=kms)
    equal(cluster.other.get_bucket_encryption(Bucket=bucket)["ServerSideEncryptionConfiguration"], given)
    if HAS_STORE:
        equal(s3.put_object(Bucket=bucket, Key="by-default", Body=b"data")["ServerSideEncryption"], "AES256")
    s3.delete_bucket_encryption(Bucket=bucket)
    rejected("ServerSideEncryptionConfigurationNotFoundError", s3.get_bucket_encryption, status=404, Bucket=bucket)


@check
def a_copied_part_is_decrypted_and_encrypted(cluster):
    """SeaweedFS 4.18 does neither in its own UploadPartCopy."""
    s3, bucket, data, encrypted = cluster.s3, cluster.bucket(), os.urandom(200_000), {"ServerSideEncryption": "AES256"}
    source, copy = {"Bucket": bucket, "Key": "source"}, {"Bucket": bucket, "Key": "copy"}
    etag = s3.put_object(Body=data, **source, **encrypted)["ETag"]
    upload = copy | {"UploadId": s3.create_multipart_upload(**copy, **encrypted)["UploadId"]}
    part = upload | {"PartNumber": 1, "CopySource": source}
    for condition in ({"CopySourceIfMatch": '"0"'}, {"CopySourceIfNoneMatch": etag}):
        rejected("PreconditionFailed", s3.upload_part_copy, status=412, **part, **condition)
    parts = [{"PartNumber": 1, "ETag": s3.upload_part_copy(**part)["CopyPartResult"]["ETag"]}]
    s3.complete_multipart_upload(MultipartUpload={"Parts": parts}, **upload)
    found = s3.get_object(**copy)
    assert (found["Body"].read(), found["ServerSideEncryption"]) == (data, "AES256")


@with_store
def a_lifecycle_reaches_the_store_and_ends_with_its_bucket(cluster):
    s3, whole = cluster.s3, {"Bucket": cluster.bucket()}

    def put(*rules):
        s3.put_bucket_lifecycle_configuration(LifecycleConfiguration={"Rules": rules}, **whole)

    rules = [
        EXPIRY,
        EXPIRY | {"ID": "tagged", "Filter": {"And": {"Prefix": "t", "Tags": tags(a="1", b="2"), "ObjectSizeLessThan": 9}}},
        {"ID": "parts", "Status": "Disabled", "Filter": {}, "AbortIncompleteMultipartUpload": {"DaysAfterInitiation": 2}},
        {"ID": "versions", "Status": "Enabled", "Filter": {"Prefix": ""}, "NoncurrentVersionExpiration": {"NoncurrentDays": 7}},
    ]
    put(*rules)
    for prefix in ("../other/", "a//"):
        rejected("InvalidArgument", lambda: put(EXPIRY | {"Filter": {"Prefix": prefix}}))
    rejected("NotImplemented", lambda: put(EXPIRY | {"Transitions": [{"Days": 1, "StorageClass": "GLACIER"}]}), status=501)
    for client in (cluster.other, store()):
        equal(client.get_bucket_lifecycle_configuration(**whole)["Rules"], rules)
    s3.delete_bucket(**whole)
    s3.create_bucket(**whole)
    rejected("NoSuchLifecycleConfiguration", s3.get_bucket_lifecycle_configuration, status=404, **whole)


@with_store
def a_replaced_rule_expires_nothing(cluster):
    """SeaweedFS shows the rules that it still applies once the bucket is created again."""
    buckets, direct = [cluster.bucket() for _ in range(8)], store()

    def replace(bucket):
        for prefix in ("first/", "second/"):
            rules = [EXPIRY | {"Filter": {"Prefix": prefix}}]
            cluster.s3.put_bucket_lifecycle_configuration(Bucket=bucket, LifecycleConfiguration={"Rules": rules})

    # Terraform changes several buckets at once, too.
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(replace, buckets))
    for bucket in buckets:
        direct.delete_bucket(Bucket=bucket)
        direct.create_bucket(Bucket=bucket)
        equal([rule["Prefix"] for rule in direct.get_bucket_lifecycle_configuration(Bucket=bucket)["Rules"]], ["second/"])
