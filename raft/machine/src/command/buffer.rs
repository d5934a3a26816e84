//! Commands for a shard that buffers a Firehose delivery stream's records until they are delivered.
//!
//! A record may wait for several *stages*, such as delivery and backup. Each stage has a cursor in
//! the buffer. A worker on the leader's node reads a stage's records, handles them, and advances
//! the cursor with a command. Cursors are replicated, so a new leader continues from there.

use bytes::Bytes;

use super::shard::RecordEntry;

/// The attribute of a delivery stream that names its source stream. The buffers of such a delivery
/// stream are never parked, because they poll.
pub const SOURCE_ATTRIBUTE: &str = "SourceStream";

/// What a record waits for. Each stage has a cursor in the buffer. The numbers are on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum BufferStage {
    /// Processing, which appends its results as new records.
    Processing = 0,
    /// Delivery to the destination.
    Delivery = 1,
    /// Delivery to the backup bucket.
    Backup = 2,
    /// Delivery to the error prefix.
    Errors = 3,
}

impl BufferStage {
    /// All stages, in the order of their numbers.
    pub const ALL: [BufferStage; 4] =
        [BufferStage::Processing, BufferStage::Delivery, BufferStage::Backup, BufferStage::Errors];

    /// The first character of the partition key of a record that waits for these stages.
    pub fn mark(stages: impl IntoIterator<Item = BufferStage>) -> char {
        char::from(stages.into_iter().fold(b'@', |mark, stage| mark | 1 << stage as u8))
    }

    /// Whether the record with this partition key waits for this stage.
    #[inline]
    pub fn has(self, partition_key: &str) -> bool {
        let mark = partition_key.as_bytes().first();
        mark.is_some_and(|mark| mark & 1 << self as u8 != 0)
    }
}

/// Records for a buffer.
#[derive(Clone, PartialEq, prost::Message)]
pub struct BufferEntries {
    /// Each partition key starts with a [`BufferStage::mark`].
    #[prost(message, repeated, tag = "1")]
    pub records: Vec<RecordEntry>,
    /// Whether each record's data is an [envelope](super::envelope).
    #[prost(bool, tag = "2")]
    pub are_envelopes: bool,
}

/// Appends records from another group, each once.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ImportRecords {
    /// A source shard's group, or a [subscription](super::queue::origin_of_subscription).
    #[prost(uint64, tag = "1")]
    pub origin: u64,
    /// The number of directly preceding subscriptions that have ended.
    #[prost(uint64, tag = "2")]
    pub ended_before: u64,
    /// A number for each record. One that is not above the origin's last number is a duplicate.
    #[prost(uint64, repeated, tag = "3")]
    pub numbers: Vec<u64>,
    #[prost(message, required, tag = "4")]
    pub entries: BufferEntries,
}

/// Changes a stage's cursor, unless it has changed since the worker read it.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AdvanceCursor {
    #[prost(enumeration = "BufferStage", tag = "1")]
    pub stage: i32,
    /// The [`StageCursor::revision`] that the worker read.
    #[prost(uint64, tag = "2")]
    pub revision: u64,
    /// The records that the stage has finished, if any.
    #[prost(message, optional, tag = "3")]
    pub done: Option<FinishedRecords>,
    /// The new [`StageCursor::intent`].
    #[prost(bytes = "bytes", tag = "4")]
    pub intent: Bytes,
    /// Records to append in the same step.
    #[prost(message, required, tag = "5")]
    pub results: BufferEntries,
}

/// The oldest records of a stage, which its worker has finished.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct FinishedRecords {
    /// The index after the last of these records.
    #[prost(uint64, tag = "1")]
    pub end: u64,
    /// No later record arrived before this time, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "2")]
    pub end_ms: u64,
    #[prost(uint64, tag = "3")]
    pub records: u64,
    /// The bytes of the records' data before encryption.
    #[prost(uint64, tag = "4")]
    pub bytes: u64,
}

/// A stage's position in the buffer, and totals of the records that wait for it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct StageCursor {
    /// No waiting record has a lower index.
    #[prost(uint64, tag = "1")]
    pub next: u64,
    /// No waiting record arrived earlier, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "2")]
    pub oldest_ms: u64,
    /// The number of waiting records.
    #[prost(uint64, tag = "3")]
    pub records: u64,
    /// The bytes of the waiting records' data before encryption.
    #[prost(uint64, tag = "4")]
    pub bytes: u64,
    /// Rises with each [`AdvanceCursor`].
    #[prost(uint64, tag = "5")]
    pub revision: u64,
    /// The flush that has begun, as the worker encoded it. Empty if there is none.
    #[prost(bytes = "bytes", tag = "6")]
    pub intent: Bytes,
}

/// Why a delivery failed.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct BufferFailure {
    /// When the delivery failed, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "1")]
    pub at_ms: u64,
    /// A sentence for the user.
    #[prost(string, tag = "2")]
    pub message: String,
}

/// A buffer's progress.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct BufferProgress {
    /// One for each of [`BufferStage::ALL`].
    #[prost(message, repeated, tag = "1")]
    pub cursors: Vec<StageCursor>,
    /// The last failure that a worker reported.
    #[prost(message, optional, tag = "2")]
    pub failure: Option<BufferFailure>,
}

impl BufferProgress {
    /// The stages that records wait for, with their cursors.
    pub fn pending(&self) -> impl Iterator<Item = (BufferStage, &StageCursor)> {
        let all = BufferStage::ALL.into_iter().zip(&self.cursors);
        all.filter(|(_, cursor)| cursor.records > 0)
    }
}
