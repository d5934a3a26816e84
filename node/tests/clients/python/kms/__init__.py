"""KMS, and the queues, topics and streams that it encrypts."""
