//! Commands and replies of a shard: one part of a stream, an ordered log of records.

use bytes::Bytes;
use prost::Message as _;

use super::set_level::SetLevel;

mod put;
mod read;
mod reply;

pub use put::{PutRecords, Record, RecordEntry};
pub use read::{Load, ReadRecords, Records, Span, Subscription};
pub use reply::{Done, Placed, ShardAnswer, ShardRefusal, ShardReply};

/// One command to a shard.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ShardCommand {
    /// The idempotency key of the API call, 16 bytes, or empty; as for queues.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    /// What to do.
    #[prost(oneof = "ShardOp", tags = "2, 3, 4, 5, 6, 7, 40")]
    pub op: Option<ShardOp>,
}

impl ShardCommand {
    /// The tag of [`ShardOp::Configure`].
    pub(crate) const CONFIGURE: u32 = 6;

    /// A node's own command, as it is proposed.
    pub fn own(op: ShardOp) -> Bytes {
        let command = ShardCommand {
            invocation: Bytes::new(),
            op: Some(op),
        };
        command.encode_to_vec().into()
    }
}

/// The operations of a shard.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum ShardOp {
    /// Adds records at the end.
    #[prost(message, tag = "2")]
    Put(PutRecords),
    /// Asks what a call with the same invocation has put here. For a call that may be a repetition,
    /// and whose records belong to other shards by now. Replies `Placed`, with nothing in it if
    /// there was none.
    #[prost(message, tag = "3")]
    Recall(Recall),
    /// Takes no more records, for ever. Replies `Span`.
    #[prost(message, tag = "4")]
    Close(CloseShard),
    /// Drops records that are too old. Any command does; this one is for shards that get none.
    /// Replies `Done`.
    #[prost(message, tag = "5")]
    Expire(Expire),
    /// Adopts the stream's settings. Proposed by the group's leader whenever the catalog's are
    /// newer. Replies `Done`.
    #[prost(message, tag = "6")]
    Configure(Configure),
    /// Reads records. Never in the log: the leader answers it from its state. Replies `Records`.
    #[prost(message, tag = "7")]
    Read(ReadRecords),
    /// Raises the shard's level. Proposed by the group's leader whenever the cluster's is higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
}

/// See [`ShardOp::Recall`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Recall {}

/// See [`ShardOp::Close`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct CloseShard {}

/// See [`ShardOp::Expire`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Expire {}

/// The settings that a shard's machine has to know.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Configure {
    /// The version of the catalog's record.
    #[prost(uint64, tag = "1")]
    pub version: u64,
    /// How long records are kept.
    #[prost(uint64, tag = "2")]
    pub retention_ms: u64,
    /// How many records the shard takes in a second; 0 for any number.
    #[prost(uint32, tag = "3")]
    pub records_per_second: u32,
    /// How many bytes of data and partition keys it takes in a second; 0 for any number.
    #[prost(uint64, tag = "4")]
    pub bytes_per_second: u64,
    /// Records that arrived before this time were too old when the retention last grew. In
    /// milliseconds since the Unix epoch.
    #[prost(uint64, tag = "5")]
    pub kept_since_ms: u64,
}
