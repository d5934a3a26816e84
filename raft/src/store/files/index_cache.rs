//! An LRU cache of open checkpoint files and their row indexes, bounded by rows and by files.
//!
//! Appending a delta needs the file's index, to update the digest. Keeping every index would cost
//! memory for thousands of idle groups. An evicted group's file is read again before its next
//! write.

use std::collections::BTreeMap;

use super::FileStoreOptions;
use super::draft::OpenCheckpoint;
use crate::types::GroupId;

#[derive(Default)]
pub(super) struct IndexCache {
    open: BTreeMap<GroupId, (u64, OpenCheckpoint)>,
    /// The cached groups, keyed by the value of `uses` at their last use.
    by_use: BTreeMap<u64, GroupId>,
    uses: u64,
    rows: u64,
}

impl IndexCache {
    /// Removes a group's entry. The caller puts it back after a successful change.
    pub(super) fn take(&mut self, group: GroupId) -> Option<OpenCheckpoint> {
        let (used, open) = self.open.remove(&group)?;
        self.by_use.remove(&used);
        self.rows -= open.index.rows();
        Some(open)
    }

    /// Caches a group's entry, and evicts the least recently used ones.
    pub(super) fn keep(&mut self, group: GroupId, open: OpenCheckpoint, options: FileStoreOptions) {
        drop(self.take(group));
        self.uses += 1;
        self.rows += open.index.rows();
        self.by_use.insert(self.uses, group);
        self.open.insert(group, (self.uses, open));
        while self.open.len() > 1
            && (self.rows > options.cached_rows_max || self.open.len() > options.cached_groups_max)
            && let Some((_, oldest)) = self.by_use.first_key_value()
        {
            let oldest = *oldest;
            drop(self.take(oldest));
        }
    }
}
