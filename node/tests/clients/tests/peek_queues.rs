//! Peeks and diagnoses of queues, with boto3.

use std::time::Duration;

use harness::{FAILOVER, TestCluster, TestLoad, root};

use crate::tools::{run_script, venv};

#[test]
fn queues_are_read_and_diagnosed_without_a_change() {
    let scripts = [(); 3].map(|()| venv::script("admin/peek_queues.py"));
    let phases = ["--but=apart", "--only=apart_kill", "--only=apart_restarted"];
    TestLoad::Busy.reserve();
    let flags = ["--partitions", "3", "--park-after-seconds", "1", FAILOVER[0], FAILOVER[1]];
    let mut cluster = TestCluster::start_enforcing(3, &flags);
    let nodes = [0, 1, 2];
    let pids = nodes.map(|node| cluster.pid(node).to_string()).join(" ");
    for (mut script, phase) in scripts.into_iter().zip(phases) {
        if phase.ends_with("restarted") {
            for node in nodes {
                cluster.await_exit(node, Duration::from_secs(60));
            }
            cluster.restart(&nodes);
        }
        root::sign_in(&mut script).env("PIDS", &pids).arg(phase);
        run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
    }
}
