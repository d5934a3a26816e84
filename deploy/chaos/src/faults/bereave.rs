//! All nodes die, and one goes on without the others by `unsafe-recover`, catalog and queues alike.
//! Then the others come back with what they had: they must give it up and join.
//!
//! What the lost majority alone had would be lost. So the clients are held first, and the survivor
//! has everything before the others die: the judge's rules hold unchanged, calls that clients
//! repeat afterwards included.

use std::rc::Rc;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

pub(super) const BEREAVE: ChaosFault = ChaosFault {
    name: "bereave",
    description: "one node goes on alone by unsafe-recover; the others come back with old data",
    duration_s: 2..6,
    heals_s: 90,
    once: false,
    spares_majority: false,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    stage.target.can_recover().await?;
    let nodes = stage.target.members();
    let survivor = context.node(&stage);
    let others = stage.others(survivor);
    let hit = stage.led_by(&nodes).await;
    context.record_start(
        format!("nodes {others:?} are lost, and node {survivor} goes on without them"),
        hit,
    );
    stage.hold_clients(true)?;
    let recovered = recover(&stage, &nodes, survivor).await;
    // They must come to their end in any case.
    stage.hold_clients(false)?;
    recovered?;
    context.wait_for_end().await;
    for node in &others {
        stage.target.start(*node).await?;
    }
    stage.await_ready(&nodes).await
}

async fn recover(stage: &ChaosStage, nodes: &[u64], survivor: u64) -> anyhow::Result<()> {
    stage.await_caught_up(survivor).await?;
    for node in nodes {
        stage.target.kill(*node).await?;
    }
    stage.target.recover_catalog(survivor).await?;
    stage.target.start(survivor).await?;
    stage.await_ready(&[survivor]).await?;
    stage.target.recover_groups(survivor).await
}
