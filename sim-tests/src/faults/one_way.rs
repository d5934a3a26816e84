//! A one-way partition: some nodes stop receiving from others, which still receive from them.

use std::time::Duration;

use super::partition::pairs;
use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

pub(super) const ONE_WAY: SimFault = SimFault {
    name: "one_way",
    percent: 40,
    times_max: 20,
    duration_ms: 200..9_000,
    clock_slack: Duration::ZERO,
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let (from, to) = stage.two_sides(&mut rng);
    for (a, b) in pairs(&from, &to) {
        stage.cut(a, b);
    }
    OngoingFault::new(format!("nothing passes from nodes {from:?} to {to:?}"), move |stage| {
        for (a, b) in pairs(&from, &to) {
            stage.heal(a, b);
        }
    })
}
