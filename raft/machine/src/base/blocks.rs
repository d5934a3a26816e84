//! A sequence of numbered blocks of opaque bytes, in which a video stream keeps its data.
//!
//! Blocks are appended at the end and dropped from the front. A stream has too many of them to keep
//! an entry for each in memory. So once a checkpoint has written them to a file, one entry
//! describes a whole *run* of consecutive blocks (`run.rs`). A shard's blocks use the same rows and
//! files, but each keeps a summary in memory.
//!
//! Runs are local to the replica, and must not affect how an entry is applied.

use std::collections::BTreeMap;
use std::io;
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use raft_types::Millis;

use super::chunk::PayloadChunk;
use super::message_row::MessageRow;
use super::payload::{MessagePayload, StoredPayload};
use super::ring::NUMBERS_END;
use super::row::{Delta, LoadError, RowValue, StateRow, number_in_key, numbered_key};
use super::run::BlockRun;
use super::tier::RemoteRead;
use crate::scan::ScanCursor;
use crate::tables;

/// The estimated memory of a run, including its share of the store's indexes.
const RUN_MEMORY_BYTES: u64 = 700;
/// Each block counts as this many bytes in a slice (`scan.rs`). Replicas must choose the same
/// slices, and they do not know the size of a block in a run.
const SLICED_BYTES: usize = 512 << 10;

/// Blocks by number, from 0.
#[derive(Default)]
pub(crate) struct BlockLog {
    /// Keyed by the number of their last block. A block is in the first slot at or after its
    /// number.
    slots: BTreeMap<u64, BlockSlot>,
    numbers: Range<u64>,
    /// The block numbers that existed at the last delta.
    saved: Range<u64>,
    bytes: u64,
    memory_bytes: u64,
}

enum BlockSlot {
    One(MessagePayload),
    Run(Arc<BlockRun>),
}

/// A block that can be read without its machine, even after it was dropped.
#[derive(Clone)]
pub(crate) enum BlockHandle {
    Local(MessagePayload),
    Remote(Box<RemoteRead>),
}

impl BlockHandle {
    /// Whether [`BlockHandle::read`] returns at once.
    pub(crate) fn is_in_memory(&self) -> bool {
        matches!(self, BlockHandle::Local(MessagePayload::InMemory(_)))
    }

    /// Returns the block's bytes. Blocks on the disk if they are in a file.
    ///
    /// # Errors
    /// If the file is unreadable or corrupt.
    pub(crate) fn read(&self) -> io::Result<Bytes> {
        let [_, body, _] = match self {
            BlockHandle::Local(payload) => payload.fetch()?.shared(),
            BlockHandle::Remote(remote) => remote.blocks()?[0].1.shared(),
        };
        Ok(body)
    }
}

impl BlockLog {
    /// Adds a block that consists of `parts`, and returns its number.
    pub(crate) fn push(&mut self, parts: &[&[u8]]) -> u64 {
        let number = self.numbers.end;
        self.numbers.end += 1;
        self.insert(number, BlockSlot::One(MessagePayload::of_parts(Millis(0), parts)));
        number
    }

    /// The block with a number, if it is still there.
    pub(crate) fn get(&self, number: u64) -> Option<MessagePayload> {
        if !self.numbers.contains(&number) {
            return None;
        }
        Some(match self.slots.range(number..).next()?.1 {
            BlockSlot::One(payload) => payload.clone(),
            BlockSlot::Run(run) => MessagePayload::OnDisk(run.block(number)),
        })
    }

    /// Drops all blocks with lower numbers. The next delta has a key for each.
    pub(crate) fn drop_before(&mut self, number: u64) {
        self.numbers.start = number.clamp(self.numbers.start, self.numbers.end);
        self.remove(0..self.numbers.start);
    }

    /// Evicts blocks that are now in files. `stored` must be sorted by block number.
    pub(crate) fn evict_payloads(&mut self, stored: Vec<(u64, StoredPayload)>) {
        for (number, stored) in stored {
            if let Some(run) = stored.run().filter(|_| self.numbers.contains(&number)) {
                self.remove(run.numbers.clone());
                self.insert(run.numbers.end - 1, BlockSlot::Run(run.clone()));
            }
        }
    }

    fn insert(&mut self, last: u64, slot: BlockSlot) {
        let (bytes, memory_bytes) = slot.sizes();
        self.bytes += bytes;
        self.memory_bytes += memory_bytes;
        self.slots.insert(last, slot);
    }

    /// Removes the slots whose last block has one of these numbers.
    fn remove(&mut self, numbers: Range<u64>) {
        while let Some((&last, slot)) = self.slots.range(numbers.clone()).next() {
            let (bytes, memory_bytes) = slot.sizes();
            self.bytes -= bytes;
            self.memory_bytes -= memory_bytes;
            self.slots.remove(&last);
        }
    }

    /// The numbers of all blocks.
    pub(crate) fn numbers(&self) -> Range<u64> {
        self.numbers.clone()
    }

    /// The number of the next block.
    pub(crate) fn end(&self) -> u64 {
        self.numbers.end
    }

    /// The number of the first block that was added after the last delta.
    pub(crate) fn saved_end(&self) -> u64 {
        self.saved.end
    }

    /// The approximate bytes on this replica. A run counts in full until its last block is dropped.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(crate) fn memory_bytes(&self) -> u64 {
        self.memory_bytes
    }

    /// Adds the rows of all blocks.
    pub(crate) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.rows_in(self.numbers()).map(|(_, row)| row));
    }

    fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, StateRow)> {
        let numbers = numbers.start.max(self.numbers.start)..numbers.end.min(self.numbers.end);
        numbers.map(|number| {
            let payload = self.get(number).expect("every block has a place");
            let key = numbered_key(tables::MESSAGES, number);
            let value = RowValue::Message(MessageRow::block_of_run(payload));
            (number, StateRow { key, value })
        })
    }

    /// As [`ScanCursor::take_numbered`], for a cursor that is at the table of blocks.
    pub(crate) fn scan(
        &self,
        cursor: &mut ScanCursor,
        rows: &mut Vec<StateRow>,
        bytes: &mut usize,
        bytes_max: usize,
    ) {
        let numbered = self.rows_in(cursor.next..cursor.ends[cursor.table - 1]);
        if cursor.is_slice {
            cursor.take_weighed(numbered, |_| SLICED_BYTES, rows, bytes, bytes_max)
        } else {
            cursor.take_numbered(numbered, rows, bytes, bytes_max)
        }
    }

    /// Adds the rows that changed since the last call.
    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        let saved = std::mem::replace(&mut self.saved, self.numbers.clone());
        let new = self.rows_in(saved.end..self.end());
        delta.puts.extend(new.map(|(_, row)| row));
        for number in saved.start..self.numbers.start.min(saved.end) {
            delta.deletes.push(numbered_key(tables::MESSAGES, number));
        }
    }

    /// Loads the blocks before `end` from rows of [`tables::MESSAGES`] and from chunks.
    ///
    /// # Errors
    /// If they are not consecutive.
    pub(crate) fn load(
        rows: Vec<(Bytes, Bytes)>,
        chunks: Vec<PayloadChunk>,
        end: u64,
    ) -> Result<BlockLog, LoadError> {
        let damaged = || LoadError::Damaged(format!("the blocks before {end} are not complete"));
        let mut slots = Vec::new();
        for (key, value) in rows {
            let number = number_in_key(&key)?;
            let payload = MessageRow::from_encoded(value)?.into_payload();
            slots.push((number..number.saturating_add(1), BlockSlot::One(payload)));
        }
        for PayloadChunk { run, live, .. } in chunks {
            let run = run.ok_or_else(damaged)?;
            let length = run.numbers.end - run.numbers.start;
            let dropped = live.iter().next().ok_or_else(damaged)?;
            if !live.iter().eq(dropped..length) {
                return Err(damaged());
            }
            slots.push((run.numbers.start + dropped..run.numbers.end, BlockSlot::Run(run)));
        }
        slots.sort_by_key(|(numbers, _)| numbers.start);
        let first = slots.first().map_or(end, |(numbers, _)| numbers.start);
        let (mut blocks, mut next) = (BlockLog::default(), first);
        for (numbers, slot) in slots {
            if numbers.start != next {
                return Err(damaged());
            }
            next = numbers.end;
            blocks.insert(next - 1, slot);
        }
        if next != end || end >= NUMBERS_END {
            return Err(damaged());
        }
        (blocks.numbers, blocks.saved) = (first..end, first..end);
        Ok(blocks)
    }
}

impl BlockSlot {
    /// Returns the approximate stored bytes, and the approximate memory.
    fn sizes(&self) -> (u64, u64) {
        match self {
            BlockSlot::One(payload) => (payload.approximate_bytes(), payload.memory_bytes()),
            BlockSlot::Run(run) => (run.bytes, RUN_MEMORY_BYTES),
        }
    }
}
