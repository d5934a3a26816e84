//! Invocations that outlive nodes, and events that end runners.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{FAILOVER, TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::run_script;
use crate::tools::seaweed::Seaweed;

/// `LAMBDA_JOB_SECONDS=60` makes each job last a full minute.
#[test]
fn jobs_finish_once_through_restarts_of_all_nodes_and_runners() {
    TestLoad::Busy.reserve();
    let mut script = script("lambda_/survival.py");
    root::sign_in(&mut script);
    let mut cluster = TestCluster::start_enforcing(3, &FAILOVER);
    script.arg(std::env::var("LAMBDA_JOB_SECONDS").as_deref().unwrap_or("0"));
    script.args(cluster.endpoints());
    let mut child = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    for line in BufReader::new(child.stdout.take().unwrap()).lines() {
        let line = line.unwrap();
        let (command, node) = line.split_once(' ').unwrap();
        let node: usize = node.parse().unwrap();
        if command == "kill" {
            cluster.kill(node);
        } else {
            cluster.terminate(node);
        }
        cluster.restart(&[node]);
        writeln!(child.stdin.as_mut().unwrap()).unwrap();
    }
    assert!(child.wait().unwrap().success());
}

/// One node, because a change of leader starts the count of deaths again.
#[test]
fn what_keeps_ending_its_runner_is_given_up() {
    TestLoad::Light.reserve();
    let store = Seaweed::start();
    let mut script = script("lambda_/poison.py");
    root::sign_in(&mut script);
    let cluster = TestCluster::start_enforcing(1, &store.flags());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn a_destination_that_is_away_holds_back_only_its_function() {
    TestLoad::Light.reserve();
    let mut script = script("lambda_/results.py");
    root::sign_in(&mut script);
    let mut store = Seaweed::start();
    let cluster = TestCluster::start_enforcing(1, &store.flags());
    script.args(cluster.endpoints()).env("ADMIN_PORTS", cluster.admin(0).to_string());
    let mut child = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    for _ in BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap) {
        store.kill();
        writeln!(child.stdin.as_mut().unwrap()).unwrap();
    }
    assert!(child.wait().unwrap().success());
}
