//! Tests that time keeps passing in a group whose time is far ahead of the clocks.
//!
//! A group's time never goes back, so one wrong stamp could freeze its timeouts
//! (`src/group/clock_skew.rs`). The tests move a manual clock 400 days ahead for one entry, and
//! then back. Visibility timeouts and retention must still take their normal time, also after a
//! restart.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use raft::command::queue::{
    AcknowledgeOutbox, ConfigureQueue, DeliveredMessage, QueueAnswer, QueueOp, ReceiveMessages,
    ReceivedMessages,
};
use raft::env::{Clock, Env, Uptime};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Machine;
use raft::store::MemoryStore;
use raft::types::Millis;

use crate::groups::node::{messages_at, open, options, propose, send, start_in};

const DAY: u64 = 86_400_000;
const NOW: u64 = 20_000 * DAY;
const AHEAD: u64 = 400 * DAY;
const VISIBILITY_MS: u64 = 30_000;

/// A time in milliseconds that the test moves by hand.
#[derive(Default)]
struct ManualTime(AtomicU64);

impl ManualTime {
    fn add(&self, ms: u64) {
        self.0.fetch_add(ms, Ordering::SeqCst);
    }
}

impl Clock for ManualTime {
    fn now(&self) -> Millis {
        Millis(self.0.load(Ordering::SeqCst))
    }
}

/// The real uptime, which keeps leases working, plus an offset that the test moves by hand.
struct OffsetUptime(Arc<dyn Uptime>, Arc<ManualTime>);

impl Uptime for OffsetUptime {
    fn uptime(&self) -> Duration {
        self.0.uptime() + Duration::from_millis(self.1.now().0)
    }
}

struct World {
    dir: tempfile::TempDir,
    store: Arc<MemoryStore>,
    clock: Arc<ManualTime>,
    passed: Arc<ManualTime>,
}

impl World {
    fn new() -> World {
        World {
            dir: tempfile::tempdir().unwrap(),
            store: Arc::default(),
            clock: Arc::new(ManualTime(AtomicU64::new(NOW))),
            passed: Arc::default(),
        }
    }

    fn start(&self) -> Arc<Groups> {
        let real = Env::real().unwrap();
        let env = Env {
            clock: self.clock.clone(),
            uptime: Arc::new(OffsetUptime(real.uptime.clone(), self.passed.clone())),
            ..real
        };
        start_in(env, self.dir.path(), self.store.clone(), options())
    }

    /// Advances both the wall clock and the uptime.
    fn pass(&self, ms: u64) {
        self.clock.add(ms);
        self.passed.add(ms);
    }
}

fn latest(group: &Group) -> u64 {
    group.replica().read(|machine: &Machine| machine.now().0)
}

/// Proposes a command without any effect, which stamps the group with the current time.
async fn tick(group: &Group) {
    propose(group, QueueOp::Acknowledge(AcknowledgeOutbox::default())).await;
}

async fn receive(group: &Group) -> Vec<DeliveredMessage> {
    let receive =
        ReceiveMessages { max: 10, visibility_ms: VISIBILITY_MS, ..ReceiveMessages::default() };
    match propose(group, QueueOp::Receive(receive)).await {
        QueueAnswer::Received(ReceivedMessages { messages }) => messages,
        other => panic!("{other:?}"),
    }
}

/// Opens a queue, and stamps one of its entries 400 days ahead.
async fn open_ahead(world: &World, groups: &Arc<Groups>) -> Arc<Group> {
    let group = open(groups, 1).await;
    let configure = ConfigureQueue { version: 1, retention_ms: DAY, ..ConfigureQueue::default() };
    propose(&group, QueueOp::Configure(configure)).await;
    world.clock.add(AHEAD);
    tick(&group).await;
    world.clock.0.fetch_sub(AHEAD, Ordering::SeqCst);
    assert_eq!(latest(&group), NOW + AHEAD);
    group
}

#[tokio::test]
async fn a_group_that_is_ahead_goes_on_and_loses_nothing() {
    let world = World::new();
    let groups = world.start();
    let group = open_ahead(&world, &groups).await;
    send(&group, 10).await;
    assert_eq!(receive(&group).await.len(), 1);
    let begun = latest(&group);
    assert!((NOW + AHEAD..NOW + AHEAD + 60_000).contains(&begun), "{begun}");
    assert!(receive(&group).await.is_empty());

    // The visibility timeout and the retention period each end after their normal time.
    world.pass(VISIBILITY_MS + 1_000);
    let time = group.replica().read(|machine| group.time(machine));
    assert!(time.0 >= begun + VISIBILITY_MS, "readers go by it, too: {time:?}");
    assert_eq!(messages_at(&group, time), 1);
    assert_eq!(receive(&group).await.len(), 1);
    world.pass(DAY / 2);
    assert_eq!(receive(&group).await.len(), 1, "it is half a day old");
    world.pass(DAY / 2 + 1_000);
    assert_eq!(receive(&group).await.len(), 0, "and now a day");

    // Further jumps of the clock make no difference.
    send(&group, 10).await;
    world.clock.add(300 * DAY);
    tick(&group).await;
    world.clock.0.fetch_sub(350 * DAY, Ordering::SeqCst);
    tick(&group).await;
    assert_eq!(receive(&group).await.len(), 1);
}

#[tokio::test]
async fn it_goes_on_from_the_last_stamp_after_a_restart() {
    let world = World::new();
    let groups = world.start();
    let group = open_ahead(&world, &groups).await;
    tick(&group).await;
    world.pass(10_000);
    tick(&group).await;
    let last = latest(&group);
    assert!(last >= NOW + AHEAD + 10_000, "{last}");
    drop(group);
    groups.shutdown().await;
    groups.wal().close().await.unwrap();
    drop(groups);
    world.pass(3_600_000);
    let groups = world.start();
    let group = open(&groups, 1).await;
    // A new leader may stamp its first batch before it has applied the earlier entries.
    tick(&group).await;
    tick(&group).await;
    world.pass(5_000);
    tick(&group).await;
    let now = latest(&group);
    assert!((last + 5_000..last + 120_000).contains(&now), "{now} after {last}");
}
