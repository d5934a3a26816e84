"""Kinesis Video Streams."""
