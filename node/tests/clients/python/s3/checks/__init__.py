"""Checks of S3, and their helpers."""

import os
import re

import urllib3

from support.cluster import equal
from support.identities import root, unique

MIB = 1 << 20
# Whether the store is SeaweedFS, and not the directory of `dev`.
HAS_STORE = "STORE_URL" in os.environ
AES256 = {"Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}, "BucketKeyEnabled": False}]}
EXPIRY = {"ID": "old", "Status": "Enabled", "Filter": {"Prefix": "old/"}, "Expiration": {"Days": 3}}
http = urllib3.PoolManager(retries=False, timeout=60)


class Buckets:
    """The nodes. `s3` and `other` are the root's clients of two of them."""

    def __init__(self, endpoints):
        self.endpoints, self.admin = endpoints, root(endpoints)
        self.s3, self.other = (self.admin.client("s3", node) for node in (0, 1))

    def for_one_check(self):
        return self

    def clean(self):
        """The cluster is discarded."""

    def bucket(self, *keys):
        """A new bucket's name. Each object holds its own key."""
        name = unique("bucket")
        self.s3.create_bucket(Bucket=name)
        for key in keys:
            self.s3.put_object(Bucket=name, Key=key, Body=key.encode())
        return name

    def read(self, bucket, key, **options):
        return self.other.get_object(Bucket=bucket, Key=key, **options)["Body"].read()

    def keys(self, bucket):
        return [found["Key"] for found in self.other.list_objects_v2(Bucket=bucket).get("Contents", [])]


def on_loopback(client):
    """Sends a client's requests to 127.0.0.1, whatever host they name."""

    def redirect(request, **_):
        host = urllib3.util.parse_url(request.url)
        request.headers["Host"] = host.netloc
        request.url = request.url.replace(host.host, "127.0.0.1", 1)

    client.meta.events.register("before-send", redirect)
    return client


def answered(reply, status, code=None):
    """Demands the status and the error code of a raw reply."""
    found = re.search(rb"<Code>(\w+)</Code>", reply.data)
    equal((reply.status, found and found[1].decode()), (status, code), f"reply {reply.data[:300]}")
    return reply
