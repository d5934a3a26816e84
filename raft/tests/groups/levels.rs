//! Tests a rolling upgrade in which one node lacks a feature level that its group starts to use.
//!
//! That node would misread the new entries and diverge. So its replica must stop before the first
//! of them, and be quarantined. After a restart with the newer version, it must resume and reach
//! the same state as the others.

use std::path::Path;
use std::sync::Arc;

use raft::command::queue::{QueueOp, SetLevel};
use raft::env::Env;
use raft::feature_level::FeatureLevel;
use raft::machine::Machine;
use raft::quarantine::QuarantineCause;
use raft::store::MemoryStore;
use raft::types::NodeId;

use crate::groups::cluster::{
    GROUP, NODES, TestNode, caught_up, connect_all, open, open_led, start, start_in, stop,
};
use crate::groups::node::{TIMEOUT, configure, options, propose, send};
use crate::groups::proxy::Proxy;
use crate::groups::simulated;

/// Starts a node that supports the next release's feature level.
async fn start_next(node: NodeId, dir: &Path, store: Arc<MemoryStore>) -> TestNode {
    let env = Env { level: FeatureLevel::NEXT, ..simulated::env() };
    start_in(env, node, dir, store, options()).await
}

#[tokio::test(start_paused = true)]
async fn a_replica_stops_before_an_entry_that_its_node_does_not_know() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let start_new =
        |at: usize| start_next(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let store = Arc::new(MemoryStore::default());
    let (one, two) = tokio::join!(start_new(0), start_new(1));
    let three = start(NODES[2], dirs[2].path(), store.clone()).await;
    connect_all(&[&one, &two, &three]);
    let proxy = Proxy::to(&three.address).await;
    one.peers.set_address(NODES[2], &proxy.address);
    let [leader, second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    send(&leader, 100).await;
    let caught_up_to = leader.progress().applied;
    let follows = tokio::time::timeout(TIMEOUT, third.wait_applied(caught_up_to));
    follows.await.unwrap().unwrap();
    assert_eq!(third.replica().read(Machine::level), FeatureLevel::LATEST);

    propose(&leader, QueueOp::SetLevel(SetLevel { to: FeatureLevel::NEXT.0 })).await;
    send(&leader, 100).await;
    let stops = async {
        while third.fault().is_none() {
            let _ = third.wait_applied(u64::MAX).await;
        }
    };
    tokio::time::timeout(TIMEOUT, stops).await.unwrap();
    three.groups.handle_faults().await.unwrap();
    let broken = three.groups.quarantine_of(GROUP).unwrap().broken;
    assert_eq!((broken.cause, broken.index), (QuarantineCause::Level, Some(caught_up_to)));
    let expected = format!(
        "entry {caught_up_to} of the log of {GROUP} has level 2, and this node knows levels up to 1"
    );
    assert!(broken.reason.contains(&expected), "{}", broken.reason);
    assert_eq!(third.progress().applied, caught_up_to);

    // With a newer version, the replica resumes where it stopped.
    drop(third);
    stop(three).await;
    // The exit of a real process would close its connections too.
    proxy.break_connections();
    let three = start_next(NODES[2], dirs[2].path(), store).await;
    connect_all(&[&one, &two, &three]);
    let third = open(&three).await.unwrap();
    caught_up(&third, &leader, 2).await;
    caught_up(&second, &leader, 2).await;
    let digests = [&leader, &second, &third]
        .map(|group| group.replica().read(|machine| (machine.level(), machine.digest())));
    assert_eq!(digests[0].0, FeatureLevel::NEXT);
    assert_eq!(digests, [digests[0]; 3]);
}
