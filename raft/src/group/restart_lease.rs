//! Decides whether a replica may vote now, and makes it honour its leader's lease across a restart.
//!
//! openraft forgets the lease on restart. A follower that came back at once could then elect a new
//! leader while the old one still serves reads. So a former follower neither votes nor campaigns
//! for one lease after it opens. Its leader may still transfer leadership to it.

use openraft::raft::VoteRequest;

use super::Group;
use super::types::TypeConfig;
use crate::node_liveness::BallotGuard;

impl Group {
    /// Starts a vote, or returns `None` if this replica must reject the request. It must do so
    /// while it has granted a lease or leads with one, or if the candidate lacks an entry that this
    /// replica may have lost.
    pub(super) fn begin_ballot(&self, request: &VoteRequest<TypeConfig>) -> Option<BallotGuard> {
        if self.violates_restart_lease(request)
            || request.last_log_id < self.floor
            || (!request.leadership_transfer && self.leads_with_lease())
        {
            return None;
        }
        let term = request.vote.leader_id.term;
        let transferred_term = request.leadership_transfer.then(|| term.saturating_sub(1));
        self.grant.begin_ballot(&self.deps.liveness, transferred_term)
    }

    /// Whether a vote would violate a lease from before the restart. The leader's chosen successor
    /// is exempt.
    fn violates_restart_lease(&self, request: &VoteRequest<TypeConfig>) -> bool {
        !request.leadership_transfer && self.is_in_restart_lease()
    }

    /// Whether the replica still honours a lease from before it opened.
    pub(super) fn is_in_restart_lease(&self) -> bool {
        let now = self.deps.env.uptime.uptime();
        self.restart_lease_until.is_some_and(|until| now < until)
    }
}
