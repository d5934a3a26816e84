//! The storage of video fragments, under a KMS key and while nodes are killed.

use harness::{FAILOVER, TestCluster, TestLoad, root};

use crate::tools::{pass_with_kills, venv};

#[test]
fn fragments_are_stored_once_and_in_order() {
    let mut script = venv::script("video/store.py");
    TestLoad::Busy.reserve();
    let mut cluster =
        TestCluster::start_enforcing(3, &[&FAILOVER[..], &["--park-after-seconds=1"]].concat());
    root::sign_in(&mut script).args(cluster.endpoints());
    pass_with_kills(script, &mut cluster);
}
