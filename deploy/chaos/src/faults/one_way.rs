//! Some nodes do not hear others any more, who still hear them.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const ONE_WAY: ChaosFault = ChaosFault {
    name: "one_way",
    description: "one-way partition between two groups of nodes",
    duration_s: 3..10,
    heals_s: 4,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let (from, to) = context.two_sides(&stage);
    let hit = stage.led_by(&from).await;
    let pairs = stage.one_way(&from, &to);
    stage.cut(&pairs).await?;
    context.record_start(format!("nothing passes from nodes {from:?} to {to:?}"), hit);
    context.wait_for_end().await;
    stage.heal(&pairs).await?;
    stage.await_ready(&stage.target.members()).await
}
