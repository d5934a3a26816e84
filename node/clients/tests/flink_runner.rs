//! The Flink runner. Its long scenarios are in `heavy`.

use std::process::Command;

use harness::{Cluster, Load, root};

use crate::lambda::script;
use crate::tools::{flink, run_script};

pub(crate) fn scenario(name: &str) -> Command {
    Load::Heavy.reserve();
    flink::install("FLINK-2_3");
    let mut script = script("flink_runner.py");
    script.arg(name);
    script
}

pub(crate) fn pass(name: &str) {
    let mut script = scenario(name);
    root::sign_in(&mut script);
    let cluster = Cluster::start_enforcing(1, &[]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn an_application_starts_survives_a_kill_and_stops() {
    pass("basics");
}
