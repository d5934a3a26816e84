//! The names of queues and streams that were deleted within the last minute.
//!
//! As in SQS, a queue's name cannot be reused during that time.
//!
//! A stream's name can be reused. Its tombstone has the creation time of its newest shard. Sequence
//! numbers contain that time in seconds, so the next stream's shards must start in a later second.

use std::collections::{BTreeMap, BTreeSet};

use raft_types::Millis;

use crate::command::catalog::{ResourceKey, ResourceType};

/// SQS rejects a queue's name for this long after its deletion.
const COOLDOWN: Millis = Millis(60 * 1000);

/// Deleted names and when they were deleted.
#[derive(Default)]
pub(in crate::catalog) struct NameTombstones {
    by_key: BTreeMap<ResourceKey, Millis>,
    by_time: BTreeSet<(Millis, ResourceKey)>,
    /// The number of names of each account. No entry is zero.
    by_account: BTreeMap<String, u64>,
}

impl NameTombstones {
    pub(super) fn len(&self) -> u64 {
        self.by_key.len() as u64
    }

    pub(super) fn len_of(&self, account: &str) -> u64 {
        self.by_account.get(account).copied().unwrap_or(0)
    }

    /// Whether a name may not be used again yet.
    pub(in crate::catalog) fn contains(&self, key: &ResourceKey) -> bool {
        key.resource_type() != ResourceType::Stream && self.by_key.contains_key(key)
    }

    /// The earliest creation time, in seconds, for the shards of a new stream with this name.
    pub(super) fn earliest_shard_seconds(&self, key: &ResourceKey) -> u64 {
        let born = self.get(key).filter(|_| key.resource_type() == ResourceType::Stream);
        born.map_or(0, |born| born.0 / 1_000 + 1)
    }

    /// When a name was deleted or, for a stream, when its newest shard was created.
    pub(in crate::catalog) fn get(&self, key: &ResourceKey) -> Option<Millis> {
        self.by_key.get(key).copied()
    }

    /// The names from `first` on, in order.
    pub(in crate::catalog) fn keys_from(
        &self,
        first: ResourceKey,
    ) -> impl Iterator<Item = &ResourceKey> {
        self.by_key.range(first..).map(|(key, _)| key)
    }

    pub(in crate::catalog) fn insert(&mut self, key: ResourceKey, deleted: Millis) {
        if let Some(before) = self.by_key.insert(key.clone(), deleted) {
            self.by_time.remove(&(before, key.clone()));
        } else {
            *self.by_account.entry(key.account.clone()).or_default() += 1;
        }
        self.by_time.insert((deleted, key));
    }

    /// Removes the tombstones that have expired, and returns their names.
    pub(in crate::catalog) fn expire(&mut self, now: Millis) -> Vec<ResourceKey> {
        let mut expired = Vec::new();
        while self.by_time.first().is_some_and(|(deleted, _)| deleted.after(COOLDOWN) <= now) {
            if let Some((_, key)) = self.by_time.pop_first() {
                self.by_key.remove(&key);
                match self.len_of(&key.account) {
                    0 | 1 => self.by_account.remove(&key.account),
                    names => self.by_account.insert(key.account.clone(), names - 1),
                };
                expired.push(key);
            }
        }
        expired
    }
}
