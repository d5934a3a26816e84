//! A compressed form of a chunk's list, which takes a few bits for each message.
//!
//! A chunk (`chunk.rs`) is a set of payloads in a file, and its list says where each one is. A
//! queue with a long backlog keeps only summaries in memory, and still finds any payload without
//! reading a list.
//!
//! Neighbouring messages have similar sequences, send times, offsets and lengths. Each of these
//! columns is stored as a straight line, plus bit-packed deviations from it. The encoding is
//! lossless, and any entry can be read in constant time.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use prost::Message as _;
use raft_types::{DiskFile, Millis};

use super::chunk::{damaged, read_list_entry};
use super::payload::{PayloadLabel, StoredPayload};
use super::row::LoadError;

/// A decoded summary with more entries is damaged.
const ENTRIES_MAX: u32 = 1 << 16;

/// The entries of a chunk's list, by their index in it.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ChunkSummary {
    #[prost(uint32, tag = "1")]
    count: u32,
    #[prost(message, required, tag = "2")]
    sequence: PackedColumn,
    #[prost(message, required, tag = "3")]
    sent: PackedColumn,
    #[prost(message, required, tag = "4")]
    at: PackedColumn,
    #[prost(message, required, tag = "5")]
    length: PackedColumn,
    /// The number of each entry's message group.
    #[prost(message, required, tag = "6")]
    group: PackedColumn,
    /// Where each group's name starts in `names`, and where the last one ends.
    #[prost(message, required, tag = "7")]
    name_at: PackedColumn,
    #[prost(string, tag = "8")]
    names: String,
}

impl ChunkSummary {
    /// Summarises a list.
    ///
    /// # Errors
    /// If the list is damaged.
    pub fn of_list(list: &Bytes) -> Result<ChunkSummary, LoadError> {
        let (mut rest, mut entries) = (list.clone(), Vec::new());
        while !rest.is_empty() {
            let (sequence, sent, at, length, group) = read_list_entry(&mut rest)?;
            let name = std::str::from_utf8(&list[list.len() - rest.len()..][..group]);
            bytes::Buf::advance(&mut rest, group);
            let numbers = [sequence, sent.0, at.into(), length.into()];
            entries.push((numbers, name.map_err(|_| damaged())?));
        }
        Ok(ChunkSummary::new(&entries))
    }

    /// Decodes the summary in a row.
    ///
    /// # Errors
    /// If it is damaged.
    pub fn from_encoded(value: Bytes) -> Result<ChunkSummary, LoadError> {
        let summary = ChunkSummary::decode(value).ok();
        summary.filter(|summary| summary.count <= ENTRIES_MAX).ok_or_else(damaged)
    }

    /// Each entry has a sequence, a send time, an offset and a length, and then its message group.
    pub(crate) fn new(entries: &[([u64; 4], &str)]) -> ChunkSummary {
        let (mut names, mut name_at, mut known) = (String::new(), vec![0], BTreeMap::new());
        let groups = entries.iter().map(|(_, name)| {
            *known.entry(*name).or_insert_with(|| {
                names.push_str(name);
                name_at.push(names.len() as u64);
                name_at.len() as u64 - 2
            })
        });
        let group = PackedColumn::new(groups.collect());
        let column =
            |at: usize| PackedColumn::new(entries.iter().map(|entry| entry.0[at]).collect());
        names.shrink_to_fit();
        ChunkSummary {
            count: u32::try_from(entries.len()).expect("a list is far smaller than 4 GiB"),
            sequence: column(0),
            sent: column(1),
            at: column(2),
            length: column(3),
            group,
            name_at: PackedColumn::new(name_at),
            names,
        }
    }

    pub(crate) fn count(&self) -> u64 {
        self.count.into()
    }

    pub(crate) fn sequence(&self, index: u64) -> u64 {
        self.sequence.get(index)
    }

    pub(crate) fn sent(&self, index: u64) -> Millis {
        Millis(self.sent.get(index))
    }

    pub(crate) fn length(&self, index: u64) -> u32 {
        self.length.get(index) as u32
    }

    /// Whether any entry has a message group.
    pub(crate) fn has_groups(&self) -> bool {
        !self.names.is_empty()
    }

    /// The range of the sequences, if they have no gaps.
    pub(crate) fn consecutive(&self) -> Option<Range<u64>> {
        let PackedColumn { base, step, bits, .. } = self.sequence;
        (step == 1 && bits == 0).then_some(base..base.checked_add(self.count())?)
    }

    /// The number of entries before a sequence.
    pub(crate) fn count_before(&self, sequence: u64) -> u64 {
        if let Some(all) = self.consecutive() {
            return sequence.clamp(all.start, all.end) - all.start;
        }
        let (mut low, mut high) = (0, self.count());
        while low < high {
            let middle = low.midpoint(high);
            if self.sequence(middle) < sequence {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// The location of an entry's payload, given the chunk's `file`.
    pub(crate) fn stored(&self, index: u64, file: &Arc<dyn DiskFile>) -> StoredPayload {
        let group = self.group.get(index);
        let [start, end] = [group, group.wrapping_add(1)].map(|at| self.name_at.get(at) as usize);
        StoredPayload {
            file: file.clone(),
            at: self.at.get(index) as u32,
            length: self.length(index),
            sent: self.sent(index),
            label: PayloadLabel::of_group(self.names.get(start..end).unwrap_or_default()),
        }
    }
}

/// Numbers of the form `base + step * index + deviation`. The arithmetic wraps.
#[derive(Clone, PartialEq, prost::Message)]
struct PackedColumn {
    #[prost(uint64, tag = "1")]
    base: u64,
    #[prost(uint64, tag = "2")]
    step: u64,
    /// The width of a deviation.
    #[prost(uint32, tag = "3")]
    bits: u32,
    /// The deviations, from the lowest bit of the first word on.
    #[prost(fixed64, repeated, tag = "4")]
    words: Vec<u64>,
}

impl PackedColumn {
    fn new(mut values: Vec<u64>) -> PackedColumn {
        let step = match values[..] {
            [first, .., last] => last.saturating_sub(first) / (values.len() as u64 - 1),
            _ => 1,
        };
        for (index, value) in (0..).zip(&mut values) {
            *value = value.wrapping_sub(step * index);
        }
        let lowest = values.iter().copied().min_by_key(|value| value.cast_signed());
        let base = lowest.unwrap_or(0);
        let deviations = values.iter().map(|value| value.wrapping_sub(base));
        let bits = u64::BITS - deviations.clone().max().unwrap_or(0).leading_zeros();
        let mut words = vec![0; (values.len() * bits as usize).div_ceil(64)];
        for (index, deviation) in deviations.enumerate().filter(|_| bits > 0) {
            let bit = index * bits as usize;
            let shifted = u128::from(deviation) << (bit % 64);
            words[bit / 64] |= shifted as u64;
            if let Some(next) = words.get_mut(bit / 64 + 1) {
                *next |= (shifted >> 64) as u64;
            }
        }
        PackedColumn { base, step, bits, words }
    }

    /// Returns the value at `index`. This never panics, even for a corrupt column.
    fn get(&self, index: u64) -> u64 {
        let line = self.base.wrapping_add(self.step.wrapping_mul(index));
        if self.bits == 0 {
            return line;
        }
        let bit = index.wrapping_mul(self.bits.into()) as usize;
        let word = |at: usize| u128::from(self.words.get(at).copied().unwrap_or(0));
        let both = (word(bit / 64) | word(bit / 64 + 1) << 64) >> (bit % 64);
        line.wrapping_add(both as u64 & u64::MAX >> u64::BITS.saturating_sub(self.bits))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::mix::mix;

    #[test]
    fn a_column_keeps_numbers_of_any_width() {
        for (shift, count) in (0..64).flat_map(|shift| [0, 1, 2, 3, 131].map(|n| (shift, n))) {
            let value = |index: u64| (mix(index + shift) >> shift).wrapping_add(index * 1_000);
            let column = PackedColumn::new((0..count).map(value).collect());
            assert!((0..count).all(|index| column.get(index) == value(index)));
        }
        assert!(PackedColumn::new((7..9_000).step_by(140).collect()).words.is_empty());
    }
}
