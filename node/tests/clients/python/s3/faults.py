#!/usr/bin/env python3
"""The gateway in front of a store that misbehaves, which this script plays at the port STORE_PORT.

    s3/faults.py URL

It also waits for the node to give up on a silent store, which takes 30 seconds.
"""

import http.server
import os
import sys
import threading

from botocore.exceptions import BotoCoreError

from s3.checks import MIB, answered
from s3.checks import http as connections
from support.cluster import client, equal, rejected

STREAMED_BYTES = 32 * MIB
has_begun, is_over, kept = threading.Event(), threading.Event(), set()


def response(status, body=b"", length=None, headers=b""):
    length = len(body) if length is None else length
    return b"HTTP/1.1 %d X\r\nConnection: close\r\nContent-Length: %d\r\n%s\r\n%s" % (status, length, headers, body)


FAULTS = {
    "closed": b"",
    "noise": b"\x00\xff not HTTP\r\n\r\n",
    "page": response(200, b"<html>Welcome</html>"),
    "late-error": response(200, b"<Error><Code>InternalError</Code></Error>", headers=b"ETag: 1\r\n"),
    "denied": response(403, b"<Error><Code>AccessDenied</Code><Message>store-key</Message></Error>"),
    "moved": response(307, headers=b"Location: /bucket/page\r\n"),
    "full": response(507),
    "nested": response(500, b"<a>" * 20_000),
    "cut": response(200, b"half", length=8),
}


class Store(http.server.BaseHTTPRequestHandler):
    def do_HEAD(self):
        self.wfile.write(response(200 if "/" in self.path.strip("/") else 404))

    def do_PUT(self):
        key, length = self.path.rpartition("/")[2], int(self.headers.get("Content-Length", 0))
        if key == "bucket":
            self.wfile.write(response(200))
        elif self.path.startswith("/bucket//"):
            self.with_empty_segment()
        elif self.path.startswith("/bucket?"):
            listed = "".join(f"<Contents><Key>{key}</Key><Size>0</Size><ETag/><LastModified/></Contents>" for key in kept)
            self.wfile.write(response(200, f"<List><IsTruncated>false</IsTruncated>{listed}</List>".encode()))
        elif key == "hung":
            is_over.wait()
        elif key == "streamed":
            self.rfile.read(MIB)
            has_begun.set()
            self.rfile.read(length - MIB)
            self.wfile.write(response(200, headers=b"ETag: 1\r\n"))
        elif key == "endless":
            self.wfile.write(response(200, bytes(MIB), length=1 << 40))
            is_over.wait()
        else:
            self.rfile.read(length)
            self.wfile.write(FAULTS[key])

    def with_empty_segment(self):
        """Unlike SeaweedFS, this store keeps such keys."""
        (kept.add if self.command == "PUT" else kept.remove)(self.path.removeprefix("/bucket/"))
        self.wfile.write(response(200, headers=b"ETag: 1\r\n"))

    do_GET = do_DELETE = do_PUT


def slow_upload():
    yield bytes(2 * MIB)
    assert has_begun.wait(15), "the store got nothing before the end of the upload"
    yield bytes(STREAMED_BYTES - 2 * MIB)


def main(endpoint):
    s3 = client(endpoint, service="s3", retries={"total_max_attempts": 1})

    def unavailable(call, key, **arguments):
        message = rejected("ServiceUnavailable", call, status=503, Bucket="bucket", Key=key, **arguments)
        assert "object store" in message and "store-key" not in message, message

    server = http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["STORE_PORT"])), Store)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    # The node runs with --quota-buckets 1.
    s3.create_bucket(Bucket="bucket")
    rejected("TooManyBuckets", s3.create_bucket, Bucket="second")
    s3.put_object(Bucket="bucket", Key="/a//b")
    equal(kept, {"/a//b"}, "the keys in the store, without the node's own probe")
    for fault in FAULTS:
        unavailable(s3.put_object, fault, Body=b"data")
        unavailable(s3.copy_object, fault, CopySource="bucket/source")
    try:
        sys.exit(f"a cut download looked complete: {s3.get_object(Bucket='bucket', Key='cut')['Body'].read()}")
    except BotoCoreError:
        pass

    url = s3.generate_presigned_url("put_object", {"Bucket": "bucket", "Key": "streamed"})
    answered(connections.request("PUT", url, body=slow_upload(), headers={"Content-Length": str(STREAMED_BYTES)}), 200)
    equal(s3.get_object(Bucket="bucket", Key="endless")["Body"].read(4), bytes(4), "the start of a terabyte")
    unavailable(s3.put_object, "hung", Body=b"data")
    is_over.set()
    server.shutdown()
    server.server_close()
    unavailable(s3.put_object, "nobody-listens")


if __name__ == "__main__":
    main(sys.argv[1])
