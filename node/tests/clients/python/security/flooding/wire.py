"""Requests as bytes. boto3 is too slow for a flood, and hides errors behind retries."""

import asyncio
import contextlib
import hashlib
import hmac
import json
import time
import urllib.parse

TARGETS = {
    "sqs": "AmazonSQS",
    "kinesis": "Kinesis_20131202",
    "dynamodb": "DynamoDB_20120810",
    "kms": "TrentService",
    "logs": "Logs_20140328",
    "glue": "AWSGlue",
    "firehose": "Firehose_20150804",
    "kinesisanalytics": "KinesisAnalytics_20180523",
}
VERSIONS = {"sns": "2010-03-31", "iam": "2010-05-08", "monitoring": "2010-08-01", "autoscaling": "2011-01-01"}


def head(headers, length, path="/", method="POST"):
    lines = [f"{method} {path} HTTP/1.1", f"content-length: {length}", *(f"{name}: {value}" for name, value in headers.items())]
    return "\r\n".join([*lines, "", ""]).encode()


def request(keys, service, operation, members, region="us-east-1"):
    """A call, signed unless `keys` is None. An operation that starts with a slash is a REST path."""
    now, path = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), "/"
    headers = {"host": "localhost", "x-amz-date": now}
    if service in VERSIONS:
        body = urllib.parse.urlencode({"Action": operation, "Version": VERSIONS[service], **members}).encode()
        headers["content-type"] = "application/x-www-form-urlencoded"
    elif operation.startswith("/"):
        body, path = json.dumps(members).encode(), operation
        headers["content-type"] = "application/json"
    else:
        body = json.dumps(members).encode()
        version = "1.0" if service in ("sqs", "dynamodb") else "1.1"
        headers |= {"content-type": f"application/x-amz-json-{version}", "x-amz-target": f"{TARGETS[service]}.{operation}"}
    if keys:
        names, scope = sorted(headers), f"{now[:8]}/{region}/{service}/aws4_request"
        lines = [*(f"{name}:{headers[name]}" for name in names), "", ";".join(names)]
        canonical = "\n".join(["POST", path, "", *lines, hashlib.sha256(body).hexdigest()])
        key = f"AWS4{keys[1]}".encode()
        for part in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(canonical.encode()).hexdigest()}"]:
            key = hmac.digest(key, part.encode(), "sha256")
        headers["authorization"] = f"AWS4-HMAC-SHA256 Credential={keys[0]}/{scope}, SignedHeaders={';'.join(names)}, Signature={key.hex()}"
    return head(headers, len(body), path) + body


class Link:
    """A connection from a given address of loopback."""

    def __init__(self, address, source="127.0.0.1", **options):
        self.address, self.options = address, {"local_addr": (source, 0), **options}
        self.reader = self.writer = None

    async def send(self, data):
        if not self.writer:
            self.reader, self.writer = await asyncio.open_connection(*self.address, **self.options)
        self.writer.write(data)
        await self.writer.drain()

    async def call(self, data):
        """The status and the body of the reply. A broken connection has the status 0."""
        try:
            await self.send(data)
            lines = (await self.reader.readuntil(b"\r\n\r\n")).decode().lower().split("\r\n")
            headers = dict(line.split(": ", 1) for line in lines[1:] if line)
            body = await self.reader.readexactly(int(headers.get("content-length", 0)))
        except (OSError, EOFError) as error:
            self.close()
            return 0, repr(error)
        if headers.get("connection") == "close":
            self.close()
        return int(lines[0].split()[1]), body.decode(errors="replace")

    async def until_closed(self):
        while await self.reader.read(1 << 16):
            pass

    def close(self):
        if self.writer:
            self.writer.transport.abort()
        self.writer = None


async def for_seconds(seconds, loads):
    """Runs the loads side by side until the time is up. A failure in one of them is raised."""
    tasks = [asyncio.ensure_future(load) for load in loads]
    with contextlib.suppress(asyncio.TimeoutError):
        await asyncio.wait_for(asyncio.gather(*tasks), seconds)
