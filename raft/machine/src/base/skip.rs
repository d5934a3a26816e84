//! Skips sequence numbers after a group was recovered from one replica (`raft/src/group/epoch.rs`).
//!
//! The surviving replica may lack the end of the log, while other groups and clients remember the
//! numbers that it issued. A queue would drop a new message with such a number as a duplicate, and
//! a reader would skip a new record. So a recovery raises each such counter by more than the
//! survivor can have missed.

/// What one recovery adds to a sequence, an index or a version: about 1.1 trillion. A group that
/// takes 100,000 messages a second needs 127 days for that many.
pub(crate) const STEP: u64 = 1 << 40;

/// Later recoveries skip nothing, because a queue's sequences must fit in 48 bits (`message.rs`).
const EPOCHS_MAX: u64 = 250;

/// The number of recoveries that a machine must still skip numbers for: 1 to 250.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecoverySkip(u64);

impl RecoverySkip {
    /// The skip that is due when a group's epoch, its count of recoveries, changes.
    pub fn between(before: u64, after: u64) -> Option<RecoverySkip> {
        let epochs = after.min(EPOCHS_MAX).saturating_sub(before.min(EPOCHS_MAX));
        (epochs > 0).then_some(RecoverySkip(epochs))
    }

    /// The amount for a counter of messages, records or writes.
    pub(crate) fn numbers(self) -> u64 {
        self.times(STEP)
    }

    /// The amount for a counter that has no room for [`STEP`], and so has a step of its own.
    pub(crate) fn times(self, step: u64) -> u64 {
        self.0 * step
    }

    /// One recovery.
    #[cfg(test)]
    pub(crate) const ONCE: RecoverySkip = RecoverySkip(1);
}

/// Whether `next` equals `expected`, or exceeds it by a multiple of [`STEP`].
pub(crate) fn follows(expected: u64, next: u64) -> bool {
    next.checked_sub(expected).is_some_and(|gap| gap.is_multiple_of(STEP))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_epoch_causes_one_skip() {
        assert_eq!(RecoverySkip::between(0, 0), None);
        assert_eq!(RecoverySkip::between(0, 1), Some(RecoverySkip(1)));
        assert_eq!(RecoverySkip::between(1, 1), None);
        assert_eq!(RecoverySkip::between(1, 4), Some(RecoverySkip(3)));
        let all = RecoverySkip::between(0, u64::MAX);
        assert!(all.is_some_and(|all| all.numbers() < 1 << 48));
    }
}
