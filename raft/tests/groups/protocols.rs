//! Tests the handshake of a link between two nodes, through a proxy that records each connection's
//! first byte. A direct stream begins with `M`, and HTTP/2 with `P`.
//!
//! Nodes of different feature levels must connect by a direct stream. A link must stay down, and
//! never fall back to HTTP/2, if the cluster or the node id is wrong or either node is too old.

use std::sync::Arc;

use raft::env::Env;
use raft::feature_level::FeatureLevel;
use raft::peers::Peers;
use raft::peers::pb::{self, frame::Body};
use raft::store::MemoryStore;

use crate::groups::cluster::{GROUP, NODES, TestNode, start_in};
use crate::groups::node::{TIMEOUT, options, wait_until};
use crate::groups::proxy::Proxy;
use crate::groups::simulated;

fn env(level: FeatureLevel) -> Env {
    let env = simulated::env();
    Env { level, ..env }
}

/// Starts a node that supports `level`, behind a proxy.
async fn callee(level: FeatureLevel) -> (TestNode, Proxy, tempfile::TempDir) {
    let (dir, store) = (tempfile::tempdir().unwrap(), Arc::new(MemoryStore::default()));
    let node = start_in(env(level), NODES[1], dir.path(), store, options()).await;
    let proxy = Proxy::to(&node.address).await;
    (node, proxy, dir)
}

fn caller(level: FeatureLevel, cluster: &str) -> Arc<Peers> {
    let peers = Peers::new(env(level), NODES[0]);
    peers.set_cluster(cluster);
    peers
}

#[tokio::test(start_paused = true)]
async fn links_are_direct_between_all_levels() {
    let (new, old) = (FeatureLevel::NEXT, FeatureLevel::LATEST);
    for (from, to) in [(new, new), (new, old), (old, new)] {
        let (_node, proxy, _dir) = callee(to).await;
        let peers = caller(from, "test");
        peers.set_address(NODES[1], &proxy.address);
        let link = peers.link(NODES[1]).unwrap();
        wait_until("no connection", || link.is_connected()).await;
        let reply = link.call(GROUP, Body::Counts(pb::Counts {}), TIMEOUT).await;
        assert!(matches!(reply, Ok(Body::CountsReply(_))), "{reply:?}");
        assert_eq!(proxy.first_bytes(), b"M", "from {from} to {to}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_rejected_link_stays_down() {
    let ([_, second, third], future) = (NODES, FeatureLevel::NEXT);
    let latest = FeatureLevel::LATEST;
    for (cluster, recipient, required_there, required_here, [there, here]) in [
        ("other", second, latest, latest, [latest; 2]),
        ("test", third, latest, latest, [latest; 2]),
        ("test", second, future, latest, [latest; 2]),
        ("test", second, latest, future, [latest; 2]),
    ] {
        let (node, proxy, _dir) = callee(there).await;
        node.peers.require_level(required_there);
        let peers = caller(here, cluster);
        peers.require_level(required_here);
        peers.set_address(recipient, &proxy.address);
        let link = peers.link(recipient).unwrap();
        wait_until("no second connection", || proxy.first_bytes().len() >= 2).await;
        assert!(proxy.first_bytes().starts_with(b"MM") && !link.is_connected());
    }
}
