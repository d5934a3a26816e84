//! The wire types of `monitoring-2010-08-01`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    DeleteAlarms { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AlarmNames")] }
    DescribeAlarmHistory { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AlarmTypes"), protocol::CollectionMember::wrapped_list("AlarmHistoryItems")] }
    DescribeAlarms { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("AlarmNames"), protocol::CollectionMember::wrapped_list("AlarmTypes"), protocol::CollectionMember::wrapped_list("AlarmActions"), protocol::CollectionMember::wrapped_list("CompositeAlarms"), protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("ExcludedTagKeys"), protocol::CollectionMember::wrapped_list("IncludedTagKeys"), protocol::CollectionMember::wrapped_list("InsufficientDataActions"), protocol::CollectionMember::wrapped_list("MetricAlarms"), protocol::CollectionMember::wrapped_list("Metrics"), protocol::CollectionMember::wrapped_list("OKActions")] }
    DescribeAlarmsForMetric { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("AlarmActions"), protocol::CollectionMember::wrapped_list("ExcludedTagKeys"), protocol::CollectionMember::wrapped_list("IncludedTagKeys"), protocol::CollectionMember::wrapped_list("InsufficientDataActions"), protocol::CollectionMember::wrapped_list("MetricAlarms"), protocol::CollectionMember::wrapped_list("Metrics"), protocol::CollectionMember::wrapped_list("OKActions")] }
    DisableAlarmActions { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AlarmNames")] }
    EnableAlarmActions { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AlarmNames")] }
    GetMetricData { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("MetricDataQueries"), protocol::CollectionMember::wrapped_list("Messages"), protocol::CollectionMember::wrapped_list("MetricDataResults"), protocol::CollectionMember::wrapped_list("Timestamps"), protocol::CollectionMember::wrapped_list("Values")] }
    GetMetricStatistics { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("ExtendedStatistics"), protocol::CollectionMember::wrapped_list("Statistics"), protocol::CollectionMember::wrapped_list("Datapoints"), protocol::CollectionMember::wrapped_map("ExtendedStatistics", "key", "value")] }
    ListMetrics { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("Metrics"), protocol::CollectionMember::wrapped_list("OwningAccounts")] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    PutCompositeAlarm { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AlarmActions"), protocol::CollectionMember::wrapped_list("ExcludedTagKeys"), protocol::CollectionMember::wrapped_list("IncludedTagKeys"), protocol::CollectionMember::wrapped_list("InsufficientDataActions"), protocol::CollectionMember::wrapped_list("OKActions"), protocol::CollectionMember::wrapped_list("Tags")] }
    PutMetricAlarm { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_list("AlarmActions"), protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("ExcludedTagKeys"), protocol::CollectionMember::wrapped_list("IncludedTagKeys"), protocol::CollectionMember::wrapped_list("InsufficientDataActions"), protocol::CollectionMember::wrapped_list("Metrics"), protocol::CollectionMember::wrapped_list("OKActions"), protocol::CollectionMember::wrapped_list("Tags")] }
    PutMetricData { on_resource: false, has_result: false, members: &[protocol::CollectionMember::wrapped_map("Attributes", "key", "value"), protocol::CollectionMember::wrapped_list("Counts"), protocol::CollectionMember::wrapped_list("Dimensions"), protocol::CollectionMember::wrapped_list("EntityMetricData"), protocol::CollectionMember::wrapped_map("KeyAttributes", "key", "value"), protocol::CollectionMember::wrapped_list("MetricData"), protocol::CollectionMember::wrapped_list("Values")] }
    SetAlarmState { on_resource: false, has_result: false, members: &[] }
    TagResource { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("Tags")] }
    UntagResource { on_resource: false, has_result: true, members: &[protocol::CollectionMember::wrapped_list("TagKeys")] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            DeleteAlarms => delete_alarms,
            DescribeAlarmHistory => describe_alarm_history,
            DescribeAlarms => describe_alarms,
            DescribeAlarmsForMetric => describe_alarms_for_metric,
            DisableAlarmActions => disable_alarm_actions,
            EnableAlarmActions => enable_alarm_actions,
            GetMetricData => get_metric_data,
            GetMetricStatistics => get_metric_statistics,
            ListMetrics => list_metrics,
            ListTagsForResource => list_tags_for_resource,
            PutCompositeAlarm => put_composite_alarm,
            PutMetricAlarm => put_metric_alarm,
            PutMetricData => put_metric_data,
            SetAlarmState => set_alarm_state,
            TagResource => tag_resource,
            UntagResource => untag_resource,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static CONCURRENT_MODIFICATION: ErrorSpec = ErrorSpec::sender("ConcurrentModificationException").query_code("ConcurrentModificationException").status(429);
    pub static CONFLICT: ErrorSpec = ErrorSpec::sender("ConflictException").status(409);
    pub static INTERNAL_SERVICE_FAULT: ErrorSpec = ErrorSpec::sender("InternalServiceFault").query_code("InternalServiceError").receiver(500);
    pub static INVALID_FORMAT_FAULT: ErrorSpec = ErrorSpec::sender("InvalidFormatFault").query_code("InvalidFormat");
    pub static INVALID_NEXT_TOKEN: ErrorSpec = ErrorSpec::sender("InvalidNextToken").query_code("InvalidNextToken");
    pub static INVALID_PARAMETER_COMBINATION: ErrorSpec = ErrorSpec::sender("InvalidParameterCombinationException").query_code("InvalidParameterCombination");
    pub static INVALID_PARAMETER_VALUE: ErrorSpec = ErrorSpec::sender("InvalidParameterValueException").query_code("InvalidParameterValue");
    pub static LIMIT_EXCEEDED_FAULT: ErrorSpec = ErrorSpec::sender("LimitExceededFault").query_code("LimitExceeded");
    pub static MISSING_REQUIRED_PARAMETER: ErrorSpec = ErrorSpec::sender("MissingRequiredParameterException").query_code("MissingParameter");
    pub static RESOURCE_CONFLICT: ErrorSpec = ErrorSpec::sender("ResourceConflict").query_code("ResourceConflict").status(409);
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFound").query_code("ResourceNotFound").status(404);
    pub static RESOURCE_NOT_FOUND_EXCEPTION: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException").query_code("ResourceNotFoundException").status(404);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationError");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ActionConfiguration {
    #[serde(rename = "AlarmTagsPropagation", skip_serializing_if = "Option::is_none")]
    pub alarm_tags_propagation: Option<AlarmTagsPropagation>,
}

impl validation::Validate for ActionConfiguration {
    type Unchecked = unchecked::ActionConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alarm_tags_propagation = violations.optional(at.member("alarmTagsPropagation"), unchecked.alarm_tags_propagation, &rules::ALARM_TAGS_PROPAGATION);
        Some(Self { alarm_tags_propagation })
    }
}

enumeration!(ActionsSuppressedBy {
    WaitPeriod = "WaitPeriod",
    ExtensionPeriod = "ExtensionPeriod",
    Alarm = "Alarm",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlarmHistoryItem {
    #[serde(rename = "AlarmName", skip_serializing_if = "Option::is_none")]
    pub alarm_name: Option<String>,
    #[serde(rename = "AlarmContributorId", skip_serializing_if = "Option::is_none")]
    pub alarm_contributor_id: Option<String>,
    #[serde(rename = "AlarmType", skip_serializing_if = "Option::is_none")]
    pub alarm_type: Option<AlarmType>,
    #[serde(rename = "Timestamp", skip_serializing_if = "Option::is_none")]
    pub timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "HistoryItemType", skip_serializing_if = "Option::is_none")]
    pub history_item_type: Option<HistoryItemType>,
    #[serde(rename = "HistorySummary", skip_serializing_if = "Option::is_none")]
    pub history_summary: Option<String>,
    #[serde(rename = "HistoryData", skip_serializing_if = "Option::is_none")]
    pub history_data: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlarmTagsPropagation {
    #[serde(rename = "Enabled")]
    pub enabled: bool,
    #[serde(rename = "IncludedTagKeys", skip_serializing_if = "Option::is_none")]
    pub included_tag_keys: Option<Vec<String>>,
    #[serde(rename = "ExcludedTagKeys", skip_serializing_if = "Option::is_none")]
    pub excluded_tag_keys: Option<Vec<String>>,
}

impl validation::Validate for AlarmTagsPropagation {
    type Unchecked = unchecked::AlarmTagsPropagation;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let enabled = violations.required(at.member("enabled"), unchecked.enabled, &rules::ALARM_TAGS_PROPAGATION_ENABLED);
        let excluded_tag_keys = violations.optional(at.member("excludedTagKeys"), unchecked.excluded_tag_keys, &rules::ALARM_TAGS_PROPAGATION_TAG_KEYS);
        let included_tag_keys = violations.optional(at.member("includedTagKeys"), unchecked.included_tag_keys, &rules::ALARM_TAGS_PROPAGATION_TAG_KEYS);
        Some(Self { enabled: enabled?, included_tag_keys, excluded_tag_keys })
    }
}

enumeration!(AlarmType {
    CompositeAlarm = "CompositeAlarm",
    MetricAlarm = "MetricAlarm",
    LogAlarm = "LogAlarm",
});

enumeration!(ComparisonOperator {
    GreaterThanOrEqualToThreshold = "GreaterThanOrEqualToThreshold",
    GreaterThanThreshold = "GreaterThanThreshold",
    LessThanThreshold = "LessThanThreshold",
    LessThanOrEqualToThreshold = "LessThanOrEqualToThreshold",
    LessThanLowerOrGreaterThanUpperThreshold = "LessThanLowerOrGreaterThanUpperThreshold",
    LessThanLowerThreshold = "LessThanLowerThreshold",
    GreaterThanUpperThreshold = "GreaterThanUpperThreshold",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CompositeAlarm {
    #[serde(rename = "ActionsEnabled", skip_serializing_if = "Option::is_none")]
    pub actions_enabled: Option<bool>,
    #[serde(rename = "AlarmActions", skip_serializing_if = "Option::is_none")]
    pub alarm_actions: Option<Vec<String>>,
    #[serde(rename = "AlarmArn", skip_serializing_if = "Option::is_none")]
    pub alarm_arn: Option<String>,
    #[serde(rename = "AlarmConfigurationUpdatedTimestamp", skip_serializing_if = "Option::is_none")]
    pub alarm_configuration_updated_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "AlarmDescription", skip_serializing_if = "Option::is_none")]
    pub alarm_description: Option<String>,
    #[serde(rename = "AlarmName", skip_serializing_if = "Option::is_none")]
    pub alarm_name: Option<String>,
    #[serde(rename = "AlarmRule", skip_serializing_if = "Option::is_none")]
    pub alarm_rule: Option<String>,
    #[serde(rename = "InsufficientDataActions", skip_serializing_if = "Option::is_none")]
    pub insufficient_data_actions: Option<Vec<String>>,
    #[serde(rename = "OKActions", skip_serializing_if = "Option::is_none")]
    pub ok_actions: Option<Vec<String>>,
    #[serde(rename = "StateReason", skip_serializing_if = "Option::is_none")]
    pub state_reason: Option<String>,
    #[serde(rename = "StateReasonData", skip_serializing_if = "Option::is_none")]
    pub state_reason_data: Option<String>,
    #[serde(rename = "StateUpdatedTimestamp", skip_serializing_if = "Option::is_none")]
    pub state_updated_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "StateValue", skip_serializing_if = "Option::is_none")]
    pub state_value: Option<StateValue>,
    #[serde(rename = "StateTransitionedTimestamp", skip_serializing_if = "Option::is_none")]
    pub state_transitioned_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "ActionsSuppressedBy", skip_serializing_if = "Option::is_none")]
    pub actions_suppressed_by: Option<ActionsSuppressedBy>,
    #[serde(rename = "ActionsSuppressedReason", skip_serializing_if = "Option::is_none")]
    pub actions_suppressed_reason: Option<String>,
    #[serde(rename = "ActionsSuppressor", skip_serializing_if = "Option::is_none")]
    pub actions_suppressor: Option<String>,
    #[serde(rename = "ActionsSuppressorWaitPeriod", skip_serializing_if = "Option::is_none")]
    pub actions_suppressor_wait_period: Option<i32>,
    #[serde(rename = "ActionsSuppressorExtensionPeriod", skip_serializing_if = "Option::is_none")]
    pub actions_suppressor_extension_period: Option<i32>,
    #[serde(rename = "ActionConfiguration", skip_serializing_if = "Option::is_none")]
    pub action_configuration: Option<ActionConfiguration>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Datapoint {
    #[serde(rename = "Timestamp", skip_serializing_if = "Option::is_none")]
    pub timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "SampleCount", skip_serializing_if = "Option::is_none")]
    pub sample_count: Option<f64>,
    #[serde(rename = "Average", skip_serializing_if = "Option::is_none")]
    pub average: Option<f64>,
    #[serde(rename = "Sum", skip_serializing_if = "Option::is_none")]
    pub sum: Option<f64>,
    #[serde(rename = "Minimum", skip_serializing_if = "Option::is_none")]
    pub minimum: Option<f64>,
    #[serde(rename = "Maximum", skip_serializing_if = "Option::is_none")]
    pub maximum: Option<f64>,
    #[serde(rename = "Unit", skip_serializing_if = "Option::is_none")]
    pub unit: Option<StandardUnit>,
    #[serde(rename = "ExtendedStatistics", skip_serializing_if = "Option::is_none")]
    pub extended_statistics: Option<std::collections::BTreeMap<String, f64>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAlarmsInput {
    pub alarm_names: Vec<String>,
}

impl validation::Validate for DeleteAlarmsInput {
    type Unchecked = unchecked::DeleteAlarmsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alarm_names = violations.required(at.member("alarmNames"), unchecked.alarm_names, &rules::ALARM_NAMES);
        Some(Self { alarm_names: alarm_names? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeAlarmHistoryInput {
    pub alarm_name: Option<String>,
    pub alarm_contributor_id: Option<String>,
    pub alarm_types: Option<Vec<AlarmType>>,
    pub history_item_type: Option<HistoryItemType>,
    pub start_date: Option<api_wire::timestamp::Timestamp>,
    pub end_date: Option<api_wire::timestamp::Timestamp>,
    pub max_records: Option<u32>,
    pub next_token: Option<String>,
    pub scan_by: Option<ScanBy>,
}

impl validation::Validate for DescribeAlarmHistoryInput {
    type Unchecked = unchecked::DescribeAlarmHistoryInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alarm_contributor_id = violations.optional(at.member("alarmContributorId"), unchecked.alarm_contributor_id, &rules::CONTRIBUTOR_ID);
        let alarm_name = violations.optional(at.member("alarmName"), unchecked.alarm_name, &rules::ALARM_NAME);
        let alarm_types = violations.optional(at.member("alarmTypes"), unchecked.alarm_types, &rules::ALARM_TYPES);
        let end_date = violations.optional(at.member("endDate"), unchecked.end_date, &rules::TIMESTAMP);
        let history_item_type = violations.optional(at.member("historyItemType"), unchecked.history_item_type, &rules::HISTORY_ITEM_TYPE);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let scan_by = violations.optional(at.member("scanBy"), unchecked.scan_by, &rules::SCAN_BY);
        let start_date = violations.optional(at.member("startDate"), unchecked.start_date, &rules::TIMESTAMP);
        Some(Self { alarm_name, alarm_contributor_id, alarm_types, history_item_type, start_date, end_date, max_records, next_token, scan_by })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeAlarmHistoryOutput {
    #[serde(rename = "AlarmHistoryItems", skip_serializing_if = "Option::is_none")]
    pub alarm_history_items: Option<Vec<AlarmHistoryItem>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeAlarmsForMetricInput {
    pub metric_name: String,
    pub namespace: String,
    pub statistic: Option<Statistic>,
    pub extended_statistic: Option<String>,
    pub dimensions: Option<Vec<Dimension>>,
    pub period: Option<u32>,
    pub unit: Option<StandardUnit>,
}

impl validation::Validate for DescribeAlarmsForMetricInput {
    type Unchecked = unchecked::DescribeAlarmsForMetricInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::DIMENSIONS);
        let extended_statistic = violations.optional(at.member("extendedStatistic"), unchecked.extended_statistic, &rules::EXTENDED_STATISTIC);
        let metric_name = violations.required(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let namespace = violations.required(at.member("namespace"), unchecked.namespace, &rules::NAMESPACE);
        let period = violations.optional(at.member("period"), unchecked.period, &rules::PERIOD);
        let statistic = violations.optional(at.member("statistic"), unchecked.statistic, &rules::STATISTIC);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::STANDARD_UNIT);
        Some(Self { metric_name: metric_name?, namespace: namespace?, statistic, extended_statistic, dimensions, period, unit })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeAlarmsForMetricOutput {
    #[serde(rename = "MetricAlarms", skip_serializing_if = "Option::is_none")]
    pub metric_alarms: Option<Vec<MetricAlarm>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeAlarmsInput {
    pub alarm_names: Option<Vec<String>>,
    pub alarm_name_prefix: Option<String>,
    pub alarm_types: Option<Vec<AlarmType>>,
    pub children_of_alarm_name: Option<String>,
    pub parents_of_alarm_name: Option<String>,
    pub state_value: Option<StateValue>,
    pub action_prefix: Option<String>,
    pub max_records: Option<u32>,
    pub next_token: Option<String>,
}

impl validation::Validate for DescribeAlarmsInput {
    type Unchecked = unchecked::DescribeAlarmsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let action_prefix = violations.optional(at.member("actionPrefix"), unchecked.action_prefix, &rules::ACTION_PREFIX);
        let alarm_name_prefix = violations.optional(at.member("alarmNamePrefix"), unchecked.alarm_name_prefix, &rules::ALARM_NAME_PREFIX);
        let alarm_names = violations.optional(at.member("alarmNames"), unchecked.alarm_names, &rules::ALARM_NAMES);
        let alarm_types = violations.optional(at.member("alarmTypes"), unchecked.alarm_types, &rules::ALARM_TYPES);
        let children_of_alarm_name = violations.optional(at.member("childrenOfAlarmName"), unchecked.children_of_alarm_name, &rules::ALARM_NAME);
        let max_records = violations.optional(at.member("maxRecords"), unchecked.max_records, &rules::MAX_RECORDS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let parents_of_alarm_name = violations.optional(at.member("parentsOfAlarmName"), unchecked.parents_of_alarm_name, &rules::ALARM_NAME);
        let state_value = violations.optional(at.member("stateValue"), unchecked.state_value, &rules::STATE_VALUE);
        Some(Self { alarm_names, alarm_name_prefix, alarm_types, children_of_alarm_name, parents_of_alarm_name, state_value, action_prefix, max_records, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeAlarmsOutput {
    #[serde(rename = "CompositeAlarms", skip_serializing_if = "Option::is_none")]
    pub composite_alarms: Option<Vec<CompositeAlarm>>,
    #[serde(rename = "MetricAlarms", skip_serializing_if = "Option::is_none")]
    pub metric_alarms: Option<Vec<MetricAlarm>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Dimension {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Value")]
    pub value: String,
}

impl validation::Validate for Dimension {
    type Unchecked = unchecked::Dimension;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let name = violations.required(at.member("name"), unchecked.name, &rules::DIMENSION_NAME);
        let value = violations.required(at.member("value"), unchecked.value, &rules::DIMENSION_VALUE);
        Some(Self { name: name?, value: value? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DimensionFilter {
    pub name: String,
    pub value: Option<String>,
}

impl validation::Validate for DimensionFilter {
    type Unchecked = unchecked::DimensionFilter;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let name = violations.required(at.member("name"), unchecked.name, &rules::DIMENSION_NAME);
        let value = violations.optional(at.member("value"), unchecked.value, &rules::DIMENSION_VALUE);
        Some(Self { name: name?, value })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DisableAlarmActionsInput {
    pub alarm_names: Vec<String>,
}

impl validation::Validate for DisableAlarmActionsInput {
    type Unchecked = unchecked::DisableAlarmActionsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alarm_names = violations.required(at.member("alarmNames"), unchecked.alarm_names, &rules::ALARM_NAMES);
        Some(Self { alarm_names: alarm_names? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct EnableAlarmActionsInput {
    pub alarm_names: Vec<String>,
}

impl validation::Validate for EnableAlarmActionsInput {
    type Unchecked = unchecked::EnableAlarmActionsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alarm_names = violations.required(at.member("alarmNames"), unchecked.alarm_names, &rules::ALARM_NAMES);
        Some(Self { alarm_names: alarm_names? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Entity {
    pub key_attributes: Option<std::collections::BTreeMap<String, String>>,
    pub attributes: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for Entity {
    type Unchecked = unchecked::Entity;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let attributes = violations.optional(at.member("attributes"), unchecked.attributes, &rules::ENTITY_ATTRIBUTES_MAP);
        let key_attributes = violations.optional(at.member("keyAttributes"), unchecked.key_attributes, &rules::ENTITY_KEY_ATTRIBUTES_MAP);
        Some(Self { key_attributes, attributes })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct EntityMetricData {
    pub entity: Option<Entity>,
    pub metric_data: Option<Vec<MetricDatum>>,
}

impl validation::Validate for EntityMetricData {
    type Unchecked = unchecked::EntityMetricData;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let entity = violations.optional(at.member("entity"), unchecked.entity, &rules::ENTITY);
        let metric_data = violations.optional(at.member("metricData"), unchecked.metric_data, &rules::METRIC_DATA);
        Some(Self { entity, metric_data })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EvaluationCriteria {
}

impl validation::Validate for EvaluationCriteria {
    type Unchecked = unchecked::EvaluationCriteria;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(EvaluationState {
    PartialData = "PARTIAL_DATA",
    EvaluationFailure = "EVALUATION_FAILURE",
    EvaluationError = "EVALUATION_ERROR",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EvaluationWindow {
    #[serde(rename = "WallClockWindow", skip_serializing_if = "Option::is_none")]
    pub wall_clock_window: Option<WallClockWindow>,
    #[serde(rename = "SlidingWindow", skip_serializing_if = "Option::is_none")]
    pub sliding_window: Option<SlidingWindow>,
}

impl validation::Validate for EvaluationWindow {
    type Unchecked = unchecked::EvaluationWindow;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let sliding_window = violations.optional(at.member("slidingWindow"), unchecked.sliding_window, &rules::SLIDING_WINDOW);
        let wall_clock_window = violations.optional(at.member("wallClockWindow"), unchecked.wall_clock_window, &rules::WALL_CLOCK_WINDOW);
        Some(Self { wall_clock_window, sliding_window })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetMetricDataInput {
    pub metric_data_queries: Vec<MetricDataQuery>,
    pub start_time: api_wire::timestamp::Timestamp,
    pub end_time: api_wire::timestamp::Timestamp,
    pub next_token: Option<String>,
    pub scan_by: Option<ScanBy>,
    pub max_datapoints: Option<i32>,
    pub label_options: Option<LabelOptions>,
}

impl validation::Validate for GetMetricDataInput {
    type Unchecked = unchecked::GetMetricDataInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_time = violations.required(at.member("endTime"), unchecked.end_time, &rules::TIMESTAMP);
        let label_options = violations.optional(at.member("labelOptions"), unchecked.label_options, &rules::LABEL_OPTIONS);
        let max_datapoints = violations.optional(at.member("maxDatapoints"), unchecked.max_datapoints, &rules::GET_METRIC_DATA_MAX_DATAPOINTS);
        let metric_data_queries = violations.required(at.member("metricDataQueries"), unchecked.metric_data_queries, &rules::METRIC_DATA_QUERIES);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let scan_by = violations.optional(at.member("scanBy"), unchecked.scan_by, &rules::SCAN_BY);
        let start_time = violations.required(at.member("startTime"), unchecked.start_time, &rules::TIMESTAMP);
        Some(Self { metric_data_queries: metric_data_queries?, start_time: start_time?, end_time: end_time?, next_token, scan_by, max_datapoints, label_options })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetMetricDataOutput {
    #[serde(rename = "MetricDataResults", skip_serializing_if = "Option::is_none")]
    pub metric_data_results: Option<Vec<MetricDataResult>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
    #[serde(rename = "Messages", skip_serializing_if = "Option::is_none")]
    pub messages: Option<Vec<MessageData>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetMetricStatisticsInput {
    pub namespace: String,
    pub metric_name: String,
    pub dimensions: Option<Vec<Dimension>>,
    pub start_time: api_wire::timestamp::Timestamp,
    pub end_time: api_wire::timestamp::Timestamp,
    pub period: u32,
    pub statistics: Option<Vec<Statistic>>,
    pub extended_statistics: Option<Vec<String>>,
    pub unit: Option<StandardUnit>,
}

impl validation::Validate for GetMetricStatisticsInput {
    type Unchecked = unchecked::GetMetricStatisticsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::DIMENSIONS);
        let end_time = violations.required(at.member("endTime"), unchecked.end_time, &rules::TIMESTAMP);
        let extended_statistics = violations.optional(at.member("extendedStatistics"), unchecked.extended_statistics, &rules::EXTENDED_STATISTICS);
        let metric_name = violations.required(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let namespace = violations.required(at.member("namespace"), unchecked.namespace, &rules::NAMESPACE);
        let period = violations.required(at.member("period"), unchecked.period, &rules::PERIOD);
        let start_time = violations.required(at.member("startTime"), unchecked.start_time, &rules::TIMESTAMP);
        let statistics = violations.optional(at.member("statistics"), unchecked.statistics, &rules::STATISTICS);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::STANDARD_UNIT);
        Some(Self { namespace: namespace?, metric_name: metric_name?, dimensions, start_time: start_time?, end_time: end_time?, period: period?, statistics, extended_statistics, unit })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetMetricStatisticsOutput {
    #[serde(rename = "Label", skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    #[serde(rename = "Datapoints", skip_serializing_if = "Option::is_none")]
    pub datapoints: Option<Vec<Datapoint>>,
}

enumeration!(HistoryItemType {
    ConfigurationUpdate = "ConfigurationUpdate",
    StateUpdate = "StateUpdate",
    Action = "Action",
    AlarmContributorStateUpdate = "AlarmContributorStateUpdate",
    AlarmContributorAction = "AlarmContributorAction",
});

#[derive(Clone, Debug, PartialEq)]
pub struct LabelOptions {
    pub timezone: Option<String>,
}

impl validation::Validate for LabelOptions {
    type Unchecked = unchecked::LabelOptions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let timezone = violations.optional(at.member("timezone"), unchecked.timezone, &rules::GET_METRIC_DATA_LABEL_TIMEZONE);
        Some(Self { timezone })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListMetricsInput {
    pub namespace: Option<String>,
    pub metric_name: Option<String>,
    pub dimensions: Option<Vec<DimensionFilter>>,
    pub next_token: Option<String>,
    pub recently_active: Option<RecentlyActive>,
    pub include_linked_accounts: Option<bool>,
    pub owning_account: Option<String>,
}

impl validation::Validate for ListMetricsInput {
    type Unchecked = unchecked::ListMetricsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::DIMENSION_FILTERS);
        let include_linked_accounts = violations.optional(at.member("includeLinkedAccounts"), unchecked.include_linked_accounts, &rules::INCLUDE_LINKED_ACCOUNTS);
        let metric_name = violations.optional(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let namespace = violations.optional(at.member("namespace"), unchecked.namespace, &rules::NAMESPACE);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let owning_account = violations.optional(at.member("owningAccount"), unchecked.owning_account, &rules::ACCOUNT_ID);
        let recently_active = violations.optional(at.member("recentlyActive"), unchecked.recently_active, &rules::RECENTLY_ACTIVE);
        Some(Self { namespace, metric_name, dimensions, next_token, recently_active, include_linked_accounts, owning_account })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListMetricsOutput {
    #[serde(rename = "Metrics", skip_serializing_if = "Option::is_none")]
    pub metrics: Option<Vec<Metric>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
    #[serde(rename = "OwningAccounts", skip_serializing_if = "Option::is_none")]
    pub owning_accounts: Option<Vec<String>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForResourceInput {
    pub resource_arn: String,
}

impl validation::Validate for ListTagsForResourceInput {
    type Unchecked = unchecked::ListTagsForResourceInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::AMAZON_RESOURCE_NAME);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForResourceOutput {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MessageData {
    #[serde(rename = "Code", skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    #[serde(rename = "Value", skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Metric {
    #[serde(rename = "Namespace", skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    #[serde(rename = "MetricName", skip_serializing_if = "Option::is_none")]
    pub metric_name: Option<String>,
    #[serde(rename = "Dimensions", skip_serializing_if = "Option::is_none")]
    pub dimensions: Option<Vec<Dimension>>,
}

impl validation::Validate for Metric {
    type Unchecked = unchecked::Metric;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::DIMENSIONS);
        let metric_name = violations.optional(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let namespace = violations.optional(at.member("namespace"), unchecked.namespace, &rules::NAMESPACE);
        Some(Self { namespace, metric_name, dimensions })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricAlarm {
    #[serde(rename = "AlarmName", skip_serializing_if = "Option::is_none")]
    pub alarm_name: Option<String>,
    #[serde(rename = "AlarmArn", skip_serializing_if = "Option::is_none")]
    pub alarm_arn: Option<String>,
    #[serde(rename = "AlarmDescription", skip_serializing_if = "Option::is_none")]
    pub alarm_description: Option<String>,
    #[serde(rename = "AlarmConfigurationUpdatedTimestamp", skip_serializing_if = "Option::is_none")]
    pub alarm_configuration_updated_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "ActionsEnabled", skip_serializing_if = "Option::is_none")]
    pub actions_enabled: Option<bool>,
    #[serde(rename = "OKActions", skip_serializing_if = "Option::is_none")]
    pub ok_actions: Option<Vec<String>>,
    #[serde(rename = "AlarmActions", skip_serializing_if = "Option::is_none")]
    pub alarm_actions: Option<Vec<String>>,
    #[serde(rename = "InsufficientDataActions", skip_serializing_if = "Option::is_none")]
    pub insufficient_data_actions: Option<Vec<String>>,
    #[serde(rename = "StateValue", skip_serializing_if = "Option::is_none")]
    pub state_value: Option<StateValue>,
    #[serde(rename = "StateReason", skip_serializing_if = "Option::is_none")]
    pub state_reason: Option<String>,
    #[serde(rename = "StateReasonData", skip_serializing_if = "Option::is_none")]
    pub state_reason_data: Option<String>,
    #[serde(rename = "StateUpdatedTimestamp", skip_serializing_if = "Option::is_none")]
    pub state_updated_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "MetricName", skip_serializing_if = "Option::is_none")]
    pub metric_name: Option<String>,
    #[serde(rename = "Namespace", skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    #[serde(rename = "Statistic", skip_serializing_if = "Option::is_none")]
    pub statistic: Option<Statistic>,
    #[serde(rename = "ExtendedStatistic", skip_serializing_if = "Option::is_none")]
    pub extended_statistic: Option<String>,
    #[serde(rename = "Dimensions", skip_serializing_if = "Option::is_none")]
    pub dimensions: Option<Vec<Dimension>>,
    #[serde(rename = "Period", skip_serializing_if = "Option::is_none")]
    pub period: Option<u32>,
    #[serde(rename = "Unit", skip_serializing_if = "Option::is_none")]
    pub unit: Option<StandardUnit>,
    #[serde(rename = "EvaluationPeriods", skip_serializing_if = "Option::is_none")]
    pub evaluation_periods: Option<u32>,
    #[serde(rename = "DatapointsToAlarm", skip_serializing_if = "Option::is_none")]
    pub datapoints_to_alarm: Option<u32>,
    #[serde(rename = "Threshold", skip_serializing_if = "Option::is_none")]
    pub threshold: Option<f64>,
    #[serde(rename = "ComparisonOperator", skip_serializing_if = "Option::is_none")]
    pub comparison_operator: Option<ComparisonOperator>,
    #[serde(rename = "TreatMissingData", skip_serializing_if = "Option::is_none")]
    pub treat_missing_data: Option<String>,
    #[serde(rename = "EvaluateLowSampleCountPercentile", skip_serializing_if = "Option::is_none")]
    pub evaluate_low_sample_count_percentile: Option<String>,
    #[serde(rename = "Metrics", skip_serializing_if = "Option::is_none")]
    pub metrics: Option<Vec<MetricDataQuery>>,
    #[serde(rename = "ThresholdMetricId", skip_serializing_if = "Option::is_none")]
    pub threshold_metric_id: Option<String>,
    #[serde(rename = "EvaluationState", skip_serializing_if = "Option::is_none")]
    pub evaluation_state: Option<EvaluationState>,
    #[serde(rename = "StateTransitionedTimestamp", skip_serializing_if = "Option::is_none")]
    pub state_transitioned_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "EvaluationWindow", skip_serializing_if = "Option::is_none")]
    pub evaluation_window: Option<EvaluationWindow>,
    #[serde(rename = "WarmUpConfiguration", skip_serializing_if = "Option::is_none")]
    pub warm_up_configuration: Option<WarmUpConfiguration>,
    #[serde(rename = "EvaluationCriteria", skip_serializing_if = "Option::is_none")]
    pub evaluation_criteria: Option<EvaluationCriteria>,
    #[serde(rename = "EvaluationInterval", skip_serializing_if = "Option::is_none")]
    pub evaluation_interval: Option<u32>,
    #[serde(rename = "ActionConfiguration", skip_serializing_if = "Option::is_none")]
    pub action_configuration: Option<ActionConfiguration>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricDataQuery {
    #[serde(rename = "Id")]
    pub id: String,
    #[serde(rename = "MetricStat", skip_serializing_if = "Option::is_none")]
    pub metric_stat: Option<MetricStat>,
    #[serde(rename = "Expression", skip_serializing_if = "Option::is_none")]
    pub expression: Option<String>,
    #[serde(rename = "Label", skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    #[serde(rename = "ReturnData", skip_serializing_if = "Option::is_none")]
    pub return_data: Option<bool>,
    #[serde(rename = "Period", skip_serializing_if = "Option::is_none")]
    pub period: Option<u32>,
    #[serde(rename = "AccountId", skip_serializing_if = "Option::is_none")]
    pub account_id: Option<String>,
}

impl validation::Validate for MetricDataQuery {
    type Unchecked = unchecked::MetricDataQuery;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let account_id = violations.optional(at.member("accountId"), unchecked.account_id, &rules::ACCOUNT_ID);
        let expression = violations.optional(at.member("expression"), unchecked.expression, &rules::METRIC_EXPRESSION);
        let id = violations.required(at.member("id"), unchecked.id, &rules::METRIC_ID);
        let label = violations.optional(at.member("label"), unchecked.label, &rules::METRIC_LABEL);
        let metric_stat = violations.optional(at.member("metricStat"), unchecked.metric_stat, &rules::METRIC_STAT);
        let period = violations.optional(at.member("period"), unchecked.period, &rules::PERIOD);
        let return_data = violations.optional(at.member("returnData"), unchecked.return_data, &rules::RETURN_DATA);
        Some(Self { id: id?, metric_stat, expression, label, return_data, period, account_id })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricDataResult {
    #[serde(rename = "Id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    #[serde(rename = "Label", skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    #[serde(rename = "Timestamps", skip_serializing_if = "Option::is_none")]
    pub timestamps: Option<Vec<api_wire::timestamp::Timestamp>>,
    #[serde(rename = "Values", skip_serializing_if = "Option::is_none")]
    pub values: Option<Vec<f64>>,
    #[serde(rename = "StatusCode", skip_serializing_if = "Option::is_none")]
    pub status_code: Option<StatusCode>,
    #[serde(rename = "Messages", skip_serializing_if = "Option::is_none")]
    pub messages: Option<Vec<MessageData>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MetricDatum {
    pub metric_name: String,
    pub dimensions: Option<Vec<Dimension>>,
    pub timestamp: Option<api_wire::timestamp::Timestamp>,
    pub value: Option<f64>,
    pub statistic_values: Option<StatisticSet>,
    pub values: Option<Vec<f64>>,
    pub counts: Option<Vec<f64>>,
    pub unit: Option<StandardUnit>,
    pub storage_resolution: Option<u32>,
}

impl validation::Validate for MetricDatum {
    type Unchecked = unchecked::MetricDatum;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let counts = violations.optional(at.member("counts"), unchecked.counts, &rules::COUNTS);
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::DIMENSIONS);
        let metric_name = violations.required(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let statistic_values = violations.optional(at.member("statisticValues"), unchecked.statistic_values, &rules::STATISTIC_SET);
        let storage_resolution = violations.optional(at.member("storageResolution"), unchecked.storage_resolution, &rules::STORAGE_RESOLUTION);
        let timestamp = violations.optional(at.member("timestamp"), unchecked.timestamp, &rules::TIMESTAMP);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::STANDARD_UNIT);
        let value = violations.optional(at.member("value"), unchecked.value, &rules::DATAPOINT_VALUE);
        let values = violations.optional(at.member("values"), unchecked.values, &rules::VALUES);
        Some(Self { metric_name: metric_name?, dimensions, timestamp, value, statistic_values, values, counts, unit, storage_resolution })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricStat {
    #[serde(rename = "Metric")]
    pub metric: Metric,
    #[serde(rename = "Period")]
    pub period: u32,
    #[serde(rename = "Stat")]
    pub stat: String,
    #[serde(rename = "Unit", skip_serializing_if = "Option::is_none")]
    pub unit: Option<StandardUnit>,
}

impl validation::Validate for MetricStat {
    type Unchecked = unchecked::MetricStat;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let metric = violations.required(at.member("metric"), unchecked.metric, &rules::METRIC);
        let period = violations.required(at.member("period"), unchecked.period, &rules::PERIOD);
        let stat = violations.required(at.member("stat"), unchecked.stat, &rules::STAT);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::STANDARD_UNIT);
        Some(Self { metric: metric?, period: period?, stat: stat?, unit })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutCompositeAlarmInput {
    #[serde(rename = "ActionsEnabled", skip_serializing_if = "Option::is_none")]
    pub actions_enabled: Option<bool>,
    #[serde(rename = "AlarmActions", skip_serializing_if = "Option::is_none")]
    pub alarm_actions: Option<Vec<String>>,
    #[serde(rename = "AlarmDescription", skip_serializing_if = "Option::is_none")]
    pub alarm_description: Option<String>,
    #[serde(rename = "AlarmName")]
    pub alarm_name: String,
    #[serde(rename = "AlarmRule")]
    pub alarm_rule: String,
    #[serde(rename = "InsufficientDataActions", skip_serializing_if = "Option::is_none")]
    pub insufficient_data_actions: Option<Vec<String>>,
    #[serde(rename = "OKActions", skip_serializing_if = "Option::is_none")]
    pub ok_actions: Option<Vec<String>>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "ActionsSuppressor", skip_serializing_if = "Option::is_none")]
    pub actions_suppressor: Option<String>,
    #[serde(rename = "ActionsSuppressorWaitPeriod", skip_serializing_if = "Option::is_none")]
    pub actions_suppressor_wait_period: Option<i32>,
    #[serde(rename = "ActionsSuppressorExtensionPeriod", skip_serializing_if = "Option::is_none")]
    pub actions_suppressor_extension_period: Option<i32>,
    #[serde(rename = "ActionConfiguration", skip_serializing_if = "Option::is_none")]
    pub action_configuration: Option<ActionConfiguration>,
}

impl validation::Validate for PutCompositeAlarmInput {
    type Unchecked = unchecked::PutCompositeAlarmInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let action_configuration = violations.optional(at.member("actionConfiguration"), unchecked.action_configuration, &rules::ACTION_CONFIGURATION);
        let actions_enabled = violations.optional(at.member("actionsEnabled"), unchecked.actions_enabled, &rules::ACTIONS_ENABLED);
        let actions_suppressor = violations.optional(at.member("actionsSuppressor"), unchecked.actions_suppressor, &rules::ALARM_ARN);
        let actions_suppressor_extension_period = violations.optional(at.member("actionsSuppressorExtensionPeriod"), unchecked.actions_suppressor_extension_period, &rules::SUPPRESSOR_PERIOD);
        let actions_suppressor_wait_period = violations.optional(at.member("actionsSuppressorWaitPeriod"), unchecked.actions_suppressor_wait_period, &rules::SUPPRESSOR_PERIOD);
        let alarm_actions = violations.optional(at.member("alarmActions"), unchecked.alarm_actions, &rules::RESOURCE_LIST);
        let alarm_description = violations.optional(at.member("alarmDescription"), unchecked.alarm_description, &rules::ALARM_DESCRIPTION);
        let alarm_name = violations.required(at.member("alarmName"), unchecked.alarm_name, &rules::ALARM_NAME);
        let alarm_rule = violations.required(at.member("alarmRule"), unchecked.alarm_rule, &rules::ALARM_RULE);
        let insufficient_data_actions = violations.optional(at.member("insufficientDataActions"), unchecked.insufficient_data_actions, &rules::RESOURCE_LIST);
        let ok_actions = violations.optional(at.member("oKActions"), unchecked.ok_actions, &rules::RESOURCE_LIST);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST);
        Some(Self { actions_enabled, alarm_actions, alarm_description, alarm_name: alarm_name?, alarm_rule: alarm_rule?, insufficient_data_actions, ok_actions, tags, actions_suppressor, actions_suppressor_wait_period, actions_suppressor_extension_period, action_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PutMetricAlarmInput {
    #[serde(rename = "AlarmName")]
    pub alarm_name: String,
    #[serde(rename = "AlarmDescription", skip_serializing_if = "Option::is_none")]
    pub alarm_description: Option<String>,
    #[serde(rename = "ActionsEnabled", skip_serializing_if = "Option::is_none")]
    pub actions_enabled: Option<bool>,
    #[serde(rename = "OKActions", skip_serializing_if = "Option::is_none")]
    pub ok_actions: Option<Vec<String>>,
    #[serde(rename = "AlarmActions", skip_serializing_if = "Option::is_none")]
    pub alarm_actions: Option<Vec<String>>,
    #[serde(rename = "InsufficientDataActions", skip_serializing_if = "Option::is_none")]
    pub insufficient_data_actions: Option<Vec<String>>,
    #[serde(rename = "MetricName", skip_serializing_if = "Option::is_none")]
    pub metric_name: Option<String>,
    #[serde(rename = "Namespace", skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    #[serde(rename = "Statistic", skip_serializing_if = "Option::is_none")]
    pub statistic: Option<Statistic>,
    #[serde(rename = "ExtendedStatistic", skip_serializing_if = "Option::is_none")]
    pub extended_statistic: Option<String>,
    #[serde(rename = "Dimensions", skip_serializing_if = "Option::is_none")]
    pub dimensions: Option<Vec<Dimension>>,
    #[serde(rename = "Period", skip_serializing_if = "Option::is_none")]
    pub period: Option<u32>,
    #[serde(rename = "Unit", skip_serializing_if = "Option::is_none")]
    pub unit: Option<StandardUnit>,
    #[serde(rename = "EvaluationPeriods", skip_serializing_if = "Option::is_none")]
    pub evaluation_periods: Option<u32>,
    #[serde(rename = "DatapointsToAlarm", skip_serializing_if = "Option::is_none")]
    pub datapoints_to_alarm: Option<u32>,
    #[serde(rename = "Threshold", skip_serializing_if = "Option::is_none")]
    pub threshold: Option<f64>,
    #[serde(rename = "ComparisonOperator", skip_serializing_if = "Option::is_none")]
    pub comparison_operator: Option<ComparisonOperator>,
    #[serde(rename = "TreatMissingData", skip_serializing_if = "Option::is_none")]
    pub treat_missing_data: Option<String>,
    #[serde(rename = "EvaluateLowSampleCountPercentile", skip_serializing_if = "Option::is_none")]
    pub evaluate_low_sample_count_percentile: Option<String>,
    #[serde(rename = "Metrics", skip_serializing_if = "Option::is_none")]
    pub metrics: Option<Vec<MetricDataQuery>>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
    #[serde(rename = "ThresholdMetricId", skip_serializing_if = "Option::is_none")]
    pub threshold_metric_id: Option<String>,
    #[serde(rename = "EvaluationWindow", skip_serializing_if = "Option::is_none")]
    pub evaluation_window: Option<EvaluationWindow>,
    #[serde(rename = "WarmUpConfiguration", skip_serializing_if = "Option::is_none")]
    pub warm_up_configuration: Option<WarmUpConfiguration>,
    #[serde(rename = "EvaluationCriteria", skip_serializing_if = "Option::is_none")]
    pub evaluation_criteria: Option<EvaluationCriteria>,
    #[serde(rename = "EvaluationInterval", skip_serializing_if = "Option::is_none")]
    pub evaluation_interval: Option<u32>,
    #[serde(rename = "ActionConfiguration", skip_serializing_if = "Option::is_none")]
    pub action_configuration: Option<ActionConfiguration>,
}

impl validation::Validate for PutMetricAlarmInput {
    type Unchecked = unchecked::PutMetricAlarmInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let action_configuration = violations.optional(at.member("actionConfiguration"), unchecked.action_configuration, &rules::ACTION_CONFIGURATION);
        let actions_enabled = violations.optional(at.member("actionsEnabled"), unchecked.actions_enabled, &rules::ACTIONS_ENABLED);
        let alarm_actions = violations.optional(at.member("alarmActions"), unchecked.alarm_actions, &rules::RESOURCE_LIST);
        let alarm_description = violations.optional(at.member("alarmDescription"), unchecked.alarm_description, &rules::ALARM_DESCRIPTION);
        let alarm_name = violations.required(at.member("alarmName"), unchecked.alarm_name, &rules::ALARM_NAME);
        let comparison_operator = violations.optional(at.member("comparisonOperator"), unchecked.comparison_operator, &rules::COMPARISON_OPERATOR);
        let datapoints_to_alarm = violations.optional(at.member("datapointsToAlarm"), unchecked.datapoints_to_alarm, &rules::DATAPOINTS_TO_ALARM);
        let dimensions = violations.optional(at.member("dimensions"), unchecked.dimensions, &rules::DIMENSIONS);
        let evaluate_low_sample_count_percentile = violations.optional(at.member("evaluateLowSampleCountPercentile"), unchecked.evaluate_low_sample_count_percentile, &rules::EVALUATE_LOW_SAMPLE_COUNT_PERCENTILE);
        let evaluation_criteria = violations.optional(at.member("evaluationCriteria"), unchecked.evaluation_criteria, &rules::EVALUATION_CRITERIA);
        let evaluation_interval = violations.optional(at.member("evaluationInterval"), unchecked.evaluation_interval, &rules::EVALUATION_INTERVAL);
        let evaluation_periods = violations.optional(at.member("evaluationPeriods"), unchecked.evaluation_periods, &rules::EVALUATION_PERIODS);
        let evaluation_window = violations.optional(at.member("evaluationWindow"), unchecked.evaluation_window, &rules::EVALUATION_WINDOW);
        let extended_statistic = violations.optional(at.member("extendedStatistic"), unchecked.extended_statistic, &rules::EXTENDED_STATISTIC);
        let insufficient_data_actions = violations.optional(at.member("insufficientDataActions"), unchecked.insufficient_data_actions, &rules::RESOURCE_LIST);
        let metric_name = violations.optional(at.member("metricName"), unchecked.metric_name, &rules::METRIC_NAME);
        let metrics = violations.optional(at.member("metrics"), unchecked.metrics, &rules::METRIC_DATA_QUERIES);
        let namespace = violations.optional(at.member("namespace"), unchecked.namespace, &rules::NAMESPACE);
        let ok_actions = violations.optional(at.member("oKActions"), unchecked.ok_actions, &rules::RESOURCE_LIST);
        let period = violations.optional(at.member("period"), unchecked.period, &rules::PERIOD);
        let statistic = violations.optional(at.member("statistic"), unchecked.statistic, &rules::STATISTIC);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAG_LIST);
        let threshold = violations.optional(at.member("threshold"), unchecked.threshold, &rules::THRESHOLD);
        let threshold_metric_id = violations.optional(at.member("thresholdMetricId"), unchecked.threshold_metric_id, &rules::METRIC_ID);
        let treat_missing_data = violations.optional(at.member("treatMissingData"), unchecked.treat_missing_data, &rules::TREAT_MISSING_DATA);
        let unit = violations.optional(at.member("unit"), unchecked.unit, &rules::STANDARD_UNIT);
        let warm_up_configuration = violations.optional(at.member("warmUpConfiguration"), unchecked.warm_up_configuration, &rules::WARM_UP_CONFIGURATION);
        Some(Self { alarm_name: alarm_name?, alarm_description, actions_enabled, ok_actions, alarm_actions, insufficient_data_actions, metric_name, namespace, statistic, extended_statistic, dimensions, period, unit, evaluation_periods, datapoints_to_alarm, threshold, comparison_operator, treat_missing_data, evaluate_low_sample_count_percentile, metrics, tags, threshold_metric_id, evaluation_window, warm_up_configuration, evaluation_criteria, evaluation_interval, action_configuration })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutMetricDataInput {
    pub namespace: String,
    pub metric_data: Option<Vec<MetricDatum>>,
    pub entity_metric_data: Option<Vec<EntityMetricData>>,
    pub strict_entity_validation: Option<bool>,
}

impl validation::Validate for PutMetricDataInput {
    type Unchecked = unchecked::PutMetricDataInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let entity_metric_data = violations.optional(at.member("entityMetricData"), unchecked.entity_metric_data, &rules::ENTITY_METRIC_DATA_LIST);
        let metric_data = violations.optional(at.member("metricData"), unchecked.metric_data, &rules::METRIC_DATA);
        let namespace = violations.required(at.member("namespace"), unchecked.namespace, &rules::NAMESPACE);
        let strict_entity_validation = violations.optional(at.member("strictEntityValidation"), unchecked.strict_entity_validation, &rules::STRICT_ENTITY_VALIDATION);
        Some(Self { namespace: namespace?, metric_data, entity_metric_data, strict_entity_validation })
    }
}

enumeration!(RecentlyActive {
    Pt3H = "PT3H",
});

enumeration!(ScanBy {
    TimestampDescending = "TimestampDescending",
    TimestampAscending = "TimestampAscending",
});

#[derive(Clone, Debug, PartialEq)]
pub struct SetAlarmStateInput {
    pub alarm_name: String,
    pub state_value: StateValue,
    pub state_reason: String,
    pub state_reason_data: Option<String>,
}

impl validation::Validate for SetAlarmStateInput {
    type Unchecked = unchecked::SetAlarmStateInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let alarm_name = violations.required(at.member("alarmName"), unchecked.alarm_name, &rules::ALARM_NAME);
        let state_reason = violations.required(at.member("stateReason"), unchecked.state_reason, &rules::STATE_REASON);
        let state_reason_data = violations.optional(at.member("stateReasonData"), unchecked.state_reason_data, &rules::STATE_REASON_DATA);
        let state_value = violations.required(at.member("stateValue"), unchecked.state_value, &rules::STATE_VALUE);
        Some(Self { alarm_name: alarm_name?, state_value: state_value?, state_reason: state_reason?, state_reason_data })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SlidingWindow {
}

impl validation::Validate for SlidingWindow {
    type Unchecked = unchecked::SlidingWindow;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(StandardUnit {
    Seconds = "Seconds",
    Microseconds = "Microseconds",
    Milliseconds = "Milliseconds",
    Bytes = "Bytes",
    Kilobytes = "Kilobytes",
    Megabytes = "Megabytes",
    Gigabytes = "Gigabytes",
    Terabytes = "Terabytes",
    Bits = "Bits",
    Kilobits = "Kilobits",
    Megabits = "Megabits",
    Gigabits = "Gigabits",
    Terabits = "Terabits",
    Percent = "Percent",
    Count = "Count",
    BytesSecond = "Bytes/Second",
    KilobytesSecond = "Kilobytes/Second",
    MegabytesSecond = "Megabytes/Second",
    GigabytesSecond = "Gigabytes/Second",
    TerabytesSecond = "Terabytes/Second",
    BitsSecond = "Bits/Second",
    KilobitsSecond = "Kilobits/Second",
    MegabitsSecond = "Megabits/Second",
    GigabitsSecond = "Gigabits/Second",
    TerabitsSecond = "Terabits/Second",
    CountSecond = "Count/Second",
    None = "None",
});

enumeration!(StateValue {
    Ok = "OK",
    Alarm = "ALARM",
    InsufficientData = "INSUFFICIENT_DATA",
});

enumeration!(Statistic {
    SampleCount = "SampleCount",
    Average = "Average",
    Sum = "Sum",
    Minimum = "Minimum",
    Maximum = "Maximum",
});

#[derive(Clone, Debug, PartialEq)]
pub struct StatisticSet {
    pub sample_count: f64,
    pub sum: f64,
    pub minimum: f64,
    pub maximum: f64,
}

impl validation::Validate for StatisticSet {
    type Unchecked = unchecked::StatisticSet;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let maximum = violations.required(at.member("maximum"), unchecked.maximum, &rules::DATAPOINT_VALUE);
        let minimum = violations.required(at.member("minimum"), unchecked.minimum, &rules::DATAPOINT_VALUE);
        let sample_count = violations.required(at.member("sampleCount"), unchecked.sample_count, &rules::DATAPOINT_VALUE);
        let sum = violations.required(at.member("sum"), unchecked.sum, &rules::DATAPOINT_VALUE);
        Some(Self { sample_count: sample_count?, sum: sum?, minimum: minimum?, maximum: maximum? })
    }
}

enumeration!(StatusCode {
    Complete = "Complete",
    InternalError = "InternalError",
    PartialData = "PartialData",
    Forbidden = "Forbidden",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Tag {
    #[serde(rename = "Key")]
    pub key: String,
    #[serde(rename = "Value")]
    pub value: String,
}

impl validation::Validate for Tag {
    type Unchecked = unchecked::Tag;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key = violations.required(at.member("key"), unchecked.key, &rules::TAG_KEY);
        let value = violations.required(at.member("value"), unchecked.value, &rules::TAG_VALUE);
        Some(Self { key: key?, value: value? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagResourceInput {
    pub resource_arn: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagResourceInput {
    type Unchecked = unchecked::TagResourceInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::AMAZON_RESOURCE_NAME);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAG_LIST);
        Some(Self { resource_arn: resource_arn?, tags: tags? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagResourceOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceInput {
    pub resource_arn: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagResourceInput {
    type Unchecked = unchecked::UntagResourceInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::AMAZON_RESOURCE_NAME);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        Some(Self { resource_arn: resource_arn?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UntagResourceOutput {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct WallClockWindow {
}

impl validation::Validate for WallClockWindow {
    type Unchecked = unchecked::WallClockWindow;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct WarmUpConfiguration {
}

impl validation::Validate for WarmUpConfiguration {
    type Unchecked = unchecked::WarmUpConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

impl validation::ValidatedRequest for DeleteAlarmsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAlarmsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeAlarmHistoryInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeAlarmHistoryInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeAlarmsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeAlarmsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeAlarmsForMetricInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeAlarmsForMetricInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DisableAlarmActionsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DisableAlarmActionsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for EnableAlarmActionsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for EnableAlarmActionsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetMetricDataInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetMetricDataInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetMetricStatisticsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetMetricStatisticsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListMetricsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListMetricsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListTagsForResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListTagsForResourceInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for PutCompositeAlarmInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutCompositeAlarmInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for PutMetricAlarmInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutMetricAlarmInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for PutMetricDataInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutMetricDataInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for SetAlarmStateInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for SetAlarmStateInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for TagResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagResourceInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UntagResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagResourceInput {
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
    pub struct ActionConfiguration {
        #[serde(rename = "AlarmTagsPropagation")]
        pub alarm_tags_propagation: Option<AlarmTagsPropagation>,
    }

    #[derive(Default, Deserialize)]
    pub struct AlarmTagsPropagation {
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "IncludedTagKeys")]
        pub included_tag_keys: Option<Vec<String>>,
        #[serde(rename = "ExcludedTagKeys")]
        pub excluded_tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteAlarmsInput {
        #[serde(rename = "AlarmNames")]
        pub alarm_names: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeAlarmHistoryInput {
        #[serde(rename = "AlarmName")]
        pub alarm_name: Option<String>,
        #[serde(rename = "AlarmContributorId")]
        pub alarm_contributor_id: Option<String>,
        #[serde(rename = "AlarmTypes")]
        pub alarm_types: Option<Vec<String>>,
        #[serde(rename = "HistoryItemType")]
        pub history_item_type: Option<String>,
        #[serde(rename = "StartDate")]
        pub start_date: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndDate")]
        pub end_date: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "ScanBy")]
        pub scan_by: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeAlarmsForMetricInput {
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "Statistic")]
        pub statistic: Option<String>,
        #[serde(rename = "ExtendedStatistic")]
        pub extended_statistic: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<Dimension>>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeAlarmsInput {
        #[serde(rename = "AlarmNames")]
        pub alarm_names: Option<Vec<String>>,
        #[serde(rename = "AlarmNamePrefix")]
        pub alarm_name_prefix: Option<String>,
        #[serde(rename = "AlarmTypes")]
        pub alarm_types: Option<Vec<String>>,
        #[serde(rename = "ChildrenOfAlarmName")]
        pub children_of_alarm_name: Option<String>,
        #[serde(rename = "ParentsOfAlarmName")]
        pub parents_of_alarm_name: Option<String>,
        #[serde(rename = "StateValue")]
        pub state_value: Option<String>,
        #[serde(rename = "ActionPrefix")]
        pub action_prefix: Option<String>,
        #[serde(rename = "MaxRecords")]
        pub max_records: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct Dimension {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DimensionFilter {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DisableAlarmActionsInput {
        #[serde(rename = "AlarmNames")]
        pub alarm_names: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnableAlarmActionsInput {
        #[serde(rename = "AlarmNames")]
        pub alarm_names: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct Entity {
        #[serde(rename = "KeyAttributes")]
        pub key_attributes: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "Attributes")]
        pub attributes: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct EntityMetricData {
        #[serde(rename = "Entity")]
        pub entity: Option<Entity>,
        #[serde(rename = "MetricData")]
        pub metric_data: Option<Vec<MetricDatum>>,
    }

    #[derive(Default, Deserialize)]
    pub struct EvaluationCriteria {
    }

    #[derive(Default, Deserialize)]
    pub struct EvaluationWindow {
        #[serde(rename = "WallClockWindow")]
        pub wall_clock_window: Option<WallClockWindow>,
        #[serde(rename = "SlidingWindow")]
        pub sliding_window: Option<SlidingWindow>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetMetricDataInput {
        #[serde(rename = "MetricDataQueries")]
        pub metric_data_queries: Option<Vec<MetricDataQuery>>,
        #[serde(rename = "StartTime")]
        pub start_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTime")]
        pub end_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "ScanBy")]
        pub scan_by: Option<String>,
        #[serde(rename = "MaxDatapoints")]
        pub max_datapoints: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "LabelOptions")]
        pub label_options: Option<LabelOptions>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetMetricStatisticsInput {
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<Dimension>>,
        #[serde(rename = "StartTime")]
        pub start_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTime")]
        pub end_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Statistics")]
        pub statistics: Option<Vec<String>>,
        #[serde(rename = "ExtendedStatistics")]
        pub extended_statistics: Option<Vec<String>>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct LabelOptions {
        #[serde(rename = "Timezone")]
        pub timezone: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListMetricsInput {
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<DimensionFilter>>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "RecentlyActive")]
        pub recently_active: Option<String>,
        #[serde(rename = "IncludeLinkedAccounts")]
        pub include_linked_accounts: Option<bool>,
        #[serde(rename = "OwningAccount")]
        pub owning_account: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForResourceInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct Metric {
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<Dimension>>,
    }

    #[derive(Default, Deserialize)]
    pub struct MetricDataQuery {
        #[serde(rename = "Id")]
        pub id: Option<String>,
        #[serde(rename = "MetricStat")]
        pub metric_stat: Option<MetricStat>,
        #[serde(rename = "Expression")]
        pub expression: Option<String>,
        #[serde(rename = "Label")]
        pub label: Option<String>,
        #[serde(rename = "ReturnData")]
        pub return_data: Option<bool>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "AccountId")]
        pub account_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct MetricDatum {
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<Dimension>>,
        #[serde(rename = "Timestamp")]
        pub timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "Value")]
        pub value: Option<api_wire::number::WireFloat>,
        #[serde(rename = "StatisticValues")]
        pub statistic_values: Option<StatisticSet>,
        #[serde(rename = "Values")]
        pub values: Option<Vec<api_wire::number::WireFloat>>,
        #[serde(rename = "Counts")]
        pub counts: Option<Vec<api_wire::number::WireFloat>>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
        #[serde(rename = "StorageResolution")]
        pub storage_resolution: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct MetricStat {
        #[serde(rename = "Metric")]
        pub metric: Option<Metric>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Stat")]
        pub stat: Option<String>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutCompositeAlarmInput {
        #[serde(rename = "ActionsEnabled")]
        pub actions_enabled: Option<bool>,
        #[serde(rename = "AlarmActions")]
        pub alarm_actions: Option<Vec<String>>,
        #[serde(rename = "AlarmDescription")]
        pub alarm_description: Option<String>,
        #[serde(rename = "AlarmName")]
        pub alarm_name: Option<String>,
        #[serde(rename = "AlarmRule")]
        pub alarm_rule: Option<String>,
        #[serde(rename = "InsufficientDataActions")]
        pub insufficient_data_actions: Option<Vec<String>>,
        #[serde(rename = "OKActions")]
        pub ok_actions: Option<Vec<String>>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "ActionsSuppressor")]
        pub actions_suppressor: Option<String>,
        #[serde(rename = "ActionsSuppressorWaitPeriod")]
        pub actions_suppressor_wait_period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ActionsSuppressorExtensionPeriod")]
        pub actions_suppressor_extension_period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ActionConfiguration")]
        pub action_configuration: Option<ActionConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutMetricAlarmInput {
        #[serde(rename = "AlarmName")]
        pub alarm_name: Option<String>,
        #[serde(rename = "AlarmDescription")]
        pub alarm_description: Option<String>,
        #[serde(rename = "ActionsEnabled")]
        pub actions_enabled: Option<bool>,
        #[serde(rename = "OKActions")]
        pub ok_actions: Option<Vec<String>>,
        #[serde(rename = "AlarmActions")]
        pub alarm_actions: Option<Vec<String>>,
        #[serde(rename = "InsufficientDataActions")]
        pub insufficient_data_actions: Option<Vec<String>>,
        #[serde(rename = "MetricName")]
        pub metric_name: Option<String>,
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "Statistic")]
        pub statistic: Option<String>,
        #[serde(rename = "ExtendedStatistic")]
        pub extended_statistic: Option<String>,
        #[serde(rename = "Dimensions")]
        pub dimensions: Option<Vec<Dimension>>,
        #[serde(rename = "Period")]
        pub period: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Unit")]
        pub unit: Option<String>,
        #[serde(rename = "EvaluationPeriods")]
        pub evaluation_periods: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DatapointsToAlarm")]
        pub datapoints_to_alarm: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Threshold")]
        pub threshold: Option<api_wire::number::WireFloat>,
        #[serde(rename = "ComparisonOperator")]
        pub comparison_operator: Option<String>,
        #[serde(rename = "TreatMissingData")]
        pub treat_missing_data: Option<String>,
        #[serde(rename = "EvaluateLowSampleCountPercentile")]
        pub evaluate_low_sample_count_percentile: Option<String>,
        #[serde(rename = "Metrics")]
        pub metrics: Option<Vec<MetricDataQuery>>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "ThresholdMetricId")]
        pub threshold_metric_id: Option<String>,
        #[serde(rename = "EvaluationWindow")]
        pub evaluation_window: Option<EvaluationWindow>,
        #[serde(rename = "WarmUpConfiguration")]
        pub warm_up_configuration: Option<WarmUpConfiguration>,
        #[serde(rename = "EvaluationCriteria")]
        pub evaluation_criteria: Option<EvaluationCriteria>,
        #[serde(rename = "EvaluationInterval")]
        pub evaluation_interval: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ActionConfiguration")]
        pub action_configuration: Option<ActionConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutMetricDataInput {
        #[serde(rename = "Namespace")]
        pub namespace: Option<String>,
        #[serde(rename = "MetricData")]
        pub metric_data: Option<Vec<MetricDatum>>,
        #[serde(rename = "EntityMetricData")]
        pub entity_metric_data: Option<Vec<EntityMetricData>>,
        #[serde(rename = "StrictEntityValidation")]
        pub strict_entity_validation: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct SetAlarmStateInput {
        #[serde(rename = "AlarmName")]
        pub alarm_name: Option<String>,
        #[serde(rename = "StateValue")]
        pub state_value: Option<String>,
        #[serde(rename = "StateReason")]
        pub state_reason: Option<String>,
        #[serde(rename = "StateReasonData")]
        pub state_reason_data: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SlidingWindow {
    }

    #[derive(Default, Deserialize)]
    pub struct StatisticSet {
        #[serde(rename = "SampleCount")]
        pub sample_count: Option<api_wire::number::WireFloat>,
        #[serde(rename = "Sum")]
        pub sum: Option<api_wire::number::WireFloat>,
        #[serde(rename = "Minimum")]
        pub minimum: Option<api_wire::number::WireFloat>,
        #[serde(rename = "Maximum")]
        pub maximum: Option<api_wire::number::WireFloat>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceInput {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct WallClockWindow {
    }

    #[derive(Default, Deserialize)]
    pub struct WarmUpConfiguration {
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const ACCOUNT_ID: TextRule = TextRule::new(1, 255);
    pub(super) const ACTION_CONFIGURATION: StructureRule<super::ActionConfiguration> = StructureRule::RULE;
    pub(super) const ACTION_PREFIX: TextRule = TextRule::new(1, 1024);
    pub(super) const ACTIONS_ENABLED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const ALARM_ARN: TextRule = TextRule::new(1, 1600);
    pub(super) const ALARM_DESCRIPTION: TextRule = TextRule::new(0, 1024);
    pub(super) const ALARM_NAME: TextRule = TextRule::new(1, 255);
    pub(super) const ALARM_NAME_PREFIX: TextRule = TextRule::new(1, 255);
    pub(super) const ALARM_NAMES: ListRule<TextRule> = ListRule(ALARM_NAME, 0, 100);
    pub(super) const ALARM_RULE: TextRule = TextRule::new(1, 10240);
    pub(super) const ALARM_TAGS_PROPAGATION: StructureRule<super::AlarmTagsPropagation> = StructureRule::RULE;
    pub(super) const ALARM_TAGS_PROPAGATION_ENABLED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const ALARM_TAGS_PROPAGATION_TAG_KEY: TextRule = TextRule::new(1, 128);
    pub(super) const ALARM_TAGS_PROPAGATION_TAG_KEYS: ListRule<TextRule> = ListRule(ALARM_TAGS_PROPAGATION_TAG_KEY, 1, 50);
    pub(super) const ALARM_TYPE: EnumRule<super::AlarmType> = EnumRule::RULE;
    pub(super) const ALARM_TYPES: ListRule<EnumRule<super::AlarmType>> = ListRule(ALARM_TYPE, 0, usize::MAX);
    pub(super) const AMAZON_RESOURCE_NAME: TextRule = TextRule::new(1, 1024);
    pub(super) const COMPARISON_OPERATOR: EnumRule<super::ComparisonOperator> = EnumRule::RULE;
    pub(super) const CONTRIBUTOR_ID: TextRule = TextRule::new(1, 16);
    pub(super) const COUNTS: ListRule<DoubleRule> = ListRule(DATAPOINT_VALUE, 0, usize::MAX);
    pub(super) const DATAPOINT_VALUE: DoubleRule = DoubleRule(f64::NEG_INFINITY, f64::INFINITY);
    pub(super) const DATAPOINTS_TO_ALARM: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const DIMENSION: StructureRule<super::Dimension> = StructureRule::RULE;
    pub(super) const DIMENSION_FILTER: StructureRule<super::DimensionFilter> = StructureRule::RULE;
    pub(super) const DIMENSION_FILTERS: ListRule<StructureRule<super::DimensionFilter>> = ListRule(DIMENSION_FILTER, 0, 10);
    pub(super) const DIMENSION_NAME: TextRule = TextRule::new(1, 255);
    pub(super) const DIMENSION_VALUE: TextRule = TextRule::new(1, 1024);
    pub(super) const DIMENSIONS: ListRule<StructureRule<super::Dimension>> = ListRule(DIMENSION, 0, 30);
    pub(super) const ENTITY: StructureRule<super::Entity> = StructureRule::RULE;
    pub(super) const ENTITY_ATTRIBUTES_MAP: MapRule<TextRule, TextRule> = MapRule(ENTITY_ATTRIBUTES_MAP_KEY_STRING, ENTITY_ATTRIBUTES_MAP_VALUE_STRING, 0, 10);
    pub(super) const ENTITY_ATTRIBUTES_MAP_KEY_STRING: TextRule = TextRule::new(1, 256);
    pub(super) const ENTITY_ATTRIBUTES_MAP_VALUE_STRING: TextRule = TextRule::new(1, 2048);
    pub(super) const ENTITY_KEY_ATTRIBUTES_MAP: MapRule<TextRule, TextRule> = MapRule(ENTITY_KEY_ATTRIBUTES_MAP_KEY_STRING, ENTITY_KEY_ATTRIBUTES_MAP_VALUE_STRING, 2, 4);
    pub(super) const ENTITY_KEY_ATTRIBUTES_MAP_KEY_STRING: TextRule = TextRule::new(1, 32);
    pub(super) const ENTITY_KEY_ATTRIBUTES_MAP_VALUE_STRING: TextRule = TextRule::new(1, 2048);
    pub(super) const ENTITY_METRIC_DATA: StructureRule<super::EntityMetricData> = StructureRule::RULE;
    pub(super) const ENTITY_METRIC_DATA_LIST: ListRule<StructureRule<super::EntityMetricData>> = ListRule(ENTITY_METRIC_DATA, 0, usize::MAX);
    pub(super) const EVALUATE_LOW_SAMPLE_COUNT_PERCENTILE: TextRule = TextRule::new(1, 255);
    pub(super) const EVALUATION_CRITERIA: StructureRule<super::EvaluationCriteria> = StructureRule::RULE;
    pub(super) const EVALUATION_INTERVAL: IntegerRule<u32> = IntegerRule(10, 3600);
    pub(super) const EVALUATION_PERIODS: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const EVALUATION_WINDOW: StructureRule<super::EvaluationWindow> = StructureRule::RULE;
    pub(super) const EXTENDED_STATISTIC: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const EXTENDED_STATISTICS: ListRule<TextRule> = ListRule(EXTENDED_STATISTIC, 1, 10);
    pub(super) const GET_METRIC_DATA_LABEL_TIMEZONE: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const GET_METRIC_DATA_MAX_DATAPOINTS: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const HISTORY_ITEM_TYPE: EnumRule<super::HistoryItemType> = EnumRule::RULE;
    pub(super) const INCLUDE_LINKED_ACCOUNTS: AnyRule<bool> = AnyRule::RULE;
    pub(super) const LABEL_OPTIONS: StructureRule<super::LabelOptions> = StructureRule::RULE;
    pub(super) const MAX_RECORDS: IntegerRule<u32> = IntegerRule(1, 100);
    pub(super) const METRIC: StructureRule<super::Metric> = StructureRule::RULE;
    pub(super) const METRIC_DATA: ListRule<StructureRule<super::MetricDatum>> = ListRule(METRIC_DATUM, 0, usize::MAX);
    pub(super) const METRIC_DATA_QUERIES: ListRule<StructureRule<super::MetricDataQuery>> = ListRule(METRIC_DATA_QUERY, 0, usize::MAX);
    pub(super) const METRIC_DATA_QUERY: StructureRule<super::MetricDataQuery> = StructureRule::RULE;
    pub(super) const METRIC_DATUM: StructureRule<super::MetricDatum> = StructureRule::RULE;
    pub(super) const METRIC_EXPRESSION: TextRule = TextRule::new(1, 2048);
    pub(super) const METRIC_ID: TextRule = TextRule::new(1, 255);
    pub(super) const METRIC_LABEL: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const METRIC_NAME: TextRule = TextRule::new(1, 255);
    pub(super) const METRIC_STAT: StructureRule<super::MetricStat> = StructureRule::RULE;
    pub(super) const NAMESPACE: TextRule = TextRule::new(1, 255).pattern("[^:].*", regex!("^(?:[^:].*)$"));
    pub(super) const NEXT_TOKEN: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const PERIOD: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const RECENTLY_ACTIVE: EnumRule<super::RecentlyActive> = EnumRule::RULE;
    pub(super) const RESOURCE_LIST: ListRule<TextRule> = ListRule(RESOURCE_NAME, 0, 5);
    pub(super) const RESOURCE_NAME: TextRule = TextRule::new(1, 1024);
    pub(super) const RETURN_DATA: AnyRule<bool> = AnyRule::RULE;
    pub(super) const SCAN_BY: EnumRule<super::ScanBy> = EnumRule::RULE;
    pub(super) const SLIDING_WINDOW: StructureRule<super::SlidingWindow> = StructureRule::RULE;
    pub(super) const STANDARD_UNIT: EnumRule<super::StandardUnit> = EnumRule::RULE;
    pub(super) const STAT: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const STATE_REASON: TextRule = TextRule::new(0, 1023);
    pub(super) const STATE_REASON_DATA: TextRule = TextRule::new(0, 4000);
    pub(super) const STATE_VALUE: EnumRule<super::StateValue> = EnumRule::RULE;
    pub(super) const STATISTIC: EnumRule<super::Statistic> = EnumRule::RULE;
    pub(super) const STATISTIC_SET: StructureRule<super::StatisticSet> = StructureRule::RULE;
    pub(super) const STATISTICS: ListRule<EnumRule<super::Statistic>> = ListRule(STATISTIC, 1, 5);
    pub(super) const STORAGE_RESOLUTION: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const STRICT_ENTITY_VALIDATION: AnyRule<bool> = AnyRule::RULE;
    pub(super) const SUPPRESSOR_PERIOD: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128);
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 0, usize::MAX);
    pub(super) const TAG_LIST: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 0, usize::MAX);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256);
    pub(super) const THRESHOLD: DoubleRule = DoubleRule(f64::NEG_INFINITY, f64::INFINITY);
    pub(super) const TIMESTAMP: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const TREAT_MISSING_DATA: TextRule = TextRule::new(1, 255);
    pub(super) const VALUES: ListRule<DoubleRule> = ListRule(DATAPOINT_VALUE, 0, usize::MAX);
    pub(super) const WALL_CLOCK_WINDOW: StructureRule<super::WallClockWindow> = StructureRule::RULE;
    pub(super) const WARM_UP_CONFIGURATION: StructureRule<super::WarmUpConfiguration> = StructureRule::RULE;
}
