//! Manages the membership of the catalog's Raft group.
//!
//! The leader adds registered nodes and drops removed ones. Every node holds a replica. Three nodes
//! vote, or five if the cluster has that many. The rest are learners.
//!
//! Voters are spread evenly over zones, so with three zones the catalog survives the loss of one. A
//! vote moves to another zone only if that improves the balance.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use node_core::routing::catalog::CatalogView;
use raft::types::NodeId;
use tokio_util::sync::CancellationToken;

use crate::placement::leader_transfer::{self, TransferError};
use crate::placement::liveness::LastResponses;
use crate::placement::moves::LAG_MAX;
use crate::placement::plan::PlanNode;

/// How often the leader compares the members with the registered nodes.
const INTERVAL: Duration = Duration::from_millis(500);
/// The minimum number of voters to keep, unless nodes are removed permanently.
const MIN_KEPT: usize = 3;

/// Updates the membership whenever this node leads the catalog, until `stop`. A node that is silent
/// for `replace_after` loses its vote if another node can replace it.
pub(crate) async fn maintain(
    catalog: Arc<CatalogView>,
    replace_after: Duration,
    stop: CancellationToken,
) {
    let mut interval = catalog.group().cadence().every(INTERVAL);
    let mut liveness = LastResponses::default();
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        if !catalog.group().leadership().leads {
            liveness = LastResponses::default();
            continue;
        }
        liveness.update(&catalog);
        let is_dead = |node| liveness.is_dead(node, replace_after);
        let members = Members::of(&catalog, is_dead, |node| liveness.is_reachable(node));
        if let Err(error) = step(&catalog, &members).await {
            tracing::warn!(%error, "could not change the catalog's membership yet");
        }
    }
}

/// The catalog's current and candidate members.
#[derive(Default)]
struct Members {
    /// This node, the leader.
    node_id: NodeId,
    /// All nodes of the cluster. Bootstrap members vote before they register.
    nodes: BTreeSet<NodeId>,
    /// The nodes that are neither draining nor dead.
    staying: BTreeSet<NodeId>,
    voters: BTreeSet<NodeId>,
    learners: BTreeSet<NodeId>,
    /// Learners that are nearly up to date.
    caught_up: BTreeSet<NodeId>,
    /// Members that responded recently. Only these get a vote to balance zones.
    reachable: BTreeSet<NodeId>,
    /// The zones of nodes that have one. The others are in zones of their own.
    zones: BTreeMap<NodeId, String>,
}

impl Members {
    fn of(
        catalog: &CatalogView,
        is_dead: impl Fn(NodeId) -> bool,
        is_reachable: impl Fn(NodeId) -> bool,
    ) -> Members {
        let (voters, learners) = catalog.group().members();
        let lags = catalog.group().lags();
        let is_caught_up = |node: &&NodeId| {
            lags.iter().any(|(n, lag)| n == *node && lag.is_some_and(|l| l < LAG_MAX))
        };
        let level = learners.iter().filter(is_caught_up).copied().collect();
        let node_id = catalog.group().node_id();
        let reachable = voters.union(&learners).copied();
        let reachable = reachable.filter(|node| *node == node_id || is_reachable(*node)).collect();
        let (nodes, staying, zones) = catalog.read(|c| {
            let registered = c.nodes().map(|node| NodeId(node.node_id));
            let bootstrap_members = voters.iter().copied().filter(|node| !c.is_removed(node.0));
            let nodes: BTreeSet<NodeId> = registered.chain(bootstrap_members).collect();
            let stays = |node: &&NodeId| !c.is_draining(node.0) && !is_dead(**node);
            let staying = nodes.iter().filter(stays).copied().collect();
            let zoned = c.nodes().filter(|node| !node.zone.is_empty());
            let zones = zoned.map(|node| (NodeId(node.node_id), node.zone.clone()));
            (nodes, staying, zones.collect())
        });
        Members { node_id, nodes, staying, voters, learners, caught_up: level, reachable, zones }
    }

    /// The target voters: current voters that are staying, plus as many others as needed.
    fn target_voters(&self) -> BTreeSet<NodeId> {
        let remaining: BTreeSet<NodeId> = self.voters.intersection(&self.nodes).copied().collect();
        let count = voters_wanted(self.staying.len()).max(remaining.len().min(MIN_KEPT));
        let staying: BTreeSet<NodeId> = remaining.intersection(&self.staying).copied().collect();
        let mut wanted = self.spread(BTreeSet::new(), &staying, count);
        let new: BTreeSet<NodeId> = self.caught_up.intersection(&self.staying).copied().collect();
        wanted = self.spread(wanted, &new, count);
        // A leaving node keeps its vote until it is replaced. Otherwise the catalog would tolerate
        // fewer failures.
        let leaving: BTreeSet<NodeId> = remaining.difference(&self.staying).copied().collect();
        wanted = self.spread(wanted, &leaving, count);
        // An even number of voters adds no fault tolerance. Keep one, but never grow to one.
        if wanted.len().is_multiple_of(2)
            && wanted.len() > remaining.len()
            && let Some(last) = wanted.iter().rev().find(|node| !remaining.contains(node)).copied()
        {
            wanted.remove(&last);
        }
        if wanted == self.voters
            && let Some((from, to)) = self.better_zone(&wanted)
        {
            wanted.remove(&from);
            wanted.insert(to);
        }
        wanted
    }

    /// The voters after the next change. Leadership can only pass to a voter, so if all voters
    /// leave, their successors first vote beside them. That takes three successors: with fewer, the
    /// failure of one could cost the majority.
    fn next_voters(&self) -> BTreeSet<NodeId> {
        let wanted = self.target_voters();
        let are_enough = wanted.len() >= MIN_KEPT && wanted.is_subset(&self.reachable);
        if are_enough && wanted.is_disjoint(&self.voters) {
            return &wanted | &self.voters;
        }
        wanted
    }

    /// Adds nodes of `others` to `chosen` until there are `count`, or none is left. Each one comes
    /// from a zone with the fewest chosen nodes.
    fn spread(
        &self,
        mut chosen: BTreeSet<NodeId>,
        others: &BTreeSet<NodeId>,
        count: usize,
    ) -> BTreeSet<NodeId> {
        while chosen.len() < count {
            let left = others.difference(&chosen);
            // Making unreachable nodes voters could cost the group its majority.
            let is_unreachable = |node: &NodeId| !self.reachable.contains(node);
            let order = |node: &&NodeId| {
                (is_unreachable(node), self.count_in_same_zone(&chosen, **node), **node)
            };
            let Some(next) = left.min_by_key(order) else {
                break;
            };
            chosen.insert(*next);
        }
        chosen
    }

    /// Finds a vote to move, as `(from, to)`, that improves the zone balance. The target must be
    /// reachable and up to date. Zones that differ by one voter count as balanced.
    fn better_zone(&self, voters: &BTreeSet<NodeId>) -> Option<(NodeId, NodeId)> {
        let zone_count = |node: &NodeId| self.count_in_same_zone(voters, *node);
        // In the fullest zone, an unreachable node loses its vote first, and the leader last.
        let from = voters.iter().max_by_key(|node| {
            let is_unreachable = !self.reachable.contains(node);
            (zone_count(node), is_unreachable, **node != self.node_id, **node)
        })?;
        let new = self.caught_up.iter().filter(|node| {
            self.staying.contains(node) && self.reachable.contains(node) && !voters.contains(node)
        });
        let to = new.min_by_key(|node| (zone_count(node), **node))?;
        // `from` counts itself among its neighbours here, `to` is no voter yet.
        (zone_count(from) >= zone_count(to) + 2).then_some((*from, *to))
    }

    /// How many of the chosen are in this node's zone, the node itself included.
    fn count_in_same_zone(&self, chosen: &BTreeSet<NodeId>, node: NodeId) -> usize {
        let zone = self.zones.get(&node);
        let is_near =
            |other: &&NodeId| **other == node || zone.is_some() && self.zones.get(other) == zone;
        chosen.iter().filter(is_near).count()
    }
}

async fn step(catalog: &CatalogView, members: &Members) -> Result<(), String> {
    let group = catalog.group();
    let known: BTreeSet<NodeId> = members.voters.union(&members.learners).copied().collect();
    if let Some(new) = members.nodes.difference(&known).next() {
        tracing::info!(node = %new, "adding a replica of the catalog");
        return group.add_learner(*new).await;
    }
    let removed: BTreeSet<NodeId> = members.learners.difference(&members.nodes).copied().collect();
    if !removed.is_empty() {
        tracing::info!(nodes = ?removed, "removing the catalog replicas of removed nodes");
        return group.remove_learners(removed).await;
    }
    let wanted = members.next_voters();
    if wanted == members.voters || wanted.is_empty() {
        return hand_over_if_leaving(catalog, members).await;
    }
    if !wanted.contains(&group.node_id()) {
        return hand_over(catalog, &wanted).await;
    }
    tracing::info!(voters = ?wanted, "changing the catalog's voters");
    group.set_voters(wanted).await
}

/// A leaving node gives up leadership even if no node can take over its vote.
async fn hand_over_if_leaving(catalog: &CatalogView, members: &Members) -> Result<(), String> {
    if members.staying.contains(&catalog.group().node_id()) {
        return Ok(());
    }
    let voters = members.voters.intersection(&members.staying).copied().collect();
    hand_over(catalog, &voters).await
}

/// Transfers leadership to one of `to`, if one can take over immediately.
async fn hand_over(catalog: &CatalogView, to: &BTreeSet<NodeId>) -> Result<(), String> {
    let may_lead = |node| to.contains(&node);
    match leader_transfer::hand_over(catalog.group(), catalog.peers(), may_lead).await {
        Ok(_) | Err(TransferError::NobodyReady) => Ok(()),
        Err(error) => Err(error.to_string()),
    }
}

/// Whether leaving voters must keep their votes, because too few nodes can take them.
pub(crate) fn is_stuck(nodes: &[PlanNode], voters: &BTreeSet<NodeId>) -> bool {
    let open = nodes.iter().filter(|node| node.is_open);
    let (staying, spare): (Vec<&PlanNode>, _) = open.partition(|n| voters.contains(&NodeId(n.id)));
    let spare = spare.iter().filter(|node| node.is_reachable).count();
    match staying.len() {
        0 => spare < MIN_KEPT,
        staying => spare == 0 && staying < voters.len().min(MIN_KEPT),
    }
}

fn voters_wanted(nodes: usize) -> usize {
    match nodes {
        0..=2 => 1,
        3 | 4 => 3,
        _ => 5,
    }
}

#[cfg(test)]
mod tests;
