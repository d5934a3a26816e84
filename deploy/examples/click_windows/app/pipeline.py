"""Sets up what surrounds the script: two streams, a delivery stream to Parquet, and their roles."""

import json

BUCKET, ROLE = "click-counts", "kinesisanalytics"
COLUMNS = {"window_start": "timestamp", "page": "string", "clicks": "bigint", "visitors": "bigint"}
READ = [
    f"kinesis:{action}"
    for action in ["DescribeStream*", "ListShards", "GetShardIterator", "GetRecords"]
]
WRITE = ["kinesis:DescribeStreamSummary", "kinesis:PutRecords"]


def create(client):
    """`client` makes a boto3 client for a service."""
    glue, iam, kinesis = client("glue"), client("iam"), client("kinesis")
    clicks, counts = stream(kinesis, "clicks", 2), stream(kinesis, "counts", 1)
    logs = "arn:aws:logs:*:*:log-group:/aws/kinesis-analytics/*"
    role(iam, ROLE, {clicks: READ, counts: WRITE, logs: ["logs:Create*", "logs:PutLogEvents"]})

    client("s3").create_bucket(Bucket=BUCKET)
    glue.create_database(DatabaseInput={"Name": "web"})
    columns = [{"Name": name, "Type": kind} for name, kind in COLUMNS.items()]
    table = {"Name": "counts", "StorageDescriptor": {"Columns": columns}}
    glue.create_table(DatabaseName="web", TableInput=table)
    bucket = f"arn:aws:s3:::{BUCKET}"
    rights = {f"{bucket}/*": "s3:PutObject", "arn:aws:glue:*:*:*": "glue:GetTableVersions"}
    writer = {"RoleARN": role(iam, "firehose", {counts: READ, **rights})}
    client("firehose").create_delivery_stream(
        DeliveryStreamName="counts",
        DeliveryStreamType="KinesisStreamAsSource",
        KinesisStreamSourceConfiguration={"KinesisStreamARN": counts, **writer},
        ExtendedS3DestinationConfiguration={
            **writer,
            "BucketARN": bucket,
            "BufferingHints": {"SizeInMBs": 64, "IntervalInSeconds": 2},
            "DataFormatConversionConfiguration": {
                "SchemaConfiguration": {"DatabaseName": "web", "TableName": "counts", **writer},
                "InputFormatConfiguration": {"Deserializer": {"OpenXJsonSerDe": {}}},
                "OutputFormatConfiguration": {"Serializer": {"ParquetSerDe": {}}},
            },
        },
    )


def stream(kinesis, name, shards):
    kinesis.create_stream(StreamName=name, ShardCount=shards)
    kinesis.get_waiter("stream_exists").wait(StreamName=name, WaiterConfig={"Delay": 1})
    return kinesis.describe_stream(StreamName=name)["StreamDescription"]["StreamARN"]


def role(iam, service, rights):
    """A role that is named after its service. `rights` has the actions for each resource."""
    trust = {"Action": "sts:AssumeRole", "Principal": {"Service": f"{service}.amazonaws.com"}}
    created = iam.create_role(RoleName=service, AssumeRolePolicyDocument=policy([trust]))
    allowed = policy({"Resource": arn, "Action": actions} for arn, actions in rights.items())
    iam.put_role_policy(RoleName=service, PolicyName="rights", PolicyDocument=allowed)
    return created["Role"]["Arn"]


def policy(statements):
    allowing = [{"Effect": "Allow", **each} for each in statements]
    return json.dumps({"Version": "2012-10-17", "Statement": allowing})
