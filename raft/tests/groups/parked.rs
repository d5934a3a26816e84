//! Tests that a node knows when a parked queue's delayed message is due, without opening the queue.
//!
//! A parked replica is closed, and only a summary of its messages stays in memory. The test parks a
//! queue with one delayed message, and sets the clock by hand. If the node does not know the time,
//! the answer must be "unknown" and not "no".

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft::command::queue::{QueueOp, SendEntry, SendMessages};
use raft::env::{Clock, Env};
use raft::group::LastEntry;
use raft::store::MemoryStore;
use raft::types::Millis;

use crate::groups::node::{TIMEOUT, configure, open, options, propose, start_in};

const BEGIN_MS: u64 = 1_000_000;
const DELAY_MS: u64 = 900_000;

/// A clock that the test sets. The value 0 means that the node does not know the time.
struct ManualClock(AtomicU64);

impl Clock for ManualClock {
    fn now(&self) -> Millis {
        Millis(self.0.load(Ordering::Relaxed))
    }

    fn stamp(&self) -> Option<Millis> {
        Some(self.now()).filter(|now| now.0 > 0)
    }
}

#[tokio::test]
async fn a_node_without_the_time_does_not_say_whether_a_delay_has_ended() {
    let (dir, clock) = (tempfile::tempdir().unwrap(), Arc::new(ManualClock(BEGIN_MS.into())));
    let env = Env { clock: clock.clone(), ..Env::real().unwrap() };
    let groups = start_in(env, dir.path(), Arc::new(MemoryStore::default()), options());
    let group = open(&groups, 1).await;
    configure(&group).await;
    let entries =
        vec![SendEntry { body: "later".into(), delay_ms: DELAY_MS, ..SendEntry::default() }];
    propose(&group, QueueOp::Send(SendMessages { entries })).await;
    let parked = async {
        loop {
            group.checkpoint().await.unwrap();
            let (index, term) = group.last_entry().unwrap();
            let parked = groups.park_here(group.id(), LastEntry { index, term });
            if parked.await.unwrap() {
                return;
            }
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(TIMEOUT, parked).await.unwrap();
    let has_due = |now_ms| {
        clock.0.store(now_ms, Ordering::Relaxed);
        groups.has_due(group.id())
    };
    let times = [BEGIN_MS + DELAY_MS - 1, BEGIN_MS + DELAY_MS, 0];
    assert_eq!(times.map(has_due), [Some(false), Some(true), None]);
}
