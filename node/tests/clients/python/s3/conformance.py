#!/usr/bin/env python3
"""S3 with boto3, on nodes in enforce mode. The same checks run on the directory store and on SeaweedFS.

    s3/conformance.py URL [URL ...] [--only NAME]

STORE_URL, STORE_KEY_ID and STORE_SECRET lead to a remote store. CERTIFICATE is the file that HTTPS clients trust.
"""

from s3.checks import HAS_STORE, Buckets, access, buckets, names, objects, policies, settings, signatures  # noqa: F401
from support.cluster import main

if __name__ == "__main__":
    # PostObject is in no model, and the directory has no lifecycles.
    of_s3 = ("s3", "rest-xml", lambda name: name != "PostObject" and (HAS_STORE or "LifecycleConfiguration" not in name))
    main(Buckets, covers=[of_s3])
