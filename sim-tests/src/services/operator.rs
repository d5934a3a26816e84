//! An operator that drains a node, waits until it is empty or a timeout passes, and cancels the
//! drain. It also transfers leaderships. With more nodes than replicas, groups move constantly, and
//! return to nodes that have discarded them.

use std::sync::Arc;
use std::time::Duration;

use node::admin::pb;
use node::admin::pb::admin_client::AdminClient;
use tonic::transport::Channel;

use super::{Workload, WorkloadContext, pause};
use crate::now::now;
use crate::world::SimNet;
use crate::world::names::{self, PEER_PORT};

pub(super) const OPERATOR: Workload = Workload {
    name: "operator",
    // It is never drawn among the others: see `scenario`.
    weight: 0,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

/// How long one call may take.
pub(super) const CALL_MAX: Duration = Duration::from_secs(4);
/// A node keeps what it has by then.
const TIMEOUT: Duration = Duration::from_secs(15);
/// At the end it is told for so long that it may have replicas again, or another one is.
const ATTEMPTS_MAX: usize = 40;

async fn run(mut context: WorkloadContext) -> anyhow::Result<()> {
    while context.is_loading() {
        let node = context.rng.range(1..context.setting.nodes + 1);
        if context.rng.percent(30) {
            transfer(&mut context, node).await;
        } else {
            drain(&mut context, node).await;
        }
        pause(&mut context.rng, 2_000).await;
    }
    Ok(())
}

async fn drain(context: &mut WorkloadContext, node: u64) {
    context.phase(&format!("drains node {node}"));
    if !order(context, node, true).await {
        return;
    }
    let until = now() + TIMEOUT;
    while now() < until && context.is_loading() && !is_empty(context, node).await {
        pause(&mut context.rng, 1_000).await;
    }
    context.phase(&format!("puts node {node} back"));
    for _ in 0..ATTEMPTS_MAX {
        if order(context, node, false).await {
            return;
        }
        pause(&mut context.rng, 2_000).await;
    }
}

/// Whether some node took the order.
async fn order(context: &mut WorkloadContext, node: u64, drain: bool) -> bool {
    let via_node = context.rng.range(1..context.setting.nodes + 1);
    let Some(mut admin) = admin(via_node).await else {
        return false;
    };
    let request = pb::DrainRequest { node, drain };
    let answer = tokio::time::timeout(CALL_MAX, admin.drain(request)).await;
    matches!(answer, Ok(Ok(_)))
}

async fn is_empty(context: &mut WorkloadContext, node: u64) -> bool {
    let via_node = context.rng.range(1..context.setting.nodes + 1);
    let Some(status) = status(via_node).await else {
        return false;
    };
    status.nodes.iter().any(|line| line.id == node && line.placed == 0)
}

/// Has another node lead some group.
async fn transfer(context: &mut WorkloadContext, via_node: u64) {
    context.phase("has another node lead");
    let Some(status) = status(via_node).await.filter(|status| !status.groups.is_empty()) else {
        return;
    };
    let group = context.rng.pick(&status.groups).clone();
    if group.replicas.is_empty() {
        return;
    }
    let node = *context.rng.pick(&group.replicas);
    let request = pb::TransferRequest { group: group.id, node };
    if let Some(mut admin) = admin(via_node).await {
        // It may have moved meanwhile.
        let _ = tokio::time::timeout(CALL_MAX, admin.transfer(request)).await;
    }
}

pub(super) async fn status(via_node: u64) -> Option<pb::ClusterStatus> {
    let mut admin = admin(via_node).await?;
    let via_node = tokio::time::timeout(CALL_MAX, admin.status(pb::StatusRequest {})).await;
    Some(via_node.ok()?.ok()?.into_inner())
}

/// A way to a node's admin service, on a connection of its own.
pub(super) async fn admin(node: u64) -> Option<AdminClient<Channel>> {
    let address = format!("{}:{PEER_PORT}", names::node(node));
    let connecting = raft::peers::connect(Arc::new(SimNet), &address);
    let channel = tokio::time::timeout(CALL_MAX, connecting).await.ok()?.ok()?;
    Some(AdminClient::new(channel))
}
