//! A compact index of a checkpoint file's live rows: a key fingerprint, a hash and a position each.
//! It keeps the file's digest current, and tells compaction which records are live.
//!
//! That is 24 bytes per row, or about 40 with the table's free slots. Whole keys would double it.
//! With a million rows, the chance of a 64-bit collision is one in thirty million. Each process
//! draws its own seed, so clients cannot search for one.

use std::hash::{BuildHasher, Hasher, RandomState};

use rustc_hash::FxHashMap;

use super::digest::row_hash;
use super::format::PUT_HEAD_BYTES;

/// The bits of a slot that hold the record's offset. Files are smaller than a tebibyte.
const POSITION_BITS: u32 = 40;
pub(super) const FILE_BYTES_MAX: u64 = 1 << POSITION_BITS;
/// Lengths are counted in this unit, so that they fit into the remaining bits.
const LENGTH_UNIT: u64 = 16;

/// A row's hash, and its record's length and offset packed into one word.
#[derive(Clone, Copy)]
pub(super) struct RowSlot {
    hash: u64,
    at: u64,
}

impl RowSlot {
    /// A row whose record is at `position`.
    pub(super) fn of(key: &[u8], value: &[u8], position: u64) -> RowSlot {
        let length = ((PUT_HEAD_BYTES + key.len() + value.len()) as u64).div_ceil(LENGTH_UNIT);
        RowSlot { hash: row_hash(key, value), at: length << POSITION_BITS | position }
    }

    fn position(self) -> u64 {
        self.at & (FILE_BYTES_MAX - 1)
    }

    fn bytes(self) -> u64 {
        (self.at >> POSITION_BITS) * LENGTH_UNIT
    }
}

/// Hashes keys to 64-bit fingerprints, with a random seed.
#[derive(Clone, Default)]
pub(super) struct Fingerprints(RandomState);

impl Fingerprints {
    pub(super) fn of(&self, key: &[u8]) -> u64 {
        let mut hasher = self.0.build_hasher();
        hasher.write(key);
        hasher.finish()
    }
}

/// The rows of a file.
#[derive(Default)]
pub(super) struct RowIndex {
    slots: FxHashMap<u64, RowSlot>,
    digest: u64,
    live_bytes: u64,
}

impl RowIndex {
    /// Puts a row, or removes it.
    pub(super) fn change(&mut self, fingerprint: u64, slot: Option<RowSlot>) {
        let old = match slot {
            Some(slot) => {
                self.digest = self.digest.wrapping_add(slot.hash);
                self.live_bytes += slot.bytes();
                self.slots.insert(fingerprint, slot)
            }
            None => self.slots.remove(&fingerprint),
        };
        if let Some(old) = old {
            self.digest = self.digest.wrapping_sub(old.hash);
            self.live_bytes -= old.bytes();
        }
    }

    /// Whether the record at `position` is the current version of its row.
    pub(super) fn is_live(&self, fingerprint: u64, position: u64) -> bool {
        let slot = self.slots.get(&fingerprint);
        slot.is_some_and(|slot| slot.position() == position)
    }

    pub(super) fn rows(&self) -> u64 {
        self.slots.len() as u64
    }

    pub(super) fn digest(&self) -> u64 {
        self.digest
    }

    /// About how many bytes the records of these rows have.
    pub(super) fn live_bytes(&self) -> u64 {
        self.live_bytes
    }
}
