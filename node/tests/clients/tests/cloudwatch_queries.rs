//! Reads of CloudWatch's metrics with boto3, and the calls of KEDA and Grafana with the SDK for Go.

use std::process::Command;

use harness::{TestCluster, root};

use crate::tools::{compiled, run_script, venv};

#[test]
fn boto3_in_three_protocols() {
    pass(venv::script("cloudwatch/queries.py"));
}

#[test]
fn the_calls_of_keda_and_grafana() {
    pass(Command::new(compiled::go("go-metrics", "../go/metrics.go")));
}

fn pass(mut script: Command) {
    let cluster = TestCluster::start_enforcing(1, &["--service-metrics", "true"]);
    root::sign_in(&mut script);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
