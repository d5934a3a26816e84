//! SetStream: a stream has other shards or consumers. What they are to be is worked out by whoever
//! asks; here only groups come and go with their shards.

use std::collections::BTreeSet;

use raft_types::Millis;

use super::Resources;
use super::create::MAX_PARTITIONS;
use crate::catalog::cluster::Cluster;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{
    CatalogAnswer, RefusalReason, ResourceKey, SetStream, ShardPhase, ShardRecord, StreamRecord,
};

impl Resources {
    pub(in crate::catalog) fn set_stream(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        command: SetStream,
    ) -> Answer {
        let key = command.key.unwrap_or_default();
        let resource = self.existing(&key)?;
        if resource.version != command.version {
            return Err(refusal(RefusalReason::ResourceChanged, &key.name));
        }
        if let Some(mut stream) = command.stream {
            if stream.shards.len() > MAX_PARTITIONS as usize {
                return Err(refusal(RefusalReason::BadPlacement, &key.name));
            }
            let before = std::mem::take(&mut resource.partitions);
            let shards = resource.stream.take().unwrap_or_default().shards;
            let (replicas, candidates) = (command.replicas, &command.candidates);
            resource.partitions =
                place_shards(cluster, &key, &mut stream, &before, replicas, candidates);
            wake_leaders(cluster, &shards, &stream.shards);
            let kept: BTreeSet<u64> = resource.partitions.iter().copied().collect();
            resource.stream = Some(stream);
            for group in before.into_iter().filter(|group| !kept.contains(group)) {
                cluster.delete_group(group);
            }
            self.changed(cluster, key.clone());
        }
        self.change_attributes(cluster, now, &key, command.changes);
        Ok(CatalogAnswer::Resource(self.existing(&key)?.clone()))
    }
}

/// Gives each shard a group that does not have one of `known`. Returns the groups of all. A shard
/// that is closed from the beginning never has records, and needs no group: it only stands between
/// others.
pub(super) fn place_shards(
    cluster: &mut Cluster,
    key: &ResourceKey,
    stream: &mut StreamRecord,
    known: &[u64],
    replicas: u32,
    candidates: &[u64],
) -> Vec<u64> {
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

/// The leader of a shard that is to close has to hear of it.
fn wake_leaders(cluster: &mut Cluster, before: &[ShardRecord], after: &[ShardRecord]) {
    let phase = |group| {
        before
            .iter()
            .find(|shard| shard.group == group)
            .map(|shard| shard.phase)
    };
    for shard in after {
        if phase(shard.group).is_some_and(|phase| phase != shard.phase) {
            cluster.group_changed(shard.group);
        }
    }
}
