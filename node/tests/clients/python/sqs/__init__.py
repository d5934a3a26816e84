"""SQS, and the frameworks that use it."""
