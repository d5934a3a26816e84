//! Strangers who connect and say nothing do not keep the cluster's own out.

use std::net::TcpStream;

use super::Secure;

/// More than the peer listener has places.
const SILENT: usize = 1_100;

#[test]
fn silent_strangers_make_room() {
    let secure = Secure::start();
    let peer = secure.cluster.peer(0);
    let silent: Vec<_> = (0..SILENT).map(|_| TcpStream::connect(peer).unwrap()).collect();
    assert_eq!(secure.status(0)["nodes"].as_array().map(Vec::len), Some(3));
    drop(silent);
}
