//! Groups of deleted queues whose replicas may still serve, because their nodes have not heard of
//! the deletion.
//!
//! A queue's name stands for another queue only once nobody can get anything done by the groups of
//! the former one. Each node that had a replica closes it, for ever, and says so
//! ([`CloseReplicas`]). Once a majority cannot be had any more without one of these nodes, the
//! group can commit nothing, and no leader of it holds its lease. Until then the name stays taken.
//!
//! So a leader needs no word of the catalog to go on: as long as it gets commands committed, its
//! queue is the only one of that name. The catalog may be away for hours meanwhile. What a client
//! can see is that messages are still taken for a queue that was deleted where this side of the
//! cluster could not see it; they go with the queue. SQS takes them for a minute, too.
//!
//! What would break this, and why it cannot happen:
//! - A node that closed a replica opens it again: group numbers are never reused, the replica's
//!   files are forgotten before the node reports, and a node opens nothing new before its catalog
//!   is up to date.
//! - The group has other members than the catalog believes: while it moves, every node that may be
//!   a member counts as open, and the smallest number of members that it may have decides.
//! - Nodes are lost for good: then they are taken out of the cluster, which counts as their report.
//!
//! CloseReplicas: a node has closed its replicas of deleted groups, and never opens them again.

use std::collections::BTreeMap;

use super::Cluster;
use crate::catalog::Answer;
use crate::command::catalog::{CatalogAnswer, Done, GroupRecord, ResourceKey};
use crate::command::cluster::CloseReplicas;
use crate::scan::RowName;

/// A deleted group that may still get commands done. As a row of the catalog, too.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub(in crate::catalog) struct Closing {
    /// The group.
    #[prost(uint64, tag = "1")]
    pub(in crate::catalog) group_id: u64,
    /// The resource that it was a partition of.
    #[prost(message, optional, tag = "2")]
    pub(in crate::catalog) resource: Option<ResourceKey>,
    /// The nodes that have not closed their replicas. In order of number.
    #[prost(uint64, repeated, tag = "3")]
    pub(in crate::catalog) open: Vec<u64>,
    /// So many of them are no majority, whoever they are.
    #[prost(uint32, tag = "4")]
    pub(in crate::catalog) harmless: u32,
}

impl Closing {
    /// A group that has just been deleted.
    fn of(group: GroupRecord) -> Closing {
        let members_min = match group.is_settled() {
            true => group.replicas.len(),
            false => group.members_min as usize,
        };
        let harmless = members_min.saturating_sub(1) / 2;
        Closing {
            group_id: group.group_id,
            resource: group.resource,
            open: group.members,
            harmless: harmless as u32,
        }
    }

    fn is_over(&self) -> bool {
        self.open.len() <= self.harmless as usize
    }
}

/// All of them.
#[derive(Default)]
pub(in crate::catalog) struct Closings {
    by_group: BTreeMap<u64, Closing>,
    /// How many groups each name waits for.
    names: BTreeMap<ResourceKey, usize>,
}

impl Closings {
    /// Begins to wait for a deleted group, if there is anything to wait for.
    pub(in crate::catalog) fn begin(&mut self, group: GroupRecord) {
        self.insert(Closing::of(group));
    }

    /// Takes in one that began before.
    pub(in crate::catalog) fn insert(&mut self, closing: Closing) {
        if closing.is_over() {
            return;
        }
        *self
            .names
            .entry(closing.resource.clone().unwrap_or_default())
            .or_default() += 1;
        self.by_group.insert(closing.group_id, closing);
    }

    /// A node has closed its replica. Says whether that is news.
    pub(in crate::catalog) fn close(&mut self, group: u64, node: u64) -> bool {
        let Some(closing) = self.by_group.get_mut(&group) else {
            return false;
        };
        let before = closing.open.len();
        closing.open.retain(|open| *open != node);
        let is_news = closing.open.len() < before;
        if closing.is_over()
            && let Some(closing) = self.by_group.remove(&group)
        {
            self.release(&closing.resource.unwrap_or_default());
        }
        is_news
    }

    fn release(&mut self, name: &ResourceKey) {
        if let Some(count) = self.names.get_mut(name) {
            *count -= 1;
            if *count == 0 {
                self.names.remove(name);
            }
        }
    }

    /// Whether a name still waits for groups.
    pub(in crate::catalog) fn holds(&self, name: &ResourceKey) -> bool {
        self.names.contains_key(name)
    }

    /// The groups that wait for a node, by number.
    pub(in crate::catalog) fn of_node(&self, node: u64) -> impl Iterator<Item = u64> {
        let closings = self.by_group.values();
        let waiting = closings.filter(move |closing| closing.open.contains(&node));
        waiting.map(|closing| closing.group_id)
    }

    pub(in crate::catalog) fn get(&self, group: u64) -> Option<&Closing> {
        self.by_group.get(&group)
    }

    /// The groups from `first` on, in order.
    pub(in crate::catalog) fn groups_from(&self, first: u64) -> impl Iterator<Item = u64> {
        self.by_group.range(first..).map(|(group, _)| *group)
    }
}

impl Cluster {
    pub(in crate::catalog) fn close_replicas(&mut self, command: CloseReplicas) -> Answer {
        for group in command.groups {
            self.close_replica(group, command.node_id);
        }
        Ok(CatalogAnswer::Done(Done {}))
    }

    /// The same for a node that was taken out of the cluster: it takes part in nothing any more.
    pub(in crate::catalog) fn close_all_replicas(&mut self, node: u64) {
        let groups: Vec<u64> = self.closings.of_node(node).collect();
        for group in groups {
            self.close_replica(group, node);
        }
    }

    fn close_replica(&mut self, group: u64, node: u64) {
        if self.closings.close(group, node) {
            self.changes.touch(RowName::Closing(group));
        }
    }

    /// See [`Catalog::holds_names`](crate::catalog::Catalog::holds_names).
    pub(in crate::catalog) fn holds_names(&self) -> bool {
        self.level.is_set()
    }
}
