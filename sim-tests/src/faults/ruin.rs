//! All nodes but one lose their disks. No group has a majority left, so the cluster must reject all
//! requests from then on, however the other nodes return. Serving would hide the data loss.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::{DiskDamage, SimStage};

/// The one fault that a cluster does not survive; see [`crate::scenario::Scenario::majority_loss`].
pub(crate) const RUIN: SimFault = SimFault {
    name: "ruin",
    percent: 4,
    times_max: 1,
    duration_ms: 100..2_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let left = stage.any_node(&mut rng);
    let lost: Vec<u64> = (1..=stage.cluster.nodes).filter(|node| *node != left).collect();
    for node in &lost {
        stage.kill(*node);
        stage.damage(*node, DiskDamage::Wipe);
    }
    OngoingFault::new(format!("nodes {lost:?} are killed and lose their disks"), move |stage| {
        lost.iter().for_each(|node| stage.start(*node));
    })
}
