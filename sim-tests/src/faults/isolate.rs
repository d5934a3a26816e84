//! One node is isolated for so long that the others purge the log entries it needs.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const ISOLATE: SimFault = SimFault {
    name: "isolate",
    percent: 25,
    times_max: 2,
    duration_ms: 8_000..20_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    let others: Vec<u64> = (1..=stage.cluster.nodes).filter(|other| *other != node).collect();
    for other in &others {
        stage.cut(node, *other);
        stage.cut(*other, node);
    }
    OngoingFault::new(format!("node {node} is alone"), move |stage| {
        for other in &others {
            stage.heal(node, *other);
            stage.heal(*other, node);
        }
    })
}
