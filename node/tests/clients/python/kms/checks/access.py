"""Key policies, condition keys and grants."""

from kms.checks import account, delegating, denied, listed, new_key, seal
from support.cluster import check, equal, rejected
from support.identities import allow, deny, policy


@check
def a_key_policy_allows_by_itself_or_delegates(cluster):
    """A policy that locks its author out needs the bypass. It then stops the root too."""
    owner, kms = account(cluster)
    key, named = new_key(kms), owner.user()
    powerful, chosen = owner.user(allow("kms:*")).client("kms", 1), named.client("kms", 2)
    seal(powerful, key)
    denied(seal, chosen, key)
    only = policy(allow("kms:*", Principal={"AWS": named.arn}))
    assert "in the future" in rejected("MalformedPolicyDocumentException", kms.put_key_policy, KeyId=key, Policy=only)
    for wrong in (only, "{", policy(allow("kms:*"))):
        rejected("MalformedPolicyDocumentException", kms.create_key, Policy=wrong)
    kms.put_key_policy(KeyId=key, Policy=only, BypassPolicyLockoutSafetyCheck=True)
    denied(seal, powerful, key)
    denied(seal, kms, key)
    seal(chosen, key)
    equal(chosen.get_key_policy(KeyId=key)["Policy"], only)
    equal(chosen.list_key_policies(KeyId=key)["PolicyNames"], ["default"])


@check
def conditions_see_the_request_and_the_key(cluster):
    """Each condition admits the first call, and not the second."""
    owner, kms = account(cluster)
    key, other = new_key(kms, Tags=[{"TagKey": "team", "TagValue": "a"}]), new_key(kms)
    kms.create_alias(AliasName="alias/a", TargetKeyId=key)
    for condition in (
        {"StringEquals": {"kms:EncryptionContext:Tenant": "a"}},
        {"ForAllValues:StringEquals": {"kms:EncryptionContextKeys": "Tenant"}},
        {"StringEquals": {"kms:RequestAlias": "alias/a"}},
        {"ForAnyValue:StringEquals": {"kms:ResourceAliases": "alias/a"}},
        {"StringEquals": {"aws:ResourceTag/team": "a"}},
    ):
        user = owner.user(allow("kms:Encrypt", Condition=condition)).client("kms")
        seal(user, "alias/a", Tenant="a")
        denied(seal, user, other, Tenant="b", More="c")
    user = owner.user(
        allow("kms:ReEncrypt*", Condition={"Bool": {"kms:ReEncryptOnSameKey": True}}),
        allow("kms:Schedule*", Condition={"NumericEquals": {"kms:ScheduleKeyDeletionPendingWindowInDays": 30}}),
        allow("kms:CreateGrant", Condition={"ForAllValues:StringEquals": {"kms:GrantOperations": "Encrypt"}}),
        allow("kms:Encrypt", Condition={"StringLike": {"kms:ViaService": "*"}}),
    ).client("kms")
    denied(seal, user, key)
    user.re_encrypt(CiphertextBlob=seal(kms, key), DestinationKeyId="alias/a")
    denied(user.re_encrypt, CiphertextBlob=seal(kms, key), DestinationKeyId=other)
    user.create_grant(KeyId=key, GranteePrincipal=owner.arn, Operations=["Encrypt"])
    denied(user.create_grant, KeyId=key, GranteePrincipal=owner.arn, Operations=["Encrypt", "Decrypt"])
    denied(user.schedule_key_deletion, KeyId=key, PendingWindowInDays=7)
    user.schedule_key_deletion(KeyId=key)


@check
def another_account_needs_both_policies(cluster):
    """It can then use the key, but never manage it. A grant can replace the key policy."""
    (owner, kms), (partner, _), (third, outsider) = (account(cluster) for _ in range(3))
    condition = {"StringEquals": {"kms:CallerAccount": partner.account_id}}
    key = new_key(kms, Policy=delegating(owner, allow("kms:*", Principal={"AWS": "*"}, Condition=condition)))
    user = partner.user(allow("kms:*")).client("kms", 1)
    equal(user.decrypt(CiphertextBlob=seal(user, key))["KeyId"], key)
    denied(user.disable_key, KeyId=key)
    denied(user.create_alias, AliasName="alias/a", TargetKeyId=key)
    denied(seal, partner.user().client("kms"), key)
    missing = key[:-12] + "0" * 12
    equal(denied(seal, outsider, missing), denied(seal, outsider, key).replace(key, missing))
    kms.create_grant(KeyId=key, GranteePrincipal=third.arn, Operations=["Encrypt"])
    seal(outsider, key)
    denied(seal, third.user().client("kms"), key)


@check
def a_grant_allows_its_operations_within_its_constraint(cluster):
    """An explicit deny beats it, and it ends on all nodes at once."""
    owner, kms = account(cluster)
    key = new_key(kms)
    grantee = owner.user(deny("kms:*", Condition={"Null": {"kms:EncryptionContext:forbidden": False}}))
    user, grant = grantee.client("kms", 1), {"KeyId": key, "GranteePrincipal": grantee.arn, "Operations": ["Encrypt"]}
    rejected("DryRunOperationException", kms.create_grant, **grant, DryRun=True)
    rejected("ValidationException", kms.create_grant, **grant | {"Operations": ["Sign"]})
    made = kms.create_grant(**grant, Constraints={"EncryptionContextSubset": {"a": "1"}})
    kms.create_grant(**grant, Constraints={"EncryptionContextEquals": {"b": "2"}})
    seal(user, key, a="1", more="x")
    denied(user.decrypt, CiphertextBlob=seal(user, key, b="2"), EncryptionContext={"b": "2"})
    for context in ({}, {"a": "2"}, {"b": "2", "more": "x"}, {"a": "1", "forbidden": "x"}):
        denied(seal, user, key, **context)
    call = {"KeyId": key, "Plaintext": b"x", "EncryptionContext": {"a": "1"}}
    user.encrypt(**call, GrantTokens=[made["GrantToken"]])
    denied(owner.user().client("kms").encrypt, **call, GrantTokens=[made["GrantToken"]])
    rejected("InvalidGrantTokenException", user.encrypt, **call, GrantTokens=["made-up"])
    kms.revoke_grant(KeyId=key, GrantId=made["GrantId"])
    denied(user.encrypt, **call, GrantTokens=[made["GrantToken"]])


@check
def a_grantee_passes_on_no_more_than_it_has(cluster):
    """The new grant here is for a role, and so for its sessions."""
    owner, kms = account(cluster)
    key, parent = new_key(kms), owner.user()
    trust = policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": parent.arn}})
    role = owner.client("iam").create_role(RoleName="child", AssumeRolePolicyDocument=trust)["Role"]["Arn"]
    limited = {"KeyId": key, "Constraints": {"EncryptionContextSubset": {"a": "1"}}}
    kms.create_grant(**limited, GranteePrincipal=parent.arn, Operations=["CreateGrant", "Encrypt"])
    create = parent.client("kms").create_grant
    denied(create, **limited, GranteePrincipal=role, Operations=["Decrypt"])
    denied(create, KeyId=key, GranteePrincipal=role, Operations=["Encrypt"])
    create(**limited, GranteePrincipal=role, Operations=["Encrypt"])

    def session(**arguments):
        reply = parent.client("sts").assume_role(RoleArn=role, RoleSessionName="one", **arguments)
        return parent.session(reply).client("kms")

    seal(session(), key, a="1")
    denied(seal, session(Policy=policy(allow("sqs:*"))), key, a="1")


@check
def a_new_user_of_the_same_name_inherits_nothing(cluster):
    """Neither from a grant nor from a key policy."""
    owner, kms = account(cluster)
    old, iam = owner.user(), owner.client("iam")
    keys = [new_key(kms), new_key(kms, Policy=delegating(owner, allow("kms:Encrypt", Principal={"AWS": old.arn})))]
    grant = {"KeyId": keys[0], "GranteePrincipal": old.arn, "Operations": ["Encrypt"]}
    kms.create_grant(**grant)
    for key in keys:
        seal(old.client("kms"), key)
    user_id = iam.get_user(UserName=old.name)["User"]["UserId"]
    iam.delete_access_key(UserName=old.name, AccessKeyId=old.key)
    iam.delete_user(UserName=old.name)
    rejected("InvalidArnException", kms.create_grant, **grant)
    new = owner.user(name=old.name).client("kms")
    for key in keys:
        denied(seal, new, key)
    equal(kms.list_grants(KeyId=keys[0])["Grants"][0]["GranteePrincipal"], user_id)


@check
def the_retiring_principal_ends_a_grant(cluster):
    """The grantee cannot. Equal grants with the same name are one grant."""
    owner, kms = account(cluster)
    key, grantee, retiring = new_key(kms), owner.user(), owner.user()
    grant = {"KeyId": key, "GranteePrincipal": grantee.arn, "RetiringPrincipal": retiring.arn, "Operations": ["Decrypt"]}
    ids = sorted({kms.create_grant(**grant, Name=name)["GrantId"] for name in "abca"})
    found = listed(kms, "list_retirable_grants", "Grants", RetiringPrincipal=retiring.arn)
    equal(([one["GrantId"] for one in found], len(ids)), (ids, 3))
    equal({name: found[0][name] for name in grant}, grant)
    equal(kms.list_retirable_grants(RetiringPrincipal=grantee.arn)["Grants"], [])
    equal(kms.list_grants(KeyId=key, GranteePrincipal=retiring.arn)["Grants"], [])
    equal(kms.list_grants(KeyId=key, GrantId=ids[0])["Grants"], found[:1])
    denied(grantee.client("kms").retire_grant, KeyId=key, GrantId=ids[0])
    retiring.client("kms").retire_grant(KeyId=key, GrantId=ids[0])
    equal(listed(kms, "list_grants", "Grants", KeyId=key), found[1:])
