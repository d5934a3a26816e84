//! The whole scaling loop with real workers, while the alarms' leader is killed. It waits for
//! minutes, because an alarm repeats its step only once a minute.

use std::process::Command;

use harness::TestLoad;

#[test]
fn workers_follow_a_backlog_through_a_failover() {
    TestLoad::Busy.reserve();
    let mut example = Command::new("../deploy/examples/worker_fleet/run");
    example.args(["--binary", env!("CARGO_BIN_EXE_millrace")]);
    assert!(example.status().unwrap().success());
}
