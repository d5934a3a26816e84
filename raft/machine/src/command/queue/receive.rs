//! The commands of a queue's consumers: receiving, deleting, and changing visibility timeouts.
//!
//! A receive hides messages for a while, so it changes the state and goes through the log. Each
//! delivery has a [`DeliveryReceipt`], which the node turns into SQS's receipt handle. Later
//! commands name the message by that receipt.

use bytes::Bytes;

/// Takes visible messages. Replies [`ReceivedMessages`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct ReceiveMessages {
    /// The limit on messages, 1 to 10. With 0 the command is never logged: the caller only waits
    /// for a message.
    #[prost(uint32, tag = "1")]
    pub max: u32,
    /// How long the messages are invisible to others; 0 leaves them visible.
    #[prost(uint64, tag = "2")]
    pub visibility_ms: u64,
    /// A message with this many receives goes to the dead-letter queue instead; 0 for never.
    #[prost(uint32, tag = "3")]
    pub receives_max: u32,
    /// The dead-letter queue's partitions. The message group selects one
    /// ([`crate::queue::partition_of_group`]). If the list is empty, no message leaves. It is not
    /// packed, so that one element is encoded like a single number.
    #[prost(uint64, repeated, packed = "false", tag = "4")]
    pub dead_letters: Vec<u64>,
    /// FIFO: SQS's `ReceiveRequestAttemptId`, which identifies retries of this receive; or empty.
    #[prost(string, tag = "5")]
    pub attempt: String,
    /// Return only what this invocation or attempt got before.
    #[prost(bool, tag = "6")]
    pub again: bool,
    /// The partition count that the caller knows, for long polling.
    #[prost(uint32, tag = "7")]
    pub partitions: u32,
    /// The message groups of a standard queue that this receive must skip.
    #[prost(string, repeated, tag = "8")]
    pub skipped_groups: Vec<String>,
}

/// The reply to [`ReceiveMessages`]: the messages in order, if any were visible.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ReceivedMessages {
    #[prost(message, repeated, tag = "1")]
    pub messages: Vec<DeliveredMessage>,
}

/// One delivery of one message.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DeliveredMessage {
    /// The delivery that its receipt handle names.
    #[prost(message, optional, tag = "1")]
    pub receipt: Option<DeliveryReceipt>,
    /// Message id, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub message_id: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    pub body: Bytes,
    /// The encoded attributes, as they were sent.
    #[prost(bytes = "bytes", tag = "4")]
    pub attributes: Bytes,
    /// When the message was sent.
    #[prost(uint64, tag = "5")]
    pub sent_ms: u64,
    /// When the message was first received.
    #[prost(uint64, tag = "6")]
    pub first_received_ms: u64,
    /// The number of receives, including this one.
    #[prost(uint32, tag = "7")]
    pub receive_count: u32,
    /// Message group, or empty.
    #[prost(string, tag = "8")]
    pub group: String,
    /// Deduplication id, or empty.
    #[prost(string, tag = "9")]
    pub deduplication_id: String,
}

/// The message and delivery that a receipt handle names.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct DeliveryReceipt {
    /// The message's sequence within the partition.
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// The message's receive count at this delivery.
    #[prost(uint32, tag = "2")]
    pub delivery: u32,
}

/// Removes messages. Replies [`QueueOutcomes`](super::QueueOutcomes), one for each receipt.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DeleteMessages {
    #[prost(message, repeated, tag = "1")]
    pub receipts: Vec<DeliveryReceipt>,
}

/// Changes visibility timeouts. Replies [`QueueOutcomes`](super::QueueOutcomes), one for each
/// entry.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ChangeVisibility {
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<VisibilityEntry>,
}

/// Takes back deliveries whose bodies could not be decrypted. They no longer count as receives, so
/// they lead to no dead letter. Replies [`QueueOutcomes`](super::QueueOutcomes) with no outcome.
///
/// The next delivery reuses the receipt. So this command has the invocation of its receive, whose
/// cached reply it replaces.
#[derive(Clone, PartialEq, prost::Message)]
pub struct UndoReceive {
    /// The deliveries, and how long their messages stay invisible.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<VisibilityEntry>,
    /// The receive's [`ReceiveMessages::attempt`].
    #[prost(string, tag = "2")]
    pub attempt: String,
}

/// One change of visibility.
#[derive(Clone, PartialEq, prost::Message)]
pub struct VisibilityEntry {
    #[prost(message, optional, tag = "1")]
    pub receipt: Option<DeliveryReceipt>,
    /// The new timeout, counted from now; 0 makes the message visible at once.
    #[prost(uint64, tag = "2")]
    pub visibility_ms: u64,
}
