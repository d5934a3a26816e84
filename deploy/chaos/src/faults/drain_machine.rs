//! Kubernetes: the machine under a pod is drained, as for its maintenance, and given back.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const DRAIN_MACHINE: ChaosFault = ChaosFault {
    name: "drain_machine",
    description: "kubectl drain of the machine under a node, and uncordon",
    duration_s: 5..15,
    heals_s: 30,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let hit = stage.led_by(&[node]).await;
    let machine = stage.target.machine(node).await?;
    context.record_start(format!("{machine}, the machine under node {node}, is drained"), hit);
    let drained = stage.target.drain_machine(&machine).await;
    context.wait_for_end().await;
    stage.target.uncordon_machine(&machine).await?;
    drained?;
    stage.await_ready(&stage.target.members()).await
}
