//! S3 events with boto3 and a real store.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{TestCluster, TestLoad, root};

use crate::tools::seaweed::Seaweed;
use crate::tools::{run_script, venv};

/// `MILLRACE_UPLOADS=10000 MILLRACE_KILLS=10` makes it the full run.
#[test]
fn writes_raise_their_events_also_while_nodes_are_killed() {
    let [mut checks, mut uploads] =
        ["s3/event_conformance.py", "s3/uploads_under_kills.py"].map(venv::script);
    TestLoad::Busy.reserve();
    let store = Seaweed::start();
    let mut cluster = TestCluster::start_enforcing(3, &store.flags());
    root::sign_in(&mut checks);
    run_script(checks, &cluster).unwrap_or_else(|failure| panic!("{failure}"));

    root::sign_in(&mut uploads).args(cluster.endpoints());
    let mut uploads = uploads.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let mut node = 0;
    for line in BufReader::new(uploads.stdout.take().unwrap()).lines() {
        let line = line.unwrap();
        println!("{line}");
        if line == "kill" {
            node = (node + 1) % 3;
            cluster.kill(node);
            cluster.restart(&[node]);
            writeln!(uploads.stdin.as_ref().unwrap(), "back").unwrap();
        }
    }
    assert!(uploads.wait().unwrap().success());
}
