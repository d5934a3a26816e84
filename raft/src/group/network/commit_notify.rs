//! Decides when a leader sends a new commit index to its followers.
//!
//! Clients read the catalog on every node, so its commit index is sent at once. Other groups are
//! read only on their leaders, so their commit index waits up to 2 seconds for the next entries.
//! Sending it alone would cost one more append per batch.

use std::time::Duration;

use futures::{Stream, StreamExt};
use openraft::OptionalSend;
use openraft::raft::AppendEntriesRequest;
use parking_lot::Mutex;

use super::follower_leases::{AppendUrgency, FollowerLeases};
use crate::group::types::{LogId, TypeConfig};
use crate::types::NodeId;

/// How long a new commit index waits for entries to the same follower. With this delay, a queue
/// that gets one message a second never sends a commit index alone.
const COMMIT_DELAY_MAX: Duration = Duration::from_secs(2);

/// The length of the log, and the uptime since which followers have lacked the commit index of its
/// last entry.
#[derive(Default)]
pub(in crate::group) struct UnsentCommit(Mutex<(u64, Duration)>);

impl UnsentCommit {
    /// Whether the commit index should have been sent by now. `last` is the number of entries.
    pub(in crate::group) fn is_overdue(&self, last: u64, now: Duration) -> bool {
        let mut unsent_commit = self.0.lock();
        if unsent_commit.0 != last {
            *unsent_commit = (last, now);
        }
        now.saturating_sub(unsent_commit.1) >= 2 * COMMIT_DELAY_MAX
    }
}

impl FollowerLeases {
    /// Pairs each request to a follower with its urgency, and delays those that carry only a commit
    /// index. Such a request is dropped if another follows soon.
    pub(super) fn with_urgency<'s>(
        &'s self,
        follower: NodeId,
        requests: impl Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 's,
    ) -> impl Stream<Item = (AppendEntriesRequest<TypeConfig>, AppendUrgency)> + OptionalSend + 's
    {
        futures::stream::unfold(requests.fuse(), move |mut requests| async move {
            let mut request = requests.next().await?;
            let urgency = loop {
                let urgency = self.urgency(follower, &request);
                if urgency != AppendUrgency::Deferrable {
                    break urgency;
                }
                match tokio::time::timeout(COMMIT_DELAY_MAX, requests.next()).await {
                    Ok(Some(next)) => request = next,
                    // Each heartbeat has its own stream. The replication stream brings the commit
                    // index.
                    Ok(None) if self.has_previous(follower, &request) => {
                        break AppendUrgency::Redundant;
                    }
                    Ok(None) | Err(_) => break self.urgency(follower, &request),
                }
            };
            Some(((request, urgency), requests))
        })
    }

    /// Whether the follower has acknowledged the entry that precedes those of `request`.
    fn has_previous(&self, follower: NodeId, request: &AppendEntriesRequest<TypeConfig>) -> bool {
        let term = request.vote.leader_id.term;
        let has = |previous: LogId| self.acks.has_acknowledged(term, follower, previous.index);
        request.prev_log_id.is_none_or(has)
    }
}

#[cfg(test)]
mod tests {
    use futures::stream;
    use openraft::EntryPayload;
    use tokio::time::Instant;

    use super::super::follower_leases::tests::{FOLLOWER, QUEUE, TERM, heartbeat, leases};
    use super::*;
    use crate::group::types::RaftLogEntry;

    #[tokio::test(start_paused = true)]
    async fn a_commit_index_goes_with_the_next_entries_or_by_itself_after_a_while() {
        let (leases, _) = leases(QUEUE);
        let mut entries = heartbeat(TERM, 8);
        entries.entries.push(RaftLogEntry {
            log_id: LogId::new_term_index(TERM, 8),
            payload: EntryPayload::Blank,
        });
        let requests = [heartbeat(TERM, 6), heartbeat(TERM, 7), entries, heartbeat(TERM, 9)];
        let requests = stream::iter(requests).chain(stream::pending());
        let mut sent = std::pin::pin!(leases.with_urgency(FOLLOWER, requests));

        let begun = Instant::now();
        let (first, urgency) = sent.next().await.unwrap();
        assert_eq!((first.entries.len(), urgency), (1, AppendUrgency::Urgent));
        assert_eq!(begun.elapsed(), Duration::ZERO);
        let (second, urgency) = sent.next().await.unwrap();
        assert_eq!(second.leader_commit.unwrap().index, 8);
        assert_eq!((begun.elapsed(), urgency), (COMMIT_DELAY_MAX, AppendUrgency::Deferrable));
    }

    #[tokio::test(start_paused = true)]
    async fn a_heartbeat_is_redundant_if_the_follower_has_the_entries() {
        let (leases, _) = leases(QUEUE);
        let urgency = async || {
            let requests = stream::iter([heartbeat(TERM, 6)]);
            let sent: Vec<_> = leases.with_urgency(FOLLOWER, requests).collect().await;
            sent.into_iter().map(|(_, urgency)| urgency).collect::<Vec<_>>()
        };
        assert_eq!(urgency().await, [AppendUrgency::Deferrable], "it may lack them");
        leases.acks.record_match(TERM, FOLLOWER, 5);
        assert_eq!(urgency().await, [AppendUrgency::Redundant]);
        leases.acks.record_missing(TERM, FOLLOWER, 5);
        assert_eq!(urgency().await, [AppendUrgency::Deferrable], "it does lack them");
    }

    #[test]
    fn followers_are_overdue_for_the_commit_index_of_the_last_entry_only() {
        let (unsent_commit, at) = (UnsentCommit::default(), Duration::from_secs);
        assert!(!unsent_commit.is_overdue(7, at(100)));
        assert!(!unsent_commit.is_overdue(7, at(103)));
        assert!(!unsent_commit.is_overdue(8, at(104)));
        assert!(!unsent_commit.is_overdue(8, at(107)));
        assert!(unsent_commit.is_overdue(8, at(108)));
    }
}
