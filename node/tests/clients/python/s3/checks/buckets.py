"""Buckets, their tags and their listings."""

import os
import uuid

from s3.checks import on_loopback
from support.admin import Admin
from support.cluster import check, equal, rejected, tags
from support.identities import Caller, unique


@check
def a_bucket_has_an_owner_and_a_region(cluster):
    """its name is taken for all accounts until it is deleted, which needs it empty"""
    owner, name = cluster.admin.account(), unique("owned")
    s3, invocation = owner.client("s3", region="eu-west-1"), str(uuid.uuid4())
    create = {"Bucket": name, "CreateBucketConfiguration": {"LocationConstraint": "eu-west-1"}}
    retrying = owner.client("s3", 1)
    same_call = {"amz-sdk-invocation-id": invocation}
    retrying.meta.events.register("before-send", lambda request, **_: request.headers.update(same_call))
    retrying.create_bucket(**create)
    retrying.create_bucket(**create)
    rejected("BucketAlreadyOwnedByYou", s3.create_bucket, status=409, **create)
    rejected("BucketAlreadyExists", cluster.s3.create_bucket, status=409, Bucket=name)
    rejected("InvalidBucketName", s3.create_bucket, Bucket="Upper_Case")
    equal(s3.get_bucket_location(Bucket=name)["LocationConstraint"], "eu-west-1")
    equal(s3.head_bucket(Bucket=name, ExpectedBucketOwner=owner.account_id)["BucketRegion"], "eu-west-1")
    rejected("403", s3.head_bucket, status=403, Bucket=name, ExpectedBucketOwner="111122223333")

    retrying.create_bucket(Bucket=f"{name}-2")
    pages = s3.get_paginator("list_buckets").paginate(PaginationConfig={"PageSize": 1})
    equal([[bucket["Name"] for bucket in page["Buckets"]] for page in pages], [[name], [f"{name}-2"]])
    equal([bucket["Name"] for bucket in s3.list_buckets(BucketRegion="eu-west-1")["Buckets"]], [name])
    equal(cluster.s3.list_buckets(Prefix=name)["Buckets"], [])

    for key in ("deep/down/object", "folder/"):
        s3.put_object(Bucket=name, Key=key)
        rejected("BucketNotEmpty", s3.delete_bucket, status=409, Bucket=name)
        s3.delete_object(Bucket=name, Key=key)
    s3.delete_bucket(Bucket=name)
    rejected("NoSuchBucket", retrying.put_object, status=404, Bucket=name, Key="k", Body=b"late")
    cluster.s3.create_bucket(Bucket=name)
    equal(cluster.s3.get_bucket_location(Bucket=name)["LocationConstraint"], None)


def a_bucket_of_the_store_is_served_once_it_is_assigned(cluster):
    """no other account can read it or claim it"""
    store = Caller([os.environ["STORE_URL"]], os.environ["STORE_KEY_ID"], os.environ["STORE_SECRET"]).client("s3")
    name, stranger = unique("older"), cluster.admin.account().client("s3")
    store.create_bucket(Bucket=name)
    store.put_object(Bucket=name, Key="k", Body=b"from before")
    rejected("BucketAlreadyExists", stranger.create_bucket, status=409, Bucket=name)
    rejected("NoSuchBucket", cluster.s3.get_object, status=404, Bucket=name, Key="k")
    Admin(cluster.admin.client("sqs")).call("AssignBucket", Bucket=name, Account=cluster.admin.account_id)
    rejected("BucketAlreadyExists", stranger.create_bucket, status=409, Bucket=name)
    rejected("AccessDenied", stranger.get_object, status=403, Bucket=name, Key="k")
    equal(cluster.read(name, "k"), b"from before")
    equal(len(cluster.s3.list_buckets(Prefix=name)["Buckets"]), 1)
    cluster.s3.put_bucket_tagging(Bucket=name, Tagging={"TagSet": tags(a="1")})
    equal(cluster.other.get_bucket_tagging(Bucket=name)["TagSet"], tags(a="1"))


if "STORE_URL" in os.environ:
    check(a_bucket_of_the_store_is_served_once_it_is_assigned)


@check
def s3_and_s3_control_see_the_same_tags(cluster):
    s3, name = cluster.s3, unique("tagged")
    control = on_loopback(cluster.admin.client("s3control", 1))
    resource = {"AccountId": "000000000000", "ResourceArn": f"arn:aws:s3:::{name}"}
    rejected("NoSuchBucket", control.list_tags_for_resource, status=404, **resource)
    s3.create_bucket(Bucket=name, CreateBucketConfiguration={"Tags": tags(a="1", b="2")})
    control.tag_resource(Tags=tags(c="", d="4"), **resource)
    control.untag_resource(TagKeys=["a", "d"], **resource)
    equal(s3.get_bucket_tagging(Bucket=name)["TagSet"], tags(b="2", c=""))
    rejected("InvalidTag", control.tag_resource, Tags=tags(**{f"k{n}": "" for n in range(49)}), **resource)
    s3.put_bucket_tagging(Bucket=name, Tagging={"TagSet": tags(b="new", e="5")})
    equal(control.list_tags_for_resource(**resource)["Tags"], tags(b="new", e="5"))
    s3.delete_bucket_tagging(Bucket=name)
    rejected("NoSuchTagSet", s3.get_bucket_tagging, status=404, Bucket=name)


@check
def listings_have_pages_prefixes_and_delimiters(cluster):
    keys = ["a b+c", "dir/1", "dir/2", "dir/sub/3", "e&<%41", "ü"]
    bucket = cluster.bucket(*keys)
    for operation, member in [
        ("list_objects", "Contents"),
        ("list_objects_v2", "Contents"),
        ("list_object_versions", "Versions"),
    ]:

        def listed(**options):
            paginator = cluster.s3.get_paginator(operation)
            pages = list(paginator.paginate(Bucket=bucket, PaginationConfig={"PageSize": 2}, **options))
            assert all(len(page.get(member, [])) <= 2 for page in pages), pages
            prefixes = [common["Prefix"] for page in pages for common in page.get("CommonPrefixes", [])]
            return [found["Key"] for page in pages for found in page.get(member, [])], prefixes

        equal(listed(), (keys, []), operation)
        equal(listed(Delimiter="/"), ([keys[0], *keys[4:]], ["dir/"]), operation)
        equal(listed(Delimiter="/", Prefix="dir/"), (["dir/1", "dir/2"], ["dir/sub/"]), operation)
    equal(cluster.s3.list_objects_v2(Bucket=bucket, StartAfter="dir/2")["KeyCount"], 3)


@check
def the_host_can_name_the_bucket(cluster):
    """below localhost and below --s3-domain"""
    bucket, admin = cluster.bucket(), cluster.admin
    for domain in ("localhost", "objects.test"):
        caller = Caller([cluster.endpoints[0].replace("127.0.0.1", domain)], admin.key, admin.secret)
        for style in ("virtual", "path"):
            s3 = on_loopback(caller.client("s3", s3={"addressing_style": style}))
            s3.put_object(Bucket=bucket, Key=f"{domain}/{style}", Body=b"x")
            equal(cluster.read(bucket, f"{domain}/{style}"), b"x")


@check
def what_is_not_served_is_rejected(cluster):
    s3, bucket = cluster.s3, cluster.bucket()
    for call, options in [
        (s3.put_bucket_website, {"WebsiteConfiguration": {}}),
        (s3.delete_bucket_cors, {}),
        (s3.put_object_acl, {"Key": "k", "ACL": "public-read"}),
        (s3.put_object, {"Key": "k", "ACL": "public-read"}),
        (s3.put_object, {"Key": "k", "ServerSideEncryption": "aws:kms"}),
        (s3.delete_object, {"Key": "k", "IfMatch": "1"}),
    ]:
        rejected("NotImplemented", call, status=501, Bucket=bucket, **options)
    equal(cluster.keys(bucket), [])


@check
def pages_skip_no_key(cluster):
    """also where the order of keys differs from that of a file tree"""
    keys = sorted(["a-1", "a.txt", "a/", "a/b", "a/c/d", "a/c-e", "a-2/x", "a0", "b/c", "b/d", "b/e", "b.txt"])
    bucket, paginator = cluster.bucket(*keys), cluster.s3.get_paginator("list_objects_v2")
    for size in (1, 2, 3, 1000):
        for prefix in ("", "a", "a/"):
            # SeaweedFS 4.18 itself ends these listings early.
            if "STORE_URL" in os.environ and (prefix, size) in [("a", 1), ("a", 2), ("a", 3), ("a/", 1)]:
                continue
            pages = paginator.paginate(Bucket=bucket, Prefix=prefix, PaginationConfig={"PageSize": size})
            expected = [key for key in keys if key.startswith(prefix)]
            equal(sorted(filter(None, pages.search("Contents[].Key"))), expected, (size, prefix))
        pages = paginator.paginate(Bucket=bucket, Delimiter="/", PaginationConfig={"PageSize": size})
        found = pages.search("[Contents[].Key, CommonPrefixes[].Prefix][]")
        equal(sorted(found), ["a-1", "a-2/", "a.txt", "a/", "a0", "b.txt", "b/"], size)
