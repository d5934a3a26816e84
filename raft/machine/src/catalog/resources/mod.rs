//! The catalog's resources: queues, topics, streams, IAM users and all other named things.
//!
//! All types share one record, with a key, attributes, tags, and a Raft group for each partition.
//! So creating (`lifecycle`), changing (`update`) and limiting (`bounds`) are written once. The few
//! differences between types are behind the trait in `rules`.

use super::cluster::CatalogCluster;
use super::deliveries::DeliveryRules;
use super::queues::QueueRules;
use super::rejection;
use crate::command::catalog::{CatalogRejection, RejectionReason, ResourceKey, ResourceRecord};
use crate::scan::RowName;
use bounds::UsageTotals;
use rules::{DeliveryStreamRules, GrouplessRules};
use tombstones::NameTombstones;

mod bounds;
mod functions;
mod lifecycle;
mod mappings;
mod rules;
mod shards;
mod tombstones;
mod transaction;
mod update;

pub(super) use rules::{ResourceAttributes, ResourceRecords, ResourceRules};
pub(super) use shards::{has_shard_rows, without_shards};
pub use update::GROWTH_SPAN;

/// The records of all resources, and the rules for each type.
#[derive(Default)]
pub(super) struct CatalogResources {
    pub(super) records: ResourceRecords,
    pub(super) totals: UsageTotals,
    /// Recently deleted names.
    pub(super) deleted_names: NameTombstones,
    /// State that only queues have.
    pub(super) queues: QueueRules,
    deliveries: DeliveryRules,
    delivery_streams: DeliveryStreamRules,
    groupless: GrouplessRules,
    others: (),
    functions: functions::FunctionRules,
    function_events: functions::FunctionEventRules,
    mappings: mappings::MappingRules,
}

impl CatalogResources {
    /// Returns a resource's record, or the rejection for a missing resource.
    pub(super) fn existing(
        &mut self,
        key: &ResourceKey,
    ) -> Result<&mut ResourceRecord, CatalogRejection> {
        let resource = self.records.get_mut(key);
        resource.ok_or_else(|| rejection(RejectionReason::NoSuchResource, &key.name))
    }

    /// Gives a changed record a new version, and marks it for the next delta.
    fn changed(&mut self, cluster: &mut CatalogCluster, key: ResourceKey) {
        let version = cluster.next_version();
        if let Some(resource) = self.records.get_mut(&key) {
            resource.version = version;
        }
        cluster.changes.touch(RowName::Resource(key));
    }

    /// Restores a record from a checkpoint.
    pub(super) fn load(&mut self, record: ResourceRecord) {
        let key = record.key.clone().unwrap_or_default();
        let (records, rules) = self.with_rules(&key);
        rules.changed(&key, &ResourceAttributes::new(), &record.attributes);
        records.insert(key.clone(), record);
        self.update_totals(&[key], u64::saturating_add);
    }
}
