//! Ends the doubt about a log whose end may be lost, once every replica has checked its part.
//!
//! A replica that opens does so by itself (`group/open/repair.rs`). A parked one is compared with
//! the others here, and is opened only if they are ahead, or all in doubt.

use std::time::Duration;

use super::Groups;
use crate::group::Others;
use crate::types::{GroupId, NodeId};
use crate::wal::WalError;

/// The pause before the replicas that are left are checked again.
const PAUSE: Duration = Duration::from_secs(1);

impl Groups {
    /// Returns when none of `groups` is in doubt any more. They must include all that this node had
    /// before its start. `replicas` gives the nodes of a group, while it is placed here.
    ///
    /// # Errors
    /// If the log has ended.
    pub async fn end_doubt(
        &self,
        mut groups: Vec<GroupId>,
        replicas: impl Fn(GroupId) -> Option<Vec<NodeId>>,
    ) -> Result<(), WalError> {
        loop {
            self.deps.doubts.narrow(&groups);
            if groups.is_empty() {
                tracing::info!("every replica has again what the end of the log may have had");
                return self.deps.wal.end_doubt();
            }
            tokio::time::sleep(PAUSE).await;
            for id in std::mem::take(&mut groups) {
                let Some(replicas) = replicas(id).filter(|_| self.deps.doubts.has(id)) else {
                    continue;
                };
                if !self.is_certain(id, &replicas).await {
                    groups.push(id);
                } else if let Some(log) = self.deps.wal.find(id) {
                    // It may have been removed just now.
                    let _ = log.end_doubt();
                }
            }
        }
    }

    async fn is_certain(&self, id: GroupId, replicas: &[NodeId]) -> bool {
        if let Some(group) = self.get(id) {
            return group.has_reached_floor();
        }
        let is_connected = |node: &NodeId| self.deps.peers.is_connected(*node);
        if !self.is_parked(id) || !replicas.iter().all(is_connected) {
            return false;
        }
        let (mut others, mut ends) = (Others::new(&self.deps, id), Vec::new());
        let mut has_certain = false;
        for node in [self.me()].iter().chain(replicas) {
            let Some(reply) = others.log(*node, &[]).await else {
                return false;
            };
            has_certain |= !reply.is_in_doubt;
            ends.push((reply.term, reply.last.map(|last| (last.term, last.index))));
        }
        let is_behind = ends.iter().any(|(term, last)| *term > ends[0].0 || *last > ends[0].1);
        if is_behind || !has_certain {
            self.open_soon(id);
        }
        !is_behind && has_certain
    }
}
