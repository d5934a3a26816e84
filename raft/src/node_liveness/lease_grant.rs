//! A replica's lease grant: its promise to vote for no other node while it hears its leader's node.
//!
//! The leader of a quiet group relies on these grants instead of Raft heartbeats (`mod.rs`). A
//! grant is valid until its liveness epoch ends, or the leader releases it. Granting and voting run
//! concurrently, and must exclude each other. So a vote holds a [`BallotGuard`], and a grant is
//! made only if no vote has begun since the leader's heartbeat arrived ([`VoteMark`]).

use std::sync::Arc;

use parking_lot::Mutex;

use super::NodeLiveness;
use crate::types::NodeId;

/// The leader to which one replica has granted a lease, if any, and its votes in progress.
#[derive(Default)]
pub(crate) struct LeaseGrant(Mutex<GrantState>);

#[derive(Default)]
struct GrantState {
    to: Option<GrantedTo>,
    /// The number of votes in progress.
    open: usize,
    /// The number of votes that were ever begun.
    begun: u64,
}

/// A leader, the term in which it leads, and the liveness epoch in which the grant was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct GrantedTo {
    pub(crate) leader: NodeId,
    pub(crate) term: u64,
    pub(crate) epoch: u64,
}

/// A moment at which no vote was in progress.
#[derive(Clone, Copy)]
pub(crate) struct VoteMark(u64);

/// The replica may vote while this value lives.
pub(crate) struct BallotGuard(Arc<LeaseGrant>);

impl LeaseGrant {
    /// The grant's holder, even if it has expired.
    pub(crate) fn to(&self) -> Option<GrantedTo> {
        self.0.lock().to
    }

    /// Whether the grant is valid now.
    pub(crate) fn holds(&self, liveness: &NodeLiveness) -> bool {
        holds(&self.0.lock(), liveness)
    }

    /// Whether a vote is in progress.
    pub(crate) fn is_voting(&self) -> bool {
        self.0.lock().open > 0
    }

    /// Starts a vote, and ends the grant. Returns `None` if the grant is still valid.
    /// `transferred_term` is a term whose leader has transferred its leadership, which voids the
    /// grants up to that term.
    pub(crate) fn begin_ballot(
        self: &Arc<Self>,
        liveness: &NodeLiveness,
        transferred_term: Option<u64>,
    ) -> Option<BallotGuard> {
        let mut state = self.0.lock();
        let is_given_up = state.to.is_some_and(|to| transferred_term >= Some(to.term));
        if !is_given_up && holds(&state, liveness) {
            return None;
        }
        state.to = None;
        state.open += 1;
        state.begun += 1;
        Some(BallotGuard(self.clone()))
    }

    /// Call this before handling a leader's message that may lead to a grant. `None` while a vote
    /// is in progress.
    pub(crate) fn mark(&self) -> Option<VoteMark> {
        let state = self.0.lock();
        (state.open == 0).then_some(VoteMark(state.begun))
    }

    /// Grants the lease, unless a vote has begun since the mark.
    pub(crate) fn try_grant(&self, mark: VoteMark, to: GrantedTo) -> bool {
        let mut state = self.0.lock();
        let is_free = state.open == 0 && state.begun == mark.0;
        if is_free {
            state.to = Some(to);
        }
        is_free
    }

    /// Releases a grant to `leader` for `term` or an earlier one, because that node no longer
    /// leads.
    pub(crate) fn release(&self, leader: NodeId, term: u64) {
        let mut state = self.0.lock();
        state.to = state.to.filter(|to| to.leader != leader || to.term > term);
    }
}

fn holds(state: &GrantState, liveness: &NodeLiveness) -> bool {
    state.to.is_some_and(|to| liveness.epoch_for(to.leader) == Some(to.epoch))
}

impl Drop for BallotGuard {
    fn drop(&mut self) {
        self.0.0.lock().open -= 1;
    }
}
