//! A node is cut off from the clients, while the other nodes reach it.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const HIDE: ChaosFault = ChaosFault {
    name: "hide",
    description: "two-way partition between a node and the clients",
    duration_s: 2..8,
    heals_s: 3,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let pairs = stage.both_ways(&[node], &[crate::target::CLIENTS]);
    stage.cut(&pairs).await?;
    context.record_start(format!("node {node} is cut off from the clients"), Vec::new());
    context.wait_for_end().await;
    stage.heal(&pairs).await?;
    stage.await_ready(&[node]).await
}
