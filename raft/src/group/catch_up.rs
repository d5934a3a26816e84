//! Whether a full follower is sent what it lacks (`room.rs`).

/// A node that is short of memory takes in this much for each group that can then be parked. It may
/// do so for many groups at once.
const BEFORE_PARKING_BYTES_MAX: u64 = 64 << 10;

/// What a leader knows when it is about to send something to a full follower. Sizes are in bytes.
#[derive(Clone, Copy)]
pub(super) struct CatchUp {
    /// What the follower has to take in to catch up.
    pub(super) bytes: u64,
    pub(super) free_bytes: u64,
    pub(super) leader_bytes: u64,
    pub(super) follower_bytes: Option<u64>,
    /// Whether the group has a majority without full nodes.
    pub(super) is_spared: bool,
    /// Whether the group waits to be parked, and the follower is short of memory only.
    pub(super) frees_memory: bool,
}

impl CatchUp {
    /// Whether it must not be sent now.
    pub(super) fn waits(self) -> bool {
        // Entries are written twice: to the log, and to a checkpoint. A catch-up that stopped
        // halfway would leave no room for the checkpoint that frees space.
        let fits = self.bytes.saturating_mul(2) <= self.free_bytes;
        // The reply to the first message tells the follower's size.
        let shrinks = self.follower_bytes.is_none_or(|bytes| self.leader_bytes < bytes);
        // An empty group can be parked, which frees memory, once all replicas have caught up.
        let is_empty = self.leader_bytes == 0;
        let parks = self.frees_memory && self.bytes <= BEFORE_PARKING_BYTES_MAX;
        !fits || (self.is_spared && !shrinks && !is_empty && !parks)
    }

    /// The same catch-up with a snapshot in place of entries.
    fn by_snapshot(self) -> CatchUp {
        CatchUp {
            bytes: self.leader_bytes,
            ..self
        }
    }

    /// Whether the entries have to wait, but a snapshot would not.
    pub(super) fn needs_snapshot(self) -> bool {
        // Even an empty snapshot takes some space.
        self.waits() && self.free_bytes > 0 && !self.by_snapshot().waits()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BEHIND: CatchUp = CatchUp {
        bytes: 50,
        free_bytes: 100,
        leader_bytes: 1_000,
        follower_bytes: Some(1_000),
        is_spared: true,
        frees_memory: false,
    };

    #[test]
    fn a_small_state_replaces_entries_that_do_not_fit() {
        let purged = CatchUp {
            bytes: 5_000,
            leader_bytes: 50,
            ..BEHIND
        };
        assert!(purged.needs_snapshot());
        let fits = CatchUp {
            bytes: 50,
            ..purged
        };
        let large = CatchUp {
            leader_bytes: 51,
            ..purged
        };
        let grows = CatchUp {
            follower_bytes: Some(10),
            ..purged
        };
        let no_space = CatchUp {
            leader_bytes: 0,
            free_bytes: 0,
            ..purged
        };
        for other in [fits, large, grows, no_space] {
            assert!(!other.needs_snapshot());
        }
    }

    #[test]
    fn a_node_without_memory_gets_a_little_so_that_the_group_parks() {
        let idle = CatchUp {
            bytes: BEFORE_PARKING_BYTES_MAX,
            free_bytes: u64::MAX,
            frees_memory: true,
            ..BEHIND
        };
        assert!(!idle.waits());
        let far = CatchUp {
            bytes: idle.bytes + 1,
            ..idle
        };
        assert!(far.waits() && far.needs_snapshot());
    }

    #[test]
    fn a_full_follower_gets_what_fits_if_it_is_needed_or_shrinks() {
        assert!(BEHIND.waits());
        let needed = CatchUp {
            is_spared: false,
            ..BEHIND
        };
        let shrinks = CatchUp {
            leader_bytes: 999,
            ..BEHIND
        };
        let unknown = CatchUp {
            follower_bytes: None,
            ..BEHIND
        };
        let empty = CatchUp {
            leader_bytes: 0,
            follower_bytes: Some(0),
            ..BEHIND
        };
        for sent in [needed, shrinks, unknown, empty] {
            assert!(!sent.waits());
            assert!(CatchUp { bytes: 51, ..sent }.waits());
        }
    }
}
