"""Options that are unsupported or in conflict. Each error must name its cause."""

from firehose.control_checks import INVALID, NAME, check, fails, processing, processor, table
from support.cluster import equal

SMALL = {"BufferingHints": {"SizeInMBs": 63, "IntervalInSeconds": 60}}
KEY = "!{partitionKeyFromQuery:a}/"


def query(expression="{a: .a}", engine="JQ-1.6"):
    return processor("MetadataExtraction", MetadataExtractionQuery=expression, JsonParsingEngine=engine)


def all_fail(account, base, rows):
    """Each row fails in a new stream and in an update, and `base` alone does not."""
    account.create(base)
    for words, options in rows:
        fails(INVALID, words, account.create, options=base | options, DeliveryStreamName="other")
        fails(INVALID, words, account.update, options=options)
    equal(account.describe()["VersionId"], "1")


@check
def sources_and_destinations(account):
    create, bucket = account.firehose.create_delivery_stream, account.bucket
    fails(INVALID, "Exactly one", create, **NAME)
    fails(INVALID, "Exactly one", account.create, S3DestinationConfiguration=bucket)
    splunk = {"HECEndpoint": "https://a.invalid", "HECEndpointType": "Raw", "S3Configuration": bucket}
    fails(INVALID, "SplunkDestinationConfiguration is not supported", create, **NAME, SplunkDestinationConfiguration=splunk)
    for kind in ("MSKAsSource", "DatabaseAsSource"):
        fails(INVALID, "Only the sources", account.create, DeliveryStreamType=kind)
    fails(INVALID, "does not match", account.create, DeliveryStreamType="KinesisStreamAsSource")
    fails(INVALID, "does not exist", account.create, **account.source())
    fails("ValidationException", "deliveryStreamName", account.create, DeliveryStreamName="a b")
    http = {"EndpointConfiguration": {"Url": "https://a.invalid"}, "S3Configuration": bucket}
    for words, options in [
        ("Url", {"EndpointConfiguration": {"Url": "https://a b"}}),
        ("password", {"EndpointConfiguration": {"Url": "https://a:b@a.invalid"}}),
        ("AccessKey", {"EndpointConfiguration": {"Url": "https://a.invalid", "AccessKey": "a\rb"}}),
        ("SecretsManager", {"SecretsManagerConfiguration": {"Enabled": True}}),
    ]:
        fails(INVALID, words, create, **NAME, HttpEndpointDestinationConfiguration=http | options)


@check
def opensearch(account):
    """A description has AWS's defaults and no password, and an update cannot send the password elsewhere."""
    kind, url = "Amazonopensearchservice", "https://writer:secret@a.invalid:9200"
    given = {"ClusterEndpoint": url, "IndexName": "a", "RoleARN": account.role, "BufferingHints": {"SizeInMBs": 1}}
    vpc = {"SubnetIds": ["subnet-1"], "SecurityGroupIds": ["sg-1"], "RoleARN": account.role}
    whole = given | {"S3Configuration": account.bucket, "VpcConfiguration": vpc}
    create = lambda options: account.firehose.create_delivery_stream(**NAME, **{f"{kind}DestinationConfiguration": options})
    create(whole)
    shown = account.destination(kind)
    equal(shown.pop("S3DestinationDescription")["BucketARN"], account.bucket["BucketARN"])
    equal(shown, given | {
        "ClusterEndpoint": "https://writer:****@a.invalid:9200",
        "BufferingHints": {"SizeInMBs": 1, "IntervalInSeconds": 300},
        "CloudWatchLoggingOptions": {"Enabled": False},
        "IndexRotationPeriod": "OneDay",
        "ProcessingConfiguration": {"Enabled": False, "Processors": []},
        "RetryOptions": {"DurationInSeconds": 300},
        "S3BackupMode": "FailedDocumentsOnly",
        "VpcConfigurationDescription": vpc | {"VpcId": "vpc-" + "0" * 17},
    })
    for words, options in [
        ("DomainARN", {"DomainARN": account.arn("es", "domain/logs")}),
        ("TypeName", {"TypeName": "order"}),
        ("IndexName", {"IndexName": "<a-{now}>"}),
        ("with a host", {"ClusterEndpoint": "https:a"}),
        ("Percent-encode", {"ClusterEndpoint": "https://writer:1/secret@a.invalid"}),
        ("password again", {"ClusterEndpoint": "https://writer:****@b.invalid:9200"}),
    ]:
        fails(INVALID, words, create, options=whole | options)
        fails(INVALID, words, account.update, options=options, kind=kind)
    equal(account.update({"ClusterEndpoint": "https://token@b.invalid"}, kind)["ClusterEndpoint"], "https://****@b.invalid")


@check
def default_parameters(account):
    """A function's processor shows all its parameters, in AWS's order."""
    function = account.arn("lambda", "function:known")
    account.create(processing(processor("Lambda", LambdaArn=function)))
    defaults = {"NumberOfRetries": "3", "RoleArn": account.role, "BufferSizeInMBs": "1", "BufferIntervalInSeconds": "60"}
    equal(account.destination()["ProcessingConfiguration"]["Processors"], [processor("Lambda", LambdaArn=function, **defaults)])
    updated = account.update(processing(processor("Lambda", BufferSizeInMBs="2", LambdaArn=function)))
    expected = processor("Lambda", LambdaArn=function, **defaults | {"BufferSizeInMBs": "2"})
    equal(updated["ProcessingConfiguration"]["Processors"], [expected])


@check
def buckets_and_processors(account):
    function, delimiter = account.arn("lambda", "function:known"), processor("AppendDelimiterToRecord")
    key = {"KMSEncryptionConfig": {"AWSKMSKeyARN": account.arn("kms", "key/a")}}
    rows = [
        ("or neither", {"BufferingHints": {"SizeInMBs": 1}}),
        ("Log Group Name is required", {"CloudWatchLoggingOptions": {"Enabled": True}}),
        ("Log Stream Name is required", {"CloudWatchLoggingOptions": {"Enabled": True, "LogGroupName": "a"}}),
        ("KMSEncryptionConfig", {"EncryptionConfiguration": key}),
        ("S3BackupConfiguration", {"S3BackupMode": "Enabled"}),
        ("FileExtension", {"FileExtension": "." + "x" * 32}),
        ("CustomTimeZone", {"CustomTimeZone": "Mars/Olympus"}),
        ("cannot be null or empty", {"Prefix": "!{timestamp:yyyy}/"}),
        ("at least one occurrence", {"ErrorOutputPrefix": "!{timestamp:yyyy}/"}),
        ("Invalid Prefix", {"Prefix": "a/../"}),
        ("need Dynamic Partitioning", {"Prefix": KEY, "ErrorOutputPrefix": "e/"}),
        ("need Dynamic Partitioning", processing(query())),
        ("need Dynamic Partitioning", processing(processor("RecordDeAggregation", SubRecordType="JSON"))),
        ("not supported", processing(processor("Decompression"))),
        ("not supported", processing(processor("CloudWatchLogProcessing"))),
        ("At most 5", processing(*[delimiter] * 6)),
        ("twice", processing(delimiter, delimiter)),
        ("LambdaArn is missing", processing(processor("Lambda"))),
        ("ARN of a function", processing(processor("Lambda", LambdaArn="known"))),
        ("--lambda-endpoint", processing(processor("Lambda", LambdaArn=f"{function}2"))),
        ("0.2 to 3", processing(processor("Lambda", LambdaArn=function, BufferSizeInMBs="NaN"))),
        ("0 to 300", processing(processor("Lambda", LambdaArn=function, NumberOfRetries="301"))),
        ("does not apply", processing(processor("Lambda", LambdaArn=function, Delimiter="a"))),
    ]
    all_fail(account, processing(processor("Lambda", LambdaArn=function)), rows)


@check
def dynamic_partitioning(account):
    member = "DynamicPartitioningConfiguration"
    rows = [
        ("at least 64", SMALL),
        ("should contain Dynamic Partitioning namespaces", {"Prefix": "a/"}),
        ("Invalid ErrorOutputPrefix", {"ErrorOutputPrefix": KEY + "!{firehose:error-output-type}"}),
        ("processor Lambda", {"Prefix": KEY + "!{partitionKeyFromLambda:b}/"}),
        ("processor MetadataExtraction", processing()),
        ("but Prefix uses", processing(query("{a: .a, b: .b}"))),
        ("syntax error", processing(query("{a: "))),
        ("JQ-1.6", processing(query(engine="JQ-2"))),
        ("base64", processing(query(), processor("RecordDeAggregation", SubRecordType="DELIMITED", Delimiter="#"))),
    ]
    all_fail(account, {member: {"Enabled": True}, "Prefix": KEY, "ErrorOutputPrefix": "e/", **processing(query())}, rows)
    fails(INVALID, "switched", account.update, options={member: {"Enabled": False}, "Prefix": "", **processing()})


@check
def conversion(account):
    account.new_table()
    account.glue.create_table(**table("odd", "quaternion", name="odd"))
    rows = [
        ("at least 64", SMALL),
        ("UNCOMPRESSED", {"CompressionFormat": "GZIP"}),
        ("OrcSerDe", account.conversion("OrcSerDe")),
        ("either", account.conversion(deserializers=("OpenXJsonSerDe", "HiveJsonSerDe"))),
        ("Table none not found", account.conversion(TableName="none")),
        ("Version not found", account.conversion(VersionId="1")),
        ("Database shop not found", account.conversion(Region="eu-west-1")),
        ("not authorized", account.conversion(CatalogId="1" * 12)),
        ("odd", account.conversion(TableName="odd")),
    ]
    all_fail(account, account.conversion(), rows)
    updated = account.update(account.conversion(deserializers=["HiveJsonSerDe"], VersionId="0"))
    equal((updated["BufferingHints"]["SizeInMBs"], updated["DataFormatConversionConfiguration"]["Enabled"]), (128, True))
    orc, avro = ([{"Key": "millrace:format", "Value": name}] for name in ("orc", "avro"))
    fails(INVALID, "parquet, avro or csv", account.firehose.tag_delivery_stream, **NAME, Tags=orc)
    fails(INVALID, "needs data format conversion", account.create, DeliveryStreamName="other", Tags=avro)
