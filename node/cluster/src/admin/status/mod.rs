//! The cluster status behind `millrace status`.
//!
//! Each node reports its own state (`local.rs`). The node that a command calls asks every member
//! and merges the results (`gather.rs`). `table.rs` and `levels.rs` format
//! them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::pb;

mod at_risk;
mod fetch;
mod gather;
mod levels;
mod local;
mod page;
mod problems;
mod table;
mod unserved;

pub use at_risk::{at_risk, count_at_risk};
pub use fetch::{fetch_cluster, fetch_node};
pub(crate) use gather::TIMED_OUT;
pub use gather::of_cluster;
pub use levels::levels;
pub(crate) use local::of_node;
pub(crate) use page::ReplicaPage;
pub use problems::{StatusProblem, damaged_objects, describe_damage, problems};
pub use table::table;

/// One node's status.
#[derive(Debug, Serialize, Deserialize)]
pub struct NodeStatus {
    /// The node id.
    pub node: u64,
    /// The cluster id, or empty.
    pub cluster: String,
    /// Whether it is ready for clients.
    pub ready: bool,
    /// The reason why the node is not ready, or empty.
    #[serde(default)]
    pub waits: String,
    /// Its seeds that belong to another cluster.
    #[serde(default)]
    pub foreign_seeds: Vec<String>,
    /// The members, from its catalog.
    pub members: Vec<MemberStatus>,
    /// The replicas on this page.
    pub replicas: Vec<ReplicaSummary>,
    /// The first group of the next page, if there is one.
    #[serde(default)]
    pub next: Option<u64>,
    /// How far its clock is ahead of the agreed time, in milliseconds, unless that is unknown.
    #[serde(default)]
    pub clock_offset_ms: Option<i64>,
    /// Whether a majority of clocks determines the node's time.
    #[serde(default)]
    pub clock_agreed: bool,
    /// Whether its disk is full.
    #[serde(default)]
    pub disk_full: bool,
    /// Whether its memory is full.
    #[serde(default)]
    pub memory_full: bool,
    /// Whether it throttles any writes for lack of disk or memory.
    #[serde(default)]
    pub throttles: bool,
    /// Its view of tiered storage. Set only on the first page.
    #[serde(default)]
    pub tier: Option<pb::TierState>,
    /// The size of its data directory's file system.
    pub disk_total_bytes: Option<u64>,
    /// The space that is left there.
    pub disk_free_bytes: Option<u64>,
    /// When its `peer` and `api` certificates expire, in milliseconds since the Unix epoch.
    #[serde(default)]
    pub certificates: BTreeMap<String, u64>,
    /// The number of planned placement changes. Set only by the catalog's leader, on the first
    /// page.
    #[serde(default)]
    pub planned: Option<u64>,
    /// Groups whose move is stuck, with the reason. Set only by the catalog's leader.
    #[serde(default)]
    pub stuck: BTreeMap<u64, String>,
    /// Its quarantined replicas.
    #[serde(default)]
    pub quarantined: Vec<QuarantinedReplica>,
    /// Damaged checkpoints that were set aside and have not been replaced yet.
    #[serde(default)]
    pub set_aside: Vec<pb::PutAside>,
    /// The cluster's feature level, from the local catalog.
    #[serde(default)]
    pub level: u32,
    /// Groups that should have a replica here but are neither open nor quarantined. They have data
    /// on disk, or this node is an initial member. `None` if the check did not finish in time.
    #[serde(default)]
    pub closed: Option<Vec<u64>>,
    /// For each group, the number of damaged places whose repair has failed so far.
    #[serde(default)]
    pub unrepaired: BTreeMap<u64, u64>,
}

/// A replica that is out of service.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QuarantinedReplica {
    /// The group.
    pub group: u64,
    /// `account/region/name` of its queue.
    pub queue: Option<String>,
    /// `entry`, `files` or `level`.
    pub cause: String,
    /// The index of the log entry that could not be applied, if it was one.
    pub index: Option<u64>,
    /// The error message.
    pub reason: String,
    /// Start of the quarantine, in milliseconds since the Unix epoch, by the node's clock.
    pub since_ms: u64,
    /// The Millrace version that failed.
    pub version: String,
    /// The file that holds its log, if the log was evicted to free space.
    #[serde(default)]
    pub log_file: Option<String>,
    /// The damage for which it has found no good copy.
    #[serde(default)]
    pub damage: Option<pb::Damage>,
}

/// A member of the cluster.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MemberStatus {
    /// The node id.
    pub id: u64,
    /// `host:port` of its AWS API.
    pub api: String,
    /// `host:port` of its peer listener.
    pub peer: String,
    /// `host:port` of its admin listener.
    pub admin: String,
    /// Its zone, or empty.
    pub zone: String,
    /// The version it runs.
    pub version: String,
}

/// One replica.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct ReplicaSummary {
    /// The group.
    pub group: u64,
    /// `catalog` or `queue`.
    pub kind: String,
    /// `account/region/name` of its queue.
    pub queue: Option<String>,
    /// The nodes on which the catalog places the group.
    pub placed: Vec<u64>,
    /// The term.
    pub term: u64,
    /// The leader that this replica knows.
    pub leader: Option<u64>,
    /// Whether this replica leads.
    pub leads: bool,
    /// Index after the last applied entry.
    pub applied: u64,
    /// Index after the last log entry.
    pub last: u64,
    /// Index after the last entry covered by a checkpoint.
    pub checkpointed: u64,
    /// Index of the first entry that is still in the log.
    pub first: u64,
    /// Approximate size of its messages, in bytes.
    #[serde(default)]
    pub bytes: u64,
    /// The status of the comparison with the leader's state.
    #[serde(default)]
    pub verified: pb::Verified,
    /// The group's feature level.
    #[serde(default)]
    pub level: u32,
    /// Index and term of the last log entry.
    #[serde(default)]
    pub last_entry: Option<(u64, u64)>,
    /// The time of the last batch that it applied, in milliseconds since the Unix epoch.
    #[serde(default)]
    pub applied_ms: u64,
    /// Whether it is the leader and a majority recently confirmed that.
    #[serde(default)]
    pub leads_with_lease: bool,
    /// The voters of the last configuration in its log. There are two sets during joint consensus.
    #[serde(default)]
    pub voters: Vec<Vec<u64>>,
    /// Whether it is closed because its group is idle.
    #[serde(default)]
    pub parked: bool,
}
