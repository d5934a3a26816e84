//! The catalog's resources: queues, topics, streams, IAM users and all other named things.
//!
//! All types share one record, with a key, attributes, tags, and a Raft group for each partition.
//! So creating (`lifecycle`), changing (`update`) and limiting (`bounds`) are written once. The few
//! differences between types are behind the trait in `rules`.

use super::cluster::Cluster;
use super::deliveries::Deliveries;
use super::queues::Queues;
use super::rejection;
use crate::command::catalog::{CatalogRejection, RejectionReason, ResourceKey, ResourceRecord};
use crate::scan::RowName;
use bounds::Totals;
use rules::{DeliveryStreams, Signers};
use tombstones::Tombstones;

mod bounds;
mod functions;
mod lifecycle;
mod mappings;
mod rules;
mod shards;
mod tombstones;
mod transaction;
mod update;

pub(super) use rules::{Attributes, Records, Rules};
pub(super) use shards::{has_shard_rows, without_shards};
pub use update::GROWTH_SPAN;

/// The records of all resources, and the rules for each type.
#[derive(Default)]
pub(super) struct Resources {
    pub(super) records: Records,
    pub(super) totals: Totals,
    /// Recently deleted names.
    pub(super) deleted_names: Tombstones,
    /// State that only queues have.
    pub(super) queues: Queues,
    deliveries: Deliveries,
    delivery_streams: DeliveryStreams,
    signers: Signers,
    others: (),
    functions: functions::Functions,
    function_events: functions::Events,
    mappings: mappings::Mappings,
}

impl Resources {
    /// Returns a resource's record, or the rejection for a missing resource.
    pub(super) fn existing(
        &mut self,
        key: &ResourceKey,
    ) -> Result<&mut ResourceRecord, CatalogRejection> {
        let resource = self.records.get_mut(key);
        resource.ok_or_else(|| rejection(RejectionReason::NoSuchResource, &key.name))
    }

    /// Gives a changed record a new version, and marks it for the next delta.
    fn changed(&mut self, cluster: &mut Cluster, key: ResourceKey) {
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
        rules.changed(&key, &Attributes::new(), &record.attributes);
        records.insert(key.clone(), record);
        self.count(&[key], u64::saturating_add);
    }
}
