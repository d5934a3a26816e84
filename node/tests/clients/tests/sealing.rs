//! Queues, topics and streams with a KMS key, with boto3.

use harness::{PortBlock, TestCluster, TestLoad, root};

use crate::tools::{run_script, venv};

/// The nodes have no master key, so the script can search their files for bodies.
#[test]
fn bodies_are_sealed_under_kms_keys() {
    let mut script = venv::script("kms/sealing_conformance.py");
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let flags = ["--private-endpoints", "--checkpoint-bytes", "65536"];
    let cluster = TestCluster::start_enforcing(3, &flags);
    let admins = [0, 1, 2].map(|node| cluster.admin(node).to_string());
    root::sign_in(&mut script);
    script
        .env("HTTP_PORT", ports.address(0).port().to_string())
        .env("ADMIN_ADDRESSES", admins.join(" "))
        .env("CLUSTER_DIRECTORY", cluster.directory());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
