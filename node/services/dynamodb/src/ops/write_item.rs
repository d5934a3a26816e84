//! Writes and deletes items outside of transactions.
//!
//! An item is read with its version, and written only if the version is unchanged. Otherwise the
//! write starts over. An item records the call that wrote it last, so that a retry finds its
//! answer.

use api_dynamodb::item::{
    CapacityReport, ConditionalWrite, ReturnValues, WriteItemInput, WriteItemOutput,
};
use api_dynamodb::value::{ItemAttributes, decode_item};
use api_dynamodb::{
    BatchWriteItem, BatchWriteItemOutput, DeleteTableItem, PutTableItem, UpdateTableItem, errors,
};
use futures::future::try_join_all;
use node_shared::items::retry_conflicts;
use raft::command::items::TableItem;

use super::pending::settled_record;
use super::records::{TableWriteOutcome, encode_attributes, write_records};
use super::{Context, ResolvedTable, Result, contention_error, find_table, now_seconds};

pub(super) async fn put_item(
    context: &Context<'_>,
    input: PutTableItem,
) -> Result<WriteItemOutput> {
    write(context, input.0).await
}

pub(super) async fn update_item(
    context: &Context<'_>,
    input: UpdateTableItem,
) -> Result<WriteItemOutput> {
    write(context, input.0).await
}

pub(super) async fn delete_item(
    context: &Context<'_>,
    input: DeleteTableItem,
) -> Result<WriteItemOutput> {
    write(context, input.0).await
}

async fn write(context: &Context<'_>, input: WriteItemInput) -> Result<WriteItemOutput> {
    let table = find_table(context, &input.table, errors::no_such_table).await?;
    let report = |before: Option<&ItemAttributes>, after: Option<&ItemAttributes>| {
        input.reports.of_write(&input.table, &table.settings, [before, after])
    };
    write_one(context, &table, &input.write, input.returns, report).await
}

/// Writes one item. `report` gets the item before and after the write.
async fn write_one(
    context: &Context<'_>,
    table: &ResolvedTable,
    write: &ConditionalWrite,
    returns: ReturnValues,
    report: impl Fn(Option<&ItemAttributes>, Option<&ItemAttributes>) -> CapacityReport + Sync,
) -> Result<WriteItemOutput> {
    let position = table.keys.position(&write.key(&table.keys)?);
    let attempt = || async {
        let record = settled_record(context, &table.view, position).await?;
        let before = record.item()?;
        if record.stored.writer == context.invocation {
            return Ok(Some(WriteItemOutput {
                attributes: if record.stored.answer.is_empty() {
                    None
                } else {
                    Some(decode_item(&record.stored.answer)?)
                },
                report: report(None, before.as_ref()),
            }));
        }
        let now = now_seconds(context);
        let before = before.filter(|item| !table.settings.has_expired(item, now));
        let after = write.apply(&table.settings, before.as_ref())?;
        let answer = write.returned_attributes(returns, before.as_ref(), after.as_ref());
        let stored = after.as_ref().map(|after| TableItem {
            attributes: encode_attributes(Some(after)),
            writer: context.invocation.clone(),
            answer: encode_attributes(answer.as_ref()),
            ..TableItem::default()
        });
        let is_nothing = stored.is_none() && record.version == 0;
        let write = record.replaced(stored.as_ref());
        let report = report(before.as_ref(), after.as_ref());
        // A batch's writes wait concurrently, and must not all keep their items in memory.
        drop((before, after, record, stored));
        let is_done = is_nothing
            || write_records(context, &table.view, vec![write]).await? == TableWriteOutcome::Done;
        Ok(is_done.then_some(WriteItemOutput { attributes: answer, report }))
    };
    retry_conflicts(context.backend, attempt).await?.ok_or_else(|| contention_error(context))
}

/// Applies unconditional writes independently of each other.
pub(super) async fn batch_write_item(
    context: &Context<'_>,
    input: BatchWriteItem,
) -> Result<BatchWriteItemOutput> {
    let mut tables = Vec::new();
    for (name, writes) in &input.tables {
        let table = find_table(context, name, errors::no_such_table).await?;
        let positions =
            writes.iter().map(|write| Ok(table.keys.position(&write.key(&table.keys)?)));
        let mut positions = positions.collect::<Result<Vec<_>>>()?;
        positions.sort_unstable();
        if positions.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(errors::invalid("Provided list of item keys contains duplicates"));
        }
        tables.push((name, table, writes));
    }
    let mut all = Vec::new();
    for (name, table, writes) in &tables {
        let (name, reports) = (*name, input.reports);
        let report = move |before: Option<&ItemAttributes>, after: Option<&ItemAttributes>| {
            reports.of_write(name, &table.settings, [before, after])
        };
        for write in *writes {
            all.push(async move {
                let written = write_one(context, table, write, ReturnValues::None, report).await;
                written.map(|written| (name, written.report))
            });
        }
    }
    let mut output = BatchWriteItemOutput::default();
    for (name, report) in try_join_all(all).await? {
        output.totals.add(name, report);
    }
    Ok(output)
}
