//! The Flink runner: kills, updates, takeovers and `dev`.

use std::process::Command;

use harness::{PortBlock, TestCluster, TestLoad, root, run};

use crate::lambda::script;
use crate::tools::{flink, run_script};

pub(crate) fn scenario(name: &str) -> Command {
    TestLoad::Heavy.reserve();
    flink::install("FLINK-2_3");
    let mut script = script("analytics/flink_runner.py");
    script.arg(name);
    script
}

fn pass(name: &str) {
    let mut script = scenario(name);
    root::sign_in(&mut script);
    let cluster = TestCluster::start_enforcing(1, &[]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn an_application_starts_survives_a_kill_and_stops() {
    pass("basics");
}

#[test]
fn updates_keep_state_or_roll_back() {
    pass("updates");
}

#[test]
fn a_runner_replaces_a_frozen_or_killed_one() {
    pass("takeovers");
}

#[test]
fn an_interrupted_stop_writes_exactly_once() {
    pass("interrupted_stops");
}

#[test]
fn a_job_is_failing_until_it_recovers() {
    pass("recoveries");
}

#[test]
fn dev_runs_applications_across_restarts_and_resets() {
    let mut script = scenario("in_dev");
    let ports = PortBlock::reserve().unwrap();
    run(script.arg(ports.address(0).port().to_string())).unwrap();
}
