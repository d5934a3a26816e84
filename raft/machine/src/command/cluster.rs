//! Catalog commands about nodes, the placement of Raft groups, and recovery.
//!
//! They change only the catalog's records, and the nodes then act on those. Some commands state a
//! wish, such as [`MoveGroup`]. Others report that a node has carried it out, such as
//! [`SettleGroup`]. `catalog/cluster` applies them.

use super::catalog::NodeRecord;
use crate::feature_level::{FeatureLevel, NodeVersion};

impl NodeRecord {
    /// The node's release and level.
    pub fn node_version(&self) -> NodeVersion {
        let Ok(version) = self.version.parse();
        version
    }

    /// The highest level that the node knows.
    pub fn level(&self) -> FeatureLevel {
        self.node_version().level
    }
}

/// Raises the cluster's level, which never falls. Rejected unless every node supports it and none
/// is held. Replies `Done` or a rejection.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct RaiseLevel {
    /// The new feature level.
    #[prost(uint32, tag = "1")]
    pub to: u32,
}

/// Starts or stops draining a node. Replies `Done` or a rejection.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct DrainNode {
    #[prost(uint64, tag = "1")]
    pub node_id: u64,
    /// True starts draining, and false stops it.
    #[prost(bool, tag = "2")]
    pub drain: bool,
}

/// Removes a node permanently. It must have no replicas. Replies `Done` or a rejection.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct RemoveNode {
    #[prost(uint64, tag = "1")]
    pub node_id: u64,
}

/// Admits a node that has never voted. It gets its requested id, or a new one if that is taken.
/// Replies `Node` or a rejection; a retry gets the same id.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct AdmitNode {
    #[prost(message, optional, tag = "1")]
    pub node: Option<NodeRecord>,
    /// A new id is higher than this. Bootstrap nodes have ids before the catalog knows them.
    #[prost(uint64, tag = "2")]
    pub above: u64,
}

/// Changes a group's wanted replicas or preferred leader. A former member keeps its replica until
/// the leader reports [`SettleGroup`]. Replies `Done` or a rejection.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct MoveGroup {
    #[prost(uint64, tag = "1")]
    pub group_id: u64,
    /// The placement version that the caller read. The command is rejected if it has changed.
    #[prost(uint64, tag = "2")]
    pub version: u64,
    /// The wanted replicas. The first is the preferred leader.
    #[prost(uint64, repeated, tag = "3")]
    pub replicas: Vec<u64>,
}

/// A leader reports that its group has exactly the wanted members. Replies `Done` or a rejection.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct SettleGroup {
    #[prost(uint64, tag = "1")]
    pub group_id: u64,
    /// The version of the group's placement that was carried out.
    #[prost(uint64, tag = "2")]
    pub version: u64,
}

/// Continues a group from one node's replica in a new epoch, and discards all others. Replies
/// `Done` or a rejection.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct RecoverGroup {
    #[prost(uint64, tag = "1")]
    pub group_id: u64,
    /// The placement version that the caller read. The command is rejected if it has changed.
    #[prost(uint64, tag = "2")]
    pub version: u64,
    /// The surviving node, which must be a member.
    #[prost(uint64, tag = "3")]
    pub survivor: u64,
    /// The new epoch. It must be above the group's, so a retry is rejected.
    #[prost(uint64, tag = "4")]
    pub epoch: u64,
    /// Whether the group begins empty, because no node has a replica of it.
    #[prost(bool, tag = "5")]
    pub begins_empty: bool,
}

/// Starts a new epoch of the catalog after a recovery. All new numbers are higher than any that it
/// may have lost. Replies `Done`.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct EnterEpoch {
    /// The epoch that the catalog's Raft group has entered.
    #[prost(uint64, tag = "1")]
    pub epoch: u64,
}

/// A node has permanently closed and deleted its replicas of deleted groups. Replies `Done`.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct CloseReplicas {
    #[prost(uint64, tag = "1")]
    pub node_id: u64,
    #[prost(uint64, repeated, tag = "2")]
    pub groups: Vec<u64>,
}

/// A node's status in the cluster.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub(crate) struct NodeStanding {
    #[prost(uint64, tag = "1")]
    pub node_id: u64,
    /// The node is draining.
    #[prost(bool, tag = "2")]
    pub draining: bool,
    /// The node was removed, and its id is never reused.
    #[prost(bool, tag = "3")]
    pub removed: bool,
}
