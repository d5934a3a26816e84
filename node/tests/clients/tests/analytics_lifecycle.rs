//! The lifecycle of Flink applications and the runners' protocol, on three nodes and without Java.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{TestCluster, root};

use crate::lambda::script;

#[test]
fn applications_follow_calls_and_a_scripted_runner() {
    let mut script = script("analytics/lifecycle.py");
    root::sign_in(&mut script);
    let mut cluster = TestCluster::start_enforcing(3, &["--service-metrics=true"]);
    script.args(cluster.endpoints());
    script.args((0..3).map(|node| cluster.admin(node).to_string()));
    script.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = script.spawn().unwrap();
    for node in BufReader::new(child.stdout.take().unwrap()).lines() {
        cluster.kill(node.unwrap().parse().unwrap());
        writeln!(child.stdin.as_mut().unwrap()).unwrap();
    }
    assert!(child.wait().unwrap().success());
}
