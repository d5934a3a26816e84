//! The link of a node is slow, in both directions.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};
use crate::target::LinkImpairment;

pub(super) const RATE: ChaosFault = ChaosFault {
    name: "rate",
    description: "a rate limit on the link of a node",
    duration_s: 4..10,
    heals_s: 4,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let kbit = *context.rng.pick(&[256, 1_000, 8_000]);
    let hit = stage.led_by(&[node]).await;
    stage.target.shape(node, LinkImpairment::Rate { kbit }).await?;
    context.record_start(format!("the link of node {node} has {kbit} kbit/s"), hit);
    context.wait_for_end().await;
    stage.target.unshape(node).await?;
    stage.await_ready(&[node]).await
}
