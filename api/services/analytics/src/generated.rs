//! The wire types of `kinesisanalyticsv2-2018-05-23`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AddApplicationCloudWatchLoggingOption { on_resource: false, has_result: true, members: &[] }
    AddApplicationVpcConfiguration { on_resource: false, has_result: true, members: &[] }
    CreateApplication { on_resource: false, has_result: true, members: &[] }
    CreateApplicationPresignedUrl { on_resource: false, has_result: true, members: &[] }
    CreateApplicationSnapshot { on_resource: false, has_result: true, members: &[] }
    DeleteApplication { on_resource: false, has_result: true, members: &[] }
    DeleteApplicationCloudWatchLoggingOption { on_resource: false, has_result: true, members: &[] }
    DeleteApplicationSnapshot { on_resource: false, has_result: true, members: &[] }
    DeleteApplicationVpcConfiguration { on_resource: false, has_result: true, members: &[] }
    DescribeApplication { on_resource: false, has_result: true, members: &[] }
    DescribeApplicationOperation { on_resource: false, has_result: true, members: &[] }
    DescribeApplicationSnapshot { on_resource: false, has_result: true, members: &[] }
    DescribeApplicationVersion { on_resource: false, has_result: true, members: &[] }
    DiscoverInputSchema { on_resource: false, has_result: true, members: &[] }
    ListApplicationOperations { on_resource: false, has_result: true, members: &[] }
    ListApplicationSnapshots { on_resource: false, has_result: true, members: &[] }
    ListApplicationVersions { on_resource: false, has_result: true, members: &[] }
    ListApplications { on_resource: false, has_result: true, members: &[] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[] }
    PutApplicationLogs { on_resource: false, has_result: false, members: &[] }
    ReadApplicationCode { on_resource: false, has_result: false, members: &[] }
    RollbackApplication { on_resource: false, has_result: true, members: &[] }
    RunnerHeartbeat { on_resource: false, has_result: false, members: &[] }
    StartApplication { on_resource: false, has_result: true, members: &[] }
    StopApplication { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: true, members: &[] }
    UntagResource { on_resource: false, has_result: true, members: &[] }
    UpdateApplication { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AddApplicationCloudWatchLoggingOption => add_application_cloud_watch_logging_option,
            AddApplicationVpcConfiguration => add_application_vpc_configuration,
            CreateApplication => create_application,
            CreateApplicationPresignedUrl => create_application_presigned_url,
            CreateApplicationSnapshot => create_application_snapshot,
            DeleteApplication => delete_application,
            DeleteApplicationCloudWatchLoggingOption => delete_application_cloud_watch_logging_option,
            DeleteApplicationSnapshot => delete_application_snapshot,
            DeleteApplicationVpcConfiguration => delete_application_vpc_configuration,
            DescribeApplication => describe_application,
            DescribeApplicationOperation => describe_application_operation,
            DescribeApplicationSnapshot => describe_application_snapshot,
            DescribeApplicationVersion => describe_application_version,
            DiscoverInputSchema => discover_input_schema,
            ListApplicationOperations => list_application_operations,
            ListApplicationSnapshots => list_application_snapshots,
            ListApplicationVersions => list_application_versions,
            ListApplications => list_applications,
            ListTagsForResource => list_tags_for_resource,
            PutApplicationLogs => put_application_logs,
            ReadApplicationCode => read_application_code,
            RollbackApplication => rollback_application,
            RunnerHeartbeat => runner_heartbeat,
            StartApplication => start_application,
            StopApplication => stop_application,
            TagResource => tag_resource,
            UntagResource => untag_resource,
            UpdateApplication => update_application,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static CODE_VALIDATION: ErrorSpec = ErrorSpec::sender("CodeValidationException");
    pub static CONCURRENT_MODIFICATION: ErrorSpec = ErrorSpec::sender("ConcurrentModificationException");
    pub static INVALID_APPLICATION_CONFIGURATION: ErrorSpec = ErrorSpec::sender("InvalidApplicationConfigurationException");
    pub static INVALID_ARGUMENT: ErrorSpec = ErrorSpec::sender("InvalidArgumentException");
    pub static INVALID_REQUEST: ErrorSpec = ErrorSpec::sender("InvalidRequestException");
    pub static LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("LimitExceededException");
    pub static RESOURCE_IN_USE: ErrorSpec = ErrorSpec::sender("ResourceInUseException");
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException");
    pub static RESOURCE_PROVISIONED_THROUGHPUT_EXCEEDED: ErrorSpec = ErrorSpec::sender("ResourceProvisionedThroughputExceededException");
    pub static SERVICE_UNAVAILABLE: ErrorSpec = ErrorSpec::sender("ServiceUnavailableException").receiver(500);
    pub static TOO_MANY_TAGS: ErrorSpec = ErrorSpec::sender("TooManyTagsException");
    pub static UNABLE_TO_DETECT_SCHEMA: ErrorSpec = ErrorSpec::sender("UnableToDetectSchemaException");
    pub static UNSUPPORTED_OPERATION: ErrorSpec = ErrorSpec::sender("UnsupportedOperationException");
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddApplicationCloudWatchLoggingOptionRequest {
    pub application_name: String,
    pub current_application_version_id: Option<u64>,
    pub cloud_watch_logging_option: CloudWatchLoggingOption,
    pub conditional_token: Option<String>,
}

impl validation::Validate for AddApplicationCloudWatchLoggingOptionRequest {
    type Unchecked = unchecked::AddApplicationCloudWatchLoggingOptionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let cloud_watch_logging_option = violations.required(at.member("cloudWatchLoggingOption"), unchecked.cloud_watch_logging_option, &rules::CLOUD_WATCH_LOGGING_OPTION);
        let conditional_token = violations.optional(at.member("conditionalToken"), unchecked.conditional_token, &rules::CONDITIONAL_TOKEN);
        let current_application_version_id = violations.optional(at.member("currentApplicationVersionId"), unchecked.current_application_version_id, &rules::APPLICATION_VERSION_ID);
        Some(Self { application_name: application_name?, current_application_version_id, cloud_watch_logging_option: cloud_watch_logging_option?, conditional_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AddApplicationCloudWatchLoggingOptionResponse {
    #[serde(rename = "ApplicationARN", skip_serializing_if = "Option::is_none")]
    pub application_arn: Option<String>,
    #[serde(rename = "ApplicationVersionId", skip_serializing_if = "Option::is_none")]
    pub application_version_id: Option<u64>,
    #[serde(rename = "CloudWatchLoggingOptionDescriptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_option_descriptions: Option<Vec<CloudWatchLoggingOptionDescription>>,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddApplicationVpcConfigurationRequest {
    pub application_name: String,
    pub current_application_version_id: Option<u64>,
    pub vpc_configuration: VpcConfiguration,
    pub conditional_token: Option<String>,
}

impl validation::Validate for AddApplicationVpcConfigurationRequest {
    type Unchecked = unchecked::AddApplicationVpcConfigurationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let conditional_token = violations.optional(at.member("conditionalToken"), unchecked.conditional_token, &rules::CONDITIONAL_TOKEN);
        let current_application_version_id = violations.optional(at.member("currentApplicationVersionId"), unchecked.current_application_version_id, &rules::APPLICATION_VERSION_ID);
        let vpc_configuration = violations.required(at.member("vpcConfiguration"), unchecked.vpc_configuration, &rules::VPC_CONFIGURATION);
        Some(Self { application_name: application_name?, current_application_version_id, vpc_configuration: vpc_configuration?, conditional_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AddApplicationVpcConfigurationResponse {
    #[serde(rename = "ApplicationARN", skip_serializing_if = "Option::is_none")]
    pub application_arn: Option<String>,
    #[serde(rename = "ApplicationVersionId", skip_serializing_if = "Option::is_none")]
    pub application_version_id: Option<u64>,
    #[serde(rename = "VpcConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub vpc_configuration_description: Option<VpcConfigurationDescription>,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationCodeConfiguration {
    pub code_content: Option<CodeContent>,
    pub code_content_type: CodeContentType,
}

impl validation::Validate for ApplicationCodeConfiguration {
    type Unchecked = unchecked::ApplicationCodeConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let code_content = violations.optional(at.member("codeContent"), unchecked.code_content, &rules::CODE_CONTENT);
        let code_content_type = violations.required(at.member("codeContentType"), unchecked.code_content_type, &rules::CODE_CONTENT_TYPE);
        Some(Self { code_content, code_content_type: code_content_type? })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationCodeConfigurationDescription {
    #[serde(rename = "CodeContentType")]
    pub code_content_type: CodeContentType,
    #[serde(rename = "CodeContentDescription", skip_serializing_if = "Option::is_none")]
    pub code_content_description: Option<CodeContentDescription>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationCodeConfigurationUpdate {
    pub code_content_type_update: Option<CodeContentType>,
    pub code_content_update: Option<CodeContentUpdate>,
}

impl validation::Validate for ApplicationCodeConfigurationUpdate {
    type Unchecked = unchecked::ApplicationCodeConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let code_content_type_update = violations.optional(at.member("codeContentTypeUpdate"), unchecked.code_content_type_update, &rules::CODE_CONTENT_TYPE);
        let code_content_update = violations.optional(at.member("codeContentUpdate"), unchecked.code_content_update, &rules::CODE_CONTENT_UPDATE);
        Some(Self { code_content_type_update, code_content_update })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationConfiguration {
    pub sql_application_configuration: Option<SqlApplicationConfiguration>,
    pub flink_application_configuration: Option<FlinkApplicationConfiguration>,
    pub environment_properties: Option<EnvironmentProperties>,
    pub application_code_configuration: Option<ApplicationCodeConfiguration>,
    pub application_snapshot_configuration: Option<ApplicationSnapshotConfiguration>,
    pub application_system_rollback_configuration: Option<ApplicationSystemRollbackConfiguration>,
    pub vpc_configurations: Option<Vec<VpcConfiguration>>,
    pub zeppelin_application_configuration: Option<ZeppelinApplicationConfiguration>,
    pub application_encryption_configuration: Option<ApplicationEncryptionConfiguration>,
}

impl validation::Validate for ApplicationConfiguration {
    type Unchecked = unchecked::ApplicationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_code_configuration = violations.optional(at.member("applicationCodeConfiguration"), unchecked.application_code_configuration, &rules::APPLICATION_CODE_CONFIGURATION);
        let application_encryption_configuration = violations.optional(at.member("applicationEncryptionConfiguration"), unchecked.application_encryption_configuration, &rules::APPLICATION_ENCRYPTION_CONFIGURATION);
        let application_snapshot_configuration = violations.optional(at.member("applicationSnapshotConfiguration"), unchecked.application_snapshot_configuration, &rules::APPLICATION_SNAPSHOT_CONFIGURATION);
        let application_system_rollback_configuration = violations.optional(at.member("applicationSystemRollbackConfiguration"), unchecked.application_system_rollback_configuration, &rules::APPLICATION_SYSTEM_ROLLBACK_CONFIGURATION);
        let environment_properties = violations.optional(at.member("environmentProperties"), unchecked.environment_properties, &rules::ENVIRONMENT_PROPERTIES);
        let flink_application_configuration = violations.optional(at.member("flinkApplicationConfiguration"), unchecked.flink_application_configuration, &rules::FLINK_APPLICATION_CONFIGURATION);
        let sql_application_configuration = violations.optional(at.member("sqlApplicationConfiguration"), unchecked.sql_application_configuration, &rules::SQL_APPLICATION_CONFIGURATION);
        let vpc_configurations = violations.optional(at.member("vpcConfigurations"), unchecked.vpc_configurations, &rules::VPC_CONFIGURATIONS);
        let zeppelin_application_configuration = violations.optional(at.member("zeppelinApplicationConfiguration"), unchecked.zeppelin_application_configuration, &rules::ZEPPELIN_APPLICATION_CONFIGURATION);
        Some(Self { sql_application_configuration, flink_application_configuration, environment_properties, application_code_configuration, application_snapshot_configuration, application_system_rollback_configuration, vpc_configurations, zeppelin_application_configuration, application_encryption_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ApplicationConfigurationDescription {
    #[serde(rename = "ApplicationCodeConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_code_configuration_description: Option<ApplicationCodeConfigurationDescription>,
    #[serde(rename = "RunConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub run_configuration_description: Option<RunConfigurationDescription>,
    #[serde(rename = "FlinkApplicationConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub flink_application_configuration_description: Option<FlinkApplicationConfigurationDescription>,
    #[serde(rename = "EnvironmentPropertyDescriptions", skip_serializing_if = "Option::is_none")]
    pub environment_property_descriptions: Option<EnvironmentPropertyDescriptions>,
    #[serde(rename = "ApplicationSnapshotConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_snapshot_configuration_description: Option<ApplicationSnapshotConfigurationDescription>,
    #[serde(rename = "ApplicationSystemRollbackConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_system_rollback_configuration_description: Option<ApplicationSystemRollbackConfigurationDescription>,
    #[serde(rename = "VpcConfigurationDescriptions", skip_serializing_if = "Option::is_none")]
    pub vpc_configuration_descriptions: Option<Vec<VpcConfigurationDescription>>,
    #[serde(rename = "ApplicationEncryptionConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_encryption_configuration_description: Option<ApplicationEncryptionConfigurationDescription>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationConfigurationUpdate {
    pub sql_application_configuration_update: Option<SqlApplicationConfigurationUpdate>,
    pub application_code_configuration_update: Option<ApplicationCodeConfigurationUpdate>,
    pub flink_application_configuration_update: Option<FlinkApplicationConfigurationUpdate>,
    pub environment_property_updates: Option<EnvironmentPropertyUpdates>,
    pub application_snapshot_configuration_update: Option<ApplicationSnapshotConfigurationUpdate>,
    pub application_system_rollback_configuration_update: Option<ApplicationSystemRollbackConfigurationUpdate>,
    pub vpc_configuration_updates: Option<Vec<VpcConfigurationUpdate>>,
    pub zeppelin_application_configuration_update: Option<ZeppelinApplicationConfigurationUpdate>,
    pub application_encryption_configuration_update: Option<ApplicationEncryptionConfigurationUpdate>,
}

impl validation::Validate for ApplicationConfigurationUpdate {
    type Unchecked = unchecked::ApplicationConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_code_configuration_update = violations.optional(at.member("applicationCodeConfigurationUpdate"), unchecked.application_code_configuration_update, &rules::APPLICATION_CODE_CONFIGURATION_UPDATE);
        let application_encryption_configuration_update = violations.optional(at.member("applicationEncryptionConfigurationUpdate"), unchecked.application_encryption_configuration_update, &rules::APPLICATION_ENCRYPTION_CONFIGURATION_UPDATE);
        let application_snapshot_configuration_update = violations.optional(at.member("applicationSnapshotConfigurationUpdate"), unchecked.application_snapshot_configuration_update, &rules::APPLICATION_SNAPSHOT_CONFIGURATION_UPDATE);
        let application_system_rollback_configuration_update = violations.optional(at.member("applicationSystemRollbackConfigurationUpdate"), unchecked.application_system_rollback_configuration_update, &rules::APPLICATION_SYSTEM_ROLLBACK_CONFIGURATION_UPDATE);
        let environment_property_updates = violations.optional(at.member("environmentPropertyUpdates"), unchecked.environment_property_updates, &rules::ENVIRONMENT_PROPERTY_UPDATES);
        let flink_application_configuration_update = violations.optional(at.member("flinkApplicationConfigurationUpdate"), unchecked.flink_application_configuration_update, &rules::FLINK_APPLICATION_CONFIGURATION_UPDATE);
        let sql_application_configuration_update = violations.optional(at.member("sqlApplicationConfigurationUpdate"), unchecked.sql_application_configuration_update, &rules::SQL_APPLICATION_CONFIGURATION_UPDATE);
        let vpc_configuration_updates = violations.optional(at.member("vpcConfigurationUpdates"), unchecked.vpc_configuration_updates, &rules::VPC_CONFIGURATION_UPDATES);
        let zeppelin_application_configuration_update = violations.optional(at.member("zeppelinApplicationConfigurationUpdate"), unchecked.zeppelin_application_configuration_update, &rules::ZEPPELIN_APPLICATION_CONFIGURATION_UPDATE);
        Some(Self { sql_application_configuration_update, application_code_configuration_update, flink_application_configuration_update, environment_property_updates, application_snapshot_configuration_update, application_system_rollback_configuration_update, vpc_configuration_updates, zeppelin_application_configuration_update, application_encryption_configuration_update })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationDetail {
    #[serde(rename = "ApplicationARN")]
    pub application_arn: String,
    #[serde(rename = "ApplicationDescription", skip_serializing_if = "Option::is_none")]
    pub application_description: Option<String>,
    #[serde(rename = "ApplicationName")]
    pub application_name: String,
    #[serde(rename = "RuntimeEnvironment")]
    pub runtime_environment: String,
    #[serde(rename = "ServiceExecutionRole", skip_serializing_if = "Option::is_none")]
    pub service_execution_role: Option<String>,
    #[serde(rename = "ApplicationStatus")]
    pub application_status: ApplicationStatus,
    #[serde(rename = "ApplicationVersionId")]
    pub application_version_id: u64,
    #[serde(rename = "CreateTimestamp", skip_serializing_if = "Option::is_none")]
    pub create_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastUpdateTimestamp", skip_serializing_if = "Option::is_none")]
    pub last_update_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "ApplicationConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_configuration_description: Option<ApplicationConfigurationDescription>,
    #[serde(rename = "CloudWatchLoggingOptionDescriptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_option_descriptions: Option<Vec<CloudWatchLoggingOptionDescription>>,
    #[serde(rename = "ApplicationVersionUpdatedFrom", skip_serializing_if = "Option::is_none")]
    pub application_version_updated_from: Option<u64>,
    #[serde(rename = "ApplicationVersionRolledBackFrom", skip_serializing_if = "Option::is_none")]
    pub application_version_rolled_back_from: Option<u64>,
    #[serde(rename = "ApplicationVersionCreateTimestamp", skip_serializing_if = "Option::is_none")]
    pub application_version_create_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "ConditionalToken", skip_serializing_if = "Option::is_none")]
    pub conditional_token: Option<String>,
    #[serde(rename = "ApplicationVersionRolledBackTo", skip_serializing_if = "Option::is_none")]
    pub application_version_rolled_back_to: Option<u64>,
    #[serde(rename = "ApplicationMode", skip_serializing_if = "Option::is_none")]
    pub application_mode: Option<ApplicationMode>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationEncryptionConfiguration {
    pub key_id: Option<String>,
    pub key_type: KeyType,
}

impl validation::Validate for ApplicationEncryptionConfiguration {
    type Unchecked = unchecked::ApplicationEncryptionConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id = violations.optional(at.member("keyId"), unchecked.key_id, &rules::KEY_ID);
        let key_type = violations.required(at.member("keyType"), unchecked.key_type, &rules::KEY_TYPE);
        Some(Self { key_id, key_type: key_type? })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationEncryptionConfigurationDescription {
    #[serde(rename = "KeyId", skip_serializing_if = "Option::is_none")]
    pub key_id: Option<String>,
    #[serde(rename = "KeyType")]
    pub key_type: KeyType,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationEncryptionConfigurationUpdate {
    pub key_id_update: Option<String>,
    pub key_type_update: KeyType,
}

impl validation::Validate for ApplicationEncryptionConfigurationUpdate {
    type Unchecked = unchecked::ApplicationEncryptionConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let key_id_update = violations.optional(at.member("keyIdUpdate"), unchecked.key_id_update, &rules::KEY_ID);
        let key_type_update = violations.required(at.member("keyTypeUpdate"), unchecked.key_type_update, &rules::KEY_TYPE);
        Some(Self { key_id_update, key_type_update: key_type_update? })
    }
}

enumeration!(ApplicationMode {
    Streaming = "STREAMING",
    Interactive = "INTERACTIVE",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ApplicationOperationInfo {
    #[serde(rename = "Operation", skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
    #[serde(rename = "StartTime", skip_serializing_if = "Option::is_none")]
    pub start_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "EndTime", skip_serializing_if = "Option::is_none")]
    pub end_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "OperationStatus", skip_serializing_if = "Option::is_none")]
    pub operation_status: Option<OperationStatus>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationOperationInfoDetails {
    #[serde(rename = "Operation")]
    pub operation: String,
    #[serde(rename = "StartTime")]
    pub start_time: api_wire::timestamp::Timestamp,
    #[serde(rename = "EndTime", skip_serializing_if = "Option::is_none")]
    pub end_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "OperationStatus")]
    pub operation_status: OperationStatus,
    #[serde(rename = "ApplicationVersionChangeDetails", skip_serializing_if = "Option::is_none")]
    pub application_version_change_details: Option<ApplicationVersionChangeDetails>,
    #[serde(rename = "OperationFailureDetails", skip_serializing_if = "Option::is_none")]
    pub operation_failure_details: Option<OperationFailureDetails>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationRestoreConfiguration {
    #[serde(rename = "ApplicationRestoreType")]
    pub application_restore_type: ApplicationRestoreType,
    #[serde(rename = "SnapshotName", skip_serializing_if = "Option::is_none")]
    pub snapshot_name: Option<String>,
    #[serde(rename = "SnapshotArn", skip_serializing_if = "Option::is_none")]
    pub snapshot_arn: Option<String>,
}

impl validation::Validate for ApplicationRestoreConfiguration {
    type Unchecked = unchecked::ApplicationRestoreConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_restore_type = violations.required(at.member("applicationRestoreType"), unchecked.application_restore_type, &rules::APPLICATION_RESTORE_TYPE);
        let snapshot_arn = violations.optional(at.member("snapshotArn"), unchecked.snapshot_arn, &rules::SNAPSHOT_ARN);
        let snapshot_name = violations.optional(at.member("snapshotName"), unchecked.snapshot_name, &rules::SNAPSHOT_NAME);
        Some(Self { application_restore_type: application_restore_type?, snapshot_name, snapshot_arn })
    }
}

enumeration!(ApplicationRestoreType {
    SkipRestoreFromSnapshot = "SKIP_RESTORE_FROM_SNAPSHOT",
    RestoreFromLatestSnapshot = "RESTORE_FROM_LATEST_SNAPSHOT",
    RestoreFromCustomSnapshot = "RESTORE_FROM_CUSTOM_SNAPSHOT",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationSnapshotConfiguration {
    pub snapshots_enabled: bool,
    pub snapshot_mode: Option<SnapshotMode>,
}

impl validation::Validate for ApplicationSnapshotConfiguration {
    type Unchecked = unchecked::ApplicationSnapshotConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let snapshot_mode = violations.optional(at.member("snapshotMode"), unchecked.snapshot_mode, &rules::SNAPSHOT_MODE);
        let snapshots_enabled = violations.required(at.member("snapshotsEnabled"), unchecked.snapshots_enabled, &rules::BOOLEAN_OBJECT);
        Some(Self { snapshots_enabled: snapshots_enabled?, snapshot_mode })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ApplicationSnapshotConfigurationDescription {
    #[serde(rename = "SnapshotsEnabled")]
    pub snapshots_enabled: bool,
    #[serde(rename = "SnapshotMode", skip_serializing_if = "Option::is_none")]
    pub snapshot_mode: Option<SnapshotMode>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationSnapshotConfigurationUpdate {
    pub snapshots_enabled_update: bool,
    pub snapshot_mode_update: Option<SnapshotMode>,
}

impl validation::Validate for ApplicationSnapshotConfigurationUpdate {
    type Unchecked = unchecked::ApplicationSnapshotConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let snapshot_mode_update = violations.optional(at.member("snapshotModeUpdate"), unchecked.snapshot_mode_update, &rules::SNAPSHOT_MODE);
        let snapshots_enabled_update = violations.required(at.member("snapshotsEnabledUpdate"), unchecked.snapshots_enabled_update, &rules::BOOLEAN_OBJECT);
        Some(Self { snapshots_enabled_update: snapshots_enabled_update?, snapshot_mode_update })
    }
}

enumeration!(ApplicationStatus {
    Deleting = "DELETING",
    Starting = "STARTING",
    Stopping = "STOPPING",
    Ready = "READY",
    Running = "RUNNING",
    Updating = "UPDATING",
    Autoscaling = "AUTOSCALING",
    ForceStopping = "FORCE_STOPPING",
    RollingBack = "ROLLING_BACK",
    Maintenance = "MAINTENANCE",
    RolledBack = "ROLLED_BACK",
});

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationSummary {
    #[serde(rename = "ApplicationName")]
    pub application_name: String,
    #[serde(rename = "ApplicationARN")]
    pub application_arn: String,
    #[serde(rename = "ApplicationStatus")]
    pub application_status: ApplicationStatus,
    #[serde(rename = "ApplicationVersionId")]
    pub application_version_id: u64,
    #[serde(rename = "RuntimeEnvironment")]
    pub runtime_environment: String,
    #[serde(rename = "ApplicationMode", skip_serializing_if = "Option::is_none")]
    pub application_mode: Option<ApplicationMode>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationSystemRollbackConfiguration {
    pub rollback_enabled: bool,
}

impl validation::Validate for ApplicationSystemRollbackConfiguration {
    type Unchecked = unchecked::ApplicationSystemRollbackConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let rollback_enabled = violations.required(at.member("rollbackEnabled"), unchecked.rollback_enabled, &rules::BOOLEAN_OBJECT);
        Some(Self { rollback_enabled: rollback_enabled? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ApplicationSystemRollbackConfigurationDescription {
    #[serde(rename = "RollbackEnabled")]
    pub rollback_enabled: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ApplicationSystemRollbackConfigurationUpdate {
    pub rollback_enabled_update: bool,
}

impl validation::Validate for ApplicationSystemRollbackConfigurationUpdate {
    type Unchecked = unchecked::ApplicationSystemRollbackConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let rollback_enabled_update = violations.required(at.member("rollbackEnabledUpdate"), unchecked.rollback_enabled_update, &rules::BOOLEAN_OBJECT);
        Some(Self { rollback_enabled_update: rollback_enabled_update? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ApplicationVersionChangeDetails {
    #[serde(rename = "ApplicationVersionUpdatedFrom")]
    pub application_version_updated_from: u64,
    #[serde(rename = "ApplicationVersionUpdatedTo")]
    pub application_version_updated_to: u64,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ApplicationVersionSummary {
    #[serde(rename = "ApplicationVersionId")]
    pub application_version_id: u64,
    #[serde(rename = "ApplicationStatus")]
    pub application_status: ApplicationStatus,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CsvMappingParameters {
    #[serde(rename = "RecordRowDelimiter")]
    pub record_row_delimiter: String,
    #[serde(rename = "RecordColumnDelimiter")]
    pub record_column_delimiter: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CheckpointConfiguration {
    pub configuration_type: ConfigurationType,
    pub checkpointing_enabled: Option<bool>,
    pub checkpoint_interval: Option<u64>,
    pub min_pause_between_checkpoints: Option<u64>,
}

impl validation::Validate for CheckpointConfiguration {
    type Unchecked = unchecked::CheckpointConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let checkpoint_interval = violations.optional(at.member("checkpointInterval"), unchecked.checkpoint_interval, &rules::CHECKPOINT_INTERVAL);
        let checkpointing_enabled = violations.optional(at.member("checkpointingEnabled"), unchecked.checkpointing_enabled, &rules::BOOLEAN_OBJECT);
        let configuration_type = violations.required(at.member("configurationType"), unchecked.configuration_type, &rules::CONFIGURATION_TYPE);
        let min_pause_between_checkpoints = violations.optional(at.member("minPauseBetweenCheckpoints"), unchecked.min_pause_between_checkpoints, &rules::MIN_PAUSE_BETWEEN_CHECKPOINTS);
        Some(Self { configuration_type: configuration_type?, checkpointing_enabled, checkpoint_interval, min_pause_between_checkpoints })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CheckpointConfigurationDescription {
    #[serde(rename = "ConfigurationType", skip_serializing_if = "Option::is_none")]
    pub configuration_type: Option<ConfigurationType>,
    #[serde(rename = "CheckpointingEnabled", skip_serializing_if = "Option::is_none")]
    pub checkpointing_enabled: Option<bool>,
    #[serde(rename = "CheckpointInterval", skip_serializing_if = "Option::is_none")]
    pub checkpoint_interval: Option<u64>,
    #[serde(rename = "MinPauseBetweenCheckpoints", skip_serializing_if = "Option::is_none")]
    pub min_pause_between_checkpoints: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CheckpointConfigurationUpdate {
    pub configuration_type_update: Option<ConfigurationType>,
    pub checkpointing_enabled_update: Option<bool>,
    pub checkpoint_interval_update: Option<u64>,
    pub min_pause_between_checkpoints_update: Option<u64>,
}

impl validation::Validate for CheckpointConfigurationUpdate {
    type Unchecked = unchecked::CheckpointConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let checkpoint_interval_update = violations.optional(at.member("checkpointIntervalUpdate"), unchecked.checkpoint_interval_update, &rules::CHECKPOINT_INTERVAL);
        let checkpointing_enabled_update = violations.optional(at.member("checkpointingEnabledUpdate"), unchecked.checkpointing_enabled_update, &rules::BOOLEAN_OBJECT);
        let configuration_type_update = violations.optional(at.member("configurationTypeUpdate"), unchecked.configuration_type_update, &rules::CONFIGURATION_TYPE);
        let min_pause_between_checkpoints_update = violations.optional(at.member("minPauseBetweenCheckpointsUpdate"), unchecked.min_pause_between_checkpoints_update, &rules::MIN_PAUSE_BETWEEN_CHECKPOINTS);
        Some(Self { configuration_type_update, checkpointing_enabled_update, checkpoint_interval_update, min_pause_between_checkpoints_update })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CloudWatchLoggingOption {
    pub log_stream_arn: String,
}

impl validation::Validate for CloudWatchLoggingOption {
    type Unchecked = unchecked::CloudWatchLoggingOption;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let log_stream_arn = violations.required(at.member("logStreamARN"), unchecked.log_stream_arn, &rules::LOG_STREAM_ARN);
        Some(Self { log_stream_arn: log_stream_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CloudWatchLoggingOptionDescription {
    #[serde(rename = "CloudWatchLoggingOptionId", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_option_id: Option<String>,
    #[serde(rename = "LogStreamARN")]
    pub log_stream_arn: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CloudWatchLoggingOptionUpdate {
    pub cloud_watch_logging_option_id: String,
    pub log_stream_arn_update: Option<String>,
}

impl validation::Validate for CloudWatchLoggingOptionUpdate {
    type Unchecked = unchecked::CloudWatchLoggingOptionUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let cloud_watch_logging_option_id = violations.required(at.member("cloudWatchLoggingOptionId"), unchecked.cloud_watch_logging_option_id, &rules::ID);
        let log_stream_arn_update = violations.optional(at.member("logStreamARNUpdate"), unchecked.log_stream_arn_update, &rules::LOG_STREAM_ARN);
        Some(Self { cloud_watch_logging_option_id: cloud_watch_logging_option_id?, log_stream_arn_update })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CodeContent {
    pub text_content: Option<String>,
    pub zip_file_content: Option<api_wire::types::Blob>,
    pub s3_content_location: Option<S3ContentLocation>,
}

impl validation::Validate for CodeContent {
    type Unchecked = unchecked::CodeContent;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let s3_content_location = violations.optional(at.member("s3ContentLocation"), unchecked.s3_content_location, &rules::S3_CONTENT_LOCATION);
        let text_content = violations.optional(at.member("textContent"), unchecked.text_content, &rules::TEXT_CONTENT);
        let zip_file_content = violations.optional(at.member("zipFileContent"), unchecked.zip_file_content, &rules::ZIP_FILE_CONTENT);
        Some(Self { text_content, zip_file_content, s3_content_location })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CodeContentDescription {
    #[serde(rename = "TextContent", skip_serializing_if = "Option::is_none")]
    pub text_content: Option<String>,
    #[serde(rename = "CodeMD5", skip_serializing_if = "Option::is_none")]
    pub code_md5: Option<String>,
    #[serde(rename = "CodeSize", skip_serializing_if = "Option::is_none")]
    pub code_size: Option<u64>,
    #[serde(rename = "S3ApplicationCodeLocationDescription", skip_serializing_if = "Option::is_none")]
    pub s3_application_code_location_description: Option<S3ApplicationCodeLocationDescription>,
}

enumeration!(CodeContentType {
    Plaintext = "PLAINTEXT",
    Zipfile = "ZIPFILE",
});

#[derive(Clone, Debug, PartialEq)]
pub struct CodeContentUpdate {
    pub text_content_update: Option<String>,
    pub zip_file_content_update: Option<api_wire::types::Blob>,
    pub s3_content_location_update: Option<S3ContentLocationUpdate>,
}

impl validation::Validate for CodeContentUpdate {
    type Unchecked = unchecked::CodeContentUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let s3_content_location_update = violations.optional(at.member("s3ContentLocationUpdate"), unchecked.s3_content_location_update, &rules::S3_CONTENT_LOCATION_UPDATE);
        let text_content_update = violations.optional(at.member("textContentUpdate"), unchecked.text_content_update, &rules::TEXT_CONTENT);
        let zip_file_content_update = violations.optional(at.member("zipFileContentUpdate"), unchecked.zip_file_content_update, &rules::ZIP_FILE_CONTENT);
        Some(Self { text_content_update, zip_file_content_update, s3_content_location_update })
    }
}

enumeration!(ConfigurationType {
    Default = "DEFAULT",
    Custom = "CUSTOM",
});

#[derive(Clone, Debug, PartialEq)]
pub struct CreateApplicationPresignedUrlRequest {
    pub application_name: String,
    pub url_type: UrlType,
    pub session_expiration_duration_in_seconds: Option<u64>,
}

impl validation::Validate for CreateApplicationPresignedUrlRequest {
    type Unchecked = unchecked::CreateApplicationPresignedUrlRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let session_expiration_duration_in_seconds = violations.optional(at.member("sessionExpirationDurationInSeconds"), unchecked.session_expiration_duration_in_seconds, &rules::SESSION_EXPIRATION_DURATION_IN_SECONDS);
        let url_type = violations.required(at.member("urlType"), unchecked.url_type, &rules::URL_TYPE);
        Some(Self { application_name: application_name?, url_type: url_type?, session_expiration_duration_in_seconds })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateApplicationPresignedUrlResponse {
    #[serde(rename = "AuthorizedUrl", skip_serializing_if = "Option::is_none")]
    pub authorized_url: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateApplicationRequest {
    pub application_name: String,
    pub application_description: Option<String>,
    pub runtime_environment: String,
    pub service_execution_role: String,
    pub application_configuration: Option<ApplicationConfiguration>,
    pub cloud_watch_logging_options: Option<Vec<CloudWatchLoggingOption>>,
    pub tags: Option<Vec<Tag>>,
    pub application_mode: Option<ApplicationMode>,
}

impl validation::Validate for CreateApplicationRequest {
    type Unchecked = unchecked::CreateApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_configuration = violations.optional(at.member("applicationConfiguration"), unchecked.application_configuration, &rules::APPLICATION_CONFIGURATION);
        let application_description = violations.optional(at.member("applicationDescription"), unchecked.application_description, &rules::APPLICATION_DESCRIPTION);
        let application_mode = violations.optional(at.member("applicationMode"), unchecked.application_mode, &rules::APPLICATION_MODE);
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let cloud_watch_logging_options = violations.optional(at.member("cloudWatchLoggingOptions"), unchecked.cloud_watch_logging_options, &rules::CLOUD_WATCH_LOGGING_OPTIONS);
        let runtime_environment = violations.required(at.member("runtimeEnvironment"), unchecked.runtime_environment, &rules::RUNTIME_ENVIRONMENT);
        let service_execution_role = violations.required(at.member("serviceExecutionRole"), unchecked.service_execution_role, &rules::ROLE_ARN);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { application_name: application_name?, application_description, runtime_environment: runtime_environment?, service_execution_role: service_execution_role?, application_configuration, cloud_watch_logging_options, tags, application_mode })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct CreateApplicationResponse {
    #[serde(rename = "ApplicationDetail")]
    pub application_detail: ApplicationDetail,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateApplicationSnapshotRequest {
    pub application_name: String,
    pub snapshot_name: String,
}

impl validation::Validate for CreateApplicationSnapshotRequest {
    type Unchecked = unchecked::CreateApplicationSnapshotRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let snapshot_name = violations.required(at.member("snapshotName"), unchecked.snapshot_name, &rules::SNAPSHOT_NAME);
        Some(Self { application_name: application_name?, snapshot_name: snapshot_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateApplicationSnapshotResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteApplicationCloudWatchLoggingOptionRequest {
    pub application_name: String,
    pub current_application_version_id: Option<u64>,
    pub cloud_watch_logging_option_id: String,
    pub conditional_token: Option<String>,
}

impl validation::Validate for DeleteApplicationCloudWatchLoggingOptionRequest {
    type Unchecked = unchecked::DeleteApplicationCloudWatchLoggingOptionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let cloud_watch_logging_option_id = violations.required(at.member("cloudWatchLoggingOptionId"), unchecked.cloud_watch_logging_option_id, &rules::ID);
        let conditional_token = violations.optional(at.member("conditionalToken"), unchecked.conditional_token, &rules::CONDITIONAL_TOKEN);
        let current_application_version_id = violations.optional(at.member("currentApplicationVersionId"), unchecked.current_application_version_id, &rules::APPLICATION_VERSION_ID);
        Some(Self { application_name: application_name?, current_application_version_id, cloud_watch_logging_option_id: cloud_watch_logging_option_id?, conditional_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteApplicationCloudWatchLoggingOptionResponse {
    #[serde(rename = "ApplicationARN", skip_serializing_if = "Option::is_none")]
    pub application_arn: Option<String>,
    #[serde(rename = "ApplicationVersionId", skip_serializing_if = "Option::is_none")]
    pub application_version_id: Option<u64>,
    #[serde(rename = "CloudWatchLoggingOptionDescriptions", skip_serializing_if = "Option::is_none")]
    pub cloud_watch_logging_option_descriptions: Option<Vec<CloudWatchLoggingOptionDescription>>,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteApplicationRequest {
    pub application_name: String,
    pub create_timestamp: api_wire::timestamp::Timestamp,
}

impl validation::Validate for DeleteApplicationRequest {
    type Unchecked = unchecked::DeleteApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let create_timestamp = violations.required(at.member("createTimestamp"), unchecked.create_timestamp, &rules::TIMESTAMP);
        Some(Self { application_name: application_name?, create_timestamp: create_timestamp? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteApplicationResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteApplicationSnapshotRequest {
    pub application_name: String,
    pub snapshot_name: String,
    pub snapshot_creation_timestamp: api_wire::timestamp::Timestamp,
}

impl validation::Validate for DeleteApplicationSnapshotRequest {
    type Unchecked = unchecked::DeleteApplicationSnapshotRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let snapshot_creation_timestamp = violations.required(at.member("snapshotCreationTimestamp"), unchecked.snapshot_creation_timestamp, &rules::TIMESTAMP);
        let snapshot_name = violations.required(at.member("snapshotName"), unchecked.snapshot_name, &rules::SNAPSHOT_NAME);
        Some(Self { application_name: application_name?, snapshot_name: snapshot_name?, snapshot_creation_timestamp: snapshot_creation_timestamp? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteApplicationSnapshotResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteApplicationVpcConfigurationRequest {
    pub application_name: String,
    pub current_application_version_id: Option<u64>,
    pub vpc_configuration_id: String,
    pub conditional_token: Option<String>,
}

impl validation::Validate for DeleteApplicationVpcConfigurationRequest {
    type Unchecked = unchecked::DeleteApplicationVpcConfigurationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let conditional_token = violations.optional(at.member("conditionalToken"), unchecked.conditional_token, &rules::CONDITIONAL_TOKEN);
        let current_application_version_id = violations.optional(at.member("currentApplicationVersionId"), unchecked.current_application_version_id, &rules::APPLICATION_VERSION_ID);
        let vpc_configuration_id = violations.required(at.member("vpcConfigurationId"), unchecked.vpc_configuration_id, &rules::ID);
        Some(Self { application_name: application_name?, current_application_version_id, vpc_configuration_id: vpc_configuration_id?, conditional_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteApplicationVpcConfigurationResponse {
    #[serde(rename = "ApplicationARN", skip_serializing_if = "Option::is_none")]
    pub application_arn: Option<String>,
    #[serde(rename = "ApplicationVersionId", skip_serializing_if = "Option::is_none")]
    pub application_version_id: Option<u64>,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeApplicationOperationRequest {
    pub application_name: String,
    pub operation_id: String,
}

impl validation::Validate for DescribeApplicationOperationRequest {
    type Unchecked = unchecked::DescribeApplicationOperationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let operation_id = violations.required(at.member("operationId"), unchecked.operation_id, &rules::OPERATION_ID);
        Some(Self { application_name: application_name?, operation_id: operation_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeApplicationOperationResponse {
    #[serde(rename = "ApplicationOperationInfoDetails", skip_serializing_if = "Option::is_none")]
    pub application_operation_info_details: Option<ApplicationOperationInfoDetails>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeApplicationRequest {
    pub application_name: String,
    pub include_additional_details: Option<bool>,
}

impl validation::Validate for DescribeApplicationRequest {
    type Unchecked = unchecked::DescribeApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let include_additional_details = violations.optional(at.member("includeAdditionalDetails"), unchecked.include_additional_details, &rules::BOOLEAN_OBJECT);
        Some(Self { application_name: application_name?, include_additional_details })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DescribeApplicationResponse {
    #[serde(rename = "ApplicationDetail")]
    pub application_detail: ApplicationDetail,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeApplicationSnapshotRequest {
    pub application_name: String,
    pub snapshot_name: String,
}

impl validation::Validate for DescribeApplicationSnapshotRequest {
    type Unchecked = unchecked::DescribeApplicationSnapshotRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let snapshot_name = violations.required(at.member("snapshotName"), unchecked.snapshot_name, &rules::SNAPSHOT_NAME);
        Some(Self { application_name: application_name?, snapshot_name: snapshot_name? })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DescribeApplicationSnapshotResponse {
    #[serde(rename = "SnapshotDetails")]
    pub snapshot_details: SnapshotDetails,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeApplicationVersionRequest {
    pub application_name: String,
    pub application_version_id: u64,
}

impl validation::Validate for DescribeApplicationVersionRequest {
    type Unchecked = unchecked::DescribeApplicationVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let application_version_id = violations.required(at.member("applicationVersionId"), unchecked.application_version_id, &rules::APPLICATION_VERSION_ID);
        Some(Self { application_name: application_name?, application_version_id: application_version_id? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeApplicationVersionResponse {
    #[serde(rename = "ApplicationVersionDetail", skip_serializing_if = "Option::is_none")]
    pub application_version_detail: Option<ApplicationDetail>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DiscoverInputSchemaRequest {
    pub resource_arn: Option<String>,
    pub service_execution_role: String,
    pub input_starting_position_configuration: Option<InputStartingPositionConfiguration>,
    pub s3_configuration: Option<S3Configuration>,
    pub input_processing_configuration: Option<InputProcessingConfiguration>,
}

impl validation::Validate for DiscoverInputSchemaRequest {
    type Unchecked = unchecked::DiscoverInputSchemaRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let input_processing_configuration = violations.optional(at.member("inputProcessingConfiguration"), unchecked.input_processing_configuration, &rules::INPUT_PROCESSING_CONFIGURATION);
        let input_starting_position_configuration = violations.optional(at.member("inputStartingPositionConfiguration"), unchecked.input_starting_position_configuration, &rules::INPUT_STARTING_POSITION_CONFIGURATION);
        let resource_arn = violations.optional(at.member("resourceARN"), unchecked.resource_arn, &rules::RESOURCE_ARN);
        let s3_configuration = violations.optional(at.member("s3Configuration"), unchecked.s3_configuration, &rules::S3_CONFIGURATION);
        let service_execution_role = violations.required(at.member("serviceExecutionRole"), unchecked.service_execution_role, &rules::ROLE_ARN);
        Some(Self { resource_arn, service_execution_role: service_execution_role?, input_starting_position_configuration, s3_configuration, input_processing_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DiscoverInputSchemaResponse {
    #[serde(rename = "InputSchema", skip_serializing_if = "Option::is_none")]
    pub input_schema: Option<SourceSchema>,
    #[serde(rename = "ParsedInputRecords", skip_serializing_if = "Option::is_none")]
    pub parsed_input_records: Option<Vec<Vec<String>>>,
    #[serde(rename = "ProcessedInputRecords", skip_serializing_if = "Option::is_none")]
    pub processed_input_records: Option<Vec<String>>,
    #[serde(rename = "RawInputRecords", skip_serializing_if = "Option::is_none")]
    pub raw_input_records: Option<Vec<String>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EnvironmentProperties {
    pub property_groups: Vec<PropertyGroup>,
}

impl validation::Validate for EnvironmentProperties {
    type Unchecked = unchecked::EnvironmentProperties;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let property_groups = violations.required(at.member("propertyGroups"), unchecked.property_groups, &rules::PROPERTY_GROUPS);
        Some(Self { property_groups: property_groups? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EnvironmentPropertyDescriptions {
    #[serde(rename = "PropertyGroupDescriptions", skip_serializing_if = "Option::is_none")]
    pub property_group_descriptions: Option<Vec<PropertyGroup>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EnvironmentPropertyUpdates {
    pub property_groups: Vec<PropertyGroup>,
}

impl validation::Validate for EnvironmentPropertyUpdates {
    type Unchecked = unchecked::EnvironmentPropertyUpdates;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let property_groups = violations.required(at.member("propertyGroups"), unchecked.property_groups, &rules::PROPERTY_GROUPS);
        Some(Self { property_groups: property_groups? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ErrorInfo {
    #[serde(rename = "ErrorString", skip_serializing_if = "Option::is_none")]
    pub error_string: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FlinkApplicationConfiguration {
    pub checkpoint_configuration: Option<CheckpointConfiguration>,
    pub monitoring_configuration: Option<MonitoringConfiguration>,
    pub parallelism_configuration: Option<ParallelismConfiguration>,
}

impl validation::Validate for FlinkApplicationConfiguration {
    type Unchecked = unchecked::FlinkApplicationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let checkpoint_configuration = violations.optional(at.member("checkpointConfiguration"), unchecked.checkpoint_configuration, &rules::CHECKPOINT_CONFIGURATION);
        let monitoring_configuration = violations.optional(at.member("monitoringConfiguration"), unchecked.monitoring_configuration, &rules::MONITORING_CONFIGURATION);
        let parallelism_configuration = violations.optional(at.member("parallelismConfiguration"), unchecked.parallelism_configuration, &rules::PARALLELISM_CONFIGURATION);
        Some(Self { checkpoint_configuration, monitoring_configuration, parallelism_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FlinkApplicationConfigurationDescription {
    #[serde(rename = "CheckpointConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub checkpoint_configuration_description: Option<CheckpointConfigurationDescription>,
    #[serde(rename = "MonitoringConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub monitoring_configuration_description: Option<MonitoringConfigurationDescription>,
    #[serde(rename = "ParallelismConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub parallelism_configuration_description: Option<ParallelismConfigurationDescription>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FlinkApplicationConfigurationUpdate {
    pub checkpoint_configuration_update: Option<CheckpointConfigurationUpdate>,
    pub monitoring_configuration_update: Option<MonitoringConfigurationUpdate>,
    pub parallelism_configuration_update: Option<ParallelismConfigurationUpdate>,
}

impl validation::Validate for FlinkApplicationConfigurationUpdate {
    type Unchecked = unchecked::FlinkApplicationConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let checkpoint_configuration_update = violations.optional(at.member("checkpointConfigurationUpdate"), unchecked.checkpoint_configuration_update, &rules::CHECKPOINT_CONFIGURATION_UPDATE);
        let monitoring_configuration_update = violations.optional(at.member("monitoringConfigurationUpdate"), unchecked.monitoring_configuration_update, &rules::MONITORING_CONFIGURATION_UPDATE);
        let parallelism_configuration_update = violations.optional(at.member("parallelismConfigurationUpdate"), unchecked.parallelism_configuration_update, &rules::PARALLELISM_CONFIGURATION_UPDATE);
        Some(Self { checkpoint_configuration_update, monitoring_configuration_update, parallelism_configuration_update })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FlinkRunConfiguration {
    #[serde(rename = "AllowNonRestoredState", skip_serializing_if = "Option::is_none")]
    pub allow_non_restored_state: Option<bool>,
}

impl validation::Validate for FlinkRunConfiguration {
    type Unchecked = unchecked::FlinkRunConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let allow_non_restored_state = violations.optional(at.member("allowNonRestoredState"), unchecked.allow_non_restored_state, &rules::BOOLEAN_OBJECT);
        Some(Self { allow_non_restored_state })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct InputProcessingConfiguration {
}

impl validation::Validate for InputProcessingConfiguration {
    type Unchecked = unchecked::InputProcessingConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(InputStartingPosition {
    Now = "NOW",
    TrimHorizon = "TRIM_HORIZON",
    LastStoppedPoint = "LAST_STOPPED_POINT",
});

#[derive(Clone, Debug, PartialEq)]
pub struct InputStartingPositionConfiguration {
    pub input_starting_position: Option<InputStartingPosition>,
}

impl validation::Validate for InputStartingPositionConfiguration {
    type Unchecked = unchecked::InputStartingPositionConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let input_starting_position = violations.optional(at.member("inputStartingPosition"), unchecked.input_starting_position, &rules::INPUT_STARTING_POSITION);
        Some(Self { input_starting_position })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct JsonMappingParameters {
    #[serde(rename = "RecordRowPath")]
    pub record_row_path: String,
}

enumeration!(KeyType {
    AwsOwnedKey = "AWS_OWNED_KEY",
    CustomerManagedKey = "CUSTOMER_MANAGED_KEY",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ListApplicationOperationsRequest {
    pub application_name: String,
    pub limit: Option<u32>,
    pub next_token: Option<String>,
    pub operation: Option<String>,
    pub operation_status: Option<OperationStatus>,
}

impl validation::Validate for ListApplicationOperationsRequest {
    type Unchecked = unchecked::ListApplicationOperationsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_APPLICATION_OPERATIONS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let operation = violations.optional(at.member("operation"), unchecked.operation, &rules::OPERATION_NAME);
        let operation_status = violations.optional(at.member("operationStatus"), unchecked.operation_status, &rules::OPERATION_STATUS);
        Some(Self { application_name: application_name?, limit, next_token, operation, operation_status })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListApplicationOperationsResponse {
    #[serde(rename = "ApplicationOperationInfoList", skip_serializing_if = "Option::is_none")]
    pub application_operation_info_list: Option<Vec<ApplicationOperationInfo>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListApplicationSnapshotsRequest {
    pub application_name: String,
    pub limit: Option<u32>,
    pub next_token: Option<String>,
}

impl validation::Validate for ListApplicationSnapshotsRequest {
    type Unchecked = unchecked::ListApplicationSnapshotsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_SNAPSHOTS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        Some(Self { application_name: application_name?, limit, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListApplicationSnapshotsResponse {
    #[serde(rename = "SnapshotSummaries", skip_serializing_if = "Option::is_none")]
    pub snapshot_summaries: Option<Vec<SnapshotDetails>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListApplicationVersionsRequest {
    pub application_name: String,
    pub limit: Option<u32>,
    pub next_token: Option<String>,
}

impl validation::Validate for ListApplicationVersionsRequest {
    type Unchecked = unchecked::ListApplicationVersionsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_APPLICATION_VERSIONS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        Some(Self { application_name: application_name?, limit, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListApplicationVersionsResponse {
    #[serde(rename = "ApplicationVersionSummaries", skip_serializing_if = "Option::is_none")]
    pub application_version_summaries: Option<Vec<ApplicationVersionSummary>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListApplicationsRequest {
    pub limit: Option<u32>,
    pub next_token: Option<String>,
}

impl validation::Validate for ListApplicationsRequest {
    type Unchecked = unchecked::ListApplicationsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let limit = violations.optional(at.member("limit"), unchecked.limit, &rules::LIST_APPLICATIONS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::APPLICATION_NAME);
        Some(Self { limit, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListApplicationsResponse {
    #[serde(rename = "ApplicationSummaries")]
    pub application_summaries: Vec<ApplicationSummary>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForResourceRequest {
    pub resource_arn: String,
}

impl validation::Validate for ListTagsForResourceRequest {
    type Unchecked = unchecked::ListTagsForResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::KINESIS_ANALYTICS_ARN);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForResourceResponse {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<Tag>>,
}

enumeration!(LogLevel {
    Info = "INFO",
    Warn = "WARN",
    Error = "ERROR",
    Debug = "DEBUG",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MappingParameters {
    #[serde(rename = "JSONMappingParameters", skip_serializing_if = "Option::is_none")]
    pub json_mapping_parameters: Option<JsonMappingParameters>,
    #[serde(rename = "CSVMappingParameters", skip_serializing_if = "Option::is_none")]
    pub csv_mapping_parameters: Option<CsvMappingParameters>,
}

enumeration!(MetricsLevel {
    Application = "APPLICATION",
    Task = "TASK",
    Operator = "OPERATOR",
    Parallelism = "PARALLELISM",
});

#[derive(Clone, Debug, PartialEq)]
pub struct MonitoringConfiguration {
    pub configuration_type: ConfigurationType,
    pub metrics_level: Option<MetricsLevel>,
    pub log_level: Option<LogLevel>,
}

impl validation::Validate for MonitoringConfiguration {
    type Unchecked = unchecked::MonitoringConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let configuration_type = violations.required(at.member("configurationType"), unchecked.configuration_type, &rules::CONFIGURATION_TYPE);
        let log_level = violations.optional(at.member("logLevel"), unchecked.log_level, &rules::LOG_LEVEL);
        let metrics_level = violations.optional(at.member("metricsLevel"), unchecked.metrics_level, &rules::METRICS_LEVEL);
        Some(Self { configuration_type: configuration_type?, metrics_level, log_level })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MonitoringConfigurationDescription {
    #[serde(rename = "ConfigurationType", skip_serializing_if = "Option::is_none")]
    pub configuration_type: Option<ConfigurationType>,
    #[serde(rename = "MetricsLevel", skip_serializing_if = "Option::is_none")]
    pub metrics_level: Option<MetricsLevel>,
    #[serde(rename = "LogLevel", skip_serializing_if = "Option::is_none")]
    pub log_level: Option<LogLevel>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MonitoringConfigurationUpdate {
    pub configuration_type_update: Option<ConfigurationType>,
    pub metrics_level_update: Option<MetricsLevel>,
    pub log_level_update: Option<LogLevel>,
}

impl validation::Validate for MonitoringConfigurationUpdate {
    type Unchecked = unchecked::MonitoringConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let configuration_type_update = violations.optional(at.member("configurationTypeUpdate"), unchecked.configuration_type_update, &rules::CONFIGURATION_TYPE);
        let log_level_update = violations.optional(at.member("logLevelUpdate"), unchecked.log_level_update, &rules::LOG_LEVEL);
        let metrics_level_update = violations.optional(at.member("metricsLevelUpdate"), unchecked.metrics_level_update, &rules::METRICS_LEVEL);
        Some(Self { configuration_type_update, metrics_level_update, log_level_update })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OperationFailureDetails {
    #[serde(rename = "RollbackOperationId", skip_serializing_if = "Option::is_none")]
    pub rollback_operation_id: Option<String>,
    #[serde(rename = "ErrorInfo", skip_serializing_if = "Option::is_none")]
    pub error_info: Option<ErrorInfo>,
}

enumeration!(OperationStatus {
    InProgress = "IN_PROGRESS",
    Cancelled = "CANCELLED",
    Successful = "SUCCESSFUL",
    Failed = "FAILED",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ParallelismConfiguration {
    pub configuration_type: ConfigurationType,
    pub parallelism: Option<u32>,
    pub parallelism_per_kpu: Option<u32>,
    pub auto_scaling_enabled: Option<bool>,
}

impl validation::Validate for ParallelismConfiguration {
    type Unchecked = unchecked::ParallelismConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_enabled = violations.optional(at.member("autoScalingEnabled"), unchecked.auto_scaling_enabled, &rules::BOOLEAN_OBJECT);
        let configuration_type = violations.required(at.member("configurationType"), unchecked.configuration_type, &rules::CONFIGURATION_TYPE);
        let parallelism = violations.optional(at.member("parallelism"), unchecked.parallelism, &rules::PARALLELISM);
        let parallelism_per_kpu = violations.optional(at.member("parallelismPerKPU"), unchecked.parallelism_per_kpu, &rules::PARALLELISM_PER_KPU);
        Some(Self { configuration_type: configuration_type?, parallelism, parallelism_per_kpu, auto_scaling_enabled })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ParallelismConfigurationDescription {
    #[serde(rename = "ConfigurationType", skip_serializing_if = "Option::is_none")]
    pub configuration_type: Option<ConfigurationType>,
    #[serde(rename = "Parallelism", skip_serializing_if = "Option::is_none")]
    pub parallelism: Option<u32>,
    #[serde(rename = "ParallelismPerKPU", skip_serializing_if = "Option::is_none")]
    pub parallelism_per_kpu: Option<u32>,
    #[serde(rename = "CurrentParallelism", skip_serializing_if = "Option::is_none")]
    pub current_parallelism: Option<u32>,
    #[serde(rename = "AutoScalingEnabled", skip_serializing_if = "Option::is_none")]
    pub auto_scaling_enabled: Option<bool>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ParallelismConfigurationUpdate {
    pub configuration_type_update: Option<ConfigurationType>,
    pub parallelism_update: Option<u32>,
    pub parallelism_per_kpu_update: Option<u32>,
    pub auto_scaling_enabled_update: Option<bool>,
}

impl validation::Validate for ParallelismConfigurationUpdate {
    type Unchecked = unchecked::ParallelismConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let auto_scaling_enabled_update = violations.optional(at.member("autoScalingEnabledUpdate"), unchecked.auto_scaling_enabled_update, &rules::BOOLEAN_OBJECT);
        let configuration_type_update = violations.optional(at.member("configurationTypeUpdate"), unchecked.configuration_type_update, &rules::CONFIGURATION_TYPE);
        let parallelism_per_kpu_update = violations.optional(at.member("parallelismPerKPUUpdate"), unchecked.parallelism_per_kpu_update, &rules::PARALLELISM_PER_KPU);
        let parallelism_update = violations.optional(at.member("parallelismUpdate"), unchecked.parallelism_update, &rules::PARALLELISM);
        Some(Self { configuration_type_update, parallelism_update, parallelism_per_kpu_update, auto_scaling_enabled_update })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PropertyGroup {
    #[serde(rename = "PropertyGroupId")]
    pub property_group_id: String,
    #[serde(rename = "PropertyMap")]
    pub property_map: std::collections::BTreeMap<String, String>,
}

impl validation::Validate for PropertyGroup {
    type Unchecked = unchecked::PropertyGroup;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let property_group_id = violations.required(at.member("propertyGroupId"), unchecked.property_group_id, &rules::ID);
        let property_map = violations.required(at.member("propertyMap"), unchecked.property_map, &rules::PROPERTY_MAP);
        Some(Self { property_group_id: property_group_id?, property_map: property_map? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutApplicationLogsInput {
}

impl validation::Validate for PutApplicationLogsInput {
    type Unchecked = unchecked::PutApplicationLogsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ReadApplicationCodeInput {
}

impl validation::Validate for ReadApplicationCodeInput {
    type Unchecked = unchecked::ReadApplicationCodeInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RecordColumn {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Mapping", skip_serializing_if = "Option::is_none")]
    pub mapping: Option<String>,
    #[serde(rename = "SqlType")]
    pub sql_type: String,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RecordFormat {
    #[serde(rename = "RecordFormatType")]
    pub record_format_type: RecordFormatType,
    #[serde(rename = "MappingParameters", skip_serializing_if = "Option::is_none")]
    pub mapping_parameters: Option<MappingParameters>,
}

enumeration!(RecordFormatType {
    Json = "JSON",
    Csv = "CSV",
});

#[derive(Clone, Debug, PartialEq)]
pub struct RollbackApplicationRequest {
    pub application_name: String,
    pub current_application_version_id: u64,
}

impl validation::Validate for RollbackApplicationRequest {
    type Unchecked = unchecked::RollbackApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let current_application_version_id = violations.required(at.member("currentApplicationVersionId"), unchecked.current_application_version_id, &rules::APPLICATION_VERSION_ID);
        Some(Self { application_name: application_name?, current_application_version_id: current_application_version_id? })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RollbackApplicationResponse {
    #[serde(rename = "ApplicationDetail")]
    pub application_detail: ApplicationDetail,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RunConfiguration {
    pub flink_run_configuration: Option<FlinkRunConfiguration>,
    pub sql_run_configurations: Option<Vec<SqlRunConfiguration>>,
    pub application_restore_configuration: Option<ApplicationRestoreConfiguration>,
}

impl validation::Validate for RunConfiguration {
    type Unchecked = unchecked::RunConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_restore_configuration = violations.optional(at.member("applicationRestoreConfiguration"), unchecked.application_restore_configuration, &rules::APPLICATION_RESTORE_CONFIGURATION);
        let flink_run_configuration = violations.optional(at.member("flinkRunConfiguration"), unchecked.flink_run_configuration, &rules::FLINK_RUN_CONFIGURATION);
        let sql_run_configurations = violations.optional(at.member("sqlRunConfigurations"), unchecked.sql_run_configurations, &rules::SQL_RUN_CONFIGURATIONS);
        Some(Self { flink_run_configuration, sql_run_configurations, application_restore_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct RunConfigurationDescription {
    #[serde(rename = "ApplicationRestoreConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_restore_configuration_description: Option<ApplicationRestoreConfiguration>,
    #[serde(rename = "FlinkRunConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub flink_run_configuration_description: Option<FlinkRunConfiguration>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RunConfigurationUpdate {
    pub flink_run_configuration: Option<FlinkRunConfiguration>,
    pub application_restore_configuration: Option<ApplicationRestoreConfiguration>,
}

impl validation::Validate for RunConfigurationUpdate {
    type Unchecked = unchecked::RunConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_restore_configuration = violations.optional(at.member("applicationRestoreConfiguration"), unchecked.application_restore_configuration, &rules::APPLICATION_RESTORE_CONFIGURATION);
        let flink_run_configuration = violations.optional(at.member("flinkRunConfiguration"), unchecked.flink_run_configuration, &rules::FLINK_RUN_CONFIGURATION);
        Some(Self { flink_run_configuration, application_restore_configuration })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RunnerHeartbeatInput {
}

impl validation::Validate for RunnerHeartbeatInput {
    type Unchecked = unchecked::RunnerHeartbeatInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct S3ApplicationCodeLocationDescription {
    #[serde(rename = "BucketARN")]
    pub bucket_arn: String,
    #[serde(rename = "FileKey")]
    pub file_key: String,
    #[serde(rename = "ObjectVersion", skip_serializing_if = "Option::is_none")]
    pub object_version: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct S3Configuration {
    pub bucket_arn: String,
    pub file_key: String,
}

impl validation::Validate for S3Configuration {
    type Unchecked = unchecked::S3Configuration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn = violations.required(at.member("bucketARN"), unchecked.bucket_arn, &rules::BUCKET_ARN);
        let file_key = violations.required(at.member("fileKey"), unchecked.file_key, &rules::FILE_KEY);
        Some(Self { bucket_arn: bucket_arn?, file_key: file_key? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct S3ContentLocation {
    pub bucket_arn: String,
    pub file_key: String,
    pub object_version: Option<String>,
}

impl validation::Validate for S3ContentLocation {
    type Unchecked = unchecked::S3ContentLocation;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn = violations.required(at.member("bucketARN"), unchecked.bucket_arn, &rules::BUCKET_ARN);
        let file_key = violations.required(at.member("fileKey"), unchecked.file_key, &rules::FILE_KEY);
        let object_version = violations.optional(at.member("objectVersion"), unchecked.object_version, &rules::OBJECT_VERSION);
        Some(Self { bucket_arn: bucket_arn?, file_key: file_key?, object_version })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct S3ContentLocationUpdate {
    pub bucket_arn_update: Option<String>,
    pub file_key_update: Option<String>,
    pub object_version_update: Option<String>,
}

impl validation::Validate for S3ContentLocationUpdate {
    type Unchecked = unchecked::S3ContentLocationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let bucket_arn_update = violations.optional(at.member("bucketARNUpdate"), unchecked.bucket_arn_update, &rules::BUCKET_ARN);
        let file_key_update = violations.optional(at.member("fileKeyUpdate"), unchecked.file_key_update, &rules::FILE_KEY);
        let object_version_update = violations.optional(at.member("objectVersionUpdate"), unchecked.object_version_update, &rules::OBJECT_VERSION);
        Some(Self { bucket_arn_update, file_key_update, object_version_update })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SnapshotDetails {
    #[serde(rename = "SnapshotName")]
    pub snapshot_name: String,
    #[serde(rename = "SnapshotStatus")]
    pub snapshot_status: SnapshotStatus,
    #[serde(rename = "ApplicationVersionId")]
    pub application_version_id: u64,
    #[serde(rename = "SnapshotCreationTimestamp", skip_serializing_if = "Option::is_none")]
    pub snapshot_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "RuntimeEnvironment", skip_serializing_if = "Option::is_none")]
    pub runtime_environment: Option<String>,
    #[serde(rename = "ApplicationEncryptionConfigurationDescription", skip_serializing_if = "Option::is_none")]
    pub application_encryption_configuration_description: Option<ApplicationEncryptionConfigurationDescription>,
}

enumeration!(SnapshotMode {
    ApplicationSnapshotsLegacy = "APPLICATION_SNAPSHOTS_LEGACY",
    EnhancedSnapshots = "ENHANCED_SNAPSHOTS",
});

enumeration!(SnapshotStatus {
    Creating = "CREATING",
    Ready = "READY",
    Deleting = "DELETING",
    Failed = "FAILED",
});

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SourceSchema {
    #[serde(rename = "RecordFormat")]
    pub record_format: RecordFormat,
    #[serde(rename = "RecordEncoding", skip_serializing_if = "Option::is_none")]
    pub record_encoding: Option<String>,
    #[serde(rename = "RecordColumns")]
    pub record_columns: Vec<RecordColumn>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SqlApplicationConfiguration {
}

impl validation::Validate for SqlApplicationConfiguration {
    type Unchecked = unchecked::SqlApplicationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SqlApplicationConfigurationUpdate {
}

impl validation::Validate for SqlApplicationConfigurationUpdate {
    type Unchecked = unchecked::SqlApplicationConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SqlRunConfiguration {
}

impl validation::Validate for SqlRunConfiguration {
    type Unchecked = unchecked::SqlRunConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StartApplicationRequest {
    pub application_name: String,
    pub run_configuration: Option<RunConfiguration>,
}

impl validation::Validate for StartApplicationRequest {
    type Unchecked = unchecked::StartApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let run_configuration = violations.optional(at.member("runConfiguration"), unchecked.run_configuration, &rules::RUN_CONFIGURATION);
        Some(Self { application_name: application_name?, run_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StartApplicationResponse {
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StopApplicationRequest {
    pub application_name: String,
    pub force: Option<bool>,
}

impl validation::Validate for StopApplicationRequest {
    type Unchecked = unchecked::StopApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let force = violations.optional(at.member("force"), unchecked.force, &rules::BOOLEAN_OBJECT);
        Some(Self { application_name: application_name?, force })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StopApplicationResponse {
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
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
pub struct TagResourceRequest {
    pub resource_arn: String,
    pub tags: Vec<Tag>,
}

impl validation::Validate for TagResourceRequest {
    type Unchecked = unchecked::TagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::KINESIS_ANALYTICS_ARN);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { resource_arn: resource_arn?, tags: tags? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagResourceResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceRequest {
    pub resource_arn: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagResourceRequest {
    type Unchecked = unchecked::UntagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceARN"), unchecked.resource_arn, &rules::KINESIS_ANALYTICS_ARN);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEYS);
        Some(Self { resource_arn: resource_arn?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UntagResourceResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateApplicationRequest {
    pub application_name: String,
    pub current_application_version_id: Option<u64>,
    pub application_configuration_update: Option<ApplicationConfigurationUpdate>,
    pub service_execution_role_update: Option<String>,
    pub run_configuration_update: Option<RunConfigurationUpdate>,
    pub cloud_watch_logging_option_updates: Option<Vec<CloudWatchLoggingOptionUpdate>>,
    pub conditional_token: Option<String>,
    pub runtime_environment_update: Option<String>,
}

impl validation::Validate for UpdateApplicationRequest {
    type Unchecked = unchecked::UpdateApplicationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_configuration_update = violations.optional(at.member("applicationConfigurationUpdate"), unchecked.application_configuration_update, &rules::APPLICATION_CONFIGURATION_UPDATE);
        let application_name = violations.required(at.member("applicationName"), unchecked.application_name, &rules::APPLICATION_NAME);
        let cloud_watch_logging_option_updates = violations.optional(at.member("cloudWatchLoggingOptionUpdates"), unchecked.cloud_watch_logging_option_updates, &rules::CLOUD_WATCH_LOGGING_OPTION_UPDATES);
        let conditional_token = violations.optional(at.member("conditionalToken"), unchecked.conditional_token, &rules::CONDITIONAL_TOKEN);
        let current_application_version_id = violations.optional(at.member("currentApplicationVersionId"), unchecked.current_application_version_id, &rules::APPLICATION_VERSION_ID);
        let run_configuration_update = violations.optional(at.member("runConfigurationUpdate"), unchecked.run_configuration_update, &rules::RUN_CONFIGURATION_UPDATE);
        let runtime_environment_update = violations.optional(at.member("runtimeEnvironmentUpdate"), unchecked.runtime_environment_update, &rules::RUNTIME_ENVIRONMENT);
        let service_execution_role_update = violations.optional(at.member("serviceExecutionRoleUpdate"), unchecked.service_execution_role_update, &rules::ROLE_ARN);
        Some(Self { application_name: application_name?, current_application_version_id, application_configuration_update, service_execution_role_update, run_configuration_update, cloud_watch_logging_option_updates, conditional_token, runtime_environment_update })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct UpdateApplicationResponse {
    #[serde(rename = "ApplicationDetail")]
    pub application_detail: ApplicationDetail,
    #[serde(rename = "OperationId", skip_serializing_if = "Option::is_none")]
    pub operation_id: Option<String>,
}

enumeration!(UrlType {
    FlinkDashboardUrl = "FLINK_DASHBOARD_URL",
    ZeppelinUiUrl = "ZEPPELIN_UI_URL",
});

#[derive(Clone, Debug, PartialEq)]
pub struct VpcConfiguration {
    pub subnet_ids: Vec<String>,
    pub security_group_ids: Vec<String>,
}

impl validation::Validate for VpcConfiguration {
    type Unchecked = unchecked::VpcConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let security_group_ids = violations.required(at.member("securityGroupIds"), unchecked.security_group_ids, &rules::SECURITY_GROUP_IDS);
        let subnet_ids = violations.required(at.member("subnetIds"), unchecked.subnet_ids, &rules::SUBNET_IDS);
        Some(Self { subnet_ids: subnet_ids?, security_group_ids: security_group_ids? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VpcConfigurationDescription {
    #[serde(rename = "VpcConfigurationId")]
    pub vpc_configuration_id: String,
    #[serde(rename = "VpcId")]
    pub vpc_id: String,
    #[serde(rename = "SubnetIds")]
    pub subnet_ids: Vec<String>,
    #[serde(rename = "SecurityGroupIds")]
    pub security_group_ids: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct VpcConfigurationUpdate {
    pub vpc_configuration_id: String,
    pub subnet_id_updates: Option<Vec<String>>,
    pub security_group_id_updates: Option<Vec<String>>,
}

impl validation::Validate for VpcConfigurationUpdate {
    type Unchecked = unchecked::VpcConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let security_group_id_updates = violations.optional(at.member("securityGroupIdUpdates"), unchecked.security_group_id_updates, &rules::SECURITY_GROUP_IDS);
        let subnet_id_updates = violations.optional(at.member("subnetIdUpdates"), unchecked.subnet_id_updates, &rules::SUBNET_IDS);
        let vpc_configuration_id = violations.required(at.member("vpcConfigurationId"), unchecked.vpc_configuration_id, &rules::ID);
        Some(Self { vpc_configuration_id: vpc_configuration_id?, subnet_id_updates, security_group_id_updates })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ZeppelinApplicationConfiguration {
}

impl validation::Validate for ZeppelinApplicationConfiguration {
    type Unchecked = unchecked::ZeppelinApplicationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ZeppelinApplicationConfigurationUpdate {
}

impl validation::Validate for ZeppelinApplicationConfigurationUpdate {
    type Unchecked = unchecked::ZeppelinApplicationConfigurationUpdate;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

pub type AddApplicationCloudWatchLoggingOptionInput = AddApplicationCloudWatchLoggingOptionRequest;

pub type AddApplicationCloudWatchLoggingOptionOutput = AddApplicationCloudWatchLoggingOptionResponse;

impl validation::ValidatedRequest for AddApplicationCloudWatchLoggingOptionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AddApplicationCloudWatchLoggingOptionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type AddApplicationVpcConfigurationInput = AddApplicationVpcConfigurationRequest;

pub type AddApplicationVpcConfigurationOutput = AddApplicationVpcConfigurationResponse;

impl validation::ValidatedRequest for AddApplicationVpcConfigurationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AddApplicationVpcConfigurationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateApplicationInput = CreateApplicationRequest;

pub type CreateApplicationOutput = CreateApplicationResponse;

impl validation::ValidatedRequest for CreateApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateApplicationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateApplicationPresignedUrlInput = CreateApplicationPresignedUrlRequest;

pub type CreateApplicationPresignedUrlOutput = CreateApplicationPresignedUrlResponse;

impl validation::ValidatedRequest for CreateApplicationPresignedUrlRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateApplicationPresignedUrlRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateApplicationSnapshotInput = CreateApplicationSnapshotRequest;

pub type CreateApplicationSnapshotOutput = CreateApplicationSnapshotResponse;

impl validation::ValidatedRequest for CreateApplicationSnapshotRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateApplicationSnapshotRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteApplicationInput = DeleteApplicationRequest;

pub type DeleteApplicationOutput = DeleteApplicationResponse;

impl validation::ValidatedRequest for DeleteApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteApplicationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteApplicationCloudWatchLoggingOptionInput = DeleteApplicationCloudWatchLoggingOptionRequest;

pub type DeleteApplicationCloudWatchLoggingOptionOutput = DeleteApplicationCloudWatchLoggingOptionResponse;

impl validation::ValidatedRequest for DeleteApplicationCloudWatchLoggingOptionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteApplicationCloudWatchLoggingOptionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteApplicationSnapshotInput = DeleteApplicationSnapshotRequest;

pub type DeleteApplicationSnapshotOutput = DeleteApplicationSnapshotResponse;

impl validation::ValidatedRequest for DeleteApplicationSnapshotRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteApplicationSnapshotRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteApplicationVpcConfigurationInput = DeleteApplicationVpcConfigurationRequest;

pub type DeleteApplicationVpcConfigurationOutput = DeleteApplicationVpcConfigurationResponse;

impl validation::ValidatedRequest for DeleteApplicationVpcConfigurationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteApplicationVpcConfigurationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeApplicationInput = DescribeApplicationRequest;

pub type DescribeApplicationOutput = DescribeApplicationResponse;

impl validation::ValidatedRequest for DescribeApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeApplicationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeApplicationOperationInput = DescribeApplicationOperationRequest;

pub type DescribeApplicationOperationOutput = DescribeApplicationOperationResponse;

impl validation::ValidatedRequest for DescribeApplicationOperationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeApplicationOperationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeApplicationSnapshotInput = DescribeApplicationSnapshotRequest;

pub type DescribeApplicationSnapshotOutput = DescribeApplicationSnapshotResponse;

impl validation::ValidatedRequest for DescribeApplicationSnapshotRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeApplicationSnapshotRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DescribeApplicationVersionInput = DescribeApplicationVersionRequest;

pub type DescribeApplicationVersionOutput = DescribeApplicationVersionResponse;

impl validation::ValidatedRequest for DescribeApplicationVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeApplicationVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DiscoverInputSchemaInput = DiscoverInputSchemaRequest;

pub type DiscoverInputSchemaOutput = DiscoverInputSchemaResponse;

impl validation::ValidatedRequest for DiscoverInputSchemaRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DiscoverInputSchemaRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListApplicationOperationsInput = ListApplicationOperationsRequest;

pub type ListApplicationOperationsOutput = ListApplicationOperationsResponse;

impl validation::ValidatedRequest for ListApplicationOperationsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListApplicationOperationsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListApplicationSnapshotsInput = ListApplicationSnapshotsRequest;

pub type ListApplicationSnapshotsOutput = ListApplicationSnapshotsResponse;

impl validation::ValidatedRequest for ListApplicationSnapshotsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListApplicationSnapshotsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListApplicationVersionsInput = ListApplicationVersionsRequest;

pub type ListApplicationVersionsOutput = ListApplicationVersionsResponse;

impl validation::ValidatedRequest for ListApplicationVersionsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListApplicationVersionsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListApplicationsInput = ListApplicationsRequest;

pub type ListApplicationsOutput = ListApplicationsResponse;

impl validation::ValidatedRequest for ListApplicationsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListApplicationsRequest {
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
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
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

impl validation::ValidatedRequest for PutApplicationLogsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutApplicationLogsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ReadApplicationCodeInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ReadApplicationCodeInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type RollbackApplicationInput = RollbackApplicationRequest;

pub type RollbackApplicationOutput = RollbackApplicationResponse;

impl validation::ValidatedRequest for RollbackApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RollbackApplicationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for RunnerHeartbeatInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RunnerHeartbeatInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type StartApplicationInput = StartApplicationRequest;

pub type StartApplicationOutput = StartApplicationResponse;

impl validation::ValidatedRequest for StartApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for StartApplicationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type StopApplicationInput = StopApplicationRequest;

pub type StopApplicationOutput = StopApplicationResponse;

impl validation::ValidatedRequest for StopApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for StopApplicationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type TagResourceInput = TagResourceRequest;

pub type TagResourceOutput = TagResourceResponse;

impl validation::ValidatedRequest for TagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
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

pub type UntagResourceInput = UntagResourceRequest;

pub type UntagResourceOutput = UntagResourceResponse;

impl validation::ValidatedRequest for UntagResourceRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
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

pub type UpdateApplicationInput = UpdateApplicationRequest;

pub type UpdateApplicationOutput = UpdateApplicationResponse;

impl validation::ValidatedRequest for UpdateApplicationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateApplicationRequest {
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
    pub struct AddApplicationCloudWatchLoggingOptionRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CurrentApplicationVersionId")]
        pub current_application_version_id: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "CloudWatchLoggingOption")]
        pub cloud_watch_logging_option: Option<CloudWatchLoggingOption>,
        #[serde(rename = "ConditionalToken")]
        pub conditional_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AddApplicationVpcConfigurationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CurrentApplicationVersionId")]
        pub current_application_version_id: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "VpcConfiguration")]
        pub vpc_configuration: Option<VpcConfiguration>,
        #[serde(rename = "ConditionalToken")]
        pub conditional_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationCodeConfiguration {
        #[serde(rename = "CodeContent")]
        pub code_content: Option<CodeContent>,
        #[serde(rename = "CodeContentType")]
        pub code_content_type: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationCodeConfigurationUpdate {
        #[serde(rename = "CodeContentTypeUpdate")]
        pub code_content_type_update: Option<String>,
        #[serde(rename = "CodeContentUpdate")]
        pub code_content_update: Option<CodeContentUpdate>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationConfiguration {
        #[serde(rename = "SqlApplicationConfiguration")]
        pub sql_application_configuration: Option<SqlApplicationConfiguration>,
        #[serde(rename = "FlinkApplicationConfiguration")]
        pub flink_application_configuration: Option<FlinkApplicationConfiguration>,
        #[serde(rename = "EnvironmentProperties")]
        pub environment_properties: Option<EnvironmentProperties>,
        #[serde(rename = "ApplicationCodeConfiguration")]
        pub application_code_configuration: Option<ApplicationCodeConfiguration>,
        #[serde(rename = "ApplicationSnapshotConfiguration")]
        pub application_snapshot_configuration: Option<ApplicationSnapshotConfiguration>,
        #[serde(rename = "ApplicationSystemRollbackConfiguration")]
        pub application_system_rollback_configuration: Option<ApplicationSystemRollbackConfiguration>,
        #[serde(rename = "VpcConfigurations")]
        pub vpc_configurations: Option<Vec<VpcConfiguration>>,
        #[serde(rename = "ZeppelinApplicationConfiguration")]
        pub zeppelin_application_configuration: Option<ZeppelinApplicationConfiguration>,
        #[serde(rename = "ApplicationEncryptionConfiguration")]
        pub application_encryption_configuration: Option<ApplicationEncryptionConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationConfigurationUpdate {
        #[serde(rename = "SqlApplicationConfigurationUpdate")]
        pub sql_application_configuration_update: Option<SqlApplicationConfigurationUpdate>,
        #[serde(rename = "ApplicationCodeConfigurationUpdate")]
        pub application_code_configuration_update: Option<ApplicationCodeConfigurationUpdate>,
        #[serde(rename = "FlinkApplicationConfigurationUpdate")]
        pub flink_application_configuration_update: Option<FlinkApplicationConfigurationUpdate>,
        #[serde(rename = "EnvironmentPropertyUpdates")]
        pub environment_property_updates: Option<EnvironmentPropertyUpdates>,
        #[serde(rename = "ApplicationSnapshotConfigurationUpdate")]
        pub application_snapshot_configuration_update: Option<ApplicationSnapshotConfigurationUpdate>,
        #[serde(rename = "ApplicationSystemRollbackConfigurationUpdate")]
        pub application_system_rollback_configuration_update: Option<ApplicationSystemRollbackConfigurationUpdate>,
        #[serde(rename = "VpcConfigurationUpdates")]
        pub vpc_configuration_updates: Option<Vec<VpcConfigurationUpdate>>,
        #[serde(rename = "ZeppelinApplicationConfigurationUpdate")]
        pub zeppelin_application_configuration_update: Option<ZeppelinApplicationConfigurationUpdate>,
        #[serde(rename = "ApplicationEncryptionConfigurationUpdate")]
        pub application_encryption_configuration_update: Option<ApplicationEncryptionConfigurationUpdate>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationEncryptionConfiguration {
        #[serde(rename = "KeyId")]
        pub key_id: Option<String>,
        #[serde(rename = "KeyType")]
        pub key_type: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationEncryptionConfigurationUpdate {
        #[serde(rename = "KeyIdUpdate")]
        pub key_id_update: Option<String>,
        #[serde(rename = "KeyTypeUpdate")]
        pub key_type_update: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationRestoreConfiguration {
        #[serde(rename = "ApplicationRestoreType")]
        pub application_restore_type: Option<String>,
        #[serde(rename = "SnapshotName")]
        pub snapshot_name: Option<String>,
        #[serde(rename = "SnapshotArn")]
        pub snapshot_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationSnapshotConfiguration {
        #[serde(rename = "SnapshotsEnabled")]
        pub snapshots_enabled: Option<bool>,
        #[serde(rename = "SnapshotMode")]
        pub snapshot_mode: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationSnapshotConfigurationUpdate {
        #[serde(rename = "SnapshotsEnabledUpdate")]
        pub snapshots_enabled_update: Option<bool>,
        #[serde(rename = "SnapshotModeUpdate")]
        pub snapshot_mode_update: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationSystemRollbackConfiguration {
        #[serde(rename = "RollbackEnabled")]
        pub rollback_enabled: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct ApplicationSystemRollbackConfigurationUpdate {
        #[serde(rename = "RollbackEnabledUpdate")]
        pub rollback_enabled_update: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct CheckpointConfiguration {
        #[serde(rename = "ConfigurationType")]
        pub configuration_type: Option<String>,
        #[serde(rename = "CheckpointingEnabled")]
        pub checkpointing_enabled: Option<bool>,
        #[serde(rename = "CheckpointInterval")]
        pub checkpoint_interval: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MinPauseBetweenCheckpoints")]
        pub min_pause_between_checkpoints: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct CheckpointConfigurationUpdate {
        #[serde(rename = "ConfigurationTypeUpdate")]
        pub configuration_type_update: Option<String>,
        #[serde(rename = "CheckpointingEnabledUpdate")]
        pub checkpointing_enabled_update: Option<bool>,
        #[serde(rename = "CheckpointIntervalUpdate")]
        pub checkpoint_interval_update: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MinPauseBetweenCheckpointsUpdate")]
        pub min_pause_between_checkpoints_update: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct CloudWatchLoggingOption {
        #[serde(rename = "LogStreamARN")]
        pub log_stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CloudWatchLoggingOptionUpdate {
        #[serde(rename = "CloudWatchLoggingOptionId")]
        pub cloud_watch_logging_option_id: Option<String>,
        #[serde(rename = "LogStreamARNUpdate")]
        pub log_stream_arn_update: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CodeContent {
        #[serde(rename = "TextContent")]
        pub text_content: Option<String>,
        #[serde(rename = "ZipFileContent")]
        pub zip_file_content: Option<api_wire::types::Blob>,
        #[serde(rename = "S3ContentLocation")]
        pub s3_content_location: Option<S3ContentLocation>,
    }

    #[derive(Default, Deserialize)]
    pub struct CodeContentUpdate {
        #[serde(rename = "TextContentUpdate")]
        pub text_content_update: Option<String>,
        #[serde(rename = "ZipFileContentUpdate")]
        pub zip_file_content_update: Option<api_wire::types::Blob>,
        #[serde(rename = "S3ContentLocationUpdate")]
        pub s3_content_location_update: Option<S3ContentLocationUpdate>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateApplicationPresignedUrlRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "UrlType")]
        pub url_type: Option<String>,
        #[serde(rename = "SessionExpirationDurationInSeconds")]
        pub session_expiration_duration_in_seconds: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "ApplicationDescription")]
        pub application_description: Option<String>,
        #[serde(rename = "RuntimeEnvironment")]
        pub runtime_environment: Option<String>,
        #[serde(rename = "ServiceExecutionRole")]
        pub service_execution_role: Option<String>,
        #[serde(rename = "ApplicationConfiguration")]
        pub application_configuration: Option<ApplicationConfiguration>,
        #[serde(rename = "CloudWatchLoggingOptions")]
        pub cloud_watch_logging_options: Option<Vec<CloudWatchLoggingOption>>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
        #[serde(rename = "ApplicationMode")]
        pub application_mode: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateApplicationSnapshotRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "SnapshotName")]
        pub snapshot_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteApplicationCloudWatchLoggingOptionRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CurrentApplicationVersionId")]
        pub current_application_version_id: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "CloudWatchLoggingOptionId")]
        pub cloud_watch_logging_option_id: Option<String>,
        #[serde(rename = "ConditionalToken")]
        pub conditional_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CreateTimestamp")]
        pub create_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteApplicationSnapshotRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "SnapshotName")]
        pub snapshot_name: Option<String>,
        #[serde(rename = "SnapshotCreationTimestamp")]
        pub snapshot_creation_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteApplicationVpcConfigurationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CurrentApplicationVersionId")]
        pub current_application_version_id: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "VpcConfigurationId")]
        pub vpc_configuration_id: Option<String>,
        #[serde(rename = "ConditionalToken")]
        pub conditional_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeApplicationOperationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "OperationId")]
        pub operation_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "IncludeAdditionalDetails")]
        pub include_additional_details: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeApplicationSnapshotRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "SnapshotName")]
        pub snapshot_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeApplicationVersionRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "ApplicationVersionId")]
        pub application_version_id: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct DiscoverInputSchemaRequest {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
        #[serde(rename = "ServiceExecutionRole")]
        pub service_execution_role: Option<String>,
        #[serde(rename = "InputStartingPositionConfiguration")]
        pub input_starting_position_configuration: Option<InputStartingPositionConfiguration>,
        #[serde(rename = "S3Configuration")]
        pub s3_configuration: Option<S3Configuration>,
        #[serde(rename = "InputProcessingConfiguration")]
        pub input_processing_configuration: Option<InputProcessingConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnvironmentProperties {
        #[serde(rename = "PropertyGroups")]
        pub property_groups: Option<Vec<PropertyGroup>>,
    }

    #[derive(Default, Deserialize)]
    pub struct EnvironmentPropertyUpdates {
        #[serde(rename = "PropertyGroups")]
        pub property_groups: Option<Vec<PropertyGroup>>,
    }

    #[derive(Default, Deserialize)]
    pub struct FlinkApplicationConfiguration {
        #[serde(rename = "CheckpointConfiguration")]
        pub checkpoint_configuration: Option<CheckpointConfiguration>,
        #[serde(rename = "MonitoringConfiguration")]
        pub monitoring_configuration: Option<MonitoringConfiguration>,
        #[serde(rename = "ParallelismConfiguration")]
        pub parallelism_configuration: Option<ParallelismConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct FlinkApplicationConfigurationUpdate {
        #[serde(rename = "CheckpointConfigurationUpdate")]
        pub checkpoint_configuration_update: Option<CheckpointConfigurationUpdate>,
        #[serde(rename = "MonitoringConfigurationUpdate")]
        pub monitoring_configuration_update: Option<MonitoringConfigurationUpdate>,
        #[serde(rename = "ParallelismConfigurationUpdate")]
        pub parallelism_configuration_update: Option<ParallelismConfigurationUpdate>,
    }

    #[derive(Default, Deserialize)]
    pub struct FlinkRunConfiguration {
        #[serde(rename = "AllowNonRestoredState")]
        pub allow_non_restored_state: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct InputProcessingConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct InputStartingPositionConfiguration {
        #[serde(rename = "InputStartingPosition")]
        pub input_starting_position: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListApplicationOperationsRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "Operation")]
        pub operation: Option<String>,
        #[serde(rename = "OperationStatus")]
        pub operation_status: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListApplicationSnapshotsRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListApplicationVersionsRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListApplicationsRequest {
        #[serde(rename = "Limit")]
        pub limit: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForResourceRequest {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct MonitoringConfiguration {
        #[serde(rename = "ConfigurationType")]
        pub configuration_type: Option<String>,
        #[serde(rename = "MetricsLevel")]
        pub metrics_level: Option<String>,
        #[serde(rename = "LogLevel")]
        pub log_level: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct MonitoringConfigurationUpdate {
        #[serde(rename = "ConfigurationTypeUpdate")]
        pub configuration_type_update: Option<String>,
        #[serde(rename = "MetricsLevelUpdate")]
        pub metrics_level_update: Option<String>,
        #[serde(rename = "LogLevelUpdate")]
        pub log_level_update: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ParallelismConfiguration {
        #[serde(rename = "ConfigurationType")]
        pub configuration_type: Option<String>,
        #[serde(rename = "Parallelism")]
        pub parallelism: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ParallelismPerKPU")]
        pub parallelism_per_kpu: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "AutoScalingEnabled")]
        pub auto_scaling_enabled: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct ParallelismConfigurationUpdate {
        #[serde(rename = "ConfigurationTypeUpdate")]
        pub configuration_type_update: Option<String>,
        #[serde(rename = "ParallelismUpdate")]
        pub parallelism_update: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ParallelismPerKPUUpdate")]
        pub parallelism_per_kpu_update: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "AutoScalingEnabledUpdate")]
        pub auto_scaling_enabled_update: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct PropertyGroup {
        #[serde(rename = "PropertyGroupId")]
        pub property_group_id: Option<String>,
        #[serde(rename = "PropertyMap")]
        pub property_map: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutApplicationLogsInput {
    }

    #[derive(Default, Deserialize)]
    pub struct ReadApplicationCodeInput {
    }

    #[derive(Default, Deserialize)]
    pub struct RollbackApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CurrentApplicationVersionId")]
        pub current_application_version_id: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct RunConfiguration {
        #[serde(rename = "FlinkRunConfiguration")]
        pub flink_run_configuration: Option<FlinkRunConfiguration>,
        #[serde(rename = "SqlRunConfigurations")]
        pub sql_run_configurations: Option<Vec<SqlRunConfiguration>>,
        #[serde(rename = "ApplicationRestoreConfiguration")]
        pub application_restore_configuration: Option<ApplicationRestoreConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct RunConfigurationUpdate {
        #[serde(rename = "FlinkRunConfiguration")]
        pub flink_run_configuration: Option<FlinkRunConfiguration>,
        #[serde(rename = "ApplicationRestoreConfiguration")]
        pub application_restore_configuration: Option<ApplicationRestoreConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct RunnerHeartbeatInput {
    }

    #[derive(Default, Deserialize)]
    pub struct S3Configuration {
        #[serde(rename = "BucketARN")]
        pub bucket_arn: Option<String>,
        #[serde(rename = "FileKey")]
        pub file_key: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct S3ContentLocation {
        #[serde(rename = "BucketARN")]
        pub bucket_arn: Option<String>,
        #[serde(rename = "FileKey")]
        pub file_key: Option<String>,
        #[serde(rename = "ObjectVersion")]
        pub object_version: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct S3ContentLocationUpdate {
        #[serde(rename = "BucketARNUpdate")]
        pub bucket_arn_update: Option<String>,
        #[serde(rename = "FileKeyUpdate")]
        pub file_key_update: Option<String>,
        #[serde(rename = "ObjectVersionUpdate")]
        pub object_version_update: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SqlApplicationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct SqlApplicationConfigurationUpdate {
    }

    #[derive(Default, Deserialize)]
    pub struct SqlRunConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct StartApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "RunConfiguration")]
        pub run_configuration: Option<RunConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct StopApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "Force")]
        pub force: Option<bool>,
    }

    #[derive(Default, Deserialize)]
    pub struct Tag {
        #[serde(rename = "Key")]
        pub key: Option<String>,
        #[serde(rename = "Value")]
        pub value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceRequest {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<Vec<Tag>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceRequest {
        #[serde(rename = "ResourceARN")]
        pub resource_arn: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateApplicationRequest {
        #[serde(rename = "ApplicationName")]
        pub application_name: Option<String>,
        #[serde(rename = "CurrentApplicationVersionId")]
        pub current_application_version_id: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ApplicationConfigurationUpdate")]
        pub application_configuration_update: Option<ApplicationConfigurationUpdate>,
        #[serde(rename = "ServiceExecutionRoleUpdate")]
        pub service_execution_role_update: Option<String>,
        #[serde(rename = "RunConfigurationUpdate")]
        pub run_configuration_update: Option<RunConfigurationUpdate>,
        #[serde(rename = "CloudWatchLoggingOptionUpdates")]
        pub cloud_watch_logging_option_updates: Option<Vec<CloudWatchLoggingOptionUpdate>>,
        #[serde(rename = "ConditionalToken")]
        pub conditional_token: Option<String>,
        #[serde(rename = "RuntimeEnvironmentUpdate")]
        pub runtime_environment_update: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct VpcConfiguration {
        #[serde(rename = "SubnetIds")]
        pub subnet_ids: Option<Vec<String>>,
        #[serde(rename = "SecurityGroupIds")]
        pub security_group_ids: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct VpcConfigurationUpdate {
        #[serde(rename = "VpcConfigurationId")]
        pub vpc_configuration_id: Option<String>,
        #[serde(rename = "SubnetIdUpdates")]
        pub subnet_id_updates: Option<Vec<String>>,
        #[serde(rename = "SecurityGroupIdUpdates")]
        pub security_group_id_updates: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct ZeppelinApplicationConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct ZeppelinApplicationConfigurationUpdate {
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const APPLICATION_CODE_CONFIGURATION: StructureRule<super::ApplicationCodeConfiguration> = StructureRule::RULE;
    pub(super) const APPLICATION_CODE_CONFIGURATION_UPDATE: StructureRule<super::ApplicationCodeConfigurationUpdate> = StructureRule::RULE;
    pub(super) const APPLICATION_CONFIGURATION: StructureRule<super::ApplicationConfiguration> = StructureRule::RULE;
    pub(super) const APPLICATION_CONFIGURATION_UPDATE: StructureRule<super::ApplicationConfigurationUpdate> = StructureRule::RULE;
    pub(super) const APPLICATION_DESCRIPTION: TextRule = TextRule::new(0, 1024);
    pub(super) const APPLICATION_ENCRYPTION_CONFIGURATION: StructureRule<super::ApplicationEncryptionConfiguration> = StructureRule::RULE;
    pub(super) const APPLICATION_ENCRYPTION_CONFIGURATION_UPDATE: StructureRule<super::ApplicationEncryptionConfigurationUpdate> = StructureRule::RULE;
    pub(super) const APPLICATION_MODE: EnumRule<super::ApplicationMode> = EnumRule::RULE;
    pub(super) const APPLICATION_NAME: TextRule = TextRule::new(1, 128).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const APPLICATION_RESTORE_CONFIGURATION: StructureRule<super::ApplicationRestoreConfiguration> = StructureRule::RULE;
    pub(super) const APPLICATION_RESTORE_TYPE: EnumRule<super::ApplicationRestoreType> = EnumRule::RULE;
    pub(super) const APPLICATION_SNAPSHOT_CONFIGURATION: StructureRule<super::ApplicationSnapshotConfiguration> = StructureRule::RULE;
    pub(super) const APPLICATION_SNAPSHOT_CONFIGURATION_UPDATE: StructureRule<super::ApplicationSnapshotConfigurationUpdate> = StructureRule::RULE;
    pub(super) const APPLICATION_SYSTEM_ROLLBACK_CONFIGURATION: StructureRule<super::ApplicationSystemRollbackConfiguration> = StructureRule::RULE;
    pub(super) const APPLICATION_SYSTEM_ROLLBACK_CONFIGURATION_UPDATE: StructureRule<super::ApplicationSystemRollbackConfigurationUpdate> = StructureRule::RULE;
    pub(super) const APPLICATION_VERSION_ID: IntegerRule<u64> = IntegerRule(1, 999999999);
    pub(super) const BOOLEAN_OBJECT: AnyRule<bool> = AnyRule::RULE;
    pub(super) const BUCKET_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*", regex!("^(?:arn:.*)$"));
    pub(super) const CHECKPOINT_CONFIGURATION: StructureRule<super::CheckpointConfiguration> = StructureRule::RULE;
    pub(super) const CHECKPOINT_CONFIGURATION_UPDATE: StructureRule<super::CheckpointConfigurationUpdate> = StructureRule::RULE;
    pub(super) const CHECKPOINT_INTERVAL: IntegerRule<u64> = IntegerRule(1, 9223372036854775807);
    pub(super) const CLOUD_WATCH_LOGGING_OPTION: StructureRule<super::CloudWatchLoggingOption> = StructureRule::RULE;
    pub(super) const CLOUD_WATCH_LOGGING_OPTION_UPDATE: StructureRule<super::CloudWatchLoggingOptionUpdate> = StructureRule::RULE;
    pub(super) const CLOUD_WATCH_LOGGING_OPTION_UPDATES: ListRule<StructureRule<super::CloudWatchLoggingOptionUpdate>> = ListRule(CLOUD_WATCH_LOGGING_OPTION_UPDATE, 0, usize::MAX);
    pub(super) const CLOUD_WATCH_LOGGING_OPTIONS: ListRule<StructureRule<super::CloudWatchLoggingOption>> = ListRule(CLOUD_WATCH_LOGGING_OPTION, 0, usize::MAX);
    pub(super) const CODE_CONTENT: StructureRule<super::CodeContent> = StructureRule::RULE;
    pub(super) const CODE_CONTENT_TYPE: EnumRule<super::CodeContentType> = EnumRule::RULE;
    pub(super) const CODE_CONTENT_UPDATE: StructureRule<super::CodeContentUpdate> = StructureRule::RULE;
    pub(super) const CONDITIONAL_TOKEN: TextRule = TextRule::new(1, 512).pattern("[a-zA-Z0-9-_+/=]+", regex!("^(?:[a-zA-Z0-9-_+/=]+)$"));
    pub(super) const CONFIGURATION_TYPE: EnumRule<super::ConfigurationType> = EnumRule::RULE;
    pub(super) const ENVIRONMENT_PROPERTIES: StructureRule<super::EnvironmentProperties> = StructureRule::RULE;
    pub(super) const ENVIRONMENT_PROPERTY_UPDATES: StructureRule<super::EnvironmentPropertyUpdates> = StructureRule::RULE;
    pub(super) const FILE_KEY: TextRule = TextRule::new(1, 1024);
    pub(super) const FLINK_APPLICATION_CONFIGURATION: StructureRule<super::FlinkApplicationConfiguration> = StructureRule::RULE;
    pub(super) const FLINK_APPLICATION_CONFIGURATION_UPDATE: StructureRule<super::FlinkApplicationConfigurationUpdate> = StructureRule::RULE;
    pub(super) const FLINK_RUN_CONFIGURATION: StructureRule<super::FlinkRunConfiguration> = StructureRule::RULE;
    pub(super) const ID: TextRule = TextRule::new(1, 50).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const INPUT_PROCESSING_CONFIGURATION: StructureRule<super::InputProcessingConfiguration> = StructureRule::RULE;
    pub(super) const INPUT_STARTING_POSITION: EnumRule<super::InputStartingPosition> = EnumRule::RULE;
    pub(super) const INPUT_STARTING_POSITION_CONFIGURATION: StructureRule<super::InputStartingPositionConfiguration> = StructureRule::RULE;
    pub(super) const KEY_ID: TextRule = TextRule::new(1, 2048);
    pub(super) const KEY_TYPE: EnumRule<super::KeyType> = EnumRule::RULE;
    pub(super) const KINESIS_ANALYTICS_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*", regex!("^(?:arn:.*)$"));
    pub(super) const LIST_APPLICATION_OPERATIONS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const LIST_APPLICATION_VERSIONS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const LIST_APPLICATIONS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const LIST_SNAPSHOTS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const LOG_LEVEL: EnumRule<super::LogLevel> = EnumRule::RULE;
    pub(super) const LOG_STREAM_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*", regex!("^(?:arn:.*)$"));
    pub(super) const METRICS_LEVEL: EnumRule<super::MetricsLevel> = EnumRule::RULE;
    pub(super) const MIN_PAUSE_BETWEEN_CHECKPOINTS: IntegerRule<u64> = IntegerRule(0, 9223372036854775807);
    pub(super) const MONITORING_CONFIGURATION: StructureRule<super::MonitoringConfiguration> = StructureRule::RULE;
    pub(super) const MONITORING_CONFIGURATION_UPDATE: StructureRule<super::MonitoringConfigurationUpdate> = StructureRule::RULE;
    pub(super) const NEXT_TOKEN: TextRule = TextRule::new(1, 512);
    pub(super) const OBJECT_VERSION: TextRule = TextRule::new(0, 1024);
    pub(super) const OPERATION_NAME: TextRule = TextRule::new(1, 64);
    pub(super) const OPERATION_ID: TextRule = TextRule::new(1, 64);
    pub(super) const OPERATION_STATUS: EnumRule<super::OperationStatus> = EnumRule::RULE;
    pub(super) const PARALLELISM: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const PARALLELISM_CONFIGURATION: StructureRule<super::ParallelismConfiguration> = StructureRule::RULE;
    pub(super) const PARALLELISM_CONFIGURATION_UPDATE: StructureRule<super::ParallelismConfigurationUpdate> = StructureRule::RULE;
    pub(super) const PARALLELISM_PER_KPU: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const PROPERTY_GROUP: StructureRule<super::PropertyGroup> = StructureRule::RULE;
    pub(super) const PROPERTY_GROUPS: ListRule<StructureRule<super::PropertyGroup>> = ListRule(PROPERTY_GROUP, 0, 50);
    pub(super) const PROPERTY_KEY: TextRule = TextRule::new(1, 2048);
    pub(super) const PROPERTY_MAP: MapRule<TextRule, TextRule> = MapRule(PROPERTY_KEY, PROPERTY_VALUE, 1, 50);
    pub(super) const PROPERTY_VALUE: TextRule = TextRule::new(1, 2048);
    pub(super) const RESOURCE_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*", regex!("^(?:arn:.*)$"));
    pub(super) const ROLE_ARN: TextRule = TextRule::new(1, 2048).pattern("arn:.*", regex!("^(?:arn:.*)$"));
    pub(super) const RUN_CONFIGURATION: StructureRule<super::RunConfiguration> = StructureRule::RULE;
    pub(super) const RUN_CONFIGURATION_UPDATE: StructureRule<super::RunConfigurationUpdate> = StructureRule::RULE;
    pub(super) const RUNTIME_ENVIRONMENT: TextRule = TextRule::new(0, 64);
    pub(super) const S3_CONFIGURATION: StructureRule<super::S3Configuration> = StructureRule::RULE;
    pub(super) const S3_CONTENT_LOCATION: StructureRule<super::S3ContentLocation> = StructureRule::RULE;
    pub(super) const S3_CONTENT_LOCATION_UPDATE: StructureRule<super::S3ContentLocationUpdate> = StructureRule::RULE;
    pub(super) const SECURITY_GROUP_ID: TextRule = TextRule::new(0, 64);
    pub(super) const SECURITY_GROUP_IDS: ListRule<TextRule> = ListRule(SECURITY_GROUP_ID, 1, 5);
    pub(super) const SESSION_EXPIRATION_DURATION_IN_SECONDS: IntegerRule<u64> = IntegerRule(1800, 43200);
    pub(super) const SNAPSHOT_ARN: TextRule = TextRule::new(1, 2048);
    pub(super) const SNAPSHOT_MODE: EnumRule<super::SnapshotMode> = EnumRule::RULE;
    pub(super) const SNAPSHOT_NAME: TextRule = TextRule::new(1, 256).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const SQL_APPLICATION_CONFIGURATION: StructureRule<super::SqlApplicationConfiguration> = StructureRule::RULE;
    pub(super) const SQL_APPLICATION_CONFIGURATION_UPDATE: StructureRule<super::SqlApplicationConfigurationUpdate> = StructureRule::RULE;
    pub(super) const SQL_RUN_CONFIGURATION: StructureRule<super::SqlRunConfiguration> = StructureRule::RULE;
    pub(super) const SQL_RUN_CONFIGURATIONS: ListRule<StructureRule<super::SqlRunConfiguration>> = ListRule(SQL_RUN_CONFIGURATION, 0, usize::MAX);
    pub(super) const SUBNET_ID: TextRule = TextRule::new(0, 64);
    pub(super) const SUBNET_IDS: ListRule<TextRule> = ListRule(SUBNET_ID, 1, 16);
    pub(super) const TAG: StructureRule<super::Tag> = StructureRule::RULE;
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128);
    pub(super) const TAG_KEYS: ListRule<TextRule> = ListRule(TAG_KEY, 1, 200);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256);
    pub(super) const TAGS: ListRule<StructureRule<super::Tag>> = ListRule(TAG, 1, 200);
    pub(super) const TEXT_CONTENT: TextRule = TextRule::new(0, 102400);
    pub(super) const TIMESTAMP: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const URL_TYPE: EnumRule<super::UrlType> = EnumRule::RULE;
    pub(super) const VPC_CONFIGURATION: StructureRule<super::VpcConfiguration> = StructureRule::RULE;
    pub(super) const VPC_CONFIGURATION_UPDATE: StructureRule<super::VpcConfigurationUpdate> = StructureRule::RULE;
    pub(super) const VPC_CONFIGURATION_UPDATES: ListRule<StructureRule<super::VpcConfigurationUpdate>> = ListRule(VPC_CONFIGURATION_UPDATE, 0, usize::MAX);
    pub(super) const VPC_CONFIGURATIONS: ListRule<StructureRule<super::VpcConfiguration>> = ListRule(VPC_CONFIGURATION, 0, usize::MAX);
    pub(super) const ZEPPELIN_APPLICATION_CONFIGURATION: StructureRule<super::ZeppelinApplicationConfiguration> = StructureRule::RULE;
    pub(super) const ZEPPELIN_APPLICATION_CONFIGURATION_UPDATE: StructureRule<super::ZeppelinApplicationConfigurationUpdate> = StructureRule::RULE;
    pub(super) const ZIP_FILE_CONTENT: BlobRule = BlobRule(0, 52428800);
}
