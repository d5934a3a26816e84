//! A hook that observes each step of a replica. Only tests install one.
//!
//! The simulation uses it to check what clients cannot see: one leader per term, one vote per term,
//! matching logs, and identical states.

use raft_types::{GroupId, LogIndex, NodeId};

/// Identifies an entry, for comparing logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryMark {
    /// The entry's index.
    pub index: LogIndex,
    /// The term in which it was created.
    pub term: u64,
    /// The CRC-32C of the whole entry.
    pub checksum: u32,
}

/// The durable state that a replica finds when it opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecoveredState {
    /// The number of applied entries.
    pub applied: u64,
    /// Index after the last entry of its log, or after the last one that was purged.
    pub end: u64,
    /// The term of its vote.
    pub term: u64,
}

/// Observes the steps of all replicas of a node, in order. Calls must be quick.
pub trait ReplicaProbe: Send + Sync {
    /// A vote for `candidate` is durable and not yet answered. `granted_by_majority` means that it
    /// leads `term`.
    fn voted(&self, group: GroupId, term: u64, candidate: NodeId, granted_by_majority: bool);

    /// Entries were handed to the log, in order and without a gap.
    fn appended(&self, group: GroupId, entries: &[EntryMark]);

    /// Everything after `last` was truncated; the whole log if it is `None`.
    fn truncated(&self, group: GroupId, last: Option<LogIndex>);

    /// The log has reported to Raft that everything up to `last` is durable.
    fn durable(&self, group: GroupId, last: LogIndex);

    /// The group was deleted, and this replica's log, vote and state are removed.
    fn forgotten(&self, group: GroupId);

    /// The group left this node, and this replica's log, vote and state are removed. This is also
    /// called before a replica opens whose log may have lost its end.
    fn left(&self, group: GroupId);

    /// The node's log was found damaged or in doubt at its start.
    fn log_damaged(&self) {}

    /// A replica opened with this state.
    fn opened(&self, group: GroupId, kept: RecoveredState);

    /// An entry was applied. `digest` computes a checksum of the resulting state, in time
    /// proportional to the state's size.
    fn applied(&self, group: GroupId, entry: EntryMark, digest: &dyn Fn() -> u64);

    /// A snapshot of the first `applied` entries replaced the state.
    fn installed(&self, group: GroupId, applied: u64, digest: &dyn Fn() -> u64);
}
