//! Applies the commands that change an existing resource: its attributes, partitions, shards or
//! tags.
//!
//! `AddPartitions` leaves messages where they are. A call's partition depends on the partition
//! count, so the record keeps earlier counts. A retry can then find its first attempt's partition.
//!
//! `SetStream` takes shards that its caller computed, and only creates and deletes their groups.
//! Tagging is atomic and leaves `modified_ms` unchanged.

use std::collections::{BTreeMap, BTreeSet};

use raft_types::Millis;

use super::lifecycle::MAX_PARTITIONS;
use super::{CatalogResources, ResourceAttributes, without_shards};
use crate::catalog::cluster::CatalogCluster;
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    AddPartitions, CatalogAnswer, CatalogDone, PartitionGrowth, RejectionReason, ResourceKey,
    SetAttributes, SetStream, ShardPhase, ShardRecord, StreamRecord, TagResource, UntagResource,
};

/// How long a growth is recorded: far longer than any retry or clock skew.
pub const GROWTH_SPAN: Millis = Millis(60 * 60 * 1000);

impl CatalogResources {
    pub(in crate::catalog) fn set_attributes(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: SetAttributes,
    ) -> CatalogResult {
        let key = command.key.unwrap_or_default();
        let version = self.existing(&key)?.version;
        if command.version != 0 && command.version != version {
            return Err(rejection(RejectionReason::ResourceChanged, &key.name));
        }
        let (records, rules) = self.with_rules(&key);
        rules.check(records, &key, &command.changes)?;
        self.change_attributes(cluster, now, &key, command.changes);
        Ok(CatalogAnswer::Resource(self.existing(&key)?.clone()))
    }

    /// Changes a resource's attributes, and updates its version and the state derived from them.
    pub(in crate::catalog) fn change_attributes(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        key: &ResourceKey,
        changes: ResourceAttributes,
    ) {
        let (records, rules) = self.with_rules(key);
        let Some(resource) = records.get_mut(key) else {
            return;
        };
        let before = resource.attributes.clone();
        if change(&mut resource.attributes, changes) {
            rules.changed(key, &before, &resource.attributes);
            resource.modified_ms = now.0;
            self.changed(cluster, key.clone());
        }
    }

    pub(in crate::catalog) fn add_partitions(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: AddPartitions,
    ) -> CatalogResult {
        let key = command.key.unwrap_or_default();
        let may_grow = self.with_rules(&key).1.may_grow(&key);
        let resource = self.existing(&key)?;
        let had = resource.partitions.len() as u32;
        let wanted = command.wanted.min(MAX_PARTITIONS);
        // If the count differs from what the caller saw, another call has already added partitions.
        if had == command.seen && may_grow && wanted > had {
            resource.growths.retain(|growth| Millis(growth.at_ms).after(GROWTH_SPAN) > now);
            resource.growths.push(PartitionGrowth { partitions: had, at_ms: now.0 });
            let new = (had..wanted)
                .map(|_| cluster.place_group(&key, command.replicas, &command.candidates));
            resource.partitions.extend(new);
            self.changed(cluster, key.clone());
        }
        Ok(CatalogAnswer::Resource(self.existing(&key)?.clone()))
    }

    pub(in crate::catalog) fn set_stream(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: SetStream,
    ) -> CatalogResult {
        let key = command.key.clone().unwrap_or_default();
        let resource = self.existing(&key)?;
        if resource.version != command.version {
            return Err(rejection(RejectionReason::ResourceChanged, &key.name));
        }
        if let Some(mut stream) = command.content(resource) {
            cluster.check_shards(&key, &stream)?;
            let before = std::mem::take(&mut resource.partitions);
            let old = resource.stream.take().unwrap_or_default();
            let (replicas, candidates) = (command.replicas, &command.candidates);
            resource.partitions =
                place_shards(cluster, &key, &mut stream, &before, replicas, candidates);
            wake_leaders(cluster, &old.shards, &stream.shards);
            for shard in
                old.shards_differing_from(&stream).chain(stream.shards_differing_from(&old))
            {
                cluster.touch_shard(&key, shard.number);
            }
            let kept: BTreeSet<u64> = resource.partitions.iter().copied().collect();
            resource.stream = Some(stream);
            for group in before.into_iter().filter(|group| !kept.contains(group)) {
                cluster.delete_group(group);
            }
            self.changed(cluster, key.clone());
        }
        self.change_attributes(cluster, now, &key, command.changes);
        let record = self.existing(&key)?;
        Ok(CatalogAnswer::Resource(if command.is_partial {
            without_shards(record)
        } else {
            record.clone()
        }))
    }

    pub(in crate::catalog) fn tag(
        &mut self,
        cluster: &mut CatalogCluster,
        command: TagResource,
    ) -> CatalogResult {
        let key = command.key.unwrap_or_default();
        let resource = self.existing(&key)?;
        let mut tags = resource.tags.clone();
        tags.extend(command.tags);
        if tags.len() > command.tags_max as usize {
            return Err(rejection(RejectionReason::TooManyTags, &key.name));
        }
        if tags != resource.tags {
            resource.tags = tags;
            self.changed(cluster, key);
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    pub(in crate::catalog) fn untag(
        &mut self,
        cluster: &mut CatalogCluster,
        command: UntagResource,
    ) -> CatalogResult {
        let key = command.key.unwrap_or_default();
        let resource = self.existing(&key)?;
        let before = resource.tags.len();
        for tag in &command.tag_keys {
            resource.tags.remove(tag);
        }
        if resource.tags.len() != before {
            self.changed(cluster, key);
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }
}

/// Sets attributes, and removes those whose new value is empty. Returns whether anything changed.
pub(super) fn change(attributes: &mut ResourceAttributes, changes: ResourceAttributes) -> bool {
    let mut changed = false;
    for (name, value) in changes {
        changed |= if value.is_empty() {
            attributes.remove(&name).is_some()
        } else {
            attributes.insert(name, value.clone()).as_ref() != Some(&value)
        };
    }
    changed
}

/// Creates a group for each shard whose group is not in `known`. Returns the groups of all shards.
/// A shard that is created closed only links parents to children, so it gets no group.
pub(super) fn place_shards(
    cluster: &mut CatalogCluster,
    key: &ResourceKey,
    stream: &mut StreamRecord,
    known: &[u64],
    replicas: u32,
    candidates: &[u64],
) -> Vec<u64> {
    let known: BTreeSet<u64> = known.iter().copied().collect();
    let shards = stream.shards.iter_mut().filter_map(|shard| {
        if !known.contains(&shard.group) {
            shard.group = match shard.phase() {
                ShardPhase::Closed => 0,
                _ => cluster.place_group(key, replicas, candidates),
            };
        }
        (shard.group != 0).then_some(shard.group)
    });
    shards.collect()
}

/// Wakes the leader of each shard whose phase changed, so that a closing shard gets closed.
fn wake_leaders(cluster: &mut CatalogCluster, before: &[ShardRecord], after: &[ShardRecord]) {
    let phases = BTreeMap::from_iter(before.iter().map(|shard| (shard.group, shard.phase)));
    for shard in after {
        if phases.get(&shard.group).is_some_and(|phase| *phase != shard.phase) {
            cluster.group_changed(shard.group);
        }
    }
}
