//! A rolling restart: each node in turn shuts down gracefully and restarts.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const ROLLING: SimFault = SimFault {
    name: "rolling",
    percent: 25,
    times_max: 2,
    duration_ms: 4_000..12_000,
    clock_slack: Duration::ZERO,
    begin,
};

/// The last restart comes this early in a cluster of any size, so that the run settles in time.
const SPAN_MAX: Duration = Duration::from_secs(10);

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let pause = Duration::from_millis(rng.range(500..2_500));
    let first = stage.any_node(&mut rng);
    let nodes = stage.cluster.nodes;
    let pause = pause.min(SPAN_MAX / (nodes as u32 - 1).max(1));
    for turn in 0..nodes {
        let node = (first - 1 + turn) % nodes + 1;
        stage.after(pause * turn as u32, move |stage| stage.request_shutdown(node));
    }
    let description = format!("a rolling restart begins with node {first}, a node each {pause:?}");
    OngoingFault::new(description, |_| {})
}
