//! The commands of a queue's producers, and the stored form of a message's attributes.
//!
//! [`SendMessages`] adds messages to one partition. Two more commands keep a send from taking effect twice
//! across partitions. [`FenceSend`] handles a retry after the queue has gained partitions.
//! [`ClaimIds`] decides which partition may use a FIFO deduplication id.

use bytes::Bytes;

/// Adds messages, in order. Replies [`SentMessages`], an entry for each.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SendMessages {
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<SendEntry>,
}

/// Resolves an earlier attempt with the same idempotency key, which mapped to this partition before
/// the queue grew. Replies [`SentMessages`] if that send took effect. Otherwise it never will: this
/// command and the late send both get `Rejected(Fenced)`.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct FenceSend {}

/// One message to add.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SendEntry {
    /// The body: UTF-8, or an [envelope](crate::command::envelope).
    #[prost(bytes = "bytes", tag = "1")]
    pub body: Bytes,
    /// Message attributes and stored system attributes, an encoded [`StoredAttributes`]; empty if
    /// there are none. The machine does not look inside.
    #[prost(bytes = "bytes", tag = "2")]
    pub attributes: Bytes,
    /// The delay before the message is visible. It already includes the queue's default.
    #[prost(uint64, tag = "3")]
    pub delay_ms: u64,
    /// Message group; empty for none. Always present on FIFO queues; on standard queues it is the
    /// message's tenant.
    #[prost(string, tag = "4")]
    pub group: String,
    /// Deduplication id (explicit or content based); empty on standard queues.
    #[prost(string, tag = "5")]
    pub deduplication_id: String,
}

/// The attributes of a message, as the node encodes them into [`SendEntry::attributes`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct StoredAttributes {
    /// Message attributes, sorted by name.
    #[prost(message, repeated, tag = "1")]
    pub message: Vec<MessageAttribute>,
    /// The X-Ray header (`AWSTraceHeader`), or empty.
    #[prost(string, tag = "2")]
    pub trace_header: String,
    /// The sender's identity (`SenderId`).
    #[prost(string, tag = "3")]
    pub sender_id: String,
    /// For a dead letter, the ARN of its source queue (`DeadLetterQueueSourceArn`); else empty.
    #[prost(string, tag = "4")]
    pub dead_letter_source: String,
    /// The number of receives in the message's previous queues.
    #[prost(uint32, tag = "5")]
    pub received_before: u32,
    /// How the message became a dead letter. AWS's clients never see this.
    #[prost(message, optional, boxed, tag = "6")]
    pub origin: Option<Box<DeadLetterOrigin>>,
}

impl StoredAttributes {
    /// The ARN of a dead letter's queue, subscription or function. Empty for other messages.
    pub fn source(&self) -> &str {
        match &self.origin {
            Some(origin) if self.dead_letter_source.is_empty() => &origin.source,
            _ => &self.dead_letter_source,
        }
    }
}

/// How a message became a dead letter.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DeadLetterOrigin {
    /// The ARN of the subscription or function. Empty if the message came from a queue.
    #[prost(string, tag = "1")]
    pub source: String,
    /// When the message was sent to the dead-letter queue.
    #[prost(uint64, tag = "2")]
    pub time_ms: u64,
    /// The number of receives or delivery attempts at the source.
    #[prost(uint32, tag = "3")]
    pub attempts: u32,
    /// A short fixed phrase. Empty if the message came from a queue, which has only one cause.
    #[prost(string, tag = "4")]
    pub cause: String,
}

/// One message attribute.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MessageAttribute {
    #[prost(string, tag = "1")]
    pub name: String,
    /// The full data type, such as `Number.int`.
    #[prost(string, tag = "2")]
    pub data_type: String,
    /// The value: UTF-8 for String and Number, any bytes for Binary.
    #[prost(bytes = "bytes", tag = "3")]
    pub value: Bytes,
}

/// The reply to [`SendMessages`]: one entry per message, in order.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SentMessages {
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<SentEntry>,
}

/// The added message or, for a duplicate, the original with the same deduplication id.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SentEntry {
    /// Message id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub message_id: Bytes,
    /// Sequence within the partition; strictly rising.
    #[prost(uint64, tag = "2")]
    pub sequence: u64,
    /// Whether the message was deduplicated. Only metrics use this, and a retry's reply lacks it.
    #[prost(bool, tag = "3")]
    pub is_duplicate: bool,
}

/// Claims deduplication ids for partitions, in order. The first claim on an id holds for five
/// minutes. Replies [`ClaimedIds`].
///
/// Only a FIFO queue with several partitions and the scope `queue` needs this. Its first partition
/// decides which partition may add the message with an id. The same command then asks that
/// partition for the message.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClaimIds {
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<ClaimEntry>,
}

/// One id to claim.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClaimEntry {
    #[prost(string, tag = "1")]
    pub deduplication_id: String,
    /// The claiming partition, as an index into the queue's partitions.
    #[prost(uint64, tag = "2")]
    pub place: u64,
    /// Whether to restart the five minutes, if that partition holds the claim.
    #[prost(bool, tag = "3")]
    pub renews: bool,
}

/// The reply to [`ClaimIds`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClaimedIds {
    /// One for each entry, in order.
    #[prost(message, repeated, tag = "1")]
    pub holders: Vec<ClaimHolder>,
}

/// The holder of a deduplication id.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClaimHolder {
    /// The index of the partition that claimed the id first.
    #[prost(uint64, tag = "1")]
    pub place: u64,
    /// The message with this id, if the answering partition has added one.
    #[prost(message, optional, tag = "2")]
    pub message: Option<SentEntry>,
    /// Whether the claiming partition already held the claim.
    #[prost(bool, tag = "3")]
    pub is_repeated: bool,
}
