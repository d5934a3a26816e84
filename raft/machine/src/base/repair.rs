//! Verifies payloads, and the copies that replace damaged ones.
//!
//! A *placeholder* stands for a payload of which no copy is left, once an operator has accepted the
//! loss. It has no body, and readers skip it.

use std::io;
use std::ops::Range;

use raft_types::Millis;
use raft_types::planted::{Bug, planted};

use super::message_id::MessageId;
use super::message_row::MessageRow;
use super::payload::{BLOCK_BODY_AT, Packed, Payload, PayloadFields, Stored};

/// The id of a placeholder. No message has it, because it is no valid UUID.
const LOST: MessageId = [0xff; 16];

impl Stored {
    /// Where its record is in its file. It must have no run.
    pub fn range(&self) -> Range<u64> {
        u64::from(self.at)..u64::from(self.at) + u64::from(self.length)
    }

    /// Reads and verifies payloads that have no run.
    ///
    /// # Errors
    /// If one is damaged.
    pub fn check(payloads: &[Stored]) -> io::Result<()> {
        Stored::read_all(payloads).map(drop)
    }

    /// Whether `record` has a valid checksum, and all that the list says of this payload.
    pub fn matches(&self, record: &[u8]) -> bool {
        self.unpack(record).is_ok_and(|packed| {
            let (copy, own) = (Payload::InMemory(packed), Payload::OnDisk(self.clone()));
            let is_same = (copy.sent(), copy.group()) == (own.sent(), own.group());
            is_same && record.len() == self.length as usize || planted(Bug::RepairMisplaced)
        })
    }

    /// Reads its record, as [`MessageRow::record`] does.
    ///
    /// # Errors
    /// If it is damaged.
    pub fn record(&self) -> io::Result<Vec<u8>> {
        MessageRow::unreceived(Payload::OnDisk(self.clone())).record()
    }

    /// The record of its placeholder, padded to its own length. Sizes decide what a machine drops
    /// and where it cuts slices, so they must not change when a replica copies the payload.
    pub fn placeholder(&self) -> Vec<u8> {
        let own = Payload::OnDisk(self.clone());
        let padding = (self.length as usize).saturating_sub(BLOCK_BODY_AT + own.group().len());
        let mut record = Vec::new();
        if let Payload::InMemory(packed) = placeholder(own.sent(), own.group(), padding) {
            packed.write_record(&mut record);
        }
        record
    }

    /// Reads the repaired copy of a record whose read failed with `error`.
    pub(super) fn recover(&self, error: io::Error) -> io::Result<Packed> {
        let matches = |record: &[u8]| self.matches(record);
        self.unpack(&self.file.recover(u64::from(self.at), &matches, error)?)
    }
}

fn placeholder(sent: Millis, group: &str, padding: usize) -> Payload {
    let (id, deduplication_id, body, attributes) = (LOST, "", &[][..], &vec![0; padding][..]);
    Payload::new(&PayloadFields { id, sent, group, deduplication_id, body, attributes })
}

impl Packed {
    pub(crate) fn is_placeholder(&self) -> bool {
        self.fields().id == LOST
    }
}

impl Payload {
    /// Whether it is a placeholder, as far as that is known without reading it.
    pub(crate) fn is_known_placeholder(&self) -> bool {
        match self {
            Payload::InMemory(packed) => packed.is_placeholder(),
            Payload::OnDisk(stored) => stored.length as usize == BLOCK_BODY_AT,
        }
    }
}

impl MessageRow {
    /// A row with the payload of a record, unless that is damaged.
    pub fn of_record(record: &[u8]) -> Option<MessageRow> {
        Some(MessageRow::unreceived(Payload::InMemory(Packed::from_record(record)?)))
    }

    /// A placeholder for a payload of this time and message group.
    pub fn placeholder(sent: Millis, group: &str) -> MessageRow {
        MessageRow::unreceived(placeholder(sent, group, 0))
    }

    /// When its payload was sent.
    pub fn sent(&self) -> Millis {
        self.payload().sent()
    }

    /// Where its payload is, unless it is in memory.
    pub fn stored(&self) -> Option<&Stored> {
        match self.payload() {
            Payload::OnDisk(stored) => Some(stored),
            Payload::InMemory(_) => None,
        }
    }

    /// Its payload with a checksum, as files have it. It is the same on all replicas.
    ///
    /// # Errors
    /// If the payload's file cannot be read.
    pub fn record(&self) -> io::Result<Vec<u8>> {
        let mut record = Vec::new();
        self.payload().fetch()?.write_record(&mut record);
        Ok(record)
    }
}
