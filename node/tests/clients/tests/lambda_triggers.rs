//! Functions that other services invoke, and the log groups that keep their output.

use harness::{Cluster, Load, root};

use crate::lambda::script;
use crate::tools::seaweed::Seaweed;
use crate::tools::{pass_enforcing, run_script};

#[test]
fn other_services_invoke_functions() {
    Load::Busy.reserve();
    let store = Seaweed::start();
    let url = ["--lambda-endpoint=shared=http://127.0.0.1:1"];
    pass_enforcing(&[&store.flags()[..], &url].concat(), [script("lambda_triggers.py")]);
}

/// It uses one node. If a coordinator moved, a call could run and print twice.
#[test]
fn log_groups_keep_output() {
    Load::Busy.reserve();
    let flags =
        ["--quota-log-groups=3", "--logs-retention-seconds=2", "--logs-group-bytes-max=4000000"];
    let mut script = script("log_groups.py");
    root::sign_in(&mut script);
    let cluster = Cluster::start_enforcing(1, &flags);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
