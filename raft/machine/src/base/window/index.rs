//! A compact hash index from a window's keys to the blocks that may hold them.
//!
//! A window may have millions of 16-byte keys, so the index does not store them again. A slot has
//! 32 bits of a key's hash, and the low 32 bits of its block's number. The window compares the
//! whole key, so a collision only costs time. Each process seeds the hash differently, so clients
//! cannot force collisions. No result depends on the order of slots, so replicas stay identical.
//!
//! Nothing is removed when a block expires. Its slots are left out when their part is next rebuilt.
//! A large index has many parts, so that a rebuild is short.

use std::hash::{BuildHasher, RandomState};
use std::ops::Range;

use super::LookupKey;

/// The parts of a large index. The top byte of a hash selects one.
const PARTS: usize = 256;
/// An index with more keys than this is divided.
const UNDIVIDED_MAX: usize = 4_096;
/// The slots of an empty part.
const SLOTS_MIN: usize = 8;
/// The parts that one call of [`BlockIndex::shrink`] rebuilds.
const SHRUNK_AT_ONCE: usize = 16;

/// The hash of a key. It is never 0, which marks a free slot.
#[derive(Clone, Copy)]
pub(super) struct KeyHash(u32);

pub(super) struct BlockIndex {
    hasher: RandomState,
    /// One part, or [`PARTS`] of them.
    parts: Vec<Part>,
    /// The slots of all parts, used or not.
    pub(super) slots: usize,
    /// The part that shrinks next.
    next_to_shrink: usize,
}

/// A table with linear probing. At most four fifths of its slots are used.
#[derive(Default)]
struct Part {
    slots: Vec<u64>,
    used: usize,
}

impl BlockIndex {
    pub(super) fn new() -> BlockIndex {
        BlockIndex {
            hasher: RandomState::new(),
            parts: vec![Part::default()],
            slots: 0,
            next_to_shrink: 0,
        }
    }

    pub(super) fn hash(&self, key: &LookupKey) -> KeyHash {
        KeyHash((self.hasher.hash_one(u128::from_le_bytes(*key)) as u32).max(1))
    }

    /// The `live` blocks that hold a key with this hash, in any order.
    pub(super) fn blocks(&self, hash: KeyHash, live: Range<u64>) -> impl Iterator<Item = u64> {
        let part = &self.parts[self.part_index(hash)];
        let mut at = part.home(hash);
        let probed = std::iter::from_fn(move || {
            let slot = part.slots.get(at).copied().filter(|slot| *slot != 0)?;
            at = part.after(at);
            Some(slot)
        });
        let equal = probed.filter(move |slot| hash_in(*slot).0 == hash.0);
        equal.filter_map(move |slot| block_in(slot, &live))
    }

    /// Records a key's newest block, overwriting the slot of its `former` block. So a key has one
    /// slot, however often a client repeats it.
    pub(super) fn set(&mut self, hash: KeyHash, former: Option<u64>, block: u64, live: Range<u64>) {
        let part = &self.parts[self.part_index(hash)];
        if (part.used + 1) * 5 > part.slots.len() * 4 {
            self.rebuild(self.part_index(hash), &live);
        }
        let part_index = self.part_index(hash);
        self.parts[part_index]
            .put(slot(hash, block), former.map_or(0, |former| slot(hash, former)));
    }

    /// Frees some memory, if the index is much too large for this many keys.
    pub(super) fn shrink(&mut self, keys: usize, live: Range<u64>) {
        for _ in 0..SHRUNK_AT_ONCE {
            if self.slots <= 2 * (keys + SLOTS_MIN * self.parts.len()) {
                return;
            }
            self.next_to_shrink = (self.next_to_shrink + 1) % self.parts.len();
            self.rebuild(self.next_to_shrink, &live);
        }
    }

    fn rebuild(&mut self, part_index: usize, live: &Range<u64>) {
        let mut kept = std::mem::take(&mut self.parts[part_index].slots);
        kept.retain(|slot| *slot != 0 && block_in(*slot, live).is_some());
        if self.parts.len() == 1 && kept.len() > UNDIVIDED_MAX {
            let mut divided = vec![Vec::new(); PARTS];
            kept.iter().for_each(|slot| divided[(slot >> 56) as usize].push(*slot));
            self.parts = divided.iter().map(|slots| Part::of(slots)).collect();
        } else {
            self.parts[part_index] = Part::of(&kept);
        }
        self.slots = self.parts.iter().map(|part| part.slots.len()).sum();
    }

    fn part_index(&self, hash: KeyHash) -> usize {
        (hash.0 >> 24) as usize & (self.parts.len() - 1)
    }
}

impl Part {
    /// Builds a table with about 13 bytes for each used slot. It has room for 30 % more.
    fn of(slots: &[u64]) -> Part {
        let mut part = Part { slots: vec![0; slots.len() * 13 / 8 + SLOTS_MIN], used: 0 };
        slots.iter().for_each(|slot| part.put(*slot, 0));
        part
    }

    /// Writes a slot over `former`, or else into a free one.
    fn put(&mut self, slot: u64, former: u64) {
        let mut at = self.home(hash_in(slot));
        while self.slots[at] != 0 && self.slots[at] != former {
            at = self.after(at);
        }
        self.used += usize::from(self.slots[at] == 0);
        self.slots[at] = slot;
    }

    /// Where probing starts. It uses the bits that do not select the part.
    fn home(&self, hash: KeyHash) -> usize {
        ((u64::from(hash.0 & 0x00ff_ffff) * self.slots.len() as u64) >> 24) as usize
    }

    fn after(&self, at: usize) -> usize {
        if at + 1 == self.slots.len() { 0 } else { at + 1 }
    }
}

fn slot(hash: KeyHash, block: u64) -> u64 {
    (u64::from(hash.0) << 32) | u64::from(block as u32)
}

fn hash_in(slot: u64) -> KeyHash {
    KeyHash((slot >> 32) as u32)
}

/// The number of a slot's block, if that is `live`.
fn block_in(slot: u64, live: &Range<u64>) -> Option<u64> {
    let number = live.start + u64::from((slot as u32).wrapping_sub(live.start as u32));
    (number < live.end).then_some(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_with_equal_hashes_keep_a_slot_each_when_block_numbers_wrap() {
        let (mut index, hash, first) = (BlockIndex::new(), KeyHash(u32::MAX), (1 << 32) - 1);
        let live = first..first + 3;
        index.set(hash, None, first, live.clone());
        index.set(hash, None, first, live.clone());
        index.set(hash, Some(first), first + 1, live.clone());
        index.set(hash, Some(first + 1), first + 2, live.clone());
        assert_eq!(Vec::from_iter(index.blocks(hash, live)), [first + 2, first]);
        assert_eq!(Vec::from_iter(index.blocks(hash, first + 1..first + 3)), [first + 2]);
    }
}
