"""Reads the audit log that the nodes of `access.rs` share."""

import json
import os
import pathlib

from support.wait import until


def content():
    return pathlib.Path(os.environ["AUDIT_LOG"]).read_text()


def record(name, containing):
    """Waits for a record of the operation `name` that contains a string."""

    def find():
        records = (json.loads(line) for line in content().split("\n")[:-1] if containing in line)
        return next((found for found in records if found["eventName"] == name), None)

    return until(f"a record of {name} with {containing}", find, pause=0.05)
