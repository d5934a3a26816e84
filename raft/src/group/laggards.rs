//! Which followers keep up with their leader's log. A connected node says nothing about that: its
//! replica may be quarantined, or be receiving a snapshot.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;

use crate::types::NodeId;

/// A follower may lack an entry for this long. It is far more than a sync on a busy disk, or the
/// delay of thrifty replication.
const LAG_MAX: Duration = Duration::from_secs(3);

/// The followers that were behind at the last check. Only entries count, not heartbeats, so a
/// follower of a quiet group keeps up.
#[derive(Default)]
pub(super) struct Laggards(BTreeMap<NodeId, Awaited>);

/// The end of the leader's log when a follower was found behind.
struct Awaited {
    term: u64,
    end: u64,
    since: Instant,
}

impl Laggards {
    /// Whether a follower keeps up that has `matched` entries of the leader's `end`. Its time runs
    /// from the first check that finds it behind.
    pub(super) fn keeps_up(&mut self, node: NodeId, term: u64, matched: u64, end: u64) -> bool {
        if matched >= end {
            self.0.remove(&node);
            return true;
        }
        let since = Instant::now();
        match self.0.get(&node) {
            Some(awaited) if awaited.term == term && matched < awaited.end => {
                since.duration_since(awaited.since) < LAG_MAX
            }
            _ => {
                self.0.insert(node, Awaited { term, end, since });
                true
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_follower_keeps_up_unless_it_lacks_the_same_entry_for_long() {
        let mut laggards = Laggards::default();
        let [quiet, busy, stuck] = [1, 2, 3].map(NodeId);
        for round in 0..3 {
            let end = 10 + round;
            assert!(laggards.keeps_up(quiet, 1, 10, 10));
            assert!(laggards.keeps_up(busy, 1, end - 1, end));
            assert_eq!(laggards.keeps_up(stuck, 1, 9, end), round == 0);
            tokio::time::advance(LAG_MAX).await;
        }
        assert!(laggards.keeps_up(busy, 2, 0, 13), "a new term starts afresh");
        assert!(laggards.keeps_up(stuck, 1, 12, 12));
    }
}
