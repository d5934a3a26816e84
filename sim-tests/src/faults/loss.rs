//! Messages between two nodes are occasionally lost, which breaks their connection.

use std::time::Duration;

use super::delay::two_nodes;
use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const LOSS: SimFault = SimFault {
    name: "loss",
    percent: 40,
    times_max: 10,
    duration_ms: 500..8_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let (a, b) = two_nodes(stage, &mut rng);
    let permille = rng.range(1..30);
    stage.lose(a, b, permille);
    OngoingFault::new(
        format!("{permille} of 1000 messages between nodes {a} and {b} break the link"),
        move |stage| {
            stage.lose(a, b, 0);
        },
    )
}
