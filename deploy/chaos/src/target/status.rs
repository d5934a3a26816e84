//! What nodes say about themselves.

use serde::Deserialize;

/// What a node says about itself, as far as faults need it.
#[derive(Debug, Default, Deserialize)]
pub struct ObservedStatus {
    /// Its number in the cluster.
    #[serde(default)]
    pub node: u64,
    /// Its replicas.
    #[serde(default)]
    pub replicas: Vec<ObservedReplica>,
    /// The members that it knows.
    #[serde(default)]
    pub members: Vec<ObservedMember>,
}

/// A replica.
#[derive(Debug, Deserialize)]
pub struct ObservedReplica {
    /// `account/region/name` of its queue.
    pub queue: Option<String>,
    /// Whether it leads.
    pub leads: bool,
    /// The group.
    #[serde(default)]
    pub group: u64,
    /// Index after the last entry that it has applied.
    #[serde(default)]
    pub applied: u64,
    /// Index after the last entry of its log.
    #[serde(default)]
    pub last: u64,
}

/// A member.
#[derive(Debug, Deserialize)]
pub struct ObservedMember {
    /// Its number.
    pub id: u64,
    /// The version that it runs.
    #[serde(default)]
    pub version: String,
}
