//! SQL applications on real Flink: exact results under faults.

use harness::{TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::{flink, pass_with_kills};

pub(crate) fn pass_on_nodes(nodes: usize, name: &str, flags: &[&str]) {
    flink::install("FLINK-2_3");
    let mut script = script(name);
    TestLoad::Heavy.reserve();
    let node_flags = ["--unlimited-shards", "--service-metrics=true"];
    let mut cluster = TestCluster::start_enforcing(nodes, &node_flags);
    root::sign_in(&mut script).args(flags).args(cluster.endpoints());
    pass_with_kills(script, &mut cluster);
}

#[test]
fn windows_equal_a_batch_under_faults() {
    pass_on_nodes(3, "analytics/flink_windows.py", &[]);
}
