//! The worker that expires data in groups that receive no commands.
//!
//! A state machine has no clock. It learns the time only from log entries, so an idle group would
//! keep expired data forever. This worker proposes an expiry command on the leader while work is
//! due. Each command does a bounded amount of work.
//!
//! For example, a queue drops expired messages and reveals those whose delay or timeout has ended.
//! It reports when that is next due ([`raft::machine::queue::Queue::next_tick`]), and is not
//! checked until then. New messages do not wake the worker: retention is at least a minute, and all
//! groups are checked twice a minute (`raft/src/groups/listener.rs`). A message moved from another
//! queue may be older, and then takes up space for up to half a minute too long. It cannot be
//! received in that time.

use std::sync::Arc;
use std::time::Duration;

use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{Machine, WorkerWake};

use super::frame::{WorkNeed, Worker, WorkerTurn};
use crate::routing::expire::tick;

/// The shortest pause between checks that find no work.
const INTERVAL: Duration = Duration::from_secs(1);
/// The pause while there is more to drop. It leaves room in the log for other commands and groups.
const BUSY_INTERVAL: Duration = Duration::from_millis(50);

/// Proposes expiry commands in the groups that this node leads.
pub struct ExpiryWorker {
    /// This node's replicas.
    pub groups: Arc<Groups>,
}

impl Worker for ExpiryWorker {
    const NAME: &'static str = "expiry";
    const TURNS_MAX: usize = 16;
    const BYTES_MAX: usize = 0;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Settings)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if !group.leads_with_lease() || !group.knows_time() {
            return WorkNeed::CheckAfter(INTERVAL);
        }
        if group.replica().read(|machine| machine.has_expired_blocks(group.time(machine))) {
            return WorkNeed::Turn;
        }
        let pause = group.replica().read(|machine| {
            let now = group.time(machine);
            let next = machine.as_queue()?.next_tick(now)?;
            Some(Duration::from_millis(next.0.saturating_sub(now.0)))
        });
        match pause {
            Some(Duration::ZERO) => WorkNeed::Turn,
            Some(pause) => WorkNeed::CheckAfter(pause.max(INTERVAL)),
            None => WorkNeed::Nothing,
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let group = self.groups.get(turn.group)?;
        if let Some(expire) = group.replica().read(Machine::expire_command) {
            let expired = tokio::time::timeout(INTERVAL, group.propose(expire)).await;
            return Some(if matches!(expired, Ok(Ok(_))) { BUSY_INTERVAL } else { INTERVAL });
        }
        let made_progress = tick(&group).await;
        Some(if made_progress { BUSY_INTERVAL } else { INTERVAL })
    }
}

#[cfg(test)]
mod tests;
