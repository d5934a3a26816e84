//! Tracks each node's load during planning, and picks the best node for a new replica.

use std::collections::BTreeMap;

use super::{PlacedGroup, PlanNode};

/// This many bytes weigh as much as one empty replica.
pub(super) const BYTES_WEIGHT: u64 = 64 << 20;
/// Nodes are balanced if they differ by less than this many empty replicas, plus `EVEN_BYTES`.
const EVEN: f64 = 1.0;
/// Additional tolerance, as a fraction of the average bytes per node.
const EVEN_BYTES: f64 = 0.1;

/// The nodes and their load, with the changes planned so far applied.
pub(super) struct PlanState<'a> {
    pub(super) nodes: BTreeMap<u64, &'a PlanNode>,
    /// Each node's load.
    pub(super) weights: BTreeMap<u64, f64>,
    pub(super) leads: BTreeMap<u64, usize>,
    /// The bytes that running and planned moves add to each node.
    pub(super) incoming: BTreeMap<u64, u64>,
    /// How much two nodes may differ.
    pub(super) slack: f64,
}

impl<'a> PlanState<'a> {
    pub(super) fn of(nodes: &'a [PlanNode], groups: &[PlacedGroup]) -> PlanState<'a> {
        let mut state = PlanState {
            nodes: nodes.iter().map(|node| (node.id, node)).collect(),
            weights: nodes.iter().map(|node| (node.id, 0.0)).collect(),
            leads: nodes.iter().map(|node| (node.id, 0)).collect(),
            incoming: BTreeMap::new(),
            slack: EVEN + EVEN_BYTES * mean_bytes(nodes, groups),
        };
        for group in groups {
            state.count(group, 1);
            // A move lists its new replica last.
            state.reserve(group, group.replicas.last().filter(|_| group.is_moving()));
        }
        state
    }

    fn count(&mut self, group: &PlacedGroup, by: i8) {
        for node in &group.replicas {
            *self.weights.entry(*node).or_default() += f64::from(by) * weight(group);
        }
        if let Some(leader) = group.replicas.first() {
            let leads = self.leads.entry(*leader).or_default();
            *leads = leads.saturating_add_signed(by.into());
        }
    }

    pub(super) fn replace(&mut self, group: &PlacedGroup, changed: &PlacedGroup) {
        self.count(group, -1);
        self.count(changed, 1);
        self.reserve(group, changed.replicas.iter().find(|node| !group.replicas.contains(node)));
    }

    pub(super) fn is_open(&self, node: u64) -> bool {
        self.nodes.get(&node).is_some_and(|node| node.is_open)
    }

    /// Picks the best open node for a replica in addition to `existing`. One without space is the
    /// last resort: the replica then waits there for room.
    pub(super) fn best_node(&self, group: &PlacedGroup, existing: &[u64]) -> Option<u64> {
        let free = self
            .nodes
            .values()
            .filter(|node| node.is_open && node.is_reachable && !existing.contains(&node.id));
        let best = free.min_by(|a, b| {
            let key = |node: &PlanNode| {
                (self.count_in_same_zone(existing, node.id), self.weights[&node.id])
            };
            let ((zone_a, weight_a), (zone_b, weight_b)) = (key(a), key(b));
            (!self.fits(group, a.id, 1), zone_a)
                .cmp(&(!self.fits(group, b.id, 1), zone_b))
                .then(weight_a.total_cmp(&weight_b))
                .then(a.id.cmp(&b.id))
        });
        best.map(|node| node.id)
    }

    /// How many of these are in the zone of `node`.
    pub(super) fn count_in_same_zone(&self, existing: &[u64], node: u64) -> usize {
        let zone = |id: &u64| self.nodes.get(id).map_or("", |node| node.zone.as_str());
        let own = zone(&node);
        let same = existing.iter().filter(|other| !own.is_empty() && zone(other) == own);
        same.count()
    }
}

pub(super) fn weight(group: &PlacedGroup) -> f64 {
    1.0 + bytes_weight(group)
}

/// Converts a group's weight to bytes.
pub(super) fn bytes_of_weight(weight: f64) -> u64 {
    ((weight - 1.0) * BYTES_WEIGHT as f64) as u64
}

fn bytes_weight(group: &PlacedGroup) -> f64 {
    group.bytes.unwrap_or(0) as f64 / BYTES_WEIGHT as f64
}

/// The average weight of the bytes on an open node.
fn mean_bytes(nodes: &[PlanNode], groups: &[PlacedGroup]) -> f64 {
    let open = nodes.iter().filter(|node| node.is_open).count().max(1);
    let all: f64 =
        groups.iter().map(|group| bytes_weight(group) * group.replicas.len() as f64).sum();
    all / open as f64
}
