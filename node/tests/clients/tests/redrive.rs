//! The origin of dead letters, and the calls that act on selected messages.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use harness::{TestCluster, TestLoad, root};

use crate::tools::venv;

#[test]
fn selected_messages_move_once_even_if_their_leader_dies() {
    TestLoad::Busy.reserve();
    let mut script = venv::script("admin/redrive.py");
    let flags = [
        "--partitions=2",
        "--fifo-partitions=2",
        "--checkpoint-bytes=65536",
        "--park-after-seconds=3600",
    ];
    let mut cluster = TestCluster::start_enforcing(3, &flags);
    root::sign_in(&mut script).args(cluster.endpoints());
    let mut child = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let mut leader = None;
    for line in BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap) {
        println!("{line}");
        match line.split_once(' ') {
            Some(("find", queue)) => leader = Some(cluster.leader_of(queue)),
            Some(("kill", _)) => cluster.kill(leader.unwrap()),
            _ => continue,
        }
        writeln!(child.stdin.as_ref().unwrap()).unwrap();
    }
    assert!(child.wait().unwrap().success());
}
