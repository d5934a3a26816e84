//! What the planner found last, for the status, the metrics and the log.

use std::collections::BTreeMap;

use parking_lot::Mutex;

/// Stuck groups that the log names one by one at each look.
const NAMED_MAX: usize = 10;

/// How much is left to do. It is empty on a node that does not lead the catalog.
#[derive(Default)]
pub struct PlannerStatus(Mutex<Found>);

#[derive(Default)]
struct Found {
    planned: Option<u64>,
    stuck: BTreeMap<u64, String>,
}

impl PlannerStatus {
    /// How many groups should change next, those aside that are on their way. None says a node that
    /// does not lead the catalog, or has not heard yet how large all groups are.
    pub(crate) fn planned(&self) -> Option<u64> {
        self.0.lock().planned
    }

    /// The groups that are on their way and get no further, and why.
    pub(crate) fn stuck(&self) -> BTreeMap<u64, String> {
        self.0.lock().stuck.clone()
    }

    pub(super) fn clear(&self) {
        *self.0.lock() = Found::default();
    }

    /// Also says in the log which groups are newly stuck, and which get on again.
    pub(super) fn set(&self, planned: Option<u64>, stuck: BTreeMap<u64, String>) {
        let before = self.stuck();
        let new = stuck.iter().filter(|(group, _)| !before.contains_key(group));
        for (group, reason) in new.clone().take(NAMED_MAX) {
            tracing::warn!(group, reason, "a group's move is stuck");
        }
        let unnamed = new.count().saturating_sub(NAMED_MAX);
        if unnamed > 0 {
            tracing::warn!(groups = unnamed, "more moves are stuck");
        }
        let going = before.keys().filter(|group| !stuck.contains_key(group));
        for group in going.take(NAMED_MAX) {
            tracing::info!(
                group,
                "a group's move is no longer stuck, or the group was deleted"
            );
        }
        *self.0.lock() = Found { planned, stuck };
    }
}
