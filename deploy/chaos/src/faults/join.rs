//! A further node starts and joins.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const JOIN: ChaosFault = ChaosFault {
    name: "join",
    description: "a further node joins",
    duration_s: 0..1,
    heals_s: 10,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = stage.target.join().await?;
    context.record_start(format!("node {node} joins"), Vec::new());
    stage.await_ready(&[node]).await?;
    context.wait_for_end().await;
    Ok(())
}
