//! Changes of the list of nodes that have a group's replicas.

use super::Placed;

/// The group, to be placed on these nodes.
pub(super) fn with(group: &Placed, replicas: Vec<u64>) -> Placed {
    Placed {
        replicas,
        ..group.clone()
    }
}

pub(super) fn without(replicas: &[u64], node: u64) -> Vec<u64> {
    replicas.iter().copied().filter(|other| *other != node).collect()
}

/// The new one takes the other's place, but leads only if it has no company: it has everything yet
/// to learn.
pub(super) fn replaced(replicas: &[u64], old: u64, new: u64) -> Vec<u64> {
    let mut replicas = without(replicas, old);
    replicas.push(new);
    replicas
}
