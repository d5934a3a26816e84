#!/usr/bin/env python3
"""S3 event notifications, and delivery streams as subscribers, check by check.

    events_conformance.py URL [URL ...]

The URLs are the nodes of one cluster in `enforce` mode that has a store.
"""

from checks.events import buckets, streams  # noqa: F401
from cluster import main
from events_cluster import Events

if __name__ == "__main__":
    main(Events)
