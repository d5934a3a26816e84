//! A node's disk is slow.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const DISK_SLOW: SimFault = SimFault {
    name: "disk_slow",
    percent: 30,
    times_max: 6,
    duration_ms: 500..8_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    let delay = Duration::from_millis(rng.range(5..250));
    stage.host(node).faults.set_disk_delay(delay);
    OngoingFault::new(format!("the disk of node {node} takes {delay:?} a round"), move |stage| {
        stage.host(node).faults.set_disk_delay(Duration::ZERO);
    })
}
