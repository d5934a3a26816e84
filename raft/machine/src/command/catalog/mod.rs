//! Commands and replies of the catalog: what exists and where it is placed.

use bytes::Bytes;

use super::cluster::{
    AdmitNode, CloseReplicas, DrainNode, EnterEpoch, MoveGroup, RaiseLevel, RecoverGroup,
    RemoveNode, SettleGroup,
};
use super::move_tasks::{CancelMoveTask, ReportMoveTask, StartMoveTask};

mod of_type;
mod permissions;
mod quotas;
mod records;
mod reply;
mod resources;
mod streams;
mod tags;

pub use of_type::OfType;
pub use permissions::{AddPermission, RemovePermission};
pub use quotas::{Quota, QuotaExceeded, RECORD_BYTES_MAX};
pub use records::{GroupRecord, Growth, NodeRecord, ResourceKey, ResourceRecord, ResourceType};
pub use reply::{CatalogAnswer, CatalogRefusal, CatalogReply, Done, RefusalReason};
pub use resources::{AddPartitions, CreateResource, SetAttributes};
pub use streams::{ConsumerRecord, SetStream, ShardPhase, ShardRecord, StreamRecord};
pub use tags::{TagResource, UntagResource};

/// One command to the catalog.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CatalogCommand {
    /// The idempotency key of the API call, 16 bytes, or empty; as for queues.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    /// What to do.
    #[prost(
        oneof = "CatalogOp",
        tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 23, 24, 30, 31"
    )]
    pub op: Option<CatalogOp>,
}

/// The operations of the catalog.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum CatalogOp {
    /// A node says who and where it is, at each start.
    #[prost(message, tag = "2")]
    RegisterNode(NodeRecord),
    /// Creates a resource with its groups, or finds the same one.
    #[prost(message, tag = "3")]
    CreateResource(CreateResource),
    /// Deletes a resource with its groups.
    #[prost(message, tag = "4")]
    DeleteResource(ResourceKey),
    /// Changes attributes of a resource.
    #[prost(message, tag = "5")]
    SetAttributes(SetAttributes),
    /// Gives a resource tags.
    #[prost(message, tag = "6")]
    TagResource(TagResource),
    /// Takes tags from a resource.
    #[prost(message, tag = "7")]
    UntagResource(UntagResource),
    /// Adds a permission to a queue's policy.
    #[prost(message, tag = "8")]
    AddPermission(AddPermission),
    /// Removes one.
    #[prost(message, tag = "9")]
    RemovePermission(RemovePermission),
    /// Begins to move a queue's messages elsewhere.
    #[prost(message, tag = "10")]
    StartMoveTask(StartMoveTask),
    /// Has a move task end early.
    #[prost(message, tag = "11")]
    CancelMoveTask(CancelMoveTask),
    /// Tells how far a partition has got with a move task.
    #[prost(message, tag = "12")]
    ReportMoveTask(ReportMoveTask),
    /// Gives a standard queue more partitions.
    #[prost(message, tag = "13")]
    AddPartitions(AddPartitions),
    /// Gives a group other replicas.
    #[prost(message, tag = "14")]
    MoveGroup(MoveGroup),
    /// Says that a group has the replicas that it is to have.
    #[prost(message, tag = "15")]
    SettleGroup(SettleGroup),
    /// Has a node give away what it has.
    #[prost(message, tag = "16")]
    DrainNode(DrainNode),
    /// Takes a node out of the cluster.
    #[prost(message, tag = "17")]
    RemoveNode(RemoveNode),
    /// Takes a node in and gives it a number.
    #[prost(message, tag = "18")]
    AdmitNode(AdmitNode),
    /// Raises the cluster's level.
    #[prost(message, tag = "19")]
    RaiseLevel(RaiseLevel),
    /// Has a group that lost its majority for good go on with one replica.
    #[prost(message, tag = "20")]
    RecoverGroup(RecoverGroup),
    /// Says that a node has closed replicas of deleted groups.
    #[prost(message, tag = "23")]
    CloseReplicas(CloseReplicas),
    /// The catalog itself goes on without its majority.
    #[prost(message, tag = "24")]
    EnterEpoch(EnterEpoch),
    /// An operation on a resource that is no queue.
    #[prost(message, tag = "30")]
    OfType(OfType),
    /// Changes the shards and consumers of a stream.
    #[prost(message, tag = "31")]
    SetStream(SetStream),
}
