//! The handlers of all operations.

use api_glue::*;
use api_wire::error::{ApiError, service_unavailable};
use api_wire::page;
use api_wire::tags::Tags;
use api_wire::timestamp::Timestamp;
use node_core::routing::catalog::ResourceView;
use node_core::service::create::create_once_free;
use node_core::service::update::AttributeStrings;
use node_core::service::{Taggable, fresh_invocation, random_id};
use raft::command::catalog::{CatalogAnswer, CatalogOp, CreateResource, ResourceKey};
use serde_json::{Value, json};

use crate::GlueService;
use crate::store::{self, DatabaseRecord, DatabaseRef, StoredTable, invalid, not_found};

type Context<'a> = node_core::service::HandlerContext<'a, GlueService>;
type Result<T> = std::result::Result<T, ApiError>;

/// The attribute with the idempotency key of the call that created the record.
const CREATED_BY: &str = "CreatedBy";
const TAGS_MAX: u32 = 50;

/// Returns an error if one of these members is present.
macro_rules! reject {
    ($input:expr, $($field:ident: $name:literal),+) => {
        $(if $input.$field.is_some() {
            return Err(invalid(concat!($name, " is not supported.")));
        })+
    };
}

api_glue::with_handlers!(node_core::handlers! { GlueService serves api_glue; });

async fn create_database(context: &Context<'_>, input: CreateDatabaseInput) -> Result<EmptyOutput> {
    let database = database(context, input.catalog_id, &input.database_input.name).await?;
    let description = describe_database(context, &input.database_input)?;
    let attributes = [
        (store::ID.to_owned(), random_id(&context.backend.env).to_string()),
        (store::DESCRIPTION.to_owned(), description.to_string()),
    ];
    let tags = input.tags.unwrap_or_default();
    create(context, "Database", database.key, attributes.into(), tags).await
}

async fn get_database(context: &Context<'_>, input: GetDatabaseInput) -> Result<GetDatabaseOutput> {
    let database = database(context, input.catalog_id, &input.name).await?;
    let description = store::parse(&database.attribute(store::DESCRIPTION)?)?;
    Ok(GetDatabaseOutput { database: Some(description) })
}

async fn update_database(context: &Context<'_>, input: UpdateDatabaseInput) -> Result<EmptyOutput> {
    let database = database(context, input.catalog_id, &input.name).await?;
    let description = describe_database(context, &input.database_input)?;
    if input.database_input.name.to_lowercase() != database.key.name {
        return Err(invalid("A database cannot be renamed."));
    }
    let change = |view: &ResourceView<DatabaseRecord>| {
        let (mut attributes, mut description) =
            (view.record.attributes.clone(), description.clone());
        let stored = attributes.entry(store::DESCRIPTION.to_owned()).or_default();
        description["CreateTime"] = store::parse(stored)?["CreateTime"].take();
        *stored = description.to_string();
        Ok(attributes)
    };
    context.update(&database.key, || not_found("Database"), change).await.map(|()| EmptyOutput {})
}

async fn delete_database(context: &Context<'_>, input: DeleteDatabaseInput) -> Result<EmptyOutput> {
    let database = database(context, input.catalog_id, &input.name).await?;
    let deleted = delete(context, "Database", database.key.clone()).await;
    // This also finishes earlier calls that were interrupted.
    context.catch_up().await?;
    for table in database.orphans() {
        let invocation = fresh_invocation(&context.backend.env);
        context.catalog_answer_to(invocation, CatalogOp::DeleteResource(table)).await?;
    }
    deleted
}

async fn create_table(context: &Context<'_>, input: CreateTableInput) -> Result<EmptyOutput> {
    reject!(input, name: "Name outside TableInput", transaction_id: "TransactionId");
    reject!(input, open_table_format_input: "OpenTableFormatInput");
    let indexes = input.partition_indexes.iter().flatten();
    let indexes = indexes.map(|index| describe_index(index, &input.table_input));
    let indexes = Value::Array(indexes.collect::<Result<_>>()?);
    let database = database(context, input.catalog_id, &input.database_name).await?;
    let key = database.table_key(&input.table_input.name)?;
    let description = describe_table(context, &database, input.table_input)?;
    let attributes = [
        ("0".to_owned(), description.to_string()),
        (store::INDEXES.to_owned(), indexes.to_string()),
    ];
    create(context, "Table", key, attributes.into(), Tags::new()).await
}

async fn update_table(context: &Context<'_>, input: UpdateTableInput) -> Result<EmptyOutput> {
    reject!(input, name: "Name outside TableInput", transaction_id: "TransactionId");
    reject!(input, update_open_table_format_input: "UpdateOpenTableFormatInput");
    reject!(input, view_update_action: "ViewUpdateAction");
    let database = database(context, input.catalog_id, &input.database_name).await?;
    let key = database.table_key(&input.table_input.name)?;
    let description = describe_table(context, &database, input.table_input)?;
    let expected = number(input.version_id)?;
    let change = |table: &ResourceView<StoredTable>| {
        let (mut attributes, latest) = (table.record.attributes.clone(), table.latest());
        if expected.is_some_and(|expected| expected != latest) {
            let message = format!("The table's version is now {latest}.");
            return Err(ApiError::new(&specs::CONCURRENT_MODIFICATION, message));
        }
        if input.skip_archive == Some(true) {
            attributes.remove(&latest.to_string());
        }
        let (mut description, next) = (description.clone(), (latest + 1).to_string());
        description["CreateTime"] = table.version(None)?["CreateTime"].take();
        description["VersionId"] = json!(next);
        attributes.insert(next, description.to_string());
        Ok(attributes)
    };
    context.update(&key, || not_found("Table"), change).await.map(|()| EmptyOutput {})
}

async fn delete_table(context: &Context<'_>, input: DeleteTableInput) -> Result<EmptyOutput> {
    reject!(input, transaction_id: "TransactionId");
    let database = database(context, input.catalog_id, &input.database_name).await?;
    delete(context, "Table", database.table_key(&input.name)?).await
}

async fn get_table(context: &Context<'_>, input: GetTableInput) -> Result<GetTableOutput> {
    reject!(input, transaction_id: "TransactionId", query_as_of_time: "QueryAsOfTime");
    if input.attributes_to_get.iter().flatten().any(|own| *own != TableAttributes::Default) {
        return Err(invalid("AttributesToGet can only be DEFAULT."));
    }
    let database = database(context, input.catalog_id, &input.database_name).await?;
    Ok(GetTableOutput { table: Some(database.table(&input.name)?.version(None)?) })
}

async fn get_table_version(
    context: &Context<'_>,
    input: GetTableVersionInput,
) -> Result<GetTableVersionOutput> {
    let database = database(context, input.catalog_id, &input.database_name).await?;
    let table = database.table(&input.table_name)?;
    let number = number(input.version_id)?.unwrap_or(table.latest());
    Ok(GetTableVersionOutput { table_version: Some(table_version(&table, number)?) })
}

async fn get_table_versions(
    context: &Context<'_>,
    input: GetTableVersionsInput,
) -> Result<GetTableVersionsOutput> {
    let database = database(context, input.catalog_id, &input.database_name).await?;
    let table = database.table(&input.table_name)?;
    let older = table.versions.range(..number(input.next_token)?.unwrap_or(u64::MAX));
    let size = input.max_results.unwrap_or(100) as usize;
    let (numbers, has_more) = page::take(older.rev().map(|(number, _)| *number), size);
    let versions = numbers.iter().map(|number| table_version(&table, *number));
    Ok(GetTableVersionsOutput {
        table_versions: Some(versions.collect::<Result<_>>()?),
        next_token: numbers.last().filter(|_| has_more).map(u64::to_string),
    })
}

async fn get_partition_indexes(
    context: &Context<'_>,
    input: GetPartitionIndexesInput,
) -> Result<GetPartitionIndexesOutput> {
    // The three indexes that a table may have fit on one page.
    if input.next_token.is_some_and(|token| !token.is_empty()) {
        return Err(invalid("NextToken is invalid."));
    }
    let database = database(context, input.catalog_id, &input.database_name).await?;
    let table = database.table(&input.table_name)?;
    let indexes = table.record.attributes.get(store::INDEXES).map(|json| store::parse(json));
    Ok(GetPartitionIndexesOutput {
        partition_index_descriptor_list: indexes.transpose()?,
        next_token: None,
    })
}

async fn get_tags(context: &Context<'_>, input: GetTagsInput) -> Result<GetTagsOutput> {
    Ok(GetTagsOutput { tags: Some(taggable(context, &input.resource_arn)?.list(context).await?) })
}

async fn tag_resource(context: &Context<'_>, input: TagResourceInput) -> Result<EmptyOutput> {
    let database = taggable(context, &input.resource_arn)?;
    database.tag(context, input.tags_to_add).await.map(|()| EmptyOutput {})
}

async fn untag_resource(context: &Context<'_>, input: UntagResourceInput) -> Result<EmptyOutput> {
    let database = taggable(context, &input.resource_arn)?;
    database.untag(context, input.tags_to_remove).await.map(|()| EmptyOutput {})
}

fn taggable(context: &Context<'_>, arn: &str) -> Result<Taggable> {
    let key = DatabaseRef::at(context, arn)?.key;
    if key != DatabaseRef::of_caller(context, &key.name).key {
        return Err(invalid("ResourceArn must be in the caller's account and region."));
    }
    let too_many = format!("A database has at most {TAGS_MAX} tags.");
    let too_many = ApiError::new(&specs::INVALID_INPUT, too_many);
    Ok(Taggable { key, tags_max: TAGS_MAX, too_many, missing: not_found("Database") })
}

/// A database of the caller, after the local catalog has caught up.
async fn database<'a>(
    context: &Context<'a>,
    catalog_id: Option<String>,
    name: &str,
) -> Result<DatabaseRef<'a>> {
    if catalog_id.is_some_and(|id| id != context.call.caller.account.as_str()) {
        return Err(invalid("CatalogId must be the caller's account."));
    }
    context.catch_up().await?;
    Ok(DatabaseRef::of_caller(context, name))
}

/// Turns the input for a database or a table into its description.
fn describe(context: &Context<'_>, mut input: Value, name: &str) -> Result<Value> {
    // Otherwise two tables could have the same ARN.
    if name.contains('/') {
        return Err(invalid("A name cannot contain a slash."));
    }
    input["Name"] = json!(name.to_lowercase());
    input["CatalogId"] = json!(context.call.caller.account.as_str());
    input["CreateTime"] = json!(Timestamp::from_millis(context.backend.catalog.time().0));
    Ok(input)
}

fn describe_database(context: &Context<'_>, database: &DatabaseInput) -> Result<Value> {
    reject!(database, target_database: "TargetDatabase", federated_database: "FederatedDatabase");
    // With AWS's default, IAM alone decides. Any other value asks for Lake Formation.
    let principal = json!({"DataLakePrincipalIdentifier": "IAM_ALLOWED_PRINCIPALS"});
    let default = json!([{"Principal": principal, "Permissions": ["ALL"]}]);
    if database.create_table_default_permissions.as_ref().is_some_and(|own| json!(own) != default) {
        let message = "CreateTableDefaultPermissions can only grant ALL to IAM_ALLOWED_PRINCIPALS.";
        return Err(invalid(message));
    }
    let mut description = describe(context, json!(database), &database.name)?;
    description["CreateTableDefaultPermissions"] = default;
    Ok(description)
}

/// An index only speeds up queries for partitions, and there are none. So it is active at once.
fn describe_index(index: &PartitionIndex, table: &TableInput) -> Result<Value> {
    let key = |name: &String| -> Result<Value> {
        let mut columns = table.partition_keys.iter().flatten();
        let column = columns.find(|column| column.name.eq_ignore_ascii_case(name));
        let kind = column.and_then(|column| column.r#type.as_ref());
        let kind = kind.filter(|kind| kind.len() <= "varchar(65535)".len());
        let kind = kind.ok_or_else(|| {
            invalid("PartitionIndexes can only have partition keys of simple types.")
        })?;
        Ok(json!({"Name": name, "Type": kind}))
    };
    let keys = index.keys.iter().map(key).collect::<Result<Vec<_>>>()?;
    Ok(json!({"IndexName": index.index_name, "Keys": keys, "IndexStatus": "ACTIVE"}))
}

fn describe_table(
    context: &Context<'_>,
    database: &DatabaseRef<'_>,
    mut table: TableInput,
) -> Result<Value> {
    reject!(table, target_table: "TargetTable", federated_table: "FederatedTable");
    reject!(table, view_definition: "ViewDefinition");
    if let Some(storage) = &mut table.storage_descriptor {
        reject!(storage, schema_reference: "SchemaReference");
        for column in storage.columns.iter_mut().flatten() {
            column.name = column.name.to_lowercase();
        }
    }
    let mut description = describe(context, json!(table), &table.name)?;
    description["DatabaseName"] = json!(database.key.name);
    description["UpdateTime"] = description["CreateTime"].clone();
    description["VersionId"] = json!("0");
    Ok(description)
}

async fn create(
    context: &Context<'_>,
    kind: &str,
    key: ResourceKey,
    mut complete: AttributeStrings,
    tags: Tags,
) -> Result<EmptyOutput> {
    let given = AttributeStrings::from([(CREATED_BY.to_owned(), hex::encode(&context.invocation))]);
    complete.extend(given.clone());
    let command =
        CreateResource { key: Some(key), given, complete, tags, ..CreateResource::default() };
    let exists = || ApiError::new(&specs::ALREADY_EXISTS, format!("{kind} already exists."));
    let invocation = context.invocation.clone();
    create_once_free(context, invocation, command, exists, service_unavailable).await?;
    Ok(EmptyOutput {})
}

async fn delete(context: &Context<'_>, kind: &str, key: ResourceKey) -> Result<EmptyOutput> {
    if let CatalogAnswer::Done(_) = context.catalog_answer(CatalogOp::DeleteResource(key)).await? {
        return Ok(EmptyOutput {});
    }
    Err(not_found(kind))
}

fn table_version(table: &StoredTable, number: u64) -> Result<TableVersion> {
    Ok(TableVersion {
        table: Some(table.version(Some(number))?),
        version_id: Some(number.to_string()),
    })
}

fn number(text: Option<String>) -> Result<Option<u64>> {
    let number = text.map(|text| text.parse()).transpose();
    number.map_err(|_| invalid("VersionId and NextToken must be numbers."))
}
