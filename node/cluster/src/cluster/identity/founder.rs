//! A node as its founding names it.

use bytes::Bytes;
use raft::command::catalog::NodeRecord;
use serde::{Deserialize, Serialize};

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
