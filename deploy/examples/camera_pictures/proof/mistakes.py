"""Changes to the consumer, for --break. With each of them, a claim of the example must fail."""

# After an outage, the consumer skips what it has missed.
MISTAKES = {
    "resumes_now": ('"CONTINUATION_TOKEN", "ContinuationToken": checkpoint.read_text()', '"NOW"'),
}
CHOICES = list(MISTAKES)
