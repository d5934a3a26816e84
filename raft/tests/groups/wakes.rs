//! Tests that an entry that creates work for a background worker also wakes that worker.
//!
//! Workers sleep on a listener instead of polling all groups (`src/groups/listener.rs`). A dead
//! letter in the outbox, new settings and a new leader must each wake it, and an ordinary send must
//! not.

use std::sync::Arc;

use futures::FutureExt;
use futures::future::join_all;
use raft::command::queue::{QueueAnswer, QueueOp, ReceiveMessages};
use raft::group::Group;
use raft::groups::GroupListener;
use raft::machine::WorkerWake;
use raft::store::MemoryStore;
use raft::types::GroupId;

use crate::groups::cluster::{self, GROUP, NODES};
use crate::groups::node::{TIMEOUT, configure, open, propose, send, start, wait_until};
use crate::groups::quiet::make_lead;

async fn next(listener: &mut GroupListener) -> Vec<GroupId> {
    let next = tokio::time::timeout(TIMEOUT, listener.next()).await;
    next.unwrap().into_iter().collect()
}

#[tokio::test]
async fn a_dead_letter_wakes_the_outbox_worker() {
    let dir = tempfile::tempdir().unwrap();
    let groups = start(dir.path(), Arc::new(MemoryStore::default()));
    let group = open(&groups, 7).await;
    let mut listener = groups.listen(|wake| wake == WorkerWake::Outbox);
    assert_eq!(next(&mut listener).await, [GroupId(7)], "all groups at first");
    configure(&group).await;
    send(&group, 10).await;
    let receive = ReceiveMessages {
        max: 1,
        visibility_ms: 0,
        receives_max: 1,
        dead_letters: vec![9],
        ..ReceiveMessages::default()
    };
    for expected in [1, 0] {
        assert_eq!(listener.next().now_or_never(), None, "nothing has left");
        let answer = propose(&group, QueueOp::Receive(receive.clone())).await;
        let QueueAnswer::Received(received) = answer else {
            panic!("{answer:?}");
        };
        assert_eq!(received.messages.len(), expected);
    }
    assert_eq!(next(&mut listener).await, [GroupId(7)]);
}

#[tokio::test]
async fn new_settings_wake_their_worker() {
    let dir = tempfile::tempdir().unwrap();
    let groups = start(dir.path(), Arc::new(MemoryStore::default()));
    let group = open(&groups, 7).await;
    let mut listener = groups.listen(|wake| wake == WorkerWake::Settings);
    assert_eq!(next(&mut listener).await, [GroupId(7)], "all groups at first");
    send(&group, 10).await;
    assert_eq!(listener.next().now_or_never(), None);
    configure(&group).await;
    assert_eq!(next(&mut listener).await, [GroupId(7)]);
}

#[tokio::test(start_paused = true)]
async fn a_new_leader_wakes_its_workers() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let nodes = [0, 1, 2]
        .map(|at| cluster::start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default())));
    let nodes = join_all(nodes).await;
    cluster::connect_all(&nodes.iter().collect::<Vec<_>>());
    let groups = join_all(nodes.iter().map(cluster::open)).await;
    let groups: Vec<Arc<Group>> = groups.into_iter().map(Result::unwrap).collect();
    let [first, second, _] = &groups[..] else { unreachable!() };
    make_lead(first, &groups[1..]).await;
    let applied = second.wait_applied(first.progress().applied);
    tokio::time::timeout(TIMEOUT, applied).await.unwrap().unwrap();
    let mut listener = nodes[1].groups.listen(|wake| wake == WorkerWake::NewLeader);
    assert_eq!(next(&mut listener).await, [GROUP], "all groups at first");
    assert_eq!(second.is_leader_now(), Some(false));

    // The successor needs a link of its own to ask for votes. A ready node has one.
    wait_until("no connection", || nodes[1].peers.is_connected(NODES[0])).await;
    first.transfer_leadership(NODES[1]).await.unwrap();
    assert_eq!(next(&mut listener).await, [GROUP]);
    wait_until("it does not know who leads", || second.is_leader_now().is_some()).await;
    assert_eq!(second.is_leader_now(), Some(true));
}
