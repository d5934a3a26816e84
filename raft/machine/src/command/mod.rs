//! The contents of a Raft log: batches of commands. Each command's reply is defined next to it.
//!
//! A node turns an API call into a command for one group. The group's leader gathers commands into
//! a [`CommandBatch`], and every replica applies it. Each kind of machine has a command type, whose
//! `op` field selects the operation.
//!
//! All are protobuf messages, so that neighbouring releases understand each other. `raft/tags.txt`
//! lists all tags. Wire types (in `api`) and state types are separate, and can change freely.

use bytes::Bytes;

pub mod buffer;
pub mod catalog;
pub mod cluster;
pub mod envelope;
pub mod events;
pub mod items;
pub mod log_streams;
pub mod move_tasks;
pub mod producer;
pub mod queue;
mod raised_level;
pub mod series;
mod set_level;
pub mod shard;
pub(crate) mod tier;
pub mod topic;
pub mod video;

pub(crate) use raised_level::operation_tag;
pub use raised_level::{raised_level, without_newer};
pub use set_level::set_level;

/// The content of one normal log entry: the commands that arrived during the previous append. It
/// also has the leader's time, and a seed for everything that must look random.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CommandBatch {
    /// The leader's clock when the batch was formed, in milliseconds since the Unix epoch. The
    /// machine clamps it so that it never goes back.
    #[prost(uint64, tag = "1")]
    pub now_ms: u64,
    /// Random bits from the leader; the machine derives message ids from it.
    #[prost(uint64, tag = "2")]
    pub seed: u64,
    /// Encoded commands of the group's kind, in order.
    #[prost(bytes = "bytes", repeated, tag = "3")]
    pub commands: Vec<Bytes>,
}
