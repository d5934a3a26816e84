//! How the shards of a Kinesis stream succeed each other when they are split or merged.
//!
//! A child shard opens only after all its ancestors have closed, which keeps each key's records in
//! order. Parents close at different times, but clients must always see one open shard for each
//! hash key. This module computes that view. An *intermediate* shard is created closed, without a
//! group, and only links parents to children.
//!
//! Nothing here takes quadratic time, because a stream may have a year's closed shards.

use std::collections::BTreeSet;

use raft_types::Millis;

use super::streams::{EndShard, ShardPhase, ShardRecord, StreamRecord};

/// The state of a stream's shards as clients see it.
#[derive(Default)]
pub struct ShardLineage {
    unopened: BTreeSet<u32>,
    parents_of_unopened: BTreeSet<u32>,
}

impl ShardLineage {
    pub fn of(stream: &StreamRecord) -> ShardLineage {
        let mut lineage = ShardLineage::default();
        for shard in &stream.shards {
            let has_opened = match shard.phase() {
                ShardPhase::Awaited => false,
                ShardPhase::Closed if shard.group == 0 => lineage.may_open(stream, shard),
                _ => true,
            };
            if !has_opened {
                lineage.unopened.insert(shard.number);
                lineage.parents_of_unopened.extend(&shard.parents);
            }
        }
        lineage
    }

    /// Whether a shard is or was open, which makes it visible to clients. An intermediate shard
    /// counts once its ancestors have closed.
    pub fn has_opened(&self, shard: &ShardRecord) -> bool {
        !self.unopened.contains(&shard.number)
    }

    /// Whether clients see a shard as open. A closed one counts as open until its children open, so
    /// each hash key always has exactly one open shard. The Kinesis Producer Library would assign
    /// keys in a gap to the next shard, where the Kinesis Client Library does not accept them.
    pub fn is_open(&self, shard: &ShardRecord) -> bool {
        self.has_opened(shard) && !self.has_ended(shard)
    }

    /// Whether a shard has ended and all its records are past retention.
    pub fn has_expired(&self, shard: &ShardRecord, retention: Millis, now: Millis) -> bool {
        Millis(shard.closed_ms).after(retention) <= now && self.has_ended(shard)
    }

    /// Whether a shard is closed, and its children have taken its place.
    fn has_ended(&self, shard: &ShardRecord) -> bool {
        shard.phase() == ShardPhase::Closed && !self.parents_of_unopened.contains(&shard.number)
    }

    /// Whether all of a shard's ancestors are closed.
    fn may_open(&self, stream: &StreamRecord, shard: &ShardRecord) -> bool {
        let mut parents = shard.parents.iter().filter_map(|number| stream.shard(*number));
        parents.all(|parent| parent.phase() == ShardPhase::Closed && self.has_opened(parent))
    }
}

impl StreamRecord {
    pub fn shard(&self, number: u32) -> Option<&ShardRecord> {
        let index = self.shards.binary_search_by_key(&number, |shard| shard.number);
        self.shards.get(index.ok()?)
    }

    /// Finds the shard with this group by binary search. Group ids rise with shard numbers, but
    /// intermediate shards have no group.
    pub fn shard_of_group(&self, group: u64) -> Option<&ShardRecord> {
        let mut rest = &self.shards[..];
        while !rest.is_empty() {
            let (low, high) = rest.split_at(rest.len() / 2);
            rest = match high.iter().find(|shard| shard.group != 0) {
                Some(shard) if shard.group == group => return Some(shard),
                Some(shard) if shard.group < group => &high[1..],
                _ => low,
            };
        }
        None
    }

    /// Closes a closing shard, and opens the children whose ancestors are all closed. Returns the
    /// numbers of the changed shards.
    pub fn end_shard(&mut self, end: &EndShard, now: Millis) -> BTreeSet<u32> {
        let before = ShardLineage::of(self);
        let shard = self.shards.iter_mut().rfind(|shard| shard.group == end.group);
        let Some(shard) = shard.filter(|shard| shard.phase() == ShardPhase::Closing) else {
            return BTreeSet::new();
        };
        shard.set_phase(ShardPhase::Closed);
        shard.records = end.records;
        shard.last_arrived_ms = end.last_arrived_ms;
        shard.closed_ms = now.0;
        let mut changed = BTreeSet::from([shard.number]);

        let closed = ShardLineage::of(self);
        for index in 0..self.shards.len() {
            let shard = &self.shards[index];
            if shard.phase() == ShardPhase::Awaited && closed.may_open(self, shard) {
                changed.insert(shard.number);
                self.shards[index].set_phase(ShardPhase::Open);
            }
        }
        // A shard's retention counts from when its children take its place.
        let after = ShardLineage::of(self);
        for shard in &mut self.shards {
            if after.has_ended(shard) && !before.has_ended(shard) {
                shard.closed_ms = now.0;
                changed.insert(shard.number);
            }
        }
        changed
    }

    /// The shards that `other` lacks, or has in another state.
    pub(crate) fn shards_differing_from<'a>(
        &'a self,
        other: &'a StreamRecord,
    ) -> impl Iterator<Item = &'a ShardRecord> {
        let shards = self.shards.iter();
        shards.filter(|shard| other.shard(shard.number) != Some(shard))
    }
}
