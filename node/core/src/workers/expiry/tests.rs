//! Tests that idle queues release expired messages, and that queues with nothing due cost no log
//! entries and no repeated checks. The tests use real single-replica groups and a manual clock.
//!
use std::collections::BTreeMap;
use std::path::Path;

use futures::future::join_all;
use parking_lot::Mutex;
use raft::machine::queue::EXPIRED_MAX;
use raft::types::GroupId;

use super::*;
use crate::testing::{self, HandSetClock, RETENTION_MS, TIMEOUT};
use crate::workers::frame::WorkerFrame;

fn start(dir: &Path) -> (Arc<HandSetClock>, ExpiryWorker) {
    let (clock, groups) = testing::start(dir);
    (clock, ExpiryWorker { groups })
}

async fn open(expiry: &ExpiryWorker, id: u64) -> Arc<Group> {
    testing::open(&expiry.groups, id).await
}

async fn send(group: &Group, messages: usize) {
    testing::send(group, messages, "").await;
}

/// Checks each group once, and runs a turn for those that need one. Returns those groups.
async fn round(expiry: &ExpiryWorker, mut groups: Vec<Arc<Group>>) -> Vec<Arc<Group>> {
    groups.retain(|group| expiry.check(group) == WorkNeed::Turn);
    for group in &groups {
        let turn = WorkerTurn::alone::<ExpiryWorker>(group.id());
        assert_eq!(expiry.work(&turn).await, Some(BUSY_INTERVAL));
    }
    groups
}

fn applied(group: &Group) -> u64 {
    *group.replica().applied().borrow()
}

fn held(group: &Group) -> u64 {
    group.replica().read(raft::machine::Machine::message_bytes)
}

#[tokio::test]
async fn a_queue_without_commands_gives_its_space_back() {
    let dir = tempfile::tempdir().unwrap();
    let (clock, expiry) = start(dir.path());
    let idle = open(&expiry, 1).await;
    send(&idle, 2 * EXPIRED_MAX + 1).await;
    let before = applied(&idle);
    clock.set(1_000 + RETENTION_MS);

    let mut rounds = 0;
    let mut busy = expiry.groups.list();
    while !busy.is_empty() {
        busy = round(&expiry, busy).await;
        rounds += 1;
    }
    // Each round dropped as much as one batch may, and the last one found nothing.
    assert_eq!((rounds, held(&idle)), (4, 0));
    assert_eq!(applied(&idle) - before, 3);
    expiry.groups.shutdown().await;
}

#[tokio::test]
async fn queues_with_nothing_to_drop_cost_no_entries() {
    let dir = tempfile::tempdir().unwrap();
    let (clock, expiry) = start(dir.path());
    let groups = join_all((1..21).map(|id| open(&expiry, id))).await;
    for group in &groups[..10] {
        send(group, 1).await;
    }
    clock.set(RETENTION_MS);
    let before: Vec<u64> = groups.iter().map(|group| applied(group)).collect();
    assert!(round(&expiry, expiry.groups.list()).await.is_empty());
    let after: Vec<u64> = groups.iter().map(|group| applied(group)).collect();
    assert_eq!(before, after);

    clock.set(1_000 + RETENTION_MS);
    assert_eq!(round(&expiry, expiry.groups.list()).await.len(), 10);
    assert!(groups.iter().all(|group| held(group) == 0));
    expiry.groups.shutdown().await;
}

/// Wraps the expiry worker, and counts its checks of each group.
struct CountingWorker {
    expiry: ExpiryWorker,
    checks: Arc<Mutex<BTreeMap<GroupId, usize>>>,
}

impl Worker for CountingWorker {
    const NAME: &'static str = ExpiryWorker::NAME;
    const TURNS_MAX: usize = ExpiryWorker::TURNS_MAX;
    const BYTES_MAX: usize = ExpiryWorker::BYTES_MAX;

    fn wakes_on(wake: WorkerWake) -> bool {
        ExpiryWorker::wakes_on(wake)
    }

    fn groups(&self) -> &Arc<Groups> {
        self.expiry.groups()
    }

    fn check(&self, group: &Group) -> WorkNeed {
        *self.checks.lock().entry(group.id()).or_default() += 1;
        self.expiry.check(group)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        self.expiry.work(turn).await
    }
}

#[tokio::test]
async fn a_sleeping_queue_is_not_looked_at_until_time_brings_it_something() {
    const SOON_MS: u64 = 2_500;
    let dir = tempfile::tempdir().unwrap();
    let (clock, expiry) = start(dir.path());
    let groups = join_all((1..21).map(|id| open(&expiry, id))).await;
    send(&groups[0], 1).await;
    clock.set(1_000 + SOON_MS);
    join_all(groups[1..10].iter().map(|group| send(group, 1))).await;
    // The first message has little time left, the others a little more.
    clock.set(1_000 + RETENTION_MS - SOON_MS);

    let checks = Arc::<Mutex<BTreeMap<GroupId, usize>>>::default();
    let (all, frame) = (expiry.groups.clone(), WorkerFrame::default());
    let counted = CountingWorker { expiry, checks: checks.clone() };
    let worker = tokio::spawn(frame.clone().run(counted));
    while checks.lock().len() < groups.len() {
        tokio::task::yield_now().await;
    }
    clock.set(1_000 + RETENTION_MS);
    let mut changed = groups[0].replica().applied();
    let dropped = tokio::time::timeout(TIMEOUT, changed.changed()).await;
    dropped.unwrap().unwrap();
    frame.stop.cancel();
    worker.await.unwrap();

    assert_eq!(held(&groups[0]), 0);
    let others: Vec<usize> = checks.lock().values().skip(1).copied().collect();
    assert_eq!(others, [1; 19], "only at the beginning");
    all.shutdown().await;
}
