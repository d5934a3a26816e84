//! Creates and deletes resources of any type, together with the Raft groups that hold their data.
//!
//! One command changes both, so no resource lacks its groups and no group is orphaned. Creating an
//! existing resource succeeds if the given attributes match, as in SQS. A deleted name stays
//! reserved until its groups have closed (`cluster/closings.rs`), and longer for some types.

use raft_types::Millis;
use raft_types::planted::{POISON_QUEUE, PlantedBug, planted};

use super::functions::is_code_in_use;
use super::update::place_shards;
use super::{CatalogResources, ResourceAttributes, ResourceRules};
use crate::catalog::cluster::CatalogCluster;
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    CatalogAnswer, CatalogDone, CreateResource, RejectionReason, ResourceKey, ResourceRecord,
};
use crate::scan::RowName;

/// The most partitions that one command can create. No resource needs this many.
pub(super) const MAX_PARTITIONS: u32 = 1_024;

impl CatalogResources {
    pub(in crate::catalog) fn create(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: CreateResource,
    ) -> CatalogResult {
        let key = command.key.clone().unwrap_or_default();
        assert!(
            !planted(PlantedBug::PoisonPanics) || key.name != POISON_QUEUE,
            "a poisoned queue was created"
        );

        let is_cooling_down = !command.skips_cooldown && self.deleted_names.contains(&key);
        let earliest_birth = self.deleted_names.earliest_shard_seconds(&key);
        let (records, rules) = self.with_rules(&key);
        if let Some(existing) = records.get(&key) {
            return match_existing(existing, &command, rules);
        }
        if is_cooling_down || cluster.closings.reserves_name(&key) {
            return Err(rejection(RejectionReason::DeletedRecently, &key.name));
        }
        if cluster.nodes.is_empty() {
            return Err(rejection(RejectionReason::NoNodes, &key.name));
        }
        rules.check(records, &key, &command.complete)?;
        let partitions =
            if rules.has_groups() { command.partitions.clamp(1, MAX_PARTITIONS) } else { 0 };
        let (replicas, candidates) = (command.replicas, &command.candidates);
        let mut stream = command.stream;
        if let Some(stream) = &mut stream {
            stream.shards.truncate(MAX_PARTITIONS as usize);
            cluster.check_shards(&key, stream)?;
            for shard in &mut stream.shards {
                shard.created_seconds = shard.created_seconds.max(earliest_birth);
            }
        }
        let partitions = match &mut stream {
            Some(stream) => place_shards(cluster, &key, stream, &[], replicas, candidates),
            None => {
                (0..partitions).map(|_| cluster.place_group(&key, replicas, candidates)).collect()
            }
        };
        let record = ResourceRecord {
            key: Some(key.clone()),
            attributes: command.complete,
            tags: command.tags,
            created_ms: now.0,
            modified_ms: now.0,
            version: cluster.next_version(),
            partitions,
            growths: Vec::new(),
            stream,
        };
        cluster.changes.touch(RowName::Resource(key.clone()));
        cluster.touch_shards(&record);
        rules.changed(&key, &ResourceAttributes::new(), &record.attributes);
        records.insert(key, record.clone());
        Ok(CatalogAnswer::Resource(record))
    }

    pub(in crate::catalog) fn delete(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        key: ResourceKey,
    ) -> CatalogResult {
        if is_code_in_use(&self.records, &key) {
            return Err(rejection(RejectionReason::ResourceChanged, &key.name));
        }
        let (_, rules) = self.with_rules(&key);
        let companion = rules.dependent(&key);
        let answer = self.delete_one(cluster, now, key)?;
        if let Some(companion) = companion.filter(|key| self.records.contains_key(key)) {
            self.delete_one(cluster, now, companion)?;
        }
        Ok(answer)
    }

    fn delete_one(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        key: ResourceKey,
    ) -> CatalogResult {
        let (records, rules) = self.with_rules(&key);
        let Some(resource) = records.remove(&key) else {
            return Err(rejection(RejectionReason::NoSuchResource, &key.name));
        };
        rules.changed(&key, &resource.attributes, &Default::default());
        for row in rules.deleted(&key) {
            cluster.changes.touch(row);
        }
        let has_name_cooldown = rules.has_name_cooldown();
        cluster.touch_shards(&resource);
        for group in resource.partitions {
            cluster.delete_group(group);
        }
        cluster.changes.touch(RowName::Resource(key.clone()));
        let born = resource.stream.iter().flat_map(|stream| &stream.shards);
        let born = born.map(|shard| Millis(shard.created_seconds.saturating_mul(1_000)));
        let newest_shard_time = born.max();
        if has_name_cooldown || newest_shard_time.is_some() {
            cluster.changes.touch(RowName::DeletedName(key.clone()));
            self.deleted_names.insert(key, newest_shard_time.unwrap_or(now));
        }
        cluster.next_version();
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }
}

/// The existing resource, if it has the attributes that the caller gave (SQS compares only those).
fn match_existing(
    existing: &ResourceRecord,
    command: &CreateResource,
    rules: &dyn ResourceRules,
) -> CatalogResult {
    let same = |name: &str, value: &str| {
        let stored = existing.attributes.get(name).map_or("", String::as_str);
        rules.are_same(name, stored, value)
    };
    match command.given.iter().find(|(name, value)| !same(name, value)) {
        Some((name, _)) => Err(rejection(RejectionReason::ResourceDiffers, name)),
        None => Ok(CatalogAnswer::Resource(existing.clone())),
    }
}
