//! Opens parked replicas that have missed entries.
//!
//! A group may be parked while one of its nodes is down, and then nothing sends that node the rest
//! of the log. So each node compares its parked replicas with those of its peers. The comparison
//! uses only the parked logs, so it also works after any node has restarted.
//!
//! An opened replica looks for a leader. That wakes the others, and their leader brings it up to
//! date.

use std::collections::BTreeMap;
use std::time::Duration;

use node_core::workers::frame;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::{INTERVAL, Parking};
use crate::placement::survey::parked_on;

/// Maximum replicas opened per check. Each stays in memory on all its nodes until it is parked
/// again.
const OPENED_MAX: usize = 16;
/// The pause between a peer's connection and the first comparison. Later pauses grow fourfold. The
/// early repeats find groups that were just being parked, or that the catalog here did not have.
const PAUSE_MIN: Duration = Duration::from_secs(2);
/// Comparisons never stop, because a peer may have lost its connection without this node noticing.
const PAUSE_MAX: Duration = Duration::from_secs(300);

/// When each connected peer is asked next, and the pause before that.
type Schedule = BTreeMap<NodeId, (Instant, Duration)>;

impl Parking {
    pub(super) async fn catch_up(&self) {
        let mut interval = self.groups.cadence().every(INTERVAL);
        let (mut schedule, mut outdated) = (Schedule::new(), BTreeMap::new());
        loop {
            interval.tick().await;
            for node in due(&mut schedule, &self.connected(), Instant::now()) {
                match parked_on(&self.peers, node).await {
                    Ok(theirs) => outdated.extend(theirs.into_iter().filter(|g| self.lacks(*g))),
                    Err(error) => {
                        tracing::debug!(%node, %error, "cannot compare parked groups");
                        schedule.remove(&node);
                    }
                }
            }
            // A client may have opened some of them meanwhile.
            let next = std::iter::from_fn(|| outdated.pop_first());
            for (id, _) in next.filter(|group| self.lacks(*group)).take(OPENED_MAX) {
                tracing::debug!(group = %id, "opening a parked replica that has missed entries");
                self.groups.open_soon(id);
            }
        }
    }

    fn connected(&self) -> Vec<NodeId> {
        let nodes = self.catalog.nodes().into_iter().map(|node| NodeId(node.node_id));
        let others = nodes.filter(|node| *node != self.peers.me());
        let is_connected = |node| self.peers.control(node).is_some_and(|link| link.is_connected());
        others.filter(|node| is_connected(*node)).collect()
    }

    /// Whether a group is parked here without the entry at an index.
    fn lacks(&self, (id, index): (GroupId, u64)) -> bool {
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
        let asked = (0..820).filter(|second| {
            let peer = (*second != 800).then_some(NodeId(2));
            let now = frame::after(start, Duration::from_secs(*second));
            !due(&mut schedule, peer.as_slice(), now).is_empty()
        });
        assert_eq!(Vec::from_iter(asked), [2, 10, 42, 170, 470, 770, 803, 811]);
    }
}
