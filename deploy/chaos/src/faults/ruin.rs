//! Most nodes lose their disks: what was acknowledged is gone. No seed draws it. A judge who has
//! nothing to say after it is blind.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const RUIN: ChaosFault = ChaosFault {
    name: "ruin",
    description: "most nodes lose their data: proves that the judge sees it, never drawn",
    duration_s: 1..2,
    heals_s: 5,
    once: true,
    spares_majority: false,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let mut nodes = stage.target.members();
    nodes.truncate(nodes.len() / 2 + 1);
    let hit = stage.led_by(&nodes).await;
    stage.target.wipe(&nodes).await?;
    context.record_start(format!("nodes {nodes:?} lose their data"), hit);
    context.wait_for_end().await;
    for node in &nodes {
        stage.target.start(*node).await?;
    }
    Ok(())
}
