//! Skips numbers after a recovery (`group/epoch.rs`).
//!
//! The surviving replica may lack the end of the log, while other groups and clients remember the
//! numbers that it issued. A queue would drop a new message with such a number as a duplicate, and
//! a reader would skip a new record. So a recovery raises each such counter by more than the
//! survivor can have missed.

use crate::feature_level::Level;

/// What one recovery adds to a sequence, an index or a version: about 1.1 trillion. A group that
/// takes 100,000 messages a second needs 127 days for that many.
pub(crate) const STEP: u64 = 1 << 40;

/// Later epochs skip nothing, because a queue's sequences must fit in 48 bits (`base/message.rs`).
const EPOCHS_MAX: u64 = 250;

/// The number of recoveries that a machine must still skip numbers for: 1 to 250.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skip(u64);

impl Skip {
    /// The skip that is due when a machine's level or epoch changes. Machines skip from level 9 on,
    /// and then make up for all earlier epochs.
    pub fn between(before: (Level, u64), after: (Level, u64)) -> Option<Skip> {
        let skipped = |(level, epoch): (Level, u64)| match level >= Level::NINE {
            true => epoch.min(EPOCHS_MAX),
            false => 0,
        };
        let epochs = skipped(after).saturating_sub(skipped(before));
        (epochs > 0).then_some(Skip(epochs))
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
    pub(crate) const ONCE: Skip = Skip(1);
}

/// Whether `next` is `expected`, or lies whole steps beyond it.
pub(crate) fn follows(expected: u64, next: u64) -> bool {
    next.checked_sub(expected).is_some_and(|gap| gap.is_multiple_of(STEP))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_epoch_is_skipped_for_once_from_level_nine_on() {
        let (old, new) = (Level::EIGHT, Level::NINE);
        assert_eq!(Skip::between((new, 0), (new, 0)), None);
        assert_eq!(Skip::between((new, 0), (new, 1)), Some(Skip(1)));
        assert_eq!(Skip::between((new, 1), (new, 1)), None);
        assert_eq!(Skip::between((new, 1), (new, 4)), Some(Skip(3)));
        assert_eq!(Skip::between((old, 0), (old, 2)), None);
        assert_eq!(Skip::between((old, 0), (new, 0)), None);
        assert_eq!(Skip::between((old, 2), (new, 2)), Some(Skip(2)));
        let all = Skip::between((new, 0), (new, u64::MAX));
        assert!(all.is_some_and(|all| all.numbers() < 1 << 48));
    }
}
