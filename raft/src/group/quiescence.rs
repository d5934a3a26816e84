//! Lets an idle group stop its Raft heartbeats, so that thousands of groups cost no traffic.
//!
//! A follower that answers its leader's heartbeat *grants a lease*: it will not vote or campaign
//! while it hears the leader's node (`node_liveness`). The leader sends heartbeats until every
//! reachable follower has granted a lease and knows the commit index. The group is then *quiet*,
//! and relies on the heartbeats between the nodes. The node's heartbeat task calls [`Group::tick`]
//! for replicas that are not quiet.

use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::FutureExt;
use openraft::async_runtime::WatchReceiver;

use super::Group;
use super::types::LeaderId;
use crate::cadence::Cadence;
use crate::node_liveness::{GrantedTo, VoteMark};
use crate::planted::{PlantedBug, planted};
use crate::types::NodeId;

/// A replica's role, as the heartbeat task sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReplicaRole {
    /// The replica leads in this term.
    Leads(u64),
    /// The replica follows a leader, has just heard from one, or is not a voter.
    Follows,
    /// The replica could lead, and has not heard from a leader for one lease period.
    Leaderless,
}

/// How up to date a follower is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FollowerKnowledge {
    /// The follower has no valid grant.
    Less,
    /// The follower has granted a lease, but lacks the latest commit index.
    Leader,
    /// The follower has granted a lease, and knows the latest commit index.
    All,
}

/// A leader's heartbeat, after which the replica may grant a lease.
pub(super) struct ReceivedHeartbeat {
    mark: VoteMark,
    received_at: Duration,
}

impl Group {
    /// When this node sends heartbeats.
    pub fn cadence(&self) -> Cadence {
        self.deps.cadence
    }

    /// Records the arrival of an append without entries. Call it before openraft handles the
    /// append. Returns `None` during a vote, when no lease may be granted.
    pub(super) fn heartbeat(&self) -> Option<ReceivedHeartbeat> {
        let mark = self.grant.mark()?;
        let received_at = self.deps.env.uptime.uptime();
        Some(ReceivedHeartbeat { mark, received_at })
    }

    /// Grants a lease to a leader whose heartbeat was accepted. Returns the grant's liveness epoch,
    /// or 0 if there is no grant.
    pub(super) fn grant_lease(&self, heartbeat: ReceivedHeartbeat, leader: LeaderId) -> u64 {
        let Some(epoch) = self.deps.liveness.epoch_for(leader.voted_for) else {
            return 0;
        };
        // The heartbeat keeps this replica from campaigning for one lease period. The grant must
        // begin within that period, so that there is no gap.
        let passed = self.deps.env.uptime.uptime().saturating_sub(heartbeat.received_at);
        let to = GrantedTo { leader: leader.voted_for, term: leader.term, epoch };
        let has_granted = passed < self.lease && self.grant.try_grant(heartbeat.mark, to);
        if has_granted { epoch } else { 0 }
    }

    /// Records that a leader was heard or that this replica voted, which postpones its next
    /// campaign.
    pub(super) fn note_leader(&self) {
        let now = self.deps.env.uptime.uptime().as_millis() as u64;
        self.heard_ms.store(now, Ordering::Relaxed);
    }

    /// Gives a chosen successor one lease to win. The leader and the followers of a quiet group
    /// have heard no leader for long, and would otherwise campaign while the votes are written.
    pub(super) fn expect_new_leader(&self) {
        self.note_leader();
    }

    /// Checks the replica once. A leader sends heartbeats if its followers need them. The replica
    /// stays dirty unless it is quiet.
    pub(crate) fn tick(&self) -> ReplicaRole {
        self.dirty_flag.clear();
        self.trim_cache();
        let (role, is_quiet) = match self.leads_in() {
            Some(term) => (ReplicaRole::Leads(term), !self.needs_heartbeat(term)),
            None if self.is_leaderless() => (ReplicaRole::Leaderless, false),
            None => (ReplicaRole::Follows, self.grant.holds(&self.deps.liveness)),
        };
        if is_quiet {
            return role;
        }
        self.dirty_flag.mark();
        if matches!(role, ReplicaRole::Leads(_)) && !self.is_parking.load(Ordering::Acquire) {
            // If openraft's queue is full, the next tick retries.
            let _ = self.raft.trigger().heartbeat().now_or_never();
        }
        role
    }

    /// Whether the replica needs no messages until something changes.
    pub fn is_quiet(&self) -> bool {
        match self.leads_in() {
            Some(term) => self.followers_know(term) == FollowerKnowledge::All,
            None => self.grant.holds(&self.deps.liveness),
        }
    }

    /// The term in which this node leads, if it does and has not given that up.
    fn leads_in(&self) -> Option<u64> {
        let term = self.elected_term()?;
        let has_given_up = self.transferred_term.load(Ordering::Acquire) == term;
        (!has_given_up && !self.replica.has_ended()).then_some(term)
    }

    /// Whether the replica could lead, but has heard of no leader for one lease.
    pub(crate) fn is_leaderless(&self) -> bool {
        let follows = self.grant.holds(&self.deps.liveness) || planted(PlantedBug::SilenceUnheard);
        if follows || self.elected_term().is_some() || self.replica.has_ended() {
            return false;
        }
        let (mut voters, now) = (self.raft.voter_ids(), self.deps.env.uptime.uptime());
        let heard = Duration::from_millis(self.heard_ms.load(Ordering::Relaxed));
        let first = voters.next();
        if first == Some(self.node_id) && voters.next().is_none() {
            return true;
        }
        now >= heard + self.lease && !self.is_in_restart_lease() && self.may_lead()
    }

    /// Whether a follower needs a heartbeat from this leader. Replication normally delivers a new
    /// commit index (`network/commit_notify.rs`), so a heartbeat does that only if it is overdue.
    fn needs_heartbeat(&self, term: u64) -> bool {
        let last = self.last_entry().map_or(0, |(index, _)| index + 1);
        match self.followers_know(term) {
            FollowerKnowledge::All => false,
            FollowerKnowledge::Leader => {
                let is_overdue = self.unsent_commit.is_overdue(last, self.deps.env.uptime.uptime());
                if is_overdue {
                    // Only a follower without a grant gets a heartbeat at once.
                    self.acks.forget_grants_before(last);
                }
                is_overdue
            }
            FollowerKnowledge::Less => true,
        }
    }

    /// Returns the state of the least up-to-date follower that is reachable.
    fn followers_know(&self, term: u64) -> FollowerKnowledge {
        let last = self.last_entry().map_or(0, |(index, _)| index + 1);
        let knows = |node: NodeId| {
            // A disconnected node is ignored. It gets heartbeats again when it reconnects.
            if node == self.node_id || !self.deps.peers.is_connected(node) {
                return FollowerKnowledge::All;
            }
            let holds = |epoch| self.deps.liveness.renewed(node, epoch).is_some();
            match self.acks.granted(term, node).filter(|by| holds(by.epoch)) {
                Some(by) if by.committed >= last => FollowerKnowledge::All,
                Some(_) => FollowerKnowledge::Leader,
                None => FollowerKnowledge::Less,
            }
        };
        let metrics = self.metrics.borrow_watched();
        let members = metrics.membership_config.membership().nodes();
        let least = members.map(|(node, _)| knows(*node)).min();
        least.unwrap_or(FollowerKnowledge::All)
    }

    /// Handles a follower's report of the term of its grant, and of its applied entries. Returns
    /// whether this node leads in that term.
    pub(crate) fn handle_grant_report(&self, node: NodeId, term: u64, applied: u64) -> bool {
        let leads = self.leads_in() == Some(term);
        let granted = self.acks.granted(term, node);
        if leads && granted.is_some_and(|by| applied < by.committed) {
            // The follower may have been reopened and lost the commit index, so it needs a
            // heartbeat.
            self.acks.forget_grants(Some(node));
            self.dirty_flag.mark();
        }
        leads
    }

    /// Whether the last leader's node sends heartbeats again, so that it may still lead.
    pub(crate) fn may_hear_its_leader(&self) -> bool {
        let to = self.grant.to();
        to.is_some_and(|to| self.deps.liveness.epoch_for(to.leader).is_some())
    }

    /// The number of replicas that should campaign before this one. Staggering avoids split votes.
    pub(crate) fn campaign_rank(&self) -> usize {
        let leader = self.leadership().leader;
        let candidates: Vec<NodeId> =
            self.raft.voter_ids().filter(|node| Some(*node) != leader).collect();
        let Some(own) = candidates.iter().position(|node| *node == self.node_id) else {
            return candidates.len();
        };
        let first = usize::try_from(self.id.0).unwrap_or(0) % candidates.len();
        (own + candidates.len() - first) % candidates.len()
    }

    /// Whether a majority of the voters is connected to this node.
    pub(crate) fn reaches_majority(&self) -> bool {
        let is_connected = |node: &&NodeId| self.deps.peers.is_connected(**node);
        self.voter_sets()
            .iter()
            .all(|voters| voters.iter().filter(is_connected).count() > voters.len() / 2)
    }
}
