"""The parts of `all_settings.py`. A module with a class of `Inputs` is named for its service."""
