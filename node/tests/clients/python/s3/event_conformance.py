#!/usr/bin/env python3
"""S3 event notifications, and delivery streams as subscribers, check by check.

    s3/event_conformance.py URL [URL ...]

The URLs are the nodes of one cluster in `enforce` mode that has a store.
"""

from s3.event_checks import buckets, streams  # noqa: F401
from s3.event_clients import Events
from support.cluster import main

if __name__ == "__main__":
    main(Events)
