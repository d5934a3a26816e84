//! The wire types of `dynamodb-2012-08-10`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    BatchGetItem { on_resource: false, has_result: true, members: &[] }
    BatchWriteItem { on_resource: false, has_result: true, members: &[] }
    CreateTable { on_resource: false, has_result: true, members: &[] }
    DeleteItem { on_resource: false, has_result: true, members: &[] }
    DeleteTable { on_resource: false, has_result: true, members: &[] }
    DescribeContinuousBackups { on_resource: false, has_result: true, members: &[] }
    DescribeTable { on_resource: false, has_result: true, members: &[] }
    DescribeTimeToLive { on_resource: false, has_result: true, members: &[] }
    GetItem { on_resource: false, has_result: true, members: &[] }
    ListTables { on_resource: false, has_result: true, members: &[] }
    ListTagsOfResource { on_resource: false, has_result: true, members: &[] }
    PutItem { on_resource: false, has_result: true, members: &[] }
    Query { on_resource: false, has_result: true, members: &[] }
    Scan { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    TransactGetItems { on_resource: false, has_result: true, members: &[] }
    TransactWriteItems { on_resource: false, has_result: true, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
    UpdateContinuousBackups { on_resource: false, has_result: true, members: &[] }
    UpdateItem { on_resource: false, has_result: true, members: &[] }
    UpdateTable { on_resource: false, has_result: true, members: &[] }
    UpdateTimeToLive { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            BatchGetItem => batch_get_item,
            BatchWriteItem => batch_write_item,
            CreateTable => create_table,
            DeleteItem => delete_item,
            DeleteTable => delete_table,
            DescribeContinuousBackups => describe_continuous_backups,
            DescribeTable => describe_table,
            DescribeTimeToLive => describe_time_to_live,
            GetItem => get_item,
            ListTables => list_tables,
            ListTagsOfResource => list_tags_of_resource,
            PutItem => put_item,
            Query => query,
            Scan => scan,
            TagResource => tag_resource,
            TransactGetItems => transact_get_items,
            TransactWriteItems => transact_write_items,
            UntagResource => untag_resource,
            UpdateContinuousBackups => update_continuous_backups,
            UpdateItem => update_item,
            UpdateTable => update_table,
            UpdateTimeToLive => update_time_to_live,
        }
    };
}

enumeration!(BillingMode {
    Provisioned = "PROVISIONED",
    PayPerRequest = "PAY_PER_REQUEST",
});

#[derive(Debug, Default, Serialize)]
pub struct BillingModeSummary {
    #[serde(rename = "BillingMode", skip_serializing_if = "Option::is_none")]
    pub billing_mode: Option<BillingMode>,
    #[serde(rename = "LastUpdateToPayPerRequestDateTime", skip_serializing_if = "Option::is_none")]
    pub last_update_to_pay_per_request_date_time: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Debug, Serialize)]
pub struct ContinuousBackupsDescription {
    #[serde(rename = "ContinuousBackupsStatus")]
    pub continuous_backups_status: ContinuousBackupsStatus,
    #[serde(rename = "PointInTimeRecoveryDescription", skip_serializing_if = "Option::is_none")]
    pub point_in_time_recovery_description: Option<PointInTimeRecoveryDescription>,
}

enumeration!(ContinuousBackupsStatus {
    Enabled = "ENABLED",
    Disabled = "DISABLED",
});

pub use unchecked::CreateTableInput;

#[derive(Debug, Default, Serialize)]
pub struct CreateTableOutput {
    #[serde(rename = "TableDescription", skip_serializing_if = "Option::is_none")]
    pub table_description: Option<TableDescription>,
}

pub use unchecked::DeleteTableInput;

#[derive(Debug, Default, Serialize)]
pub struct DeleteTableOutput {
    #[serde(rename = "TableDescription", skip_serializing_if = "Option::is_none")]
    pub table_description: Option<TableDescription>,
}

pub use unchecked::DescribeContinuousBackupsInput;

#[derive(Debug, Default, Serialize)]
pub struct DescribeContinuousBackupsOutput {
    #[serde(rename = "ContinuousBackupsDescription", skip_serializing_if = "Option::is_none")]
    pub continuous_backups_description: Option<ContinuousBackupsDescription>,
}

pub use unchecked::DescribeTableInput;

#[derive(Debug, Default, Serialize)]
pub struct DescribeTableOutput {
    #[serde(rename = "Table", skip_serializing_if = "Option::is_none")]
    pub table: Option<TableDescription>,
}

pub use unchecked::DescribeTimeToLiveInput;

#[derive(Debug, Default, Serialize)]
pub struct DescribeTimeToLiveOutput {
    #[serde(rename = "TimeToLiveDescription", skip_serializing_if = "Option::is_none")]
    pub time_to_live_description: Option<TimeToLiveDescription>,
}

#[derive(Debug, Default, Serialize)]
pub struct GlobalSecondaryIndexDescription {
    #[serde(rename = "IndexName", skip_serializing_if = "Option::is_none")]
    pub index_name: Option<String>,
    #[serde(rename = "IndexArn", skip_serializing_if = "Option::is_none")]
    pub index_arn: Option<String>,
    #[serde(rename = "KeySchema", skip_serializing_if = "Option::is_none")]
    pub key_schema: Option<Vec<crate::table::keys::KeySchemaElement>>,
    #[serde(rename = "Projection", skip_serializing_if = "Option::is_none")]
    pub projection: Option<crate::table::index::IndexProjection>,
    #[serde(rename = "IndexStatus", skip_serializing_if = "Option::is_none")]
    pub index_status: Option<IndexStatus>,
    #[serde(rename = "Backfilling", skip_serializing_if = "Option::is_none")]
    pub backfilling: Option<bool>,
    #[serde(rename = "ProvisionedThroughput", skip_serializing_if = "Option::is_none")]
    pub provisioned_throughput: Option<ProvisionedThroughputDescription>,
    #[serde(rename = "IndexSizeBytes", skip_serializing_if = "Option::is_none")]
    pub index_size_bytes: Option<u64>,
    #[serde(rename = "ItemCount", skip_serializing_if = "Option::is_none")]
    pub item_count: Option<u64>,
    #[serde(rename = "OnDemandThroughput", skip_serializing_if = "Option::is_none")]
    pub on_demand_throughput: Option<crate::table::capacity::OnDemandCapacity>,
    #[serde(rename = "WarmThroughput", skip_serializing_if = "Option::is_none")]
    pub warm_throughput: Option<GlobalSecondaryIndexWarmThroughputDescription>,
}

#[derive(Debug, Default, Serialize)]
pub struct GlobalSecondaryIndexWarmThroughputDescription {
    #[serde(rename = "ReadUnitsPerSecond", skip_serializing_if = "Option::is_none")]
    pub read_units_per_second: Option<u64>,
    #[serde(rename = "WriteUnitsPerSecond", skip_serializing_if = "Option::is_none")]
    pub write_units_per_second: Option<u64>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<IndexStatus>,
}

enumeration!(IndexStatus {
    Creating = "CREATING",
    Updating = "UPDATING",
    Deleting = "DELETING",
    Active = "ACTIVE",
});

pub use unchecked::ListTablesInput;

#[derive(Debug, Default, Serialize)]
pub struct ListTablesOutput {
    #[serde(rename = "TableNames", skip_serializing_if = "Option::is_none")]
    pub table_names: Option<Vec<String>>,
    #[serde(rename = "LastEvaluatedTableName", skip_serializing_if = "Option::is_none")]
    pub last_evaluated_table_name: Option<String>,
}

pub use unchecked::ListTagsOfResourceInput;

#[derive(Debug, Default, Serialize)]
pub struct ListTagsOfResourceOutput {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<api_wire::tags::WireTag>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Debug, Default, Serialize)]
pub struct LocalSecondaryIndexDescription {
    #[serde(rename = "IndexName", skip_serializing_if = "Option::is_none")]
    pub index_name: Option<String>,
    #[serde(rename = "IndexArn", skip_serializing_if = "Option::is_none")]
    pub index_arn: Option<String>,
    #[serde(rename = "KeySchema", skip_serializing_if = "Option::is_none")]
    pub key_schema: Option<Vec<crate::table::keys::KeySchemaElement>>,
    #[serde(rename = "Projection", skip_serializing_if = "Option::is_none")]
    pub projection: Option<crate::table::index::IndexProjection>,
    #[serde(rename = "IndexSizeBytes", skip_serializing_if = "Option::is_none")]
    pub index_size_bytes: Option<u64>,
    #[serde(rename = "ItemCount", skip_serializing_if = "Option::is_none")]
    pub item_count: Option<u64>,
}

#[derive(Debug, Default, Serialize)]
pub struct PointInTimeRecoveryDescription {
    #[serde(rename = "PointInTimeRecoveryStatus", skip_serializing_if = "Option::is_none")]
    pub point_in_time_recovery_status: Option<PointInTimeRecoveryStatus>,
    #[serde(rename = "RecoveryPeriodInDays", skip_serializing_if = "Option::is_none")]
    pub recovery_period_in_days: Option<u32>,
    #[serde(rename = "EarliestRestorableDateTime", skip_serializing_if = "Option::is_none")]
    pub earliest_restorable_date_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LatestRestorableDateTime", skip_serializing_if = "Option::is_none")]
    pub latest_restorable_date_time: Option<api_wire::timestamp::Timestamp>,
}

enumeration!(PointInTimeRecoveryStatus {
    Enabled = "ENABLED",
    Disabled = "DISABLED",
});

#[derive(Debug, Default, Serialize)]
pub struct ProvisionedThroughputDescription {
    #[serde(rename = "LastIncreaseDateTime", skip_serializing_if = "Option::is_none")]
    pub last_increase_date_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastDecreaseDateTime", skip_serializing_if = "Option::is_none")]
    pub last_decrease_date_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "NumberOfDecreasesToday", skip_serializing_if = "Option::is_none")]
    pub number_of_decreases_today: Option<u64>,
    #[serde(rename = "ReadCapacityUnits", skip_serializing_if = "Option::is_none")]
    pub read_capacity_units: Option<u64>,
    #[serde(rename = "WriteCapacityUnits", skip_serializing_if = "Option::is_none")]
    pub write_capacity_units: Option<u64>,
}

#[derive(Debug, Default, Serialize)]
pub struct SseDescription {
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<SseStatus>,
    #[serde(rename = "SSEType", skip_serializing_if = "Option::is_none")]
    pub sse_type: Option<SseType>,
    #[serde(rename = "KMSMasterKeyArn", skip_serializing_if = "Option::is_none")]
    pub kms_master_key_arn: Option<String>,
    #[serde(rename = "InaccessibleEncryptionDateTime", skip_serializing_if = "Option::is_none")]
    pub inaccessible_encryption_date_time: Option<api_wire::timestamp::Timestamp>,
}

pub use unchecked::SseSpecification;

enumeration!(SseStatus {
    Enabling = "ENABLING",
    Enabled = "ENABLED",
    Disabling = "DISABLING",
    Disabled = "DISABLED",
    Updating = "UPDATING",
});

enumeration!(SseType {
    Aes256 = "AES256",
    Kms = "KMS",
});

pub use unchecked::StreamSpecification;

#[derive(Debug, Default, Serialize)]
pub struct TableClassSummary {
    #[serde(rename = "TableClass", skip_serializing_if = "Option::is_none")]
    pub table_class: Option<String>,
    #[serde(rename = "LastUpdateDateTime", skip_serializing_if = "Option::is_none")]
    pub last_update_date_time: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Debug, Default, Serialize)]
pub struct TableDescription {
    #[serde(rename = "TableName", skip_serializing_if = "Option::is_none")]
    pub table_name: Option<String>,
    #[serde(rename = "TableArn", skip_serializing_if = "Option::is_none")]
    pub table_arn: Option<String>,
    #[serde(rename = "TableId", skip_serializing_if = "Option::is_none")]
    pub table_id: Option<String>,
    #[serde(rename = "TableStatus", skip_serializing_if = "Option::is_none")]
    pub table_status: Option<TableStatus>,
    #[serde(rename = "CreationDateTime", skip_serializing_if = "Option::is_none")]
    pub creation_date_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "AttributeDefinitions", skip_serializing_if = "Option::is_none")]
    pub attribute_definitions: Option<Vec<crate::table::keys::AttributeDefinition>>,
    #[serde(rename = "KeySchema", skip_serializing_if = "Option::is_none")]
    pub key_schema: Option<Vec<crate::table::keys::KeySchemaElement>>,
    #[serde(rename = "ItemCount", skip_serializing_if = "Option::is_none")]
    pub item_count: Option<u64>,
    #[serde(rename = "TableSizeBytes", skip_serializing_if = "Option::is_none")]
    pub table_size_bytes: Option<u64>,
    #[serde(rename = "ProvisionedThroughput", skip_serializing_if = "Option::is_none")]
    pub provisioned_throughput: Option<ProvisionedThroughputDescription>,
    #[serde(rename = "OnDemandThroughput", skip_serializing_if = "Option::is_none")]
    pub on_demand_throughput: Option<crate::table::capacity::OnDemandCapacity>,
    #[serde(rename = "WarmThroughput", skip_serializing_if = "Option::is_none")]
    pub warm_throughput: Option<TableWarmThroughputDescription>,
    #[serde(rename = "SSEDescription", skip_serializing_if = "Option::is_none")]
    pub sse_description: Option<SseDescription>,
    #[serde(rename = "BillingModeSummary", skip_serializing_if = "Option::is_none")]
    pub billing_mode_summary: Option<BillingModeSummary>,
    #[serde(rename = "LocalSecondaryIndexes", skip_serializing_if = "Vec::is_empty")]
    pub local_secondary_indexes: Vec<LocalSecondaryIndexDescription>,
    #[serde(rename = "GlobalSecondaryIndexes", skip_serializing_if = "Vec::is_empty")]
    pub global_secondary_indexes: Vec<GlobalSecondaryIndexDescription>,
    #[serde(rename = "TableClassSummary", skip_serializing_if = "Option::is_none")]
    pub table_class_summary: Option<TableClassSummary>,
    #[serde(rename = "LatestStreamLabel", skip_serializing_if = "Option::is_none")]
    pub latest_stream_label: Option<String>,
    #[serde(rename = "LatestStreamArn", skip_serializing_if = "Option::is_none")]
    pub latest_stream_arn: Option<String>,
    #[serde(rename = "GlobalTableVersion", skip_serializing_if = "Option::is_none")]
    pub global_table_version: Option<String>,
    #[serde(rename = "DeletionProtectionEnabled", skip_serializing_if = "Option::is_none")]
    pub deletion_protection_enabled: Option<bool>,
    #[serde(rename = "DisassociationProtectionEnabled", skip_serializing_if = "Option::is_none")]
    pub disassociation_protection_enabled: Option<bool>,
}

enumeration!(TableStatus {
    Creating = "CREATING",
    Updating = "UPDATING",
    Deleting = "DELETING",
    Active = "ACTIVE",
    InaccessibleEncryptionCredentials = "INACCESSIBLE_ENCRYPTION_CREDENTIALS",
    Archiving = "ARCHIVING",
    Archived = "ARCHIVED",
    ReplicationNotAuthorized = "REPLICATION_NOT_AUTHORIZED",
});

#[derive(Debug, Default, Serialize)]
pub struct TableWarmThroughputDescription {
    #[serde(rename = "ReadUnitsPerSecond", skip_serializing_if = "Option::is_none")]
    pub read_units_per_second: Option<u64>,
    #[serde(rename = "WriteUnitsPerSecond", skip_serializing_if = "Option::is_none")]
    pub write_units_per_second: Option<u64>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<TableStatus>,
}

pub use unchecked::TagResourceInput;

#[derive(Debug, Default, Serialize)]
pub struct TimeToLiveDescription {
    #[serde(rename = "TimeToLiveStatus", skip_serializing_if = "Option::is_none")]
    pub time_to_live_status: Option<TimeToLiveStatus>,
    #[serde(rename = "AttributeName", skip_serializing_if = "Option::is_none")]
    pub attribute_name: Option<String>,
}

enumeration!(TimeToLiveStatus {
    Enabling = "ENABLING",
    Disabling = "DISABLING",
    Enabled = "ENABLED",
    Disabled = "DISABLED",
});

pub use unchecked::UntagResourceInput;

pub use unchecked::UpdateContinuousBackupsInput;

#[derive(Debug, Default, Serialize)]
pub struct UpdateContinuousBackupsOutput {
    #[serde(rename = "ContinuousBackupsDescription", skip_serializing_if = "Option::is_none")]
    pub continuous_backups_description: Option<ContinuousBackupsDescription>,
}

#[derive(Debug, Default, Serialize)]
pub struct UpdateTableOutput {
    #[serde(rename = "TableDescription", skip_serializing_if = "Option::is_none")]
    pub table_description: Option<TableDescription>,
}

pub use unchecked::UpdateTimeToLiveInput;

#[derive(Debug, Default, Serialize)]
pub struct UpdateTimeToLiveOutput {
    #[serde(rename = "TimeToLiveSpecification", skip_serializing_if = "Option::is_none")]
    pub time_to_live_specification: Option<crate::ops::table_settings::TimeToLiveSpecification>,
}

impl validation::Validate for CreateTableInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for CreateTableInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DeleteTableInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DeleteTableInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DescribeContinuousBackupsInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DescribeContinuousBackupsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DescribeTableInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DescribeTableInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for DescribeTimeToLiveInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for DescribeTimeToLiveInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for ListTablesInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListTablesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for ListTagsOfResourceInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for ListTagsOfResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for TagResourceInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for TagResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for UntagResourceInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for UntagResourceInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for UpdateContinuousBackupsInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for UpdateContinuousBackupsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

impl validation::Validate for UpdateTimeToLiveInput {
    type Unchecked = Self;

    #[inline]
    fn validate(unchecked: Self, _: &validation::MemberPath, _: &mut validation::Violations) -> Option<Self> {
        Some(unchecked)
    }
}

impl validation::ValidatedRequest for UpdateTimeToLiveInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = crate::SERVICE.invalid;
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Debug, Default, Deserialize)]
    pub struct CreateTableInput {
        #[serde(rename = "AttributeDefinitions", default)]
        pub attribute_definitions: Vec<crate::table::keys::AttributeDefinition>,
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "KeySchema")]
        pub key_schema: Option<Vec<crate::table::keys::KeySchemaElement>>,
        #[serde(rename = "LocalSecondaryIndexes", default)]
        pub local_secondary_indexes: Vec<crate::table::index::SecondaryIndex>,
        #[serde(rename = "GlobalSecondaryIndexes", default)]
        pub global_secondary_indexes: Vec<crate::table::index::SecondaryIndex>,
        #[serde(rename = "BillingMode")]
        pub billing_mode: Option<String>,
        #[serde(rename = "ProvisionedThroughput")]
        pub provisioned_throughput: Option<crate::table::capacity::ProvisionedCapacity>,
        #[serde(rename = "StreamSpecification")]
        pub stream_specification: Option<StreamSpecification>,
        #[serde(rename = "SSESpecification")]
        pub sse_specification: Option<SseSpecification>,
        #[serde(rename = "Tags", default)]
        pub tags: Vec<api_wire::tags::WireTag>,
        #[serde(rename = "TableClass")]
        pub table_class: Option<String>,
        #[serde(rename = "DeletionProtectionEnabled")]
        pub deletion_protection_enabled: Option<bool>,
        #[serde(rename = "WarmThroughput")]
        pub warm_throughput: Option<crate::table::capacity::WarmCapacity>,
        #[serde(rename = "ResourcePolicy")]
        pub resource_policy: Option<serde::de::IgnoredAny>,
        #[serde(rename = "OnDemandThroughput")]
        pub on_demand_throughput: Option<crate::table::capacity::OnDemandCapacity>,
        #[serde(rename = "GlobalTableSourceArn")]
        pub global_table_source_arn: Option<serde::de::IgnoredAny>,
        #[serde(rename = "GlobalTableSettingsReplicationMode")]
        pub global_table_settings_replication_mode: Option<String>,
        #[serde(rename = "VectorIndexes")]
        pub vector_indexes: Option<serde::de::IgnoredAny>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DeleteTableInput {
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DescribeContinuousBackupsInput {
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DescribeTableInput {
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct DescribeTimeToLiveInput {
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListTablesInput {
        #[serde(rename = "ExclusiveStartTableName")]
        pub exclusive_start_table_name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct ListTagsOfResourceInput {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct SseSpecification {
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "SSEType")]
        pub sse_type: Option<String>,
        #[serde(rename = "KMSMasterKeyId")]
        pub kms_master_key_id: Option<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct StreamSpecification {
        #[serde(rename = "StreamEnabled", default)]
        pub stream_enabled: bool,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct TagResourceInput {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "Tags", default)]
        pub tags: Vec<api_wire::tags::WireTag>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct UntagResourceInput {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "TagKeys", default)]
        pub tag_keys: Vec<String>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct UpdateContinuousBackupsInput {
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "PointInTimeRecoverySpecification")]
        pub point_in_time_recovery_specification: Option<crate::ops::table_settings::RecoverySpecification>,
    }

    #[derive(Debug, Default, Deserialize)]
    pub struct UpdateTimeToLiveInput {
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "TimeToLiveSpecification")]
        pub time_to_live_specification: Option<crate::ops::table_settings::TimeToLiveSpecification>,
    }
}
