"""Who may call what. This does for S3 what `all_operations.py` does for the other services."""

import contextlib

from botocore import xform_name
from botocore.exceptions import ClientError

from s3.checks import AES256, EXPIRY, HAS_STORE, on_loopback
from support.cluster import check, equal, rejected, tags
from support.identities import Caller, allow, deny, policy, unique
from support.replies import served

ARN = "arn:aws:s3:::"


def calls(cluster, bucket):
    """Each operation's input and permissions, in an order in which they succeed."""
    whole, one, new = {"Bucket": bucket}, {"Bucket": bucket, "Key": "k"}, unique("new")
    done, part = (one | {"UploadId": cluster.s3.create_multipart_upload(**one)["UploadId"]} for _ in range(2))
    parts = [{"PartNumber": 1, "ETag": cluster.s3.upload_part(PartNumber=1, Body=b"x", **done)["ETag"]}]
    control = {"AccountId": "000000000000", "ResourceArn": ARN + bucket}
    tagging, key, source = {"Tagging": {"TagSet": tags(a="1")}}, f"{bucket}/k", f"{bucket}/source"
    own = {"Policy": policy(allow("s3:GetBucketWebsite", ARN + bucket, Principal={"AWS": "0" * 12}))}
    block, ownership = {"PublicAccessBlockConfiguration": {}}, {"Rules": [{"ObjectOwnership": "ObjectWriter"}]}
    settings = {
        "PutBucketPolicy": (own, "PutBucketPolicy"),
        **{name: ({}, name) for name in ("GetBucketPolicy", "GetBucketPolicyStatus", "DeleteBucketPolicy")},
        "PutPublicAccessBlock": (block, "PutBucketPublicAccessBlock"),
        "GetPublicAccessBlock": ({}, "GetBucketPublicAccessBlock"),
        "DeletePublicAccessBlock": ({}, "PutBucketPublicAccessBlock"),
        "PutBucketOwnershipControls": ({"OwnershipControls": ownership}, "PutBucketOwnershipControls"),
        "GetBucketOwnershipControls": ({}, "GetBucketOwnershipControls"),
        "DeleteBucketOwnershipControls": ({}, "PutBucketOwnershipControls"),
        "PutBucketAcl": ({"ACL": "private"}, "PutBucketAcl"),
        "GetBucketAcl": ({}, "GetBucketAcl"),
        "PutBucketVersioning": ({"VersioningConfiguration": {"Status": "Suspended"}}, "PutBucketVersioning"),
        "GetBucketVersioning": ({}, "GetBucketVersioning"),
        "PutBucketEncryption": ({"ServerSideEncryptionConfiguration": AES256}, "PutEncryptionConfiguration"),
        "GetBucketEncryption": ({}, "GetEncryptionConfiguration"),
        "DeleteBucketEncryption": ({}, "PutEncryptionConfiguration"),
        "PutBucketLifecycleConfiguration": ({"LifecycleConfiguration": {"Rules": [EXPIRY]}}, "PutLifecycleConfiguration"),
        "GetBucketLifecycleConfiguration": ({}, "GetLifecycleConfiguration"),
        "DeleteBucketLifecycle": ({}, "PutLifecycleConfiguration"),
    }
    return {
        **{name: (whole | more, {action: bucket}) for name, (more, action) in settings.items()},
        "ListBuckets": ({}, {"ListAllMyBuckets": "*"}),
        "CreateBucket": ({"Bucket": new}, {"CreateBucket": new}),
        "DeleteBucket": ({"Bucket": new}, {"DeleteBucket": new}),
        **{name: (whole, {"ListBucket": bucket}) for name in ("HeadBucket", "ListObjects", "ListObjectsV2")},
        "ListObjectVersions": (whole, {"ListBucketVersions": bucket}),
        "ListMultipartUploads": (whole, {"ListBucketMultipartUploads": bucket}),
        "GetBucketLocation": (whole, {"GetBucketLocation": bucket}),
        "PutBucketTagging": (whole | tagging, {"PutBucketTagging": bucket}),
        "GetBucketTagging": (whole, {"GetBucketTagging": bucket}),
        "DeleteBucketTagging": (whole, {"PutBucketTagging": bucket}),
        "TagResource": (control | {"Tags": tags(a="1")}, {"TagResource": bucket}),
        "ListTagsForResource": (control, {"ListTagsForResource": bucket}),
        "UntagResource": (control | {"TagKeys": ["a"]}, {"UntagResource": bucket}),
        "PutObject": (one | {"Tagging": "b=2"}, {"PutObject": key, "PutObjectTagging": key}),
        "CopyObject": (one | {"CopySource": source}, {"PutObject": key, "GetObject": source}),
        **{name: (one, {"GetObject": key}) for name in ("GetObject", "HeadObject")},
        "PutObjectAcl": (one | {"ACL": "private"}, {"PutObjectAcl": key}),
        "GetObjectAcl": (one, {"GetObjectAcl": key}),
        "PutObjectTagging": (one | tagging, {"PutObjectTagging": key}),
        **{name: (one, {name: key}) for name in ("GetObjectTagging", "DeleteObjectTagging", "DeleteObject")},
        "CreateMultipartUpload": (one, {"PutObject": key}),
        "UploadPart": (part | {"PartNumber": 1, "Body": b"x"}, {"PutObject": key}),
        "UploadPartCopy": (part | {"PartNumber": 2, "CopySource": source}, {"PutObject": key, "GetObject": source}),
        "ListParts": (part, {"ListMultipartUploadParts": key}),
        "AbortMultipartUpload": (part, {"AbortMultipartUpload": key}),
        "CompleteMultipartUpload": (done | {"MultipartUpload": {"Parts": parts}}, {"PutObject": key}),
        "GetBucketNotificationConfiguration": (whole, {"GetBucketNotification": bucket}),
        "PutBucketNotificationConfiguration": (
            whole | {"NotificationConfiguration": {}},
            {"PutBucketNotification": bucket},
        ),
    }


@check
def each_operation_needs_exactly_its_permissions(cluster):
    admin, bucket = cluster.admin, cluster.bucket("source")
    user, stranger, iam = admin.user(), admin.account(), admin.client("iam")
    forger, unknown = Caller(cluster.endpoints, admin.key, "guessed"), Caller(cluster.endpoints, "nobody", "guessed")
    callers = (user, stranger, forger, unknown)
    clients = {(who, name): on_loopback(who.client(name)) for who in callers for name in ("s3", "s3control")}
    table = calls(cluster, bucket)
    # These two have their own checks.
    equal({*table, "PostObject", "DeleteObjects"}, set(served("s3")), "operations")

    def give(*statements):
        iam.put_user_policy(UserName=user.name, PolicyName="p", PolicyDocument=policy(*statements))
        # A read makes the node catch up.
        iam.get_user(UserName=user.name)

    for operation, (arguments, needed) in table.items():
        service = "s3control" if "AccountId" in arguments else "s3"

        def refuse(who, code):
            call = getattr(clients[who, service], xform_name(operation))
            rejected("403" if operation.startswith("Head") else code, call, status=403, **arguments)

        before = cluster.s3.list_objects_v2(Bucket=bucket)["Contents"]
        refuse(forger, "SignatureDoesNotMatch")
        refuse(unknown, "InvalidAccessKeyId")
        if operation not in ("ListBuckets", "CreateBucket"):
            refuse(stranger, "AccessDenied")
        for action, resource in needed.items():
            give(allow("*"), deny(f"s3:{action}", ARN + resource))
            refuse(user, "AccessDenied")
        equal(cluster.s3.list_objects_v2(Bucket=bucket)["Contents"], before, f"objects after {operation}")
        give(*(allow(f"s3:{action}", ARN + resource) for action, resource in needed.items()))
        call = getattr(clients[user, service], xform_name(operation))
        if HAS_STORE or "LifecycleConfiguration" not in operation:
            call(**arguments)
        elif operation.startswith("Put"):
            rejected("NotImplemented", call, status=501, **arguments)
        else:
            rejected("NoSuchLifecycleConfiguration", call, status=404, **arguments)


@check
def a_user_cannot_leave_a_prefix(cluster):
    bucket = cluster.bucket("home/a", "home/b", "home/locked", "secret", "else/a", "x/a")
    s3 = cluster.admin.user(
        allow("s3:*", f"{ARN}{bucket}/home/*"),
        deny("s3:*", f"{ARN}{bucket}/home/locked"),
        allow("s3:ListBucket", ARN + bucket, Condition={"StringLike": {"s3:prefix": "home/*"}}),
    ).client("s3")
    equal(s3.list_objects_v2(Bucket=bucket, Prefix="home/")["KeyCount"], 3)
    rejected("AccessDenied", s3.list_objects_v2, status=403, Bucket=bucket)
    equal(s3.list_objects_v2(Bucket=bucket, Prefix="home/../")["KeyCount"], 0)
    for marker, count in [("else/", 3), ("/else/0", 3), ("home", 3), ("home/", 3), ("home/a", 2), ("x/", 0)]:
        for start in ({"StartAfter": marker}, {"ContinuationToken": marker.encode().hex()}):
            found = s3.list_objects_v2(Bucket=bucket, Prefix="home/", **start).get("Contents", [])
            equal([listed["Key"][:5] for listed in found], ["home/"] * count, start)
    for reserved in (".uploads/id/", "secret.versions/"):
        rejected("InvalidArgument", cluster.s3.put_object, Bucket=bucket, Key=f"{reserved}part")
        rejected("InvalidArgument", cluster.s3.list_objects, Bucket=bucket, Marker=reserved)
    for key in ("home/../secret", "home//locked", "home/./locked", "home/..\\secret"):
        rejected("NoSuchKey", s3.get_object, status=404, Bucket=bucket, Key=key)
        rejected("NoSuchKey", s3.copy_object, status=404, Bucket=bucket, Key="home/copy", CopySource=f"{bucket}/{key}")
    # These are valid keys, which a store must not take for another.
    for key in ("home/%2E%2E/secret", "home/%6Cocked", "home/locked/", "home/locked?versionId=null", "home//locked"):
        at = {"Bucket": bucket, "Key": key}
        rejected("NoSuchKey", s3.get_object, status=404, **at)
        for call, arguments in [
            (s3.copy_object, {"Bucket": bucket, "Key": "home/copy", "CopySource": at}),
            (s3.put_object_tagging, at | {"Tagging": {"TagSet": tags(a="1")}}),
            (s3.delete_object, at),
            (s3.put_object, at),
            (s3.put_object, at | {"Body": bytes(5000)}),
            (s3.delete_object, at),
        ]:
            with contextlib.suppress(ClientError):
                call(**arguments)
            equal(cluster.read(bucket, "home/locked"), b"home/locked", f"after {call.__name__} of {key}")
        equal(cluster.s3.get_object_tagging(Bucket=bucket, Key="home/locked")["TagSet"], [], key)
        assert "home/copy" not in cluster.keys(bucket), key
    delete = {"Objects": [{"Key": key} for key in ("home/a", "secret", "home/b", "home/locked")]}
    errors = s3.delete_objects(Bucket=bucket, Delete=delete)["Errors"]
    equal({error["Key"]: error["Code"] for error in errors}, {"secret": "AccessDenied", "home/locked": "AccessDenied"})

    stranger, own = cluster.admin.account().client("s3"), unique("own")
    stranger.create_bucket(Bucket=own)
    equal(len(stranger.delete_objects(Bucket=bucket, Delete=delete)["Errors"]), 4)
    rejected("AccessDenied", stranger.copy_object, status=403, Bucket=own, Key="k", CopySource=f"{bucket}/secret")
    equal(cluster.keys(bucket), ["else/a", "home/locked", "secret", "x/a"])


@check
def conditions_on_tags(cluster):
    """the tags of a request are known; a Deny on an object's own tags always holds"""
    at = {"Bucket": cluster.bucket(), "Key": "k"}
    s3 = cluster.admin.user(
        allow("s3:*"),
        deny("s3:PutObject", Condition={"StringEquals": {"s3:RequestObjectTag/class": "public"}}),
        deny("s3:GetObject", Condition={"StringEquals": {"s3:ExistingObjectTag/class": "secret"}}),
    ).client("s3")
    rejected("AccessDenied", s3.put_object, status=403, Tagging="class=public", **at)
    s3.put_object(Tagging="class=secret", **at)
    rejected("AccessDenied", s3.get_object, status=403, **at)
