//! Creates, deletes, lists and configures tables.

use api_dynamodb::table::{TableRef, TableSettings, TableSize};
use api_dynamodb::*;
use api_wire::error;
use api_wire::types::MessageId;
use node_core::service::create::create_once_free;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceType,
};
use raft::command::items::{ItemsOp, ListItems};

use super::records::find_items;
use super::{Context, ResolvedTable, Result, current_table, find_table, unexpected_reply};
use crate::view::{TableView, table_key};

/// Fails if the table exists, whatever its settings. Each table has an id, by which a retry
/// recognizes the table that it created.
pub(super) async fn create_table(
    context: &Context<'_>,
    input: CreateTable,
) -> Result<CreateTableOutput> {
    let id = context.invocation[..].try_into();
    let id = MessageId(id.map_err(|_| unexpected_reply(&context.invocation))?);
    let settings = input.settings.with_id(id);
    let complete = settings.clone().into_attributes();
    let given = complete.iter().filter(|(name, _)| *name == "TableId");
    let create = CreateResource {
        key: Some(table_key(&input.table)),
        given: given.map(|(name, id)| (name.clone(), id.clone())).collect(),
        complete,
        tags: input.tags,
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let exists = || errors::table_exists(input.table.name());
    let invocation = context.invocation.clone();
    let missing = error::internal_failure;
    let record = create_once_free(context, invocation, create, exists, missing).await?;
    let (created, contents) = (record.created_ms, TableSize::default());
    Ok(CreateTableOutput {
        table_description: Some(TableDescription::new(&input.table, settings, created, contents)),
    })
}

pub(super) async fn delete_table(
    context: &Context<'_>,
    input: NamedTable,
) -> Result<DeleteTableOutput> {
    let table = current_table(context, &input.table).await?;
    if table.settings.deletion_protection_enabled {
        return Err(errors::invalid(
            "Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.",
        ));
    }
    // A table must be deletable even if there is no room to open its replica.
    let contents = match contents(context, &table).await {
        Err(error) if error.is(context.call.framing.throttled().spec()) => {
            TableSize { items: 0, bytes: 0 }
        }
        contents => contents?,
    };
    let description = described(&table, contents);
    let delete = CatalogOp::DeleteResource(table_key(&input.table));
    match context.catalog_answer(delete).await? {
        CatalogAnswer::Done(_) => {
            Ok(DeleteTableOutput { table_description: Some(description.deleted()) })
        }
        CatalogAnswer::Rejected(rejection)
            if rejection.reason() == RejectionReason::NoSuchResource =>
        {
            Err(errors::table_not_found(input.table.name()))
        }
        other => Err(unexpected_reply(&other)),
    }
}

pub(super) async fn describe_table(
    context: &Context<'_>,
    input: NamedTable,
) -> Result<DescribeTableOutput> {
    let table = current_table(context, &input.table).await?;
    Ok(DescribeTableOutput { table: Some(table_description(context, &table).await?) })
}

/// Builds a table's API description.
async fn table_description(
    context: &Context<'_>,
    table: &ResolvedTable,
) -> Result<TableDescription> {
    Ok(described(table, contents(context, table).await?))
}

async fn contents(context: &Context<'_>, table: &ResolvedTable) -> Result<TableSize> {
    let nothing = ListItems { first: vec![0; 16].into(), last: vec![0; 16].into(), max: 0 };
    let found = find_items(context, &table.view, ItemsOp::List(nothing)).await?;
    Ok(TableSize { items: found.count, bytes: found.bytes })
}

fn described(table: &ResolvedTable, contents: TableSize) -> TableDescription {
    let (settings, created) = (table.settings.clone(), table.view.record.created_ms);
    TableDescription::new(&table.table, settings, created, contents)
}

pub(super) async fn list_tables(
    context: &Context<'_>,
    input: ListTables,
) -> Result<ListTablesOutput> {
    context.catch_up().await?;
    let first = context.own_key(ResourceType::Table, "");
    let names = context.backend.catalog.read(|catalog| {
        let found = catalog.resources(&first, input.after.as_deref());
        let names = found.filter_map(|record| Some(record.key.as_ref()?.name.clone()));
        names.take(input.limit + 1).collect()
    });
    Ok(input.output(names))
}

/// Indexes are available immediately, because they are views of the table.
pub(super) async fn update_table(
    context: &Context<'_>,
    input: UpdateTable,
) -> Result<UpdateTableOutput> {
    let table = change_table(context, &input.table, |settings| input.change(settings)).await?;
    Ok(UpdateTableOutput { table_description: Some(table_description(context, &table).await?) })
}

/// Changes a table's settings and returns the updated table.
async fn change_table(
    context: &Context<'_>,
    table: &TableRef,
    change: impl Fn(&mut TableSettings) -> Result<()> + Sync,
) -> Result<ResolvedTable> {
    let missing = || errors::table_not_found(table.name());
    let attributes = |view: &TableView| {
        let settings = view.settings.clone();
        let mut settings = settings.ok_or_else(|| unexpected_reply(&view.record))?;
        change(&mut settings)?;
        Ok(settings.into_attributes())
    };
    context.update(&table_key(table), missing, attributes).await?;
    find_table(context, table, missing).await
}

pub(super) async fn describe_continuous_backups(
    context: &Context<'_>,
    input: NamedTable,
) -> Result<DescribeContinuousBackupsOutput> {
    current_table(context, &input.table).await?;
    Ok(DescribeContinuousBackupsOutput {
        continuous_backups_description: Some(ContinuousBackupsDescription::without_recovery()),
    })
}

pub(super) async fn update_continuous_backups(
    context: &Context<'_>,
    input: UpdateContinuousBackups,
) -> Result<UpdateContinuousBackupsOutput> {
    current_table(context, &input.table).await?;
    Ok(UpdateContinuousBackupsOutput {
        continuous_backups_description: Some(ContinuousBackupsDescription::without_recovery()),
    })
}

pub(super) async fn describe_time_to_live(
    context: &Context<'_>,
    input: NamedTable,
) -> Result<DescribeTimeToLiveOutput> {
    let table = current_table(context, &input.table).await?;
    Ok(DescribeTimeToLiveOutput {
        time_to_live_description: Some(TimeToLiveDescription::new(&table.settings)),
    })
}

pub(super) async fn update_time_to_live(
    context: &Context<'_>,
    input: UpdateTimeToLive,
) -> Result<UpdateTimeToLiveOutput> {
    change_table(context, &input.table, |settings| input.change(settings)).await?;
    Ok(input.output())
}
