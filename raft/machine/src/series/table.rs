//! A map that remembers which of its entries have changed since the last checkpoint.
//!
//! A partition of time series keeps its names and blocks in such maps. A checkpoint then writes
//! only the changed entries, as a *delta*. An entry that was added and removed in between costs
//! nothing.

use std::collections::BTreeMap;

use crate::ScanCursor;

/// A map that tracks its changes.
pub(super) struct TrackedMap<V> {
    /// The entries. A direct change to this field is not tracked.
    pub(super) values: BTreeMap<u64, V>,
    /// The changed keys, each with whether an earlier delta saved it.
    changed: BTreeMap<u64, bool>,
}

impl<V> Default for TrackedMap<V> {
    fn default() -> TrackedMap<V> {
        TrackedMap { values: BTreeMap::new(), changed: BTreeMap::new() }
    }
}

impl<V> TrackedMap<V> {
    /// Marks a value as changed and returns it. `new` creates the value if it is absent.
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

    /// Counts the changes since the last delta.
    pub(super) fn changes(&self) -> usize {
        self.changed.len()
    }

    /// Takes changes as they are iterated. `None` stands for a removal.
    pub(super) fn take_changes(&mut self) -> impl Iterator<Item = (u64, Option<&V>)> {
        let (changed, values) = (&mut self.changed, &self.values);
        std::iter::from_fn(move || changed.pop_first()).map(move |(at, _)| (at, values.get(&at)))
    }

    /// Returns the values that a scan has yet to read. A snapshot's scan skips unsaved values,
    /// because a later delta carries them.
    pub(super) fn scan<'a>(
        &'a self,
        cursor: &ScanCursor,
    ) -> impl Iterator<Item = (u64, &'a V)> + use<'a, V> {
        let is_slice = cursor.is_slice;
        let values = self.values.range(cursor.next..u64::MAX).map(|(at, value)| (*at, value));
        values.filter(move |(at, _)| is_slice || self.changed.get(at) != Some(&false))
    }
}
