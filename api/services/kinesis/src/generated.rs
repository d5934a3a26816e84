//! The wire types of `kinesis-2013-12-02`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AddTagsToStream { on_resource: false, has_result: false, members: &[] }
    CreateStream { on_resource: false, has_result: false, members: &[] }
    DecreaseStreamRetentionPeriod { on_resource: false, has_result: false, members: &[] }
    DeleteResourcePolicy { on_resource: false, has_result: false, members: &[] }
    DeleteStream { on_resource: false, has_result: false, members: &[] }
    DeregisterStreamConsumer { on_resource: false, has_result: false, members: &[] }
    DescribeAccountSettings { on_resource: false, has_result: true, members: &[] }
    DescribeLimits { on_resource: false, has_result: true, members: &[] }
    DescribeStream { on_resource: false, has_result: true, members: &[] }
    DescribeStreamConsumer { on_resource: false, has_result: true, members: &[] }
    DescribeStreamSummary { on_resource: false, has_result: true, members: &[] }
    DisableEnhancedMonitoring { on_resource: false, has_result: true, members: &[] }
    EnableEnhancedMonitoring { on_resource: false, has_result: true, members: &[] }
    GetRecords { on_resource: false, has_result: true, members: &[] }
    GetResourcePolicy { on_resource: false, has_result: true, members: &[] }
    GetShardIterator { on_resource: false, has_result: true, members: &[] }
    IncreaseStreamRetentionPeriod { on_resource: false, has_result: false, members: &[] }
    ListShards { on_resource: false, has_result: true, members: &[] }
    ListStreamConsumers { on_resource: false, has_result: true, members: &[] }
    ListStreams { on_resource: false, has_result: true, members: &[] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[] }
    ListTagsForStream { on_resource: false, has_result: true, members: &[] }
    MergeShards { on_resource: false, has_result: false, members: &[] }
    PutRecord { on_resource: false, has_result: true, members: &[] }
    PutRecords { on_resource: false, has_result: true, members: &[] }
    PutResourcePolicy { on_resource: false, has_result: false, members: &[] }
    RegisterStreamConsumer { on_resource: false, has_result: true, members: &[] }
    RemoveTagsFromStream { on_resource: false, has_result: false, members: &[] }
    SplitShard { on_resource: false, has_result: false, members: &[] }
    StartStreamEncryption { on_resource: false, has_result: false, members: &[] }
    StopStreamEncryption { on_resource: false, has_result: false, members: &[] }
    SubscribeToShard { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
    UpdateAccountSettings { on_resource: false, has_result: true, members: &[] }
    UpdateMaxRecordSize { on_resource: false, has_result: false, members: &[] }
    UpdateShardCount { on_resource: false, has_result: true, members: &[] }
    UpdateStreamMode { on_resource: false, has_result: false, members: &[] }
    UpdateStreamRecordDistributionStrategy { on_resource: false, has_result: false, members: &[] }
    UpdateStreamWarmThroughput { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AddTagsToStream => add_tags_to_stream,
            CreateStream => create_stream,
            DecreaseStreamRetentionPeriod => decrease_stream_retention_period,
            DeleteResourcePolicy => delete_resource_policy,
            DeleteStream => delete_stream,
            DeregisterStreamConsumer => deregister_stream_consumer,
            DescribeAccountSettings => describe_account_settings,
            DescribeLimits => describe_limits,
            DescribeStream => describe_stream,
            DescribeStreamConsumer => describe_stream_consumer,
            DescribeStreamSummary => describe_stream_summary,
            DisableEnhancedMonitoring => disable_enhanced_monitoring,
            EnableEnhancedMonitoring => enable_enhanced_monitoring,
            GetRecords => get_records,
            GetResourcePolicy => get_resource_policy,
            GetShardIterator => get_shard_iterator,
            IncreaseStreamRetentionPeriod => increase_stream_retention_period,
            ListShards => list_shards,
            ListStreamConsumers => list_stream_consumers,
            ListStreams => list_streams,
            ListTagsForResource => list_tags_for_resource,
            ListTagsForStream => list_tags_for_stream,
            MergeShards => merge_shards,
            PutRecord => put_record,
            PutRecords => put_records,
            PutResourcePolicy => put_resource_policy,
            RegisterStreamConsumer => register_stream_consumer,
            RemoveTagsFromStream => remove_tags_from_stream,
            SplitShard => split_shard,
            StartStreamEncryption => start_stream_encryption,
            StopStreamEncryption => stop_stream_encryption,
            SubscribeToShard => subscribe_to_shard,
            TagResource => tag_resource,
            UntagResource => untag_resource,
            UpdateAccountSettings => update_account_settings,
            UpdateMaxRecordSize => update_max_record_size,
            UpdateShardCount => update_shard_count,
            UpdateStreamMode => update_stream_mode,
            UpdateStreamRecordDistributionStrategy => update_stream_record_distribution_strategy,
            UpdateStreamWarmThroughput => update_stream_warm_throughput,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static ACCESS_DENIED: ErrorSpec = ErrorSpec::sender("AccessDeniedException");
    pub static DRY_RUN_OPERATION: ErrorSpec = ErrorSpec::sender("DryRunOperationException");
    pub static EXPIRED_ITERATOR: ErrorSpec = ErrorSpec::sender("ExpiredIteratorException");
    pub static EXPIRED_NEXT_TOKEN: ErrorSpec = ErrorSpec::sender("ExpiredNextTokenException");
    pub static INTERNAL_FAILURE: ErrorSpec = ErrorSpec::sender("InternalFailureException").receiver(500);
    pub static INVALID_ARGUMENT: ErrorSpec = ErrorSpec::sender("InvalidArgumentException");
    pub static KMS_ACCESS_DENIED: ErrorSpec = ErrorSpec::sender("KMSAccessDeniedException");
    pub static KMS_DISABLED: ErrorSpec = ErrorSpec::sender("KMSDisabledException");
    pub static KMS_INVALID_STATE: ErrorSpec = ErrorSpec::sender("KMSInvalidStateException");
    pub static KMS_NOT_FOUND: ErrorSpec = ErrorSpec::sender("KMSNotFoundException");
    pub static KMS_OPT_IN_REQUIRED: ErrorSpec = ErrorSpec::sender("KMSOptInRequired");
    pub static KMS_THROTTLING: ErrorSpec = ErrorSpec::sender("KMSThrottlingException");
    pub static LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("LimitExceededException");
    pub static PROVISIONED_THROUGHPUT_EXCEEDED: ErrorSpec = ErrorSpec::sender("ProvisionedThroughputExceededException");
    pub static RESOURCE_IN_USE: ErrorSpec = ErrorSpec::sender("ResourceInUseException");
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException");
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddTagsToStreamInput {
    pub stream_name: Option<String>,
    pub tags: std::collections::BTreeMap<String, String>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for AddTagsToStreamInput {
    type Unchecked = unchecked::AddTagsToStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_MAP);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, tags: tags?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ChildShard {
    #[serde(rename = "ShardId")]
    pub shard_id: crate::ShardId,
    #[serde(rename = "ParentShards")]
    pub parent_shards: Vec<crate::ShardId>,
    #[serde(rename = "HashKeyRange")]
    pub hash_key_range: crate::HashRange,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Consumer {
    #[serde(rename = "ConsumerName")]
    pub consumer_name: String,
    #[serde(rename = "ConsumerARN")]
    pub consumer_arn: crate::ConsumerRef,
    #[serde(rename = "ConsumerStatus")]
    pub consumer_status: ConsumerStatus,
    #[serde(rename = "ConsumerCreationTimestamp")]
    pub consumer_creation_timestamp: api_wire::timestamp::Timestamp,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ConsumerDescription {
    #[serde(rename = "ConsumerName")]
    pub consumer_name: String,
    #[serde(rename = "ConsumerARN")]
    pub consumer_arn: crate::ConsumerRef,
    #[serde(rename = "ConsumerStatus")]
    pub consumer_status: ConsumerStatus,
    #[serde(rename = "ConsumerCreationTimestamp")]
    pub consumer_creation_timestamp: api_wire::timestamp::Timestamp,
    #[serde(rename = "StreamARN")]
    pub stream_arn: crate::StreamRef,
}

enumeration!(ConsumerStatus {
    Creating = "CREATING",
    Deleting = "DELETING",
    Active = "ACTIVE",
});

#[derive(Clone, Debug, PartialEq)]
pub struct CreateStreamInput {
    pub stream_name: String,
    pub shard_count: Option<u32>,
    pub stream_mode_details: Option<StreamModeDetails>,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
    pub warm_throughput_mi_bps: Option<u32>,
    pub max_record_size_in_ki_b: Option<u32>,
    pub record_distribution_strategy: Option<RecordDistributionStrategy>,
}

impl validation::Validate for CreateStreamInput {
    type Unchecked = unchecked::CreateStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let max_record_size_in_ki_b = violations.optional(at.member("maxRecordSizeInKiB"), unchecked.max_record_size_in_ki_b, &rules::MAX_RECORD_SIZE_IN_KI_B);
        let record_distribution_strategy = violations.optional(at.member("recordDistributionStrategy"), unchecked.record_distribution_strategy, &rules::RECORD_DISTRIBUTION_STRATEGY);
        let shard_count = violations.optional(at.member("shardCount"), unchecked.shard_count, &rules::POSITIVE_INTEGER_OBJECT);
        let stream_mode_details = violations.optional(at.member("streamModeDetails"), unchecked.stream_mode_details, &rules::STREAM_MODE_DETAILS);
        let stream_name = violations.required(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_MAP);
        let warm_throughput_mi_bps = violations.optional(at.member("warmThroughputMiBps"), unchecked.warm_throughput_mi_bps, &rules::NATURAL_INTEGER_OBJECT);
        Some(Self { stream_name: stream_name?, shard_count, stream_mode_details, tags, warm_throughput_mi_bps, max_record_size_in_ki_b, record_distribution_strategy })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DecreaseStreamRetentionPeriodInput {
    pub stream_name: Option<String>,
    pub retention_period_hours: i64,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DecreaseStreamRetentionPeriodInput {
    type Unchecked = unchecked::DecreaseStreamRetentionPeriodInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let retention_period_hours = violations.required(at.member("retentionPeriodHours"), unchecked.retention_period_hours, &rules::RETENTION_PERIOD_HOURS);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, retention_period_hours: retention_period_hours?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteResourcePolicyInput {
    pub resource_arn: String,
}

impl validation::Validate for DeleteResourcePolicyInput {
    type Unchecked = unchecked::DeleteResourcePolicyInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteStreamInput {
    pub stream_name: Option<String>,
    pub enforce_consumer_deletion: Option<bool>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DeleteStreamInput {
    type Unchecked = unchecked::DeleteStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enforce_consumer_deletion = violations.optional(at.member("enforceConsumerDeletion"), unchecked.enforce_consumer_deletion, &rules::BOOLEAN_OBJECT);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, enforce_consumer_deletion, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeregisterStreamConsumerInput {
    pub stream_arn: Option<String>,
    pub consumer_name: Option<String>,
    pub consumer_arn: Option<String>,
}

impl validation::Validate for DeregisterStreamConsumerInput {
    type Unchecked = unchecked::DeregisterStreamConsumerInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let consumer_arn = violations.optional(at.member("consumerARN"), unchecked.consumer_arn, &rules::CONSUMER_ARN);
        let consumer_name = violations.optional(at.member("consumerName"), unchecked.consumer_name, &rules::CONSUMER_NAME);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn, consumer_name, consumer_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeAccountSettingsInput {
}

impl validation::Validate for DescribeAccountSettingsInput {
    type Unchecked = unchecked::DescribeAccountSettingsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeAccountSettingsOutput {
    #[serde(rename = "MinimumThroughputBillingCommitment", skip_serializing_if = "Option::is_none")]
    pub minimum_throughput_billing_commitment: Option<Commitment>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeLimitsInput {
}

impl validation::Validate for DescribeLimitsInput {
    type Unchecked = unchecked::DescribeLimitsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeLimitsOutput {
    #[serde(rename = "ShardLimit")]
    pub shard_limit: u32,
    #[serde(rename = "OpenShardCount")]
    pub open_shard_count: u32,
    #[serde(rename = "OnDemandStreamCount")]
    pub on_demand_stream_count: u32,
    #[serde(rename = "OnDemandStreamCountLimit")]
    pub on_demand_stream_count_limit: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeStreamConsumerInput {
    pub stream_arn: Option<String>,
    pub consumer_name: Option<String>,
    pub consumer_arn: Option<String>,
}

impl validation::Validate for DescribeStreamConsumerInput {
    type Unchecked = unchecked::DescribeStreamConsumerInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let consumer_arn = violations.optional(at.member("consumerARN"), unchecked.consumer_arn, &rules::CONSUMER_ARN);
        let consumer_name = violations.optional(at.member("consumerName"), unchecked.consumer_name, &rules::CONSUMER_NAME);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn, consumer_name, consumer_arn })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DescribeStreamConsumerOutput {
    #[serde(rename = "ConsumerDescription")]
    pub consumer_description: ConsumerDescription,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeStreamInput {
    pub stream_name: Option<String>,
    pub limit: Option<u32>,
    pub exclusive_start_shard_id: Option<String>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DescribeStreamInput {
    type Unchecked = unchecked::DescribeStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let exclusive_start_shard_id = violations.optional(at.member("exclusiveStartShardId"), unchecked.exclusive_start_shard_id, &rules::SHARD_ID);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::DESCRIBE_STREAM_INPUT_LIMIT);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, limit, exclusive_start_shard_id, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DescribeStreamOutput {
    #[serde(rename = "StreamDescription")]
    pub stream_description: StreamDescription,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeStreamSummaryInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DescribeStreamSummaryInput {
    type Unchecked = unchecked::DescribeStreamSummaryInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DescribeStreamSummaryOutput {
    #[serde(rename = "StreamDescriptionSummary")]
    pub stream_description_summary: StreamDescriptionSummary,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DisableEnhancedMonitoringInput {
    pub stream_name: Option<String>,
    pub shard_level_metrics: Vec<ShardLevelMetric>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DisableEnhancedMonitoringInput {
    type Unchecked = unchecked::DisableEnhancedMonitoringInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let shard_level_metrics = violations.required(at.member("shardLevelMetrics"), unchecked.shard_level_metrics, &rules::METRICS_NAME_LIST);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, shard_level_metrics: shard_level_metrics?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct EnableEnhancedMonitoringInput {
    pub stream_name: Option<String>,
    pub shard_level_metrics: Vec<ShardLevelMetric>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for EnableEnhancedMonitoringInput {
    type Unchecked = unchecked::EnableEnhancedMonitoringInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let shard_level_metrics = violations.required(at.member("shardLevelMetrics"), unchecked.shard_level_metrics, &rules::METRICS_NAME_LIST);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, shard_level_metrics: shard_level_metrics?, stream_arn })
    }
}

enumeration!(EncryptionType {
    None = "NONE",
    Kms = "KMS",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EnhancedMetrics {
    #[serde(rename = "ShardLevelMetrics", skip_serializing_if = "Option::is_none")]
    pub shard_level_metrics: Option<std::collections::BTreeSet<ShardLevelMetric>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EnhancedMonitoringOutput {
    #[serde(rename = "StreamName", skip_serializing_if = "Option::is_none")]
    pub stream_name: Option<crate::StreamName>,
    #[serde(rename = "CurrentShardLevelMetrics", skip_serializing_if = "Option::is_none")]
    pub current_shard_level_metrics: Option<std::collections::BTreeSet<ShardLevelMetric>>,
    #[serde(rename = "DesiredShardLevelMetrics", skip_serializing_if = "Option::is_none")]
    pub desired_shard_level_metrics: Option<std::collections::BTreeSet<ShardLevelMetric>>,
    #[serde(rename = "StreamARN", skip_serializing_if = "Option::is_none")]
    pub stream_arn: Option<crate::StreamRef>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetRecordsInput {
    pub shard_iterator: String,
    pub limit: Option<u32>,
    pub stream_arn: Option<String>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for GetRecordsInput {
    type Unchecked = unchecked::GetRecordsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::BOOLEAN_OBJECT);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::GET_RECORDS_INPUT_LIMIT);
        let shard_iterator = violations.required(at.member("shardIterator"), unchecked.shard_iterator, &rules::SHARD_ITERATOR);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { shard_iterator: shard_iterator?, limit, stream_arn, dry_run })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetRecordsOutput {
    #[serde(rename = "Records")]
    pub records: Vec<Record>,
    #[serde(rename = "NextShardIterator", skip_serializing_if = "Option::is_none")]
    pub next_shard_iterator: Option<String>,
    #[serde(rename = "MillisBehindLatest", skip_serializing_if = "Option::is_none")]
    pub millis_behind_latest: Option<u64>,
    #[serde(rename = "ChildShards", skip_serializing_if = "Option::is_none")]
    pub child_shards: Option<Vec<ChildShard>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetResourcePolicyInput {
    pub resource_arn: String,
}

impl validation::Validate for GetResourcePolicyInput {
    type Unchecked = unchecked::GetResourcePolicyInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetResourcePolicyOutput {
    #[serde(rename = "Policy")]
    pub policy: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetShardIteratorInput {
    pub stream_name: Option<String>,
    pub shard_id: String,
    pub shard_iterator_type: ShardIteratorType,
    pub starting_sequence_number: Option<String>,
    pub timestamp: Option<api_wire::timestamp::Timestamp>,
    pub stream_arn: Option<String>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for GetShardIteratorInput {
    type Unchecked = unchecked::GetShardIteratorInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::BOOLEAN_OBJECT);
        let shard_id = violations.required(at.member("shardId"), unchecked.shard_id, &rules::SHARD_ID);
        let shard_iterator_type = violations.required(at.member("shardIteratorType"), unchecked.shard_iterator_type, &rules::SHARD_ITERATOR_TYPE);
        let starting_sequence_number = violations.optional(at.member("startingSequenceNumber"), unchecked.starting_sequence_number, &rules::SEQUENCE_NUMBER);
        let timestamp = violations.optional(at.member("timestamp"), unchecked.timestamp, &rules::TIMESTAMP);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, shard_id: shard_id?, shard_iterator_type: shard_iterator_type?, starting_sequence_number, timestamp, stream_arn, dry_run })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetShardIteratorOutput {
    #[serde(rename = "ShardIterator", skip_serializing_if = "Option::is_none")]
    pub shard_iterator: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct IncreaseStreamRetentionPeriodInput {
    pub stream_name: Option<String>,
    pub retention_period_hours: i64,
    pub stream_arn: Option<String>,
}

impl validation::Validate for IncreaseStreamRetentionPeriodInput {
    type Unchecked = unchecked::IncreaseStreamRetentionPeriodInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let retention_period_hours = violations.required(at.member("retentionPeriodHours"), unchecked.retention_period_hours, &rules::RETENTION_PERIOD_HOURS);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, retention_period_hours: retention_period_hours?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListShardsInput {
    pub stream_name: Option<String>,
    pub next_token: Option<String>,
    pub exclusive_start_shard_id: Option<String>,
    pub max_results: Option<u32>,
    pub stream_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
    pub shard_filter: Option<ShardFilterInput>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for ListShardsInput {
    type Unchecked = unchecked::ListShardsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let exclusive_start_shard_id = violations.optional(at.member("exclusiveStartShardId"), unchecked.exclusive_start_shard_id, &rules::SHARD_ID);
        let max_results = violations.optional(at.member("maxResults"), unchecked.max_results, &rules::LIST_SHARDS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let shard_filter = violations.optional(at.member("shardFilter"), unchecked.shard_filter, &rules::SHARD_FILTER_INPUT);
        let stream_creation_timestamp = violations.optional(at.member("streamCreationTimestamp"), unchecked.stream_creation_timestamp, &rules::TIMESTAMP);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, next_token, exclusive_start_shard_id, max_results, stream_creation_timestamp, shard_filter, stream_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListShardsOutput {
    #[serde(rename = "Shards", skip_serializing_if = "Option::is_none")]
    pub shards: Option<Vec<Shard>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListStreamConsumersInput {
    pub stream_arn: String,
    pub next_token: Option<String>,
    pub max_results: Option<u32>,
    pub stream_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
}

impl validation::Validate for ListStreamConsumersInput {
    type Unchecked = unchecked::ListStreamConsumersInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let max_results = violations.optional(at.member("maxResults"), unchecked.max_results, &rules::LIST_STREAM_CONSUMERS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let stream_creation_timestamp = violations.optional(at.member("streamCreationTimestamp"), unchecked.stream_creation_timestamp, &rules::TIMESTAMP);
        let stream_arn = violations.required(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn: stream_arn?, next_token, max_results, stream_creation_timestamp })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListStreamConsumersOutput {
    #[serde(rename = "Consumers", skip_serializing_if = "Option::is_none")]
    pub consumers: Option<Vec<Consumer>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListStreamsInput {
    pub limit: Option<u32>,
    pub exclusive_start_stream_name: Option<String>,
    pub next_token: Option<String>,
}

impl validation::Validate for ListStreamsInput {
    type Unchecked = unchecked::ListStreamsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let exclusive_start_stream_name = violations.optional(at.member("exclusiveStartStreamName"), unchecked.exclusive_start_stream_name, &rules::STREAM_NAME);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_STREAMS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        Some(Self { limit, exclusive_start_stream_name, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListStreamsOutput {
    #[serde(rename = "StreamNames")]
    pub stream_names: Vec<crate::StreamName>,
    #[serde(rename = "HasMoreStreams")]
    pub has_more_streams: bool,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
    #[serde(rename = "StreamSummaries", skip_serializing_if = "Option::is_none")]
    pub stream_summaries: Option<Vec<StreamSummary>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForResourceInput {
    pub resource_arn: String,
}

impl validation::Validate for ListTagsForResourceInput {
    type Unchecked = unchecked::ListTagsForResourceInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForResourceOutput {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForStreamInput {
    pub stream_name: Option<String>,
    pub exclusive_start_tag_key: Option<String>,
    pub limit: Option<u32>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for ListTagsForStreamInput {
    type Unchecked = unchecked::ListTagsForStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let exclusive_start_tag_key = violations.optional(at.member("exclusiveStartTagKey"), unchecked.exclusive_start_tag_key, &rules::TAG_KEY);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_TAGS_FOR_STREAM_INPUT_LIMIT);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, exclusive_start_tag_key, limit, stream_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForStreamOutput {
    #[serde(rename = "Tags")]
    pub tags: Vec<Tag>,
    #[serde(rename = "HasMoreTags")]
    pub has_more_tags: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MergeShardsInput {
    pub stream_name: Option<String>,
    pub shard_to_merge: String,
    pub adjacent_shard_to_merge: String,
    pub stream_arn: Option<String>,
}

impl validation::Validate for MergeShardsInput {
    type Unchecked = unchecked::MergeShardsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let adjacent_shard_to_merge = violations.required(at.member("adjacentShardToMerge"), unchecked.adjacent_shard_to_merge, &rules::SHARD_ID);
        let shard_to_merge = violations.required(at.member("shardToMerge"), unchecked.shard_to_merge, &rules::SHARD_ID);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, shard_to_merge: shard_to_merge?, adjacent_shard_to_merge: adjacent_shard_to_merge?, stream_arn })
    }
}

enumeration!(ShardLevelMetric {
    IteratorAgeMilliseconds = "IteratorAgeMilliseconds",
    WriteProvisionedThroughputExceeded = "WriteProvisionedThroughputExceeded",
    IncomingBytes = "IncomingBytes",
    IncomingRecords = "IncomingRecords",
    OutgoingBytes = "OutgoingBytes",
    OutgoingRecords = "OutgoingRecords",
    ReadProvisionedThroughputExceeded = "ReadProvisionedThroughputExceeded",
    All = "ALL",
});

#[derive(Clone, Debug, PartialEq)]
pub struct MinimumThroughputBillingCommitmentInput {
    pub status: CommitmentStatus,
}

impl validation::Validate for MinimumThroughputBillingCommitmentInput {
    type Unchecked = unchecked::MinimumThroughputBillingCommitmentInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let status = violations.required(at.member("status"), unchecked.status, &rules::COMMITMENT_STATUS);
        Some(Self { status: status? })
    }
}

enumeration!(CommitmentStatus {
    Enabled = "ENABLED",
    Disabled = "DISABLED",
});

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Commitment {
    #[serde(rename = "Status")]
    pub status: CommitmentStatus,
    #[serde(rename = "StartedAt", skip_serializing_if = "Option::is_none")]
    pub started_at: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "EndedAt", skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRecordInput {
    pub stream_name: Option<String>,
    pub data: api_wire::types::Blob,
    pub partition_key: Option<String>,
    pub explicit_hash_key: Option<String>,
    pub sequence_number_for_ordering: Option<String>,
    pub stream_arn: Option<String>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for PutRecordInput {
    type Unchecked = unchecked::PutRecordInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let data = violations.required(at.member("data"), unchecked.data, &rules::DATA);
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::BOOLEAN_OBJECT);
        let explicit_hash_key = violations.optional(at.member("explicitHashKey"), unchecked.explicit_hash_key, &rules::HASH_KEY);
        let partition_key = violations.optional(at.member("partitionKey"), unchecked.partition_key, &rules::PARTITION_KEY);
        let sequence_number_for_ordering = violations.optional(at.member("sequenceNumberForOrdering"), unchecked.sequence_number_for_ordering, &rules::SEQUENCE_NUMBER);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, data: data?, partition_key, explicit_hash_key, sequence_number_for_ordering, stream_arn, dry_run })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PutRecordOutput {
    #[serde(rename = "ShardId")]
    pub shard_id: crate::ShardId,
    #[serde(rename = "SequenceNumber")]
    pub sequence_number: crate::SequenceNumber,
    #[serde(rename = "EncryptionType", skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRecordsInput {
    pub records: Vec<PutRecordsRequestEntry>,
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub dry_run: Option<bool>,
}

impl validation::Validate for PutRecordsInput {
    type Unchecked = unchecked::PutRecordsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::BOOLEAN_OBJECT);
        let records = violations.required(at.member("records"), unchecked.records, &rules::PUT_RECORDS_REQUEST_ENTRY_LIST);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { records: records?, stream_name, stream_arn, dry_run })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutRecordsOutput {
    #[serde(rename = "FailedRecordCount", skip_serializing_if = "Option::is_none")]
    pub failed_record_count: Option<u32>,
    #[serde(rename = "Records")]
    pub records: Vec<crate::PutRecordOutcome>,
    #[serde(rename = "EncryptionType", skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRecordsRequestEntry {
    pub data: api_wire::types::Blob,
    pub explicit_hash_key: Option<String>,
    pub partition_key: Option<String>,
}

impl validation::Validate for PutRecordsRequestEntry {
    type Unchecked = unchecked::PutRecordsRequestEntry;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let data = violations.required(at.member("data"), unchecked.data, &rules::DATA);
        let explicit_hash_key = violations.optional(at.member("explicitHashKey"), unchecked.explicit_hash_key, &rules::HASH_KEY);
        let partition_key = violations.optional(at.member("partitionKey"), unchecked.partition_key, &rules::PARTITION_KEY);
        Some(Self { data: data?, explicit_hash_key, partition_key })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutResourcePolicyInput {
    pub resource_arn: String,
    pub policy: String,
}

impl validation::Validate for PutResourcePolicyInput {
    type Unchecked = unchecked::PutResourcePolicyInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let policy = violations.required(at.member("policy"), unchecked.policy, &rules::POLICY);
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        Some(Self { resource_arn: resource_arn?, policy: policy? })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Record {
    #[serde(rename = "SequenceNumber")]
    pub sequence_number: crate::SequenceNumber,
    #[serde(rename = "ApproximateArrivalTimestamp", skip_serializing_if = "Option::is_none")]
    pub approximate_arrival_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Data")]
    pub data: crate::RecordData,
    #[serde(rename = "PartitionKey", skip_serializing_if = "Option::is_none")]
    pub partition_key: Option<crate::RecordKey>,
    #[serde(rename = "EncryptionType", skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
}

enumeration!(RecordDistributionStrategy {
    Auto = "AUTO",
    UserPartitionKey = "USER_PARTITION_KEY",
});

#[derive(Clone, Debug, PartialEq)]
pub struct RegisterStreamConsumerInput {
    pub stream_arn: String,
    pub consumer_name: String,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for RegisterStreamConsumerInput {
    type Unchecked = unchecked::RegisterStreamConsumerInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let consumer_name = violations.required(at.member("consumerName"), unchecked.consumer_name, &rules::CONSUMER_NAME);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_MAP);
        let stream_arn = violations.required(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn: stream_arn?, consumer_name: consumer_name?, tags })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RegisterStreamConsumerOutput {
    #[serde(rename = "Consumer")]
    pub consumer: Consumer,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RemoveTagsFromStreamInput {
    pub stream_name: Option<String>,
    pub tag_keys: Vec<String>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for RemoveTagsFromStreamInput {
    type Unchecked = unchecked::RemoveTagsFromStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, tag_keys: tag_keys?, stream_arn })
    }
}

enumeration!(ScalingType {
    UniformScaling = "UNIFORM_SCALING",
});

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SequenceNumberRange {
    #[serde(rename = "StartingSequenceNumber")]
    pub starting_sequence_number: crate::SequenceNumber,
    #[serde(rename = "EndingSequenceNumber", skip_serializing_if = "Option::is_none")]
    pub ending_sequence_number: Option<crate::SequenceNumber>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Shard {
    #[serde(rename = "ShardId")]
    pub shard_id: crate::ShardId,
    #[serde(rename = "ParentShardId", skip_serializing_if = "Option::is_none")]
    pub parent_shard_id: Option<crate::ShardId>,
    #[serde(rename = "AdjacentParentShardId", skip_serializing_if = "Option::is_none")]
    pub adjacent_parent_shard_id: Option<crate::ShardId>,
    #[serde(rename = "HashKeyRange")]
    pub hash_key_range: crate::HashRange,
    #[serde(rename = "SequenceNumberRange")]
    pub sequence_number_range: SequenceNumberRange,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ShardFilterInput {
    pub r#type: ShardFilterType,
    pub shard_id: Option<String>,
    pub timestamp: Option<api_wire::timestamp::Timestamp>,
}

impl validation::Validate for ShardFilterInput {
    type Unchecked = unchecked::ShardFilterInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let shard_id = violations.optional(at.member("shardId"), unchecked.shard_id, &rules::SHARD_ID);
        let timestamp = violations.optional(at.member("timestamp"), unchecked.timestamp, &rules::TIMESTAMP);
        let r#type = violations.required(at.member("type"), unchecked.r#type, &rules::SHARD_FILTER_TYPE);
        Some(Self { r#type: r#type?, shard_id, timestamp })
    }
}

enumeration!(ShardFilterType {
    AfterShardId = "AFTER_SHARD_ID",
    AtTrimHorizon = "AT_TRIM_HORIZON",
    FromTrimHorizon = "FROM_TRIM_HORIZON",
    AtLatest = "AT_LATEST",
    AtTimestamp = "AT_TIMESTAMP",
    FromTimestamp = "FROM_TIMESTAMP",
});

enumeration!(ShardIteratorType {
    AfterSequenceNumber = "AFTER_SEQUENCE_NUMBER",
    Latest = "LATEST",
    AtTimestamp = "AT_TIMESTAMP",
    AtSequenceNumber = "AT_SEQUENCE_NUMBER",
    TrimHorizon = "TRIM_HORIZON",
});

#[derive(Clone, Debug, PartialEq)]
pub struct SplitShardInput {
    pub stream_name: Option<String>,
    pub shard_to_split: String,
    pub new_starting_hash_key: String,
    pub stream_arn: Option<String>,
}

impl validation::Validate for SplitShardInput {
    type Unchecked = unchecked::SplitShardInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let new_starting_hash_key = violations.required(at.member("newStartingHashKey"), unchecked.new_starting_hash_key, &rules::HASH_KEY);
        let shard_to_split = violations.required(at.member("shardToSplit"), unchecked.shard_to_split, &rules::SHARD_ID);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, shard_to_split: shard_to_split?, new_starting_hash_key: new_starting_hash_key?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StartStreamEncryptionInput {
    pub stream_name: Option<String>,
    pub encryption_type: EncryptionType,
    pub key_id: String,
    pub stream_arn: Option<String>,
}

impl validation::Validate for StartStreamEncryptionInput {
    type Unchecked = unchecked::StartStreamEncryptionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let encryption_type = violations.required(at.member("encryptionType"), unchecked.encryption_type, &rules::ENCRYPTION_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, encryption_type: encryption_type?, key_id: key_id?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StartingPositionInput {
    pub r#type: ShardIteratorType,
    pub sequence_number: Option<String>,
    pub timestamp: Option<api_wire::timestamp::Timestamp>,
}

impl validation::Validate for StartingPositionInput {
    type Unchecked = unchecked::StartingPositionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let sequence_number = violations.optional(at.member("sequenceNumber"), unchecked.sequence_number, &rules::SEQUENCE_NUMBER);
        let timestamp = violations.optional(at.member("timestamp"), unchecked.timestamp, &rules::TIMESTAMP);
        let r#type = violations.required(at.member("type"), unchecked.r#type, &rules::SHARD_ITERATOR_TYPE);
        Some(Self { r#type: r#type?, sequence_number, timestamp })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StopStreamEncryptionInput {
    pub stream_name: Option<String>,
    pub encryption_type: EncryptionType,
    pub key_id: String,
    pub stream_arn: Option<String>,
}

impl validation::Validate for StopStreamEncryptionInput {
    type Unchecked = unchecked::StopStreamEncryptionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let encryption_type = violations.required(at.member("encryptionType"), unchecked.encryption_type, &rules::ENCRYPTION_TYPE);
        let key_id = violations.required(at.member("keyId"), unchecked.key_id, &rules::KEY_ID);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, encryption_type: encryption_type?, key_id: key_id?, stream_arn })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StreamDescription {
    #[serde(rename = "StreamName")]
    pub stream_name: crate::StreamName,
    #[serde(rename = "StreamARN")]
    pub stream_arn: crate::StreamRef,
    #[serde(rename = "StreamStatus")]
    pub stream_status: StreamStatus,
    #[serde(rename = "StreamModeDetails", skip_serializing_if = "Option::is_none")]
    pub stream_mode_details: Option<StreamModeDetails>,
    #[serde(rename = "Shards")]
    pub shards: Vec<Shard>,
    #[serde(rename = "HasMoreShards")]
    pub has_more_shards: bool,
    #[serde(rename = "RetentionPeriodHours")]
    pub retention_period_hours: i64,
    #[serde(rename = "StreamCreationTimestamp")]
    pub stream_creation_timestamp: api_wire::timestamp::Timestamp,
    #[serde(rename = "EnhancedMonitoring")]
    pub enhanced_monitoring: Vec<EnhancedMetrics>,
    #[serde(rename = "EncryptionType", skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StreamDescriptionSummary {
    #[serde(rename = "StreamName")]
    pub stream_name: crate::StreamName,
    #[serde(rename = "StreamARN")]
    pub stream_arn: crate::StreamRef,
    #[serde(rename = "StreamStatus")]
    pub stream_status: StreamStatus,
    #[serde(rename = "StreamModeDetails", skip_serializing_if = "Option::is_none")]
    pub stream_mode_details: Option<StreamModeDetails>,
    #[serde(rename = "RetentionPeriodHours")]
    pub retention_period_hours: i64,
    #[serde(rename = "StreamCreationTimestamp")]
    pub stream_creation_timestamp: api_wire::timestamp::Timestamp,
    #[serde(rename = "EnhancedMonitoring")]
    pub enhanced_monitoring: Vec<EnhancedMetrics>,
    #[serde(rename = "EncryptionType", skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "OpenShardCount")]
    pub open_shard_count: u32,
    #[serde(rename = "ConsumerCount", skip_serializing_if = "Option::is_none")]
    pub consumer_count: Option<u32>,
    #[serde(rename = "WarmThroughput", skip_serializing_if = "Option::is_none")]
    pub warm_throughput: Option<WarmThroughputObject>,
    #[serde(rename = "MaxRecordSizeInKiB", skip_serializing_if = "Option::is_none")]
    pub max_record_size_in_ki_b: Option<u32>,
    #[serde(rename = "RecordDistributionStrategy", skip_serializing_if = "Option::is_none")]
    pub record_distribution_strategy: Option<RecordDistributionStrategy>,
}

enumeration!(StreamMode {
    OnDemand = "ON_DEMAND",
    Provisioned = "PROVISIONED",
});

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StreamModeDetails {
    #[serde(rename = "StreamMode")]
    pub stream_mode: StreamMode,
}

impl validation::Validate for StreamModeDetails {
    type Unchecked = unchecked::StreamModeDetails;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_mode = violations.required(at.member("streamMode"), unchecked.stream_mode, &rules::STREAM_MODE);
        Some(Self { stream_mode: stream_mode? })
    }
}

enumeration!(StreamStatus {
    Creating = "CREATING",
    Deleting = "DELETING",
    Active = "ACTIVE",
    Updating = "UPDATING",
});

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StreamSummary {
    #[serde(rename = "StreamName")]
    pub stream_name: crate::StreamName,
    #[serde(rename = "StreamARN")]
    pub stream_arn: crate::StreamRef,
    #[serde(rename = "StreamStatus")]
    pub stream_status: StreamStatus,
    #[serde(rename = "StreamModeDetails", skip_serializing_if = "Option::is_none")]
    pub stream_mode_details: Option<StreamModeDetails>,
    #[serde(rename = "StreamCreationTimestamp", skip_serializing_if = "Option::is_none")]
    pub stream_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SubscribeToShardEvent {
    #[serde(rename = "Records")]
    pub records: Vec<Record>,
    #[serde(rename = "ContinuationSequenceNumber", skip_serializing_if = "Option::is_none")]
    pub continuation_sequence_number: Option<crate::SequenceNumber>,
    #[serde(rename = "MillisBehindLatest")]
    pub millis_behind_latest: u64,
    #[serde(rename = "ChildShards", skip_serializing_if = "Option::is_none")]
    pub child_shards: Option<Vec<ChildShard>>,
}

impl From<SubscribeToShardEvent> for protocol::StreamEvent<SubscribeToShardEvent> {
    fn from(members: SubscribeToShardEvent) -> Self {
        protocol::StreamEvent { name: "SubscribeToShardEvent", members }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SubscribeToShardInput {
    pub consumer_arn: String,
    pub shard_id: String,
    pub starting_position: StartingPositionInput,
    pub dry_run: Option<bool>,
}

impl validation::Validate for SubscribeToShardInput {
    type Unchecked = unchecked::SubscribeToShardInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let consumer_arn = violations.required(at.member("consumerARN"), unchecked.consumer_arn, &rules::CONSUMER_ARN);
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::BOOLEAN_OBJECT);
        let shard_id = violations.required(at.member("shardId"), unchecked.shard_id, &rules::SHARD_ID);
        let starting_position = violations.required(at.member("startingPosition"), unchecked.starting_position, &rules::STARTING_POSITION_INPUT);
        Some(Self { consumer_arn: consumer_arn?, shard_id: shard_id?, starting_position: starting_position?, dry_run })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SubscribeToShardOutput {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Tag {
    #[serde(rename = "Key")]
    pub key: String,
    #[serde(rename = "Value", skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagResourceInput {
    pub tags: std::collections::BTreeMap<String, String>,
    pub resource_arn: String,
}

impl validation::Validate for TagResourceInput {
    type Unchecked = unchecked::TagResourceInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_MAP);
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        Some(Self { tags: tags?, resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceInput {
    pub tag_keys: Vec<String>,
    pub resource_arn: String,
}

impl validation::Validate for UntagResourceInput {
    type Unchecked = unchecked::UntagResourceInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        Some(Self { tag_keys: tag_keys?, resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateAccountSettingsInput {
    pub minimum_throughput_billing_commitment: MinimumThroughputBillingCommitmentInput,
}

impl validation::Validate for UpdateAccountSettingsInput {
    type Unchecked = unchecked::UpdateAccountSettingsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let minimum_throughput_billing_commitment = violations.required(at.member("minimumThroughputBillingCommitment"), unchecked.minimum_throughput_billing_commitment, &rules::MINIMUM_THROUGHPUT_BILLING_COMMITMENT_INPUT);
        Some(Self { minimum_throughput_billing_commitment: minimum_throughput_billing_commitment? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateAccountSettingsOutput {
    #[serde(rename = "MinimumThroughputBillingCommitment", skip_serializing_if = "Option::is_none")]
    pub minimum_throughput_billing_commitment: Option<Commitment>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateMaxRecordSizeInput {
    pub stream_arn: Option<String>,
    pub max_record_size_in_ki_b: u32,
}

impl validation::Validate for UpdateMaxRecordSizeInput {
    type Unchecked = unchecked::UpdateMaxRecordSizeInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let max_record_size_in_ki_b = violations.required(at.member("maxRecordSizeInKiB"), unchecked.max_record_size_in_ki_b, &rules::MAX_RECORD_SIZE_IN_KI_B);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn, max_record_size_in_ki_b: max_record_size_in_ki_b? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateShardCountInput {
    pub stream_name: Option<String>,
    pub target_shard_count: u32,
    pub scaling_type: ScalingType,
    pub stream_arn: Option<String>,
}

impl validation::Validate for UpdateShardCountInput {
    type Unchecked = unchecked::UpdateShardCountInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let scaling_type = violations.required(at.member("scalingType"), unchecked.scaling_type, &rules::SCALING_TYPE);
        let target_shard_count = violations.required(at.member("targetShardCount"), unchecked.target_shard_count, &rules::POSITIVE_INTEGER_OBJECT);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, target_shard_count: target_shard_count?, scaling_type: scaling_type?, stream_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateShardCountOutput {
    #[serde(rename = "StreamName", skip_serializing_if = "Option::is_none")]
    pub stream_name: Option<crate::StreamName>,
    #[serde(rename = "CurrentShardCount", skip_serializing_if = "Option::is_none")]
    pub current_shard_count: Option<u32>,
    #[serde(rename = "TargetShardCount", skip_serializing_if = "Option::is_none")]
    pub target_shard_count: Option<u32>,
    #[serde(rename = "StreamARN", skip_serializing_if = "Option::is_none")]
    pub stream_arn: Option<crate::StreamRef>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateStreamModeInput {
    pub stream_arn: String,
    pub stream_mode_details: StreamModeDetails,
    pub warm_throughput_mi_bps: Option<u32>,
}

impl validation::Validate for UpdateStreamModeInput {
    type Unchecked = unchecked::UpdateStreamModeInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_mode_details = violations.required(at.member("streamModeDetails"), unchecked.stream_mode_details, &rules::STREAM_MODE_DETAILS);
        let warm_throughput_mi_bps = violations.optional(at.member("warmThroughputMiBps"), unchecked.warm_throughput_mi_bps, &rules::NATURAL_INTEGER_OBJECT);
        let stream_arn = violations.required(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn: stream_arn?, stream_mode_details: stream_mode_details?, warm_throughput_mi_bps })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateStreamRecordDistributionStrategyInput {
    pub stream_arn: String,
    pub record_distribution_strategy: RecordDistributionStrategy,
}

impl validation::Validate for UpdateStreamRecordDistributionStrategyInput {
    type Unchecked = unchecked::UpdateStreamRecordDistributionStrategyInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let record_distribution_strategy = violations.required(at.member("recordDistributionStrategy"), unchecked.record_distribution_strategy, &rules::RECORD_DISTRIBUTION_STRATEGY);
        let stream_arn = violations.required(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        Some(Self { stream_arn: stream_arn?, record_distribution_strategy: record_distribution_strategy? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateStreamWarmThroughputInput {
    pub stream_arn: Option<String>,
    pub stream_name: Option<String>,
    pub warm_throughput_mi_bps: u32,
}

impl validation::Validate for UpdateStreamWarmThroughputInput {
    type Unchecked = unchecked::UpdateStreamWarmThroughputInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let warm_throughput_mi_bps = violations.required(at.member("warmThroughputMiBps"), unchecked.warm_throughput_mi_bps, &rules::NATURAL_INTEGER_OBJECT);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::STREAM_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_arn, stream_name, warm_throughput_mi_bps: warm_throughput_mi_bps? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateStreamWarmThroughputOutput {
    #[serde(rename = "StreamARN", skip_serializing_if = "Option::is_none")]
    pub stream_arn: Option<crate::StreamRef>,
    #[serde(rename = "StreamName", skip_serializing_if = "Option::is_none")]
    pub stream_name: Option<crate::StreamName>,
    #[serde(rename = "WarmThroughput", skip_serializing_if = "Option::is_none")]
    pub warm_throughput: Option<WarmThroughputObject>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct WarmThroughputObject {
    #[serde(rename = "TargetMiBps", skip_serializing_if = "Option::is_none")]
    pub target_mi_bps: Option<u32>,
    #[serde(rename = "CurrentMiBps", skip_serializing_if = "Option::is_none")]
    pub current_mi_bps: Option<u32>,
}

impl validation::ValidatedRequest for AddTagsToStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for CreateStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DecreaseStreamRetentionPeriodInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DeleteResourcePolicyInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DeleteStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DeregisterStreamConsumerInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DescribeAccountSettingsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeAccountSettingsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeLimitsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeLimitsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DescribeStreamConsumerInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for DescribeStreamSummaryInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

pub type DisableEnhancedMonitoringOutput = EnhancedMonitoringOutput;

impl validation::ValidatedRequest for DisableEnhancedMonitoringInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

pub type EnableEnhancedMonitoringOutput = EnhancedMonitoringOutput;

impl validation::ValidatedRequest for EnableEnhancedMonitoringInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for GetRecordsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for GetResourcePolicyInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for GetShardIteratorInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for IncreaseStreamRetentionPeriodInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for ListShardsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for ListStreamConsumersInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for ListStreamsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for ListTagsForResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for ListTagsForStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for MergeShardsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for PutRecordInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for PutRecordsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for PutResourcePolicyInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for RegisterStreamConsumerInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for RemoveTagsFromStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for SplitShardInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for StartStreamEncryptionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for StopStreamEncryptionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for SubscribeToShardInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for TagResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for UntagResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for UpdateAccountSettingsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateAccountSettingsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UpdateMaxRecordSizeInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for UpdateShardCountInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for UpdateStreamModeInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for UpdateStreamRecordDistributionStrategyInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::ValidatedRequest for UpdateStreamWarmThroughputInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Default, Deserialize)]
    pub struct AddTagsToStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ShardCount")]
        pub shard_count: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamModeDetails")]
        pub stream_mode_details: Option<StreamModeDetails>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "WarmThroughputMiBps")]
        pub warm_throughput_mi_bps: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxRecordSizeInKiB")]
        pub max_record_size_in_ki_b: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "RecordDistributionStrategy")]
        pub record_distribution_strategy: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DecreaseStreamRetentionPeriodInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "RetentionPeriodHours")]
        pub retention_period_hours: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteResourcePolicyInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "EnforceConsumerDeletion")]
        pub enforce_consumer_deletion: Option<bool>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeregisterStreamConsumerInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "ConsumerName")]
        pub consumer_name: Option<String>,
        #[serde(rename = "ConsumerARN")]
        pub consumer_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeAccountSettingsInput {
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeLimitsInput {
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeStreamConsumerInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "ConsumerName")]
        pub consumer_name: Option<String>,
        #[serde(rename = "ConsumerARN")]
        pub consumer_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ExclusiveStartShardId")]
        pub exclusive_start_shard_id: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeStreamSummaryInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DisableEnhancedMonitoringInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ShardLevelMetrics")]
        pub shard_level_metrics: Option<Vec<String>>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnableEnhancedMonitoringInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ShardLevelMetrics")]
        pub shard_level_metrics: Option<Vec<String>>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetRecordsInput {
        #[serde(rename = "ShardIterator")]
        pub shard_iterator: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetResourcePolicyInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetShardIteratorInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ShardId")]
        pub shard_id: Option<String>,
        #[serde(rename = "ShardIteratorType")]
        pub shard_iterator_type: Option<String>,
        #[serde(rename = "StartingSequenceNumber")]
        pub starting_sequence_number: Option<String>,
        #[serde(rename = "Timestamp")]
        pub timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct IncreaseStreamRetentionPeriodInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "RetentionPeriodHours")]
        pub retention_period_hours: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListShardsInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "ExclusiveStartShardId")]
        pub exclusive_start_shard_id: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamCreationTimestamp")]
        pub stream_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "ShardFilter")]
        pub shard_filter: Option<ShardFilterInput>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListStreamConsumersInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamCreationTimestamp")]
        pub stream_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListStreamsInput {
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ExclusiveStartStreamName")]
        pub exclusive_start_stream_name: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForResourceInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ExclusiveStartTagKey")]
        pub exclusive_start_tag_key: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct MergeShardsInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ShardToMerge")]
        pub shard_to_merge: Option<String>,
        #[serde(rename = "AdjacentShardToMerge")]
        pub adjacent_shard_to_merge: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct MinimumThroughputBillingCommitmentInput {
        #[serde(rename = "Status")]
        pub status: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRecordInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "Data")]
        pub data: Option<api_wire::types::Blob>,
        #[serde(rename = "PartitionKey")]
        pub partition_key: Option<String>,
        #[serde(rename = "ExplicitHashKey")]
        pub explicit_hash_key: Option<String>,
        #[serde(rename = "SequenceNumberForOrdering")]
        pub sequence_number_for_ordering: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRecordsInput {
        #[serde(rename = "Records")]
        pub records: Option<Vec<PutRecordsRequestEntry>>,
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRecordsRequestEntry {
        #[serde(rename = "Data")]
        pub data: Option<api_wire::types::Blob>,
        #[serde(rename = "ExplicitHashKey")]
        pub explicit_hash_key: Option<String>,
        #[serde(rename = "PartitionKey")]
        pub partition_key: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutResourcePolicyInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
        #[serde(rename = "Policy")]
        pub policy: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct RegisterStreamConsumerInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "ConsumerName")]
        pub consumer_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct RemoveTagsFromStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ShardFilterInput {
        #[serde(rename = "Type")]
        pub r#type: Option<String>,
        #[serde(rename = "ShardId")]
        pub shard_id: Option<String>,
        #[serde(rename = "Timestamp")]
        pub timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct SplitShardInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "ShardToSplit")]
        pub shard_to_split: Option<String>,
        #[serde(rename = "NewStartingHashKey")]
        pub new_starting_hash_key: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct StartStreamEncryptionInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "EncryptionType")]
        pub encryption_type: Option<String>,
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct StartingPositionInput {
        #[serde(rename = "Type")]
        pub r#type: Option<String>,
        #[serde(rename = "SequenceNumber")]
        pub sequence_number: Option<String>,
        #[serde(rename = "Timestamp")]
        pub timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct StopStreamEncryptionInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "EncryptionType")]
        pub encryption_type: Option<String>,
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct StreamModeDetails {
        #[serde(rename = "StreamMode")]
        pub stream_mode: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SubscribeToShardInput {
        #[serde(rename = "ConsumerARN")]
        pub consumer_arn: Option<String>,
        #[serde(rename = "ShardId")]
        pub shard_id: Option<String>,
        #[serde(rename = "StartingPosition")]
        pub starting_position: Option<StartingPositionInput>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceInput {
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceInput {
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateAccountSettingsInput {
        #[serde(rename = "MinimumThroughputBillingCommitment")]
        pub minimum_throughput_billing_commitment: Option<MinimumThroughputBillingCommitmentInput>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateMaxRecordSizeInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "MaxRecordSizeInKiB")]
        pub max_record_size_in_ki_b: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateShardCountInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "TargetShardCount")]
        pub target_shard_count: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ScalingType")]
        pub scaling_type: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateStreamModeInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "StreamModeDetails")]
        pub stream_mode_details: Option<StreamModeDetails>,
        #[serde(rename = "WarmThroughputMiBps")]
        pub warm_throughput_mi_bps: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateStreamRecordDistributionStrategyInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "RecordDistributionStrategy")]
        pub record_distribution_strategy: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateStreamWarmThroughputInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "WarmThroughputMiBps")]
        pub warm_throughput_mi_bps: Option<api_wire::integer::WireInteger>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const BOOLEAN_OBJECT: AnyRule<bool> = AnyRule::RULE;
    pub(super) const CONSUMER_ARN: TextRule = TextRule::new(1, 2048).pattern("^(arn):aws.*:kinesis:.*:\\d{12}:.*stream\\/[a-zA-Z0-9_.-]+\\/consumer\\/[a-zA-Z0-9_.-]+:[0-9]+", crate::patterns::is_consumer_arn);
    pub(super) const CONSUMER_NAME: TextRule = TextRule::new(1, 128).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const DATA: BlobRule = BlobRule(0, 10485760);
    pub(super) const DESCRIBE_STREAM_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const ENCRYPTION_TYPE: EnumRule<super::EncryptionType> = EnumRule::RULE;
    pub(super) const GET_RECORDS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const HASH_KEY: TextRule = TextRule::new(0, usize::MAX).pattern("0|([1-9]\\d{0,38})", crate::patterns::is_hash_key);
    pub(super) const KEY_ID: TextRule = TextRule::new(1, 2048);
    pub(super) const LIST_SHARDS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const LIST_STREAM_CONSUMERS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const LIST_STREAMS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const LIST_TAGS_FOR_STREAM_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const MAX_RECORD_SIZE_IN_KI_B: IntegerRule<u32> = IntegerRule(1024, 10240);
    pub(super) const SHARD_LEVEL_METRIC: EnumRule<super::ShardLevelMetric> = EnumRule::RULE;
    pub(super) const METRICS_NAME_LIST: ListRule<EnumRule<super::ShardLevelMetric>> = ListRule(SHARD_LEVEL_METRIC, 1, 7);
    pub(super) const MINIMUM_THROUGHPUT_BILLING_COMMITMENT_INPUT: StructureRule<super::MinimumThroughputBillingCommitmentInput> = StructureRule::RULE;
    pub(super) const COMMITMENT_STATUS: EnumRule<super::CommitmentStatus> = EnumRule::RULE;
    pub(super) const NATURAL_INTEGER_OBJECT: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const NEXT_TOKEN: TextRule = TextRule::new(1, 1048576);
    pub(super) const PARTITION_KEY: TextRule = TextRule::new(1, 256);
    pub(super) const POLICY: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const POSITIVE_INTEGER_OBJECT: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const PUT_RECORDS_REQUEST_ENTRY: StructureRule<super::PutRecordsRequestEntry> = StructureRule::RULE;
    pub(super) const PUT_RECORDS_REQUEST_ENTRY_LIST: ListRule<StructureRule<super::PutRecordsRequestEntry>> = ListRule(PUT_RECORDS_REQUEST_ENTRY, 1, 500);
    pub(super) const RECORD_DISTRIBUTION_STRATEGY: EnumRule<super::RecordDistributionStrategy> = EnumRule::RULE;
    pub(super) const RESOURCE_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:aws.*:kinesis:.*:\\d{12}:.*(stream|channel|queue)/\\S+", crate::patterns::is_resource_arn);
    pub(super) const RETENTION_PERIOD_HOURS: IntegerRule<i64> = IntegerRule(i64::MIN, 9223372036854775807);
    pub(super) const SCALING_TYPE: EnumRule<super::ScalingType> = EnumRule::RULE;
    pub(super) const SEQUENCE_NUMBER: TextRule = TextRule::new(0, usize::MAX).pattern("0|([1-9]\\d{0,128})", crate::patterns::is_sequence_number);
    pub(super) const SHARD_FILTER_INPUT: StructureRule<super::ShardFilterInput> = StructureRule::RULE;
    pub(super) const SHARD_FILTER_TYPE: EnumRule<super::ShardFilterType> = EnumRule::RULE;
    pub(super) const SHARD_ID: TextRule = TextRule::new(1, 128).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const SHARD_ITERATOR: TextRule = TextRule::new(1, 512);
    pub(super) const SHARD_ITERATOR_TYPE: EnumRule<super::ShardIteratorType> = EnumRule::RULE;
    pub(super) const STARTING_POSITION_INPUT: StructureRule<super::StartingPositionInput> = StructureRule::RULE;
    pub(super) const STREAM_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:aws.*:kinesis:.*:\\d{12}:stream/\\S+", crate::patterns::is_stream_arn);
    pub(super) const STREAM_MODE: EnumRule<super::StreamMode> = EnumRule::RULE;
    pub(super) const STREAM_MODE_DETAILS: StructureRule<super::StreamModeDetails> = StructureRule::RULE;
    pub(super) const STREAM_NAME: TextRule = TextRule::new(1, 128).pattern("[a-zA-Z0-9_.-]+", crate::patterns::is_name);
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128);
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 1, 50);
    pub(super) const TAG_MAP: MapRule<TextRule, TextRule> = MapRule(TAG_KEY, TAG_VALUE, 1, 200);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256);
    pub(super) const TIMESTAMP: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
}
