//! Read-only queries on a queue partition, for long polls and metrics.
//!
//! A receive costs a log entry. So the leader first asks here whether it would find a message, and
//! otherwise when to check again. Timers and retention advance only with a batch. A reader
//! therefore passes the current time, and learns what a batch would find then.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Bound;

use raft_types::Millis;

use super::Queue;
use super::delivery_order::DeliveryOrder;
use super::message_groups::MessageGroup;
use super::receive::MAX_IN_FLIGHT;
use super::retention::EXPIRED_MAX;
use crate::base::idempotency;
use crate::base::message::{MessageState, QueuedMessage};
use crate::command::queue::DeliveryReceipt;

/// The limit on expired messages that a query examines to find the FIFO groups that they unlock.
const EXPIRED_SEEN_MAX: usize = 2 * EXPIRED_MAX;

/// The number of messages in each state, excluding expired ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessageCounts {
    /// Messages that are neither in flight nor delayed, even if their FIFO group is locked.
    pub visible: u64,
    /// Messages that a consumer holds, or that are in the outbox.
    pub in_flight: u64,
    /// Messages whose initial delay has not ended.
    pub delayed: u64,
}

impl Queue {
    /// Returns whether a receive at `now` would find a message, ignoring the in-flight limit.
    pub fn has_visible(&self, now: Millis) -> bool {
        let DeliveryOrder::Standard(ready) = &self.backlog.order else {
            return self.visible_count(now) > 0;
        };
        let now = self.clock.clamp(now);
        let mut due = self.due(now);
        ready.len() > self.expired_counts(now).ready
            || due.any(|(_, message)| !self.is_expired(&message, now))
    }

    /// Like `has_visible`, but skips these message groups of a standard queue. Expired messages
    /// count until they are dropped.
    pub fn has_visible_except(&self, skipped_groups: &[String], now: Millis) -> bool {
        let DeliveryOrder::Standard(ready) = &self.backlog.order else {
            return self.has_visible(now);
        };
        let is_taken = |group: &str| !skipped_groups.iter().any(|passed| passed == group);
        let mut due = self.due(self.clock.clamp(now));
        ready.has_except(skipped_groups)
            || due.any(|(_, message)| is_taken(message.payload().group()))
    }

    /// Returns the queue's number of partitions, according to this partition's settings.
    pub fn partitions(&self) -> u32 {
        self.settings.partitions
    }

    /// Returns how many more deliveries the in-flight limit allows at `now`. It may underestimate.
    pub fn in_flight_capacity(&self, now: Millis) -> u64 {
        let in_flight = if self.backlog.in_flight() < MAX_IN_FLIGHT {
            // Timers can only lower this count, so it is a safe and cheap bound.
            self.backlog.in_flight() as u64
        } else {
            self.counts(now).in_flight
        };
        (MAX_IN_FLIGHT as u64).saturating_sub(in_flight)
    }

    /// Returns whether the in-flight limit is reached at `now`.
    pub fn is_full(&self, now: Millis) -> bool {
        self.in_flight_capacity(now) == 0
    }

    /// Counts the single-message receives that would succeed at `now`: visible messages, or open
    /// groups on a FIFO queue.
    ///
    /// The cost grows with the timers ended since the last batch. During a mass expiry, some groups
    /// may be counted in their old state.
    pub fn visible_count(&self, now: Millis) -> u64 {
        let now = self.clock.clamp(now);
        let due = self.due(now).filter(|(_, message)| !self.is_expired(message, now));
        let count = match &self.backlog.order {
            DeliveryOrder::Standard(ready) => {
                ready.len() - self.expired_counts(now).ready + due.count()
            }
            DeliveryOrder::Fifo(groups) => {
                let expired = self.expired(now).take(EXPIRED_SEEN_MAX);
                let changed: Vec<_> = self.due(now).chain(expired).collect();
                let changed: BTreeSet<&str> =
                    changed.iter().map(|(_, m)| m.payload().group()).collect();
                let changed: Vec<&MessageGroup> =
                    changed.into_iter().filter_map(|name| groups.get(name)).collect();
                let before = changed.iter().filter(|group| group.is_open()).count();
                let after = changed.iter().filter(|group| self.is_open_at(group, now)).count();
                groups.open_count() - before + after
            }
        };
        count as u64
    }

    /// Returns the next time after `now` at which a hidden message may become receivable. Until
    /// then, only a command can make one receivable.
    pub fn next_change(&self, now: Millis) -> Option<Millis> {
        let now = self.clock.clamp(now);
        let timer = self.backlog.timers.next_after(now);
        // Retention also unlocks a FIFO group, when it drops an in-flight or delayed message.
        let hides_some = self.backlog.in_flight() + self.backlog.delayed() > 0;
        let expiry = (self.settings.fifo && hides_some)
            .then(|| self.oldest_at(now))
            .flatten()
            .map(|sent| sent.after(self.settings.retention));
        timer.into_iter().chain(expiry).min()
    }

    /// Counts the messages in each state at `now`.
    pub fn counts(&self, now: Millis) -> MessageCounts {
        self.counts_within(now, usize::MAX)
    }

    /// Like `counts`, with at most `changes_max` of the timers that ended since the last batch.
    fn counts_within(&self, now: Millis, changes_max: usize) -> MessageCounts {
        let now = self.clock.clamp(now);
        let mut total = self.backlog.len() as u64;
        let mut in_flight = self.backlog.in_flight() as u64;
        let mut delayed = self.backlog.delayed() as u64;
        let expired = self.expired_counts(now);
        total -= expired.total() as u64;
        in_flight -= expired.in_flight as u64;
        delayed -= expired.delayed as u64;
        let due =
            self.due(now).take(changes_max).filter(|(_, message)| !self.is_expired(message, now));
        for (_, message) in due {
            match message.state() {
                MessageState::Ready => {}
                MessageState::InFlight(_) | MessageState::Leaving => in_flight -= 1,
                MessageState::Delayed(_) => delayed -= 1,
            }
        }
        MessageCounts { visible: total - in_flight - delayed, in_flight, delayed }
    }

    /// Returns the version of the current settings, or 0 before the first `ConfigureQueue`.
    pub fn config_version(&self) -> u64 {
        self.settings.version
    }

    /// Returns whether the partition belongs to a FIFO queue.
    pub fn is_fifo(&self) -> bool {
        self.settings.fifo
    }

    /// Returns the send time of the oldest message that is unexpired at the machine's time.
    pub fn oldest_sent(&self) -> Option<Millis> {
        self.oldest_at(self.clock.now())
    }

    /// Estimates the bytes of all messages, in memory or in files.
    pub fn approximate_bytes(&self) -> u64 {
        self.backlog.bytes()
    }

    /// Counts the messages that exist only in a chunk summary (`messages.rs`).
    pub fn cold_count(&self) -> u64 {
        self.backlog.cold_count()
    }

    /// Returns whether a reply is cached for this invocation id. The leader proposes such a receive
    /// even if nothing is visible, because it is a retry.
    pub fn knows_invocation(&self, invocation: &[u8]) -> bool {
        idempotency::key(invocation).is_some_and(|key| self.invocations.get(&key).is_some())
    }

    /// Returns the messages whose deadlines have passed, but which no batch has made ready yet.
    pub(super) fn due(&self, now: Millis) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        let due = self.backlog.timers.due(now);
        due.filter_map(|sequence| Some((sequence, self.backlog.get(sequence)?)))
    }

    /// Returns whether a batch at `now` would find the group's first unexpired message ready.
    fn is_open_at(&self, group: &MessageGroup, now: Millis) -> bool {
        let members = group.members().filter_map(|sequence| self.backlog.get(sequence));
        let mut remaining = members.filter(|message| !self.is_expired(message, now));
        remaining.next().is_some_and(|first| first.state().is_ready_at(now))
    }

    /// Returns the statistics at `now`. They reflect at most `changes_max` timers that ended since
    /// the last batch.
    pub fn stats(&self, now: Millis, changes_max: usize) -> QueueStats {
        let now = self.clock.clamp(now);
        QueueStats {
            counts: self.counts_within(now, changes_max),
            oldest_sent: self.oldest_at(now),
            expired: self.expired_counts(now).total() as u64,
            totals: self.totals,
        }
    }

    /// Returns the receipts whose visibility timeouts end `within` this time and were never
    /// changed.
    pub fn unanswered(&self, now: Millis, within: Millis) -> Vec<DeliveryReceipt> {
        let now = self.clock.clamp(now);
        let first = Bound::Excluded((now, u64::MAX));
        let last = Bound::Included((now.after(within), u64::MAX));
        let timers = self.backlog.timers.within(first, last);
        let unanswered = timers.filter_map(|(_, sequence)| {
            let history = self.backlog.get(sequence)?.history();
            let is_in_flight = matches!(history.state, MessageState::InFlight(_));
            (is_in_flight && !history.changed)
                .then_some(DeliveryReceipt { sequence, delivery: history.receive_count })
        });
        unanswered.collect()
    }
}

/// Counters for metrics. They are not replicated, and start at zero when a replica opens or
/// installs a snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QueueReplicaTotals {
    /// Messages sent, excluding duplicates and arrivals from other queues.
    pub sent: u64,
    /// Deliveries to consumers, including repeated ones of the same message.
    pub received: u64,
    /// Messages deleted by consumers.
    pub deleted: u64,
    /// Messages dropped by retention.
    pub expired: u64,
}

/// A partition's figures for metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QueueStats {
    /// Messages by state.
    pub counts: MessageCounts,
    /// The send time of the oldest message that is neither expired nor in the outbox.
    pub oldest_sent: Option<Millis>,
    /// Expired messages that are not yet dropped. No other figure includes them.
    pub expired: u64,
    /// Totals since the replica opened.
    pub totals: QueueReplicaTotals,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::queue::{
        ChangeVisibility, DeleteMessages, DeliveryReceipt, QueueOp, VisibilityEntry,
    };
    use crate::queue::testing::{apply, queue, receive, send};

    #[test]
    fn sends_receives_and_deletes_are_counted() {
        let mut queue = queue(10_000);
        assert_eq!(queue.stats(Millis(1_000), 10), QueueStats::default());
        send(&mut queue, 2_000, 3);
        send(&mut queue, 3_000, 1);
        receive(&mut queue, 4_000, 2, 1_000);
        let receipts = vec![DeliveryReceipt { sequence: 1, delivery: 1 }; 2];
        apply(&mut queue, 4_500, QueueOp::Delete(DeleteMessages { receipts }));
        let stats = queue.stats(Millis(4_500), 10);
        let totals = QueueReplicaTotals { sent: 4, received: 2, deleted: 1, expired: 0 };
        assert_eq!(stats.totals, totals);
        assert_eq!(stats.oldest_sent, Some(Millis(2_000)));
        assert_eq!((stats.counts.visible, stats.counts.in_flight, stats.counts.delayed), (2, 1, 0));
    }

    #[test]
    fn statistics_include_timers_and_expiry_since_the_last_batch() {
        let mut queue = queue(10_000);
        send(&mut queue, 2_000, 6);
        send(&mut queue, 8_000, 2);
        receive(&mut queue, 8_500, 4, 1_000);
        for now in [8_500, 9_500, 11_999, 12_000, 17_999, 18_000] {
            let stats = queue.stats(Millis(now), 100);
            assert_eq!(stats.counts, queue.counts(Millis(now)), "at {now}");
        }
        let oldest = |now, max| queue.stats(Millis(now), max).oldest_sent;
        assert_eq!(oldest(11_999, 100), Some(Millis(2_000)));
        assert_eq!(oldest(12_000, 100), Some(Millis(8_000)));
        assert_eq!(oldest(18_000, 100), None);
        // The limit covers only three of the four due timers. Expired messages never count.
        assert_eq!(queue.stats(Millis(9_500), 3).counts.in_flight, 1);
        let bounded = queue.stats(Millis(12_000), 3);
        assert_eq!((bounded.counts.visible, bounded.counts.in_flight), (2, 0));
        assert_eq!((bounded.expired, bounded.oldest_sent), (6, Some(Millis(8_000))));
    }

    #[test]
    fn a_changed_timeout_is_an_answer() {
        let mut queue = queue(100_000);
        send(&mut queue, 1_000, 5);
        let mut taken = receive(&mut queue, 2_000, 4, 30_000).into_iter();
        let mut next = || taken.next().and_then(|message| message.receipt).unwrap();
        let (deleted, paused, first, second) = (next(), next(), next(), next());
        let receipts = vec![deleted];
        apply(&mut queue, 2_000, QueueOp::Delete(DeleteMessages { receipts }));
        let entries = vec![VisibilityEntry { receipt: Some(paused), visibility_ms: 20_000 }];
        let change = QueueOp::ChangeVisibility(ChangeVisibility { entries });
        apply(&mut queue, 2_000, change);
        let unanswered = |now, within| queue.unanswered(Millis(now), Millis(within));
        assert_eq!(unanswered(2_000, 30_000), [first, second]);
        assert_eq!(unanswered(2_000, 29_999), []);
        // They are visible again.
        assert_eq!(unanswered(32_000, 30_000), []);
        // A time before the machine's clock is treated as the machine's time.
        assert_eq!(unanswered(0, 30_000), [first, second]);
    }
}
