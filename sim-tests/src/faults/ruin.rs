//! All nodes but one lose their disks. No group has a majority left, so the cluster must reject all
//! requests from then on, however the other nodes return. Serving would hide the data loss.

use std::time::Duration;

use super::{Fault, Ongoing};
use crate::rng::Rng;
use crate::stage::{Harm, Stage};

/// The one fault that a cluster does not survive; see [`crate::scenario::Scenario::ruin`].
pub(crate) const RUIN: Fault = Fault {
    name: "ruin",
    percent: 4,
    times_max: 1,
    lasts_ms: 100..2_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut Stage, mut rng: Rng) -> Ongoing {
    let left = stage.any_node(&mut rng);
    let lost: Vec<u64> = (1..=stage.cluster.nodes).filter(|node| *node != left).collect();
    for node in &lost {
        stage.kill(*node);
        stage.harm(*node, Harm::Wipe);
    }
    Ongoing::new(format!("nodes {lost:?} are killed and lose their disks"), move |stage| {
        lost.iter().for_each(|node| stage.start(*node));
    })
}
