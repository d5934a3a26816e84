//! Invoke, the runners' protocol and URL functions, on three nodes.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{TestCluster, TestLoad, root};

use crate::tools::venv;

#[test]
fn invocations_reach_runners_and_urls_through_any_node() {
    TestLoad::Heavy.reserve();
    let mut script = venv::script("lambda_/invoke.py");
    root::sign_in(&mut script);
    // This cluster never starts. It reserves an address for the script's URL.
    let reserved = TestCluster::describe_only(1);
    let address = reserved.spare_address().to_string();
    let urls = format!("bare=http://{address},hosted=http://{address}");
    let mut cluster =
        TestCluster::start_enforcing(3, &["--lambda-endpoint", &urls, "--service-metrics=true"]);
    script.arg(address).args(cluster.endpoints());
    let mut child = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    for line in BufReader::new(child.stdout.take().unwrap()).lines() {
        match line.unwrap().split_once(' ').unwrap() {
            ("kill", node) => cluster.kill(node.parse().unwrap()),
            ("restart", node) => cluster.restart(&[node.parse().unwrap()]),
            _ => {
                (0..3).for_each(|node| cluster.kill(node));
                cluster.restart(&[0, 1, 2]);
            }
        }
        writeln!(child.stdin.as_mut().unwrap()).unwrap();
    }
    assert!(child.wait().unwrap().success());
}
