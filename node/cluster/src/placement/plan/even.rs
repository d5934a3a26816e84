//! Balances load and leadership across nodes.

use std::collections::BTreeMap;

use super::state::{PlanState, bytes_of_weight, weight};
use super::{PlacedGroup, replaced, with, without};

/// A replica moves only if its weight is at most this fraction of the gap between two nodes. Each
/// byte sent then narrows the gap by at least half a byte.
pub(super) const GAP_FRACTION_MAX: f64 = 0.8;

/// A group's size, whether the source node leads it, and its id. Among groups of equal size, one
/// that is led elsewhere moves first.
type Rank = (u64, bool, u64);

/// The groups that can move between each pair of nodes. Each list is built once, on first use, so
/// that a move does not scan all groups.
#[derive(Default)]
pub(super) struct MovableGroups<'g>(BTreeMap<(u64, u64), BTreeMap<Rank, &'g PlacedGroup>>);

impl PlanState<'_> {
    /// Picks a replica to move from the fullest possible node to an emptier one, if that improves
    /// their balance.
    pub(super) fn even<'g>(
        &self,
        groups: &'g [PlacedGroup],
        movable: &mut MovableGroups<'g>,
        changes: &BTreeMap<u64, PlacedGroup>,
    ) -> Option<(&'g PlacedGroup, PlacedGroup)> {
        let mut by_weight: Vec<u64> =
            self.nodes.values().filter(|n| n.is_open).map(|n| n.id).collect();
        by_weight.sort_by(|a, b| self.weights[a].total_cmp(&self.weights[b]).then(a.cmp(b)));
        for &from in by_weight.iter().rev() {
            for &to in by_weight.iter().filter(|to| self.nodes[to].is_reachable) {
                let gap = self.weights[&from] - self.weights[&to];
                if gap <= self.slack {
                    break;
                }
                let ranked = movable.0.entry((from, to));
                let ranked = ranked.or_insert_with(|| self.movable(groups, from, to));
                while let Some(rank) = self.best_to_balance(ranked, gap) {
                    let group = ranked
                        .remove(&rank)
                        .filter(|group| !changes.contains_key(&group.id))
                        .filter(|group| self.may_balance(group, from, to));
                    if let Some(group) = group {
                        return Some((group, with(group, replaced(&group.replicas, from, to))));
                    }
                }
            }
        }
        None
    }

    fn movable<'g>(
        &self,
        groups: &'g [PlacedGroup],
        from: u64,
        to: u64,
    ) -> BTreeMap<Rank, &'g PlacedGroup> {
        let can_move = |group: &&PlacedGroup| {
            let replicas = &group.replicas;
            group.is_settled && replicas.contains(&from) && !replicas.contains(&to) && {
                let rest = without(replicas, from);
                self.count_in_same_zone(&rest, to) <= self.count_in_same_zone(&rest, from)
            }
        };
        let rank = |group: &PlacedGroup| {
            let leads = group.replicas.first() == Some(&from);
            (group.bytes.unwrap_or(0), leads, group.id)
        };
        groups.iter().filter(can_move).map(|group| (rank(group), group)).collect()
    }

    /// Picks the group that best balances two nodes, if it is worth moving. Its weight is about
    /// half of their gap.
    fn best_to_balance(&self, ranked: &BTreeMap<Rank, &PlacedGroup>, gap: f64) -> Option<Rank> {
        let first_with = |bytes: u64| ranked.range((bytes, false, 0)..).next();
        let half = bytes_of_weight(gap / 2.0);
        let lighter = ranked.range(..(half, false, 0)).next_back();
        let lighter = lighter.and_then(|((bytes, ..), _)| first_with(*bytes));
        let is_worth_moving =
            |weight: f64| weight < gap - self.slack / 2.0 && weight <= gap * GAP_FRACTION_MAX;
        let unevenness = |group: &PlacedGroup| (gap - 2.0 * weight(group)).abs();
        let nearest = [lighter, first_with(half)].into_iter().flatten();
        let best = nearest
            .filter(|(_, group)| is_worth_moving(weight(group)))
            .min_by(|(_, a), (_, b)| unevenness(a).total_cmp(&unevenness(b)));
        best.map(|(rank, _)| *rank)
    }

    /// Moves leadership to a node that leads at least two fewer groups than the current leader.
    pub(super) fn balance_leaders<'g>(
        &'g self,
        groups: &'g [PlacedGroup],
    ) -> impl Iterator<Item = PlacedGroup> + 'g {
        let mut leads = self.leads.clone();
        groups.iter().filter(|group| group.is_settled).filter_map(move |group| {
            let leader = *group.replicas.first()?;
            let open = group.replicas.iter().filter(|node| self.is_open(**node));
            let least = *open.min_by_key(|node| (leads[*node], **node))?;
            if leads[&leader] < leads[&least] + 2 {
                return None;
            }
            *leads.entry(leader).or_default() -= 1;
            *leads.entry(least).or_default() += 1;
            let rest = without(&group.replicas, least);
            Some(with(group, [&[least], rest.as_slice()].concat()))
        })
    }
}
