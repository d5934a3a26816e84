//! Deduplication across the partitions of a FIFO queue.

use super::send::SentEntry;

/// Claims deduplication ids for partitions, in order. The first claim on an id holds for five
/// minutes. Replies [`Claimed`].
///
/// Only a FIFO queue with several partitions and the scope `queue` needs this. Its first partition
/// decides which partition may add the message with an id. The same command then asks that
/// partition for the message.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Claim {
    /// The ids.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<ClaimEntry>,
}

/// One id to claim.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClaimEntry {
    /// The deduplication id.
    #[prost(string, tag = "1")]
    pub deduplication_id: String,
    /// The partition that wants it, by its place among the queue's partitions.
    #[prost(uint64, tag = "2")]
    pub place: u64,
    /// Starts the five minutes again, if that partition has the claim.
    #[prost(bool, tag = "3")]
    pub renews: bool,
}

/// To [`Claim`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct Claimed {
    /// One for each entry, in order.
    #[prost(message, repeated, tag = "1")]
    pub holders: Vec<Holder>,
}

/// Who has a deduplication id.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Holder {
    /// The place of the partition that claimed it first.
    #[prost(uint64, tag = "1")]
    pub place: u64,
    /// The message with this id, if the answering partition has added one.
    #[prost(message, optional, tag = "2")]
    pub message: Option<SentEntry>,
    /// The partition that wants the id had claimed it before.
    #[prost(bool, tag = "3")]
    pub is_repeated: bool,
}
