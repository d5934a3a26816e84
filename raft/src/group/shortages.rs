//! This node's table of the nodes that are short of disk or memory, and of their free space.
//!
//! The node fills it with its own measurements and the reports of its peers. Leaders consult it, so
//! that they do not fill a follower's disk (`backpressure.rs`). The placement of new groups uses
//! the free space. A shortage expires unless it is reported again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parking_lot::RwLock;
use tokio::time::Instant;

use crate::types::{GroupId, NodeId};

/// A report is dropped after this time, so that a removed node does not count forever.
const REPORT_LIFETIME: Duration = Duration::from_secs(5);

/// The severity of a node's shortage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeShortage {
    /// The node is above a high watermark, so these groups of its largest resources must not grow
    /// there. Groups of bulk data are also listed once they have used their share of the disk.
    Largest(BTreeSet<GroupId>),
    /// The node is full, so no group may grow there.
    Full {
        /// The free bytes of the node's disk and WAL.
        free_bytes: u64,
        /// Whether the disk is below the high watermark, so that only memory is short.
        only_memory: bool,
    },
}

/// The bytes that a node's disk can take before it reaches a limit. Placement uses them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FreeSpace {
    /// The bytes that are left below the low watermark.
    pub bytes: u64,
    /// The bytes that are left of the share for bulk data.
    pub bulk_bytes: u64,
}

impl FreeSpace {
    /// The value for a node without a report, which is assumed to have space.
    pub const UNKNOWN: FreeSpace = FreeSpace { bytes: u64::MAX, bulk_bytes: u64::MAX };

    /// Returns the bytes that are available to a group, which depends on whether it has bulk data.
    pub fn bytes_for(self, is_bulk: bool) -> u64 {
        self.bytes.min(if is_bulk { self.bulk_bytes } else { u64::MAX })
    }
}

/// The latest report of each node that is short of disk or memory. Clones share the table.
#[derive(Clone, Default)]
pub struct NodeShortages(Arc<ShortageTable>);

#[derive(Default)]
struct ShortageTable {
    nodes: RwLock<BTreeMap<NodeId, (NodeShortage, Instant)>>,
    /// Whether any node has a shortage. It lets a send skip the lock in the normal case.
    any: AtomicBool,
    free: RwLock<BTreeMap<NodeId, FreeSpace>>,
    snapshot_room: RwLock<Option<u64>>,
}

impl NodeShortages {
    /// Records the shortage of this node or of a peer. `None` means that the node has space.
    pub fn report(&self, node: NodeId, shortage: Option<NodeShortage>) {
        let now = Instant::now();
        let is_full = |shortage: &NodeShortage| matches!(shortage, NodeShortage::Full { .. });
        let after = shortage.as_ref().map(is_full);
        let mut nodes = self.0.nodes.write();
        let before = match shortage {
            Some(shortage) => nodes.insert(node, (shortage, now)),
            None => nodes.remove(&node),
        };
        nodes.retain(|_, (_, at)| now.duration_since(*at) < REPORT_LIFETIME);
        self.0.any.store(!nodes.is_empty(), Ordering::Relaxed);
        drop(nodes);
        match after {
            _ if after == before.map(|(shortage, _)| is_full(&shortage)) => {}
            Some(true) => tracing::warn!(%node, "the node is full: none of its replicas may grow"),
            Some(false) => {
                tracing::warn!(%node, "the node is short of room: some of its resources may not grow");
            }
            None => tracing::info!(%node, "the node has room again"),
        }
    }

    /// The latest report of a node, if it is short of room.
    pub fn of(&self, node: NodeId) -> Option<NodeShortage> {
        let nodes = self.0.nodes.read();
        nodes.get(&node).map(|(shortage, _)| shortage.clone())
    }

    /// Records a node's free space. It is rounded down by up to an eighth, so it rarely changes.
    pub fn report_free(&self, node: NodeId, free: FreeSpace) {
        let coarse = |bytes: u64| bytes & (u64::MAX << bytes.max(8).ilog2().saturating_sub(3));
        let (bytes, bulk_bytes) = (coarse(free.bytes), coarse(free.bulk_bytes));
        self.0.free.write().insert(node, FreeSpace { bytes, bulk_bytes });
    }

    /// A node's free space at its last report.
    pub fn free(&self, node: NodeId) -> FreeSpace {
        self.0.free.read().get(&node).copied().unwrap_or(FreeSpace::UNKNOWN)
    }

    /// Sets the bytes that a snapshot may add to this node's disk.
    pub fn set_snapshot_room(&self, bytes: u64) {
        *self.0.snapshot_room.write() = Some(bytes);
    }

    pub(super) fn snapshot_room(&self) -> u64 {
        self.0.snapshot_room.read().unwrap_or(u64::MAX)
    }

    /// Whether a node is [`NodeShortage::Full`].
    pub fn is_full(&self, node: NodeId) -> bool {
        self.free_bytes_if_full(node).is_some()
    }

    /// Whether a group must not grow on a node, for a reason other than memory alone.
    pub fn lacks_room_for(&self, node: NodeId, group: GroupId) -> bool {
        self.are_any() && self.blocks_growth(node, group) && !self.lacks_only_memory(node)
    }

    pub(super) fn are_any(&self) -> bool {
        self.0.any.load(Ordering::Relaxed)
    }

    pub(super) fn free_bytes_if_full(&self, node: NodeId) -> Option<u64> {
        if !self.are_any() {
            return None;
        }
        match self.0.nodes.read().get(&node)? {
            (NodeShortage::Full { free_bytes, .. }, _) => Some(*free_bytes),
            (NodeShortage::Largest(_), _) => None,
        }
    }

    pub(super) fn lacks_only_memory(&self, node: NodeId) -> bool {
        matches!(self.of(node), Some(NodeShortage::Full { only_memory, .. }) if only_memory)
    }

    /// Whether a group must not grow on a node.
    pub(super) fn blocks_growth(&self, node: NodeId, group: GroupId) -> bool {
        match self.0.nodes.read().get(&node) {
            Some((NodeShortage::Largest(groups), _)) => groups.contains(&group),
            Some((NodeShortage::Full { .. }, _)) => true,
            None => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_report_counts_until_the_next_one_or_until_it_is_old() {
        let shortages = NodeShortages::default();
        let (one, two) = (NodeId(1), NodeId(2));
        shortages.report(one, Some(NodeShortage::Largest([GroupId(7)].into())));
        shortages.report(two, Some(NodeShortage::Full { free_bytes: 9, only_memory: false }));
        assert!(
            shortages.blocks_growth(one, GroupId(7)) && !shortages.blocks_growth(one, GroupId(8))
        );
        assert!(shortages.blocks_growth(two, GroupId(8)));
        assert!(!shortages.is_full(one) && shortages.is_full(two));
        shortages.report(one, None);
        assert!(shortages.are_any() && !shortages.blocks_growth(one, GroupId(7)));
        tokio::time::advance(REPORT_LIFETIME).await;
        shortages.report(one, None);
        assert!(!shortages.are_any());
    }
}
