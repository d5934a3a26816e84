#!/usr/bin/env python3
"""What applications on boto3 rely on in SNS, check by check: topics that fan out to queues.

    sns_conformance.py URL [URL ...]

The URLs are the nodes of one cluster. Calls of one check go to different nodes on purpose. The expected
answers are those of AWS, as in `boto3_conformance.py`.
"""

from checks.sns import fifo_topics, filters, publishing, subscriptions, topics, undelivered  # noqa: F401
from cluster import main
from sns_cluster import Topics, needs_gateway

if __name__ == "__main__":
    # `sns_gateways.py` covers the others.
    main(Topics, covers=[("sns", "query", lambda name: not needs_gateway(name))])
