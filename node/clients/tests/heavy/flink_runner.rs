//! The Flink runner's scenarios that start many JVMs, or wait for a lease.

use harness::{Ports, run};

use crate::flink_runner::{pass, scenario};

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
fn dev_runs_applications_across_restarts_and_resets() {
    let mut script = scenario("in_dev");
    let ports = Ports::reserve().unwrap();
    run(script.arg(ports.address(0).port().to_string())).unwrap();
}
