//! Reconciles this node's replicas with the catalog. It opens replicas placed here, removes those
//! that were deleted or moved away, and updates peer addresses.
//!
//! [`moves`] changes the membership of the groups that this node leads to match the catalog.
//! [`planner`] runs on the catalog's leader and decides where to place groups.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use node_core::admission::AccountLimiter;
use node_core::routing::catalog::{CatalogView, replicas};
use node_core::routing::internal_client::InternalClient;
use node_core::routing::long_polls::LongPolls;
use raft::group::OpenError;
use raft::groups::{Groups, WakeReason};
use raft::machine::WorkerWake;
use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::task::JoinSet;
use tokio::task::coop::consume_budget;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

pub(crate) mod candidates;
mod closing;
mod epochs;
pub(crate) mod full_leader;
pub(crate) mod hold;
mod lanes;
pub(crate) mod leader_transfer;
pub(crate) mod liveness;
pub(crate) mod moves;
pub(crate) mod parked;
pub(crate) mod plan;
pub(crate) mod planner;
mod preferred_leader;
mod removal;
pub(crate) mod sizes;
pub(crate) mod stalls;
pub(crate) mod survey;
mod sweep;

use closing::ClosingReporter;
use hold::RestoreHold;
use lanes::OpenLane;
use removal::RemovalReason;
use sweep::PlacementSweep;

/// Pause before asking the other replicas for a snapshot again.
const STATE_PAUSE: Duration = Duration::from_millis(500);

/// The state of the task that follows the catalog.
pub(crate) struct PlacementTask {
    catalog: Arc<CatalogView>,
    groups: Arc<Groups>,
    polls: Arc<LongPolls>,
    accounts: Arc<AccountLimiter>,
    hold: RestoreHold,
    /// Replicas left by an earlier run or parked by this one. `groups` lists the open ones.
    closed_on_disk: BTreeSet<GroupId>,
    /// Replicas that this run has opened. If one closes again, it must not be mistaken for a new
    /// group.
    used: BTreeSet<GroupId>,
    /// Whether the local catalog has caught up. An earlier run may have removed a replica after a
    /// deletion or move that this catalog has not applied yet. Until it catches up, only replicas
    /// on disk are opened, and only deleted ones are closed.
    is_current: bool,
    /// Replicas queued for opening.
    open_queue: BTreeMap<OpenLane, VecDeque<GroupId>>,
    opening: JoinSet<(GroupId, Result<(), OpenError>)>,
    in_progress: BTreeSet<(OpenLane, GroupId)>,
    /// New or parked groups that have work to do and prefer this node as leader.
    to_lead: BTreeSet<GroupId>,
    /// Replicas whose group was deleted or has moved away.
    to_remove: BTreeSet<(RemovalReason, GroupId)>,
    /// Groups that have not found a source for their snapshot yet, or no room to be opened.
    waiting: BTreeSet<GroupId>,
    /// The progress of the sweep over all groups.
    sweep: PlacementSweep,
    /// Pending reports to the catalog.
    reports: ClosingReporter,
}

/// Follows the catalog until `stop`.
///
/// # Errors
/// If the log or the checkpoints of this node fail.
pub(crate) async fn follow(
    catalog: Arc<CatalogView>,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    polls: Arc<LongPolls>,
    hold: RestoreHold,
    internal: InternalClient,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut placement = PlacementTask::new(&catalog, &groups, polls, hold, internal).await?;
    let mut applied = catalog.group().replica().applied();
    let mut seen = None;
    let wakes_on = |wake| matches!(wake, WorkerWake::Placement(_) | WorkerWake::MoveTask(_));
    let mut listener = groups.listen(wakes_on);
    let mut replica_requests =
        groups.replica_requests().context("another task opens and closes replicas")?;
    let mut current = std::pin::pin!(catalog.catch_up(Duration::MAX));
    let mut retries = groups.retries();
    let mut retry = tokio::time::interval(STATE_PAUSE);
    retry.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        applied.mark_unchanged();
        let version = catalog.read(|c| c.version());
        if seen != Some(version) {
            seen = Some(version);
            catalog.read(|c| placement.hold.update(c));
            set_addresses(&peers, &catalog);
        }
        tokio::select! {
            // Stopping comes first. A busy catalog must not keep waiting groups closed.
            biased;
            () = stop.cancelled() => return Ok(()),
            caught_up = &mut current, if !placement.is_current => {
                if caught_up.is_err() {
                    return Ok(());
                }
                placement.is_current = true;
                placement.sweep = PlacementSweep::full();
            }
            Some(request) = replica_requests.recv() => placement.handle_request(request).await?,
            Some(opened) = placement.opening.join_next() => {
                placement.opened(opened?).await?;
                placement.open_some();
            }
            changed = retries.changed() => {
                changed?;
                placement.sweep = PlacementSweep::full();
            }
            _ = retry.tick(), if !placement.waiting.is_empty() || placement.reports.is_late() => {
                let waiting = std::mem::take(&mut placement.waiting);
                placement.change(&waiting).await;
            }
            heard = listener.next_reason() => match heard {
                WakeReason::These(these) => placement.change(&these).await,
                WakeReason::Any => placement.sweep = PlacementSweep::full(),
                WakeReason::Routine => placement.sweep.start_routine(),
            },
            changed = applied.changed() => if changed.is_err() { return Ok(()) },
            () = std::future::ready(()), if placement.sweep.page().is_some() => {}
            () = consume_budget(), if !placement.to_remove.is_empty() => {
                placement.remove_next().await?;
            }
        }
        placement.sweep_page().await;
    }
}

/// Has each replica that is placed here check what it may have lost with the end of the log.
///
/// # Errors
/// If the log of this node fails.
pub(crate) async fn resolve_doubt(catalog: &CatalogView, groups: &Groups) -> anyhow::Result<()> {
    if catalog.catch_up(Duration::MAX).await.is_err() {
        return Ok(());
    }
    let nodes = |id| match id {
        GroupId::CATALOG => Some(Vec::new()),
        id => {
            catalog.read(|c| c.group(id).map(replicas)).filter(|it| it.contains(&groups.node_id()))
        }
    };
    let all = catalog.read(|c| c.groups().map(|record| GroupId(record.group_id)).collect());
    Ok(groups.end_doubt([vec![GroupId::CATALOG], all].concat(), nodes).await?)
}

/// Updates the peers' addresses from the catalog.
fn set_addresses(peers: &Peers, catalog: &CatalogView) {
    for node in catalog.nodes() {
        if node.node_id != catalog.group().node_id().0 {
            peers.set_address(NodeId(node.node_id), &node.peer_address);
        }
    }
}

impl PlacementTask {
    async fn new(
        catalog: &Arc<CatalogView>,
        groups: &Arc<Groups>,
        polls: Arc<LongPolls>,
        hold: RestoreHold,
        internal: InternalClient,
    ) -> anyhow::Result<PlacementTask> {
        groups.restore_parked();
        Ok(PlacementTask {
            closed_on_disk: groups.on_disk().await?,
            used: BTreeSet::new(),
            catalog: catalog.clone(),
            groups: groups.clone(),
            polls,
            accounts: internal.router.accounts().clone(),
            hold,
            is_current: false,
            open_queue: BTreeMap::new(),
            opening: JoinSet::new(),
            in_progress: BTreeSet::new(),
            to_lead: BTreeSet::new(),
            to_remove: BTreeSet::new(),
            waiting: BTreeSet::new(),
            sweep: PlacementSweep::full(),
            reports: ClosingReporter::new(internal),
        })
    }

    /// Reconciles these groups with their catalog records.
    async fn change(&mut self, these: &BTreeSet<GroupId>) {
        self.queue_removals(these);
        self.close_superseded(these).await;
        self.queue_placed(these);
        self.open_some();
        self.report_closed();
    }
}
