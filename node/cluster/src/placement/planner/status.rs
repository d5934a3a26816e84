//! The planner's latest findings, for the status, the metrics and the log.

use std::collections::BTreeMap;

use parking_lot::Mutex;

/// Maximum stuck groups to log individually per pass.
const NAMED_MAX: usize = 10;

/// The planner's remaining work. Empty on a node that does not lead the catalog.
#[derive(Default)]
pub struct PlannerStatus(Mutex<Found>);

#[derive(Default)]
struct Found {
    planned: Option<u64>,
    stuck: BTreeMap<u64, String>,
}

impl PlannerStatus {
    /// The number of groups that should change next, excluding running moves. `None` if this node
    /// does not lead the catalog or does not know all sizes yet.
    pub(crate) fn planned(&self) -> Option<u64> {
        self.0.lock().planned
    }

    /// The groups whose move is stuck, with the reason.
    pub(crate) fn stuck(&self) -> BTreeMap<u64, String> {
        self.0.lock().stuck.clone()
    }

    pub(super) fn clear(&self) {
        *self.0.lock() = Found::default();
    }

    /// Stores the findings, and logs the groups that became stuck or unstuck.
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
        let unstuck = before.keys().filter(|group| !stuck.contains_key(group));
        for group in unstuck.take(NAMED_MAX) {
            tracing::info!(group, "a group's move is no longer stuck, or the group was deleted");
        }
        *self.0.lock() = Found { planned, stuck };
    }
}
