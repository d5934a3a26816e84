//! GetItem, BatchGetItem and TransactGetItems.

use api_dynamodb::value::ItemAttributes;
use api_dynamodb::{
    BatchGetItem, BatchGetItemOutput, GetItemOutput, GetTableItem, TransactGetItems,
    TransactGetItemsOutput, errors,
};

use super::find::drop_records;
use super::pending::visible_record_at;
use super::{
    Context, REREADS_MAX, ResolvedTable, Result, contention_error, find_table, now_seconds,
};

pub(super) async fn get_item(context: &Context<'_>, input: GetTableItem) -> Result<GetItemOutput> {
    let table = find_table(context, &input.table, errors::no_such_table).await?;
    let (_, item) = read_item(context, &table, &input.key).await?;
    Ok(GetItemOutput::new(&input, item))
}

pub(super) async fn batch_get_item(
    context: &Context<'_>,
    input: BatchGetItem,
) -> Result<BatchGetItemOutput> {
    let mut output = BatchGetItemOutput::default();
    for read in &input.tables {
        let table = find_table(context, &read.table, errors::no_such_table).await?;
        for key in &read.keys {
            let item = if output.is_full() {
                table.keys.check_key(key).map(|()| None)?
            } else {
                read_item(context, &table, key).await?.1
            };
            output.add(read, key, item);
        }
    }
    Ok(output)
}

/// Reads until two consecutive passes match, which proves that they form a consistent snapshot.
pub(super) async fn transact_get_items(
    context: &Context<'_>,
    input: TransactGetItems,
) -> Result<TransactGetItemsOutput> {
    let mut tables = Vec::new();
    for read in &input.items {
        tables.push(find_table(context, &read.table, errors::no_such_table).await?);
    }
    let mut before = None;
    for _ in 0..REREADS_MAX {
        let (mut versions, mut output) = (Vec::new(), TransactGetItemsOutput::default());
        for (read, table) in input.items.iter().zip(&tables) {
            let (version, item) = read_item(context, table, &read.key).await?;
            versions.push(version);
            output.add(read, item)?;
        }
        // A pending write takes effect without a new version, so the items are compared too.
        let found = (versions, output);
        if before.as_ref() == Some(&found) {
            return Ok(found.1);
        }
        before = Some(found);
    }
    Err(contention_error(context))
}

/// An item, if it exists, and the version of its record.
async fn read_item(
    context: &Context<'_>,
    table: &ResolvedTable,
    key: &ItemAttributes,
) -> Result<(u64, Option<ItemAttributes>)> {
    table.keys.check_key(key)?;
    let record = visible_record_at(context, &table.view, table.keys.position(key)).await?;
    let (item, now) = (record.item()?, now_seconds(context));
    if item.as_ref().is_some_and(|item| table.settings.has_expired(item, now)) {
        drop_records(context, &table.view, vec![record]).await;
        return Ok((0, None));
    }
    Ok((record.version, item))
}
