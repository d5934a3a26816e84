"""Each kind of entity: its operations, errors and quotas."""

import json
import re

from iam.clients import SEND, fails, listed
from support.cluster import check, equal, tags
from support.identities import allow, policy, trust, unique

HOLDERS = {"User": 2048, "Group": 5120, "Role": 10240}


def of_size(size):
    """A policy of so many characters, and white space."""
    return policy(allow("sqs:*", Sid="s" * (size - len(policy(allow("sqs:*", Sid="")).replace(" ", "")))))


@check
def life_cycles(account):
    """Entities have paths and unique ids, their names ignore case, and lists have pages."""
    iam = account.iam
    for kind, prefix in {"User": "AIDA", "Group": "AGPA", "Role": "AROA", "InstanceProfile": "AIPA"}.items():
        made, named = account.create(kind, "Bob", Path="/a/b/"), {f"{kind}Name": "bOB"}
        equal(made["Arn"], account.arn(kind.replace("eP", "e-P").lower() + "/a/b/Bob"))
        assert re.fullmatch(prefix + "[A-Z2-7]{17}", made[f"{kind}Id"]), made
        in_lists = made | ({"MaxSessionDuration": 3600} if kind == "Role" else {})
        equal(iam[f"Get{kind}"](**named)[kind], in_lists | ({"RoleLastUsed": {}} if kind == "Role" else {}))
        fails("EntityAlreadyExists", account.create, kind=kind, name="BOB")
        fails("ValidationError", account.create, kind=kind, name="a/b")
        fails("ValidationError", account.create, kind=kind, name="x", Path="/open")
        for name in ("cy", "al"):
            account.create(kind, name)
        equal(listed(iam[f"List{kind}s"], f"{kind}s", f"{kind}Name"), ["al", "Bob", "cy"])
        equal(listed(iam[f"List{kind}s"], f"{kind}s", PathPrefix="/a"), [in_lists])
        fails("ValidationError", iam[f"List{kind}s"], Marker="made-up")
        fails("NoSuchEntity", account.admin[f"Get{kind}"], **named)
        iam[f"Delete{kind}"](**named)
        fails("NoSuchEntity", iam[f"Get{kind}"], **named)
        fails("NoSuchEntity", iam[f"Delete{kind}"], **named)


@check
def inline_policies(account):
    """Documents come back as they were, and the quota is for all of an entity's together."""
    iam, document = account.iam, policy(allow("sqs:*", "arn:aws:sqs:*:*:%41+é <&"))
    for kind, size in HOLDERS.items():
        account.create(kind, "x")
        put, named = iam[f"Put{kind}Policy"], {f"{kind}Name": "x"}
        put(PolicyName="One", PolicyDocument=of_size(size), **named)
        fails("LimitExceeded", put, PolicyName="One", PolicyDocument=of_size(size + 1), **named)
        fails("LimitExceeded", put, PolicyName="two", PolicyDocument=SEND, **named)
        put(PolicyName="ONE", PolicyDocument=document, **named)
        for malformed in ("{", trust("*")):
            fails("MalformedPolicyDocument", put, PolicyName="two", PolicyDocument=malformed, **named)
        equal(iam[f"Get{kind}Policy"](PolicyName="one", **named)["PolicyDocument"], json.loads(document))
        equal(listed(iam[f"List{kind}Policies"], "PolicyNames", **named), ["One"])
        fails("DeleteConflict", iam[f"Delete{kind}"], **named)
        iam[f"Delete{kind}Policy"](PolicyName="one", **named)
        fails("NoSuchEntity", iam[f"Get{kind}Policy"], PolicyName="one", **named)


@check
def attachments_and_boundaries(account):
    """A policy in use is counted and listed, and cannot be deleted."""
    iam, arn = account.iam, account.create("Policy", "p", Path="/shop/")["Arn"]

    def used_by(kind, usage, counts):
        found = iam.get_policy(PolicyArn=arn)["Policy"]
        equal((found["AttachmentCount"], found["PermissionsBoundaryUsageCount"]), counts)
        for how in ("PermissionsPolicy", "PermissionsBoundary"):
            only = {"PolicyUsageFilter": how}
            holders = listed(iam.list_entities_for_policy, f"Policy{kind}s", f"{kind}Name", PolicyArn=arn, **only)
            equal(holders, ["x"] * (how == usage))
            equal(listed(iam.list_policies, "Policies", "Arn", OnlyAttached=True, **only), [arn] * (how == usage))
        fails("DeleteConflict", iam.delete_policy, PolicyArn=arn)

    for kind in HOLDERS:
        account.create(kind, "x")
        named = {f"{kind}Name": "x"}
        for other in (account.arn("policy/p"), account.arn("policy/shop/P"), arn.replace(account.id, "1" * 12)):
            fails("NoSuchEntity", iam[f"Attach{kind}Policy"], PolicyArn=other, **named)
        fails("InvalidInput", iam[f"Attach{kind}Policy"], PolicyArn=account.arn("user/x"), **named)
        for _ in range(2):
            iam[f"Attach{kind}Policy"](PolicyArn=arn, **named)
        equal(listed(iam[f"ListAttached{kind}Policies"], "AttachedPolicies", "PolicyArn", **named), [arn])
        equal(listed(iam[f"ListAttached{kind}Policies"], "AttachedPolicies", PathPrefix="/no/", **named), [])
        used_by(kind, "PermissionsPolicy", (1, 0))
        fails("DeleteConflict", iam[f"Delete{kind}"], **named)
        iam[f"Detach{kind}Policy"](PolicyArn=arn, **named)
        fails("NoSuchEntity", iam[f"Detach{kind}Policy"], PolicyArn=arn, **named)
        if kind != "Group":
            iam[f"Put{kind}PermissionsBoundary"](PermissionsBoundary=arn, **named)
            equal(iam[f"Get{kind}"](**named)[kind]["PermissionsBoundary"]["PermissionsBoundaryArn"], arn)
            used_by(kind, "PermissionsBoundary", (0, 1))
            iam[f"Delete{kind}PermissionsBoundary"](**named)
    iam.delete_policy(PolicyArn=arn)
    fails("NoSuchEntity", iam.create_user, UserName="y", PermissionsBoundary=arn)


@check
def policy_versions(account):
    """A policy has up to five versions, whose numbers are not reused."""
    iam, named = account.iam, {"PolicyArn": account.create("Policy", "p", Description="d")["Arn"]}
    fails("LimitExceeded", iam.create_policy_version, PolicyDocument=of_size(6145), **named)
    for number in range(2, 6):
        made = iam.create_policy_version(PolicyDocument=of_size(6144), SetAsDefault=number == 3, **named)
        equal(made["PolicyVersion"]["IsDefaultVersion"], number == 3)
    fails("LimitExceeded", iam.create_policy_version, PolicyDocument=SEND, **named)
    fails("DeleteConflict", iam.delete_policy_version, VersionId="v3", **named)
    fails("DeleteConflict", iam.delete_policy, **named)
    iam.delete_policy_version(VersionId="v5", **named)
    fails("NoSuchEntity", iam.set_default_policy_version, VersionId="v5", **named)
    equal(iam.create_policy_version(PolicyDocument=SEND, **named)["PolicyVersion"]["VersionId"], "v6")
    equal(listed(iam.list_policy_versions, "Versions", "VersionId", **named), ["v6", "v4", "v3", "v2", "v1"])
    iam.set_default_policy_version(VersionId="v1", **named)
    found = iam.get_policy(**named)["Policy"]
    equal((found["DefaultVersionId"], found["Description"]), ("v1", "d"))
    equal(iam.get_policy_version(VersionId="v1", **named)["PolicyVersion"]["Document"], json.loads(SEND))


@check
def replies_are_as_recorded_on_aws(account):
    """Each operation shows its own members of a role or a policy, and has its own text for a missing policy."""
    iam, missing = account.iam, account.arn("policy/missing")
    made = account.create("Policy", "p", Description="d")
    equal(iam.get_policy(PolicyArn=made["Arn"])["Policy"], made | {"Description": "d", "Tags": []})
    assert not {"Description", "Tags"} & made.keys(), made
    role = account.create("Role", "r", Description="d", PermissionsBoundary=made["Arn"])
    equal(role["PermissionsBoundary"], {"PermissionsBoundaryType": "Policy", "PermissionsBoundaryArn": made["Arn"]})
    only_read = {"Description": "d", "MaxSessionDuration": 3600, "RoleLastUsed": {}}
    equal(iam.get_role(RoleName="r")["Role"], role | only_read)
    assert not only_read.keys() & role.keys(), role
    for call, member in ((iam.create_role, "AssumeRolePolicyDocument"), (iam.update_assume_role_policy, "PolicyDocument")):
        name = "new" if "Assume" in member else "r"
        equal(fails("MalformedPolicyDocument", call, RoleName=name, **{member: "{"}), "This policy contains invalid Json")
    absent, named = "does not exist or is not attachable.", {"PolicyArn": missing}
    for operation, arguments, message in (
        ("GetPolicy", named, f"Policy {missing} was not found."),
        ("DeletePolicy", named, f"Policy {missing} was not found."),
        ("TagPolicy", named | {"Tags": tags(a="1")}, f"Policy {missing} was not found."),
        ("AttachRolePolicy", named | {"RoleName": "r"}, f"Policy {missing} {absent}"),
        ("GetPolicyVersion", named | {"VersionId": "v1"}, f"Policy {missing} version v1 {absent}"),
        ("SetDefaultPolicyVersion", named | {"VersionId": "v1"}, f"Policy {missing} version v1 {absent}"),
        ("PutRolePermissionsBoundary", {"RoleName": "r", "PermissionsBoundary": missing}, f"Scope ARN: {missing} {absent}"),
    ):
        equal(fails("NoSuchEntity", iam[operation], **arguments), message)
    equal(fails("ValidationError", iam.attach_role_policy, RoleName="r", PolicyArn="n" * 20), f"ARN {'n' * 20} is not valid.")


@check
def groups_and_renaming(account):
    """Members have their group's rights. Memberships and keys outlast new names."""
    iam, own = account.iam, account.root.user(name="old").client("iam")
    account.create("Group", "g")
    account.create("User", "taken")
    iam.attach_group_policy(GroupName="g", PolicyArn="arn:aws:iam::aws:policy/IAMReadOnlyAccess")
    iam.add_user_to_group(GroupName="g", UserName="old")
    fails("EntityAlreadyExists", iam.update_user, UserName="old", NewUserName="TAKEN")
    for change in ({}, {"NewPath": "/p/"}, {"NewUserName": "OLD"}, {"NewUserName": "new"}):
        iam.update_user(UserName="old", **change)
    iam.update_group(GroupName="g", NewGroupName="h")
    fails("NoSuchEntity", iam.get_user, UserName="old")
    equal(own.get_user()["User"]["Arn"], account.arn("user/p/new"))
    equal(listed(iam.get_group, "Users", "UserName", GroupName="h"), ["new"])
    equal(listed(iam.list_groups_for_user, "Groups", "GroupName", UserName="new"), ["h"])
    assert "remove users" in fails("DeleteConflict", iam.delete_group, GroupName="h")
    iam.remove_user_from_group(GroupName="h", UserName="new")
    fails("AccessDenied", own.get_user)


@check
def roles_and_profiles(account):
    """A role's settings change one by one, and a profile holds one role."""
    iam, both = account.iam, {"InstanceProfileName": "p", "RoleName": "R"}
    account.create("Role", "r", Description="first", MaxSigninSessionDuration=3600)
    iam.update_role(RoleName="r", MaxSessionDuration=7200)
    equal(iam.get_role(RoleName="r")["Role"]["Description"], "first")
    reset = {"RoleName": "r", "ResetMaxSigninSessionDuration": True}
    fails("ValidationError", iam.update_role, **reset, MaxSigninSessionDuration=3600)
    equal(iam.get_role(RoleName="r")["Role"]["MaxSigninSessionDuration"], 3600)
    iam.update_role(**reset)
    assert "MaxSigninSessionDuration" not in iam.get_role(RoleName="r")["Role"]
    fails("MalformedPolicyDocument", iam.update_assume_role_policy, RoleName="r", PolicyDocument=SEND)
    fails("LimitExceeded", iam.update_assume_role_policy, RoleName="r", PolicyDocument=trust([account.id] * 200))
    iam.update_assume_role_policy(RoleName="r", PolicyDocument=trust("*"))
    role = iam.update_role_description(RoleName="r", Description="second")["Role"]
    equal((role.pop("Description"), iam.get_role(RoleName="r")["Role"]["MaxSessionDuration"]), ("second", 7200))
    equal(role["AssumeRolePolicyDocument"], json.loads(trust("*")))
    account.create("InstanceProfile", "p")
    iam.add_role_to_instance_profile(**both)
    fails("LimitExceeded", iam.add_role_to_instance_profile, **both)
    equal(listed(iam.list_instance_profiles_for_role, "InstanceProfiles", "Roles", RoleName="r"), [[role]])
    fails("DeleteConflict", iam.delete_role, RoleName="r")
    fails("DeleteConflict", iam.delete_instance_profile, InstanceProfileName="p")
    iam.remove_role_from_instance_profile(**both)
    fails("NoSuchEntity", iam.remove_role_from_instance_profile, **both)


@check
def access_keys(account):
    """A key works while it is active, and is managed only through its owner. Users have no other credentials."""
    iam, user = account.iam, account.root.user(allow("iam:*AccessKey*", account.arn("user/${aws:username}")), name="u")
    own, key = user.client("iam"), {"UserName": "u", "AccessKeyId": user.key}
    assert re.fullmatch("AKIA[A-Z2-7]{16}", user.key) and len(user.secret) == 40
    fails("NoSuchEntity", own.delete_access_key, AccessKeyId=account.root.key)
    fails("NoSuchEntity", own.update_access_key, AccessKeyId=account.root.key, Status="Inactive")
    iam.update_access_key(Status="Inactive", **key)
    equal(listed(iam.list_access_keys, "AccessKeyMetadata", "Status", UserName="u"), ["Inactive"])
    fails("InvalidClientTokenId", own.list_access_keys)
    iam.update_access_key(Status="Active", **key)
    equal(own.create_access_key()["AccessKey"]["UserName"], "u")
    fails("LimitExceeded", own.create_access_key)
    iam.delete_access_key(**key)
    fails("InvalidClientTokenId", own.list_access_keys)
    for things in ("MFADevices", "SSHPublicKeys", "SigningCertificates", "ServiceSpecificCredentials"):
        equal(listed(iam[f"List{things}"], things.removeprefix("Signing"), UserName="u"), [])
        fails("NoSuchEntity", iam[f"List{things}"], UserName="nobody")
    equal(listed(iam.list_virtual_mfa_devices, "VirtualMFADevices"), [])
    fails("NoSuchEntity", iam.delete_login_profile, UserName="u")


@check
def providers(account):
    """A provider is named by its URL."""
    iam, create = account.iam, account.iam.create_open_id_connect_provider
    arn = create(Url="https://id.example/A/b", ClientIDList=["a"])["OpenIDConnectProviderArn"]
    named = {"OpenIDConnectProviderArn": arn}
    equal(arn, account.arn("oidc-provider/id.example/A/b"))
    fails("EntityAlreadyExists", create, Url="https://id.example/A/b")
    for url in ("http://id.example", "https://", "https://a@id.example", "https://id.example?q"):
        fails("ValidationError", create, Url=url)
    fails("LimitExceeded", create, Url="https://x.example", ClientIDList=[str(n) for n in range(101)])
    for thumbprints in (["z" * 40], ["a" * 40] * 6):
        fails("InvalidInput", create, Url="https://x.example", ThumbprintList=thumbprints)
    iam.add_client_id_to_open_id_connect_provider(ClientID="b", **named)
    iam.remove_client_id_from_open_id_connect_provider(ClientID="a", **named)
    iam.update_open_id_connect_provider_thumbprint(ThumbprintList=["f" * 40, "0" * 40], **named)
    found = iam.get_open_id_connect_provider(**named)
    equal((found["Url"], found["ClientIDList"]), ("id.example/A/b", ["b"]))
    equal(found["ThumbprintList"], ["f" * 40, "0" * 40])
    equal(iam.list_open_id_connect_providers()["OpenIDConnectProviderList"], [{"Arn": arn}])
    iam.delete_open_id_connect_provider(**named)
    fails("NoSuchEntity", iam.get_open_id_connect_provider, **named)


@check
def tagging(account):
    """Five kinds have up to 50 tags. The keys of users and roles ignore case."""
    iam, first = account.iam, tags(a="1", b="", é="3")
    for kind in ("User", "Role", "Policy", "InstanceProfile", "OpenIDConnectProvider"):
        if kind == "OpenIDConnectProvider":
            made = iam.create_open_id_connect_provider(Url="https://id.example", Tags=first)
            named = {f"{kind}Arn": made[f"{kind}Arn"]}
        else:
            made = account.create(kind, "x", Tags=first)
            named = {"PolicyArn": made["Arn"]} if kind == "Policy" else {f"{kind}Name": "x"}
        equal(made["Tags"], first)
        tag = iam[f"Tag{kind}"]
        if kind in ("User", "Role"):
            fails("InvalidInput", tag, Tags=tags(k="1", K="2"), **named)
        else:
            equal(fails("InvalidInput", tag, Tags=tags(k="1") * 2, **named), "Duplicate tag keys found.")
            tag(Tags=tags(a="1", A="1"), **named)
        fails("InvalidInput", tag, Tags=tags(**{"AWS:k": "1"}), **named)
        fails("ValidationError", tag, Tags=tags(k="*"), **named)
        fails("LimitExceeded", tag, Tags=tags(**{f"k{n}": "" for n in range(48)}), **named)
        tag(Tags=tags(A="2"), **named)
        iam[f"Untag{kind}"](TagKeys=["b", "absent"], **named)
        expected = tags(A="2", é="3") if kind in ("User", "Role") else tags(A="2", a="1", é="3")
        equal(listed(iam[f"List{kind}Tags"], "Tags", **named), expected)


@check
def accounts(account):
    """Ids and aliases are unique in the cluster. A reset replaces all root keys."""
    admin, iam, alias, chosen = account.admin, account.iam, unique("alias"), "0" + account.id[1:]
    equal(iam.get_user()["User"]["Arn"], account.arn("root"))
    fails("ValidationError", iam.create_account_alias, AccountAlias="a--b")
    iam.create_account_alias(AccountAlias=alias)
    equal(listed(iam.list_account_aliases, "AccountAliases"), [alias])
    for taken in ({"AccountId": account.id}, {"AccountId": "0" * 12}, {"AccountAlias": alias}):
        fails("EntityAlreadyExists", admin.create_account, **taken)
    fails("NoSuchEntity", admin.delete_account_alias, AccountAlias=alias)
    iam.delete_account_alias(AccountAlias=alias)
    fails("NoSuchEntity", admin.reset_account_root_keys, AccountId=chosen)
    equal(account.caller(admin.create_account(AccountId=chosen, AccountAlias=alias)).account_id, chosen)
    aliases = {one["AccountId"]: one.get("AccountAlias") for one in listed(admin.list_accounts, "Accounts")}
    equal([aliases[id] for id in ("0" * 12, account.id, chosen)], [None, None, alias])
    second = account.caller(iam.create_access_key()["AccessKey"])
    equal(second.arn, account.arn("root"))
    admin.set_account_limit(AccountId=account.id, Name="open-replicas", Limit=77)
    assert {"Name": "open-replicas", "Used": 0, "Limit": 77} in admin.get_account_limits(AccountId=account.id)["Limits"]
    fails("InvalidInput", admin.set_account_limit, AccountId=account.id, Name="queues", Limit=1)
    fails("NoSuchEntity", admin.get_account_limits, AccountId="999999999998")
    equal(account.caller(admin.reset_account_root_keys(AccountId=account.id)).arn, account.arn("root"))
    for old in (iam, second.client("iam")):
        fails("InvalidClientTokenId", old.get_user)
    fails("InvalidInput", admin.create_access_key)
    fails("InvalidInput", admin.reset_account_root_keys, AccountId="0" * 12)
