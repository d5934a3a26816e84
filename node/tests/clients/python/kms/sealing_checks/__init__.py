"""Checks of bodies that are encrypted under KMS keys."""
