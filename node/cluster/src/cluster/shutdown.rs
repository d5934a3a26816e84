//! Graceful shutdown. A stopping node first transfers its leaderships, so that followers need not
//! wait for an election timeout.

use std::sync::Arc;
use std::time::Duration;

use node_core::metrics::RequestMetrics;
use raft::group::{Group, ProposeError};
use raft::groups::Groups;
use raft::peers::Peers;
use raft::types::NodeId;

use crate::placement::leader_transfer::{self, TransferError};

/// How long the successor of one group may take to be elected.
const HAND_OVER_TIMEOUT: Duration = Duration::from_secs(2);
/// Pause before retrying when no follower was ready to lead.
const READY_PAUSE: Duration = Duration::from_millis(50);
/// The time for the workers of transferred groups to give back what they have taken.
const WIND_DOWN: Duration = Duration::from_millis(500);
/// Time allowed for in-flight requests to finish.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);
const DRAIN_PAUSE: Duration = Duration::from_millis(10);

/// Transfers every group that this node leads to its most up-to-date follower.
pub(crate) async fn hand_over(groups: &Arc<Groups>, peers: &Arc<Peers>) {
    groups.announce_stop().await;
    let led: Vec<Arc<Group>> = groups.list().into_iter().filter(|g| g.leadership().leads).collect();
    if led.is_empty() {
        return;
    }
    let outcomes =
        futures::future::join_all(led.iter().map(|group| hand_over_one(group, peers))).await;
    let handed_over = outcomes.iter().filter(|handed_over| **handed_over).count();
    tracing::info!(
        node = %peers.node_id(),
        groups = handed_over,
        without_successor = led.len() - handed_over,
        "transferred this node's leaderships"
    );
    if handed_over > 0 {
        tokio::time::sleep(WIND_DOWN).await;
    }
}

/// Returns whether another node leads the group now.
async fn hand_over_one(group: &Group, peers: &Peers) -> bool {
    match tokio::time::timeout(HAND_OVER_TIMEOUT, succeeded(group, peers)).await {
        Ok(Ok(leader)) => {
            tracing::debug!(group = %group.id(), ?leader, "handed over");
            leader.is_some()
        }
        // This is normal for the last nodes when the whole cluster stops.
        Ok(Err(error)) => {
            tracing::debug!(group = %group.id(), %error, "could not hand over");
            false
        }
        Err(_) => {
            tracing::debug!(group = %group.id(), "no successor in time");
            false
        }
    }
}

/// Returns when another node leads, or if there is none that could.
async fn succeeded(group: &Group, peers: &Peers) -> Result<Option<NodeId>, ProposeError> {
    loop {
        match leader_transfer::hand_over(group, peers, |_| true).await {
            Ok(_) => break,
            Err(TransferError::ProposeError(error)) => return Err(error),
            Err(TransferError::NobodyReady) => {}
        }
        let mut others = group.members().0.into_iter().filter(|node| *node != peers.node_id());
        if !others.any(|node| leader_transfer::is_available(group, peers, node)) {
            return Ok(None);
        }
        tokio::time::sleep(READY_PAUSE).await;
    }
    loop {
        let seen = group.leadership();
        match seen.leader {
            Some(leader) if !seen.leads && leader != peers.node_id() => return Ok(Some(leader)),
            _ => group.leadership_changed(seen).await,
        }
    }
}

/// Waits for in-flight requests to finish, with a timeout.
pub(crate) async fn drained(requests: &RequestMetrics) {
    let drained = async {
        while requests.in_flight() > 0 {
            tokio::time::sleep(DRAIN_PAUSE).await;
        }
    };
    if tokio::time::timeout(DRAIN_TIMEOUT, drained).await.is_err() {
        tracing::warn!("some requests did not finish in time");
    }
}
