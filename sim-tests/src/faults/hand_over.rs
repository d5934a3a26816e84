//! A node shuts down gracefully, transfers its leaderships, and restarts.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const HAND_OVER: SimFault = SimFault {
    name: "hand_over",
    percent: 40,
    times_max: 10,
    duration_ms: 50..100,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.request_shutdown(node);
    OngoingFault::new(format!("node {node} is asked to end"), |_| {})
}
