"""The parts of `floods.py`. All loads go to loopback, and end at a deadline."""
