#!/usr/bin/env python3
"""Services seldom depend on each other, and their shared parts depend on no service."""

import sys
from pathlib import Path

from crates import dependencies

SERVICES = Path("node/services")
SHARED = Path("node/shared")
# The admin calls report on all services.
ADMIN = SERVICES / "admin"
EDGES_MAX = 8


def main():
    edges = sorted((user, used) for user, uses in dependencies().items() for used in uses if used.parent == SERVICES)
    errors = [f"{user} must not depend on {used}" for user, used in edges if user.is_relative_to(SHARED)]
    between = [(user, used) for user, used in edges if user.is_relative_to(SERVICES) and user != ADMIN]
    if len(between) > EDGES_MAX:
        errors.append(f"{len(between)} dependencies between services, above {EDGES_MAX}; see {SHARED}/README.md")
        errors += [f"  {user.name} -> {used.name}" for user, used in between]
    for error in errors:
        print(error)
    return bool(errors)


if __name__ == "__main__":
    sys.exit(main())
