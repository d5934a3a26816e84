//! Repairs a group's placement: replicas on closed nodes, too few or too many replicas, or several
//! in one zone.

use super::state::PlanState;
use super::{PlacedGroup, replaced, with, without};

impl PlanState<'_> {
    /// Returns one change that repairs the group, if it needs one.
    pub(super) fn repair(&self, group: &PlacedGroup, wanted: usize) -> Option<PlacedGroup> {
        if !group.is_settled {
            // Redirect a move only if one of its target nodes is gone.
            let is_lost = group.replicas.iter().any(|node| !self.is_open(*node));
            return is_lost.then(|| self.replace_replica(group)).flatten();
        }
        if group.replicas.iter().any(|node| !self.is_open(*node)) {
            let leader = group.replicas.first().filter(|node| !self.is_open(**node));
            return self.replace_replica(group).or_else(|| self.move_leadership(group, *leader?));
        }
        if group.replicas.len() < wanted
            && let Some(new) = self.best_node(group, &group.replicas)
        {
            return Some(with(group, [group.replicas.as_slice(), &[new]].concat()));
        }
        if group.replicas.len() > wanted {
            let surplus = self.replica_to_drop(&group.replicas)?;
            return Some(with(group, without(&group.replicas, surplus)));
        }
        self.spread_over_zones(group)
    }

    /// Replaces a replica that may not stay.
    fn replace_replica(&self, group: &PlacedGroup) -> Option<PlacedGroup> {
        let leaving = *group.replicas.iter().find(|node| !self.is_open(**node))?;
        let rest = without(&group.replicas, leaving);
        let new = self.best_node(group, &rest)?;
        Some(with(group, replaced(&group.replicas, leaving, new)))
    }

    /// Moves leadership away from a replica that cannot move.
    fn move_leadership(&self, group: &PlacedGroup, leader: u64) -> Option<PlacedGroup> {
        let open = group.replicas.iter().filter(|node| self.is_open(**node));
        let new = *open.min_by_key(|node| (self.leads[*node], **node))?;
        let rest = without(&without(&group.replicas, new), leader);
        Some(with(group, [&[new], rest.as_slice(), &[leader]].concat()))
    }

    /// Moves a replica into a zone that has none, if two are in one.
    fn spread_over_zones(&self, group: &PlacedGroup) -> Option<PlacedGroup> {
        let crowded = group.replicas.iter().rev();
        let mut crowded = crowded
            .filter(|node| self.count_in_same_zone(&without(&group.replicas, **node), **node) > 0);
        let from = *crowded.next()?;
        let rest = without(&group.replicas, from);
        let new = self.best_node(group, &rest).filter(|new| self.may_balance(group, from, *new))?;
        let is_better = self.count_in_same_zone(&rest, new) < self.count_in_same_zone(&rest, from);
        is_better.then(|| with(group, replaced(&group.replicas, from, new)))
    }

    /// Picks the replica to drop: in the most crowded zone, on the fullest node.
    fn replica_to_drop(&self, replicas: &[u64]) -> Option<u64> {
        let most = replicas.iter().max_by(|a, b| {
            let zone = |node: u64| self.count_in_same_zone(&without(replicas, node), node);
            zone(**a).cmp(&zone(**b)).then(self.weights[*a].total_cmp(&self.weights[*b]))
        });
        most.copied()
    }
}
