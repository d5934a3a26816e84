//! All disks are above their hard watermark at once. Writes are throttled until there is space
//! again, and everything else keeps working.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const DISKS_NEARLY_FULL: SimFault = SimFault {
    name: "disks_nearly_full",
    percent: 20,
    times_max: 3,
    duration_ms: 500..10_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, _: Rng) -> OngoingFault {
    set(stage, true);
    let description = "the disks of all nodes are nearly full".to_owned();
    OngoingFault::new(description, |stage| set(stage, false))
}

fn set(stage: &SimStage, full: bool) {
    for node in 1..=stage.cluster.nodes {
        stage.host(node).faults.set_disk_nearly_full(full);
    }
}
