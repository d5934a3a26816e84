"""Checks of SNS by subject; importing a module registers its checks."""
