//! Tracks messages in transit to another partition: dead letters, moves and redrives.
//!
//! Two Raft groups cannot change atomically. So a departing message stays in the backlog, hidden
//! from consumers, and gets a numbered entry here. The leader sends the entries to their targets,
//! which ignore duplicates ([`crate::base::outbox`]). An `AcknowledgeOutbox` command then removes
//! the message, or makes it ready again if it was returned.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use raft_types::GroupId;

use super::{PendingDeliveries, Queue};
use crate::base::message::MessageState;
use crate::base::outbox as base;
use crate::base::row::{Delta, LoadError, StateRow};
use crate::command::queue::{
    AcknowledgeOutbox, BodyEdit, QueueAnswer, QueueOutcome, QueueOutcomes,
};

/// A message in transit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutboxEntry {
    /// The entry's number. Numbers rise, so the target can recognise a duplicate.
    pub number: u64,
    /// The message's sequence in this partition.
    pub sequence: u64,
    /// The destination partition.
    pub target: GroupId,
    /// The move task that sent the message, or 0 for none.
    pub task: u64,
    /// Whether the message was deleted in transit. It may still arrive, but is never returned.
    pub deleted: bool,
    /// Set if an operator redrove the message. An entry without this or a task is a dead letter.
    pub redriven: Option<Box<RedriveChanges>>,
}

/// How a redriven message differs at its destination. If it returns, it is unchanged.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RedriveChanges {
    /// The new message id, of 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub message_id: Bytes,
    /// The operator's replacement for the body, if any.
    #[prost(message, optional, tag = "2")]
    pub edit: Option<BodyEdit>,
}

/// The messages in transit.
#[derive(Default)]
pub(super) struct QueueOutbox {
    entries: base::Outbox<OutboxRecord>,
    by_sequence: BTreeMap<u64, u64>,
    /// The size of all edited bodies.
    pub(super) edited_bytes: usize,
}

#[derive(Clone, PartialEq, prost::Message)]
struct OutboxRecord {
    #[prost(uint64, tag = "1")]
    sequence: u64,
    #[prost(uint64, tag = "2")]
    target: u64,
    #[prost(uint64, tag = "3")]
    task: u64,
    #[prost(bool, tag = "4")]
    deleted: bool,
    #[prost(message, optional, boxed, tag = "5")]
    redriven: Option<Box<RedriveChanges>>,
}

impl OutboxRecord {
    fn edited_bytes(&self) -> usize {
        let edit = self.redriven.as_ref().and_then(|redriven| redriven.edit.as_ref());
        edit.map_or(0, |edit| edit.body.len())
    }
}

impl base::TargetedEntry for OutboxRecord {
    fn target(&self) -> GroupId {
        GroupId(self.target)
    }
}

impl QueueOutbox {
    /// Creates an empty outbox whose last entry had the number `count`.
    pub(super) fn after(count: u64) -> QueueOutbox {
        QueueOutbox { entries: base::Outbox::after(count), ..QueueOutbox::default() }
    }

    /// Returns the entries that survive a purge: the redriven ones, now marked as deleted.
    pub(super) fn after_purge(&self) -> QueueOutbox {
        let entries = self.entries.filtered(|entry| {
            entry.redriven.is_some().then(|| OutboxRecord { deleted: true, ..entry.clone() })
        });
        let by_sequence = entries.iter().map(|(number, entry)| (entry.sequence, number)).collect();
        QueueOutbox { entries, by_sequence, edited_bytes: self.edited_bytes }
    }

    /// Returns the sequences of the messages in transit, in ascending order.
    pub(super) fn sequences(&self) -> Vec<u64> {
        self.by_sequence.keys().copied().collect()
    }

    /// Returns the last number that was used or skipped.
    pub(super) fn count(&self) -> u64 {
        self.entries.count()
    }

    /// Leaves the next `numbers` numbers unused.
    pub(super) fn skip(&mut self, numbers: u64) {
        self.entries.skip(numbers);
    }

    pub(super) fn in_transit(&self) -> usize {
        self.by_sequence.len()
    }

    pub(super) fn insert(
        &mut self,
        sequence: u64,
        target: GroupId,
        task: u64,
        redriven: Option<RedriveChanges>,
    ) {
        let entry = OutboxRecord {
            sequence,
            target: target.0,
            task,
            deleted: false,
            redriven: redriven.map(Box::new),
        };
        self.edited_bytes += entry.edited_bytes();
        let number = self.entries.push(entry);
        self.by_sequence.insert(sequence, number);
    }

    /// Removes a message's entry, because the message arrived, was returned, or was discarded.
    pub(super) fn remove(&mut self, sequence: u64) {
        if let Some(number) = self.by_sequence.remove(&sequence) {
            self.edited_bytes -= self.entries.get(number).map_or(0, OutboxRecord::edited_bytes);
            self.entries.remove(number);
        }
    }

    /// Marks a message in transit as deleted. Returns false if the message is not in transit.
    pub(super) fn mark_deleted(&mut self, sequence: u64) -> bool {
        let Some(number) = self.by_sequence.get(&sequence) else {
            return false;
        };
        if self.entries.get(*number).is_some_and(|entry| !entry.deleted) {
            self.entries.change(*number, |entry| entry.deleted = true);
        }
        true
    }

    fn acknowledged_by(&self, acknowledged: &AcknowledgeOutbox) -> Vec<OutboxRecord> {
        let target = GroupId(acknowledged.target);
        let entries = self.entries.sent_to(target, acknowledged.up_to);
        entries.map(|(_, entry)| entry.clone()).collect()
    }

    /// Counts a move task's messages in transit.
    pub(super) fn in_transit_for_task(&self, task: u64) -> usize {
        let entries = self.entries.iter();
        entries.filter(|(_, entry)| entry.task == task).count()
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        self.entries.rows(rows);
    }

    /// Returns the first number that is not yet in any delta.
    pub(super) fn saved_end(&self) -> u64 {
        self.entries.saved_end()
    }

    pub(super) fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, StateRow)> {
        self.entries.rows_in(numbers)
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        self.entries.take_delta(delta);
    }

    pub(super) fn load(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let number = self.entries.load(key, value)?;
        if let Some(entry) = self.entries.get(number) {
            self.by_sequence.insert(entry.sequence, number);
            self.edited_bytes += entry.edited_bytes();
        }
        Ok(())
    }
}

impl Queue {
    pub(super) fn acknowledge(&mut self, acknowledged: &AcknowledgeOutbox) -> QueueAnswer {
        for entry in self.backlog.outbox.acknowledged_by(acknowledged) {
            if acknowledged.returned && !entry.deleted {
                self.backlog.set_state(entry.sequence, MessageState::Ready);
                continue;
            }
            self.backlog.remove(entry.sequence);
            if !acknowledged.returned {
                self.moves.record_arrival(entry.task);
            }
        }
        QueueAnswer::Outcomes(QueueOutcomes { outcomes: vec![QueueOutcome::Done.into()] })
    }

    /// Returns the number of the last entry that this partition accepted from each origin.
    pub fn arrivals(&self) -> BTreeMap<u64, u64> {
        self.inbox.all()
    }

    /// Returns whether any message is in transit to another partition.
    pub fn has_outgoing(&self) -> bool {
        self.backlog.outbox.in_transit() > 0
    }

    /// Returns the number of the latest outbox entry.
    pub fn outbox_count(&self) -> u64 {
        self.backlog.outbox.count()
    }

    /// Returns the first entries and their messages. It stops at `max` entries, or once `bytes_max`
    /// is reached.
    pub fn outbox(&self, max: usize, bytes_max: usize) -> (Vec<OutboxEntry>, PendingDeliveries) {
        let mut bytes = 0;
        let all = self.backlog.outbox.entries.iter().take(max);
        let first = all.map_while(|(number, entry)| {
            if bytes >= bytes_max {
                return None;
            }
            let message = self.backlog.get(entry.sequence)?;
            bytes += message.payload().approximate_bytes() as usize + entry.edited_bytes();
            Some((entry_of(number, entry), message.delivered(entry.sequence)))
        });
        let (entries, delivered) = first.unzip();
        (entries, self.pending_deliveries(delivered))
    }
}

fn entry_of(number: u64, record: &OutboxRecord) -> OutboxEntry {
    OutboxEntry {
        number,
        sequence: record.sequence,
        target: GroupId(record.target),
        task: record.task,
        deleted: record.deleted,
        redriven: record.redriven.clone(),
    }
}
