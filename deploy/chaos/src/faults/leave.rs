//! A node is drained and taken out of the cluster for good. If the cluster has no more nodes than
//! founded it, another one joins first.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const LEAVE: ChaosFault = ChaosFault {
    name: "leave",
    description: "a node is drained and removed, after another one has joined if need be",
    duration_s: 0..1,
    heals_s: 25,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    stage.target.can_leave().await?;
    let joined = if stage.target.members().len() as u64 <= stage.bootstrap_members {
        let node = stage.target.join().await?;
        stage.await_ready(&[node]).await?;
        Some(node)
    } else {
        None
    };
    let node = stage.target.node_to_remove(&mut context.rng, joined);
    let description =
        joined.map_or_else(String::new, |joined| format!(", after node {joined} has joined"));
    context.record_start(
        format!("node {node} is drained and removed{description}"),
        stage.led_by(&[node]).await,
    );
    stage.target.leave(node).await?;
    context.wait_for_end().await;
    stage.await_ready(&stage.target.members()).await
}
