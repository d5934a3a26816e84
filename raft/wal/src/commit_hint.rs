//! Delays a group's commit hint until it is safe to write.
//!
//! A commit hint records how far a group's log is committed. A restart applies everything up to the
//! hinted entry. So a hint may become durable only after all operations queued before it: the entry
//! itself, and any truncation that preceded it. Otherwise a restart could apply an entry that was
//! never committed.

use bytes::Bytes;
use raft_types::planted::{PlantedBug, planted};

/// A commit hint, and how many operations of its group were queued before it.
type QueuedHint = (u64, Bytes);

/// The hints that may not be written yet.
///
/// Two are enough. The oldest waits for its operations. The newest replaces the others, so that a
/// group whose commits are always ahead of its writes still gets a hint written now and then.
#[derive(Default)]
pub(super) struct CommitHints {
    /// The number of the group's operations that were queued so far.
    queued: u64,
    /// The number of the group's operations that are durable.
    durable: u64,
    oldest: Option<QueuedHint>,
    newest: Option<QueuedHint>,
    /// The number of operations in flight that overtook others. They do not count as durable.
    ahead: u64,
}

impl CommitHints {
    pub(super) fn on_queued(&mut self) {
        self.queued += 1;
    }

    /// Adds a hint, which waits for all operations that are queued now.
    pub(super) fn add_hint(&mut self, committed: Bytes) {
        let hint = Some((self.queued, committed));
        if self.oldest.is_none() {
            self.oldest = hint;
        } else {
            self.newest = hint;
        }
    }

    /// Records that an operation is written out of order, and no longer counts. A hint that waited
    /// for it waits for one more operation instead.
    pub(super) fn on_overtake(&mut self) {
        self.ahead += 1;
    }

    /// Records that an operation became durable. Returns the newest hint that may be written now.
    pub(super) fn on_durable(&mut self) -> Option<Bytes> {
        if self.ahead > 0 {
            self.ahead -= 1;
            self.queued -= 1;
            return None;
        }
        self.durable += 1;
        let durable = if planted(PlantedBug::HintAhead) { u64::MAX } else { self.durable };
        let is_ready = |hint: &mut QueuedHint| hint.0 <= durable;
        if let Some((_, newest)) = self.newest.take_if(is_ready) {
            self.oldest = None;
            return Some(newest);
        }
        let (_, ready) = self.oldest.take_if(is_ready)?;
        self.oldest = self.newest.take();
        Some(ready)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hint_waits_for_what_was_queued_before_it() {
        let hint = |text: &'static str| Bytes::from_static(text.as_bytes());
        let mut hints = CommitHints::default();
        assert_eq!(hints.on_durable(), None);
        hints = CommitHints::default();
        hints.on_queued();
        hints.on_queued();
        hints.add_hint(hint("after two"));
        hints.on_queued();
        hints.add_hint(hint("replaced"));
        hints.on_queued();
        hints.add_hint(hint("after four"));
        assert_eq!(hints.on_durable(), None);
        assert_eq!(hints.on_durable(), Some(hint("after two")));
        assert_eq!(hints.on_durable(), None);
        assert_eq!(hints.on_durable(), Some(hint("after four")));
        hints.add_hint(hint("idle"));
        hints.on_queued();
        assert_eq!(hints.on_durable(), Some(hint("idle")));
        hints.on_queued();
        assert_eq!(hints.on_durable(), None);
    }

    #[test]
    fn an_overtaking_operation_releases_no_hint() {
        let hint = Bytes::from_static(b"after the append");
        let mut hints = CommitHints::default();
        hints.on_queued();
        hints.add_hint(hint.clone());
        hints.on_queued();
        hints.on_overtake();
        assert_eq!(hints.on_durable(), None);
        assert_eq!(hints.on_durable(), Some(hint));
    }
}
