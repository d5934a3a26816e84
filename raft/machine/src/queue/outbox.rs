//! Messages leaving for another partition: dead letters and moved messages. They stay here,
//! unreachable, until they have arrived ([`crate::base::outbox`]).

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use raft_types::GroupId;

use super::{Queue, Unread};
use crate::base::message::MessageState;
use crate::base::outbox as base;
use crate::base::row::{Delta, LoadError, Row};
use crate::command::queue::{Acknowledge, Edit, Outcome, Outcomes, QueueAnswer};

/// A message in transit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutboxEntry {
    /// Rises with each entry of the partition's outbox.
    pub number: u64,
    /// The message's sequence here.
    pub sequence: u64,
    /// The partition that it is to go to.
    pub target: GroupId,
    /// The move task that moves it; 0 for none.
    pub task: u64,
    /// The message was deleted since. It may still arrive, but it never comes back.
    pub deleted: bool,
    /// Set if an operator selected it. With neither this nor a task, it is a dead letter.
    pub redriven: Option<Box<Redriven>>,
}

/// How a redriven message differs at its destination. If it returns, it is unchanged.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Redriven {
    /// Its new id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub message_id: Bytes,
    /// Its new body.
    #[prost(message, optional, tag = "2")]
    pub edit: Option<Edit>,
}

/// The messages in transit.
#[derive(Default)]
pub(super) struct Outbox {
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
    redriven: Option<Box<Redriven>>,
}

impl OutboxRecord {
    fn edited_bytes(&self) -> usize {
        let edit = self.redriven.as_ref().and_then(|redriven| redriven.edit.as_ref());
        edit.map_or(0, |edit| edit.body.len())
    }
}

impl base::Outgoing for OutboxRecord {
    fn target(&self) -> GroupId {
        GroupId(self.target)
    }
}

impl Outbox {
    /// An empty outbox whose last entry had the number `count`.
    pub(super) fn after(count: u64) -> Outbox {
        Outbox { entries: base::Outbox::after(count), ..Outbox::default() }
    }

    /// What a purge leaves: the redriven messages, which then never come back.
    pub(super) fn redriven(&self) -> Outbox {
        let entries = self.entries.filtered(|entry| {
            entry.redriven.is_some().then(|| OutboxRecord { deleted: true, ..entry.clone() })
        });
        let by_sequence = entries.iter().map(|(number, entry)| (entry.sequence, number)).collect();
        Outbox { entries, by_sequence, edited_bytes: self.edited_bytes }
    }

    /// The sequences of the messages in transit, in ascending order.
    pub(super) fn sequences(&self) -> Vec<u64> {
        self.by_sequence.keys().copied().collect()
    }

    /// The number of entries ever added.
    pub(super) fn count(&self) -> u64 {
        self.entries.count()
    }

    /// Leaves the next `numbers` numbers unused.
    pub(super) fn skip(&mut self, numbers: u64) {
        self.entries.skip(numbers);
    }

    /// The number in transit.
    pub(super) fn under_way(&self) -> usize {
        self.by_sequence.len()
    }

    pub(super) fn begin(
        &mut self,
        sequence: u64,
        target: GroupId,
        task: u64,
        redriven: Option<Redriven>,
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

    /// The message arrived, came back, or is gone for another reason.
    pub(super) fn end(&mut self, sequence: u64) {
        if let Some(number) = self.by_sequence.remove(&sequence) {
            self.edited_bytes -= self.entries.get(number).map_or(0, OutboxRecord::edited_bytes);
            self.entries.remove(number);
        }
    }

    /// Notes that a message was deleted, if it is on its way.
    pub(super) fn delete(&mut self, sequence: u64) -> bool {
        let Some(number) = self.by_sequence.get(&sequence) else {
            return false;
        };
        if self.entries.get(*number).is_some_and(|entry| !entry.deleted) {
            self.entries.change(*number, |entry| entry.deleted = true);
        }
        true
    }

    fn acknowledged_by(&self, acknowledged: &Acknowledge) -> Vec<OutboxRecord> {
        let target = GroupId(acknowledged.target);
        let entries = self.entries.sent_to(target, acknowledged.up_to);
        entries.map(|(_, entry)| entry.clone()).collect()
    }

    /// The number in transit for a move task.
    pub(super) fn of_task(&self, task: u64) -> usize {
        let entries = self.entries.iter();
        entries.filter(|(_, entry)| entry.task == task).count()
    }

    pub(super) fn rows(&self, rows: &mut Vec<Row>) {
        self.entries.rows(rows);
    }

    /// The number after those that the last cut held.
    pub(super) fn saved_end(&self) -> u64 {
        self.entries.saved_end()
    }

    /// Rows of those with numbers in a range.
    pub(super) fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, Row)> {
        self.entries.rows_in(numbers)
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        self.entries.take_delta(delta);
    }

    /// Restores a row.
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
    pub(super) fn acknowledge(&mut self, acknowledged: &Acknowledge) -> QueueAnswer {
        for entry in self.backlog.outbox.acknowledged_by(acknowledged) {
            if acknowledged.returned && !entry.deleted {
                self.backlog.put(entry.sequence, MessageState::Ready);
                continue;
            }
            self.backlog.remove(entry.sequence);
            if !acknowledged.returned {
                self.moves.arrived(entry.task);
            }
        }
        QueueAnswer::Outcomes(Outcomes { outcomes: vec![Outcome::Done.into()] })
    }

    /// The number of the last entry that has arrived here, by origin.
    pub fn arrivals(&self) -> BTreeMap<u64, u64> {
        self.inbox.all()
    }

    /// Whether a message is on its way to another partition.
    pub fn has_outgoing(&self) -> bool {
        self.backlog.outbox.under_way() > 0
    }

    /// How many messages have begun to leave so far.
    pub fn outbox_count(&self) -> u64 {
        self.backlog.outbox.count()
    }

    /// The first entries: at most `max`, and none after `bytes_max` is reached.
    pub fn outbox(&self, max: usize, bytes_max: usize) -> (Vec<OutboxEntry>, Unread) {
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
        (entries, self.unread(delivered))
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
