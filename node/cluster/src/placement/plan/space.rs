//! Keeps replicas away from disks that have no space for them.

use super::state::{BYTES_WEIGHT, PlanState};
use super::{PlacedGroup, replaced, with, without};

/// A move that is no repair needs this multiple of the replica's size. So a replica does not return
/// to the space that it has freed.
const MARGIN: u64 = 2;

impl PlanState<'_> {
    /// Moves the largest possible replica off a node that has no space for it. There is one such
    /// move at a time, because it may be enough.
    pub(super) fn relieve_full_node(&self, groups: &[PlacedGroup]) -> Option<PlacedGroup> {
        let moved = |group: &PlacedGroup, from: u64| {
            let rest = without(&group.replicas, from);
            let to = self.best_node(group, &rest).filter(|to| self.fits(group, *to, MARGIN))?;
            let keeps_zones =
                self.count_in_same_zone(&rest, to) <= self.count_in_same_zone(&rest, from);
            keeps_zones.then(|| with(group, replaced(&group.replicas, from, to)))
        };
        let large = groups.iter().filter(|group| group.is_settled && is_large(group));
        let moves = large.filter_map(|group| {
            let mut full = group.replicas.iter().filter(|node| self.free_bytes(group, **node) == 0);
            full.find_map(|from| moved(group, *from))
        });
        moves.max_by_key(|changed| changed.bytes)
    }

    /// Whether space allows a move for balance. Small replicas may also move among full nodes.
    pub(super) fn may_balance(&self, group: &PlacedGroup, from: u64, to: u64) -> bool {
        self.fits(group, to, MARGIN) || (!is_large(group) && self.free_bytes(group, from) == 0)
    }

    /// Whether a node has space for a multiple of a group's size.
    pub(super) fn fits(&self, group: &PlacedGroup, node: u64, times: u64) -> bool {
        group.bytes.unwrap_or(0).saturating_mul(times) < self.free_bytes(group, node)
    }

    /// Counts a replica that is on its way to a node.
    pub(super) fn reserve(&mut self, group: &PlacedGroup, node: Option<&u64>) {
        if let Some(node) = node {
            let bytes = self.incoming.entry(*node).or_default();
            *bytes = bytes.saturating_add(group.bytes.unwrap_or(0));
        }
    }

    fn free_bytes(&self, group: &PlacedGroup, node: u64) -> u64 {
        let free = self.nodes.get(&node).map_or(0, |node| node.free.bytes_for(group.is_video));
        free.saturating_sub(self.incoming.get(&node).copied().unwrap_or(0))
    }
}

fn is_large(group: &PlacedGroup) -> bool {
    group.bytes >= Some(BYTES_WEIGHT)
}
