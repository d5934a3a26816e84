//! Commands about a partition as a whole.

/// Drops messages past their retention, a bounded number of them. Proposed by the group's leader
/// while there are any. Replies [`Outcomes`](super::Outcomes) with no outcome.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Expire {}

/// Removes every message, also those in flight and delayed. Replies [`Outcomes`](super::Outcomes)
/// with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Purge {
    /// Also a moment after another one: the queue's first partition has said that it may be.
    #[prost(bool, tag = "1")]
    pub forced: bool,
}

/// The settings that the machine itself needs. Replies [`Outcomes`](super::Outcomes) with no
/// outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Configure {
    /// The version of the queue's record in the catalog. An older one than the machine's is
    /// ignored.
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
    /// FIFO: the delay of all messages, those that are there already included. Absent in entries of
    /// older versions.
    #[prost(uint64, optional, tag = "5")]
    pub delay_ms: Option<u64>,
    /// How many partitions the queue has, for receives that wait. 0 in entries of older versions.
    #[prost(uint32, tag = "6")]
    pub partitions: u32,
}
