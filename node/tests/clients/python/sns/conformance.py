#!/usr/bin/env python3
"""What applications on boto3 rely on in SNS, check by check: topics that fan out to queues.

    sns/conformance.py URL [URL ...]

The URLs are the nodes of one cluster. Calls of one check go to different nodes on purpose. The expected
answers are those of AWS, as in `sqs/conformance.py`.
"""

from sns.checks import fifo_topics, filters, publishing, subscriptions, topics, undelivered  # noqa: F401
from sns.clients import Topics, needs_gateway
from support.cluster import main

if __name__ == "__main__":
    # `sns/gateways.py` covers the others.
    main(Topics, covers=[("sns", "query", lambda name: not needs_gateway(name))])
