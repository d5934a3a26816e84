//! Returns a node's WAL to normal after its end may have been lost.
//!
//! A WAL is *in doubt* if its newest file is short or missing, so any replica may have lost votes
//! or entries. The doubt ends once every replica has checked its log against its peers. A replica
//! that opens does so by itself (`group/open/repair.rs`). A parked replica is compared here, and is
//! opened only if a peer is ahead of it or all are in doubt.

use std::time::Duration;

use super::Groups;
use crate::group::PeerReplicas;
use crate::types::{GroupId, NodeId};
use crate::wal::WalError;

/// The pause before the remaining replicas are checked again.
const PAUSE: Duration = Duration::from_secs(1);

impl Groups {
    /// Returns when none of `groups` is in doubt any more. The list must include every group that
    /// this node had before it started. `replicas` gives a group's nodes, or `None` if it is no
    /// longer placed here.
    ///
    /// # Errors
    /// If the log has ended.
    pub async fn end_doubt(
        &self,
        mut groups: Vec<GroupId>,
        replicas: impl Fn(GroupId) -> Option<Vec<NodeId>>,
    ) -> Result<(), WalError> {
        loop {
            self.deps.doubts.restrict_to(&groups);
            if groups.is_empty() {
                tracing::info!("every replica has again what the end of the log may have had");
                return self.deps.wal.end_doubt();
            }
            tokio::time::sleep(PAUSE).await;
            for id in std::mem::take(&mut groups) {
                let Some(replicas) = replicas(id).filter(|_| self.deps.doubts.is_in_doubt(id))
                else {
                    continue;
                };
                if !self.is_certain(id, &replicas).await {
                    groups.push(id);
                } else if let Some(log) = self.deps.wal.find(id) {
                    // The log may have been removed just now.
                    let _ = log.end_doubt();
                }
            }
        }
    }

    async fn is_certain(&self, id: GroupId, replicas: &[NodeId]) -> bool {
        if let Some(group) = self.get(id) {
            return group.has_recovered_lost_entries();
        }
        let is_connected = |node: &NodeId| self.deps.peers.is_connected(*node);
        if !self.is_parked(id) || !replicas.iter().all(is_connected) {
            return false;
        }
        let (mut others, mut ends) = (PeerReplicas::new(&self.deps, id), Vec::new());
        let mut has_certain = false;
        for node in [self.node_id()].iter().chain(replicas) {
            let Some(reply) = others.log(*node, &[]).await else {
                return false;
            };
            has_certain |= !reply.is_in_doubt;
            ends.push((reply.term, reply.last.map(|last| (last.term, last.index))));
        }
        let is_behind = ends.iter().any(|(term, last)| *term > ends[0].0 || *last > ends[0].1);
        if is_behind || !has_certain {
            self.request_wake(id);
        }
        !is_behind && has_certain
    }
}
