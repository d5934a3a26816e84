//! Verifies payloads in files, and the copies that replace damaged ones.
//!
//! A replica repairs a damaged payload with a copy from a peer (`raft/src/groups/repair.rs`). Only
//! this crate knows the format of a payload's record, so the checks and conversions are here.
//!
//! A *placeholder* stands for a payload of which no copy is left, once an operator has accepted the
//! loss. It has no body, and readers skip it.

use std::io;
use std::ops::Range;

use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::message_id::MessageId;
use super::message_row::MessageRow;
use super::payload::{BLOCK_BODY_AT, MessagePayload, PackedPayload, PayloadFields, StoredPayload};

/// The id of a placeholder. No message has this id, because it is not a version 4 UUID.
const LOST: MessageId = [0xff; 16];

impl StoredPayload {
    /// The byte range of the record in its file. The payload must not be in a run.
    pub fn range(&self) -> Range<u64> {
        u64::from(self.at)..u64::from(self.at) + u64::from(self.length)
    }

    /// Reads and verifies payloads that have no run.
    ///
    /// # Errors
    /// If one is damaged.
    pub fn check(payloads: &[StoredPayload]) -> io::Result<()> {
        StoredPayload::read_all(payloads).map(drop)
    }

    /// Whether `record` has a valid checksum, and this payload's length, send time and message
    /// group.
    pub fn matches(&self, record: &[u8]) -> bool {
        self.unpack(record).is_ok_and(|packed| {
            let (copy, own) =
                (MessagePayload::InMemory(packed), MessagePayload::OnDisk(self.clone()));
            let is_same = (copy.sent(), copy.group()) == (own.sent(), own.group());
            is_same && record.len() == self.length as usize || planted(PlantedBug::RepairMisplaced)
        })
    }

    /// Reads the record, as [`MessageRow::record`] does.
    ///
    /// # Errors
    /// If the record is damaged.
    pub fn record(&self) -> io::Result<Vec<u8>> {
        MessageRow::unreceived(MessagePayload::OnDisk(self.clone())).record()
    }

    /// Builds a placeholder's record, padded to this payload's length. Sizes decide what a machine
    /// drops and where its slices end, so they must not change when a replica copies the payload.
    pub fn placeholder(&self) -> Vec<u8> {
        let own = MessagePayload::OnDisk(self.clone());
        let padding = (self.length as usize).saturating_sub(BLOCK_BODY_AT + own.group().len());
        let mut record = Vec::new();
        if let MessagePayload::InMemory(packed) = placeholder(own.sent(), own.group(), padding) {
            packed.write_record(&mut record);
        }
        record
    }

    /// Reads the repaired copy of a record whose read failed with `error`.
    pub(super) fn recover(&self, error: io::Error) -> io::Result<PackedPayload> {
        let matches = |record: &[u8]| self.matches(record);
        self.unpack(&self.file.recover(u64::from(self.at), &matches, error)?)
    }
}

fn placeholder(sent: Millis, group: &str, padding: usize) -> MessagePayload {
    let (id, deduplication_id, body, attributes) = (LOST, "", &[][..], &vec![0; padding][..]);
    MessagePayload::new(&PayloadFields { id, sent, group, deduplication_id, body, attributes })
}

impl PackedPayload {
    pub(crate) fn is_placeholder(&self) -> bool {
        self.fields().id == LOST
    }
}

impl MessagePayload {
    /// Whether this is a placeholder, as far as that is known without reading the file.
    pub(crate) fn is_known_placeholder(&self) -> bool {
        match self {
            MessagePayload::InMemory(packed) => packed.is_placeholder(),
            MessagePayload::OnDisk(stored) => stored.length as usize == BLOCK_BODY_AT,
        }
    }
}

impl MessageRow {
    /// Builds a row from a file record. Returns `None` if the record is damaged.
    pub fn of_record(record: &[u8]) -> Option<MessageRow> {
        Some(MessageRow::unreceived(MessagePayload::InMemory(PackedPayload::from_record(record)?)))
    }

    /// A placeholder for a payload of this time and message group.
    pub fn placeholder(sent: Millis, group: &str) -> MessageRow {
        MessageRow::unreceived(placeholder(sent, group, 0))
    }

    pub fn sent(&self) -> Millis {
        self.payload().sent()
    }

    /// The payload's location in a file, or `None` if it is in memory.
    pub fn stored(&self) -> Option<&StoredPayload> {
        match self.payload() {
            MessagePayload::OnDisk(stored) => Some(stored),
            MessagePayload::InMemory(_) => None,
        }
    }

    /// Returns the payload with its checksum, as files store it. It is the same on all replicas.
    ///
    /// # Errors
    /// If the payload's file cannot be read.
    pub fn record(&self) -> io::Result<Vec<u8>> {
        let mut record = Vec::new();
        self.payload().fetch()?.write_record(&mut record);
        Ok(record)
    }
}
