//! Computes the next placement changes. The code is pure, so it can be tested on whole clusters.
//!
//! The goals, in order of priority:
//!
//! 1. Replicas leave draining and dead nodes.
//! 2. Groups reach their replication factor.
//! 3. A group's replicas are in different zones.
//! 4. Large replicas leave nodes that have no free space (`space.rs`).
//! 5. Nodes hold equal shares of replicas, by weight.
//! 6. Nodes lead equal numbers of groups.
//!
//! Each change is a strict improvement by this measure, so the plan converges.
//!
//! Weights change over time (`sizes.rs` decides which changes count). Nodes are balanced if they
//! differ by a small fraction of their load. A replica that weighs nearly as much as the whole
//! difference does not move, because the cost would exceed the gain.

use std::collections::BTreeMap;

use even::MovableGroups;
use raft::group::FreeSpace;
use room::MoveBudget;
use state::PlanState;

mod even;
mod repair;
mod room;
mod space;
mod state;

pub(crate) use room::MoveLimits;

/// A node that can hold replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PlanNode {
    /// The node id.
    pub id: u64,
    /// Its zone; without one it is in a zone of its own.
    pub zone: String,
    /// Whether replicas may stay on it.
    pub is_open: bool,
    /// Whether it is reachable, and so can take more replicas.
    pub is_reachable: bool,
    /// What its disk can still take.
    pub free: FreeSpace,
}

/// A group and its placement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PlacedGroup {
    /// The group id.
    pub id: u64,
    /// The version of its placement.
    pub version: u64,
    /// Its target nodes, with the preferred leader first.
    pub replicas: Vec<u64>,
    /// Whether its membership matches the target.
    pub is_settled: bool,
    /// Whether its move has made no progress for a long time.
    pub is_stuck: bool,
    /// Whether a leader has reported it recently. It cannot move without a leader.
    pub is_led: bool,
    /// Whether it counts towards video's share of a disk.
    pub is_video: bool,
    /// The size of its state, if known. Nodes are not balanced while any size is unknown.
    pub bytes: Option<u64>,
}

impl PlacedGroup {
    /// Whether it is moving and making progress.
    pub(crate) fn is_moving(&self) -> bool {
        !self.is_settled && !self.is_stuck
    }
}

/// Returns the groups that should change, with their new placement. `wanted` is the replication
/// factor. `bounds` limits concurrent moves, including those already running.
pub(crate) fn plan(
    nodes: &[PlanNode],
    groups: &[PlacedGroup],
    wanted: usize,
    bounds: MoveLimits,
) -> Vec<PlacedGroup> {
    let mut state = PlanState::of(nodes, groups);
    let mut room = MoveBudget::remaining(bounds, groups);
    let mut changes: BTreeMap<u64, PlacedGroup> = BTreeMap::new();
    // Groups with a leader come first. The others would only use up the budget until they are found
    // to be stuck.
    let led = groups.iter().filter(|group| group.is_led);
    let others = groups.iter().filter(|group| !group.is_led);
    for group in led.chain(others) {
        // A move whose target node was lost already counts against the budget.
        if let Some(changed) = state.repair(group, wanted)
            && (group.is_moving() || room.take(group))
        {
            state.replace(group, &changed);
            changes.insert(group.id, changed);
        }
    }
    // Balance only a healthy cluster. Otherwise the last remaining node would fill up.
    let is_at_rest = changes.is_empty() && !groups.iter().any(PlacedGroup::is_moving);
    let are_known = groups.iter().all(|group| group.bytes.is_some());
    if is_at_rest && let Some(changed) = state.relieve_full_node(groups) {
        return vec![changed];
    }
    if is_at_rest && are_known {
        let mut movable = MovableGroups::default();
        while let Some((group, changed)) = state.even(groups, &mut movable, &changes)
            && room.take(group)
        {
            state.replace(group, &changed);
            changes.insert(changed.id, changed);
        }
    }
    if is_at_rest && changes.is_empty() {
        changes.extend(state.balance_leaders(groups).map(|changed| (changed.id, changed)));
    }
    changes.into_values().collect()
}

/// Whether a closed node has a replica that cannot move, because every other node has one already
/// or is unavailable.
pub(crate) fn is_stuck(nodes: &[PlanNode], groups: &[PlacedGroup], node: u64) -> bool {
    let accepts = |group: &PlacedGroup| {
        let mut others = nodes.iter().filter(|other| other.is_open && other.is_reachable);
        others.any(|other| !group.replicas.contains(&other.id))
    };
    let mut here = groups.iter().filter(|group| group.replicas.contains(&node));
    here.any(|group| !accepts(group))
}

/// Returns the group with a new placement.
fn with(group: &PlacedGroup, replicas: Vec<u64>) -> PlacedGroup {
    PlacedGroup { replicas, ..group.clone() }
}

fn without(replicas: &[u64], node: u64) -> Vec<u64> {
    replicas.iter().copied().filter(|other| *other != node).collect()
}

/// Replaces `old` with `new`. The new replica starts empty, so it leads only if it is the only one.
fn replaced(replicas: &[u64], old: u64, new: u64) -> Vec<u64> {
    let mut replicas = without(replicas, old);
    replicas.push(new);
    replicas
}

#[cfg(test)]
mod tests;
