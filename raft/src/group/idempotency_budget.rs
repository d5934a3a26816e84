//! The memory budget that all idempotency windows of a node share.
//!
//! Replicas must evict identically, so the limit travels in the log. The leader puts it into each
//! batch, based on its own node's usage. With leaders spread evenly, each node limits its part.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::machine::WindowStats;
use crate::types::GroupId;

/// Bytes of all windows of a node: the calls of five minutes at about 15,000 a second.
pub(crate) const REMEMBERED_BYTES_MAX: u64 = 512 << 20;
/// Every group gets at least this much.
const SHARE_BYTES_MIN: u64 = 1 << 20;

/// The budget of a node's idempotency windows. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct IdempotencyBudget(Arc<Shared>);

#[derive(Default)]
struct Shared {
    bytes: AtomicU64,
    forgotten_early: AtomicU64,
}

impl IdempotencyBudget {
    /// The bytes that a group may use, if it now uses `own`.
    pub(crate) fn share(&self, own: u64) -> u64 {
        let all = self.0.bytes.load(Ordering::Relaxed).max(own);
        match REMEMBERED_BYTES_MAX.checked_sub(all) {
            Some(backpressure) => own + backpressure,
            None => {
                let share = u128::from(own) * u128::from(REMEMBERED_BYTES_MAX) / u128::from(all);
                u64::try_from(share).unwrap_or(u64::MAX).max(SHARE_BYTES_MIN)
            }
        }
    }

    /// The usage of all replicas, and their early evictions since the node started.
    pub(crate) fn stats(&self) -> WindowStats {
        WindowStats {
            bytes: self.0.bytes.load(Ordering::Relaxed),
            forgotten_early: self.0.forgotten_early.load(Ordering::Relaxed),
        }
    }
}

/// Sums the usage of a node's replicas.
#[derive(Default)]
pub(crate) struct BudgetTracker {
    /// The last seen usage of each.
    windows: BTreeMap<GroupId, WindowStats>,
    /// The bytes of all of them.
    bytes: u64,
}

impl BudgetTracker {
    /// Subtracts closed replicas. The next call of `account` publishes the new total.
    pub(crate) fn close(&mut self, groups: &[GroupId]) {
        let closed = groups.iter().filter_map(|group| self.windows.remove(group));
        self.bytes -= closed.map(|window| window.bytes).sum::<u64>();
    }

    /// Records the usage of updated replicas. Returns the early evictions since the last call.
    pub(crate) fn account(
        &mut self,
        memory: &IdempotencyBudget,
        windows: impl Iterator<Item = (GroupId, WindowStats)>,
    ) -> u64 {
        let mut forgotten = 0;
        for (group, window) in windows {
            let before = self.windows.insert(group, window).unwrap_or_default();
            self.bytes = self.bytes - before.bytes + window.bytes;
            // A replica that was opened again begins at zero.
            let more = window.forgotten_early.checked_sub(before.forgotten_early);
            forgotten += more.unwrap_or(window.forgotten_early);
        }
        memory.0.bytes.store(self.bytes, Ordering::Relaxed);
        memory.0.forgotten_early.fetch_add(forgotten, Ordering::Relaxed);
        forgotten
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MAX: u64 = REMEMBERED_BYTES_MAX;

    fn window(group: u64, bytes: u64, forgotten_early: u64) -> (GroupId, WindowStats) {
        let window = WindowStats { bytes, forgotten_early };
        (GroupId(group), window)
    }

    #[test]
    fn groups_share_what_a_node_has_room_for() {
        let (memory, mut tracker) = (IdempotencyBudget::default(), BudgetTracker::default());
        assert_eq!(memory.share(0), MAX);
        let some = [window(1, MAX / 2, 0), window(2, MAX / 4, 0)];
        assert_eq!(tracker.account(&memory, some.into_iter()), 0);
        assert_eq!(memory.share(MAX / 2), MAX * 3 / 4);
        assert_eq!(memory.share(0), MAX / 4);
        // Twice as much as there may be: each has half of what it had.
        let full = [window(1, MAX, 0), window(2, MAX / 2, 0), window(3, MAX / 2, 0)];
        tracker.account(&memory, full.into_iter());
        assert_eq!((memory.share(MAX), memory.share(MAX / 2)), (MAX / 2, MAX / 4));
        assert_eq!(memory.share(10), SHARE_BYTES_MIN);
    }

    #[test]
    fn a_quiet_replica_counts_until_it_is_closed() {
        let (memory, mut tracker) = (IdempotencyBudget::default(), BudgetTracker::default());
        tracker.account(&memory, [window(1, 100, 0), window(2, 20, 0)].into_iter());
        tracker.account(&memory, [window(2, 5, 0)].into_iter());
        assert_eq!(memory.stats().bytes, 105);
        tracker.close(&[GroupId(1), GroupId(9)]);
        tracker.account(&memory, [].into_iter());
        assert_eq!(memory.stats().bytes, 5);
    }

    #[test]
    fn what_is_forgotten_is_counted_once() {
        let (memory, mut tracker) = (IdempotencyBudget::default(), BudgetTracker::default());
        let mut account = |windows: &[(GroupId, WindowStats)]| {
            let forgotten = tracker.account(&memory, windows.iter().copied());
            (forgotten, memory.stats().forgotten_early)
        };
        assert_eq!(account(&[window(1, 0, 5), window(2, 0, 0)]), (5, 5));
        assert_eq!(account(&[window(1, 0, 7), window(2, 0, 1)]), (3, 8));
        // The first replica was opened again.
        assert_eq!(account(&[window(1, 0, 2), window(2, 0, 1)]), (2, 10));
        assert_eq!(account(&[window(2, 0, 1)]), (0, 10));
    }
}
