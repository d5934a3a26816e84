//! The sealed blocks of a shard, which hold all but its newest records.
//!
//! A block's records are one immutable payload, which a checkpoint writes to a file. The payload is
//! then evicted, and only the block's summary stays in memory, for searches by index or time. Most
//! readers follow the end of the shard, so the newest blocks, the *tail*, are not evicted.

use std::collections::BTreeMap;
use std::ops::Range;

use raft_types::Millis;

use super::records::BlockSummary;
use crate::base::message_row::MessageRow;
use crate::base::origin::BlockOrigins;
use crate::base::payload::{MessagePayload, StoredPayload};
use crate::base::ring::NumberedRing;
use crate::base::row::{Delta, LoadError, RowValue, StateRow, numbered_key};
use crate::tables;

/// The bytes of the newest blocks that stay in memory: two seconds at AWS's shard limit.
const TAIL_BYTES: u64 = 2 << 20;

/// A full block of encoded records (`records.rs`), which never changes again.
#[derive(Clone)]
pub(super) struct SealedBlock {
    pub(super) summary: BlockSummary,
    pub(super) payload: MessagePayload,
}

/// The sealed blocks, under consecutive numbers.
pub(super) struct SealedBlocks {
    ring: NumberedRing<SealedBlock>,
    /// The number of the first block of the tail.
    tail: u64,
    /// The approximate size of the tail.
    tail_bytes: u64,
    /// The file locations of tail blocks, for evicting them when they leave the tail.
    stored: BTreeMap<u64, StoredPayload>,
    /// For each unsaved block, which of its parts were copied from which log entries.
    origins: BTreeMap<u64, BlockOrigins>,
    bytes: u64,
    memory_bytes: u64,
}

impl SealedBlocks {
    pub(super) fn new() -> SealedBlocks {
        SealedBlocks::of(NumberedRing::new())
    }

    fn of(ring: NumberedRing<SealedBlock>) -> SealedBlocks {
        SealedBlocks {
            tail: ring.end(),
            ring,
            tail_bytes: 0,
            stored: BTreeMap::new(),
            origins: BTreeMap::new(),
            bytes: 0,
            memory_bytes: 0,
        }
    }

    /// Rebuilds the blocks from a checkpoint. `end` is the number after the last block.
    ///
    /// # Errors
    /// Fails if a block is missing.
    pub(super) fn load(
        blocks: Vec<(u64, SealedBlock)>,
        end: u64,
    ) -> Result<SealedBlocks, LoadError> {
        let mut loaded = SealedBlocks::of(NumberedRing::load(blocks, end)?);
        let payloads = || loaded.from(0).map(|block| &block.payload);
        let bytes = payloads().map(MessagePayload::approximate_bytes).sum();
        let memory_bytes = payloads().map(MessagePayload::memory_bytes).sum();
        (loaded.bytes, loaded.memory_bytes) = (bytes, memory_bytes);
        Ok(loaded)
    }

    /// Appends a block. This may evict older blocks.
    pub(super) fn push(
        &mut self,
        summary: BlockSummary,
        payload: MessagePayload,
        origins: BlockOrigins,
    ) {
        self.origins.insert(self.ring.end(), origins);
        self.bytes += payload.approximate_bytes();
        self.memory_bytes += payload.memory_bytes();
        self.tail_bytes += payload.approximate_bytes();
        self.ring.push(SealedBlock { summary, payload });
        while self.tail_bytes > TAIL_BYTES {
            self.shorten_tail();
        }
    }

    /// Allows all current blocks to be evicted.
    pub(super) fn release_tail(&mut self) {
        while self.tail < self.ring.end() {
            self.shorten_tail();
        }
    }

    /// Removes the oldest block from the tail, and evicts it if it is already in a file.
    fn shorten_tail(&mut self) {
        let number = self.tail;
        self.tail += 1;
        let bytes = self.ring.get(number).map(|block| block.payload.approximate_bytes());
        self.tail_bytes -= bytes.unwrap_or(0);
        if let Some(stored) = self.stored.remove(&number) {
            self.evict(number, stored);
        }
    }

    fn evict(&mut self, number: u64, stored: StoredPayload) {
        if let Some(block) = self.ring.get_mut(number) {
            self.memory_bytes -= block.payload.memory_bytes();
            block.payload = MessagePayload::OnDisk(stored);
            self.memory_bytes += block.payload.memory_bytes();
        }
    }

    /// Evicts payloads that are now in files, except those of the newest blocks.
    pub(super) fn release(&mut self, stored: Vec<(u64, StoredPayload)>) {
        for (number, stored) in stored {
            if number >= self.tail && self.ring.get(number).is_some() {
                self.stored.insert(number, stored);
            } else {
                self.evict(number, stored)
            }
        }
    }

    /// Drops the oldest block.
    pub(super) fn pop(&mut self) {
        if self.ring.numbers().start == self.tail {
            self.shorten_tail();
        }
        if let Some((_, block)) = self.ring.pop() {
            self.bytes -= block.payload.approximate_bytes();
            self.memory_bytes -= block.payload.memory_bytes();
        }
    }

    pub(super) fn get(&self, number: u64) -> Option<&SealedBlock> {
        self.ring.get(number)
    }

    /// Returns the summary of the oldest block.
    pub(super) fn front(&self) -> Option<&BlockSummary> {
        self.ring.front().map(|block| &block.summary)
    }

    /// Finds the first block that reaches both `index` and the time `since`, by binary search.
    /// Returns `end()` if there is none.
    pub(super) fn find(&self, index: u64, since: Millis) -> u64 {
        let Range { mut start, mut end } = self.ring.numbers();
        while start < end {
            let middle = start + (end - start) / 2;
            let is_before = |block: &SealedBlock| {
                block.summary.end() <= index || block.summary.newest() < since
            };
            if self.ring.get(middle).is_some_and(is_before) {
                start = middle + 1;
            } else {
                end = middle;
            }
        }
        start
    }

    /// Returns the blocks from `number` on.
    pub(super) fn from(&self, number: u64) -> impl Iterator<Item = &SealedBlock> {
        self.within(number..u64::MAX).map(|(_, block)| block)
    }

    fn within(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, &SealedBlock)> {
        let existing = self.ring.numbers();
        let numbers = numbers.start.max(existing.start)..numbers.end.min(existing.end);
        numbers.filter_map(|number| Some((number, self.ring.get(number)?)))
    }

    /// Returns the number that the next block will get.
    pub(super) fn end(&self) -> u64 {
        self.ring.end()
    }

    pub(super) fn len(&self) -> usize {
        self.ring.len()
    }

    /// Estimates the size of all blocks, in memory or in files.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.memory_bytes
    }

    /// Returns the first block number that is not yet in any delta.
    pub(super) fn saved_end(&self) -> u64 {
        self.ring.saved_end()
    }

    pub(super) fn payload_rows(
        &self,
        numbers: Range<u64>,
    ) -> impl Iterator<Item = (u64, StateRow)> {
        let blocks = self.within(numbers);
        blocks.map(|(number, block)| (number, payload_row(number, block, None)))
    }

    pub(super) fn summary_rows(
        &self,
        numbers: Range<u64>,
    ) -> impl Iterator<Item = (u64, StateRow)> {
        let blocks = self.within(numbers);
        blocks.map(|(number, block)| (number, summary_row(number, block)))
    }

    /// Adds the rows that changed since the last call. Each block has a payload row and a summary
    /// row.
    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        let changes = self.ring.take_some(usize::MAX);
        let mut origins = std::mem::take(&mut self.origins);
        for (number, block) in self.within(changes.new) {
            delta.puts.push(payload_row(number, block, origins.remove(&number)));
            delta.puts.push(summary_row(number, block));
        }
        for number in changes.gone {
            delta.deletes.push(numbered_key(tables::MESSAGES, number));
            delta.deletes.push(numbered_key(tables::BLOCKS, number));
        }
    }
}

fn payload_row(number: u64, block: &SealedBlock, origins: Option<BlockOrigins>) -> StateRow {
    StateRow {
        key: numbered_key(tables::MESSAGES, number),
        value: RowValue::Message(MessageRow::block(block.payload.clone()).with_origins(origins)),
    }
}

fn summary_row(number: u64, block: &SealedBlock) -> StateRow {
    StateRow::encoded(numbered_key(tables::BLOCKS, number), &block.summary)
}
