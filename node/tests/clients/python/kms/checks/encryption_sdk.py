"""The AWS Encryption SDK for Python, unmodified."""

import os

import aws_encryption_sdk as sdk
import botocore.session
from aws_encryption_sdk.exceptions import DecryptKeyError

from kms.checks import account, new_key
from support.cluster import check, equal
from support.identities import allow


def session(caller):
    made = botocore.session.Session()
    made.set_credentials(caller.key, caller.secret)
    return made


@check
def the_encryption_sdk_protects_a_message_under_two_keys(cluster):
    """A reader needs only one of them, also after a rotation. It fails once that key is disabled."""
    os.environ["AWS_ENDPOINT_URL_KMS"] = cluster.endpoints[-1]
    owner, kms = account(cluster)
    keys, client, message = [new_key(kms), new_key(kms)], sdk.EncryptionSDKClient(), os.urandom(100_000)
    writer = session(owner.user(allow(["kms:GenerateDataKey", "kms:Encrypt"], keys)))
    reader = session(owner.user(allow("kms:Decrypt", keys[1])))
    provider = sdk.StrictAwsKmsMasterKeyProvider(key_ids=keys, botocore_session=writer)
    sealed, _ = client.encrypt(source=message, key_provider=provider, encryption_context={"tenant": "a"})
    kms.rotate_key_on_demand(KeyId=keys[1])
    strict = sdk.StrictAwsKmsMasterKeyProvider(key_ids=keys[1:], botocore_session=reader)
    for provider in (strict, sdk.DiscoveryAwsKmsMasterKeyProvider(botocore_session=reader)):
        opened, header = client.decrypt(source=sealed, key_provider=provider)
        equal((opened == message, header.encryption_context["tenant"]), (True, "a"))
    kms.disable_key(KeyId=keys[1])
    try:
        client.decrypt(source=sealed, key_provider=strict)
    except DecryptKeyError:
        return
    raise AssertionError("a disabled key decrypted the message")
