"""An account for each check that manages functions, and Lambda's errors."""

import functools
import json

import urllib3

from lambda_.functions import archive, role
from support import cluster
from support.cluster import rejected
from support.identities import REGION, root

F = {"FunctionName": "f"}
invalid = functools.partial(rejected, "InvalidParameterValueException")
missing = functools.partial(rejected, "ResourceNotFoundException", status=404)
conflict = functools.partial(rejected, "ResourceConflictException", status=409)
denied = functools.partial(rejected, "AccessDeniedException", status=403)
stale = functools.partial(rejected, "PreconditionFailedException", status=412, RevisionId="old")


def returning(expression):
    return archive(f"import os\ndef handler(event, context): return {expression}")


def content(reply):
    return {name: value for name, value in reply.items() if name != "ResponseMetadata"}


class Account:
    """An account with a role. `api` and `reader` talk to different nodes."""

    def __init__(self, admin):
        self.admin, self.role = admin, role(admin)
        self.api, self.reader = admin.client("lambda"), admin.client("lambda", node=1)
        self.arn = f"arn:aws:lambda:{REGION}:{admin.account_id}:function:f"

    def create(self, code=returning(1), api=None, **settings):
        defaults = {**F, "Runtime": "python3.12", "Handler": "app.handler", "Role": self.role, "Code": {"ZipFile": code}}
        return (api or self.api).create_function(**defaults | settings)

    def code(self, **arguments):
        return urllib3.request("GET", self.reader.get_function(**F | arguments)["Code"]["Location"], timeout=60).data

    def call(self, **arguments):
        return json.load(self.api.invoke(**F, **arguments)["Payload"])

    def pages(self, operation, path, **arguments):
        return list(self.reader.get_paginator(operation).paginate(**arguments, PaginationConfig={"PageSize": 1}).search(path))

    def queue(self):
        url = self.admin.client("sqs").create_queue(QueueName="q")["QueueUrl"]
        return url, f"arn:aws:sqs:{REGION}:{self.admin.account_id}:q"


def check(function):
    return cluster.check(functools.wraps(function)(lambda nodes: function(Account(root(nodes.endpoints).account()))))
