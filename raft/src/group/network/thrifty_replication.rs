//! Thrifty replication: a busy group sends each entry at once only to a majority.
//!
//! Each append costs a follower a read, a sync and a reply, however small it is. A follower is a
//! **spare** if a majority had its last entries before it did. A spare gets all new entries in one
//! append after a pause. If a voter of that majority stalls, the spare overtakes it and replaces it
//! in the majority. So a stall delays commits by one pause at most.
//!
//! This only delays messages: Raft's rules for commits are untouched. The term is from Moraru,
//! Andersen and Kaminsky, "There Is More Consensus in Egalitarian Parliaments", 2013.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::stream::unfold;
use futures::{Stream, StreamExt};
use openraft::raft::AppendEntriesRequest;
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::group::types::{StoredMembership, TypeConfig};
use crate::types::NodeId;

/// The number of entries that should arrive during one pause. More would save little, and a
/// follower that is far behind cannot take over the leadership.
const PAUSE_ENTRIES: u32 = 8;
/// Bounds of the time between two appends to a spare.
const PAUSE_MIN: Duration = Duration::from_millis(1);
const PAUSE_MAX: Duration = Duration::from_millis(20);

type AppendRequest = AppendEntriesRequest<TypeConfig>;

/// Holds the group's members while thrifty replication is on. The proposer turns it on or off with
/// each batch.
#[derive(Clone, Default)]
pub(in crate::group) struct ThriftyReplication(Arc<Mutex<Option<Arc<StoredMembership>>>>);

impl ThriftyReplication {
    /// Turns thrifty replication on, or off with `None`.
    pub(in crate::group) fn set(&self, members: Option<Arc<StoredMembership>>) {
        *self.0.lock() = members;
    }

    /// Whether a majority without `follower` has synced an entry. A learner is never a spare: it
    /// has to catch up.
    pub(super) fn is_spare(&self, follower: NodeId, has_synced: impl Fn(NodeId) -> bool) -> bool {
        let Some(members) = self.0.lock().clone() else {
            return false;
        };
        let has_entry = |node: NodeId| node != follower && has_synced(node);
        let spares = |voters: &BTreeSet<NodeId>| {
            let others = voters.iter().filter(|node| has_entry(**node)).count();
            voters.contains(&follower) && others > voters.len() / 2
        };
        members.membership().get_joint_config().iter().all(spares)
    }
}

/// Inserts pauses between the requests to a follower while it is a spare. openraft builds a request
/// when the stream is polled, so the request after a pause has all entries that arrived meanwhile.
pub(super) fn paced(
    requests: impl Stream<Item = AppendRequest> + Unpin,
    is_spare: watch::Receiver<bool>,
) -> impl Stream<Item = AppendRequest> + Unpin {
    let state = (requests, is_spare, None);
    Box::pin(unfold(state, |(mut requests, mut is_spare, pause)| async move {
        if let Some(pause) = pause {
            // The timeout is the usual end of a pause.
            let _ = tokio::time::timeout(pause, is_spare.wait_for(|is_spare| !is_spare)).await;
        }
        let request = requests.next().await?;
        let next = || next_pause(pause.unwrap_or(PAUSE_MAX), request.entries.len());
        let pause = catches_up(&request).then(next);
        Some((request, (requests, is_spare, pause)))
    }))
}

/// The time that [`PAUSE_ENTRIES`] take to arrive, if `entries` arrived during the last pause.
fn next_pause(last: Duration, entries: usize) -> Duration {
    (last * PAUSE_ENTRIES / entries as u32).clamp(PAUSE_MIN, PAUSE_MAX)
}

/// Whether the request's entries reach the commit index. Pauses after other requests would let a
/// follower fall behind without a bound.
fn catches_up(request: &AppendRequest) -> bool {
    let last = request.entries.last();
    last.is_some_and(|last| Some(last.log_id) >= request.leader_commit)
}

#[cfg(test)]
mod tests {
    use futures::stream;
    use openraft::EntryPayload;
    use tokio::time::Instant;

    use super::super::follower_leases::tests::{TERM, heartbeat};
    use super::*;
    use crate::group::types::{Membership, RaftLogEntry, log_id};

    /// Returns the nodes that are spares if the nodes sync an entry in this order.
    fn spares(thrifty: &ThriftyReplication, order: &[u64]) -> Vec<u64> {
        let is_spare = |at: &usize| {
            thrifty.is_spare(NodeId(order[*at]), |node| order[..=*at].contains(&node.0))
        };
        (0..order.len()).filter(is_spare).map(|at| order[at]).collect()
    }

    fn among(voters: &[&[u64]]) -> ThriftyReplication {
        let sets = voters.iter().map(|set| set.iter().copied().map(NodeId).collect());
        let members = Membership::new_with_defaults(sets.collect(), []);
        let thrifty = ThriftyReplication::default();
        thrifty.set(Some(Arc::new(StoredMembership::new(None, members))));
        thrifty
    }

    /// An append of one entry, while those up to index 5 are committed.
    fn append(index: u64) -> AppendRequest {
        let mut request = heartbeat(TERM, 6);
        request
            .entries
            .push(RaftLogEntry { log_id: log_id(TERM, index), payload: EntryPayload::Blank });
        request
    }

    #[test]
    fn spares_are_the_voters_that_answer_after_a_majority() {
        assert_eq!(spares(&among(&[&[1, 2, 3]]), &[1, 3, 2]), [2]);
        assert_eq!(spares(&among(&[&[1, 2, 3, 4, 5]]), &[1, 2, 5, 3, 4]), [3, 4]);
        assert_eq!(spares(&among(&[&[1, 2, 3]]), &[1, 8, 2, 3, 9]), [3], "learners");
        assert!(spares(&among(&[&[1, 2, 3], &[1, 2, 4]]), &[1, 3, 2, 4]).is_empty());
        assert!(spares(&among(&[&[1, 2, 3]]), &[3, 2]).is_empty(), "the leader is slow");
        assert!(spares(&ThriftyReplication::default(), &[1, 3, 2]).is_empty());
    }

    #[test]
    fn pauses_are_shorter_while_entries_come_faster() {
        let after = |last, entries| next_pause(Duration::from_millis(last), entries).as_millis();
        assert_eq!([after(20, 40), after(4, 8), after(4, 1), after(1, 64)], [4, 4, 20, 1]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_spare_pauses_once_it_has_caught_up() {
        let is_spare = watch::Sender::new(true);
        let sent = paced(stream::iter([3, 4, 5, 6, 7].map(append)), is_spare.subscribe());
        let begun = Instant::now();
        let times: Vec<_> = sent.map(|_| begun.elapsed()).collect().await;
        assert_eq!(times, [0, 0, 0, 1, 2].map(|pauses| PAUSE_MAX * pauses));
    }

    #[tokio::test(start_paused = true)]
    async fn a_pause_ends_when_the_follower_is_needed() {
        let is_spare = watch::Sender::new(true);
        let sent = paced(stream::iter([5, 6, 7].map(append)), is_spare.subscribe());
        let begun = Instant::now();
        let needed = async {
            tokio::time::sleep(PAUSE_MAX / 4).await;
            is_spare.send_replace(false);
        };
        let (times, ()) = tokio::join!(sent.map(|_| begun.elapsed()).collect::<Vec<_>>(), needed);
        assert_eq!(times, [Duration::ZERO, PAUSE_MAX / 4, PAUSE_MAX / 4]);
    }
}
