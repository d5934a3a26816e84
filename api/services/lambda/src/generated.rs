//! The wire types of `lambda-2015-03-31`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    AddPermission { on_resource: false, has_result: true, members: &[] }
    CreateAlias { on_resource: false, has_result: true, members: &[] }
    CreateEventSourceMapping { on_resource: false, has_result: true, members: &[] }
    CreateFunction { on_resource: false, has_result: true, members: &[] }
    DeleteAlias { on_resource: false, has_result: false, members: &[] }
    DeleteEventSourceMapping { on_resource: false, has_result: true, members: &[] }
    DeleteFunction { on_resource: false, has_result: true, members: &[] }
    DeleteFunctionConcurrency { on_resource: false, has_result: false, members: &[] }
    DeleteFunctionEventInvokeConfig { on_resource: false, has_result: false, members: &[] }
    DeleteLayerVersion { on_resource: false, has_result: false, members: &[] }
    GetAlias { on_resource: false, has_result: true, members: &[] }
    GetEventSourceMapping { on_resource: false, has_result: true, members: &[] }
    GetEventSourceMappingStatus { on_resource: false, has_result: true, members: &[] }
    GetFunction { on_resource: false, has_result: true, members: &[] }
    GetFunctionCodeSigningConfig { on_resource: false, has_result: true, members: &[] }
    GetFunctionConcurrency { on_resource: false, has_result: true, members: &[] }
    GetFunctionConfiguration { on_resource: false, has_result: true, members: &[] }
    GetFunctionEventInvokeConfig { on_resource: false, has_result: true, members: &[] }
    GetLayerVersion { on_resource: false, has_result: true, members: &[] }
    GetLayerVersionByArn { on_resource: false, has_result: true, members: &[] }
    GetPolicy { on_resource: false, has_result: true, members: &[] }
    GetRunnerStatus { on_resource: false, has_result: true, members: &[] }
    Invoke { on_resource: false, has_result: true, members: &[] }
    ListAliases { on_resource: false, has_result: true, members: &[] }
    ListEventSourceMappings { on_resource: false, has_result: true, members: &[] }
    ListFunctionEventInvokeConfigs { on_resource: false, has_result: true, members: &[] }
    ListFunctions { on_resource: false, has_result: true, members: &[] }
    ListLayerVersions { on_resource: false, has_result: true, members: &[] }
    ListLayers { on_resource: false, has_result: true, members: &[] }
    ListTags { on_resource: false, has_result: true, members: &[] }
    ListVersionsByFunction { on_resource: false, has_result: true, members: &[] }
    PollInvocations { on_resource: false, has_result: true, members: &[] }
    PublishLayerVersion { on_resource: false, has_result: true, members: &[] }
    PublishVersion { on_resource: false, has_result: true, members: &[] }
    PutFunctionConcurrency { on_resource: false, has_result: true, members: &[] }
    PutFunctionEventInvokeConfig { on_resource: false, has_result: true, members: &[] }
    PutFunctionLogs { on_resource: false, has_result: true, members: &[] }
    ReadFunctionCode { on_resource: false, has_result: true, members: &[] }
    RemovePermission { on_resource: false, has_result: false, members: &[] }
    ReportInvocation { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
    UpdateAlias { on_resource: false, has_result: true, members: &[] }
    UpdateEventSourceMapping { on_resource: false, has_result: true, members: &[] }
    UpdateFunctionCode { on_resource: false, has_result: true, members: &[] }
    UpdateFunctionConfiguration { on_resource: false, has_result: true, members: &[] }
    UpdateFunctionEventInvokeConfig { on_resource: false, has_result: true, members: &[] }
}

pub(crate) const ROUTES: &[protocol::RestRoute] = &[
    protocol::RestRoute {
        operation: "AddPermission", method: "POST", path: "/2015-03-31/functions/{FunctionName}/policy",
        status: 201, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "CreateAlias", method: "POST", path: "/2015-03-31/functions/{FunctionName}/aliases",
        status: 201, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "CreateEventSourceMapping", method: "POST", path: "/2015-03-31/event-source-mappings",
        status: 202, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "CreateFunction", method: "POST", path: "/2015-03-31/functions",
        status: 201, body_bytes_max: Some(70167211),
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DeleteAlias", method: "DELETE", path: "/2015-03-31/functions/{FunctionName}/aliases/{Name}",
        status: 204, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DeleteEventSourceMapping", method: "DELETE", path: "/2015-03-31/event-source-mappings/{UUID}",
        status: 202, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DeleteFunction", method: "DELETE", path: "/2015-03-31/functions/{FunctionName}",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[protocol::MemberBinding { member: "StatusCode", place: protocol::BindingLocation::Status, kind: protocol::BoundType::Integer }],
    },
    protocol::RestRoute {
        operation: "DeleteFunctionConcurrency", method: "DELETE", path: "/2017-10-31/functions/{FunctionName}/concurrency",
        status: 204, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DeleteFunctionEventInvokeConfig", method: "DELETE", path: "/2019-09-25/functions/{FunctionName}/event-invoke-config",
        status: 204, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DeleteLayerVersion", method: "DELETE", path: "/2018-10-31/layers/{LayerName}/versions/{VersionNumber}",
        status: 204, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetAlias", method: "GET", path: "/2015-03-31/functions/{FunctionName}/aliases/{Name}",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetEventSourceMapping", method: "GET", path: "/2015-03-31/event-source-mappings/{UUID}",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetEventSourceMappingStatus", method: "GET", path: "/millrace/event-source-mappings/{UUID}/status",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetFunction", method: "GET", path: "/2015-03-31/functions/{FunctionName}",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetFunctionCodeSigningConfig", method: "GET", path: "/2020-06-30/functions/{FunctionName}/code-signing-config",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetFunctionConcurrency", method: "GET", path: "/2019-09-30/functions/{FunctionName}/concurrency",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetFunctionConfiguration", method: "GET", path: "/2015-03-31/functions/{FunctionName}/configuration",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetFunctionEventInvokeConfig", method: "GET", path: "/2019-09-25/functions/{FunctionName}/event-invoke-config",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetLayerVersion", method: "GET", path: "/2018-10-31/layers/{LayerName}/versions/{VersionNumber}",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetLayerVersionByArn", method: "GET", path: "/2018-10-31/layers?find=LayerVersion",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Arn", place: protocol::BindingLocation::Query("Arn"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetPolicy", method: "GET", path: "/2015-03-31/functions/{FunctionName}/policy",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetRunnerStatus", method: "GET", path: "/millrace/runners/status",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "Invoke", method: "POST", path: "/2015-03-31/functions/{FunctionName}/invocations",
        status: 200, body_bytes_max: Some(6291456),
        input: &[protocol::MemberBinding { member: "InvocationType", place: protocol::BindingLocation::Header("x-amz-invocation-type"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "LogType", place: protocol::BindingLocation::Header("x-amz-log-type"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "ClientContext", place: protocol::BindingLocation::Header("x-amz-client-context"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "DurableExecutionName", place: protocol::BindingLocation::Header("x-amz-durable-execution-name"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Payload", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "TenantId", place: protocol::BindingLocation::Header("x-amz-tenant-id"), kind: protocol::BoundType::Text }],
        output: &[protocol::MemberBinding { member: "StatusCode", place: protocol::BindingLocation::Status, kind: protocol::BoundType::Integer }, protocol::MemberBinding { member: "FunctionError", place: protocol::BindingLocation::Header("x-amz-function-error"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "LogResult", place: protocol::BindingLocation::Header("x-amz-log-result"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Payload", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "ExecutedVersion", place: protocol::BindingLocation::Header("x-amz-executed-version"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "DurableExecutionArn", place: protocol::BindingLocation::Header("x-amz-durable-execution-arn"), kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "ListAliases", method: "GET", path: "/2015-03-31/functions/{FunctionName}/aliases",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "FunctionVersion", place: protocol::BindingLocation::Query("FunctionVersion"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListEventSourceMappings", method: "GET", path: "/2015-03-31/event-source-mappings",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "EventSourceArn", place: protocol::BindingLocation::Query("EventSourceArn"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "FunctionName", place: protocol::BindingLocation::Query("FunctionName"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListFunctionEventInvokeConfigs", method: "GET", path: "/2019-09-25/functions/{FunctionName}/event-invoke-config/list",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListFunctions", method: "GET", path: "/2015-03-31/functions",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "MasterRegion", place: protocol::BindingLocation::Query("MasterRegion"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "FunctionVersion", place: protocol::BindingLocation::Query("FunctionVersion"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListLayerVersions", method: "GET", path: "/2018-10-31/layers/{LayerName}/versions",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "CompatibleArchitecture", place: protocol::BindingLocation::Query("CompatibleArchitecture"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "CompatibleRuntime", place: protocol::BindingLocation::Query("CompatibleRuntime"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListLayers", method: "GET", path: "/2018-10-31/layers",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "CompatibleArchitecture", place: protocol::BindingLocation::Query("CompatibleArchitecture"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "CompatibleRuntime", place: protocol::BindingLocation::Query("CompatibleRuntime"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }, protocol::MemberBinding { member: "States", place: protocol::BindingLocation::Query("States"), kind: protocol::BoundType::TextList }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListTags", method: "GET", path: "/2017-03-31/tags/{Resource}",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListVersionsByFunction", method: "GET", path: "/2015-03-31/functions/{FunctionName}/versions",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Marker", place: protocol::BindingLocation::Query("Marker"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "MaxItems", place: protocol::BindingLocation::Query("MaxItems"), kind: protocol::BoundType::Integer }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "PollInvocations", method: "POST", path: "/2026-12-01/runner/poll",
        status: 200, body_bytes_max: Some(4456448),
        input: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
        output: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "PublishLayerVersion", method: "POST", path: "/2018-10-31/layers/{LayerName}/versions",
        status: 201, body_bytes_max: Some(70167211),
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "PublishVersion", method: "POST", path: "/2015-03-31/functions/{FunctionName}/versions",
        status: 201, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "PutFunctionConcurrency", method: "PUT", path: "/2017-10-31/functions/{FunctionName}/concurrency",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "PutFunctionEventInvokeConfig", method: "PUT", path: "/2019-09-25/functions/{FunctionName}/event-invoke-config",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "PutFunctionLogs", method: "POST", path: "/2026-12-01/runner/logs",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
        output: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "ReadFunctionCode", method: "POST", path: "/2026-12-01/runner/code",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
        output: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "RemovePermission", method: "DELETE", path: "/2015-03-31/functions/{FunctionName}/policy/{StatementId}",
        status: 204, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "RevisionId", place: protocol::BindingLocation::Query("RevisionId"), kind: protocol::BoundType::Text }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ReportInvocation", method: "POST", path: "/2026-12-01/runner/report",
        status: 200, body_bytes_max: Some(10485760),
        input: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
        output: &[protocol::MemberBinding { member: "Body", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "TagResource", method: "POST", path: "/2017-03-31/tags/{Resource}",
        status: 204, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UntagResource", method: "DELETE", path: "/2017-03-31/tags/{Resource}",
        status: 204, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "TagKeys", place: protocol::BindingLocation::Query("tagKeys"), kind: protocol::BoundType::TextList }],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateAlias", method: "PUT", path: "/2015-03-31/functions/{FunctionName}/aliases/{Name}",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateEventSourceMapping", method: "PUT", path: "/2015-03-31/event-source-mappings/{UUID}",
        status: 202, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateFunctionCode", method: "PUT", path: "/2015-03-31/functions/{FunctionName}/code",
        status: 200, body_bytes_max: Some(70167211),
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateFunctionConfiguration", method: "PUT", path: "/2015-03-31/functions/{FunctionName}/configuration",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateFunctionEventInvokeConfig", method: "POST", path: "/2019-09-25/functions/{FunctionName}/event-invoke-config",
        status: 200, body_bytes_max: None,
        input: &[protocol::MemberBinding { member: "Qualifier", place: protocol::BindingLocation::Query("Qualifier"), kind: protocol::BoundType::Text }],
        output: &[],
    },
];

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            AddPermission => add_permission,
            CreateAlias => create_alias,
            CreateEventSourceMapping => create_event_source_mapping,
            CreateFunction => create_function,
            DeleteAlias => delete_alias,
            DeleteEventSourceMapping => delete_event_source_mapping,
            DeleteFunction => delete_function,
            DeleteFunctionConcurrency => delete_function_concurrency,
            DeleteFunctionEventInvokeConfig => delete_function_event_invoke_config,
            DeleteLayerVersion => delete_layer_version,
            GetAlias => get_alias,
            GetEventSourceMapping => get_event_source_mapping,
            GetEventSourceMappingStatus => get_event_source_mapping_status,
            GetFunction => get_function,
            GetFunctionCodeSigningConfig => get_function_code_signing_config,
            GetFunctionConcurrency => get_function_concurrency,
            GetFunctionConfiguration => get_function_configuration,
            GetFunctionEventInvokeConfig => get_function_event_invoke_config,
            GetLayerVersion => get_layer_version,
            GetLayerVersionByArn => get_layer_version_by_arn,
            GetPolicy => get_policy,
            GetRunnerStatus => get_runner_status,
            Invoke => invoke,
            ListAliases => list_aliases,
            ListEventSourceMappings => list_event_source_mappings,
            ListFunctionEventInvokeConfigs => list_function_event_invoke_configs,
            ListFunctions => list_functions,
            ListLayerVersions => list_layer_versions,
            ListLayers => list_layers,
            ListTags => list_tags,
            ListVersionsByFunction => list_versions_by_function,
            PollInvocations => poll_invocations,
            PublishLayerVersion => publish_layer_version,
            PublishVersion => publish_version,
            PutFunctionConcurrency => put_function_concurrency,
            PutFunctionEventInvokeConfig => put_function_event_invoke_config,
            PutFunctionLogs => put_function_logs,
            ReadFunctionCode => read_function_code,
            RemovePermission => remove_permission,
            ReportInvocation => report_invocation,
            TagResource => tag_resource,
            UntagResource => untag_resource,
            UpdateAlias => update_alias,
            UpdateEventSourceMapping => update_event_source_mapping,
            UpdateFunctionCode => update_function_code,
            UpdateFunctionConfiguration => update_function_configuration,
            UpdateFunctionEventInvokeConfig => update_function_event_invoke_config,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static ALIAS_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("AliasLimitExceededException").rest_members(&["Type", "message"]);
    pub static CODE_ARTIFACT_USER_DELETED: ErrorSpec = ErrorSpec::sender("CodeArtifactUserDeletedException").rest_members(&["Type", "message"]).status(409);
    pub static CODE_ARTIFACT_USER_FAILED: ErrorSpec = ErrorSpec::sender("CodeArtifactUserFailedException").rest_members(&["Type", "message"]).status(409);
    pub static CODE_ARTIFACT_USER_PENDING: ErrorSpec = ErrorSpec::sender("CodeArtifactUserPendingException").rest_members(&["Type", "message"]).status(409);
    pub static CODE_SIGNING_CONFIG_NOT_FOUND: ErrorSpec = ErrorSpec::sender("CodeSigningConfigNotFoundException").rest_members(&["Type", "Message"]).status(404);
    pub static CODE_STORAGE_EXCEEDED: ErrorSpec = ErrorSpec::sender("CodeStorageExceededException").rest_members(&["Type", "message"]);
    pub static CODE_VERIFICATION_FAILED: ErrorSpec = ErrorSpec::sender("CodeVerificationFailedException").rest_members(&["Type", "Message"]);
    pub static DURABLE_EXECUTION_ALREADY_STARTED: ErrorSpec = ErrorSpec::sender("DurableExecutionAlreadyStartedException").rest_members(&["Type", "Message"]).status(409);
    pub static EC2_ACCESS_DENIED: ErrorSpec = ErrorSpec::sender("EC2AccessDeniedException").rest_members(&["Type", "Message"]).receiver(502);
    pub static EC2_THROTTLED: ErrorSpec = ErrorSpec::sender("EC2ThrottledException").rest_members(&["Type", "Message"]).receiver(502);
    pub static EC2_UNEXPECTED: ErrorSpec = ErrorSpec::sender("EC2UnexpectedException").rest_members(&["Type", "Message"]).receiver(502);
    pub static EFSIO: ErrorSpec = ErrorSpec::sender("EFSIOException").rest_members(&["Type", "Message"]).status(410);
    pub static EFS_MOUNT_CONNECTIVITY: ErrorSpec = ErrorSpec::sender("EFSMountConnectivityException").rest_members(&["Type", "Message"]).status(408);
    pub static EFS_MOUNT_FAILURE: ErrorSpec = ErrorSpec::sender("EFSMountFailureException").rest_members(&["Type", "Message"]).status(403);
    pub static EFS_MOUNT_TIMEOUT: ErrorSpec = ErrorSpec::sender("EFSMountTimeoutException").rest_members(&["Type", "Message"]).status(408);
    pub static ENI_LIMIT_REACHED: ErrorSpec = ErrorSpec::sender("ENILimitReachedException").rest_members(&["Type", "Message"]).receiver(502);
    pub static ENI_NOT_READY: ErrorSpec = ErrorSpec::sender("ENINotReadyException").rest_members(&["Type", "Message"]).receiver(502);
    pub static FUNCTION_VERSIONS_PER_CAPACITY_PROVIDER_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("FunctionVersionsPerCapacityProviderLimitExceededException").rest_members(&["Type", "message"]);
    pub static INVALID_CODE_SIGNATURE: ErrorSpec = ErrorSpec::sender("InvalidCodeSignatureException").rest_members(&["Type", "Message"]);
    pub static INVALID_PARAMETER_VALUE: ErrorSpec = ErrorSpec::sender("InvalidParameterValueException").rest_members(&["Type", "message"]);
    pub static INVALID_REQUEST_CONTENT: ErrorSpec = ErrorSpec::sender("InvalidRequestContentException").rest_members(&["Type", "message"]);
    pub static INVALID_RUNTIME: ErrorSpec = ErrorSpec::sender("InvalidRuntimeException").rest_members(&["Type", "Message"]).receiver(502);
    pub static INVALID_SECURITY_GROUP_ID: ErrorSpec = ErrorSpec::sender("InvalidSecurityGroupIDException").rest_members(&["Type", "Message"]).receiver(502);
    pub static INVALID_SUBNET_ID: ErrorSpec = ErrorSpec::sender("InvalidSubnetIDException").rest_members(&["Type", "Message"]).receiver(502);
    pub static INVALID_ZIP_FILE: ErrorSpec = ErrorSpec::sender("InvalidZipFileException").rest_members(&["Type", "Message"]).receiver(502);
    pub static KMS_ACCESS_DENIED: ErrorSpec = ErrorSpec::sender("KMSAccessDeniedException").rest_members(&["Type", "Message"]).receiver(502);
    pub static KMS_DISABLED: ErrorSpec = ErrorSpec::sender("KMSDisabledException").rest_members(&["Type", "Message"]).receiver(502);
    pub static KMS_INVALID_STATE: ErrorSpec = ErrorSpec::sender("KMSInvalidStateException").rest_members(&["Type", "Message"]).receiver(502);
    pub static KMS_NOT_FOUND: ErrorSpec = ErrorSpec::sender("KMSNotFoundException").rest_members(&["Type", "Message"]).receiver(502);
    pub static MODE_NOT_SUPPORTED: ErrorSpec = ErrorSpec::sender("ModeNotSupportedException").rest_members(&["Type", "message"]);
    pub static NO_PUBLISHED_VERSION: ErrorSpec = ErrorSpec::sender("NoPublishedVersionException").rest_members(&["Type", "Message"]);
    pub static POLICY_LENGTH_EXCEEDED: ErrorSpec = ErrorSpec::sender("PolicyLengthExceededException").rest_members(&["Type", "message"]);
    pub static PRECONDITION_FAILED: ErrorSpec = ErrorSpec::sender("PreconditionFailedException").rest_members(&["Type", "message"]).status(412);
    pub static PUBLIC_POLICY: ErrorSpec = ErrorSpec::sender("PublicPolicyException").rest_members(&["Type", "Message"]);
    pub static RECURSIVE_INVOCATION: ErrorSpec = ErrorSpec::sender("RecursiveInvocationException").rest_members(&["Type", "Message"]);
    pub static REQUEST_TOO_LARGE: ErrorSpec = ErrorSpec::sender("RequestTooLargeException").rest_members(&["Type", "message"]).status(413);
    pub static RESOURCE_CONFLICT: ErrorSpec = ErrorSpec::sender("ResourceConflictException").rest_members(&["Type", "message"]).status(409);
    pub static RESOURCE_IN_USE: ErrorSpec = ErrorSpec::sender("ResourceInUseException").rest_members(&["Type", "Message"]);
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException").rest_members(&["Type", "Message"]).status(404);
    pub static RESOURCE_NOT_READY: ErrorSpec = ErrorSpec::sender("ResourceNotReadyException").rest_members(&["Type", "message"]).receiver(502);
    pub static RUNTIME_ALIAS_DELETED: ErrorSpec = ErrorSpec::sender("RuntimeAliasDeletedException").rest_members(&["Type", "message"]).status(409);
    pub static RUNTIME_VERSION_DELETED: ErrorSpec = ErrorSpec::sender("RuntimeVersionDeletedException").rest_members(&["Type", "message"]).status(409);
    pub static S3_FILES_MOUNT_CONNECTIVITY: ErrorSpec = ErrorSpec::sender("S3FilesMountConnectivityException").rest_members(&["Type", "Message"]).status(408);
    pub static S3_FILES_MOUNT_FAILURE: ErrorSpec = ErrorSpec::sender("S3FilesMountFailureException").rest_members(&["Type", "Message"]).status(403);
    pub static S3_FILES_MOUNT_TIMEOUT: ErrorSpec = ErrorSpec::sender("S3FilesMountTimeoutException").rest_members(&["Type", "Message"]).status(408);
    pub static SERIALIZED_REQUEST_ENTITY_TOO_LARGE: ErrorSpec = ErrorSpec::sender("SerializedRequestEntityTooLargeException").rest_members(&["Type", "message"]).status(413);
    pub static SERVICE: ErrorSpec = ErrorSpec::sender("ServiceException").rest_members(&["Type", "Message"]).receiver(500);
    pub static SERVICE_QUOTA_EXCEEDED: ErrorSpec = ErrorSpec::sender("ServiceQuotaExceededException").rest_members(&["Type", "Message"]).status(402);
    pub static SNAP_START: ErrorSpec = ErrorSpec::sender("SnapStartException").rest_members(&["Type", "Message"]);
    pub static SNAP_START_NOT_READY: ErrorSpec = ErrorSpec::sender("SnapStartNotReadyException").rest_members(&["Type", "Message"]).status(409);
    pub static SNAP_START_REGENERATION_FAILURE: ErrorSpec = ErrorSpec::sender("SnapStartRegenerationFailureException").rest_members(&["Type", "Message"]).status(409);
    pub static SNAP_START_TIMEOUT: ErrorSpec = ErrorSpec::sender("SnapStartTimeoutException").rest_members(&["Type", "Message"]).status(408);
    pub static SUBNET_IP_ADDRESS_LIMIT_REACHED: ErrorSpec = ErrorSpec::sender("SubnetIPAddressLimitReachedException").rest_members(&["Type", "Message"]).receiver(502);
    pub static TOO_MANY_REQUESTS: ErrorSpec = ErrorSpec::sender("TooManyRequestsException").rest_members(&["Type", "message"]).status(429);
    pub static UNSUPPORTED_MEDIA_TYPE: ErrorSpec = ErrorSpec::sender("UnsupportedMediaTypeException").rest_members(&["Type", "message"]).status(415);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AcceleratorConfig {
}

impl validation::Validate for AcceleratorConfig {
    type Unchecked = unchecked::AcceleratorConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AddPermissionRequest {
    pub function_name: String,
    pub statement_id: String,
    pub action: String,
    pub principal: String,
    pub source_arn: Option<String>,
    pub function_url_auth_type: Option<FunctionUrlAuthType>,
    pub invoked_via_function_url: Option<bool>,
    pub source_account: Option<String>,
    pub event_source_token: Option<String>,
    pub qualifier: Option<String>,
    pub revision_id: Option<String>,
    pub principal_org_id: Option<String>,
}

impl validation::Validate for AddPermissionRequest {
    type Unchecked = unchecked::AddPermissionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let action = violations.required(at.member("action"), unchecked.action, &rules::ACTION);
        let event_source_token = violations.optional(at.member("eventSourceToken"), unchecked.event_source_token, &rules::EVENT_SOURCE_TOKEN);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let function_url_auth_type = violations.optional(at.member("functionUrlAuthType"), unchecked.function_url_auth_type, &rules::FUNCTION_URL_AUTH_TYPE);
        let invoked_via_function_url = violations.optional(at.member("invokedViaFunctionUrl"), unchecked.invoked_via_function_url, &rules::INVOKED_VIA_FUNCTION_URL);
        let principal = violations.required(at.member("principal"), unchecked.principal, &rules::PRINCIPAL);
        let principal_org_id = violations.optional(at.member("principalOrgID"), unchecked.principal_org_id, &rules::PRINCIPAL_ORG_ID);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        let revision_id = violations.optional(at.member("revisionId"), unchecked.revision_id, &rules::STRING);
        let source_account = violations.optional(at.member("sourceAccount"), unchecked.source_account, &rules::SOURCE_OWNER);
        let source_arn = violations.optional(at.member("sourceArn"), unchecked.source_arn, &rules::ARN);
        let statement_id = violations.required(at.member("statementId"), unchecked.statement_id, &rules::STATEMENT_ID);
        Some(Self { function_name: function_name?, statement_id: statement_id?, action: action?, principal: principal?, source_arn, function_url_auth_type, invoked_via_function_url, source_account, event_source_token, qualifier, revision_id, principal_org_id })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AddPermissionResponse {
    #[serde(rename = "Statement", skip_serializing_if = "Option::is_none")]
    pub statement: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AliasConfiguration {
    #[serde(rename = "AliasArn", skip_serializing_if = "Option::is_none")]
    pub alias_arn: Option<String>,
    #[serde(rename = "Name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(rename = "FunctionVersion", skip_serializing_if = "Option::is_none")]
    pub function_version: Option<String>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "RoutingConfig", skip_serializing_if = "Option::is_none")]
    pub routing_config: Option<AliasRoutingConfiguration>,
    #[serde(rename = "RevisionId", skip_serializing_if = "Option::is_none")]
    pub revision_id: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AliasRoutingConfiguration {
    #[serde(rename = "AdditionalVersionWeights", skip_serializing_if = "Option::is_none")]
    pub additional_version_weights: Option<std::collections::BTreeMap<String, f64>>,
}

impl validation::Validate for AliasRoutingConfiguration {
    type Unchecked = unchecked::AliasRoutingConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let additional_version_weights = violations.optional(at.member("additionalVersionWeights"), unchecked.additional_version_weights, &rules::ADDITIONAL_VERSION_WEIGHTS);
        Some(Self { additional_version_weights })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AmazonManagedKafkaEventSourceConfig {
}

impl validation::Validate for AmazonManagedKafkaEventSourceConfig {
    type Unchecked = unchecked::AmazonManagedKafkaEventSourceConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(ApplicationLogLevel {
    Trace = "TRACE",
    Debug = "DEBUG",
    Info = "INFO",
    Warn = "WARN",
    Error = "ERROR",
    Fatal = "FATAL",
});

enumeration!(Architecture {
    X8664 = "x86_64",
    Arm64 = "arm64",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CapacityProviderConfig {
}

impl validation::Validate for CapacityProviderConfig {
    type Unchecked = unchecked::CapacityProviderConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Concurrency {
    #[serde(rename = "ReservedConcurrentExecutions", skip_serializing_if = "Option::is_none")]
    pub reserved_concurrent_executions: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateAliasRequest {
    pub function_name: String,
    pub name: String,
    pub function_version: String,
    pub description: Option<String>,
    pub routing_config: Option<AliasRoutingConfiguration>,
}

impl validation::Validate for CreateAliasRequest {
    type Unchecked = unchecked::CreateAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let function_version = violations.required(at.member("functionVersion"), unchecked.function_version, &rules::VERSION_WITH_LATEST_PUBLISHED);
        let name = violations.required(at.member("name"), unchecked.name, &rules::ALIAS);
        let routing_config = violations.optional(at.member("routingConfig"), unchecked.routing_config, &rules::ALIAS_ROUTING_CONFIGURATION);
        Some(Self { function_name: function_name?, name: name?, function_version: function_version?, description, routing_config })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateEventSourceMappingRequest {
    pub event_source_arn: Option<String>,
    pub function_name: String,
    pub enabled: Option<bool>,
    pub batch_size: Option<u32>,
    pub filter_criteria: Option<FilterCriteria>,
    pub kms_key_arn: Option<String>,
    pub metrics_config: Option<EventSourceMappingMetricsConfig>,
    pub logging_config: Option<EventSourceMappingLoggingConfig>,
    pub scaling_config: Option<ScalingConfig>,
    pub maximum_batching_window_in_seconds: Option<u32>,
    pub parallelization_factor: Option<u32>,
    pub starting_position: Option<EventSourcePosition>,
    pub starting_position_timestamp: Option<api_wire::timestamp::Timestamp>,
    pub destination_config: Option<DestinationConfig>,
    pub maximum_record_age_in_seconds: Option<i32>,
    pub bisect_batch_on_function_error: Option<bool>,
    pub maximum_retry_attempts: Option<i32>,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
    pub tumbling_window_in_seconds: Option<u32>,
    pub topics: Option<Vec<String>>,
    pub queues: Option<Vec<String>>,
    pub source_access_configurations: Option<Vec<SourceAccessConfiguration>>,
    pub self_managed_event_source: Option<SelfManagedEventSource>,
    pub function_response_types: Option<Vec<FunctionResponseType>>,
    pub amazon_managed_kafka_event_source_config: Option<AmazonManagedKafkaEventSourceConfig>,
    pub self_managed_kafka_event_source_config: Option<SelfManagedKafkaEventSourceConfig>,
    pub document_db_event_source_config: Option<DocumentDbEventSourceConfig>,
    pub provisioned_poller_config: Option<ProvisionedPollerConfig>,
}

impl validation::Validate for CreateEventSourceMappingRequest {
    type Unchecked = unchecked::CreateEventSourceMappingRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let amazon_managed_kafka_event_source_config = violations.optional(at.member("amazonManagedKafkaEventSourceConfig"), unchecked.amazon_managed_kafka_event_source_config, &rules::AMAZON_MANAGED_KAFKA_EVENT_SOURCE_CONFIG);
        let batch_size = violations.optional(at.member("batchSize"), unchecked.batch_size, &rules::BATCH_SIZE);
        let bisect_batch_on_function_error = violations.optional(at.member("bisectBatchOnFunctionError"), unchecked.bisect_batch_on_function_error, &rules::BISECT_BATCH_ON_FUNCTION_ERROR);
        let destination_config = violations.optional(at.member("destinationConfig"), unchecked.destination_config, &rules::DESTINATION_CONFIG);
        let document_db_event_source_config = violations.optional(at.member("documentDBEventSourceConfig"), unchecked.document_db_event_source_config, &rules::DOCUMENT_DB_EVENT_SOURCE_CONFIG);
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::ENABLED);
        let event_source_arn = violations.optional(at.member("eventSourceArn"), unchecked.event_source_arn, &rules::ARN);
        let filter_criteria = violations.optional(at.member("filterCriteria"), unchecked.filter_criteria, &rules::FILTER_CRITERIA);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let function_response_types = violations.optional(at.member("functionResponseTypes"), unchecked.function_response_types, &rules::FUNCTION_RESPONSE_TYPE_LIST);
        let kms_key_arn = violations.optional(at.member("kMSKeyArn"), unchecked.kms_key_arn, &rules::KMS_KEY_ARN);
        let logging_config = violations.optional(at.member("loggingConfig"), unchecked.logging_config, &rules::EVENT_SOURCE_MAPPING_LOGGING_CONFIG);
        let maximum_batching_window_in_seconds = violations.optional(at.member("maximumBatchingWindowInSeconds"), unchecked.maximum_batching_window_in_seconds, &rules::MAXIMUM_BATCHING_WINDOW_IN_SECONDS);
        let maximum_record_age_in_seconds = violations.optional(at.member("maximumRecordAgeInSeconds"), unchecked.maximum_record_age_in_seconds, &rules::MAXIMUM_RECORD_AGE_IN_SECONDS);
        let maximum_retry_attempts = violations.optional(at.member("maximumRetryAttempts"), unchecked.maximum_retry_attempts, &rules::MAXIMUM_RETRY_ATTEMPTS_EVENT_SOURCE_MAPPING);
        let metrics_config = violations.optional(at.member("metricsConfig"), unchecked.metrics_config, &rules::EVENT_SOURCE_MAPPING_METRICS_CONFIG);
        let parallelization_factor = violations.optional(at.member("parallelizationFactor"), unchecked.parallelization_factor, &rules::PARALLELIZATION_FACTOR);
        let provisioned_poller_config = violations.optional(at.member("provisionedPollerConfig"), unchecked.provisioned_poller_config, &rules::PROVISIONED_POLLER_CONFIG);
        let queues = violations.optional(at.member("queues"), unchecked.queues, &rules::QUEUES);
        let scaling_config = violations.optional(at.member("scalingConfig"), unchecked.scaling_config, &rules::SCALING_CONFIG);
        let self_managed_event_source = violations.optional(at.member("selfManagedEventSource"), unchecked.self_managed_event_source, &rules::SELF_MANAGED_EVENT_SOURCE);
        let self_managed_kafka_event_source_config = violations.optional(at.member("selfManagedKafkaEventSourceConfig"), unchecked.self_managed_kafka_event_source_config, &rules::SELF_MANAGED_KAFKA_EVENT_SOURCE_CONFIG);
        let source_access_configurations = violations.optional(at.member("sourceAccessConfigurations"), unchecked.source_access_configurations, &rules::SOURCE_ACCESS_CONFIGURATIONS);
        let starting_position = violations.optional(at.member("startingPosition"), unchecked.starting_position, &rules::EVENT_SOURCE_POSITION);
        let starting_position_timestamp = violations.optional(at.member("startingPositionTimestamp"), unchecked.starting_position_timestamp, &rules::DATE);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAGS);
        let topics = violations.optional(at.member("topics"), unchecked.topics, &rules::TOPICS);
        let tumbling_window_in_seconds = violations.optional(at.member("tumblingWindowInSeconds"), unchecked.tumbling_window_in_seconds, &rules::TUMBLING_WINDOW_IN_SECONDS);
        Some(Self { event_source_arn, function_name: function_name?, enabled, batch_size, filter_criteria, kms_key_arn, metrics_config, logging_config, scaling_config, maximum_batching_window_in_seconds, parallelization_factor, starting_position, starting_position_timestamp, destination_config, maximum_record_age_in_seconds, bisect_batch_on_function_error, maximum_retry_attempts, tags, tumbling_window_in_seconds, topics, queues, source_access_configurations, self_managed_event_source, function_response_types, amazon_managed_kafka_event_source_config, self_managed_kafka_event_source_config, document_db_event_source_config, provisioned_poller_config })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateFunctionRequest {
    pub function_name: String,
    pub runtime: Option<String>,
    pub role: String,
    pub handler: Option<String>,
    pub code: FunctionCode,
    pub description: Option<String>,
    pub timeout: Option<u32>,
    pub memory_size: Option<u32>,
    pub publish: Option<bool>,
    pub publish_to: Option<FunctionVersionLatestPublished>,
    pub vpc_config: Option<VpcConfig>,
    pub package_type: Option<PackageType>,
    pub dead_letter_config: Option<DeadLetterConfig>,
    pub environment: Option<Environment>,
    pub kms_key_arn: Option<String>,
    pub tracing_config: Option<TracingConfig>,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
    pub layers: Option<Vec<String>>,
    pub file_system_configs: Option<Vec<FileSystemConfig>>,
    pub code_signing_config_arn: Option<String>,
    pub image_config: Option<ImageConfig>,
    pub architectures: Option<Vec<Architecture>>,
    pub ephemeral_storage: Option<EphemeralStorage>,
    pub snap_start: Option<SnapStart>,
    pub logging_config: Option<LoggingConfig>,
    pub tenancy_config: Option<TenancyConfig>,
    pub capacity_provider_config: Option<CapacityProviderConfig>,
    pub durable_config: Option<DurableConfig>,
    pub runtime_config: Option<FunctionRuntimeConfig>,
    pub accelerator_config: Option<AcceleratorConfig>,
}

impl validation::Validate for CreateFunctionRequest {
    type Unchecked = unchecked::CreateFunctionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let accelerator_config = violations.optional(at.member("acceleratorConfig"), unchecked.accelerator_config, &rules::ACCELERATOR_CONFIG);
        let architectures = violations.optional(at.member("architectures"), unchecked.architectures, &rules::ARCHITECTURES_LIST);
        let capacity_provider_config = violations.optional(at.member("capacityProviderConfig"), unchecked.capacity_provider_config, &rules::CAPACITY_PROVIDER_CONFIG);
        let code = violations.required(at.member("code"), unchecked.code, &rules::FUNCTION_CODE);
        let code_signing_config_arn = violations.optional(at.member("codeSigningConfigArn"), unchecked.code_signing_config_arn, &rules::CODE_SIGNING_CONFIG_ARN);
        let dead_letter_config = violations.optional(at.member("deadLetterConfig"), unchecked.dead_letter_config, &rules::DEAD_LETTER_CONFIG);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION);
        let durable_config = violations.optional(at.member("durableConfig"), unchecked.durable_config, &rules::DURABLE_CONFIG);
        let environment = violations.optional(at.member("environment"), unchecked.environment, &rules::ENVIRONMENT);
        let ephemeral_storage = violations.optional(at.member("ephemeralStorage"), unchecked.ephemeral_storage, &rules::EPHEMERAL_STORAGE);
        let file_system_configs = violations.optional(at.member("fileSystemConfigs"), unchecked.file_system_configs, &rules::FILE_SYSTEM_CONFIG_LIST);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let handler = violations.optional(at.member("handler"), unchecked.handler, &rules::HANDLER);
        let image_config = violations.optional(at.member("imageConfig"), unchecked.image_config, &rules::IMAGE_CONFIG);
        let kms_key_arn = violations.optional(at.member("kMSKeyArn"), unchecked.kms_key_arn, &rules::KMS_KEY_ARN);
        let layers = violations.optional(at.member("layers"), unchecked.layers, &rules::LAYER_LIST);
        let logging_config = violations.optional(at.member("loggingConfig"), unchecked.logging_config, &rules::LOGGING_CONFIG);
        let memory_size = violations.optional(at.member("memorySize"), unchecked.memory_size, &rules::MEMORY_SIZE);
        let package_type = violations.optional(at.member("packageType"), unchecked.package_type, &rules::PACKAGE_TYPE);
        let publish = violations.optional(at.member("publish"), unchecked.publish, &rules::BOOLEAN);
        let publish_to = violations.optional(at.member("publishTo"), unchecked.publish_to, &rules::FUNCTION_VERSION_LATEST_PUBLISHED);
        let role = violations.required(at.member("role"), unchecked.role, &rules::ROLE_ARN);
        let runtime = violations.optional(at.member("runtime"), unchecked.runtime, &rules::RUNTIME);
        let runtime_config = violations.optional(at.member("runtimeConfig"), unchecked.runtime_config, &rules::FUNCTION_RUNTIME_CONFIG);
        let snap_start = violations.optional(at.member("snapStart"), unchecked.snap_start, &rules::SNAP_START);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAGS);
        let tenancy_config = violations.optional(at.member("tenancyConfig"), unchecked.tenancy_config, &rules::TENANCY_CONFIG);
        let timeout = violations.optional(at.member("timeout"), unchecked.timeout, &rules::TIMEOUT);
        let tracing_config = violations.optional(at.member("tracingConfig"), unchecked.tracing_config, &rules::TRACING_CONFIG);
        let vpc_config = violations.optional(at.member("vpcConfig"), unchecked.vpc_config, &rules::VPC_CONFIG);
        Some(Self { function_name: function_name?, runtime, role: role?, handler, code: code?, description, timeout, memory_size, publish, publish_to, vpc_config, package_type, dead_letter_config, environment, kms_key_arn, tracing_config, tags, layers, file_system_configs, code_signing_config_arn, image_config, architectures, ephemeral_storage, snap_start, logging_config, tenancy_config, capacity_provider_config, durable_config, runtime_config, accelerator_config })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeadLetterConfig {
    #[serde(rename = "TargetArn", skip_serializing_if = "Option::is_none")]
    pub target_arn: Option<String>,
}

impl validation::Validate for DeadLetterConfig {
    type Unchecked = unchecked::DeadLetterConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let target_arn = violations.optional(at.member("targetArn"), unchecked.target_arn, &rules::RESOURCE_ARN);
        Some(Self { target_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteAliasRequest {
    pub function_name: String,
    pub name: String,
}

impl validation::Validate for DeleteAliasRequest {
    type Unchecked = unchecked::DeleteAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let name = violations.required(at.member("name"), unchecked.name, &rules::ALIAS);
        Some(Self { function_name: function_name?, name: name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteEventSourceMappingRequest {
    pub uuid: String,
}

impl validation::Validate for DeleteEventSourceMappingRequest {
    type Unchecked = unchecked::DeleteEventSourceMappingRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let uuid = violations.required(at.member("uUID"), unchecked.uuid, &rules::UUID_STRING);
        Some(Self { uuid: uuid? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteFunctionConcurrencyRequest {
    pub function_name: String,
}

impl validation::Validate for DeleteFunctionConcurrencyRequest {
    type Unchecked = unchecked::DeleteFunctionConcurrencyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        Some(Self { function_name: function_name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteFunctionEventInvokeConfigRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
}

impl validation::Validate for DeleteFunctionEventInvokeConfigRequest {
    type Unchecked = unchecked::DeleteFunctionEventInvokeConfigRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteFunctionRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
}

impl validation::Validate for DeleteFunctionRequest {
    type Unchecked = unchecked::DeleteFunctionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteFunctionResponse {
    #[serde(rename = "StatusCode", skip_serializing_if = "Option::is_none")]
    pub status_code: Option<i32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteLayerVersionRequest {
    pub layer_name: String,
    pub version_number: String,
}

impl validation::Validate for DeleteLayerVersionRequest {
    type Unchecked = unchecked::DeleteLayerVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let layer_name = violations.required(at.member("layerName"), unchecked.layer_name, &rules::LAYER_NAME_OR_ARN);
        let version_number = violations.required(at.member("versionNumber"), unchecked.version_number, &rules::LAYER_VERSION_NUMBER);
        Some(Self { layer_name: layer_name?, version_number: version_number? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DestinationConfig {
    #[serde(rename = "OnSuccess", skip_serializing_if = "Option::is_none")]
    pub on_success: Option<OnSuccess>,
    #[serde(rename = "OnFailure", skip_serializing_if = "Option::is_none")]
    pub on_failure: Option<OnFailure>,
}

impl validation::Validate for DestinationConfig {
    type Unchecked = unchecked::DestinationConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let on_failure = violations.optional(at.member("onFailure"), unchecked.on_failure, &rules::ON_FAILURE);
        let on_success = violations.optional(at.member("onSuccess"), unchecked.on_success, &rules::ON_SUCCESS);
        Some(Self { on_success, on_failure })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DocumentDbEventSourceConfig {
}

impl validation::Validate for DocumentDbEventSourceConfig {
    type Unchecked = unchecked::DocumentDbEventSourceConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DurableConfig {
}

impl validation::Validate for DurableConfig {
    type Unchecked = unchecked::DurableConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, PartialEq)]
pub struct Environment {
    pub variables: Option<std::collections::BTreeMap<String, String>>,
}

impl std::fmt::Debug for Environment {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Environment").finish_non_exhaustive()
    }
}

impl validation::Validate for Environment {
    type Unchecked = unchecked::Environment;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let variables = violations.optional(at.member("variables").sensitive(), unchecked.variables, &rules::ENVIRONMENT_VARIABLES);
        Some(Self { variables })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct EnvironmentResponse {
    #[serde(rename = "Variables", skip_serializing_if = "Option::is_none")]
    pub variables: Option<std::collections::BTreeMap<String, String>>,
}

impl std::fmt::Debug for EnvironmentResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("EnvironmentResponse").finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EphemeralStorage {
    #[serde(rename = "Size")]
    pub size: u32,
}

impl validation::Validate for EphemeralStorage {
    type Unchecked = unchecked::EphemeralStorage;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let size = violations.required(at.member("size"), unchecked.size, &rules::EPHEMERAL_STORAGE_SIZE);
        Some(Self { size: size? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventSourceMappingConfiguration {
    #[serde(rename = "UUID", skip_serializing_if = "Option::is_none")]
    pub uuid: Option<String>,
    #[serde(rename = "StartingPosition", skip_serializing_if = "Option::is_none")]
    pub starting_position: Option<EventSourcePosition>,
    #[serde(rename = "StartingPositionTimestamp", skip_serializing_if = "Option::is_none")]
    pub starting_position_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "BatchSize", skip_serializing_if = "Option::is_none")]
    pub batch_size: Option<u32>,
    #[serde(rename = "MaximumBatchingWindowInSeconds", skip_serializing_if = "Option::is_none")]
    pub maximum_batching_window_in_seconds: Option<u32>,
    #[serde(rename = "ParallelizationFactor", skip_serializing_if = "Option::is_none")]
    pub parallelization_factor: Option<u32>,
    #[serde(rename = "EventSourceArn", skip_serializing_if = "Option::is_none")]
    pub event_source_arn: Option<String>,
    #[serde(rename = "FilterCriteria", skip_serializing_if = "Option::is_none")]
    pub filter_criteria: Option<FilterCriteria>,
    #[serde(rename = "KMSKeyArn", skip_serializing_if = "Option::is_none")]
    pub kms_key_arn: Option<String>,
    #[serde(rename = "MetricsConfig", skip_serializing_if = "Option::is_none")]
    pub metrics_config: Option<EventSourceMappingMetricsConfig>,
    #[serde(rename = "LoggingConfig", skip_serializing_if = "Option::is_none")]
    pub logging_config: Option<EventSourceMappingLoggingConfig>,
    #[serde(rename = "ScalingConfig", skip_serializing_if = "Option::is_none")]
    pub scaling_config: Option<ScalingConfig>,
    #[serde(rename = "FunctionArn", skip_serializing_if = "Option::is_none")]
    pub function_arn: Option<String>,
    #[serde(rename = "LastModified", skip_serializing_if = "Option::is_none")]
    pub last_modified: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastProcessingResult", skip_serializing_if = "Option::is_none")]
    pub last_processing_result: Option<String>,
    #[serde(rename = "State", skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
    #[serde(rename = "StateTransitionReason", skip_serializing_if = "Option::is_none")]
    pub state_transition_reason: Option<String>,
    #[serde(rename = "DestinationConfig", skip_serializing_if = "Option::is_none")]
    pub destination_config: Option<DestinationConfig>,
    #[serde(rename = "Topics", skip_serializing_if = "Option::is_none")]
    pub topics: Option<Vec<String>>,
    #[serde(rename = "Queues", skip_serializing_if = "Option::is_none")]
    pub queues: Option<Vec<String>>,
    #[serde(rename = "SourceAccessConfigurations", skip_serializing_if = "Option::is_none")]
    pub source_access_configurations: Option<Vec<SourceAccessConfiguration>>,
    #[serde(rename = "SelfManagedEventSource", skip_serializing_if = "Option::is_none")]
    pub self_managed_event_source: Option<SelfManagedEventSource>,
    #[serde(rename = "MaximumRecordAgeInSeconds", skip_serializing_if = "Option::is_none")]
    pub maximum_record_age_in_seconds: Option<i32>,
    #[serde(rename = "BisectBatchOnFunctionError", skip_serializing_if = "Option::is_none")]
    pub bisect_batch_on_function_error: Option<bool>,
    #[serde(rename = "MaximumRetryAttempts", skip_serializing_if = "Option::is_none")]
    pub maximum_retry_attempts: Option<i32>,
    #[serde(rename = "TumblingWindowInSeconds", skip_serializing_if = "Option::is_none")]
    pub tumbling_window_in_seconds: Option<u32>,
    #[serde(rename = "FunctionResponseTypes", skip_serializing_if = "Option::is_none")]
    pub function_response_types: Option<Vec<FunctionResponseType>>,
    #[serde(rename = "AmazonManagedKafkaEventSourceConfig", skip_serializing_if = "Option::is_none")]
    pub amazon_managed_kafka_event_source_config: Option<AmazonManagedKafkaEventSourceConfig>,
    #[serde(rename = "SelfManagedKafkaEventSourceConfig", skip_serializing_if = "Option::is_none")]
    pub self_managed_kafka_event_source_config: Option<SelfManagedKafkaEventSourceConfig>,
    #[serde(rename = "DocumentDBEventSourceConfig", skip_serializing_if = "Option::is_none")]
    pub document_db_event_source_config: Option<DocumentDbEventSourceConfig>,
    #[serde(rename = "EventSourceMappingArn", skip_serializing_if = "Option::is_none")]
    pub event_source_mapping_arn: Option<String>,
    #[serde(rename = "ProvisionedPollerConfig", skip_serializing_if = "Option::is_none")]
    pub provisioned_poller_config: Option<ProvisionedPollerConfig>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventSourceMappingLoggingConfig {
    #[serde(rename = "SystemLogLevel", skip_serializing_if = "Option::is_none")]
    pub system_log_level: Option<EventSourceMappingSystemLogLevel>,
}

impl validation::Validate for EventSourceMappingLoggingConfig {
    type Unchecked = unchecked::EventSourceMappingLoggingConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let system_log_level = violations.optional(at.member("systemLogLevel"), unchecked.system_log_level, &rules::EVENT_SOURCE_MAPPING_SYSTEM_LOG_LEVEL);
        Some(Self { system_log_level })
    }
}

enumeration!(EventSourceMappingMetric {
    EventCount = "EventCount",
    ErrorCount = "ErrorCount",
    KafkaMetrics = "KafkaMetrics",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct EventSourceMappingMetricsConfig {
    #[serde(rename = "Metrics", skip_serializing_if = "Option::is_none")]
    pub metrics: Option<Vec<EventSourceMappingMetric>>,
}

impl validation::Validate for EventSourceMappingMetricsConfig {
    type Unchecked = unchecked::EventSourceMappingMetricsConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let metrics = violations.optional(at.member("metrics"), unchecked.metrics, &rules::EVENT_SOURCE_MAPPING_METRIC_LIST);
        Some(Self { metrics })
    }
}

enumeration!(EventSourceMappingSystemLogLevel {
    Debug = "DEBUG",
    Info = "INFO",
    Warn = "WARN",
});

enumeration!(EventSourcePosition {
    TrimHorizon = "TRIM_HORIZON",
    Latest = "LATEST",
    AtTimestamp = "AT_TIMESTAMP",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FileSystemConfig {
}

impl validation::Validate for FileSystemConfig {
    type Unchecked = unchecked::FileSystemConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Filter {
    #[serde(rename = "Pattern", skip_serializing_if = "Option::is_none")]
    pub pattern: Option<String>,
}

impl validation::Validate for Filter {
    type Unchecked = unchecked::Filter;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let pattern = violations.optional(at.member("pattern"), unchecked.pattern, &rules::PATTERN);
        Some(Self { pattern })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FilterCriteria {
    #[serde(rename = "Filters", skip_serializing_if = "Option::is_none")]
    pub filters: Option<Vec<Filter>>,
}

impl validation::Validate for FilterCriteria {
    type Unchecked = unchecked::FilterCriteria;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let filters = violations.optional(at.member("filters"), unchecked.filters, &rules::FILTER_LIST);
        Some(Self { filters })
    }
}

#[derive(Clone, PartialEq)]
pub struct FunctionCode {
    pub zip_file: Option<api_wire::types::Blob>,
    pub s3_bucket: Option<String>,
    pub s3_key: Option<String>,
    pub s3_object_version: Option<String>,
    pub s3_object_storage_mode: Option<S3ObjectStorageMode>,
    pub image_uri: Option<String>,
    pub source_kms_key_arn: Option<String>,
}

impl std::fmt::Debug for FunctionCode {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("FunctionCode").finish_non_exhaustive()
    }
}

impl validation::Validate for FunctionCode {
    type Unchecked = unchecked::FunctionCode;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let image_uri = violations.optional(at.member("imageUri"), unchecked.image_uri, &rules::STRING);
        let s3_bucket = violations.optional(at.member("s3Bucket"), unchecked.s3_bucket, &rules::S3_BUCKET);
        let s3_key = violations.optional(at.member("s3Key"), unchecked.s3_key, &rules::S3_KEY);
        let s3_object_storage_mode = violations.optional(at.member("s3ObjectStorageMode"), unchecked.s3_object_storage_mode, &rules::S3_OBJECT_STORAGE_MODE);
        let s3_object_version = violations.optional(at.member("s3ObjectVersion"), unchecked.s3_object_version, &rules::S3_OBJECT_VERSION);
        let source_kms_key_arn = violations.optional(at.member("sourceKMSKeyArn"), unchecked.source_kms_key_arn, &rules::KMS_KEY_ARN);
        let zip_file = violations.optional(at.member("zipFile").sensitive(), unchecked.zip_file, &rules::BLOB);
        Some(Self { zip_file, s3_bucket, s3_key, s3_object_version, s3_object_storage_mode, image_uri, source_kms_key_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FunctionCodeLocation {
    #[serde(rename = "RepositoryType", skip_serializing_if = "Option::is_none")]
    pub repository_type: Option<String>,
    #[serde(rename = "Location", skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    #[serde(rename = "ImageUri", skip_serializing_if = "Option::is_none")]
    pub image_uri: Option<String>,
    #[serde(rename = "ResolvedImageUri", skip_serializing_if = "Option::is_none")]
    pub resolved_image_uri: Option<String>,
    #[serde(rename = "SourceKMSKeyArn", skip_serializing_if = "Option::is_none")]
    pub source_kms_key_arn: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FunctionConfiguration {
    #[serde(rename = "FunctionName", skip_serializing_if = "Option::is_none")]
    pub function_name: Option<String>,
    #[serde(rename = "FunctionArn", skip_serializing_if = "Option::is_none")]
    pub function_arn: Option<String>,
    #[serde(rename = "Runtime", skip_serializing_if = "Option::is_none")]
    pub runtime: Option<String>,
    #[serde(rename = "Role", skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    #[serde(rename = "Handler", skip_serializing_if = "Option::is_none")]
    pub handler: Option<String>,
    #[serde(rename = "CodeSize", skip_serializing_if = "Option::is_none")]
    pub code_size: Option<i64>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "Timeout", skip_serializing_if = "Option::is_none")]
    pub timeout: Option<u32>,
    #[serde(rename = "MemorySize", skip_serializing_if = "Option::is_none")]
    pub memory_size: Option<u32>,
    #[serde(rename = "LastModified", skip_serializing_if = "Option::is_none")]
    pub last_modified: Option<String>,
    #[serde(rename = "CodeSha256", skip_serializing_if = "Option::is_none")]
    pub code_sha256: Option<String>,
    #[serde(rename = "Version", skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    #[serde(rename = "VpcConfig", skip_serializing_if = "Option::is_none")]
    pub vpc_config: Option<VpcConfigResponse>,
    #[serde(rename = "DeadLetterConfig", skip_serializing_if = "Option::is_none")]
    pub dead_letter_config: Option<DeadLetterConfig>,
    #[serde(rename = "Environment", skip_serializing_if = "Option::is_none")]
    pub environment: Option<EnvironmentResponse>,
    #[serde(rename = "KMSKeyArn", skip_serializing_if = "Option::is_none")]
    pub kms_key_arn: Option<String>,
    #[serde(rename = "TracingConfig", skip_serializing_if = "Option::is_none")]
    pub tracing_config: Option<TracingConfigResponse>,
    #[serde(rename = "MasterArn", skip_serializing_if = "Option::is_none")]
    pub master_arn: Option<String>,
    #[serde(rename = "RevisionId", skip_serializing_if = "Option::is_none")]
    pub revision_id: Option<String>,
    #[serde(rename = "Layers", skip_serializing_if = "Option::is_none")]
    pub layers: Option<Vec<Layer>>,
    #[serde(rename = "State", skip_serializing_if = "Option::is_none")]
    pub state: Option<State>,
    #[serde(rename = "StateReason", skip_serializing_if = "Option::is_none")]
    pub state_reason: Option<String>,
    #[serde(rename = "LastUpdateStatus", skip_serializing_if = "Option::is_none")]
    pub last_update_status: Option<LastUpdateStatus>,
    #[serde(rename = "LastUpdateStatusReason", skip_serializing_if = "Option::is_none")]
    pub last_update_status_reason: Option<String>,
    #[serde(rename = "FileSystemConfigs", skip_serializing_if = "Option::is_none")]
    pub file_system_configs: Option<Vec<FileSystemConfig>>,
    #[serde(rename = "SigningProfileVersionArn", skip_serializing_if = "Option::is_none")]
    pub signing_profile_version_arn: Option<String>,
    #[serde(rename = "SigningJobArn", skip_serializing_if = "Option::is_none")]
    pub signing_job_arn: Option<String>,
    #[serde(rename = "PackageType", skip_serializing_if = "Option::is_none")]
    pub package_type: Option<PackageType>,
    #[serde(rename = "Architectures", skip_serializing_if = "Option::is_none")]
    pub architectures: Option<Vec<Architecture>>,
    #[serde(rename = "EphemeralStorage", skip_serializing_if = "Option::is_none")]
    pub ephemeral_storage: Option<EphemeralStorage>,
    #[serde(rename = "SnapStart", skip_serializing_if = "Option::is_none")]
    pub snap_start: Option<SnapStartResponse>,
    #[serde(rename = "LoggingConfig", skip_serializing_if = "Option::is_none")]
    pub logging_config: Option<LoggingConfig>,
    #[serde(rename = "TenancyConfig", skip_serializing_if = "Option::is_none")]
    pub tenancy_config: Option<TenancyConfig>,
    #[serde(rename = "CapacityProviderConfig", skip_serializing_if = "Option::is_none")]
    pub capacity_provider_config: Option<CapacityProviderConfig>,
    #[serde(rename = "ConfigSha256", skip_serializing_if = "Option::is_none")]
    pub config_sha256: Option<String>,
    #[serde(rename = "DurableConfig", skip_serializing_if = "Option::is_none")]
    pub durable_config: Option<DurableConfig>,
    #[serde(rename = "RuntimeConfig", skip_serializing_if = "Option::is_none")]
    pub runtime_config: Option<FunctionRuntimeConfig>,
    #[serde(rename = "AcceleratorConfig", skip_serializing_if = "Option::is_none")]
    pub accelerator_config: Option<AcceleratorConfig>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FunctionEventInvokeConfig {
    #[serde(rename = "LastModified", skip_serializing_if = "Option::is_none")]
    pub last_modified: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "FunctionArn", skip_serializing_if = "Option::is_none")]
    pub function_arn: Option<String>,
    #[serde(rename = "MaximumRetryAttempts", skip_serializing_if = "Option::is_none")]
    pub maximum_retry_attempts: Option<u32>,
    #[serde(rename = "MaximumEventAgeInSeconds", skip_serializing_if = "Option::is_none")]
    pub maximum_event_age_in_seconds: Option<u32>,
    #[serde(rename = "DestinationConfig", skip_serializing_if = "Option::is_none")]
    pub destination_config: Option<DestinationConfig>,
}

enumeration!(FunctionResponseType {
    ReportBatchItemFailures = "ReportBatchItemFailures",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FunctionRuntimeConfig {
}

impl validation::Validate for FunctionRuntimeConfig {
    type Unchecked = unchecked::FunctionRuntimeConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(FunctionUrlAuthType {
    None = "NONE",
    AwsIam = "AWS_IAM",
});

enumeration!(FunctionVersion {
    All = "ALL",
});

enumeration!(FunctionVersionLatestPublished {
    LatestPublished = "LATEST_PUBLISHED",
});

#[derive(Clone, Debug, PartialEq)]
pub struct GetAliasRequest {
    pub function_name: String,
    pub name: String,
}

impl validation::Validate for GetAliasRequest {
    type Unchecked = unchecked::GetAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let name = violations.required(at.member("name"), unchecked.name, &rules::ALIAS);
        Some(Self { function_name: function_name?, name: name? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetEventSourceMappingRequest {
    pub uuid: String,
}

impl validation::Validate for GetEventSourceMappingRequest {
    type Unchecked = unchecked::GetEventSourceMappingRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let uuid = violations.required(at.member("uUID"), unchecked.uuid, &rules::UUID_STRING);
        Some(Self { uuid: uuid? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetEventSourceMappingStatusOutput {
    #[serde(rename = "LagMillis")]
    pub lag_millis: u64,
    #[serde(rename = "LastError", skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    #[serde(rename = "LastErrorTime", skip_serializing_if = "Option::is_none")]
    pub last_error_time: Option<api_wire::timestamp::Timestamp>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetFunctionCodeSigningConfigRequest {
    pub function_name: String,
}

impl validation::Validate for GetFunctionCodeSigningConfigRequest {
    type Unchecked = unchecked::GetFunctionCodeSigningConfigRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        Some(Self { function_name: function_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetFunctionCodeSigningConfigResponse {
    #[serde(rename = "CodeSigningConfigArn", skip_serializing_if = "Option::is_none")]
    pub code_signing_config_arn: Option<String>,
    #[serde(rename = "FunctionName")]
    pub function_name: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetFunctionConcurrencyRequest {
    pub function_name: String,
}

impl validation::Validate for GetFunctionConcurrencyRequest {
    type Unchecked = unchecked::GetFunctionConcurrencyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        Some(Self { function_name: function_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetFunctionConcurrencyResponse {
    #[serde(rename = "ReservedConcurrentExecutions", skip_serializing_if = "Option::is_none")]
    pub reserved_concurrent_executions: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetFunctionConfigurationRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
}

impl validation::Validate for GetFunctionConfigurationRequest {
    type Unchecked = unchecked::GetFunctionConfigurationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetFunctionEventInvokeConfigRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
}

impl validation::Validate for GetFunctionEventInvokeConfigRequest {
    type Unchecked = unchecked::GetFunctionEventInvokeConfigRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetFunctionRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
}

impl validation::Validate for GetFunctionRequest {
    type Unchecked = unchecked::GetFunctionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetFunctionResponse {
    #[serde(rename = "Configuration", skip_serializing_if = "Option::is_none")]
    pub configuration: Option<FunctionConfiguration>,
    #[serde(rename = "Code", skip_serializing_if = "Option::is_none")]
    pub code: Option<FunctionCodeLocation>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<std::collections::BTreeMap<String, String>>,
    #[serde(rename = "Concurrency", skip_serializing_if = "Option::is_none")]
    pub concurrency: Option<Concurrency>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetLayerVersionByArnRequest {
    pub arn: String,
}

impl validation::Validate for GetLayerVersionByArnRequest {
    type Unchecked = unchecked::GetLayerVersionByArnRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let arn = violations.required(at.member("arn"), unchecked.arn, &rules::LAYER_VERSION_ARN);
        Some(Self { arn: arn? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetLayerVersionRequest {
    pub layer_name: String,
    pub version_number: String,
}

impl validation::Validate for GetLayerVersionRequest {
    type Unchecked = unchecked::GetLayerVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let layer_name = violations.required(at.member("layerName"), unchecked.layer_name, &rules::LAYER_NAME_OR_ARN);
        let version_number = violations.required(at.member("versionNumber"), unchecked.version_number, &rules::LAYER_VERSION_NUMBER);
        Some(Self { layer_name: layer_name?, version_number: version_number? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetLayerVersionResponse {
    #[serde(rename = "Content", skip_serializing_if = "Option::is_none")]
    pub content: Option<LayerVersionContentOutput>,
    #[serde(rename = "LayerArn", skip_serializing_if = "Option::is_none")]
    pub layer_arn: Option<String>,
    #[serde(rename = "LayerVersionArn", skip_serializing_if = "Option::is_none")]
    pub layer_version_arn: Option<String>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "CreatedDate", skip_serializing_if = "Option::is_none")]
    pub created_date: Option<String>,
    #[serde(rename = "Version", skip_serializing_if = "Option::is_none")]
    pub version: Option<u64>,
    #[serde(rename = "CompatibleArchitectures", skip_serializing_if = "Option::is_none")]
    pub compatible_architectures: Option<Vec<Architecture>>,
    #[serde(rename = "CompatibleRuntimes", skip_serializing_if = "Option::is_none")]
    pub compatible_runtimes: Option<Vec<String>>,
    #[serde(rename = "LicenseInfo", skip_serializing_if = "Option::is_none")]
    pub license_info: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetPolicyRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
}

impl validation::Validate for GetPolicyRequest {
    type Unchecked = unchecked::GetPolicyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetPolicyResponse {
    #[serde(rename = "Policy", skip_serializing_if = "Option::is_none")]
    pub policy: Option<String>,
    #[serde(rename = "RevisionId", skip_serializing_if = "Option::is_none")]
    pub revision_id: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetRunnerStatusOutput {
    #[serde(rename = "Unsandboxed")]
    pub unsandboxed: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetRunnerStatusRequest {
}

impl validation::Validate for GetRunnerStatusRequest {
    type Unchecked = unchecked::GetRunnerStatusRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ImageConfig {
    pub entry_point: Option<Vec<String>>,
    pub command: Option<Vec<String>>,
    pub working_directory: Option<String>,
}

impl validation::Validate for ImageConfig {
    type Unchecked = unchecked::ImageConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let command = violations.optional(at.member("command"), unchecked.command, &rules::STRING_LIST);
        let entry_point = violations.optional(at.member("entryPoint"), unchecked.entry_point, &rules::STRING_LIST);
        let working_directory = violations.optional(at.member("workingDirectory"), unchecked.working_directory, &rules::WORKING_DIRECTORY);
        Some(Self { entry_point, command, working_directory })
    }
}

#[derive(Clone, PartialEq)]
pub struct InvocationRequest {
    pub function_name: String,
    pub invocation_type: Option<InvocationType>,
    pub log_type: Option<LogType>,
    pub client_context: Option<String>,
    pub durable_execution_name: Option<String>,
    pub payload: Option<api_wire::types::Blob>,
    pub qualifier: Option<String>,
    pub tenant_id: Option<String>,
}

impl std::fmt::Debug for InvocationRequest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("InvocationRequest").finish_non_exhaustive()
    }
}

impl validation::Validate for InvocationRequest {
    type Unchecked = unchecked::InvocationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let client_context = violations.optional(at.member("clientContext"), unchecked.client_context, &rules::STRING);
        let durable_execution_name = violations.optional(at.member("durableExecutionName"), unchecked.durable_execution_name, &rules::DURABLE_EXECUTION_NAME);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let invocation_type = violations.optional(at.member("invocationType"), unchecked.invocation_type, &rules::INVOCATION_TYPE);
        let log_type = violations.optional(at.member("logType"), unchecked.log_type, &rules::LOG_TYPE);
        let payload = violations.optional(at.member("payload").sensitive(), unchecked.payload, &rules::BLOB);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        let tenant_id = violations.optional(at.member("tenantId"), unchecked.tenant_id, &rules::TENANT_ID);
        Some(Self { function_name: function_name?, invocation_type, log_type, client_context, durable_execution_name, payload, qualifier, tenant_id })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct InvocationResponse {
    #[serde(rename = "StatusCode", skip_serializing_if = "Option::is_none")]
    pub status_code: Option<i32>,
    #[serde(rename = "FunctionError", skip_serializing_if = "Option::is_none")]
    pub function_error: Option<String>,
    #[serde(rename = "LogResult", skip_serializing_if = "Option::is_none")]
    pub log_result: Option<String>,
    #[serde(rename = "Payload", skip_serializing_if = "Option::is_none")]
    pub payload: Option<api_wire::types::Blob>,
    #[serde(rename = "ExecutedVersion", skip_serializing_if = "Option::is_none")]
    pub executed_version: Option<String>,
    #[serde(rename = "DurableExecutionArn", skip_serializing_if = "Option::is_none")]
    pub durable_execution_arn: Option<String>,
}

impl std::fmt::Debug for InvocationResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("InvocationResponse").finish_non_exhaustive()
    }
}

enumeration!(InvocationType {
    Event = "Event",
    RequestResponse = "RequestResponse",
    DryRun = "DryRun",
});

enumeration!(LastUpdateStatus {
    Successful = "Successful",
    Failed = "Failed",
    InProgress = "InProgress",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Layer {
    #[serde(rename = "Arn", skip_serializing_if = "Option::is_none")]
    pub arn: Option<String>,
    #[serde(rename = "CodeSize", skip_serializing_if = "Option::is_none")]
    pub code_size: Option<i64>,
    #[serde(rename = "SigningProfileVersionArn", skip_serializing_if = "Option::is_none")]
    pub signing_profile_version_arn: Option<String>,
    #[serde(rename = "SigningJobArn", skip_serializing_if = "Option::is_none")]
    pub signing_job_arn: Option<String>,
}

enumeration!(LayerState {
    Active = "Active",
    Deleting = "Deleting",
    Failed = "Failed",
    Pending = "Pending",
});

enumeration!(LayerStateFilter {
    None = "None",
    Active = "Active",
    Deleting = "Deleting",
    Failed = "Failed",
    Pending = "Pending",
});

#[derive(Clone, PartialEq)]
pub struct LayerVersionContentInput {
    pub s3_bucket: Option<String>,
    pub s3_key: Option<String>,
    pub s3_object_version: Option<String>,
    pub s3_object_storage_mode: Option<S3ObjectStorageMode>,
    pub zip_file: Option<api_wire::types::Blob>,
}

impl std::fmt::Debug for LayerVersionContentInput {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("LayerVersionContentInput").finish_non_exhaustive()
    }
}

impl validation::Validate for LayerVersionContentInput {
    type Unchecked = unchecked::LayerVersionContentInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let s3_bucket = violations.optional(at.member("s3Bucket"), unchecked.s3_bucket, &rules::S3_BUCKET);
        let s3_key = violations.optional(at.member("s3Key"), unchecked.s3_key, &rules::S3_KEY);
        let s3_object_storage_mode = violations.optional(at.member("s3ObjectStorageMode"), unchecked.s3_object_storage_mode, &rules::S3_OBJECT_STORAGE_MODE);
        let s3_object_version = violations.optional(at.member("s3ObjectVersion"), unchecked.s3_object_version, &rules::S3_OBJECT_VERSION);
        let zip_file = violations.optional(at.member("zipFile").sensitive(), unchecked.zip_file, &rules::BLOB);
        Some(Self { s3_bucket, s3_key, s3_object_version, s3_object_storage_mode, zip_file })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LayerVersionContentOutput {
    #[serde(rename = "Location", skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    #[serde(rename = "CodeSha256", skip_serializing_if = "Option::is_none")]
    pub code_sha256: Option<String>,
    #[serde(rename = "CodeSize", skip_serializing_if = "Option::is_none")]
    pub code_size: Option<i64>,
    #[serde(rename = "SigningProfileVersionArn", skip_serializing_if = "Option::is_none")]
    pub signing_profile_version_arn: Option<String>,
    #[serde(rename = "SigningJobArn", skip_serializing_if = "Option::is_none")]
    pub signing_job_arn: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LayerVersionsListItem {
    #[serde(rename = "LayerVersionArn", skip_serializing_if = "Option::is_none")]
    pub layer_version_arn: Option<String>,
    #[serde(rename = "Version", skip_serializing_if = "Option::is_none")]
    pub version: Option<u64>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "CreatedDate", skip_serializing_if = "Option::is_none")]
    pub created_date: Option<String>,
    #[serde(rename = "CompatibleArchitectures", skip_serializing_if = "Option::is_none")]
    pub compatible_architectures: Option<Vec<Architecture>>,
    #[serde(rename = "CompatibleRuntimes", skip_serializing_if = "Option::is_none")]
    pub compatible_runtimes: Option<Vec<String>>,
    #[serde(rename = "LicenseInfo", skip_serializing_if = "Option::is_none")]
    pub license_info: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LayersListItem {
    #[serde(rename = "LayerName", skip_serializing_if = "Option::is_none")]
    pub layer_name: Option<String>,
    #[serde(rename = "LayerArn", skip_serializing_if = "Option::is_none")]
    pub layer_arn: Option<String>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "State", skip_serializing_if = "Option::is_none")]
    pub state: Option<LayerState>,
    #[serde(rename = "LatestMatchingVersion", skip_serializing_if = "Option::is_none")]
    pub latest_matching_version: Option<LayerVersionsListItem>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListAliasesRequest {
    pub function_name: String,
    pub function_version: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListAliasesRequest {
    type Unchecked = unchecked::ListAliasesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let function_version = violations.optional(at.member("functionVersion"), unchecked.function_version, &rules::VERSION_WITH_LATEST_PUBLISHED);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_LIST_ITEMS);
        Some(Self { function_name: function_name?, function_version, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListAliasesResponse {
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Aliases", skip_serializing_if = "Option::is_none")]
    pub aliases: Option<Vec<AliasConfiguration>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListEventSourceMappingsRequest {
    pub event_source_arn: Option<String>,
    pub function_name: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListEventSourceMappingsRequest {
    type Unchecked = unchecked::ListEventSourceMappingsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let event_source_arn = violations.optional(at.member("eventSourceArn"), unchecked.event_source_arn, &rules::ARN);
        let function_name = violations.optional(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_LIST_ITEMS);
        Some(Self { event_source_arn, function_name, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListEventSourceMappingsResponse {
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "EventSourceMappings", skip_serializing_if = "Option::is_none")]
    pub event_source_mappings: Option<Vec<EventSourceMappingConfiguration>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListFunctionEventInvokeConfigsRequest {
    pub function_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListFunctionEventInvokeConfigsRequest {
    type Unchecked = unchecked::ListFunctionEventInvokeConfigsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_FUNCTION_EVENT_INVOKE_CONFIG_LIST_ITEMS);
        Some(Self { function_name: function_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListFunctionEventInvokeConfigsResponse {
    #[serde(rename = "FunctionEventInvokeConfigs", skip_serializing_if = "Option::is_none")]
    pub function_event_invoke_configs: Option<Vec<FunctionEventInvokeConfig>>,
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListFunctionsRequest {
    pub master_region: Option<String>,
    pub function_version: Option<FunctionVersion>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListFunctionsRequest {
    type Unchecked = unchecked::ListFunctionsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_version = violations.optional(at.member("functionVersion"), unchecked.function_version, &rules::FUNCTION_VERSION);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let master_region = violations.optional(at.member("masterRegion"), unchecked.master_region, &rules::MASTER_REGION);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_LIST_ITEMS);
        Some(Self { master_region, function_version, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListFunctionsResponse {
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Functions", skip_serializing_if = "Option::is_none")]
    pub functions: Option<Vec<FunctionConfiguration>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListLayerVersionsRequest {
    pub compatible_architecture: Option<Architecture>,
    pub compatible_runtime: Option<String>,
    pub layer_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListLayerVersionsRequest {
    type Unchecked = unchecked::ListLayerVersionsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let compatible_architecture = violations.optional(at.member("compatibleArchitecture"), unchecked.compatible_architecture, &rules::ARCHITECTURE);
        let compatible_runtime = violations.optional(at.member("compatibleRuntime"), unchecked.compatible_runtime, &rules::RUNTIME);
        let layer_name = violations.required(at.member("layerName"), unchecked.layer_name, &rules::LAYER_NAME_OR_ARN);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_LAYER_LIST_ITEMS);
        Some(Self { compatible_architecture, compatible_runtime, layer_name: layer_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListLayerVersionsResponse {
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "LayerVersions", skip_serializing_if = "Option::is_none")]
    pub layer_versions: Option<Vec<LayerVersionsListItem>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListLayersRequest {
    pub compatible_architecture: Option<Architecture>,
    pub compatible_runtime: Option<String>,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
    pub states: Option<Vec<LayerStateFilter>>,
}

impl validation::Validate for ListLayersRequest {
    type Unchecked = unchecked::ListLayersRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let compatible_architecture = violations.optional(at.member("compatibleArchitecture"), unchecked.compatible_architecture, &rules::ARCHITECTURE);
        let compatible_runtime = violations.optional(at.member("compatibleRuntime"), unchecked.compatible_runtime, &rules::RUNTIME);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_LAYER_LIST_ITEMS);
        let states = violations.optional(at.member("states"), unchecked.states, &rules::LAYER_STATE_FILTERS);
        Some(Self { compatible_architecture, compatible_runtime, marker, max_items, states })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListLayersResponse {
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Layers", skip_serializing_if = "Option::is_none")]
    pub layers: Option<Vec<LayersListItem>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsRequest {
    pub resource: String,
}

impl validation::Validate for ListTagsRequest {
    type Unchecked = unchecked::ListTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource = violations.required(at.member("resource"), unchecked.resource, &rules::TAGGABLE_RESOURCE);
        Some(Self { resource: resource? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsResponse {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListVersionsByFunctionRequest {
    pub function_name: String,
    pub marker: Option<String>,
    pub max_items: Option<u32>,
}

impl validation::Validate for ListVersionsByFunctionRequest {
    type Unchecked = unchecked::ListVersionsByFunctionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let marker = violations.optional(at.member("marker"), unchecked.marker, &rules::STRING);
        let max_items = violations.optional(at.member("maxItems"), unchecked.max_items, &rules::MAX_LIST_ITEMS);
        Some(Self { function_name: function_name?, marker, max_items })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListVersionsByFunctionResponse {
    #[serde(rename = "NextMarker", skip_serializing_if = "Option::is_none")]
    pub next_marker: Option<String>,
    #[serde(rename = "Versions", skip_serializing_if = "Option::is_none")]
    pub versions: Option<Vec<FunctionConfiguration>>,
}

enumeration!(LogFormat {
    Json = "JSON",
    Text = "Text",
});

enumeration!(LogType {
    None = "None",
    Tail = "Tail",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LoggingConfig {
    #[serde(rename = "LogFormat", skip_serializing_if = "Option::is_none")]
    pub log_format: Option<LogFormat>,
    #[serde(rename = "ApplicationLogLevel", skip_serializing_if = "Option::is_none")]
    pub application_log_level: Option<ApplicationLogLevel>,
    #[serde(rename = "SystemLogLevel", skip_serializing_if = "Option::is_none")]
    pub system_log_level: Option<SystemLogLevel>,
    #[serde(rename = "LogGroup", skip_serializing_if = "Option::is_none")]
    pub log_group: Option<String>,
}

impl validation::Validate for LoggingConfig {
    type Unchecked = unchecked::LoggingConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let application_log_level = violations.optional(at.member("applicationLogLevel"), unchecked.application_log_level, &rules::APPLICATION_LOG_LEVEL);
        let log_format = violations.optional(at.member("logFormat"), unchecked.log_format, &rules::LOG_FORMAT);
        let log_group = violations.optional(at.member("logGroup"), unchecked.log_group, &rules::LOG_GROUP);
        let system_log_level = violations.optional(at.member("systemLogLevel"), unchecked.system_log_level, &rules::SYSTEM_LOG_LEVEL);
        Some(Self { log_format, application_log_level, system_log_level, log_group })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OnFailure {
    #[serde(rename = "Destination", skip_serializing_if = "Option::is_none")]
    pub destination: Option<String>,
}

impl validation::Validate for OnFailure {
    type Unchecked = unchecked::OnFailure;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let destination = violations.optional(at.member("destination"), unchecked.destination, &rules::DESTINATION_ARN);
        Some(Self { destination })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct OnSuccess {
    #[serde(rename = "Destination", skip_serializing_if = "Option::is_none")]
    pub destination: Option<String>,
}

impl validation::Validate for OnSuccess {
    type Unchecked = unchecked::OnSuccess;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let destination = violations.optional(at.member("destination"), unchecked.destination, &rules::DESTINATION_ARN);
        Some(Self { destination })
    }
}

enumeration!(PackageType {
    Zip = "Zip",
    Image = "Image",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProvisionedPollerConfig {
    #[serde(rename = "MinimumPollers", skip_serializing_if = "Option::is_none")]
    pub minimum_pollers: Option<u32>,
    #[serde(rename = "MaximumPollers", skip_serializing_if = "Option::is_none")]
    pub maximum_pollers: Option<u32>,
    #[serde(rename = "PollerGroupName", skip_serializing_if = "Option::is_none")]
    pub poller_group_name: Option<String>,
}

impl validation::Validate for ProvisionedPollerConfig {
    type Unchecked = unchecked::ProvisionedPollerConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let maximum_pollers = violations.optional(at.member("maximumPollers"), unchecked.maximum_pollers, &rules::MAXIMUM_NUMBER_OF_POLLERS);
        let minimum_pollers = violations.optional(at.member("minimumPollers"), unchecked.minimum_pollers, &rules::MINIMUM_NUMBER_OF_POLLERS);
        let poller_group_name = violations.optional(at.member("pollerGroupName"), unchecked.poller_group_name, &rules::PROVISIONED_POLLER_GROUP_NAME);
        Some(Self { minimum_pollers, maximum_pollers, poller_group_name })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PublishLayerVersionRequest {
    pub layer_name: String,
    pub description: Option<String>,
    pub content: LayerVersionContentInput,
    pub compatible_architectures: Option<Vec<Architecture>>,
    pub compatible_runtimes: Option<Vec<String>>,
    pub license_info: Option<String>,
}

impl validation::Validate for PublishLayerVersionRequest {
    type Unchecked = unchecked::PublishLayerVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let compatible_architectures = violations.optional(at.member("compatibleArchitectures"), unchecked.compatible_architectures, &rules::COMPATIBLE_ARCHITECTURES);
        let compatible_runtimes = violations.optional(at.member("compatibleRuntimes"), unchecked.compatible_runtimes, &rules::COMPATIBLE_RUNTIMES);
        let content = violations.required(at.member("content"), unchecked.content, &rules::LAYER_VERSION_CONTENT_INPUT);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION);
        let layer_name = violations.required(at.member("layerName"), unchecked.layer_name, &rules::LAYER_NAME_OR_ARN);
        let license_info = violations.optional(at.member("licenseInfo"), unchecked.license_info, &rules::LICENSE_INFO);
        Some(Self { layer_name: layer_name?, description, content: content?, compatible_architectures, compatible_runtimes, license_info })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PublishLayerVersionResponse {
    #[serde(rename = "Content", skip_serializing_if = "Option::is_none")]
    pub content: Option<LayerVersionContentOutput>,
    #[serde(rename = "LayerArn", skip_serializing_if = "Option::is_none")]
    pub layer_arn: Option<String>,
    #[serde(rename = "LayerVersionArn", skip_serializing_if = "Option::is_none")]
    pub layer_version_arn: Option<String>,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "CreatedDate", skip_serializing_if = "Option::is_none")]
    pub created_date: Option<String>,
    #[serde(rename = "Version", skip_serializing_if = "Option::is_none")]
    pub version: Option<u64>,
    #[serde(rename = "CompatibleArchitectures", skip_serializing_if = "Option::is_none")]
    pub compatible_architectures: Option<Vec<Architecture>>,
    #[serde(rename = "CompatibleRuntimes", skip_serializing_if = "Option::is_none")]
    pub compatible_runtimes: Option<Vec<String>>,
    #[serde(rename = "LicenseInfo", skip_serializing_if = "Option::is_none")]
    pub license_info: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PublishVersionRequest {
    pub function_name: String,
    pub code_sha256: Option<String>,
    pub description: Option<String>,
    pub revision_id: Option<String>,
    pub publish_to: Option<FunctionVersionLatestPublished>,
}

impl validation::Validate for PublishVersionRequest {
    type Unchecked = unchecked::PublishVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let code_sha256 = violations.optional(at.member("codeSha256"), unchecked.code_sha256, &rules::STRING);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let publish_to = violations.optional(at.member("publishTo"), unchecked.publish_to, &rules::FUNCTION_VERSION_LATEST_PUBLISHED);
        let revision_id = violations.optional(at.member("revisionId"), unchecked.revision_id, &rules::STRING);
        Some(Self { function_name: function_name?, code_sha256, description, revision_id, publish_to })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutFunctionConcurrencyRequest {
    pub function_name: String,
    pub reserved_concurrent_executions: u32,
}

impl validation::Validate for PutFunctionConcurrencyRequest {
    type Unchecked = unchecked::PutFunctionConcurrencyRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let reserved_concurrent_executions = violations.required(at.member("reservedConcurrentExecutions"), unchecked.reserved_concurrent_executions, &rules::RESERVED_CONCURRENT_EXECUTIONS);
        Some(Self { function_name: function_name?, reserved_concurrent_executions: reserved_concurrent_executions? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PutFunctionEventInvokeConfigRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
    pub maximum_retry_attempts: Option<u32>,
    pub maximum_event_age_in_seconds: Option<u32>,
    pub destination_config: Option<DestinationConfig>,
}

impl validation::Validate for PutFunctionEventInvokeConfigRequest {
    type Unchecked = unchecked::PutFunctionEventInvokeConfigRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let destination_config = violations.optional(at.member("destinationConfig"), unchecked.destination_config, &rules::DESTINATION_CONFIG);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let maximum_event_age_in_seconds = violations.optional(at.member("maximumEventAgeInSeconds"), unchecked.maximum_event_age_in_seconds, &rules::MAXIMUM_EVENT_AGE_IN_SECONDS);
        let maximum_retry_attempts = violations.optional(at.member("maximumRetryAttempts"), unchecked.maximum_retry_attempts, &rules::MAXIMUM_RETRY_ATTEMPTS);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier, maximum_retry_attempts, maximum_event_age_in_seconds, destination_config })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct RemovePermissionRequest {
    pub function_name: String,
    pub statement_id: String,
    pub qualifier: Option<String>,
    pub revision_id: Option<String>,
}

impl validation::Validate for RemovePermissionRequest {
    type Unchecked = unchecked::RemovePermissionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        let revision_id = violations.optional(at.member("revisionId"), unchecked.revision_id, &rules::STRING);
        let statement_id = violations.required(at.member("statementId"), unchecked.statement_id, &rules::NAMESPACED_STATEMENT_ID);
        Some(Self { function_name: function_name?, statement_id: statement_id?, qualifier, revision_id })
    }
}

#[derive(Clone, PartialEq)]
pub struct RunnerRequest {
    pub body: Option<api_wire::types::Blob>,
}

impl std::fmt::Debug for RunnerRequest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("RunnerRequest").finish_non_exhaustive()
    }
}

impl validation::Validate for RunnerRequest {
    type Unchecked = unchecked::RunnerRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let body = violations.optional(at.member("body").sensitive(), unchecked.body, &rules::BLOB);
        Some(Self { body })
    }
}

#[derive(Clone, Default, PartialEq, Serialize)]
pub struct RunnerResponse {
    #[serde(rename = "Body", skip_serializing_if = "Option::is_none")]
    pub body: Option<api_wire::types::Blob>,
}

impl std::fmt::Debug for RunnerResponse {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("RunnerResponse").finish_non_exhaustive()
    }
}

enumeration!(S3ObjectStorageMode {
    Copy = "COPY",
    Reference = "REFERENCE",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ScalingConfig {
    #[serde(rename = "MaximumConcurrency", skip_serializing_if = "Option::is_none")]
    pub maximum_concurrency: Option<u32>,
}

impl validation::Validate for ScalingConfig {
    type Unchecked = unchecked::ScalingConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let maximum_concurrency = violations.optional(at.member("maximumConcurrency"), unchecked.maximum_concurrency, &rules::MAXIMUM_CONCURRENCY);
        Some(Self { maximum_concurrency })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SelfManagedEventSource {
}

impl validation::Validate for SelfManagedEventSource {
    type Unchecked = unchecked::SelfManagedEventSource;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SelfManagedKafkaEventSourceConfig {
}

impl validation::Validate for SelfManagedKafkaEventSourceConfig {
    type Unchecked = unchecked::SelfManagedKafkaEventSourceConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SnapStart {
    pub apply_on: Option<SnapStartApplyOn>,
}

impl validation::Validate for SnapStart {
    type Unchecked = unchecked::SnapStart;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let apply_on = violations.optional(at.member("applyOn"), unchecked.apply_on, &rules::SNAP_START_APPLY_ON);
        Some(Self { apply_on })
    }
}

enumeration!(SnapStartApplyOn {
    PublishedVersions = "PublishedVersions",
    None = "None",
});

enumeration!(SnapStartOptimizationStatus {
    On = "On",
    Off = "Off",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SnapStartResponse {
    #[serde(rename = "ApplyOn", skip_serializing_if = "Option::is_none")]
    pub apply_on: Option<SnapStartApplyOn>,
    #[serde(rename = "OptimizationStatus", skip_serializing_if = "Option::is_none")]
    pub optimization_status: Option<SnapStartOptimizationStatus>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SourceAccessConfiguration {
}

impl validation::Validate for SourceAccessConfiguration {
    type Unchecked = unchecked::SourceAccessConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(State {
    Pending = "Pending",
    Active = "Active",
    Inactive = "Inactive",
    Failed = "Failed",
    Deactivating = "Deactivating",
    Deactivated = "Deactivated",
    ActiveNonInvocable = "ActiveNonInvocable",
    Deleting = "Deleting",
});

enumeration!(SystemLogLevel {
    Debug = "DEBUG",
    Info = "INFO",
    Warn = "WARN",
});

#[derive(Clone, Debug, PartialEq)]
pub struct TagResourceRequest {
    pub resource: String,
    pub tags: std::collections::BTreeMap<String, String>,
}

impl validation::Validate for TagResourceRequest {
    type Unchecked = unchecked::TagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource = violations.required(at.member("resource"), unchecked.resource, &rules::TAGGABLE_RESOURCE);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::TAGS);
        Some(Self { resource: resource?, tags: tags? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TenancyConfig {
}

impl validation::Validate for TenancyConfig {
    type Unchecked = unchecked::TenancyConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TracingConfig {
    pub mode: Option<TracingMode>,
}

impl validation::Validate for TracingConfig {
    type Unchecked = unchecked::TracingConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let mode = violations.optional(at.member("mode"), unchecked.mode, &rules::TRACING_MODE);
        Some(Self { mode })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TracingConfigResponse {
    #[serde(rename = "Mode", skip_serializing_if = "Option::is_none")]
    pub mode: Option<TracingMode>,
}

enumeration!(TracingMode {
    Active = "Active",
    PassThrough = "PassThrough",
});

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceRequest {
    pub resource: String,
    pub tag_keys: Vec<String>,
}

impl validation::Validate for UntagResourceRequest {
    type Unchecked = unchecked::UntagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource = violations.required(at.member("resource"), unchecked.resource, &rules::TAGGABLE_RESOURCE);
        let tag_keys = violations.required(at.member("tagKeys"), unchecked.tag_keys, &rules::TAG_KEY_LIST);
        Some(Self { resource: resource?, tag_keys: tag_keys? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateAliasRequest {
    pub function_name: String,
    pub name: String,
    pub function_version: Option<String>,
    pub description: Option<String>,
    pub routing_config: Option<AliasRoutingConfiguration>,
    pub revision_id: Option<String>,
}

impl validation::Validate for UpdateAliasRequest {
    type Unchecked = unchecked::UpdateAliasRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let function_version = violations.optional(at.member("functionVersion"), unchecked.function_version, &rules::VERSION_WITH_LATEST_PUBLISHED);
        let name = violations.required(at.member("name"), unchecked.name, &rules::ALIAS);
        let revision_id = violations.optional(at.member("revisionId"), unchecked.revision_id, &rules::STRING);
        let routing_config = violations.optional(at.member("routingConfig"), unchecked.routing_config, &rules::ALIAS_ROUTING_CONFIGURATION);
        Some(Self { function_name: function_name?, name: name?, function_version, description, routing_config, revision_id })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateEventSourceMappingRequest {
    pub uuid: String,
    pub function_name: Option<String>,
    pub enabled: Option<bool>,
    pub batch_size: Option<u32>,
    pub filter_criteria: Option<FilterCriteria>,
    pub kms_key_arn: Option<String>,
    pub metrics_config: Option<EventSourceMappingMetricsConfig>,
    pub logging_config: Option<EventSourceMappingLoggingConfig>,
    pub scaling_config: Option<ScalingConfig>,
    pub maximum_batching_window_in_seconds: Option<u32>,
    pub parallelization_factor: Option<u32>,
    pub destination_config: Option<DestinationConfig>,
    pub maximum_record_age_in_seconds: Option<i32>,
    pub bisect_batch_on_function_error: Option<bool>,
    pub maximum_retry_attempts: Option<i32>,
    pub tumbling_window_in_seconds: Option<u32>,
    pub source_access_configurations: Option<Vec<SourceAccessConfiguration>>,
    pub function_response_types: Option<Vec<FunctionResponseType>>,
    pub amazon_managed_kafka_event_source_config: Option<AmazonManagedKafkaEventSourceConfig>,
    pub self_managed_kafka_event_source_config: Option<SelfManagedKafkaEventSourceConfig>,
    pub document_db_event_source_config: Option<DocumentDbEventSourceConfig>,
    pub provisioned_poller_config: Option<ProvisionedPollerConfig>,
}

impl validation::Validate for UpdateEventSourceMappingRequest {
    type Unchecked = unchecked::UpdateEventSourceMappingRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let amazon_managed_kafka_event_source_config = violations.optional(at.member("amazonManagedKafkaEventSourceConfig"), unchecked.amazon_managed_kafka_event_source_config, &rules::AMAZON_MANAGED_KAFKA_EVENT_SOURCE_CONFIG);
        let batch_size = violations.optional(at.member("batchSize"), unchecked.batch_size, &rules::BATCH_SIZE);
        let bisect_batch_on_function_error = violations.optional(at.member("bisectBatchOnFunctionError"), unchecked.bisect_batch_on_function_error, &rules::BISECT_BATCH_ON_FUNCTION_ERROR);
        let destination_config = violations.optional(at.member("destinationConfig"), unchecked.destination_config, &rules::DESTINATION_CONFIG);
        let document_db_event_source_config = violations.optional(at.member("documentDBEventSourceConfig"), unchecked.document_db_event_source_config, &rules::DOCUMENT_DB_EVENT_SOURCE_CONFIG);
        let enabled = violations.optional(at.member("enabled"), unchecked.enabled, &rules::ENABLED);
        let filter_criteria = violations.optional(at.member("filterCriteria"), unchecked.filter_criteria, &rules::FILTER_CRITERIA);
        let function_name = violations.optional(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let function_response_types = violations.optional(at.member("functionResponseTypes"), unchecked.function_response_types, &rules::FUNCTION_RESPONSE_TYPE_LIST);
        let kms_key_arn = violations.optional(at.member("kMSKeyArn"), unchecked.kms_key_arn, &rules::KMS_KEY_ARN);
        let logging_config = violations.optional(at.member("loggingConfig"), unchecked.logging_config, &rules::EVENT_SOURCE_MAPPING_LOGGING_CONFIG);
        let maximum_batching_window_in_seconds = violations.optional(at.member("maximumBatchingWindowInSeconds"), unchecked.maximum_batching_window_in_seconds, &rules::MAXIMUM_BATCHING_WINDOW_IN_SECONDS);
        let maximum_record_age_in_seconds = violations.optional(at.member("maximumRecordAgeInSeconds"), unchecked.maximum_record_age_in_seconds, &rules::MAXIMUM_RECORD_AGE_IN_SECONDS);
        let maximum_retry_attempts = violations.optional(at.member("maximumRetryAttempts"), unchecked.maximum_retry_attempts, &rules::MAXIMUM_RETRY_ATTEMPTS_EVENT_SOURCE_MAPPING);
        let metrics_config = violations.optional(at.member("metricsConfig"), unchecked.metrics_config, &rules::EVENT_SOURCE_MAPPING_METRICS_CONFIG);
        let parallelization_factor = violations.optional(at.member("parallelizationFactor"), unchecked.parallelization_factor, &rules::PARALLELIZATION_FACTOR);
        let provisioned_poller_config = violations.optional(at.member("provisionedPollerConfig"), unchecked.provisioned_poller_config, &rules::PROVISIONED_POLLER_CONFIG);
        let scaling_config = violations.optional(at.member("scalingConfig"), unchecked.scaling_config, &rules::SCALING_CONFIG);
        let self_managed_kafka_event_source_config = violations.optional(at.member("selfManagedKafkaEventSourceConfig"), unchecked.self_managed_kafka_event_source_config, &rules::SELF_MANAGED_KAFKA_EVENT_SOURCE_CONFIG);
        let source_access_configurations = violations.optional(at.member("sourceAccessConfigurations"), unchecked.source_access_configurations, &rules::SOURCE_ACCESS_CONFIGURATIONS);
        let tumbling_window_in_seconds = violations.optional(at.member("tumblingWindowInSeconds"), unchecked.tumbling_window_in_seconds, &rules::TUMBLING_WINDOW_IN_SECONDS);
        let uuid = violations.required(at.member("uUID"), unchecked.uuid, &rules::UUID_STRING);
        Some(Self { uuid: uuid?, function_name, enabled, batch_size, filter_criteria, kms_key_arn, metrics_config, logging_config, scaling_config, maximum_batching_window_in_seconds, parallelization_factor, destination_config, maximum_record_age_in_seconds, bisect_batch_on_function_error, maximum_retry_attempts, tumbling_window_in_seconds, source_access_configurations, function_response_types, amazon_managed_kafka_event_source_config, self_managed_kafka_event_source_config, document_db_event_source_config, provisioned_poller_config })
    }
}

#[derive(Clone, PartialEq)]
pub struct UpdateFunctionCodeRequest {
    pub function_name: String,
    pub zip_file: Option<api_wire::types::Blob>,
    pub s3_bucket: Option<String>,
    pub s3_key: Option<String>,
    pub s3_object_version: Option<String>,
    pub s3_object_storage_mode: Option<S3ObjectStorageMode>,
    pub image_uri: Option<String>,
    pub architectures: Option<Vec<Architecture>>,
    pub publish: Option<bool>,
    pub publish_to: Option<FunctionVersionLatestPublished>,
    pub dry_run: Option<bool>,
    pub revision_id: Option<String>,
    pub source_kms_key_arn: Option<String>,
}

impl std::fmt::Debug for UpdateFunctionCodeRequest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("UpdateFunctionCodeRequest").finish_non_exhaustive()
    }
}

impl validation::Validate for UpdateFunctionCodeRequest {
    type Unchecked = unchecked::UpdateFunctionCodeRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let architectures = violations.optional(at.member("architectures"), unchecked.architectures, &rules::ARCHITECTURES_LIST);
        let dry_run = violations.optional(at.member("dryRun"), unchecked.dry_run, &rules::BOOLEAN);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let image_uri = violations.optional(at.member("imageUri"), unchecked.image_uri, &rules::STRING);
        let publish = violations.optional(at.member("publish"), unchecked.publish, &rules::BOOLEAN);
        let publish_to = violations.optional(at.member("publishTo"), unchecked.publish_to, &rules::FUNCTION_VERSION_LATEST_PUBLISHED);
        let revision_id = violations.optional(at.member("revisionId"), unchecked.revision_id, &rules::STRING);
        let s3_bucket = violations.optional(at.member("s3Bucket"), unchecked.s3_bucket, &rules::S3_BUCKET);
        let s3_key = violations.optional(at.member("s3Key"), unchecked.s3_key, &rules::S3_KEY);
        let s3_object_storage_mode = violations.optional(at.member("s3ObjectStorageMode"), unchecked.s3_object_storage_mode, &rules::S3_OBJECT_STORAGE_MODE);
        let s3_object_version = violations.optional(at.member("s3ObjectVersion"), unchecked.s3_object_version, &rules::S3_OBJECT_VERSION);
        let source_kms_key_arn = violations.optional(at.member("sourceKMSKeyArn"), unchecked.source_kms_key_arn, &rules::KMS_KEY_ARN);
        let zip_file = violations.optional(at.member("zipFile").sensitive(), unchecked.zip_file, &rules::BLOB);
        Some(Self { function_name: function_name?, zip_file, s3_bucket, s3_key, s3_object_version, s3_object_storage_mode, image_uri, architectures, publish, publish_to, dry_run, revision_id, source_kms_key_arn })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateFunctionConfigurationRequest {
    pub function_name: String,
    pub role: Option<String>,
    pub handler: Option<String>,
    pub description: Option<String>,
    pub timeout: Option<u32>,
    pub memory_size: Option<u32>,
    pub vpc_config: Option<VpcConfig>,
    pub environment: Option<Environment>,
    pub runtime: Option<String>,
    pub dead_letter_config: Option<DeadLetterConfig>,
    pub kms_key_arn: Option<String>,
    pub tracing_config: Option<TracingConfig>,
    pub revision_id: Option<String>,
    pub layers: Option<Vec<String>>,
    pub file_system_configs: Option<Vec<FileSystemConfig>>,
    pub image_config: Option<ImageConfig>,
    pub ephemeral_storage: Option<EphemeralStorage>,
    pub snap_start: Option<SnapStart>,
    pub logging_config: Option<LoggingConfig>,
    pub capacity_provider_config: Option<CapacityProviderConfig>,
    pub durable_config: Option<DurableConfig>,
    pub runtime_config: Option<FunctionRuntimeConfig>,
    pub accelerator_config: Option<AcceleratorConfig>,
}

impl validation::Validate for UpdateFunctionConfigurationRequest {
    type Unchecked = unchecked::UpdateFunctionConfigurationRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let accelerator_config = violations.optional(at.member("acceleratorConfig"), unchecked.accelerator_config, &rules::ACCELERATOR_CONFIG);
        let capacity_provider_config = violations.optional(at.member("capacityProviderConfig"), unchecked.capacity_provider_config, &rules::CAPACITY_PROVIDER_CONFIG);
        let dead_letter_config = violations.optional(at.member("deadLetterConfig"), unchecked.dead_letter_config, &rules::DEAD_LETTER_CONFIG);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION);
        let durable_config = violations.optional(at.member("durableConfig"), unchecked.durable_config, &rules::DURABLE_CONFIG);
        let environment = violations.optional(at.member("environment"), unchecked.environment, &rules::ENVIRONMENT);
        let ephemeral_storage = violations.optional(at.member("ephemeralStorage"), unchecked.ephemeral_storage, &rules::EPHEMERAL_STORAGE);
        let file_system_configs = violations.optional(at.member("fileSystemConfigs"), unchecked.file_system_configs, &rules::FILE_SYSTEM_CONFIG_LIST);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::FUNCTION_NAME);
        let handler = violations.optional(at.member("handler"), unchecked.handler, &rules::HANDLER);
        let image_config = violations.optional(at.member("imageConfig"), unchecked.image_config, &rules::IMAGE_CONFIG);
        let kms_key_arn = violations.optional(at.member("kMSKeyArn"), unchecked.kms_key_arn, &rules::KMS_KEY_ARN);
        let layers = violations.optional(at.member("layers"), unchecked.layers, &rules::LAYER_LIST);
        let logging_config = violations.optional(at.member("loggingConfig"), unchecked.logging_config, &rules::LOGGING_CONFIG);
        let memory_size = violations.optional(at.member("memorySize"), unchecked.memory_size, &rules::MEMORY_SIZE);
        let revision_id = violations.optional(at.member("revisionId"), unchecked.revision_id, &rules::STRING);
        let role = violations.optional(at.member("role"), unchecked.role, &rules::ROLE_ARN);
        let runtime = violations.optional(at.member("runtime"), unchecked.runtime, &rules::RUNTIME);
        let runtime_config = violations.optional(at.member("runtimeConfig"), unchecked.runtime_config, &rules::FUNCTION_RUNTIME_CONFIG);
        let snap_start = violations.optional(at.member("snapStart"), unchecked.snap_start, &rules::SNAP_START);
        let timeout = violations.optional(at.member("timeout"), unchecked.timeout, &rules::TIMEOUT);
        let tracing_config = violations.optional(at.member("tracingConfig"), unchecked.tracing_config, &rules::TRACING_CONFIG);
        let vpc_config = violations.optional(at.member("vpcConfig"), unchecked.vpc_config, &rules::VPC_CONFIG);
        Some(Self { function_name: function_name?, role, handler, description, timeout, memory_size, vpc_config, environment, runtime, dead_letter_config, kms_key_arn, tracing_config, revision_id, layers, file_system_configs, image_config, ephemeral_storage, snap_start, logging_config, capacity_provider_config, durable_config, runtime_config, accelerator_config })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateFunctionEventInvokeConfigRequest {
    pub function_name: String,
    pub qualifier: Option<String>,
    pub maximum_retry_attempts: Option<u32>,
    pub maximum_event_age_in_seconds: Option<u32>,
    pub destination_config: Option<DestinationConfig>,
}

impl validation::Validate for UpdateFunctionEventInvokeConfigRequest {
    type Unchecked = unchecked::UpdateFunctionEventInvokeConfigRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let destination_config = violations.optional(at.member("destinationConfig"), unchecked.destination_config, &rules::DESTINATION_CONFIG);
        let function_name = violations.required(at.member("functionName"), unchecked.function_name, &rules::NAMESPACED_FUNCTION_NAME);
        let maximum_event_age_in_seconds = violations.optional(at.member("maximumEventAgeInSeconds"), unchecked.maximum_event_age_in_seconds, &rules::MAXIMUM_EVENT_AGE_IN_SECONDS);
        let maximum_retry_attempts = violations.optional(at.member("maximumRetryAttempts"), unchecked.maximum_retry_attempts, &rules::MAXIMUM_RETRY_ATTEMPTS);
        let qualifier = violations.optional(at.member("qualifier"), unchecked.qualifier, &rules::NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER);
        Some(Self { function_name: function_name?, qualifier, maximum_retry_attempts, maximum_event_age_in_seconds, destination_config })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct VpcConfig {
    pub subnet_ids: Option<Vec<String>>,
    pub security_group_ids: Option<Vec<String>>,
    pub ipv6_allowed_for_dual_stack: Option<bool>,
}

impl validation::Validate for VpcConfig {
    type Unchecked = unchecked::VpcConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let ipv6_allowed_for_dual_stack = violations.optional(at.member("ipv6AllowedForDualStack"), unchecked.ipv6_allowed_for_dual_stack, &rules::NULLABLE_BOOLEAN);
        let security_group_ids = violations.optional(at.member("securityGroupIds"), unchecked.security_group_ids, &rules::SECURITY_GROUP_IDS);
        let subnet_ids = violations.optional(at.member("subnetIds"), unchecked.subnet_ids, &rules::SUBNET_IDS);
        Some(Self { subnet_ids, security_group_ids, ipv6_allowed_for_dual_stack })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct VpcConfigResponse {
    #[serde(rename = "SubnetIds", skip_serializing_if = "Option::is_none")]
    pub subnet_ids: Option<Vec<String>>,
    #[serde(rename = "SecurityGroupIds", skip_serializing_if = "Option::is_none")]
    pub security_group_ids: Option<Vec<String>>,
    #[serde(rename = "VpcId", skip_serializing_if = "Option::is_none")]
    pub vpc_id: Option<String>,
    #[serde(rename = "Ipv6AllowedForDualStack", skip_serializing_if = "Option::is_none")]
    pub ipv6_allowed_for_dual_stack: Option<bool>,
}

pub type AddPermissionInput = AddPermissionRequest;

pub type AddPermissionOutput = AddPermissionResponse;

impl validation::ValidatedRequest for AddPermissionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for AddPermissionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateAliasInput = CreateAliasRequest;

pub type CreateAliasOutput = AliasConfiguration;

impl validation::ValidatedRequest for CreateAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateEventSourceMappingInput = CreateEventSourceMappingRequest;

pub type CreateEventSourceMappingOutput = EventSourceMappingConfiguration;

impl validation::ValidatedRequest for CreateEventSourceMappingRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateEventSourceMappingRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateFunctionInput = CreateFunctionRequest;

pub type CreateFunctionOutput = FunctionConfiguration;

impl validation::ValidatedRequest for CreateFunctionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateFunctionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteAliasInput = DeleteAliasRequest;

impl validation::ValidatedRequest for DeleteAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteEventSourceMappingInput = DeleteEventSourceMappingRequest;

pub type DeleteEventSourceMappingOutput = EventSourceMappingConfiguration;

impl validation::ValidatedRequest for DeleteEventSourceMappingRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteEventSourceMappingRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteFunctionInput = DeleteFunctionRequest;

pub type DeleteFunctionOutput = DeleteFunctionResponse;

impl validation::ValidatedRequest for DeleteFunctionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteFunctionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteFunctionConcurrencyInput = DeleteFunctionConcurrencyRequest;

impl validation::ValidatedRequest for DeleteFunctionConcurrencyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteFunctionConcurrencyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteFunctionEventInvokeConfigInput = DeleteFunctionEventInvokeConfigRequest;

impl validation::ValidatedRequest for DeleteFunctionEventInvokeConfigRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteFunctionEventInvokeConfigRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteLayerVersionInput = DeleteLayerVersionRequest;

impl validation::ValidatedRequest for DeleteLayerVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteLayerVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetAliasInput = GetAliasRequest;

pub type GetAliasOutput = AliasConfiguration;

impl validation::ValidatedRequest for GetAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetEventSourceMappingInput = GetEventSourceMappingRequest;

pub type GetEventSourceMappingOutput = EventSourceMappingConfiguration;

impl validation::ValidatedRequest for GetEventSourceMappingRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetEventSourceMappingRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetEventSourceMappingStatusInput = GetEventSourceMappingRequest;

pub type GetFunctionInput = GetFunctionRequest;

pub type GetFunctionOutput = GetFunctionResponse;

impl validation::ValidatedRequest for GetFunctionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetFunctionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetFunctionCodeSigningConfigInput = GetFunctionCodeSigningConfigRequest;

pub type GetFunctionCodeSigningConfigOutput = GetFunctionCodeSigningConfigResponse;

impl validation::ValidatedRequest for GetFunctionCodeSigningConfigRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetFunctionCodeSigningConfigRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetFunctionConcurrencyInput = GetFunctionConcurrencyRequest;

pub type GetFunctionConcurrencyOutput = GetFunctionConcurrencyResponse;

impl validation::ValidatedRequest for GetFunctionConcurrencyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetFunctionConcurrencyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetFunctionConfigurationInput = GetFunctionConfigurationRequest;

pub type GetFunctionConfigurationOutput = FunctionConfiguration;

impl validation::ValidatedRequest for GetFunctionConfigurationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetFunctionConfigurationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetFunctionEventInvokeConfigInput = GetFunctionEventInvokeConfigRequest;

pub type GetFunctionEventInvokeConfigOutput = FunctionEventInvokeConfig;

impl validation::ValidatedRequest for GetFunctionEventInvokeConfigRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetFunctionEventInvokeConfigRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetLayerVersionInput = GetLayerVersionRequest;

pub type GetLayerVersionOutput = GetLayerVersionResponse;

impl validation::ValidatedRequest for GetLayerVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetLayerVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetLayerVersionByArnInput = GetLayerVersionByArnRequest;

pub type GetLayerVersionByArnOutput = GetLayerVersionResponse;

impl validation::ValidatedRequest for GetLayerVersionByArnRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetLayerVersionByArnRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetPolicyInput = GetPolicyRequest;

pub type GetPolicyOutput = GetPolicyResponse;

impl validation::ValidatedRequest for GetPolicyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetPolicyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetRunnerStatusInput = GetRunnerStatusRequest;

impl validation::ValidatedRequest for GetRunnerStatusRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetRunnerStatusRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type InvokeInput = InvocationRequest;

pub type InvokeOutput = InvocationResponse;

impl validation::ValidatedRequest for InvocationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for InvocationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListAliasesInput = ListAliasesRequest;

pub type ListAliasesOutput = ListAliasesResponse;

impl validation::ValidatedRequest for ListAliasesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListAliasesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListEventSourceMappingsInput = ListEventSourceMappingsRequest;

pub type ListEventSourceMappingsOutput = ListEventSourceMappingsResponse;

impl validation::ValidatedRequest for ListEventSourceMappingsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListEventSourceMappingsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListFunctionEventInvokeConfigsInput = ListFunctionEventInvokeConfigsRequest;

pub type ListFunctionEventInvokeConfigsOutput = ListFunctionEventInvokeConfigsResponse;

impl validation::ValidatedRequest for ListFunctionEventInvokeConfigsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListFunctionEventInvokeConfigsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListFunctionsInput = ListFunctionsRequest;

pub type ListFunctionsOutput = ListFunctionsResponse;

impl validation::ValidatedRequest for ListFunctionsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListFunctionsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListLayerVersionsInput = ListLayerVersionsRequest;

pub type ListLayerVersionsOutput = ListLayerVersionsResponse;

impl validation::ValidatedRequest for ListLayerVersionsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListLayerVersionsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListLayersInput = ListLayersRequest;

pub type ListLayersOutput = ListLayersResponse;

impl validation::ValidatedRequest for ListLayersRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListLayersRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListTagsInput = ListTagsRequest;

pub type ListTagsOutput = ListTagsResponse;

impl validation::ValidatedRequest for ListTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListTagsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ListVersionsByFunctionInput = ListVersionsByFunctionRequest;

pub type ListVersionsByFunctionOutput = ListVersionsByFunctionResponse;

impl validation::ValidatedRequest for ListVersionsByFunctionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListVersionsByFunctionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PollInvocationsInput = RunnerRequest;

pub type PollInvocationsOutput = RunnerResponse;

impl validation::ValidatedRequest for RunnerRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RunnerRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PublishLayerVersionInput = PublishLayerVersionRequest;

pub type PublishLayerVersionOutput = PublishLayerVersionResponse;

impl validation::ValidatedRequest for PublishLayerVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PublishLayerVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PublishVersionInput = PublishVersionRequest;

pub type PublishVersionOutput = FunctionConfiguration;

impl validation::ValidatedRequest for PublishVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PublishVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutFunctionConcurrencyInput = PutFunctionConcurrencyRequest;

pub type PutFunctionConcurrencyOutput = Concurrency;

impl validation::ValidatedRequest for PutFunctionConcurrencyRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutFunctionConcurrencyRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutFunctionEventInvokeConfigInput = PutFunctionEventInvokeConfigRequest;

pub type PutFunctionEventInvokeConfigOutput = FunctionEventInvokeConfig;

impl validation::ValidatedRequest for PutFunctionEventInvokeConfigRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for PutFunctionEventInvokeConfigRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type PutFunctionLogsInput = RunnerRequest;

pub type PutFunctionLogsOutput = RunnerResponse;

pub type ReadFunctionCodeInput = RunnerRequest;

pub type ReadFunctionCodeOutput = RunnerResponse;

pub type RemovePermissionInput = RemovePermissionRequest;

impl validation::ValidatedRequest for RemovePermissionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for RemovePermissionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type ReportInvocationInput = RunnerRequest;

pub type ReportInvocationOutput = RunnerResponse;

pub type TagResourceInput = TagResourceRequest;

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

pub type UpdateAliasInput = UpdateAliasRequest;

pub type UpdateAliasOutput = AliasConfiguration;

impl validation::ValidatedRequest for UpdateAliasRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateAliasRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateEventSourceMappingInput = UpdateEventSourceMappingRequest;

pub type UpdateEventSourceMappingOutput = EventSourceMappingConfiguration;

impl validation::ValidatedRequest for UpdateEventSourceMappingRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateEventSourceMappingRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateFunctionCodeInput = UpdateFunctionCodeRequest;

pub type UpdateFunctionCodeOutput = FunctionConfiguration;

impl validation::ValidatedRequest for UpdateFunctionCodeRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateFunctionCodeRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateFunctionConfigurationInput = UpdateFunctionConfigurationRequest;

pub type UpdateFunctionConfigurationOutput = FunctionConfiguration;

impl validation::ValidatedRequest for UpdateFunctionConfigurationRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateFunctionConfigurationRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateFunctionEventInvokeConfigInput = UpdateFunctionEventInvokeConfigRequest;

pub type UpdateFunctionEventInvokeConfigOutput = FunctionEventInvokeConfig;

impl validation::ValidatedRequest for UpdateFunctionEventInvokeConfigRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateFunctionEventInvokeConfigRequest {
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
    pub struct AcceleratorConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct AddPermissionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "StatementId")]
        pub statement_id: Option<String>,
        #[serde(rename = "Action")]
        pub action: Option<String>,
        #[serde(rename = "Principal")]
        pub principal: Option<String>,
        #[serde(rename = "SourceArn")]
        pub source_arn: Option<String>,
        #[serde(rename = "FunctionUrlAuthType")]
        pub function_url_auth_type: Option<String>,
        #[serde(rename = "InvokedViaFunctionUrl")]
        pub invoked_via_function_url: Option<bool>,
        #[serde(rename = "SourceAccount")]
        pub source_account: Option<String>,
        #[serde(rename = "EventSourceToken")]
        pub event_source_token: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
        #[serde(rename = "RevisionId")]
        pub revision_id: Option<String>,
        #[serde(rename = "PrincipalOrgID")]
        pub principal_org_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct AliasRoutingConfiguration {
        #[serde(rename = "AdditionalVersionWeights")]
        pub additional_version_weights: Option<std::collections::BTreeMap<String, api_wire::number::WireFloat>>,
    }

    #[derive(Default, Deserialize)]
    pub struct AmazonManagedKafkaEventSourceConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct CapacityProviderConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct CreateAliasRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "FunctionVersion")]
        pub function_version: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "RoutingConfig")]
        pub routing_config: Option<AliasRoutingConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateEventSourceMappingRequest {
        #[serde(rename = "EventSourceArn")]
        pub event_source_arn: Option<String>,
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "BatchSize")]
        pub batch_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "FilterCriteria")]
        pub filter_criteria: Option<FilterCriteria>,
        #[serde(rename = "KMSKeyArn")]
        pub kms_key_arn: Option<String>,
        #[serde(rename = "MetricsConfig")]
        pub metrics_config: Option<EventSourceMappingMetricsConfig>,
        #[serde(rename = "LoggingConfig")]
        pub logging_config: Option<EventSourceMappingLoggingConfig>,
        #[serde(rename = "ScalingConfig")]
        pub scaling_config: Option<ScalingConfig>,
        #[serde(rename = "MaximumBatchingWindowInSeconds")]
        pub maximum_batching_window_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ParallelizationFactor")]
        pub parallelization_factor: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StartingPosition")]
        pub starting_position: Option<String>,
        #[serde(rename = "StartingPositionTimestamp")]
        pub starting_position_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "DestinationConfig")]
        pub destination_config: Option<DestinationConfig>,
        #[serde(rename = "MaximumRecordAgeInSeconds")]
        pub maximum_record_age_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "BisectBatchOnFunctionError")]
        pub bisect_batch_on_function_error: Option<bool>,
        #[serde(rename = "MaximumRetryAttempts")]
        pub maximum_retry_attempts: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "TumblingWindowInSeconds")]
        pub tumbling_window_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Topics")]
        pub topics: Option<Vec<String>>,
        #[serde(rename = "Queues")]
        pub queues: Option<Vec<String>>,
        #[serde(rename = "SourceAccessConfigurations")]
        pub source_access_configurations: Option<Vec<SourceAccessConfiguration>>,
        #[serde(rename = "SelfManagedEventSource")]
        pub self_managed_event_source: Option<SelfManagedEventSource>,
        #[serde(rename = "FunctionResponseTypes")]
        pub function_response_types: Option<Vec<String>>,
        #[serde(rename = "AmazonManagedKafkaEventSourceConfig")]
        pub amazon_managed_kafka_event_source_config: Option<AmazonManagedKafkaEventSourceConfig>,
        #[serde(rename = "SelfManagedKafkaEventSourceConfig")]
        pub self_managed_kafka_event_source_config: Option<SelfManagedKafkaEventSourceConfig>,
        #[serde(rename = "DocumentDBEventSourceConfig")]
        pub document_db_event_source_config: Option<DocumentDbEventSourceConfig>,
        #[serde(rename = "ProvisionedPollerConfig")]
        pub provisioned_poller_config: Option<ProvisionedPollerConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateFunctionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Runtime")]
        pub runtime: Option<String>,
        #[serde(rename = "Role")]
        pub role: Option<String>,
        #[serde(rename = "Handler")]
        pub handler: Option<String>,
        #[serde(rename = "Code")]
        pub code: Option<FunctionCode>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "Timeout")]
        pub timeout: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MemorySize")]
        pub memory_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Publish")]
        pub publish: Option<bool>,
        #[serde(rename = "PublishTo")]
        pub publish_to: Option<String>,
        #[serde(rename = "VpcConfig")]
        pub vpc_config: Option<VpcConfig>,
        #[serde(rename = "PackageType")]
        pub package_type: Option<String>,
        #[serde(rename = "DeadLetterConfig")]
        pub dead_letter_config: Option<DeadLetterConfig>,
        #[serde(rename = "Environment")]
        pub environment: Option<Environment>,
        #[serde(rename = "KMSKeyArn")]
        pub kms_key_arn: Option<String>,
        #[serde(rename = "TracingConfig")]
        pub tracing_config: Option<TracingConfig>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "Layers")]
        pub layers: Option<Vec<String>>,
        #[serde(rename = "FileSystemConfigs")]
        pub file_system_configs: Option<Vec<FileSystemConfig>>,
        #[serde(rename = "CodeSigningConfigArn")]
        pub code_signing_config_arn: Option<String>,
        #[serde(rename = "ImageConfig")]
        pub image_config: Option<ImageConfig>,
        #[serde(rename = "Architectures")]
        pub architectures: Option<Vec<String>>,
        #[serde(rename = "EphemeralStorage")]
        pub ephemeral_storage: Option<EphemeralStorage>,
        #[serde(rename = "SnapStart")]
        pub snap_start: Option<SnapStart>,
        #[serde(rename = "LoggingConfig")]
        pub logging_config: Option<LoggingConfig>,
        #[serde(rename = "TenancyConfig")]
        pub tenancy_config: Option<TenancyConfig>,
        #[serde(rename = "CapacityProviderConfig")]
        pub capacity_provider_config: Option<CapacityProviderConfig>,
        #[serde(rename = "DurableConfig")]
        pub durable_config: Option<DurableConfig>,
        #[serde(rename = "RuntimeConfig")]
        pub runtime_config: Option<FunctionRuntimeConfig>,
        #[serde(rename = "AcceleratorConfig")]
        pub accelerator_config: Option<AcceleratorConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeadLetterConfig {
        #[serde(rename = "TargetArn")]
        pub target_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteAliasRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteEventSourceMappingRequest {
        #[serde(rename = "UUID")]
        pub uuid: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteFunctionConcurrencyRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteFunctionEventInvokeConfigRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteFunctionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteLayerVersionRequest {
        #[serde(rename = "LayerName")]
        pub layer_name: Option<String>,
        #[serde(rename = "VersionNumber")]
        pub version_number: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DestinationConfig {
        #[serde(rename = "OnSuccess")]
        pub on_success: Option<OnSuccess>,
        #[serde(rename = "OnFailure")]
        pub on_failure: Option<OnFailure>,
    }

    #[derive(Default, Deserialize)]
    pub struct DocumentDbEventSourceConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct DurableConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct Environment {
        #[serde(rename = "Variables")]
        pub variables: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct EphemeralStorage {
        #[serde(rename = "Size")]
        pub size: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct EventSourceMappingLoggingConfig {
        #[serde(rename = "SystemLogLevel")]
        pub system_log_level: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct EventSourceMappingMetricsConfig {
        #[serde(rename = "Metrics")]
        pub metrics: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct FileSystemConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct Filter {
        #[serde(rename = "Pattern")]
        pub pattern: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct FilterCriteria {
        #[serde(rename = "Filters")]
        pub filters: Option<Vec<Filter>>,
    }

    #[derive(Default, Deserialize)]
    pub struct FunctionCode {
        #[serde(rename = "ZipFile")]
        pub zip_file: Option<api_wire::types::Blob>,
        #[serde(rename = "S3Bucket")]
        pub s3_bucket: Option<String>,
        #[serde(rename = "S3Key")]
        pub s3_key: Option<String>,
        #[serde(rename = "S3ObjectVersion")]
        pub s3_object_version: Option<String>,
        #[serde(rename = "S3ObjectStorageMode")]
        pub s3_object_storage_mode: Option<String>,
        #[serde(rename = "ImageUri")]
        pub image_uri: Option<String>,
        #[serde(rename = "SourceKMSKeyArn")]
        pub source_kms_key_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct FunctionRuntimeConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct GetAliasRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetEventSourceMappingRequest {
        #[serde(rename = "UUID")]
        pub uuid: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetFunctionCodeSigningConfigRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetFunctionConcurrencyRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetFunctionConfigurationRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetFunctionEventInvokeConfigRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetFunctionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetLayerVersionByArnRequest {
        #[serde(rename = "Arn")]
        pub arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetLayerVersionRequest {
        #[serde(rename = "LayerName")]
        pub layer_name: Option<String>,
        #[serde(rename = "VersionNumber")]
        pub version_number: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetPolicyRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetRunnerStatusRequest {
    }

    #[derive(Default, Deserialize)]
    pub struct ImageConfig {
        #[serde(rename = "EntryPoint")]
        pub entry_point: Option<Vec<String>>,
        #[serde(rename = "Command")]
        pub command: Option<Vec<String>>,
        #[serde(rename = "WorkingDirectory")]
        pub working_directory: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct InvocationRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "InvocationType")]
        pub invocation_type: Option<String>,
        #[serde(rename = "LogType")]
        pub log_type: Option<String>,
        #[serde(rename = "ClientContext")]
        pub client_context: Option<String>,
        #[serde(rename = "DurableExecutionName")]
        pub durable_execution_name: Option<String>,
        #[serde(rename = "Payload")]
        pub payload: Option<api_wire::types::Blob>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
        #[serde(rename = "TenantId")]
        pub tenant_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct LayerVersionContentInput {
        #[serde(rename = "S3Bucket")]
        pub s3_bucket: Option<String>,
        #[serde(rename = "S3Key")]
        pub s3_key: Option<String>,
        #[serde(rename = "S3ObjectVersion")]
        pub s3_object_version: Option<String>,
        #[serde(rename = "S3ObjectStorageMode")]
        pub s3_object_storage_mode: Option<String>,
        #[serde(rename = "ZipFile")]
        pub zip_file: Option<api_wire::types::Blob>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListAliasesRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "FunctionVersion")]
        pub function_version: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListEventSourceMappingsRequest {
        #[serde(rename = "EventSourceArn")]
        pub event_source_arn: Option<String>,
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListFunctionEventInvokeConfigsRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListFunctionsRequest {
        #[serde(rename = "MasterRegion")]
        pub master_region: Option<String>,
        #[serde(rename = "FunctionVersion")]
        pub function_version: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListLayerVersionsRequest {
        #[serde(rename = "CompatibleArchitecture")]
        pub compatible_architecture: Option<String>,
        #[serde(rename = "CompatibleRuntime")]
        pub compatible_runtime: Option<String>,
        #[serde(rename = "LayerName")]
        pub layer_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListLayersRequest {
        #[serde(rename = "CompatibleArchitecture")]
        pub compatible_architecture: Option<String>,
        #[serde(rename = "CompatibleRuntime")]
        pub compatible_runtime: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "States")]
        pub states: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsRequest {
        #[serde(rename = "Resource")]
        pub resource: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListVersionsByFunctionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Marker")]
        pub marker: Option<String>,
        #[serde(rename = "MaxItems")]
        pub max_items: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct LoggingConfig {
        #[serde(rename = "LogFormat")]
        pub log_format: Option<String>,
        #[serde(rename = "ApplicationLogLevel")]
        pub application_log_level: Option<String>,
        #[serde(rename = "SystemLogLevel")]
        pub system_log_level: Option<String>,
        #[serde(rename = "LogGroup")]
        pub log_group: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct OnFailure {
        #[serde(rename = "Destination")]
        pub destination: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct OnSuccess {
        #[serde(rename = "Destination")]
        pub destination: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct ProvisionedPollerConfig {
        #[serde(rename = "MinimumPollers")]
        pub minimum_pollers: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaximumPollers")]
        pub maximum_pollers: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "PollerGroupName")]
        pub poller_group_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PublishLayerVersionRequest {
        #[serde(rename = "LayerName")]
        pub layer_name: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "Content")]
        pub content: Option<LayerVersionContentInput>,
        #[serde(rename = "CompatibleArchitectures")]
        pub compatible_architectures: Option<Vec<String>>,
        #[serde(rename = "CompatibleRuntimes")]
        pub compatible_runtimes: Option<Vec<String>>,
        #[serde(rename = "LicenseInfo")]
        pub license_info: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PublishVersionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "CodeSha256")]
        pub code_sha256: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "RevisionId")]
        pub revision_id: Option<String>,
        #[serde(rename = "PublishTo")]
        pub publish_to: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutFunctionConcurrencyRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "ReservedConcurrentExecutions")]
        pub reserved_concurrent_executions: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct PutFunctionEventInvokeConfigRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
        #[serde(rename = "MaximumRetryAttempts")]
        pub maximum_retry_attempts: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaximumEventAgeInSeconds")]
        pub maximum_event_age_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DestinationConfig")]
        pub destination_config: Option<DestinationConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct RemovePermissionRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "StatementId")]
        pub statement_id: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
        #[serde(rename = "RevisionId")]
        pub revision_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct RunnerRequest {
        #[serde(rename = "Body")]
        pub body: Option<api_wire::types::Blob>,
    }

    #[derive(Default, Deserialize)]
    pub struct ScalingConfig {
        #[serde(rename = "MaximumConcurrency")]
        pub maximum_concurrency: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct SelfManagedEventSource {
    }

    #[derive(Default, Deserialize)]
    pub struct SelfManagedKafkaEventSourceConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct SnapStart {
        #[serde(rename = "ApplyOn")]
        pub apply_on: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct SourceAccessConfiguration {
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceRequest {
        #[serde(rename = "Resource")]
        pub resource: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TenancyConfig {
    }

    #[derive(Default, Deserialize)]
    pub struct TracingConfig {
        #[serde(rename = "Mode")]
        pub mode: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceRequest {
        #[serde(rename = "Resource")]
        pub resource: Option<String>,
        #[serde(rename = "TagKeys")]
        pub tag_keys: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateAliasRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "FunctionVersion")]
        pub function_version: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "RoutingConfig")]
        pub routing_config: Option<AliasRoutingConfiguration>,
        #[serde(rename = "RevisionId")]
        pub revision_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateEventSourceMappingRequest {
        #[serde(rename = "UUID")]
        pub uuid: Option<String>,
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Enabled")]
        pub enabled: Option<bool>,
        #[serde(rename = "BatchSize")]
        pub batch_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "FilterCriteria")]
        pub filter_criteria: Option<FilterCriteria>,
        #[serde(rename = "KMSKeyArn")]
        pub kms_key_arn: Option<String>,
        #[serde(rename = "MetricsConfig")]
        pub metrics_config: Option<EventSourceMappingMetricsConfig>,
        #[serde(rename = "LoggingConfig")]
        pub logging_config: Option<EventSourceMappingLoggingConfig>,
        #[serde(rename = "ScalingConfig")]
        pub scaling_config: Option<ScalingConfig>,
        #[serde(rename = "MaximumBatchingWindowInSeconds")]
        pub maximum_batching_window_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "ParallelizationFactor")]
        pub parallelization_factor: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DestinationConfig")]
        pub destination_config: Option<DestinationConfig>,
        #[serde(rename = "MaximumRecordAgeInSeconds")]
        pub maximum_record_age_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "BisectBatchOnFunctionError")]
        pub bisect_batch_on_function_error: Option<bool>,
        #[serde(rename = "MaximumRetryAttempts")]
        pub maximum_retry_attempts: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "TumblingWindowInSeconds")]
        pub tumbling_window_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "SourceAccessConfigurations")]
        pub source_access_configurations: Option<Vec<SourceAccessConfiguration>>,
        #[serde(rename = "FunctionResponseTypes")]
        pub function_response_types: Option<Vec<String>>,
        #[serde(rename = "AmazonManagedKafkaEventSourceConfig")]
        pub amazon_managed_kafka_event_source_config: Option<AmazonManagedKafkaEventSourceConfig>,
        #[serde(rename = "SelfManagedKafkaEventSourceConfig")]
        pub self_managed_kafka_event_source_config: Option<SelfManagedKafkaEventSourceConfig>,
        #[serde(rename = "DocumentDBEventSourceConfig")]
        pub document_db_event_source_config: Option<DocumentDbEventSourceConfig>,
        #[serde(rename = "ProvisionedPollerConfig")]
        pub provisioned_poller_config: Option<ProvisionedPollerConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateFunctionCodeRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "ZipFile")]
        pub zip_file: Option<api_wire::types::Blob>,
        #[serde(rename = "S3Bucket")]
        pub s3_bucket: Option<String>,
        #[serde(rename = "S3Key")]
        pub s3_key: Option<String>,
        #[serde(rename = "S3ObjectVersion")]
        pub s3_object_version: Option<String>,
        #[serde(rename = "S3ObjectStorageMode")]
        pub s3_object_storage_mode: Option<String>,
        #[serde(rename = "ImageUri")]
        pub image_uri: Option<String>,
        #[serde(rename = "Architectures")]
        pub architectures: Option<Vec<String>>,
        #[serde(rename = "Publish")]
        pub publish: Option<bool>,
        #[serde(rename = "PublishTo")]
        pub publish_to: Option<String>,
        #[serde(rename = "DryRun")]
        pub dry_run: Option<bool>,
        #[serde(rename = "RevisionId")]
        pub revision_id: Option<String>,
        #[serde(rename = "SourceKMSKeyArn")]
        pub source_kms_key_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateFunctionConfigurationRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Role")]
        pub role: Option<String>,
        #[serde(rename = "Handler")]
        pub handler: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "Timeout")]
        pub timeout: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MemorySize")]
        pub memory_size: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "VpcConfig")]
        pub vpc_config: Option<VpcConfig>,
        #[serde(rename = "Environment")]
        pub environment: Option<Environment>,
        #[serde(rename = "Runtime")]
        pub runtime: Option<String>,
        #[serde(rename = "DeadLetterConfig")]
        pub dead_letter_config: Option<DeadLetterConfig>,
        #[serde(rename = "KMSKeyArn")]
        pub kms_key_arn: Option<String>,
        #[serde(rename = "TracingConfig")]
        pub tracing_config: Option<TracingConfig>,
        #[serde(rename = "RevisionId")]
        pub revision_id: Option<String>,
        #[serde(rename = "Layers")]
        pub layers: Option<Vec<String>>,
        #[serde(rename = "FileSystemConfigs")]
        pub file_system_configs: Option<Vec<FileSystemConfig>>,
        #[serde(rename = "ImageConfig")]
        pub image_config: Option<ImageConfig>,
        #[serde(rename = "EphemeralStorage")]
        pub ephemeral_storage: Option<EphemeralStorage>,
        #[serde(rename = "SnapStart")]
        pub snap_start: Option<SnapStart>,
        #[serde(rename = "LoggingConfig")]
        pub logging_config: Option<LoggingConfig>,
        #[serde(rename = "CapacityProviderConfig")]
        pub capacity_provider_config: Option<CapacityProviderConfig>,
        #[serde(rename = "DurableConfig")]
        pub durable_config: Option<DurableConfig>,
        #[serde(rename = "RuntimeConfig")]
        pub runtime_config: Option<FunctionRuntimeConfig>,
        #[serde(rename = "AcceleratorConfig")]
        pub accelerator_config: Option<AcceleratorConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateFunctionEventInvokeConfigRequest {
        #[serde(rename = "FunctionName")]
        pub function_name: Option<String>,
        #[serde(rename = "Qualifier")]
        pub qualifier: Option<String>,
        #[serde(rename = "MaximumRetryAttempts")]
        pub maximum_retry_attempts: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaximumEventAgeInSeconds")]
        pub maximum_event_age_in_seconds: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "DestinationConfig")]
        pub destination_config: Option<DestinationConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct VpcConfig {
        #[serde(rename = "SubnetIds")]
        pub subnet_ids: Option<Vec<String>>,
        #[serde(rename = "SecurityGroupIds")]
        pub security_group_ids: Option<Vec<String>>,
        #[serde(rename = "Ipv6AllowedForDualStack")]
        pub ipv6_allowed_for_dual_stack: Option<bool>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const ACCELERATOR_CONFIG: StructureRule<super::AcceleratorConfig> = StructureRule::RULE;
    pub(super) const ACTION: TextRule = TextRule::new(0, 10000).pattern("(lambda:[*]|lambda:[a-zA-Z]+|[*])", regex!("^(?:(lambda:[*]|lambda:[a-zA-Z]+|[*]))$"));
    pub(super) const ADDITIONAL_VERSION: TextRule = TextRule::new(1, 1024).pattern("[0-9]+", regex!("^(?:[0-9]+)$"));
    pub(super) const ADDITIONAL_VERSION_WEIGHTS: MapRule<TextRule, DoubleRule> = MapRule(ADDITIONAL_VERSION, WEIGHT, 0, usize::MAX);
    pub(super) const ALIAS: TextRule = TextRule::new(1, 128).pattern("(?!^[0-9]+$)([a-zA-Z0-9-_]+)", crate::patterns::is_alias);
    pub(super) const ALIAS_ROUTING_CONFIGURATION: StructureRule<super::AliasRoutingConfiguration> = StructureRule::RULE;
    pub(super) const AMAZON_MANAGED_KAFKA_EVENT_SOURCE_CONFIG: StructureRule<super::AmazonManagedKafkaEventSourceConfig> = StructureRule::RULE;
    pub(super) const APPLICATION_LOG_LEVEL: EnumRule<super::ApplicationLogLevel> = EnumRule::RULE;
    pub(super) const ARCHITECTURE: EnumRule<super::Architecture> = EnumRule::RULE;
    pub(super) const ARCHITECTURES_LIST: ListRule<EnumRule<super::Architecture>> = ListRule(ARCHITECTURE, 1, 1);
    pub(super) const ARN: TextRule = TextRule::new(0, 10000).pattern("arn:(aws[a-zA-Z0-9-]*):([a-zA-Z0-9\\-])+:((eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1})?:(\\d{12})?:(.*)", regex!("^(?:arn:(aws[a-zA-Z0-9-]*):([a-zA-Z0-9\\-])+:([a-z][a-z0-9-]*)?:([0-9]{12})?:(.*))$"));
    pub(super) const BATCH_SIZE: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const BISECT_BATCH_ON_FUNCTION_ERROR: AnyRule<bool> = AnyRule::RULE;
    pub(super) const BLOB: BlobRule = BlobRule(0, usize::MAX);
    pub(super) const BOOLEAN: AnyRule<bool> = AnyRule::RULE;
    pub(super) const CAPACITY_PROVIDER_CONFIG: StructureRule<super::CapacityProviderConfig> = StructureRule::RULE;
    pub(super) const CODE_SIGNING_CONFIG_ARN: TextRule = TextRule::new(0, 200).pattern("arn:(aws[a-zA-Z-]*)?:lambda:(eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}:\\d{12}:code-signing-config:csc-[a-z0-9]{17}", regex!("^(?:arn:(aws[a-zA-Z-]*)?:lambda:[a-z][a-z0-9-]*:[0-9]{12}:code-signing-config:csc-[a-z0-9]{17})$"));
    pub(super) const COMPATIBLE_ARCHITECTURES: ListRule<EnumRule<super::Architecture>> = ListRule(ARCHITECTURE, 0, 2);
    pub(super) const COMPATIBLE_RUNTIMES: ListRule<TextRule> = ListRule(RUNTIME, 0, 15);
    pub(super) const DATE: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const DEAD_LETTER_CONFIG: StructureRule<super::DeadLetterConfig> = StructureRule::RULE;
    pub(super) const DESCRIPTION: TextRule = TextRule::new(0, 256);
    pub(super) const DESTINATION_ARN: TextRule = TextRule::new(0, 350).pattern("$|kafka://([^.]([a-zA-Z0-9\\-_.]{0,248}))|arn:(aws[a-zA-Z0-9-]*):([a-zA-Z0-9\\-])+:((eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1})?:(\\d{12})?:(.*)", regex!("^(?:$|kafka://([^.]([a-zA-Z0-9\\-_.]{0,248}))|arn:(aws[a-zA-Z0-9-]*):([a-zA-Z0-9\\-])+:([a-z][a-z0-9-]*)?:([0-9]{12})?:(.*))$"));
    pub(super) const DESTINATION_CONFIG: StructureRule<super::DestinationConfig> = StructureRule::RULE;
    pub(super) const DOCUMENT_DB_EVENT_SOURCE_CONFIG: StructureRule<super::DocumentDbEventSourceConfig> = StructureRule::RULE;
    pub(super) const DURABLE_CONFIG: StructureRule<super::DurableConfig> = StructureRule::RULE;
    pub(super) const DURABLE_EXECUTION_NAME: TextRule = TextRule::new(1, 64).pattern("[a-zA-Z0-9-_]+", regex!("^(?:[a-zA-Z0-9-_]+)$"));
    pub(super) const ENABLED: AnyRule<bool> = AnyRule::RULE;
    pub(super) const ENVIRONMENT: StructureRule<super::Environment> = StructureRule::RULE;
    pub(super) const ENVIRONMENT_VARIABLE_NAME: TextRule = TextRule::new(0, usize::MAX).pattern("[a-zA-Z]([a-zA-Z0-9_])+", regex!("^(?:[a-zA-Z]([a-zA-Z0-9_])+)$"));
    pub(super) const ENVIRONMENT_VARIABLE_VALUE: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const ENVIRONMENT_VARIABLES: MapRule<TextRule, TextRule> = MapRule(ENVIRONMENT_VARIABLE_NAME, ENVIRONMENT_VARIABLE_VALUE, 0, usize::MAX);
    pub(super) const EPHEMERAL_STORAGE: StructureRule<super::EphemeralStorage> = StructureRule::RULE;
    pub(super) const EPHEMERAL_STORAGE_SIZE: IntegerRule<u32> = IntegerRule(512, 32768);
    pub(super) const EVENT_SOURCE_MAPPING_LOGGING_CONFIG: StructureRule<super::EventSourceMappingLoggingConfig> = StructureRule::RULE;
    pub(super) const EVENT_SOURCE_MAPPING_METRIC: EnumRule<super::EventSourceMappingMetric> = EnumRule::RULE;
    pub(super) const EVENT_SOURCE_MAPPING_METRIC_LIST: ListRule<EnumRule<super::EventSourceMappingMetric>> = ListRule(EVENT_SOURCE_MAPPING_METRIC, 0, 3);
    pub(super) const EVENT_SOURCE_MAPPING_METRICS_CONFIG: StructureRule<super::EventSourceMappingMetricsConfig> = StructureRule::RULE;
    pub(super) const EVENT_SOURCE_MAPPING_SYSTEM_LOG_LEVEL: EnumRule<super::EventSourceMappingSystemLogLevel> = EnumRule::RULE;
    pub(super) const EVENT_SOURCE_POSITION: EnumRule<super::EventSourcePosition> = EnumRule::RULE;
    pub(super) const EVENT_SOURCE_TOKEN: TextRule = TextRule::new(0, 256).pattern("[a-zA-Z0-9._\\-]+", regex!("^(?:[a-zA-Z0-9._\\-]+)$"));
    pub(super) const FILE_SYSTEM_CONFIG: StructureRule<super::FileSystemConfig> = StructureRule::RULE;
    pub(super) const FILE_SYSTEM_CONFIG_LIST: ListRule<StructureRule<super::FileSystemConfig>> = ListRule(FILE_SYSTEM_CONFIG, 0, 1);
    pub(super) const FILTER: StructureRule<super::Filter> = StructureRule::RULE;
    pub(super) const FILTER_CRITERIA: StructureRule<super::FilterCriteria> = StructureRule::RULE;
    pub(super) const FILTER_LIST: ListRule<StructureRule<super::Filter>> = ListRule(FILTER, 0, usize::MAX);
    pub(super) const FUNCTION_CODE: StructureRule<super::FunctionCode> = StructureRule::RULE;
    pub(super) const FUNCTION_NAME: TextRule = TextRule::new(1, 140).pattern("(arn:(aws[a-zA-Z-]*)?:lambda:)?((eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}:)?(\\d{12}:)?(function:)?([a-zA-Z0-9-_]+)(:(\\$LATEST|[a-zA-Z0-9-_]+))?", regex!("^(?:(arn:(aws[a-zA-Z-]*)?:lambda:)?([a-z][a-z0-9-]*:)?([0-9]{12}:)?(function:)?([a-zA-Z0-9-_]+)(:(\\$LATEST|[a-zA-Z0-9-_]+))?)$"));
    pub(super) const FUNCTION_RESPONSE_TYPE: EnumRule<super::FunctionResponseType> = EnumRule::RULE;
    pub(super) const FUNCTION_RESPONSE_TYPE_LIST: ListRule<EnumRule<super::FunctionResponseType>> = ListRule(FUNCTION_RESPONSE_TYPE, 0, 1);
    pub(super) const FUNCTION_RUNTIME_CONFIG: StructureRule<super::FunctionRuntimeConfig> = StructureRule::RULE;
    pub(super) const FUNCTION_URL_AUTH_TYPE: EnumRule<super::FunctionUrlAuthType> = EnumRule::RULE;
    pub(super) const FUNCTION_VERSION: EnumRule<super::FunctionVersion> = EnumRule::RULE;
    pub(super) const FUNCTION_VERSION_LATEST_PUBLISHED: EnumRule<super::FunctionVersionLatestPublished> = EnumRule::RULE;
    pub(super) const HANDLER: TextRule = TextRule::new(0, 128).pattern("[^\\s]+", regex!("^(?:[^[[:space:]]]+)$"));
    pub(super) const IMAGE_CONFIG: StructureRule<super::ImageConfig> = StructureRule::RULE;
    pub(super) const INVOCATION_TYPE: EnumRule<super::InvocationType> = EnumRule::RULE;
    pub(super) const INVOKED_VIA_FUNCTION_URL: AnyRule<bool> = AnyRule::RULE;
    pub(super) const KMS_KEY_ARN: TextRule = TextRule::new(0, 10000).pattern("(arn:(aws[a-zA-Z-]*)?:[a-z0-9-.]+:.*)|()", regex!("^(?:(arn:(aws[a-zA-Z-]*)?:[a-z0-9-.]+:.*)|())$"));
    pub(super) const LAYER_LIST: ListRule<TextRule> = ListRule(LAYER_VERSION_ARN, 0, usize::MAX);
    pub(super) const LAYER_NAME_OR_ARN: TextRule = TextRule::new(1, 2048).pattern("(arn:(aws[a-zA-Z-]*)?:lambda:(eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}:\\d{12}:layer:[a-zA-Z0-9-_]{1,140}|[a-zA-Z0-9-_]{1,140})", regex!("^(?:(arn:(aws[a-zA-Z-]*)?:lambda:[a-z][a-z0-9-]*:[0-9]{12}:layer:[a-zA-Z0-9-_]{1,140}|[a-zA-Z0-9-_]{1,140}))$"));
    pub(super) const LAYER_STATE_FILTER: EnumRule<super::LayerStateFilter> = EnumRule::RULE;
    pub(super) const LAYER_STATE_FILTERS: ListRule<EnumRule<super::LayerStateFilter>> = ListRule(LAYER_STATE_FILTER, 1, 5);
    pub(super) const LAYER_VERSION_ARN: TextRule = TextRule::new(1, 2048).pattern("((arn:(aws[a-zA-Z-]*)?:lambda:(eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}:\\d{12}:layer:[a-zA-Z0-9-_]+:[0-9]+)|(arn:[a-zA-Z0-9-]+:lambda:::awslayer:[a-zA-Z0-9-_]+))", regex!("^(?:((arn:(aws[a-zA-Z-]*)?:lambda:[a-z][a-z0-9-]*:[0-9]{12}:layer:[a-zA-Z0-9-_]+:[0-9]+)|(arn:[a-zA-Z0-9-]+:lambda:::awslayer:[a-zA-Z0-9-_]+)))$"));
    pub(super) const LAYER_VERSION_CONTENT_INPUT: StructureRule<super::LayerVersionContentInput> = StructureRule::RULE;
    pub(super) const LAYER_VERSION_NUMBER: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const LICENSE_INFO: TextRule = TextRule::new(0, 512).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const LOG_FORMAT: EnumRule<super::LogFormat> = EnumRule::RULE;
    pub(super) const LOG_GROUP: TextRule = TextRule::new(1, 512).pattern("[\\.\\-_/#A-Za-z0-9]+", regex!("^(?:[\\.\\-_/#A-Za-z0-9]+)$"));
    pub(super) const LOG_TYPE: EnumRule<super::LogType> = EnumRule::RULE;
    pub(super) const LOGGING_CONFIG: StructureRule<super::LoggingConfig> = StructureRule::RULE;
    pub(super) const MASTER_REGION: TextRule = TextRule::new(1, 50).pattern("ALL|(eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}", regex!("^(?:ALL|[a-z][a-z0-9-]*)$"));
    pub(super) const MAX_FUNCTION_EVENT_INVOKE_CONFIG_LIST_ITEMS: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const MAX_LAYER_LIST_ITEMS: IntegerRule<u32> = IntegerRule(1, 50);
    pub(super) const MAX_LIST_ITEMS: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const MAXIMUM_BATCHING_WINDOW_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 300);
    pub(super) const MAXIMUM_CONCURRENCY: IntegerRule<u32> = IntegerRule(2, 1000);
    pub(super) const MAXIMUM_EVENT_AGE_IN_SECONDS: IntegerRule<u32> = IntegerRule(60, 21600);
    pub(super) const MAXIMUM_NUMBER_OF_POLLERS: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const MAXIMUM_RECORD_AGE_IN_SECONDS: IntegerRule<i32> = IntegerRule(-1, 604800);
    pub(super) const MAXIMUM_RETRY_ATTEMPTS: IntegerRule<u32> = IntegerRule(0, 2);
    pub(super) const MAXIMUM_RETRY_ATTEMPTS_EVENT_SOURCE_MAPPING: IntegerRule<i32> = IntegerRule(-1, 10000);
    pub(super) const MEMORY_SIZE: IntegerRule<u32> = IntegerRule(128, 32768);
    pub(super) const MINIMUM_NUMBER_OF_POLLERS: IntegerRule<u32> = IntegerRule(1, 200);
    pub(super) const NAMESPACED_FUNCTION_NAME: TextRule = TextRule::new(1, 256).pattern("(arn:(aws[a-zA-Z-]*)?:lambda:)?((eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}:)?(\\d{12}:)?(function:)?([a-zA-Z0-9-_\\.]+)(:(\\$LATEST(\\.PUBLISHED)?|[a-zA-Z0-9-_]+))?", regex!("^(?:(arn:(aws[a-zA-Z-]*)?:lambda:)?([a-z][a-z0-9-]*:)?([0-9]{12}:)?(function:)?([a-zA-Z0-9-_\\.]+)(:(\\$LATEST(\\.PUBLISHED)?|[a-zA-Z0-9-_]+))?)$"));
    pub(super) const NAMESPACED_STATEMENT_ID: TextRule = TextRule::new(1, 100).pattern("([a-zA-Z0-9-_.]+)", regex!("^(?:([a-zA-Z0-9-_.]+))$"));
    pub(super) const NULLABLE_BOOLEAN: AnyRule<bool> = AnyRule::RULE;
    pub(super) const NUMERIC_LATEST_PUBLISHED_OR_ALIAS_QUALIFIER: TextRule = TextRule::new(1, 128).pattern("\\$(LATEST(\\.PUBLISHED)?)|[a-zA-Z0-9-_$]+", regex!("^(?:\\$(LATEST(\\.PUBLISHED)?)|[a-zA-Z0-9-_$]+)$"));
    pub(super) const ON_FAILURE: StructureRule<super::OnFailure> = StructureRule::RULE;
    pub(super) const ON_SUCCESS: StructureRule<super::OnSuccess> = StructureRule::RULE;
    pub(super) const PACKAGE_TYPE: EnumRule<super::PackageType> = EnumRule::RULE;
    pub(super) const PARALLELIZATION_FACTOR: IntegerRule<u32> = IntegerRule(1, 10);
    pub(super) const PATTERN: TextRule = TextRule::new(0, 4096).pattern("[\\s\\S]*", regex!("^(?:[[[:space:]][[:^space:]]]*)$"));
    pub(super) const PRINCIPAL: TextRule = TextRule::new(0, 2048).pattern("[^\\s]+", regex!("^(?:[^[[:space:]]]+)$"));
    pub(super) const PRINCIPAL_ORG_ID: TextRule = TextRule::new(12, 34).pattern("o-[a-z0-9]{10,32}", regex!("^(?:o-[a-z0-9]{10,32})$"));
    pub(super) const PROVISIONED_POLLER_CONFIG: StructureRule<super::ProvisionedPollerConfig> = StructureRule::RULE;
    pub(super) const PROVISIONED_POLLER_GROUP_NAME: TextRule = TextRule::new(0, 128).pattern("[a-zA-Z0-9-_]*", regex!("^(?:[a-zA-Z0-9-_]*)$"));
    pub(super) const QUEUE: TextRule = TextRule::new(1, 1000).pattern("[\\s\\S]*", regex!("^(?:[[[:space:]][[:^space:]]]*)$"));
    pub(super) const QUEUES: ListRule<TextRule> = ListRule(QUEUE, 1, 1);
    pub(super) const RESERVED_CONCURRENT_EXECUTIONS: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const RESOURCE_ARN: TextRule = TextRule::new(0, 10000).pattern("(arn:(aws[a-zA-Z-]*)?:[a-z0-9-.]+:.*)|()", regex!("^(?:(arn:(aws[a-zA-Z-]*)?:[a-z0-9-.]+:.*)|())$"));
    pub(super) const ROLE_ARN: TextRule = TextRule::new(0, 10000).pattern("arn:(aws[a-zA-Z-]*)?:iam::\\d{12}:role/?[a-zA-Z_0-9+=,.@\\-_/]+", regex!("^(?:arn:(aws[a-zA-Z-]*)?:iam::[0-9]{12}:role/?[a-zA-Z_0-9+=,.@\\-_/]+)$"));
    pub(super) const RUNTIME: TextRule = TextRule::new(0, 64);
    pub(super) const S3_BUCKET: TextRule = TextRule::new(3, 63).pattern("[0-9A-Za-z\\.\\-_]*(?<!\\.)", crate::patterns::is_bucket);
    pub(super) const S3_KEY: TextRule = TextRule::new(1, 1024).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const S3_OBJECT_STORAGE_MODE: EnumRule<super::S3ObjectStorageMode> = EnumRule::RULE;
    pub(super) const S3_OBJECT_VERSION: TextRule = TextRule::new(1, 1024).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const SCALING_CONFIG: StructureRule<super::ScalingConfig> = StructureRule::RULE;
    pub(super) const SECURITY_GROUP_ID: TextRule = TextRule::new(0, 1024).pattern("sg-[0-9a-zA-Z]*", regex!("^(?:sg-[0-9a-zA-Z]*)$"));
    pub(super) const SECURITY_GROUP_IDS: ListRule<TextRule> = ListRule(SECURITY_GROUP_ID, 0, 5);
    pub(super) const SELF_MANAGED_EVENT_SOURCE: StructureRule<super::SelfManagedEventSource> = StructureRule::RULE;
    pub(super) const SELF_MANAGED_KAFKA_EVENT_SOURCE_CONFIG: StructureRule<super::SelfManagedKafkaEventSourceConfig> = StructureRule::RULE;
    pub(super) const SNAP_START: StructureRule<super::SnapStart> = StructureRule::RULE;
    pub(super) const SNAP_START_APPLY_ON: EnumRule<super::SnapStartApplyOn> = EnumRule::RULE;
    pub(super) const SOURCE_ACCESS_CONFIGURATION: StructureRule<super::SourceAccessConfiguration> = StructureRule::RULE;
    pub(super) const SOURCE_ACCESS_CONFIGURATIONS: ListRule<StructureRule<super::SourceAccessConfiguration>> = ListRule(SOURCE_ACCESS_CONFIGURATION, 0, 23);
    pub(super) const SOURCE_OWNER: TextRule = TextRule::new(0, 12).pattern("\\d{12}", regex!("^(?:[0-9]{12})$"));
    pub(super) const STATEMENT_ID: TextRule = TextRule::new(1, 100).pattern("([a-zA-Z0-9-_]+)", regex!("^(?:([a-zA-Z0-9-_]+))$"));
    pub(super) const STRING: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const STRING_LIST: ListRule<TextRule> = ListRule(STRING, 0, 1500);
    pub(super) const SUBNET_ID: TextRule = TextRule::new(0, 1024).pattern("subnet-[0-9a-z]*", regex!("^(?:subnet-[0-9a-z]*)$"));
    pub(super) const SUBNET_IDS: ListRule<TextRule> = ListRule(SUBNET_ID, 0, 16);
    pub(super) const SYSTEM_LOG_LEVEL: EnumRule<super::SystemLogLevel> = EnumRule::RULE;
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128).pattern("([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)", crate::patterns::is_tag);
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 0, usize::MAX);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256).pattern("([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)", crate::patterns::is_tag);
    pub(super) const TAGGABLE_RESOURCE: TextRule = TextRule::new(1, 10000).pattern("arn:(aws[a-zA-Z-]*):lambda:(eusc-)?[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\\d{1}:\\d{12}:(function:[a-zA-Z0-9-_]+(:(\\$LATEST|[a-zA-Z0-9-_]+))?|layer:([a-zA-Z0-9-_]+)|code-signing-config:csc-[a-z0-9]{17}|event-source-mapping:[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}|(capacity-provider|network-connector):[a-zA-Z0-9-_]{1,64})", regex!("^(?:arn:(aws[a-zA-Z-]*):lambda:[a-z][a-z0-9-]*:[0-9]{12}:(function:[a-zA-Z0-9-_]+(:(\\$LATEST|[a-zA-Z0-9-_]+))?|layer:([a-zA-Z0-9-_]+)|code-signing-config:csc-[a-z0-9]{17}|event-source-mapping:[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}|(capacity-provider|network-connector):[a-zA-Z0-9-_]{1,64}))$"));
    pub(super) const TAGS: MapRule<TextRule, TextRule> = MapRule(TAG_KEY, TAG_VALUE, 0, usize::MAX);
    pub(super) const TENANCY_CONFIG: StructureRule<super::TenancyConfig> = StructureRule::RULE;
    pub(super) const TENANT_ID: TextRule = TextRule::new(1, 256).pattern("[a-zA-Z0-9\\._:\\/=+\\-@ ]+", regex!("^(?:[a-zA-Z0-9\\._:\\/=+\\-@ ]+)$"));
    pub(super) const TIMEOUT: IntegerRule<u32> = IntegerRule(1, 5400);
    pub(super) const TOPIC: TextRule = TextRule::new(1, 249).pattern("[^.]([a-zA-Z0-9\\-_.]+)", regex!("^(?:[^.]([a-zA-Z0-9\\-_.]+))$"));
    pub(super) const TOPICS: ListRule<TextRule> = ListRule(TOPIC, 1, 1);
    pub(super) const TRACING_CONFIG: StructureRule<super::TracingConfig> = StructureRule::RULE;
    pub(super) const TRACING_MODE: EnumRule<super::TracingMode> = EnumRule::RULE;
    pub(super) const TUMBLING_WINDOW_IN_SECONDS: IntegerRule<u32> = IntegerRule(0, 900);
    pub(super) const UUID_STRING: TextRule = TextRule::new(36, 36);
    pub(super) const VERSION_WITH_LATEST_PUBLISHED: TextRule = TextRule::new(1, 1024).pattern("(\\$LATEST(\\.PUBLISHED)?|[0-9]+)", regex!("^(?:(\\$LATEST(\\.PUBLISHED)?|[0-9]+))$"));
    pub(super) const VPC_CONFIG: StructureRule<super::VpcConfig> = StructureRule::RULE;
    pub(super) const WEIGHT: DoubleRule = DoubleRule(0.0_f64, 1.0_f64);
    pub(super) const WORKING_DIRECTORY: TextRule = TextRule::new(0, 1000);
}
