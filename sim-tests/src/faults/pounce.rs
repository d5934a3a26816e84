//! A node loses power at the worst moment, just after it votes or receives entries. In half of the
//! cases all disks are also slow, so that there is unsynced data to lose.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use super::{OngoingFault, SimFault};
use crate::rng::Rng;
use crate::stage::{LastOccurrence, Observations, SimStage};

pub(super) const POUNCE: SimFault = SimFault {
    name: "pounce",
    percent: 30,
    times_max: 8,
    duration_ms: 500..4_000,
    clock_slack: Duration::ZERO,
    begin,
};

/// What is waited for.
type Prey = fn(&Observations) -> LastOccurrence;

const POLL_INTERVAL: Duration = Duration::from_millis(1);
const DISK_MS: u64 = 60;

/// Shared by the fault's steps.
#[derive(Default)]
struct Hunt {
    over: Cell<bool>,
    struck: Cell<Option<u64>>,
}

fn begin(stage: &mut SimStage, mut rng: Rng) -> OngoingFault {
    let (prey, description): (Prey, _) = match rng.below(2) {
        0 => (Observations::last_vote, "votes"),
        _ => (Observations::last_append, "is given entries"),
    };
    if rng.percent(50) {
        let delay = Duration::from_millis(rng.range(1..DISK_MS));
        slow_disks(stage, delay);
    }
    // Not always the first one, which is often the same.
    let left = rng.range(1..6);
    let hunt = Rc::new(Hunt::default());
    let seen = prey(&stage.watch);
    poll(stage, hunt.clone(), prey, seen, left);
    OngoingFault::new(
        format!("the {left}. node that {description} from now on loses power"),
        move |stage| {
            hunt.over.set(true);
            slow_disks(stage, Duration::ZERO);
            if let Some(node) = hunt.struck.get() {
                stage.start(node);
            }
        },
    )
}

fn poll(stage: &mut SimStage, hunt: Rc<Hunt>, prey: Prey, seen: LastOccurrence, left: u64) {
    if hunt.over.get() {
        return;
    }
    let now = prey(&stage.watch);
    let left = left.saturating_sub(now.times - seen.times);
    match now.node {
        Some(node) if left == 0 => {
            hunt.struck.set(Some(node.0));
            stage.power_loss(node.0);
            stage.timeline.add(stage.now(), "world", format!("node {node} loses power"));
        }
        _ => stage.after(POLL_INTERVAL, move |stage| poll(stage, hunt, prey, now, left)),
    }
}

fn slow_disks(stage: &mut SimStage, delay: Duration) {
    for node in 1..=stage.cluster.nodes {
        stage.host(node).faults.set_disk_delay(delay);
    }
}
