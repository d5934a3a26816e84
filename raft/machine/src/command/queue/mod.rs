//! Commands and replies of a queue partition.

use bytes::Bytes;

mod claim;
mod moves;
mod receive;
mod received;
mod reply;
mod send;
mod upkeep;

pub use claim::{Claim, ClaimEntry, Claimed, Holder};
pub use moves::{Accept, Acknowledge, Incoming, Move, Moved, origin_of_subscription};
pub use receive::{Delivered, Receive, Received};
pub use received::{ChangeVisibility, Delete, Receipt, VisibilityEntry};
pub use reply::{Outcome, Outcomes, QueueAnswer, QueueReply};
pub use send::{Attributes, Fence, MessageAttribute, Send, SendEntry, Sent, SentEntry};
pub use upkeep::{Configure, Expire, Purge};

pub use super::set_level::SetLevel;

/// One command to a queue partition.
#[derive(Clone, PartialEq, prost::Message)]
pub struct QueueCommand {
    /// The idempotency key of the API call, 16 bytes, or empty for none. A command whose key is in
    /// the machine's window answers what the first one answered and changes nothing.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    /// What to do.
    #[prost(oneof = "QueueOp", tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 15, 40, 50")]
    pub op: Option<QueueOp>,
}

/// The operations of a queue partition.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum QueueOp {
    /// Adds messages.
    #[prost(message, tag = "2")]
    Send(Send),
    /// Takes visible messages for a while.
    #[prost(message, tag = "3")]
    Receive(Receive),
    /// Removes received messages.
    #[prost(message, tag = "4")]
    Delete(Delete),
    /// Moves the end of received messages' invisibility.
    #[prost(message, tag = "5")]
    ChangeVisibility(ChangeVisibility),
    /// Removes every message.
    #[prost(message, tag = "6")]
    Purge(Purge),
    /// Adopts the queue's settings. Proposed by the group's leader whenever the catalog's are
    /// newer.
    #[prost(message, tag = "7")]
    Configure(Configure),
    /// Takes in messages that leave another partition.
    #[prost(message, tag = "8")]
    Accept(Accept),
    /// Empties the outbox: the messages have arrived, or cannot.
    #[prost(message, tag = "9")]
    Acknowledge(Acknowledge),
    /// Has messages leave for another partition on behalf of a move task.
    #[prost(message, tag = "10")]
    Move(Move),
    /// Finds what a send was answered, or keeps it from ever taking effect.
    #[prost(message, tag = "11")]
    Fence(Fence),
    /// Decides which partition may add the message with a deduplication id.
    #[prost(message, tag = "15")]
    Claim(Claim),
    /// Raises the partition's level. Proposed by the group's leader whenever the cluster's is
    /// higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
    /// Drops messages that are past their retention, as every command does first. For a queue that
    /// gets no other command.
    #[prost(message, tag = "50")]
    Expire(Expire),
}
