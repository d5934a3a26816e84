//! The clocks of a minority jump forwards or backwards by days or years, and return when the fault
//! ends. This must have no visible effect, because nodes follow the majority's time
//! (`node/core/src/clock`).

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;

const DAY_MS: u64 = 86_400_000;
const JUMP_DAYS: std::ops::Range<u64> = 1..4_000;

pub(super) const CLOCK_YEARS: SimFault = SimFault {
    name: "clock_years",
    percent: 30,
    times_max: 6,
    duration_ms: 500..20_000,
    // Two nodes may each be off by what is tolerated (a second), and by half of the longest way (a
    // second).
    clock_slack: Duration::from_secs(4),
    begin,
};

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let minority = (stage.cluster.nodes - 1) / 2;
    let mut nodes: Vec<u64> = (1..=stage.cluster.nodes).collect();
    let count = rng.range(1..minority + 1);
    let mut jumps = Vec::new();
    for _ in 0..count {
        let node = nodes.remove(rng.below(nodes.len()));
        let size = (rng.range(JUMP_DAYS) * DAY_MS) as i64;
        let offset = if rng.percent(50) { size } else { -size };
        stage.host(node).faults.set_clock_offset_ms(offset);
        jumps.push((node, offset));
    }
    let description = jumps.iter().map(|(node, offset)| {
        let days = offset / DAY_MS as i64;
        format!("the clock of node {node} is {days} days off")
    });
    OngoingFault::new(description.collect::<Vec<_>>().join(", "), move |stage| {
        for (node, _) in jumps {
            stage.host(node).faults.set_clock_offset_ms(0);
        }
    })
}
