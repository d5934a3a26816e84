//! The main loop, which injects faults on schedule, steps the simulation and restarts nodes.

use std::time::Duration;

use super::SimProgress;
use crate::faults::FAULTS;
use crate::scenario::{Scenario, ScheduledFault};
use crate::stage::SimStage;
use crate::world::names;

/// How long a node that ended stays down.
const RESTART_PAUSE: Duration = Duration::from_millis(700);

/// Plays a scenario on its stage, until it is over or a rule of replicas is broken.
pub(super) fn play(
    stage: &mut SimStage,
    scenario: &Scenario,
    progress: &SimProgress,
) -> turmoil::Result {
    for occurrence in &scenario.schedule {
        let occurrence = occurrence.clone();
        stage.after(occurrence.at, move |stage| begin(stage, occurrence));
    }
    loop {
        let now = stage.now();
        progress.set(now);
        while let Some(due) = stage.steps.iter().position(|(at, _)| *at <= now) {
            let (_, step) = stage.steps.remove(due);
            step(stage);
        }
        restart(stage, now);
        if scenario.majority_loss().is_some() && now >= scenario.load_end {
            return Ok(());
        }
        if stage.sim.step()? || !stage.watch.violations().is_empty() {
            return Ok(());
        }
    }
}

fn begin(stage: &mut SimStage, occurrence: ScheduledFault) {
    let ScheduledFault { number, fault, until, rng, .. } = occurrence;
    let ongoing = (FAULTS[fault].begin)(stage, rng);
    let name = FAULTS[fault].name;
    stage.timeline.add(
        stage.now(),
        "world",
        format!("fault {number} ({name}): {}", ongoing.description),
    );
    let left = until.saturating_sub(stage.now());
    stage.after(left, move |stage| {
        (ongoing.end)(stage);
        stage.timeline.add(stage.now(), "world", format!("fault {number} ({name}) is over"));
    });
}

/// Starts nodes again that ended by themselves.
fn restart(stage: &mut SimStage, now: Duration) {
    for host in &stage.hosts {
        if host.take_ended() {
            stage.restarts.push((now + RESTART_PAUSE, host.id));
        }
    }
    while let Some(due) = stage.restarts.iter().position(|(at, _)| *at <= now) {
        let (_, node) = stage.restarts.remove(due);
        stage.sim.bounce(names::node(node));
    }
}
