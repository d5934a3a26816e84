//! A chunk holds the payloads of neighbouring messages in a file, and a list of their positions.
//!
//! The store writes chunks and returns them when a machine loads. Only this module knows their
//! layout. Each list entry has the sequence (8 bytes), send time (8), record offset (4), record
//! length (4), length of the group name (2), and that name. All numbers are little-endian.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::{Buf, Bytes};
use raft_types::{DiskFile, Millis};

use super::row::LoadError;
use crate::base::message::Message;
use crate::base::message_row::MessageRow;
use crate::base::payload::{Label, Payload, Stored};
use crate::base::run::Run;
use crate::base::summary::ChunkSummary;

/// The size of a list entry, without its group name.
pub(super) const ENTRY_BYTES: usize = 8 + 8 + 4 + 4 + 2;

/// Builds a chunk of payloads for a file.
#[derive(Default)]
pub struct ChunkWriter {
    records: Vec<u8>,
    list: Vec<u8>,
    placed: Vec<(u64, Stored)>,
}

impl ChunkWriter {
    /// A chunk with room for `bytes` of records.
    pub fn with_capacity(bytes: usize) -> ChunkWriter {
        ChunkWriter { records: Vec::with_capacity(bytes), ..ChunkWriter::default() }
    }

    /// Adds a message's payload, whose record goes to `file`, in which this chunk begins at
    /// `start`.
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

    /// Like [`ChunkWriter::add`], but `write` appends a recipe in place of the record. It gets the
    /// record's checksum and the rest of it.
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
        let at = Stored::RECIPE + start + position(self.records.len());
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
        let stored = Stored { file: file.clone(), at, length, sent, label: Label::of_group(group) };
        self.placed.push((sequence, stored));
    }

    /// The records, the list, and where each payload will be once both are written.
    pub fn finish(self) -> (Vec<u8>, Vec<u8>, Vec<(u64, Stored)>) {
        (self.records, self.list, self.placed)
    }
}

fn position(offset: usize) -> u32 {
    u32::try_from(offset).expect("a chunk is far smaller than 4 GiB")
}

/// A chunk as it is loaded.
pub struct Chunk {
    /// The file with its payloads.
    pub file: Arc<dyn DiskFile>,
    /// Its list.
    pub list: Bytes,
    /// Set if the chunk is a run. The list is then empty here.
    pub run: Option<Arc<Run>>,
    /// If set, it stands in for the list.
    pub summary: Option<ChunkSummary>,
    /// The first sequence that it may have; [`Chunk::live`] counts from there.
    pub first: u64,
    /// Which messages are still there.
    pub live: Bits,
    /// The encoded delivery histories of the messages that have one.
    pub histories: BTreeMap<u64, Bytes>,
}

impl Chunk {
    /// Its messages by sequence, as far as they are still there.
    pub(crate) fn messages(mut self) -> impl Iterator<Item = Result<(u64, Message), LoadError>> {
        let summary = (self.summary.take()).map_or_else(|| ChunkSummary::of_list(&self.list), Ok);
        let count = summary.as_ref().map_or(1, ChunkSummary::count);
        (0..count).filter_map(move |index| match &summary {
            Ok(summary) => self.message(summary, index),
            Err(error) => Some(Err(error.clone())),
        })
    }

    /// Its live messages as row values, for another chunk.
    pub fn rows(self) -> impl Iterator<Item = Result<(u64, MessageRow), LoadError>> {
        self.messages()
            .map(|message| message.map(|(sequence, message)| (sequence, MessageRow::new(&message))))
    }

    /// The message of an entry, if it is live.
    fn message(
        &mut self,
        summary: &ChunkSummary,
        index: u64,
    ) -> Option<Result<(u64, Message), LoadError>> {
        let sequence = summary.sequence(index);
        self.live.has(sequence.wrapping_sub(self.first)).then(|| {
            if !Stored::may_have(summary.length(index)) {
                return Err(damaged());
            }
            let payload = Payload::OnDisk(summary.stored(index, &self.file));
            let history = self.histories.remove(&sequence);
            Ok((sequence, MessageRow::restore(payload, history)?))
        })
    }
}

/// The numbers of the next entry of a list.
pub(super) fn entry(list: &mut Bytes) -> Result<(u64, Millis, u32, u32, usize), LoadError> {
    if list.len() < ENTRY_BYTES {
        return Err(damaged());
    }
    let (sequence, sent) = (list.get_u64_le(), Millis(list.get_u64_le()));
    let (at, length) = (list.get_u32_le(), list.get_u32_le());
    let group = usize::from(list.get_u16_le());
    if list.len() < group || !Stored::may_have(length) {
        return Err(damaged());
    }
    Ok((sequence, sent, at, length, group))
}

pub(super) fn damaged() -> LoadError {
    LoadError::Damaged("the list of a payload chunk is damaged".into())
}

/// A bit set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bits(Vec<u8>);

impl Bits {
    /// The set that [`Bits::as_bytes`] gave.
    pub fn from_bytes(bytes: &[u8]) -> Bits {
        Bits(bytes.to_vec())
    }

    /// As bytes.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Whether a number is in it.
    pub fn has(&self, number: u64) -> bool {
        let byte = usize::try_from(number / 8).ok().and_then(|at| self.0.get(at));
        byte.is_some_and(|byte| byte & 1 << (number % 8) != 0)
    }

    /// Puts a number in, or takes it out.
    pub fn put(&mut self, number: u64, is_in: bool) {
        let at = usize::try_from(number / 8).expect("a small number");
        if is_in && self.0.len() <= at {
            self.0.resize(at + 1, 0);
        }
        let bit = 1 << (number % 8);
        match self.0.get_mut(at) {
            Some(byte) if is_in => *byte |= bit,
            Some(byte) => *byte &= !bit,
            None => {}
        }
    }

    /// How many numbers are in it.
    pub fn count(&self) -> u64 {
        self.0.iter().map(|byte| u64::from(byte.count_ones())).sum()
    }

    /// Whether it has exactly the numbers below `end`.
    pub(crate) fn is_all_below(&self, end: u64) -> bool {
        self.count() == end && !(end..self.0.len() as u64 * 8).any(|number| self.has(number))
    }

    /// The numbers in it.
    pub fn iter(&self) -> impl Iterator<Item = u64> {
        (0..self.0.len() as u64 * 8).filter(|number| self.has(*number))
    }
}
