//! `PeekMessages` of a stream with `NewestFirst`.
//!
//! A call reads the shards that may hold the newest records. It returns a record only when no shard
//! can hold a newer one. So the order is exact for any number of shards.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use api_admin::{Page, Peek};
use api_wire::error::ApiError;
use futures::future::try_join_all;
use node_core::routing::catalog::ResourceView;
use node_streams::ParsedStream;
use raft::command::catalog::{ShardPhase, ShardRecord};
use raft::command::shard::{ReadRecords, StoredRecord};
use serde::{Deserialize, Serialize};

use super::records::{BYTES_MAX, RECORDS_MAX, SHARDS_MAX, ShardPortion, describe, read_shard};
use crate::Context;
use crate::backwards::last_run;
use crate::matcher::{PeekMatcher, is_named};

/// What is left of a shard: the index after its unread records, and a time that none is after.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct UnreadRange(u64, u64);

/// `shards` have their lowest wanted index. `rests` is the state that the token carries.
pub(super) async fn page(
    context: &Context<'_>,
    (peek, matcher): (&Peek, &PeekMatcher),
    stream: &ResourceView<ParsedStream>,
    mut shards: Vec<(&ShardRecord, u64)>,
    rests: &mut BTreeMap<u32, UnreadRange>,
) -> Result<Page, ApiError> {
    let rest_of = |shard: &ShardRecord| {
        let is_closed = shard.phase() == ShardPhase::Closed;
        let whole = UnreadRange(u64::MAX, if is_closed { shard.last_arrived_ms } else { u64::MAX });
        rests.get(&shard.number).copied().unwrap_or(whole)
    };
    shards.retain(|(shard, _)| rest_of(shard).0 > 0);
    shards.sort_by_key(|(shard, _)| Reverse((rest_of(shard).1, shard.number)));
    let (chosen, others) = shards.split_at(shards.len().min(SHARDS_MAX));
    let reads = chosen.iter().map(|(shard, from)| {
        read(context, peek, stream, (*shard, *from..rest_of(shard).0), chosen.len())
    });
    let portions = try_join_all(reads).await?;
    // An unread record may be as new as this.
    let unread = portions.iter().filter(|of| of.has_more).filter_map(|of| of.records.first());
    let horizon_ms = unread.map(|record| record.arrived_ms);
    let horizon_ms = horizon_ms.chain(others.first().map(|(shard, _)| rest_of(shard).1)).max();

    let mut merged = Vec::new();
    for of in &portions {
        let rest = of.records.last().map(|last| UnreadRange(last.index + 1, last.arrived_ms));
        rests.insert(of.shard.number, rest.unwrap_or(UnreadRange(0, 0)));
        merged.extend(of.records.iter().map(|record| (of, record)));
    }
    merged.sort_by_key(|(of, record)| Reverse((record.arrived_ms, of.shard.number, record.index)));
    let mut opener = context.backend.sealer.opener(None, Some(&context.requester));
    let (mut page, mut bytes, mut waiting) = (Page::default(), 0, BTreeSet::new());
    for (of, record) in merged {
        if page.messages.len() >= peek.limit() || bytes >= BYTES_MAX {
            break;
        }
        if waiting.contains(&of.shard.number) {
            continue;
        }
        let (message, mut data, mut selected) =
            (describe(of.shard, record), record.data.clone(), None);
        if is_named(peek, &message) {
            let opened = if record.is_envelope { opener.open(&mut data).await } else { Ok(()) };
            let body = opened.map(|()| data).map_err(|error| error.to_string());
            selected = matcher.select(message, body, &[]);
        }
        // Only a match has to wait for its turn. So a search is not slowed by many shards.
        let end = if selected.is_some() && Some(record.arrived_ms) < horizon_ms {
            waiting.insert(of.shard.number);
            record.index + 1
        } else {
            (page.scanned, bytes) = (page.scanned + 1, bytes + record.data.len());
            page.messages.extend(selected);
            if of.has_more || record.index > of.records[0].index { record.index } else { 0 }
        };
        rests.insert(of.shard.number, UnreadRange(end, record.arrived_ms));
        tokio::task::consume_budget().await;
    }
    page.at_end = others.is_empty() && portions.iter().all(|of| rests[&of.shard.number].0 == 0);
    Ok(page)
}

/// The last records within these indexes and the peek's times. `has_more` refers to older ones.
async fn read<'a>(
    context: &Context<'_>,
    peek: &Peek,
    stream: &ResourceView<ParsedStream>,
    (shard, indexes): (&'a ShardRecord, Range<u64>),
    shards: usize,
) -> Result<ShardPortion<'a>, ApiError> {
    let (records_max, bytes_max) = ((RECORDS_MAX / shards) as u64, (BYTES_MAX / shards) as u64);
    let records = |from, since_ms, count: u64| {
        let records_max = count.min(records_max) as u32;
        let question =
            ReadRecords { from, since_ms, records_max, bytes_max, ..ReadRecords::default() };
        read_shard(context, stream, shard, question)
    };
    let seek = |since_ms| async move {
        let read = records(indexes.start, since_ms, 1).await?;
        Ok::<_, ApiError>(read.records.first().map_or(read.next, |record| record.index))
    };
    let start = match peek.start_time {
        Some(start_ms) => seek(start_ms).await?,
        // This reads no record. The oldest one may be in a bucket that is slow or down.
        None => records(indexes.start, 0, 0).await?.next,
    };
    let end = match indexes.end {
        u64::MAX => seek(peek.end_time.unwrap_or(u64::MAX)).await?,
        end => end,
    };
    let read = |window: Range<u64>| async move {
        let read = records(window.start, 0, window.end - window.start).await?;
        Ok::<_, ApiError>((read.records, read.next_arrived_ms > 0))
    };
    let records =
        last_run(start..end, records_max, |record: &StoredRecord| record.index, read).await?;
    let has_more = records.first().is_some_and(|first| first.index > start);
    Ok(ShardPortion { shard, records, has_more })
}
