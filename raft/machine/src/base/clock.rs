//! A machine's clock: the latest time that a leader stamped on a batch. It never goes back.
//!
//! Replicas must agree on every timeout, so a machine never reads its node's clock. If a new
//! leader's clock is behind, time stands still until it catches up. So sequence order is also send
//! order. `raft/src/group/clock_skew.rs` handles large differences.

use raft_types::Millis;

/// The latest time that any batch carried.
#[derive(Clone, Copy, Default)]
pub(crate) struct MachineClock {
    now: Millis,
}

impl MachineClock {
    pub(crate) fn at(now: Millis) -> MachineClock {
        MachineClock { now }
    }

    /// Advances to a batch's time, and returns the machine's time.
    pub(crate) fn advance(&mut self, stamped_ms: u64) -> Millis {
        self.now = self.clamp(Millis(stamped_ms));
        self.now
    }

    /// Raises `time` to the machine's time if it is earlier.
    pub(crate) fn clamp(&self, time: Millis) -> Millis {
        self.now.max(time)
    }

    /// The time of the last batch.
    pub(crate) fn now(&self) -> Millis {
        self.now
    }
}
