//! A replicated map from 16-byte keys to values that expire after a fixed time.
//!
//! Machines use windows to recognise repeats: retried calls (`idempotency.rs`), FIFO deduplication
//! ids (`dedup.rs`) and receive attempts. A busy group has millions of entries, so they are small.
//!
//! Entries are appended to blocks (`block.rs`), each of which is one row. Blocks expire whole, the
//! oldest first. A lookup finds the newest entry of a key (`index.rs`). Blocks and lookups depend
//! only on the entries and the machine's time, so they are the same on every replica.

use std::marker::PhantomData;
use std::ops::Range;

use bytes::Bytes;
use raft_types::Millis;

use super::ring::NumberedRing;
use super::row::{DeferredRows, Delta, LoadError, StateRow, number_in_key, numbered_key};

mod block;
mod index;
#[cfg(test)]
mod tests;

pub(crate) use super::index::LookupKey;
use block::{ENTRIES_MAX, WindowBlock, WindowEntry};
use index::{BlockIndex, KeyHash};

/// The most blocks that one batch drops. That is far more than a batch can add, but still quick.
const DROPPED_AT_ONCE: usize = 4_096;
/// More expired blocks than this are worth a batch of their own.
const MANY_BLOCKS: usize = 192;

/// A value that a window can store.
pub(crate) trait WindowValue: Sized {
    /// Appends the encoding. Fields that consecutive values share should come first, because a
    /// block stores a common prefix once.
    fn write(&self, bytes: &mut Vec<u8>);
    /// Decodes a value from all of `bytes`.
    fn read(bytes: &[u8]) -> Result<Self, LoadError>;
}

/// A window's limits, and its table.
#[derive(Clone, Copy)]
pub(crate) struct WindowLimits {
    pub(crate) span: Millis,
    /// Beyond this size, the oldest entries are evicted before they expire.
    pub(crate) bytes: u64,
    pub(crate) table: u8,
}

impl WindowLimits {
    /// Bounded by time alone.
    pub(crate) const fn of_time(span: Millis, table: u8) -> WindowLimits {
        WindowLimits { span, bytes: u64::MAX, table }
    }
}

/// The memory usage of a window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WindowStats {
    /// The approximate size.
    pub bytes: u64,
    /// The entries evicted early since this replica opened. Only the catalog evicts cached replies.
    pub evicted_early: u64,
    /// When the oldest block expires. The first batch from then on frees its memory.
    pub shrinks_at: Option<Millis>,
}

/// Values that are kept for a limited time.
pub(crate) struct ExpiringWindow<T> {
    limits: WindowLimits,
    /// The time of the last batch. Lookups ignore what had expired by then.
    now: Millis,
    blocks: NumberedRing<WindowBlock>,
    index: BlockIndex,
    /// The number of the saved block that has gained entries since the last delta.
    grown: Option<u64>,
    /// The newest entry's value, and a buffer for the next one.
    last_value: Vec<u8>,
    next_value: Vec<u8>,
    entries: usize,
    bytes: u64,
    evicted_early: u64,
    values: PhantomData<fn() -> T>,
}

impl<T: WindowValue> ExpiringWindow<T> {
    pub(crate) fn new(limits: WindowLimits) -> ExpiringWindow<T> {
        ExpiringWindow {
            limits,
            now: Millis(0),
            blocks: NumberedRing::new(),
            index: BlockIndex::new(),
            grown: None,
            last_value: Vec::new(),
            next_value: Vec::new(),
            entries: 0,
            bytes: 0,
            evicted_early: 0,
            values: PhantomData,
        }
    }

    pub(crate) fn stats(&self) -> WindowStats {
        let shrinks_at = self.blocks.front().map(|oldest| oldest.newest.after(self.limits.span));
        WindowStats { bytes: self.bytes, evicted_early: self.evicted_early, shrinks_at }
    }

    /// The value under a key, unless it has expired.
    pub(crate) fn get(&self, key: &LookupKey) -> Option<T> {
        let entry = self.unexpired(key)?;
        Some(T::read(&entry.value).expect("values are written here, or checked when they load"))
    }

    fn unexpired(&self, key: &LookupKey) -> Option<WindowEntry> {
        let (_, entry) = self.newest(self.index.hash(key), key, self.end())?;
        (entry.at.after(self.limits.span) > self.now).then_some(entry)
    }

    /// A key's newest entry in the blocks before `end`, and the number of its block.
    fn newest(&self, hash: KeyHash, key: &LookupKey, end: u64) -> Option<(u64, WindowEntry)> {
        let numbers = self.index.blocks(hash, self.blocks.numbers().start..end);
        let found = numbers.filter_map(|n| Some((n, self.blocks.get(n)?.find(key)?)));
        found.max_by_key(|(number, _)| *number)
    }

    /// Stores a value. `now` must never decrease.
    pub(crate) fn record(&mut self, key: LookupKey, now: Millis, value: &T) {
        self.next_value.clear();
        value.write(&mut self.next_value);
        self.push(&key, now);
    }

    /// Restarts an entry's lifetime by copying it, unless it is younger than `interval`.
    pub(crate) fn renew(&mut self, key: &LookupKey, now: Millis, interval: Millis) {
        if let Some(entry) = self.unexpired(key).filter(|entry| entry.at.after(interval) <= now) {
            self.next_value = entry.value;
            self.push(key, now);
        }
    }

    /// Adds an entry with `next_value`.
    fn push(&mut self, key: &LookupKey, now: Millis) {
        let number = self.open_block(now);
        self.add_to_index(key, number, number + 1);
        let block = self.blocks.get_mut(number).expect("the open block is in the ring");
        self.bytes -= block.memory_bytes();
        block.push(key, now, &self.last_value, &self.next_value);
        self.bytes += block.memory_bytes();
        if !block.accepts_at(now) {
            block.bytes.shrink_to_fit();
        }
        self.entries += 1;
        std::mem::swap(&mut self.last_value, &mut self.next_value);
        if number < self.blocks.saved_end() {
            self.grown = Some(number);
        }
    }

    /// The number of the block that takes an entry at `now`.
    fn open_block(&mut self, now: Millis) -> u64 {
        let last = self.blocks.numbers().next_back();
        last.filter(|n| self.blocks.get(*n).is_some_and(|it| it.accepts_at(now))).unwrap_or_else(
            || {
                let block = WindowBlock::default();
                self.bytes += block.memory_bytes();
                self.last_value.clear();
                self.blocks.push(block)
            },
        )
    }

    /// Indexes a key under block `number`. All entries before block `indexed_end` are already
    /// indexed.
    fn add_to_index(&mut self, key: &LookupKey, number: u64, indexed_end: u64) {
        let hash = self.index.hash(key);
        let former = self.newest(hash, key, indexed_end).map(|(former, _)| former);
        self.index.set(hash, former, number, self.blocks.numbers());
    }

    /// Advances the time. Drops expired blocks, and then the oldest ones while over the limit.
    pub(crate) fn expire(&mut self, now: Millis) {
        self.now = now;
        for _ in 0..DROPPED_AT_ONCE {
            let is_old = self.stats().shrinks_at.is_some_and(|at| at <= now);
            if !is_old && self.bytes <= self.limits.bytes {
                break;
            }
            let Some((_, block)) = self.blocks.pop() else { break };
            self.bytes -= block.memory_bytes();
            self.entries -= block.entries;
            if !is_old {
                self.evicted_early += block.entries as u64;
            }
        }
        if self.entries == 0 && self.index.slots > 0 {
            drop(self.clear());
        }
        self.index.shrink(self.entries, self.blocks.numbers());
    }

    /// Removes all entries. Returns them, because dropping them may be slow.
    pub(crate) fn clear(&mut self) -> impl Send + Sync + use<T> {
        (self.bytes, self.entries) = (0, 0);
        (self.last_value, self.next_value) = (Vec::new(), Vec::new());
        (self.blocks.clear(), std::mem::replace(&mut self.index, BlockIndex::new()))
    }

    /// The number that the next block gets; part of the machine's state.
    pub(crate) fn end(&self) -> u64 {
        self.blocks.end()
    }

    /// A row for each block.
    pub(crate) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.blocks.numbers().filter_map(|number| self.row(number)));
    }

    /// The first block number that no delta has covered yet.
    pub(crate) fn saved_end(&self) -> u64 {
        self.blocks.saved_end()
    }

    /// Rows of the blocks with numbers in a range.
    pub(crate) fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, StateRow)> {
        let existing = self.blocks.numbers();
        let numbers = numbers.start.max(existing.start)..numbers.end.min(existing.end);
        numbers.filter_map(|number| Some((number, self.row(number)?)))
    }

    /// The number of rows that the next delta writes.
    pub(crate) fn changed_rows(&self) -> usize {
        self.blocks.new_entries() + usize::from(self.grown.is_some())
    }

    /// An upper bound on the saved entries that were removed since the last delta.
    pub(crate) fn gone_entries(&self) -> usize {
        self.blocks.gone_entries() * ENTRIES_MAX
    }

    /// When more than [`MANY_BLOCKS`] blocks will have expired, if there are that many.
    pub(crate) fn many_expire_at(&self) -> Option<Millis> {
        let number = self.blocks.numbers().nth(MANY_BLOCKS)?;
        Some(self.blocks.get(number)?.newest.after(self.limits.span))
    }

    /// Adds the rows that changed since the last call.
    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        self.take_some(usize::MAX, delta);
    }

    /// Takes the changes, with at most `max` rows to write. Later calls take the rest.
    pub(crate) fn take_some(&mut self, max: usize, delta: &mut Delta) {
        let grown = self.grown.take_if(|_| max > 0);
        let changes = self.blocks.take_some(max - usize::from(grown.is_some()));
        delta.puts.extend(grown.into_iter().chain(changes.new).filter_map(|n| self.row(n)));
        let table = self.limits.table;
        delta.deletes.extend(changes.gone.map(|number| numbered_key(table, number)));
    }

    /// Takes all entries for a delta. They are converted to rows later, outside the lock.
    pub(crate) fn take_whole(&mut self) -> DeferredRows {
        self.grown = None;
        let (table, shared) = (self.limits.table, self.blocks.take_whole());
        DeferredRows::new(move || shared.iter().map(|(n, block)| row(table, n, block)).collect())
    }

    fn row(&self, number: u64) -> Option<StateRow> {
        Some(row(self.limits.table, number, self.blocks.get(number)?))
    }
}

fn row(table: u8, number: u64, block: &WindowBlock) -> StateRow {
    StateRow::from((numbered_key(table, number), Bytes::copy_from_slice(&block.bytes)))
}

/// Gathers a window's rows while a machine is loaded.
pub(crate) struct WindowLoader<T> {
    window: ExpiringWindow<T>,
    blocks: Vec<(u64, WindowBlock)>,
}

impl<T: WindowValue> WindowLoader<T> {
    pub(crate) fn new(limits: WindowLimits) -> WindowLoader<T> {
        WindowLoader { window: ExpiringWindow::new(limits), blocks: Vec::new() }
    }

    /// Adds one row of the window's table.
    pub(crate) fn add(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let block = WindowBlock::load(&value, |entry| T::read(&entry.value).map(drop))?;
        self.blocks.push((number_in_key(key)?, block));
        Ok(())
    }

    /// Builds the window and its index. `end` is the saved [`ExpiringWindow::end`], and `now` is
    /// the machine's time.
    pub(crate) fn finish(self, end: u64, now: Millis) -> Result<ExpiringWindow<T>, LoadError> {
        let mut window =
            ExpiringWindow { blocks: NumberedRing::load(self.blocks, end)?, now, ..self.window };
        let mut keys = Vec::<LookupKey>::new();
        for number in window.blocks.numbers() {
            let Some(block) = window.blocks.get(number) else { continue };
            window.bytes += block.memory_bytes();
            window.entries += block.entries;
            window.last_value = block.visit(|entry| keys.push(entry.key));
            keys.sort_unstable();
            keys.dedup();
            keys.drain(..).for_each(|key| window.add_to_index(&key, number, number));
        }
        Ok(window)
    }
}
