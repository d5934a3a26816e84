"""Lambda and its runners. The name ends in an underscore because `lambda` is a keyword."""
