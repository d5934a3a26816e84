//! What a node without a cluster sees around it, and says that it waits for.

use std::collections::BTreeMap;

use raft::command::catalog::NodeRecord;
use raft::types::NodeId;

/// What one round of greetings found.
pub(super) enum Seen {
    /// No cluster: nodes that belong to none, this one among them, and seeds that did not answer.
    Nodes {
        found: BTreeMap<NodeId, NodeRecord>,
        silent: Vec<String>,
    },
    /// A living cluster, which this node joined, or cannot join yet.
    Cluster(String),
    /// Seeds that belong to different clusters. Joining either of them would be a guess.
    Clusters(Vec<String>),
}

impl Seen {
    /// What this node waits for, for an operator.
    pub(super) fn missing(&self, expected: Option<usize>) -> String {
        match self {
            Seen::Cluster(address) => {
                format!(
                    "the cluster at {address} cannot add this node now; it may have no majority"
                )
            }
            Seen::Clusters(seeds) => format!(
                "the seeds belong to different clusters: {}; list nodes of only one cluster",
                seeds.join(", ")
            ),
            Seen::Nodes { found, silent } => {
                let numbers: Vec<String> = found.keys().map(ToString::to_string).collect();
                let numbers = numbers.join(", ");
                let silent = match silent.as_slice() {
                    [] => String::new(),
                    silent => format!("; no response from {}", silent.join(", ")),
                };
                match expected {
                    Some(expected) => format!(
                        "waiting for {expected} nodes to bootstrap a cluster; present: {numbers}{silent}"
                    ),
                    None => format!(
                        "waiting for a cluster to join: no seed belongs to one{silent}. Only \
                         nodes with --bootstrap-expect bootstrap a cluster"
                    ),
                }
            }
        }
    }
}
