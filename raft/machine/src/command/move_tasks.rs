//! The catalog's commands and records for SQS move tasks.
//!
//! A move task redrives the messages of a dead-letter queue to their sources, or to another queue.
//! It spans all partitions of that queue, so the catalog holds it. Each partition moves its own
//! messages, counts its progress, and reports it to the catalog.

use bytes::Bytes;

use super::catalog::ResourceKey;

/// Begins a move task. Replies `MoveTask` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct StartMoveTask {
    /// The task's id, 16 random bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// The queue that the messages are in.
    #[prost(message, optional, tag = "2")]
    pub source: Option<ResourceKey>,
    /// The destination queue. With `None`, each message returns to the queue that it came from.
    #[prost(message, optional, tag = "3")]
    pub destination: Option<ResourceKey>,
    /// The limit in messages per second; 0 for none.
    #[prost(uint32, tag = "4")]
    pub rate_max: u32,
    /// The limit on the account's running tasks.
    #[prost(uint32, tag = "5")]
    pub tasks_max: u32,
}

/// Cancels a task. Messages in transit still arrive. Replies `MoveTask` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CancelMoveTask {
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// The task's source queue.
    #[prost(message, optional, tag = "2")]
    pub source: Option<ResourceKey>,
}

/// Reports a partition's progress. Replies `Done`, even if the task has ended.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ReportMoveTask {
    /// The number of the task.
    #[prost(uint64, tag = "1")]
    pub number: u64,
    /// The partition's progress.
    #[prost(message, optional, tag = "2")]
    pub part: Option<MovePart>,
    /// The reason for a failure, which also ends the other partitions.
    #[prost(string, tag = "3")]
    pub failure: String,
}

/// A move task as the catalog holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct MoveTask {
    /// The catalog's version when the task started, so later tasks have higher numbers.
    #[prost(uint64, tag = "1")]
    pub number: u64,
    /// The task's id for clients, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub id: Bytes,
    /// The queue that the messages are in.
    #[prost(message, optional, tag = "3")]
    pub source: Option<ResourceKey>,
    /// The destination queue. With `None`, each message returns to the queue that it came from.
    #[prost(message, optional, tag = "4")]
    pub destination: Option<ResourceKey>,
    /// The limit in messages per second; 0 for none.
    #[prost(uint32, tag = "5")]
    pub rate_max: u32,
    /// When the task started, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "6")]
    pub started_ms: u64,
    #[prost(enumeration = "MoveStatus", tag = "7")]
    pub status: i32,
    /// One part for each partition that the source had when the task started.
    #[prost(message, repeated, tag = "8")]
    pub parts: Vec<MovePart>,
    /// The reason for a failure, or empty.
    #[prost(string, tag = "9")]
    pub failure: String,
}

/// A partition's part in a move task.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct MovePart {
    /// The partition's group.
    #[prost(uint64, tag = "1")]
    pub group: u64,
    /// The number of messages to move; `None` until the partition has started.
    #[prost(uint64, optional, tag = "2")]
    pub to_move: Option<u64>,
    /// The number of messages that have reached their destination.
    #[prost(uint64, tag = "3")]
    pub moved: u64,
    /// Nothing more will move.
    #[prost(bool, tag = "4")]
    pub ended: bool,
}

/// The status of a move task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum MoveStatus {
    /// Never sent by this version.
    Unspecified = 0,
    /// Messages are being moved.
    Running = 1,
    /// No more messages leave; those in transit still arrive.
    Cancelling = 2,
    /// All messages have moved.
    Completed = 3,
    Cancelled = 4,
    Failed = 5,
}

impl MoveTask {
    /// Whether the task is running or being cancelled.
    pub fn is_active(&self) -> bool {
        matches!(self.status(), MoveStatus::Running | MoveStatus::Cancelling)
    }

    /// The number of messages that have reached their destination.
    pub fn moved(&self) -> u64 {
        self.parts.iter().map(|part| part.moved).sum()
    }

    /// The number of messages to move; `None` until every partition has reported its count.
    pub fn to_move(&self) -> Option<u64> {
        self.parts.iter().map(|part| part.to_move).sum()
    }
}
