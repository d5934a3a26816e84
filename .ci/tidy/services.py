#!/usr/bin/env python3
"""Services seldom depend on each other, their shared parts depend on no service, and the code of the
engine and of the core names none. Comments and tests may name a service as an example."""

import re
import sys
from pathlib import Path

from crates import dependencies

SERVICES = Path("node/services")
SHARED = Path("node/shared")
# The admin calls report on all services.
ADMIN = SERVICES / "admin"
EDGES_MAX = 8

GENERIC = [Path("raft/src"), Path("node/core/src")]
# Services are named after their directories, and some have a second name.
NAMES = {path.name for path in SERVICES.iterdir() if path.is_dir()} - {"admin", "logs"}
NAMES |= {"dynamo", "flink", "kinesisvideo"}
ALLOWED = [
    "Arn::iam(",  # The ARN of a principal, which every access check needs.
    '"IAMUser"',  # A type of principal in the audit trail, as CloudTrail spells it.
    "--lambda-endpoint",  # The flag that fills the core's table of function URLs.
]
STRING_OR_COMMENT = re.compile(r'("(?:[^"\\]|\\.)*"|\'\\?"\')|//[^\n]*', re.S)
# One word of a name in any case style: `KmsKey` and `KMS_KEY` have two.
WORD = re.compile(r"[A-Z]?[a-z]+\d*|[A-Z]+\d*(?![a-z])")


def named_services():
    """An error for each line of generic code that names a service."""
    for path in sorted(path for root in GENERIC for path in root.rglob("*.rs")):
        if "tests" in path.with_suffix("").parts:
            continue
        code = path.read_text().split("#[cfg(test)]\nmod tests {")[0]
        code = STRING_OR_COMMENT.sub(lambda found: found[1] or "", code)
        for allowed in ALLOWED:
            code = code.replace(allowed, "")
        for number, line in enumerate(code.splitlines(), 1):
            words = [word.lower() for word in WORD.findall(line)]
            # Pairs find names such as `CloudWatch`.
            for name in sorted(NAMES & {*words, *map(str.__add__, words, words[1:])}):
                yield f"{path}:{number}: names the service {name}"


def main():
    edges = sorted((user, used) for user, uses in dependencies().items() for used in uses if used.parent == SERVICES)
    errors = [f"{user} must not depend on {used}" for user, used in edges if user.is_relative_to(SHARED)]
    between = [(user, used) for user, used in edges if user.is_relative_to(SERVICES) and user != ADMIN]
    if len(between) > EDGES_MAX:
        errors.append(f"{len(between)} dependencies between services, above {EDGES_MAX}; see {SHARED}/README.md")
        errors += [f"  {user.name} -> {used.name}" for user, used in between]
    errors += named_services()
    for error in errors:
        print(error)
    return bool(errors)


if __name__ == "__main__":
    sys.exit(main())
