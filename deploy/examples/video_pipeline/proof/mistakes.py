"""Set-ups with one thing wrong, for --break. With each of them, a claim of the example must fail."""

import pipeline

# The broken video's message is deleted as if it had succeeded.
MISTAKES = {"ignores_failures": pipeline.MAPPING.clear}
CHOICES = list(MISTAKES)
