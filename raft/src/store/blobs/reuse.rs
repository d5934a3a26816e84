//! Lets an incoming snapshot reuse the payloads that this replica already has in files.
//!
//! A lagging replica has most of the leader's payloads, so the sender omits them. The staged
//! snapshot's index starts with the chunks of the checkpoint, or of an interrupted transfer. The
//! sender names each payload that is still live, and the commit drops the others. Until then the
//! files are shared with the checkpoint, so the snapshot never writes to them or removes them.

use std::collections::BTreeMap;

use bytes::Bytes;

use super::BlobStore;
use super::delta::message_sequence;
use super::index::BlobIndex;
use crate::machine::{BitSet, Delta, StateRow};
use crate::store::CheckpointError;
use crate::types::GroupId;

/// The payloads of a staged snapshot.
pub(super) struct StagedPayloads {
    pub(super) index: BlobIndex,
    /// Files with lower numbers are the checkpoint's.
    pub(super) first_own_file: u64,
    /// The payloads that the sender has not named yet, by chunk.
    unconfirmed: BTreeMap<u64, BitSet>,
}

/// A set of payload numbers.
#[derive(Clone, Debug, Default)]
pub struct PayloadNumbers {
    /// The start and the end of each range, in ascending order.
    bounds: Vec<u64>,
}

impl BlobStore {
    /// Replaces the staged snapshot by one that has the payloads of the loaded checkpoint.
    /// [`BlobStore::restage`] must follow before its first part.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn borrow_payloads(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.unstage(group)?;
        let mut index = self.new_index(group)?;
        if let Some(current) = self.indexes.lock().get(&group) {
            for (first, entry) in current.chunks.iter() {
                index.chunks.insert(first, entry.clone());
            }
            index.handles = current.handles.clone();
            index.next_file = index.next_file.max(current.next_file);
            (index.has_blocks, index.has_points) = (current.has_blocks, current.has_points);
        }
        self.staged.lock().insert(group, StagedPayloads::new(index));
        Ok(())
    }

    /// Returns the numbers of the staged payloads. A very scattered set is cut to its lowest part.
    pub fn staged_payloads(&self, group: GroupId) -> PayloadNumbers {
        let (staged, mut numbers) = (self.staged.lock(), PayloadNumbers::default());
        for (first, entry) in staged.get(&group).iter().flat_map(|it| it.index.chunks.iter()) {
            entry.live.iter().for_each(|at| numbers.push(first + at));
        }
        numbers
    }

    /// Starts the staged snapshot again, without its rows but with its payloads.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn restage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.change_staged(group, |staged| {
            let StagedPayloads { index, unconfirmed, .. } = staged;
            unconfirmed.clear();
            index.end = 0;
            for (first, entry) in index.chunks.iter_mut() {
                (entry.with_row, entry.changed) = (BitSet::default(), true);
                unconfirmed.insert(first, entry.live.clone());
                // New payloads below `end` become rows, so that no new chunk overlaps these chunks.
                index.end = first + entry.live.iter().last().unwrap_or(0) + 1;
            }
            Ok(Delta::whole(Vec::new()))
        })
    }

    /// Stages rows whose payloads the sender omitted: their keys and delivery histories.
    ///
    /// # Errors
    /// Any error of the store; [`CheckpointError::Unreadable`] if an omitted payload is not staged.
    pub fn stage_omitted(
        &self,
        group: GroupId,
        omitted: Vec<(Bytes, Bytes)>,
    ) -> Result<(), CheckpointError> {
        self.change_staged(group, |staged| {
            let missing = || CheckpointError::Unreadable("an omitted payload is not here".into());
            let mut rows = Delta::default();
            for (key, history) in omitted {
                staged.confirm(&key);
                let number = message_sequence(&key).ok_or_else(missing)?;
                let (first, entry) = staged.index.chunks.find_live(number).ok_or_else(missing)?;
                let (had_row, has_row) =
                    (entry.with_row.contains(number - first), !history.is_empty());
                entry.with_row.set(number - first, has_row);
                entry.changed |= had_row != has_row;
                if has_row {
                    rows.puts.push(StateRow::from((key, history)));
                } else if had_row {
                    rows.deletes.push(key);
                }
            }
            Ok(rows)
        })
    }
}

impl StagedPayloads {
    pub(super) fn new(index: BlobIndex) -> StagedPayloads {
        StagedPayloads { first_own_file: index.next_file, index, unconfirmed: BTreeMap::new() }
    }

    /// Records that the sender has the row with this key.
    pub(super) fn confirm(&mut self, key: &[u8]) {
        if let Some(number) = message_sequence(key)
            && let Some((first, bits)) = self.unconfirmed.range_mut(..=number).next_back()
        {
            bits.set(number - first, false);
        }
    }

    /// Drops the payloads that the sender did not name. Returns the changes to the chunks' rows.
    pub(super) fn finish(&mut self) -> Delta {
        for (first, entry) in self.index.chunks.iter_mut() {
            for at in self.unconfirmed.remove(&first).unwrap_or_default().iter() {
                entry.live.set(at, false);
                entry.changed = true;
            }
        }
        let (deletes, puts) = self.index.chunks.take_changes(self.index.has_points);
        Delta { clear: false, puts, deletes }
    }
}

impl PayloadNumbers {
    /// This keeps a request at about 1 MiB.
    const BOUNDS_MAX: usize = 128 << 10;

    /// The set with these bounds, if they are valid.
    pub(crate) fn from_bounds(bounds: Vec<u64>) -> Option<PayloadNumbers> {
        let has_pairs =
            bounds.len().is_multiple_of(2) && bounds.len() <= PayloadNumbers::BOUNDS_MAX;
        (has_pairs && bounds.is_sorted_by(|a, b| a < b)).then_some(PayloadNumbers { bounds })
    }

    pub(crate) fn into_bounds(self) -> Vec<u64> {
        self.bounds
    }

    /// Whether this is the key of one of its payloads.
    pub fn has(&self, key: &[u8]) -> bool {
        message_sequence(key)
            .is_some_and(|number| self.bounds.partition_point(|b| *b <= number) % 2 == 1)
    }

    /// Whether a scan that has reached this key is past all of its payloads.
    pub(crate) fn ends_before(&self, key: &[u8]) -> bool {
        self.bounds.last().copied() <= message_sequence(key)
    }

    /// Adds a number above all others, if there is room.
    fn push(&mut self, number: u64) {
        if self.bounds.pop_if(|end| *end == number).is_some() {
            self.bounds.push(number + 1);
        } else if self.bounds.len() < PayloadNumbers::BOUNDS_MAX {
            self.bounds.extend([number, number + 1]);
        }
    }
}
