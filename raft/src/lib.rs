//! Consensus and storage: one Raft group per partition, its checkpoints, and the transport between
//! nodes. This crate speaks no AWS protocol.
//!
//! [`group`] is one replica of one group, and is the place to start reading. [`groups`] manages all
//! replicas of a node. [`store`] keeps their checkpoints, and [`peers`] connects the nodes. The
//! crates below this one are re-exported: the environment, the WAL and the state machines.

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

/// Newtypes for ids and times, which keep one kind of number from being mistaken for another.
pub mod types {
    pub use raft_machine::MachineKind;
    pub use raft_types::{GroupId, LogIndex, Millis, NodeId};
}
