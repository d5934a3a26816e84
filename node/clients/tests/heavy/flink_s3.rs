//! Checkpoints and snapshots in SeaweedFS, with both runtimes.

use std::process::Command;

use harness::{Load, millrace_command, run};

use crate::flink_jars::pass_with_tls;
use crate::tools::{flink, seaweed::Seaweed};

fn pass(runtime: &str, script: &str, arguments: &[&str]) {
    Load::Heavy.reserve();
    let mut millrace = Command::new(millrace_command().get_program());
    run(millrace.args(["flink", "install", "--s3", "--runtime", runtime])).unwrap();
    let (store, mut script) = (Seaweed::start(), crate::lambda::script(script));
    script.args(arguments).envs(store.variables());
    pass_with_tls(script, &store.flags());
}

#[test]
fn a_script_resumes_after_a_kill_and_on_another_runner() {
    pass("FLINK-2_3", "flink_runner.py", &["in_s3"]);
}

#[test]
fn a_jar_on_the_older_runtime_stops_and_resumes() {
    let connector = flink::apache_connector().display().to_string();
    pass("FLINK-1_20", "flink_jars.py", &["--long", &connector]);
}
