//! A hash index from 16-byte keys to numbers. The item store finds its items with it.
//!
//! Clients may choose the keys. Each process seeds the hash differently, so they cannot force
//! collisions. Nothing iterates over an index, so replicas still behave identically.
//!
//! A large index is split into many small maps. That avoids a long pause when a map resizes.

#![expect(
    clippy::disallowed_types,
    reason = "nothing iterates over these maps, so that their order decides nothing"
)]

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};

/// A 16-byte key of an index or a window.
pub(crate) type LookupKey = [u8; 16];

/// The number of maps in a large index.
const PARTS: usize = 256;
/// An index with more keys than this is divided.
const UNDIVIDED_MAX: usize = 4_096;

/// Maps keys to numbers. It is derived from the state, and has no rows of its own.
pub(crate) struct KeyIndex {
    hash: RandomState,
    /// One map, or [`PARTS`] of them.
    parts: Vec<HashMap<LookupKey, u64, RandomState>>,
    len: usize,
}

impl KeyIndex {
    pub(crate) fn new() -> KeyIndex {
        let hash = RandomState::new();
        KeyIndex { parts: vec![HashMap::with_hasher(hash.clone())], hash, len: 0 }
    }

    pub(crate) fn get(&self, key: &LookupKey) -> Option<u64> {
        self.parts[self.part(key)].get(key).copied()
    }

    pub(crate) fn insert(&mut self, key: LookupKey, number: u64) {
        if self.len >= UNDIVIDED_MAX && self.parts.len() == 1 {
            self.divide();
        }
        let part = self.part(&key);
        if self.parts[part].insert(key, number).is_none() {
            self.len += 1;
        }
    }

    /// Removes a key if it maps to `number`. Returns whether it did.
    pub(crate) fn remove(&mut self, key: &LookupKey, number: u64) -> bool {
        let part = self.part(key);
        let part = &mut self.parts[part];
        if part.get(key) != Some(&number) {
            return false;
        }
        part.remove(key);
        self.len -= 1;
        // A burst must not hold its memory forever.
        if self.len == 0 {
            *self = KeyIndex::new();
        } else if part.len() * 4 < part.capacity() && part.capacity() > 64 {
            part.shrink_to(part.len() * 2);
        }
        true
    }

    fn divide(&mut self) {
        let whole = std::mem::take(&mut self.parts);
        self.parts = (0..PARTS).map(|_| HashMap::with_hasher(self.hash.clone())).collect();
        for (key, number) in whole.into_iter().flatten() {
            let part = self.part(&key);
            self.parts[part].insert(key, number);
        }
    }

    /// Uses hash bits that the inner maps use neither for buckets nor for tags.
    fn part(&self, key: &LookupKey) -> usize {
        match self.parts.len() {
            1 => 0,
            parts => (self.hash.hash_one(key) >> 40) as usize % parts,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(number: u64) -> LookupKey {
        u128::from(number).to_be_bytes()
    }

    #[test]
    fn an_index_keeps_its_keys_when_it_is_divided() {
        let mut index = KeyIndex::new();
        for number in 0..20_000 {
            index.insert(key(number), number);
            index.insert(key(number / 2), number);
        }
        assert!(index.parts.len() == PARTS && index.len == 20_000);
        let expected = |number: u64| match number {
            0..10_000 => Some(2 * number + 1),
            10_000..20_000 => Some(number),
            _ => None,
        };
        for number in 0..21_000 {
            assert_eq!(index.get(&key(number)), expected(number), "{number}");
        }
        // Removing a key with a number that was replaced has no effect.
        assert!(!index.remove(&key(3), 6));
        assert_eq!(index.get(&key(3)), Some(7));
        for number in 0..20_000 {
            assert!(index.remove(&key(number), expected(number).unwrap()));
            assert_eq!(index.get(&key(number)), None);
        }
        assert!(index.parts.len() == 1 && index.len == 0);
    }

    #[test]
    fn each_index_has_its_own_hash_seed() {
        let (one, other) = (KeyIndex::new(), KeyIndex::new());
        let differ = (0..8).any(|n| one.hash.hash_one(key(n)) != other.hash.hash_one(key(n)));
        assert!(differ);
    }
}
