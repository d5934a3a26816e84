//! The memory budget for payloads.
//!
//! Payloads stay in memory until a checkpoint writes them to a file. Two kinds stay longer, for
//! speed: the front of a backlog, and amounts too small for a file. Both stay only while the node
//! uses little memory. Under more pressure, checkpoints come early.

use std::sync::atomic::{AtomicU64, Ordering};

/// Written payloads stay in memory only below this percentage of the limit.
const KEEP_PERCENT: u64 = 15;
/// Pairs of a percentage of the limit, and the unwritten payload bytes that then trigger a
/// checkpoint. The highest comes first. Sends are throttled at 60 %.
const CHECKPOINT_THRESHOLDS: [(u64, u64); 2] = [(40, 256 << 10), (25, 4 << 20)];

/// The memory that a node's replicas use, and its limit. Without a limit, everything may stay.
#[derive(Default)]
pub(crate) struct PayloadBudget {
    used_bytes: AtomicU64,
    /// 0 while it is unknown.
    limit_bytes: AtomicU64,
}

impl PayloadBudget {
    /// Stores a new measurement of the node's memory.
    pub(crate) fn set(&self, used_bytes: u64, limit_bytes: u64) {
        self.used_bytes.store(used_bytes, Ordering::Relaxed);
        self.limit_bytes.store(limit_bytes, Ordering::Relaxed);
    }

    /// Tries to reserve `bytes` for payloads that are written but stay in memory. The bytes are
    /// added to the last measurement, which may not include them.
    pub(crate) fn reserve(&self, bytes: u64) -> bool {
        let add_if_room = |used: u64| {
            let used = used.saturating_add(bytes);
            (!self.reaches(used, KEEP_PERCENT)).then_some(used)
        };
        self.used_bytes.fetch_update(Ordering::Relaxed, Ordering::Relaxed, add_if_room).is_ok()
    }

    /// Whether payloads should go to files without delay, even small amounts.
    pub(crate) fn is_tight(&self) -> bool {
        self.reaches(self.used_bytes.load(Ordering::Relaxed), KEEP_PERCENT)
    }

    /// Returns how many unwritten payload bytes trigger a replica's checkpoint at the current
    /// memory use. Returns `None` without memory pressure.
    pub(crate) fn checkpoint_threshold(&self) -> Option<u64> {
        let used = self.used_bytes.load(Ordering::Relaxed);
        let stage = CHECKPOINT_THRESHOLDS.iter().find(|(percent, _)| self.reaches(used, *percent));
        stage.map(|(_, bytes)| *bytes)
    }

    fn reaches(&self, used: u64, percent: u64) -> bool {
        let limit = self.limit_bytes.load(Ordering::Relaxed);
        limit > 0 && used >= limit / 100 * percent
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replicas_share_one_budget() {
        let budget = PayloadBudget::default();
        assert!(budget.reserve(u64::MAX) && budget.checkpoint_threshold().is_none());
        budget.set(20, 1_000);
        assert_eq!([100, 100, 20].map(|bytes| budget.reserve(bytes)), [true, false, true]);
        let stage = |used| {
            budget.set(used, 1_000);
            (budget.is_tight(), budget.checkpoint_threshold())
        };
        let expected =
            [(false, None), (true, None), (true, Some(4 << 20)), (true, Some(256 << 10))];
        assert_eq!([149, 150, 250, 400].map(stage), expected);
    }
}
