//! Functions that other services invoke, and the log groups that keep their output.

use crate::lambda::script;
use crate::tools::pass_enforcing;
use crate::tools::seaweed::Seaweed;

#[test]
fn other_services_invoke_functions() {
    harness::Load::Busy.reserve();
    let store = Seaweed::start();
    let url = ["--lambda-endpoint=shared=http://127.0.0.1:1"];
    pass_enforcing(
        &[&store.flags()[..], &url].concat(),
        [script("lambda_triggers.py")],
    );
}

#[test]
fn log_groups_keep_output() {
    let flags = [
        "--quota-log-groups=3",
        "--logs-retention-seconds=2",
        "--logs-group-bytes-max=4000000",
    ];
    pass_enforcing(&flags, [script("log_groups.py")]);
}
