//! Bytes of the victim's payload files go bad while it runs: records, lists, headers and patches.
//! Clients must not notice.

use std::time::Duration;

use super::{Fault, Ongoing};
use crate::rng::Rng;
use crate::stage::Stage;

pub(crate) const BIT_ROT: Fault = Fault {
    name: "bit_rot",
    percent: 30,
    times_max: 3,
    lasts_ms: 4_000..15_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut Stage, rng: Rng) -> Ongoing {
    let node = stage.cluster.victim;
    stage.host(node).dials.bit_rot.lock().spreading = Some(rng);
    Ongoing::new(format!("the payload files of node {node} rot"), move |stage| {
        stage.host(node).dials.bit_rot.lock().spreading = None;
    })
}
