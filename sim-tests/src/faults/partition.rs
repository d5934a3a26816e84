//! A network partition splits the nodes into two sides.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const PARTITION: SimFault = SimFault {
    name: "partition",
    percent: 50,
    times_max: 20,
    duration_ms: 200..9_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let (one, other) = stage.two_sides(&mut rng);
    for (a, b) in pairs(&one, &other) {
        stage.cut(a, b);
        stage.cut(b, a);
    }
    OngoingFault::new(
        format!("nodes {one:?} and {other:?} are cut off from each other"),
        move |stage| {
            for (a, b) in pairs(&one, &other) {
                stage.heal(a, b);
                stage.heal(b, a);
            }
        },
    )
}

/// Each of one side with each of the other.
pub(super) fn pairs(one: &[u64], other: &[u64]) -> Vec<(u64, u64)> {
    one.iter().flat_map(|a| other.iter().map(|b| (*a, *b))).collect()
}
