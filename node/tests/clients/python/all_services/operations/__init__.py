"""The parts of `all_operations.py`."""
