//! All nodes die at once (SIGKILL) and start again. Nothing can be served meanwhile, and nothing
//! may be lost.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const BLACKOUT: ChaosFault = ChaosFault {
    name: "blackout",
    description: "SIGKILL of all nodes at once",
    duration_s: 1..4,
    heals_s: 6,
    once: false,
    spares_majority: false,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let nodes = stage.target.members();
    let hit = stage.led_by(&nodes).await;
    for node in &nodes {
        stage.target.kill(*node).await?;
    }
    context.record_start("all nodes are killed".to_owned(), hit);
    context.wait_for_end().await;
    for node in &nodes {
        stage.target.start(*node).await?;
    }
    stage.await_ready(&nodes).await
}
