//! The action and the resource of each operation. Tables have no policies of their own, so other
//! accounts cannot use them.

use std::sync::Arc;

use api_dynamodb::item::{ConditionalWrite, ItemAction};
use api_dynamodb::table::TableRef;
use api_dynamodb::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{AccessMode, ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::routing::catalog::CatalogView;
use node_core::service::ServiceRequest;
use raft::command::catalog::{ResourceKey, ResourceType};

use crate::DynamoDb;
use crate::view::ParsedTable;

type Checked = Result<(), ApiError>;

node_core::permissions! { DynamoDb, |context, input|
    GetTableItem => on_items(context, &context.action(), input.table.arn());
    PutTableItem, UpdateTableItem, DeleteTableItem
        => on_items(context, &context.action(), input.0.table.arn());
    QueryTable, ScanTable => search(context, &input.table, input.find.index.as_deref());
    BatchGetItem => (input.tables.iter())
        .try_for_each(|read| on_items(context, &context.action(), read.table.arn()));
    BatchWriteItem => (input.tables.iter())
        .try_for_each(|(table, _)| on_items(context, &context.action(), table.arn()));
    // A transaction needs the actions of its parts.
    TransactGetItems => (input.items.iter())
        .try_for_each(|read| on_items(context, "dynamodb:GetItem", read.table.arn()));
    TransactWriteItems => (input.writes.iter())
        .try_for_each(|(table, write)| on_items(context, action_of(write), table.arn()));

    CreateTable => create(context, input);
    TagTable
        => context.authorize_input(&context.action(), input, &request_tags(&input.tags));
    UntagTable
        => context.authorize_input(&context.action(), input, &tag_keys(&input.tag_keys));
    NamedTable, ListTables, ListTableTags, UpdateTable, UpdateTimeToLive, UpdateContinuousBackups
        => context.authorize_input(&context.action(), input, &ConditionKeys::default());
}

/// Conditions on single items are not supported, so they never grant access.
fn on_items(request: &ServiceRequest<'_>, action: &str, table: Arn<'_>) -> Checked {
    request.authorize_arn(action, table, &item_keys())
}

fn item_keys() -> ConditionKeys {
    let names = [
        "dynamodb:LeadingKeys",
        "dynamodb:FirstPartitionKeyValues",
        "dynamodb:Attributes",
        "dynamodb:Select",
        "dynamodb:ReturnValues",
        "dynamodb:EnclosingOperation",
    ];
    names
        .into_iter()
        .fold(ConditionKeys::default(), |keys, name| keys.with(name, ConditionKeys::UNKNOWN))
}

fn search(request: &ServiceRequest<'_>, table: &TableRef, index: Option<&str>) -> Checked {
    let index = index.map(|index| format!("{}/index/{index}", table.arn().resource));
    let resource = index.as_deref().unwrap_or(table.arn().resource);
    on_items(request, &request.action(), Arn { resource, ..table.arn() })
}

fn action_of(write: &ConditionalWrite) -> &'static str {
    match write.action {
        ItemAction::Put(_) => "dynamodb:PutItem",
        ItemAction::Update(..) => "dynamodb:UpdateItem",
        ItemAction::Delete(_) => "dynamodb:DeleteItem",
        ItemAction::Check(_) => "dynamodb:ConditionCheckItem",
    }
}

fn create(request: &ServiceRequest<'_>, input: &CreateTable) -> Checked {
    let keys = request_tags(&input.tags);
    request.authorize_input(&request.action(), input, &keys)?;
    if input.tags.is_empty() {
        Ok(())
    } else {
        request.authorize_input("dynamodb:TagResource", input, &keys)
    }
}

/// A table, or an index with its table's tags.
pub(crate) fn target(catalog: &CatalogView, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
    let name = arn.resource.strip_prefix("table/")?.split('/').next()?;
    let table = catalog.resource_at::<ParsedTable>(arn, name)?;
    Some(Arc::new(PolicyTarget::new(arn, "", &table.record.tags)))
}

/// The names and groups of the caller's tables that have only the key `key_name`, and that the
/// caller may scan. No denial is recorded.
pub fn scannable_tables(
    request: &ServiceRequest<'_>,
    region: &str,
    key_name: &str,
) -> Vec<(String, u64)> {
    let (catalog, access) = (&request.backend.catalog, &request.backend.access);
    let first =
        ResourceKey::new(ResourceType::Table, request.call.caller.account.as_str(), region, "");
    let keys: Vec<_> =
        catalog.read(|c| c.resources(&first, None).filter_map(|one| one.key.clone()).collect());
    let tables = keys.into_iter().filter_map(|key| {
        let table = catalog.local_resource::<ParsedTable>(&key)?;
        let schema = &table.settings.as_ref()?.key_schema;
        matches!(&schema[..], [only] if only.attribute_name == key_name).then_some(())?;
        let name = format!("table/{}", key.name);
        let target = target(catalog, Arn::new("dynamodb", region, &key.account, &name))?;
        let denial = access.denial(&request.requester, "dynamodb:Scan", &target, &item_keys());
        (denial.is_none() || access.mode() != AccessMode::Enforce)
            .then(|| (key.name, table.partition(0).group.0))
    });
    tables.collect()
}
