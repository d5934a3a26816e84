//! A resource as requests need it: its record with the attributes already parsed, and where its
//! partitions are.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft::command::catalog::{GroupRecord, ResourceKey, ResourceRecord, ResourceType};
use raft::machine::catalog::{Catalog, GROWTH_SPAN};
use raft::types::{GroupId, Millis, NodeId};

use super::CatalogView;

/// What a type of resource makes of a record's attributes. Keys of resources name their type, so
/// that each key has one of these.
pub trait Resource: Send + Sync + 'static {
    /// Its type.
    const TYPE: ResourceType;

    /// The attributes in typed form.
    fn parse(record: &ResourceRecord) -> Self;
}

/// A resource as requests need it. Dereferences to what is special about its type.
pub struct View<R> {
    /// As the catalog holds it.
    pub record: ResourceRecord,
    /// Its partitions; at least one.
    pub partitions: Vec<Partition>,
    /// What its type makes of the attributes.
    parsed: R,
    /// The version of each partition's placement, and of what of it was carried out.
    places: Vec<(u64, u64)>,
    /// What [`Catalog::placements`] said when this was last known to be so.
    placements: AtomicU64,
}

/// A partition of a resource.
#[derive(Clone)]
pub struct Partition {
    /// Its group.
    pub group: GroupId,
    /// The nodes that have a replica, or may still have one.
    pub replicas: Arc<[NodeId]>,
    /// The resource that it belongs to.
    pub owner: Arc<Incarnation>,
}

/// One resource among those that have had the same name.
pub struct Incarnation {
    key: ResourceKey,
    created_ms: u64,
}

impl Incarnation {
    /// Whether this node knows that the resource was deleted, and that another one has its name.
    pub fn is_replaced(&self, catalog: &CatalogView) -> bool {
        let created = catalog.read(|c| c.resource(&self.key).map(|record| record.created_ms));
        created.is_some_and(|created_ms| created_ms != self.created_ms)
    }
}

impl<R> Deref for View<R> {
    type Target = R;

    fn deref(&self) -> &R {
        &self.parsed
    }
}

impl<R: Resource> View<R> {
    pub(super) fn of(catalog: &Catalog, key: &ResourceKey) -> Option<View<R>> {
        let record = catalog.resource(key)?.clone();
        if key.resource_type != i32::from(R::TYPE) {
            return None;
        }
        let owner = Arc::new(Incarnation {
            key: key.clone(),
            created_ms: record.created_ms,
        });
        let partitions = record.partitions.iter().map(|group| Partition {
            owner: owner.clone(),
            group: GroupId(*group),
            replicas: catalog
                .group(GroupId(*group))
                .map_or_else(|| Arc::from([]), |group| replicas(group).into()),
        });
        Some(View {
            partitions: partitions.collect(),
            parsed: R::parse(&record),
            places: places(catalog, &record),
            placements: AtomicU64::new(catalog.placements()),
            record,
        })
    }

    /// Whether this is what the catalog says now.
    pub(super) fn is_current(&self, catalog: &CatalogView) -> bool {
        let key = self.record.key.as_ref();
        let known = |c: &Catalog| {
            let version = key.and_then(|key| c.resource(key)).map(|record| record.version);
            (version == Some(self.record.version), c.placements())
        };
        let (is_same, placements) = catalog.read(known);
        is_same
            && (self.placements.load(Ordering::Relaxed) == placements || self.is_in_place(catalog))
    }

    /// Whether its partitions are where they were, though others may have moved.
    fn is_in_place(&self, catalog: &CatalogView) -> bool {
        let (is_so, placements) =
            catalog.read(|c| (places(c, &self.record) == self.places, c.placements()));
        if is_so {
            self.placements.store(placements, Ordering::Relaxed);
        }
        is_so
    }
}

impl<R> View<R> {
    /// The partition for whatever has this number: the same one for the same number.
    pub fn partition(&self, number: u64) -> &Partition {
        &self.partitions[(number % self.partitions.len() as u64) as usize]
    }

    /// All partitions, from the one for a number on.
    pub fn partitions_from(&self, number: u64) -> impl Iterator<Item = &Partition> {
        let turns = 0..self.partitions.len() as u64;
        turns.map(move |turn| self.partition((number % self.partitions.len() as u64) + turn))
    }

    /// The partitions other than that of today that such a number had while retries of today may
    /// have been made for the first time, the latest first.
    pub fn earlier_partitions(&self, number: u64, now: Millis) -> impl Iterator<Item = &Partition> {
        let recent = self.record.growths.iter().rev();
        let recent = recent.take_while(move |growth| Millis(growth.at_ms).after(GROWTH_SPAN) > now);
        let places = recent.map(move |growth| number % u64::from(growth.partitions.max(1)));
        let mut seen = vec![number % self.partitions.len() as u64];
        let new = places.filter(move |place| {
            let is_new = !seen.contains(place);
            seen.push(*place);
            is_new
        });
        new.filter_map(|place| self.partitions.get(usize::try_from(place).ok()?))
    }

    /// The partition that is this group, if one is.
    pub fn of_group(&self, group: GroupId) -> Option<&Partition> {
        self.partitions.iter().find(|partition| partition.group == group)
    }
}

/// The versions of the placements of a resource's partitions. A group that does not exist has no
/// version.
fn places(catalog: &Catalog, record: &ResourceRecord) -> Vec<(u64, u64)> {
    let groups = record
        .partitions
        .iter()
        .map(|group| catalog.group(GroupId(*group)));
    groups
        .map(|group| group.map_or((u64::MAX, u64::MAX), |group| (group.version, group.settled)))
        .collect()
}

/// Where replicas of a group may be, the likely leader first.
pub fn replicas(group: &GroupRecord) -> Vec<NodeId> {
    let leaving = group.members.iter().filter(|node| !group.replicas.contains(node));
    group
        .replicas
        .iter()
        .chain(leaving)
        .copied()
        .map(NodeId)
        .collect()
}

/// Which place a node has among the members of a group that are there: 0 for the first. That one
/// does for a parked group what takes one node. None if it is no member, or has no majority.
pub fn rank(
    record: &GroupRecord,
    node: NodeId,
    is_there: impl Fn(NodeId) -> bool,
) -> Option<usize> {
    let nodes = record.replicas.iter().copied().map(NodeId);
    let there: Vec<NodeId> = nodes.filter(|node| is_there(*node)).collect();
    let has_majority = there.len() > record.replicas.len() / 2;
    there
        .iter()
        .position(|member| *member == node)
        .filter(|_| has_majority)
}
