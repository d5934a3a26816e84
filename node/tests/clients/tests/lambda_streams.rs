//! Each option of a stream mapping, shown by its effect.

use harness::{TestCluster, TestLoad, root};

use crate::tools::run_script;
use crate::tools::seaweed::Seaweed;

/// It uses one node, because the checks expect exact batches and a failover repeats some. The
/// simulation tests replication.
#[test]
fn options_have_their_effects() {
    TestLoad::Busy.reserve();
    let (mut script, store) = (crate::lambda::script("lambda_/streams.py"), Seaweed::start());
    let flags = [&store.flags()[..], &["--service-metrics=true"]].concat();
    let cluster = TestCluster::start_enforcing(1, &flags);
    root::sign_in(&mut script);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
