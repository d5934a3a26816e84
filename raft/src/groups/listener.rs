//! Tells a worker which groups need its attention.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Interval, MissedTickBehavior};

use super::Groups;
use crate::group::{WakeListener, Woken};
use crate::machine::Wake;
use crate::types::GroupId;

/// How often a worker looks at all groups, whatever it has heard. No entry says that messages grow
/// old, or that the clocks have jumped. And a lost wake must not leave work undone for ever.
pub(super) const ALL_INTERVAL: Duration = Duration::from_secs(30);

/// Hears the wakes of one worker.
pub struct Listener {
    groups: Arc<Groups>,
    listener: Arc<WakeListener>,
    all: Interval,
}

/// Why a worker is to look at groups.
pub enum WakeReason {
    /// These groups were woken.
    These(BTreeSet<GroupId>),
    /// Any group may have been woken.
    Any,
    /// It is time to look at groups that were not woken. That is so at first, and twice a minute.
    Routine,
}

impl Groups {
    /// Listens to the wakes that `hears` picks.
    pub fn listen(self: &Arc<Self>, hears: fn(Wake) -> bool) -> Listener {
        let mut all = tokio::time::interval(ALL_INTERVAL);
        all.set_missed_tick_behavior(MissedTickBehavior::Delay);
        Listener {
            groups: self.clone(),
            listener: self.deps.wakes.listen(hears),
            all,
        }
    }
}

impl Listener {
    /// The groups that there may be something to do for, since the last call; waits until there is
    /// one. At first these are all open groups. Loses nothing if it is dropped.
    pub async fn next(&mut self) -> BTreeSet<GroupId> {
        match self.hear().await {
            WakeReason::These(groups) => groups,
            WakeReason::Any | WakeReason::Routine => {
                self.groups.list().iter().map(|group| group.id()).collect()
            }
        }
    }

    /// The same, of closed groups, too.
    pub async fn hear(&mut self) -> WakeReason {
        tokio::select! {
            // Busy groups must not put off the look at others.
            biased;
            _ = self.all.tick() => WakeReason::Routine,
            woken = self.listener.next() => match woken {
                Woken::These(groups) => WakeReason::These(groups),
                Woken::All => WakeReason::Any,
            },
        }
    }
}
