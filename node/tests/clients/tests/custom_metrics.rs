//! The storage of CloudWatch's custom metrics, with boto3.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{Balancer, FAILOVER, TestCluster, TestLoad};

use crate::tools::{run_script, venv};

#[test]
fn metrics_are_stored_and_listed_within_limits() {
    TestLoad::Busy.reserve();
    let mut script = venv::script("cloudwatch/custom_metrics.py");
    let flags = ["--cloudwatch-custom-series-max=1000", "--cloudwatch-history-bytes-max=4000000"];
    let cluster = TestCluster::start_on_disks(1, 256 << 20, &flags);
    script.args(["storage".to_owned(), cluster.admin(0).to_string(), cluster.disk(0)]);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}

/// `METRICS_KILLS=30` makes it a long run.
#[test]
fn each_put_counts_once_while_nodes_are_killed() {
    TestLoad::Busy.reserve();
    let mut script = venv::script("cloudwatch/custom_metrics.py");
    // Frequent checkpoints move blocks to files, and make a restarted node need a snapshot.
    let mut cluster =
        TestCluster::start_with(3, &[FAILOVER, ["--checkpoint-bytes", "65536"]].concat());
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let balancer = runtime.block_on(Balancer::start(cluster.spare_address(), cluster.addresses()));
    script.arg("failover").arg(balancer.endpoint());
    let mut child = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let mut answers = child.stdin.take().unwrap();
    for line in BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap) {
        let nodes: Vec<usize> = line.split(' ').skip(1).map(|node| node.parse().unwrap()).collect();
        if line.starts_with("kill") {
            nodes.into_iter().for_each(|node| cluster.kill(node))
        } else {
            cluster.restart(&nodes)
        }
        writeln!(answers).unwrap();
    }
    assert!(child.wait().unwrap().success());
}
