"""Checksums, signed chunks, presigned URLs and forms."""

import base64
import hashlib
import os
import zlib

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from s3.checks import MIB, answered, http
from support.cluster import check, equal
from support.identities import REGION, allow
from support.wait import until

CHUNK_BYTES = 64 << 10


def sha256(data):
    return hashlib.sha256(data).hexdigest()


def signed(cluster, path, payload_hash, headers):
    """A signed PUT without its body, and the signer."""
    request = AWSRequest("PUT", f"{cluster.endpoints[0]}/{path}", headers)
    signer = S3SigV4Auth(Credentials(cluster.admin.key, cluster.admin.secret), "s3", REGION)
    signer.payload = lambda _: payload_hash
    signer.add_auth(request)
    return request, signer


def put(request, body):
    return http.request("PUT", request.url, body=body, headers=dict(request.headers))


def chunked(cluster, path, data, has_trailer):
    """An upload with signed chunks, as the SDK for Java sends it over HTTP."""
    headers = {"x-amz-decoded-content-length": str(len(data)), "content-encoding": "aws-chunked"}
    headers |= {"x-amz-trailer": "x-amz-checksum-crc32"} if has_trailer else {}
    request, signer = signed(cluster, path, "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" + "-TRAILER" * has_trailer, headers)
    chain = [request.headers["Authorization"][-64:]]

    def sign(kind, *hashes):
        lines = [f"AWS4-HMAC-SHA256-{kind}", request.context["timestamp"], signer.credential_scope(request), chain[-1]]
        chain.append(signer.signature("\n".join([*lines, *hashes]), request))
        return chain[-1].encode()

    body = b""
    for chunk in [*(data[at : at + CHUNK_BYTES] for at in range(0, len(data), CHUNK_BYTES)), b""]:
        body += b"%x;chunk-signature=%s\r\n%s\r\n" % (len(chunk), sign("PAYLOAD", sha256(b""), sha256(chunk)), chunk)
    if has_trailer:
        line = b"x-amz-checksum-crc32:" + base64.b64encode(zlib.crc32(data).to_bytes(4, "big"))
        body = body[:-2] + line + b"\r\nx-amz-trailer-signature:%s\r\n\r\n" % sign("TRAILER", sha256(line + b"\n"))
    return request, body


@check
def a_body_with_a_wrong_checksum_is_never_stored(cluster):
    bucket = cluster.bucket("old")
    for size in (0, 10, 9 * MIB):
        for code, payload_hash, headers in [
            ("XAmzContentSHA256Mismatch", sha256(b"other"), {}),
            ("BadDigest", "UNSIGNED-PAYLOAD", {"x-amz-checksum-crc32": "AAAAAQ=="}),
            ("BadDigest", "UNSIGNED-PAYLOAD", {"content-md5": "A" * 22 + "=="}),
        ]:
            answered(put(signed(cluster, f"{bucket}/old", payload_hash, headers)[0], bytes(size)), 400, code)
            equal(cluster.read(bucket, "old")[:20], b"old")
    for algorithm in ("SHA1", "SHA256"):
        reply = cluster.s3.put_object(Bucket=bucket, Key="new", Body=b"data", ChecksumAlgorithm=algorithm)
        equal(base64.b64decode(reply[f"Checksum{algorithm}"]), hashlib.new(algorithm, b"data").digest())
    equal(cluster.read(bucket, "old")[:20], b"old")


@check
def every_chunk_and_the_trailer_are_verified(cluster):
    bucket, data = cluster.bucket(), os.urandom(5 * CHUNK_BYTES + 100)
    for has_trailer in (False, True):
        request, body = chunked(cluster, f"{bucket}/forged", data, has_trailer)
        for at in (1000, body.rindex(data[-50:]), len(body) - 10):
            answered(put(request, body[:at] + bytes([body[at] ^ 1]) + body[at + 1 :]), 403, "SignatureDoesNotMatch")
        answered(put(request, body[: body.rindex(b"0;chunk")]), 400, "IncompleteBody")
        answered(put(*chunked(cluster, f"{bucket}/{has_trailer}", data, has_trailer)), 200)
        found = cluster.s3.get_object(Bucket=bucket, Key=str(has_trailer))
        assert found["Body"].read() == data and "ContentEncoding" not in found
    equal(cluster.keys(bucket), ["False", "True"])


def over_https_boto3_sends_a_trailer(cluster):
    bucket, data, hashes = cluster.bucket(), os.urandom(2 * MIB + 1), []
    session = boto3.Session(cluster.admin.key, cluster.admin.secret, region_name=REGION)
    url = cluster.endpoints[0].replace("http:", "https:")
    s3 = session.client("s3", endpoint_url=url, verify=os.environ["CERTIFICATE"])
    s3.meta.events.register("before-send", lambda request, **_: hashes.append(request.headers["X-Amz-Content-SHA256"]))
    for body in (b"", data):
        s3.put_object(Bucket=bucket, Key="k", Body=body)
        assert cluster.read(bucket, "k") == body
    equal(set(hashes), {b"STREAMING-UNSIGNED-PAYLOAD-TRAILER"})


if "CERTIFICATE" in os.environ:
    check(over_https_boto3_sends_a_trailer)


def presigners(cluster, bucket):
    """Clients of a session with a token, for versions 2 and 4."""
    user = cluster.admin.user(allow("s3:*", f"arn:aws:s3:::{bucket}*"))
    session = user.session(user.client("sts").get_session_token())
    return [session.client("s3", signature_version=version) for version in ("s3", "s3v4")]


@check
def a_presigned_url_allows_one_call(cluster):
    bucket, forbidden = cluster.bucket("secret"), cluster.bucket("secret")
    at, wrong = {"Bucket": bucket, "Key": "upload a+ü"}, (403, "SignatureDoesNotMatch")
    for s3 in presigners(cluster, bucket):
        data, headers = os.urandom(9), {"Content-Type": "a/b", "x-amz-meta-m": "1"}
        url = s3.generate_presigned_url("put_object", at | {"ContentType": "a/b", "Metadata": {"m": "1"}})
        answered(http.request("PUT", url, body=data, headers=headers), 200)
        answered(http.request("PUT", url, headers=headers | {"Content-Type": "text/html"}), *wrong)
        answered(http.request("PUT", url, headers=headers | {"x-amz-copy-source": f"{bucket}/secret"}), *wrong)
        answered(http.request("PUT", f"{url}&x-amz-copy-source={bucket}/secret", headers=headers), *wrong)

        url = s3.generate_presigned_url("get_object", at | {"ResponseContentDisposition": "attachment; filename=a"})
        reply = answered(http.request("GET", url), 200)
        equal((reply.data, reply.headers["Content-Disposition"]), (data, "attachment; filename=a"))
        url = s3.generate_presigned_url("get_object", at)
        for method, changed in [("DELETE", url), ("GET", url.replace("upload", "other")), ("GET", f"{url}&tagging")]:
            answered(http.request(method, changed), *wrong)
        answered(http.request("GET", s3.generate_presigned_url("list_objects", {"Bucket": bucket})), 200)
        url = s3.generate_presigned_url("get_object", {"Bucket": forbidden, "Key": "secret"})
        answered(http.request("GET", url), 403, "AccessDenied")
        url = s3.generate_presigned_url("get_object", at, ExpiresIn=1)
        until("the end of the URL", lambda: b"Request has expired" in http.request("GET", url).data, seconds=30)
    asked = {"Origin": "https://app.example", "Access-Control-Request-Method": "PUT"}
    equal(http.request("OPTIONS", url, headers=asked).headers["Access-Control-Allow-Methods"], "PUT")


@check
def a_form_is_held_to_its_policy(cluster):
    bucket, large = cluster.bucket(), os.urandom(9 * MIB)
    free = [["starts-with", f"${name}", ""] for name in ("success_action_status", "success_action_redirect")]
    conditions = [["content-length-range", 2, len(large)], ["starts-with", "$Content-Type", "image/"], *free]

    def post(form, data=b"data", name="denied", **changes):
        fields = {**form["fields"], "Content-Type": "image/png", **changes, "file": (name, data), "submit": "Send"}
        return http.request("POST", form["url"], fields=fields)

    for s3 in presigners(cluster, bucket):
        form = s3.generate_presigned_post(bucket, "in/${filename}", Conditions=list(conditions))
        answered(post(form, name="small"), 204)
        for changes in ({"key": "out/k"}, {"Content-Type": "image/a,text/html"}, {"x-amz-meta-extra": "1"}):
            answered(post(form, **changes), 403, "AccessDenied")
        answered(post(form, name=".."), 400, "InvalidArgument")
        answered(post(form, b"1"), 400, "EntityTooSmall")
        expired = s3.generate_presigned_post(bucket, "k", Conditions=list(conditions), ExpiresIn=-60)
        assert b"expired" in answered(post(expired), 403, "AccessDenied").data
        answered(post(expired, policy=form["fields"]["policy"]), 403, "SignatureDoesNotMatch")
    answered(post(form | {"fields": {"key": "unsigned"}}), 403, "AccessDenied")
    answered(post(form, padding="x" * 30_000), 400, "MalformedPOSTRequest")
    answered(post(form, large + b"!"), 400, "EntityTooLarge")
    assert b"<Key>in/large</Key>" in answered(post(form, large, "large", success_action_status="201"), 201).data
    reply = answered(post(form, name="small", success_action_redirect="https://app.example/done"), 303)
    assert reply.headers["Location"].startswith(f"https://app.example/done?bucket={bucket}&key=in%2Fsmall&etag=")
    equal(cluster.keys(bucket), ["in/large", "in/small"])
    assert (cluster.read(bucket, "in/small"), cluster.read(bucket, "in/large")) == (b"data", large)
    equal(cluster.s3.head_object(Bucket=bucket, Key="in/large")["ContentType"], "image/png")
    until("the failed upload's removal", lambda: "Uploads" not in cluster.s3.list_multipart_uploads(Bucket=bucket), seconds=30)
