//! Putting records.

use bytes::Bytes;

/// Adds records. Replies `Placed`, or `Refused` if the shard is closed. Those for which the second
/// has no more room are left out, each by itself.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PutRecords {
    /// In their order.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<RecordEntry>,
}

/// A record to be put.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RecordEntry {
    /// Its place in the call, which may have records for other shards, too.
    #[prost(uint32, tag = "1")]
    pub number: u32,
    /// Its partition key, at most 256 characters.
    #[prost(string, tag = "2")]
    pub partition_key: String,
    /// Its data, at most 10 MiB.
    #[prost(bytes = "bytes", tag = "3")]
    pub data: Bytes,
}

/// A record of a shard.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Record {
    /// How many records the shard had before.
    #[prost(uint64, tag = "1")]
    pub index: u64,
    /// When it was put.
    #[prost(uint64, tag = "2")]
    pub arrived_ms: u64,
    /// Its partition key.
    #[prost(string, tag = "3")]
    pub partition_key: String,
    /// Its data.
    #[prost(bytes = "bytes", tag = "4")]
    pub data: Bytes,
}
