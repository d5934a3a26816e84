//! Moves the groups that this node leads to their target nodes, through ordinary Raft membership
//! changes. Each step is derived from the current state, so a new leader resumes where the old one
//! stopped.
//!
//! New members start as learners. Once they are nearly up to date, one change promotes them and
//! removes the old members. A leader that is leaving transfers leadership first. Finally the move
//! is reported to the catalog. Only then may the old members delete their replicas.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use node_core::journal::{Journal, JournalKind};
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use raft::command::catalog::{CatalogOp, GroupRecord};
use raft::command::cluster::SettleGroup;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::leader_transfer;
use super::preferred_leader::ElectableNodes;
use super::stalls::{MoveObservation, StallTracker};
use crate::group_events::about_group;

/// Polling interval for groups that need a change. A wake announces any other group that needs one.
const INTERVAL: Duration = Duration::from_millis(250);
/// Groups that are changed at a time.
const AT_ONCE_MAX: usize = 32;
/// Maximum consecutive steps for one group: those that need no waiting, plus a margin.
const STEPS_MAX: usize = 8;
/// Timeout for one step.
const STEP_MAX: Duration = Duration::from_secs(10);
/// A learner may become a voter once its lag is below this. An unresponsive voter would raise the
/// quorum without helping to reach it.
pub(crate) const LAG_MAX: u64 = 1_000;

/// Dependencies of the task that carries out moves.
pub(crate) struct ReplicaMover {
    /// This node's event journal.
    pub(crate) journal: Journal,
    /// Provides the target placement.
    pub catalog: Arc<CatalogView>,
    /// This node's replicas.
    pub groups: Arc<Groups>,
    /// Connections to the other nodes.
    pub peers: Arc<Peers>,
    /// Sends commands to the catalog.
    pub internal: InternalClient,
    /// Tracks the progress of each move.
    pub stalls: Arc<StallTracker>,
}

/// A group whose membership differs from its target.
type Unsettled = (Arc<Group>, GroupRecord);
/// A group and its preferred leader, which is another node.
pub(super) type MisplacedLeader = (Arc<Group>, NodeId);

/// The outcome of a step.
enum Step {
    /// The next step can follow.
    Done,
    /// The catalog has recorded that the move is complete.
    Settled,
    /// The step must wait, and is retried soon.
    Waiting(String),
}

/// Carries out moves until `stop`.
///
/// # Errors
/// If a step panics.
pub(crate) async fn run(moves: ReplicaMover, stop: CancellationToken) -> anyhow::Result<()> {
    let moves = Arc::new(moves);
    let mut interval = moves.groups.cadence().every(INTERVAL);
    let wakes_on = |wake| matches!(wake, WorkerWake::NewLeader | WorkerWake::Placement(_));
    let mut listener = moves.groups.listen(wakes_on);
    let (mut steps, mut in_progress) = (JoinSet::new(), BTreeSet::new());
    let (mut electable, mut watched) = (ElectableNodes::default(), BTreeSet::new());
    loop {
        let is_tick = tokio::select! {
            // Stopping comes first. Wakes must not starve the tick.
            biased;
            () = stop.cancelled() => return Ok(()),
            _ = interval.tick() => true,
            woken = listener.next() => {
                watched.extend(woken);
                false
            }
        };
        while let Some(done) = steps.try_join_next() {
            in_progress.remove(&done?);
        }
        let now = Instant::now();
        let (unsettled, misplaced) = moves.classify(&mut watched);
        moves.stalls.retain(&unsettled.iter().map(|(group, _)| group.id()).collect());
        for (group, record) in unsettled {
            let is_due =
                moves.stalls.observe(group.id(), MoveObservation::of(&group, record.version), now);
            if is_due && in_progress.len() < AT_ONCE_MAX && in_progress.insert(group.id()) {
                let moves = moves.clone();
                steps.spawn(async move {
                    moves.advance(&group, &record).await;
                    group.id()
                });
            }
        }
        if is_tick {
            moves.transfer_to_preferred(misplaced, &mut electable).await;
        }
    }
}

impl ReplicaMover {
    /// Finds the watched groups led here that need a membership change or another leader. Only
    /// those, and groups whose leader is unknown, stay in `watched`.
    fn classify(&self, watched: &mut BTreeSet<GroupId>) -> (Vec<Unsettled>, Vec<MisplacedLeader>) {
        let (mut unsettled, mut misplaced) = (Vec::new(), Vec::new());
        watched.retain(|id| {
            let Some(group) = self.groups.get(*id) else {
                return false;
            };
            match group.is_leader_now() {
                Some(true) => {}
                leads => return leads.is_none(),
            }
            self.catalog.read(|c| match c.group(*id) {
                Some(record) if !record.is_settled() => {
                    unsettled.push((group.clone(), record.clone()));
                    true
                }
                Some(record) => {
                    let leader = record.replicas.first().copied().map(NodeId);
                    let leader = leader.filter(|leader| *leader != self.groups.node_id());
                    misplaced.extend(leader.map(|leader| (group.clone(), leader)));
                    leader.is_some()
                }
                None => false,
            })
        });
        (unsettled, misplaced)
    }

    /// Advances a move as far as is possible now.
    async fn advance(&self, group: &Group, record: &GroupRecord) {
        let id = group.id();
        // Change members only by an up-to-date catalog. A stale one could add members that the
        // catalog does not know, and they could keep a deleted queue alive
        // (`raft/machine/src/catalog/cluster/closings.rs`).
        if self.catalog.catch_up(STEP_MAX).await.is_err() {
            let reason = "the catalog has no leader".to_owned();
            return self.stalls.failed(id, reason, Instant::now());
        }
        for _ in 0..STEPS_MAX {
            // The target or the leader may have changed.
            if !self.is_still_wanted(group, record) {
                return;
            }
            let step = tokio::time::timeout(STEP_MAX, self.step(group, record)).await;
            match step {
                Ok(Ok(Step::Done)) => self.stalls.done(id),
                Ok(Ok(Step::Settled)) => return self.stalls.done(id),
                Ok(Ok(Step::Waiting(reason))) => return self.stalls.waits(id, reason),
                Ok(Err(reason)) => {
                    tracing::debug!(group = %id, reason, "a step of a move failed");
                    return self.stalls.failed(id, reason, Instant::now());
                }
                Err(_) => {
                    let reason = "the membership change timed out without a majority".to_owned();
                    tracing::debug!(group = %id, reason, "a step of a move failed");
                    return self.stalls.failed(id, reason, Instant::now());
                }
            }
        }
    }

    fn is_still_wanted(&self, group: &Group, record: &GroupRecord) -> bool {
        let version = self.catalog.read(|c| c.group(group.id()).map(|g| g.version));
        version == Some(record.version) && group.leadership().leads
    }

    /// Does the next step.
    async fn step(&self, group: &Group, record: &GroupRecord) -> Result<Step, String> {
        let target: BTreeSet<NodeId> = record.replicas.iter().copied().map(NodeId).collect();
        if group.settled_members().as_ref() == Some(&target) {
            return self.settle(record).await;
        }
        let (voters, learners) = group.members();
        let unwanted: BTreeSet<NodeId> = learners.difference(&target).copied().collect();
        if !unwanted.is_empty() {
            return group.remove_learners(unwanted).await.map(|()| Step::Done);
        }
        let new = target.iter().find(|node| !voters.contains(node) && !learners.contains(node));
        if let Some(new) = new {
            tracing::info!(group = %group.id(), node = %new, "adding a replica");
            group.add_learner(*new).await?;
            self.record("copying", record, ("to_node", new.to_string()));
            return Ok(Step::Done);
        }
        let lags: BTreeMap<NodeId, Option<u64>> = group.lags().into_iter().collect();
        let lag = |node: &NodeId| lags.get(node).copied().flatten();
        if let Some(behind) = learners.iter().find(|node| lag(node).is_none_or(|lag| lag > LAG_MAX))
        {
            return Ok(Step::Waiting(format!("node {behind} is not up to date yet")));
        }
        if target.contains(&self.groups.node_id()) {
            tracing::info!(group = %group.id(), members = ?record.replicas, "a group has moved");
            return group.set_members(target).await.map(|()| Step::Done);
        }
        // This node is leaving. A remaining member must take over and finish the move.
        if voters.is_disjoint(&target) {
            let all = voters.union(&target).copied().collect();
            return group.set_voters(all).await.map(|()| Step::Done);
        }
        let handed_over =
            leader_transfer::hand_over(group, &self.peers, |node| target.contains(&node));
        let handed_over = handed_over.await.map_err(|e| e.to_string());
        handed_over.map(|to| Step::Waiting(format!("transferring leadership to node {to}")))
    }

    async fn settle(&self, record: &GroupRecord) -> Result<Step, String> {
        let settle = SettleGroup { group_id: record.group_id, version: record.version };
        let answer = self.internal.catalog(CatalogOp::SettleGroup(settle)).await;
        answer.map_err(|e| e.to_string())?;
        self.record("finished", record, ("nodes", format!("{:?}", record.replicas)));
        Ok(Step::Settled)
    }

    fn record(&self, action: &str, record: &GroupRecord, (name, value): (&'static str, String)) {
        self.journal.record(JournalKind::Move, |event| {
            about_group(event, action, &self.catalog, GroupId(record.group_id)).with(name, value)
        });
    }
}
