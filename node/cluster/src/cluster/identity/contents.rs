//! What the file `node.json` has.

use bytes::Bytes;
use raft::command::catalog::NodeRecord;
use raft::feature_level::Level;
use raft::types::NodeId;
use serde::{Deserialize, Serialize};

/// The version of the file. Version 1 had no level.
pub(super) const FORMAT: u32 = 2;

/// The contents of the file.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Contents {
    pub(super) format: u32,
    pub(super) node_id: u64,
    pub(super) incarnation: String,
    /// Whether the node ever had a log. Without it, it has never voted or acknowledged anything.
    #[serde(default)]
    pub(super) has_log: bool,
    /// Empty before the node belongs to one.
    pub(super) cluster: String,
    /// The node that may found a cluster with this one, which may be itself.
    pub(super) promised_to: Option<Founder>,
    /// Who founded the cluster; empty in a node that joined later.
    pub(super) founders: Vec<Founder>,
    /// The number that the node was started with, if the cluster gave it another one.
    #[serde(default)]
    pub(super) wished: Option<u64>,
    /// The cluster has taken this node out: the directory is to be emptied, and the node begins
    /// anew.
    #[serde(default)]
    pub(super) spent: bool,
    /// What it takes to read what the directory has.
    #[serde(default)]
    pub(super) level: u32,
    /// The epoch of the catalog that this node takes part in. A replica of an earlier one is worth
    /// nothing.
    #[serde(default)]
    pub(super) catalog_epoch: u64,
    /// Where other nodes were reached when that epoch was entered: the catalog that says so was
    /// given up.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) acquaintances: Vec<KnownPeer>,
}

impl Contents {
    /// Those of a node that begins.
    pub(super) fn new(node: NodeId, incarnation: String) -> Contents {
        Contents {
            format: FORMAT,
            node_id: node.0,
            incarnation,
            has_log: false,
            cluster: String::new(),
            promised_to: None,
            founders: Vec::new(),
            wished: None,
            spent: false,
            level: Level::OLDEST.0,
            catalog_epoch: 0,
            acquaintances: Vec::new(),
        }
    }

    /// The number that the node was started with.
    pub(super) fn started_as(&self) -> NodeId {
        NodeId(self.wished.unwrap_or(self.node_id))
    }
}

/// Another node, and where its peers reach it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownPeer {
    /// Its number.
    pub node_id: u64,
    /// `host:port`.
    pub peer_address: String,
}

/// A node that founds a cluster or takes part in that.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Founder {
    /// Its number.
    pub node_id: u64,
    /// Its incarnation.
    pub incarnation: String,
    /// Where it was reached at the founding.
    pub peer_address: String,
}

impl Founder {
    /// The node that introduces itself so.
    pub fn of(record: &NodeRecord) -> Founder {
        Founder {
            node_id: record.node_id,
            incarnation: String::from_utf8_lossy(&record.incarnation).into_owned(),
            peer_address: record.peer_address.clone(),
        }
    }

    /// As others are told about it.
    pub fn record(&self) -> NodeRecord {
        NodeRecord {
            node_id: self.node_id,
            incarnation: Bytes::from(self.incarnation.clone().into_bytes()),
            peer_address: self.peer_address.clone(),
            ..Default::default()
        }
    }
}
