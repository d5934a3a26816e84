//! Writes and deletes items outside of transactions.
//!
//! An item is read with its version, and written only if the version is unchanged. Otherwise the
//! write starts over. An item records the call that wrote it last, so that a retry finds its
//! answer.

use api_dynamodb::item::{Report, ReturnValues, Write, WriteInput, WriteOutput};
use api_dynamodb::value::{Item, read_item};
use api_dynamodb::{
    BatchWriteItem, BatchWriteItemOutput, DeleteTableItem, PutTableItem, UpdateTableItem, errors,
};
use futures::future::try_join_all;
use node_shared::items::retry_conflicts;
use raft::command::items::TableItem;

use super::pending::settled_record;
use super::records::{Outcome, text, write_records};
use super::{Context, Known, Result, find_table, gives_up, now_seconds};

pub(super) async fn put_item(context: &Context<'_>, input: PutTableItem) -> Result<WriteOutput> {
    write(context, input.0).await
}

pub(super) async fn update_item(
    context: &Context<'_>,
    input: UpdateTableItem,
) -> Result<WriteOutput> {
    write(context, input.0).await
}

pub(super) async fn delete_item(
    context: &Context<'_>,
    input: DeleteTableItem,
) -> Result<WriteOutput> {
    write(context, input.0).await
}

async fn write(context: &Context<'_>, input: WriteInput) -> Result<WriteOutput> {
    let table = find_table(context, &input.table, errors::no_such_table).await?;
    let report = |before: Option<&Item>, after: Option<&Item>| {
        input.reports.of_write(&input.table, &table.settings, [before, after])
    };
    write_one(context, &table, &input.write, input.returns, report).await
}

/// Writes one item. `report` gets the item before and after the write.
async fn write_one(
    context: &Context<'_>,
    table: &Known,
    write: &Write,
    returns: ReturnValues,
    report: impl Fn(Option<&Item>, Option<&Item>) -> Report + Sync,
) -> Result<WriteOutput> {
    let place = table.keys.place(&write.key(&table.keys)?);
    let attempt = || async {
        let record = settled_record(context, &table.view, place).await?;
        let before = record.item()?;
        if record.stored.writer == context.invocation {
            return Ok(Some(WriteOutput {
                attributes: match record.stored.answer.is_empty() {
                    true => None,
                    false => Some(read_item(&record.stored.answer)?),
                },
                report: report(None, before.as_ref()),
            }));
        }
        let now = now_seconds(context);
        let before = before.filter(|item| !table.settings.has_expired(item, now));
        let after = write.apply(&table.settings, before.as_ref())?;
        let answer = write.answer(returns, before.as_ref(), after.as_ref());
        let stored = after.as_ref().map(|after| TableItem {
            attributes: text(Some(after)),
            writer: context.invocation.clone(),
            answer: text(answer.as_ref()),
            ..TableItem::default()
        });
        let is_nothing = stored.is_none() && record.version == 0;
        let write = record.replaced(stored.as_ref());
        let report = report(before.as_ref(), after.as_ref());
        // A batch's writes wait concurrently, and must not all keep their items in memory.
        drop((before, after, record, stored));
        let is_done =
            is_nothing || write_records(context, &table.view, vec![write]).await? == Outcome::Done;
        Ok(is_done.then_some(WriteOutput { attributes: answer, report }))
    };
    retry_conflicts(context.backend, attempt).await?.ok_or_else(|| gives_up(context))
}

/// Applies unconditional writes independently of each other.
pub(super) async fn batch_write_item(
    context: &Context<'_>,
    input: BatchWriteItem,
) -> Result<BatchWriteItemOutput> {
    let mut tables = Vec::new();
    for (name, writes) in &input.tables {
        let table = find_table(context, name, errors::no_such_table).await?;
        let places = writes.iter().map(|write| Ok(table.keys.place(&write.key(&table.keys)?)));
        let mut places = places.collect::<Result<Vec<_>>>()?;
        places.sort_unstable();
        if places.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(errors::invalid("Provided list of item keys contains duplicates"));
        }
        tables.push((name, table, writes));
    }
    let mut all = Vec::new();
    for (name, table, writes) in &tables {
        let (name, reports) = (*name, input.reports);
        let report = move |before: Option<&Item>, after: Option<&Item>| {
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
