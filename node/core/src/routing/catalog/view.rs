//! A resource prepared for requests: its record, its parsed attributes and the nodes of its
//! partitions.
//!
//! Parsing attributes and compiling a policy cost too much to repeat for each request. So a view is
//! built once and cached (`views.rs`). Each use compares a few version numbers with the catalog,
//! and the view is rebuilt if the record has changed or a partition has moved.

use std::ops::Deref;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use api_wire::arn::Arn;
use raft::command::catalog::{GroupRecord, ResourceKey, ResourceRecord, ResourceType};
use raft::machine::catalog::{Catalog, GROWTH_SPAN};
use raft::types::{GroupId, Millis, NodeId};

use super::CatalogView;
use crate::access::PolicyTarget;

/// The parsed attributes of one resource type. A resource key names its type, so each key maps to
/// one implementation.
pub trait ParsedResource: Send + Sync + 'static {
    const TYPE: ResourceType;

    /// Parses the record's attributes.
    fn parse(record: &ResourceRecord) -> Self;
}

/// A resource prepared for requests. Dereferences to its parsed attributes.
pub struct ResourceView<R> {
    pub record: ResourceRecord,
    /// The partitions, in the order of their group ids.
    pub partitions: Vec<Partition>,
    parsed: R,
    /// The policy and tags, compiled at first use because the catalog is locked while a view is
    /// built.
    target: OnceLock<Arc<PolicyTarget>>,
    /// Each partition's placement version, and the version that has been carried out.
    placement_versions: Vec<(u64, u64)>,
    /// The value of [`Catalog::placement_changes`] when this view was last validated.
    placements: AtomicU64,
    /// The value of [`Catalog::version`] when the record was last found unchanged.
    checked_version: AtomicU64,
}

/// A partition of a resource.
#[derive(Clone)]
pub struct Partition {
    pub group: GroupId,
    /// The nodes that have a replica, or may still have one.
    pub replicas: Arc<[NodeId]>,
    /// The resource that the partition belongs to.
    pub owner: Arc<ResourceIncarnation>,
}

/// Identifies one resource among those that have had the same name, by its time of creation.
pub struct ResourceIncarnation {
    key: ResourceKey,
    created_ms: u64,
}

impl ResourceIncarnation {
    /// Whether this node knows that the resource was deleted, and that another one has its name.
    pub fn is_replaced(&self, catalog: &CatalogView) -> bool {
        let created = catalog.read(|c| c.resource(&self.key).map(|record| record.created_ms));
        created.is_some_and(|created_ms| created_ms != self.created_ms)
    }
}

impl<R> Deref for ResourceView<R> {
    type Target = R;

    fn deref(&self) -> &R {
        &self.parsed
    }
}

impl<R: ParsedResource> ResourceView<R> {
    pub(super) fn of(catalog: &Catalog, key: &ResourceKey) -> Option<ResourceView<R>> {
        let record = catalog.resource(key)?.clone();
        if key.resource_type != i32::from(R::TYPE) {
            return None;
        }
        let owner =
            Arc::new(ResourceIncarnation { key: key.clone(), created_ms: record.created_ms });
        let partitions = record.partitions.iter().map(|group| Partition {
            owner: owner.clone(),
            group: GroupId(*group),
            replicas: catalog
                .group(GroupId(*group))
                .map_or_else(|| Arc::from([]), |group| replicas(group).into()),
        });
        Some(ResourceView {
            partitions: partitions.collect(),
            parsed: R::parse(&record),
            target: OnceLock::new(),
            placement_versions: places(catalog, &record),
            placements: AtomicU64::new(catalog.placement_changes()),
            checked_version: AtomicU64::new(catalog.version()),
            record,
        })
    }

    /// Whether this view still matches the catalog.
    pub(super) fn is_current(&self, catalog: &CatalogView) -> bool {
        let (is_same, placements) =
            catalog.read(|c| (self.has_record_of(c), c.placement_changes()));
        is_same
            && (self.placements.load(Ordering::Relaxed) == placements
                || self.is_placement_current(catalog))
    }

    /// Whether the record is unchanged. It is looked up only once after each change of the catalog.
    fn has_record_of(&self, catalog: &Catalog) -> bool {
        if self.checked_version.load(Ordering::Relaxed) == catalog.version() {
            return true;
        }
        let record = self.record.key.as_ref().and_then(|key| catalog.resource(key));
        let is_same = record.is_some_and(|record| record.version == self.record.version);
        if is_same {
            self.checked_version.store(catalog.version(), Ordering::Relaxed);
        }
        is_same
    }

    /// Whether this resource's partitions have stayed on their nodes, even if other groups have
    /// moved.
    fn is_placement_current(&self, catalog: &CatalogView) -> bool {
        let (is_current, placements) = catalog
            .read(|c| (places(c, &self.record) == self.placement_versions, c.placement_changes()));
        if is_current {
            self.placements.store(placements, Ordering::Relaxed);
        }
        is_current
    }
}

impl<R> ResourceView<R> {
    /// Returns the tags and the `Policy` attribute, for access checks. `arn` must be the resource's
    /// own ARN, in any AWS partition.
    pub fn target(&self, arn: Arn<'_>) -> Arc<PolicyTarget> {
        let compile = || {
            let arn = Arn::new(arn.service, arn.region, arn.account, arn.resource);
            let policy = self.record.attributes.get("Policy").map_or("", String::as_str);
            Arc::new(PolicyTarget::new(arn, policy, &self.record.tags))
        };
        self.target.get_or_init(compile).clone()
    }

    /// Maps a number to a partition. The result is the same until the resource gets more
    /// partitions.
    pub fn partition(&self, number: u64) -> &Partition {
        &self.partitions[(number % self.partitions.len() as u64) as usize]
    }

    /// All partitions, starting with the one for `number`.
    pub fn partitions_from(&self, number: u64) -> impl Iterator<Item = &Partition> {
        let turns = 0..self.partitions.len() as u64;
        turns.map(move |turn| self.partition((number % self.partitions.len() as u64) + turn))
    }

    /// The other partitions that `number` mapped to before the resource grew, newest first. Only
    /// recent ones are returned, because only they can hold the first attempt of a retry.
    pub fn earlier_partitions(&self, number: u64, now: Millis) -> impl Iterator<Item = &Partition> {
        let recent = self.record.growths.iter().rev();
        let recent = recent.take_while(move |growth| Millis(growth.at_ms).after(GROWTH_SPAN) > now);
        let places = recent.map(move |growth| number % u64::from(growth.partitions.max(1)));
        let mut seen = vec![number % self.partitions.len() as u64];
        let new = places.filter(move |index| {
            let is_new = !seen.contains(index);
            seen.push(*index);
            is_new
        });
        new.filter_map(|index| self.partitions.get(usize::try_from(index).ok()?))
    }

    /// The partition with this group, if any. Later partitions have higher group ids.
    pub fn of_group(&self, group: GroupId) -> Option<&Partition> {
        self.partitions.get(self.record.partitions.binary_search(&group.0).ok()?)
    }
}

/// The placement versions of a resource's partitions. A group that does not exist gets `u64::MAX`.
fn places(catalog: &Catalog, record: &ResourceRecord) -> Vec<(u64, u64)> {
    let groups = record.partitions.iter().map(|group| catalog.group(GroupId(*group)));
    groups
        .map(|group| group.map_or((u64::MAX, u64::MAX), |group| (group.version, group.settled)))
        .collect()
}

/// The nodes that may hold a replica of a group, the likely leader first.
pub fn replicas(group: &GroupRecord) -> Vec<NodeId> {
    let leaving = group.members.iter().filter(|node| !group.replicas.contains(node));
    group.replicas.iter().chain(leaving).copied().map(NodeId).collect()
}

/// A node's rank among a group's live replicas, from 0. A parked group has no leader, so the node
/// of rank 0 does its work. `None` if the node is not among them, or if they are no majority.
pub fn rank(record: &GroupRecord, node: NodeId, is_live: impl Fn(NodeId) -> bool) -> Option<usize> {
    let nodes = record.replicas.iter().copied().map(NodeId);
    let live: Vec<NodeId> = nodes.filter(|node| is_live(*node)).collect();
    let has_majority = live.len() > record.replicas.len() / 2;
    live.iter().position(|member| *member == node).filter(|_| has_majority)
}
