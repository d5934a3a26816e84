#!/usr/bin/env python3
"""What applications on boto3 and on the AWS Encryption SDK rely on in KMS. The nodes must be in enforce mode.

    kms/conformance.py URL [URL ...]
"""

from kms.checks import access, encryption_sdk, keys  # noqa: F401
from support.cluster import main

if __name__ == "__main__":
    main(covers=[("kms", "json")])
