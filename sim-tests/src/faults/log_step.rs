//! A node crashes inside a log operation: between two writes or syncs, or during segment rotation.
//! It either restarts with its page cache intact, or also loses power.

use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::SimStage;
use crate::world::CrashPoint;

pub(super) const LOG_STEP: SimFault = SimFault {
    name: "log_step",
    percent: 35,
    times_max: 12,
    duration_ms: 200..4_000,
    clock_slack: Duration::ZERO,
    begin,
};

/// Calls of the disk that are drawn from: a step without another segment makes two.
const CALLS_MAX: u64 = 24;

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let node = stage.any_node(&mut rng);
    let ending = if rng.percent(50) {
        CrashPoint::AtSegment
    } else {
        CrashPoint::AfterCalls(rng.range(1..CALLS_MAX))
    };
    // A slow disk has much to do in one step.
    let delay = Duration::from_millis(*rng.pick(&[0, 10, 50, 150]));
    let loses_power = rng.percent(50);
    let host = stage.host(node);
    host.faults.set_crash_point(Some(ending));
    host.faults.set_disk_delay(delay);
    if loses_power {
        host.hold(true);
    }
    let description = format!(
        "the process of node {node} is to end {ending}, its disk takes {delay:?} a round{}",
        if loses_power { ", and loses power" } else { "" }
    );
    OngoingFault::new(description, move |stage| {
        stage.host(node).faults.set_disk_delay(Duration::ZERO);
        if loses_power {
            stage.power_loss(node);
            stage.start(node);
        }
        stage.host(node).faults.set_crash_point(None);
    })
}
