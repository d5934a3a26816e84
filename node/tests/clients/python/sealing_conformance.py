"""Queues, topics and streams with a KMS key."""

import cluster
from checks.sealing import queues, streams, topics  # noqa: F401
from sealing_cluster import Sealing

if __name__ == "__main__":
    cluster.main(Sealing)
