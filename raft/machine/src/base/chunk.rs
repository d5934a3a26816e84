//! The file format of a chunk: the payloads of neighbouring messages, and a list of their offsets.
//!
//! A checkpoint writes payloads (the immutable parts of messages) to files, so that a long backlog
//! need not stay in memory. The store writes each chunk with a [`ChunkWriter`]. It passes the
//! chunks back when a machine loads, and the list lets the machine load without reading payloads.
//!
//! Each list entry has the sequence (8 bytes), send time (8), record offset (4), record length (4),
//! length of the message group's name (2), and that name. All numbers are little-endian.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::{Buf, Bytes};
use raft_types::{DiskFile, Millis};

use super::row::LoadError;
use crate::base::message::QueuedMessage;
use crate::base::message_row::MessageRow;
use crate::base::payload::{MessagePayload, PayloadLabel, StoredPayload};
use crate::base::run::BlockRun;
use crate::base::summary::ChunkSummary;

/// The size of a list entry, without its group name.
pub(super) const ENTRY_BYTES: usize = 8 + 8 + 4 + 4 + 2;

/// Builds a chunk of payloads for a file.
#[derive(Default)]
pub struct ChunkWriter {
    records: Vec<u8>,
    list: Vec<u8>,
    locations: Vec<(u64, StoredPayload)>,
}

impl ChunkWriter {
    /// A chunk with room for `bytes` of records.
    pub fn with_capacity(bytes: usize) -> ChunkWriter {
        ChunkWriter { records: Vec::with_capacity(bytes), ..ChunkWriter::default() }
    }

    /// Adds a message's payload. The chunk will be written to `file`, at offset `start`.
    ///
    /// # Errors
    /// If the payload was in another file and cannot be read.
    pub fn add(
        &mut self,
        sequence: u64,
        message: &MessageRow,
        file: &Arc<dyn DiskFile>,
        start: u32,
    ) -> std::io::Result<()> {
        let packed = message.payload().fetch()?;
        let before = self.records.len();
        packed.write_record(&mut self.records);
        let (at, length) = (start + position(before), position(self.records.len() - before));
        self.list(sequence, message, file, at, length);
        Ok(())
    }

    /// Like [`ChunkWriter::add`], but `write` appends a *recipe*, which refers to bytes in the log
    /// instead of copying them. `write` gets the record's checksum and the packed payload.
    ///
    /// # Errors
    /// If the payload was in another file and cannot be read.
    pub fn add_recipe(
        &mut self,
        sequence: u64,
        message: &MessageRow,
        file: &Arc<dyn DiskFile>,
        start: u32,
        write: impl FnOnce(&[u8], &[u8], &mut Vec<u8>),
    ) -> std::io::Result<()> {
        let packed = message.payload().fetch()?;
        let (checksum, payload) = packed.record();
        let at = StoredPayload::RECIPE + start + position(self.records.len());
        write(&checksum, payload, &mut self.records);
        self.list(sequence, message, file, at, position(checksum.len() + payload.len()));
        Ok(())
    }

    fn list(
        &mut self,
        sequence: u64,
        message: &MessageRow,
        file: &Arc<dyn DiskFile>,
        at: u32,
        length: u32,
    ) {
        let (sent, group) = (message.payload().sent(), message.payload().group());
        self.list.extend_from_slice(&sequence.to_le_bytes());
        self.list.extend_from_slice(&sent.0.to_le_bytes());
        self.list.extend_from_slice(&at.to_le_bytes());
        self.list.extend_from_slice(&length.to_le_bytes());
        let name = u16::try_from(group.len()).expect("a group's name is short");
        self.list.extend_from_slice(&name.to_le_bytes());
        self.list.extend_from_slice(group.as_bytes());
        let stored = StoredPayload {
            file: file.clone(),
            at,
            length,
            sent,
            label: PayloadLabel::of_group(group),
        };
        self.locations.push((sequence, stored));
    }

    /// Returns the records, the list, and each payload's location once both are written.
    pub fn finish(self) -> (Vec<u8>, Vec<u8>, Vec<(u64, StoredPayload)>) {
        (self.records, self.list, self.locations)
    }
}

fn position(offset: usize) -> u32 {
    u32::try_from(offset).expect("a chunk is far smaller than 4 GiB")
}

/// A chunk in a file, as the store passes it to a machine that is loading.
pub struct PayloadChunk {
    pub file: Arc<dyn DiskFile>,
    /// The encoded list of payloads.
    pub list: Bytes,
    /// Set if the chunk is a run. The list is then empty here.
    pub run: Option<Arc<BlockRun>>,
    /// If set, this summary replaces the list.
    pub summary: Option<ChunkSummary>,
    /// The lowest sequence that the chunk may have. The bits of `live` count from here.
    pub first: u64,
    /// One bit for each sequence, set if the message has not been deleted.
    pub live: BitSet,
    /// The encoded delivery histories of the messages that have one.
    pub histories: BTreeMap<u64, Bytes>,
}

impl PayloadChunk {
    /// Yields the live messages with their sequences.
    pub(crate) fn messages(
        mut self,
    ) -> impl Iterator<Item = Result<(u64, QueuedMessage), LoadError>> {
        let summary = (self.summary.take()).map_or_else(|| ChunkSummary::of_list(&self.list), Ok);
        let count = summary.as_ref().map_or(1, ChunkSummary::count);
        (0..count).filter_map(move |index| match &summary {
            Ok(summary) => self.message(summary, index),
            Err(error) => Some(Err(error.clone())),
        })
    }

    /// Yields the live messages as row values, so that they can be copied to another chunk.
    pub fn rows(self) -> impl Iterator<Item = Result<(u64, MessageRow), LoadError>> {
        self.messages()
            .map(|message| message.map(|(sequence, message)| (sequence, MessageRow::new(&message))))
    }

    /// The message of an entry, if it is live.
    fn message(
        &mut self,
        summary: &ChunkSummary,
        index: u64,
    ) -> Option<Result<(u64, QueuedMessage), LoadError>> {
        let sequence = summary.sequence(index);
        self.live.contains(sequence.wrapping_sub(self.first)).then(|| {
            if !StoredPayload::is_valid_length(summary.length(index)) {
                return Err(damaged());
            }
            let payload = MessagePayload::OnDisk(summary.stored(index, &self.file));
            let history = self.histories.remove(&sequence);
            Ok((sequence, MessageRow::restore(payload, history)?))
        })
    }
}

/// Decodes the next list entry: sequence, send time, offset, length, and length of the group name.
pub(super) fn read_list_entry(
    list: &mut Bytes,
) -> Result<(u64, Millis, u32, u32, usize), LoadError> {
    if list.len() < ENTRY_BYTES {
        return Err(damaged());
    }
    let (sequence, sent) = (list.get_u64_le(), Millis(list.get_u64_le()));
    let (at, length) = (list.get_u32_le(), list.get_u32_le());
    let group = usize::from(list.get_u16_le());
    if list.len() < group || !StoredPayload::is_valid_length(length) {
        return Err(damaged());
    }
    Ok((sequence, sent, at, length, group))
}

pub(super) fn damaged() -> LoadError {
    LoadError::Damaged("the list of a payload chunk is damaged".into())
}

/// A set of small numbers, stored as one bit each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BitSet(Vec<u8>);

impl BitSet {
    /// Restores a set from the result of [`BitSet::as_bytes`].
    pub fn from_bytes(bytes: &[u8]) -> BitSet {
        BitSet(bytes.to_vec())
    }

    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    pub fn contains(&self, number: u64) -> bool {
        let byte = usize::try_from(number / 8).ok().and_then(|at| self.0.get(at));
        byte.is_some_and(|byte| byte & 1 << (number % 8) != 0)
    }

    /// Inserts or removes a number.
    pub fn set(&mut self, number: u64, is_member: bool) {
        let at = usize::try_from(number / 8).expect("a small number");
        if is_member && self.0.len() <= at {
            self.0.resize(at + 1, 0);
        }
        let bit = 1 << (number % 8);
        match self.0.get_mut(at) {
            Some(byte) if is_member => *byte |= bit,
            Some(byte) => *byte &= !bit,
            None => {}
        }
    }

    pub fn count(&self) -> u64 {
        self.0.iter().map(|byte| u64::from(byte.count_ones())).sum()
    }

    /// Whether the set has exactly the numbers below `end`.
    pub(crate) fn is_all_below(&self, end: u64) -> bool {
        self.count() == end && !(end..self.0.len() as u64 * 8).any(|number| self.contains(number))
    }

    /// Yields the members in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = u64> {
        (0..self.0.len() as u64 * 8).filter(|number| self.contains(*number))
    }
}
