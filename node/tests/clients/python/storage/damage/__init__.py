"""The parts of `damage_matrix.py`."""
