"""The crates of the workspace, for the checks beside this file."""

import json
import subprocess
from functools import cache
from pathlib import Path


@cache
def dependencies():
    """For each crate's directory, the directories of the workspace's crates that it uses directly."""
    command = "cargo metadata --no-deps --offline --format-version 1".split()
    workspace = json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)

    def relative(path):
        return Path(path).relative_to(workspace["workspace_root"])

    return {
        relative(package["manifest_path"]).parent: {
            relative(used["path"]) for used in package["dependencies"] if "path" in used
        }
        for package in workspace["packages"]
    }


def crates():
    """The directory of each crate."""
    return sorted(dependencies())


def crate_of(path):
    """The directory of the crate that a file belongs to, or None."""
    return next((parent for parent in path.parents if parent in dependencies()), None)


def dependents(crate):
    """The crates that use a crate, directly or not."""
    found, left = set(), [crate]
    while left:
        used = left.pop()
        users = {user for user, uses in dependencies().items() if used in uses} - found
        found |= users
        left += users
    return found
