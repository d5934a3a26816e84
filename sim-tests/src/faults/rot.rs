//! A used sector of the victim's log is corrupted while the node is down. The node must get what
//! it has lost from its outline and its peers before it takes part. It may refuse to start if the
//! outline lacks the sector's batches, too.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::{DiskDamage, SimStage};

pub(super) const ROT: SimFault = SimFault {
    name: "rot",
    percent: 10,
    times_max: 1,
    duration_ms: 100..2_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, rng: Rng) -> OngoingFault {
    let node = stage.cluster.victim;
    stage.kill(node);
    stage.damage_victim(DiskDamage::Rot(rng));
    OngoingFault::new(format!("node {node} is killed, and its log rots"), move |stage| {
        stage.start(node)
    })
}
