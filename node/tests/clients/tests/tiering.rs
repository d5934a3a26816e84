//! Tiered storage on small disks, with SeaweedFS.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{TestCluster, TestLoad};

use crate::tools::seaweed::Seaweed;
use crate::tools::venv;

#[test]
fn more_than_the_disks_hold_is_replayed_in_order() {
    let cluster = pass("storage/tiering.py");
    assert!((0..3).any(|node| cluster.log(node).contains("this node has no --tier-url")));
}

#[test]
fn every_trouble_of_the_tier_is_shown_and_has_a_way_out() {
    pass("storage/tier_troubles.py");
}

/// The script decides when servers start and die.
fn pass(name: &str) -> TestCluster {
    TestLoad::Busy.reserve();
    let mut script = venv::script(name);
    let (mut store, mut cluster) = (Seaweed::start(), TestCluster::describe_only(3));
    cluster.set_environment(&[("MILLRACE_UNLIMITED_SHARDS", "true")]);
    script.envs(store.variables()).arg(cluster.directory());
    script.env("BINARY", harness::millrace_command().get_program());
    for node in 0..3 {
        script.args([cluster.endpoint(node), cluster.admin(node).to_string()]);
    }
    let mut child = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let mut answers = child.stdin.take().unwrap();
    for line in BufReader::new(child.stdout.take().unwrap()).lines() {
        match &Vec::from_iter(line.unwrap().split('\t'))[..] {
            ["kill", "store"] => store.kill(),
            ["start", "store"] => store.restart(),
            ["kill", node] => cluster.kill(node.parse().unwrap()),
            ["start", node, flags @ ..] => {
                let node = node.parse().unwrap();
                for pair in flags.chunks(2) {
                    cluster.set_flag(node, pair[0], Some(pair[1]));
                }
                cluster.launch(node);
            }
            other => panic!("unknown request: {other:?}"),
        }
        writeln!(answers).unwrap();
    }
    assert!(child.wait().unwrap().success());
    cluster
}
