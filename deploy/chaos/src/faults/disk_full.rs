//! The disk of one node is full. The node may stop, saying why; once there is room it starts again.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const DISK_FULL: ChaosFault = ChaosFault {
    name: "disk_full",
    description: "a full disk under one node",
    duration_s: 15..30,
    heals_s: 6,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = stage.target.small_disk()?;
    let hit = stage.led_by(&[node]).await;
    stage.target.fill_disk(node).await?;
    context.record_start(format!("the disk of node {node} is full"), hit);
    context.wait_for_end().await;
    stage.target.free_disk(node).await?;
    stage.await_ready(&[node]).await
}
