"""Firehose, and the Glue tables that it reads."""
