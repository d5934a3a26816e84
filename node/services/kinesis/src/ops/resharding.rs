//! `SplitShard`, `MergeShards` and `UpdateShardCount`. The catalog records the plan, and the shard
//! leaders carry it out (`workers/resharding.rs`).

use api_kinesis::scaling::{self, NewShard, ParentShard};
use api_kinesis::{
    EmptyOutput, HashRange, MergeShards, OnStream, ShardId, SplitShard, StreamMode, StreamRef,
    UpdateShardCountInput, UpdateShardCountOutput, errors,
};
use node_streams::{StreamView, StreamViewExt, range_of};
use raft::command::catalog::{ShardPhase, ShardRecord};
use raft::types::Millis;

use super::change::{StreamChange, change_stream};
use super::describe::open_shards;
use super::{Result, current_stream};
use crate::ops::Context;
use crate::streams::{self, SHARDS_MAX};

/// Maximum number of times a stream can be scaled per day.
const SCALINGS_MAX: usize = 10;
const DAY: Millis = Millis(24 * 60 * 60 * 1000);

pub(super) async fn split_shard(context: &Context<'_>, input: SplitShard) -> Result<EmptyOutput> {
    let work_out = |view: &StreamView, now| {
        let shard = changeable(view, &input.stream, input.shard)?;
        let (low, high) = input.split(&range_of(shard))?;
        let child =
            |range| NewShard { range, parents: vec![ParentShard::Old(0)], is_intermediate: false };
        replace(context, view, &input.stream, &[shard.number], &[child(low), child(high)], now)
    };
    change_stream(context, &input.stream, work_out).await.map(|_| EmptyOutput {})
}

pub(super) async fn merge_shards(context: &Context<'_>, input: MergeShards) -> Result<EmptyOutput> {
    let work_out = |view: &StreamView, now| {
        let shard = changeable(view, &input.stream, input.shard)?;
        let adjacent = changeable(view, &input.stream, input.adjacent)?;
        let child = NewShard {
            range: input.merge(&range_of(shard), &range_of(adjacent))?,
            parents: vec![ParentShard::Old(0), ParentShard::Old(1)],
            is_intermediate: false,
        };
        let parents = [shard.number, adjacent.number];
        replace(context, view, &input.stream, &parents, &[child], now)
    };
    change_stream(context, &input.stream, work_out).await.map(|_| EmptyOutput {})
}

pub(super) async fn update_shard_count(
    context: &Context<'_>,
    input: OnStream<UpdateShardCountInput>,
) -> Result<UpdateShardCountOutput> {
    let stream = &input.stream;
    let before = current_stream(context, stream).await?;
    let work_out = |view: &StreamView, now: Millis| {
        check_changeable(view, stream)?;
        let open: Vec<&ShardRecord> = open_shards(view).collect();
        input.request.check_target(open.len())?;
        let is_recent = |at: &u64| Millis(*at).after(DAY) > now;
        let mut scaled = view.content().scaled_ms.clone();
        scaled.retain(is_recent);
        if scaled.len() >= SCALINGS_MAX {
            return Err(errors::scaled_too_often(stream, SCALINGS_MAX));
        }
        scaled.push(now.0);
        let ranges: Vec<HashRange> = open.iter().map(|shard| range_of(shard)).collect();
        let numbers: Vec<u32> = open.iter().map(|shard| shard.number).collect();
        let plan = scaling::plan(&ranges, input.request.target_shard_count as usize);
        let mut change = replace(context, view, stream, &numbers, &plan, now)?;
        if let Some(content) = &mut change.content {
            content.scaled_ms = scaled;
        }
        Ok(change)
    };
    change_stream(context, stream, work_out).await?;
    let open = open_shards(&before).count();
    Ok(UpdateShardCountOutput::new(input, open))
}

/// Resharding requires a provisioned stream that is not already resharding.
fn check_changeable(view: &StreamView, stream: &StreamRef) -> Result<()> {
    if view.settings.mode == StreamMode::OnDemand {
        return Err(errors::stream_is_on_demand(stream));
    }
    super::check_active(view, stream)
}

/// Finds an open shard in a stream that can be resharded.
fn changeable<'a>(
    view: &'a StreamView,
    stream: &StreamRef,
    id: ShardId,
) -> Result<&'a ShardRecord> {
    check_changeable(view, stream)?;
    let found = view.shard(id.0);
    let (shard, _) = found.ok_or_else(|| errors::shard_to_change_not_found(id, stream))?;
    match shard.phase() {
        ShardPhase::Open => Ok(shard),
        _ => Err(errors::shard_is_closed(id, stream)),
    }
}

fn replace(
    context: &Context<'_>,
    view: &StreamView,
    stream: &StreamRef,
    parents: &[u32],
    plan: &[NewShard],
    now: Millis,
) -> Result<StreamChange> {
    let expiry = super::describe::expiry_time(context);
    let content = streams::without_expired(view.content(), view.retention(), expiry);
    let after = streams::reshard(&content, parents, plan, now);
    let (had, has) = (streams::open_count(&content), streams::open_count(&after));
    if has > SHARDS_MAX.max(had) {
        return Err(errors::too_many_shards(stream, had, has - had, SHARDS_MAX));
    }
    Ok(StreamChange { content: Some(after), settings: None })
}
