//! Drops the messages that have outlived the queue's retention period.
//!
//! A whole backlog may expire at once, so each batch drops only a bounded number, oldest first. An
//! expired message that is not yet dropped is *stale*. Every command ignores it, but it still
//! blocks its FIFO group. So before a receive, the leader proposes
//! [`ExpireMessages`](crate::command::queue::ExpireMessages) until one batch can drop the rest.
//!
//! As in SQS, a longer retention does not revive expired messages. Messages in transit between
//! queues at that time are exempt. A message that arrives already expired stays until the next
//! batch.

use std::borrow::Cow;

use prost::Message as _;
use raft_types::Millis;

use super::ages::StateCounts;
use super::{ApplyContext, Queue};
use crate::base::message::{MessageState, QueuedMessage};
use crate::command::CommandBatch;
use crate::command::queue::{QueueAnswer, QueueCommand, QueueOp, QueueOutcomes};

/// The limit on expired messages that one batch drops.
pub const EXPIRED_MAX: usize = 4_096;
/// With more expired messages than this, a batch that is proposed now may not drop them all.
const EXPIRED_NEAR_LIMIT: usize = EXPIRED_MAX / 2;

impl Queue {
    /// Drops up to `EXPIRED_MAX` expired messages.
    pub(super) fn drop_expired(&mut self, now: Millis) {
        if let Some(until) = self.expiry_cutoff(now) {
            let dropped = self.backlog.drop_sent(until, EXPIRED_MAX);
            self.totals.expired += dropped as u64;
        }
        if let Some(until) = self.saved_cutoff
            && self.backlog.sent_until(until).next().is_none()
        {
            self.saved_cutoff = None;
        }
    }

    /// Saves the expiry cutoff before the settings change, so that expired messages stay expired.
    pub(super) fn save_cutoff(&mut self) {
        let until = self.expiry_cutoff(self.expiry_checked_at);
        self.saved_cutoff = until.filter(|until| self.backlog.sent_until(*until).next().is_some());
    }

    /// Lowers the saved cutoff below an arriving message's send time. This may revive some expired
    /// messages, which is better than losing the new one.
    pub(super) fn lower_cutoff_for(&mut self, sent: Millis) {
        if self.saved_cutoff.is_some_and(|until| sent <= until) {
            self.saved_cutoff = sent.0.checked_sub(1).map(Millis);
        }
    }

    /// Returns whether messages have expired and the batch starts with newer settings. Those
    /// settings then decide what has expired.
    pub(super) fn begins_with_newer_settings(&self, now: Millis, batch: &CommandBatch) -> bool {
        if !self.has_expired(now) {
            return false;
        }
        let mut ops = batch.commands.iter().map(|command| {
            let command = QueueCommand::decode(command.clone());
            command.ok().and_then(|command| command.op)
        });
        let first = ops.find(|op| !matches!(op, Some(QueueOp::SetLevel(_))));
        matches!(first, Some(Some(QueueOp::Configure(settings))) if settings.version > self.settings.version)
    }

    /// Does nothing: expiry has already run before the batch's first command.
    pub(super) fn expire(&self, _: ApplyContext) -> QueueAnswer {
        QueueAnswer::Outcomes(QueueOutcomes::default())
    }

    /// Returns whether a message has expired at the machine's time, and only waits to be dropped.
    pub(super) fn is_stale(&self, message: &QueuedMessage) -> bool {
        message.state() != MessageState::Leaving && self.is_expired(message, self.clock.now())
    }

    /// Returns a message, unless it is stale.
    pub(super) fn get_unexpired(&self, sequence: u64) -> Option<Cow<'_, QueuedMessage>> {
        let message = self.backlog.get(sequence)?;
        (!self.is_stale(&message)).then_some(message)
    }

    /// Counts the stale messages in each state.
    pub(super) fn stale_counts(&self) -> StateCounts {
        self.expired_counts(self.clock.now())
    }

    /// Returns whether a batch at `now` would drop any message.
    pub fn has_expired(&self, now: Millis) -> bool {
        self.expired(self.clock.clamp(now)).next().is_some()
    }

    /// Returns whether a batch at `now`, or soon after, may be unable to drop all expired messages.
    pub fn expired_may_exceed_batch(&self, now: Millis) -> bool {
        self.expired_counts(self.clock.clamp(now)).total() > EXPIRED_NEAR_LIMIT
    }

    /// Returns whether a message has expired at `now`. Messages in the outbox are kept even after
    /// they expire.
    pub(super) fn is_expired(&self, message: &QueuedMessage, now: Millis) -> bool {
        self.expiry_cutoff(now).is_some_and(|until| message.payload().sent() <= until)
    }

    /// Returns the messages that have expired at `now` but are not yet dropped, oldest first.
    pub(super) fn expired(
        &self,
        now: Millis,
    ) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        let until = self.expiry_cutoff(now).into_iter();
        until.flat_map(|until| self.backlog.sent_until(until))
    }

    /// Counts the expired messages in each state.
    pub(super) fn expired_counts(&self, now: Millis) -> StateCounts {
        let until = self.expiry_cutoff(now);
        until.map_or_else(StateCounts::default, |until| self.backlog.count_sent(until))
    }

    /// Returns the earliest send time of a message that is neither expired at `now` nor in the
    /// outbox.
    pub(super) fn oldest_at(&self, now: Millis) -> Option<Millis> {
        match self.expiry_cutoff(now) {
            Some(until) => self.backlog.oldest_after(until),
            None => self.backlog.oldest(),
        }
    }

    /// Returns the expiry cutoff at `now`: messages sent by that time have expired.
    fn expiry_cutoff(&self, now: Millis) -> Option<Millis> {
        let too_old = now.0.checked_sub(self.settings.retention.0).map(Millis);
        too_old.max(self.saved_cutoff)
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use prost::Message as _;

    use super::*;
    use crate::StateMachine;
    use crate::command::CommandBatch;
    use crate::command::queue::{
        AcceptMessages, ChangeVisibility, DeliveryReceipt, ExpireMessages, IncomingMessage,
        PurgeMessages, QueueCommand, QueueOp, QueueOutcome, VisibilityEntry,
    };
    use crate::queue::testing::{apply, configure, queue, receive, send};

    const RETENTION: u64 = 60_000;
    const MESSAGES: usize = 2 * EXPIRED_MAX + 100;

    /// Receives up to ten messages, and returns their number.
    fn received(queue: &mut Queue, now_ms: u64) -> usize {
        receive(queue, now_ms, 10, 2 * RETENTION).len()
    }

    /// Builds a queue with more messages than two batches can drop, all sent at 1 s.
    fn backlog() -> Queue {
        let mut queue = queue(RETENTION);
        send(&mut queue, 1_000, MESSAGES);
        queue
    }

    #[test]
    fn a_batch_drops_a_bounded_number_and_hides_the_rest() {
        let mut queue = backlog();
        assert_eq!(received(&mut queue, 2_000), 10);
        let now = 1_000 + RETENTION;
        assert!(!queue.has_expired(Millis(now - 1)) && queue.expired_may_exceed_batch(Millis(now)));
        let visible = |queue: &Queue| queue.counts(Millis(now)).visible;
        assert_eq!((visible(&queue), queue.visible_count(Millis(now))), (0, 0));
        send(&mut queue, now, 3);
        let mut left = queue.backlog.len();
        assert_eq!(MESSAGES + 3 - left, EXPIRED_MAX, "dropped by one batch");
        assert_eq!(visible(&queue), 3);

        // The receipt of an expired message is invalid, even before the message is dropped.
        let receipt = DeliveryReceipt { sequence: MESSAGES as u64, delivery: 1 };
        let entry = VisibilityEntry { receipt: Some(receipt), visibility_ms: 1_000 };
        let change = ChangeVisibility { entries: vec![entry] };
        let QueueAnswer::Outcomes(reply) =
            apply(&mut queue, now, QueueOp::ChangeVisibility(change))
        else {
            panic!("no outcomes");
        };
        assert_eq!(reply.outcomes, [i32::from(QueueOutcome::NoSuchMessage)]);
        assert_eq!(left - queue.backlog.len(), EXPIRED_MAX);
        left = queue.backlog.len();

        assert!(!queue.expired_may_exceed_batch(Millis(now)), "one more batch is enough");
        assert_eq!(received(&mut queue, now), 3, "what is not too old");
        assert_eq!(left - queue.backlog.len(), MESSAGES - 2 * EXPIRED_MAX);
        assert!(!queue.has_expired(Millis(now)));
    }

    #[test]
    fn a_receive_gives_out_nothing_that_is_stale() {
        let mut queue = backlog();
        let now = 1_000 + RETENTION;
        assert_eq!(received(&mut queue, now), 0);
        assert_eq!(queue.backlog.len(), MESSAGES - EXPIRED_MAX);
        assert_eq!(queue.backlog.in_flight(), 0);
    }

    #[test]
    fn a_queue_that_nobody_uses_is_emptied_by_ticks() {
        let mut queue = backlog();
        send(&mut queue, 1_000, 20_000 - MESSAGES);
        let mut dropped = Vec::new();
        while queue.has_expired(Millis(1_000 + RETENTION)) {
            let before = queue.timed_events();
            apply(&mut queue, 1_000 + RETENTION, QueueOp::Expire(ExpireMessages {}));
            dropped.push(queue.timed_events() - before);
        }
        assert_eq!(dropped, [4_096, 4_096, 4_096, 4_096, 3_616]);
        assert_eq!((queue.backlog.len(), queue.backlog.bytes()), (0, 0));
    }

    #[test]
    fn statistics_are_exact_during_a_mass_expiry() {
        let mut queue = backlog();
        received(&mut queue, 2_000);
        send(&mut queue, 30_000, 300);
        for now in [1_000 + RETENTION, 30_000 + RETENTION - 1] {
            let stats = queue.stats(Millis(now), 0);
            assert_eq!(stats.expired as usize, MESSAGES);
            assert_eq!((stats.counts.visible, stats.counts.in_flight), (300, 0));
            assert_eq!(stats.oldest_sent, Some(Millis(30_000)));
            assert_eq!(queue.visible_count(Millis(now)), 300);
        }
        let stats = queue.stats(Millis(30_000 + RETENTION), 0);
        assert_eq!((stats.counts.visible, stats.oldest_sent), (0, None));
    }

    #[test]
    fn a_longer_retention_brings_nothing_back() {
        let mut queue = backlog();
        let now = 1_000 + RETENTION;
        send(&mut queue, 30_000, 3);
        apply(&mut queue, now, QueueOp::Expire(ExpireMessages {}));
        configure(&mut queue, now + 1, 100 * RETENTION);
        for _ in 0..2 {
            assert_eq!(queue.counts(Millis(now + 1)).visible, 3);
            // The saved cutoff survives a reload from rows.
            let rows = queue.rows().into_iter().map(|row| (row.key, row.value.encode()));
            queue = Queue::load(rows, Vec::new()).unwrap();
        }
        assert_eq!(received(&mut queue, now + 2), 3);
        assert_eq!((queue.backlog.len(), queue.saved_cutoff), (3, None));
    }

    /// An idle partition learns of new settings late, and cannot know when they were made. So it
    /// keeps the messages that it had not yet found expired.
    #[test]
    fn a_longer_retention_in_the_first_batch_prevents_expiry() {
        let mut queue = backlog();
        configure(&mut queue, 1_000 + RETENTION, 100 * RETENTION);
        assert_eq!(queue.backlog.len(), MESSAGES);
        assert_eq!(received(&mut queue, 1_000 + RETENTION), 10);
    }

    #[test]
    fn an_arriving_message_survives_the_saved_cutoff() {
        let mut queue = backlog();
        let now = 1_000 + RETENTION;
        apply(&mut queue, now, QueueOp::Expire(ExpireMessages {}));
        configure(&mut queue, now, 100 * RETENTION);
        let imported = IncomingMessage {
            number: 1,
            message_id: Bytes::from_static(&[7; 16]),
            sent_ms: 500,
            ..IncomingMessage::default()
        };
        let accept = AcceptMessages { origin: 5, messages: vec![imported], ended_before: 0 };
        send(&mut queue, now, 1);
        apply(&mut queue, now, QueueOp::Accept(accept));
        apply(&mut queue, now, QueueOp::Expire(ExpireMessages {}));
        assert!(queue.get_unexpired(queue.next_sequence - 1).is_some());
    }

    #[test]
    fn a_purge_defers_freeing_memory_and_writing_rows() {
        let mut queue = backlog();
        for call in 0..1_000_u128 {
            let purge = QueueCommand {
                invocation: call.to_be_bytes().to_vec().into(),
                op: Some(QueueOp::Purge(PurgeMessages { forced: call == 0 })),
            };
            let commands = vec![purge.encode_to_vec().into()];
            queue.apply_batch(&CommandBatch { now_ms: 2_000, commands, ..CommandBatch::default() });
        }
        assert!((0..1_000_u128).all(|call| queue.knows_invocation(&call.to_be_bytes())));
        assert_eq!(queue.backlog.len(), 0);
        assert!(queue.take_garbage().is_some() && queue.take_garbage().is_none());
        let (delta, later) = queue.take_delta_deferred();
        assert!(delta.clear && delta.puts.len() < 10, "{} rows", delta.puts.len());
        assert_eq!(later.add_to(delta).puts.len(), queue.rows().len());
    }
}
