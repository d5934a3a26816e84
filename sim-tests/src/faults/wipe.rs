//! The victim returns with an empty disk under its old node id. It has lost its votes and promises,
//! so the cluster must reject it.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::{DiskDamage, SimStage};

pub(crate) const WIPE: SimFault = SimFault {
    name: "wipe",
    percent: 10,
    times_max: 1,
    duration_ms: 100..2_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, _: Rng) -> OngoingFault {
    let node = stage.cluster.victim;
    stage.kill(node);
    stage.damage_victim(DiskDamage::Wipe);
    OngoingFault::new(format!("node {node} is killed and loses its disk"), move |stage| {
        stage.start(node)
    })
}
