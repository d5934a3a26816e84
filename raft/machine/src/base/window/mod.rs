//! A time window of entries with 16-byte keys: cached replies, deduplication ids and receive
//! attempts.
//!
//! Time, count and bytes bound a window, and the oldest entries go first. A lookup finds the newest
//! entry of a key. Eviction depends only on the entries and the limits, so it is the same on every
//! replica.

use std::ops::Range;

use bytes::Bytes;
use raft_types::Millis;

use super::index::Index;
use super::ring::Ring;
use super::row::{LoadError, Row, numbered_key};
use crate::base::ring::Shared;
use crate::base::row::{DeferredRows, Delta, number_in_key};

pub(crate) use super::index::Key;

/// The approximate overhead of an entry in the ring and the index (`benches/window_memory.rs`).
const ENTRY_BYTES: u64 = 120;

/// A value in a window.
pub(crate) trait Remember: Clone + Send + Sync + 'static {
    /// Encodes it for a row.
    fn to_bytes(&self) -> Bytes;
    /// Decodes it from a row.
    fn from_bytes(bytes: &Bytes) -> Result<Self, LoadError>;
    /// Its approximate heap size. Equal values must report the same size.
    fn heap_bytes(&self) -> u64;
}

/// A window's limits, and its table.
#[derive(Clone, Copy)]
pub(crate) struct Limits {
    pub(crate) span: Millis,
    pub(crate) entries: usize,
    pub(crate) bytes: u64,
    /// The number of entries evicted at a time.
    pub(crate) at_once: usize,
    pub(crate) table: u8,
}

impl Limits {
    /// Bounded by time alone.
    pub(crate) const fn of_time(span: Millis, table: u8) -> Limits {
        Limits { span, entries: usize::MAX, bytes: u64::MAX, at_once: usize::MAX, table }
    }
}

/// How full a window is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WindowStats {
    /// Its approximate size in bytes.
    pub bytes: u64,
    /// Entries evicted early for lack of room, since this replica opened.
    pub forgotten_early: u64,
}

/// Values that are kept for a limited time.
pub(crate) struct Window<T> {
    limits: Limits,
    ring: Ring<Entry<T>>,
    /// The number of each key's newest entry.
    numbers: Index,
    bytes: u64,
    forgotten_early: u64,
}

#[derive(Clone)]
struct Entry<T> {
    key: Key,
    at: Millis,
    what: T,
}

/// An entry as a row holds it.
#[derive(Clone, PartialEq, prost::Message)]
struct EntryRecord {
    #[prost(bytes = "bytes", tag = "1")]
    key: Bytes,
    #[prost(uint64, tag = "2")]
    at_ms: u64,
    #[prost(bytes = "bytes", tag = "3")]
    what: Bytes,
}

impl<T: Remember> Window<T> {
    pub(crate) fn new(limits: Limits) -> Window<T> {
        Window { limits, ring: Ring::new(), numbers: Index::new(), bytes: 0, forgotten_early: 0 }
    }

    /// Changes the limits. The table stays the same.
    pub(crate) fn limit(&mut self, limits: Limits) {
        self.limits = limits;
    }

    /// How full it is.
    pub(crate) fn stats(&self) -> WindowStats {
        WindowStats { bytes: self.bytes, forgotten_early: self.forgotten_early }
    }

    /// The value under a key.
    pub(crate) fn get(&self, key: &Key) -> Option<&T> {
        let number = self.numbers.get(key)?;
        self.ring.get(number).map(|entry| &entry.what)
    }

    /// Like `get`, but ignores a value that has expired at `now`.
    pub(crate) fn get_at(&self, key: &Key, now: Millis) -> Option<&T> {
        let number = self.numbers.get(key)?;
        let entry = self.ring.get(number)?;
        (entry.at.after(self.limits.span) > now).then_some(&entry.what)
    }

    /// Stores a value. `now` must never decrease.
    pub(crate) fn record(&mut self, key: Key, now: Millis, what: T) {
        if self.ring.len() >= self.limits.entries {
            self.forget_oldest(true);
        }
        self.push(Entry { key, at: now, what });
    }

    fn push(&mut self, entry: Entry<T>) {
        self.bytes += entry.bytes();
        let key = entry.key;
        let number = self.ring.push(entry);
        self.numbers.insert(key, number);
    }

    /// Evicts expired entries, and then the oldest ones while over the limits.
    pub(crate) fn expire(&mut self, now: Millis) {
        for _ in 0..self.limits.at_once {
            let is_old = |oldest: &Entry<T>| oldest.at.after(self.limits.span) <= now;
            let is_old = self.ring.front().is_some_and(is_old);
            if !is_old && self.bytes <= self.limits.bytes {
                return;
            }
            self.forget_oldest(!is_old);
        }
    }

    /// Removes all entries. Returns them, because dropping them may be slow.
    pub(crate) fn clear(&mut self) -> impl Send + Sync + use<T> {
        self.bytes = 0;
        (self.ring.clear(), std::mem::replace(&mut self.numbers, Index::new()))
    }

    /// How many entries there are.
    pub(crate) fn len(&self) -> usize {
        self.ring.len()
    }

    /// The number that the next entry gets; part of the machine's state.
    pub(crate) fn end(&self) -> u64 {
        self.ring.end()
    }

    fn forget_oldest(&mut self, early: bool) {
        let Some((number, entry)) = self.ring.pop() else {
            return;
        };
        self.bytes -= entry.bytes();
        let is_newest = self.numbers.remove(&entry.key, number);
        self.forgotten_early += u64::from(early && is_newest);
    }

    /// Restarts an entry's lifetime by copying it, unless it is younger than `interval`.
    pub(crate) fn renew(&mut self, key: &Key, now: Millis, interval: Millis) {
        let number = self.numbers.get(key);
        let entry = number.and_then(|number| self.ring.get(number));
        let entry = entry.filter(|entry| entry.at.after(interval) <= now);
        if let Some(entry) = entry.cloned() {
            self.push(Entry { at: now, ..entry });
        }
    }

    /// A row for each entry.
    pub(crate) fn rows(&self, rows: &mut Vec<Row>) {
        rows.extend(self.ring.numbers().map(|number| self.row(number)));
    }

    /// The number after the entries that the last cut held.
    pub(crate) fn saved_end(&self) -> u64 {
        self.ring.saved_end()
    }

    /// Rows of the entries with numbers in a range.
    pub(crate) fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, Row)> {
        let there = self.ring.numbers();
        let numbers = numbers.start.max(there.start)..numbers.end.min(there.end);
        numbers.map(|number| (number, self.row(number)))
    }

    /// How many entries are new since the last cut.
    pub(crate) fn new_entries(&self) -> usize {
        self.ring.new_entries()
    }

    /// How many entries of the last cut are gone.
    pub(crate) fn gone_entries(&self) -> usize {
        self.ring.gone_entries()
    }

    /// When more entries will have expired than are evicted at a time.
    pub(crate) fn many_expire_at(&self) -> Option<Millis> {
        let number = self.ring.numbers().nth(self.limits.at_once)?;
        Some(self.ring.get(number)?.at.after(self.limits.span))
    }

    /// Adds what changed since the last call.
    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        self.take_some(usize::MAX, delta);
    }

    /// Takes the changes, with at most `max` new entries. Later calls take the rest.
    pub(crate) fn take_some(&mut self, max: usize, delta: &mut Delta) {
        let changes = self.ring.take_some(max);
        delta.puts.extend(changes.new.map(|number| self.row(number)));
        let table = self.limits.table;
        delta.deletes.extend(changes.gone.map(|number| numbered_key(table, number)));
    }

    /// Cuts all entries. They are converted to rows later, outside the lock.
    pub(crate) fn take_whole(&mut self) -> DeferredRows {
        let (table, shared) = (self.limits.table, self.ring.take_whole());
        DeferredRows::new(move || rows_of(table, &shared))
    }

    fn row(&self, number: u64) -> Row {
        let entry = self.ring.get(number).expect("the ring named this number as its own");
        entry.row(self.limits.table, number)
    }
}

impl<T: Remember> Entry<T> {
    fn row(&self, table: u8, number: u64) -> Row {
        let record = EntryRecord {
            key: Bytes::copy_from_slice(&self.key),
            at_ms: self.at.0,
            what: self.what.to_bytes(),
        };
        Row::encoded(numbered_key(table, number), &record)
    }

    fn bytes(&self) -> u64 {
        ENTRY_BYTES + self.what.heap_bytes()
    }
}

#[cfg(test)]
mod tests;

/// Gathers a window's rows while a machine is loaded.
pub(crate) struct WindowLoader<T> {
    limits: Limits,
    entries: Vec<(u64, Entry<T>)>,
}

impl<T: Remember> WindowLoader<T> {
    pub(crate) fn new(limits: Limits) -> WindowLoader<T> {
        WindowLoader { limits, entries: Vec::new() }
    }

    /// Takes one row of the window's table.
    pub(crate) fn add(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let record = <EntryRecord as prost::Message>::decode(value)
            .map_err(|error| LoadError::undecodable(self.limits.table, error))?;
        let entry = Entry {
            key: Key::try_from(record.key.as_ref())
                .map_err(|_| LoadError::Damaged(format!("a key of {} bytes", record.key.len())))?,
            at: Millis(record.at_ms),
            what: T::from_bytes(&record.what)?,
        };
        self.entries.push((number_in_key(key)?, entry));
        Ok(())
    }

    /// The window; `end` is what [`Window::end`] was.
    pub(crate) fn finish(self, end: u64) -> Result<Window<T>, LoadError> {
        let ring = Ring::load(self.entries, end)?;
        let mut window = Window { ring, ..Window::new(self.limits) };
        for number in window.ring.numbers() {
            if let Some(entry) = window.ring.get(number) {
                window.bytes += entry.bytes();
                window.numbers.insert(entry.key, number);
            }
        }
        Ok(window)
    }
}

fn rows_of<T: Remember>(table: u8, entries: &Shared<Entry<T>>) -> Vec<Row> {
    let rows = entries.iter().map(|(number, entry)| entry.row(table, number));
    rows.collect()
}
