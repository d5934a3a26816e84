"""STS, and IAM's policy simulator."""
