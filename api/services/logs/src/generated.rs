//! The wire types of `logs-2014-03-28`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    CreateLogGroup { on_resource: false, has_result: false, members: &[] }
    CreateLogStream { on_resource: false, has_result: false, members: &[] }
    DeleteLogGroup { on_resource: false, has_result: false, members: &[] }
    DeleteLogStream { on_resource: false, has_result: false, members: &[] }
    DeleteRetentionPolicy { on_resource: false, has_result: false, members: &[] }
    DescribeLogGroups { on_resource: false, has_result: true, members: &[] }
    DescribeLogStreams { on_resource: false, has_result: true, members: &[] }
    FilterLogEvents { on_resource: false, has_result: true, members: &[] }
    GetLogEvents { on_resource: false, has_result: true, members: &[] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[] }
    ListTagsLogGroup { on_resource: false, has_result: true, members: &[] }
    PutLogEvents { on_resource: false, has_result: true, members: &[] }
    PutRetentionPolicy { on_resource: false, has_result: false, members: &[] }
    TagLogGroup { on_resource: false, has_result: false, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    UntagLogGroup { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            CreateLogGroup => create_log_group,
            CreateLogStream => create_log_stream,
            DeleteLogGroup => delete_log_group,
            DeleteLogStream => delete_log_stream,
            DeleteRetentionPolicy => delete_retention_policy,
            DescribeLogGroups => describe_log_groups,
            DescribeLogStreams => describe_log_streams,
            FilterLogEvents => filter_log_events,
            GetLogEvents => get_log_events,
            ListTagsForResource => list_tags_for_resource,
            ListTagsLogGroup => list_tags_log_group,
            PutLogEvents => put_log_events,
            PutRetentionPolicy => put_retention_policy,
            TagLogGroup => tag_log_group,
            TagResource => tag_resource,
            UntagLogGroup => untag_log_group,
            UntagResource => untag_resource,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static DATA_ALREADY_ACCEPTED: ErrorSpec = ErrorSpec::sender("DataAlreadyAcceptedException");
    pub static INVALID_PARAMETER: ErrorSpec = ErrorSpec::sender("InvalidParameterException");
    pub static INVALID_SEQUENCE_TOKEN: ErrorSpec = ErrorSpec::sender("InvalidSequenceTokenException");
    pub static LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("LimitExceededException");
    pub static OPERATION_ABORTED: ErrorSpec = ErrorSpec::sender("OperationAbortedException");
    pub static RESOURCE_ALREADY_EXISTS: ErrorSpec = ErrorSpec::sender("ResourceAlreadyExistsException");
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException");
    pub static SERVICE_UNAVAILABLE: ErrorSpec = ErrorSpec::sender("ServiceUnavailableException").receiver(500);
    pub static TOO_MANY_TAGS: ErrorSpec = ErrorSpec::sender("TooManyTagsException");
    pub static UNRECOGNIZED_CLIENT: ErrorSpec = ErrorSpec::sender("UnrecognizedClientException");
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateLogGroupRequest {
    pub log_group_name: String,
    pub kms_key_id: Option<String>,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
    pub log_group_class: Option<LogGroupClass>,
    pub deletion_protection_enabled: Option<bool>,
}

impl validation::Validate for CreateLogGroupRequest {
    type Unchecked = unchecked::CreateLogGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let deletion_protection_enabled = violations.optional(at.member("deletionProtectionEnabled"), unchecked.deletion_protection_enabled, &rules::DELETION_PROTECTION_ENABLED);
        let kms_key_id = violations.optional(at.member("kmsKeyId"), unchecked.kms_key_id, &rules::KMS_KEY_ID);
        let log_group_class = violations.optional(at.member("logGroupClass"), unchecked.log_group_class, &rules::LOG_GROUP_CLASS);
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { log_group_name: log_group_name?, kms_key_id, tags, log_group_class, deletion_protection_enabled })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateLogStreamRequest {
    pub log_group_name: String,
    pub log_stream_name: String,
}

impl validation::Validate for CreateLogStreamRequest {
    type Unchecked = unchecked::CreateLogStreamRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name = violations.required(at.member("logStreamName"), unchecked.log_stream_name, &rules::LOG_STREAM_NAME);
        Some(Self { log_group_name: log_group_name?, log_stream_name: log_stream_name? })
    }
}

enumeration!(DataProtectionStatus {
    Activated = "ACTIVATED",
    Deleted = "DELETED",
    Archived = "ARCHIVED",
    Disabled = "DISABLED",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteLogGroupRequest {
    pub log_group_name: String,
}

impl validation::Validate for DeleteLogGroupRequest {
    type Unchecked = unchecked::DeleteLogGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        Some(Self { log_group_name: log_group_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteLogStreamRequest {
    pub log_group_name: String,
    pub log_stream_name: String,
}

impl validation::Validate for DeleteLogStreamRequest {
    type Unchecked = unchecked::DeleteLogStreamRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name = violations.required(at.member("logStreamName"), unchecked.log_stream_name, &rules::LOG_STREAM_NAME);
        Some(Self { log_group_name: log_group_name?, log_stream_name: log_stream_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteRetentionPolicyRequest {
    pub log_group_name: String,
}

impl validation::Validate for DeleteRetentionPolicyRequest {
    type Unchecked = unchecked::DeleteRetentionPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        Some(Self { log_group_name: log_group_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeLogGroupsRequest {
    pub account_identifiers: Option<Vec<String>>,
    pub log_group_name_prefix: Option<String>,
    pub log_group_name_pattern: Option<String>,
    pub next_token: Option<String>,
    pub limit: Option<u32>,
    pub include_linked_accounts: Option<bool>,
    pub log_group_class: Option<LogGroupClass>,
    pub log_group_identifiers: Option<Vec<String>>,
}

impl validation::Validate for DescribeLogGroupsRequest {
    type Unchecked = unchecked::DescribeLogGroupsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_identifiers = violations.optional(at.member("accountIdentifiers"), unchecked.account_identifiers, &rules::ACCOUNT_IDS);
        let include_linked_accounts = violations.optional(at.member("includeLinkedAccounts"), unchecked.include_linked_accounts, &rules::INCLUDE_LINKED_ACCOUNTS);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::DESCRIBE_LIMIT);
        let log_group_class = violations.optional(at.member("logGroupClass"), unchecked.log_group_class, &rules::LOG_GROUP_CLASS);
        let log_group_identifiers = violations.optional(at.member("logGroupIdentifiers"), unchecked.log_group_identifiers, &rules::DESCRIBE_LOG_GROUPS_LOG_GROUP_IDENTIFIERS);
        let log_group_name_pattern = violations.optional(at.member("logGroupNamePattern"), unchecked.log_group_name_pattern, &rules::LOG_GROUP_NAME_PATTERN);
        let log_group_name_prefix = violations.optional(at.member("logGroupNamePrefix"), unchecked.log_group_name_prefix, &rules::LOG_GROUP_NAME);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        Some(Self { account_identifiers, log_group_name_prefix, log_group_name_pattern, next_token, limit, include_linked_accounts, log_group_class, log_group_identifiers })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeLogGroupsResponse {
    #[serde(rename = "logGroups", skip_serializing_if = "Option::is_none")]
    pub log_groups: Option<Vec<LogGroup>>,
    #[serde(rename = "nextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeLogStreamsRequest {
    pub log_group_name: Option<String>,
    pub log_group_identifier: Option<String>,
    pub log_stream_name_prefix: Option<String>,
    pub order_by: Option<OrderBy>,
    pub descending: Option<bool>,
    pub next_token: Option<String>,
    pub limit: Option<u32>,
}

impl validation::Validate for DescribeLogStreamsRequest {
    type Unchecked = unchecked::DescribeLogStreamsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let descending = violations.optional(at.member("descending"), unchecked.descending, &rules::DESCENDING);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::DESCRIBE_LIMIT);
        let log_group_identifier = violations.optional(at.member("logGroupIdentifier"), unchecked.log_group_identifier, &rules::LOG_GROUP_IDENTIFIER);
        let log_group_name = violations.optional(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name_prefix = violations.optional(at.member("logStreamNamePrefix"), unchecked.log_stream_name_prefix, &rules::LOG_STREAM_NAME);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let order_by = violations.optional(at.member("orderBy"), unchecked.order_by, &rules::ORDER_BY);
        Some(Self { log_group_name, log_group_identifier, log_stream_name_prefix, order_by, descending, next_token, limit })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeLogStreamsResponse {
    #[serde(rename = "logStreams", skip_serializing_if = "Option::is_none")]
    pub log_streams: Option<Vec<LogStream>>,
    #[serde(rename = "nextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FilterLogEventsRequest {
    pub log_group_name: Option<String>,
    pub log_group_identifier: Option<String>,
    pub log_stream_names: Option<Vec<String>>,
    pub log_stream_name_prefix: Option<String>,
    pub start_time: Option<u64>,
    pub end_time: Option<u64>,
    pub filter_pattern: Option<String>,
    pub next_token: Option<String>,
    pub limit: Option<u32>,
    pub start_from_head: Option<bool>,
}

impl validation::Validate for FilterLogEventsRequest {
    type Unchecked = unchecked::FilterLogEventsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_time = violations.optional(at.member("endTime"), unchecked.end_time, &rules::TIMESTAMP);
        let filter_pattern = violations.optional(at.member("filterPattern"), unchecked.filter_pattern, &rules::FILTER_PATTERN);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::EVENTS_LIMIT);
        let log_group_identifier = violations.optional(at.member("logGroupIdentifier"), unchecked.log_group_identifier, &rules::LOG_GROUP_IDENTIFIER);
        let log_group_name = violations.optional(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name_prefix = violations.optional(at.member("logStreamNamePrefix"), unchecked.log_stream_name_prefix, &rules::LOG_STREAM_NAME);
        let log_stream_names = violations.optional(at.member("logStreamNames"), unchecked.log_stream_names, &rules::INPUT_LOG_STREAM_NAMES);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let start_from_head = violations.optional(at.member("startFromHead"), unchecked.start_from_head, &rules::START_FROM_HEAD);
        let start_time = violations.optional(at.member("startTime"), unchecked.start_time, &rules::TIMESTAMP);
        Some(Self { log_group_name, log_group_identifier, log_stream_names, log_stream_name_prefix, start_time, end_time, filter_pattern, next_token, limit, start_from_head })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FilterLogEventsResponse {
    #[serde(rename = "events", skip_serializing_if = "Option::is_none")]
    pub events: Option<Vec<FilteredLogEvent>>,
    #[serde(rename = "searchedLogStreams", skip_serializing_if = "Option::is_none")]
    pub searched_log_streams: Option<Vec<SearchedLogStream>>,
    #[serde(rename = "nextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FilteredLogEvent {
    #[serde(rename = "logStreamName", skip_serializing_if = "Option::is_none")]
    pub log_stream_name: Option<String>,
    #[serde(rename = "timestamp", skip_serializing_if = "Option::is_none")]
    pub timestamp: Option<u64>,
    #[serde(rename = "message", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    #[serde(rename = "ingestionTime", skip_serializing_if = "Option::is_none")]
    pub ingestion_time: Option<u64>,
    #[serde(rename = "eventId", skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetLogEventsRequest {
    pub log_group_name: Option<String>,
    pub log_group_identifier: Option<String>,
    pub log_stream_name: String,
    pub start_time: Option<u64>,
    pub end_time: Option<u64>,
    pub next_token: Option<String>,
    pub limit: Option<u32>,
    pub start_from_head: Option<bool>,
}

impl validation::Validate for GetLogEventsRequest {
    type Unchecked = unchecked::GetLogEventsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_time = violations.optional(at.member("endTime"), unchecked.end_time, &rules::TIMESTAMP);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::EVENTS_LIMIT);
        let log_group_identifier = violations.optional(at.member("logGroupIdentifier"), unchecked.log_group_identifier, &rules::LOG_GROUP_IDENTIFIER);
        let log_group_name = violations.optional(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name = violations.required(at.member("logStreamName"), unchecked.log_stream_name, &rules::LOG_STREAM_NAME);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let start_from_head = violations.optional(at.member("startFromHead"), unchecked.start_from_head, &rules::START_FROM_HEAD);
        let start_time = violations.optional(at.member("startTime"), unchecked.start_time, &rules::TIMESTAMP);
        Some(Self { log_group_name, log_group_identifier, log_stream_name: log_stream_name?, start_time, end_time, next_token, limit, start_from_head })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetLogEventsResponse {
    #[serde(rename = "events", skip_serializing_if = "Option::is_none")]
    pub events: Option<Vec<OutputLogEvent>>,
    #[serde(rename = "nextForwardToken", skip_serializing_if = "Option::is_none")]
    pub next_forward_token: Option<String>,
    #[serde(rename = "nextBackwardToken", skip_serializing_if = "Option::is_none")]
    pub next_backward_token: Option<String>,
}

enumeration!(InheritedProperty {
    AccountDataProtection = "ACCOUNT_DATA_PROTECTION",
});

#[derive(Clone, Debug, PartialEq)]
pub struct InputLogEvent {
    pub timestamp: u64,
    pub message: String,
}

impl validation::Validate for InputLogEvent {
    type Unchecked = unchecked::InputLogEvent;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let message = violations.required(at.member("message"), unchecked.message, &rules::EVENT_MESSAGE);
        let timestamp = violations.required(at.member("timestamp"), unchecked.timestamp, &rules::TIMESTAMP);
        Some(Self { timestamp: timestamp?, message: message? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForResourceRequest {
    pub resource_arn: String,
}

impl validation::Validate for ListTagsForResourceRequest {
    type Unchecked = unchecked::ListTagsForResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceArn"), unchecked.resource_arn, &rules::AMAZON_RESOURCE_NAME);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForResourceResponse {
    #[serde(rename = "tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsLogGroupRequest {
    pub log_group_name: String,
}

impl validation::Validate for ListTagsLogGroupRequest {
    type Unchecked = unchecked::ListTagsLogGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        Some(Self { log_group_name: log_group_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsLogGroupResponse {
    #[serde(rename = "tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LogGroup {
    #[serde(rename = "logGroupName", skip_serializing_if = "Option::is_none")]
    pub log_group_name: Option<String>,
    #[serde(rename = "creationTime", skip_serializing_if = "Option::is_none")]
    pub creation_time: Option<u64>,
    #[serde(rename = "retentionInDays", skip_serializing_if = "Option::is_none")]
    pub retention_in_days: Option<i32>,
    #[serde(rename = "metricFilterCount", skip_serializing_if = "Option::is_none")]
    pub metric_filter_count: Option<i32>,
    #[serde(rename = "arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "storedBytes", skip_serializing_if = "Option::is_none")]
    pub stored_bytes: Option<u64>,
    #[serde(rename = "kmsKeyId", skip_serializing_if = "Option::is_none")]
    pub kms_key_id: Option<String>,
    #[serde(rename = "dataProtectionStatus", skip_serializing_if = "Option::is_none")]
    pub data_protection_status: Option<DataProtectionStatus>,
    #[serde(rename = "inheritedProperties", skip_serializing_if = "Option::is_none")]
    pub inherited_properties: Option<Vec<InheritedProperty>>,
    #[serde(rename = "logGroupClass", skip_serializing_if = "Option::is_none")]
    pub log_group_class: Option<LogGroupClass>,
    #[serde(rename = "logGroupArn", skip_serializing_if = "Option::is_none")]
    pub log_group_arn: Option<String>,
    #[serde(rename = "deletionProtectionEnabled", skip_serializing_if = "Option::is_none")]
    pub deletion_protection_enabled: Option<bool>,
    #[serde(rename = "bearerTokenAuthenticationEnabled", skip_serializing_if = "Option::is_none")]
    pub bearer_token_authentication_enabled: Option<bool>,
    #[serde(rename = "retentionPolicyName", skip_serializing_if = "Option::is_none")]
    pub retention_policy_name: Option<String>,
}

enumeration!(LogGroupClass {
    Standard = "STANDARD",
    InfrequentAccess = "INFREQUENT_ACCESS",
    Delivery = "DELIVERY",
    Essentials = "ESSENTIALS",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LogStream {
    #[serde(rename = "logStreamName", skip_serializing_if = "Option::is_none")]
    pub log_stream_name: Option<String>,
    #[serde(rename = "creationTime", skip_serializing_if = "Option::is_none")]
    pub creation_time: Option<u64>,
    #[serde(rename = "firstEventTimestamp", skip_serializing_if = "Option::is_none")]
    pub first_event_timestamp: Option<u64>,
    #[serde(rename = "lastEventTimestamp", skip_serializing_if = "Option::is_none")]
    pub last_event_timestamp: Option<u64>,
    #[serde(rename = "lastIngestionTime", skip_serializing_if = "Option::is_none")]
    pub last_ingestion_time: Option<u64>,
    #[serde(rename = "uploadSequenceToken", skip_serializing_if = "Option::is_none")]
    pub upload_sequence_token: Option<String>,
    #[serde(rename = "arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "storedBytes", skip_serializing_if = "Option::is_none")]
    pub stored_bytes: Option<u64>,
}

enumeration!(OrderBy {
    LogStreamName = "LogStreamName",
    LastEventTime = "LastEventTime",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OutputLogEvent {
    #[serde(rename = "timestamp", skip_serializing_if = "Option::is_none")]
    pub timestamp: Option<u64>,
    #[serde(rename = "message", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    #[serde(rename = "ingestionTime", skip_serializing_if = "Option::is_none")]
    pub ingestion_time: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutLogEventsRequest {
    pub log_group_name: String,
    pub log_stream_name: String,
    pub log_events: Vec<InputLogEvent>,
}

impl validation::Validate for PutLogEventsRequest {
    type Unchecked = unchecked::PutLogEventsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_events = violations.required(at.member("logEvents"), unchecked.log_events, &rules::INPUT_LOG_EVENTS);
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let log_stream_name = violations.required(at.member("logStreamName"), unchecked.log_stream_name, &rules::LOG_STREAM_NAME);
        Some(Self { log_group_name: log_group_name?, log_stream_name: log_stream_name?, log_events: log_events? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutLogEventsResponse {
    #[serde(rename = "nextSequenceToken", skip_serializing_if = "Option::is_none")]
    pub next_sequence_token: Option<String>,
    #[serde(rename = "rejectedLogEventsInfo", skip_serializing_if = "Option::is_none")]
    pub rejected_log_events_info: Option<RejectedLogEventsInfo>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutRetentionPolicyRequest {
    pub log_group_name: String,
    pub retention_in_days: i32,
}

impl validation::Validate for PutRetentionPolicyRequest {
    type Unchecked = unchecked::PutRetentionPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let retention_in_days = violations.required(at.member("retentionInDays"), unchecked.retention_in_days, &rules::DAYS);
        Some(Self { log_group_name: log_group_name?, retention_in_days: retention_in_days? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RejectedLogEventsInfo {
    #[serde(rename = "tooNewLogEventStartIndex", skip_serializing_if = "Option::is_none")]
    pub too_new_log_event_start_index: Option<i32>,
    #[serde(rename = "tooOldLogEventEndIndex", skip_serializing_if = "Option::is_none")]
    pub too_old_log_event_end_index: Option<i32>,
    #[serde(rename = "expiredLogEventEndIndex", skip_serializing_if = "Option::is_none")]
    pub expired_log_event_end_index: Option<i32>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SearchedLogStream {
    #[serde(rename = "logStreamName", skip_serializing_if = "Option::is_none")]
    pub log_stream_name: Option<String>,
    #[serde(rename = "searchedCompletely", skip_serializing_if = "Option::is_none")]
    pub searched_completely: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagLogGroupRequest {
    pub log_group_name: String,
    pub tags: std::collections::BTreeMap<String, String>,
}

impl validation::Validate for TagLogGroupRequest {
    type Unchecked = unchecked::TagLogGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { log_group_name: log_group_name?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagResourceRequest {
    pub resource_arn: String,
    pub tags: std::collections::BTreeMap<String, String>,
}

impl validation::Validate for TagResourceRequest {
    type Unchecked = unchecked::TagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceArn"), unchecked.resource_arn, &rules::AMAZON_RESOURCE_NAME);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { resource_arn: resource_arn?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagLogGroupRequest {
    pub log_group_name: String,
    pub tags: Vec<String>,
}

impl validation::Validate for UntagLogGroupRequest {
    type Unchecked = unchecked::UntagLogGroupRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_group_name = violations.required(at.member("logGroupName"), unchecked.log_group_name, &rules::LOG_GROUP_NAME);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST);
        Some(Self { log_group_name: log_group_name?, tags: tags? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceRequest {
    pub resource_arn: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagResourceRequest {
    type Unchecked = unchecked::UntagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceArn"), unchecked.resource_arn, &rules::AMAZON_RESOURCE_NAME);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        Some(Self { resource_arn: resource_arn?, tag_keys: tag_keys? })
    }
}

pub type CreateLogGroupInput = CreateLogGroupRequest;

impl validation::ValidatedRequest for CreateLogGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for CreateLogGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateLogStreamInput = CreateLogStreamRequest;

impl validation::ValidatedRequest for CreateLogStreamRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for CreateLogStreamRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteLogGroupInput = DeleteLogGroupRequest;

impl validation::ValidatedRequest for DeleteLogGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for DeleteLogGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteLogStreamInput = DeleteLogStreamRequest;

impl validation::ValidatedRequest for DeleteLogStreamRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for DeleteLogStreamRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteRetentionPolicyInput = DeleteRetentionPolicyRequest;

impl validation::ValidatedRequest for DeleteRetentionPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for DeleteRetentionPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeLogGroupsInput = DescribeLogGroupsRequest;

pub type DescribeLogGroupsOutput = DescribeLogGroupsResponse;

impl validation::ValidatedRequest for DescribeLogGroupsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for DescribeLogGroupsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeLogStreamsInput = DescribeLogStreamsRequest;

pub type DescribeLogStreamsOutput = DescribeLogStreamsResponse;

impl validation::ValidatedRequest for DescribeLogStreamsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for DescribeLogStreamsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type FilterLogEventsInput = FilterLogEventsRequest;

pub type FilterLogEventsOutput = FilterLogEventsResponse;

impl validation::ValidatedRequest for FilterLogEventsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for FilterLogEventsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetLogEventsInput = GetLogEventsRequest;

pub type GetLogEventsOutput = GetLogEventsResponse;

impl validation::ValidatedRequest for GetLogEventsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for GetLogEventsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListTagsForResourceInput = ListTagsForResourceRequest;

pub type ListTagsForResourceOutput = ListTagsForResourceResponse;

impl validation::ValidatedRequest for ListTagsForResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for ListTagsForResourceRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListTagsLogGroupInput = ListTagsLogGroupRequest;

pub type ListTagsLogGroupOutput = ListTagsLogGroupResponse;

impl validation::ValidatedRequest for ListTagsLogGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for ListTagsLogGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutLogEventsInput = PutLogEventsRequest;

pub type PutLogEventsOutput = PutLogEventsResponse;

impl validation::ValidatedRequest for PutLogEventsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for PutLogEventsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutRetentionPolicyInput = PutRetentionPolicyRequest;

impl validation::ValidatedRequest for PutRetentionPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for PutRetentionPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagLogGroupInput = TagLogGroupRequest;

impl validation::ValidatedRequest for TagLogGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for TagLogGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagResourceInput = TagResourceRequest;

impl validation::ValidatedRequest for TagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for TagResourceRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagLogGroupInput = UntagLogGroupRequest;

impl validation::ValidatedRequest for UntagLogGroupRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for UntagLogGroupRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UntagResourceInput = UntagResourceRequest;

impl validation::ValidatedRequest for UntagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::INVALID_PARAMETER;
}

impl validation::FromRequest for UntagResourceRequest {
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
    pub struct CreateLogGroupRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "kmsKeyId")]
        pub kms_key_id: Option<String>,
        #[serde(rename = "tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "logGroupClass")]
        pub log_group_class: Option<String>,
        #[serde(rename = "deletionProtectionEnabled")]
        pub deletion_protection_enabled: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateLogStreamRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "logStreamName")]
        pub log_stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteLogGroupRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteLogStreamRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "logStreamName")]
        pub log_stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteRetentionPolicyRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeLogGroupsRequest {
        #[serde(rename = "accountIdentifiers")]
        pub account_identifiers: Option<Vec<String>>,
        #[serde(rename = "logGroupNamePrefix")]
        pub log_group_name_prefix: Option<String>,
        #[serde(rename = "logGroupNamePattern")]
        pub log_group_name_pattern: Option<String>,
        #[serde(rename = "nextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "includeLinkedAccounts")]
        pub include_linked_accounts: Option<bool>,
        #[serde(rename = "logGroupClass")]
        pub log_group_class: Option<String>,
        #[serde(rename = "logGroupIdentifiers")]
        pub log_group_identifiers: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeLogStreamsRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "logGroupIdentifier")]
        pub log_group_identifier: Option<String>,
        #[serde(rename = "logStreamNamePrefix")]
        pub log_stream_name_prefix: Option<String>,
        #[serde(rename = "orderBy")]
        pub order_by: Option<String>,
        #[serde(rename = "descending")]
        pub descending: Option<bool>,
        #[serde(rename = "nextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct FilterLogEventsRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "logGroupIdentifier")]
        pub log_group_identifier: Option<String>,
        #[serde(rename = "logStreamNames")]
        pub log_stream_names: Option<Vec<String>>,
        #[serde(rename = "logStreamNamePrefix")]
        pub log_stream_name_prefix: Option<String>,
        #[serde(rename = "startTime")]
        pub start_time: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "endTime")]
        pub end_time: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "filterPattern")]
        pub filter_pattern: Option<String>,
        #[serde(rename = "nextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "startFromHead")]
        pub start_from_head: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetLogEventsRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "logGroupIdentifier")]
        pub log_group_identifier: Option<String>,
        #[serde(rename = "logStreamName")]
        pub log_stream_name: Option<String>,
        #[serde(rename = "startTime")]
        pub start_time: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "endTime")]
        pub end_time: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "nextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "startFromHead")]
        pub start_from_head: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct InputLogEvent {
        #[serde(rename = "timestamp")]
        pub timestamp: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "message")]
        pub message: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForResourceRequest {
        #[serde(rename = "resourceArn")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsLogGroupRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutLogEventsRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "logStreamName")]
        pub log_stream_name: Option<String>,
        #[serde(rename = "logEvents")]
        pub log_events: Option<Vec<InputLogEvent>>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutRetentionPolicyRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "retentionInDays")]
        pub retention_in_days: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagLogGroupRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceRequest {
        #[serde(rename = "resourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagLogGroupRequest {
        #[serde(rename = "logGroupName")]
        pub log_group_name: Option<String>,
        #[serde(rename = "tags")]
        pub tags: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceRequest {
        #[serde(rename = "resourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "tagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const ACCOUNT_ID: TextRule = TextRule::new(12, 12).pattern("^\\d{12}$", regex!("^(?:^[0-9]{12}$)$"));
    pub(super) const ACCOUNT_IDS: ListRule<TextRule> = ListRule(ACCOUNT_ID, 0, 20);
    pub(super) const AMAZON_RESOURCE_NAME: TextRule = TextRule::new(1, 1011).pattern("[\\w#+=/:,.@-]*", regex!("^(?:[[[:word:]]#+=/:,.@-]*)$"));
    pub(super) const DAYS: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const DELETION_PROTECTION_ENABLED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const DESCENDING: AnyRule<bool> = AnyRule::RULE;
    pub(super) const DESCRIBE_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const DESCRIBE_LOG_GROUPS_LOG_GROUP_IDENTIFIERS: ListRule<TextRule> = ListRule(LOG_GROUP_IDENTIFIER, 1, 50);
    pub(super) const EVENT_MESSAGE: TextRule = TextRule::new(1, usize::MAX);
    pub(super) const EVENTS_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const FILTER_PATTERN: TextRule = TextRule::new(0, 1024);
    pub(super) const INCLUDE_LINKED_ACCOUNTS: AnyRule<bool> = AnyRule::RULE;
    pub(super) const INPUT_LOG_EVENT: StructureRule<super::InputLogEvent> = StructureRule::RULE;
    pub(super) const INPUT_LOG_EVENTS: ListRule<StructureRule<super::InputLogEvent>> = ListRule(INPUT_LOG_EVENT, 1, 10000);
    pub(super) const INPUT_LOG_STREAM_NAMES: ListRule<TextRule> = ListRule(LOG_STREAM_NAME, 1, 100);
    pub(super) const KMS_KEY_ID: TextRule = TextRule::new(0, 256);
    pub(super) const LOG_GROUP_CLASS: EnumRule<super::LogGroupClass> = EnumRule::RULE;
    pub(super) const LOG_GROUP_IDENTIFIER: TextRule = TextRule::new(1, 2048).pattern("[\\w#+=/:,.@-]*", regex!("^(?:[[[:word:]]#+=/:,.@-]*)$"));
    pub(super) const LOG_GROUP_NAME: TextRule = TextRule::new(1, 512).pattern("[\\.\\-_/#A-Za-z0-9]+", regex!("^(?:[\\.\\-_/#A-Za-z0-9]+)$"));
    pub(super) const LOG_GROUP_NAME_PATTERN: TextRule = TextRule::new(0, 512).pattern("[\\.\\-_/#A-Za-z0-9]*", regex!("^(?:[\\.\\-_/#A-Za-z0-9]*)$"));
    pub(super) const LOG_STREAM_NAME: TextRule = TextRule::new(1, 512).pattern("[^:*]*", regex!("^(?:[^:*]*)$"));
    pub(super) const NEXT_TOKEN: TextRule = TextRule::new(1, usize::MAX);
    pub(super) const ORDER_BY: EnumRule<super::OrderBy> = EnumRule::RULE;
    pub(super) const START_FROM_HEAD: AnyRule<bool> = AnyRule::RULE;
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128).pattern("^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]+)$", crate::is_tag);
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 0, 50);
    pub(super) const TAG_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 1, usize::MAX);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256).pattern("^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$", crate::is_tag);
    pub(super) const TAGS: MapRule<TextRule, TextRule> = MapRule(TAG_KEY, TAG_VALUE, 1, 50);
    pub(super) const TIMESTAMP: IntegerRule<u64> = IntegerRule(0, 9223372036854775807);
}
