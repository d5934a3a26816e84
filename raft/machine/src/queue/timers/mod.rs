//! Ends delays and visibility timeouts, earliest first. Each batch ends a bounded number of them.
//!
//! A message whose timer has ended but was not processed yet is *overdue*. Its receipt handle
//! counts as expired. But no receive finds it, and it still blocks its FIFO group, which preserves
//! the order. So the leader proposes [`Expire`](crate::command::queue::Expire) until one batch can
//! handle the rest, and only then a receive. The in-flight limit and tenant shares count an overdue
//! message in its old state.

use std::collections::BTreeSet;
use std::ops::Bound;

use raft_types::Millis;

use super::Queue;
use crate::base::message::MessageState;
use crate::command::queue::Receipt;

/// The limit on timers that one batch ends.
pub const DUE_MAX: usize = 4_096;
/// Above this, a batch may leave some timers by the time it is applied.
const DUE_MUCH: usize = DUE_MAX / 2;
/// Above this, a batch should be proposed before the work grows.
const DUE_MANY: usize = 1_024;

impl Queue {
    /// Makes messages ready whose time has come, as far as one batch may.
    pub(super) fn end_timers(&mut self, now: Millis) {
        self.timers_handled += self.backlog.advance(now, DUE_MAX, self.redelay.as_ref());
    }

    /// Ends one message's timer ahead of its turn.
    pub(super) fn end_timer(&mut self, sequence: u64) {
        let (now, state) = (self.clock.now(), self.backlog.get(sequence).map(|m| m.state()));
        let until = state.and_then(MessageState::until);
        if until.is_some_and(|until| until <= now) {
            self.backlog.put(sequence, MessageState::Ready);
        }
    }

    /// Whether a message is in flight under this very delivery.
    pub(super) fn is_held_by(&self, receipt: &Receipt) -> bool {
        self.backlog.get(receipt.sequence).is_some_and(|message| {
            message.state().is_in_flight_at(self.clock.now())
                && message.history().receive_count == receipt.delivery
        })
    }

    /// The number of expired messages and ended timers since this replica opened.
    pub fn timed_events(&self) -> u64 {
        self.totals.expired + self.timers_handled
    }

    /// When a leader should next propose [`Expire`](crate::command::queue::Expire), as things are
    /// at `now`: once something can be dropped, or many messages made visible. None if only a
    /// command can bring that about.
    pub fn next_tick(&self, now: Millis) -> Option<Millis> {
        if self.has_expired(now) || self.has_many_due(now) {
            return Some(now);
        }
        let oldest = self.oldest_at(self.clock.clamp(now));
        let expiry = oldest.map(|sent| sent.after(self.settings.retention));
        let many_due = self.backlog.timers.more_than(DUE_MANY);
        let windows = self.windows_expire_at().map(|at| at.max(now));
        expiry.into_iter().chain(many_due).chain(windows).min()
    }

    /// When many cached replies or deduplication ids will have expired. A long backlog is never
    /// parked, so without ticks it would keep them.
    pub(super) fn windows_expire_at(&self) -> Option<Millis> {
        let times = [self.invocations.many_expire_at(), self.deduplication.many_expire_at()];
        times.into_iter().flatten().min()
    }

    /// Whether a batch at `now` would have many messages to make visible, so that it is better done
    /// without waiting for more.
    pub(crate) fn has_many_due(&self, now: Millis) -> bool {
        self.redelay.is_some() || self.has_more_due(now, DUE_MANY)
    }

    /// Whether a batch at `now`, or soon after, may find more to make visible than it may.
    pub fn has_much_due(&self, now: Millis) -> bool {
        self.redelay.is_some() || self.has_more_due(now, DUE_MUCH)
    }

    fn has_more_due(&self, now: Millis, than: usize) -> bool {
        let due = self.backlog.timers.due(self.clock.clamp(now));
        due.take(than + 1).count() > than
    }
}

#[cfg(test)]
mod tests;

/// Deadlines of delayed messages and of messages in flight, the earliest first.
#[derive(Default)]
pub(super) struct Timers {
    deadlines: BTreeSet<(Millis, u64)>,
}

impl Timers {
    pub(super) fn set(&mut self, deadline: Millis, sequence: u64) {
        self.deadlines.insert((deadline, sequence));
    }

    pub(super) fn unset(&mut self, deadline: Millis, sequence: u64) {
        self.deadlines.remove(&(deadline, sequence));
    }

    /// Some message whose time has come.
    pub(super) fn first_due(&self, now: Millis) -> Option<u64> {
        let (deadline, sequence) = self.deadlines.first()?;
        (*deadline <= now).then_some(*sequence)
    }

    /// All messages whose time has come.
    pub(super) fn due(&self, now: Millis) -> impl Iterator<Item = u64> {
        self.deadlines.range(..=(now, u64::MAX)).map(|(_, sequence)| *sequence)
    }

    /// Timers from a bound to another, the earliest first.
    pub(super) fn within(
        &self,
        first: Bound<(Millis, u64)>,
        last: Bound<(Millis, u64)>,
    ) -> impl DoubleEndedIterator<Item = (Millis, u64)> {
        self.deadlines.range((first, last)).copied()
    }

    /// When the timer after the first `count` runs out. None if there are no more than these.
    fn more_than(&self, count: usize) -> Option<Millis> {
        let more = (self.deadlines.len() > count).then(|| self.deadlines.iter().nth(count));
        more.flatten().map(|(deadline, _)| *deadline)
    }

    /// The last deadline.
    pub(super) fn last(&self) -> Option<Millis> {
        self.deadlines.last().map(|(deadline, _)| *deadline)
    }

    /// The first deadline that is still to come.
    pub(super) fn next_after(&self, now: Millis) -> Option<Millis> {
        self.deadlines.range((now.after(Millis(1)), 0)..).next().map(|(deadline, _)| *deadline)
    }
}
