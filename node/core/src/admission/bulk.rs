//! Limits bulk data to its share of the disk, so that it cannot cause others to be throttled.
//!
//! Bulk data, such as video from cameras, arrives in a steady, large flow that would fill any disk.
//! Its groups stop growing when they have used their share. They also stop at the disk's low
//! watermark, whichever data has filled it. The space above that is left to the other resources.

use std::collections::{BTreeMap, BTreeSet};

use raft::command::catalog::ResourceType;
use raft::env::DiskSpace;
use raft::groups::Groups;
use raft::machine::Machine;
use raft::types::GroupId;

use super::marks::{WatermarkBytes, WatermarkConfig, WatermarkState};

/// Throttling ends 1 % below a limit, or this far if that is less. Recordings have a gap meanwhile.
const HYSTERESIS_BYTES_MAX: u64 = 256 << 20;
/// Replicas to read before yielding to other tasks.
const GROUPS_PER_YIELD: usize = 256;

/// How much of its share bulk data uses on this node.
#[derive(Clone, Copy, Default)]
pub struct BulkUsage {
    /// The bytes of open and parked bulk groups.
    pub bytes: u64,
    /// The share. `None` if it depends on the disk's size, and that is unknown.
    pub limit_bytes: Option<u64>,
    /// Whether the bulk groups with a replica here may not grow.
    pub is_throttled: bool,
    /// Whether the share is used up. Otherwise, the cause of any throttling is a nearly full disk.
    pub is_share_full: bool,
}

/// Tracks the sizes of this node's bulk groups, and whether they are throttled.
pub(super) struct BulkShare {
    sizes: BTreeMap<GroupId, u64>,
    bytes: u64,
    share: WatermarkState,
    disk: WatermarkState,
    /// Called each time that throttling starts.
    on_throttled: fn(BulkUsage),
}

impl BulkShare {
    pub(super) fn new(on_throttled: fn(BulkUsage)) -> BulkShare {
        let (share, disk) = Default::default();
        BulkShare { sizes: BTreeMap::new(), bytes: 0, share, disk, on_throttled }
    }

    /// Measures the bulk groups. While the disk is nearly full, it also checkpoints them.
    pub(super) async fn measure(&mut self, groups: &Groups) {
        let mut sizes = BTreeMap::new();
        for chunk in bulk_groups(groups).chunks(GROUPS_PER_YIELD) {
            for &id in chunk {
                let Some(group) = groups.get(id) else {
                    let parked = groups.parked_messages(id).map(|parked| parked.bytes);
                    // A replica that is opening or quarantined still has its files.
                    let bytes = parked.or_else(|| self.sizes.get(&id).copied());
                    sizes.insert(id, bytes.unwrap_or(0));
                    continue;
                };
                sizes.insert(id, group.replica().read(Machine::stored_bytes));
                if self.disk.full {
                    // Only a checkpoint deletes expired files, and a throttled group has no writes
                    // to cause one. An error stops the replica, which the next fault check finds.
                    let _ = group.checkpoint().await;
                }
            }
            tokio::task::yield_now().await;
        }
        (self.bytes, self.sizes) = (sizes.values().sum(), sizes);
    }

    /// Compares the last measurement and the disk with their limits.
    pub(super) fn check(
        &mut self,
        marks: &WatermarkConfig,
        space: Option<DiskSpace>,
        segment_bytes: u64,
    ) -> BulkUsage {
        let was_throttled = self.is_throttled();
        let limit_bytes = marks.bulk_disk_bytes.or(space.map(|space| space.total_bytes / 2));
        if let Some(limit) = limit_bytes {
            self.share.update(self.bytes, bounds(limit));
        }
        if let Some(space) = space {
            let used = space.total_bytes.saturating_sub(space.free_bytes);
            self.disk.update(used, bounds(marks.disk(space, segment_bytes).low));
        }
        let usage = BulkUsage {
            bytes: self.bytes,
            limit_bytes,
            is_throttled: self.is_throttled(),
            is_share_full: self.share.full,
        };
        if usage.is_throttled && !was_throttled {
            (self.on_throttled)(usage);
        }
        usage
    }

    pub(super) fn is_throttled(&self) -> bool {
        (self.share.full || self.disk.full) && !self.sizes.is_empty()
    }

    /// The groups that may not grow here.
    pub(super) fn throttled(&self) -> BTreeSet<GroupId> {
        if self.is_throttled() { self.sizes.keys().copied().collect() } else { BTreeSet::new() }
    }
}

fn bounds(limit_bytes: u64) -> WatermarkBytes {
    WatermarkBytes {
        hard: u64::MAX,
        high: limit_bytes,
        low: limit_bytes - (limit_bytes / 100).min(HYSTERESIS_BYTES_MAX),
    }
}

/// The bulk groups that the catalog places on this node.
fn bulk_groups(groups: &Groups) -> Vec<GroupId> {
    let list = |machine: &Machine| {
        let catalog = machine.as_catalog()?;
        let resources = ResourceType::BULK.into_iter().flat_map(|it| catalog.all(it));
        let ids = resources.flat_map(|resource| &resource.partitions).map(|id| GroupId(*id));
        let node_id = groups.node_id().0;
        let is_here =
            |id: &GroupId| catalog.group(*id).is_some_and(|group| group.members.contains(&node_id));
        Some(ids.filter(is_here).collect())
    };
    let catalog = groups.get(GroupId::CATALOG);
    catalog.and_then(|catalog| catalog.replica().read(list)).unwrap_or_default()
}
