"""Queues, topics and streams with a KMS key."""

from kms.sealing_checks import queues, streams, topics  # noqa: F401
from kms.sealing_clients import Sealing
from support import cluster

if __name__ == "__main__":
    cluster.main(Sealing)
