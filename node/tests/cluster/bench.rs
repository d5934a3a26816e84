//! `millrace bench` against a real node.

use serde_json::Value;

use crate::harness::{Cluster, millrace_command, run};

#[test]
fn receive_takes_each_message_that_the_queues_were_filled_with() {
    let cluster = Cluster::start(1);
    let flags = "bench receive --messages 600 --batch 10 --queues 2 --connections 4 --seconds 120";
    let mut bench = millrace_command();
    bench.args(flags.split(' '));
    bench.args(["--output", "json", "--endpoint", &cluster.endpoint(0)]);
    let report: Value = serde_json::from_str(&run(&mut bench).unwrap()).unwrap();
    assert_eq!(report["messages"], 600, "{report}");
}
