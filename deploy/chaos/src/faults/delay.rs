//! Packets from and to a node take longer.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};
use crate::target::LinkImpairment;

pub(super) const DELAY: ChaosFault = ChaosFault {
    name: "delay",
    description: "delay of packets to and from a node",
    duration_s: 4..10,
    heals_s: 3,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let ms = *context.rng.pick(&[20, 100, 400]);
    let hit = stage.led_by(&[node]).await;
    stage.target.shape(node, LinkImpairment::Delay { ms }).await?;
    context.record_start(format!("packets of node {node} take {ms} ms longer"), hit);
    context.wait_for_end().await;
    stage.target.unshape(node).await?;
    stage.await_ready(&[node]).await
}
