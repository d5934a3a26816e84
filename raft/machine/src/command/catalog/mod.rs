//! The commands and replies of the catalog, the Raft group that records what exists and where.
//!
//! This file lists every operation, answer and reason for a rejection. The submodules define the
//! operations' parameters and the records that the catalog stores. `crate::catalog` applies them.
//! The tags are in logs on disk, so they never change.

use bytes::Bytes;

use super::cluster::{
    AdmitNode, CloseReplicas, DrainNode, EnterEpoch, MoveGroup, RaiseLevel, RecoverGroup,
    RemoveNode, SettleGroup,
};
use super::move_tasks::{CancelMoveTask, ReportMoveTask, StartMoveTask};
use crate::command::move_tasks::MoveTask;

mod accounts;
mod lineage;
mod quota_limits;
mod quotas;
mod records;
mod resources;
mod restore;
mod streams;
mod targets;
mod transaction;

pub use accounts::{AccountLimit, CLUSTER_ACCOUNT, CatalogRoom};
pub use lineage::ShardLineage;
pub use quota_limits::Quotas;
pub use quotas::{QuotaExceeded, QuotaKind, RECORD_BYTES_MAX};
pub use records::{
    GroupRecord, NodeRecord, PartitionGrowth, ResourceKey, ResourceRecord, ResourceType,
};
pub use resources::{
    AddPartitions, AddPermission, CreateResource, RemovePermission, SetAttributes, TagResource,
    UntagResource,
};
pub use restore::{RestoreBackup, RestoreStage};
pub use streams::{ConsumerRecord, EndShard, SetStream, ShardPhase, ShardRecord, StreamRecord};
pub use transaction::{CatalogTransaction, RangeRead, RecordRead};

/// One command to the catalog.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CatalogCommand {
    /// The API call's idempotency key (`base/idempotency.rs`): 16 bytes, or empty for none.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    #[prost(
        oneof = "CatalogOp",
        tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 23, 24, \
                31, 32, 33, 40"
    )]
    pub op: Option<CatalogOp>,
    /// How far the operation may grow the catalog. Without it, there is no bound.
    #[prost(message, optional, tag = "50")]
    pub room: Option<CatalogRoom>,
}

/// The operations of the catalog.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum CatalogOp {
    /// Registers a node and its addresses, at each start.
    #[prost(message, tag = "2")]
    RegisterNode(NodeRecord),
    /// Creates a resource with its groups, or returns an existing one that matches.
    #[prost(message, tag = "3")]
    CreateResource(CreateResource),
    /// Deletes a resource with its groups.
    #[prost(message, tag = "4")]
    DeleteResource(ResourceKey),
    /// Changes attributes of a resource.
    #[prost(message, tag = "5")]
    SetAttributes(SetAttributes),
    /// Adds or overwrites tags of a resource.
    #[prost(message, tag = "6")]
    TagResource(TagResource),
    /// Removes tags from a resource.
    #[prost(message, tag = "7")]
    UntagResource(UntagResource),
    /// Adds a permission to a queue's policy.
    #[prost(message, tag = "8")]
    AddPermission(AddPermission),
    /// Removes a permission.
    #[prost(message, tag = "9")]
    RemovePermission(RemovePermission),
    /// Starts a move task.
    #[prost(message, tag = "10")]
    StartMoveTask(StartMoveTask),
    /// Cancels a move task.
    #[prost(message, tag = "11")]
    CancelMoveTask(CancelMoveTask),
    /// Reports a partition's progress in a move task.
    #[prost(message, tag = "12")]
    ReportMoveTask(ReportMoveTask),
    /// Gives a standard queue more partitions.
    #[prost(message, tag = "13")]
    AddPartitions(AddPartitions),
    /// Changes a group's wanted replicas.
    #[prost(message, tag = "14")]
    MoveGroup(MoveGroup),
    /// Reports that a group has its wanted replicas.
    #[prost(message, tag = "15")]
    SettleGroup(SettleGroup),
    /// Starts or stops draining a node.
    #[prost(message, tag = "16")]
    DrainNode(DrainNode),
    /// Removes a node from the cluster.
    #[prost(message, tag = "17")]
    RemoveNode(RemoveNode),
    /// Admits a node and assigns its id.
    #[prost(message, tag = "18")]
    AdmitNode(AdmitNode),
    /// Raises the cluster's level.
    #[prost(message, tag = "19")]
    RaiseLevel(RaiseLevel),
    /// Recovers a group from one replica, after it lost its majority.
    #[prost(message, tag = "20")]
    RecoverGroup(RecoverGroup),
    /// Reports that a node has closed its replicas of deleted groups.
    #[prost(message, tag = "23")]
    CloseReplicas(CloseReplicas),
    /// Recovers the catalog itself, after it lost its majority.
    #[prost(message, tag = "24")]
    EnterEpoch(EnterEpoch),
    /// Fills an empty cluster from a backup.
    #[prost(message, tag = "40")]
    Restore(RestoreBackup),
    /// Changes the shards and consumers of a stream.
    #[prost(message, tag = "31")]
    SetStream(SetStream),
    /// Changes several IAM records at once.
    #[prost(message, boxed, tag = "32")]
    Transaction(Box<CatalogTransaction>),
    /// Reports that a shard has closed.
    #[prost(message, tag = "33")]
    EndShard(EndShard),
}

/// The reply to a command.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CatalogReply {
    #[prost(oneof = "CatalogAnswer", tags = "1, 2, 3, 4, 5")]
    pub answer: Option<CatalogAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum CatalogAnswer {
    /// Success, without a result.
    #[prost(message, tag = "1")]
    Done(CatalogDone),
    /// The resource's record after the command.
    #[prost(message, tag = "2")]
    Resource(ResourceRecord),
    /// The command was rejected.
    #[prost(message, tag = "3")]
    Rejected(CatalogRejection),
    /// The move task after the command.
    #[prost(message, boxed, tag = "4")]
    MoveTask(Box<MoveTask>),
    /// The node's record, with its assigned id.
    #[prost(message, tag = "5")]
    Node(NodeRecord),
}

/// Success, without a result.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct CatalogDone {}

/// The reason why the catalog rejected a command.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct CatalogRejection {
    #[prost(enumeration = "RejectionReason", tag = "1")]
    pub reason: i32,
    /// The subject of the rejection: an attribute, a node or a redrive policy.
    #[prost(string, tag = "2")]
    pub subject: String,
    /// The limit and the usage, if the reason is [`RejectionReason::OverQuota`].
    #[prost(message, optional, tag = "3")]
    pub exceeded: Option<QuotaExceeded>,
}

/// Reasons for a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum RejectionReason {
    /// Never sent by this version.
    Unspecified = 0,
    /// A resource of that name exists with another value of the attribute `subject`.
    ResourceDiffers = 1,
    /// A resource of that name was deleted recently.
    DeletedRecently = 2,
    /// There is no such resource.
    NoSuchResource = 3,
    /// The node id belongs to another data directory.
    NodeIdTaken = 4,
    /// There are no nodes to place a partition on.
    NoNodes = 5,
    /// A resource would exceed its limit on tags.
    TooManyTags = 6,
    /// The dead-letter queue of the redrive policy `subject` does not exist.
    NoDeadLetterTarget = 7,
    /// The dead-letter queue belongs to another account.
    DeadLetterTargetOfOtherAccount = 8,
    /// The dead-letter queue is in another region.
    DeadLetterTargetOfOtherRegion = 9,
    /// Only one of the queue and its dead-letter queue is FIFO.
    DeadLetterTargetOfOtherType = 10,
    /// The dead-letter queue's redrive allow policy denies the queue.
    DeadLetterTargetDenies = 11,
    /// The policy already has a statement labelled `subject`.
    LabelExists = 12,
    /// The policy has no statement labelled `subject`.
    NoSuchLabel = 13,
    /// The policy would have `subject` statements, which is over the limit.
    TooManyStatements = 14,
    /// The policy would have `subject` bytes, which is over the limit.
    PolicyTooLong = 15,
    /// The queue `subject` is not the dead-letter queue of any queue.
    NotForDeadLetters = 16,
    /// The queue `subject` that messages were to be moved to does not exist.
    NoMoveDestination = 17,
    /// Messages would move to the queue that they are in.
    MoveToItself = 18,
    /// Only one of the source and the destination is FIFO.
    MoveDestinationOfOtherType = 19,
    /// Another move task of the queue has not ended.
    MoveTaskRuns = 20,
    /// The account has reached its limit of running move tasks.
    TooManyMoveTasks = 21,
    /// There is no such move task.
    NoSuchMoveTask = 22,
    /// The move task has ended, or is about to.
    MoveTaskNotRunning = 23,
    /// The resource has changed since the command was built.
    ResourceChanged = 24,
    /// The queue has no policy that a statement called `subject` could be removed from.
    NoPolicy = 25,
    /// The node `subject` was removed from the cluster.
    NodeRemoved = 26,
    /// There is no node `subject`.
    NoSuchNode = 27,
    /// The node still has `subject` replicas.
    NodeHasReplicas = 28,
    /// There is no such group.
    NoSuchGroup = 29,
    /// The group's placement has changed since the command was built.
    GroupChanged = 30,
    /// The placement is invalid.
    BadPlacement = 31,
    /// The node `subject` does not know the level.
    NodeBelowLevel = 40,
    /// The node `subject` is held: the cluster's level must not rise.
    LevelHeld = 41,
    /// The record of `subject` would exceed [`RECORD_BYTES_MAX`].
    RecordTooLarge = 50,
    /// The resource `subject` would take its account over a quota.
    OverQuota = 51,
    /// The account `subject` would exceed its limit of catalog bytes.
    AccountFull = 52,
    /// The nodes have no memory for a larger catalog.
    CatalogFull = 53,
}
