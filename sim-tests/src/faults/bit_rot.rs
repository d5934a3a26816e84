//! Bytes of the victim's payload files go bad while it runs: records, lists, headers and patches.
//! Clients must not notice.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(crate) const BIT_ROT: SimFault = SimFault {
    name: "bit_rot",
    percent: 30,
    times_max: 3,
    duration_ms: 4_000..15_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, rng: Rng) -> OngoingFault {
    let node = stage.cluster.victim;
    stage.host(node).faults.bit_rot.lock().spreading = Some(rng);
    OngoingFault::new(format!("the payload files of node {node} rot"), move |stage| {
        stage.host(node).faults.bit_rot.lock().spreading = None;
    })
}
