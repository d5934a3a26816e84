//! Stores the shards of Kinesis streams in the catalog, and records that a shard has closed.
//!
//! A stream may have thousands of shards, and resharding changes them one at a time. In memory, a
//! stream's record has all its shards. In checkpoints, each shard is a row of its own, and the
//! stream's row has neither shards nor partitions. So a checkpoint writes only the changed shards.

use std::collections::BTreeMap;

use raft_types::Millis;

use super::CatalogResources;
use crate::base::row::LoadError;
use crate::catalog::cluster::CatalogCluster;
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    CatalogAnswer, CatalogDone, CatalogRejection, EndShard, RejectionReason, ResourceKey,
    ResourceRecord, ResourceType, ShardRecord, StreamRecord,
};
use crate::scan::RowName;

/// The row of a shard.
#[derive(Clone, PartialEq, prost::Message)]
pub(in crate::catalog) struct ShardRow {
    #[prost(message, optional, tag = "1")]
    stream: Option<ResourceKey>,
    #[prost(message, optional, tag = "2")]
    shard: Option<ShardRecord>,
}

/// Whether the shards of a resource have their own rows.
pub(in crate::catalog) fn has_shard_rows(key: &ResourceKey) -> bool {
    key.resource_type() == ResourceType::Stream
}

impl CatalogCluster {
    /// Marks a shard as added, changed or removed, for the next delta.
    pub(super) fn touch_shard(&mut self, key: &ResourceKey, number: u32) {
        if has_shard_rows(key) {
            self.changes.touch(RowName::Shard(key.clone(), number));
        }
    }

    /// Marks all shards of a record as added or removed.
    pub(in crate::catalog) fn touch_shards(&mut self, record: &ResourceRecord) {
        if let (Some(key), Some(stream)) = (&record.key, &record.stream) {
            for shard in &stream.shards {
                self.touch_shard(key, shard.number);
            }
        }
    }

    /// Rejects too many shards. Also rejects unsorted shards, because loading would reorder them.
    pub(super) fn check_shards(
        &self,
        key: &ResourceKey,
        stream: &StreamRecord,
    ) -> Result<(), CatalogRejection> {
        let is_sorted = stream.shards.is_sorted_by(|a, b| a.number < b.number);
        let fits = stream.shards.len() <= StreamRecord::SHARDS_MAX;
        if fits && (is_sorted || !has_shard_rows(key)) {
            Ok(())
        } else {
            Err(rejection(RejectionReason::BadPlacement, &key.name))
        }
    }
}

impl CatalogResources {
    pub(in crate::catalog) fn end_shard(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        mut command: EndShard,
    ) -> CatalogResult {
        let key = command.key.take().unwrap_or_default();
        if let Some(stream) = &mut self.existing(&key)?.stream {
            let changed = stream.end_shard(&command, now);
            for shard in changed.iter().filter_map(|number| stream.shard(*number)) {
                cluster.touch_shard(&key, shard.number);
                if shard.group != 0 {
                    cluster.group_changed(shard.group);
                }
            }
            if !changed.is_empty() {
                self.changed(cluster, key);
            }
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    pub(in crate::catalog) fn shard_row(&self, key: &ResourceKey, number: u32) -> Option<ShardRow> {
        let shard = self.records.get(key)?.stream.as_ref()?.shard(number)?;
        Some(ShardRow { stream: Some(key.clone()), shard: Some(shard.clone()) })
    }

    /// The names of the shards' rows from `first` on. Their table is the last one.
    pub(in crate::catalog) fn shard_names_from<'a>(
        &'a self,

        first: &RowName,
    ) -> impl Iterator<Item = RowName> + use<'a> {
        let (first, number) = match first {
            RowName::Shard(key, number) => (key.clone(), *number),
            _ => (ResourceKey::default().with_type(ResourceType::Stream), 0),
        };
        let records = self.records.range(first.clone()..);
        let streams = records.take_while(|(key, _)| has_shard_rows(key));
        streams.flat_map(move |(key, record)| {
            let from = if *key == first { number } else { 0 };
            let shards = record.stream.iter().flat_map(|stream| &stream.shards);
            let shards = shards.skip_while(move |shard| shard.number < from);
            shards.map(|shard| RowName::Shard(key.clone(), shard.number))
        })
    }

    /// Returns the shards of a checkpoint to their streams, which are already loaded.
    pub(in crate::catalog) fn load_shards(&mut self, rows: Vec<ShardRow>) -> Result<(), LoadError> {
        let mut by_stream: BTreeMap<ResourceKey, Vec<ShardRecord>> = BTreeMap::new();
        for row in rows {
            by_stream.entry(row.stream.unwrap_or_default()).or_default().extend(row.shard);
        }
        let keys: Vec<ResourceKey> = by_stream.keys().cloned().collect();
        self.update_totals(&keys, u64::saturating_sub);
        for (key, mut shards) in by_stream {
            let missing = || LoadError::Damaged(format!("the stream {key} of a shard is missing"));
            let record = self.records.get_mut(&key).ok_or_else(missing)?;
            shards.sort_by_key(|shard| shard.number);
            let groups = shards.iter().map(|shard| shard.group);
            record.partitions = groups.filter(|group| *group != 0).collect();
            record.stream.as_mut().ok_or_else(missing)?.shards = shards;
        }
        self.update_totals(&keys, u64::saturating_add);
        Ok(())
    }
}

/// A stream's record without its shards and their groups.
pub(in crate::catalog) fn without_shards(record: &ResourceRecord) -> ResourceRecord {
    let mut record = record.clone();
    if let Some(stream) = &mut record.stream {
        (stream.shards, record.partitions) = (Vec::new(), Vec::new());
    }
    record
}

#[cfg(test)]
mod tests;
