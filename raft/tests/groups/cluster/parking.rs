//! Tests that a leader that is being parked does not report a lost majority.
//!
//! A leader stops its heartbeats while the replicas of its idle group close, so its lease may
//! expire if closing is slow. The test never grants the request to close the leader. `is_confirmed`
//! must then return `None`, and not `Some(false)`.

use std::sync::Arc;

use raft::store::MemoryStore;

use super::{NODES, connect_all, open_led, start};
use crate::groups::node::{TIMEOUT, configure, wait_until};

#[tokio::test(start_paused = true)]
async fn a_leader_that_waits_to_be_parked_does_not_seem_to_lack_a_majority() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    connect_all(&[&one, &two, &three]);
    let [leader, _second, _third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    let mut replica_requests = one.groups.replica_requests().unwrap();
    let parking = async {
        // The first attempts only start the checkpoints.
        while !one.groups.park(&leader).await {
            tokio::time::sleep(leader.lease() / 100).await;
        }
    };
    let waiting = async {
        let _ungranted = replica_requests.recv().await;
        wait_until("the lease lasts", || !leader.leads_with_lease()).await;
        assert!(leader.leadership().leads);
        assert_eq!(leader.is_confirmed(), None);
    };
    tokio::select! {
        // The wait ends the test.
        biased;
        waited = tokio::time::timeout(3 * TIMEOUT, waiting) => waited.unwrap(),
        () = parking => panic!("the group was parked, but its wish was never granted"),
    }
}
