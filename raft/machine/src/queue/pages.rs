//! A compact map from sequences to values, which holds a partition's hot messages.
//!
//! Sequences are inserted in ascending order, which leaves the nodes of a B-tree half empty. This
//! map packs 16 consecutive sequences into one page instead. Pages are small, because one remaining
//! message keeps its whole page allocated.

use std::collections::BTreeMap;

/// The number of consecutive sequences that share a page.
const SLOTS: usize = 16;

/// Values by sequence.
pub(super) struct PagedMap<T> {
    /// Pages keyed by `sequence / SLOTS`. No page is empty.
    pages: BTreeMap<u64, Box<SlotPage<T>>>,
    len: usize,
}

struct SlotPage<T> {
    slots: [Option<T>; SLOTS],
}

impl<T> PagedMap<T> {
    pub(super) fn new() -> PagedMap<T> {
        PagedMap { pages: BTreeMap::new(), len: 0 }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, sequence: u64) -> Option<&T> {
        let (page, slot) = locate(sequence);
        self.pages.get(&page)?.slots[slot].as_ref()
    }

    pub(super) fn get_mut(&mut self, sequence: u64) -> Option<&mut T> {
        let (page, slot) = locate(sequence);
        self.pages.get_mut(&page)?.slots[slot].as_mut()
    }

    /// Adds a value. Panics if the sequence already has one.
    pub(super) fn insert(&mut self, sequence: u64, value: T) {
        let (page, slot) = locate(sequence);
        let empty = || Box::new(SlotPage { slots: std::array::from_fn(|_| None) });
        let page = self.pages.entry(page).or_insert_with(empty);
        let before = page.slots[slot].replace(value);
        assert!(before.is_none(), "sequence {sequence} was already taken");
        self.len += 1;
    }

    pub(super) fn remove(&mut self, sequence: u64) -> Option<T> {
        let (number, slot) = locate(sequence);
        let page = self.pages.get_mut(&number)?;
        let value = page.slots[slot].take()?;
        if page.slots.iter().all(Option::is_none) {
            self.pages.remove(&number);
        }
        self.len -= 1;
        Some(value)
    }

    /// Returns the values from `sequence` on, in order.
    pub(super) fn iter_from(&self, sequence: u64) -> impl Iterator<Item = (u64, &T)> {
        let pages = self.pages.range(locate(sequence).0..);
        let values = pages.flat_map(|(number, page)| {
            let first = number * SLOTS as u64;
            (first..).zip(&page.slots).filter_map(|(at, slot)| Some((at, slot.as_ref()?)))
        });
        values.skip_while(move |(at, _)| *at < sequence)
    }
}

fn locate(sequence: u64) -> (u64, usize) {
    (sequence / SLOTS as u64, (sequence % SLOTS as u64) as usize)
}
