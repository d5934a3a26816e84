//! Tests that verification finds three identical replicas equal (`src/group/verify`).
//!
//! The state is large enough for several slices, and each replica must compare all of them with the
//! leader's digests. `node/tests/cluster/recovery/verify.rs` shows on real nodes that a diverged
//! replica is detected.

use std::sync::Arc;
use std::time::Duration;

use raft::group::{Group, VerificationPass};
use raft::store::MemoryStore;

use crate::groups::cluster::{NODES, TestNode, caught_up, connect_all, open_led, start};
use crate::groups::node::{TIMEOUT, configure, send};

/// With bodies of `BODY` bytes, this many messages fill three or four slices.
const MESSAGES: u64 = 90;
const BODY: usize = 10_000;

/// Waits until a replica has compared all slices of a pass. Returns the difference, if it found
/// one.
async fn compared(group: &Group, pass: VerificationPass) -> Option<String> {
    let compared = group.wait_for_verification(|seen| {
        seen.pass == pass.pass && seen.equal + seen.unequal == pass.slices
    });
    let compared = tokio::time::timeout(TIMEOUT, compared).await;
    compared.map(|seen| seen.divergence).unwrap_or_else(|_| {
        panic!("{pass:?}, but {:?}", (group.verification(), group.progress(), group.fault()))
    })
}

#[tokio::test(start_paused = true)]
async fn identical_replicas_pass_verification() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let stores = NODES.map(|_| Arc::new(MemoryStore::default()));
    let node = async |at: usize| -> TestNode {
        start(NODES[at], dirs[at].path(), stores[at].clone()).await
    };
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    connect_all(&[&one, &two, &three]);
    let [leader, second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    for _ in 0..MESSAGES {
        send(&leader, BODY).await;
        for node in [&one, &two, &three] {
            node.groups.limit_log().await;
        }
    }
    caught_up(&third, &leader, MESSAGES).await;

    let pass = leader.verify(Duration::ZERO).await.unwrap();
    assert!((3..=4).contains(&pass.slices), "{pass:?}");
    for group in [&leader, &second, &third] {
        assert_eq!(compared(group, pass).await, None);
        assert!(group.verification().is_equal());
    }
}
