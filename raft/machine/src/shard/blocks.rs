//! Sealed blocks. Each has a summary in memory; its records are one payload, which goes to a file.
//!
//! Most readers are at the tail, so the newest blocks also stay in memory.

use std::collections::BTreeMap;
use std::ops::Range;

use raft_types::Millis;

use super::records::Summary;
use crate::base::message_row::MessageRow;
use crate::base::origin::Origins;
use crate::base::payload::{Payload, Stored};
use crate::base::ring::Ring;
use crate::base::row::{Delta, LoadError, Row, RowValue, numbered_key};
use crate::tables;

/// The bytes of the newest blocks that stay in memory: two seconds at AWS's shard limit.
const TAIL_BYTES: u64 = 2 << 20;

/// A sealed block.
#[derive(Clone)]
pub(super) struct Block {
    pub(super) summary: Summary,
    pub(super) payload: Payload,
}

/// Blocks by number, which rises by one with each.
pub(super) struct Blocks {
    ring: Ring<Block>,
    /// The first one of those that stay in memory.
    tail: u64,
    /// About how many bytes these have.
    tail_bytes: u64,
    /// Where payloads of these are, if they are in files, too.
    stored: BTreeMap<u64, Stored>,
    /// The origins of the blocks since the last cut.
    origins: BTreeMap<u64, Origins>,
    bytes: u64,
    memory_bytes: u64,
}

impl Blocks {
    pub(super) fn new() -> Blocks {
        Blocks::of(Ring::new())
    }

    fn of(ring: Ring<Block>) -> Blocks {
        Blocks {
            tail: ring.end(),
            ring,
            tail_bytes: 0,
            stored: BTreeMap::new(),
            origins: BTreeMap::new(),
            bytes: 0,
            memory_bytes: 0,
        }
    }

    /// The blocks with these numbers, the last of which is the one before `end`.
    ///
    /// # Errors
    /// If some are missing.
    pub(super) fn load(blocks: Vec<(u64, Block)>, end: u64) -> Result<Blocks, LoadError> {
        let mut loaded = Blocks::of(Ring::load(blocks, end)?);
        let payloads = || loaded.from(0).map(|block| &block.payload);
        let bytes = payloads().map(Payload::approximate_bytes).sum();
        let memory_bytes = payloads().map(Payload::memory_bytes).sum();
        (loaded.bytes, loaded.memory_bytes) = (bytes, memory_bytes);
        Ok(loaded)
    }

    /// Adds a block. Others may leave memory for it.
    pub(super) fn push(&mut self, summary: Summary, payload: Payload, origins: Origins) {
        self.origins.insert(self.ring.end(), origins);
        self.bytes += payload.approximate_bytes();
        self.memory_bytes += payload.memory_bytes();
        self.tail_bytes += payload.approximate_bytes();
        self.ring.push(Block { summary, payload });
        while self.tail_bytes > TAIL_BYTES {
            self.shorten_tail();
        }
    }

    /// Allows all current blocks to be evicted.
    pub(super) fn give_up_tail(&mut self) {
        while self.tail < self.ring.end() {
            self.shorten_tail();
        }
    }

    /// The first block of the tail need not stay in memory any more.
    fn shorten_tail(&mut self) {
        let number = self.tail;
        self.tail += 1;
        let bytes = self.ring.get(number).map(|block| block.payload.approximate_bytes());
        self.tail_bytes -= bytes.unwrap_or(0);
        if let Some(stored) = self.stored.remove(&number) {
            self.put_away(number, stored);
        }
    }

    fn put_away(&mut self, number: u64, stored: Stored) {
        if let Some(block) = self.ring.get_mut(number) {
            self.memory_bytes -= block.payload.memory_bytes();
            block.payload = Payload::OnDisk(stored);
            self.memory_bytes += block.payload.memory_bytes();
        }
    }

    /// Evicts payloads that are now in files, except those of the newest blocks.
    pub(super) fn release(&mut self, stored: Vec<(u64, Stored)>) {
        for (number, stored) in stored {
            match number >= self.tail && self.ring.get(number).is_some() {
                true => drop(self.stored.insert(number, stored)),
                false => self.put_away(number, stored),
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

    pub(super) fn get(&self, number: u64) -> Option<&Block> {
        self.ring.get(number)
    }

    /// The summary of the oldest block.
    pub(super) fn front(&self) -> Option<&Summary> {
        self.ring.front().map(|block| &block.summary)
    }

    /// The number of the first block that has records from an index on which arrived at a time or
    /// later; that of the next block if none has.
    pub(super) fn find(&self, index: u64, since: Millis) -> u64 {
        let Range { mut start, mut end } = self.ring.numbers();
        while start < end {
            let middle = start + (end - start) / 2;
            let is_before =
                |block: &Block| block.summary.end() <= index || block.summary.newest() < since;
            match self.ring.get(middle).is_some_and(is_before) {
                true => start = middle + 1,
                false => end = middle,
            }
        }
        start
    }

    /// The blocks from a number on.
    pub(super) fn from(&self, number: u64) -> impl Iterator<Item = &Block> {
        self.within(number..u64::MAX).map(|(_, block)| block)
    }

    fn within(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, &Block)> {
        let there = self.ring.numbers();
        let numbers = numbers.start.max(there.start)..numbers.end.min(there.end);
        numbers.filter_map(|number| Some((number, self.ring.get(number)?)))
    }

    /// The number of the next block.
    pub(super) fn end(&self) -> u64 {
        self.ring.end()
    }

    /// The number of blocks.
    pub(super) fn len(&self) -> usize {
        self.ring.len()
    }

    /// Their approximate bytes, in memory or in files.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Their approximate memory.
    pub(super) fn memory_bytes(&self) -> u64 {
        self.memory_bytes
    }

    /// The number after those that the last cut held.
    pub(super) fn saved_end(&self) -> u64 {
        self.ring.saved_end()
    }

    /// Rows of the payloads of blocks with numbers in a range.
    pub(super) fn payload_rows(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, Row)> {
        let blocks = self.within(numbers);
        blocks.map(|(number, block)| (number, payload_row(number, block, None)))
    }

    /// Rows of the summaries of blocks with numbers in a range.
    pub(super) fn summary_rows(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, Row)> {
        let blocks = self.within(numbers);
        blocks.map(|(number, block)| (number, summary_row(number, block)))
    }

    /// Adds what changed since the last call.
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

fn payload_row(number: u64, block: &Block, origins: Option<Origins>) -> Row {
    Row {
        key: numbered_key(tables::MESSAGES, number),
        value: RowValue::Message(MessageRow::block(block.payload.clone()).with_origins(origins)),
    }
}

fn summary_row(number: u64, block: &Block) -> Row {
    Row::encoded(numbered_key(tables::BLOCKS, number), &block.summary)
}
