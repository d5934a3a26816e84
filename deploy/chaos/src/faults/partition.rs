//! The nodes fall into two parts that do not hear of each other; clients reach both.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const PARTITION: ChaosFault = ChaosFault {
    name: "partition",
    description: "two-way partition between two groups of nodes",
    duration_s: 3..10,
    heals_s: 4,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let (one, other) = context.two_sides(&stage);
    let fewer = if one.len() < other.len() { &one } else { &other };
    let hit = stage.led_by(fewer).await;
    let pairs = stage.both_ways(&one, &other);
    stage.cut(&pairs).await?;
    context.record_start(format!("nodes {one:?} and {other:?} are cut off from each other"), hit);
    context.wait_for_end().await;
    stage.heal(&pairs).await?;
    stage.await_ready(&stage.target.members()).await
}
