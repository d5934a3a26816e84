//! Packets to and from a node get lost.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};
use crate::target::LinkImpairment;

pub(super) const LOSS: ChaosFault = ChaosFault {
    name: "loss",
    description: "loss of packets to and from a node",
    duration_s: 4..10,
    heals_s: 3,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let permille = *context.rng.pick(&[20, 100, 300]);
    let hit = stage.led_by(&[node]).await;
    stage.target.shape(node, LinkImpairment::Loss { permille }).await?;
    context.record_start(format!("{permille} of 1000 packets of node {node} get lost"), hit);
    context.wait_for_end().await;
    stage.target.unshape(node).await?;
    stage.await_ready(&[node]).await
}
