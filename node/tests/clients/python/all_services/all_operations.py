#!/usr/bin/env python3
"""Tries every served operation as callers who must be refused, and then as one who is allowed.

    all_operations.py --session FILE [--issue] URL [URL ...]

The operations are those in the tables of `api/services`. One without a valid input fails. A run with `--issue` comes
first, while the nodes' clocks are an hour behind. It writes a session to FILE, which has expired by the second run.

Each operation that writes gets a new account with resources (`operations/scenes.py`). Their state is the replies of
all the service's reads. Refused calls must leave it as it is. The allowed call must change it, which shows that a
change would be noticed. `operations/rules.py` has the expected errors and permissions.
"""

import argparse
import json
import sys
import traceback
from dataclasses import replace
from pathlib import Path

from all_services.operations import rules, scenes
from all_services.operations.analytics import Analytics
from all_services.operations.ec2 import Ec2
from all_services.operations.video import Video
from support.cluster import equal
from support.identities import allow, policy, root
from support.replies import API_SOURCES, DIRECTORIES, served
from support.signer import Signer
from support.wait import until

HOUR = 3600
SCENES = scenes.SCENES | {Analytics.service: Analytics, Ec2.service: Ec2, Video.service: Video}


class Trial:
    """An account with one service's resources, and the callers who try to use them."""

    def __init__(self, admin, expired, service, reads, first):
        self.admin, self.expired, self.service = admin, expired, service
        self.owner, self.stranger = admin.new_account(), admin.new_account()
        # Only an operation on the whole cluster is compared with reads of the whole cluster.
        self.reads = [read for read in reads if self.manager(read) in (self.owner, self.manager(first))]
        self.scene = SCENES[service](self.owner, first)
        self.nobody, self.user = self.owner.new_user("nobody"), self.owner.new_user("candidate")

    def run(self, operations):
        before = self.state()
        for operation in operations:
            self.refuse(operation)
        after = self.state()
        for read in before:
            equal(after[read], before[read], f"{read} after the refused calls")
        for operation in operations:
            self.permit(operation, before)

    def call(self, caller, operation):
        return caller.call(self.service, operation, self.scene.input(operation))

    def state(self):
        # Always from the same node, because queue URLs have its address.
        readers = {read: self.manager(read).at_each_node()[0] for read in self.reads}
        replies = {read: rules.lasting(self.call(reader, read).document) for read, reader in readers.items()}
        return replies | {"other state": self.scene.beyond_reads()}

    def manager(self, operation):
        return self.admin if f"{self.service}:{operation}" in rules.FOR_CLUSTER_ROOT else self.owner

    def give(self, *statements):
        self.owner.must("iam", "PutUserPolicy", UserName="candidate", PolicyName="p", PolicyDocument=policy(*statements))
        # A node may allow a data-plane call by the old policy for a moment. A read makes it catch up.
        for node in self.owner.at_each_node():
            node.must("iam", "GetUser", UserName="candidate")

    def refuse(self, operation):
        name, manager = f"{self.service}:{operation}", self.manager(operation)

        def expect(case, caller):
            reply, (status, code, words) = self.call(caller, operation), rules.error(name, case)
            assert (reply.status, reply.code) == (status, code), f"{name}, {case}: {reply}, not {status} {code}"
            assert words in reply.message, f"{name}, {case}: {reply}"

        expect("unsigned", replace(manager, key=None))
        expect("wrong secret", replace(manager, secret=self.stranger.secret))
        expect("old signature", replace(manager, seconds_behind=16 * 60))
        expect("expired session", self.expired)
        if name in rules.FOR_EVERYONE:
            return
        expect("no rights", self.nobody)
        for action, resource in rules.permissions(name, self.scene):
            # Every other action, and this action on every other resource.
            elsewhere = {"Resource": self.scene.arn("other")} if resource == "*" else {"NotResource": resource}
            self.give(
                {"Effect": "Allow", "NotAction": action, "Resource": "*"},
                {"Effect": "Allow", "Action": action, **elsewhere},
            )
            expect("other rights", self.user)
        if name in rules.FOR_CLUSTER_ROOT or self.scene.names_account(operation):
            expect("other account", self.stranger)
        elif name not in rules.TELLS_ACCOUNT:
            # The input cannot name an account, so the call must stay in the stranger's own.
            reply = self.call(self.stranger, operation)
            leaks = any(sign in str(reply.document) for sign in (self.owner.account, "'old'"))
            assert reply.status < 500 and not leaks, f"{name}, other account: {reply}"

    def permit(self, operation, before):
        name, caller = f"{self.service}:{operation}", self.user
        if name in rules.FOR_EVERYONE:
            caller = self.nobody
        elif name in rules.FOR_CLUSTER_ROOT:
            caller = self.admin
        elif name in rules.FOR_APPLICATIONS:
            caller = self.scene.application
        else:
            self.give(*(allow(*permission) for permission in rules.permissions(name, self.scene)))
        reply = self.call(caller, operation)
        assert reply.code == rules.ENDS_IN.get(name), f"{name}, with its permissions: {reply}"
        if not (reply.code or rules.is_read(name) or name in rules.LEAVES_NO_TRACE):
            until(f"a read that shows the effect of {name}", lambda: self.state() != before, seconds=30)


def try_service(admin, expired, service, operations, only):
    """Returns the number of failures."""
    reads = [operation for operation in operations if rules.is_read(f"{service}:{operation}")]
    groups = [reads, *([operation] for operation in operations if operation not in reads)]
    failures = 0
    for group in groups:
        try:
            if any(only in f"{service}:{operation}" for operation in group):
                Trial(admin, expired, service, reads, group[0]).run(group)
        except Exception:
            failures += 1
            print(f"FAIL {service} {group[0]}\n{traceback.format_exc()}", flush=True)
    print(f"{service}: {len(operations)} operations, {failures} failures", flush=True)
    return failures


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("endpoints", nargs="+")
    parser.add_argument("--session", type=Path, required=True)
    parser.add_argument("--issue", action="store_true")
    parser.add_argument("--only", default="", help="operations whose name contains this")
    options = parser.parse_args()
    keys = root(options.endpoints)
    admin = Signer(options.endpoints, keys.key, keys.secret)
    if options.issue:
        issued = replace(admin, seconds_behind=HOUR).must("sts", "GetSessionToken", DurationSeconds=900)["Credentials"]
        options.session.write_text(json.dumps([issued[n] for n in ("AccessKeyId", "SecretAccessKey", "SessionToken")]))
        return
    expired = Signer(options.endpoints, *json.loads(options.session.read_text()))
    for node in admin.at_each_node():
        until("the node's clock to be right", lambda: not node.call("sts", "GetCallerIdentity", {}).code, seconds=30)
    # Counters exist in test builds only. S3 has its own trial, in `s3/checks/access.py`.
    tried = {DIRECTORIES.get(service, service) for service in SCENES}
    equal({path.name for path in API_SOURCES.iterdir()} - {"admin", "counter", "s3"}, tried, "services")
    failures = sum(try_service(admin, expired, service, served(service), options.only) for service in SCENES)
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
