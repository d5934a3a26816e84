"""Checks of KMS. Each has an account of its own."""

from support.cluster import rejected
from support.identities import allow, policy, root


def account(cluster):
    """The root user of a new account, and its client."""
    owner = root(cluster.endpoints).account()
    return owner, owner.client("kms")


def new_key(kms, **arguments):
    return kms.create_key(**arguments)["KeyMetadata"]["Arn"]


def delegating(owner, *statements):
    """The default key policy with further statements."""
    return policy(allow("kms:*", Principal={"AWS": owner.arn}), *statements)


def seal(kms, key, **context):
    return kms.encrypt(KeyId=key, Plaintext=b"secret", EncryptionContext=context)["CiphertextBlob"]


def denied(call, *arguments, **members):
    return rejected("AccessDeniedException", lambda: call(*arguments, **members))


def listed(kms, operation, member, **arguments):
    """All items of a list, read in pages of two."""
    pages = kms.get_paginator(operation).paginate(**arguments, PaginationConfig={"PageSize": 2})
    return [item for page in pages for item in page[member]]


def retrying(kms):
    """Makes a client drop the first reply to each call, as if it had been lost."""
    kms.meta.events.register_first("needs-retry.kms", lambda attempts, **_: 0 if attempts == 1 else None)
    return kms
