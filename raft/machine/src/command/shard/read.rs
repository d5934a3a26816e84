//! Reading records.

use super::Record;

/// Reads records in their order. Only the shard's leader answers, while it has a lease.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ReadRecords {
    /// The index of the first one.
    #[prost(uint64, tag = "1")]
    pub from: u64,
    /// Records that arrived earlier are passed over.
    #[prost(uint64, tag = "2")]
    pub since_ms: u64,
    /// How many at most. With 0, only the span is asked for, and what has come since `since_ms`.
    #[prost(uint32, tag = "3")]
    pub records_max: u32,
    /// No more follow the record with which data and partition keys reach this.
    #[prost(uint64, tag = "4")]
    pub bytes_max: u64,
    /// The subscription that this is for, if it is for one.
    #[prost(message, optional, tag = "5")]
    pub subscription: Option<Subscription>,
    /// Whether this counts towards what a shard gives to those without a subscription together.
    #[prost(bool, tag = "6")]
    pub is_limited: bool,
}

/// A consumer's subscription to a shard. A later one takes the place of an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Subscription {
    /// Tells the consumers of a shard apart.
    #[prost(uint64, tag = "1")]
    pub consumer: u64,
    /// When it began.
    #[prost(uint64, tag = "2")]
    pub began_ms: u64,
    /// A random number.
    #[prost(uint64, tag = "3")]
    pub id: u64,
    /// Whether it is over.
    #[prost(bool, tag = "4")]
    pub has_ended: bool,
}

/// What was read.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Records {
    /// The records.
    #[prost(message, repeated, tag = "1")]
    pub records: Vec<Record>,
    /// The index after the last one that was looked at: where to go on.
    #[prost(uint64, tag = "2")]
    pub next: u64,
    /// What the shard has.
    #[prost(message, optional, tag = "3")]
    pub span: Option<Span>,
    /// When the record at `next` arrived; 0 if there is none yet.
    #[prost(uint64, tag = "4")]
    pub next_arrived_ms: u64,
    /// What has come to the shard lately, if only that was asked for.
    #[prost(message, optional, tag = "5")]
    pub load: Option<Load>,
}

/// Records that came within some time.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Load {
    /// How many.
    #[prost(uint64, tag = "1")]
    pub records: u64,
    /// The bytes of their data and partition keys.
    #[prost(uint64, tag = "2")]
    pub bytes: u64,
}

/// What a shard has.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Span {
    /// The index of the oldest record that is kept, or `end` if there is none.
    #[prost(uint64, tag = "1")]
    pub first: u64,
    /// The index of the next record.
    #[prost(uint64, tag = "2")]
    pub end: u64,
    /// When the last record arrived; 0 if there never was one.
    #[prost(uint64, tag = "3")]
    pub last_arrived_ms: u64,
    /// Whether it takes no more records.
    #[prost(bool, tag = "4")]
    pub is_closed: bool,
    /// The shard's time when this was read.
    #[prost(uint64, tag = "5")]
    pub now_ms: u64,
}
