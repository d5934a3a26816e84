//! Sees to it that this node's knowledge of the catalog is recent.

use std::sync::Arc;
use std::time::Duration;

use raft::group::ProposeError;
use raft::peers::pb;
use raft::peers::pb::frame::Body;
use raft::types::GroupId;
use tokio::time::{Instant, MissedTickBehavior};
use tokio_util::sync::CancellationToken;

use super::CatalogView;

/// How long one question to the leader may take.
const ASK_TIMEOUT: Duration = Duration::from_secs(1);
const RETRY_PAUSE: Duration = Duration::from_millis(20);
/// How often it asks.
const CONFIRM_INTERVAL: Duration = Duration::from_secs(10);

impl CatalogView {
    /// Sees to it that this node's knowledge is recent, until `stop`.
    pub async fn keep_recent(self: Arc<Self>, stop: CancellationToken) {
        let mut interval = tokio::time::interval(CONFIRM_INTERVAL);
        interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            // What is not confirmed is noticed by those who ask for a queue.
            let _ = self.catch_up(CONFIRM_INTERVAL).await;
        }
    }

    /// Returns when the local replica has everything that was acknowledged before the call.
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] if the catalog has no leader within `patience`.
    pub async fn catch_up(&self, patience: Duration) -> Result<(), ProposeError> {
        let caught_up = async {
            loop {
                if let Some(index) = self.read_index().await {
                    return self.group.wait_applied(index).await;
                }
                tokio::time::sleep(RETRY_PAUSE).await;
            }
        };
        let asked = Instant::now();
        // Boxed: each send may come here and hardly any does, but all would carry its 4 KiB.
        let done = tokio::time::timeout(patience, Box::pin(caught_up)).await;
        done.unwrap_or(Err(ProposeError::NotLeader(None)))?;
        let mut confirmed = self.confirmed.lock();
        *confirmed = asked.max(*confirmed);
        Ok(())
    }

    async fn read_index(&self) -> Option<u64> {
        let leadership = self.group.leadership();
        if leadership.leads {
            return self.group.read_index_by_lease().await.ok();
        }
        let link = self.peers.control(leadership.leader?)?;
        match link
            .call(GroupId::CATALOG, Body::ReadIndex(pb::ReadIndex {}), ASK_TIMEOUT)
            .await
        {
            Ok(Body::ReadIndexReply(reply)) => reply.index,
            _ => None,
        }
    }
}
