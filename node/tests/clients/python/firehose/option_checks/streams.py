"""Delivery streams, each with its own bucket. No helper assumes how records fall into objects."""

import base64
import json
import os
from types import SimpleNamespace

from firehose.helpers import policy
from support.cluster import Cluster, client
from support.stand_ins import Http
from support.wait import until

ROLE = "arn:aws:iam::000000000000:role/delivery"
AT_ONCE = {"SizeInMBs": 64, "IntervalInSeconds": 0}


class Streams(Cluster):
    def __init__(self, endpoints):
        super().__init__(endpoints)
        self.firehose, self.s3, self.glue, self.kinesis, self.logs = (
            client(endpoints[0], service=name) for name in ["firehose", "s3", "glue", "kinesis", "logs"]
        )
        self.each_node = [client(endpoint, service="firehose") for endpoint in endpoints]
        self.port = int(os.environ["HTTP_PORT"])
        self.http = Http(self.port)
        self.iam = client(endpoints[0], service="iam")
        self.role("delivery")
        self.allow("delivery", "s3:*", "glue:Get*", "kinesis:*", "lambda:InvokeFunction", "logs:PutLogEvents")

    def role(self, name):
        """The ARN of a new role for Firehose, without permissions."""
        trust = policy(Action="sts:AssumeRole", Principal={"Service": "firehose.amazonaws.com"})
        return self.iam.create_role(RoleName=name, AssumeRolePolicyDocument=trust)["Role"]["Arn"]

    def allow(self, role, *actions):
        document = policy(Action=actions, Resource="*")
        self.iam.put_role_policy(RoleName=role, PolicyName="own", PolicyDocument=document)

    def bucket(self, **options):
        """The configuration for a new bucket. Records go to `data/`, and errors to `errors/`."""
        name = self.name("bucket")
        self.s3.create_bucket(Bucket=name)
        return {
            "RoleARN": ROLE,
            "BucketARN": f"arn:aws:s3:::{name}",
            "Prefix": "data/",
            "ErrorOutputPrefix": "errors/",
            "BufferingHints": AT_ONCE,
            **options,
        }

    def stream(self, request=None, **options):
        """A stream to S3. `request` has further members of CreateDeliveryStream."""
        bucket = self.bucket(**options)
        return Stream(self, bucket, ExtendedS3DestinationConfiguration=bucket, **request or {})

    def function(self, answer, **parameters):
        """A processor for a new function. `answer` maps an event to a status and a result."""
        name = self.name("f").replace("-", "")
        path = f"/2015-03-31/functions/{name}/invocations"
        self.http.answers[path] = lambda request: answer(json.loads(request.body))
        arn = f"arn:aws:lambda:us-east-1:000000000000:function:{name}"
        return processor("Lambda", LambdaArn=arn, **{"BufferIntervalInSeconds": "0", **parameters})


class Stream:
    def __init__(self, cluster, bucket, **request):
        self.cluster, self.bucket, self.name = cluster, bucket, cluster.name("stream")
        reply = cluster.firehose.create_delivery_stream(DeliveryStreamName=self.name, **request)
        self.arn = reply["DeliveryStreamARN"]

    def settle(self):
        """Makes each node catch up with the catalog, so that any leader knows of an update."""
        for firehose in self.cluster.each_node:
            firehose.describe_delivery_stream(DeliveryStreamName=self.name)

    def put(self, *records):
        """Bytes are sent unchanged, and all else as JSON."""
        reply = self.cluster.firehose.put_record_batch(
            DeliveryStreamName=self.name, Records=[{"Data": raw(record)} for record in records]
        )
        assert reply["FailedPutCount"] == 0, reply
        return self

    def objects(self, prefix="data/", bucket=None):
        """The objects that exist now."""
        s3, name = self.cluster.s3, (bucket or self.bucket)["BucketARN"].split(":")[-1]
        for entry in s3.list_objects_v2(Bucket=name, Prefix=prefix).get("Contents", []):
            reply = s3.get_object(Bucket=name, Key=entry["Key"])
            encoding = reply.get("ContentEncoding")
            yield SimpleNamespace(key=entry["Key"], body=reply["Body"].read(), encoding=encoding)

    def read(self, count, parse=lambda found: [found], **where):
        """Waits until `parse` finds exactly `count` items in all objects, and returns them."""
        items = []

        def are_there():
            items[:] = [item for found in self.objects(**where) for item in parse(found)]
            return len(items) >= count

        until(f"{count} items of {self.name} {where}", are_there)
        assert len(items) == count, f"{len(items)} items instead of {count}: {items[:9]}"
        return items

    def lines(self, count, **where):
        return sorted(self.read(count, lambda found: found.body.splitlines(), **where))

    def errors(self, kind, count):
        """The error lines of one type, by their raw data."""
        lines = [json.loads(line) for line in self.lines(count, prefix=f"errors/{kind}/")]
        for line in lines:
            assert min(line["arrivalTimestamp"], line["attemptEndingTimestamp"]) > 1e12, line
        return {base64.b64decode(line["rawData"]): line for line in lines}


def raw(record):
    return record if isinstance(record, bytes) else json.dumps(record).encode()


def processor(kind, **parameters):
    pairs = [{"ParameterName": name, "ParameterValue": value} for name, value in parameters.items()]
    return {"Type": kind, "Parameters": pairs}


def processing(*processors):
    return {"ProcessingConfiguration": {"Enabled": True, "Processors": list(processors)}}


def partitioning(prefix, *processors):
    enabled = {"DynamicPartitioningConfiguration": {"Enabled": True}}
    return {"Prefix": prefix, **enabled, **processing(*processors)}


def jq(query):
    return processor("MetadataExtraction", MetadataExtractionQuery=query, JsonParsingEngine="JQ-1.6")


def each(transform):
    """A function's answer. `transform` maps a record's data to its entries in the result."""
    return lambda event: (200, {"records": [
        {"recordId": record["recordId"], **entry}
        for record in event["records"]
        for entry in transform(base64.b64decode(record["data"]))
    ]})


def ok(data, **members):
    return {"result": "Ok", "data": base64.b64encode(data).decode(), **members}


NEWLINE = processor("AppendDelimiterToRecord")
UPPERCASE = each(lambda data: [ok(data.upper())])
