//! A FIFO queue of consecutively numbered entries that tracks its changes for checkpoints.
//!
//! Entries are added at the back and removed from the front. So the changes since the last delta
//! are just two ranges of numbers, and need no tracking for each entry.
//!
//! Entries are stored in blocks, so a large ring never reallocates all of them at once. Blocks are
//! copied on write, so a checkpoint can share them and encode them on another thread.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;

use super::row::LoadError;

/// Entries per block. Only the first and the last block may have fewer.
const BLOCK: usize = 1024;

/// Loaded numbers must be below this, so that a corrupt one cannot cause an overflow.
pub(crate) const NUMBERS_END: u64 = 1 << 60;

/// The entries with numbers `first..end`.
pub(crate) struct NumberedRing<T> {
    /// No block is empty.
    blocks: Blocks<T>,
    first: u64,
    len: usize,
    /// The numbers that existed at the last delta.
    saved: Range<u64>,
}

type Blocks<T> = VecDeque<Arc<VecDeque<T>>>;

/// A shared copy of a ring's entries.
pub(crate) struct SharedEntries<T> {
    blocks: Blocks<T>,
    first: u64,
}

/// The changes since the last delta.
pub(crate) struct RingChanges {
    /// The numbers that existed at the last delta, and have been removed.
    pub(crate) gone: Range<u64>,
    /// The numbers that were added.
    pub(crate) new: Range<u64>,
}

impl<T> SharedEntries<T> {
    /// The entries with their numbers, in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, &T)> {
        (self.first..).zip(self.blocks.iter().flat_map(|block| block.iter()))
    }
}

impl<T: Clone> NumberedRing<T> {
    /// An empty ring whose first entry will have number 0.
    pub(crate) fn new() -> NumberedRing<T> {
        NumberedRing { blocks: VecDeque::new(), first: 0, len: 0, saved: 0..0 }
    }

    /// An empty ring whose first entry will have the number after `last`.
    pub(crate) fn after(last: u64) -> NumberedRing<T> {
        NumberedRing { first: last + 1, saved: last + 1..last + 1, ..NumberedRing::new() }
    }

    /// Adds an entry and returns its number.
    pub(crate) fn push(&mut self, entry: T) -> u64 {
        match self.blocks.back_mut().filter(|last| last.len() < BLOCK) {
            Some(last) => Arc::make_mut(last).push_back(entry),
            None => self.blocks.push_back(Arc::new(VecDeque::from([entry]))),
        }
        self.len += 1;
        self.end() - 1
    }

    /// The oldest entry.
    pub(crate) fn front(&self) -> Option<&T> {
        self.blocks.front()?.front()
    }

    /// Removes the oldest entry.
    pub(crate) fn pop(&mut self) -> Option<(u64, T)> {
        let block = Arc::make_mut(self.blocks.front_mut()?);
        let entry = block.pop_front()?;
        if block.is_empty() {
            self.blocks.pop_front();
            // A burst must not hold its memory forever.
            if self.blocks.is_empty() {
                self.blocks = VecDeque::new();
            }
        }
        self.len -= 1;
        self.first += 1;
        Some((self.first - 1, entry))
    }

    /// Removes all entries, without reusing their numbers. Returns them, because dropping them may
    /// be slow.
    pub(crate) fn clear(&mut self) -> SharedEntries<T> {
        let first = self.first;
        self.first = self.end();
        self.len = 0;
        SharedEntries { blocks: std::mem::take(&mut self.blocks), first }
    }

    /// Shares all entries, and marks them as saved. The cost is proportional to the number of
    /// blocks.
    pub(crate) fn take_whole(&mut self) -> SharedEntries<T> {
        self.saved = self.numbers();
        SharedEntries { blocks: self.blocks.clone(), first: self.first }
    }

    /// The entry with a number, if it is still there.
    pub(crate) fn get(&self, number: u64) -> Option<&T> {
        let at = usize::try_from(number.checked_sub(self.first)?).ok()?;
        let first = self.blocks.front()?;
        match at.checked_sub(first.len()) {
            None => first.get(at),
            Some(after_first) => self.blocks.get(1 + after_first / BLOCK)?.get(after_first % BLOCK),
        }
    }

    /// Like `get`, but mutable. The change is not tracked for the next delta.
    pub(crate) fn get_mut(&mut self, number: u64) -> Option<&mut T> {
        let at = usize::try_from(number.checked_sub(self.first)?).ok()?;
        let first = self.blocks.front()?.len();
        let (block, offset) = match at.checked_sub(first) {
            None => (0, at),
            Some(after_first) => (1 + after_first / BLOCK, after_first % BLOCK),
        };
        Arc::make_mut(self.blocks.get_mut(block)?).get_mut(offset)
    }

    /// The number that the next entry will get.
    pub(crate) fn end(&self) -> u64 {
        self.first + self.len as u64
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// The numbers of all entries.
    pub(crate) fn numbers(&self) -> Range<u64> {
        self.first..self.end()
    }

    /// The first number that no delta has covered yet.
    pub(crate) fn saved_end(&self) -> u64 {
        self.saved.end
    }

    /// Takes the changes since the last call, with at most `max` of the oldest new entries.
    pub(crate) fn take_some(&mut self, max: usize) -> RingChanges {
        let begin = self.saved.end.max(self.first);
        let end = self.end().min(begin.saturating_add(max as u64));
        let saved = std::mem::replace(&mut self.saved, self.first..end);
        RingChanges { gone: saved.start..self.first.min(saved.end), new: begin..end }
    }

    /// The number of entries added since the last delta.
    pub(crate) fn new_entries(&self) -> usize {
        (self.end() - self.saved.end.max(self.first)) as usize
    }

    /// The number of saved entries removed since the last delta.
    pub(crate) fn gone_entries(&self) -> usize {
        self.first.min(self.saved.end).saturating_sub(self.saved.start) as usize
    }

    /// Builds a ring from entries that must be consecutive up to `end`. They count as saved.
    pub(crate) fn load(mut entries: Vec<(u64, T)>, end: u64) -> Result<NumberedRing<T>, LoadError> {
        if end >= NUMBERS_END {
            return Err(LoadError::Damaged(format!("{end} as the number of the next entry")));
        }
        entries.sort_by_key(|(number, _)| *number);
        let first = entries.first().map_or(end, |(number, _)| *number);
        let complete = entries.iter().map(|(number, _)| *number).eq(first..end);
        if !complete {
            return Err(LoadError::Damaged(format!("entries {first} to {end} are not complete")));
        }
        let mut ring = NumberedRing { first, ..NumberedRing::new() };
        for (_, entry) in entries {
            ring.push(entry);
        }
        ring.saved = first..end;
        Ok(ring)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ring_keeps_its_order_across_blocks() {
        let mut ring = NumberedRing::new();
        let mut first = 0;
        // The ring repeatedly grows to several blocks, and shrinks to nothing.
        for round in 0..10_000_u64 {
            assert_eq!(ring.push(round), round);
            let gone = match round % 4_000 {
                0..2_500 => round % 3 / 2,
                _ => 2,
            };
            for _ in 0..gone {
                let popped = ring.pop();
                assert_eq!(popped, (first <= round).then_some((first, first)));
                first = (first + 1).min(round + 1);
            }
            assert_eq!(ring.numbers(), first..round + 1);
            assert_eq!(ring.front().copied(), (first <= round).then_some(first));
            for number in [first, (first + round) / 2, round] {
                let exists = (first..=round).contains(&number);
                assert_eq!(ring.get(number).copied(), exists.then_some(number));
            }
            assert_eq!(ring.get(round + 1), None);
        }
        let changes = ring.take_some(usize::MAX);
        assert_eq!((changes.gone, changes.new), (0..0, first..10_000));
        let entries = ring.numbers().map(|number| (number, number)).collect();
        let mut loaded = NumberedRing::load(entries, ring.end()).unwrap();
        assert_eq!(loaded.numbers(), ring.numbers());
        assert!(loaded.take_some(usize::MAX).new.is_empty());
        let cleared = loaded.clear();
        assert_eq!((loaded.len(), loaded.push(7)), (0, 10_000));
        assert!(cleared.iter().map(|(number, _)| number).eq(first..10_000));
    }

    #[test]
    fn a_ring_whose_numbers_would_overflow_is_rejected() {
        assert!(NumberedRing::<u64>::load(Vec::new(), 7).is_ok());
        assert!(NumberedRing::<u64>::load(Vec::new(), u64::MAX).is_err());
        let last = u64::MAX - 1;
        assert!(NumberedRing::load(vec![(last, 0)], last + 1).is_err());
    }

    #[test]
    fn shared_entries_do_not_see_later_changes() {
        let mut ring = NumberedRing::new();
        (0..3_000_u64).for_each(|number| assert_eq!(ring.push(number), number));
        ring.pop();
        let shared = ring.take_whole();
        for gone in 1..2_001 {
            assert_eq!(ring.pop(), Some((gone, gone)));
        }
        (3_000..6_000).for_each(|number| assert_eq!(ring.push(number), number));
        let seen: Vec<(u64, u64)> = shared.iter().map(|(number, entry)| (number, *entry)).collect();
        assert!(seen.into_iter().eq((1..3_000).map(|number| (number, number))));
        assert_eq!(ring.numbers(), 2_001..6_000);
        let changes = ring.take_some(usize::MAX);
        assert_eq!((changes.gone, changes.new), (1..2_001, 3_000..6_000));
    }
}
