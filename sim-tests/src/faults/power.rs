//! Power loss. A node's unsynced writes are lost or torn.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

/// Of one node.
pub(super) const POWER: SimFault = SimFault {
    name: "power",
    percent: 50,
    times_max: 30,
    duration_ms: 50..4_000,
    clock_slack: Duration::ZERO,
    begin: one,
};

/// Of all nodes at once.
pub(super) const BLACKOUT: SimFault = SimFault {
    name: "blackout",
    percent: 15,
    times_max: 3,
    duration_ms: 50..2_000,
    clock_slack: Duration::ZERO,
    begin: all,
};

fn one(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.power_loss(node);
    OngoingFault::new(format!("node {node} loses power"), move |stage| stage.start(node))
}

fn all(stage: &mut SimStage, _: Rng) -> OngoingFault {
    let nodes = stage.cluster.nodes;
    (1..=nodes).for_each(|node| stage.power_loss(node));
    OngoingFault::new("all nodes lose power".to_owned(), move |stage| {
        (1..=nodes).for_each(|node| stage.start(node));
    })
}
