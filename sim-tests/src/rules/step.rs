//! The replica steps that the rules inspect.

use raft::probe::{EntryMark, RecoveredState};
use raft::types::{GroupId, LogIndex, NodeId};

/// A step of a replica, as the probe is told of it.
#[derive(Clone, Debug)]
pub(crate) enum ReplicaStep {
    /// See [`raft::probe::ReplicaProbe::voted`].
    Voted {
        /// The term of the vote.
        term: u64,
        /// Whom it is for.
        candidate: NodeId,
        /// Whether a majority has granted it.
        leads: bool,
    },
    /// See [`raft::probe::ReplicaProbe::appended`].
    Appended(Vec<EntryMark>),
    /// See [`raft::probe::ReplicaProbe::truncated`].
    Truncated(Option<LogIndex>),
    /// See [`raft::probe::ReplicaProbe::opened`].
    Opened(RecoveredState),
    /// See [`raft::probe::ReplicaProbe::forgotten`].
    Forgotten,
    /// See [`raft::probe::ReplicaProbe::left`].
    Left,
    /// See [`raft::probe::ReplicaProbe::durable`].
    Durable(LogIndex),
    /// See [`raft::probe::ReplicaProbe::applied`].
    Applied {
        /// Which.
        entry: EntryMark,
        /// Checksum of the state after it, for some entries.
        digest: Option<u64>,
    },
    /// See [`raft::probe::ReplicaProbe::installed`].
    Installed {
        /// How many entries the state has.
        applied: u64,
        /// Checksum of the state.
        digest: u64,
    },
}

/// A property of steps, with a memory of what went before.
pub(crate) trait SafetyProperty: Send {
    /// Looks at a step. An error is a violation, as a sentence.
    fn observe(&mut self, node: NodeId, group: GroupId, step: &ReplicaStep) -> Result<(), String>;
}
