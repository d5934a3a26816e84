"""Waits for a condition. This module needs only the standard library."""

import time

TIMEOUT_SECONDS = 120


def until(what, probe, seconds=TIMEOUT_SECONDS, pause=0.1, retry_on=(), details=None):
    """Polls `probe`, and returns its first true result. Fails after `seconds`.

    The exceptions in `retry_on` count as a false result. `details` returns more text for the failure.
    """
    deadline, error = time.monotonic() + seconds, None
    while True:
        try:
            if found := probe():
                return found
        except retry_on as raised:
            error = raised
        if time.monotonic() >= deadline:
            more = f": {details()}" if details else ""
            raise AssertionError(f"waited {seconds} s for {what}{more}") from error
        time.sleep(pause)
