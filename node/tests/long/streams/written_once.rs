//! A record that comes in a large batch is written once on each node.

use std::fs;

use harness::{TestCluster, TestLoad, millrace_command, run};
use serde_json::Value;

/// Records of 1 KiB. A shard writes a checkpoint after at most 32 MiB, so this makes several.
const RECORDS_MIN: u64 = 100_000;
/// The benchmark does not count the call that each of its 4 connections has open at the end.
const UNCOUNTED_MAX: u64 = 4 * 500;

#[test]
fn three_nodes_write_little_more_than_three_copies() {
    TestLoad::Heavy.reserve();
    let cluster = TestCluster::start_with(3, &["--unlimited-shards"]);
    let before = written_bytes(&cluster);
    let mut bench = millrace_command();
    bench.args("bench kinesis-put --batch 500 --seconds 10 --output json --endpoint".split(' '));
    bench.arg(cluster.endpoint(0)).arg("--connections=4");
    let (mut records, mut uncounted) = (0, 0);
    while records < RECORDS_MIN {
        let report: Value = serde_json::from_str(&run(&mut bench).unwrap()).unwrap();
        records += report["messages"].as_u64().filter(|count| *count > 0).unwrap();
        uncounted += UNCOUNTED_MAX;
    }
    let written = written_bytes(&cluster) - before;
    println!("{records} records, {} bytes written for each", written / records);
    assert!((3_072 * records..3_800 * (records + uncounted)).contains(&written));
}

fn written_bytes(cluster: &TestCluster) -> u64 {
    let of_node = |node| {
        let io = fs::read_to_string(format!("/proc/{}/io", cluster.pid(node))).unwrap();
        let bytes = io.lines().find_map(|line| line.strip_prefix("write_bytes: "));
        bytes.unwrap().parse::<u64>().unwrap()
    };
    (0..3).map(of_node).sum()
}
