//! CloseReplicas: a node has closed its replicas of deleted groups, and never opens them again.

use super::Cluster;
use crate::catalog::Answer;
use crate::command::catalog::{CatalogAnswer, Done};
use crate::command::cluster::CloseReplicas;
use crate::scan::RowName;

impl Cluster {
    pub(in crate::catalog) fn close_replicas(&mut self, command: CloseReplicas) -> Answer {
        for group in command.groups {
            self.close_replica(group, command.node_id);
        }
        Ok(CatalogAnswer::Done(Done {}))
    }

    /// The same for a node that was taken out of the cluster: it takes part in nothing any more.
    pub(in crate::catalog) fn close_all_replicas(&mut self, node: u64) {
        let groups: Vec<u64> = self.closings.of_node(node).collect();
        for group in groups {
            self.close_replica(group, node);
        }
    }

    fn close_replica(&mut self, group: u64, node: u64) {
        if self.closings.close(group, node) {
            self.changes.touch(RowName::Closing(group));
        }
    }

    /// See [`Catalog::holds_names`](crate::catalog::Catalog::holds_names).
    pub(in crate::catalog) fn holds_names(&self) -> bool {
        self.level.is_set()
    }
}
