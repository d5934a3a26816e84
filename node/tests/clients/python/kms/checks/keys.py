"""Keys, their aliases and their cryptography."""

import datetime

from kms.checks import account, denied, listed, new_key, retrying, seal
from support.cluster import check, equal, rejected


@check
def a_ciphertext_needs_its_key_and_its_context(cluster):
    """Any node decrypts it. Another key, context or region does not, nor does a changed byte."""
    owner, kms = account(cluster)
    key, other, decrypt = new_key(kms), new_key(kms), owner.client("kms", 1).decrypt
    sealed = seal(kms, key, a="1")
    right = {"CiphertextBlob": sealed, "EncryptionContext": {"a": "1"}}
    opened = decrypt(**right)
    equal((opened["Plaintext"], opened["KeyId"]), (b"secret", key))
    like_aws = bytes.fromhex("0102020078") + bytes(150)
    for wrong in ({"EncryptionContext": {}}, *({"CiphertextBlob": blob} for blob in (sealed[:-1], b"x", like_aws))):
        equal(rejected("InvalidCiphertextException", decrypt, **right | wrong), "")
    message = "The key ID in the request does not identify a CMK that can perform this operation."
    equal(rejected("IncorrectKeyException", decrypt, **right, KeyId=other), message)
    rejected("DryRunOperationException", decrypt, **right, DryRun=True)
    rejected("InvalidKeyUsageException", decrypt, **right, EncryptionAlgorithm="SM2PKE")
    rejected("NotFoundException", owner.client("kms", region="eu-west-1").decrypt, **right)
    rejected("ValidationException", seal, kms=kms, key=key, large="x" * 8192)
    moved = kms.re_encrypt(CiphertextBlob=sealed, SourceEncryptionContext={"a": "1"}, DestinationKeyId=other)
    equal(decrypt(CiphertextBlob=moved["CiphertextBlob"], KeyId=other)["Plaintext"], b"secret")


@check
def a_missing_key_has_the_texts_of_aws(cluster):
    """They tell a malformed id from an unknown one. Filters for what cannot exist find nothing."""
    _, kms = account(cluster)
    key = new_key(kms)
    (start, _, own), unknown = key.rpartition(":key/"), "mrk-" + "a" * 32
    for name, message in {
        **{one: f"Invalid keyId '{one}'" for one in ("made-up", own.replace("-", ""), "mrk-made-up")},
        unknown: f"Key '{start}:key/{unknown}' does not exist",
        key.replace("us-east-1", "eu-west-1"): "Invalid arn eu-west-1",
        "alias/none": f"Alias {start}:alias/none is not found.",
    }.items():
        equal(rejected("NotFoundException", kms.describe_key, KeyId=name), message)
    equal(kms.list_keys(ResourceOwners=["OTHER_ACCOUNTS_VIA_RAM"])["Keys"], [])
    kms.create_grant(KeyId=key, GranteePrincipal=f"arn:aws:iam::{start[-12:]}:root", Operations=["Decrypt"])
    equal(kms.list_grants(KeyId=key, GranteeServicePrincipal="sqs.amazonaws.com")["Grants"], [])


@check
def data_keys_have_the_requested_length(cluster):
    """Their ciphertexts decrypt to them."""
    _, kms = account(cluster)
    key = new_key(kms)
    for size, length in (({"KeySpec": "AES_128"}, 16), ({"KeySpec": "AES_256"}, 32), ({"NumberOfBytes": 99}, 99)):
        made = kms.generate_data_key(KeyId=key, **size)
        equal(kms.decrypt(CiphertextBlob=made["CiphertextBlob"])["Plaintext"], made["Plaintext"])
        hidden = kms.generate_data_key_without_plaintext(KeyId=key, **size)["CiphertextBlob"]
        random = kms.generate_random(NumberOfBytes=length)["Plaintext"]
        distinct = {made["Plaintext"], kms.decrypt(CiphertextBlob=hidden)["Plaintext"], random}
        equal([len(secret) for secret in distinct], [length] * 3)
    rejected("ValidationException", kms.generate_data_key, KeyId=key)
    rejected("ValidationException", kms.generate_random)


@check
def other_types_of_keys_are_rejected(cluster):
    """The message names the option, and no key is created."""
    _, kms = account(cluster)
    options = {"KeySpec": "RSA_2048", "KeyUsage": "SIGN_VERIFY", "Origin": "EXTERNAL", "MultiRegion": True}
    for name, value in options.items():
        assert name in rejected("UnsupportedOperationException", kms.create_key, **{name: value})
    equal(kms.list_keys()["Keys"], [])


@check
def only_an_enabled_key_works(cluster):
    """Other nodes know each change at once. A cancelled deletion leaves the key disabled."""
    owner, kms = account(cluster)
    key, decrypt = new_key(kms), owner.client("kms", 2).decrypt
    sealed = seal(kms, key)
    kms.disable_key(KeyId=key)
    equal(rejected("DisabledException", decrypt, CiphertextBlob=sealed), f"{key} is disabled.")
    rejected("KMSInvalidStateException", kms.cancel_key_deletion, KeyId=key)
    rejected("ValidationException", kms.schedule_key_deletion, KeyId=key, PendingWindowInDays=6)
    date = kms.schedule_key_deletion(KeyId=key, PendingWindowInDays=7)["DeletionDate"]
    found = kms.describe_key(KeyId=key)["KeyMetadata"]
    equal((found["KeyState"], found["Enabled"], found["DeletionDate"]), ("PendingDeletion", False, date))
    equal(round((date - found["CreationDate"]) / datetime.timedelta(days=1)), 7)
    rejected("KMSInvalidStateException", decrypt, CiphertextBlob=sealed)
    rejected("KMSInvalidStateException", kms.enable_key, KeyId=key)
    kms.cancel_key_deletion(KeyId=key)
    rejected("DisabledException", seal, kms=kms, key=key)
    kms.enable_key(KeyId=key)
    equal(decrypt(CiphertextBlob=sealed)["Plaintext"], b"secret")


@check
def rotation_keeps_old_key_material(cluster):
    """Each ciphertext has the material of its time, up to the limit of 25 rotations."""
    _, kms = account(cluster)
    key = new_key(kms)
    sealed = [seal(kms, key)]
    for _ in range(25):
        kms.rotate_key_on_demand(KeyId=key)
        sealed.append(seal(kms, key))
    equal(
        rejected("LimitExceededException", kms.rotate_key_on_demand, KeyId=key),
        "The on-demand rotations limit has been reached for the given keyId. "
        f"No more on-demand rotations can be performed for this key: {key}",
    )
    used = [kms.decrypt(CiphertextBlob=one)["KeyMaterialId"] for one in sealed]
    equal(len(set(used)), 26)
    equal([one["KeyMaterialId"] for one in listed(kms, "list_key_rotations", "Rotations", KeyId=key)], used[1:])
    kms.enable_key_rotation(KeyId=key, RotationPeriodInDays=90)
    status = kms.get_key_rotation_status(KeyId=key)
    equal((status["KeyRotationEnabled"], status["RotationPeriodInDays"]), (True, 90))
    kms.enable_key_rotation(KeyId=key, RotationPeriodInDays=90)
    equal(kms.get_key_rotation_status(KeyId=key)["NextRotationDate"], status["NextRotationDate"])
    kms.disable_key_rotation(KeyId=key)
    equal(kms.get_key_rotation_status(KeyId=key)["KeyRotationEnabled"], False)


@check
def an_alias_follows_its_target(cluster):
    """It serves for cryptography, but not for management."""
    _, kms = account(cluster)
    first, second = new_key(kms), new_key(kms)
    for name in "abc":
        kms.create_alias(AliasName=f"alias/{name}", TargetKeyId=first)
    rejected("AlreadyExistsException", kms.create_alias, AliasName="alias/a", TargetKeyId=first)
    rejected("InvalidAliasNameException", kms.create_alias, AliasName="alias/aws/a", TargetKeyId=first)
    rejected("InvalidArnException", kms.disable_key, KeyId="alias/a")
    names = [alias["AliasName"].removeprefix("alias/") for alias in listed(kms, "list_aliases", "Aliases")]
    equal(names, ["a", "aws/kinesis", "aws/kinesisvideo", "aws/sns", "aws/sqs", "b", "c"])
    kms.update_alias(AliasName="alias/a", TargetKeyId=second)
    [alias] = kms.list_aliases(KeyId=second)["Aliases"]
    for name in ("alias/a", alias["AliasArn"], alias["TargetKeyId"]):
        equal(kms.encrypt(KeyId=name, Plaintext=b"x")["KeyId"], second)
    kms.delete_alias(AliasName="alias/a")
    rejected("NotFoundException", kms.describe_key, KeyId="alias/a")
    rejected("NotFoundException", kms.delete_alias, AliasName="alias/a")


@check
def keys_have_descriptions_and_tags(cluster):
    """Lists come in pages."""
    _, kms = account(cluster)
    tags = [{"TagKey": f"{number:02}", "TagValue": "v"} for number in range(51)]
    keys = [new_key(kms, Description="old", Tags=tags[:2]) for _ in range(3)]
    equal([one["KeyArn"] for one in listed(kms, "list_keys", "Keys")], sorted(keys))
    rejected("InvalidMarkerException", kms.list_keys, Marker="made-up")
    key = keys[0]
    kms.update_key_description(KeyId=key, Description="")
    equal([kms.describe_key(KeyId=one)["KeyMetadata"]["Description"] for one in keys], ["", "old", "old"])
    rejected("TagException", kms.tag_resource, KeyId=key, Tags=tags[2:])
    kms.tag_resource(KeyId=key, Tags=tags[2:4])
    kms.untag_resource(KeyId=key, TagKeys=["00"])
    equal(listed(kms, "list_resource_tags", "Tags", KeyId=key), tags[1:4])


@check
def an_aws_managed_key_appears_on_first_use(cluster):
    """Not even the root can change it, or use it directly."""
    owner, kms = account(cluster)
    denied(owner.user().client("kms").describe_key, KeyId="alias/aws/sqs")
    equal(kms.list_keys()["Keys"], [])
    key = kms.describe_key(KeyId="alias/aws/sqs")["KeyMetadata"]
    equal(owner.client("kms", 1).describe_key(KeyId="alias/aws/sqs")["KeyMetadata"], key)
    equal((key["KeyManager"], kms.get_key_rotation_status(KeyId=key["Arn"])["KeyRotationEnabled"]), ("AWS", True))
    equal([alias["AliasName"] for alias in kms.list_aliases(KeyId=key["Arn"])["Aliases"]], ["alias/aws/sqs"])
    denied(kms.generate_data_key, KeyId="alias/aws/sqs", KeySpec="AES_256")
    denied(kms.schedule_key_deletion, KeyId=key["Arn"])


@check
def a_retried_call_takes_effect_once(cluster):
    """The second attempt gets the first one's answer, also where a new call would fail."""
    owner, kms = account(cluster)
    user, key = owner.user(), new_key(retrying(kms))
    equal([one["KeyArn"] for one in kms.list_keys()["Keys"]], [key])
    grants = [kms.create_grant(KeyId=key, GranteePrincipal=user.arn, Operations=["RetireGrant"]) for _ in range(2)]
    assert grants[0]["ResponseMetadata"]["RetryAttempts"] >= 1
    equal([one["GrantId"] for one in kms.list_grants(KeyId=key)["Grants"]], sorted(one["GrantId"] for one in grants))
    kms.revoke_grant(KeyId=key, GrantId=grants[0]["GrantId"])
    retrying(user.client("kms")).retire_grant(GrantToken=grants[1]["GrantToken"])
    rejected("NotFoundException", kms.revoke_grant, KeyId=key, GrantId=grants[1]["GrantId"])
    kms.rotate_key_on_demand(KeyId=key)
    equal(len(kms.list_key_rotations(KeyId=key)["Rotations"]), 1)
    kms.create_alias(AliasName="alias/a", TargetKeyId=key)
    kms.delete_alias(AliasName="alias/a")
    kms.schedule_key_deletion(KeyId=key)
    kms.cancel_key_deletion(KeyId=key)
