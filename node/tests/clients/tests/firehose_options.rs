//! Each option of a delivery stream, shown by its effect in a real store.

use harness::{PortBlock, TestCluster, TestLoad, root};

use crate::tools::seaweed::Seaweed;
use crate::tools::{run_script, venv};

/// It uses one node. Three unoptimised ones on a busy machine keep changing the leaders of its 60
/// streams. `firehose_buffers.rs` tests replication.
#[test]
fn options_have_their_effects() {
    TestLoad::Busy.reserve();
    let mut script = venv::script("firehose/options.py");
    let (store, ports) = (Seaweed::start(), PortBlock::reserve().unwrap());
    let functions = format!("http://{}", ports.address(0));
    let flags = ["--private-endpoints", "--lambda-endpoint", &functions];
    let cluster = TestCluster::start_enforcing(1, &[&store.flags()[..], &flags].concat());
    root::sign_in(&mut script).env("HTTP_PORT", ports.address(0).port().to_string());
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
