"""Helpers for the tests of access."""

from support.cluster import rejected


def denied(call, **arguments):
    """Asserts that a call is denied, with SNS's code or the usual one. Returns the message."""
    return rejected(("AccessDenied", "AuthorizationError"), call, status=403, **arguments)
