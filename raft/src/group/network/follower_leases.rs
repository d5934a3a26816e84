//! Classifies a leader's appends by urgency, so that redundant heartbeats need not be sent.
//!
//! openraft accepts a write only if a majority has answered recently, but a quiet group sends no
//! heartbeats. Its first write would therefore wait for an extra round trip. However, node
//! heartbeats already prove that a follower still supports the leader (`node_liveness`). With that
//! proof, the leader answers openraft's heartbeat locally.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use openraft::raft::AppendEntriesRequest;

use crate::env::Uptime;
use crate::group::GroupDeps;
use crate::group::leader_lease::LeaderLease;
use crate::group::types::TypeConfig;
use crate::node_liveness::{LeaseGrant, NodeLiveness};
use crate::types::{GroupId, NodeId};

/// Determines from the node heartbeats which followers still support this leader.
pub(in crate::group) struct FollowerLeases {
    group: GroupId,
    pub(super) acks: Arc<LeaderLease>,
    liveness: Arc<NodeLiveness>,
    /// The grant of this node's own replica.
    pub(in crate::group) grant: Arc<LeaseGrant>,
    /// The last term in which this node began a leadership transfer.
    pub(in crate::group) transferred_term: Arc<AtomicU64>,
    uptime: Arc<dyn Uptime>,
    lease: Duration,
}

/// How soon a request to a follower has to be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AppendUrgency {
    /// The request need not be sent. The follower has the same log, knows the commit index, and
    /// supports the leader.
    Redundant,
    /// The request carries only a new commit index, and can wait for another message to the same
    /// node.
    Deferrable,
    /// The request must be sent now, because it has entries or must renew the follower's support.
    Urgent,
}

impl FollowerLeases {
    pub(in crate::group) fn new(
        group: GroupId,
        deps: &GroupDeps,
        acks: Arc<LeaderLease>,
        lease: Duration,
    ) -> FollowerLeases {
        FollowerLeases {
            group,
            acks,
            liveness: deps.liveness.clone(),
            grant: deps.liveness.grant(group),
            transferred_term: Arc::default(),
            uptime: deps.env.uptime.clone(),
            lease,
        }
    }

    pub(super) fn urgency(
        &self,
        follower: NodeId,
        request: &AppendEntriesRequest<TypeConfig>,
    ) -> AppendUrgency {
        let term = request.vote.leader_id.term;
        let has_given_up = self.transferred_term.load(Ordering::Acquire) >= term;
        if !request.entries.is_empty() || has_given_up || self.grant.is_voting() {
            return AppendUrgency::Urgent;
        }
        let Some(granted) = self.acks.granted(term, follower) else {
            return AppendUrgency::Urgent;
        };
        let renewed = self.liveness.renewed(follower, granted.epoch);
        // openraft counts a whole lease from a local answer, so the proof must be recent.
        let is_fresh = |sent| self.uptime.uptime().saturating_sub(sent) < self.lease / 2;
        if !renewed.is_some_and(is_fresh) {
            return AppendUrgency::Urgent;
        }
        let last = request.prev_log_id.max(request.leader_commit);
        if last.is_none_or(|last| last.index < granted.committed) {
            return AppendUrgency::Redundant;
        }
        // Clients wait for other nodes to apply the catalog's changes.
        if self.group == GroupId::CATALOG {
            AppendUrgency::Urgent
        } else {
            AppendUrgency::Deferrable
        }
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::group::leader_lease::FollowerGrant;
    use crate::group::types::{LogId, Vote};
    use crate::node_liveness::ReceivedSupport;
    use crate::node_liveness::tests::{ManualUptime, liveness};

    pub(in super::super) const TERM: u64 = 3;
    const EPOCH: u64 = 8;
    pub(in super::super) const FOLLOWER: NodeId = NodeId(2);
    pub(in super::super) const QUEUE: GroupId = GroupId(7);

    /// A leader whose follower has granted a lease, and knows that five entries are committed.
    pub(in super::super) fn leases(group: GroupId) -> (FollowerLeases, Arc<ManualUptime>) {
        let (liveness, time) = liveness();
        let acks = Arc::<LeaderLease>::default();
        acks.record(TERM, FOLLOWER, Duration::ZERO);
        let (epoch, committed) = (EPOCH, 5);
        acks.record_grant(TERM, FOLLOWER, FollowerGrant { epoch, committed });
        let sent = Duration::ZERO;
        liveness.record_reply(FOLLOWER, ReceivedSupport { epoch, sent });
        let leases = FollowerLeases {
            group,
            acks,
            grant: liveness.grant(group),
            liveness,
            transferred_term: Arc::default(),
            uptime: time.clone(),
            lease: Duration::from_millis(600),
        };
        (leases, time)
    }

    /// A heartbeat for a log of `committed` entries, all of which are committed.
    pub(in super::super) fn heartbeat(
        term: u64,
        committed: u64,
    ) -> AppendEntriesRequest<TypeConfig> {
        let last = Some(LogId::new_term_index(term, committed - 1));
        AppendEntriesRequest {
            vote: Vote::new_committed(term, NodeId(1)),
            prev_log_id: last,
            leader_commit: last,
            entries: Vec::new(),
        }
    }

    #[test]
    fn a_heartbeat_to_a_follower_that_supports_the_leader_and_knows_the_commit_index_is_redundant()
    {
        let (leases, _) = leases(QUEUE);
        assert_eq!(leases.urgency(FOLLOWER, &heartbeat(TERM, 5)), AppendUrgency::Redundant);
        assert_eq!(leases.urgency(FOLLOWER, &heartbeat(TERM, 6)), AppendUrgency::Deferrable);
        assert_eq!(leases.urgency(NodeId(3), &heartbeat(TERM, 5)), AppendUrgency::Urgent);
        assert_eq!(leases.urgency(FOLLOWER, &heartbeat(TERM + 1, 5)), AppendUrgency::Urgent);
    }

    #[test]
    fn a_new_commit_index_of_the_catalog_is_urgent() {
        let (leases, _) = leases(GroupId::CATALOG);
        assert_eq!(leases.urgency(FOLLOWER, &heartbeat(TERM, 6)), AppendUrgency::Urgent);
    }

    #[test]
    fn a_heartbeat_is_urgent_if_the_follower_may_support_another_leader() {
        let urgency = |leases: &FollowerLeases| leases.urgency(FOLLOWER, &heartbeat(TERM, 5));
        let (old, time) = leases(QUEUE);
        time.advance(299);
        assert_eq!(urgency(&old), AppendUrgency::Redundant);
        time.advance(1);
        assert_eq!(urgency(&old), AppendUrgency::Urgent, "its node has not answered for long");

        let (other_epoch, time) = leases(QUEUE);
        time.advance(1);
        let (epoch, sent) = (EPOCH + 1, time.uptime());
        other_epoch.liveness.record_reply(FOLLOWER, ReceivedSupport { epoch, sent });
        assert_eq!(urgency(&other_epoch), AppendUrgency::Urgent, "it was free in between");

        let (voting, _) = leases(QUEUE);
        let ballot = voting.grant.begin_ballot(&voting.liveness, None);
        assert_eq!(urgency(&voting), AppendUrgency::Urgent, "this node elects somebody");
        drop(ballot);
        assert_eq!(urgency(&voting), AppendUrgency::Redundant);

        let (leaving, _) = leases(QUEUE);
        leaving.transferred_term.store(TERM, Ordering::Release);
        assert_eq!(urgency(&leaving), AppendUrgency::Urgent, "this node has chosen another leader");
    }
}
