//! Repairs a group's placement: replicas on closed nodes, too few or too many replicas, or several
//! in one zone.

use super::state::State;
use super::{Placed, replaced, with, without};

impl State<'_> {
    /// Returns one change that repairs the group, if it needs one.
    pub(super) fn repair(&self, group: &Placed, wanted: usize) -> Option<Placed> {
        if !group.is_settled {
            // Redirect a move only if one of its target nodes is gone.
            let is_lost = group.replicas.iter().any(|node| !self.is_open(*node));
            return is_lost.then(|| self.moved_off(group)).flatten();
        }
        if group.replicas.iter().any(|node| !self.is_open(*node)) {
            let leader = group.replicas.first().filter(|node| !self.is_open(**node));
            return self.moved_off(group).or_else(|| self.led_by_another(group, *leader?));
        }
        if group.replicas.len() < wanted
            && let Some(new) = self.best(group, &group.replicas)
        {
            return Some(with(group, [group.replicas.as_slice(), &[new]].concat()));
        }
        if group.replicas.len() > wanted {
            let surplus = self.most_dispensable(&group.replicas)?;
            return Some(with(group, without(&group.replicas, surplus)));
        }
        self.spread(group)
    }

    /// Replaces a replica that may not stay.
    fn moved_off(&self, group: &Placed) -> Option<Placed> {
        let leaving = *group.replicas.iter().find(|node| !self.is_open(**node))?;
        let rest = without(&group.replicas, leaving);
        let new = self.best(group, &rest)?;
        Some(with(group, replaced(&group.replicas, leaving, new)))
    }

    /// Moves leadership away from a replica that cannot move.
    fn led_by_another(&self, group: &Placed, leader: u64) -> Option<Placed> {
        let open = group.replicas.iter().filter(|node| self.is_open(**node));
        let new = *open.min_by_key(|node| (self.leads[*node], **node))?;
        let rest = without(&without(&group.replicas, new), leader);
        Some(with(group, [&[new], rest.as_slice(), &[leader]].concat()))
    }

    /// Moves a replica into a zone that has none, if two are in one.
    fn spread(&self, group: &Placed) -> Option<Placed> {
        let crowded = group.replicas.iter().rev();
        let mut crowded =
            crowded.filter(|node| self.neighbours(&without(&group.replicas, **node), **node) > 0);
        let from = *crowded.next()?;
        let rest = without(&group.replicas, from);
        let new = self.best(group, &rest).filter(|new| self.may_balance(group, from, *new))?;
        let is_better = self.neighbours(&rest, new) < self.neighbours(&rest, from);
        is_better.then(|| with(group, replaced(&group.replicas, from, new)))
    }

    /// Picks the replica to drop: in the most crowded zone, on the fullest node.
    fn most_dispensable(&self, replicas: &[u64]) -> Option<u64> {
        let most = replicas.iter().max_by(|a, b| {
            let zone = |node: u64| self.neighbours(&without(replicas, node), node);
            zone(**a).cmp(&zone(**b)).then(self.weights[*a].total_cmp(&self.weights[*b]))
        });
        most.copied()
    }
}
