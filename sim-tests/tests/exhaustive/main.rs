//! Scenarios that no seed draws, and the check that a scenario always gives the same run.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::process::Command;

use sim_tests::run::{RunOutcome, worker};
use sim_tests::scenario::Scenario;

mod catalog_away;
mod determinism;
mod late_retries;
mod quarantine;
mod slow_leader;
mod undrawn;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Starts this program again for the calling test alone, and runs `test` there. Runs on parallel
/// threads of one process disturb each other: see `sim_tests::search::pool`.
fn in_own_process(test: impl FnOnce()) {
    const CHILD: &str = "MILLRACE_TEST_SIMULATION_CHILD";
    if std::env::var_os(CHILD).is_some() {
        return test();
    }
    let mut child = Command::new(std::env::current_exe().unwrap());
    child.args(["--exact", std::thread::current().name().unwrap()]).env(CHILD, "1");
    let output = child.output().unwrap();
    let said = [output.stdout, output.stderr].concat();
    let said = String::from_utf8_lossy(&said);
    assert!(output.status.success() && said.contains("1 passed"), "{said}");
}

/// Plays a scenario that must break no rule.
fn play(scenario: Scenario) -> RunOutcome {
    let outcome = worker::play(scenario);
    let violations: Vec<_> = outcome.violations.iter().map(ToString::to_string).collect();
    assert_eq!(violations, [""; 0], "seed {}", outcome.scenario.seed);
    outcome
}
