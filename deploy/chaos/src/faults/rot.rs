//! The disk of a node is bad: bits flip in its log, its checkpoints or its bodies, or a file loses
//! its end. The node may go on if it can repair the damage from others, or refuse to start. If it
//! rejects, an operator gives it an empty disk and a new number, and takes the old number out of
//! the cluster.
//!
//! One node at a time: what is on a majority must survive it.

use std::rc::Rc;
use std::time::Duration;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

/// A node that is not ready so long after its start does not come back with this disk.
const TIMEOUT: Duration = Duration::from_secs(15);

pub(super) const ROT: ChaosFault = ChaosFault {
    name: "rot",
    description: "a node is killed, and bits of its files flip or a file loses its end",
    duration_s: 1..4,
    heals_s: 30,
    once: false,
    spares_majority: true,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    let node = context.node(&stage);
    let hit = stage.led_by(&[node]).await;
    let description = stage.target.corrupt(node, &mut context.rng).await?;
    context.record_start(format!("node {node} is killed; {description}"), hit);
    context.wait_for_end().await;
    stage.target.start(node).await?;
    let back = stage.target.await_ready(node);
    if tokio::time::timeout(TIMEOUT, back).await.is_err() {
        let rejection = stage.target.replace_disk(node).await?;
        stage
            .journal
            .note(format!("node {node} gets an empty disk and a new number; it said: {rejection}"));
    }
    stage.target.expect_healthy(node)?;
    stage.await_ready(&stage.target.members()).await
}
