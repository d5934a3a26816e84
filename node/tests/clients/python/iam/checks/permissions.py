"""Who may call IAM, and what becomes of a principal's access when it is deleted."""

import json

from iam.clients import ADMINISTRATOR, SEND, fails
from support.cluster import check, equal, tags
from support.identities import allow, deny, policy, root, trust


def denied(call, **arguments):
    return fails("AccessDenied", call, **arguments)


@check
def resources_are_stored_arns(account):
    """A policy sees an entity's real path and name. Renaming needs rights to both ARNs."""
    rights = allow("iam:*", account.arn("user/team/*")), deny("iam:*", account.arn("user/team/boss"))
    own = account.root.user(*rights).client("iam")
    account.create("User", "boss", Path="/team/")
    denied(own.create_user, UserName="a")
    own.create_user(UserName="a", Path="/team/")
    own.update_user(UserName="A", NewUserName="b")
    denied(own.update_user, UserName="b", NewPath="/")
    assert account.arn("user/team/boss") in denied(own.create_access_key, UserName="BOSS")


@check
def delegation_under_a_boundary(account):
    """Conditions confine a delegate to one boundary and one policy, and the boundary's default version counts."""
    boundary = account.create("Policy", "boundary", PolicyDocument=policy(allow("iam:GetUser")))["Arn"]
    bounded = {"StringEquals": {"iam:PermissionsBoundary": boundary}}
    delegate = account.root.user(
        allow(["iam:CreateUser", "iam:PutUser*"], Condition=bounded),
        allow("iam:AttachUserPolicy", Condition=bounded | {"ArnEquals": {"iam:PolicyARN": ADMINISTRATOR}}),
    )
    own = delegate.client("iam")
    denied(own.create_user, UserName="u")
    own.create_user(UserName="u", PermissionsBoundary=boundary)
    own.put_user_policy(UserName="u", PolicyName="p", PolicyDocument=SEND)
    own.attach_user_policy(UserName="u", PolicyArn=ADMINISTRATOR)
    denied(own.attach_user_policy, UserName="u", PolicyArn=boundary)
    denied(own.attach_user_policy, UserName=delegate.name, PolicyArn=ADMINISTRATOR)
    denied(own.put_user_permissions_boundary, UserName="u", PermissionsBoundary=ADMINISTRATOR)
    made = account.caller(account.iam.create_access_key(UserName="u")["AccessKey"]).client("iam")
    made.get_user()
    assert "permissions boundary" in denied(made.list_users)
    account.iam.create_policy_version(PolicyArn=boundary, PolicyDocument=policy(allow("iam:List*")), SetAsDefault=True)
    made.list_users()


@check
def tag_conditions(account):
    """Policies see the tags of the request, the resource and the caller."""
    user = account.root.user(
        allow(["iam:CreateUser", "iam:UntagUser"]),
        allow("iam:TagUser", Condition={"StringEquals": {"aws:RequestTag/team": "a"}}),
        allow("iam:GetUser", Condition={"StringEquals": {"iam:ResourceTag/team": "${aws:PrincipalTag/team}"}}),
        deny("iam:UntagUser", Condition={"ForAnyValue:StringEquals": {"aws:TagKeys": "team"}}),
    )
    own = user.client("iam")
    assert "iam:TagUser" in denied(own.create_user, UserName="u", Tags=tags(team="b"))
    own.create_user(UserName="u", Tags=tags(team="a", other="x"))
    denied(own.get_user, UserName="u")
    account.iam.tag_user(UserName=user.name, Tags=tags(team="a"))
    own.get_user(UserName="u")
    own.untag_user(UserName="u", TagKeys=["other"])
    denied(own.untag_user, UserName="u", TagKeys=["TEAM"])


@check
def passing_a_role(account):
    """Putting a role into a profile needs iam:PassRole."""
    passable = account.create("Role", "passable", Path="/p/")["Arn"]
    own = account.root.user(allow("iam:*InstanceProfile"), allow("iam:PassRole", passable)).client("iam")
    account.create("Role", "other")
    own.create_instance_profile(InstanceProfileName="p")
    assert "iam:PassRole" in denied(own.add_role_to_instance_profile, InstanceProfileName="p", RoleName="other")
    own.add_role_to_instance_profile(InstanceProfileName="p", RoleName="passable")


@check
def only_the_clusters_root_manages_accounts(account):
    """Neither another root user nor an administrator of the cluster's account may."""
    for own in (account.iam, root(account.endpoints).user(allow("*")).client("iam")):
        denied(own.create_account)
        denied(own.list_accounts)
        denied(own.reset_account_root_keys, AccountId=account.id)


@check
def policies_are_bound_to_ids(account):
    """Grants follow a renamed user. A new user or role of an old name gets none, in any account."""
    iam, owner, user = account.iam, root(account.endpoints).account(), account.root.user(allow("sqs:*"), name="u")
    role = account.create("Role", "r")
    arns, ids = [user.arn, role["Arn"]], [iam.get_user(UserName="u")["User"]["UserId"], role["RoleId"]]
    iam.update_assume_role_policy(RoleName="r", PolicyDocument=trust(arns))
    sqs, kinesis = owner.client("sqs"), owner.client("kinesis")
    url = sqs.create_queue(QueueName="q", Attributes={"Policy": policy(allow("sqs:*", Principal={"AWS": arns}))})
    url = url["QueueUrl"]
    kinesis.create_stream(StreamName="s", ShardCount=1)
    kinesis.get_waiter("stream_exists").wait(StreamName="s", WaiterConfig={"Delay": 0.1, "MaxAttempts": 600})
    stream = kinesis.describe_stream_summary(StreamName="s")["StreamDescriptionSummary"]["StreamARN"]
    consumer = kinesis.register_stream_consumer(StreamARN=stream, ConsumerName="c")["Consumer"]["ConsumerARN"]
    for arn, action in ((stream, "kinesis:GetRecords"), (consumer, "kinesis:SubscribeToShard")):
        kinesis.put_resource_policy(ResourceARN=arn, Policy=policy(allow(action, arn, Principal={"AWS": arns})))
    # More roles than one page of the search holds.
    for number in range(260):
        account.create("Role", f"z{number:03}", AssumeRolePolicyDocument=trust(arns))

    def principals():
        texts = [kinesis.get_resource_policy(ResourceARN=arn)["Policy"] for arn in (stream, consumer)]
        texts.append(sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["Policy"])["Attributes"]["Policy"])
        trusted = [one["AssumeRolePolicyDocument"] for one in iam.list_roles(MaxItems=1000)["Roles"]]
        return {tuple(one["Statement"][0]["Principal"]["AWS"]) for one in [*map(json.loads, texts), *trusted]}

    fails("DeleteConflict", iam.delete_user, UserName="u")
    equal(principals(), {tuple(arns)})
    iam.update_user(UserName="u", NewUserName="v")
    iam.delete_role(RoleName="r")
    equal(principals(), {tuple(ids)})
    user.client("sqs").send_message(QueueUrl=url, MessageBody="m")
    denied(account.root.user(allow("sqs:*"), name="u").client("sqs").send_message, QueueUrl=url, MessageBody="m")


@check
def sessions(account):
    """Only role sessions may call IAM. Sessions end with their role, their user or their account's root keys."""
    iam, user = account.iam, account.root.user(allow("*"), name="u")
    sts, arn = user.client("sts"), account.create("Role", "r")["Arn"]
    iam.attach_role_policy(RoleName="r", PolicyArn=ADMINISTRATOR)
    assumed = user.session(sts.assume_role(RoleArn=arn, RoleSessionName="ss"))
    for node in range(len(account.endpoints)):
        assumed.client("iam", node).list_users()
    fails("ValidationError", assumed.client("iam").create_access_key)
    others = [sts.get_session_token(), sts.get_federation_token(Name="guest", Policy=policy(allow("*")))]
    others = [user.session(reply) for reply in [*others, account.root.client("sts").get_session_token()]]
    for session in others:
        session.client("sqs").list_queues()
        assert "cannot call IAM" in denied(session.client("iam").list_users)
    iam.detach_role_policy(RoleName="r", PolicyArn=ADMINISTRATOR)
    denied(assumed.client("iam").list_users)
    iam.delete_access_key(UserName="u", AccessKeyId=user.key)
    iam.delete_user_policy(UserName="u", PolicyName="rights")
    for kind, name in (("Role", "r"), ("User", "u")):
        iam[f"Delete{kind}"](**{f"{kind}Name": name})
        account.create(kind, name)
    account.admin.reset_account_root_keys(AccountId=account.id)
    for session in (assumed, *others):
        fails("InvalidClientTokenId", session.client("iam").list_users)
