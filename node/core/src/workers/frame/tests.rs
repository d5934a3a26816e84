//! Tests that busy groups share a worker fairly, and that a panic pauses only its own group. The
//! workers here never finish, or panic on purpose.
//!
use std::collections::BTreeSet;

use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};

use super::*;
use crate::testing::{TIMEOUT, open, start};

const PANICS_IN_CHECK: GroupId = GroupId(1);
const PANICS_IN_WORK: GroupId = GroupId(2);

/// A worker that always has work for each group, and reports each turn.
struct Endless {
    groups: Arc<Groups>,
    turns: UnboundedSender<GroupId>,
}

impl Worker for Endless {
    const NAME: &'static str = "endless";
    const TURNS_MAX: usize = 2;
    const BYTES_MAX: usize = 0;

    fn wakes_on(_: WorkerWake) -> bool {
        true
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        assert_ne!(group.id(), PANICS_IN_CHECK, "on purpose");
        WorkNeed::Turn
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        self.turns.send(turn.group).unwrap();
        assert_ne!(turn.group, PANICS_IN_WORK, "on purpose");
        while !turn.is_over() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        Some(Duration::ZERO)
    }
}

#[tokio::test]
async fn busy_groups_take_turns_and_a_panic_pauses_only_its_group() {
    let dir = tempfile::tempdir().unwrap();
    let (_, groups) = start(dir.path());
    for id in 1..=7 {
        open(&groups, id).await;
    }
    let (frame, (turns, mut taken)) = (WorkerFrame::default(), unbounded_channel());
    let worker = Endless { groups: groups.clone(), turns };
    let running = tokio::spawn(frame.clone().run(worker));
    // The second round shows that the group that panicked gets another turn, too.
    for _ in 0..2 {
        let mut waiting: BTreeSet<GroupId> = (2..=7).map(GroupId).collect();
        let round = async {
            while !waiting.is_empty() {
                waiting.remove(&taken.recv().await.unwrap());
            }
        };
        tokio::time::timeout(TIMEOUT, round).await.unwrap();
    }
    assert!(frame.panics.of(Endless::NAME).load(Ordering::Relaxed) >= 3);
    frame.stop.cancel();
    running.await.unwrap();
    groups.shutdown().await;
}

#[tokio::test(start_paused = true)]
async fn the_pause_doubles_up_to_a_minute() {
    let (guard, group) = (PanicGuard::new("test", &WorkerPanics::default()), GroupId(1));
    for seconds in [1, 2, 4, 8, 16, 32, 60, 60] {
        assert_eq!(guard.run(group, async { 1 }).await, Some(1));
        guard.catch_now(group, || panic!("on purpose"));
        guard.catch_now(group, || panic!("at the same time"));
        assert_eq!(guard.pause(group), Some(Duration::from_secs(seconds)));
        assert_eq!(guard.run(group, async { 1 }).await, None);
        assert_eq!(guard.run(GroupId(2), async { 2 }).await, Some(2));
        tokio::time::sleep(Duration::from_secs(seconds)).await;
    }
}

struct PanickingSweep(UnboundedSender<()>);

impl Sweep for PanickingSweep {
    const NAME: &'static str = "broken";

    async fn sweep(&self, _: &PanicGuard) {
        self.0.send(()).unwrap();
        panic!("on purpose");
    }
}

#[tokio::test(start_paused = true)]
async fn a_sweep_starts_again_after_a_panic() {
    let (starts, mut started) = unbounded_channel();
    tokio::spawn(WorkerFrame::default().sweep(PanickingSweep(starts)));
    for _ in 0..2 {
        started.recv().await.unwrap();
    }
}

#[test]
fn no_span_is_too_long_to_add() {
    let now = Instant::now();
    assert!(after(now, Duration::MAX) > now);
}
