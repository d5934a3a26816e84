//! Ends delays and visibility timeouts, and tells the leader when to propose a tick for them.
//!
//! Timers end only when a batch is applied, so that all replicas agree. A *tick* is an
//! [`ExpireMessages`](crate::command::queue::ExpireMessages) command, whose only purpose is to cause a batch. Each
//! batch ends a bounded number of timers, earliest first.
//!
//! A message whose deadline has passed but was not processed yet is *overdue*. Its receipt handle
//! counts as expired. But no receive finds it, and it still blocks its FIFO group, which preserves
//! the order. So before a receive, the leader proposes ticks until one batch can handle the rest.
//! The in-flight limit and tenant shares count an overdue message in its old state.

use std::collections::BTreeSet;
use std::ops::Bound;

use raft_types::Millis;

use super::Queue;
use crate::base::message::MessageState;
use crate::command::queue::DeliveryReceipt;

/// The limit on timers that one batch ends.
pub const DUE_MAX: usize = 4_096;
/// With more due timers than this, a batch that is proposed now may not end them all.
const DUE_NEAR_LIMIT: usize = DUE_MAX / 2;
/// With more due timers than this, the leader should propose a tick before the work grows.
const DUE_TICK_THRESHOLD: usize = 1_024;

impl Queue {
    /// Ends up to `DUE_MAX` due timers.
    pub(super) fn end_timers(&mut self, now: Millis) {
        self.timers_handled += self.backlog.end_due_timers(now, DUE_MAX, self.redelay.as_ref());
    }

    /// Makes one message ready if it is overdue, regardless of the batch's limit.
    pub(super) fn end_timer(&mut self, sequence: u64) {
        let (now, state) = (self.clock.now(), self.backlog.get(sequence).map(|m| m.state()));
        let until = state.and_then(MessageState::until);
        if until.is_some_and(|until| until <= now) {
            self.backlog.set_state(sequence, MessageState::Ready);
        }
    }

    /// Returns whether a message is still in flight under this receipt's delivery.
    pub(super) fn is_held_by(&self, receipt: &DeliveryReceipt) -> bool {
        self.backlog.get(receipt.sequence).is_some_and(|message| {
            message.state().is_in_flight_at(self.clock.now())
                && message.history().receive_count == receipt.delivery
        })
    }

    /// Counts the dropped messages and handled timers since this replica opened. The count shows
    /// whether ticks make progress.
    pub fn timed_events(&self) -> u64 {
        self.totals.expired + self.timers_handled
    }

    /// Returns when the leader should propose its next tick: once something can be dropped, or many
    /// timers are due. Returns `None` if no tick is needed before the next command.
    pub fn next_tick(&self, now: Millis) -> Option<Millis> {
        if self.has_expired(now) || self.timers_need_tick(now) {
            return Some(now);
        }
        let oldest = self.oldest_at(self.clock.clamp(now));
        let expiry = oldest.map(|sent| sent.after(self.settings.retention));
        let many_due = self.backlog.timers.when_more_due_than(DUE_TICK_THRESHOLD);
        let windows = self.windows_expire_at().map(|at| at.max(now));
        expiry.into_iter().chain(many_due).chain(windows).min()
    }

    /// Returns when many cached replies or deduplication ids will have expired. A long backlog is
    /// never parked, so without ticks it would keep them in memory.
    pub(super) fn windows_expire_at(&self) -> Option<Millis> {
        let times = [self.invocations.many_expire_at(), self.deduplication.many_expire_at()];
        times.into_iter().flatten().min()
    }

    /// Returns whether enough timer work has built up at `now` to justify a tick.
    pub(crate) fn timers_need_tick(&self, now: Millis) -> bool {
        self.redelay.is_some() || self.has_more_due(now, DUE_TICK_THRESHOLD)
    }

    /// Returns whether a batch at `now`, or soon after, may be unable to handle all due timers.
    pub fn timers_may_exceed_batch(&self, now: Millis) -> bool {
        self.redelay.is_some() || self.has_more_due(now, DUE_NEAR_LIMIT)
    }

    fn has_more_due(&self, now: Millis, than: usize) -> bool {
        let due = self.backlog.timers.due(self.clock.clamp(now));
        due.take(than + 1).count() > than
    }
}

#[cfg(test)]
mod tests;

/// The deadlines of delayed and in-flight messages with their sequences, earliest first.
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

    /// Returns the message with the earliest deadline, if that has passed.
    pub(super) fn first_due(&self, now: Millis) -> Option<u64> {
        let (deadline, sequence) = self.deadlines.first()?;
        (*deadline <= now).then_some(*sequence)
    }

    /// Returns all messages whose deadlines have passed.
    pub(super) fn due(&self, now: Millis) -> impl Iterator<Item = u64> {
        self.deadlines.range(..=(now, u64::MAX)).map(|(_, sequence)| *sequence)
    }

    /// Returns the timers between two bounds, earliest first.
    pub(super) fn within(
        &self,
        first: Bound<(Millis, u64)>,
        last: Bound<(Millis, u64)>,
    ) -> impl DoubleEndedIterator<Item = (Millis, u64)> {
        self.deadlines.range((first, last)).copied()
    }

    /// Returns when more than `count` timers will be due, or `None` if there are not that many.
    fn when_more_due_than(&self, count: usize) -> Option<Millis> {
        let more = (self.deadlines.len() > count).then(|| self.deadlines.iter().nth(count));
        more.flatten().map(|(deadline, _)| *deadline)
    }

    pub(super) fn last(&self) -> Option<Millis> {
        self.deadlines.last().map(|(deadline, _)| *deadline)
    }

    /// Returns the first deadline after `now`.
    pub(super) fn next_after(&self, now: Millis) -> Option<Millis> {
        self.deadlines.range((now.after(Millis(1)), 0)..).next().map(|(deadline, _)| *deadline)
    }
}
