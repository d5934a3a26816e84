"""Changes to the script, for --break. With each of them, a claim of the example must fail."""

# A window closes at the first later click, so clicks that were overtaken are left out.
MISTAKES = {"no_delay": ("clicked - INTERVAL '10' SECOND", "clicked")}
CHOICES = list(MISTAKES)
