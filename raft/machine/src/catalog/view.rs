//! Read-only queries on the catalog: nodes, resources, groups, quotas and move tasks.
//!
//! The rest of a node reads the catalog through these methods. Each node queries its own replica,
//! without a log entry, so an answer may lag behind the leader's state.

use std::ops::Bound;

use raft_types::{GroupId, NodeId};

use super::{Catalog, TypesVersion};
use crate::base::idempotency;
use crate::command::catalog::{
    AccountLimit, CatalogAnswer, GroupRecord, NodeRecord, QuotaKind, ResourceKey, ResourceRecord,
    ResourceType,
};
use crate::command::move_tasks::MoveTask;
use crate::feature_level::FeatureLevel;

impl Catalog {
    /// The cluster's feature level.
    pub fn level(&self) -> FeatureLevel {
        self.cluster.level
    }

    /// Rises with every visible change.
    pub fn version(&self) -> u64 {
        self.cluster.changes.version
    }

    /// Like [`Catalog::version`], for a cache that depends only on records of these types.
    pub fn version_of(&self, types: &[ResourceType]) -> TypesVersion {
        let all = &self.cluster.changes;
        let changes = types.iter().filter_map(|of| all.by_type.get(&i32::from(*of)));
        TypesVersion { loaded: all.loaded, changes: changes.sum() }
    }

    pub fn node(&self, id: NodeId) -> Option<&NodeRecord> {
        self.cluster.nodes.get(&id.0)
    }

    /// All nodes, by id.
    pub fn nodes(&self) -> impl Iterator<Item = &NodeRecord> {
        self.cluster.nodes.values()
    }

    pub fn is_draining(&self, id: u64) -> bool {
        self.cluster.is_draining(id)
    }

    /// Whether a node was removed from the cluster.
    pub fn is_removed(&self, id: u64) -> bool {
        self.cluster.is_removed(id)
    }

    /// The number of nodes that were removed from the cluster.
    pub fn removed_node_count(&self) -> usize {
        self.cluster.standings.values().filter(|standing| standing.removed).count()
    }

    /// Changes whenever a group's placement may have changed. Not comparable across restarts.
    pub fn placement_changes(&self) -> u64 {
        self.cluster.placements
    }

    pub fn resource(&self, key: &ResourceKey) -> Option<&ResourceRecord> {
        self.resources.records.get(key)
    }

    /// The usage of a quota in the account and region of `key`.
    pub fn used(&self, key: &ResourceKey, quota: QuotaKind) -> u64 {
        self.resources.totals.used(key, quota)
    }

    /// The accounts that own records.
    pub fn accounts(&self) -> impl Iterator<Item = &String> {
        self.resources.totals.by_account.keys()
    }

    /// The memory that an account's records take on each node.
    pub fn account_bytes(&self, account: &str) -> u64 {
        self.resources.account_bytes(account)
    }

    /// The limit that an operator has set for an account, in place of the default.
    pub fn account_limit(&self, account: &str, limit: AccountLimit) -> Option<u64> {
        self.resources.account_limit(account, limit)
    }

    /// Lists the resources with the type, account and region of `first`, and with its name as a
    /// prefix. They are sorted by name, and start after `after`.
    pub fn resources<'a>(
        &'a self,
        first: &'a ResourceKey,
        after: Option<&'a str>,
    ) -> impl Iterator<Item = &'a ResourceRecord> {
        let start = match after.filter(|after| *after >= first.name.as_str()) {
            Some(after) => Bound::Excluded(ResourceKey { name: after.to_owned(), ..first.clone() }),
            None => Bound::Included(first.clone()),
        };
        let from = self.resources.records.range((start, Bound::Unbounded));
        let wanted = move |key: &ResourceKey| {
            (key.resource_type, &key.account, &key.region)
                == (first.resource_type, &first.account, &first.region)
                && key.name.starts_with(&first.name)
        };
        from.take_while(move |(key, _)| wanted(key)).map(|(_, resource)| resource)
    }

    /// The names of the queues that use `target` as their dead-letter queue, starting after
    /// `after`. They all have the target's account and region.
    pub fn dead_letter_sources<'a>(
        &'a self,
        target: &ResourceKey,
        after: Option<&'a str>,
    ) -> impl Iterator<Item = &'a str> {
        self.resources.queues.dead_letter_sources.of(target, after)
    }

    /// All resources of a type, by account, region and name.
    pub fn all(&self, resource_type: ResourceType) -> impl Iterator<Item = &ResourceRecord> {
        self.all_from(ResourceKey::default().with_type(resource_type))
    }

    /// The resources of the type of `first`, from `first` on.
    pub fn all_from(&self, first: ResourceKey) -> impl Iterator<Item = &ResourceRecord> {
        let number = first.resource_type;
        let from = self.resources.records.range(first..);
        from.take_while(move |(key, _)| key.resource_type == number).map(|(_, resource)| resource)
    }

    /// The resources of all types, in order, from the key `first` on.
    pub fn resources_from(&self, first: &ResourceKey) -> impl Iterator<Item = &ResourceRecord> {
        self.resources.records.range(first..).map(|(_, record)| record)
    }

    /// The record in the cached reply to the command with this idempotency key, if there is one.
    pub fn cached_record(&self, invocation: &[u8]) -> Option<ResourceRecord> {
        match self.invocations.get(&idempotency::key(invocation)?)?.answer {
            CatalogAnswer::Resource(record) => Some(record),
            _ => None,
        }
    }

    pub fn group(&self, id: GroupId) -> Option<&GroupRecord> {
        self.cluster.groups.get(&id.0)
    }

    /// Whether a group of this id existed and was deleted. Ids are never reused.
    pub fn was_deleted(&self, id: GroupId) -> bool {
        id.0 < self.cluster.next_group
            && id != GroupId::CATALOG
            && !self.cluster.groups.contains_key(&id.0)
    }

    /// All groups, by number.
    pub fn groups(&self) -> impl Iterator<Item = &GroupRecord> {
        self.cluster.groups.values()
    }

    /// The groups from a number on, in order.
    pub fn groups_from(&self, first: GroupId) -> impl Iterator<Item = &GroupRecord> {
        self.cluster.groups.range(first.0..).map(|(_, record)| record)
    }

    /// Whether a deleted resource's name cannot be reused yet.
    pub fn is_name_reserved(&self, key: &ResourceKey) -> bool {
        self.resources.deleted_names.contains(key) || self.is_closing(key)
    }

    /// Whether the groups of a deleted resource with this name may still act.
    pub fn is_closing(&self, key: &ResourceKey) -> bool {
        self.cluster.closings.reserves_name(key)
    }

    /// The deleted groups that `node` has not yet reported as closed, in ascending order.
    pub fn to_close(&self, node: u64) -> impl Iterator<Item = u64> {
        self.cluster.closings.of_node(node)
    }

    /// The number of times that the catalog was recovered.
    pub fn epoch(&self) -> u64 {
        self.cluster.epoch
    }

    /// The highest level that all nodes know, and the nodes on which an operator holds the level.
    pub fn level_of_nodes(&self) -> (FeatureLevel, Vec<u64>) {
        self.cluster.level_of_nodes()
    }

    pub fn move_task(&self, number: u64) -> Option<&MoveTask> {
        self.resources.queues.move_tasks.get(number)
    }

    /// The move tasks that have not ended, by number.
    pub fn active_move_tasks(&self) -> impl Iterator<Item = &MoveTask> {
        self.resources.queues.move_tasks.active()
    }

    /// The number of the move task that still has work in a partition. A queue has at most one
    /// active task.
    pub fn move_task_in(&self, partition: GroupId) -> Option<u64> {
        let queue = self.group(partition)?.resource.as_ref()?;
        let task = self.move_tasks_of(queue).find(|task| task.is_active())?;
        let mut left = task.parts.iter().filter(|part| !part.ended);
        left.any(|part| part.group == partition.0).then_some(task.number)
    }

    /// The last ten move tasks of a queue, the latest first.
    pub fn move_tasks_of<'a>(
        &'a self,
        source: &ResourceKey,
    ) -> impl Iterator<Item = &'a MoveTask> + use<'a> {
        self.resources.queues.move_tasks.of(source)
    }
}
