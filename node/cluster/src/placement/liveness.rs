//! Tracks when each node last responded. Every node has a catalog replica, so the catalog's leader
//! hears from all of them.

use std::collections::BTreeMap;
use std::time::Duration;

use node_core::routing::catalog::CatalogView;
use raft::types::NodeId;
use tokio::time::Instant;

use super::candidates::LIVE_WITHIN;

/// The time of each node's last response to the catalog's leader.
#[derive(Default)]
pub(crate) struct LastResponses(BTreeMap<NodeId, Times>);

/// One node's timestamps.
#[derive(Clone, Copy)]
struct Times {
    /// When this leader started to track the node.
    since: Instant,
    /// The node's last response, if any.
    last: Option<Instant>,
}

impl LastResponses {
    /// Records the latest responses to the catalog's leader.
    pub(crate) fn update(&mut self, catalog: &CatalogView) {
        self.record(Instant::now(), catalog.group().last_contacts());
    }

    /// `answers` says how long ago each node answered, if it did.
    fn record(
        &mut self,
        now: Instant,
        answers: impl IntoIterator<Item = (NodeId, Option<Duration>)>,
    ) {
        for (node, ago) in answers {
            let last = ago.and_then(|ago| now.checked_sub(ago));
            let known = self.0.entry(node).or_insert(Times { since: now, last: None });
            known.last = known.last.max(last);
        }
    }

    /// Whether a node has been silent for `after`. If it never responded, the time counts from when
    /// this leader started to track it.
    pub(crate) fn is_dead(&self, node: NodeId, after: Duration) -> bool {
        let known = self.0.get(&node);
        known.is_some_and(|known| known.last.unwrap_or(known.since).elapsed() >= after)
    }

    /// Whether a node responded recently. A new leader assigns nothing to nodes that it has never
    /// heard from, because its predecessor may have found them dead.
    pub(crate) fn is_reachable(&self, node: NodeId) -> bool {
        let last = self.0.get(&node).and_then(|known| known.last);
        last.is_some_and(|last| last.elapsed() < LIVE_WITHIN)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: NodeId = NodeId(4);
    const LONG: Duration = Duration::from_secs(60);

    #[tokio::test(start_paused = true)]
    async fn a_new_leader_takes_nobody_for_dead_at_once_and_nobody_for_there_before_it_answered() {
        let mut liveness = LastResponses::default();
        let update =
            |liveness: &mut LastResponses, ago| liveness.record(Instant::now(), [(NODE, ago)]);
        update(&mut liveness, None);
        assert!(!liveness.is_reachable(NODE) && !liveness.is_dead(NODE, LONG));
        tokio::time::advance(LONG).await;
        update(&mut liveness, None);
        assert!(!liveness.is_reachable(NODE) && liveness.is_dead(NODE, LONG));

        update(&mut liveness, Some(Duration::from_secs(1)));
        assert!(liveness.is_reachable(NODE) && !liveness.is_dead(NODE, LONG));
        tokio::time::advance(LIVE_WITHIN).await;
        // openraft forgets at a new election; what was heard before stays known.
        update(&mut liveness, None);
        assert!(!liveness.is_reachable(NODE) && !liveness.is_dead(NODE, LONG));
        tokio::time::advance(LONG).await;
        assert!(liveness.is_dead(NODE, LONG));
    }
}
