//! Consensus and storage: one Raft group per partition, its checkpoints, and the transport between
//! nodes.
//!
//! This crate also re-exports the crates below it: the environment, the WAL and the state machines.
//! It speaks no AWS protocol.

pub mod cadence;
pub mod group;
pub mod groups;
mod node_liveness;
pub mod peers;
pub mod quarantine;
pub mod store;

pub use raft_env::{self as env, histogram, probe};
pub use raft_machine::{self as machine, command, feature_level};
pub use raft_types::planted;
pub use raft_wal as wal;

/// Ids and times, so that one kind of number is not mistaken for another.
pub mod types {
    pub use raft_machine::MachineKind;
    pub use raft_types::{GroupId, LogIndex, Millis, NodeId};
}
