//! A block packs up to 64 consecutive entries of a window, such as cached replies.
//!
//! A busy group has millions of entries, and an allocation or a row for each would cost more than
//! the entry. A block is one buffer, whose bytes are the same in memory and in its row.
//!
//! An entry is its key, three varints and the suffix of its value. The varints are the time since
//! the previous entry, the length of the prefix shared with the previous value, and the suffix's
//! length. So the replies of one batch store their common time and seed once.

use prost::encoding::{decode_varint, encode_varint};
use raft_types::Millis;

use super::LookupKey;
use crate::base::row::LoadError;

/// A lookup that finds its key reads a whole block, so blocks are short.
pub(super) const ENTRIES_MAX: usize = 64;
/// A block of this size takes no further entry, because each checkpoint rewrites the last block.
const BYTES_MAX: usize = 4 << 10;
/// A block accepts entries for this long. It is dropped when its newest entry has expired.
const OPEN_FOR: Millis = Millis(30 * 1000);

/// The memory of a block beyond its bytes.
const BLOCK_BYTES: usize = 96;
/// The most memory that the index needs for a key.
const INDEX_BYTES: usize = 13;

#[derive(Clone, Default)]
pub(super) struct WindowBlock {
    pub(super) bytes: Vec<u8>,
    pub(super) entries: usize,
    oldest: Millis,
    pub(super) newest: Millis,
}

/// An entry, unpacked.
#[derive(Clone, Default)]
pub(super) struct WindowEntry {
    pub(super) key: LookupKey,
    pub(super) at: Millis,
    pub(super) value: Vec<u8>,
}

impl WindowBlock {
    /// Decodes a block from its row, and validates each entry with `check`.
    pub(super) fn load(
        bytes: &[u8],
        check: impl Fn(&WindowEntry) -> Result<(), LoadError>,
    ) -> Result<WindowBlock, LoadError> {
        let mut block = WindowBlock { bytes: bytes.to_vec(), ..WindowBlock::default() };
        let (mut rest, mut entry) = (bytes, WindowEntry::default());
        while block.entries == 0 || !rest.is_empty() {
            if block.entries == ENTRIES_MAX || entry.advance(&mut rest).is_none() {
                return Err(LoadError::Damaged("a block of a window is malformed".into()));
            }
            check(&entry)?;
            block.count(entry.at);
        }
        Ok(block)
    }

    /// Whether an entry made at `now` belongs in this block.
    pub(super) fn accepts_at(&self, now: Millis) -> bool {
        self.entries < ENTRIES_MAX
            && self.bytes.len() < BYTES_MAX
            && now < self.oldest.after(OPEN_FOR)
    }

    /// Appends an entry. `previous` is the value of the block's last entry, or empty.
    pub(super) fn push(&mut self, key: &LookupKey, at: Millis, previous: &[u8], value: &[u8]) {
        let shared = previous.iter().zip(value).take_while(|(old, new)| old == new).count();
        self.bytes.extend_from_slice(key);
        encode_varint(at.0.wrapping_sub(self.newest.0), &mut self.bytes);
        encode_varint(shared as u64, &mut self.bytes);
        encode_varint((value.len() - shared) as u64, &mut self.bytes);
        self.bytes.extend_from_slice(&value[shared..]);
        self.count(at);
    }

    fn count(&mut self, at: Millis) {
        if self.entries == 0 {
            self.oldest = at;
        }
        self.entries += 1;
        self.newest = at;
    }

    /// Calls `visitor` for each entry, the oldest first. Returns the last value.
    pub(super) fn visit(&self, mut visitor: impl FnMut(&WindowEntry)) -> Vec<u8> {
        let (mut rest, mut entry) = (&self.bytes[..], WindowEntry::default());
        while entry.advance(&mut rest).is_some() {
            visitor(&entry);
        }
        entry.value
    }

    /// The newest entry of a key.
    pub(super) fn find(&self, key: &LookupKey) -> Option<WindowEntry> {
        let mut found = None;
        self.visit(|entry| {
            if entry.key == *key {
                found = Some(entry.clone());
            }
        });
        found
    }

    /// The estimated memory, including the block's share of the index. It is equal on all replicas.
    pub(super) fn memory_bytes(&self) -> u64 {
        (BLOCK_BYTES + self.bytes.len() + self.entries * INDEX_BYTES) as u64
    }
}

impl WindowEntry {
    /// Decodes the next entry of `rest` over this one. Returns `None` if no valid entry follows.
    fn advance(&mut self, rest: &mut &[u8]) -> Option<()> {
        self.key = *rest.first_chunk::<16>()?;
        *rest = &rest[size_of::<LookupKey>()..];
        self.at = Millis(self.at.0.wrapping_add(decode_varint(rest).ok()?));
        let shared = usize::try_from(decode_varint(rest).ok()?).ok()?;
        let own = usize::try_from(decode_varint(rest).ok()?).ok()?;
        if shared > self.value.len() || own > rest.len() {
            return None;
        }
        self.value.truncate(shared);
        self.value.extend_from_slice(&rest[..own]);
        *rest = &rest[own..];
        Some(())
    }
}
