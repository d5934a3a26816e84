"""Each check gets a new account, with a role for Firehose."""

import functools
import uuid

from support import cluster
from support.identities import REGION, allow, policy, root

INVALID = "InvalidArgumentException"
NAME = {"DeliveryStreamName": "orders"}


def check(function):
    return cluster.check(functools.wraps(function)(lambda nodes: function(Account(nodes.endpoints))))


def fails(code, words, call, **arguments):
    message = cluster.rejected(code, call, **arguments)
    assert words in message, f"{message!r} lacks {words!r}"


def table(column="id", kind="int", name="orders"):
    columns = [{"Name": column, "Type": kind}]
    return {"DatabaseName": "shop", "TableInput": {"Name": name, "StorageDescriptor": {"Columns": columns}}}


def processor(kind, **parameters):
    return {"Type": kind, "Parameters": [{"ParameterName": n, "ParameterValue": v} for n, v in parameters.items()]}


def processing(*processors):
    return {"ProcessingConfiguration": {"Enabled": True, "Processors": processors}}


class Account:
    def __init__(self, endpoints):
        self.root = root(endpoints).account()
        self.firehose, self.glue = self.root.client("firehose"), self.root.client("glue", 1)
        # Reads go to another node than writes.
        self.reader = self.root.client("firehose", 2)
        self.role = self.new_role("delivery", allow("*"))
        self.bucket = {"RoleARN": self.role, "BucketARN": "arn:aws:s3:::missing"}

    def arn(self, service, resource):
        return f"arn:aws:{service}:{REGION}:{self.root.account_id}:{resource}"

    def new_role(self, name, statement, service="firehose"):
        trust = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": f"{service}.amazonaws.com"}}
        iam = self.root.client("iam")
        role = iam.create_role(RoleName=name, AssumeRolePolicyDocument=policy(trust))
        iam.put_role_policy(RoleName=name, PolicyName="rights", PolicyDocument=policy(statement))
        return role["Role"]["Arn"]

    def new_table(self):
        self.glue.create_database(DatabaseInput={"Name": "shop"})
        self.glue.create_table(**table())

    def conversion(self, serializer="ParquetSerDe", deserializers=("OpenXJsonSerDe",), **schema):
        conversion = {
            "SchemaConfiguration": {"RoleARN": self.role, "DatabaseName": "shop", "TableName": "orders", **schema},
            "InputFormatConfiguration": {"Deserializer": dict.fromkeys(deserializers, {})},
            "OutputFormatConfiguration": {"Serializer": {serializer: {}}},
        }
        return {"DataFormatConversionConfiguration": conversion}

    def source(self, role=None):
        source = {"KinesisStreamARN": self.arn("kinesis", "stream/clicks"), "RoleARN": role or self.role}
        return {"DeliveryStreamType": "KinesisStreamAsSource", "KinesisStreamSourceConfiguration": source}

    def create(self, options=None, by=None, **more):
        request = NAME | {"ExtendedS3DestinationConfiguration": self.bucket | (options or {})} | more
        return (by or self.firehose).create_delivery_stream(**request)

    def update(self, options, kind="ExtendedS3", by=None, **more):
        now = self.describe()
        ids = {"CurrentDeliveryStreamVersionId": now["VersionId"], "DestinationId": now["Destinations"][0]["DestinationId"]}
        (by or self.firehose).update_destination(**NAME | ids | {f"{kind}DestinationUpdate": options} | more)
        return self.destination(kind)

    def describe(self, **more):
        return self.reader.describe_delivery_stream(**NAME | more)["DeliveryStreamDescription"]

    def destination(self, kind="ExtendedS3"):
        return self.describe()["Destinations"][0][f"{kind}DestinationDescription"]

    def retrying(self, service):
        """A client of each node. Equal calls through them look like attempts of one call."""
        stamp, clients = {"amz-sdk-invocation-id": str(uuid.uuid4())}, [self.root.client(service, n) for n in range(3)]
        for client in clients:
            client.meta.events.register("before-send", lambda request, **_: request.headers.update(stamp))
        return clients
