//! Pending writes of transactions that span several tables.
//!
//! One table is the transaction's home. Writes to the other tables are first stored as pending,
//! next to their items. One command then writes the home table's items together with the decision.
//! Finally, the pending writes replace their items and the decision is deleted.
//!
//! A call that finds a pending write looks up the decision. Without one, the transaction has not
//! committed: readers see the old item, and writers abort the transaction. No call therefore waits
//! for a failed node. Such a node leaves behind only a decision of a few bytes.

use std::sync::Arc;

use api_dynamodb::table::Place;
use node_shared::items::retry_conflicts;
use raft::command::items::{Decision, PendingWrite, TableItem};
use raft::types::GroupId;

use super::records::{Outcome, Record, read_record, write_anyway};
use super::{Context, REREADS_MAX, Result, gives_up, now_seconds, unexpected_reply};
use crate::view::{Table, TableView};

/// Reads the record at a place, as a reader sees it.
pub(super) async fn visible_record_at(
    context: &Context<'_>,
    table: &TableView,
    place: Place,
) -> Result<Record> {
    let record = read_record(context, table, place).await?;
    visible_record(context, table, record).await
}

/// Resolves a record for a reader: a pending write counts if its transaction committed.
pub(super) async fn visible_record(
    context: &Context<'_>,
    table: &TableView,
    mut record: Record,
) -> Result<Record> {
    for _ in 0..REREADS_MAX {
        let Some(pending) = record.stored.pending.take() else {
            return Ok(record);
        };
        if let Some(decision) = read_decision(context, &pending).await? {
            record.stored = decided(record.stored, pending, decision.committed);
            return Ok(record);
        }
        // A decision is deleted only once no write is pending. If the record is unchanged, there
        // was no decision.
        let now = read_record(context, table, record.place).await?;
        if now.version == record.version {
            return Ok(record);
        }
        record = now;
    }
    Err(gives_up(context))
}

/// Reads the record at a place for a writer, after resolving any pending write.
pub(super) async fn settled_record(
    context: &Context<'_>,
    table: &TableView,
    place: Place,
) -> Result<Record> {
    for _ in 0..REREADS_MAX {
        let record = read_record(context, table, place).await?;
        let Some(pending) = &record.stored.pending else {
            return Ok(record);
        };
        let committed = decide(context, pending).await?;
        settle(context, table, record, committed).await?;
    }
    Err(gives_up(context))
}

/// Applies or discards a record's pending write, unless the record has changed meanwhile.
pub(super) async fn settle(
    context: &Context<'_>,
    table: &TableView,
    record: Record,
    committed: bool,
) -> Result<Outcome> {
    let mut stored = record.stored.clone();
    if let Some(pending) = stored.pending.take() {
        stored = decided(stored, pending, committed);
    }
    let stored = Some(stored).filter(|stored| !stored.attributes.is_empty());
    let write = record.replaced(stored.as_ref());
    write_anyway(context, table, write).await
}

/// Returns whether a transaction committed. Aborts it if it is still undecided, so the result is
/// final.
pub(super) async fn decide(context: &Context<'_>, pending: &PendingWrite) -> Result<bool> {
    let attempt = || async {
        let Some((home, record)) = find_home(context, pending).await? else {
            return Ok(Some(false));
        };
        if let Some(decision) = record.stored.decision {
            return Ok(Some(decision.committed));
        }
        let never = decision_record(context, false);
        let write = record.replaced(Some(&never));
        Ok((write_anyway(context, &home, write).await? == Outcome::Done).then_some(false))
    };
    retry_conflicts(context.backend, attempt).await?.ok_or_else(|| gives_up(context))
}

/// Deletes a decision once no pending write depends on it.
pub(super) async fn forget_decision(context: &Context<'_>, pending: &PendingWrite) -> Result<()> {
    if let Some((home, record)) = find_home(context, pending).await? {
        write_anyway(context, &home, record.replaced(None)).await?;
    }
    Ok(())
}

/// Builds the record that stores a decision.
pub(super) fn decision_record(context: &Context<'_>, committed: bool) -> TableItem {
    TableItem {
        decision: Some(Decision { committed, at_seconds: now_seconds(context) }),
        ..TableItem::default()
    }
}

async fn read_decision(context: &Context<'_>, pending: &PendingWrite) -> Result<Option<Decision>> {
    let home = find_home(context, pending).await?;
    Ok(home.and_then(|(_, record)| record.stored.decision))
}

/// Returns the transaction's home table and the record at the decision's place. `None` if that
/// table was deleted.
async fn find_home(
    context: &Context<'_>,
    pending: &PendingWrite,
) -> Result<Option<(Arc<TableView>, Record)>> {
    let key = pending.home.clone().unwrap_or_default();
    let home = context.resource::<Table>(&key).await?;
    let home = home.filter(|home| home.partition(0).group == GroupId(pending.home_group));
    let Some(home) = home else {
        return Ok(None);
    };
    let place = pending.transaction[..].try_into();
    let place = place.map_err(|_| unexpected_reply(pending))?;
    let record = read_record(context, &home, place).await?;
    Ok(Some((home, record)))
}

/// A record's content once its transaction is decided.
fn decided(stored: TableItem, pending: PendingWrite, committed: bool) -> TableItem {
    match committed {
        true => TableItem {
            attributes: pending.attributes,
            writer: pending.writer,
            ..TableItem::default()
        },
        false => stored,
    }
}
