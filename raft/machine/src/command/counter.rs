//! Commands and replies of the counter, a minimal state machine for tests.

use bytes::Bytes;

use super::set_level::SetLevel;

/// One command to a counter.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CounterCommand {
    /// The idempotency key of the API call, 16 bytes, or empty; as for queues.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    /// The operation.
    #[prost(oneof = "CounterOp", tags = "2, 40")]
    pub op: Option<CounterOp>,
}

/// The operations of a counter.
#[derive(Clone, Copy, PartialEq, prost::Oneof)]
pub enum CounterOp {
    /// Adds to it.
    #[prost(message, tag = "2")]
    Add(Add),
    /// Raises the machine's level.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
}

/// Adds to a counter.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Add {
    /// The amount.
    #[prost(sint64, tag = "1")]
    pub by: i64,
}

/// A counter's reply: its value.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct CounterReply {
    /// After the command.
    #[prost(sint64, tag = "1")]
    pub value: i64,
}
