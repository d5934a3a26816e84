//! Makes this node's open groups what the catalog says: opens the replicas placed here, closes and
//! forgets those that are deleted or have moved away, and keeps the addresses of the other nodes.
//!
//! Beside it, [`moves`] changes the members of the groups that this node leads to those that the
//! catalog wants, and [`planner`], on the node that leads the catalog, decides where groups are to
//! live.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::long_polls::Polls;
use raft::group::OpenError;
use raft::groups::{Groups, WakeReason};
use raft::machine::Wake;
use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::task::JoinSet;
use tokio::task::coop::consume_budget;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

mod closing;
mod epochs;
pub(crate) mod full_leader;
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

use closing::Reports;
use lanes::Lane;
use removal::RemovalReason;
use sweep::Sweep;

/// Pause before the other replicas are asked again for a state that is not here.
const STATE_PAUSE: Duration = Duration::from_millis(500);

/// What follows the catalog.
pub(crate) struct Placement {
    catalog: Arc<CatalogView>,
    groups: Arc<Groups>,
    polls: Arc<Polls>,
    /// What an earlier run left, and what this one has parked. Of what is open, the list of open
    /// groups tells.
    left: BTreeSet<GroupId>,
    /// What this run has opened. If it is closed again, it must not pass for a new group.
    used: BTreeSet<GroupId>,
    /// Since a queue was deleted, or a group moved, an earlier run may have forgotten its replica,
    /// and this replica of the catalog the reason: until it is up to date, nothing is opened that
    /// is not on disk, and nothing but what was deleted is closed.
    is_current: bool,
    /// What is to be opened.
    placed: BTreeMap<Lane, VecDeque<GroupId>>,
    opening: JoinSet<(GroupId, Result<(), OpenError>)>,
    under_way: BTreeSet<(Lane, GroupId)>,
    /// Parked groups that have work to do, and that this node is to lead.
    to_lead: BTreeSet<GroupId>,
    /// Replicas whose group was deleted or has moved away.
    to_remove: BTreeSet<(RemovalReason, GroupId)>,
    /// Groups that found nobody yet who could give their state.
    waiting: BTreeSet<GroupId>,
    /// How far the look at all groups has got.
    sweep: Sweep,
    /// What the catalog has yet to be told of.
    reports: Reports,
}

/// Follows the catalog until `stop`.
///
/// # Errors
/// If the log or the checkpoints of this node fail.
pub(crate) async fn follow(
    catalog: Arc<CatalogView>,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    polls: Arc<Polls>,
    internal: InternalClient,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut placement = Placement::new(&catalog, &groups, polls, internal).await?;
    let mut applied = catalog.group().replica().applied();
    let mut seen = None;
    let hears = |wake| matches!(wake, Wake::Placement(_) | Wake::MoveTask(_));
    let mut listener = groups.listen(hears);
    let mut wishes = groups
        .replica_requests()
        .context("another task opens and closes replicas")?;
    let mut current = std::pin::pin!(catalog.catch_up(Duration::MAX));
    let mut retries = groups.retries();
    let mut retry = tokio::time::interval(STATE_PAUSE);
    retry.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        applied.mark_unchanged();
        let version = catalog.read(|c| c.version());
        if seen != Some(version) {
            seen = Some(version);
            set_addresses(&peers, &catalog);
        }
        tokio::select! {
            // The end comes first; a busy catalog must not keep waiting groups closed.
            biased;
            () = stop.cancelled() => return Ok(()),
            caught_up = &mut current, if !placement.is_current => {
                if caught_up.is_err() {
                    return Ok(());
                }
                placement.is_current = true;
                placement.sweep = Sweep::of_all();
            }
            Some(wish) = wishes.recv() => placement.grant(wish).await?,
            Some(opened) = placement.opening.join_next() => {
                placement.opened(opened?).await?;
                placement.open_some();
            }
            changed = retries.changed() => {
                changed?;
                placement.sweep = Sweep::of_all();
            }
            _ = retry.tick(), if !placement.waiting.is_empty() || placement.reports.is_late() => {
                let waiting = std::mem::take(&mut placement.waiting);
                placement.change(&waiting).await;
            }
            heard = listener.hear() => match heard {
                WakeReason::These(these) => placement.change(&these).await,
                WakeReason::Any => placement.sweep = Sweep::of_all(),
                WakeReason::Routine => placement.sweep.go_on(),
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

/// Has connections go to where the other nodes are now.
fn set_addresses(peers: &Peers, catalog: &CatalogView) {
    for node in catalog.nodes() {
        if node.node_id != catalog.group().me().0 {
            peers.set_address(NodeId(node.node_id), &node.peer_address);
        }
    }
}

impl Placement {
    async fn new(
        catalog: &Arc<CatalogView>,
        groups: &Arc<Groups>,
        polls: Arc<Polls>,
        internal: InternalClient,
    ) -> anyhow::Result<Placement> {
        groups.park_again();
        Ok(Placement {
            left: groups.on_disk().await?,
            used: BTreeSet::new(),
            catalog: catalog.clone(),
            groups: groups.clone(),
            polls,
            is_current: false,
            placed: BTreeMap::new(),
            opening: JoinSet::new(),
            under_way: BTreeSet::new(),
            to_lead: BTreeSet::new(),
            to_remove: BTreeSet::new(),
            waiting: BTreeSet::new(),
            sweep: Sweep::of_all(),
            reports: Reports::new(internal),
        })
    }

    /// Does what the catalog's records of these groups ask for.
    async fn change(&mut self, these: &BTreeSet<GroupId>) {
        self.look_for_gone(these);
        self.close_superseded(these).await;
        self.look_for_placed(these);
        self.open_some();
        self.report_closed();
    }
}
