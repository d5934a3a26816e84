#!/usr/bin/env python3
"""STS and IAM's policy simulator, in a cluster that enforces access.

    OIDC_ISSUER=URL OIDC_DIRECTORY=PATH sts/conformance.py URL [URL ...]

The nodes have that issuer as --oidc-issuer, with the files `ca.crt` and `token` of that directory.
"""

import json
import os
import pathlib
import subprocess
import sys
import time

import boto3
from botocore.exceptions import ClientError

from sts.oidc_issuer import DISCOVERY, Issuer
from support.cluster import check, code, denied, equal, main, rejected
from support.identities import REGION, allow, deny, policy, root, unique

LIST = "sqs:ListQueues"
BLUE = {"StringEquals": {"aws:PrincipalTag/team": "blue"}}
TAGS = [{"Key": "team", "Value": "blue"}]


def role(owner, principal, *rights, action="sts:AssumeRole", condition=None):
    """Creates a role, and returns the arguments that assume it."""
    iam, name = owner.client("iam"), unique("role")
    trust = policy({"Effect": "Allow", "Principal": principal, "Action": action, "Condition": condition or {}})
    made = iam.create_role(RoleName=name, Path="/apps/", AssumeRolePolicyDocument=trust, MaxSessionDuration=7200)
    if rights:
        iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(*rights))
    return {"RoleArn": made["Role"]["Arn"], "RoleSessionName": "test"}


def may_list(caller):
    try:
        return bool(caller.client("sqs", node=2).list_queues())
    except ClientError as error:
        equal(code(error), "AccessDenied")
        return False


@check
def a_role_of_another_account_needs_both_policies(cluster):
    """the trust policy, its external id and the caller's own policy all count"""
    admin = root(cluster.endpoints)
    other = admin.account()
    wanted = role(other, {"AWS": admin.arn}, allow(LIST), condition={"StringEquals": {"sts:ExternalId": "x1"}})
    denied(admin.user().client("sts").assume_role, **wanted, ExternalId="x1")
    assume = admin.user(allow("sts:*")).client("sts", node=1).assume_role
    untrusted = denied(assume, **wanted, ExternalId="x2")
    missing = denied(assume, **wanted | {"RoleArn": wanted["RoleArn"] + "-gone"})
    equal(missing.replace("-gone", ""), untrusted)
    assert "sts:TagSession" in denied(assume, **wanted, ExternalId="x1", Tags=TAGS)
    assert "sts:SetSourceIdentity" in denied(assume, **wanted, ExternalId="x1", SourceIdentity="ann")
    reply = assume(**wanted, ExternalId="x1")
    session = admin.session(reply)
    found = session.client("sts", node=2).get_caller_identity()
    equal({"Arn": found["Arn"], "AssumedRoleId": found["UserId"]}, reply["AssumedRoleUser"])
    equal(admin.client("sts").get_access_key_info(AccessKeyId=session.key)["Account"], other.account_id)
    assert may_list(session)


@check
def session_policies_only_take_rights_away(cluster):
    """inline and managed ones; invalid options are rejected"""
    admin = root(cluster.endpoints)
    user = admin.user()
    assume, wanted = user.client("sts").assume_role, role(admin, {"AWS": user.arn}, allow(LIST))
    managed = "arn:aws:iam::aws:policy/"
    assert may_list(user.session(assume(**wanted, PolicyArns=[{"arn": managed + "AmazonSQSFullAccess"}])))
    assert not may_list(user.session(assume(**wanted, PolicyArns=[{"arn": managed + "AmazonSNSFullAccess"}])))
    assert not may_list(user.session(assume(**wanted, Policy=policy(allow("sns:*")))))
    assert not may_list(user.session(assume(**role(admin, {"AWS": user.arn}), Policy=policy(allow("*")))))
    rejected("MalformedPolicyDocument", assume, **wanted, Policy="{}")
    rejected("MalformedPolicyDocument", assume, **wanted, PolicyArns=[{"arn": managed + "Missing"}])
    rejected("PackedPolicyTooLarge", assume, **wanted, Policy=policy(*[allow("*")] * 200))
    rejected("ValidationError", assume, **wanted, DurationSeconds=7201)
    rejected("ValidationError", assume, **wanted, TokenCode="123456")
    denied(admin.client("sts").assume_role, **wanted)
    equal(["PackedPolicySize" in assume(**wanted, **more) for more in ({}, {"Policy": policy(allow("*"))})], [False, True])
    for arn in ("nothing-like-an-arn-here", "arn::iam:::role/lacks-one", "arn:aws::::role/lacks-one", "arn:aws:iam::000000000000:"):
        equal(rejected("ValidationError", assume, status=400, **wanted | {"RoleArn": arn}), f"{arn} is invalid")


@check
def a_chain_of_roles_passes_on_transitive_tags(cluster):
    """and the source identity; it lasts at most an hour"""
    admin = root(cluster.endpoints)
    first = role(admin, {"AWS": admin.arn}, action="sts:*")
    second = role(admin, {"AWS": first["RoleArn"]}, allow(LIST, Condition=BLUE), action="sts:*")

    def from_first(**options):
        return admin.session(admin.client("sts").assume_role(**first, Tags=TAGS, **options)).client("sts").assume_role

    assert not may_list(admin.session(from_first()(**second)))
    assume = from_first(TransitiveTagKeys=["team"], SourceIdentity="ann", DurationSeconds=7200)
    reply = assume(**second)
    equal((reply["SourceIdentity"], may_list(admin.session(reply))), ("ann", True))
    equal(
        rejected("InvalidParameterValue", assume, **second, Tags=[{"Key": "TEAM", "Value": "red"}]),
        "One of the specified transitive tag keys can't be set because it conflicts with a transitive tag key from the "
        "calling session.",
    )
    rejected("ValidationError", assume, **second, SourceIdentity="bob")
    assert "chaining" in rejected("ValidationError", assume, **second, DurationSeconds=3601)


@check
def a_user_gets_session_and_federation_tokens(cluster):
    """neither can be renewed with itself"""
    admin = root(cluster.endpoints)
    user = admin.user(allow([LIST, "sts:*"]))
    sts = user.client("sts")
    session = user.session(sts.get_session_token())
    equal((session.arn, may_list(session)), (user.arn, True))
    assert not may_list(user.session(sts.get_federation_token(Name="guest")))
    reply = sts.get_federation_token(Name="guest", Tags=TAGS, Policy=policy(allow("*", Condition=BLUE)))
    guest = user.session(reply)
    equal((guest.arn, may_list(guest)), (reply["FederatedUser"]["Arn"], True))
    for caller in (session, guest):
        denied(caller.client("sts").get_session_token)
        denied(caller.client("sts").get_federation_token, Name="again")
    wanted = role(admin, {"AWS": admin.arn})
    session.client("sts").assume_role(**wanted)
    denied(guest.client("sts").assume_role, **wanted)


def eventually(function):
    """A node fetches a provider's keys at most once a second."""
    for _ in range(300):
        try:
            return function()
        except ClientError:
            time.sleep(0.1)
    return function()


@check
def a_token_of_a_private_provider_gives_a_role(cluster):
    """bad tokens and bad answers of the provider give nothing; its keys can be rotated"""
    admin, directory = root(cluster.endpoints), pathlib.Path(os.environ["OIDC_DIRECTORY"])
    issuer = Issuer(os.environ["OIDC_ISSUER"], directory)
    register = admin.client("iam").create_open_id_connect_provider
    provider = register(Url=issuer.url, ClientIDList=["millrace"])["OpenIDConnectProviderArn"]
    subject = {"StringEquals": {issuer.url.removeprefix("https://") + ":sub": "shop:orders"}}
    wanted = role(admin, {"Federated": provider}, allow(LIST, Condition=BLUE), action="sts:*", condition=subject)
    nodes = [admin.client("sts", node, retries={"total_max_attempts": 1}) for node in range(3)]

    def assume(token, node=0, target=wanted):
        return nodes[node].assume_role_with_web_identity(**target, WebIdentityToken=token)

    register(Url=issuer.url + "/other", ClientIDList=["millrace"])
    rejected("IDPCommunicationError", assume, token=issuer.token(iss=issuer.url + "/other"))
    rejected("InvalidIdentityToken", assume, token=issuer.token(iss=issuer.url + "/unknown"))
    equal(issuer.requests, [], "requests for issuers that the operator did not name")
    too_long = issuer.answer("/keys")[1] + " " * 70_000
    for node, answers in enumerate([{DISCOVERY: (302, "")}, {"/keys": (200, "[" * 9000)}, {"/keys": (200, too_long)}]):
        issuer.answers = answers
        rejected("IDPCommunicationError", assume, token=issuer.token(), node=node)
    issuer.answers = {}
    reply = eventually(lambda: assume(issuer.token()))
    equal((reply["SubjectFromWebIdentityToken"], reply["Provider"]), ("shop:orders", provider))
    issuer.requests.clear()
    tagged = issuer.token("ec", **{"https://aws.amazon.com/tags": {"principal_tags": {"team": ["blue"]}}})
    equal([may_list(admin.session(one)) for one in (reply, assume(tagged))], [False, True])
    denied(assume, token=issuer.token(sub="shop:other"))
    denied(assume, token=tagged, target=role(admin, {"AWS": "*"}, action="sts:*"))
    rejected("ExpiredTokenException", assume, token=issuer.token(exp=1))
    rejected("InvalidIdentityToken", assume, token=issuer.token(aud="other"))
    for key in issuer.keys:
        forged = issuer.token(key).rpartition(".")[0] + "." + issuer.token(key, sub="x").rpartition(".")[2]
        rejected("InvalidIdentityToken", assume, token=forged)
    equal(issuer.requests, [], "requests while the keys are cached")
    del issuer.keys["ec"]
    issuer.add_key("next")
    eventually(lambda: assume(issuer.token("next")))
    rejected("InvalidIdentityToken", assume, token=tagged)
    (directory / "pod").write_text(issuer.token())
    equal(identity_of_pod(cluster.endpoints[0], wanted, directory / "pod"), reply["AssumedRoleUser"]["Arn"])


def identity_of_pod(endpoint, wanted, token_file):
    """Runs an SDK that has only a token, as in Kubernetes."""
    variables = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")} | {
        "AWS_CONFIG_FILE": os.devnull,
        "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
        "AWS_DEFAULT_REGION": REGION,
        "AWS_ENDPOINT_URL": endpoint,
        "AWS_ROLE_ARN": wanted["RoleArn"],
        "AWS_ROLE_SESSION_NAME": wanted["RoleSessionName"],
        "AWS_WEB_IDENTITY_TOKEN_FILE": str(token_file),
    }
    program = "import boto3; print(boto3.client('sts').get_caller_identity()['Arn'])"
    return subprocess.check_output([sys.executable, "-c", program], env=variables, text=True).strip()


def grounds(result):
    sources = [(one["SourcePolicyType"], one["SourcePolicyId"]) for one in result["MatchedStatements"]]
    return result["EvalDecision"], sources


@check
def custom_policies_are_simulated(cluster):
    """with positions, missing keys and pages"""
    simulate = root(cluster.endpoints).client("iam").simulate_custom_policy
    document = '{"Statement":\n' + json.dumps(allow("sqs:*", Condition=BLUE)) + "}"
    asked = {"PolicyInputList": [document, policy(deny("sns:*"))], "ActionNames": [LIST, "sns:Publish"], "MaxItems": 1}
    first = simulate(**asked)
    [result] = first["EvaluationResults"]
    equal((result["EvalDecision"], result["MissingContextValues"]), ("implicitDeny", ["aws:PrincipalTag/team"]))
    last = simulate(**asked, Marker=first["Marker"])
    equal(grounds(last["EvaluationResults"][0]), ("explicitDeny", [("none", "PolicyInputList.2")]))
    equal((first["IsTruncated"], last["IsTruncated"]), (True, False))
    entry = {"ContextKeyName": "aws:PrincipalTag/team", "ContextKeyValues": ["blue"], "ContextKeyType": "string"}
    [result] = simulate(**asked, ContextEntries=[entry])["EvaluationResults"]
    equal(result["MatchedStatements"][0]["StartPosition"], {"Line": 2, "Column": 2})
    rejected("InvalidInput", simulate, **asked | {"PolicyInputList": ["{}"]})
    costly = policy(allow("*", "arn:aws:s3:::*" + "a" * 900 + "b"))
    page = simulate(PolicyInputList=[costly], ActionNames=[LIST] * 9, ResourceArns=["arn:aws:s3:::" + "a" * 2000])
    assert page["IsTruncated"], "costly decisions did not end the page"


@check
def a_principal_is_simulated(cluster):
    """on request with the resource's stored policy, but not with that of another account"""
    admin = root(cluster.endpoints)
    user = admin.user(allow("sqs:*"))
    url = cluster.queue("simulated", Policy=policy(deny("sqs:SendMessage", Principal="*")))
    queue = f"arn:aws:sqs:{REGION}:{admin.account_id}:{url.rpartition('/')[2]}"
    asked = {"PolicySourceArn": user.arn, "ActionNames": ["sqs:SendMessage"], "ResourceArns": [queue]}
    [result] = admin.client("iam", node=1).simulate_principal_policy(**asked)["EvaluationResults"]
    equal(grounds(result), ("allowed", [("user", f"user_{user.name}_rights")]))
    asked["ResourceHandlingOption"] = "Stored"
    # This reply has members that AWS's model lacks, so it is not compared with the model.
    plain = boto3.Session(admin.key, admin.secret, region_name=REGION).client("iam", endpoint_url=cluster.endpoints[0])
    [result] = plain.simulate_principal_policy(**asked)["EvaluationResults"]
    equal(grounds(result), ("explicitDeny", [("resource", queue)]))
    other = admin.account()
    denied(user.client("iam").simulate_principal_policy, **asked)
    denied(other.client("iam").simulate_principal_policy, **asked | {"PolicySourceArn": other.arn})
    rejected("InvalidInput", other.client("iam").simulate_principal_policy, **asked)


if __name__ == "__main__":
    main(covers=[("sts", "query"), ("iam", "query", lambda name: name.startswith("Simulate"))])
