//! Implements `ReceiveMessage`: delivers visible messages and starts their visibility timeouts.
//!
//! A receive is a replicated command, so a failover neither reveals a message early nor forgets a
//! receipt. It also moves messages that were received too often towards the dead-letter queue.
//! Applying it never waits for the disk: the leader reads evicted payloads afterwards
//! ([`PendingDeliveries`]).

use std::io;

use raft_types::planted::{PlantedBug, planted};
use raft_types::{GroupId, Millis};

use super::{ApplyContext, Queue, message_groups};
use crate::base::payload::{MessagePayload, StoredPayload};
use crate::command::queue::{
    DeliveredMessage, QueueAnswer, QueueOutcome, QueueReply, ReceiveMessages, ReceivedMessages,
};
use crate::{FromFiles, MachineReply, PendingReply};

/// SQS's limit of messages in flight, here for each partition.
pub(super) const MAX_IN_FLIGHT: usize = 120_000;

/// The limit on dead letters that one receive moves. The next receive continues.
pub const LEAVING_MAX: usize = 1_024;

/// SQS's limit of messages in one receive.
const MAX_MESSAGES: usize = 10;

/// SQS's limit of a visibility timeout, and of all its extensions since a receive together.
pub(super) const MAX_VISIBILITY: Millis = Millis(12 * 60 * 60 * 1000);

impl Queue {
    pub(super) fn receive(
        &mut self,
        context: ApplyContext,
        command: ReceiveMessages,
    ) -> QueueAnswer {
        let max =
            usize::try_from(command.max).map_or(MAX_MESSAGES, |max| max.clamp(1, MAX_MESSAGES));
        let visibility = Millis(command.visibility_ms).min(MAX_VISIBILITY);
        let room = match visibility {
            Millis(0) => max,
            _ => self.in_flight_room(max),
        };
        let attempt = self.attempt_key(&command);
        if let Some(again) = attempt.and_then(|key| self.repeat_attempt(context, &key, visibility))
        {
            return again;
        }
        if command.again {
            return QueueAnswer::Received(ReceivedMessages::default());
        }
        self.move_dead_letters(&command, max);
        let mut picked = self.backlog.pick_except(&command.skipped_groups, max);
        picked.retain(|sequence| self.is_deliverable(*sequence, &command));
        if room == 0 && !picked.is_empty() {
            return QueueAnswer::Rejected(QueueOutcome::TooManyInFlight.into());
        }
        let until = context.now.after(visibility);
        let picked = picked.into_iter().take(room);
        let messages = picked.filter_map(|s| self.backlog.deliver(s, context.now, until));
        let received = ReceivedMessages { messages: messages.collect() };
        self.totals.received += received.messages.len() as u64;
        if let Some(key) = attempt {
            self.record_attempt(context, key, &received);
        }
        QueueAnswer::Received(received)
    }

    /// Returns whether `more` deliveries would exceed the in-flight limit.
    pub(super) fn exceeds_in_flight_limit(&self, more: usize) -> bool {
        let in_flight = self.backlog.in_flight();
        in_flight + more > MAX_IN_FLIGHT
            && in_flight + more - self.stale_counts().in_flight > MAX_IN_FLIGHT
    }

    /// Returns how many deliveries the in-flight limit allows. If `wanted` fit, it may say just
    /// that.
    fn in_flight_room(&self, wanted: usize) -> usize {
        let in_flight = self.backlog.in_flight();
        if in_flight + wanted <= MAX_IN_FLIGHT {
            wanted
        } else {
            MAX_IN_FLIGHT.saturating_sub(in_flight - self.stale_counts().in_flight)
        }
    }

    /// Returns whether a message has neither expired nor become due for the dead-letter queue.
    fn is_deliverable(&self, sequence: u64, command: &ReceiveMessages) -> bool {
        let leaves = command.receives_max > 0 && !command.dead_letters.is_empty();
        self.get_unexpired(sequence).is_some_and(|message| {
            let count = message.history().receive_count;
            !leaves || count < command.receives_max
        })
    }

    /// Moves messages that were received too often to the outbox, while they are next for delivery.
    /// It stops once `LEAVING_MAX` is reached.
    fn move_dead_letters(&mut self, command: &ReceiveMessages, max: usize) {
        if command.receives_max == 0 || command.dead_letters.is_empty() {
            return;
        }
        let mut left = 0;
        loop {
            let mut picked = self.backlog.pick(max);
            picked.retain(|sequence| {
                let message = self.get_unexpired(*sequence);
                message.is_some_and(|m| m.history().receive_count >= command.receives_max)
            });
            if picked.is_empty() || left >= LEAVING_MAX {
                return;
            }
            left += picked.len();
            for sequence in picked {
                let target = self.backlog.get(sequence).map(|message| {
                    let partitions = command.dead_letters.len();
                    let index = if planted(PlantedBug::GroupScattered) {
                        sequence as usize % partitions
                    } else {
                        message_groups::partition_of_group(message.payload().group(), partitions)
                    };
                    GroupId(command.dead_letters[index])
                });
                if let Some(target) = target {
                    self.backlog.move_to_outbox(sequence, target, 0);
                }
            }
        }
    }

    /// Pairs deliveries with the file locations of their evicted payloads.
    pub(super) fn pending_deliveries(&self, delivered: Vec<DeliveredMessage>) -> PendingDeliveries {
        let stored = |delivered: &DeliveredMessage| {
            let message = self.backlog.get(delivered.receipt?.sequence)?;
            match message.payload() {
                MessagePayload::OnDisk(stored) => Some(stored.clone()),
                MessagePayload::InMemory(_) => None,
            }
        };
        let missing = delivered.iter().enumerate();
        let missing = missing.filter(|(_, delivered)| delivered.message_id.is_empty());
        let missing = missing.filter_map(|(index, delivered)| Some((index, stored(delivered)?)));
        PendingDeliveries { missing: missing.collect(), delivered }
    }

    /// Returns the answer if it is complete. Otherwise the error holds the payloads to read first.
    pub(super) fn complete(&self, answer: QueueAnswer) -> Result<QueueAnswer, PendingReceiveReply> {
        match answer {
            QueueAnswer::Received(received)
                if received.messages.iter().any(|m| m.message_id.is_empty()) =>
            {
                Err(PendingReceiveReply(self.pending_deliveries(received.messages)))
            }
            answer => Ok(answer),
        }
    }

    /// Evicts payloads that are now in files. Those of the first `front` sequences stay in memory,
    /// because they are delivered next.
    pub(super) fn evict_payloads(&mut self, stored: Vec<(u64, StoredPayload)>, front: u64) {
        let first = self.backlog.iter().next().map_or(0, |(sequence, _)| sequence);
        let sequences = stored.iter().map(|(sequence, _)| *sequence).collect();
        for (sequence, stored) in stored {
            let may_evict = sequence >= first.saturating_add(front);
            self.backlog.evict_payload(sequence, stored, may_evict);
        }
        self.backlog.make_cold(sequences);
    }
}

/// Deliveries whose evicted payloads must still be read from files.
#[derive(Clone)]
pub struct PendingDeliveries {
    delivered: Vec<DeliveredMessage>,
    /// The index of each incomplete delivery, and the location of its payload.
    missing: Vec<(usize, StoredPayload)>,
}

impl FromFiles for PendingDeliveries {
    type Output = Vec<DeliveredMessage>;

    fn has_all_data(&self) -> bool {
        self.missing.is_empty()
    }

    fn read(mut self) -> io::Result<Vec<DeliveredMessage>> {
        let (indexes, payloads): (Vec<usize>, Vec<StoredPayload>) =
            self.missing.into_iter().unzip();
        for (index, payload) in indexes.into_iter().zip(StoredPayload::read_all(&payloads)?) {
            let delivered = &mut self.delivered[index];
            *delivered = payload.complete(std::mem::take(delivered));
        }
        Ok(self.delivered)
    }
}

/// A reply to a receive that waits for payloads from files.
pub(super) struct PendingReceiveReply(PendingDeliveries);

impl PendingReply for PendingReceiveReply {
    fn read(&self) -> io::Result<MachineReply> {
        let messages = self.0.clone().read()?;
        Ok(MachineReply::of(QueueReply {
            answer: Some(QueueAnswer::Received(ReceivedMessages { messages })),
        }))
    }
}

impl std::fmt::Debug for PendingReceiveReply {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} messages to be read", self.0.delivered.len())
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{apply, queue};
    use super::*;
    use crate::command::queue::{QueueOp, SendEntry, SendMessages};

    #[test]
    fn message_groups_can_be_passed_over() {
        let mut queue = queue(100_000);
        let entry = |group: &str| SendEntry { group: group.to_owned(), ..SendEntry::default() };
        let entries = vec![entry("a"), entry("a"), entry("b")];
        apply(&mut queue, 2_000, QueueOp::Send(SendMessages { entries }));
        let mut receive = |now_ms, skipped_groups: &[&str]| {
            let skipped_groups: Vec<String> =
                skipped_groups.iter().map(|g| (*g).to_owned()).collect();
            let expected = queue.has_visible_except(&skipped_groups, Millis(now_ms));
            let receive = QueueOp::Receive(ReceiveMessages {
                max: 10,
                visibility_ms: 1_000,
                skipped_groups,
                ..ReceiveMessages::default()
            });
            let QueueAnswer::Received(received) = apply(&mut queue, now_ms, receive) else {
                panic!("a receive is answered with messages");
            };
            assert_eq!(!received.messages.is_empty(), expected);
            let groups = received.messages.into_iter().map(|message| message.group);
            groups.collect::<Vec<_>>()
        };
        assert_eq!(receive(3_000, &["a"]), ["b"]);
        assert_eq!(receive(3_000, &["a"]), [""; 0]);
        // The timeout has ended, but no batch has processed its timer yet.
        assert_eq!(receive(4_000, &["a"]), ["b"]);
        assert_eq!(receive(4_000, &["b"]), ["a", "a"]);
    }
}
