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
                    "the cluster at {address} cannot take this node in now; it may lack a majority"
                )
            }
            Seen::Clusters(seeds) => format!(
                "the seeds belong to different clusters: {}; name nodes of one cluster only",
                seeds.join(", ")
            ),
            Seen::Nodes { found, silent } => {
                let numbers: Vec<String> = found.keys().map(ToString::to_string).collect();
                let numbers = numbers.join(", ");
                let silent = match silent.as_slice() {
                    [] => String::new(),
                    silent => format!("; no answer from {}", silent.join(", ")),
                };
                match expected {
                    Some(expected) => format!(
                        "waits for {expected} nodes to found a cluster together; here: {numbers}{silent}"
                    ),
                    None => format!(
                        "waits for a cluster to join: no seed belongs to one{silent}. \
                         Only nodes with --bootstrap-expect found a cluster"
                    ),
                }
            }
        }
    }
}
