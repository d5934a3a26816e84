"""Inputs of Firehose."""

from all_services.operations.scenes import Firehose
from all_services.settings.inputs import Inputs, full
from support.identities import REGION, allow, policy

KINDS = ("S3", "ExtendedS3", "HttpEndpoint", "Amazonopensearchservice")


def one_destination(kind, suffix, **members):
    return {f"{other}Destination{suffix}": members if other == kind else None for other in KINDS}


def partitioning():
    query = {"MetadataExtractionQuery": "{a: .a}", "JsonParsingEngine": "JQ-1.6"}
    parameters = [{"ParameterName": name, "ParameterValue": value} for name, value in query.items()]
    processors = [{"Type": "MetadataExtraction", "Parameters": parameters}]
    return {"Prefix": "!{partitionKeyFromQuery:a}/", "ProcessingConfiguration": {"Processors": processors}}


class FirehoseInputs(Inputs):
    scene_class = Firehose

    def values(self):
        role, arn = self.scene.values["RoleArn"], f"arn:aws:{{}}:{REGION}:{self.scene.account}:{{}}".format
        bucket, url = {"RoleARN": role, "BucketARN": "arn:aws:s3:::old"}, "https://a.invalid"
        with_bucket = {"RoleARN": role, "S3Configuration": bucket}
        snowflake = {"AccountUrl": "https://a.snowflakecomputing.com", "Database": "a", "Schema": "a", "Table": "a"}
        unsupported = {
            "AmazonOpenSearchServerless": {"IndexName": "a", **with_bucket},
            "Elasticsearch": {"IndexName": "a", **with_bucket},
            "Iceberg": {"CatalogConfiguration": {}, **with_bucket},
            "Redshift": {"ClusterJDBCURL": "jdbc:a", "CopyCommand": {"DataTableName": "a"}, **with_bucket},
            "Snowflake": snowflake | with_bucket,
            "Splunk": {"HECEndpoint": url, "HECEndpointType": "Raw", "S3Configuration": bucket},
        }
        return {
            **{f"{kind}DestinationConfiguration": given for kind, given in unsupported.items()},
            **{f"{kind}DestinationUpdate": {} for kind in unsupported},
            **bucket,
            **dict.fromkeys(("Url", "ClusterEndpoint"), url),
            **dict.fromkeys(("DatabaseName", "TableName"), "old"),
            "AWSKMSKeyARN": arn("kms", "key/a"),
            "CatalogId": self.scene.account,
            "CustomTimeZone": "UTC",
            "DomainARN": arn("es", "domain/logs"),
            "FileExtension": ".json",
            "KinesisStreamARN": arn("kinesis", "stream/old"),
            "Processors": [{"Type": "AppendDelimiterToRecord", "Parameters": []}],
            "Region": REGION,
            "SecretARN": arn("secretsmanager", "secret:a"),
            "SizeInMBs": 64,
            "TimestampFormats": ["millis"],
            "VersionId": "LATEST",
        }

    def destinations(self, suffix):
        """The members for each kind of destination, with a table for those that convert."""
        must = self.scene.owner.must
        must("iam", "PutRolePolicy", RoleName="old", PolicyName="all", PolicyDocument=policy(allow("*")))
        must("glue", "CreateDatabase", DatabaseInput={"Name": "old"})
        columns = {"Columns": [{"Name": "a", "Type": "int"}]}
        must("glue", "CreateTable", DatabaseName="old", TableInput={"Name": "old", "StorageDescriptor": columns})
        for absent in ("OpenXJsonSerDe", "HiveJsonSerDe"):
            conversion = {"InputFormatConfiguration": {"Deserializer": {absent: None}}}
            options = {"DataFormatConversionConfiguration": conversion}
            # An update cannot switch partitioning on.
            options |= {"DynamicPartitioningConfiguration": {"Enabled": False}} if suffix == "Update" else partitioning()
            yield one_destination("ExtendedS3", suffix, **options)
        for kind in ("HttpEndpoint", "Amazonopensearchservice", "S3"):
            yield one_destination(kind, suffix)

    def key(self):
        arn = self.scene.owner.must("kms", "CreateKey")["KeyMetadata"]["Arn"]
        return {"DeliveryStreamEncryptionConfigurationInput": {"KeyType": "CUSTOMER_MANAGED_CMK", "KeyARN": arn}}

    def CreateDeliveryStream(self):
        direct = {"KinesisStreamSourceConfiguration": None, **self.key()}
        for number, destination in enumerate(self.destinations("Configuration")):
            yield full(DeliveryStreamName=f"new{number}", **direct, **destination)
        self.scene.owner.must("kinesis", "CreateStream", StreamName="old", ShardCount=1)
        absent = dict.fromkeys(("DirectPutSourceConfiguration", "DeliveryStreamEncryptionConfigurationInput"))
        yield full(DeliveryStreamType="KinesisStreamAsSource", **absent, **one_destination("S3", "Configuration"))

    def UpdateDestination(self):
        for version, destination in enumerate(self.destinations("Update"), 1):
            yield full(CurrentDeliveryStreamVersionId=str(version), **destination)

    def StartDeliveryStreamEncryption(self):
        yield full(**self.key())
