//! Lambda functions with real runners and AWS's runtime client.

use std::process::Command;

use harness::{PortBlock, TestCluster, TestLoad, root, run};

use crate::tools::{run_script, venv};

/// A script that can start runners with `functions.py`.
pub(crate) fn script(name: &str) -> Command {
    let mut script = venv::script(name);
    script.env("MILLRACE_BINARY", harness::millrace_command().get_program());
    script
}

fn pass_on_one_node(name: &str) {
    let mut script = script(name);
    root::sign_in(&mut script);
    let cluster = TestCluster::start_enforcing(1, &[]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn processes_keep_their_limits() {
    TestLoad::Busy.reserve();
    pass_on_one_node("lambda_/processes.py");
}

#[test]
fn runners_start_stop_and_die() {
    pass_on_one_node("lambda_/runners.py");
}

#[test]
fn functions_share_runners_fairly() {
    let mut script = script("lambda_/fairness.py");
    root::sign_in(&mut script);
    let cluster = TestCluster::start_enforcing(3, &[]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn sandboxes_keep_functions_apart() {
    TestLoad::Busy.reserve();
    let (mut script, ports) = (script("lambda_/sandbox.py"), PortBlock::reserve().unwrap());
    root::sign_in(&mut script);
    script.env("DEV_PORT", ports.address(0).port().to_string());
    let cluster = TestCluster::start_enforcing(3, &[]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn dev_runs_functions_but_not_for_web_pages() {
    TestLoad::Heavy.reserve();
    let ports = PortBlock::reserve().unwrap();
    run(script("lambda_/dev.py").arg(ports.address(0).port().to_string())).unwrap();
}
