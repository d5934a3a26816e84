//! Lets a background worker sleep until a group has work for it.
//!
//! State machines emit a [`WorkerWake`] when an entry creates work, such as a message in the outbox
//! (`group/wakes.rs`). A [`GroupListener`] returns the groups whose wakes its worker has selected.
//! Some work arises without an entry, so the listener also returns all groups every 30 seconds.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Interval, MissedTickBehavior};

use super::Groups;
use crate::group::{WakeListener, WokenGroups};
use crate::machine::WorkerWake;
use crate::types::GroupId;

/// The interval at which a worker checks all groups. Ageing messages and clock jumps cause no wake,
/// and a wake may be lost.
pub(super) const ALL_INTERVAL: Duration = Duration::from_secs(30);

/// Receives the wakes of one worker.
pub struct GroupListener {
    groups: Arc<Groups>,
    listener: Arc<WakeListener>,
    all: Interval,
}

/// The reason for a worker to check groups.
pub enum WakeReason {
    /// These groups were woken.
    These(BTreeSet<GroupId>),
    /// Any group may have work, because wakes were too many or were skipped.
    Any,
    /// It is time for the routine check of all groups, which runs at the start and twice a minute.
    Routine,
}

impl Groups {
    /// Returns a listener for the wakes that `wakes_on` selects.
    pub fn listen(self: &Arc<Self>, wakes_on: fn(WorkerWake) -> bool) -> GroupListener {
        let mut all = tokio::time::interval(ALL_INTERVAL);
        all.set_missed_tick_behavior(MissedTickBehavior::Delay);
        GroupListener { groups: self.clone(), listener: self.deps.wakes.listen(wakes_on), all }
    }
}

impl GroupListener {
    /// Waits for open groups that may have work. The first call returns all of them. Safe to
    /// cancel.
    pub async fn next(&mut self) -> BTreeSet<GroupId> {
        match self.next_reason().await {
            WakeReason::These(groups) => groups,
            WakeReason::Any | WakeReason::Routine => {
                self.groups.list().iter().map(|group| group.id()).collect()
            }
        }
    }

    /// Like `next`, but returns the reason, so that the caller can check closed groups too.
    pub async fn next_reason(&mut self) -> WakeReason {
        tokio::select! {
            // Busy groups must not delay the routine check.
            biased;
            _ = self.all.tick() => WakeReason::Routine,
            woken = self.listener.next() => match woken {
                WokenGroups::These(groups) => WakeReason::These(groups),
                WokenGroups::All => WakeReason::Any,
            },
        }
    }
}
