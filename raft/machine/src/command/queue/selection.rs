//! The commands with which an operator redrives, deletes or releases chosen messages of a queue.
//!
//! SQS can act only on messages that a consumer has received. These commands name messages by their
//! sequences instead, so they need no receipt. [`DescribeMessages`] finds where each message came
//! from, and [`SelectMessages`] acts on it.

use bytes::Bytes;

/// Reads the fields that decide where messages can be redriven. Changes nothing. Replies
/// [`DescribedMessages`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct DescribeMessages {
    #[prost(uint64, repeated, tag = "1")]
    pub sequences: Vec<u64>,
}

/// The reply to [`DescribeMessages`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct DescribedMessages {
    /// The messages that exist.
    #[prost(message, repeated, tag = "1")]
    pub messages: Vec<MessageDescription>,
}

/// A message without its content.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MessageDescription {
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// Message group, or empty.
    #[prost(string, tag = "2")]
    pub group: String,
    /// See [`StoredAttributes::source`](super::StoredAttributes::source).
    #[prost(string, tag = "3")]
    pub source: String,
    /// The size of the message attributes, as SQS counts it.
    #[prost(uint64, tag = "4")]
    pub attribute_bytes: u64,
}

/// Redrives, deletes or releases messages. Replies [`SelectedMessages`], or
/// `Rejected(TooManyInFlight)` if the outbox is full.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SelectMessages {
    /// What happens to the messages.
    #[prost(enumeration = "SelectAction", tag = "1")]
    pub action: i32,
    /// The messages, by rising sequence. An entry that is out of order selects nothing.
    #[prost(message, repeated, tag = "2")]
    pub entries: Vec<SelectEntry>,
    /// Only reports what would happen.
    #[prost(bool, tag = "3")]
    pub dry_run: bool,
}

/// What happens to selected messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum SelectAction {
    /// The messages move to other partitions, through the outbox.
    Redrive = 0,
    /// The messages are removed, even if they are in flight.
    Delete = 1,
    /// The visibility timeouts end. On a FIFO queue, so do all others in the same message groups.
    Release = 2,
    /// The messages are removed even from the outbox, because their payloads are lost.
    Discard = 3,
}

/// One selected message.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SelectEntry {
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// For a redrive, the group of the destination partition.
    #[prost(uint64, optional, tag = "2")]
    pub target: Option<u64>,
    /// For a redrive, a new body.
    #[prost(message, optional, tag = "3")]
    pub edit: Option<BodyEdit>,
}

/// A new body for a redriven message.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct BodyEdit {
    /// The body, as the destination stores it. It is a copy, so that it keeps no log entry alive.
    #[prost(bytes = "vec", tag = "1")]
    pub body: Vec<u8>,
    /// The body's author, who becomes the message's sender.
    #[prost(string, tag = "2")]
    pub sender_id: String,
}

/// The reply to [`SelectMessages`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct SelectedMessages {
    /// One for each entry of the command, in order.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<SelectedEntry>,
}

/// What happened to one selected message.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SelectedEntry {
    /// Whether the action was taken.
    #[prost(enumeration = "SelectOutcome", tag = "1")]
    pub outcome: i32,
    /// The group of the destination partition.
    #[prost(uint64, optional, tag = "2")]
    pub target: Option<u64>,
    /// The message's id at the destination, 16 bytes. Empty unless the message moves.
    #[prost(bytes = "bytes", tag = "3")]
    pub message_id: Bytes,
}

/// Whether an action was taken, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum SelectOutcome {
    /// The message is not here.
    Gone = 0,
    /// The action was taken.
    Done = 1,
    /// The message is already in the outbox.
    Leaving = 2,
    /// Redrive: a consumer has the message.
    InFlight = 3,
    /// Redrive: the entry has no target.
    NoTarget = 4,
    /// FIFO redrive: an earlier message of its group is in flight, or is selected and cannot move.
    Overtakes = 5,
    /// Release: the message is already visible.
    Visible = 6,
    /// Release: the message is delayed.
    Delayed = 7,
}
