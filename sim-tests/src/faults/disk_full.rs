//! A node's disk is full, and nothing can be added until space is freed.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const DISK_FULL: SimFault = SimFault {
    name: "disk_full",
    percent: 20,
    times_max: 3,
    duration_ms: 500..8_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.host(node).faults.set_disk_full(true);
    OngoingFault::new(format!("the disk of node {node} is full"), move |stage| {
        stage.host(node).faults.set_disk_full(false);
    })
}
