//! A node is unreachable for clients, but not for its peers.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const HIDE: SimFault = SimFault {
    name: "hide",
    percent: 30,
    times_max: 10,
    duration_ms: 200..6_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    stage.hide_from_clients(node, true);
    OngoingFault::new(format!("clients do not reach node {node}"), move |stage| {
        stage.hide_from_clients(node, false);
    })
}
