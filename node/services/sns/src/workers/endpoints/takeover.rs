//! A new leader of a delivery queue first releases the messages that its predecessor was sending.
//!
//! Those messages are invisible for the worst-case delivery time. The previous leader can no longer
//! report their outcomes, so waiting gains nothing.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use raft::group::Group;
use raft::groups::Groups;
use raft::types::GroupId;

use super::commands::release_unanswered;

/// Fewer groups than this are never swept.
const GROUPS_MIN: usize = 1_024;

/// The groups that this node has taken over, each with the term of its leadership.
#[derive(Default)]
pub(super) struct TakenOverGroups(Mutex<Terms>);

#[derive(Default)]
struct Terms {
    by_group: BTreeMap<GroupId, u64>,
    after_sweep: usize,
}

impl TakenOverGroups {
    /// Whether this node leads the group in a term in which it has not taken it over.
    pub(super) fn is_due(&self, group: &Group) -> bool {
        let term = group.leadership().term;
        self.0.lock().by_group.get(&group.id()) != Some(&term)
    }

    /// Takes over a group if needed. No delivery of the group may be in progress. Returns whether
    /// it succeeded.
    pub(super) async fn take_over(&self, group: &Group, groups: &Groups) -> bool {
        if !self.is_due(group) {
            return true;
        }
        let term = group.leadership().term;
        let is_done = release_unanswered(group).await;
        if is_done {
            self.0.lock().insert(group.id(), term, groups);
        }
        is_done
    }
}

impl Terms {
    /// Groups that this node no longer leads are removed whenever the map has doubled in size.
    fn insert(&mut self, id: GroupId, term: u64, groups: &Groups) {
        if self.by_group.len() >= GROUPS_MIN.max(2 * self.after_sweep) {
            let is_led = |id| groups.get(id).is_some_and(|group| group.leadership().leads);
            self.by_group.retain(|id, _| is_led(*id));
            self.after_sweep = self.by_group.len();
        }
        self.by_group.insert(id, term);
    }
}
