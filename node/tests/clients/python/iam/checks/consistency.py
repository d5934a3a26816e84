"""Concurrent calls on different nodes, retries, and revocation."""

import collections
import concurrent.futures
import os
import pathlib
import time
import uuid
from functools import partial

from botocore.exceptions import ClientError

from iam.clients import fails, listed
from support.cluster import check, code, equal
from support.identities import Caller, allow, root

ROUNDS = 10
# Only ends a check that would hang.
GIVE_UP_S = 60


def outcome(call):
    try:
        call()
    except ClientError as error:
        return code(error)
    return "ok"


def race(*calls):
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        return list(pool.map(outcome, calls))


@check
def use_races_deletion(account):
    """Either the use or the deletion succeeds, never both."""
    iam = account.iam
    for name in map("n{}".format, range(ROUNDS)):
        arn = [account.create(kind, name) for kind in ("Policy", "Role", "User")][0]["Arn"]
        for use, delete in (
            (partial(iam.attach_role_policy, RoleName=name, PolicyArn=arn), partial(iam.delete_policy, PolicyArn=arn)),
            (partial(iam.create_access_key, UserName=name), partial(iam.delete_user, UserName=name)),
        ):
            found = race(use, delete)
            assert found in (["ok", "DeleteConflict"], ["NoSuchEntity", "ok"]), found


@check
def races_for_quotas(account):
    """Concurrent calls fill a quota exactly, and no write is lost."""
    iam = account.iam
    found = race(*(partial(iam.create_user, UserName="u") for _ in range(6)))
    equal(collections.Counter(found), {"ok": 1, "EntityAlreadyExists": 5})
    found = race(*(partial(iam.create_open_id_connect_provider, Url=f"https://h{n}.example") for n in range(116)))
    equal(collections.Counter(found), {"ok": 100, "LimitExceeded": 16})
    arns = listed(iam.list_policies, "Policies", "Arn")
    found = race(*(partial(iam.attach_user_policy, UserName="u", PolicyArn=arn) for arn in arns))
    equal(collections.Counter(found), {"ok": 10, "LimitExceeded": len(arns) - 10})
    attached = listed(iam.list_attached_user_policies, "AttachedPolicies", "PolicyArn", UserName="u")
    equal(attached, [arn for arn, result in zip(arns, found) if result == "ok"])


@check
def retries(account):
    """A retry on any node gets the first answer. Another caller with the same invocation id does not."""
    invocation = str(uuid.uuid4())

    def retrying(caller, node):
        client = caller.client("iam", node)
        stamp = {"amz-sdk-invocation-id": invocation}
        client.meta.events.register("before-send", lambda request, **_: request.headers.update(stamp))
        return client

    nodes = [retrying(account.root, node) for node in range(3)]
    equal(len({node.create_user(UserName="u")["User"]["UserId"] for node in nodes}), 1)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        keys = list(pool.map(lambda node: node.create_access_key(UserName="u")["AccessKey"], nodes))
    assert keys == keys[:1] * 3
    other = retrying(account.root.user(allow("*")), 0)
    fails("EntityAlreadyExists", other.create_user, UserName="u")
    assert other.create_access_key(UserName="u")["AccessKey"]["SecretAccessKey"] != keys[0]["SecretAccessKey"]
    for node in nodes[:2]:
        made = account.create("User", "again")
        node.delete_user(UserName="again")
    equal(account.iam.get_user(UserName="again")["User"], made)


@check
def revocation(account):
    """A revoked key stops working on every node, also for sends, which do not ask the catalog's leader."""
    user = account.root.user(allow("sqs:SendMessage"))
    message = {"QueueUrl": account.root.client("sqs").create_queue(QueueName="q")["QueueUrl"], "MessageBody": "m"}
    sends = [partial(user.client("sqs", node).send_message, **message) for node in range(len(account.endpoints))]
    equal(set(race(*sends)), {"ok"})
    began, late = time.monotonic(), 0
    account.iam.delete_access_key(UserName=user.name, AccessKeyId=user.key)
    while "ok" in (found := race(*sends)) and time.monotonic() < began + GIVE_UP_S:
        late += found.count("ok")
    equal(set(found), {"InvalidClientTokenId"})
    print(f"all nodes rejected the key {time.monotonic() - began:.3f} s after the call began; {late} sends got through")


@check
def root_sessions_end_with_their_key(account):
    """A session of the cluster's root ends once its configured key has another secret."""
    file = pathlib.Path(os.environ["ROOT_FILE"])
    kept, nodes = file.read_text(), range(len(account.endpoints))

    def configure(secret):
        file.with_suffix(".new").write_text(f"{kept}SECONDROOTKEY000:{secret}\n")
        file.with_suffix(".new").replace(file)
        caller, give_up = Caller(account.endpoints, "SECONDROOTKEY000", secret), time.monotonic() + GIVE_UP_S
        for sts in (caller.client("sts", node) for node in nodes):
            while outcome(sts.get_caller_identity) != "ok":
                assert time.monotonic() < give_up, "the file was not read again"
                time.sleep(0.1)
        return caller

    callers = configure("a" * 40), root(account.endpoints)
    rotated, other = (caller.session(caller.client("sts").get_session_token()) for caller in callers)
    equal(rotated.arn, "arn:aws:iam::000000000000:root")
    configure("b" * 40)
    for node in nodes:
        fails("InvalidClientTokenId", rotated.client("sts", node).get_caller_identity)
        other.client("sts", node).get_caller_identity()
