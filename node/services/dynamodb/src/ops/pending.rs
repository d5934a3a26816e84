//! Records that wait for the decision about a transaction over several tables.
//!
//! One of the tables is the transaction's home. The writes of all others are first put beside the
//! items that they change. Then one command writes the items of the home table, together with the
//! decision. After that the others take the place of their items, and the decision goes.
//!
//! Whoever meets a pending write looks for the decision. Without one, the transaction has not taken
//! place: readers see the item from before, and writers decide that it never will. So nobody waits
//! for a node that is gone. What it leaves is a decision of a few bytes.

use std::sync::Arc;

use api_dynamodb::table::Place;
use raft::command::items::{Decision, PendingWrite, TableItem};
use raft::types::GroupId;

use super::records::{Outcome, Record, read_record, write_anyway};
use super::{ATTEMPTS_MAX, Context, Result, gives_up, now_seconds, unexpected_reply};
use crate::view::{Table, TableView};

/// What is at a place, as a reader sees it.
pub(super) async fn visible_record_at(
    context: &Context<'_>,
    table: &TableView,
    place: Place,
) -> Result<Record> {
    let record = read_record(context, table, place).await?;
    visible_record(context, table, record).await
}

/// A record as a reader sees it: a pending write counts if its transaction took place.
pub(super) async fn visible_record(
    context: &Context<'_>,
    table: &TableView,
    mut record: Record,
) -> Result<Record> {
    for _ in 0..ATTEMPTS_MAX {
        let Some(pending) = record.stored.pending.take() else {
            return Ok(record);
        };
        if let Some(decision) = read_decision(context, &pending).await? {
            record.stored = decided(record.stored, pending, decision.committed);
            return Ok(record);
        }
        // A decision goes once nothing waits for it. If the record still does, there was none.
        let now = read_record(context, table, record.place).await?;
        if now.version == record.version {
            return Ok(record);
        }
        record = now;
    }
    Err(gives_up(context))
}

/// What is at a place, for somebody who will write there: nothing is pending any more.
pub(super) async fn settled_record(
    context: &Context<'_>,
    table: &TableView,
    place: Place,
) -> Result<Record> {
    for _ in 0..ATTEMPTS_MAX {
        let record = read_record(context, table, place).await?;
        let Some(pending) = &record.stored.pending else {
            return Ok(record);
        };
        let committed = decide(context, pending).await?;
        settle(context, table, record, committed).await?;
    }
    Err(gives_up(context))
}

/// Ends the wait of a record, unless that has changed meanwhile.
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

/// What became of a transaction, for good: if nothing did yet, it does not take place.
pub(super) async fn decide(context: &Context<'_>, pending: &PendingWrite) -> Result<bool> {
    for _ in 0..ATTEMPTS_MAX {
        let Some((home, record)) = find_home(context, pending).await? else {
            return Ok(false);
        };
        if let Some(decision) = record.stored.decision {
            return Ok(decision.committed);
        }
        let never = decision_record(context, false);
        let write = record.replaced(Some(&never));
        if write_anyway(context, &home, write).await? == Outcome::Done {
            return Ok(false);
        }
    }
    Err(gives_up(context))
}

/// Forgets a decision for which nothing waits any more.
pub(super) async fn forget_decision(context: &Context<'_>, pending: &PendingWrite) -> Result<()> {
    if let Some((home, record)) = find_home(context, pending).await? {
        write_anyway(context, &home, record.replaced(None)).await?;
    }
    Ok(())
}

/// What stands at the place of a decision.
pub(super) fn decision_record(context: &Context<'_>, committed: bool) -> TableItem {
    TableItem {
        decision: Some(Decision {
            committed,
            at_seconds: now_seconds(context),
        }),
        ..TableItem::default()
    }
}

async fn read_decision(context: &Context<'_>, pending: &PendingWrite) -> Result<Option<Decision>> {
    let home = find_home(context, pending).await?;
    Ok(home.and_then(|(_, record)| record.stored.decision))
}

/// The home of a transaction, and what is there at the place of the decision. None if that
/// table is gone, with all that it knew.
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

/// A record once its transaction is decided.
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
