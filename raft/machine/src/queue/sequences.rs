//! An ordered set of sequences, stored as a sparse bitmap.
//!
//! A standard queue keeps its ready messages in such sets (`fair.rs`). Their sequences are mostly
//! consecutive, so a long backlog costs only a few bits for each message.

use std::collections::btree_map::{self, BTreeMap, Entry};
use std::ops::Range;

#[derive(Default)]
pub(super) struct SequenceSet {
    /// One bit for each sequence, in words keyed by `sequence / 64`. No word is zero.
    words: BTreeMap<u64, u64>,
    len: usize,
}

impl SequenceSet {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub(super) fn insert(&mut self, sequence: u64) {
        self.insert_bits(sequence / 64, 1 << (sequence % 64));
    }

    pub(super) fn insert_all(&mut self, sequences: Range<u64>) {
        for part in split(sequences, 64) {
            let bits = u64::MAX >> (64 - (part.end - part.start));
            self.insert_bits(part.start / 64, bits << (part.start % 64));
        }
    }

    fn insert_bits(&mut self, number: u64, bits: u64) {
        let word = self.words.entry(number).or_default();
        self.len += (bits & !*word).count_ones() as usize;
        *word |= bits;
    }

    pub(super) fn remove(&mut self, sequence: u64) {
        if let Entry::Occupied(mut word) = self.words.entry(sequence / 64) {
            let bit = 1 << (sequence % 64);
            self.len -= usize::from(word.get() & bit != 0);
            *word.get_mut() &= !bit;
            if *word.get() == 0 {
                word.remove();
            }
        }
    }

    pub(super) fn first(&self) -> Option<u64> {
        self.iter().next()
    }

    pub(super) fn iter(&self) -> Iter<'_> {
        Iter { words: self.words.iter(), first: 0, rest: 0 }
    }
}

/// Iterates over a set in ascending order.
pub(super) struct Iter<'a> {
    words: btree_map::Iter<'a, u64, u64>,
    /// The current word's first sequence, and its remaining bits.
    first: u64,
    rest: u64,
}

impl Iterator for Iter<'_> {
    type Item = u64;

    fn next(&mut self) -> Option<u64> {
        if self.rest == 0 {
            let (number, word) = self.words.next()?;
            (self.first, self.rest) = (number * 64, *word);
        }
        let bit = self.rest.trailing_zeros();
        self.rest &= self.rest - 1;
        Some(self.first + u64::from(bit))
    }
}

/// Splits a range at each multiple of `size`.
pub(super) fn split(mut range: Range<u64>, size: u64) -> impl Iterator<Item = Range<u64>> {
    std::iter::from_fn(move || {
        let start = range.start;
        range.start = start.saturating_add(size - start % size).min(range.end);
        (start < range.end).then_some(start..range.start)
    })
}
