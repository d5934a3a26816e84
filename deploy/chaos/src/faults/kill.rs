//! A node's process dies (SIGKILL) and starts again; what it wrote, the operating system keeps.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const KILL: ChaosFault = ChaosFault {
    name: "kill",
    description: "SIGKILL of a node, which starts again",
    duration_s: 1..6,
    heals_s: 4,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let hit = stage.led_by(&[node]).await;
    stage.target.kill(node).await?;
    context.record_start(format!("node {node} is killed"), hit);
    context.wait_for_end().await;
    stage.target.start(node).await?;
    stage.await_ready(&[node]).await
}
