//! The commands of a shard that holds a log group of CloudWatch Logs.
//!
//! All streams of a log group share one shard, so a stream costs a row and not a Raft group. A
//! record's partition key names its log stream. The shard keeps a summary of each stream.

use bytes::Bytes;

/// The most streams that a log group knows, including deleted ones whose records are still kept.
pub const LOG_STREAMS_MAX: usize = 10_000;

/// Names the stream to create or to delete.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct StreamName {
    /// The name has at most 512 characters.
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Adds records to a stream.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct PutEvents {
    /// The stream's name.
    #[prost(string, tag = "1")]
    pub stream: String,
    /// The data of each record. Without any, the command only checks that the stream exists.
    #[prost(bytes = "bytes", repeated, tag = "2")]
    pub records: Vec<Bytes>,
    /// The time of the oldest event in the records.
    #[prost(uint64, tag = "3")]
    pub oldest_ms: u64,
    /// The time of the newest event in the records.
    #[prost(uint64, tag = "4")]
    pub newest_ms: u64,
}

/// Reads streams in the order of their names.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ListStreams {
    /// Only names that start with this are listed.
    #[prost(string, tag = "1")]
    pub prefix: String,
    /// The limit on streams.
    #[prost(uint32, tag = "2")]
    pub max: u32,
    /// Whether to list the names that have deleted records, instead of the streams that exist.
    #[prost(bool, tag = "3")]
    pub wants_deleted: bool,
}

/// The answer to [`ListStreams`].
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct LogStreams {
    /// The streams, sorted by name.
    #[prost(message, repeated, tag = "1")]
    pub streams: Vec<LogStream>,
    /// The most by which any event's time is later than its arrival.
    #[prost(uint64, tag = "2")]
    pub lead_ms: u64,
}

/// A shard's summary of one log stream. This is also the stream's row.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct LogStream {
    /// The name is unique in the shard.
    #[prost(string, tag = "1")]
    pub name: String,
    /// When the stream was created.
    #[prost(uint64, tag = "2")]
    pub created_ms: u64,
    /// When the last record arrived; 0 if there never was one.
    #[prost(uint64, tag = "3")]
    pub written_ms: u64,
    /// The time of the oldest event.
    #[prost(uint64, tag = "4")]
    pub oldest_ms: u64,
    /// The time of the newest event.
    #[prost(uint64, tag = "5")]
    pub newest_ms: u64,
    /// The index of the stream's first record.
    #[prost(uint64, tag = "6")]
    pub first: u64,
    /// The index after the stream's last record.
    #[prost(uint64, tag = "7")]
    pub end: u64,
    /// Records of this name below this index belong to a deleted stream. Readers skip them.
    #[prost(uint64, tag = "8")]
    pub deleted_before: u64,
    /// Whether the stream is deleted. Its row then stays only for `deleted_before`.
    #[prost(bool, tag = "9")]
    pub is_deleted: bool,
}

/// Whether a shard's command is a [`ListStreams`]. This reads only the operation's tag.
pub fn lists_streams(command: &[u8]) -> bool {
    super::operation_tag(command) == Some(17)
}
