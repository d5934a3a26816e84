//! Resharding logic: pure functions from a stream's current catalog record to its next one. The
//! caller writes the result with the version it was based on.

use api_kinesis::HashRange;
use api_kinesis::scaling::{NewShard, Parent};
use bytes::Bytes;
use raft::command::catalog::{ShardPhase, ShardRecord, StreamRecord};
use raft::command::shard::Span;
use raft::planted::{Bug, planted};
use raft::types::Millis;

mod openings;
pub(crate) mod scaling;
#[cfg(test)]
mod tests;

pub(crate) use openings::openings;

/// Maximum shards per stream, including closed ones.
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
    for new in plan {
        let number = |parent: &Parent| match parent {
            Parent::Old(place) => open[*place],
            Parent::New(place) => first + *place as u32,
        };
        let parents = new.parents.iter().map(number).collect();
        let phase = match new.is_passing {
            true => ShardPhase::Closed,
            false => ShardPhase::Awaited,
        };
        let shard = new_shard(&stream, &new.range, parents, phase, now);
        for parent in &mut stream.shards {
            if shard.parents.contains(&parent.number) && parent.phase() == ShardPhase::Open {
                parent.set_phase(ShardPhase::Closing);
            }
        }
        add(&mut stream, shard);
    }
    stream
}

/// Records that a shard's group has closed with `span`. Opens the children whose ancestors are all
/// closed.
pub(crate) fn close(before: &StreamRecord, group: u64, span: &Span, now: Millis) -> StreamRecord {
    let mut stream = before.clone();
    let closing = stream.shards.iter_mut().find(|shard| shard.group == group);
    if let Some(shard) = closing.filter(|shard| shard.phase() != ShardPhase::Closed) {
        shard.set_phase(ShardPhase::Closed);
        shard.records = span.end;
        shard.last_arrived_ms = span.last_arrived_ms;
        shard.closed_ms = now.0;
    }
    let is_ready = |shard: &ShardRecord| {
        shard.phase() == ShardPhase::Awaited && ancestors_are_closed(&stream, shard)
    };
    let ready = stream.shards.iter().filter(|shard| is_ready(shard));
    let ready: Vec<u32> = ready.map(|shard| shard.number).collect();
    for shard in &mut stream.shards {
        if ready.contains(&shard.number) {
            shard.set_phase(ShardPhase::Open);
        }
    }
    // A shard's retention counts from when its children take its place.
    let ends_now =
        |(was, is): (&ShardRecord, &ShardRecord)| has_ended(&stream, is) && !has_ended(before, was);
    let ending: Vec<bool> = before.shards.iter().zip(&stream.shards).map(ends_now).collect();
    for (shard, _) in stream.shards.iter_mut().zip(ending).filter(|(_, ends)| *ends) {
        shard.closed_ms = now.0;
    }
    stream
}

fn ancestors_are_closed(stream: &StreamRecord, shard: &ShardRecord) -> bool {
    let shards = stream.shards.iter();
    let mut parents = shards.filter(|other| shard.parents.contains(&other.number));
    parents.all(|parent| {
        parent.phase() == ShardPhase::Closed
            && (parent.group != 0 || ancestors_are_closed(stream, parent))
    })
}

/// Whether a shard is or was open, which makes it visible to clients. An intermediate shard counts
/// once its ancestors have closed.
pub(crate) fn has_opened(stream: &StreamRecord, shard: &ShardRecord) -> bool {
    match shard.phase() {
        ShardPhase::Awaited => false,
        ShardPhase::Closed if shard.group == 0 => ancestors_are_closed(stream, shard),
        _ => true,
    }
}

/// Whether clients see a shard as open. A closed one counts as open until its children open, so
/// each hash key always has exactly one open shard. The Kinesis Producer Library would assign keys
/// in a gap to the next shard, where the Kinesis Client Library does not accept them.
pub(crate) fn is_open(stream: &StreamRecord, shard: &ShardRecord) -> bool {
    has_opened(stream, shard) && !has_ended(stream, shard)
}

/// Whether a shard is closed, and its children have taken its place.
fn has_ended(stream: &StreamRecord, shard: &ShardRecord) -> bool {
    let shards = stream.shards.iter();
    let mut children = shards.filter(|child| child.parents.contains(&shard.number));
    shard.phase() == ShardPhase::Closed && children.all(|child| has_opened(stream, child))
}

/// Whether a shard has ended and all its records are past retention.
pub(crate) fn has_expired(
    stream: &StreamRecord,
    shard: &ShardRecord,
    retention: Millis,
    now: Millis,
) -> bool {
    Millis(shard.closed_ms).after(retention) <= now && has_ended(stream, shard)
}

/// Removes expired shards.
pub(crate) fn without_expired(
    before: &StreamRecord,
    retention: Millis,
    now: Millis,
) -> StreamRecord {
    let mut stream = before.clone();
    stream
        .shards
        .retain(|shard| !has_expired(before, shard, retention, now));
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
    let parent_born = |number: &u32| {
        let parent = stream.shards.iter().find(|shard| shard.number == *number);
        parent.map_or(0, |parent| parent.born_seconds + 1)
    };
    let after_parents = parents.iter().map(parent_born).max().unwrap_or(0);
    let born_seconds = match after_parents {
        1.. if planted(Bug::ChildAsOld) => after_parents - 1,
        _ => after_parents.max(now.0 / 1000),
    };
    ShardRecord {
        number: stream.next_shard,
        first_hash_key: Bytes::copy_from_slice(&range.first.to_bytes()),
        last_hash_key: Bytes::copy_from_slice(&range.last.to_bytes()),
        parents,
        born_seconds,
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
