//! Tests that an idle group is safe without Raft heartbeats of its own (`src/group/quiescence.rs`).
//!
//! The heartbeats between three nodes must keep the leader and its lease, and the followers must
//! elect a new leader when its node stops. A leadership transfer must not cause a rival campaign. A
//! leader that was cut off must not regain its lease from node heartbeats alone.

use std::sync::Arc;
use std::time::Duration;

use raft::group::Group;
use raft::store::MemoryStore;

use crate::groups::cluster::{NODES, TestNode, connect_all, open, start, start_in, stop};
use crate::groups::node::{TIMEOUT, configure, options, send, wait_until};
use crate::groups::proxy::Proxy;
use crate::groups::simulated::{self, SlowWorkers};

fn leader(groups: &[Arc<Group>]) -> Option<&Arc<Group>> {
    groups.iter().find(|group| group.leads_with_lease())
}

#[tokio::test(start_paused = true)]
async fn a_quiet_group_keeps_its_leader_takes_entries_and_gets_over_the_end_of_a_node() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let started = [0, 1, 2].map(|at| {
        let store = Arc::new(MemoryStore::default());
        start(NODES[at], dirs[at].path(), store)
    });
    let mut nodes: Vec<TestNode> = futures::future::join_all(started).await;
    connect_all(&nodes.iter().collect::<Vec<_>>());
    let opened = futures::future::join_all(nodes.iter().map(open)).await;
    let mut groups: Vec<Arc<Group>> = opened.into_iter().map(Result::unwrap).collect();
    wait_until("nobody leads", || leader(&groups).is_some()).await;
    configure(leader(&groups).unwrap()).await;

    for round in 0..2 {
        let all_quiet = || groups.iter().all(|group| group.is_quiet());
        wait_until("the group does not get quiet", all_quiet).await;
        let first = leader(&groups).unwrap();
        let (node_id, term, lease) = (first.node_id(), first.leadership().term, first.lease());
        // The group stays quiet for longer than a lease, so only node heartbeats can renew it.
        let slept = tokio::time::Instant::now();
        while slept.elapsed() < lease * 3 / 2 {
            assert!(first.leads_with_lease(), "round {round}: the lease has run out");
            assert!(all_quiet(), "round {round}: the group is awake");
            tokio::time::sleep(lease / 100).await;
        }
        assert_eq!(first.leadership().term, term);
        send(first, 10).await;
        let applied = first.progress().applied;
        let is_applied = || groups.iter().all(|group| group.progress().applied == applied);
        wait_until("followers do not hear that the entry is committed", is_applied).await;

        if groups.len() > 2 {
            let at = groups.iter().position(|group| group.node_id() == node_id).unwrap();
            groups.remove(at);
            stop(nodes.remove(at)).await;
            wait_until("nobody follows a leader that is gone", || leader(&groups).is_some()).await;
            assert!(leader(&groups).unwrap().leadership().term > term);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn no_replica_campaigns_against_a_chosen_successor() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let started = [0, 1, 2].map(|at| {
        // The slow disk makes replicas check for a leader several times while a vote is written.
        let mut env = simulated::env();
        env.workers = Arc::new(SlowWorkers(Duration::from_millis(300)));
        let store = Arc::new(MemoryStore::default());
        start_in(env, NODES[at], dirs[at].path(), store, options())
    });
    let nodes: Vec<TestNode> = futures::future::join_all(started).await;
    connect_all(&nodes.iter().collect::<Vec<_>>());
    let opened = futures::future::join_all(nodes.iter().map(open)).await;
    let groups: Vec<Arc<Group>> = opened.into_iter().map(Result::unwrap).collect();
    make_lead(&groups[0], &groups[1..]).await;
    let until_quiet = groups[0].lease() * 3;
    tokio::time::sleep(until_quiet).await;

    for to in [1, 2, 0, 2, 1, 0].map(|at| NODES[at]) {
        let old = leader(&groups).unwrap();
        let term = old.leadership().term;
        old.transfer_leadership(to).await.unwrap();
        tokio::time::sleep(until_quiet).await;
        let new = leader(&groups).unwrap();
        assert_eq!((new.node_id(), new.leadership().term), (to, term + 1));
    }
}

/// Waits until `group` leads. If another replica is elected first, that one hands over.
pub(crate) async fn make_lead(group: &Group, others: &[Arc<Group>]) {
    let led = async {
        while !group.leads_with_lease() {
            if let Some(elected) = leader(others) {
                // If the transfer fails, the next round retries.
                drop(elected.transfer_leadership(group.node_id()).await);
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    let led = tokio::time::timeout(TIMEOUT, led).await;
    assert!(led.is_ok(), "the first node does not lead");
}

/// Cuts off the leader of a quiet group until another is elected. Then lets it call the others
/// again, while they cannot call it. Returns whether it ever has a lease from then on.
async fn old_leader_has_a_lease() -> bool {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    let [to_one, to_two, to_three] = [&one, &two, &three].map(|node| Proxy::to(&node.address));
    let (to_one, to_two, to_three) = tokio::join!(to_one, to_two, to_three);
    connect_all(&[&two, &three]);
    one.peers.set_address(NODES[1], &to_two.address);
    one.peers.set_address(NODES[2], &to_three.address);
    two.peers.set_address(NODES[0], &to_one.address);
    three.peers.set_address(NODES[0], &to_one.address);
    let (old, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let (old, others) = (old.unwrap(), [second.unwrap(), third.unwrap()]);
    make_lead(&old, &others).await;
    let all_quiet = || old.is_quiet() && others.iter().all(|group| group.is_quiet());
    wait_until("the group does not get quiet", all_quiet).await;

    [&to_one, &to_two, &to_three].into_iter().for_each(Proxy::close);
    wait_until("nobody else is elected", || leader(&others).is_some()).await;
    assert!(!old.leads_with_lease(), "two lead at the same time");
    [&to_two, &to_three].into_iter().for_each(Proxy::open);
    let connected = || NODES[1..].iter().all(|node| one.peers.is_connected(*node));
    wait_until("the others are not reached", connected).await;
    let begun = tokio::time::Instant::now();
    while begun.elapsed() < Duration::from_secs(1) || old.leadership().leads {
        if old.leads_with_lease() {
            return true;
        }
        assert!(begun.elapsed() < TIMEOUT, "the old leader has not heard of the new one");
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    false
}

#[tokio::test(start_paused = true)]
async fn a_lease_does_not_outlast_the_epoch_that_followers_gave_it_in() {
    assert!(!old_leader_has_a_lease().await);
}

/// Plants the bug, to prove that the test above would catch it.
#[cfg(debug_assertions)]
#[tokio::test(start_paused = true)]
async fn a_leader_that_ignores_epochs_is_found_out() {
    use raft::planted::{PlantedBug, plant};
    plant(Some(PlantedBug::EpochIgnored));
    assert!(old_leader_has_a_lease().await);
}
