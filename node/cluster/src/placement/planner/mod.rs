//! Decides, on the node that leads the catalog, where groups are to live. What follows from that is
//! done by the groups' leaders (`moves.rs`).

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

use super::liveness::Liveness;
use super::plan::{Bounds, Placed};
use super::stalls::Stalls;
use super::survey::Survey;

mod cluster;
mod idle;
mod status;

use cluster::Cluster;
pub(crate) use cluster::{groups, nodes};
use idle::{IdleCheck, Inputs};
pub(crate) use status::PlannerStatus;

/// How often it looks at the nodes.
const INTERVAL: Duration = Duration::from_secs(1);
/// Moves that may always run at once, however large their groups are.
const MOVES_FEW: usize = 4;
/// More moves may run while a node could send all their bytes in this time.
const MOVES_SPAN: Duration = Duration::from_secs(8);
/// The bytes of all running moves, if snapshots have no rate limit.
const MOVES_BYTES: u64 = 256 << 20;
/// Commands that the catalog is given at a time: they share entries of its log.
const TOLD_AT_ONCE: usize = 64;

/// How it decides.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Policy {
    /// Replicas of each group.
    pub replicas: u32,
    /// A node that was not heard of for so long gets nothing any more, and what it has is placed
    /// elsewhere.
    pub replace_after: Duration,
    /// What a node may send of states, in bytes a second; 0 for no bound.
    pub snapshot_bytes_per_second: u64,
}

impl Policy {
    /// How much may be on its way at a time.
    fn bounds(&self) -> Bounds {
        let bytes = match self.snapshot_bytes_per_second {
            0 => MOVES_BYTES,
            rate => rate.saturating_mul(MOVES_SPAN.as_secs()),
        };
        Bounds {
            few: MOVES_FEW,
            bytes,
        }
    }
}

/// What it needs to know and to reach.
pub(crate) struct Planner {
    /// How it decides.
    pub policy: Policy,
    /// Knows what there is.
    pub catalog: Arc<CatalogView>,
    /// Knows how large the groups are that this node leads.
    pub groups: Arc<Groups>,
    /// Ask the other nodes.
    pub peers: Arc<Peers>,
    /// Tells the catalog.
    pub internal: InternalClient,
    /// Knows how the moves get on that this node carries out.
    pub stalls: Arc<Stalls>,
    /// Shows what it found.
    pub outlook: Arc<PlannerStatus>,
}

/// What it knows since this node began to lead the catalog.
struct Watch {
    liveness: Liveness,
    survey: Survey,
    rest: Option<IdleCheck>,
}

/// Decides until `stop`.
///
/// # Errors
/// If planning panics.
pub(crate) async fn run(planner: Planner, stop: CancellationToken) -> anyhow::Result<()> {
    let mut interval = planner.groups.cadence().every(INTERVAL);
    let mut watch = None;
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        if !planner.catalog.group().leads_with_lease() {
            watch = None;
            planner.outlook.clear();
            continue;
        }
        planner.enter_epoch().await;
        let watch = watch.get_or_insert_with(|| planner.watch());
        let inputs = planner.look_at_nodes(watch).await;
        if watch.rest.as_ref().is_none_or(|rest| !rest.lasts(&inputs)) {
            stop.run_until_cancelled(planner.look_at_groups(watch, inputs))
                .await
                .transpose()?;
        }
    }
    Ok(())
}

impl Planner {
    fn watch(&self) -> Watch {
        Watch {
            liveness: Liveness::default(),
            survey: Survey::new(self.groups.clone(), self.peers.clone(), self.stalls.clone()),
            rest: None,
        }
    }

    async fn look_at_nodes(&self, watch: &mut Watch) -> Inputs {
        let Watch {
            liveness, survey, ..
        } = watch;
        let version = self.catalog.read(|c| c.version());
        liveness.look(&self.catalog);
        let me = self.catalog.group().me();
        let nodes = nodes(
            &self.catalog,
            |node| liveness.is_dead(node, self.policy.replace_after),
            |node| node == me || liveness.is_there(node),
        );
        survey.take_answers().await;
        survey.ask(nodes.iter().map(|node| NodeId(node.id)));
        Inputs {
            nodes,
            version,
            resized: survey.resized(),
        }
    }

    async fn look_at_groups(&self, watch: &mut Watch, inputs: Inputs) -> std::io::Result<()> {
        let began = Instant::now();
        let cluster = Cluster::read(&self.catalog, inputs.nodes.clone(), &mut watch.survey).await;
        let Policy { replicas, .. } = self.policy;
        let bounds = self.policy.bounds();
        // On another thread, so that no request waits for it.
        let decide = move || cluster.decide(replicas, bounds);
        let decision = self.peers.env().io.compute(decide).await?;
        // While a node is missing, groups may lose their majority.
        let are_there = inputs.nodes.iter().all(|node| node.is_there || !node.is_open);
        let is_settled = !decision.is_moving && decision.stuck.is_empty();
        let is_final = are_there && is_settled && decision.planned.is_some();
        watch.survey.include_parked(!is_final);
        watch.rest =
            (!decision.is_moving).then(|| IdleCheck::begin(inputs, began.elapsed(), is_final));
        self.outlook.set(decision.planned, decision.stuck);
        self.tell(decision.changes).await;
        Ok(())
    }

    /// The catalog may go on after it lost its majority. Its first command of the new epoch says
    /// so, and must not wait for what an operator or a client orders next: they would go by what
    /// was before.
    async fn enter_epoch(&self) {
        let epoch = self.catalog.group().epoch().unwrap_or(0);
        if self.catalog.read(|c| c.epoch()) < epoch {
            let enter = CatalogOp::EnterEpoch(EnterEpoch { epoch });
            if let Err(error) = self.internal.catalog(enter).await {
                tracing::debug!(%error, "the catalog has not entered its new epoch yet");
            }
        }
    }

    /// Tells the catalog where groups are to live.
    async fn tell(&self, changes: Vec<Placed>) {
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
        moves.buffer_unordered(TOLD_AT_ONCE).collect::<()>().await;
    }
}
