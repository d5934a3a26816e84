"""Checks of the paths between buckets, topics, queues and delivery streams."""
