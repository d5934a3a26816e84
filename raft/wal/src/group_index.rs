//! The in-memory state of one group's log: its entries, vote, purge point and commit hint.
//!
//! Raft reads this state without touching the disk. The group's handles (`group_log.rs`) and the
//! writer share it under one lock, and recovery (`replay.rs`) rebuilds it from the segments.

use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;
use raft_types::{GroupId, LogIndex};

use super::commit_hint::CommitHints;
use super::entries::EntryIndex;
use super::retention::EntryRetention;

/// A group's log in memory. It is ahead of the disk by the queued operations.
pub(super) struct GroupIndex {
    pub(super) id: GroupId,
    pub(super) state: Mutex<GroupIndexState>,
}

#[derive(Default)]
pub(super) struct GroupIndexState {
    pub(super) entries: EntryIndex,
    pub(super) vote: Option<Bytes>,
    /// The last purged index and the caller's description of it.
    pub(super) purged: Option<(LogIndex, Bytes)>,
    pub(super) committed: Option<Bytes>,
    /// The id of the last doubt that has ended for this group (`damage.rs`).
    pub(super) ended_doubt: u64,
    pub(super) hints: CommitHints,
    pub(super) retention: EntryRetention,
    pub(super) is_forgotten: bool,
}

impl GroupIndexState {
    /// The index that the next entry must have, or `None` if a new log may start anywhere.
    pub(super) fn next_index(&self) -> Option<u64> {
        if !self.entries.is_empty() {
            return Some(self.entries.end());
        }
        self.purged.as_ref().map(|(last, _)| last.0 + 1)
    }
}

impl GroupIndex {
    pub(super) fn new(id: GroupId, state: GroupIndexState) -> Arc<GroupIndex> {
        Arc::new(GroupIndex { id, state: Mutex::new(state) })
    }
}
