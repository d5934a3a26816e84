//! Tests when liveness epochs and lease grants begin and end, on a clock that is moved by hand.
//!
//! A leader's reads are safe only if a follower never votes while its grant is valid, and if a
//! grant never outlives its epoch. These tests check both at the exact millisecond. One more test
//! runs threads against each other, to find a deadlock.

use std::sync::atomic::{AtomicU64, Ordering};

use super::*;

/// A clock that the tests set.
#[derive(Default)]
pub(crate) struct Held(AtomicU64);

impl Uptime for Held {
    fn uptime(&self) -> Duration {
        Duration::from_millis(self.0.load(Ordering::SeqCst))
    }
}

impl Held {
    pub(crate) fn pass(&self, ms: u64) {
        self.0.fetch_add(ms, Ordering::SeqCst);
    }
}

const LEADER: NodeId = NodeId(1);
const OTHER: NodeId = NodeId(2);
const GROUP: GroupId = GroupId(7);

/// Creates the state of a node with a lease of 600 ms, and its clock.
pub(crate) fn liveness() -> (Arc<NodeLiveness>, Arc<Held>) {
    let time = Arc::new(Held::default());
    let mut env = Env::real().unwrap();
    env.uptime = time.clone();
    (NodeLiveness::new(&env, Duration::from_millis(600)), time)
}

fn granted(liveness: &NodeLiveness, term: u64) -> Arc<LeaseGrant> {
    let grant = liveness.grant(GROUP);
    let mark = grant.mark().unwrap();
    let epoch = liveness.epoch_for(LEADER).unwrap();
    let leader = LEADER;
    assert!(grant.make(mark, GrantedTo { leader, term, epoch }));
    grant
}

#[test]
fn an_epoch_lasts_as_long_as_the_node_is_heard() {
    let (liveness, time) = liveness();
    assert_eq!(liveness.epoch_for(LEADER), None);
    let first = liveness.hear(LEADER, 5);
    time.pass(599);
    assert_eq!(liveness.hear(LEADER, 5), first);
    time.pass(599);
    assert_eq!(liveness.epoch_for(LEADER), Some(first));
    time.pass(1);
    assert_eq!(liveness.epoch_for(LEADER), None);
    let second = liveness.hear(LEADER, 5);
    assert_ne!(second, first);
    // A new run id means a restart, which also starts a new epoch.
    assert_ne!(liveness.hear(LEADER, 6), second);
}

#[test]
fn a_pledge_rejects_votes_until_its_epoch_ends() {
    let (liveness, time) = liveness();
    liveness.hear(LEADER, 5);
    let grant = granted(&liveness, 3);
    assert!(grant.begin_ballot(&liveness, None).is_none());
    time.pass(500);
    liveness.hear(LEADER, 5);
    time.pass(500);
    assert!(grant.begin_ballot(&liveness, None).is_none());
    time.pass(100);
    assert!(grant.begin_ballot(&liveness, None).is_some());
    // The leader's node is heard again, but in a new epoch, so the old grant stays void.
    liveness.hear(LEADER, 5);
    assert!(!grant.holds(&liveness));
}

#[test]
fn nothing_is_pledged_while_votes_are_given() {
    let (liveness, _) = liveness();
    liveness.hear(LEADER, 5);
    let grant = liveness.grant(GROUP);
    let to = GrantedTo { leader: LEADER, term: 3, epoch: liveness.epoch_for(LEADER).unwrap() };
    let mark = grant.mark().unwrap();
    let ballot = grant.begin_ballot(&liveness, None).unwrap();
    assert!(grant.mark().is_none());
    assert!(!grant.make(mark, to));
    drop(ballot);
    assert!(!grant.make(mark, to), "a vote may have been given since the mark");
    assert!(grant.make(grant.mark().unwrap(), to));
    // A transfer by the leader of an earlier term does not void the grant.
    assert!(grant.begin_ballot(&liveness, Some(2)).is_none());
    // A transfer by the grant's own leader does.
    assert!(grant.begin_ballot(&liveness, Some(3)).is_some());
    assert!(!grant.holds(&liveness));
}

#[test]
fn a_leader_counts_on_who_is_in_the_same_epoch() {
    let (liveness, _) = liveness();
    let received = |epoch, sent| Received { epoch, sent: Duration::from_millis(sent) };
    assert_eq!(liveness.renewed(OTHER, 8), None);
    liveness.answered(OTHER, received(8, 100));
    liveness.answered(OTHER, received(9, 50));
    assert_eq!(liveness.renewed(OTHER, 8), Some(Duration::from_millis(100)));
    liveness.answered(OTHER, received(9, 200));
    assert_eq!(liveness.renewed(OTHER, 8), None);
    assert_eq!(liveness.renewed(OTHER, 9), Some(Duration::from_millis(200)));
}

#[test]
fn nobody_waits_for_a_lock_that_the_other_one_holds() {
    let (liveness, _) = liveness();
    liveness.hear(LEADER, 5);
    granted(&liveness, 3);
    let works: [fn(&NodeLiveness); 4] = [
        |liveness| assert_ne!(liveness.hear(LEADER, 5), 0),
        |liveness| drop(liveness.next_granted(LEADER, 1)),
        |liveness| drop(liveness.grant(GROUP).begin_ballot(liveness, None)),
        NodeLiveness::forget,
    ];
    let (ended, ends) = std::sync::mpsc::channel();
    for work in works {
        let (liveness, ended) = (liveness.clone(), ended.clone());
        std::thread::spawn(move || {
            (0..100_000).for_each(|_| work(&liveness));
            ended.send(()).unwrap();
        });
    }
    for _ in works {
        ends.recv_timeout(Duration::from_secs(60)).unwrap();
    }
}

#[test]
fn what_is_pledged_is_named_in_turn_and_forgotten_at_its_end() {
    let (liveness, time) = liveness();
    liveness.hear(LEADER, 5);
    let grant = granted(&liveness, 3);
    let next = |leader| liveness.next_granted(leader, 1);
    assert_eq!(next(LEADER), [(GROUP, 3)]);
    assert_eq!(next(LEADER), []);
    assert_eq!(next(LEADER), [(GROUP, 3)]);
    assert_eq!(next(OTHER), []);
    drop(grant);
    liveness.forget();
    assert!(
        liveness.grant(GROUP).holds(&liveness),
        "a replica that is opened again has pledged this"
    );
    liveness.release(LEADER, GROUP, 2);
    assert!(liveness.grant(GROUP).holds(&liveness));
    time.pass(600);
    let grant = liveness.grant(GROUP);
    liveness.forget();
    assert!(Arc::ptr_eq(&grant, &liveness.grant(GROUP)));
    drop(grant);
    liveness.forget();
    assert!(liveness.grants.lock().is_empty());
}

#[test]
fn a_node_is_silent_one_lease_after_the_last_heartbeat_that_it_answered() {
    let (liveness, time) = liveness();
    time.pass(1_000);
    assert!(!liveness.is_silent(OTHER), "it has never answered");
    let answer = |sent| liveness.answered(OTHER, Received { epoch: 1, sent });
    answer(time.uptime());
    time.pass(599);
    assert!(!liveness.is_silent(OTHER));
    time.pass(1);
    assert!(liveness.is_silent(OTHER));
    answer(time.uptime());
    assert!(!liveness.is_silent(OTHER));
}

#[test]
fn an_omitted_heartbeat_is_no_silence_and_renews_no_lease() {
    let (liveness, time) = liveness();
    let sent = time.uptime();
    assert!(!liveness.try_omit(OTHER, sent), "it has never answered");
    liveness.answered(OTHER, Received { epoch: 1, sent });
    time.pass(300);
    assert!(liveness.try_omit(OTHER, sent));
    assert_eq!(liveness.renewed(OTHER, 1), Some(sent));
    time.pass(150);
    let unanswered = time.uptime();
    time.pass(449);
    assert!(!liveness.try_omit(OTHER, unanswered) && !liveness.is_silent(OTHER));
    time.pass(1);
    assert!(liveness.is_silent(OTHER));
}
