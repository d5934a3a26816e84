//! Agreement and state.
//!
//! What must survive a node lives here: the write-ahead log, one Raft group per partition, the
//! state machines that groups replicate, their checkpoints, and the transport between nodes.
//! Nothing here speaks HTTP or an AWS protocol.

pub mod cadence;
pub mod command;
pub mod env;
pub mod group;
pub mod groups;
pub mod histogram;
pub mod level;
pub mod machine;
pub mod peers;
pub mod planted;
pub mod probe;
pub mod quarantine;
pub mod store;
mod support;
pub mod types;
pub mod wal;
