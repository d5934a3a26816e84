//! What a shard answers.

use super::read::{Records, Span};

/// What a command answered.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ShardReply {
    /// The answer.
    #[prost(oneof = "ShardAnswer", tags = "1, 2, 3, 4, 5")]
    pub answer: Option<ShardAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum ShardAnswer {
    /// Done; no more to say.
    #[prost(message, tag = "1")]
    Done(Done),
    /// Where records were put.
    #[prost(message, tag = "2")]
    Placed(Placed),
    /// Refused.
    #[prost(enumeration = "ShardRefusal", tag = "3")]
    Refused(i32),
    /// What the shard has.
    #[prost(message, tag = "4")]
    Span(Span),
    /// What was read.
    #[prost(message, tag = "5")]
    Records(Records),
}

/// Nothing more to say.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Done {}

/// Records that were put with one command. Their indexes follow each other.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Placed {
    /// The index of the first one.
    #[prost(uint64, tag = "1")]
    pub first: u64,
    /// When they arrived.
    #[prost(uint64, tag = "2")]
    pub arrived_ms: u64,
    /// Their places in the call, in order. Records of the call that are missing were refused for
    /// want of throughput.
    #[prost(uint32, repeated, tag = "3")]
    pub numbers: Vec<u32>,
}

/// Why a shard refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum ShardRefusal {
    /// Never sent by this version.
    Unspecified = 0,
    /// It is closed: its records belong to its children.
    Closed = 1,
    /// It has given as much as it may, to those who read without a subscription.
    Throttled = 2,
    /// Another subscription of the same consumer counts, or was made a moment ago.
    Subscribed = 3,
}
