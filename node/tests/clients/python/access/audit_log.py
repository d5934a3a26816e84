"""Reads the audit log that the nodes of `access.rs` share."""

import json
import os
import pathlib
import time


def content():
    return pathlib.Path(os.environ["AUDIT_LOG"]).read_text()


def eventually(attempt):
    """Polls until `attempt` returns something true, and returns that."""
    for _ in range(1200):
        if found := attempt():
            return found
        time.sleep(0.05)
    raise AssertionError("the awaited event did not happen")


def record(name, containing):
    """Waits for a record of the operation `name` that contains a string."""

    def find():
        records = (json.loads(line) for line in content().split("\n")[:-1] if containing in line)
        return next((found for found in records if found["eventName"] == name), None)

    return eventually(find)
