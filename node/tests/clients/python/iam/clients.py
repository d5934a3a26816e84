"""An account that exists for one check only, as clients of IAM see it."""

import copy
import itertools
import json

import boto3
import botocore.session

from support import identities
from support import replies
from support.cluster import rejected
from support.identities import Caller, allow, policy, trust

SEND = policy(allow("sqs:SendMessage"))
ADMINISTRATOR = "arn:aws:iam::aws:policy/AdministratorAccess"
_STATUSES = {
    "AccessDenied": 403,
    "InvalidClientTokenId": 403,
    "NoSuchEntity": 404,
    "DeleteConflict": 409,
    "EntityAlreadyExists": 409,
    "LimitExceeded": 409,
}


class Account:
    """`root` is the account's root user, and `iam` its client. `admin` is the client of the cluster's root."""

    def __init__(self, endpoints):
        _add_account_operations()
        self.endpoints = endpoints
        self.admin = InTurn(identities.root(endpoints))

    def for_one_check(self):
        own, made = copy.copy(self), self.admin.create_account()
        own.id, own.root = made["AccountId"], self.caller(made)
        own.iam = InTurn(own.root)
        return own

    def clean(self):
        """Accounts cannot be deleted."""

    def caller(self, key):
        return Caller(self.endpoints, key["AccessKeyId"], key["SecretAccessKey"])

    def arn(self, resource):
        return f"arn:aws:iam::{self.id}:{resource}"

    def create(self, kind, name, **arguments):
        """A new User, Group, Role, Policy or InstanceProfile."""
        defaults = {"Role": {"AssumeRolePolicyDocument": trust(self.arn("root"))}, "Policy": {"PolicyDocument": SEND}}
        return self.iam[f"Create{kind}"](**{f"{kind}Name": name, **defaults.get(kind, {}), **arguments})[kind]


class InTurn:
    """A client of IAM that sends each call to the next node. `client["GetUser"]` is `client.get_user`."""

    def __init__(self, caller):
        self._clients = itertools.cycle([caller.client("iam", node) for node in range(len(caller.endpoints))])

    def __getattr__(self, name):
        return getattr(next(self._clients), name)

    def __getitem__(self, operation):
        return getattr(self, botocore.xform_name(operation))


def fails(code, call, **arguments):
    """Demands this error with its status; returns its message."""
    return rejected(code, call, status=_STATUSES.get(code, 400), **arguments)


def listed(call, member, field=None, **arguments):
    """A whole list, read in pages of two. `field` selects one member of each item."""
    page = call(MaxItems=2, **arguments)
    items = [item[field] if field else item for item in page[member]]
    assert len(items) <= 2 and page["IsTruncated"] == ("Marker" in page), page
    return items + (listed(call, member, field, **arguments | {"Marker": page["Marker"]}) if "Marker" in page else [])


def _add_account_operations():
    """Adds Millrace's own operations to the model that boto3 has cached."""
    session = botocore.session.get_session()
    boto3.setup_default_session(botocore_session=session)
    model = session.get_component("data_loader").load_service_model("iam", "service-2", api_version=None)
    extension = json.loads((replies.API_SOURCES / "iam/extension.json").read_text())
    model["shapes"].update(extension["shapes"])
    for name, operation in extension["operations"].items():
        if "output" in operation:
            operation["output"]["resultWrapper"] = f"{name}Result"
        model["operations"][name] = {"name": name, "http": {"method": "POST", "requestUri": "/"}, **operation}
