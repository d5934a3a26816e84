//! Query and Scan.

use api_dynamodb::item::{ItemPage, ItemPageBuilder, ItemPositionRange, ItemSearch};
use api_dynamodb::table::TableRef;
use api_dynamodb::{QueryTable, ScanTable, errors};

use super::pending::visible_record;
use super::records::{TableRecord, list_records, write_records};
use super::{Context, ResolvedTable, Result, find_table, now_seconds};
use crate::view::TableView;

/// An abort decision is no longer needed after this time.
const DECISION_SECONDS: u64 = 3_600;

/// Reads all candidate items, because tables are small.
pub(super) async fn query(context: &Context<'_>, input: QueryTable) -> Result<ItemPage> {
    let (table, range) = table(context, &input.table, &input.find).await?;
    let mut pager = input.find.page_builder(&table.settings, now_seconds(context))?;
    let mut left = range;
    while let Some(range) = left {
        left = next(context, &table, range, usize::MAX, &mut pager).await?;
    }
    Ok(pager.finish(&table.table, false))
}

pub(super) async fn scan(context: &Context<'_>, input: ScanTable) -> Result<ItemPage> {
    let (table, range) = table(context, &input.table, &input.find).await?;
    let mut pager = input.find.page_builder(&table.settings, now_seconds(context))?;
    let mut left = range;
    // A page needs at least one item, from which the next page continues.
    while let Some(range) = left.filter(|_| pager.is_empty()) {
        let max = input.find.limit().unwrap_or(usize::MAX);
        left = next(context, &table, range, max, &mut pager).await?;
    }
    Ok(pager.finish(&table.table, left.is_some()))
}

/// Looks up the table and the range to read. Catches up with the catalog if this node does not know
/// the index yet.
async fn table(
    context: &Context<'_>,
    table: &TableRef,
    find: &ItemSearch,
) -> Result<(ResolvedTable, Option<ItemPositionRange>)> {
    let mut resolved = find_table(context, table, errors::no_such_table).await?;
    if !find.has_index(&resolved.settings) {
        context.catch_up().await?;
        resolved = find_table(context, table, errors::no_such_table).await?;
    }
    let range = find.position_range(&resolved.settings)?;
    Ok((resolved, range))
}

/// Adds the next items in a range to a page. Returns the remaining range, if any.
async fn next(
    context: &Context<'_>,
    table: &ResolvedTable,
    range: ItemPositionRange,
    max: usize,
    pager: &mut ItemPageBuilder<'_>,
) -> Result<Option<ItemPositionRange>> {
    let (records, more) = list_records(context, &table.view, range, max).await?;
    let rest = records.last().filter(|_| more).and_then(|last| range.after(last.position));
    let now = now_seconds(context);
    let mut expired = Vec::new();
    for record in records {
        let record = visible_record(context, &table.view, record).await?;
        if is_stale_decision(&record, now) {
            expired.push(record);
            continue;
        }
        if let Some(item) = record.item()? {
            if table.settings.has_expired(&item, now) {
                expired.push(record);
            }
            pager.add(item);
        }
    }
    drop_records(context, &table.view, expired).await;
    Ok(rest)
}

/// Whether a record is the decision of a transaction that aborted long ago.
fn is_stale_decision(record: &TableRecord, now_seconds: u64) -> bool {
    record.stored.decision.is_some_and(|decision| {
        !decision.committed && decision.at_seconds + DECISION_SECONDS < now_seconds
    })
}

/// Deletes expired records unless they have changed. If that fails, the next reader retries.
pub(super) async fn drop_records(
    context: &Context<'_>,
    table: &TableView,
    records: Vec<TableRecord>,
) {
    let expired = records.iter().filter(|record| !record.is_pending);
    let writes: Vec<_> = expired.map(|record| record.replaced(None)).collect();
    if writes.is_empty() {
        return;
    }
    if let Err(error) = write_records(context, table, writes).await {
        tracing::debug!(%error, "expired items stay for now");
    }
}
