//! Resharding logic: pure functions from a stream's current catalog record to its next one. The
//! caller writes the result with the version it was based on.

use std::collections::BTreeSet;

use api_kinesis::HashRange;
use api_kinesis::scaling::{NewShard, ParentShard};
use bytes::Bytes;
use raft::command::catalog::{ShardLineage, ShardPhase, ShardRecord, StreamRecord};
use raft::planted::{PlantedBug, planted};
use raft::types::Millis;

mod openings;
pub(crate) mod scaling;
#[cfg(test)]
mod tests;

pub(crate) use openings::openings;

/// Maximum open shards per stream.
pub(crate) const SHARDS_MAX: usize = 1_000;

/// The shards of a new stream.
pub(crate) fn first_shards(shards: usize, now: Millis) -> StreamRecord {
    let mut stream = StreamRecord::default();
    for range in HashRange::evenly(shards) {
        let shard = new_shard(&stream, &range, Vec::new(), ShardPhase::Open, now);
        add(&mut stream, shard);
    }
    stream
}

/// Whether shards are being replaced.
pub(crate) fn is_resharding(stream: &StreamRecord) -> bool {
    let is_changing =
        |shard: &ShardRecord| matches!(shard.phase(), ShardPhase::Awaited | ShardPhase::Closing);
    stream.shards.iter().any(is_changing)
}

/// Starts replacing shards according to `plan`. `open` has the shard numbers that the plan's
/// parents refer to. The parents accept records until their groups have closed.
pub(crate) fn reshard(
    before: &StreamRecord,
    open: &[u32],
    plan: &[NewShard],
    now: Millis,
) -> StreamRecord {
    let mut stream = before.clone();
    let first = stream.next_shard;
    let mut replaced = BTreeSet::new();
    for new in plan {
        let number = |parent: &ParentShard| match parent {
            ParentShard::Old(place) => open[*place],
            ParentShard::New(place) => first + *place as u32,
        };
        let parents = new.parents.iter().map(number).collect();
        let phase = if new.is_intermediate { ShardPhase::Closed } else { ShardPhase::Awaited };
        let shard = new_shard(&stream, &new.range, parents, phase, now);
        replaced.extend(shard.parents.iter().copied());
        add(&mut stream, shard);
    }
    for shard in &mut stream.shards {
        if replaced.contains(&shard.number) && shard.phase() == ShardPhase::Open {
            shard.set_phase(ShardPhase::Closing);
        }
    }
    stream
}

/// The number of open shards once all resharding has ended.
pub(crate) fn open_count(stream: &StreamRecord) -> usize {
    let phases = stream.shards.iter().map(ShardRecord::phase);
    phases.filter(|phase| matches!(phase, ShardPhase::Open | ShardPhase::Awaited)).count()
}

/// Removes expired shards.
pub(crate) fn without_expired(
    before: &StreamRecord,
    retention: Millis,
    now: Millis,
) -> StreamRecord {
    let mut stream = before.clone();
    let lineage = ShardLineage::of(before);
    stream.shards.retain(|shard| !lineage.has_expired(shard, retention, now));
    stream
}

/// A child is younger than its parents, so that its sequence numbers are greater.
fn new_shard(
    stream: &StreamRecord,
    range: &HashRange,
    parents: Vec<u32>,
    phase: ShardPhase,
    now: Millis,
) -> ShardRecord {
    let parent_born =
        |number: &u32| stream.shard(*number).map_or(0, |parent| parent.created_seconds + 1);
    let after_parents = parents.iter().map(parent_born).max().unwrap_or(0);
    let created_seconds = match after_parents {
        1.. if planted(PlantedBug::ChildAsOld) => after_parents - 1,
        _ => after_parents.max(now.0 / 1000),
    };
    ShardRecord {
        number: stream.next_shard,
        first_hash_key: Bytes::copy_from_slice(&range.first.to_bytes()),
        last_hash_key: Bytes::copy_from_slice(&range.last.to_bytes()),
        parents,
        created_seconds,
        phase: phase.into(),
        closed_ms: match phase {
            ShardPhase::Closed => now.0,
            _ => 0,
        },
        ..ShardRecord::default()
    }
}

fn add(stream: &mut StreamRecord, shard: ShardRecord) {
    stream.next_shard = shard.number + 1;
    stream.shards.push(shard);
}
