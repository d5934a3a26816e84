//! A window as rows.

use std::ops::Range;

use super::{Entry, Remember, Window};
use crate::base::ring::Shared;
use crate::base::row::{Delta, Later, Row, numbered_key};

impl<T: Remember> Window<T> {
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

    /// Adds what changed since the last call.
    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        self.take_some(usize::MAX, delta);
    }

    /// The same, with so many new entries at most. The others come with later calls.
    pub(crate) fn take_some(&mut self, max: usize, delta: &mut Delta) {
        let changes = self.ring.take_some(max);
        delta.puts.extend(changes.new.map(|number| self.row(number)));
        let table = self.limits.table;
        delta
            .deletes
            .extend(changes.gone.map(|number| numbered_key(table, number)));
    }

    /// Takes the entries as a cut of all rows: what changed until now is part of them. They become
    /// rows where that may take long.
    pub(crate) fn take_whole(&mut self) -> Later {
        let (table, shared) = (self.limits.table, self.ring.take_whole());
        Later::new(move || rows_of(table, &shared))
    }

    fn row(&self, number: u64) -> Row {
        let entry = self
            .ring
            .get(number)
            .expect("the ring named this number as its own");
        entry.row(self.limits.table, number)
    }
}

fn rows_of<T: Remember>(table: u8, entries: &Shared<Entry<T>>) -> Vec<Row> {
    let rows = entries.iter().map(|(number, entry)| entry.row(table, number));
    rows.collect()
}
