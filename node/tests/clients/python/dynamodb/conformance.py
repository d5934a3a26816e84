#!/usr/bin/env python3
"""What the Kinesis Client Library and the DynamoDB lock client rely on in DynamoDB, check by check.

    dynamodb/conformance.py URL [URL ...]

The URLs are the nodes of one cluster. Calls of one check go to different nodes on purpose.
"""

from dynamodb.checks import errors, items, leases, locks, tables, transactions  # noqa: F401
from dynamodb.clients import Tables
from support.cluster import main

if __name__ == "__main__":
    main(Tables, covers=[("dynamodb", "json")])
