//! A node's sync fails (EIO from fdatasync). The node must stop, and then loses power. The data of
//! the failed sync may or may not survive.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const SYNC_ERROR: SimFault = SimFault {
    name: "sync_error",
    percent: 20,
    times_max: 3,
    duration_ms: 50..3_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.host(node).faults.set_sync_fails(true);
    OngoingFault::new(format!("the disk of node {node} fails to sync"), move |stage| {
        stage.power_loss(node);
        stage.host(node).faults.set_sync_fails(false);
        stage.start(node);
    })
}
