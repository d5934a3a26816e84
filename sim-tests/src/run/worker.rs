//! Executes one run in this process, and detects when simulated time stalls.

use std::io::{Read, Write};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use rustix::time::{ClockId, clock_gettime};

use super::panics::THREAD;
use super::{RunOutcome, SimProgress, SimReport, abnormal_exit, run_with};
use crate::scenario::{RegressionCase, Scenario};

/// A step that has used this much CPU time is in an endless loop. Steps need less than a second.
const CPU_TIMEOUT: Duration = Duration::from_secs(90);
/// A step that has taken this long is deadlocked. At idle priority on a busy machine, a healthy one
/// can wait for minutes.
const WALL_TIMEOUT: Duration = Duration::from_secs(60 * 60);
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Plays a scenario on a thread of its own. A run that stands still is left alone: its thread
/// cannot be ended, but the process can.
pub fn play(scenario: Scenario) -> RunOutcome {
    let progress = SimProgress::default();
    let (done, outcome) = mpsc::channel();
    let whole = Arc::new(scenario.clone());
    let body = {
        let progress = progress.clone();
        move || {
            let _ = done.send(run_with(scenario, &progress));
        }
    };
    let thread = thread::Builder::new().name(THREAD.to_owned());
    if let Err(error) = thread.spawn(body) {
        panic!("a thread cannot be started: {error}");
    }
    let (mut last, mut since, mut used) = (progress.get(), Instant::now(), cpu_time());
    while cpu_time() < used + CPU_TIMEOUT && since.elapsed() < WALL_TIMEOUT {
        if let Ok(outcome) = outcome.recv_timeout(POLL_INTERVAL) {
            return outcome;
        }
        if progress.get() != last {
            (last, since, used) = (progress.get(), Instant::now(), cpu_time());
        }
    }
    let mut outcome = RunOutcome::empty(whole);
    outcome.simulated = last;
    outcome.violations = vec![abnormal_exit::from_stall(since.elapsed(), last)];
    outcome
}

/// The CPU time that this process has used.
fn cpu_time() -> Duration {
    clock_gettime(ClockId::ProcessCPUTime).try_into().unwrap_or_default()
}

/// Plays the case that standard input holds, and writes the report to standard output.
pub fn serve() -> anyhow::Result<()> {
    let mut case = String::new();
    std::io::stdin().read_to_string(&mut case)?;
    let case: RegressionCase = toml::from_str(&case)?;
    let report = SimReport::of(&play(case.scenario));
    let mut out = std::io::stdout().lock();
    serde_json::to_writer(&mut out, &report)?;
    out.flush()?;
    Ok(())
}
