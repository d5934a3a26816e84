//! Epochs and pledges, by a clock that the tests set.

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

/// With a lease of 600 ms.
pub(crate) fn support() -> (Arc<Support>, Arc<Held>) {
    let time = Arc::new(Held::default());
    let mut env = Env::real().unwrap();
    env.uptime = time.clone();
    (Support::new(&env, Duration::from_millis(600)), time)
}

fn pledged(support: &Support, term: u64) -> Arc<Pledge> {
    let pledge = support.pledge(GROUP);
    let mark = pledge.mark().unwrap();
    let epoch = support.epoch_for(LEADER).unwrap();
    let leader = LEADER;
    assert!(pledge.make(
        mark,
        PledgedTo {
            leader,
            term,
            epoch
        }
    ));
    pledge
}

#[test]
fn an_epoch_lasts_as_long_as_the_node_is_heard() {
    let (support, time) = support();
    assert_eq!(support.epoch_for(LEADER), None);
    let first = support.hear(LEADER, 5);
    time.pass(599);
    assert_eq!(support.hear(LEADER, 5), first);
    time.pass(599);
    assert_eq!(support.epoch_for(LEADER), Some(first));
    time.pass(1);
    assert_eq!(support.epoch_for(LEADER), None);
    let second = support.hear(LEADER, 5);
    assert_ne!(second, first);
    // The node was restarted: it leads nothing any more.
    assert_ne!(support.hear(LEADER, 6), second);
}

#[test]
fn a_pledge_refuses_votes_until_its_epoch_ends() {
    let (support, time) = support();
    support.hear(LEADER, 5);
    let pledge = pledged(&support, 3);
    assert!(pledge.begin_ballot(&support, None).is_none());
    time.pass(500);
    support.hear(LEADER, 5);
    time.pass(500);
    assert!(pledge.begin_ballot(&support, None).is_none());
    time.pass(100);
    assert!(pledge.begin_ballot(&support, None).is_some());
    // It is heard again, in another epoch: the pledge is none any more.
    support.hear(LEADER, 5);
    assert!(!pledge.holds(&support));
}

#[test]
fn nothing_is_pledged_while_votes_are_given() {
    let (support, _) = support();
    support.hear(LEADER, 5);
    let pledge = support.pledge(GROUP);
    let to = PledgedTo {
        leader: LEADER,
        term: 3,
        epoch: support.epoch_for(LEADER).unwrap(),
    };
    let mark = pledge.mark().unwrap();
    let ballot = pledge.begin_ballot(&support, None).unwrap();
    assert!(pledge.mark().is_none());
    assert!(!pledge.make(mark, to));
    drop(ballot);
    assert!(
        !pledge.make(mark, to),
        "a vote may have been given since the mark"
    );
    assert!(pledge.make(pledge.mark().unwrap(), to));
    // A leader before that one had chosen somebody.
    assert!(pledge.begin_ballot(&support, Some(2)).is_none());
    // The leader itself chose the one who asks.
    assert!(pledge.begin_ballot(&support, Some(3)).is_some());
    assert!(!pledge.holds(&support));
}

#[test]
fn a_leader_counts_on_who_is_in_the_same_epoch() {
    let (support, _) = support();
    let received = |epoch, sent| Received {
        epoch,
        sent: Duration::from_millis(sent),
    };
    assert_eq!(support.renewed(OTHER, 8), None);
    support.answered(OTHER, received(8, 100));
    support.answered(OTHER, received(9, 50));
    assert_eq!(support.renewed(OTHER, 8), Some(Duration::from_millis(100)));
    support.answered(OTHER, received(9, 200));
    assert_eq!(support.renewed(OTHER, 8), None);
    assert_eq!(support.renewed(OTHER, 9), Some(Duration::from_millis(200)));
}

#[test]
fn nobody_waits_for_a_lock_that_the_other_one_holds() {
    let (support, _) = support();
    support.hear(LEADER, 5);
    pledged(&support, 3);
    let works: [fn(&Support); 4] = [
        |support| assert_ne!(support.hear(LEADER, 5), 0),
        |support| drop(support.next_pledged(LEADER, 1)),
        |support| drop(support.pledge(GROUP).begin_ballot(support, None)),
        Support::forget,
    ];
    let (ended, ends) = std::sync::mpsc::channel();
    for work in works {
        let (support, ended) = (support.clone(), ended.clone());
        std::thread::spawn(move || {
            (0..100_000).for_each(|_| work(&support));
            ended.send(()).unwrap();
        });
    }
    for _ in works {
        ends.recv_timeout(Duration::from_secs(60)).unwrap();
    }
}

#[test]
fn what_is_pledged_is_named_in_turn_and_forgotten_at_its_end() {
    let (support, time) = support();
    support.hear(LEADER, 5);
    let pledge = pledged(&support, 3);
    let next = |leader| support.next_pledged(leader, 1);
    assert_eq!(next(LEADER), [(GROUP, 3)]);
    assert_eq!(next(LEADER), []);
    assert_eq!(next(LEADER), [(GROUP, 3)]);
    assert_eq!(next(OTHER), []);
    drop(pledge);
    support.forget();
    assert!(
        support.pledge(GROUP).holds(&support),
        "a replica that is opened again has pledged this"
    );
    support.release(LEADER, GROUP, 2);
    assert!(support.pledge(GROUP).holds(&support));
    time.pass(600);
    let pledge = support.pledge(GROUP);
    support.forget();
    assert!(Arc::ptr_eq(&pledge, &support.pledge(GROUP)));
    drop(pledge);
    support.forget();
    assert!(support.pledges.lock().is_empty());
}

#[test]
fn a_node_is_silent_one_lease_after_the_last_heartbeat_that_it_answered() {
    let (support, time) = support();
    time.pass(1_000);
    assert!(!support.is_silent(OTHER), "it has never answered");
    let answer = |sent| support.answered(OTHER, Received { epoch: 1, sent });
    answer(time.uptime());
    time.pass(599);
    assert!(!support.is_silent(OTHER));
    time.pass(1);
    assert!(support.is_silent(OTHER));
    answer(time.uptime());
    assert!(!support.is_silent(OTHER));
}
