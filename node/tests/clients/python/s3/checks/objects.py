"""Objects and multipart uploads."""

import contextlib
import datetime
import gzip
import hashlib
import io
import os
import socket
import urllib.parse

from s3.checks import MIB
from support.cluster import check, equal, rejected, tags
from support.identities import allow


@check
def an_object_keeps_its_data_and_headers(cluster):
    s3, bucket = cluster.s3, cluster.bucket()
    headers = {"ContentType": "text/x", "ContentEncoding": "gzip", "CacheControl": "no-cache", "Metadata": {"a": "b"}}
    headers["StorageClass"] = "STANDARD_IA"
    for key, data in [("empty", b""), ("a b/ü+%2F?#=", gzip.compress(b"text" * 999)), ("large", os.urandom(MIB))]:
        etag = s3.put_object(Bucket=bucket, Key=key, Body=data, **headers)["ETag"]
        equal(etag, f'"{hashlib.md5(data).hexdigest()}"')
        assert cluster.read(bucket, key) == data, key
        expected = headers | {"ETag": etag, "ContentLength": len(data)}
        head = s3.head_object(Bucket=bucket, Key=key)
        equal({name: head.get(name) for name in expected}, expected)
    equal(s3.get_object(Bucket=bucket, Key="empty", ResponseContentType="a/b")["ContentType"], "a/b")
    rejected("NoSuchKey", s3.get_object, status=404, Bucket=bucket, Key="missing")
    rejected("404", s3.head_object, status=404, Bucket=bucket, Key="missing")


@check
def ranges_and_conditions(cluster):
    s3, key = cluster.s3, "0123456789"
    at = {"Bucket": cluster.bucket(key), "Key": key}
    for wanted, data in [("2-4", b"234"), ("7-", b"789"), ("-2", b"89"), ("8-99", b"89")]:
        equal(cluster.read(at["Bucket"], key, Range=f"bytes={wanted}"), data)
    equal(s3.get_object(Range="bytes=2-4", **at)["ContentRange"], "bytes 2-4/10")
    equal(cluster.read(at["Bucket"], key, PartNumber=1), key.encode())
    rejected("InvalidRequest", s3.get_object, PartNumber=1, Range="bytes=2-4", **at)
    rejected("InvalidRange", s3.get_object, status=416, Range="bytes=10-", **at)
    head = s3.head_object(**at)
    earlier = head["LastModified"] - datetime.timedelta(days=1)
    rejected("304", s3.get_object, status=304, IfNoneMatch=head["ETag"], **at)
    rejected("304", s3.get_object, status=304, IfModifiedSince=head["LastModified"], **at)
    rejected("PreconditionFailed", s3.get_object, status=412, IfUnmodifiedSince=earlier, **at)
    rejected("PreconditionFailed", s3.put_object, status=412, IfNoneMatch="*", Body=b"no", **at)
    s3.put_object(IfMatch=head["ETag"], Body=b"second", **at)
    rejected("PreconditionFailed", s3.put_object, status=412, IfMatch=head["ETag"], Body=bytes(4 * MIB), **at)
    equal(cluster.read(at["Bucket"], key), b"second")


@check
def copies_and_tags(cluster):
    s3 = cluster.s3
    source, copy = {"Bucket": cluster.bucket(), "Key": "a b+ü%41"}, {"Bucket": cluster.bucket(), "Key": "copy"}
    s3.put_object(Body=b"data", Metadata={"m": "old"}, Tagging="t=a%20b", **source)

    def state():
        found = s3.get_object(**copy)
        return found["Body"].read(), found["Metadata"], s3.get_object_tagging(**copy)["TagSet"]

    s3.copy_object(CopySource=source, **copy)
    equal(state(), (b"data", {"m": "old"}, tags(t="a b")))
    replace = {"MetadataDirective": "REPLACE", "TaggingDirective": "REPLACE"}
    s3.copy_object(CopySource=source, Metadata={"m": "new"}, Tagging="t=1", **replace, **copy)
    equal(state(), (b"data", {"m": "new"}, tags(t="1")))
    s3.put_object_tagging(Tagging={"TagSet": tags(v="2")}, **copy)
    equal(state(), (b"data", {"m": "new"}, tags(v="2")))
    s3.delete_object_tagging(**copy)
    equal(state(), (b"data", {"m": "new"}, []))
    rejected("InvalidTag", s3.put_object, Tagging="a=1&a=2", **copy)
    rejected("PreconditionFailed", s3.copy_object, status=412, CopySource=source, CopySourceIfMatch='"0"', **copy)


@check
def a_copy_onto_itself_must_change_something(cluster):
    s3, at = cluster.s3, {"Bucket": cluster.bucket("k"), "Key": "k"}
    assert "copy an object to itself" in rejected("InvalidRequest", s3.copy_object, CopySource=at, **at)
    s3.copy_object(CopySource=at, MetadataDirective="REPLACE", Metadata={"m": "new"}, **at)
    equal(s3.head_object(**at)["Metadata"], {"m": "new"})


@check
def deletes_remove_only_their_keys(cluster):
    s3, bucket = cluster.s3, cluster.bucket("a", " a ", "b", "c", "dir/kept")
    keys = [" a ", "missing", "dir", "dir/", "x/../a"]
    reply = s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": key} for key in keys]})
    equal([deleted["Key"] for deleted in reply["Deleted"]], keys[:-1])
    equal([(error["Key"], error["Code"]) for error in reply["Errors"]], [("x/../a", "InvalidArgument")])
    many = [{"Key": f"{n:0200}"} for n in range(200)]
    rejected("MalformedXML", s3.delete_objects, Bucket=bucket, Delete={"Objects": many * 6})
    quiet = {"Objects": [*many, {"Key": "b", "VersionId": "null"}], "Quiet": True}
    assert "Deleted" not in s3.delete_objects(Bucket=bucket, Delete=quiet)
    s3.delete_object(Bucket=bucket, Key="c")
    equal(cluster.keys(bucket), ["a", "dir/kept"])


@check
def multipart_uploads(cluster):
    s3, bucket, data = cluster.s3, cluster.bucket("0123456789"), os.urandom(5 * MIB)

    def begin(key):
        at = {"Bucket": bucket, "Key": key}
        return at | {"UploadId": s3.create_multipart_upload(ContentType="a/b", **at)["UploadId"]}

    upload, abandoned = begin("joined"), begin("abandoned")
    first = cluster.other.upload_part(PartNumber=1, Body=data, **upload)
    second = s3.upload_part_copy(PartNumber=3, CopySource=f"{bucket}/0123456789", CopySourceRange="bytes=2-4", **upload)
    # SeaweedFS 4.18 repeats the last part of a page on the next one.
    size = 1000 if "STORE_URL" in os.environ else 1
    pages = s3.get_paginator("list_parts").paginate(PaginationConfig={"PageSize": size}, **upload)
    equal([(part["PartNumber"], part["Size"]) for part in pages.search("Parts") if part], [(1, 5 * MIB), (3, 3)])
    pages = s3.get_paginator("list_multipart_uploads").paginate(Bucket=bucket, PaginationConfig={"PageSize": 1})
    equal(sorted(found["Key"] for found in pages.search("Uploads") if found), ["abandoned", "joined"])
    rejected("NoSuchUpload", s3.upload_part, status=404, PartNumber=1, Body=b"x", **upload | {"Key": "another"})

    parts = [{"PartNumber": 1, "ETag": first["ETag"]}, {"PartNumber": 3, "ETag": second["CopyPartResult"]["ETag"]}]
    complete = s3.complete_multipart_upload
    rejected("InvalidPartOrder", complete, MultipartUpload={"Parts": parts[::-1]}, **upload)
    rejected("InvalidPart", complete, MultipartUpload={"Parts": [parts[0] | {"ETag": "0" * 32}]}, **upload)
    done, retried = (complete(MultipartUpload={"Parts": parts}, **upload) for _ in range(2))
    equal((done["Location"], done["ETag"]), (f"{cluster.endpoints[0]}/{bucket}/joined", retried["ETag"]))
    assert cluster.read(bucket, "joined") == data + b"234"
    equal(s3.head_object(Bucket=bucket, Key="joined")["ContentType"], "a/b")
    s3.abort_multipart_upload(**abandoned)
    assert "Uploads" not in s3.list_multipart_uploads(Bucket=bucket)


@check
def the_transfer_manager_works(cluster):
    bucket, data, back = cluster.bucket(), os.urandom(9 * MIB), io.BytesIO()
    cluster.s3.upload_fileobj(io.BytesIO(data), bucket, "file")
    cluster.other.download_fileobj(bucket, "file", back)
    assert back.getvalue() == data
    last = cluster.s3.get_object(Bucket=bucket, Key="file", PartNumber=2)
    assert (last["Body"].read(), last["PartsCount"]) == (data[8 * MIB :], 2)


def begin_upload(s3, bucket, length):
    """The connection of an upload that waits for 100 Continue."""
    url = urllib.parse.urlsplit(s3.generate_presigned_url("put_object", {"Bucket": bucket, "Key": "slow"}))
    connection = socket.create_connection((url.hostname, url.port), timeout=60)
    head = f"PUT {url.path}?{url.query} HTTP/1.1\r\nHost: {url.netloc}\r\nContent-Length: {length}\r\n"
    connection.sendall(f"{head}Expect: 100-continue\r\n\r\n".encode())
    return connection


@check
def an_abandoned_upload_leaves_the_old_object(cluster):
    bucket = cluster.bucket()
    cluster.s3.put_object(Bucket=bucket, Key="slow", Body=b"old")
    for _ in range(20):
        with begin_upload(cluster.s3, bucket, MIB) as connection:
            assert b" 100 " in connection.recv(999)
            # This read also gives the upload time to reach the store.
            equal(cluster.read(bucket, "slow"), b"old")
    equal(cluster.s3.head_object(Bucket=bucket, Key="slow")["ContentType"], "binary/octet-stream")


@check
def an_upload_does_not_outlive_its_bucket(cluster):
    for length in (2, MIB):
        bucket = cluster.bucket()
        with begin_upload(cluster.s3, bucket, length) as connection:
            assert b" 100 " in connection.recv(999)
            cluster.s3.delete_bucket(Bucket=bucket)
            # This read makes the node catch up.
            cluster.s3.list_buckets()
            connection.sendall(bytes(length))
            equal(connection.recv(12), b"HTTP/1.1 404")


@check
def stalled_presigned_uploads_leave_room_for_other_calls(cluster):
    bucket = cluster.bucket()
    s3 = cluster.admin.user(allow("s3:*")).client("s3", retries={"total_max_attempts": 1})
    with contextlib.ExitStack() as stack:
        for _ in range(300):
            stack.enter_context(begin_upload(s3, bucket, 2))
        s3.put_object(Bucket=bucket, Key="k")
        s3.head_object(Bucket=bucket, Key="k")
