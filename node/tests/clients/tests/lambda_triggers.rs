//! Functions that other services invoke, and the log groups that keep their output.

use harness::{TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::seaweed::Seaweed;
use crate::tools::{pass_enforcing, run_script};

#[test]
fn other_services_invoke_functions() {
    TestLoad::Busy.reserve();
    let store = Seaweed::start();
    let url = ["--lambda-endpoint=shared=http://127.0.0.1:1"];
    pass_enforcing(&[&store.flags()[..], &url].concat(), [script("lambda_/triggers.py")]);
}

#[test]
fn operators_see_what_functions_did() {
    TestLoad::Busy.reserve();
    let store = Seaweed::start();
    let flags = ["--service-metrics=true", "--worker-threads=1"];
    let cluster = TestCluster::start_enforcing(3, &[&store.flags()[..], &flags].concat());
    let pids = [0, 1, 2].map(|node| cluster.pid(node).to_string()).join(" ");
    for choice in ["--only", "--but"] {
        let mut checks = script("lambda_/visibility.py");
        root::sign_in(&mut checks);
        checks.args([choice, "alone"]).env("NODE_PIDS", &pids);
        run_script(checks, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
    }
}

#[test]
fn log_groups_keep_events() {
    pass_on_one_node("logs/groups.py", &["--quota-log-groups=3", "--logs-retention-seconds=2"]);
}

#[test]
fn services_write_logs_and_embedded_metrics() {
    let flags = [
        "--private-endpoints",
        "--sms-gateway=http://127.0.0.1:1",
        "--logs-group-bytes-max=4000000",
        "--service-metrics=true",
    ];
    pass_on_one_node("logs/sources.py", &flags);
}

/// With more nodes a coordinator could move. A call could then run and print twice.
fn pass_on_one_node(name: &str, flags: &[&str]) {
    TestLoad::Busy.reserve();
    let mut script = script(name);
    root::sign_in(&mut script);
    let cluster = TestCluster::start_enforcing(1, flags);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
