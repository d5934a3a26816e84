//! Commands and replies of a shard: a Raft group that stores an ordered log of records.
//!
//! Kinesis streams, Firehose buffers, log groups and function code are all stored in shards. This
//! file has the common operations. `buffer.rs`, `log_streams.rs` and `producer.rs` have the
//! parameters of the special ones. `crate::shard` applies them all.

use bytes::Bytes;
use prost::Message as _;

use super::buffer::{AdvanceCursor, BufferEntries, BufferFailure, BufferProgress, ImportRecords};
use super::log_streams::{ListStreams, LogStreams, PutEvents, StreamName};
use super::producer::{ProduceRecords, ProducedCall};
use super::set_level::SetLevel;

/// One command to a shard.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ShardCommand {
    /// The API call's idempotency key (`base/idempotency.rs`): 16 bytes, or empty for none.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    #[prost(
        oneof = "ShardOp",
        tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 40, 41"
    )]
    pub op: Option<ShardOp>,
}

impl ShardCommand {
    /// The tag of [`ShardOp::Configure`].
    pub(crate) const CONFIGURE: u32 = 6;

    /// Encodes a command without an idempotency key, for a node's own work.
    pub fn encoded(op: ShardOp) -> Bytes {
        let command = ShardCommand { invocation: Bytes::new(), op: Some(op) };
        command.encode_to_vec().into()
    }
}

/// The operations of a shard.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum ShardOp {
    /// Adds records at the end.
    #[prost(message, tag = "2")]
    Put(PutRecords),
    /// Returns what this invocation has put here, for a retry whose records now map to other
    /// shards. Replies `Placed`, which may be empty.
    #[prost(message, tag = "3")]
    Recall(RecallRecords),
    /// Closes the shard permanently. Replies `Span`.
    #[prost(message, tag = "4")]
    Close(CloseShard),
    /// Drops expired records. Every batch does that, so only an idle shard needs this. Replies
    /// `Done`.
    #[prost(message, tag = "5")]
    Expire(ExpireRecords),
    /// Adopts the stream's settings. Proposed by the group's leader whenever the catalog's are
    /// newer. Replies `Done`.
    #[prost(message, tag = "6")]
    Configure(ConfigureShard),
    /// Reads records. Never in the log: the leader answers it from its state. Replies `Records`.
    #[prost(message, tag = "7")]
    Read(ReadRecords),
    /// Like `Put`, but each record's data is an [envelope](super::envelope). A client's data may
    /// be any bytes, so the shard stores which records are envelopes.
    #[prost(message, tag = "8")]
    PutEnvelopes(PutRecords),
    /// Appends a call's records to a [buffer](super::buffer). Replies `Placed`, with at most one
    /// number. Every attempt gets the first reply, so an empty append fences off a late attempt.
    #[prost(message, tag = "9")]
    Append(BufferEntries),
    /// Appends another group's records to a buffer. Replies `Done`.
    #[prost(message, tag = "10")]
    Import(ImportRecords),
    /// Records the progress of a buffer's worker. Replies `Done` or `Rejected`.
    #[prost(message, tag = "11")]
    Advance(AdvanceCursor),
    /// Records a failure of a buffer's worker. Replies `Done`.
    #[prost(message, tag = "12")]
    Report(BufferFailure),
    /// Adds the records of an idempotent producer.
    #[prost(message, tag = "13")]
    Produce(ProduceRecords),
    /// Creates a stream of a [log group](super::log_streams). Replies `Done` or `Rejected`.
    #[prost(message, tag = "14")]
    CreateStream(StreamName),
    /// Deletes a log stream. Replies `Done` or `Rejected`.
    #[prost(message, tag = "15")]
    DeleteStream(StreamName),
    /// Adds records to a log stream. Replies `Placed` or `Rejected`.
    #[prost(message, tag = "16")]
    PutEvents(PutEvents),
    /// Reads log streams. A leader with a lease answers from its state. Replies `LogStreams`.
    #[prost(message, tag = "17")]
    ListStreams(ListStreams),
    /// Raises the shard's level. Proposed by the group's leader whenever the cluster's is higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
    /// Replaces the oldest local data with an object in a bucket.
    #[prost(message, tag = "41")]
    Tier(super::tier::TierBlocks),
}

/// See [`ShardOp::Recall`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct RecallRecords {}

/// See [`ShardOp::Close`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct CloseShard {}

/// See [`ShardOp::Expire`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ExpireRecords {}

/// Copies the settings that a shard's machine needs from the catalog.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ConfigureShard {
    /// The version of the catalog's record.
    #[prost(uint64, tag = "1")]
    pub version: u64,
    /// How long records are kept.
    #[prost(uint64, tag = "2")]
    pub retention_ms: u64,
    /// The limit on records written each second; 0 for no limit.
    #[prost(uint32, tag = "3")]
    pub records_per_second: u32,
    /// The limit on the bytes of data and partition keys written each second; 0 for no limit.
    #[prost(uint64, tag = "4")]
    pub bytes_per_second: u64,
    /// Records that arrived before this time were too old when the retention last grew. In
    /// milliseconds since the Unix epoch.
    #[prost(uint64, tag = "5")]
    pub kept_since_ms: u64,
    /// The oldest blocks are dropped while the sealed ones have more bytes; 0 for no limit. Only
    /// log groups set it, so every replica knows the field.
    #[prost(uint64, tag = "6")]
    pub bytes_max: u64,
}

/// Appends records. Replies `Placed`, or `Rejected` if the shard is closed. Each record over the
/// throughput limit is skipped.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PutRecords {
    /// The records, in order.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<RecordEntry>,
}

/// A record to be put.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RecordEntry {
    /// The record's position in the call, which may span several shards.
    #[prost(uint32, tag = "1")]
    pub number: u32,
    /// At most 256 characters.
    #[prost(string, tag = "2")]
    pub partition_key: String,
    /// At most 10 MiB.
    #[prost(bytes = "bytes", tag = "3")]
    pub data: Bytes,
}

/// A record of a shard.
#[derive(Clone, PartialEq, prost::Message)]
pub struct StoredRecord {
    /// The record's position in the shard, counting from 0.
    #[prost(uint64, tag = "1")]
    pub index: u64,
    /// When the shard stored the record.
    #[prost(uint64, tag = "2")]
    pub arrived_ms: u64,
    /// The partition key in UTF-8. Like the data, it keeps a block or a peer's message in memory.
    #[prost(bytes = "bytes", tag = "3")]
    pub partition_key: Bytes,
    #[prost(bytes = "bytes", tag = "4")]
    pub data: Bytes,
    /// Whether the data is an [envelope](super::envelope).
    #[prost(bool, tag = "5")]
    pub is_envelope: bool,
}

impl StoredRecord {
    /// The partition key as a string. Empty if a peer has sent one that is not UTF-8.
    pub fn key(&self) -> &str {
        std::str::from_utf8(&self.partition_key).unwrap_or_default()
    }
}

/// Reads records in their order. Only the shard's leader answers, while it has a lease.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ReadRecords {
    /// The index of the first record.
    #[prost(uint64, tag = "1")]
    pub from: u64,
    /// Records that arrived earlier are skipped.
    #[prost(uint64, tag = "2")]
    pub since_ms: u64,
    /// The limit on records. With 0, only the span and the load since `since_ms` are returned.
    #[prost(uint32, tag = "3")]
    pub records_max: u32,
    /// The read stops after the record that reaches this many bytes of data and keys.
    #[prost(uint64, tag = "4")]
    pub bytes_max: u64,
    /// The subscription that makes this read, if any.
    #[prost(message, optional, tag = "5")]
    pub subscription: Option<ShardSubscription>,
    /// Whether this counts towards the shard's shared read limit.
    #[prost(bool, tag = "6")]
    pub is_limited: bool,
}

/// A consumer's subscription to a shard. A later one replaces an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ShardSubscription {
    /// Identifies the consumer within the shard.
    #[prost(uint64, tag = "1")]
    pub consumer: u64,
    /// When the subscription began.
    #[prost(uint64, tag = "2")]
    pub began_ms: u64,
    /// The subscription's random id.
    #[prost(uint64, tag = "3")]
    pub id: u64,
    #[prost(bool, tag = "4")]
    pub has_ended: bool,
}

/// The result of a read.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RecordsPage {
    #[prost(message, repeated, tag = "1")]
    pub records: Vec<StoredRecord>,
    /// The index at which to resume.
    #[prost(uint64, tag = "2")]
    pub next: u64,
    /// The shard's range.
    #[prost(message, optional, tag = "3")]
    pub span: Option<ShardSpan>,
    /// When the record at `next` arrived; 0 if there is none yet.
    #[prost(uint64, tag = "4")]
    pub next_arrived_ms: u64,
    /// The shard's recent load, if only that was requested.
    #[prost(message, optional, tag = "5")]
    pub load: Option<ShardLoad>,
    /// A buffer's progress, if no records were requested.
    #[prost(message, optional, boxed, tag = "6")]
    pub buffer: Option<Box<BufferProgress>>,
}

/// The records that arrived in a period.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ShardLoad {
    /// The number of records.
    #[prost(uint64, tag = "1")]
    pub records: u64,
    /// The bytes of their data and partition keys.
    #[prost(uint64, tag = "2")]
    pub bytes: u64,
}

/// The range of a shard's records.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ShardSpan {
    /// The index of the oldest record that is kept, or `end` if there is none.
    #[prost(uint64, tag = "1")]
    pub first: u64,
    /// The index of the next record.
    #[prost(uint64, tag = "2")]
    pub end: u64,
    /// When the last record arrived; 0 if there never was one.
    #[prost(uint64, tag = "3")]
    pub last_arrived_ms: u64,
    /// Whether the shard accepts no more records.
    #[prost(bool, tag = "4")]
    pub is_closed: bool,
    /// The shard's time when this was read.
    #[prost(uint64, tag = "5")]
    pub now_ms: u64,
}

/// The reply to a command.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ShardReply {
    #[prost(oneof = "ShardAnswer", tags = "1, 2, 3, 4, 5, 6, 7")]
    pub answer: Option<ShardAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum ShardAnswer {
    /// Success, without a result.
    #[prost(message, tag = "1")]
    Done(ShardDone),
    /// Where records were put.
    #[prost(message, tag = "2")]
    Placed(PlacedRecords),
    #[prost(enumeration = "ShardRejection", tag = "3")]
    Rejected(i32),
    /// The shard's range.
    #[prost(message, tag = "4")]
    Span(ShardSpan),
    /// The result of a read.
    #[prost(message, tag = "5")]
    Records(RecordsPage),
    /// The stored records of a producer's call. Missing records were throttled.
    #[prost(message, tag = "6")]
    Produced(ProducedCall),
    /// The streams of a log group.
    #[prost(message, tag = "7")]
    LogStreams(LogStreams),
}

/// Success, without a result.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ShardDone {}

/// The records of one command. Their indexes are consecutive.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct PlacedRecords {
    /// The index of the first record.
    #[prost(uint64, tag = "1")]
    pub first: u64,
    /// When the shard stored the records.
    #[prost(uint64, tag = "2")]
    pub arrived_ms: u64,
    /// The records' positions in the call, in order. Missing records were throttled.
    #[prost(uint32, repeated, tag = "3")]
    pub numbers: Vec<u32>,
}

/// Reasons why a shard rejects a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum ShardRejection {
    /// Never sent by this version.
    Unspecified = 0,
    /// The shard is closed, and new records belong to its children.
    Closed = 1,
    /// The shared read limit is used up.
    Throttled = 2,
    /// The consumer has a newer or very recent subscription.
    Subscribed = 3,
    /// A buffer's cursor has changed since the worker read it.
    Outdated = 4,
    /// The shard has a later call of the producer.
    SequencePassed = 5,
    /// The shard has a different call of the producer with this sequence number.
    SequenceReused = 6,
    /// The shard's ancestors must be asked for the producer's call first.
    AncestorsUnasked = 7,
    /// The shard has no room for another producer.
    TooManyProducers = 8,
    /// The log stream does not exist.
    NoSuchStream = 9,
    /// The log stream already exists.
    StreamExists = 10,
    /// The shard has no room for another log stream.
    TooManyStreams = 11,
}
