//! Applies transactions, which change several IAM records atomically under optimistic concurrency.
//!
//! They keep IAM's rules out of the state machine. A node computes a change from its own replica of
//! the catalog, and sends the versions that it read. The catalog applies the change only if those
//! reads are still current.

use raft_types::Millis;

use super::CatalogResources;
use super::bounds::bounded_bytes;
use crate::catalog::cluster::CatalogCluster;
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    CatalogAnswer, CatalogRejection, CatalogTransaction, RECORD_BYTES_MAX, RangeRead,
    RejectionReason, ResourceKey, ResourceRecord, ResourceType,
};

impl CatalogResources {
    pub(in crate::catalog) fn transact(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: CatalogTransaction,
    ) -> CatalogResult {
        self.validate(&command)?;
        for key in command.deletes {
            if key.resource_type() == ResourceType::VideoStream && self.records.contains_key(&key) {
                self.delete(cluster, now, key)?;
            } else if self.records.remove(&key).is_some() {
                self.changed(cluster, key);
            }
        }
        for put in command.puts {
            let key = put.key.clone().unwrap_or_default();
            let record = ResourceRecord {
                key: put.key,
                attributes: put.attributes,
                tags: put.tags,
                created_ms: put.created_ms,
                modified_ms: now.0,
                ..ResourceRecord::default()
            };
            self.records.insert(key.clone(), record);
            self.changed(cluster, key);
        }
        Ok(CatalogAnswer::Resource(command.result.unwrap_or_default()))
    }

    fn validate(&self, command: &CatalogTransaction) -> Result<(), CatalogRejection> {
        let reject = |reason, key: &Option<ResourceKey>| {
            Err(rejection(reason, key.as_ref().map_or("", |key| &key.name)))
        };
        for read in &command.reads {
            let record = read.key.as_ref().and_then(|key| self.records.get(key));
            if record.map_or(0, |record| record.version) != read.version {
                return reject(RejectionReason::ResourceChanged, &read.key);
            }
        }
        if !command.ranges.iter().all(|range| self.is_range_valid(range)) {
            return Err(rejection(RejectionReason::ResourceChanged, "a range"));
        }
        match command.puts.iter().find(|put| bounded_bytes(put) > RECORD_BYTES_MAX) {
            Some(put) => reject(RejectionReason::RecordTooLarge, &put.key),
            None => Ok(()),
        }
    }

    /// Whether a range still meets its conditions. IAM's quotas bound the length of this scan.
    fn is_range_valid(&self, range: &RangeRead) -> bool {
        let first = range.first.clone().unwrap_or_default();
        let records = self.records.range(&first..).take_while(|(key, _)| {
            (key.resource_type, &key.account, &key.region)
                == (first.resource_type, &first.account, &first.region)
        });
        records.zip(1..).all(|((_, record), count)| {
            range.count_max.is_none_or(|max| count <= max)
                && range.version_max.is_none_or(|max| record.version <= max)
        })
    }
}
