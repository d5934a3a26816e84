//! A scenario gives the same run again, to the last byte of everything that any crate has to say
//! about it: in the same process, and in another one, whose addresses, hash keys and clocks are
//! others.

use std::io::{self, Write};
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use sim_tests::run::trace::traced;
use sim_tests::scenario::{ReducedScenario, RegressionCase, Scenario};

use crate::in_own_process;

/// Their first faults are kills, a loss of power, cuts of the network, a clock that is off, a disk
/// that fails to sync, and one that is lost.
const SEEDS: [u64; 3] = [2, 3, 5];

#[test]
fn a_scenario_gives_the_same_trace_again() {
    in_own_process(|| {
        for seed in SEEDS {
            let scenario = short(seed);
            let first = trace(&scenario);
            assert!(first.len() > 1_000_000, "there is a trace");
            same(seed, &first, &trace(&scenario));
            same(seed, &first, &trace_in_another_process(&scenario));
        }
    });
}

/// It may end in the middle of its work: what counts is that it does so twice.
fn short(seed: u64) -> Scenario {
    let cut = ReducedScenario { load_s: Some(4), ..ReducedScenario::default() };
    let mut scenario = Scenario::draw(seed).reduce(&cut);
    assert!(!scenario.schedule.is_empty(), "seed {seed} has a fault");
    scenario.deadline = scenario.load_end + Duration::from_secs(2);
    scenario
}

#[derive(Clone, Default)]
struct Kept(Arc<Mutex<Vec<u8>>>);

impl Write for Kept {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn trace(scenario: &Scenario) -> Vec<u8> {
    let kept = Kept::default();
    let (to, scenario) = (kept.clone(), scenario.clone());
    // A thread of its own, as every run has.
    let played = std::thread::spawn(move || traced(scenario, to));
    drop(played.join().unwrap());
    std::mem::take(&mut *kept.0.lock().unwrap())
}

fn trace_in_another_process(scenario: &Scenario) -> Vec<u8> {
    let directory = tempfile::tempdir().unwrap();
    let (case, trace) = (directory.path().join("case.toml"), directory.path().join("trace"));
    let whole =
        RegressionCase { found: String::new(), rule: String::new(), scenario: scenario.clone() };
    whole.write(&case).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_sim-tests"));
    command.arg("--scenario").arg(case).arg("--trace").arg(&trace);
    let output = command.env_remove("SIM_LOG").output().unwrap();
    let said = String::from_utf8_lossy(&output.stderr);
    std::fs::read(trace).unwrap_or_else(|error| panic!("no trace: {error}\n{said}"))
}

fn same(seed: u64, one: &[u8], other: &[u8]) {
    let lines = |trace: &[u8]| String::from_utf8_lossy(trace).into_owned();
    if one != other {
        let (one, other) = (lines(one), lines(other));
        let mut pairs = one.lines().zip(other.lines()).enumerate();
        let (number, (a, b)) =
            pairs.find(|(_, (a, b))| a != b).unwrap_or((0, ("one trace", "is longer")));
        panic!("seed {seed}: line {} differs\n  {a}\n  {b}", number + 1);
    }
}
