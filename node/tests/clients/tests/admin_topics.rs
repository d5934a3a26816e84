//! The admin calls on topics and streams.

use harness::{FAILOVER, TestCluster, TestLoad, root};

use crate::tools::seaweed::Seaweed;
use crate::tools::{run_script, venv};

#[test]
fn topics_and_streams_are_inspected_and_peeked() {
    let mut script = venv::script("admin/topics.py");
    TestLoad::Busy.reserve();
    let store = Seaweed::start();
    let own = ["--private-endpoints", "--park-after-seconds", "1", FAILOVER[0], FAILOVER[1]];
    let cluster = TestCluster::start_enforcing(3, &[&store.flags()[..], &own].concat());
    let admins = [0, 1, 2].map(|node| cluster.admin(node).to_string());
    root::sign_in(&mut script);
    script.env("ADMIN_ADDRESSES", admins.join(" "));
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
