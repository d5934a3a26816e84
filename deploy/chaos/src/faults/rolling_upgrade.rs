//! One node after the other ends and starts as the other version, while both versions serve.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const ROLLING_UPGRADE: ChaosFault = ChaosFault {
    name: "rolling_upgrade",
    description: "all nodes are upgraded to another version, one after the other",
    duration_s: 0..1,
    heals_s: 20,
    once: true,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let description = stage.target.begin_upgrade()?;
    let nodes = stage.target.members();
    context.record_start(
        format!("a rolling upgrade of nodes {nodes:?}{description}"),
        stage.led_by(&nodes).await,
    );
    stage.target.upgrade(&nodes).await?;
    context.wait_for_end().await;
    stage.await_ready(&nodes).await
}
