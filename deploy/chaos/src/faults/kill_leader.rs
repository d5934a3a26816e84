//! The leader of a queue dies (SIGKILL) and starts again.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const KILL_LEADER: ChaosFault = ChaosFault {
    name: "kill_leader",
    description: "SIGKILL of the node that leads a queue of the steady load",
    duration_s: 3..6,
    heals_s: 4,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let (queue, node) = stage.any_leader(&mut context).await?;
    let hit = stage.led_by(&[node]).await;
    stage.target.kill(node).await?;
    context.record_start(format!("node {node}, the leader of {queue}, is killed"), hit);
    context.wait_for_end().await;
    stage.target.start(node).await?;
    stage.await_ready(&[node]).await
}
