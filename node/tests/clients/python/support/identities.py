"""Users and accounts of a cluster that checks access, and boto3 clients that sign as them.

    admin = root(endpoints)
    sender = admin.user(allow("sqs:SendMessage", queue_arn))
    sender.client("sqs").send_message(...)
"""

import functools
import json
import os
import threading
import urllib.parse
import urllib.request
import uuid
import xml.etree.ElementTree as ElementTree

import boto3
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.credentials import Credentials

from support import replies

REGION = "us-east-1"
# boto3's default session is not thread-safe.
_making_client = threading.Lock()


def root(endpoints):
    """The root user of account 000000000000, from the same variables as the nodes have."""
    return Caller(endpoints, os.environ["MILLRACE_ROOT_ACCESS_KEY_ID"], os.environ["MILLRACE_ROOT_SECRET_ACCESS_KEY"])


def trust(arn):
    """A trust policy that lets this principal assume a role."""
    return policy({"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": arn}})


def allow(action, resource="*", **elements):
    """A statement. `elements` are further ones, such as `Principal` and `Condition`."""
    return {"Effect": "Allow", "Action": action, "Resource": resource, **elements}


def deny(action, resource="*", **elements):
    return allow(action, resource, **elements) | {"Effect": "Deny"}


def policy(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": statements})


def unique(stem):
    return f"{stem}-{uuid.uuid4().hex[:12]}"


class Caller:
    """Credentials for a cluster. `name` is set for IAM users."""

    def __init__(self, endpoints, key, secret, token=None, name=None):
        self.endpoints, self.key, self.secret, self.token, self.name = endpoints, key, secret, token, name

    def client(self, service, node=0, region=REGION, **config):
        """A client of one node. Its replies are compared with the service's model."""
        with _making_client:
            made = boto3.client(
                service,
                endpoint_url=self.endpoints[node % len(self.endpoints)],
                region_name=region,
                aws_access_key_id=self.key,
                aws_secret_access_key=self.secret,
                aws_session_token=self.token,
                config=Config(**{"read_timeout": 60, "retries": {"mode": "standard"}, **config}),
            )
        return replies.watch(made)

    @functools.cached_property
    def arn(self):
        return self.client("sts").get_caller_identity()["Arn"]

    @property
    def account_id(self):
        return self.arn.split(":")[4]

    def user(self, *statements, name=None):
        """A new user in this caller's account. The statements become its inline policy `rights`."""
        iam, name = self.client("iam"), name or unique("user")
        iam.create_user(UserName=name)
        if statements:
            iam.put_user_policy(UserName=name, PolicyName="rights", PolicyDocument=policy(*statements))
        key = iam.create_access_key(UserName=name)["AccessKey"]
        return Caller(self.endpoints, key["AccessKeyId"], key["SecretAccessKey"], name=name)

    def session(self, reply):
        """The caller with the temporary credentials in a reply of STS."""
        issued = reply["Credentials"]
        return Caller(self.endpoints, issued["AccessKeyId"], issued["SecretAccessKey"], issued["SessionToken"])

    def account(self):
        """The root user of a new account. AWS's IAM has no such operation, so boto3 cannot send it."""
        form = {"Action": "CreateAccount", "Version": "2010-05-08"}
        body = urllib.parse.urlencode(form).encode()
        request = AWSRequest("POST", self.endpoints[0], {"Content-Type": "application/x-www-form-urlencoded"}, body)
        SigV4Auth(Credentials(self.key, self.secret, self.token), "iam", REGION).add_auth(request)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(urllib.request.Request(request.url, body, dict(request.headers)), timeout=60) as reply:
            made = ElementTree.parse(reply)
        return Caller(self.endpoints, made.findtext(".//{*}AccessKeyId"), made.findtext(".//{*}SecretAccessKey"))
