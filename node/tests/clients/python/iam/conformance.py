#!/usr/bin/env python3
"""IAM's entities, their permissions and their consistency, check by check.

    iam/conformance.py URL [URL ...]

The URLs are the nodes of one cluster in `enforce` mode. Each check has an account of its own, and its calls go to
the nodes in turn. ROOT_FILE names their `--root-credentials-file`.
"""

from iam.checks import consistency, entities, managed, permissions  # noqa: F401
from iam.clients import Account
from support.cluster import main

if __name__ == "__main__":
    # Nobody has a login profile to delete, and simulations have checks of their own.
    main(Account, covers=[("iam", "query", lambda name: not name.startswith(("DeleteLoginProfile", "Simulate")))])
