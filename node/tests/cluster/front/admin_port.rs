//! Strangers on the admin port, and a want of descriptors, end no node and keep nobody from asking
//! how it is.

use std::net::TcpStream;
use std::time::Duration;

use harness::{TestCluster, poll};

/// More than the port has places.
const SILENT: usize = 300;
const LIMIT: Duration = Duration::from_secs(20);

#[test]
fn silent_connections_make_room() {
    let cluster = TestCluster::start(1);
    let silent: Vec<_> =
        (0..SILENT).map(|_| TcpStream::connect(cluster.admin(0)).unwrap()).collect();
    poll::until(LIMIT, "an answer on the crowded port", || cluster.is_ready(0).then_some(()))
        .unwrap();
    drop(silent);
}

#[test]
fn a_node_survives_a_want_of_descriptors() {
    let mut cluster = TestCluster::start(1);
    let before = cluster.limit_descriptors(0, 1);
    let waiting = TcpStream::connect(cluster.admin(0)).unwrap();
    let is_logged = || cluster.log(0).contains("cannot accept connections").then_some(());
    poll::until(LIMIT, "the node to run out of descriptors", is_logged).unwrap();
    cluster.limit_descriptors(0, before);
    poll::until(LIMIT, "the node to accept again", || cluster.is_ready(0).then_some(())).unwrap();
    assert!(cluster.is_running(0));
    drop(waiting);
}
