//! What the catalog answers.

use super::quotas::QuotaExceeded;
use super::records::{NodeRecord, ResourceRecord};
use crate::command::move_tasks::MoveTask;

/// What a command answered.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CatalogReply {
    /// The answer.
    #[prost(oneof = "CatalogAnswer", tags = "1, 2, 3, 4, 5")]
    pub answer: Option<CatalogAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum CatalogAnswer {
    /// Done; no more to say.
    #[prost(message, tag = "1")]
    Done(Done),
    /// The resource as it now is.
    #[prost(message, tag = "2")]
    Resource(ResourceRecord),
    /// Refused.
    #[prost(message, tag = "3")]
    Refused(CatalogRefusal),
    /// The move task as it now is.
    #[prost(message, boxed, tag = "4")]
    MoveTask(Box<MoveTask>),
    /// The node as it is known now.
    #[prost(message, tag = "5")]
    Node(NodeRecord),
}

/// Nothing more to say.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Done {}

/// Why the catalog refused.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct CatalogRefusal {
    /// The reason.
    #[prost(enumeration = "RefusalReason", tag = "1")]
    pub reason: i32,
    /// What it is about: the attribute that differs, the node that is known otherwise, the redrive
    /// policy.
    #[prost(string, tag = "2")]
    pub subject: String,
    /// The numbers, if the reason is [`RefusalReason::OverQuota`].
    #[prost(message, optional, tag = "3")]
    pub exceeded: Option<QuotaExceeded>,
}

/// Reasons for a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum RefusalReason {
    /// Never sent by this version.
    Unspecified = 0,
    /// A resource of that name exists with another value of the attribute `subject`.
    ResourceDiffers = 1,
    /// One of that name was deleted a moment ago.
    DeletedRecently = 2,
    /// There is no such resource.
    NoSuchResource = 3,
    /// A node of that number exists with another data folder.
    NodeIsAnother = 4,
    /// There are no nodes to place a partition on.
    NoNodes = 5,
    /// A resource would have more tags than it may.
    TooManyTags = 6,
    /// The queue for dead letters that the redrive policy `subject` names does not exist.
    NoDeadLetterTarget = 7,
    /// It belongs to another account than the queue.
    DeadLetterTargetOfOtherAccount = 8,
    /// It is in another region than the queue.
    DeadLetterTargetOfOtherRegion = 9,
    /// One of the two is FIFO, the other is not.
    DeadLetterTargetOfOtherType = 10,
    /// Its redrive allow policy does not admit the queue.
    DeadLetterTargetDenies = 11,
    /// The policy has a statement that is called `subject`.
    LabelExists = 12,
    /// The policy has none that is called `subject`.
    NoSuchLabel = 13,
    /// The policy would have more statements than it may: `subject`, a number.
    TooManyStatements = 14,
    /// The policy would be longer than it may: `subject` bytes.
    PolicyTooLong = 15,
    /// No queue has the one named `subject` for its dead letters.
    NotForDeadLetters = 16,
    /// The queue `subject` that messages were to be moved to does not exist.
    NoMoveDestination = 17,
    /// Messages would move to the queue that they are in.
    MoveToItself = 18,
    /// One of the two is FIFO, the other is not.
    MoveDestinationOfOtherType = 19,
    /// Another move task of the queue has not ended.
    MoveTaskRuns = 20,
    /// As many move tasks of the account run as may.
    TooManyMoveTasks = 21,
    /// There is no such move task.
    NoSuchMoveTask = 22,
    /// The move task has ended, or is about to.
    MoveTaskRunsNot = 23,
    /// The resource's record has another version than the command was made for.
    ResourceChanged = 24,
    /// The queue has no policy that a statement called `subject` could be removed from.
    NoPolicy = 25,
    /// The node `subject` was taken out of the cluster.
    NodeRemoved = 26,
    /// There is no node `subject`.
    NoSuchNode = 27,
    /// The node still has `subject` replicas.
    NodeHasReplicas = 28,
    /// There is no such group.
    NoSuchGroup = 29,
    /// The group's placement has another version than the command was made for.
    GroupChanged = 30,
    /// No replica could be placed so.
    BadPlacement = 31,
    /// The node `subject` does not know the level.
    NodeBelowLevel = 40,
    /// The node `subject` is held: the cluster's level must not rise.
    LevelHeld = 41,
    /// The record of `subject` would exceed [`RECORD_BYTES_MAX`](super::RECORD_BYTES_MAX).
    RecordTooLarge = 50,
    /// The resource `subject` would take its account over a quota.
    OverQuota = 51,
}
