"""Bucket policies, the public access block, ownership controls and ACLs."""

import io
import json
import os

import boto3

from s3.checks import MIB, answered, http
from support.cluster import check, denied, equal, rejected
from support.identities import REGION, allow, deny, policy, unique

ARN = "arn:aws:s3:::"
BLOCKS = ("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets")


def post(s3, bucket, key, headers=None, **fields):
    form = s3.generate_presigned_post(bucket, key, dict(fields), [{name: value} for name, value in fields.items()])
    return http.request("POST", form["url"], fields=form["fields"] | {"file": ("f", b"abc")}, headers=headers)


@check
def a_policy_admits_another_account(cluster):
    """its callers also need their own account's permission"""
    bucket, guest = cluster.bucket("shared/a", "private"), cluster.admin.account()
    s3, own = guest.client("s3", 1), unique("own")
    grant = allow("s3:*", f"{ARN}{bucket}/shared/*", Principal={"AWS": guest.account_id})
    cluster.s3.put_bucket_policy(Bucket=bucket, Policy=policy(grant))
    shown = json.loads(cluster.other.get_bucket_policy(Bucket=bucket)["Policy"])
    equal(shown["Statement"], [grant | {"Principal": {"AWS": guest.arn}}])
    s3.create_bucket(Bucket=own)
    s3.copy_object(Bucket=own, Key="k", CopySource=f"{bucket}/shared/a")
    s3.copy_object(Bucket=bucket, Key="shared/b", CopySource=f"{own}/k")
    answered(post(s3, bucket, "shared/c"), 204)
    answered(post(s3, bucket, "private"), 403, "AccessDenied")
    denied(s3.copy_object, Bucket=own, Key="k", CopySource=f"{bucket}/private")
    reply = s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "shared/b"}, {"Key": "private"}]})
    equal([error["Key"] for error in reply["Errors"]], ["private"])

    at = {"Bucket": bucket, "Key": "shared/a"}
    assert "no identity-based policy" in denied(guest.user().client("s3").get_object, **at)
    at_home = {"StringEquals": {"aws:ResourceAccount": guest.account_id}}
    homebound = guest.user(allow("s3:*", Condition=at_home)).client("s3")
    denied(homebound.copy_object, Bucket=own, Key="k", CopySource=at)
    guest.user(allow("s3:GetObject")).client("s3").get_object(**at)

    cluster.s3.put_bucket_policy(Bucket=bucket, Policy=policy(grant | {"Resource": ARN + bucket}))
    denied(s3.get_object, **at)
    s3.list_objects_v2(Bucket=bucket)
    denied(s3.delete_bucket_policy, Bucket=bucket)
    cluster.s3.delete_bucket_policy(Bucket=bucket)
    denied(s3.list_objects_v2, Bucket=bucket)


@check
def a_policy_rules_its_own_account(cluster):
    """but the root can always remove it"""
    s3, bucket, user = cluster.s3, cluster.bucket("k"), cluster.admin.user()
    at, everything = {"Bucket": bucket, "Key": "k"}, [ARN + bucket, f"{ARN}{bucket}/*"]
    s3.put_bucket_policy(Bucket=bucket, Policy=policy(allow("s3:GetObject", everything, Principal={"AWS": user.arn})))
    user.client("s3", 1).get_object(**at)
    s3.put_bucket_policy(Bucket=bucket, Policy=policy(deny("s3:*", everything, Principal="*")))
    assert "explicit deny in a resource-based policy" in denied(cluster.other.get_object, **at)
    denied(s3.delete_bucket, Bucket=bucket)
    denied(cluster.admin.user(allow("*")).client("s3").delete_bucket_policy, Bucket=bucket)
    s3.delete_bucket_policy(Bucket=bucket)
    s3.delete_object(**at)
    s3.put_bucket_policy(Bucket=bucket, Policy=policy(deny("s3:PutObject", everything, Principal="*")))
    s3.delete_bucket(Bucket=bucket)
    s3.create_bucket(Bucket=bucket)
    cluster.other.put_object(**at)


@check
def a_policy_can_demand_encryption(cluster):
    """also of forms and multipart uploads"""
    s3, bucket, header = cluster.s3, cluster.bucket(), "x-amz-server-side-encryption"
    unless = {"StringNotEquals": {f"s3:{header}": "AES256"}}
    s3.put_bucket_policy(Bucket=bucket, Policy=policy(deny("s3:PutObject", f"{ARN}{bucket}/*", Principal="*", Condition=unless)))
    for call in (s3.put_object, s3.create_multipart_upload):
        denied(call, Bucket=bucket, Key="k")
    answered(post(s3, bucket, "k", headers={header: "AES256"}), 403, "AccessDenied")
    equal(answered(post(s3, bucket, "k", **{header: "AES256"}), 204).headers[header], "AES256")
    s3.upload_fileobj(io.BytesIO(bytes(9 * MIB)), bucket, "large", {"ServerSideEncryption": "AES256"})
    equal(s3.head_object(Bucket=bucket, Key="large")["ServerSideEncryption"], "AES256")


def a_policy_can_demand_tls(cluster):
    bucket, keys = cluster.bucket("k"), (cluster.admin.key, cluster.admin.secret)
    conditions = {"Bool": {"aws:SecureTransport": "false"}}, {"NumericLessThan": {"s3:TlsVersion": "1.2"}}
    statements = [deny("s3:*", f"{ARN}{bucket}/*", Principal="*", Condition=one) for one in conditions]
    cluster.s3.put_bucket_policy(Bucket=bucket, Policy=policy(*statements))
    denied(cluster.s3.get_object, Bucket=bucket, Key="k")
    url = cluster.endpoints[0].replace("http:", "https:")
    secure = boto3.Session(*keys, region_name=REGION).client("s3", endpoint_url=url, verify=os.environ["CERTIFICATE"])
    secure.get_object(Bucket=bucket, Key="k")


if "CERTIFICATE" in os.environ:
    check(a_policy_can_demand_tls)


@check
def malformed_policies_are_rejected(cluster):
    bucket = cluster.bucket()
    good = allow("s3:GetObject", f"{ARN}{bucket}/*", Principal={"AWS": "0" * 12})
    for document, message in [
        ("policy", "Policies must be valid JSON and the first byte must be '{'"),
        ("{}", "Missing required field Statement"),
        (policy(allow("s3:GetObject", ARN + bucket)), "Missing required field Principal"),
        (policy(good | {"Resource": "*"}), "Policy has invalid resource"),
        (policy(good | {"Resource": f"{ARN}{bucket}-other/*"}), "Policy has invalid resource"),
        (policy(good | {"Action": "sqs:SendMessage"}), "Policy has invalid action"),
        (policy(*[good] * 200), "Normalized policy document exceeds the maximum allowed size of 20480 bytes"),
    ]:
        equal(rejected("MalformedPolicy", cluster.s3.put_bucket_policy, Bucket=bucket, Policy=document), message)


@check
def the_public_access_block_holds(cluster):
    """a new bucket has all of it"""
    s3, bucket, stranger = cluster.s3, cluster.bucket("k"), cluster.admin.account().client("s3", 1)
    whole, at = {"Bucket": bucket}, {"Bucket": bucket, "Key": "k"}

    def put(**elements):
        s3.put_bucket_policy(Policy=policy(allow("s3:GetObject", f"{ARN}{bucket}/*", **elements)), **whole)
        return s3.get_bucket_policy_status(**whole)["PolicyStatus"]["IsPublic"]

    equal(s3.get_public_access_block(**whole)["PublicAccessBlockConfiguration"], dict.fromkeys(BLOCKS, True))
    for operator, key, value, is_public in [
        ("Bool", "aws:SecureTransport", "true", True),
        ("StringEquals", "aws:PrincipalAccount", "1" * 12, False),
        ("StringNotEquals", "aws:PrincipalAccount", "1" * 12, True),
        ("StringEqualsIfExists", "aws:SourceAccount", "1" * 12, True),
        ("ForAllValues:StringEquals", "aws:SourceAccount", "1" * 12, True),
        ("StringLike", "aws:PrincipalAccount", ["1" * 12, "*"], True),
        ("StringEquals", "aws:userid", "${aws:userid}", True),
        ("ArnLike", "aws:PrincipalArn", f"arn:aws:iam::{'1' * 12}:role/*", False),
        ("ArnLike", "aws:PrincipalArn", "arn:aws:iam::*:role/reader", True),
        ("IpAddress", "aws:SourceIp", "10.0.0.0/8", False),
        ("IpAddress", "aws:SourceIp", "0.0.0.0/1", True),
    ]:
        elements = {"Principal": {"AWS": "*"}, "Condition": {operator: {key: value}}}
        if is_public:
            assert "BlockPublicPolicy" in denied(put, **elements)
        else:
            equal(put(**elements), False, elements)
    denied(put, NotPrincipal={"AWS": "1" * 12})

    s3.put_public_access_block(PublicAccessBlockConfiguration={"RestrictPublicBuckets": True}, **whole)
    shown = cluster.other.get_public_access_block(**whole)["PublicAccessBlockConfiguration"]
    equal(shown, dict.fromkeys(BLOCKS, False) | {"RestrictPublicBuckets": True})
    equal(put(Principal="*"), True)
    denied(stranger.get_object, **at)
    cluster.admin.user().client("s3").get_object(**at)
    s3.delete_public_access_block(**whole)
    rejected("NoSuchPublicAccessBlockConfiguration", s3.get_public_access_block, status=404, **whole)
    stranger.get_object(**at)


@check
def the_owner_has_the_only_grant(cluster):
    """whatever the ownership controls show"""
    s3, whole, other = cluster.s3, {"Bucket": cluster.bucket("k")}, {"Bucket": unique("preferred")}
    s3.create_bucket(ObjectOwnership="BucketOwnerPreferred", **other)
    for bucket, ownership in [(whole, "BucketOwnerEnforced"), (other, "BucketOwnerPreferred")]:
        equal(s3.get_bucket_ownership_controls(**bucket)["OwnershipControls"], {"Rules": [{"ObjectOwnership": ownership}]})
    s3.delete_bucket_ownership_controls(**whole)
    rejected("OwnershipControlsNotFoundError", s3.get_bucket_ownership_controls, status=404, **whole)
    own = {"Grantee": {"Type": "CanonicalUser", "ID": "0" * 12}, "Permission": "FULL_CONTROL"}
    equal([s3.get_bucket_acl(**whole)["Grants"], s3.get_object_acl(Key="k", **whole)["Grants"]], [[own], [own]])
    s3.put_bucket_acl(AccessControlPolicy={"Grants": [own]}, **whole)
    foreign = own | {"Grantee": {"Type": "CanonicalUser", "ID": "1" * 12}}
    rejected("NotImplemented", s3.put_bucket_acl, status=501, AccessControlPolicy={"Grants": [own, foreign]}, **whole)
    rejected("NoSuchKey", s3.put_object_acl, status=404, Key="missing", ACL="private", **whole)
