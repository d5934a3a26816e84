//! Runs one scenario from start to verdict.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::time::Duration;

use crate::history::{CallHistory, CallRecorder, Timeline, TimelineLine};
use crate::rng::Rng;
use crate::rules::Violation;
use crate::scenario::Scenario;
use crate::services;
use crate::stage::Observations;

mod abnormal_exit;
pub mod attempt;
mod calls;
mod client;
mod events;
pub mod panics;
mod play;
mod progress;
mod report;
mod setup;
pub mod trace;
mod wire;
pub mod worker;

pub(crate) use progress::SimProgress;
pub use report::SimReport;

/// What came of a run.
pub struct RunOutcome {
    /// What was played.
    pub scenario: Arc<Scenario>,
    /// What must not have happened; none if all is well.
    pub violations: Vec<Violation>,
    /// What happened.
    pub timeline: Vec<TimelineLine>,
    /// What the clients saw.
    pub history: CallHistory,
    /// How many steps replicas took, and a checksum over all of them.
    pub fingerprint: (u64, u64),
    /// Simulated time until the end.
    pub simulated: Duration,
}

impl RunOutcome {
    /// Nothing has happened yet.
    pub fn empty(scenario: Arc<Scenario>) -> RunOutcome {
        RunOutcome {
            scenario,
            violations: Vec::new(),
            timeline: Vec::new(),
            history: CallHistory::default(),
            fingerprint: (0, 0),
            simulated: Duration::ZERO,
        }
    }

    /// How many faults had begun by its end.
    pub fn faults(&self) -> usize {
        let schedule = self.scenario.schedule.iter();
        schedule.filter(|fault| fault.at <= self.simulated).count()
    }
}

/// Plays a scenario, on the calling thread. Runs on several threads of one process disturb each
/// other.
pub fn run(scenario: Scenario) -> RunOutcome {
    run_with(scenario, &SimProgress::default())
}

/// Plays a scenario; `progress` shows how far it is.
pub(crate) fn run_with(scenario: Scenario, progress: &SimProgress) -> RunOutcome {
    setup::align_task_ids();
    raft::planted::plant(scenario.planted);
    let scenario = Arc::new(scenario);
    let timeline = Timeline::default();
    let watch = Observations::new(timeline.clone());
    let recorder = CallRecorder::new(timeline.clone());
    raft::group::runtime::seed_thread(Rng::new(scenario.seed).child("openraft").next());
    let mut outcome = RunOutcome::empty(scenario.clone());
    panics::forget();
    let played = catch_unwind(AssertUnwindSafe(|| {
        let mut stage = setup::stage(&scenario, &timeline, &watch, &recorder);
        play::play(&mut stage, &scenario, progress)
    }));
    let mut violations = watch.violations();
    match played {
        Ok(Ok(())) => {}
        Ok(Err(error)) => {
            let in_flight = recorder.in_flight.lines();
            violations.push(abnormal_exit::from_error(
                error.to_string(),
                &in_flight,
                progress.get(),
            ));
        }
        Err(panic) => violations.push(abnormal_exit::from_panic(&*panic, progress.get())),
    }
    if scenario.majority_loss().is_some() {
        // Such a run does not wait for its clients.
        recorder.end(progress.get());
    }
    outcome.history = recorder.history();
    if violations.is_empty() {
        violations = services::judge(&outcome.history, &scenario.allowance());
    }
    outcome.violations = violations;
    outcome.timeline = timeline.lines();
    outcome.fingerprint = watch.fingerprint();
    outcome.simulated = progress.get();
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::ReducedScenario;

    /// `.ci/run` plays many more.
    #[test]
    fn a_short_run_with_a_fault_breaks_no_rule() {
        let cut = ReducedScenario { load_s: Some(6), clients: Some(vec![0, 1]), only: None };
        let outcome = worker::play(Scenario::draw(2).with_workload("standard").reduce(&cut));
        let violations: Vec<_> = outcome.violations.iter().map(ToString::to_string).collect();
        assert_eq!(violations, [""; 0]);
        assert!(outcome.faults() > 0 && outcome.history.0.len() > 10, "nothing happened");
    }
}
