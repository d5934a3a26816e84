//! `PutMedia` with raw bytes, ffmpeg and AWS's Java clients, while nodes stop.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

use harness::{FAILOVER, TestCluster, TestLoad, root};

use crate::tools::{compiled, venv};

#[test]
fn persisted_fragments_are_read_once_after_kills() {
    let (checks, mut java) = (venv::script("video/capture.py"), compiled::video("Failover"));
    TestLoad::Busy.reserve();
    let mut cluster = TestCluster::start_enforcing(3, &FAILOVER);
    serve(checks, &mut cluster);
    java.env("LD_LIBRARY_PATH", cluster.directory());
    serve(java, &mut cluster);
}

/// Runs a client that must succeed, and stops or starts the nodes that it names.
pub(crate) fn serve(mut client: Command, cluster: &mut TestCluster) {
    root::sign_in(&mut client).args(cluster.endpoints());
    let mut client = client.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    for line in BufReader::new(client.stdout.take().unwrap()).lines() {
        let line = line.unwrap();
        println!("{line}");
        let (verb, node) = line.split_once(' ').unwrap_or((&line, ""));
        let mut node = node.parse().unwrap_or_default();
        match verb {
            "leader" => node = cluster.leader_of("camera"),
            "kill" => cluster.kill(node),
            "terminate" => cluster.terminate(node),
            "restart" => cluster.restart(&[node]),
            _ => continue,
        }
        writeln!(client.stdin.as_ref().unwrap(), "{node}").unwrap();
    }
    assert!(client.wait().unwrap().success());
}
