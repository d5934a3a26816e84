#!/usr/bin/env python3
"""What applications on boto3 rely on in Kinesis Data Streams, check by check.

    kinesis/conformance.py URL [URL ...]

The URLs are the nodes of one cluster. Calls of one check go to different nodes on purpose. With
KINESIS_IN_CBOR=1 they are made in the protocol of the Java clients.
"""

from kinesis.checks import (  # noqa: F401
    aggregation, consumers, metrics, producers, records, settings, shards)
from kinesis.clients import Streams
from support.cluster import main
from support.replies import KINESIS_PROTOCOL

if __name__ == "__main__":
    main(Streams, covers=[("kinesis", KINESIS_PROTOCOL), ("cloudwatch", "json", lambda name: name == "PutMetricData")])
