//! Numbered values, with their changes since the last cut.

use std::collections::BTreeMap;

use crate::ScanCursor;

/// A map that tracks its changes.
pub(super) struct Table<V> {
    /// Changes made directly are not tracked.
    pub(super) values: BTreeMap<u64, V>,
    /// For each changed number, whether the last cut had it.
    changed: BTreeMap<u64, bool>,
}

impl<V> Default for Table<V> {
    fn default() -> Table<V> {
        Table { values: BTreeMap::new(), changed: BTreeMap::new() }
    }
}

impl<V> Table<V> {
    /// A value to change, which `new` makes if it is absent.
    pub(super) fn edit(&mut self, number: u64, new: impl FnOnce() -> V) -> &mut V {
        self.changed.entry(number).or_insert_with(|| self.values.contains_key(&number));
        self.values.entry(number).or_insert_with(new)
    }

    pub(super) fn remove(&mut self, number: u64) -> Option<V> {
        let value = self.values.remove(&number)?;
        if !*self.changed.entry(number).or_insert(true) {
            self.changed.remove(&number);
        }
        Some(value)
    }

    /// The number of changes since the last cut.
    pub(super) fn changes(&self) -> usize {
        self.changed.len()
    }

    /// Takes changes as they are iterated. `None` stands for a removal.
    pub(super) fn take_changes(&mut self) -> impl Iterator<Item = (u64, Option<&V>)> {
        let (changed, values) = (&mut self.changed, &self.values);
        std::iter::from_fn(move || changed.pop_first()).map(move |(at, _)| (at, values.get(&at)))
    }

    /// The values that a scan has yet to read.
    pub(super) fn scan<'a>(
        &'a self,
        cursor: &ScanCursor,
    ) -> impl Iterator<Item = (u64, &'a V)> + use<'a, V> {
        let is_slice = cursor.is_slice;
        let values = self.values.range(cursor.next..u64::MAX).map(|(at, value)| (*at, value));
        values.filter(move |(at, _)| is_slice || self.changed.get(at) != Some(&false))
    }
}
