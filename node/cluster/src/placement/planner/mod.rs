//! Decides where to place groups. It runs on the catalog's leader, and the groups' leaders carry
//! out the moves (`moves.rs`).

use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use raft::command::catalog::CatalogOp;
use raft::command::cluster::{EnterEpoch, MoveGroup};
use raft::groups::Groups;
use raft::peers::Peers;
use raft::types::NodeId;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::liveness::LastResponses;
use super::plan::{MoveLimits, PlacedGroup};
use super::stalls::StallTracker;
use super::survey::PlacementSurvey;

mod cluster;
mod idle;
mod status;

use cluster::ClusterLayout;
pub(crate) use cluster::{groups, nodes};
use idle::{IdleCheck, PlanInputs};
pub(crate) use status::PlannerStatus;

/// Interval between checks of the nodes.
const INTERVAL: Duration = Duration::from_secs(1);
/// Moves that may always run at once, however large their groups are.
const MOVES_FEW: usize = 4;
/// More moves may run while a node could send all their bytes in this time.
const MOVES_SPAN: Duration = Duration::from_secs(8);
/// The bytes of all running moves, if snapshots have no rate limit.
const MOVES_BYTES: u64 = 256 << 20;
/// Concurrent commands to the catalog. They share log entries.
const COMMANDS_AT_ONCE: usize = 64;

/// The planner's settings.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PlannerPolicy {
    /// Replicas of each group.
    pub replicas: u32,
    /// A node that is silent for this long gets no new replicas, and its replicas move elsewhere.
    pub replace_after: Duration,
    /// Each node's snapshot send rate, in bytes per second. 0 means unlimited.
    pub snapshot_bytes_per_second: u64,
}

impl PlannerPolicy {
    /// The limits on concurrent moves.
    fn bounds(&self) -> MoveLimits {
        let bytes = match self.snapshot_bytes_per_second {
            0 => MOVES_BYTES,
            rate => rate.saturating_mul(MOVES_SPAN.as_secs()),
        };
        MoveLimits { groups_min: MOVES_FEW, bytes }
    }
}

/// The planner's dependencies.
pub(crate) struct Planner {
    /// The planner's settings.
    pub policy: PlannerPolicy,
    /// Provides the nodes and groups.
    pub catalog: Arc<CatalogView>,
    /// Provides the sizes of the groups that this node leads.
    pub groups: Arc<Groups>,
    /// Connections for querying the other nodes.
    pub peers: Arc<Peers>,
    /// Sends commands to the catalog.
    pub internal: InternalClient,
    /// The progress of the moves that this node carries out.
    pub stalls: Arc<StallTracker>,
    /// Publishes the planner's findings.
    pub planner_status: Arc<PlannerStatus>,
}

/// State gathered since this node became the catalog's leader.
struct Watch {
    liveness: LastResponses,
    survey: PlacementSurvey,
    idle: Option<IdleCheck>,
}

/// Runs the planner until `stop`.
///
/// # Errors
/// If planning panics.
pub(crate) async fn run(planner: Planner, stop: CancellationToken) -> anyhow::Result<()> {
    let mut interval = planner.groups.cadence().every(INTERVAL);
    let mut watch = None;
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        if !planner.catalog.group().leads_with_lease() {
            watch = None;
            planner.planner_status.clear();
            continue;
        }
        planner.enter_epoch().await;
        let watch = watch.get_or_insert_with(|| planner.watch());
        let inputs = planner.check_nodes(watch).await;
        if watch.idle.as_ref().is_none_or(|rest| !rest.can_stay_idle(&inputs)) {
            stop.run_until_cancelled(planner.plan_groups(watch, inputs)).await.transpose()?;
        }
    }
    Ok(())
}

impl Planner {
    fn watch(&self) -> Watch {
        Watch {
            liveness: LastResponses::default(),
            survey: PlacementSurvey::new(
                self.groups.clone(),
                self.peers.clone(),
                self.stalls.clone(),
            ),
            idle: None,
        }
    }

    async fn check_nodes(&self, watch: &mut Watch) -> PlanInputs {
        let Watch { liveness, survey, .. } = watch;
        let version = self.catalog.read(|c| c.version());
        liveness.update(&self.catalog);
        let node_id = self.catalog.group().node_id();
        let nodes = nodes(
            &self.catalog,
            |node| liveness.is_dead(node, self.policy.replace_after),
            |node| node == node_id || liveness.is_reachable(node),
        );
        survey.take_answers().await;
        survey.start_round(nodes.iter().map(|node| NodeId(node.id)));
        PlanInputs { nodes, version, resized: survey.resized() }
    }

    async fn plan_groups(&self, watch: &mut Watch, inputs: PlanInputs) -> std::io::Result<()> {
        let began = Instant::now();
        let cluster =
            ClusterLayout::read(&self.catalog, inputs.nodes.clone(), &mut watch.survey).await;
        let PlannerPolicy { replicas, .. } = self.policy;
        let bounds = self.policy.bounds();
        // On another thread, so that no request waits for it.
        let decide = move || cluster.decide(replicas, bounds);
        let decision = self.peers.env().io.compute(decide).await?;
        // While a node is missing, groups may lose their majority.
        let are_reachable = inputs.nodes.iter().all(|node| node.is_reachable || !node.is_open);
        let is_settled = !decision.is_moving && decision.stuck.is_empty();
        let is_final = are_reachable && is_settled && decision.planned.is_some();
        watch.survey.include_parked(!is_final);
        watch.idle =
            (!decision.is_moving).then(|| IdleCheck::begin(inputs, began.elapsed(), is_final));
        self.planner_status.set(decision.planned, decision.stuck);
        self.submit(decision.changes).await;
        Ok(())
    }

    /// Records the new epoch after the catalog was recovered without its majority. This must be the
    /// epoch's first command. Otherwise an operator's or client's next command would act on the old
    /// state.
    async fn enter_epoch(&self) {
        let epoch = self.catalog.group().epoch().unwrap_or(0);
        if self.catalog.read(|c| c.epoch()) < epoch {
            let enter = CatalogOp::EnterEpoch(EnterEpoch { epoch });
            if let Err(error) = self.internal.catalog(enter).await {
                tracing::debug!(%error, "the catalog has not entered its new epoch yet");
            }
        }
    }

    /// Sends the new placements to the catalog.
    async fn submit(&self, changes: Vec<PlacedGroup>) {
        let moves = futures::stream::iter(changes).map(async |change| {
            let change = MoveGroup {
                group_id: change.id,
                version: change.version,
                replicas: change.replicas,
            };
            let (group, replicas) = (change.group_id, &change.replicas);
            tracing::info!(group, ?replicas, "moving a group");
            if let Err(error) = self.internal.catalog(CatalogOp::MoveGroup(change)).await {
                tracing::debug!(%error, "the catalog was not told where a group is to live");
            }
        });
        moves.buffer_unordered(COMMANDS_AT_ONCE).collect::<()>().await;
    }
}
