//! A node's process stands still (SIGSTOP): its connections stay open, it says nothing, and when it
//! goes on it believes that no time has passed. Half of the time it leads a queue of the steady
//! load.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const PAUSE: ChaosFault = ChaosFault {
    name: "pause",
    description: "SIGSTOP of a node",
    duration_s: 2..10,
    heals_s: 3,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = if context.rng.percent(50) && !context.has_node() {
        stage.any_leader(&mut context).await?.1
    } else {
        context.node(&stage)
    };
    let hit = stage.led_by(&[node]).await;
    stage.target.freeze(node).await?;
    context.record_start(format!("node {node} stands still"), hit);
    context.wait_for_end().await;
    stage.target.thaw(node).await?;
    stage.await_ready(&[node]).await
}
