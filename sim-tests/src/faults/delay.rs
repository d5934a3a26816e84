//! Messages between two nodes are delayed and reordered.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const DELAY: SimFault = SimFault {
    name: "delay",
    percent: 40,
    times_max: 10,
    duration_ms: 500..8_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let (a, b) = two_nodes(stage, &mut rng);
    let latency = Duration::from_millis(rng.range(20..400));
    let default_latency = stage.cluster.latency_max;
    stage.delay(a, b, latency);
    OngoingFault::new(
        format!("messages between nodes {a} and {b} take up to {latency:?}"),
        move |stage| {
            stage.delay(a, b, default_latency);
        },
    )
}

/// Two different nodes.
pub(super) fn two_nodes(stage: &SimStage, rng: &mut Rng) -> (u64, u64) {
    let a = stage.any_node(rng);
    let step = rng.range(1..stage.cluster.nodes);
    (a, (a - 1 + step) % stage.cluster.nodes + 1)
}
