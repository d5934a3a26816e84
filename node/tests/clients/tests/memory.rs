//! The memory that one client can make a node use.

use harness::{TestCluster, TestLoad};

use crate::tools::{run_script, venv};

/// No request raises the peak by more than ten times its size plus 16 MiB, and clients that do not
/// read their replies hold a bounded amount.
#[test]
fn hostile_requests_take_bounded_memory() {
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::start_with(1, &["--memory-limit-bytes", "268435456"]);
    // Memory that the allocator keeps from one request would hide the peak of the next.
    cluster.set_environment(&[("MIMALLOC_PURGE_DELAY", "0")]);
    cluster.terminate(0);
    cluster.restart(&[0]);
    let mut script = venv::script("security/hostile_requests.py");
    script.env("NODE_PID", cluster.pid(0).to_string());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
