//! Limits concurrent moves.
//!
//! A move sends a group's state over the network and writes it to disk, so the limit is in bytes. A
//! few moves are always allowed, or a group larger than the limit could never move. A stuck move,
//! such as that of a group without a majority, does not count: it must not block other repairs.

use super::PlacedGroup;

/// The minimum size charged for a group. Even an empty one causes work on its target nodes.
const BYTES_MIN: u64 = 1 << 20;

/// Limits on concurrent moves.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MoveLimits {
    /// This many groups may move regardless of size.
    pub groups_min: usize,
    /// More may move while their total size stays within this.
    pub bytes: u64,
}

impl MoveLimits {
    /// Allows a fixed number of groups, regardless of size.
    pub(crate) const fn count(groups: usize) -> MoveLimits {
        MoveLimits { groups_min: groups, bytes: 0 }
    }
}

/// The remaining budget for moves.
pub(super) struct MoveBudget {
    bounds: MoveLimits,
    groups: usize,
    bytes: u64,
}

impl MoveBudget {
    /// Returns the budget left after the running moves.
    pub(super) fn remaining(bounds: MoveLimits, groups: &[PlacedGroup]) -> MoveBudget {
        let mut room = MoveBudget { bounds, groups: 0, bytes: 0 };
        for group in groups.iter().filter(|group| group.is_moving()) {
            room.add(group);
        }
        room
    }

    /// Reserves budget for a group. Returns false if there is not enough.
    pub(super) fn take(&mut self, group: &PlacedGroup) -> bool {
        let fits = self.bytes.saturating_add(bytes(group)) <= self.bounds.bytes;
        let has_room = fits || self.groups < self.bounds.groups_min;
        if has_room {
            self.add(group);
        }
        has_room
    }

    fn add(&mut self, group: &PlacedGroup) {
        self.groups += 1;
        self.bytes = self.bytes.saturating_add(bytes(group));
    }
}

/// The size charged for a group. An unknown size counts as the maximum.
fn bytes(group: &PlacedGroup) -> u64 {
    group.bytes.map_or(u64::MAX, |bytes| bytes.max(BYTES_MIN))
}
