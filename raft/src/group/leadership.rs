//! Leadership: who leads, the lease, leadership transfer, and the read index.
//!
//! The read index is how far a replica must have applied to see every acknowledged write. The
//! leader confirms it in one of two ways:
//! - By its lease (`leader_lease.rs`). This costs no message, which matters because every node asks
//!   the catalog's leader each second.
//! - By a round of heartbeats that a majority answers (Ongaro's thesis, 6.4). A follower whose node
//!   has just proved its support needs no message (`network/follower_leases.rs`).

use std::sync::atomic::Ordering;
use std::time::Duration;

use openraft::async_runtime::WatchReceiver;
use openraft::{ReadPolicy, ServerState};
use tokio::time::Instant;

use super::{Group, ProposeError, types};
use crate::planted::{Bug, planted};
use crate::types::NodeId;

/// After so long without an answer, another round of heartbeats is sent.
const HEARTBEAT_PAUSE: Duration = Duration::from_millis(150);

/// What this node knows about a group's leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The current term.
    pub term: u64,
    /// The leader, if known. Stays the last one until another is elected.
    pub leader: Option<NodeId>,
    /// Whether that is this node.
    pub leads: bool,
}

impl Group {
    /// Who leads, as far as this node knows.
    pub fn leadership(&self) -> Leadership {
        let metrics = self.raft.server_metrics();
        let metrics = metrics.borrow_watched();
        Leadership {
            term: metrics.vote.leader_id.term,
            leader: metrics.current_leader,
            leads: metrics.state == ServerState::Leader
                && metrics.current_leader == Some(self.me)
                && !self.replica.has_ended(),
        }
    }

    /// Whether this node leads. None for a moment after the first entry of a new leader was
    /// applied, until openraft has said who that is.
    pub fn is_leader_now(&self) -> Option<bool> {
        let applied_term = self.replica.view(|s| s.applied.map(|id| *id.leader_id));
        // What is read first is not newer than what follows from it.
        let vote = self.current_vote();
        let known = (vote.leader_id.term, vote.committed);
        let leads = self.leadership().leads;
        let is_known = applied_term.is_none_or(|term| known >= (term, true));
        (leads || is_known || self.replica.has_ended()).then_some(leads)
    }

    /// What this replica has voted for.
    pub(super) fn current_vote(&self) -> types::Vote {
        let metrics = self.raft.server_metrics();
        metrics.borrow_watched().vote
    }

    /// Returns when what [`Group::leadership`] says may have changed from `seen`. That may be
    /// never: nothing changes any more once the replica has stopped.
    pub async fn leadership_changed(&self, seen: Leadership) {
        let mut metrics = self.raft.server_metrics();
        while self.leadership() == seen {
            if metrics.changed().await.is_err() {
                if self.leadership() == seen {
                    std::future::pending::<()>().await;
                }
                return;
            }
        }
    }

    /// Whether this node leads, as far as it knows, and has applied an entry of its own term and
    /// thereby all that its predecessors had acknowledged.
    pub fn is_ready_leader(&self) -> bool {
        self.elected_term().is_some_and(|term| self.has_all_of(term))
    }

    /// The term in which this node was elected, unless it has heard of a later one.
    pub(super) fn elected_term(&self) -> Option<u64> {
        let metrics = self.metrics.borrow_watched();
        let vote = metrics.vote;
        // A replica that led before it was opened still has the vote of that term.
        let is_leader = metrics.state == ServerState::Leader;
        let leads = is_leader && vote.committed && vote.leader_id.voted_for == self.me;
        leads.then_some(vote.leader_id.term)
    }

    /// Whether a majority has confirmed within the lease that this node leads. `None` if it is not
    /// the leader, is the only voter, or has stopped its heartbeats to park the group.
    pub fn is_confirmed(&self) -> Option<bool> {
        let term = self.elected_term()?;
        if self.is_parking.load(Ordering::Acquire) {
            return None;
        }
        if self.followed_for(term).is_some_and(|age| age < self.lease) {
            return Some(true);
        }
        let needs_others = self.raft.voter_ids().any(|node| node != self.me);
        needs_others.then_some(false)
    }

    /// Whether an entry of a term has been applied.
    fn has_all_of(&self, term: u64) -> bool {
        let applied_term = self.replica.view(|s| s.applied.map(|id| *id.leader_id));
        applied_term == Some(term) && !self.replica.has_ended()
    }

    /// Whether this node [leads with all](Group::is_ready_leader), and a majority confirmed it
    /// recently enough that no other leader can have been elected. What it reads is not stale if
    /// this is true before (then the state is recent) and after (then nobody else was leading).
    pub fn leads_with_lease(&self) -> bool {
        let Some(term) = self.elected_term() else {
            return false;
        };
        if !self.has_all_of(term) {
            return false;
        }
        if planted(Bug::StaleRead) {
            return true;
        }
        let has_given_up = self.given_up.load(Ordering::Acquire) == term;
        let age = self.followed_for(term);
        !has_given_up && age.is_some_and(|age| age < self.lease)
    }

    /// How old a majority's word is that this node leads in a term, from when it was asked.
    fn followed_for(&self, term: u64) -> Option<Duration> {
        let now = self.deps.env.uptime.uptime();
        let metrics = self.metrics.borrow_watched();
        let voters = metrics.membership_config.membership().get_joint_config();
        // What a vote that is being given leads to is not known yet.
        let liveness = (!self.grant.is_voting()).then_some(&self.deps.liveness);
        let renewed = |node, epoch| liveness?.renewed(node, epoch);
        let since = self.acks.followed_since(term, self.me, voters, now, renewed)?;
        Some(now.saturating_sub(since))
    }

    /// How long a majority's word that this node leads is good for.
    pub fn lease(&self) -> Duration {
        self.lease
    }

    /// Gives leadership to `to`, if this node has it. From now on, and for the rest of the term,
    /// the lease cannot be relied upon here, because voters elect a leader's chosen successor while
    /// it lasts; and nothing is proposed, whether the successor is elected or not. The other voters
    /// elect one of themselves if it is not. Who asks again before that could have come about
    /// disturbs nobody.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub async fn hand_over(&self, to: NodeId) -> Result<(), ProposeError> {
        let term = self.leadership().term;
        let now = Instant::now();
        {
            let mut asked = self.handed_over.lock();
            let is_again = self.given_up.fetch_max(term, Ordering::AcqRel) == term;
            let last = asked.filter(|last| is_again && now.duration_since(*last) < 2 * self.lease);
            if last.is_some() {
                return Ok(());
            }
            *asked = Some(now);
        }
        let asked = self.raft.trigger().transfer_leader(to).await;
        self.dirty_flag.note();
        asked.map_err(|_| ProposeError::Stopped)
    }

    /// Asks to be elected now instead of when the leader's time runs out. Does nothing if the group
    /// is pledged to a leader that lives.
    ///
    /// # Errors
    /// If the replica has stopped.
    pub async fn campaign(&self) -> Result<(), ProposeError> {
        let Some(_ballot) = self.grant.begin_ballot(&self.deps.liveness, None) else {
            return Ok(());
        };
        self.has_had_election.store(true, Ordering::Release);
        let asked = self.raft.trigger().elect(true).await;
        self.dirty_flag.note();
        asked.map_err(|_| ProposeError::Stopped)
    }

    /// Has a group that was parked get a leader: this node, unless an election has begun already.
    /// Returns once it can serve, or follows another one.
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] if there is no leader after `patience`. [`ProposeError::Stopped`]
    /// if the replica has stopped.
    pub async fn lead_or_follow(&self, patience: Duration) -> Result<(), ProposeError> {
        // A second campaign could depose the winner of the first. Its voters would then elect no
        // other leader for one lease. If the first fails, `groups/elections.rs` tries again.
        if !self.has_had_election.swap(true, Ordering::AcqRel) {
            self.campaign().await?;
        }
        self.wait_for_leader(patience).await
    }

    /// Returns once this replica can serve, or follows a leader that was elected after it was
    /// opened.
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] if there is none after `patience`.
    pub async fn wait_for_leader(&self, patience: Duration) -> Result<(), ProposeError> {
        let led = async {
            let mut applied = self.replica.applied();
            loop {
                applied.mark_unchanged();
                let heard = self.first_heard.notified();
                let seen = self.leadership();
                // Its log names the leader of the last term, which may be no more.
                let is_known =
                    seen.term > self.opened_term || self.has_heard.load(Ordering::Relaxed);
                let follows = !seen.leads && seen.leader.is_some() && is_known;
                // Before a majority has its first entry, a leader has no lease, and must wait for
                // one with each command.
                if follows || self.is_ready_leader() || self.replica.has_ended() {
                    return;
                }
                tokio::select! {
                    // The order does not matter: all only make it look again.
                    biased;
                    () = heard => {}
                    _ = applied.changed() => {}
                    () = self.leadership_changed(seen) => {}
                }
            }
        };
        let led = tokio::time::timeout(patience, led).await;
        led.map_err(|_| ProposeError::NotLeader(None))
    }

    /// The index that a reader must have applied to see everything acknowledged before the call,
    /// confirmed by a round of heartbeats; only the leader can say.
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] with the leader, if known.
    pub async fn read_index(&self) -> Result<u64, ProposeError> {
        // openraft sends one round. Should an answer be lost, a quiet group has no next one.
        let asked = self.raft.get_read_log_id(ReadPolicy::ReadIndex);
        let heartbeats = async {
            loop {
                tokio::time::sleep(HEARTBEAT_PAUSE).await;
                if self.raft.trigger().heartbeat().await.is_err() {
                    return;
                }
            }
        };
        let read = tokio::select! {
            // Only heartbeats after the question count.
            biased;
            read = asked => read,
            () = heartbeats => return Err(ProposeError::Stopped),
        };
        match read {
            Ok((read, _)) => Ok(read.log_id().index + 1),
            Err(_) => Err(ProposeError::NotLeader(self.leadership().leader)),
        }
    }

    /// The same, by the lease if this leader has it.
    ///
    /// # Errors
    /// As for [`Group::read_index`].
    pub async fn read_index_by_lease(&self) -> Result<u64, ProposeError> {
        // First the lease, then the index: nobody else had acknowledged anything when the lease was
        // looked at, which was after the call.
        if self.leads_with_lease() {
            // From the state itself: watchers are told of an entry only after its commands were
            // answered.
            return Ok(self.replica.view(|s| s.applied.map_or(0, |id| id.index + 1)));
        }
        self.read_index().await
    }

    /// Returns when this replica, which leads, has applied everything that was committed before the
    /// call.
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] with the leader, if known; [`ProposeError::Stopped`] if the replica stops
    /// before.
    pub async fn confirmed(&self) -> Result<(), ProposeError> {
        let index = self.read_index().await?;
        self.wait_applied(index).await
    }
}
