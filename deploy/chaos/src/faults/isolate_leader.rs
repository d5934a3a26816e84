//! The leader of a queue is cut off from all other nodes, while clients reach it: it must not
//! answer as if it led.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const ISOLATE_LEADER: ChaosFault = ChaosFault {
    name: "isolate_leader",
    description: "two-way partition between the leader of a queue and all other nodes",
    duration_s: 3..8,
    heals_s: 4,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let (queue, node) = stage.any_leader(&mut context).await?;
    let hit = stage.led_by(&[node]).await;
    let others = stage.others(node);
    let pairs = stage.both_ways(&[node], &others);
    stage.cut(&pairs).await?;
    context.record_start(
        format!("node {node}, the leader of {queue}, is cut off from the other nodes"),
        hit,
    );
    context.wait_for_end().await;
    stage.heal(&pairs).await?;
    stage.await_ready(&stage.target.members()).await
}
