//! Tests when liveness epochs and lease grants begin and end, on a clock that is moved by hand.
//!
//! A leader's reads are safe only if a follower never votes while its grant is valid, and if a
//! grant never outlives its epoch. These tests check both at the exact millisecond. One more test
//! runs threads against each other, to find a deadlock.

use std::sync::atomic::{AtomicU64, Ordering};

use super::*;

/// A clock that the tests set.
#[derive(Default)]
pub(crate) struct ManualUptime(AtomicU64);

impl Uptime for ManualUptime {
    fn uptime(&self) -> Duration {
        Duration::from_millis(self.0.load(Ordering::SeqCst))
    }
}

impl ManualUptime {
    pub(crate) fn advance(&self, ms: u64) {
        self.0.fetch_add(ms, Ordering::SeqCst);
    }
}

const LEADER: NodeId = NodeId(1);
const OTHER: NodeId = NodeId(2);
const GROUP: GroupId = GroupId(7);

/// Creates the state of a node with a lease of 600 ms, and its clock.
pub(crate) fn liveness() -> (Arc<NodeLiveness>, Arc<ManualUptime>) {
    let time = Arc::new(ManualUptime::default());
    let mut env = Env::real().unwrap();
    env.uptime = time.clone();
    (NodeLiveness::new(&env, Duration::from_millis(600)), time)
}

fn granted(liveness: &NodeLiveness, term: u64) -> Arc<LeaseGrant> {
    let grant = liveness.grant(GROUP);
    let mark = grant.mark().unwrap();
    let epoch = liveness.epoch_for(LEADER).unwrap();
    let leader = LEADER;
    assert!(grant.try_grant(mark, GrantedTo { leader, term, epoch }));
    grant
}

#[test]
fn an_epoch_lasts_as_long_as_the_node_is_heard() {
    let (liveness, time) = liveness();
    assert_eq!(liveness.epoch_for(LEADER), None);
    let first = liveness.record_heartbeat(LEADER, 5);
    time.advance(599);
    assert_eq!(liveness.record_heartbeat(LEADER, 5), first);
    time.advance(599);
    assert_eq!(liveness.epoch_for(LEADER), Some(first));
    time.advance(1);
    assert_eq!(liveness.epoch_for(LEADER), None);
    let second = liveness.record_heartbeat(LEADER, 5);
    assert_ne!(second, first);
    // A new run id means a restart, which also starts a new epoch.
    assert_ne!(liveness.record_heartbeat(LEADER, 6), second);
}

#[test]
fn a_grant_rejects_votes_until_its_epoch_ends() {
    let (liveness, time) = liveness();
    liveness.record_heartbeat(LEADER, 5);
    let grant = granted(&liveness, 3);
    assert!(grant.begin_ballot(&liveness, None).is_none());
    time.advance(500);
    liveness.record_heartbeat(LEADER, 5);
    time.advance(500);
    assert!(grant.begin_ballot(&liveness, None).is_none());
    time.advance(100);
    assert!(grant.begin_ballot(&liveness, None).is_some());
    // The leader's node is heard again, but in a new epoch, so the old grant stays void.
    liveness.record_heartbeat(LEADER, 5);
    assert!(!grant.holds(&liveness));
}

#[test]
fn no_lease_is_granted_during_a_vote() {
    let (liveness, _) = liveness();
    liveness.record_heartbeat(LEADER, 5);
    let grant = liveness.grant(GROUP);
    let to = GrantedTo { leader: LEADER, term: 3, epoch: liveness.epoch_for(LEADER).unwrap() };
    let mark = grant.mark().unwrap();
    let ballot = grant.begin_ballot(&liveness, None).unwrap();
    assert!(grant.mark().is_none());
    assert!(!grant.try_grant(mark, to));
    drop(ballot);
    assert!(!grant.try_grant(mark, to), "a vote may have been given since the mark");
    assert!(grant.try_grant(grant.mark().unwrap(), to));
    // A transfer by the leader of an earlier term does not void the grant.
    assert!(grant.begin_ballot(&liveness, Some(2)).is_none());
    // A transfer by the grant's own leader does.
    assert!(grant.begin_ballot(&liveness, Some(3)).is_some());
    assert!(!grant.holds(&liveness));
}

#[test]
fn a_leader_counts_only_followers_in_the_same_epoch() {
    let (liveness, _) = liveness();
    let received = |epoch, sent| ReceivedSupport { epoch, sent: Duration::from_millis(sent) };
    assert_eq!(liveness.renewed(OTHER, 8), None);
    liveness.record_reply(OTHER, received(8, 100));
    liveness.record_reply(OTHER, received(9, 50));
    assert_eq!(liveness.renewed(OTHER, 8), Some(Duration::from_millis(100)));
    liveness.record_reply(OTHER, received(9, 200));
    assert_eq!(liveness.renewed(OTHER, 8), None);
    assert_eq!(liveness.renewed(OTHER, 9), Some(Duration::from_millis(200)));
}

#[test]
fn concurrent_calls_do_not_deadlock() {
    let (liveness, _) = liveness();
    liveness.record_heartbeat(LEADER, 5);
    granted(&liveness, 3);
    let works: [fn(&NodeLiveness); 4] = [
        |liveness| assert_ne!(liveness.record_heartbeat(LEADER, 5), 0),
        |liveness| drop(liveness.next_granted(LEADER, 1)),
        |liveness| drop(liveness.grant(GROUP).begin_ballot(liveness, None)),
        NodeLiveness::remove_expired_grants,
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
fn grants_are_listed_in_rotation_and_removed_when_they_expire() {
    let (liveness, time) = liveness();
    liveness.record_heartbeat(LEADER, 5);
    let grant = granted(&liveness, 3);
    let next = |leader| liveness.next_granted(leader, 1);
    assert_eq!(next(LEADER), [(GROUP, 3)]);
    assert_eq!(next(LEADER), []);
    assert_eq!(next(LEADER), [(GROUP, 3)]);
    assert_eq!(next(OTHER), []);
    drop(grant);
    liveness.remove_expired_grants();
    assert!(
        liveness.grant(GROUP).holds(&liveness),
        "a replica that is opened again has pledged this"
    );
    liveness.release(LEADER, GROUP, 2);
    assert!(liveness.grant(GROUP).holds(&liveness));
    time.advance(600);
    let grant = liveness.grant(GROUP);
    liveness.remove_expired_grants();
    assert!(Arc::ptr_eq(&grant, &liveness.grant(GROUP)));
    drop(grant);
    liveness.remove_expired_grants();
    assert!(liveness.grants.lock().is_empty());
}

#[test]
fn a_node_is_silent_one_lease_after_the_last_heartbeat_that_it_answered() {
    let (liveness, time) = liveness();
    time.advance(1_000);
    assert!(!liveness.is_silent(OTHER), "it has never answered");
    let answer = |sent| liveness.record_reply(OTHER, ReceivedSupport { epoch: 1, sent });
    answer(time.uptime());
    time.advance(599);
    assert!(!liveness.is_silent(OTHER));
    time.advance(1);
    assert!(liveness.is_silent(OTHER));
    answer(time.uptime());
    assert!(!liveness.is_silent(OTHER));
}

#[test]
fn an_omitted_heartbeat_is_no_silence_and_renews_no_lease() {
    let (liveness, time) = liveness();
    let sent = time.uptime();
    assert!(!liveness.try_omit(OTHER, sent), "it has never answered");
    liveness.record_reply(OTHER, ReceivedSupport { epoch: 1, sent });
    time.advance(300);
    assert!(liveness.try_omit(OTHER, sent));
    assert_eq!(liveness.renewed(OTHER, 1), Some(sent));
    time.advance(150);
    let unanswered = time.uptime();
    time.advance(449);
    assert!(!liveness.try_omit(OTHER, unanswered) && !liveness.is_silent(OTHER));
    time.advance(1);
    assert!(liveness.is_silent(OTHER));
}
