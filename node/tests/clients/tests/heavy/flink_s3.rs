//! Checkpoints and snapshots in SeaweedFS.

use std::process::Command;

use harness::{millrace_command, run};

use super::flink_runner::scenario;
use crate::flink_jars::pass_with_tls;
use crate::tools::seaweed::Seaweed;

#[test]
fn a_script_resumes_after_a_kill_and_on_another_runner() {
    let mut script = scenario("in_s3");
    let mut millrace = Command::new(millrace_command().get_program());
    run(millrace.args(["flink", "install", "--s3"])).unwrap();
    let store = Seaweed::start();
    script.envs(store.variables());
    pass_with_tls(script, &store.flags());
}
