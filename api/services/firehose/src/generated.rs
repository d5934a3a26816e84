//! The wire types of `firehose-2015-08-04`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    CreateDeliveryStream { on_resource: false, has_result: true, members: &[] }
    DeleteDeliveryStream { on_resource: false, has_result: true, members: &[] }
    DescribeDeliveryStream { on_resource: false, has_result: true, members: &[] }
    GetDeliveryStatus { on_resource: false, has_result: true, members: &[] }
    ListDeliveryStreams { on_resource: false, has_result: true, members: &[] }
    ListTagsForDeliveryStream { on_resource: false, has_result: true, members: &[] }
    PutRecord { on_resource: false, has_result: true, members: &[] }
    PutRecordBatch { on_resource: false, has_result: true, members: &[] }
    StartDeliveryStreamEncryption { on_resource: false, has_result: true, members: &[] }
    StopDeliveryStreamEncryption { on_resource: false, has_result: true, members: &[] }
    TagDeliveryStream { on_resource: false, has_result: true, members: &[] }
    UntagDeliveryStream { on_resource: false, has_result: true, members: &[] }
    UpdateDestination { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            CreateDeliveryStream => create_delivery_stream,
            DeleteDeliveryStream => delete_delivery_stream,
            DescribeDeliveryStream => describe_delivery_stream,
            GetDeliveryStatus => get_delivery_status,
            ListDeliveryStreams => list_delivery_streams,
            ListTagsForDeliveryStream => list_tags_for_delivery_stream,
            PutRecord => put_record,
            PutRecordBatch => put_record_batch,
            StartDeliveryStreamEncryption => start_delivery_stream_encryption,
            StopDeliveryStreamEncryption => stop_delivery_stream_encryption,
            TagDeliveryStream => tag_delivery_stream,
            UntagDeliveryStream => untag_delivery_stream,
            UpdateDestination => update_destination,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static CONCURRENT_MODIFICATION: ErrorSpec = ErrorSpec::sender("ConcurrentModificationException");
    pub static INVALID_ARGUMENT: ErrorSpec = ErrorSpec::sender("InvalidArgumentException");
    pub static INVALID_KMS_RESOURCE: ErrorSpec = ErrorSpec::sender("InvalidKMSResourceException");
    pub static INVALID_SOURCE: ErrorSpec = ErrorSpec::sender("InvalidSourceException");
    pub static LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("LimitExceededException");
    pub static RESOURCE_IN_USE: ErrorSpec = ErrorSpec::sender("ResourceInUseException");
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException");
    pub static SERVICE_UNAVAILABLE: ErrorSpec = ErrorSpec::sender("ServiceUnavailableException").receiver(500);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonOpenSearchServerlessDestinationConfiguration {
}

impl validation::Validate for AmazonOpenSearchServerlessDestinationConfiguration {
    type Unchecked = unchecked::AmazonOpenSearchServerlessDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonOpenSearchServerlessDestinationUpdate {
}

impl validation::Validate for AmazonOpenSearchServerlessDestinationUpdate {
    type Unchecked = unchecked::AmazonOpenSearchServerlessDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonopensearchserviceBufferingHints {
    #[serde(rename = "IntervalInSeconds", skip_serializing_if = "Option::is_none")]
    pub interval_in_seconds: Option<u32>,
    #[serde(rename = "SizeInMBs", skip_serializing_if = "Option::is_none")]
    pub size_in_mbs: Option<u32>,
}

impl validation::Validate for AmazonopensearchserviceBufferingHints {
    type Unchecked = unchecked::AmazonopensearchserviceBufferingHints;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let interval_in_seconds = violations.optional(at.member("intervalInSeconds"), unchecked.interval_in_seconds, &rules::AMAZONOPENSEARCHSERVICE_BUFFERING_INTERVAL_IN_SECONDS);
        let size_in_mbs = violations.optional(at.member("sizeInMBs"), unchecked.size_in_mbs, &rules::AMAZONOPENSEARCHSERVICE_BUFFERING_SIZE_IN_MBS);
        Some(Self { interval_in_seconds, size_in_mbs })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonopensearchserviceDestinationConfiguration {
    #[serde(rename = "RoleARN")]
    pub role_arn: String,
    #[serde(rename = "DomainARN", skip_serializing_if = "Option::is_none")]
    pub domain_arn: Option<String>,
    #[serde(rename = "ClusterEndpoint", skip_serializing_if = "Option::is_none")]
    pub cluster_endpoint: Option<String>,
    #[serde(rename = "IndexName")]
    pub index_name: String,
    #[serde(rename = "TypeName", skip_serializing_if = "Option::is_none")]
    pub type_name: Option<String>,
    #[serde(rename = "IndexRotationPeriod", skip_serializing_if = "Option::is_none")]
    pub index_rotation_period: Option<AmazonopensearchserviceIndexRotationPeriod>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<AmazonopensearchserviceBufferingHints>,
    #[serde(rename = "RetryOptions", skip_serializing_if = "Option::is_none")]
    pub retry_options: Option<AmazonopensearchserviceRetryOptions>,
    #[serde(rename = "S3BackupMode", skip_serializing_if = "Option::is_none")]
    pub s3_backup_mode: Option<AmazonopensearchserviceS3BackupMode>,
    #[serde(rename = "S3Configuration")]
    pub s3_configuration: S3DestinationConfiguration,
    #[serde(rename = "ProcessingConfiguration", skip_serializing_if = "Option::is_none")]
    pub processing_configuration: Option<ProcessingConfiguration>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    #[serde(rename = "VpcConfiguration", skip_serializing_if = "Option::is_none")]
    pub vpc_configuration: Option<VpcConfiguration>,
    #[serde(rename = "DocumentIdOptions", skip_serializing_if = "Option::is_none")]
    pub document_id_options: Option<DocumentIdOptions>,
}

impl validation::Validate for AmazonopensearchserviceDestinationConfiguration {
    type Unchecked = unchecked::AmazonopensearchserviceDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::AMAZONOPENSEARCHSERVICE_BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let cluster_endpoint = violations.optional(at.member("clusterEndpoint"), unchecked.cluster_endpoint, &rules::AMAZONOPENSEARCHSERVICE_CLUSTER_ENDPOINT);
        let document_id_options = violations.optional(at.member("documentIdOptions"), unchecked.document_id_options, &rules::DOCUMENT_ID_OPTIONS);
        let domain_arn = violations.optional(at.member("domainARN"), unchecked.domain_arn, &rules::AMAZONOPENSEARCHSERVICE_DOMAIN_ARN);
        let index_name = violations.required(at.member("indexName"), unchecked.index_name, &rules::AMAZONOPENSEARCHSERVICE_INDEX_NAME);
        let index_rotation_period = violations.optional(at.member("indexRotationPeriod"), unchecked.index_rotation_period, &rules::AMAZONOPENSEARCHSERVICE_INDEX_ROTATION_PERIOD);
        let processing_configuration = violations.optional(at.member("processingConfiguration"), unchecked.processing_configuration, &rules::PROCESSING_CONFIGURATION);
        let retry_options = violations.optional(at.member("retryOptions"), unchecked.retry_options, &rules::AMAZONOPENSEARCHSERVICE_RETRY_OPTIONS);
        let role_arn = violations.required(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let s3_backup_mode = violations.optional(at.member("s3BackupMode"), unchecked.s3_backup_mode, &rules::AMAZONOPENSEARCHSERVICE_S3_BACKUP_MODE);
        let s3_configuration = violations.required(at.member("s3Configuration"), unchecked.s3_configuration, &rules::S3_DESTINATION_CONFIGURATION);
        let type_name = violations.optional(at.member("typeName"), unchecked.type_name, &rules::AMAZONOPENSEARCHSERVICE_TYPE_NAME);
        let vpc_configuration = violations.optional(at.member("vpcConfiguration"), unchecked.vpc_configuration, &rules::VPC_CONFIGURATION);
        Some(Self { role_arn: role_arn?, domain_arn, cluster_endpoint, index_name: index_name?, type_name, index_rotation_period, buffering_hints, retry_options, s3_backup_mode, s3_configuration: s3_configuration?, processing_configuration, cloud_watch_logging_options, vpc_configuration, document_id_options })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonopensearchserviceDestinationUpdate {
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "DomainARN", skip_serializing_if = "Option::is_none")]
    pub domain_arn: Option<String>,
    #[serde(rename = "ClusterEndpoint", skip_serializing_if = "Option::is_none")]
    pub cluster_endpoint: Option<String>,
    #[serde(rename = "IndexName", skip_serializing_if = "Option::is_none")]
    pub index_name: Option<String>,
    #[serde(rename = "TypeName", skip_serializing_if = "Option::is_none")]
    pub type_name: Option<String>,
    #[serde(rename = "IndexRotationPeriod", skip_serializing_if = "Option::is_none")]
    pub index_rotation_period: Option<AmazonopensearchserviceIndexRotationPeriod>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<AmazonopensearchserviceBufferingHints>,
    #[serde(rename = "RetryOptions", skip_serializing_if = "Option::is_none")]
    pub retry_options: Option<AmazonopensearchserviceRetryOptions>,
    #[serde(rename = "S3Update", skip_serializing_if = "Option::is_none")]
    pub s3_update: Option<S3DestinationUpdate>,
    #[serde(rename = "ProcessingConfiguration", skip_serializing_if = "Option::is_none")]
    pub processing_configuration: Option<ProcessingConfiguration>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    #[serde(rename = "DocumentIdOptions", skip_serializing_if = "Option::is_none")]
    pub document_id_options: Option<DocumentIdOptions>,
}

impl validation::Validate for AmazonopensearchserviceDestinationUpdate {
    type Unchecked = unchecked::AmazonopensearchserviceDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::AMAZONOPENSEARCHSERVICE_BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let cluster_endpoint = violations.optional(at.member("clusterEndpoint"), unchecked.cluster_endpoint, &rules::AMAZONOPENSEARCHSERVICE_CLUSTER_ENDPOINT);
        let document_id_options = violations.optional(at.member("documentIdOptions"), unchecked.document_id_options, &rules::DOCUMENT_ID_OPTIONS);
        let domain_arn = violations.optional(at.member("domainARN"), unchecked.domain_arn, &rules::AMAZONOPENSEARCHSERVICE_DOMAIN_ARN);
        let index_name = violations.optional(at.member("indexName"), unchecked.index_name, &rules::AMAZONOPENSEARCHSERVICE_INDEX_NAME);
        let index_rotation_period = violations.optional(at.member("indexRotationPeriod"), unchecked.index_rotation_period, &rules::AMAZONOPENSEARCHSERVICE_INDEX_ROTATION_PERIOD);
        let processing_configuration = violations.optional(at.member("processingConfiguration"), unchecked.processing_configuration, &rules::PROCESSING_CONFIGURATION);
        let retry_options = violations.optional(at.member("retryOptions"), unchecked.retry_options, &rules::AMAZONOPENSEARCHSERVICE_RETRY_OPTIONS);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let s3_update = violations.optional(at.member("s3Update"), unchecked.s3_update, &rules::S3_DESTINATION_UPDATE);
        let type_name = violations.optional(at.member("typeName"), unchecked.type_name, &rules::AMAZONOPENSEARCHSERVICE_TYPE_NAME);
        Some(Self { role_arn, domain_arn, cluster_endpoint, index_name, type_name, index_rotation_period, buffering_hints, retry_options, s3_update, processing_configuration, cloud_watch_logging_options, document_id_options })
    }
}

enumeration!(AmazonopensearchserviceIndexRotationPeriod {
    NoRotation = "NoRotation",
    OneHour = "OneHour",
    OneDay = "OneDay",
    OneWeek = "OneWeek",
    OneMonth = "OneMonth",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonopensearchserviceRetryOptions {
    #[serde(rename = "DurationInSeconds", skip_serializing_if = "Option::is_none")]
    pub duration_in_seconds: Option<u32>,
}

impl validation::Validate for AmazonopensearchserviceRetryOptions {
    type Unchecked = unchecked::AmazonopensearchserviceRetryOptions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_in_seconds = violations.optional(at.member("durationInSeconds"), unchecked.duration_in_seconds, &rules::AMAZONOPENSEARCHSERVICE_RETRY_DURATION_IN_SECONDS);
        Some(Self { duration_in_seconds })
    }
}

enumeration!(AmazonopensearchserviceS3BackupMode {
    FailedDocumentsOnly = "FailedDocumentsOnly",
    AllDocuments = "AllDocuments",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct BufferingHints {
    #[serde(rename = "SizeInMBs", skip_serializing_if = "Option::is_none")]
    pub size_in_mbs: Option<u32>,
    #[serde(rename = "IntervalInSeconds", skip_serializing_if = "Option::is_none")]
    pub interval_in_seconds: Option<u32>,
}

impl validation::Validate for BufferingHints {
    type Unchecked = unchecked::BufferingHints;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let interval_in_seconds = violations.optional(at.member("intervalInSeconds"), unchecked.interval_in_seconds, &rules::INTERVAL_IN_SECONDS);
        let size_in_mbs = violations.optional(at.member("sizeInMBs"), unchecked.size_in_mbs, &rules::SIZE_IN_MBS);
        Some(Self { size_in_mbs, interval_in_seconds })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CloudWatchLoggingOptions {
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    #[serde(rename = "LogGroupName", skip_serializing_if = "Option::is_none")]
    pub log_group_name: Option<String>,
    #[serde(rename = "LogStreamName", skip_serializing_if = "Option::is_none")]
    pub log_stream_name: Option<String>,
}

impl validation::Validate for CloudWatchLoggingOptions {
    type Unchecked = unchecked::CloudWatchLoggingOptions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::BOOLEAN_OBJECT);
        let log_group_name = violations.optional(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name = violations.optional(at.member("logStreamName"), unchecked.log_stream_name, &rules::LOG_STREAM_NAME);
        Some(Self { enabled, log_group_name, log_stream_name })
    }
}

enumeration!(CompressionFormat {
    Uncompressed = "UNCOMPRESSED",
    Gzip = "GZIP",
    Zip = "ZIP",
    Snappy = "Snappy",
    HadoopSnappy = "HADOOP_SNAPPY",
});

enumeration!(ContentEncoding {
    None = "NONE",
    Gzip = "GZIP",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateDeliveryStreamInput {
    #[serde(rename = "DeliveryStreamName")]
    pub delivery_stream_name: String,
    #[serde(rename = "DeliveryStreamType", skip_serializing_if = "Option::is_none")]
    pub delivery_stream_type: Option<DeliveryStreamType>,
    #[serde(rename = "DirectPutSourceConfiguration", skip_serializing_if = "Option::is_none")]
    pub direct_put_source_configuration: Option<DirectPutSourceConfiguration>,
    #[serde(rename = "KinesisStreamSourceConfiguration", skip_serializing_if = "Option::is_none")]
    pub kinesis_stream_source_configuration: Option<KinesisStreamSourceConfiguration>,
    #[serde(rename = "DeliveryStreamEncryptionConfigurationInput", skip_serializing_if = "Option::is_none")]
    pub delivery_stream_encryption_configuration_input: Option<DeliveryStreamEncryptionConfigurationInput>,
    #[serde(rename = "S3DestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub s3_destination_configuration: Option<S3DestinationConfiguration>,
    #[serde(rename = "ExtendedS3DestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub extended_s3_destination_configuration: Option<ExtendedS3DestinationConfiguration>,
    #[serde(rename = "RedshiftDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub redshift_destination_configuration: Option<RedshiftDestinationConfiguration>,
    #[serde(rename = "ElasticsearchDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub elasticsearch_destination_configuration: Option<ElasticsearchDestinationConfiguration>,
    #[serde(rename = "AmazonopensearchserviceDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub amazonopensearchservice_destination_configuration: Option<AmazonopensearchserviceDestinationConfiguration>,
    #[serde(rename = "SplunkDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub splunk_destination_configuration: Option<SplunkDestinationConfiguration>,
    #[serde(rename = "HttpEndpointDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub http_endpoint_destination_configuration: Option<HttpEndpointDestinationConfiguration>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "AmazonOpenSearchServerlessDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub amazon_open_search_serverless_destination_configuration: Option<AmazonOpenSearchServerlessDestinationConfiguration>,
    #[serde(rename = "MSKSourceConfiguration", skip_serializing_if = "Option::is_none")]
    pub msk_source_configuration: Option<MskSourceConfiguration>,
    #[serde(rename = "SnowflakeDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub snowflake_destination_configuration: Option<SnowflakeDestinationConfiguration>,
    #[serde(rename = "IcebergDestinationConfiguration", skip_serializing_if = "Option::is_none")]
    pub iceberg_destination_configuration: Option<IcebergDestinationConfiguration>,
    #[serde(rename = "DatabaseSourceConfiguration", skip_serializing_if = "Option::is_none")]
    pub database_source_configuration: Option<DatabaseSourceConfiguration>,
}

impl validation::Validate for CreateDeliveryStreamInput {
    type Unchecked = unchecked::CreateDeliveryStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let amazon_open_search_serverless_destination_configuration = violations.optional(at.member("amazonOpenSearchServerlessDestinationConfiguration"), unchecked.amazon_open_search_serverless_destination_configuration, &rules::AMAZON_OPEN_SEARCH_SERVERLESS_DESTINATION_CONFIGURATION);
        let amazonopensearchservice_destination_configuration = violations.optional(at.member("amazonopensearchserviceDestinationConfiguration"), unchecked.amazonopensearchservice_destination_configuration, &rules::AMAZONOPENSEARCHSERVICE_DESTINATION_CONFIGURATION);
        let database_source_configuration = violations.optional(at.member("databaseSourceConfiguration"), unchecked.database_source_configuration, &rules::DATABASE_SOURCE_CONFIGURATION);
        let delivery_stream_encryption_configuration_input = violations.optional(at.member("deliveryStreamEncryptionConfigurationInput"), unchecked.delivery_stream_encryption_configuration_input, &rules::DELIVERY_STREAM_ENCRYPTION_CONFIGURATION_INPUT);
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let delivery_stream_type = violations.optional(at.member("deliveryStreamType"), unchecked.delivery_stream_type, &rules::DELIVERY_STREAM_TYPE);
        let direct_put_source_configuration = violations.optional(at.member("directPutSourceConfiguration"), unchecked.direct_put_source_configuration, &rules::DIRECT_PUT_SOURCE_CONFIGURATION);
        let elasticsearch_destination_configuration = violations.optional(at.member("elasticsearchDestinationConfiguration"), unchecked.elasticsearch_destination_configuration, &rules::ELASTICSEARCH_DESTINATION_CONFIGURATION);
        let extended_s3_destination_configuration = violations.optional(at.member("extendedS3DestinationConfiguration"), unchecked.extended_s3_destination_configuration, &rules::EXTENDED_S3_DESTINATION_CONFIGURATION);
        let http_endpoint_destination_configuration = violations.optional(at.member("httpEndpointDestinationConfiguration"), unchecked.http_endpoint_destination_configuration, &rules::HTTP_ENDPOINT_DESTINATION_CONFIGURATION);
        let iceberg_destination_configuration = violations.optional(at.member("icebergDestinationConfiguration"), unchecked.iceberg_destination_configuration, &rules::ICEBERG_DESTINATION_CONFIGURATION);
        let kinesis_stream_source_configuration = violations.optional(at.member("kinesisStreamSourceConfiguration"), unchecked.kinesis_stream_source_configuration, &rules::KINESIS_STREAM_SOURCE_CONFIGURATION);
        let msk_source_configuration = violations.optional(at.member("mSKSourceConfiguration"), unchecked.msk_source_configuration, &rules::MSK_SOURCE_CONFIGURATION);
        let redshift_destination_configuration = violations.optional(at.member("redshiftDestinationConfiguration"), unchecked.redshift_destination_configuration, &rules::REDSHIFT_DESTINATION_CONFIGURATION);
        let s3_destination_configuration = violations.optional(at.member("s3DestinationConfiguration"), unchecked.s3_destination_configuration, &rules::S3_DESTINATION_CONFIGURATION);
        let snowflake_destination_configuration = violations.optional(at.member("snowflakeDestinationConfiguration"), unchecked.snowflake_destination_configuration, &rules::SNOWFLAKE_DESTINATION_CONFIGURATION);
        let splunk_destination_configuration = violations.optional(at.member("splunkDestinationConfiguration"), unchecked.splunk_destination_configuration, &rules::SPLUNK_DESTINATION_CONFIGURATION);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_DELIVERY_STREAM_INPUT_TAG_LIST);
        Some(Self { delivery_stream_name: delivery_stream_name?, delivery_stream_type, direct_put_source_configuration, kinesis_stream_source_configuration, delivery_stream_encryption_configuration_input, s3_destination_configuration, extended_s3_destination_configuration, redshift_destination_configuration, elasticsearch_destination_configuration, amazonopensearchservice_destination_configuration, splunk_destination_configuration, http_endpoint_destination_configuration, tags, amazon_open_search_serverless_destination_configuration, msk_source_configuration, snowflake_destination_configuration, iceberg_destination_configuration, database_source_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateDeliveryStreamOutput {
    #[serde(rename = "DeliveryStreamARN", skip_serializing_if = "Option::is_none")]
    pub delivery_stream_arn: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DataFormatConversionConfiguration {
    #[serde(rename = "SchemaConfiguration", skip_serializing_if = "Option::is_none")]
    pub schema_configuration: Option<SchemaConfiguration>,
    #[serde(rename = "InputFormatConfiguration", skip_serializing_if = "Option::is_none")]
    pub input_format_configuration: Option<InputFormatConfiguration>,
    #[serde(rename = "OutputFormatConfiguration", skip_serializing_if = "Option::is_none")]
    pub output_format_configuration: Option<OutputFormatConfiguration>,
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

impl validation::Validate for DataFormatConversionConfiguration {
    type Unchecked = unchecked::DataFormatConversionConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::BOOLEAN_OBJECT);
        let input_format_configuration = violations.optional(at.member("inputFormatConfiguration"), unchecked.input_format_configuration, &rules::INPUT_FORMAT_CONFIGURATION);
        let output_format_configuration = violations.optional(at.member("outputFormatConfiguration"), unchecked.output_format_configuration, &rules::OUTPUT_FORMAT_CONFIGURATION);
        let schema_configuration = violations.optional(at.member("schemaConfiguration"), unchecked.schema_configuration, &rules::SCHEMA_CONFIGURATION);
        Some(Self { schema_configuration, input_format_configuration, output_format_configuration, enabled })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DatabaseSourceConfiguration {
}

impl validation::Validate for DatabaseSourceConfiguration {
    type Unchecked = unchecked::DatabaseSourceConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(DefaultDocumentIdFormat {
    FirehoseDefault = "FIREHOSE_DEFAULT",
    NoDocumentId = "NO_DOCUMENT_ID",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteDeliveryStreamInput {
    pub delivery_stream_name: String,
    pub allow_force_delete: Option<bool>,
}

impl validation::Validate for DeleteDeliveryStreamInput {
    type Unchecked = unchecked::DeleteDeliveryStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let allow_force_delete = violations.optional(at.member("allowForceDelete"), unchecked.allow_force_delete, &rules::BOOLEAN_OBJECT);
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        Some(Self { delivery_stream_name: delivery_stream_name?, allow_force_delete })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteDeliveryStreamOutput {
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DeliveryStreamDescription {
    #[serde(rename = "DeliveryStreamName")]
    pub delivery_stream_name: String,
    #[serde(rename = "DeliveryStreamARN")]
    pub delivery_stream_arn: String,
    #[serde(rename = "DeliveryStreamStatus")]
    pub delivery_stream_status: DeliveryStreamStatus,
    #[serde(rename = "DeliveryStreamEncryptionConfiguration", skip_serializing_if = "Option::is_none")]
    pub delivery_stream_encryption_configuration: Option<DeliveryStreamEncryptionConfiguration>,
    #[serde(rename = "DeliveryStreamType")]
    pub delivery_stream_type: DeliveryStreamType,
    #[serde(rename = "VersionId")]
    pub version_id: String,
    #[serde(rename = "CreateTimestamp", skip_serializing_if = "Option::is_none")]
    pub create_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastUpdateTimestamp", skip_serializing_if = "Option::is_none")]
    pub last_update_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Source", skip_serializing_if = "Option::is_none")]
    pub source: Option<SourceDescription>,
    #[serde(rename = "Destinations")]
    pub destinations: Vec<serde_json::Value>,
    #[serde(rename = "HasMoreDestinations")]
    pub has_more_destinations: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeliveryStreamEncryptionConfiguration {
    #[serde(rename = "KeyARN", skip_serializing_if = "Option::is_none")]
    pub key_arn: Option<String>,
    #[serde(rename = "KeyType", skip_serializing_if = "Option::is_none")]
    pub key_type: Option<KeyType>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<DeliveryStreamEncryptionStatus>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DeliveryStreamEncryptionConfigurationInput {
    #[serde(rename = "KeyARN", skip_serializing_if = "Option::is_none")]
    pub key_arn: Option<String>,
    #[serde(rename = "KeyType")]
    pub key_type: KeyType,
}

impl validation::Validate for DeliveryStreamEncryptionConfigurationInput {
    type Unchecked = unchecked::DeliveryStreamEncryptionConfigurationInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_arn = violations.optional(at.member("keyARN"), unchecked.key_arn, &rules::AWSKMS_KEY_ARN_FOR_SSE);
        let key_type = violations.required(at.member("keyType"), unchecked.key_type, &rules::KEY_TYPE);
        Some(Self { key_arn, key_type: key_type? })
    }
}

enumeration!(DeliveryStreamEncryptionStatus {
    Enabled = "ENABLED",
    Enabling = "ENABLING",
    EnablingFailed = "ENABLING_FAILED",
    Disabled = "DISABLED",
    Disabling = "DISABLING",
    DisablingFailed = "DISABLING_FAILED",
});

enumeration!(DeliveryStreamStatus {
    Creating = "CREATING",
    CreatingFailed = "CREATING_FAILED",
    Deleting = "DELETING",
    DeletingFailed = "DELETING_FAILED",
    Active = "ACTIVE",
});

enumeration!(DeliveryStreamType {
    DirectPut = "DirectPut",
    KinesisStreamAsSource = "KinesisStreamAsSource",
    MskAsSource = "MSKAsSource",
    DatabaseAsSource = "DatabaseAsSource",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeDeliveryStreamInput {
    pub delivery_stream_name: String,
    pub limit: Option<u32>,
    pub exclusive_start_destination_id: Option<String>,
}

impl validation::Validate for DescribeDeliveryStreamInput {
    type Unchecked = unchecked::DescribeDeliveryStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let exclusive_start_destination_id = violations.optional(at.member("exclusiveStartDestinationId"), unchecked.exclusive_start_destination_id, &rules::DESTINATION_ID);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::DESCRIBE_DELIVERY_STREAM_INPUT_LIMIT);
        Some(Self { delivery_stream_name: delivery_stream_name?, limit, exclusive_start_destination_id })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DescribeDeliveryStreamOutput {
    #[serde(rename = "DeliveryStreamDescription")]
    pub delivery_stream_description: DeliveryStreamDescription,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Deserializer {
    #[serde(rename = "OpenXJsonSerDe", skip_serializing_if = "Option::is_none")]
    pub open_x_json_ser_de: Option<OpenXJsonSerDe>,
    #[serde(rename = "HiveJsonSerDe", skip_serializing_if = "Option::is_none")]
    pub hive_json_ser_de: Option<HiveJsonSerDe>,
}

impl validation::Validate for Deserializer {
    type Unchecked = unchecked::Deserializer;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let hive_json_ser_de = violations.optional(at.member("hiveJsonSerDe"), unchecked.hive_json_ser_de, &rules::HIVE_JSON_SER_DE);
        let open_x_json_ser_de = violations.optional(at.member("openXJsonSerDe"), unchecked.open_x_json_ser_de, &rules::OPEN_X_JSON_SER_DE);
        Some(Self { open_x_json_ser_de, hive_json_ser_de })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DirectPutSourceConfiguration {
    #[serde(rename = "ThroughputHintInMBs")]
    pub throughput_hint_in_mbs: u32,
}

impl validation::Validate for DirectPutSourceConfiguration {
    type Unchecked = unchecked::DirectPutSourceConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let throughput_hint_in_mbs = violations.required(at.member("throughputHintInMBs"), unchecked.throughput_hint_in_mbs, &rules::THROUGHPUT_HINT_IN_MBS);
        Some(Self { throughput_hint_in_mbs: throughput_hint_in_mbs? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DirectPutSourceDescription {
    #[serde(rename = "ThroughputHintInMBs", skip_serializing_if = "Option::is_none")]
    pub throughput_hint_in_mbs: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DocumentIdOptions {
    #[serde(rename = "DefaultDocumentIdFormat")]
    pub default_document_id_format: DefaultDocumentIdFormat,
}

impl validation::Validate for DocumentIdOptions {
    type Unchecked = unchecked::DocumentIdOptions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let default_document_id_format = violations.required(at.member("defaultDocumentIdFormat"), unchecked.default_document_id_format, &rules::DEFAULT_DOCUMENT_ID_FORMAT);
        Some(Self { default_document_id_format: default_document_id_format? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DynamicPartitioningConfiguration {
    #[serde(rename = "RetryOptions", skip_serializing_if = "Option::is_none")]
    pub retry_options: Option<RetryOptions>,
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

impl validation::Validate for DynamicPartitioningConfiguration {
    type Unchecked = unchecked::DynamicPartitioningConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::BOOLEAN_OBJECT);
        let retry_options = violations.optional(at.member("retryOptions"), unchecked.retry_options, &rules::RETRY_OPTIONS);
        Some(Self { retry_options, enabled })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ElasticsearchDestinationConfiguration {
}

impl validation::Validate for ElasticsearchDestinationConfiguration {
    type Unchecked = unchecked::ElasticsearchDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ElasticsearchDestinationUpdate {
}

impl validation::Validate for ElasticsearchDestinationUpdate {
    type Unchecked = unchecked::ElasticsearchDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EncryptionConfiguration {
    #[serde(rename = "NoEncryptionConfig", skip_serializing_if = "Option::is_none")]
    pub no_encryption_config: Option<NoEncryptionConfig>,
    #[serde(rename = "KMSEncryptionConfig", skip_serializing_if = "Option::is_none")]
    pub kms_encryption_config: Option<KmsEncryptionConfig>,
}

impl validation::Validate for EncryptionConfiguration {
    type Unchecked = unchecked::EncryptionConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let kms_encryption_config = violations.optional(at.member("kMSEncryptionConfig"), unchecked.kms_encryption_config, &rules::KMS_ENCRYPTION_CONFIG);
        let no_encryption_config = violations.optional(at.member("noEncryptionConfig"), unchecked.no_encryption_config, &rules::NO_ENCRYPTION_CONFIG);
        Some(Self { no_encryption_config, kms_encryption_config })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ExtendedS3DestinationConfiguration {
    #[serde(rename = "RoleARN")]
    pub role_arn: String,
    #[serde(rename = "BucketARN")]
    pub bucket_arn: String,
    #[serde(rename = "Prefix", skip_serializing_if = "Option::is_none")]
    pub prefix: Option<String>,
    #[serde(rename = "ErrorOutputPrefix", skip_serializing_if = "Option::is_none")]
    pub error_output_prefix: Option<String>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<BufferingHints>,
    #[serde(rename = "CompressionFormat", skip_serializing_if = "Option::is_none")]
    pub compression_format: Option<CompressionFormat>,
    #[serde(rename = "EncryptionConfiguration", skip_serializing_if = "Option::is_none")]
    pub encryption_configuration: Option<EncryptionConfiguration>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    #[serde(rename = "ProcessingConfiguration", skip_serializing_if = "Option::is_none")]
    pub processing_configuration: Option<ProcessingConfiguration>,
    #[serde(rename = "S3BackupMode", skip_serializing_if = "Option::is_none")]
    pub s3_backup_mode: Option<S3BackupMode>,
    #[serde(rename = "S3BackupConfiguration", skip_serializing_if = "Option::is_none")]
    pub s3_backup_configuration: Option<S3DestinationConfiguration>,
    #[serde(rename = "DataFormatConversionConfiguration", skip_serializing_if = "Option::is_none")]
    pub data_format_conversion_configuration: Option<DataFormatConversionConfiguration>,
    #[serde(rename = "DynamicPartitioningConfiguration", skip_serializing_if = "Option::is_none")]
    pub dynamic_partitioning_configuration: Option<DynamicPartitioningConfiguration>,
    #[serde(rename = "FileExtension", skip_serializing_if = "Option::is_none")]
    pub file_extension: Option<String>,
    #[serde(rename = "CustomTimeZone", skip_serializing_if = "Option::is_none")]
    pub custom_time_zone: Option<String>,
}

impl validation::Validate for ExtendedS3DestinationConfiguration {
    type Unchecked = unchecked::ExtendedS3DestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn = violations.required(at.member("bucketARN"), unchecked.bucket_arn, &rules::BUCKET_ARN);
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let compression_format = violations.optional(at.member("compressionFormat"), unchecked.compression_format, &rules::COMPRESSION_FORMAT);
        let custom_time_zone = violations.optional(at.member("customTimeZone"), unchecked.custom_time_zone, &rules::CUSTOM_TIME_ZONE);
        let data_format_conversion_configuration = violations.optional(at.member("dataFormatConversionConfiguration"), unchecked.data_format_conversion_configuration, &rules::DATA_FORMAT_CONVERSION_CONFIGURATION);
        let dynamic_partitioning_configuration = violations.optional(at.member("dynamicPartitioningConfiguration"), unchecked.dynamic_partitioning_configuration, &rules::DYNAMIC_PARTITIONING_CONFIGURATION);
        let encryption_configuration = violations.optional(at.member("encryptionConfiguration"), unchecked.encryption_configuration, &rules::ENCRYPTION_CONFIGURATION);
        let error_output_prefix = violations.optional(at.member("errorOutputPrefix"), unchecked.error_output_prefix, &rules::ERROR_OUTPUT_PREFIX);
        let file_extension = violations.optional(at.member("fileExtension"), unchecked.file_extension, &rules::FILE_EXTENSION);
        let prefix = violations.optional(at.member("prefix"), unchecked.prefix, &rules::PREFIX);
        let processing_configuration = violations.optional(at.member("processingConfiguration"), unchecked.processing_configuration, &rules::PROCESSING_CONFIGURATION);
        let role_arn = violations.required(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let s3_backup_configuration = violations.optional(at.member("s3BackupConfiguration"), unchecked.s3_backup_configuration, &rules::S3_DESTINATION_CONFIGURATION);
        let s3_backup_mode = violations.optional(at.member("s3BackupMode"), unchecked.s3_backup_mode, &rules::S3_BACKUP_MODE);
        Some(Self { role_arn: role_arn?, bucket_arn: bucket_arn?, prefix, error_output_prefix, buffering_hints, compression_format, encryption_configuration, cloud_watch_logging_options, processing_configuration, s3_backup_mode, s3_backup_configuration, data_format_conversion_configuration, dynamic_partitioning_configuration, file_extension, custom_time_zone })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ExtendedS3DestinationUpdate {
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "BucketARN", skip_serializing_if = "Option::is_none")]
    pub bucket_arn: Option<String>,
    #[serde(rename = "Prefix", skip_serializing_if = "Option::is_none")]
    pub prefix: Option<String>,
    #[serde(rename = "ErrorOutputPrefix", skip_serializing_if = "Option::is_none")]
    pub error_output_prefix: Option<String>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<BufferingHints>,
    #[serde(rename = "CompressionFormat", skip_serializing_if = "Option::is_none")]
    pub compression_format: Option<CompressionFormat>,
    #[serde(rename = "EncryptionConfiguration", skip_serializing_if = "Option::is_none")]
    pub encryption_configuration: Option<EncryptionConfiguration>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    #[serde(rename = "ProcessingConfiguration", skip_serializing_if = "Option::is_none")]
    pub processing_configuration: Option<ProcessingConfiguration>,
    #[serde(rename = "S3BackupMode", skip_serializing_if = "Option::is_none")]
    pub s3_backup_mode: Option<S3BackupMode>,
    #[serde(rename = "S3BackupUpdate", skip_serializing_if = "Option::is_none")]
    pub s3_backup_update: Option<S3DestinationUpdate>,
    #[serde(rename = "DataFormatConversionConfiguration", skip_serializing_if = "Option::is_none")]
    pub data_format_conversion_configuration: Option<DataFormatConversionConfiguration>,
    #[serde(rename = "DynamicPartitioningConfiguration", skip_serializing_if = "Option::is_none")]
    pub dynamic_partitioning_configuration: Option<DynamicPartitioningConfiguration>,
    #[serde(rename = "FileExtension", skip_serializing_if = "Option::is_none")]
    pub file_extension: Option<String>,
    #[serde(rename = "CustomTimeZone", skip_serializing_if = "Option::is_none")]
    pub custom_time_zone: Option<String>,
}

impl validation::Validate for ExtendedS3DestinationUpdate {
    type Unchecked = unchecked::ExtendedS3DestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn = violations.optional(at.member("bucketARN"), unchecked.bucket_arn, &rules::BUCKET_ARN);
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let compression_format = violations.optional(at.member("compressionFormat"), unchecked.compression_format, &rules::COMPRESSION_FORMAT);
        let custom_time_zone = violations.optional(at.member("customTimeZone"), unchecked.custom_time_zone, &rules::CUSTOM_TIME_ZONE);
        let data_format_conversion_configuration = violations.optional(at.member("dataFormatConversionConfiguration"), unchecked.data_format_conversion_configuration, &rules::DATA_FORMAT_CONVERSION_CONFIGURATION);
        let dynamic_partitioning_configuration = violations.optional(at.member("dynamicPartitioningConfiguration"), unchecked.dynamic_partitioning_configuration, &rules::DYNAMIC_PARTITIONING_CONFIGURATION);
        let encryption_configuration = violations.optional(at.member("encryptionConfiguration"), unchecked.encryption_configuration, &rules::ENCRYPTION_CONFIGURATION);
        let error_output_prefix = violations.optional(at.member("errorOutputPrefix"), unchecked.error_output_prefix, &rules::ERROR_OUTPUT_PREFIX);
        let file_extension = violations.optional(at.member("fileExtension"), unchecked.file_extension, &rules::FILE_EXTENSION);
        let prefix = violations.optional(at.member("prefix"), unchecked.prefix, &rules::PREFIX);
        let processing_configuration = violations.optional(at.member("processingConfiguration"), unchecked.processing_configuration, &rules::PROCESSING_CONFIGURATION);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let s3_backup_mode = violations.optional(at.member("s3BackupMode"), unchecked.s3_backup_mode, &rules::S3_BACKUP_MODE);
        let s3_backup_update = violations.optional(at.member("s3BackupUpdate"), unchecked.s3_backup_update, &rules::S3_DESTINATION_UPDATE);
        Some(Self { role_arn, bucket_arn, prefix, error_output_prefix, buffering_hints, compression_format, encryption_configuration, cloud_watch_logging_options, processing_configuration, s3_backup_mode, s3_backup_update, data_format_conversion_configuration, dynamic_partitioning_configuration, file_extension, custom_time_zone })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetDeliveryStatusInput {
    pub delivery_stream_name: String,
}

impl validation::Validate for GetDeliveryStatusInput {
    type Unchecked = unchecked::GetDeliveryStatusInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        Some(Self { delivery_stream_name: delivery_stream_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetDeliveryStatusOutput {
    #[serde(rename = "Partitions")]
    pub partitions: u64,
    #[serde(rename = "BacklogRecords")]
    pub backlog_records: u64,
    #[serde(rename = "BacklogBytes")]
    pub backlog_bytes: u64,
    #[serde(rename = "NextFlush", skip_serializing_if = "Option::is_none")]
    pub next_flush: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastError", skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HiveJsonSerDe {
    #[serde(rename = "TimestampFormats", skip_serializing_if = "Option::is_none")]
    pub timestamp_formats: Option<Vec<String>>,
}

impl validation::Validate for HiveJsonSerDe {
    type Unchecked = unchecked::HiveJsonSerDe;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let timestamp_formats = violations.optional(at.member("timestampFormats"), unchecked.timestamp_formats, &rules::LIST_OF_NON_EMPTY_STRINGS);
        Some(Self { timestamp_formats })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HttpEndpointBufferingHints {
    #[serde(rename = "SizeInMBs", skip_serializing_if = "Option::is_none")]
    pub size_in_mbs: Option<u32>,
    #[serde(rename = "IntervalInSeconds", skip_serializing_if = "Option::is_none")]
    pub interval_in_seconds: Option<u32>,
}

impl validation::Validate for HttpEndpointBufferingHints {
    type Unchecked = unchecked::HttpEndpointBufferingHints;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let interval_in_seconds = violations.optional(at.member("intervalInSeconds"), unchecked.interval_in_seconds, &rules::HTTP_ENDPOINT_BUFFERING_INTERVAL_IN_SECONDS);
        let size_in_mbs = violations.optional(at.member("sizeInMBs"), unchecked.size_in_mbs, &rules::HTTP_ENDPOINT_BUFFERING_SIZE_IN_MBS);
        Some(Self { size_in_mbs, interval_in_seconds })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct HttpEndpointCommonAttribute {
    #[serde(rename = "AttributeName")]
    pub attribute_name: String,
    #[serde(rename = "AttributeValue")]
    pub attribute_value: String,
}

impl std::fmt::Debug for HttpEndpointCommonAttribute {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("HttpEndpointCommonAttribute").finish_non_exhaustive()
    }
}

impl validation::Validate for HttpEndpointCommonAttribute {
    type Unchecked = unchecked::HttpEndpointCommonAttribute;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let attribute_name = violations.required(at.member("attributeName").sensitive(), unchecked.attribute_name, &rules::HTTP_ENDPOINT_ATTRIBUTE_NAME);
        let attribute_value = violations.required(at.member("attributeValue").sensitive(), unchecked.attribute_value, &rules::HTTP_ENDPOINT_ATTRIBUTE_VALUE);
        Some(Self { attribute_name: attribute_name?, attribute_value: attribute_value? })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct HttpEndpointConfiguration {
    #[serde(rename = "Url")]
    pub url: String,
    #[serde(rename = "Name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(rename = "AccessKey", skip_serializing_if = "Option::is_none")]
    pub access_key: Option<String>,
}

impl std::fmt::Debug for HttpEndpointConfiguration {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("HttpEndpointConfiguration").finish_non_exhaustive()
    }
}

impl validation::Validate for HttpEndpointConfiguration {
    type Unchecked = unchecked::HttpEndpointConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let access_key = violations.optional(at.member("accessKey").sensitive(), unchecked.access_key, &rules::HTTP_ENDPOINT_ACCESS_KEY);
        let name = violations.optional(at.member("name"), unchecked.name, &rules::HTTP_ENDPOINT_NAME);
        let url = violations.required(at.member("url").sensitive(), unchecked.url, &rules::HTTP_ENDPOINT_URL);
        Some(Self { url: url?, name, access_key })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HttpEndpointDestinationConfiguration {
    #[serde(rename = "EndpointConfiguration")]
    pub endpoint_configuration: HttpEndpointConfiguration,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<HttpEndpointBufferingHints>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    #[serde(rename = "RequestConfiguration", skip_serializing_if = "Option::is_none")]
    pub request_configuration: Option<HttpEndpointRequestConfiguration>,
    #[serde(rename = "ProcessingConfiguration", skip_serializing_if = "Option::is_none")]
    pub processing_configuration: Option<ProcessingConfiguration>,
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "RetryOptions", skip_serializing_if = "Option::is_none")]
    pub retry_options: Option<HttpEndpointRetryOptions>,
    #[serde(rename = "S3BackupMode", skip_serializing_if = "Option::is_none")]
    pub s3_backup_mode: Option<HttpEndpointS3BackupMode>,
    #[serde(rename = "S3Configuration")]
    pub s3_configuration: S3DestinationConfiguration,
    #[serde(rename = "SecretsManagerConfiguration", skip_serializing_if = "Option::is_none")]
    pub secrets_manager_configuration: Option<SecretsManagerConfiguration>,
}

impl validation::Validate for HttpEndpointDestinationConfiguration {
    type Unchecked = unchecked::HttpEndpointDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::HTTP_ENDPOINT_BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let endpoint_configuration = violations.required(at.member("endpointConfiguration"), unchecked.endpoint_configuration, &rules::HTTP_ENDPOINT_CONFIGURATION);
        let processing_configuration = violations.optional(at.member("processingConfiguration"), unchecked.processing_configuration, &rules::PROCESSING_CONFIGURATION);
        let request_configuration = violations.optional(at.member("requestConfiguration"), unchecked.request_configuration, &rules::HTTP_ENDPOINT_REQUEST_CONFIGURATION);
        let retry_options = violations.optional(at.member("retryOptions"), unchecked.retry_options, &rules::HTTP_ENDPOINT_RETRY_OPTIONS);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let s3_backup_mode = violations.optional(at.member("s3BackupMode"), unchecked.s3_backup_mode, &rules::HTTP_ENDPOINT_S3_BACKUP_MODE);
        let s3_configuration = violations.required(at.member("s3Configuration"), unchecked.s3_configuration, &rules::S3_DESTINATION_CONFIGURATION);
        let secrets_manager_configuration = violations.optional(at.member("secretsManagerConfiguration"), unchecked.secrets_manager_configuration, &rules::SECRETS_MANAGER_CONFIGURATION);
        Some(Self { endpoint_configuration: endpoint_configuration?, buffering_hints, cloud_watch_logging_options, request_configuration, processing_configuration, role_arn, retry_options, s3_backup_mode, s3_configuration: s3_configuration?, secrets_manager_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HttpEndpointDestinationUpdate {
    #[serde(rename = "EndpointConfiguration", skip_serializing_if = "Option::is_none")]
    pub endpoint_configuration: Option<HttpEndpointConfiguration>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<HttpEndpointBufferingHints>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    #[serde(rename = "RequestConfiguration", skip_serializing_if = "Option::is_none")]
    pub request_configuration: Option<HttpEndpointRequestConfiguration>,
    #[serde(rename = "ProcessingConfiguration", skip_serializing_if = "Option::is_none")]
    pub processing_configuration: Option<ProcessingConfiguration>,
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "RetryOptions", skip_serializing_if = "Option::is_none")]
    pub retry_options: Option<HttpEndpointRetryOptions>,
    #[serde(rename = "S3BackupMode", skip_serializing_if = "Option::is_none")]
    pub s3_backup_mode: Option<HttpEndpointS3BackupMode>,
    #[serde(rename = "S3Update", skip_serializing_if = "Option::is_none")]
    pub s3_update: Option<S3DestinationUpdate>,
    #[serde(rename = "SecretsManagerConfiguration", skip_serializing_if = "Option::is_none")]
    pub secrets_manager_configuration: Option<SecretsManagerConfiguration>,
}

impl validation::Validate for HttpEndpointDestinationUpdate {
    type Unchecked = unchecked::HttpEndpointDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::HTTP_ENDPOINT_BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let endpoint_configuration = violations.optional(at.member("endpointConfiguration"), unchecked.endpoint_configuration, &rules::HTTP_ENDPOINT_CONFIGURATION);
        let processing_configuration = violations.optional(at.member("processingConfiguration"), unchecked.processing_configuration, &rules::PROCESSING_CONFIGURATION);
        let request_configuration = violations.optional(at.member("requestConfiguration"), unchecked.request_configuration, &rules::HTTP_ENDPOINT_REQUEST_CONFIGURATION);
        let retry_options = violations.optional(at.member("retryOptions"), unchecked.retry_options, &rules::HTTP_ENDPOINT_RETRY_OPTIONS);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let s3_backup_mode = violations.optional(at.member("s3BackupMode"), unchecked.s3_backup_mode, &rules::HTTP_ENDPOINT_S3_BACKUP_MODE);
        let s3_update = violations.optional(at.member("s3Update"), unchecked.s3_update, &rules::S3_DESTINATION_UPDATE);
        let secrets_manager_configuration = violations.optional(at.member("secretsManagerConfiguration"), unchecked.secrets_manager_configuration, &rules::SECRETS_MANAGER_CONFIGURATION);
        Some(Self { endpoint_configuration, buffering_hints, cloud_watch_logging_options, request_configuration, processing_configuration, role_arn, retry_options, s3_backup_mode, s3_update, secrets_manager_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HttpEndpointRequestConfiguration {
    #[serde(rename = "ContentEncoding", skip_serializing_if = "Option::is_none")]
    pub content_encoding: Option<ContentEncoding>,
    #[serde(rename = "CommonAttributes", skip_serializing_if = "Option::is_none")]
    pub common_attributes: Option<Vec<HttpEndpointCommonAttribute>>,
}

impl validation::Validate for HttpEndpointRequestConfiguration {
    type Unchecked = unchecked::HttpEndpointRequestConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let common_attributes = violations.optional(at.member("commonAttributes"), unchecked.common_attributes, &rules::HTTP_ENDPOINT_COMMON_ATTRIBUTES_LIST);
        let content_encoding = violations.optional(at.member("contentEncoding"), unchecked.content_encoding, &rules::CONTENT_ENCODING);
        Some(Self { content_encoding, common_attributes })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HttpEndpointRetryOptions {
    #[serde(rename = "DurationInSeconds", skip_serializing_if = "Option::is_none")]
    pub duration_in_seconds: Option<u32>,
}

impl validation::Validate for HttpEndpointRetryOptions {
    type Unchecked = unchecked::HttpEndpointRetryOptions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_in_seconds = violations.optional(at.member("durationInSeconds"), unchecked.duration_in_seconds, &rules::HTTP_ENDPOINT_RETRY_DURATION_IN_SECONDS);
        Some(Self { duration_in_seconds })
    }
}

enumeration!(HttpEndpointS3BackupMode {
    FailedDataOnly = "FailedDataOnly",
    AllData = "AllData",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct IcebergDestinationConfiguration {
}

impl validation::Validate for IcebergDestinationConfiguration {
    type Unchecked = unchecked::IcebergDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct IcebergDestinationUpdate {
}

impl validation::Validate for IcebergDestinationUpdate {
    type Unchecked = unchecked::IcebergDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct InputFormatConfiguration {
    #[serde(rename = "Deserializer", skip_serializing_if = "Option::is_none")]
    pub deserializer: Option<Deserializer>,
}

impl validation::Validate for InputFormatConfiguration {
    type Unchecked = unchecked::InputFormatConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let deserializer = violations.optional(at.member("deserializer"), unchecked.deserializer, &rules::DESERIALIZER);
        Some(Self { deserializer })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct KmsEncryptionConfig {
    #[serde(rename = "AWSKMSKeyARN")]
    pub awskms_key_arn: String,
}

impl validation::Validate for KmsEncryptionConfig {
    type Unchecked = unchecked::KmsEncryptionConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let awskms_key_arn = violations.required(at.member("aWSKMSKeyARN"), unchecked.awskms_key_arn, &rules::AWSKMS_KEY_ARN);
        Some(Self { awskms_key_arn: awskms_key_arn? })
    }
}

enumeration!(KeyType {
    AwsOwnedCmk = "AWS_OWNED_CMK",
    CustomerManagedCmk = "CUSTOMER_MANAGED_CMK",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct KinesisStreamSourceConfiguration {
    #[serde(rename = "KinesisStreamARN")]
    pub kinesis_stream_arn: String,
    #[serde(rename = "RoleARN")]
    pub role_arn: String,
}

impl validation::Validate for KinesisStreamSourceConfiguration {
    type Unchecked = unchecked::KinesisStreamSourceConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let kinesis_stream_arn = violations.required(at.member("kinesisStreamARN"), unchecked.kinesis_stream_arn, &rules::KINESIS_STREAM_ARN);
        let role_arn = violations.required(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        Some(Self { kinesis_stream_arn: kinesis_stream_arn?, role_arn: role_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct KinesisStreamSourceDescription {
    #[serde(rename = "KinesisStreamARN", skip_serializing_if = "Option::is_none")]
    pub kinesis_stream_arn: Option<String>,
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "DeliveryStartTimestamp", skip_serializing_if = "Option::is_none")]
    pub delivery_start_timestamp: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListDeliveryStreamsInput {
    pub limit: Option<u32>,
    pub delivery_stream_type: Option<DeliveryStreamType>,
    pub exclusive_start_delivery_stream_name: Option<String>,
}

impl validation::Validate for ListDeliveryStreamsInput {
    type Unchecked = unchecked::ListDeliveryStreamsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_type = violations.optional(at.member("deliveryStreamType"), unchecked.delivery_stream_type, &rules::DELIVERY_STREAM_TYPE);
        let exclusive_start_delivery_stream_name = violations.optional(at.member("exclusiveStartDeliveryStreamName"), unchecked.exclusive_start_delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_DELIVERY_STREAMS_INPUT_LIMIT);
        Some(Self { limit, delivery_stream_type, exclusive_start_delivery_stream_name })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListDeliveryStreamsOutput {
    #[serde(rename = "DeliveryStreamNames")]
    pub delivery_stream_names: Vec<String>,
    #[serde(rename = "HasMoreDeliveryStreams")]
    pub has_more_delivery_streams: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForDeliveryStreamInput {
    pub delivery_stream_name: String,
    pub exclusive_start_tag_key: Option<String>,
    pub limit: Option<u32>,
}

impl validation::Validate for ListTagsForDeliveryStreamInput {
    type Unchecked = unchecked::ListTagsForDeliveryStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let exclusive_start_tag_key = violations.optional(at.member("exclusiveStartTagKey"), unchecked.exclusive_start_tag_key, &rules::TAG_KEY);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_TAGS_FOR_DELIVERY_STREAM_INPUT_LIMIT);
        Some(Self { delivery_stream_name: delivery_stream_name?, exclusive_start_tag_key, limit })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForDeliveryStreamOutput {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "HasMoreTags")]
    pub has_more_tags: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MskSourceConfiguration {
}

impl validation::Validate for MskSourceConfiguration {
    type Unchecked = unchecked::MskSourceConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(NoEncryptionConfig {
    NoEncryption = "NoEncryption",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OpenXJsonSerDe {
    #[serde(rename = "ConvertDotsInJsonKeysToUnderscores", skip_serializing_if = "Option::is_none")]
    pub convert_dots_in_json_keys_to_underscores: Option<bool>,
    #[serde(rename = "CaseInsensitive", skip_serializing_if = "Option::is_none")]
    pub case_insensitive: Option<bool>,
    #[serde(rename = "ColumnToJsonKeyMappings", skip_serializing_if = "Option::is_none")]
    pub column_to_json_key_mappings: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for OpenXJsonSerDe {
    type Unchecked = unchecked::OpenXJsonSerDe;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let case_insensitive = violations.optional(at.member("caseInsensitive"), unchecked.case_insensitive, &rules::BOOLEAN_OBJECT);
        let column_to_json_key_mappings = violations.optional(at.member("columnToJsonKeyMappings"), unchecked.column_to_json_key_mappings, &rules::COLUMN_TO_JSON_KEY_MAPPINGS);
        let convert_dots_in_json_keys_to_underscores = violations.optional(at.member("convertDotsInJsonKeysToUnderscores"), unchecked.convert_dots_in_json_keys_to_underscores, &rules::BOOLEAN_OBJECT);
        Some(Self { convert_dots_in_json_keys_to_underscores, case_insensitive, column_to_json_key_mappings })
    }
}

enumeration!(OrcCompression {
    None = "NONE",
    Zlib = "ZLIB",
    Snappy = "SNAPPY",
});

enumeration!(OrcFormatVersion {
    V011 = "V0_11",
    V012 = "V0_12",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OrcSerDe {
    #[serde(rename = "StripeSizeBytes", skip_serializing_if = "Option::is_none")]
    pub stripe_size_bytes: Option<u32>,
    #[serde(rename = "BlockSizeBytes", skip_serializing_if = "Option::is_none")]
    pub block_size_bytes: Option<u32>,
    #[serde(rename = "RowIndexStride", skip_serializing_if = "Option::is_none")]
    pub row_index_stride: Option<u32>,
    #[serde(rename = "EnablePadding", skip_serializing_if = "Option::is_none")]
    pub enable_padding: Option<bool>,
    #[serde(rename = "PaddingTolerance", skip_serializing_if = "Option::is_none")]
    pub padding_tolerance: Option<f64>,
    #[serde(rename = "Compression", skip_serializing_if = "Option::is_none")]
    pub compression: Option<OrcCompression>,
    #[serde(rename = "BloomFilterColumns", skip_serializing_if = "Option::is_none")]
    pub bloom_filter_columns: Option<Vec<String>>,
    #[serde(rename = "BloomFilterFalsePositiveProbability", skip_serializing_if = "Option::is_none")]
    pub bloom_filter_false_positive_probability: Option<f64>,
    #[serde(rename = "DictionaryKeyThreshold", skip_serializing_if = "Option::is_none")]
    pub dictionary_key_threshold: Option<f64>,
    #[serde(rename = "FormatVersion", skip_serializing_if = "Option::is_none")]
    pub format_version: Option<OrcFormatVersion>,
}

impl validation::Validate for OrcSerDe {
    type Unchecked = unchecked::OrcSerDe;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let block_size_bytes = violations.optional(at.member("blockSizeBytes"), unchecked.block_size_bytes, &rules::BLOCK_SIZE_BYTES);
        let bloom_filter_columns = violations.optional(at.member("bloomFilterColumns"), unchecked.bloom_filter_columns, &rules::LIST_OF_NON_EMPTY_STRINGS_WITHOUT_WHITESPACE);
        let bloom_filter_false_positive_probability = violations.optional(at.member("bloomFilterFalsePositiveProbability"), unchecked.bloom_filter_false_positive_probability, &rules::PROPORTION);
        let compression = violations.optional(at.member("compression"), unchecked.compression, &rules::ORC_COMPRESSION);
        let dictionary_key_threshold = violations.optional(at.member("dictionaryKeyThreshold"), unchecked.dictionary_key_threshold, &rules::PROPORTION);
        let enable_padding = violations.optional(at.member("enablePadding"), unchecked.enable_padding, &rules::BOOLEAN_OBJECT);
        let format_version = violations.optional(at.member("formatVersion"), unchecked.format_version, &rules::ORC_FORMAT_VERSION);
        let padding_tolerance = violations.optional(at.member("paddingTolerance"), unchecked.padding_tolerance, &rules::PROPORTION);
        let row_index_stride = violations.optional(at.member("rowIndexStride"), unchecked.row_index_stride, &rules::ORC_ROW_INDEX_STRIDE);
        let stripe_size_bytes = violations.optional(at.member("stripeSizeBytes"), unchecked.stripe_size_bytes, &rules::ORC_STRIPE_SIZE_BYTES);
        Some(Self { stripe_size_bytes, block_size_bytes, row_index_stride, enable_padding, padding_tolerance, compression, bloom_filter_columns, bloom_filter_false_positive_probability, dictionary_key_threshold, format_version })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OutputFormatConfiguration {
    #[serde(rename = "Serializer", skip_serializing_if = "Option::is_none")]
    pub serializer: Option<Serializer>,
}

impl validation::Validate for OutputFormatConfiguration {
    type Unchecked = unchecked::OutputFormatConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let serializer = violations.optional(at.member("serializer"), unchecked.serializer, &rules::SERIALIZER);
        Some(Self { serializer })
    }
}

enumeration!(ParquetCompression {
    Uncompressed = "UNCOMPRESSED",
    Gzip = "GZIP",
    Snappy = "SNAPPY",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ParquetSerDe {
    #[serde(rename = "BlockSizeBytes", skip_serializing_if = "Option::is_none")]
    pub block_size_bytes: Option<u32>,
    #[serde(rename = "PageSizeBytes", skip_serializing_if = "Option::is_none")]
    pub page_size_bytes: Option<u32>,
    #[serde(rename = "Compression", skip_serializing_if = "Option::is_none")]
    pub compression: Option<ParquetCompression>,
    #[serde(rename = "EnableDictionaryCompression", skip_serializing_if = "Option::is_none")]
    pub enable_dictionary_compression: Option<bool>,
    #[serde(rename = "MaxPaddingBytes", skip_serializing_if = "Option::is_none")]
    pub max_padding_bytes: Option<u32>,
    #[serde(rename = "WriterVersion", skip_serializing_if = "Option::is_none")]
    pub writer_version: Option<ParquetWriterVersion>,
}

impl validation::Validate for ParquetSerDe {
    type Unchecked = unchecked::ParquetSerDe;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let block_size_bytes = violations.optional(at.member("blockSizeBytes"), unchecked.block_size_bytes, &rules::BLOCK_SIZE_BYTES);
        let compression = violations.optional(at.member("compression"), unchecked.compression, &rules::PARQUET_COMPRESSION);
        let enable_dictionary_compression = violations.optional(at.member("enableDictionaryCompression"), unchecked.enable_dictionary_compression, &rules::BOOLEAN_OBJECT);
        let max_padding_bytes = violations.optional(at.member("maxPaddingBytes"), unchecked.max_padding_bytes, &rules::NON_NEGATIVE_INTEGER_OBJECT);
        let page_size_bytes = violations.optional(at.member("pageSizeBytes"), unchecked.page_size_bytes, &rules::PARQUET_PAGE_SIZE_BYTES);
        let writer_version = violations.optional(at.member("writerVersion"), unchecked.writer_version, &rules::PARQUET_WRITER_VERSION);
        Some(Self { block_size_bytes, page_size_bytes, compression, enable_dictionary_compression, max_padding_bytes, writer_version })
    }
}

enumeration!(ParquetWriterVersion {
    V1 = "V1",
    V2 = "V2",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessingConfiguration {
    #[serde(rename = "Enabled", skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    #[serde(rename = "Processors", skip_serializing_if = "Option::is_none")]
    pub processors: Option<Vec<Processor>>,
}

impl validation::Validate for ProcessingConfiguration {
    type Unchecked = unchecked::ProcessingConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::BOOLEAN_OBJECT);
        let processors = violations.optional(at.member("processors"), unchecked.processors, &rules::PROCESSOR_LIST);
        Some(Self { enabled, processors })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Processor {
    #[serde(rename = "Type")]
    pub r#type: ProcessorType,
    #[serde(rename = "Parameters", skip_serializing_if = "Option::is_none")]
    pub parameters: Option<Vec<ProcessorParameter>>,
}

impl validation::Validate for Processor {
    type Unchecked = unchecked::Processor;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let parameters = violations.optional(at.member("parameters"), unchecked.parameters, &rules::PROCESSOR_PARAMETER_LIST);
        let r#type = violations.required(at.member("type"), unchecked.r#type, &rules::PROCESSOR_TYPE);
        Some(Self { r#type: r#type?, parameters })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ProcessorParameter {
    #[serde(rename = "ParameterName")]
    pub parameter_name: ProcessorParameterName,
    #[serde(rename = "ParameterValue")]
    pub parameter_value: String,
}

impl validation::Validate for ProcessorParameter {
    type Unchecked = unchecked::ProcessorParameter;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let parameter_name = violations.required(at.member("parameterName"), unchecked.parameter_name, &rules::PROCESSOR_PARAMETER_NAME);
        let parameter_value = violations.required(at.member("parameterValue"), unchecked.parameter_value, &rules::PROCESSOR_PARAMETER_VALUE);
        Some(Self { parameter_name: parameter_name?, parameter_value: parameter_value? })
    }
}

enumeration!(ProcessorParameterName {
    LambdaArn = "LambdaArn",
    NumberOfRetries = "NumberOfRetries",
    MetadataExtractionQuery = "MetadataExtractionQuery",
    JsonParsingEngine = "JsonParsingEngine",
    RoleArn = "RoleArn",
    BufferSizeInMbs = "BufferSizeInMBs",
    BufferIntervalInSeconds = "BufferIntervalInSeconds",
    SubRecordType = "SubRecordType",
    Delimiter = "Delimiter",
    CompressionFormat = "CompressionFormat",
    DataMessageExtraction = "DataMessageExtraction",
});

enumeration!(ProcessorType {
    RecordDeAggregation = "RecordDeAggregation",
    Decompression = "Decompression",
    CloudWatchLogProcessing = "CloudWatchLogProcessing",
    Lambda = "Lambda",
    MetadataExtraction = "MetadataExtraction",
    AppendDelimiterToRecord = "AppendDelimiterToRecord",
});

#[derive(Clone, Debug, PartialEq)]
pub struct PutRecordBatchInput {
    pub delivery_stream_name: String,
    pub records: Vec<Record>,
}

impl validation::Validate for PutRecordBatchInput {
    type Unchecked = unchecked::PutRecordBatchInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let records = violations.required(at.member("records"), unchecked.records, &rules::PUT_RECORD_BATCH_REQUEST_ENTRY_LIST);
        Some(Self { delivery_stream_name: delivery_stream_name?, records: records? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutRecordBatchOutput {
    #[serde(rename = "FailedPutCount")]
    pub failed_put_count: u32,
    #[serde(rename = "Encrypted", skip_serializing_if = "Option::is_none")]
    pub encrypted: Option<bool>,
    #[serde(rename = "RequestResponses")]
    pub request_responses: Vec<PutRecordBatchResponseEntry>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutRecordBatchResponseEntry {
    #[serde(rename = "RecordId", skip_serializing_if = "Option::is_none")]
    pub record_id: Option<String>,
    #[serde(rename = "ErrorCode", skip_serializing_if = "Option::is_none")]
    pub error_code: Option<String>,
    #[serde(rename = "ErrorMessage", skip_serializing_if = "Option::is_none")]
    pub error_message: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRecordInput {
    pub delivery_stream_name: String,
    pub record: Record,
}

impl validation::Validate for PutRecordInput {
    type Unchecked = unchecked::PutRecordInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let record = violations.required(at.member("record"), unchecked.record, &rules::RECORD);
        Some(Self { delivery_stream_name: delivery_stream_name?, record: record? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutRecordOutput {
    #[serde(rename = "RecordId")]
    pub record_id: String,
    #[serde(rename = "Encrypted", skip_serializing_if = "Option::is_none")]
    pub encrypted: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    pub data: api_wire::types::Blob,
}

impl validation::Validate for Record {
    type Unchecked = unchecked::Record;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let data = violations.required(at.member("data"), unchecked.data, &rules::DATA);
        Some(Self { data: data? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RedshiftDestinationConfiguration {
}

impl validation::Validate for RedshiftDestinationConfiguration {
    type Unchecked = unchecked::RedshiftDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RedshiftDestinationUpdate {
}

impl validation::Validate for RedshiftDestinationUpdate {
    type Unchecked = unchecked::RedshiftDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RetryOptions {
    #[serde(rename = "DurationInSeconds", skip_serializing_if = "Option::is_none")]
    pub duration_in_seconds: Option<u32>,
}

impl validation::Validate for RetryOptions {
    type Unchecked = unchecked::RetryOptions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let duration_in_seconds = violations.optional(at.member("durationInSeconds"), unchecked.duration_in_seconds, &rules::RETRY_DURATION_IN_SECONDS);
        Some(Self { duration_in_seconds })
    }
}

enumeration!(S3BackupMode {
    Disabled = "Disabled",
    Enabled = "Enabled",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct S3DestinationConfiguration {
    #[serde(rename = "RoleARN")]
    pub role_arn: String,
    #[serde(rename = "BucketARN")]
    pub bucket_arn: String,
    #[serde(rename = "Prefix", skip_serializing_if = "Option::is_none")]
    pub prefix: Option<String>,
    #[serde(rename = "ErrorOutputPrefix", skip_serializing_if = "Option::is_none")]
    pub error_output_prefix: Option<String>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<BufferingHints>,
    #[serde(rename = "CompressionFormat", skip_serializing_if = "Option::is_none")]
    pub compression_format: Option<CompressionFormat>,
    #[serde(rename = "EncryptionConfiguration", skip_serializing_if = "Option::is_none")]
    pub encryption_configuration: Option<EncryptionConfiguration>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
}

impl validation::Validate for S3DestinationConfiguration {
    type Unchecked = unchecked::S3DestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn = violations.required(at.member("bucketARN"), unchecked.bucket_arn, &rules::BUCKET_ARN);
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let compression_format = violations.optional(at.member("compressionFormat"), unchecked.compression_format, &rules::COMPRESSION_FORMAT);
        let encryption_configuration = violations.optional(at.member("encryptionConfiguration"), unchecked.encryption_configuration, &rules::ENCRYPTION_CONFIGURATION);
        let error_output_prefix = violations.optional(at.member("errorOutputPrefix"), unchecked.error_output_prefix, &rules::ERROR_OUTPUT_PREFIX);
        let prefix = violations.optional(at.member("prefix"), unchecked.prefix, &rules::PREFIX);
        let role_arn = violations.required(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        Some(Self { role_arn: role_arn?, bucket_arn: bucket_arn?, prefix, error_output_prefix, buffering_hints, compression_format, encryption_configuration, cloud_watch_logging_options })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct S3DestinationUpdate {
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "BucketARN", skip_serializing_if = "Option::is_none")]
    pub bucket_arn: Option<String>,
    #[serde(rename = "Prefix", skip_serializing_if = "Option::is_none")]
    pub prefix: Option<String>,
    #[serde(rename = "ErrorOutputPrefix", skip_serializing_if = "Option::is_none")]
    pub error_output_prefix: Option<String>,
    #[serde(rename = "BufferingHints", skip_serializing_if = "Option::is_none")]
    pub buffering_hints: Option<BufferingHints>,
    #[serde(rename = "CompressionFormat", skip_serializing_if = "Option::is_none")]
    pub compression_format: Option<CompressionFormat>,
    #[serde(rename = "EncryptionConfiguration", skip_serializing_if = "Option::is_none")]
    pub encryption_configuration: Option<EncryptionConfiguration>,
    #[serde(rename = "CloudWatchLoggingOptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
}

impl validation::Validate for S3DestinationUpdate {
    type Unchecked = unchecked::S3DestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn = violations.optional(at.member("bucketARN"), unchecked.bucket_arn, &rules::BUCKET_ARN);
        let buffering_hints = violations.optional(at.member("bufferingHints"), unchecked.buffering_hints, &rules::BUFFERING_HINTS);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let compression_format = violations.optional(at.member("compressionFormat"), unchecked.compression_format, &rules::COMPRESSION_FORMAT);
        let encryption_configuration = violations.optional(at.member("encryptionConfiguration"), unchecked.encryption_configuration, &rules::ENCRYPTION_CONFIGURATION);
        let error_output_prefix = violations.optional(at.member("errorOutputPrefix"), unchecked.error_output_prefix, &rules::ERROR_OUTPUT_PREFIX);
        let prefix = violations.optional(at.member("prefix"), unchecked.prefix, &rules::PREFIX);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        Some(Self { role_arn, bucket_arn, prefix, error_output_prefix, buffering_hints, compression_format, encryption_configuration, cloud_watch_logging_options })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SchemaConfiguration {
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "CatalogId", skip_serializing_if = "Option::is_none")]
    pub catalog_id: Option<String>,
    #[serde(rename = "DatabaseName", skip_serializing_if = "Option::is_none")]
    pub database_name: Option<String>,
    #[serde(rename = "TableName", skip_serializing_if = "Option::is_none")]
    pub table_name: Option<String>,
    #[serde(rename = "Region", skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    #[serde(rename = "VersionId", skip_serializing_if = "Option::is_none")]
    pub version_id: Option<String>,
}

impl validation::Validate for SchemaConfiguration {
    type Unchecked = unchecked::SchemaConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::NON_EMPTY_STRING_WITHOUT_WHITESPACE);
        let database_name = violations.optional(at.member("databaseName"), unchecked.database_name, &rules::NON_EMPTY_STRING_WITHOUT_WHITESPACE);
        let region = violations.optional(at.member("region"), unchecked.region, &rules::NON_EMPTY_STRING_WITHOUT_WHITESPACE);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::NON_EMPTY_STRING_WITHOUT_WHITESPACE);
        let table_name = violations.optional(at.member("tableName"), unchecked.table_name, &rules::NON_EMPTY_STRING_WITHOUT_WHITESPACE);
        let version_id = violations.optional(at.member("versionId"), unchecked.version_id, &rules::NON_EMPTY_STRING_WITHOUT_WHITESPACE);
        Some(Self { role_arn, catalog_id, database_name, table_name, region, version_id })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SecretsManagerConfiguration {
    #[serde(rename = "SecretARN", skip_serializing_if = "Option::is_none")]
    pub secret_arn: Option<String>,
    #[serde(rename = "RoleARN", skip_serializing_if = "Option::is_none")]
    pub role_arn: Option<String>,
    #[serde(rename = "Enabled")]
    pub enabled: bool,
}

impl validation::Validate for SecretsManagerConfiguration {
    type Unchecked = unchecked::SecretsManagerConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enabled = violations.required(at.member("enabled"), unchecked.enabled, &rules::BOOLEAN_OBJECT);
        let role_arn = violations.optional(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let secret_arn = violations.optional(at.member("secretARN"), unchecked.secret_arn, &rules::SECRET_ARN);
        Some(Self { secret_arn, role_arn, enabled: enabled? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Serializer {
    #[serde(rename = "ParquetSerDe", skip_serializing_if = "Option::is_none")]
    pub parquet_ser_de: Option<ParquetSerDe>,
    #[serde(rename = "OrcSerDe", skip_serializing_if = "Option::is_none")]
    pub orc_ser_de: Option<OrcSerDe>,
}

impl validation::Validate for Serializer {
    type Unchecked = unchecked::Serializer;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let orc_ser_de = violations.optional(at.member("orcSerDe"), unchecked.orc_ser_de, &rules::ORC_SER_DE);
        let parquet_ser_de = violations.optional(at.member("parquetSerDe"), unchecked.parquet_ser_de, &rules::PARQUET_SER_DE);
        Some(Self { parquet_ser_de, orc_ser_de })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SnowflakeDestinationConfiguration {
}

impl validation::Validate for SnowflakeDestinationConfiguration {
    type Unchecked = unchecked::SnowflakeDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SnowflakeDestinationUpdate {
}

impl validation::Validate for SnowflakeDestinationUpdate {
    type Unchecked = unchecked::SnowflakeDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SourceDescription {
    #[serde(rename = "DirectPutSourceDescription", skip_serializing_if = "Option::is_none")]
    pub direct_put_source_description: Option<DirectPutSourceDescription>,
    #[serde(rename = "KinesisStreamSourceDescription", skip_serializing_if = "Option::is_none")]
    pub kinesis_stream_source_description: Option<KinesisStreamSourceDescription>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SplunkDestinationConfiguration {
}

impl validation::Validate for SplunkDestinationConfiguration {
    type Unchecked = unchecked::SplunkDestinationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SplunkDestinationUpdate {
}

impl validation::Validate for SplunkDestinationUpdate {
    type Unchecked = unchecked::SplunkDestinationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StartDeliveryStreamEncryptionInput {
    pub delivery_stream_name: String,
    pub delivery_stream_encryption_configuration_input: Option<DeliveryStreamEncryptionConfigurationInput>,
}

impl validation::Validate for StartDeliveryStreamEncryptionInput {
    type Unchecked = unchecked::StartDeliveryStreamEncryptionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_encryption_configuration_input = violations.optional(at.member("deliveryStreamEncryptionConfigurationInput"), unchecked.delivery_stream_encryption_configuration_input, &rules::DELIVERY_STREAM_ENCRYPTION_CONFIGURATION_INPUT);
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        Some(Self { delivery_stream_name: delivery_stream_name?, delivery_stream_encryption_configuration_input })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StartDeliveryStreamEncryptionOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct StopDeliveryStreamEncryptionInput {
    pub delivery_stream_name: String,
}

impl validation::Validate for StopDeliveryStreamEncryptionInput {
    type Unchecked = unchecked::StopDeliveryStreamEncryptionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        Some(Self { delivery_stream_name: delivery_stream_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StopDeliveryStreamEncryptionOutput {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Tag {
    #[serde(rename = "Key")]
    pub key: String,
    #[serde(rename = "Value", skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
}

impl validation::Validate for Tag {
    type Unchecked = unchecked::Tag;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key = violations.required(at.member("key"), unchecked.key, &rules::TAG_KEY);
        let value = violations.optional(at.member("value"), unchecked.value, &rules::TAG_VALUE);
        Some(Self { key: key?, value })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagDeliveryStreamInput {
    pub delivery_stream_name: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagDeliveryStreamInput {
    type Unchecked = unchecked::TagDeliveryStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_DELIVERY_STREAM_INPUT_TAG_LIST);
        Some(Self { delivery_stream_name: delivery_stream_name?, tags: tags? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagDeliveryStreamOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagDeliveryStreamInput {
    pub delivery_stream_name: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagDeliveryStreamInput {
    type Unchecked = unchecked::UntagDeliveryStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        Some(Self { delivery_stream_name: delivery_stream_name?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UntagDeliveryStreamOutput {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateDestinationInput {
    #[serde(rename = "DeliveryStreamName")]
    pub delivery_stream_name: String,
    #[serde(rename = "CurrentDeliveryStreamVersionId")]
    pub current_delivery_stream_version_id: String,
    #[serde(rename = "DestinationId")]
    pub destination_id: String,
    #[serde(rename = "S3DestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub s3_destination_update: Option<S3DestinationUpdate>,
    #[serde(rename = "ExtendedS3DestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub extended_s3_destination_update: Option<ExtendedS3DestinationUpdate>,
    #[serde(rename = "RedshiftDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub redshift_destination_update: Option<RedshiftDestinationUpdate>,
    #[serde(rename = "ElasticsearchDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub elasticsearch_destination_update: Option<ElasticsearchDestinationUpdate>,
    #[serde(rename = "AmazonopensearchserviceDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub amazonopensearchservice_destination_update: Option<AmazonopensearchserviceDestinationUpdate>,
    #[serde(rename = "SplunkDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub splunk_destination_update: Option<SplunkDestinationUpdate>,
    #[serde(rename = "HttpEndpointDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub http_endpoint_destination_update: Option<HttpEndpointDestinationUpdate>,
    #[serde(rename = "AmazonOpenSearchServerlessDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub amazon_open_search_serverless_destination_update: Option<AmazonOpenSearchServerlessDestinationUpdate>,
    #[serde(rename = "SnowflakeDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub snowflake_destination_update: Option<SnowflakeDestinationUpdate>,
    #[serde(rename = "IcebergDestinationUpdate", skip_serializing_if = "Option::is_none")]
    pub iceberg_destination_update: Option<IcebergDestinationUpdate>,
}

impl validation::Validate for UpdateDestinationInput {
    type Unchecked = unchecked::UpdateDestinationInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let amazon_open_search_serverless_destination_update = violations.optional(at.member("amazonOpenSearchServerlessDestinationUpdate"), unchecked.amazon_open_search_serverless_destination_update, &rules::AMAZON_OPEN_SEARCH_SERVERLESS_DESTINATION_UPDATE);
        let amazonopensearchservice_destination_update = violations.optional(at.member("amazonopensearchserviceDestinationUpdate"), unchecked.amazonopensearchservice_destination_update, &rules::AMAZONOPENSEARCHSERVICE_DESTINATION_UPDATE);
        let current_delivery_stream_version_id = violations.required(at.member("currentDeliveryStreamVersionId"), unchecked.current_delivery_stream_version_id, &rules::DELIVERY_STREAM_VERSION_ID);
        let delivery_stream_name = violations.required(at.member("deliveryStreamName"), unchecked.delivery_stream_name, &rules::DELIVERY_STREAM_NAME);
        let destination_id = violations.required(at.member("destinationId"), unchecked.destination_id, &rules::DESTINATION_ID);
        let elasticsearch_destination_update = violations.optional(at.member("elasticsearchDestinationUpdate"), unchecked.elasticsearch_destination_update, &rules::ELASTICSEARCH_DESTINATION_UPDATE);
        let extended_s3_destination_update = violations.optional(at.member("extendedS3DestinationUpdate"), unchecked.extended_s3_destination_update, &rules::EXTENDED_S3_DESTINATION_UPDATE);
        let http_endpoint_destination_update = violations.optional(at.member("httpEndpointDestinationUpdate"), unchecked.http_endpoint_destination_update, &rules::HTTP_ENDPOINT_DESTINATION_UPDATE);
        let iceberg_destination_update = violations.optional(at.member("icebergDestinationUpdate"), unchecked.iceberg_destination_update, &rules::ICEBERG_DESTINATION_UPDATE);
        let redshift_destination_update = violations.optional(at.member("redshiftDestinationUpdate"), unchecked.redshift_destination_update, &rules::REDSHIFT_DESTINATION_UPDATE);
        let s3_destination_update = violations.optional(at.member("s3DestinationUpdate"), unchecked.s3_destination_update, &rules::S3_DESTINATION_UPDATE);
        let snowflake_destination_update = violations.optional(at.member("snowflakeDestinationUpdate"), unchecked.snowflake_destination_update, &rules::SNOWFLAKE_DESTINATION_UPDATE);
        let splunk_destination_update = violations.optional(at.member("splunkDestinationUpdate"), unchecked.splunk_destination_update, &rules::SPLUNK_DESTINATION_UPDATE);
        Some(Self { delivery_stream_name: delivery_stream_name?, current_delivery_stream_version_id: current_delivery_stream_version_id?, destination_id: destination_id?, s3_destination_update, extended_s3_destination_update, redshift_destination_update, elasticsearch_destination_update, amazonopensearchservice_destination_update, splunk_destination_update, http_endpoint_destination_update, amazon_open_search_serverless_destination_update, snowflake_destination_update, iceberg_destination_update })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateDestinationOutput {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VpcConfiguration {
    #[serde(rename = "SubnetIds")]
    pub subnet_ids: Vec<String>,
    #[serde(rename = "RoleARN")]
    pub role_arn: String,
    #[serde(rename = "SecurityGroupIds")]
    pub security_group_ids: Vec<String>,
}

impl validation::Validate for VpcConfiguration {
    type Unchecked = unchecked::VpcConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let role_arn = violations.required(at.member("roleARN"), unchecked.role_arn, &rules::ROLE_ARN);
        let security_group_ids = violations.required(at.member("securityGroupIds"), unchecked.security_group_ids, &rules::SECURITY_GROUP_ID_LIST);
        let subnet_ids = violations.required(at.member("subnetIds"), unchecked.subnet_ids, &rules::SUBNET_ID_LIST);
        Some(Self { subnet_ids: subnet_ids?, role_arn: role_arn?, security_group_ids: security_group_ids? })
    }
}

impl validation::ValidatedRequest for CreateDeliveryStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateDeliveryStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DeleteDeliveryStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteDeliveryStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeDeliveryStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeDeliveryStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetDeliveryStatusInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetDeliveryStatusInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListDeliveryStreamsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListDeliveryStreamsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListTagsForDeliveryStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListTagsForDeliveryStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for PutRecordInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutRecordInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for PutRecordBatchInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutRecordBatchInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for StartDeliveryStreamEncryptionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for StartDeliveryStreamEncryptionInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for StopDeliveryStreamEncryptionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for StopDeliveryStreamEncryptionInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for TagDeliveryStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagDeliveryStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UntagDeliveryStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagDeliveryStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UpdateDestinationInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateDestinationInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Default, Deserialize)]
    pub struct AmazonOpenSearchServerlessDestinationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct AmazonOpenSearchServerlessDestinationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct AmazonopensearchserviceBufferingHints {
        #[serde(rename = "IntervalInSeconds")]
        pub interval_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "SizeInMBs")]
        pub size_in_mbs: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct AmazonopensearchserviceDestinationConfiguration {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "DomainARN")]
        pub domain_arn: Option<String>,
        #[serde(rename = "ClusterEndpoint")]
        pub cluster_endpoint: Option<String>,
        #[serde(rename = "IndexName")]
        pub index_name: Option<String>,
        #[serde(rename = "TypeName")]
        pub type_name: Option<String>,
        #[serde(rename = "IndexRotationPeriod")]
        pub index_rotation_period: Option<String>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<AmazonopensearchserviceBufferingHints>,
        #[serde(rename = "RetryOptions")]
        pub retry_options: Option<AmazonopensearchserviceRetryOptions>,
        #[serde(rename = "S3BackupMode")]
        pub s3_backup_mode: Option<String>,
        #[serde(rename = "S3Configuration")]
        pub s3_configuration: Option<S3DestinationConfiguration>,
        #[serde(rename = "ProcessingConfiguration")]
        pub processing_configuration: Option<ProcessingConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
        #[serde(rename = "VpcConfiguration")]
        pub vpc_configuration: Option<VpcConfiguration>,
        #[serde(rename = "DocumentIdOptions")]
        pub document_id_options: Option<DocumentIdOptions>,
    }

    #[derive(Default, Deserialize)]
    pub struct AmazonopensearchserviceDestinationUpdate {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "DomainARN")]
        pub domain_arn: Option<String>,
        #[serde(rename = "ClusterEndpoint")]
        pub cluster_endpoint: Option<String>,
        #[serde(rename = "IndexName")]
        pub index_name: Option<String>,
        #[serde(rename = "TypeName")]
        pub type_name: Option<String>,
        #[serde(rename = "IndexRotationPeriod")]
        pub index_rotation_period: Option<String>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<AmazonopensearchserviceBufferingHints>,
        #[serde(rename = "RetryOptions")]
        pub retry_options: Option<AmazonopensearchserviceRetryOptions>,
        #[serde(rename = "S3Update")]
        pub s3_update: Option<S3DestinationUpdate>,
        #[serde(rename = "ProcessingConfiguration")]
        pub processing_configuration: Option<ProcessingConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
        #[serde(rename = "DocumentIdOptions")]
        pub document_id_options: Option<DocumentIdOptions>,
    }

    #[derive(Default, Deserialize)]
    pub struct AmazonopensearchserviceRetryOptions {
        #[serde(rename = "DurationInSeconds")]
        pub duration_in_seconds: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct BufferingHints {
        #[serde(rename = "SizeInMBs")]
        pub size_in_mbs: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "IntervalInSeconds")]
        pub interval_in_seconds: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct CloudWatchLoggingOptions {
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "LogGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "LogStreamName")]
        pub log_stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateDeliveryStreamInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "DeliveryStreamType")]
        pub delivery_stream_type: Option<String>,
        #[serde(rename = "DirectPutSourceConfiguration")]
        pub direct_put_source_configuration: Option<DirectPutSourceConfiguration>,
        #[serde(rename = "KinesisStreamSourceConfiguration")]
        pub kinesis_stream_source_configuration: Option<KinesisStreamSourceConfiguration>,
        #[serde(rename = "DeliveryStreamEncryptionConfigurationInput")]
        pub delivery_stream_encryption_configuration_input: Option<DeliveryStreamEncryptionConfigurationInput>,
        #[serde(rename = "S3DestinationConfiguration")]
        pub s3_destination_configuration: Option<S3DestinationConfiguration>,
        #[serde(rename = "ExtendedS3DestinationConfiguration")]
        pub extended_s3_destination_configuration: Option<ExtendedS3DestinationConfiguration>,
        #[serde(rename = "RedshiftDestinationConfiguration")]
        pub redshift_destination_configuration: Option<RedshiftDestinationConfiguration>,
        #[serde(rename = "ElasticsearchDestinationConfiguration")]
        pub elasticsearch_destination_configuration: Option<ElasticsearchDestinationConfiguration>,
        #[serde(rename = "AmazonopensearchserviceDestinationConfiguration")]
        pub amazonopensearchservice_destination_configuration: Option<AmazonopensearchserviceDestinationConfiguration>,
        #[serde(rename = "SplunkDestinationConfiguration")]
        pub splunk_destination_configuration: Option<SplunkDestinationConfiguration>,
        #[serde(rename = "HttpEndpointDestinationConfiguration")]
        pub http_endpoint_destination_configuration: Option<HttpEndpointDestinationConfiguration>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "AmazonOpenSearchServerlessDestinationConfiguration")]
        pub amazon_open_search_serverless_destination_configuration: Option<AmazonOpenSearchServerlessDestinationConfiguration>,
        #[serde(rename = "MSKSourceConfiguration")]
        pub msk_source_configuration: Option<MskSourceConfiguration>,
        #[serde(rename = "SnowflakeDestinationConfiguration")]
        pub snowflake_destination_configuration: Option<SnowflakeDestinationConfiguration>,
        #[serde(rename = "IcebergDestinationConfiguration")]
        pub iceberg_destination_configuration: Option<IcebergDestinationConfiguration>,
        #[serde(rename = "DatabaseSourceConfiguration")]
        pub database_source_configuration: Option<DatabaseSourceConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct DataFormatConversionConfiguration {
        #[serde(rename = "SchemaConfiguration")]
        pub schema_configuration: Option<SchemaConfiguration>,
        #[serde(rename = "InputFormatConfiguration")]
        pub input_format_configuration: Option<InputFormatConfiguration>,
        #[serde(rename = "OutputFormatConfiguration")]
        pub output_format_configuration: Option<OutputFormatConfiguration>,
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct DatabaseSourceConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteDeliveryStreamInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "AllowForceDelete")]
        pub allow_force_delete: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeliveryStreamEncryptionConfigurationInput {
        #[serde(rename = "KeyARN")]
        pub key_arn: Option<String>,
        #[serde(rename = "KeyType")]
        pub key_type: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeDeliveryStreamInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ExclusiveStartDestinationId")]
        pub exclusive_start_destination_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct Deserializer {
        #[serde(rename = "OpenXJsonSerDe")]
        pub open_x_json_ser_de: Option<OpenXJsonSerDe>,
        #[serde(rename = "HiveJsonSerDe")]
        pub hive_json_ser_de: Option<HiveJsonSerDe>,
    }

    #[derive(Default, Deserialize)]
    pub struct DirectPutSourceConfiguration {
        #[serde(rename = "ThroughputHintInMBs")]
        pub throughput_hint_in_mbs: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct DocumentIdOptions {
        #[serde(rename = "DefaultDocumentIdFormat")]
        pub default_document_id_format: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DynamicPartitioningConfiguration {
        #[serde(rename = "RetryOptions")]
        pub retry_options: Option<RetryOptions>,
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct ElasticsearchDestinationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct ElasticsearchDestinationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct EncryptionConfiguration {
        #[serde(rename = "NoEncryptionConfig")]
        pub no_encryption_config: Option<String>,
        #[serde(rename = "KMSEncryptionConfig")]
        pub kms_encryption_config: Option<KmsEncryptionConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct ExtendedS3DestinationConfiguration {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "BucketARN")]
        pub bucket_arn: Option<String>,
        #[serde(rename = "Prefix")]
        pub prefix: Option<String>,
        #[serde(rename = "ErrorOutputPrefix")]
        pub error_output_prefix: Option<String>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<BufferingHints>,
        #[serde(rename = "CompressionFormat")]
        pub compression_format: Option<String>,
        #[serde(rename = "EncryptionConfiguration")]
        pub encryption_configuration: Option<EncryptionConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
        #[serde(rename = "ProcessingConfiguration")]
        pub processing_configuration: Option<ProcessingConfiguration>,
        #[serde(rename = "S3BackupMode")]
        pub s3_backup_mode: Option<String>,
        #[serde(rename = "S3BackupConfiguration")]
        pub s3_backup_configuration: Option<S3DestinationConfiguration>,
        #[serde(rename = "DataFormatConversionConfiguration")]
        pub data_format_conversion_configuration: Option<DataFormatConversionConfiguration>,
        #[serde(rename = "DynamicPartitioningConfiguration")]
        pub dynamic_partitioning_configuration: Option<DynamicPartitioningConfiguration>,
        #[serde(rename = "FileExtension")]
        pub file_extension: Option<String>,
        #[serde(rename = "CustomTimeZone")]
        pub custom_time_zone: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ExtendedS3DestinationUpdate {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "BucketARN")]
        pub bucket_arn: Option<String>,
        #[serde(rename = "Prefix")]
        pub prefix: Option<String>,
        #[serde(rename = "ErrorOutputPrefix")]
        pub error_output_prefix: Option<String>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<BufferingHints>,
        #[serde(rename = "CompressionFormat")]
        pub compression_format: Option<String>,
        #[serde(rename = "EncryptionConfiguration")]
        pub encryption_configuration: Option<EncryptionConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
        #[serde(rename = "ProcessingConfiguration")]
        pub processing_configuration: Option<ProcessingConfiguration>,
        #[serde(rename = "S3BackupMode")]
        pub s3_backup_mode: Option<String>,
        #[serde(rename = "S3BackupUpdate")]
        pub s3_backup_update: Option<S3DestinationUpdate>,
        #[serde(rename = "DataFormatConversionConfiguration")]
        pub data_format_conversion_configuration: Option<DataFormatConversionConfiguration>,
        #[serde(rename = "DynamicPartitioningConfiguration")]
        pub dynamic_partitioning_configuration: Option<DynamicPartitioningConfiguration>,
        #[serde(rename = "FileExtension")]
        pub file_extension: Option<String>,
        #[serde(rename = "CustomTimeZone")]
        pub custom_time_zone: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetDeliveryStatusInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct HiveJsonSerDe {
        #[serde(rename = "TimestampFormats")]
        pub timestamp_formats: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointBufferingHints {
        #[serde(rename = "SizeInMBs")]
        pub size_in_mbs: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "IntervalInSeconds")]
        pub interval_in_seconds: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointCommonAttribute {
        #[serde(rename = "AttributeName")]
        pub attribute_name: Option<String>,
        #[serde(rename = "AttributeValue")]
        pub attribute_value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointConfiguration {
        #[serde(rename = "Url")]
        pub url: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "AccessKey")]
        pub access_key: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointDestinationConfiguration {
        #[serde(rename = "EndpointConfiguration")]
        pub endpoint_configuration: Option<HttpEndpointConfiguration>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<HttpEndpointBufferingHints>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
        #[serde(rename = "RequestConfiguration")]
        pub request_configuration: Option<HttpEndpointRequestConfiguration>,
        #[serde(rename = "ProcessingConfiguration")]
        pub processing_configuration: Option<ProcessingConfiguration>,
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "RetryOptions")]
        pub retry_options: Option<HttpEndpointRetryOptions>,
        #[serde(rename = "S3BackupMode")]
        pub s3_backup_mode: Option<String>,
        #[serde(rename = "S3Configuration")]
        pub s3_configuration: Option<S3DestinationConfiguration>,
        #[serde(rename = "SecretsManagerConfiguration")]
        pub secrets_manager_configuration: Option<SecretsManagerConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointDestinationUpdate {
        #[serde(rename = "EndpointConfiguration")]
        pub endpoint_configuration: Option<HttpEndpointConfiguration>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<HttpEndpointBufferingHints>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
        #[serde(rename = "RequestConfiguration")]
        pub request_configuration: Option<HttpEndpointRequestConfiguration>,
        #[serde(rename = "ProcessingConfiguration")]
        pub processing_configuration: Option<ProcessingConfiguration>,
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "RetryOptions")]
        pub retry_options: Option<HttpEndpointRetryOptions>,
        #[serde(rename = "S3BackupMode")]
        pub s3_backup_mode: Option<String>,
        #[serde(rename = "S3Update")]
        pub s3_update: Option<S3DestinationUpdate>,
        #[serde(rename = "SecretsManagerConfiguration")]
        pub secrets_manager_configuration: Option<SecretsManagerConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointRequestConfiguration {
        #[serde(rename = "ContentEncoding")]
        pub content_encoding: Option<String>,
        #[serde(rename = "CommonAttributes")]
        pub common_attributes: Option<Vec<HttpEndpointCommonAttribute>>,
    }

    #[derive(Default, Deserialize)]
    pub struct HttpEndpointRetryOptions {
        #[serde(rename = "DurationInSeconds")]
        pub duration_in_seconds: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct IcebergDestinationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct IcebergDestinationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct InputFormatConfiguration {
        #[serde(rename = "Deserializer")]
        pub deserializer: Option<Deserializer>,
    }

    #[derive(Default, Deserialize)]
    pub struct KmsEncryptionConfig {
        #[serde(rename = "AWSKMSKeyARN")]
        pub awskms_key_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct KinesisStreamSourceConfiguration {
        #[serde(rename = "KinesisStreamARN")]
        pub kinesis_stream_arn: Option<String>,
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListDeliveryStreamsInput {
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DeliveryStreamType")]
        pub delivery_stream_type: Option<String>,
        #[serde(rename = "ExclusiveStartDeliveryStreamName")]
        pub exclusive_start_delivery_stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForDeliveryStreamInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "ExclusiveStartTagKey")]
        pub exclusive_start_tag_key: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct MskSourceConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct OpenXJsonSerDe {
        #[serde(rename = "ConvertDotsInJsonKeysToUnderscores")]
        pub convert_dots_in_json_keys_to_underscores: Option<bool>,
        #[serde(rename = "CaseInsensitive")]
        pub case_insensitive: Option<bool>,
        #[serde(rename = "ColumnToJsonKeyMappings")]
        pub column_to_json_key_mappings: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct OrcSerDe {
        #[serde(rename = "StripeSizeBytes")]
        pub stripe_size_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "BlockSizeBytes")]
        pub block_size_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "RowIndexStride")]
        pub row_index_stride: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "EnablePadding")]
        pub enable_padding: Option<bool>,
        #[serde(rename = "PaddingTolerance")]
        pub padding_tolerance: Option<api_wire::number::WireFloat>,
        #[serde(rename = "Compression")]
        pub compression: Option<String>,
        #[serde(rename = "BloomFilterColumns")]
        pub bloom_filter_columns: Option<Vec<String>>,
        #[serde(rename = "BloomFilterFalsePositiveProbability")]
        pub bloom_filter_false_positive_probability: Option<api_wire::number::WireFloat>,
        #[serde(rename = "DictionaryKeyThreshold")]
        pub dictionary_key_threshold: Option<api_wire::number::WireFloat>,
        #[serde(rename = "FormatVersion")]
        pub format_version: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct OutputFormatConfiguration {
        #[serde(rename = "Serializer")]
        pub serializer: Option<Serializer>,
    }

    #[derive(Default, Deserialize)]
    pub struct ParquetSerDe {
        #[serde(rename = "BlockSizeBytes")]
        pub block_size_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "PageSizeBytes")]
        pub page_size_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Compression")]
        pub compression: Option<String>,
        #[serde(rename = "EnableDictionaryCompression")]
        pub enable_dictionary_compression: Option<bool>,
        #[serde(rename = "MaxPaddingBytes")]
        pub max_padding_bytes: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "WriterVersion")]
        pub writer_version: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ProcessingConfiguration {
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "Processors")]
        pub processors: Option<Vec<Processor>>,
    }

    #[derive(Default, Deserialize)]
    pub struct Processor {
        #[serde(rename = "Type")]
        pub r#type: Option<String>,
        #[serde(rename = "Parameters")]
        pub parameters: Option<Vec<ProcessorParameter>>,
    }

    #[derive(Default, Deserialize)]
    pub struct ProcessorParameter {
        #[serde(rename = "ParameterName")]
        pub parameter_name: Option<String>,
        #[serde(rename = "ParameterValue")]
        pub parameter_value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRecordBatchInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "Records")]
        pub records: Option<Vec<Record>>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRecordInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "Record")]
        pub record: Option<Record>,
    }

    #[derive(Default, Deserialize)]
    pub struct Record {
        #[serde(rename = "Data")]
        pub data: Option<api_wire::types::Blob>,
    }

    #[derive(Default, Deserialize)]
    pub struct RedshiftDestinationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct RedshiftDestinationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct RetryOptions {
        #[serde(rename = "DurationInSeconds")]
        pub duration_in_seconds: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct S3DestinationConfiguration {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "BucketARN")]
        pub bucket_arn: Option<String>,
        #[serde(rename = "Prefix")]
        pub prefix: Option<String>,
        #[serde(rename = "ErrorOutputPrefix")]
        pub error_output_prefix: Option<String>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<BufferingHints>,
        #[serde(rename = "CompressionFormat")]
        pub compression_format: Option<String>,
        #[serde(rename = "EncryptionConfiguration")]
        pub encryption_configuration: Option<EncryptionConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    }

    #[derive(Default, Deserialize)]
    pub struct S3DestinationUpdate {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "BucketARN")]
        pub bucket_arn: Option<String>,
        #[serde(rename = "Prefix")]
        pub prefix: Option<String>,
        #[serde(rename = "ErrorOutputPrefix")]
        pub error_output_prefix: Option<String>,
        #[serde(rename = "BufferingHints")]
        pub buffering_hints: Option<BufferingHints>,
        #[serde(rename = "CompressionFormat")]
        pub compression_format: Option<String>,
        #[serde(rename = "EncryptionConfiguration")]
        pub encryption_configuration: Option<EncryptionConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<CloudWatchLoggingOptions>,
    }

    #[derive(Default, Deserialize)]
    pub struct SchemaConfiguration {
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "Region")]
        pub region: Option<String>,
        #[serde(rename = "VersionId")]
        pub version_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SecretsManagerConfiguration {
        #[serde(rename = "SecretARN")]
        pub secret_arn: Option<String>,
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct Serializer {
        #[serde(rename = "ParquetSerDe")]
        pub parquet_ser_de: Option<ParquetSerDe>,
        #[serde(rename = "OrcSerDe")]
        pub orc_ser_de: Option<OrcSerDe>,
    }

    #[derive(Default, Deserialize)]
    pub struct SnowflakeDestinationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct SnowflakeDestinationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct SplunkDestinationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct SplunkDestinationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct StartDeliveryStreamEncryptionInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "DeliveryStreamEncryptionConfigurationInput")]
        pub delivery_stream_encryption_configuration_input: Option<DeliveryStreamEncryptionConfigurationInput>,
    }

    #[derive(Default, Deserialize)]
    pub struct StopDeliveryStreamEncryptionInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagDeliveryStreamInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagDeliveryStreamInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateDestinationInput {
        #[serde(rename = "DeliveryStreamName")]
        pub delivery_stream_name: Option<String>,
        #[serde(rename = "CurrentDeliveryStreamVersionId")]
        pub current_delivery_stream_version_id: Option<String>,
        #[serde(rename = "DestinationId")]
        pub destination_id: Option<String>,
        #[serde(rename = "S3DestinationUpdate")]
        pub s3_destination_update: Option<S3DestinationUpdate>,
        #[serde(rename = "ExtendedS3DestinationUpdate")]
        pub extended_s3_destination_update: Option<ExtendedS3DestinationUpdate>,
        #[serde(rename = "RedshiftDestinationUpdate")]
        pub redshift_destination_update: Option<RedshiftDestinationUpdate>,
        #[serde(rename = "ElasticsearchDestinationUpdate")]
        pub elasticsearch_destination_update: Option<ElasticsearchDestinationUpdate>,
        #[serde(rename = "AmazonopensearchserviceDestinationUpdate")]
        pub amazonopensearchservice_destination_update: Option<AmazonopensearchserviceDestinationUpdate>,
        #[serde(rename = "SplunkDestinationUpdate")]
        pub splunk_destination_update: Option<SplunkDestinationUpdate>,
        #[serde(rename = "HttpEndpointDestinationUpdate")]
        pub http_endpoint_destination_update: Option<HttpEndpointDestinationUpdate>,
        #[serde(rename = "AmazonOpenSearchServerlessDestinationUpdate")]
        pub amazon_open_search_serverless_destination_update: Option<AmazonOpenSearchServerlessDestinationUpdate>,
        #[serde(rename = "SnowflakeDestinationUpdate")]
        pub snowflake_destination_update: Option<SnowflakeDestinationUpdate>,
        #[serde(rename = "IcebergDestinationUpdate")]
        pub iceberg_destination_update: Option<IcebergDestinationUpdate>,
    }

    #[derive(Default, Deserialize)]
    pub struct VpcConfiguration {
        #[serde(rename = "SubnetIds")]
        pub subnet_ids: Option<Vec<String>>,
        #[serde(rename = "RoleARN")]
        pub role_arn: Option<String>,
        #[serde(rename = "SecurityGroupIds")]
        pub security_group_ids: Option<Vec<String>>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const AWSKMS_KEY_ARN: TextRule = TextRule::new(1, 512).pattern("arn:.*:kms:[a-zA-Z0-9\\-]+:\\d{12}:(key|alias)/[a-zA-Z_0-9+=,.@\\-_/]+", regex!("^(?:arn:.*:kms:[a-zA-Z0-9\\-]+:[0-9]{12}:(key|alias)/[a-zA-Z_0-9+=,.@\\-_/]+)$"));
    pub(super) const AWSKMS_KEY_ARN_FOR_SSE: TextRule = TextRule::new(1, 512).pattern("arn:.*:kms:[a-zA-Z0-9\\-]+:\\d{12}:key/[a-zA-Z_0-9+=,.@\\-_/]+", regex!("^(?:arn:.*:kms:[a-zA-Z0-9\\-]+:[0-9]{12}:key/[a-zA-Z_0-9+=,.@\\-_/]+)$"));
    pub(super) const AMAZON_OPEN_SEARCH_SERVERLESS_DESTINATION_CONFIGURATION: StructureRule<super::AmazonOpenSearchServerlessDestinationConfiguration> = StructureRule::RULE;
    pub(super) const AMAZON_OPEN_SEARCH_SERVERLESS_DESTINATION_UPDATE: StructureRule<super::AmazonOpenSearchServerlessDestinationUpdate> = StructureRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_BUFFERING_HINTS: StructureRule<super::AmazonopensearchserviceBufferingHints> = StructureRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_BUFFERING_INTERVAL_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 900);
    pub(super) const AMAZONOPENSEARCHSERVICE_BUFFERING_SIZE_IN_MBS: IntegerRule<u32> = IntegerRule(1, 100);
    pub(super) const AMAZONOPENSEARCHSERVICE_CLUSTER_ENDPOINT: TextRule = TextRule::new(1, 512).pattern("https?:.*", regex!("^(?:https?:.*)$"));
    pub(super) const AMAZONOPENSEARCHSERVICE_DESTINATION_CONFIGURATION: StructureRule<super::AmazonopensearchserviceDestinationConfiguration> = StructureRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_DESTINATION_UPDATE: StructureRule<super::AmazonopensearchserviceDestinationUpdate> = StructureRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_DOMAIN_ARN: TextRule = TextRule::new(1, 512).pattern("arn:.*:es:[a-zA-Z0-9\\-]+:\\d{12}:domain/[a-z][-0-9a-z]{2,27}", regex!("^(?:arn:.*:es:[a-zA-Z0-9\\-]+:[0-9]{12}:domain/[a-z][-0-9a-z]{2,27})$"));
    pub(super) const AMAZONOPENSEARCHSERVICE_INDEX_NAME: TextRule = TextRule::new(1, 80).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const AMAZONOPENSEARCHSERVICE_INDEX_ROTATION_PERIOD: EnumRule<super::AmazonopensearchserviceIndexRotationPeriod> = EnumRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_RETRY_DURATION_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 7200);
    pub(super) const AMAZONOPENSEARCHSERVICE_RETRY_OPTIONS: StructureRule<super::AmazonopensearchserviceRetryOptions> = StructureRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_S3_BACKUP_MODE: EnumRule<super::AmazonopensearchserviceS3BackupMode> = EnumRule::RULE;
    pub(super) const AMAZONOPENSEARCHSERVICE_TYPE_NAME: TextRule = TextRule::new(0, 100).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const BLOCK_SIZE_BYTES: IntegerRule<u32> = IntegerRule(67108864, 2147483647);
    pub(super) const BOOLEAN_OBJECT: AnyRule<bool> = AnyRule::RULE;
    pub(super) const BUCKET_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*:s3:::[\\w\\.\\-]{1,255}", regex!("^(?:arn:.*:s3:::[[[:word:]]\\.\\-]{1,255})$"));
    pub(super) const BUFFERING_HINTS: StructureRule<super::BufferingHints> = StructureRule::RULE;
    pub(super) const CLOUD_WATCH_LOGGING_OPTIONS: StructureRule<super::CloudWatchLoggingOptions> = StructureRule::RULE;
    pub(super) const COLUMN_TO_JSON_KEY_MAPPINGS: MapRule<TextRule, TextRule> = MapRule(NON_EMPTY_STRING_WITHOUT_WHITESPACE, NON_EMPTY_STRING, 0, usize::MAX);
    pub(super) const COMPRESSION_FORMAT: EnumRule<super::CompressionFormat> = EnumRule::RULE;
    pub(super) const CONTENT_ENCODING: EnumRule<super::ContentEncoding> = EnumRule::RULE;
    pub(super) const CUSTOM_TIME_ZONE: TextRule = TextRule::new(0, 50).pattern("^$|[a-zA-Z/_]+", regex!("^(?:^$|[a-zA-Z/_]+)$"));
    pub(super) const DATA: BlobRule = BlobRule(0, 1024000);
    pub(super) const DATA_FORMAT_CONVERSION_CONFIGURATION: StructureRule<super::DataFormatConversionConfiguration> = StructureRule::RULE;
    pub(super) const DATABASE_SOURCE_CONFIGURATION: StructureRule<super::DatabaseSourceConfiguration> = StructureRule::RULE;
    pub(super) const DEFAULT_DOCUMENT_ID_FORMAT: EnumRule<super::DefaultDocumentIdFormat> = EnumRule::RULE;
    pub(super) const DELIVERY_STREAM_ENCRYPTION_CONFIGURATION_INPUT: StructureRule<super::DeliveryStreamEncryptionConfigurationInput> = StructureRule::RULE;
    pub(super) const DELIVERY_STREAM_NAME: TextRule = TextRule::new(1, 64).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const DELIVERY_STREAM_TYPE: EnumRule<super::DeliveryStreamType> = EnumRule::RULE;
    pub(super) const DELIVERY_STREAM_VERSION_ID: TextRule = TextRule::new(1, 50).pattern("[0-9]+", regex!("^(?:[0-9]+)$"));
    pub(super) const DESCRIBE_DELIVERY_STREAM_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const DESERIALIZER: StructureRule<super::Deserializer> = StructureRule::RULE;
    pub(super) const DESTINATION_ID: TextRule = TextRule::new(1, 100).pattern("[a-zA-Z0-9-]+", regex!("^(?:[a-zA-Z0-9-]+)$"));
    pub(super) const DIRECT_PUT_SOURCE_CONFIGURATION: StructureRule<super::DirectPutSourceConfiguration> = StructureRule::RULE;
    pub(super) const DOCUMENT_ID_OPTIONS: StructureRule<super::DocumentIdOptions> = StructureRule::RULE;
    pub(super) const DYNAMIC_PARTITIONING_CONFIGURATION: StructureRule<super::DynamicPartitioningConfiguration> = StructureRule::RULE;
    pub(super) const ELASTICSEARCH_DESTINATION_CONFIGURATION: StructureRule<super::ElasticsearchDestinationConfiguration> = StructureRule::RULE;
    pub(super) const ELASTICSEARCH_DESTINATION_UPDATE: StructureRule<super::ElasticsearchDestinationUpdate> = StructureRule::RULE;
    pub(super) const ENCRYPTION_CONFIGURATION: StructureRule<super::EncryptionConfiguration> = StructureRule::RULE;
    pub(super) const ERROR_OUTPUT_PREFIX: TextRule = TextRule::new(0, 1024).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const EXTENDED_S3_DESTINATION_CONFIGURATION: StructureRule<super::ExtendedS3DestinationConfiguration> = StructureRule::RULE;
    pub(super) const EXTENDED_S3_DESTINATION_UPDATE: StructureRule<super::ExtendedS3DestinationUpdate> = StructureRule::RULE;
    pub(super) const FILE_EXTENSION: TextRule = TextRule::new(0, 128).pattern("^$|\\.[0-9a-z!\\-_.*'()]+", regex!("^(?:^$|\\.[0-9a-z!\\-_.*'()]+)$"));
    pub(super) const HIVE_JSON_SER_DE: StructureRule<super::HiveJsonSerDe> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_ACCESS_KEY: TextRule = TextRule::new(0, 4096).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const HTTP_ENDPOINT_ATTRIBUTE_NAME: TextRule = TextRule::new(1, 256).pattern("^(?!\\s*$).+", crate::patterns::is_not_blank);
    pub(super) const HTTP_ENDPOINT_ATTRIBUTE_VALUE: TextRule = TextRule::new(0, 1024).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const HTTP_ENDPOINT_BUFFERING_HINTS: StructureRule<super::HttpEndpointBufferingHints> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_BUFFERING_INTERVAL_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 900);
    pub(super) const HTTP_ENDPOINT_BUFFERING_SIZE_IN_MBS: IntegerRule<u32> = IntegerRule(1, 64);
    pub(super) const HTTP_ENDPOINT_COMMON_ATTRIBUTE: StructureRule<super::HttpEndpointCommonAttribute> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_COMMON_ATTRIBUTES_LIST: ListRule<StructureRule<super::HttpEndpointCommonAttribute>> = ListRule(HTTP_ENDPOINT_COMMON_ATTRIBUTE, 0, 50);
    pub(super) const HTTP_ENDPOINT_CONFIGURATION: StructureRule<super::HttpEndpointConfiguration> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_DESTINATION_CONFIGURATION: StructureRule<super::HttpEndpointDestinationConfiguration> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_DESTINATION_UPDATE: StructureRule<super::HttpEndpointDestinationUpdate> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_NAME: TextRule = TextRule::new(1, 256).pattern("^(?!\\s*$).+", crate::patterns::is_not_blank);
    pub(super) const HTTP_ENDPOINT_REQUEST_CONFIGURATION: StructureRule<super::HttpEndpointRequestConfiguration> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_RETRY_DURATION_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 7200);
    pub(super) const HTTP_ENDPOINT_RETRY_OPTIONS: StructureRule<super::HttpEndpointRetryOptions> = StructureRule::RULE;
    pub(super) const HTTP_ENDPOINT_S3_BACKUP_MODE: EnumRule<super::HttpEndpointS3BackupMode> = EnumRule::RULE;
    pub(super) const HTTP_ENDPOINT_URL: TextRule = TextRule::new(1, 1000).pattern("https?://.*", regex!("^(?:https?://.*)$"));
    pub(super) const ICEBERG_DESTINATION_CONFIGURATION: StructureRule<super::IcebergDestinationConfiguration> = StructureRule::RULE;
    pub(super) const ICEBERG_DESTINATION_UPDATE: StructureRule<super::IcebergDestinationUpdate> = StructureRule::RULE;
    pub(super) const INPUT_FORMAT_CONFIGURATION: StructureRule<super::InputFormatConfiguration> = StructureRule::RULE;
    pub(super) const INTERVAL_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 900);
    pub(super) const KMS_ENCRYPTION_CONFIG: StructureRule<super::KmsEncryptionConfig> = StructureRule::RULE;
    pub(super) const KEY_TYPE: EnumRule<super::KeyType> = EnumRule::RULE;
    pub(super) const KINESIS_STREAM_ARN: TextRule = TextRule::new(1, 512).pattern("arn:.*:kinesis:[a-zA-Z0-9\\-]+:\\d{12}:stream/[a-zA-Z0-9_.-]+", regex!("^(?:arn:.*:kinesis:[a-zA-Z0-9\\-]+:[0-9]{12}:stream/[a-zA-Z0-9_.-]+)$"));
    pub(super) const KINESIS_STREAM_SOURCE_CONFIGURATION: StructureRule<super::KinesisStreamSourceConfiguration> = StructureRule::RULE;
    pub(super) const LIST_DELIVERY_STREAMS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const LIST_OF_NON_EMPTY_STRINGS: ListRule<TextRule> = ListRule(NON_EMPTY_STRING, 0, usize::MAX);
    pub(super) const LIST_OF_NON_EMPTY_STRINGS_WITHOUT_WHITESPACE: ListRule<TextRule> = ListRule(NON_EMPTY_STRING_WITHOUT_WHITESPACE, 0, usize::MAX);
    pub(super) const LIST_TAGS_FOR_DELIVERY_STREAM_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const LOG_GROUP_NAME: TextRule = TextRule::new(0, 512).pattern("[\\.\\-_/#A-Za-z0-9]*", regex!("^(?:[\\.\\-_/#A-Za-z0-9]*)$"));
    pub(super) const LOG_STREAM_NAME: TextRule = TextRule::new(0, 512).pattern("[^:*]*", regex!("^(?:[^:*]*)$"));
    pub(super) const MSK_SOURCE_CONFIGURATION: StructureRule<super::MskSourceConfiguration> = StructureRule::RULE;
    pub(super) const NO_ENCRYPTION_CONFIG: EnumRule<super::NoEncryptionConfig> = EnumRule::RULE;
    pub(super) const NON_EMPTY_STRING: TextRule = TextRule::new(1, 1024).pattern("^(?!\\s*$).+", crate::patterns::is_not_blank);
    pub(super) const NON_EMPTY_STRING_WITHOUT_WHITESPACE: TextRule = TextRule::new(1, 1024).pattern("^\\S+$", regex!("^(?:^[[:^space:]]+$)$"));
    pub(super) const NON_NEGATIVE_INTEGER_OBJECT: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const OPEN_X_JSON_SER_DE: StructureRule<super::OpenXJsonSerDe> = StructureRule::RULE;
    pub(super) const ORC_COMPRESSION: EnumRule<super::OrcCompression> = EnumRule::RULE;
    pub(super) const ORC_FORMAT_VERSION: EnumRule<super::OrcFormatVersion> = EnumRule::RULE;
    pub(super) const ORC_ROW_INDEX_STRIDE: IntegerRule<u32> = IntegerRule(1000, 2147483647);
    pub(super) const ORC_SER_DE: StructureRule<super::OrcSerDe> = StructureRule::RULE;
    pub(super) const ORC_STRIPE_SIZE_BYTES: IntegerRule<u32> = IntegerRule(8388608, 2147483647);
    pub(super) const OUTPUT_FORMAT_CONFIGURATION: StructureRule<super::OutputFormatConfiguration> = StructureRule::RULE;
    pub(super) const PARQUET_COMPRESSION: EnumRule<super::ParquetCompression> = EnumRule::RULE;
    pub(super) const PARQUET_PAGE_SIZE_BYTES: IntegerRule<u32> = IntegerRule(65536, 2147483647);
    pub(super) const PARQUET_SER_DE: StructureRule<super::ParquetSerDe> = StructureRule::RULE;
    pub(super) const PARQUET_WRITER_VERSION: EnumRule<super::ParquetWriterVersion> = EnumRule::RULE;
    pub(super) const PREFIX: TextRule = TextRule::new(0, 1024).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const PROCESSING_CONFIGURATION: StructureRule<super::ProcessingConfiguration> = StructureRule::RULE;
    pub(super) const PROCESSOR: StructureRule<super::Processor> = StructureRule::RULE;
    pub(super) const PROCESSOR_LIST: ListRule<StructureRule<super::Processor>> = ListRule(PROCESSOR, 0, usize::MAX);
    pub(super) const PROCESSOR_PARAMETER: StructureRule<super::ProcessorParameter> = StructureRule::RULE;
    pub(super) const PROCESSOR_PARAMETER_LIST: ListRule<StructureRule<super::ProcessorParameter>> = ListRule(PROCESSOR_PARAMETER, 0, usize::MAX);
    pub(super) const PROCESSOR_PARAMETER_NAME: EnumRule<super::ProcessorParameterName> = EnumRule::RULE;
    pub(super) const PROCESSOR_PARAMETER_VALUE: TextRule = TextRule::new(1, 5120).pattern("^(?!\\s*$).+", crate::patterns::is_not_blank);
    pub(super) const PROCESSOR_TYPE: EnumRule<super::ProcessorType> = EnumRule::RULE;
    pub(super) const PROPORTION: DoubleRule = DoubleRule(0_f64, 1_f64);
    pub(super) const PUT_RECORD_BATCH_REQUEST_ENTRY_LIST: ListRule<StructureRule<super::Record>> = ListRule(RECORD, 1, 500);
    pub(super) const RECORD: StructureRule<super::Record> = StructureRule::RULE;
    pub(super) const REDSHIFT_DESTINATION_CONFIGURATION: StructureRule<super::RedshiftDestinationConfiguration> = StructureRule::RULE;
    pub(super) const REDSHIFT_DESTINATION_UPDATE: StructureRule<super::RedshiftDestinationUpdate> = StructureRule::RULE;
    pub(super) const RETRY_DURATION_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 7200);
    pub(super) const RETRY_OPTIONS: StructureRule<super::RetryOptions> = StructureRule::RULE;
    pub(super) const ROLE_ARN: TextRule = TextRule::new(1, 512).pattern("arn:.*:iam::\\d{12}:role/[a-zA-Z_0-9+=,.@\\-_/]+", regex!("^(?:arn:.*:iam::[0-9]{12}:role/[a-zA-Z_0-9+=,.@\\-_/]+)$"));
    pub(super) const S3_BACKUP_MODE: EnumRule<super::S3BackupMode> = EnumRule::RULE;
    pub(super) const S3_DESTINATION_CONFIGURATION: StructureRule<super::S3DestinationConfiguration> = StructureRule::RULE;
    pub(super) const S3_DESTINATION_UPDATE: StructureRule<super::S3DestinationUpdate> = StructureRule::RULE;
    pub(super) const SCHEMA_CONFIGURATION: StructureRule<super::SchemaConfiguration> = StructureRule::RULE;
    pub(super) const SECRET_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*:secretsmanager:[a-zA-Z0-9\\-]+:\\d{12}:secret:[a-zA-Z0-9\\-/_+=.@!]+", regex!("^(?:arn:.*:secretsmanager:[a-zA-Z0-9\\-]+:[0-9]{12}:secret:[a-zA-Z0-9\\-/_+=.@!]+)$"));
    pub(super) const SECRETS_MANAGER_CONFIGURATION: StructureRule<super::SecretsManagerConfiguration> = StructureRule::RULE;
    pub(super) const SECURITY_GROUP_ID_LIST: ListRule<TextRule> = ListRule(NON_EMPTY_STRING_WITHOUT_WHITESPACE, 1, 5);
    pub(super) const SERIALIZER: StructureRule<super::Serializer> = StructureRule::RULE;
    pub(super) const SIZE_IN_MBS: IntegerRule<u32> = IntegerRule(1, 128);
    pub(super) const SNOWFLAKE_DESTINATION_CONFIGURATION: StructureRule<super::SnowflakeDestinationConfiguration> = StructureRule::RULE;
    pub(super) const SNOWFLAKE_DESTINATION_UPDATE: StructureRule<super::SnowflakeDestinationUpdate> = StructureRule::RULE;
    pub(super) const SPLUNK_DESTINATION_CONFIGURATION: StructureRule<super::SplunkDestinationConfiguration> = StructureRule::RULE;
    pub(super) const SPLUNK_DESTINATION_UPDATE: StructureRule<super::SplunkDestinationUpdate> = StructureRule::RULE;
    pub(super) const SUBNET_ID_LIST: ListRule<TextRule> = ListRule(NON_EMPTY_STRING_WITHOUT_WHITESPACE, 1, 16);
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const TAG_DELIVERY_STREAM_INPUT_TAG_LIST: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 1, 50);
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128).pattern("^(?!aws:)[\\p{L}\\p{Z}\\p{N}_.:\\/=+\\-@%]*$", crate::patterns::is_tag_key);
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 1, 50);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256).pattern("^[\\p{L}\\p{Z}\\p{N}_.:\\/=+\\-@%]*$", crate::patterns::is_tag_value);
    pub(super) const THROUGHPUT_HINT_IN_MBS: IntegerRule<u32> = IntegerRule(1, 100);
    pub(super) const VPC_CONFIGURATION: StructureRule<super::VpcConfiguration> = StructureRule::RULE;
}
