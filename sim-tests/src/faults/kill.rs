//! A node's process is killed (kill -9) and restarts. The operating system keeps what it wrote.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const KILL: SimFault = SimFault {
    name: "kill",
    percent: 50,
    times_max: 30,
    duration_ms: 50..4_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.kill(node);
    OngoingFault::new(format!("node {node} is killed"), move |stage| stage.start(node))
}
