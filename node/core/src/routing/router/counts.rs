//! The numbers of messages of a partition, from its leader.

use std::collections::BTreeMap;

use raft::peers::pb;
use raft::peers::pb::frame::Body;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::{ATTEMPT_TIMEOUT, RETRY_PAUSE, Router};

impl Router {
    /// The numbers of messages of a partition, from its leader; nothing if none can be reached in
    /// time.
    pub async fn counts(&self, group: GroupId, replicas: &[NodeId]) -> Option<pb::CountsReply> {
        let begun = Instant::now();
        let mut parked = BTreeMap::new();
        for attempt in 0.. {
            let known = self.groups.get(group).and_then(|g| g.leadership().leader);
            let known = known.filter(|leader| !parked.contains_key(leader));
            let target =
                known.or_else(|| replicas.get(attempt % replicas.len().max(1)).copied())?;
            let counts = if target == self.peers.me() {
                Some(self.local.counts(group))
            } else {
                self.counts_from(target, group).await
            };
            if let Some(counts) = counts.filter(|c| c.leads) {
                return Some(counts);
            }
            if let Some(counts) = counts.filter(|c| c.parked) {
                let is_new = parked.insert(target, counts).is_none();
                // Without a majority, nothing can have changed since. One of them may have been
                // away when the group was parked the last time.
                if parked.len() > replicas.len() / 2 {
                    return parked.into_values().max_by_key(|c| c.last);
                }
                if is_new {
                    continue;
                }
            }
            if begun.elapsed() > self.patience || self.was_deleted(group) {
                break;
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
        None
    }

    async fn counts_from(&self, node: NodeId, group: GroupId) -> Option<pb::CountsReply> {
        let link = self.peers.control(node)?;
        match link
            .call(group, Body::Counts(pb::Counts {}), ATTEMPT_TIMEOUT)
            .await
        {
            Ok(Body::CountsReply(counts)) => Some(counts),
            _ => None,
        }
    }
}
