//! The Flink connector's sink.

use harness::{TestCluster, TestLoad, root};

use crate::lambda::script;
use crate::tools::{flink, run_script};

#[test]
fn rows_are_written_once_and_in_order() {
    flink::install("FLINK-2_3");
    let mut script = script("analytics/flink_sink.py");
    TestLoad::Heavy.reserve();
    let cluster = TestCluster::start_enforcing(1, &[]);
    root::sign_in(&mut script);
    run_script(script, &cluster).unwrap_or_else(|failure| panic!("{failure}"));
}
