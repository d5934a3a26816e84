//! Tests the scheduling of elections (`src/groups/elections.rs`).
//!
//! A node limits its concurrent elections, so groups without a majority must not use up all slots
//! when a leader's node fails. Also, a command that wakes a group must not start a second election
//! that could depose the winner of the first.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use raft::group::Group;
use raft::groups::{InitialMembers, ReplicaOrigin};
use raft::machine::MachineKind;
use raft::peers::pb::{self, frame::Body};
use raft::peers::server::ReplicaService;
use raft::store::MemoryStore;
use raft::types::GroupId;

use crate::groups::cluster::{NODES, TestNode, connect_all, start, stop};
use crate::groups::node::{TIMEOUT, wait_until};
use crate::groups::quiet::make_lead;

/// The groups that keep a majority. They exceed the limit of 32 concurrent elections.
const HEALTHY: u64 = 70;
/// The groups that lose their majority. They exceed that limit too.
const HOPELESS: u64 = 40;

async fn open(node: &TestNode, first: bool, ids: std::ops::Range<u64>) -> Vec<Arc<Group>> {
    let open = ids.map(async |id| {
        let initial = InitialMembers { members: BTreeSet::from(NODES), first };
        let founded = ReplicaOrigin::Bootstrap(initial);
        let opened = node.groups.open(GroupId(id), MachineKind::Queue, &NODES, None, founded);
        opened.await.unwrap()
    });
    futures::future::join_all(open).await
}

#[tokio::test(start_paused = true)]
async fn a_new_group_needs_no_election_timeout_if_its_majority_connects_late() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two) = tokio::join!(node(0), node(1));
    // As in a bootstrap, the second node rejects links until it learns the cluster's id.
    two.peers.set_cluster("");
    connect_all(&[&one, &two]);
    let started_at = tokio::time::Instant::now();
    let late = async {
        tokio::time::sleep(Duration::from_millis(300)).await;
        two.peers.set_cluster(&one.peers.cluster());
        open(&two, false, 1..2).await
    };
    let (first, _) = tokio::join!(open(&one, true, 1..2), late);
    first[0].wait_for_leader(TIMEOUT).await.unwrap();
    // Time is paused, so the machine's speed does not matter.
    assert!(started_at.elapsed() < first[0].lease(), "{:?}", started_at.elapsed());
}

#[tokio::test(start_paused = true)]
async fn the_first_replica_of_a_new_group_opens_without_waiting_for_a_majority() {
    let directory = tempfile::tempdir().unwrap();
    let alone = start(NODES[0], directory.path(), Arc::new(MemoryStore::default())).await;
    let started_at = tokio::time::Instant::now();
    let opened = open(&alone, true, 1..2).await;
    assert!(started_at.elapsed() < opened[0].lease(), "{:?}", started_at.elapsed());
}

#[tokio::test(start_paused = true)]
async fn groups_without_a_majority_do_not_block_other_elections() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    connect_all(&[&one, &two, &three]);
    let (hopeless, healthy) = (1..HOPELESS + 1, 1_000..1_000 + HEALTHY);
    // The third node has no replicas of the first groups.
    let seconds = open(&two, false, hopeless.clone()).await;
    let others = open(&two, false, healthy.clone()).await;
    let thirds = open(&three, false, healthy.clone()).await;
    let mut led = open(&one, true, hopeless).await;
    led.extend(open(&one, true, healthy).await);
    let is_led = |group: &Arc<Group>| group.leads_with_lease();
    // The others campaign, too, if the first node needs more than a lease to open its replicas.
    for group in &led {
        let rivals = seconds.iter().chain(&others).chain(&thirds);
        let rivals: Vec<_> = rivals.filter(|rival| rival.id() == group.id()).cloned().collect();
        make_lead(group, &rivals).await;
    }
    wait_until("the first node does not lead all", || led.iter().all(is_led)).await;

    drop(led);
    stop(one).await;
    let is_led_again =
        |(second, third): (&Arc<Group>, &Arc<Group>)| is_led(second) || is_led(third);
    wait_until("some groups got no other leader", || others.iter().zip(&thirds).all(is_led_again))
        .await;
}

#[tokio::test(start_paused = true)]
async fn a_command_begins_no_election_against_the_candidate_that_its_replica_voted_for() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (two, three) = tokio::join!(node(1), node(2));
    connect_all(&[&two, &three]);
    wait_until("no connection", || two.peers.is_connected(NODES[2])).await;
    open(&three, false, 1..3).await;
    let groups = open(&two, false, 1..3).await;
    let (voted, free) = (&groups[0], &groups[1]);
    let ballot = pb::Ballot {
        vote: Some(pb::Vote { term: 1, node: NODES[0].0, committed: false }),
        last: Some(pb::LogId::default()),
        leadership_transfer: false,
    };
    voted.clone().answer(Body::Vote(ballot)).await;

    voted.lead_or_follow(Duration::ZERO).await.unwrap_err();
    // If `voted` had started an election, its term would have risen by the end of this one.
    free.lead_or_follow(TIMEOUT).await.unwrap();
    assert_eq!(voted.leadership().term, 1);
}
