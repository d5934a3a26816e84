//! Opens parked replicas that have missed entries.
//!
//! A group may be parked while one of its nodes is down, and then nothing sends that node the rest
//! of the log. So each node compares its parked replicas with those of its peers. The comparison
//! uses only the parked logs, so it also works after any node has restarted.
//!
//! An opened replica looks for a leader. That wakes the others, and their leader brings it up to
//! date. A replica that has missed a change of members may be open and still wake nobody: it takes
//! itself for a learner, or asks nodes that have left. Its node wakes the peer's replica instead.

use std::collections::BTreeMap;
use std::time::Duration;

use node_core::workers::frame;
use raft::peers::pb::{self, frame::Body};
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::{INTERVAL, ParkingWorker};
use crate::placement::survey::parked_on;

/// Maximum replicas opened per check. Each stays in memory on all its nodes until it is parked
/// again.
const OPENED_MAX: usize = 16;
/// The pause between a peer's connection and the first comparison. Later pauses grow fourfold. The
/// early repeats find groups that were just being parked, or that the catalog here did not have.
const PAUSE_MIN: Duration = Duration::from_secs(2);
/// Comparisons never stop, because a peer may have lost its connection without this node noticing.
const PAUSE_MAX: Duration = Duration::from_secs(300);
/// Only the arrival of the call that wakes a peer's replica matters, not its reply.
const WAKE_TIMEOUT: Duration = Duration::from_secs(1);

/// When each connected peer is asked next, and the pause before that.
type Schedule = BTreeMap<NodeId, (Instant, Duration)>;

impl ParkingWorker {
    pub(super) async fn catch_up(&self) {
        let mut interval = self.groups.cadence().every(INTERVAL);
        let (mut schedule, mut outdated) = (Schedule::new(), BTreeMap::new());
        loop {
            interval.tick().await;
            for node in due(&mut schedule, &self.connected(), Instant::now()) {
                match parked_on(&self.peers, node).await {
                    Ok(theirs) => {
                        let ahead = theirs
                            .into_iter()
                            .filter(|(id, last)| self.is_missing_entry(*id, *last));
                        outdated.extend(ahead.map(|(id, last)| (id, (last, node))));
                    }
                    Err(error) => {
                        tracing::debug!(%node, %error, "cannot compare parked groups");
                        schedule.remove(&node);
                    }
                }
            }
            // A client may have opened some of them meanwhile.
            let next = std::iter::from_fn(|| outdated.pop_first());
            let next = next.filter(|(id, (last, _))| self.is_missing_entry(*id, *last));
            let woken = next.take(OPENED_MAX).map(|(id, (_, peer))| self.wake(id, peer));
            futures::future::join_all(woken).await;
        }
    }

    /// Wakes a group whose replica here is behind the one that is parked at `peer`.
    async fn wake(&self, id: GroupId, peer: NodeId) {
        if self.groups.is_parked(id) {
            tracing::debug!(group = %id, "opening a parked replica that has missed entries");
            self.groups.request_wake(id);
        } else if let Some(link) = self.peers.control(peer) {
            tracing::debug!(group = %id, %peer, "waking a peer's replica that is ahead");
            // The next comparison retries if the call is lost.
            let _ = link.call(id, Body::ReadIndex(pb::ReadIndex {}), WAKE_TIMEOUT).await;
        }
    }

    fn connected(&self) -> Vec<NodeId> {
        let nodes = self.catalog.nodes().into_iter().map(|node| NodeId(node.node_id));
        let others = nodes.filter(|node| *node != self.peers.node_id());
        let is_connected = |node| self.peers.control(node).is_some_and(|link| link.is_connected());
        others.filter(|node| is_connected(*node)).collect()
    }

    /// Whether a group has a replica here, parked or open, without the entry at an index.
    fn is_missing_entry(&self, id: GroupId, index: u64) -> bool {
        if let Some(group) = self.groups.get(id) {
            return group.last_entry().map_or(0, |(own, _term)| own) < index;
        }
        let own = || self.groups.last_parked(id).map_or(0, |last| last.index);
        self.groups.is_parked(id) && own() < index
    }
}

/// The peers to ask now. One that was disconnected starts again with the shortest pause.
fn due(schedule: &mut Schedule, connected: &[NodeId], now: Instant) -> Vec<NodeId> {
    schedule.retain(|node, _| connected.contains(node));
    let after = |pause| (frame::after(now, pause), pause);
    let due = connected.iter().copied().filter(|node| {
        let next = schedule.entry(*node).or_insert(after(PAUSE_MIN));
        let (at, pause) = *next;
        if at <= now {
            *next = after(pause.saturating_mul(4).min(PAUSE_MAX));
        }
        at <= now
    });
    due.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_is_asked_soon_after_each_connection_and_then_seldom() {
        let (mut schedule, start) = (Schedule::new(), Instant::now());
        let requested = (0..820).filter(|second| {
            let peer = (*second != 800).then_some(NodeId(2));
            let now = frame::after(start, Duration::from_secs(*second));
            !due(&mut schedule, peer.as_slice(), now).is_empty()
        });
        assert_eq!(Vec::from_iter(requested), [2, 10, 42, 170, 470, 770, 803, 811]);
    }
}
