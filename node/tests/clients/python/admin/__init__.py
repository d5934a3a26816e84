"""Millrace's admin calls, and the console's HTTP interface."""
