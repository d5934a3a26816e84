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

use api_dynamodb::table::ItemPosition;
use node_shared::items::retry_conflicts;
use raft::command::items::{PendingWrite, TableItem, TransactionDecision};
use raft::types::GroupId;

use super::records::{TableRecord, TableWriteOutcome, read_record, write_ignoring_limits};
use super::{Context, REREADS_MAX, Result, contention_error, now_seconds, unexpected_reply};
use crate::view::{ParsedTable, TableView};

/// Reads the record at a place, as a reader sees it.
pub(super) async fn visible_record_at(
    context: &Context<'_>,
    table: &TableView,
    position: ItemPosition,
) -> Result<TableRecord> {
    let record = read_record(context, table, position).await?;
    visible_record(context, table, record).await
}

/// Resolves a record for a reader: a pending write counts if its transaction committed.
pub(super) async fn visible_record(
    context: &Context<'_>,
    table: &TableView,
    mut record: TableRecord,
) -> Result<TableRecord> {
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
        let now = read_record(context, table, record.position).await?;
        if now.version == record.version {
            return Ok(record);
        }
        record = now;
    }
    Err(contention_error(context))
}

/// Reads the record at a place for a writer, after resolving any pending write.
pub(super) async fn settled_record(
    context: &Context<'_>,
    table: &TableView,
    position: ItemPosition,
) -> Result<TableRecord> {
    for _ in 0..REREADS_MAX {
        let record = read_record(context, table, position).await?;
        let Some(pending) = &record.stored.pending else {
            return Ok(record);
        };
        let committed = decide(context, pending).await?;
        settle(context, table, record, committed).await?;
    }
    Err(contention_error(context))
}

/// Applies or discards a record's pending write, unless the record has changed meanwhile.
pub(super) async fn settle(
    context: &Context<'_>,
    table: &TableView,
    record: TableRecord,
    committed: bool,
) -> Result<TableWriteOutcome> {
    let mut stored = record.stored.clone();
    if let Some(pending) = stored.pending.take() {
        stored = decided(stored, pending, committed);
    }
    let stored = Some(stored).filter(|stored| !stored.attributes.is_empty());
    let write = record.replaced(stored.as_ref());
    write_ignoring_limits(context, table, write).await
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
        Ok((write_ignoring_limits(context, &home, write).await? == TableWriteOutcome::Done)
            .then_some(false))
    };
    retry_conflicts(context.backend, attempt).await?.ok_or_else(|| contention_error(context))
}

/// Deletes a decision once no pending write depends on it.
pub(super) async fn forget_decision(context: &Context<'_>, pending: &PendingWrite) -> Result<()> {
    if let Some((home, record)) = find_home(context, pending).await? {
        write_ignoring_limits(context, &home, record.replaced(None)).await?;
    }
    Ok(())
}

/// Builds the record that stores a decision.
pub(super) fn decision_record(context: &Context<'_>, committed: bool) -> TableItem {
    TableItem {
        decision: Some(TransactionDecision { committed, at_seconds: now_seconds(context) }),
        ..TableItem::default()
    }
}

async fn read_decision(
    context: &Context<'_>,
    pending: &PendingWrite,
) -> Result<Option<TransactionDecision>> {
    let home = find_home(context, pending).await?;
    Ok(home.and_then(|(_, record)| record.stored.decision))
}

/// Returns the transaction's home table and the record at the decision's place. `None` if that
/// table was deleted.
async fn find_home(
    context: &Context<'_>,
    pending: &PendingWrite,
) -> Result<Option<(Arc<TableView>, TableRecord)>> {
    let key = pending.home.clone().unwrap_or_default();
    let home = context.resource::<ParsedTable>(&key).await?;
    let home = home.filter(|home| home.partition(0).group == GroupId(pending.home_group));
    let Some(home) = home else {
        return Ok(None);
    };
    let position = pending.transaction[..].try_into();
    let position = position.map_err(|_| unexpected_reply(pending))?;
    let record = read_record(context, &home, position).await?;
    Ok(Some((home, record)))
}

/// A record's content once its transaction is decided.
fn decided(stored: TableItem, pending: PendingWrite, committed: bool) -> TableItem {
    if committed {
        TableItem { attributes: pending.attributes, writer: pending.writer, ..TableItem::default() }
    } else {
        stored
    }
}
