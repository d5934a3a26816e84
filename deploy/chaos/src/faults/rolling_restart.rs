//! One node after the other is asked to end, and started again as soon as it has; the next one
//! follows once it is ready.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const ROLLING_RESTART: ChaosFault = ChaosFault {
    name: "rolling_restart",
    description: "all nodes are restarted politely, one after the other",
    duration_s: 0..1,
    heals_s: 20,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let nodes = stage.target.members();
    context
        .record_start(format!("a rolling restart of nodes {nodes:?}"), stage.led_by(&nodes).await);
    for node in nodes {
        if context.interrupted() {
            break;
        }
        stage.target.restart(node).await?;
        stage.await_ready(&[node]).await?;
    }
    context.wait_for_end().await;
    Ok(())
}
