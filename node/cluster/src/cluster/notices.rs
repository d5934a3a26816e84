//! Logs each change in the cluster once: a node becomes unreachable, it returns, or groups change
//! leader. Operators look for these lines first after a node dies.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use node_core::journal::JournalKind;
use node_core::routing::catalog::CatalogView;
use raft::groups::Groups;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::recorder::ClusterEventRecorder;
use crate::group_events::about_group;

/// Interval between checks.
const INTERVAL: Duration = Duration::from_secs(1);
/// A broken connection is usually restored within this time.
const SILENCE: Duration = Duration::from_secs(2);
/// Maximum groups named in one log line.
const NAMES_MAX: usize = 5;

/// Logs changes until `end`.
pub(crate) async fn watch(
    catalog: Arc<CatalogView>,
    groups: Arc<Groups>,
    mut recorder: ClusterEventRecorder,
    end: CancellationToken,
) {
    let mut interval = groups.cadence().every(INTERVAL);
    let mut silences = Silences::default();
    let mut leaders = Leaders::default();
    let mut updates = groups.updates();
    while end.run_until_cancelled(interval.tick()).await.is_some() {
        recorder.sample(&catalog, &groups);
        let journal = &recorder.journal;
        let (now, peers) = (Instant::now(), catalog.peers());
        let others = catalog.nodes().into_iter().map(|node| NodeId(node.node_id));
        let others = others.filter(|node| *node != peers.node_id());
        for notice in silences.update(now, others.map(|node| (node, peers.is_connected(node)))) {
            match notice {
                Notice::Silent(node) => {
                    journal.record(JournalKind::Node, |e| {
                        e.of("unreachable", format_args!("node {node}"))
                    });
                    let address = peers.address(node).unwrap_or_default();
                    tracing::warn!(%node, address, "node {node} is unreachable");
                }
                Notice::Back(node, after) => {
                    journal.record(JournalKind::Node, |e| {
                        e.of("reachable", format_args!("node {node}"))
                    });
                    tracing::info!(%node, seconds = after.as_secs(), "node {node} is reachable again");
                }
            }
        }
        // Each leader begins its term with an entry, which updates the replicas.
        let batch = updates.take_batch(&groups);
        for id in &batch.closed {
            leaders.0.remove(id);
        }
        let led = batch.open.iter().map(|group| (group.id(), group.leadership().leader));
        for (leader, groups) in leaders.update(led) {
            // Every replica sees the change, but one event is enough.
            for group in groups.iter().filter(|_| leader == peers.node_id()) {
                journal.record(JournalKind::Leader, |event| {
                    about_group(event, "elected", &catalog, *group)
                });
            }
            let names = names(&catalog, &groups);
            tracing::info!(%leader, count = groups.len(), "node {leader} is now the leader of {names}");
        }
    }
}

fn names(catalog: &CatalogView, groups: &[GroupId]) -> String {
    let name = |group: &GroupId| {
        let queue = catalog.read(|c| c.group(*group).and_then(|g| g.resource.clone()));
        match queue {
            Some(queue) => format!("{group} ({})", queue.name),
            None if *group == GroupId::CATALOG => "the catalog".to_owned(),
            None => group.to_string(),
        }
    };
    let mut names: Vec<String> = groups.iter().take(NAMES_MAX).map(name).collect();
    if groups.len() > NAMES_MAX {
        names.push(format!("{} more", groups.len() - NAMES_MAX));
    }
    names.join(", ")
}

/// A change in a node's reachability.
#[derive(Debug, PartialEq, Eq)]
enum Notice {
    Silent(NodeId),
    Back(NodeId, Duration),
}

/// The time at which each node went silent, and whether that was logged.
#[derive(Default)]
struct Silences(BTreeMap<NodeId, (Instant, bool)>);

impl Silences {
    fn update(&mut self, now: Instant, nodes: impl Iterator<Item = (NodeId, bool)>) -> Vec<Notice> {
        let mut before = std::mem::take(&mut self.0);
        let mut notices = Vec::new();
        for (node, answers) in nodes {
            let known = before.remove(&node);
            if answers {
                if let Some((since, true)) = known {
                    notices.push(Notice::Back(node, now.duration_since(since)));
                }
                continue;
            }
            let (since, mut is_logged) = known.unwrap_or((now, false));
            if !is_logged && now.duration_since(since) >= SILENCE {
                notices.push(Notice::Silent(node));
                is_logged = true;
            }
            self.0.insert(node, (since, is_logged));
        }
        notices
    }
}

/// The leader that each group had last.
#[derive(Default)]
struct Leaders(BTreeMap<GroupId, NodeId>);

impl Leaders {
    /// Returns the groups whose leader changed, by new leader. A group's first leader is not
    /// reported, because every new queue has one.
    fn update(
        &mut self,
        groups: impl Iterator<Item = (GroupId, Option<NodeId>)>,
    ) -> BTreeMap<NodeId, Vec<GroupId>> {
        let mut changes: BTreeMap<NodeId, Vec<GroupId>> = BTreeMap::new();
        for (group, leader) in groups {
            let Some(leader) = leader else { continue };
            if self.0.insert(group, leader).is_some_and(|known| known != leader) {
                changes.entry(leader).or_default().push(group);
            }
        }
        changes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn silence_is_said_once_and_so_is_its_end() {
        let started_at = Instant::now();
        let mut silences = Silences::default();
        let mut batch = |second, answers| {
            let now = started_at + Duration::from_secs(second);
            silences.update(now, std::iter::once((NodeId(2), answers)))
        };
        assert_eq!(batch(0, true), []);
        assert_eq!(batch(1, false), []);
        assert_eq!(batch(2, true), [], "a connection that broke");
        assert_eq!(batch(3, false), []);
        assert_eq!(batch(5, false), [Notice::Silent(NodeId(2))]);
        assert_eq!(batch(6, false), []);
        assert_eq!(batch(9, true), [Notice::Back(NodeId(2), Duration::from_secs(6))]);
        assert_eq!(batch(10, true), []);
    }

    #[test]
    fn a_new_leader_is_said_once_for_all_its_groups() {
        let mut leaders = Leaders::default();
        let mut batch = |led: [Option<u64>; 3]| {
            let led = led.iter().zip(0..);
            let changes =
                leaders.update(led.map(|(leader, group)| (GroupId(group), leader.map(NodeId))));
            let changes = changes.into_iter();
            changes.map(|(leader, groups)| (leader.0, groups.len())).collect::<Vec<_>>()
        };
        assert_eq!(batch([Some(1), Some(1), None]), [], "first leaders are no news");
        assert_eq!(batch([None, Some(2), Some(1)]), [(2, 1)]);
        assert_eq!(batch([Some(3), Some(3), Some(1)]), [(3, 2)]);
        assert_eq!(batch([Some(3), Some(3), Some(1)]), []);
    }
}
