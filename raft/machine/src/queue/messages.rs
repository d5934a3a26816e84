//! Stores a partition's messages by sequence, so that a long backlog needs little memory.
//!
//! A *hot* message is an ordinary `Message` in memory. A *cold* message is ready, was never
//! received, and has its payload in a file. It is only a bit and an entry in a [`ChunkSummary`].
//! Reading it builds a temporary message, and changing it makes it hot. Neither needs the disk.
//! Replicas may differ in which messages are cold.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use prost::Message as _;
use raft_types::DiskFile;

use super::pages::PagedMap;
use crate::base::chunk::BitSet;
use crate::base::message::{MessageState, QueuedMessage};
use crate::base::payload::MessagePayload;
use crate::base::summary::ChunkSummary;

/// The most messages that are summarised together.
const CHUNK_MAX: usize = 1_024;
/// The estimated memory of a cold message in the delivery order and the age index.
const INDEXED_BYTES: u64 = 1;
/// The same estimate for a message that has a message group.
const GROUPED_BYTES: u64 = 16;

/// A map from sequences to messages, each of which is hot or cold.
pub(super) struct MessageMap {
    hot: PagedMap<QueuedMessage>,
    /// Chunks by their last sequence. They do not overlap, and each has at least one cold message.
    cold: BTreeMap<u64, Box<ColdChunk>>,
    cold_len: usize,
    cold_bytes: u64,
}

/// A summary of neighbouring messages in one file. Some may have become hot or been removed.
struct ColdChunk {
    file: Arc<dyn DiskFile>,
    summary: ChunkSummary,
    /// The indexes of the cold entries, and their number.
    cold: BitSet,
    len: usize,
}

impl MessageMap {
    pub(super) fn new() -> MessageMap {
        MessageMap { hot: PagedMap::new(), cold: BTreeMap::new(), cold_len: 0, cold_bytes: 0 }
    }

    pub(super) fn len(&self) -> usize {
        self.hot.len() + self.cold_len
    }

    /// Returns the number of cold messages and their approximate memory.
    pub(super) fn cold(&self) -> (u64, u64) {
        (self.cold_len as u64, self.cold_bytes)
    }

    #[inline]
    pub(super) fn get(&self, sequence: u64) -> Option<Cow<'_, QueuedMessage>> {
        match self.hot.get(sequence) {
            Some(message) => Some(Cow::Borrowed(message)),
            None => self.get_cold(sequence).map(Cow::Owned),
        }
    }

    fn get_cold(&self, sequence: u64) -> Option<QueuedMessage> {
        let (_, chunk) = self.cold.range(sequence..).next()?;
        let index = chunk.index(sequence)?;
        chunk.cold.contains(index).then(|| chunk.message(index))
    }

    /// Makes the message hot, so that the caller can change it.
    pub(super) fn get_mut(&mut self, sequence: u64) -> Option<&mut QueuedMessage> {
        if self.cold_len > 0
            && let Some(message) = self.remove_cold(sequence)
        {
            self.hot.insert(sequence, message);
        }
        self.hot.get_mut(sequence)
    }

    /// Adds a message. Its sequence must be higher than all earlier ones.
    pub(super) fn insert(&mut self, sequence: u64, message: QueuedMessage) {
        self.hot.insert(sequence, message);
    }

    /// Adds a summary's `cold` entries, of which there must be at least one. The summary must not
    /// overlap another.
    pub(super) fn insert_cold(
        &mut self,
        file: Arc<dyn DiskFile>,
        summary: ChunkSummary,
        cold: BitSet,
    ) {
        let chunk = ColdChunk { file, summary, len: cold.count() as usize, cold };
        self.cold_len += chunk.len;
        self.cold_bytes += chunk.memory_bytes();
        let before = self.cold.insert(chunk.last(), Box::new(chunk));
        assert!(before.is_none(), "two summaries overlap");
    }

    pub(super) fn remove(&mut self, sequence: u64) -> Option<QueuedMessage> {
        self.hot.remove(sequence).or_else(|| self.remove_cold(sequence))
    }

    fn remove_cold(&mut self, sequence: u64) -> Option<QueuedMessage> {
        let (&last, chunk) = self.cold.range_mut(sequence..).next()?;
        let index = chunk.index(sequence).filter(|index| chunk.cold.contains(*index))?;
        let message = chunk.message(index);
        chunk.cold.set(index, false);
        chunk.len -= 1;
        self.cold_len -= 1;
        if chunk.len == 0 {
            self.cold_bytes -= chunk.memory_bytes();
            self.cold.remove(&last);
        }
        Some(message)
    }

    /// Makes a message cold if it qualifies. If that needs a new summary, later messages join it.
    pub(super) fn make_cold(&mut self, sequence: u64) {
        let message = self.hot.get(sequence).filter(|message| message.is_pristine());
        let Some(MessagePayload::OnDisk(stored)) = message.map(QueuedMessage::payload) else {
            return;
        };
        let chunk = match self.cold.range_mut(sequence..).next() {
            Some((_, chunk)) if chunk.summary.sequence(0) <= sequence => chunk,
            next => {
                let end = next.map_or(u64::MAX, |(_, chunk)| chunk.summary.sequence(0));
                return self.summarise(stored.file.clone(), sequence, end);
            }
        };
        if let Some(index) = chunk.index(sequence)
            && Arc::ptr_eq(&chunk.file, &stored.file)
            && chunk.summary.stored(index, &chunk.file).at == stored.at
        {
            chunk.cold.set(index, true);
            chunk.len += 1;
            self.cold_len += 1;
            self.hot.remove(sequence);
            return;
        }
        // The payload has moved, so the summary is out of date and must be rebuilt.
        let (first, last) = (chunk.summary.sequence(0), chunk.last());
        let all = self.iter_from(first).map(|(sequence, _)| sequence);
        let all: Vec<u64> = all.take_while(|sequence| *sequence <= last).collect();
        for sequence in &all {
            self.get_mut(*sequence);
        }
        all.into_iter().for_each(|sequence| self.make_cold(sequence));
    }

    /// Summarises messages from `first` on, while they are in `file` and before `end`. Delayed ones
    /// get an entry too, so that they can become cold later.
    fn summarise(&mut self, file: Arc<dyn DiskFile>, first: u64, end: u64) {
        let (mut entries, mut cold) = (Vec::new(), BitSet::default());
        for (sequence, message) in self.hot.iter_from(first).take(CHUNK_MAX) {
            let MessagePayload::OnDisk(stored) = message.payload() else {
                break;
            };
            if sequence >= end || !Arc::ptr_eq(&stored.file, &file) {
                break;
            }
            cold.set(entries.len() as u64, message.is_pristine());
            let numbers = [sequence, stored.sent.0, stored.at.into(), stored.length.into()];
            entries.push((numbers, message.payload().group()));
        }
        let summary = ChunkSummary::new(&entries);
        for index in cold.iter() {
            self.hot.remove(summary.sequence(index));
        }
        self.insert_cold(file, summary, cold);
    }

    /// Merges the hot and cold messages from `first` on, in sequence order.
    pub(super) fn iter_from(
        &self,
        first: u64,
    ) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        let cold = self.cold.range(first..).flat_map(move |(_, chunk)| {
            let indexes = chunk.summary.count_before(first)..chunk.summary.count();
            let indexes = indexes.filter(|index| chunk.cold.contains(*index));
            indexes.map(move |index| (chunk.summary.sequence(index), chunk, index))
        });
        let (mut hot, mut cold) = (self.hot.iter_from(first).peekable(), cold.peekable());
        std::iter::from_fn(move || {
            match cold.next_if(|cold| hot.peek().is_none_or(|hot| cold.0 < hot.0)) {
                Some((sequence, chunk, index)) => {
                    Some((sequence, Cow::Owned(chunk.message(index))))
                }
                None => hot.next().map(|(sequence, message)| (sequence, Cow::Borrowed(message))),
            }
        })
    }
}

impl ColdChunk {
    fn last(&self) -> u64 {
        self.summary.sequence(self.summary.count() - 1)
    }

    /// Finds a sequence's index in the summary. The sequence must not exceed the last one.
    fn index(&self, sequence: u64) -> Option<u64> {
        let index = self.summary.count_before(sequence);
        (self.summary.sequence(index) == sequence).then_some(index)
    }

    fn message(&self, index: u64) -> QueuedMessage {
        let stored = self.summary.stored(index, &self.file);
        QueuedMessage::new(MessagePayload::OnDisk(stored), MessageState::Ready)
    }

    fn memory_bytes(&self) -> u64 {
        let each = if self.summary.has_groups() { GROUPED_BYTES } else { INDEXED_BYTES };
        (size_of::<ColdChunk>() + self.summary.encoded_len()) as u64 + each * self.summary.count()
    }
}
