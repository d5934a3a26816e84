//! Where groups should live, given where they do: what to change next. Pure, so that it can be
//! tested on whole clusters.
//!
//! In this order: replicas leave nodes that drain or are dead; groups get as many replicas as they
//! are to have; replicas of a group go to different zones; nodes get even shares of replicas,
//! counted with what they weigh; nodes lead even numbers of groups. Each change makes the cluster
//! strictly better by that measure, so that it comes to rest.
//!
//! Weights change by themselves (`sizes.rs` says which of their changes count). Nodes are even
//! enough if they differ by little of what they have, and no replica moves that weighs nearly as
//! much as the whole difference: moving it would gain less than it costs.

use std::collections::BTreeMap;

use even::Movable;
use room::Room;
use state::State;

mod even;
mod repair;
mod room;
mod state;

pub(crate) use room::Bounds;

/// A node that replicas may be on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Node {
    /// Its number.
    pub id: u64,
    /// Its zone; without one it is in a zone of its own.
    pub zone: String,
    /// Whether replicas may stay on it.
    pub is_open: bool,
    /// Whether it is there to take more.
    pub is_there: bool,
}

/// A group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Placed {
    /// Its number.
    pub id: u64,
    /// The version of its placement.
    pub version: u64,
    /// Where it lives, the one that is to lead first.
    pub replicas: Vec<u64>,
    /// Whether it has got there.
    pub is_settled: bool,
    /// Whether it has made no progress on its way there for long.
    pub is_stuck: bool,
    /// Whether a leader has told of it lately. Without one it cannot move.
    pub is_led: bool,
    /// The size of its state, if it is known. As long as one is not, nodes are not evened out.
    pub bytes: Option<u64>,
}

impl Placed {
    /// Whether it is on its way and gets on.
    pub(crate) fn is_moving(&self) -> bool {
        !self.is_settled && !self.is_stuck
    }
}

/// The groups that should change, as they should be. `wanted` is how many replicas a group is to
/// have. `bounds` say how much may be on its way at a time: what is already counts.
pub(crate) fn plan(
    nodes: &[Node],
    groups: &[Placed],
    wanted: usize,
    bounds: Bounds,
) -> Vec<Placed> {
    let mut state = State::of(nodes, groups);
    let mut room = Room::beside(bounds, groups);
    let mut changes: BTreeMap<u64, Placed> = BTreeMap::new();
    // Groups that can move come first: the others would only take room until they are found to be
    // stuck.
    let led = groups.iter().filter(|group| group.is_led);
    let others = groups.iter().filter(|group| !group.is_led);
    for group in led.chain(others) {
        // One that goes to a node that was lost meanwhile has its room already.
        if let Some(changed) = state.repair(group, wanted)
            && (group.is_moving() || room.take(group))
        {
            state.replace(group, &changed);
            changes.insert(group.id, changed);
        }
    }
    // Only a cluster in which nothing is amiss is evened out, or else the last node that is left
    // would be filled up.
    let is_at_rest = changes.is_empty() && !groups.iter().any(Placed::is_moving);
    let are_known = groups.iter().all(|group| group.bytes.is_some());
    if is_at_rest && are_known {
        let mut movable = Movable::default();
        while let Some((group, changed)) = state.even(groups, &mut movable, &changes)
            && room.take(group)
        {
            state.replace(group, &changed);
            changes.insert(changed.id, changed);
        }
    }
    if is_at_rest && changes.is_empty() {
        changes.extend(state.even_leaders(groups).map(|changed| (changed.id, changed)));
    }
    changes.into_values().collect()
}

/// Whether any replica on a node where none may stay has nowhere to go: all that could take it have
/// one, or are away.
pub(crate) fn is_stuck(nodes: &[Node], groups: &[Placed], node: u64) -> bool {
    let takes = |group: &Placed| {
        let mut others = nodes.iter().filter(|other| other.is_open && other.is_there);
        others.any(|other| !group.replicas.contains(&other.id))
    };
    let mut here = groups.iter().filter(|group| group.replicas.contains(&node));
    here.any(|group| !takes(group))
}

/// The group, to be placed on these nodes.
fn with(group: &Placed, replicas: Vec<u64>) -> Placed {
    Placed {
        replicas,
        ..group.clone()
    }
}

fn without(replicas: &[u64], node: u64) -> Vec<u64> {
    replicas.iter().copied().filter(|other| *other != node).collect()
}

/// The new one takes the other's place, but leads only if it has no company: it has everything yet
/// to learn.
fn replaced(replicas: &[u64], old: u64, new: u64) -> Vec<u64> {
    let mut replicas = without(replicas, old);
    replicas.push(new);
    replicas
}

#[cfg(test)]
mod tests;
