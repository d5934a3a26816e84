//! The commands and replies of a queue partition, which is one Raft group of an SQS queue.
//!
//! A node turns each API call into one of these commands, and `crate::queue` applies it. Even a
//! receive is a command, because it hides messages from other consumers. This file lists every
//! operation and outcome. The submodules have the parameters, grouped by who sends the command.

use bytes::Bytes;

mod moves;
mod receive;
mod selection;
mod send;

pub use moves::{
    AcceptMessages, AcknowledgeOutbox, IncomingMessage, MessageToMove, MoveMessages,
    origin_of_subscription,
};
pub use receive::{
    ChangeVisibility, DeleteMessages, DeliveredMessage, DeliveryReceipt, ReceiveMessages,
    ReceivedMessages, UndoReceive, VisibilityEntry,
};
pub use selection::{
    BodyEdit, DescribeMessages, DescribedMessages, MessageDescription, SelectAction, SelectEntry,
    SelectMessages, SelectOutcome, SelectedEntry, SelectedMessages,
};
pub use send::{
    ClaimEntry, ClaimHolder, ClaimIds, ClaimedIds, DeadLetterOrigin, FenceSend, MessageAttribute,
    SendEntry, SendMessages, SentEntry, SentMessages, StoredAttributes,
};

pub use super::set_level::SetLevel;

/// One command to a queue partition.
#[derive(Clone, PartialEq, prost::Message)]
pub struct QueueCommand {
    /// The API call's idempotency key: 16 bytes, or empty for none. A command whose key is in the
    /// reply cache gets the cached reply, and changes nothing (`base/idempotency.rs`).
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    #[prost(oneof = "QueueOp", tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 15, 16, 17, 18, 40, 50")]
    pub op: Option<QueueOp>,
}

/// The operations of a queue partition.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum QueueOp {
    /// Adds messages.
    #[prost(message, tag = "2")]
    Send(SendMessages),
    /// Delivers visible messages.
    #[prost(message, tag = "3")]
    Receive(ReceiveMessages),
    /// Removes received messages.
    #[prost(message, tag = "4")]
    Delete(DeleteMessages),
    /// Changes the visibility timeout of received messages.
    #[prost(message, tag = "5")]
    ChangeVisibility(ChangeVisibility),
    /// Removes every message.
    #[prost(message, tag = "6")]
    Purge(PurgeMessages),
    /// Adopts the queue's settings. Proposed by the group's leader whenever the catalog's are
    /// newer.
    #[prost(message, tag = "7")]
    Configure(ConfigureQueue),
    /// Accepts messages from another partition.
    #[prost(message, tag = "8")]
    Accept(AcceptMessages),
    /// Removes outbox entries whose messages have arrived, or never can.
    #[prost(message, tag = "9")]
    Acknowledge(AcknowledgeOutbox),
    /// Sends messages to another partition for a move task.
    #[prost(message, tag = "10")]
    Move(MoveMessages),
    /// Returns a send's reply, or ensures that the send never takes effect.
    #[prost(message, tag = "11")]
    Fence(FenceSend),
    /// Decides which partition may add the message with a deduplication id.
    #[prost(message, tag = "15")]
    Claim(ClaimIds),
    /// Takes back deliveries that never reached their consumer.
    #[prost(message, tag = "16")]
    UndoReceive(UndoReceive),
    /// Reads the sources of messages.
    #[prost(message, tag = "17")]
    Describe(DescribeMessages),
    /// Redrives, deletes or releases selected messages.
    #[prost(message, tag = "18")]
    Select(SelectMessages),
    /// Raises the partition's level. Proposed by the group's leader whenever the cluster's is
    /// higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
    /// Drops messages that are past their retention. Every batch does that first, so only an idle
    /// queue needs this.
    #[prost(message, tag = "50")]
    Expire(ExpireMessages),
}

/// The reply to a command.
#[derive(Clone, PartialEq, prost::Message)]
pub struct QueueReply {
    #[prost(oneof = "QueueAnswer", tags = "1, 2, 3, 4, 5, 6, 7")]
    pub answer: Option<QueueAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum QueueAnswer {
    /// The reply to [`SendMessages`].
    #[prost(message, tag = "1")]
    Sent(SentMessages),
    /// The reply to [`ReceiveMessages`].
    #[prost(message, tag = "2")]
    Received(ReceivedMessages),
    /// The reply to all other commands.
    #[prost(message, tag = "3")]
    Outcomes(QueueOutcomes),
    /// The whole command was rejected: one of [`QueueOutcome`], as a number.
    #[prost(enumeration = "QueueOutcome", tag = "4")]
    Rejected(i32),
    /// The reply to [`ClaimIds`].
    #[prost(message, tag = "5")]
    Claimed(ClaimedIds),
    /// The reply to [`DescribeMessages`].
    #[prost(message, tag = "6")]
    Described(DescribedMessages),
    /// The reply to [`SelectMessages`].
    #[prost(message, tag = "7")]
    Selected(SelectedMessages),
}

/// The reply to commands about received messages.
#[derive(Clone, PartialEq, prost::Message)]
pub struct QueueOutcomes {
    /// One for each receipt of the command, in order.
    #[prost(enumeration = "QueueOutcome", repeated, tag = "1")]
    pub outcomes: Vec<i32>,
}

/// The outcome of one part of a command. The node maps it to an SQS error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum QueueOutcome {
    /// Never sent by this version.
    Unspecified = 0,
    /// The operation succeeded, now or earlier.
    Done = 1,
    /// FIFO: the receipt's visibility timeout has passed, or the message was delivered again.
    ReceiptExpired = 2,
    /// The message is no longer there.
    NoSuchMessage = 3,
    /// The message is not in flight.
    NotInFlight = 4,
    /// The message would be invisible for more than 12 hours since it was received.
    BeyondTwelveHours = 5,
    /// A purge was made less than 60 seconds ago.
    PurgeInProgress = 6,
    /// Too many messages are in flight.
    TooManyInFlight = 7,
    /// The attempt id was used before, and its messages have changed since.
    AttemptNotRetryable = 8,
    /// The send never takes effect here: see [`FenceSend`].
    Fenced = 9,
    /// Ends a long poll, because the queue has gained partitions. The node sends this, not the
    /// machine.
    QueueGrew = 10,
}

/// Drops a bounded number of messages that are past their retention. The leader proposes this while
/// there are any. Replies [`QueueOutcomes`] with no outcome.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ExpireMessages {}

/// Removes every message, also those in flight and delayed. Replies [`QueueOutcomes`]
/// with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PurgeMessages {
    /// Skips the 60-second check, which the queue's first partition has already made.
    #[prost(bool, tag = "1")]
    pub forced: bool,
}

/// Copies the settings that the machine needs from the catalog. Replies [`QueueOutcomes`] with no
/// outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ConfigureQueue {
    /// The version of the queue's record in the catalog. The machine ignores outdated settings.
    #[prost(uint64, tag = "1")]
    pub version: u64,
    /// Whether the queue is FIFO. Never changes.
    #[prost(bool, tag = "2")]
    pub fifo: bool,
    /// Age at which messages are dropped.
    #[prost(uint64, tag = "3")]
    pub retention_ms: u64,
    /// Whether deduplication ids count within their message group only
    /// (`DeduplicationScope=messageGroup`).
    #[prost(bool, tag = "4")]
    pub deduplicate_by_group: bool,
    /// FIFO: the delay of all messages, including those already in the queue.
    #[prost(uint64, optional, tag = "5")]
    pub delay_ms: Option<u64>,
    /// The queue's partition count, for long polling.
    #[prost(uint32, tag = "6")]
    pub partitions: u32,
}
