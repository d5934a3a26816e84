//! Writes and deletes items outside of transactions.
//!
//! An item is read with its version, and written only if the version is unchanged. Otherwise the
//! write starts over. An item records the call that wrote it last, so that a retry finds its
//! answer.

use api_dynamodb::item::{ConsumedCapacity, ReturnValues, Write, WriteInput, WriteOutput};
use api_dynamodb::value::{Item, read_item};
use api_dynamodb::{batch_write_item, delete_item, errors, put_item, update_item};
use futures::future::try_join_all;
use node_shared::items::retry_conflicts;
use raft::command::items::TableItem;

use super::pending::settled_record;
use super::records::{Outcome, text, write_records};
use super::{Context, Known, Result, find_table, gives_up, now_seconds};

pub(super) async fn put_item(context: &Context<'_>, input: put_item::Input) -> Result<WriteOutput> {
    write(context, input.0).await
}

pub(super) async fn update_item(
    context: &Context<'_>,
    input: update_item::Input,
) -> Result<WriteOutput> {
    write(context, input.0).await
}

pub(super) async fn delete_item(
    context: &Context<'_>,
    input: delete_item::Input,
) -> Result<WriteOutput> {
    write(context, input.0).await
}

async fn write(context: &Context<'_>, input: WriteInput) -> Result<WriteOutput> {
    let table = find_table(context, &input.table, errors::no_such_table).await?;
    let capacity = |before: Option<&Item>, after: Option<&Item>| {
        input.capacity.of_write(&input.table, before, after)
    };
    write_one(context, &table, &input.write, input.returns, capacity).await
}

/// Writes one item. `capacity` gets the item before and after the write.
async fn write_one(
    context: &Context<'_>,
    table: &Known,
    write: &Write,
    returns: ReturnValues,
    capacity: impl Fn(Option<&Item>, Option<&Item>) -> Option<ConsumedCapacity> + Sync,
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
                consumed_capacity: capacity(None, before.as_ref()),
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
        let consumed_capacity = capacity(before.as_ref(), after.as_ref());
        // A batch's writes wait concurrently, and must not all keep their items in memory.
        drop((before, after, record, stored));
        let is_done =
            is_nothing || write_records(context, &table.view, vec![write]).await? == Outcome::Done;
        Ok(is_done.then_some(WriteOutput { attributes: answer, consumed_capacity }))
    };
    retry_conflicts(context.backend, attempt).await?.ok_or_else(|| gives_up(context))
}

/// Applies unconditional writes independently of each other.
pub(super) async fn batch_write_item(
    context: &Context<'_>,
    input: batch_write_item::Input,
) -> Result<batch_write_item::Output> {
    let mut tables = Vec::new();
    for (table, writes) in &input.tables {
        let table = find_table(context, table, errors::no_such_table).await?;
        let places = writes.iter().map(|write| Ok(table.keys.place(&write.key(&table.keys)?)));
        let mut places = places.collect::<Result<Vec<_>>>()?;
        places.sort_unstable();
        if places.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(errors::invalid("Provided list of item keys contains duplicates"));
        }
        tables.push((table, writes));
    }
    let writes = tables.iter().flat_map(|(table, writes)| {
        let writes = writes.iter();
        writes.map(|write| write_one(context, table, write, ReturnValues::None, |_, _| None))
    });
    try_join_all(writes).await?;
    Ok(batch_write_item::Output::default())
}
