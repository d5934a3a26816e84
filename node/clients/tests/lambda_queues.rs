//! Queue mappings and asynchronous invocations, and all mappings under failures.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{Balancer, Cluster, Load, root};

use crate::lambda::script;
use crate::tools::pass_enforcing;

#[test]
fn queues_and_events_reach_their_functions() {
    let quick = ["--function-retry-seconds", "1"];
    for (flags, choice) in [(&quick[..], "--but"), (&[], "--only")] {
        let mut checks = script("lambda_queues.py");
        checks.args([choice, "maximum_age"]);
        pass_enforcing(flags, [checks]);
    }
}

/// `LAMBDA_COUNT=100000 LAMBDA_KILLS=8` makes it the full run.
#[test]
fn mappings_lose_nothing_and_keep_order_under_kills() {
    Load::Busy.reserve();
    let mut script = script("lambda_failover.py");
    root::sign_in(&mut script);
    let mut cluster = Cluster::start_enforcing(3, &["--unlimited-shards"]);
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let balancer = runtime.block_on(Balancer::start(cluster.spare_address(), cluster.addresses()));
    script.arg(balancer.endpoint());
    for (name, default) in [("LAMBDA_COUNT", "1000"), ("LAMBDA_KILLS", "2")] {
        script.arg(std::env::var(name).as_deref().unwrap_or(default));
    }
    let mut child = script
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut answers = child.stdin.take().unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines();
    for (turn, _) in lines.filter(|line| line.as_ref().unwrap() == "kill").enumerate() {
        cluster.kill(turn % 3);
        cluster.restart(&[turn % 3]);
        writeln!(answers).unwrap();
    }
    assert!(child.wait().unwrap().success());
}
