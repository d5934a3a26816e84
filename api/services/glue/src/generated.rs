//! The wire types of `glue-2017-03-31`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    CreateDatabase { on_resource: false, has_result: true, members: &[] }
    CreateTable { on_resource: false, has_result: true, members: &[] }
    DeleteDatabase { on_resource: false, has_result: true, members: &[] }
    DeleteTable { on_resource: false, has_result: true, members: &[] }
    GetDatabase { on_resource: false, has_result: true, members: &[] }
    GetPartitionIndexes { on_resource: false, has_result: true, members: &[] }
    GetTable { on_resource: false, has_result: true, members: &[] }
    GetTableVersion { on_resource: false, has_result: true, members: &[] }
    GetTableVersions { on_resource: false, has_result: true, members: &[] }
    GetTags { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: true, members: &[] }
    UntagResource { on_resource: false, has_result: true, members: &[] }
    UpdateDatabase { on_resource: false, has_result: true, members: &[] }
    UpdateTable { on_resource: false, has_result: true, members: &[] }
}

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            CreateDatabase => create_database,
            CreateTable => create_table,
            DeleteDatabase => delete_database,
            DeleteTable => delete_table,
            GetDatabase => get_database,
            GetPartitionIndexes => get_partition_indexes,
            GetTable => get_table,
            GetTableVersion => get_table_version,
            GetTableVersions => get_table_versions,
            GetTags => get_tags,
            TagResource => tag_resource,
            UntagResource => untag_resource,
            UpdateDatabase => update_database,
            UpdateTable => update_table,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static ALREADY_EXISTS: ErrorSpec = ErrorSpec::sender("AlreadyExistsException");
    pub static CONCURRENT_MODIFICATION: ErrorSpec = ErrorSpec::sender("ConcurrentModificationException");
    pub static CONFLICT: ErrorSpec = ErrorSpec::sender("ConflictException");
    pub static ENTITY_NOT_FOUND: ErrorSpec = ErrorSpec::sender("EntityNotFoundException");
    pub static FEDERATED_RESOURCE_ALREADY_EXISTS: ErrorSpec = ErrorSpec::sender("FederatedResourceAlreadyExistsException");
    pub static FEDERATION_SOURCE: ErrorSpec = ErrorSpec::sender("FederationSourceException");
    pub static FEDERATION_SOURCE_RETRYABLE: ErrorSpec = ErrorSpec::sender("FederationSourceRetryableException");
    pub static GLUE_ENCRYPTION: ErrorSpec = ErrorSpec::sender("GlueEncryptionException");
    pub static INTERNAL_SERVICE: ErrorSpec = ErrorSpec::sender("InternalServiceException").receiver(500);
    pub static INVALID_INPUT: ErrorSpec = ErrorSpec::sender("InvalidInputException");
    pub static OPERATION_TIMEOUT: ErrorSpec = ErrorSpec::sender("OperationTimeoutException");
    pub static RESOURCE_NOT_READY: ErrorSpec = ErrorSpec::sender("ResourceNotReadyException");
    pub static RESOURCE_NUMBER_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("ResourceNumberLimitExceededException");
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Column {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Type", skip_serializing_if = "Option::is_none")]
    pub r#type: Option<String>,
    #[serde(rename = "Comment", skip_serializing_if = "Option::is_none")]
    pub comment: Option<String>,
    #[serde(rename = "Parameters", skip_serializing_if = "Option::is_none")]
    pub parameters: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for Column {
    type Unchecked = unchecked::Column;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let comment = violations.optional(at.member("comment"), unchecked.comment, &rules::COMMENT_STRING);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let parameters = violations.optional(at.member("parameters"), unchecked.parameters, &rules::PARAMETERS_MAP);
        let r#type = violations.optional(at.member("type"), unchecked.r#type, &rules::COLUMN_TYPE_STRING);
        Some(Self { name: name?, r#type, comment, parameters })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateDatabaseRequest {
    pub catalog_id: Option<String>,
    pub database_input: DatabaseInput,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for CreateDatabaseRequest {
    type Unchecked = unchecked::CreateDatabaseRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_input = violations.required(at.member("databaseInput"), unchecked.database_input, &rules::DATABASE_INPUT);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::TAGS_MAP);
        Some(Self { catalog_id, database_input: database_input?, tags })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateDatabaseResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct CreateTableRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub name: Option<String>,
    pub table_input: TableInput,
    pub partition_indexes: Option<Vec<PartitionIndex>>,
    pub transaction_id: Option<String>,
    pub open_table_format_input: Option<OpenTableFormatInput>,
}

impl validation::Validate for CreateTableRequest {
    type Unchecked = unchecked::CreateTableRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let name = violations.optional(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let open_table_format_input = violations.optional(at.member("openTableFormatInput"), unchecked.open_table_format_input, &rules::OPEN_TABLE_FORMAT_INPUT);
        let partition_indexes = violations.optional(at.member("partitionIndexes"), unchecked.partition_indexes, &rules::PARTITION_INDEX_LIST);
        let table_input = violations.required(at.member("tableInput"), unchecked.table_input, &rules::TABLE_INPUT);
        let transaction_id = violations.optional(at.member("transactionId"), unchecked.transaction_id, &rules::TRANSACTION_ID_STRING);
        Some(Self { catalog_id, database_name: database_name?, name, table_input: table_input?, partition_indexes, transaction_id, open_table_format_input })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateTableResponse {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DataLakePrincipal {
    #[serde(rename = "DataLakePrincipalIdentifier", skip_serializing_if = "Option::is_none")]
    pub data_lake_principal_identifier: Option<String>,
}

impl validation::Validate for DataLakePrincipal {
    type Unchecked = unchecked::DataLakePrincipal;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let data_lake_principal_identifier = violations.optional(at.member("dataLakePrincipalIdentifier"), unchecked.data_lake_principal_identifier, &rules::DATA_LAKE_PRINCIPAL_STRING);
        Some(Self { data_lake_principal_identifier })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DatabaseIdentifier {
}

impl validation::Validate for DatabaseIdentifier {
    type Unchecked = unchecked::DatabaseIdentifier;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DatabaseInput {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "LocationUri", skip_serializing_if = "Option::is_none")]
    pub location_uri: Option<String>,
    #[serde(rename = "Parameters", skip_serializing_if = "Option::is_none")]
    pub parameters: Option<std::collections::BTreeMap<String, String>>,
    #[serde(rename = "CreateTableDefaultPermissions", skip_serializing_if = "Option::is_none")]
    pub create_table_default_permissions: Option<Vec<PrincipalPermissions>>,
    #[serde(rename = "TargetDatabase", skip_serializing_if = "Option::is_none")]
    pub target_database: Option<DatabaseIdentifier>,
    #[serde(rename = "FederatedDatabase", skip_serializing_if = "Option::is_none")]
    pub federated_database: Option<FederatedDatabase>,
}

impl validation::Validate for DatabaseInput {
    type Unchecked = unchecked::DatabaseInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let create_table_default_permissions = violations.optional(at.member("createTableDefaultPermissions"), unchecked.create_table_default_permissions, &rules::PRINCIPAL_PERMISSIONS_LIST);
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION_STRING);
        let federated_database = violations.optional(at.member("federatedDatabase"), unchecked.federated_database, &rules::FEDERATED_DATABASE);
        let location_uri = violations.optional(at.member("locationUri"), unchecked.location_uri, &rules::URI);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let parameters = violations.optional(at.member("parameters"), unchecked.parameters, &rules::PARAMETERS_MAP);
        let target_database = violations.optional(at.member("targetDatabase"), unchecked.target_database, &rules::DATABASE_IDENTIFIER);
        Some(Self { name: name?, description, location_uri, parameters, create_table_default_permissions, target_database, federated_database })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteDatabaseRequest {
    pub catalog_id: Option<String>,
    pub name: String,
}

impl validation::Validate for DeleteDatabaseRequest {
    type Unchecked = unchecked::DeleteDatabaseRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        Some(Self { catalog_id, name: name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteDatabaseResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteTableRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub name: String,
    pub transaction_id: Option<String>,
}

impl validation::Validate for DeleteTableRequest {
    type Unchecked = unchecked::DeleteTableRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let transaction_id = violations.optional(at.member("transactionId"), unchecked.transaction_id, &rules::TRANSACTION_ID_STRING);
        Some(Self { catalog_id, database_name: database_name?, name: name?, transaction_id })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteTableResponse {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FederatedDatabase {
}

impl validation::Validate for FederatedDatabase {
    type Unchecked = unchecked::FederatedDatabase;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct FederatedTable {
}

impl validation::Validate for FederatedTable {
    type Unchecked = unchecked::FederatedTable;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetDatabaseRequest {
    pub catalog_id: Option<String>,
    pub name: String,
}

impl validation::Validate for GetDatabaseRequest {
    type Unchecked = unchecked::GetDatabaseRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        Some(Self { catalog_id, name: name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetDatabaseResponse {
    #[serde(rename = "Database", skip_serializing_if = "Option::is_none")]
    pub database: Option<serde_json::Value>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetPartitionIndexesRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub table_name: String,
    pub next_token: Option<String>,
}

impl validation::Validate for GetPartitionIndexesRequest {
    type Unchecked = unchecked::GetPartitionIndexesRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::TOKEN);
        let table_name = violations.required(at.member("tableName"), unchecked.table_name, &rules::NAME_STRING);
        Some(Self { catalog_id, database_name: database_name?, table_name: table_name?, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetPartitionIndexesResponse {
    #[serde(rename = "PartitionIndexDescriptorList", skip_serializing_if = "Option::is_none")]
    pub partition_index_descriptor_list: Option<serde_json::Value>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetTableRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub name: String,
    pub transaction_id: Option<String>,
    pub query_as_of_time: Option<api_wire::timestamp::Timestamp>,
    pub attributes_to_get: Option<Vec<TableAttributes>>,
}

impl validation::Validate for GetTableRequest {
    type Unchecked = unchecked::GetTableRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let attributes_to_get = violations.optional(at.member("attributesToGet"), unchecked.attributes_to_get, &rules::TABLE_ATTRIBUTES_LIST);
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let query_as_of_time = violations.optional(at.member("queryAsOfTime"), unchecked.query_as_of_time, &rules::TIMESTAMP);
        let transaction_id = violations.optional(at.member("transactionId"), unchecked.transaction_id, &rules::TRANSACTION_ID_STRING);
        Some(Self { catalog_id, database_name: database_name?, name: name?, transaction_id, query_as_of_time, attributes_to_get })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetTableResponse {
    #[serde(rename = "Table", skip_serializing_if = "Option::is_none")]
    pub table: Option<serde_json::Value>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetTableVersionRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub table_name: String,
    pub version_id: Option<String>,
}

impl validation::Validate for GetTableVersionRequest {
    type Unchecked = unchecked::GetTableVersionRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let table_name = violations.required(at.member("tableName"), unchecked.table_name, &rules::NAME_STRING);
        let version_id = violations.optional(at.member("versionId"), unchecked.version_id, &rules::VERSION_STRING);
        Some(Self { catalog_id, database_name: database_name?, table_name: table_name?, version_id })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetTableVersionResponse {
    #[serde(rename = "TableVersion", skip_serializing_if = "Option::is_none")]
    pub table_version: Option<TableVersion>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetTableVersionsRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub table_name: String,
    pub next_token: Option<String>,
    pub max_results: Option<u32>,
}

impl validation::Validate for GetTableVersionsRequest {
    type Unchecked = unchecked::GetTableVersionsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let max_results = violations.optional(at.member("maxResults"), unchecked.max_results, &rules::CATALOG_GETTER_PAGE_SIZE);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::TOKEN);
        let table_name = violations.required(at.member("tableName"), unchecked.table_name, &rules::NAME_STRING);
        Some(Self { catalog_id, database_name: database_name?, table_name: table_name?, next_token, max_results })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetTableVersionsResponse {
    #[serde(rename = "TableVersions", skip_serializing_if = "Option::is_none")]
    pub table_versions: Option<Vec<TableVersion>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetTagsRequest {
    pub resource_arn: String,
}

impl validation::Validate for GetTagsRequest {
    type Unchecked = unchecked::GetTagsRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceArn"), unchecked.resource_arn, &rules::GLUE_RESOURCE_ARN);
        Some(Self { resource_arn: resource_arn? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetTagsResponse {
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OpenTableFormatInput {
}

impl validation::Validate for OpenTableFormatInput {
    type Unchecked = unchecked::OpenTableFormatInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Order {
    #[serde(rename = "Column")]
    pub column: String,
    #[serde(rename = "SortOrder")]
    pub sort_order: u32,
}

impl validation::Validate for Order {
    type Unchecked = unchecked::Order;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let column = violations.required(at.member("column"), unchecked.column, &rules::NAME_STRING);
        let sort_order = violations.required(at.member("sortOrder"), unchecked.sort_order, &rules::INTEGER_FLAG);
        Some(Self { column: column?, sort_order: sort_order? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct PartitionIndex {
    pub keys: Vec<String>,
    pub index_name: String,
}

impl validation::Validate for PartitionIndex {
    type Unchecked = unchecked::PartitionIndex;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let index_name = violations.required(at.member("indexName"), unchecked.index_name, &rules::NAME_STRING);
        let keys = violations.required(at.member("keys"), unchecked.keys, &rules::KEY_LIST);
        Some(Self { keys: keys?, index_name: index_name? })
    }
}

enumeration!(Permission {
    All = "ALL",
    Select = "SELECT",
    Alter = "ALTER",
    Drop = "DROP",
    Delete = "DELETE",
    Insert = "INSERT",
    CreateDatabase = "CREATE_DATABASE",
    CreateTable = "CREATE_TABLE",
    DataLocationAccess = "DATA_LOCATION_ACCESS",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PrincipalPermissions {
    #[serde(rename = "Principal", skip_serializing_if = "Option::is_none")]
    pub principal: Option<DataLakePrincipal>,
    #[serde(rename = "Permissions", skip_serializing_if = "Option::is_none")]
    pub permissions: Option<Vec<Permission>>,
}

impl validation::Validate for PrincipalPermissions {
    type Unchecked = unchecked::PrincipalPermissions;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let permissions = violations.optional(at.member("permissions"), unchecked.permissions, &rules::PERMISSION_LIST);
        let principal = violations.optional(at.member("principal"), unchecked.principal, &rules::DATA_LAKE_PRINCIPAL);
        Some(Self { principal, permissions })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SchemaReference {
}

impl validation::Validate for SchemaReference {
    type Unchecked = unchecked::SchemaReference;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SerDeInfo {
    #[serde(rename = "Name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(rename = "SerializationLibrary", skip_serializing_if = "Option::is_none")]
    pub serialization_library: Option<String>,
    #[serde(rename = "Parameters", skip_serializing_if = "Option::is_none")]
    pub parameters: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for SerDeInfo {
    type Unchecked = unchecked::SerDeInfo;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let name = violations.optional(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let parameters = violations.optional(at.member("parameters"), unchecked.parameters, &rules::PARAMETERS_MAP);
        let serialization_library = violations.optional(at.member("serializationLibrary"), unchecked.serialization_library, &rules::NAME_STRING);
        Some(Self { name, serialization_library, parameters })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SkewedInfo {
    #[serde(rename = "SkewedColumnNames", skip_serializing_if = "Option::is_none")]
    pub skewed_column_names: Option<Vec<String>>,
    #[serde(rename = "SkewedColumnValues", skip_serializing_if = "Option::is_none")]
    pub skewed_column_values: Option<Vec<String>>,
    #[serde(rename = "SkewedColumnValueLocationMaps", skip_serializing_if = "Option::is_none")]
    pub skewed_column_value_location_maps: Option<std::collections::BTreeMap<String, String>>,
}

impl validation::Validate for SkewedInfo {
    type Unchecked = unchecked::SkewedInfo;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let skewed_column_names = violations.optional(at.member("skewedColumnNames"), unchecked.skewed_column_names, &rules::NAME_STRING_LIST);
        let skewed_column_value_location_maps = violations.optional(at.member("skewedColumnValueLocationMaps"), unchecked.skewed_column_value_location_maps, &rules::LOCATION_MAP);
        let skewed_column_values = violations.optional(at.member("skewedColumnValues"), unchecked.skewed_column_values, &rules::COLUMN_VALUE_STRING_LIST);
        Some(Self { skewed_column_names, skewed_column_values, skewed_column_value_location_maps })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StorageDescriptor {
    #[serde(rename = "Columns", skip_serializing_if = "Option::is_none")]
    pub columns: Option<Vec<Column>>,
    #[serde(rename = "Location", skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    #[serde(rename = "AdditionalLocations", skip_serializing_if = "Option::is_none")]
    pub additional_locations: Option<Vec<String>>,
    #[serde(rename = "InputFormat", skip_serializing_if = "Option::is_none")]
    pub input_format: Option<String>,
    #[serde(rename = "OutputFormat", skip_serializing_if = "Option::is_none")]
    pub output_format: Option<String>,
    #[serde(rename = "Compressed", skip_serializing_if = "Option::is_none")]
    pub compressed: Option<bool>,
    #[serde(rename = "NumberOfBuckets", skip_serializing_if = "Option::is_none")]
    pub number_of_buckets: Option<i32>,
    #[serde(rename = "SerdeInfo", skip_serializing_if = "Option::is_none")]
    pub serde_info: Option<SerDeInfo>,
    #[serde(rename = "BucketColumns", skip_serializing_if = "Option::is_none")]
    pub bucket_columns: Option<Vec<String>>,
    #[serde(rename = "SortColumns", skip_serializing_if = "Option::is_none")]
    pub sort_columns: Option<Vec<Order>>,
    #[serde(rename = "Parameters", skip_serializing_if = "Option::is_none")]
    pub parameters: Option<std::collections::BTreeMap<String, String>>,
    #[serde(rename = "SkewedInfo", skip_serializing_if = "Option::is_none")]
    pub skewed_info: Option<SkewedInfo>,
    #[serde(rename = "StoredAsSubDirectories", skip_serializing_if = "Option::is_none")]
    pub stored_as_sub_directories: Option<bool>,
    #[serde(rename = "SchemaReference", skip_serializing_if = "Option::is_none")]
    pub schema_reference: Option<SchemaReference>,
}

impl validation::Validate for StorageDescriptor {
    type Unchecked = unchecked::StorageDescriptor;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let additional_locations = violations.optional(at.member("additionalLocations"), unchecked.additional_locations, &rules::LOCATION_STRING_LIST);
        let bucket_columns = violations.optional(at.member("bucketColumns"), unchecked.bucket_columns, &rules::NAME_STRING_LIST);
        let columns = violations.optional(at.member("columns"), unchecked.columns, &rules::COLUMN_LIST);
        let compressed = violations.optional(at.member("compressed"), unchecked.compressed, &rules::BOOLEAN);
        let input_format = violations.optional(at.member("inputFormat"), unchecked.input_format, &rules::FORMAT_STRING);
        let location = violations.optional(at.member("location"), unchecked.location, &rules::LOCATION_STRING);
        let number_of_buckets = violations.optional(at.member("numberOfBuckets"), unchecked.number_of_buckets, &rules::INTEGER);
        let output_format = violations.optional(at.member("outputFormat"), unchecked.output_format, &rules::FORMAT_STRING);
        let parameters = violations.optional(at.member("parameters"), unchecked.parameters, &rules::PARAMETERS_MAP);
        let schema_reference = violations.optional(at.member("schemaReference"), unchecked.schema_reference, &rules::SCHEMA_REFERENCE);
        let serde_info = violations.optional(at.member("serdeInfo"), unchecked.serde_info, &rules::SER_DE_INFO);
        let skewed_info = violations.optional(at.member("skewedInfo"), unchecked.skewed_info, &rules::SKEWED_INFO);
        let sort_columns = violations.optional(at.member("sortColumns"), unchecked.sort_columns, &rules::ORDER_LIST);
        let stored_as_sub_directories = violations.optional(at.member("storedAsSubDirectories"), unchecked.stored_as_sub_directories, &rules::BOOLEAN);
        Some(Self { columns, location, additional_locations, input_format, output_format, compressed, number_of_buckets, serde_info, bucket_columns, sort_columns, parameters, skewed_info, stored_as_sub_directories, schema_reference })
    }
}

enumeration!(TableAttributes {
    Name = "NAME",
    TableType = "TABLE_TYPE",
    Default = "DEFAULT",
    LatestIcebergMetadata = "LATEST_ICEBERG_METADATA",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TableIdentifier {
}

impl validation::Validate for TableIdentifier {
    type Unchecked = unchecked::TableIdentifier;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TableInput {
    #[serde(rename = "Name")]
    pub name: String,
    #[serde(rename = "Description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(rename = "Owner", skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
    #[serde(rename = "LastAccessTime", skip_serializing_if = "Option::is_none")]
    pub last_access_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "LastAnalyzedTime", skip_serializing_if = "Option::is_none")]
    pub last_analyzed_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Retention", skip_serializing_if = "Option::is_none")]
    pub retention: Option<u32>,
    #[serde(rename = "StorageDescriptor", skip_serializing_if = "Option::is_none")]
    pub storage_descriptor: Option<StorageDescriptor>,
    #[serde(rename = "PartitionKeys", skip_serializing_if = "Option::is_none")]
    pub partition_keys: Option<Vec<Column>>,
    #[serde(rename = "ViewOriginalText", skip_serializing_if = "Option::is_none")]
    pub view_original_text: Option<String>,
    #[serde(rename = "ViewExpandedText", skip_serializing_if = "Option::is_none")]
    pub view_expanded_text: Option<String>,
    #[serde(rename = "TableType", skip_serializing_if = "Option::is_none")]
    pub table_type: Option<String>,
    #[serde(rename = "Parameters", skip_serializing_if = "Option::is_none")]
    pub parameters: Option<std::collections::BTreeMap<String, String>>,
    #[serde(rename = "TargetTable", skip_serializing_if = "Option::is_none")]
    pub target_table: Option<TableIdentifier>,
    #[serde(rename = "FederatedTable", skip_serializing_if = "Option::is_none")]
    pub federated_table: Option<FederatedTable>,
    #[serde(rename = "ViewDefinition", skip_serializing_if = "Option::is_none")]
    pub view_definition: Option<ViewDefinitionInput>,
}

impl validation::Validate for TableInput {
    type Unchecked = unchecked::TableInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let description = violations.optional(at.member("description"), unchecked.description, &rules::DESCRIPTION_STRING);
        let federated_table = violations.optional(at.member("federatedTable"), unchecked.federated_table, &rules::FEDERATED_TABLE);
        let last_access_time = violations.optional(at.member("lastAccessTime"), unchecked.last_access_time, &rules::TIMESTAMP);
        let last_analyzed_time = violations.optional(at.member("lastAnalyzedTime"), unchecked.last_analyzed_time, &rules::TIMESTAMP);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let owner = violations.optional(at.member("owner"), unchecked.owner, &rules::NAME_STRING);
        let parameters = violations.optional(at.member("parameters"), unchecked.parameters, &rules::PARAMETERS_MAP);
        let partition_keys = violations.optional(at.member("partitionKeys"), unchecked.partition_keys, &rules::COLUMN_LIST);
        let retention = violations.optional(at.member("retention"), unchecked.retention, &rules::NON_NEGATIVE_INTEGER);
        let storage_descriptor = violations.optional(at.member("storageDescriptor"), unchecked.storage_descriptor, &rules::STORAGE_DESCRIPTOR);
        let table_type = violations.optional(at.member("tableType"), unchecked.table_type, &rules::TABLE_TYPE_STRING);
        let target_table = violations.optional(at.member("targetTable"), unchecked.target_table, &rules::TABLE_IDENTIFIER);
        let view_definition = violations.optional(at.member("viewDefinition"), unchecked.view_definition, &rules::VIEW_DEFINITION_INPUT);
        let view_expanded_text = violations.optional(at.member("viewExpandedText"), unchecked.view_expanded_text, &rules::VIEW_TEXT_STRING);
        let view_original_text = violations.optional(at.member("viewOriginalText"), unchecked.view_original_text, &rules::VIEW_TEXT_STRING);
        Some(Self { name: name?, description, owner, last_access_time, last_analyzed_time, retention, storage_descriptor, partition_keys, view_original_text, view_expanded_text, table_type, parameters, target_table, federated_table, view_definition })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TableVersion {
    #[serde(rename = "Table", skip_serializing_if = "Option::is_none")]
    pub table: Option<serde_json::Value>,
    #[serde(rename = "VersionId", skip_serializing_if = "Option::is_none")]
    pub version_id: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagResourceRequest {
    pub resource_arn: String,
    pub tags_to_add: std::collections::BTreeMap<String, String>,
}

impl validation::Validate for TagResourceRequest {
    type Unchecked = unchecked::TagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceArn"), unchecked.resource_arn, &rules::GLUE_RESOURCE_ARN);
        let tags_to_add = violations.required(at.member("tagsToAdd"), unchecked.tags_to_add, &rules::TAGS_MAP);
        Some(Self { resource_arn: resource_arn?, tags_to_add: tags_to_add? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagResourceResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagResourceRequest {
    pub resource_arn: String,
    pub tags_to_remove: Vec<String>,
}

impl validation::Validate for UntagResourceRequest {
    type Unchecked = unchecked::UntagResourceRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let resource_arn = violations.required(at.member("resourceArn"), unchecked.resource_arn, &rules::GLUE_RESOURCE_ARN);
        let tags_to_remove = violations.required(at.member("tagsToRemove"), unchecked.tags_to_remove, &rules::TAG_KEYS_LIST);
        Some(Self { resource_arn: resource_arn?, tags_to_remove: tags_to_remove? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UntagResourceResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateDatabaseRequest {
    pub catalog_id: Option<String>,
    pub name: String,
    pub database_input: DatabaseInput,
}

impl validation::Validate for UpdateDatabaseRequest {
    type Unchecked = unchecked::UpdateDatabaseRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_input = violations.required(at.member("databaseInput"), unchecked.database_input, &rules::DATABASE_INPUT);
        let name = violations.required(at.member("name"), unchecked.name, &rules::NAME_STRING);
        Some(Self { catalog_id, name: name?, database_input: database_input? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateDatabaseResponse {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateOpenTableFormatInput {
}

impl validation::Validate for UpdateOpenTableFormatInput {
    type Unchecked = unchecked::UpdateOpenTableFormatInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateTableRequest {
    pub catalog_id: Option<String>,
    pub database_name: String,
    pub name: Option<String>,
    pub table_input: TableInput,
    pub skip_archive: Option<bool>,
    pub transaction_id: Option<String>,
    pub version_id: Option<String>,
    pub view_update_action: Option<ViewUpdateAction>,
    pub update_open_table_format_input: Option<UpdateOpenTableFormatInput>,
}

impl validation::Validate for UpdateTableRequest {
    type Unchecked = unchecked::UpdateTableRequest;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let catalog_id = violations.optional(at.member("catalogId"), unchecked.catalog_id, &rules::CATALOG_ID_STRING);
        let database_name = violations.required(at.member("databaseName"), unchecked.database_name, &rules::NAME_STRING);
        let name = violations.optional(at.member("name"), unchecked.name, &rules::NAME_STRING);
        let skip_archive = violations.optional(at.member("skipArchive"), unchecked.skip_archive, &rules::BOOLEAN_NULLABLE);
        let table_input = violations.required(at.member("tableInput"), unchecked.table_input, &rules::TABLE_INPUT);
        let transaction_id = violations.optional(at.member("transactionId"), unchecked.transaction_id, &rules::TRANSACTION_ID_STRING);
        let update_open_table_format_input = violations.optional(at.member("updateOpenTableFormatInput"), unchecked.update_open_table_format_input, &rules::UPDATE_OPEN_TABLE_FORMAT_INPUT);
        let version_id = violations.optional(at.member("versionId"), unchecked.version_id, &rules::VERSION_STRING);
        let view_update_action = violations.optional(at.member("viewUpdateAction"), unchecked.view_update_action, &rules::VIEW_UPDATE_ACTION);
        Some(Self { catalog_id, database_name: database_name?, name, table_input: table_input?, skip_archive, transaction_id, version_id, view_update_action, update_open_table_format_input })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateTableResponse {
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ViewDefinitionInput {
}

impl validation::Validate for ViewDefinitionInput {
    type Unchecked = unchecked::ViewDefinitionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        Some(Self {  })
    }
}

enumeration!(ViewUpdateAction {
    Add = "ADD",
    Replace = "REPLACE",
    AddOrReplace = "ADD_OR_REPLACE",
    Drop = "DROP",
});

pub type CreateDatabaseInput = CreateDatabaseRequest;

pub type CreateDatabaseOutput = CreateDatabaseResponse;

impl validation::ValidatedRequest for CreateDatabaseRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateDatabaseRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type CreateTableInput = CreateTableRequest;

pub type CreateTableOutput = CreateTableResponse;

impl validation::ValidatedRequest for CreateTableRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateTableRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteDatabaseInput = DeleteDatabaseRequest;

pub type DeleteDatabaseOutput = DeleteDatabaseResponse;

impl validation::ValidatedRequest for DeleteDatabaseRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteDatabaseRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type DeleteTableInput = DeleteTableRequest;

pub type DeleteTableOutput = DeleteTableResponse;

impl validation::ValidatedRequest for DeleteTableRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteTableRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetDatabaseInput = GetDatabaseRequest;

pub type GetDatabaseOutput = GetDatabaseResponse;

impl validation::ValidatedRequest for GetDatabaseRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetDatabaseRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetPartitionIndexesInput = GetPartitionIndexesRequest;

pub type GetPartitionIndexesOutput = GetPartitionIndexesResponse;

impl validation::ValidatedRequest for GetPartitionIndexesRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetPartitionIndexesRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetTableInput = GetTableRequest;

pub type GetTableOutput = GetTableResponse;

impl validation::ValidatedRequest for GetTableRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetTableRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetTableVersionInput = GetTableVersionRequest;

pub type GetTableVersionOutput = GetTableVersionResponse;

impl validation::ValidatedRequest for GetTableVersionRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetTableVersionRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetTableVersionsInput = GetTableVersionsRequest;

pub type GetTableVersionsOutput = GetTableVersionsResponse;

impl validation::ValidatedRequest for GetTableVersionsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetTableVersionsRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type GetTagsInput = GetTagsRequest;

pub type GetTagsOutput = GetTagsResponse;

impl validation::ValidatedRequest for GetTagsRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetTagsRequest {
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

pub type UpdateDatabaseInput = UpdateDatabaseRequest;

pub type UpdateDatabaseOutput = UpdateDatabaseResponse;

impl validation::ValidatedRequest for UpdateDatabaseRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateDatabaseRequest {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

pub type UpdateTableInput = UpdateTableRequest;

pub type UpdateTableOutput = UpdateTableResponse;

impl validation::ValidatedRequest for UpdateTableRequest {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateTableRequest {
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
    pub struct Column {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Type")]
        pub r#type: Option<String>,
        #[serde(rename = "Comment")]
        pub comment: Option<String>,
        #[serde(rename = "Parameters")]
        pub parameters: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateDatabaseRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseInput")]
        pub database_input: Option<DatabaseInput>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateTableRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "TableInput")]
        pub table_input: Option<TableInput>,
        #[serde(rename = "PartitionIndexes")]
        pub partition_indexes: Option<Vec<PartitionIndex>>,
        #[serde(rename = "TransactionId")]
        pub transaction_id: Option<String>,
        #[serde(rename = "OpenTableFormatInput")]
        pub open_table_format_input: Option<OpenTableFormatInput>,
    }

    #[derive(Default, Deserialize)]
    pub struct DataLakePrincipal {
        #[serde(rename = "DataLakePrincipalIdentifier")]
        pub data_lake_principal_identifier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DatabaseIdentifier {
    }

    #[derive(Default, Deserialize)]
    pub struct DatabaseInput {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "LocationUri")]
        pub location_uri: Option<String>,
        #[serde(rename = "Parameters")]
        pub parameters: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "CreateTableDefaultPermissions")]
        pub create_table_default_permissions: Option<Vec<PrincipalPermissions>>,
        #[serde(rename = "TargetDatabase")]
        pub target_database: Option<DatabaseIdentifier>,
        #[serde(rename = "FederatedDatabase")]
        pub federated_database: Option<FederatedDatabase>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteDatabaseRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteTableRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "TransactionId")]
        pub transaction_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct FederatedDatabase {
    }

    #[derive(Default, Deserialize)]
    pub struct FederatedTable {
    }

    #[derive(Default, Deserialize)]
    pub struct GetDatabaseRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetPartitionIndexesRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetTableRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "TransactionId")]
        pub transaction_id: Option<String>,
        #[serde(rename = "QueryAsOfTime")]
        pub query_as_of_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "AttributesToGet")]
        pub attributes_to_get: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetTableVersionRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "VersionId")]
        pub version_id: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetTableVersionsRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "TableName")]
        pub table_name: Option<String>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetTagsRequest {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct OpenTableFormatInput {
    }

    #[derive(Default, Deserialize)]
    pub struct Order {
        #[serde(rename = "Column")]
        pub column: Option<String>,
        #[serde(rename = "SortOrder")]
        pub sort_order: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct PartitionIndex {
        #[serde(rename = "Keys")]
        pub keys: Option<Vec<String>>,
        #[serde(rename = "IndexName")]
        pub index_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct PrincipalPermissions {
        #[serde(rename = "Principal")]
        pub principal: Option<DataLakePrincipal>,
        #[serde(rename = "Permissions")]
        pub permissions: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct SchemaReference {
    }

    #[derive(Default, Deserialize)]
    pub struct SerDeInfo {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "SerializationLibrary")]
        pub serialization_library: Option<String>,
        #[serde(rename = "Parameters")]
        pub parameters: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct SkewedInfo {
        #[serde(rename = "SkewedColumnNames")]
        pub skewed_column_names: Option<Vec<String>>,
        #[serde(rename = "SkewedColumnValues")]
        pub skewed_column_values: Option<Vec<String>>,
        #[serde(rename = "SkewedColumnValueLocationMaps")]
        pub skewed_column_value_location_maps: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct StorageDescriptor {
        #[serde(rename = "Columns")]
        pub columns: Option<Vec<Column>>,
        #[serde(rename = "Location")]
        pub location: Option<String>,
        #[serde(rename = "AdditionalLocations")]
        pub additional_locations: Option<Vec<String>>,
        #[serde(rename = "InputFormat")]
        pub input_format: Option<String>,
        #[serde(rename = "OutputFormat")]
        pub output_format: Option<String>,
        #[serde(rename = "Compressed")]
        pub compressed: Option<bool>,
        #[serde(rename = "NumberOfBuckets")]
        pub number_of_buckets: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "SerdeInfo")]
        pub serde_info: Option<SerDeInfo>,
        #[serde(rename = "BucketColumns")]
        pub bucket_columns: Option<Vec<String>>,
        #[serde(rename = "SortColumns")]
        pub sort_columns: Option<Vec<Order>>,
        #[serde(rename = "Parameters")]
        pub parameters: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "SkewedInfo")]
        pub skewed_info: Option<SkewedInfo>,
        #[serde(rename = "StoredAsSubDirectories")]
        pub stored_as_sub_directories: Option<bool>,
        #[serde(rename = "SchemaReference")]
        pub schema_reference: Option<SchemaReference>,
    }

    #[derive(Default, Deserialize)]
    pub struct TableIdentifier {
    }

    #[derive(Default, Deserialize)]
    pub struct TableInput {
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "Description")]
        pub description: Option<String>,
        #[serde(rename = "Owner")]
        pub owner: Option<String>,
        #[serde(rename = "LastAccessTime")]
        pub last_access_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "LastAnalyzedTime")]
        pub last_analyzed_time: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "Retention")]
        pub retention: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "StorageDescriptor")]
        pub storage_descriptor: Option<StorageDescriptor>,
        #[serde(rename = "PartitionKeys")]
        pub partition_keys: Option<Vec<Column>>,
        #[serde(rename = "ViewOriginalText")]
        pub view_original_text: Option<String>,
        #[serde(rename = "ViewExpandedText")]
        pub view_expanded_text: Option<String>,
        #[serde(rename = "TableType")]
        pub table_type: Option<String>,
        #[serde(rename = "Parameters")]
        pub parameters: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "TargetTable")]
        pub target_table: Option<TableIdentifier>,
        #[serde(rename = "FederatedTable")]
        pub federated_table: Option<FederatedTable>,
        #[serde(rename = "ViewDefinition")]
        pub view_definition: Option<ViewDefinitionInput>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagResourceRequest {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "TagsToAdd")]
        pub tags_to_add: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagResourceRequest {
        #[serde(rename = "ResourceArn")]
        pub resource_arn: Option<String>,
        #[serde(rename = "TagsToRemove")]
        pub tags_to_remove: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateDatabaseRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "DatabaseInput")]
        pub database_input: Option<DatabaseInput>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateOpenTableFormatInput {
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateTableRequest {
        #[serde(rename = "CatalogId")]
        pub catalog_id: Option<String>,
        #[serde(rename = "DatabaseName")]
        pub database_name: Option<String>,
        #[serde(rename = "Name")]
        pub name: Option<String>,
        #[serde(rename = "TableInput")]
        pub table_input: Option<TableInput>,
        #[serde(rename = "SkipArchive")]
        pub skip_archive: Option<bool>,
        #[serde(rename = "TransactionId")]
        pub transaction_id: Option<String>,
        #[serde(rename = "VersionId")]
        pub version_id: Option<String>,
        #[serde(rename = "ViewUpdateAction")]
        pub view_update_action: Option<String>,
        #[serde(rename = "UpdateOpenTableFormatInput")]
        pub update_open_table_format_input: Option<UpdateOpenTableFormatInput>,
    }

    #[derive(Default, Deserialize)]
    pub struct ViewDefinitionInput {
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const BOOLEAN: AnyRule<bool> = AnyRule::RULE;
    pub(super) const BOOLEAN_NULLABLE: AnyRule<bool> = AnyRule::RULE;
    pub(super) const CATALOG_GETTER_PAGE_SIZE: IntegerRule<u32> = IntegerRule(1, 100);
    pub(super) const CATALOG_ID_STRING: TextRule = TextRule::new(1, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const COLUMN: StructureRule<super::Column> = StructureRule::RULE;
    pub(super) const COLUMN_LIST: ListRule<StructureRule<super::Column>> = ListRule(COLUMN, 0, usize::MAX);
    pub(super) const COLUMN_TYPE_STRING: TextRule = TextRule::new(0, 131072).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const COLUMN_VALUE_STRING_LIST: ListRule<TextRule> = ListRule(COLUMN_VALUES_STRING, 0, usize::MAX);
    pub(super) const COLUMN_VALUES_STRING: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const COMMENT_STRING: TextRule = TextRule::new(0, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const DATA_LAKE_PRINCIPAL: StructureRule<super::DataLakePrincipal> = StructureRule::RULE;
    pub(super) const DATA_LAKE_PRINCIPAL_STRING: TextRule = TextRule::new(1, 255);
    pub(super) const DATABASE_IDENTIFIER: StructureRule<super::DatabaseIdentifier> = StructureRule::RULE;
    pub(super) const DATABASE_INPUT: StructureRule<super::DatabaseInput> = StructureRule::RULE;
    pub(super) const DESCRIPTION_STRING: TextRule = TextRule::new(0, 2048).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\r\\n\\t]*)$"));
    pub(super) const FEDERATED_DATABASE: StructureRule<super::FederatedDatabase> = StructureRule::RULE;
    pub(super) const FEDERATED_TABLE: StructureRule<super::FederatedTable> = StructureRule::RULE;
    pub(super) const FORMAT_STRING: TextRule = TextRule::new(0, 128).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const GLUE_RESOURCE_ARN: TextRule = TextRule::new(1, 10240).pattern("arn:aws(-(cn|us-gov|iso(-[bef])?))?:glue:.*", regex!("^(?:arn:aws(-(cn|us-gov|iso(-[bef])?))?:glue:.*)$"));
    pub(super) const INTEGER: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const INTEGER_FLAG: IntegerRule<u32> = IntegerRule(0, 1);
    pub(super) const KEY_LIST: ListRule<TextRule> = ListRule(NAME_STRING, 1, 100);
    pub(super) const KEY_STRING: TextRule = TextRule::new(1, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const LOCATION_MAP: MapRule<TextRule, TextRule> = MapRule(COLUMN_VALUES_STRING, COLUMN_VALUES_STRING, 0, usize::MAX);
    pub(super) const LOCATION_STRING: TextRule = TextRule::new(0, 2056).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\r\\n\\t]*)$"));
    pub(super) const LOCATION_STRING_LIST: ListRule<TextRule> = ListRule(LOCATION_STRING, 0, usize::MAX);
    pub(super) const NAME_STRING: TextRule = TextRule::new(1, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const NAME_STRING_LIST: ListRule<TextRule> = ListRule(NAME_STRING, 0, usize::MAX);
    pub(super) const NON_NEGATIVE_INTEGER: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const OPEN_TABLE_FORMAT_INPUT: StructureRule<super::OpenTableFormatInput> = StructureRule::RULE;
    pub(super) const ORDER: StructureRule<super::Order> = StructureRule::RULE;
    pub(super) const ORDER_LIST: ListRule<StructureRule<super::Order>> = ListRule(ORDER, 0, usize::MAX);
    pub(super) const PARAMETERS_MAP: MapRule<TextRule, TextRule> = MapRule(KEY_STRING, PARAMETERS_MAP_VALUE, 0, usize::MAX);
    pub(super) const PARAMETERS_MAP_VALUE: TextRule = TextRule::new(0, 512000);
    pub(super) const PARTITION_INDEX: StructureRule<super::PartitionIndex> = StructureRule::RULE;
    pub(super) const PARTITION_INDEX_LIST: ListRule<StructureRule<super::PartitionIndex>> = ListRule(PARTITION_INDEX, 0, usize::MAX);
    pub(super) const PERMISSION: EnumRule<super::Permission> = EnumRule::RULE;
    pub(super) const PERMISSION_LIST: ListRule<EnumRule<super::Permission>> = ListRule(PERMISSION, 0, usize::MAX);
    pub(super) const PRINCIPAL_PERMISSIONS: StructureRule<super::PrincipalPermissions> = StructureRule::RULE;
    pub(super) const PRINCIPAL_PERMISSIONS_LIST: ListRule<StructureRule<super::PrincipalPermissions>> = ListRule(PRINCIPAL_PERMISSIONS, 0, usize::MAX);
    pub(super) const SCHEMA_REFERENCE: StructureRule<super::SchemaReference> = StructureRule::RULE;
    pub(super) const SER_DE_INFO: StructureRule<super::SerDeInfo> = StructureRule::RULE;
    pub(super) const SKEWED_INFO: StructureRule<super::SkewedInfo> = StructureRule::RULE;
    pub(super) const STORAGE_DESCRIPTOR: StructureRule<super::StorageDescriptor> = StructureRule::RULE;
    pub(super) const TABLE_ATTRIBUTES: EnumRule<super::TableAttributes> = EnumRule::RULE;
    pub(super) const TABLE_ATTRIBUTES_LIST: ListRule<EnumRule<super::TableAttributes>> = ListRule(TABLE_ATTRIBUTES, 0, usize::MAX);
    pub(super) const TABLE_IDENTIFIER: StructureRule<super::TableIdentifier> = StructureRule::RULE;
    pub(super) const TABLE_INPUT: StructureRule<super::TableInput> = StructureRule::RULE;
    pub(super) const TABLE_TYPE_STRING: TextRule = TextRule::new(0, 255);
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128);
    pub(super) const TAG_KEYS_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 0, 50);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256);
    pub(super) const TAGS_MAP: MapRule<TextRule, TextRule> = MapRule(TAG_KEY, TAG_VALUE, 0, 50);
    pub(super) const TIMESTAMP: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const TOKEN: TextRule = TextRule::new(0, usize::MAX);
    pub(super) const TRANSACTION_ID_STRING: TextRule = TextRule::new(1, 255).pattern(".*", regex!("^(?:.*)$"));
    pub(super) const URI: TextRule = TextRule::new(1, 1024).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\r\\n\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\r\\n\\t]*)$"));
    pub(super) const UPDATE_OPEN_TABLE_FORMAT_INPUT: StructureRule<super::UpdateOpenTableFormatInput> = StructureRule::RULE;
    pub(super) const VERSION_STRING: TextRule = TextRule::new(1, 255).pattern("[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF\\t]*", regex!("^(?:[\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}\\t]*)$"));
    pub(super) const VIEW_DEFINITION_INPUT: StructureRule<super::ViewDefinitionInput> = StructureRule::RULE;
    pub(super) const VIEW_TEXT_STRING: TextRule = TextRule::new(0, 409600);
    pub(super) const VIEW_UPDATE_ACTION: EnumRule<super::ViewUpdateAction> = EnumRule::RULE;
}
