"""The S3 gateway and its events."""
