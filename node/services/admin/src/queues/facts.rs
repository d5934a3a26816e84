//! Combines the nodes' reports into the facts that verdicts rest on.

use std::collections::BTreeSet;

use node_core::routing::catalog::Partition;
use node_core::service::Backend;
use node_sqs::view::QueueView;
use raft::group::NodeShortage;
use raft::machine::catalog::arn::of_queue;
use raft::types::NodeId;

use super::report::{QueueReplicaReport, QueueReport, ReportedCounts, ReportedLock, ReportedRole};

type Reports<'a> = [(NodeId, &'a QueueReport)];

/// What the cluster knows about a queue.
#[derive(Clone, Default)]
pub(crate) struct QueueFacts {
    /// The queue as an argument of a command. It has no character that a shell interprets.
    pub(super) name: String,
    pub(super) now_ms: u64,
    pub(super) visibility_timeout_ms: u64,
    pub(crate) is_dead_letter_queue: bool,
    /// The name of this queue's own dead-letter queue.
    pub(super) dead_letter_queue: Option<String>,
    /// Only a diagnosis sets this. The map shows it on the link.
    pub(super) is_dead_letter_queue_missing: bool,
    /// Whether an open partition has a majority, but no leader answered for it.
    pub(super) lacks_leader: bool,
    /// `None` unless the counts of all partitions are known.
    pub(crate) counts: Option<ReportedCounts>,
    pub(super) is_at_in_flight_limit: bool,
    pub(super) locks: Vec<ReportedLock>,
    /// The nodes that are missing from partitions without a majority.
    pub(super) lost_nodes: BTreeSet<NodeId>,
    /// The nodes on which the queue may not grow, and whether that stops its sends.
    pub(super) full_nodes: BTreeSet<NodeId>,
    pub(super) is_throttled: bool,
    /// For how long all nodes that answered have noted receives.
    pub(super) watched_ms: u64,
    /// Whether all nodes answered, and have run since the queue was created.
    pub(super) is_history_complete: bool,
    pub(crate) waiting_receives: u64,
    pub(super) received_ago_ms: Option<u64>,
    pub(super) redelivered_ago_ms: Option<u64>,
    pub(super) deleted_ago_ms: Option<u64>,
}

impl QueueFacts {
    /// `reports` has an entry for each node that answered.
    pub(crate) fn gather(
        backend: &Backend,
        queue: &QueueView,
        reports: &Reports<'_>,
    ) -> QueueFacts {
        let key = queue.record.key.clone().unwrap_or_default();
        let (nodes, is_dead_letter_queue) = backend.catalog.read(|catalog| {
            let has_source = catalog.dead_letter_sources(&key, None).next().is_some();
            (catalog.nodes().count(), has_source)
        });
        let stamp = backend.env.clock.stamp();
        let age_ms = stamp.map_or(u64::MAX, |now| now.0.saturating_sub(queue.record.created_ms));
        let least =
            |of: fn(&QueueReport) -> Option<u64>| reports.iter().filter_map(|r| of(r.1)).min();
        let watched_ms = least(|report| Some(report.watched_ms)).unwrap_or(0);
        let mut facts = QueueFacts {
            // A name with a leading hyphen would be read as a flag.
            name: if key.name.starts_with('-') { of_queue(&key) } else { key.name },
            now_ms: stamp.unwrap_or_else(|| backend.catalog.time()).0,
            visibility_timeout_ms: queue.settings.visibility_timeout_ms,
            is_dead_letter_queue,
            dead_letter_queue: queue.redrive.as_ref().map(|(_, target)| target.name.clone()),
            counts: Some(ReportedCounts::default()),
            watched_ms,
            is_history_complete: reports.len() >= nodes && watched_ms >= age_ms,
            waiting_receives: reports.iter().map(|(_, report)| report.waiting).sum(),
            received_ago_ms: least(|report| report.received_ago_ms),
            redelivered_ago_ms: least(|report| report.redelivered_ago_ms),
            deleted_ago_ms: least(|report| report.deleted_ago_ms),
            ..QueueFacts::default()
        };
        for partition in &queue.partitions {
            facts.add(backend, partition, reports);
        }
        facts.locks.sort_by_key(|lock| lock.received_ms);
        facts
    }

    fn add(&mut self, backend: &Backend, partition: &Partition, reports: &Reports<'_>) {
        let is_up = |node: &NodeId| match reports.iter().find(|(of, _)| of == node) {
            Some((_, report)) => {
                let replica = report.replicas.get(&partition.group.0);
                replica.is_none_or(|replica| replica.role != ReportedRole::Quarantined)
            }
            None => is_only_slow(backend, *node),
        };
        let (up, down): (Vec<_>, Vec<_>) = partition.replicas.iter().copied().partition(is_up);
        let best = best_replica(partition, reports).map(|(_, replica)| replica);
        if up.len() <= down.len() && best.is_none_or(|best| best.role != ReportedRole::Leader) {
            self.lost_nodes.extend(down);
            self.counts = None;
            return;
        }
        let is_full = |node: &NodeId| match backend.groups.shortages().of(*node) {
            Some(NodeShortage::Largest(groups)) => groups.contains(&partition.group),
            other => other.is_some(),
        };
        let (full, free): (Vec<_>, Vec<_>) = up.into_iter().partition(is_full);
        self.is_throttled |= !full.is_empty() && free.len() <= partition.replicas.len() / 2;
        self.full_nodes.extend(full);
        self.counts =
            self.counts.zip(best).map(|(sum, QueueReplicaReport { counts, .. })| ReportedCounts {
                visible: sum.visible + counts.visible,
                in_flight: sum.in_flight + counts.in_flight,
                delayed: sum.delayed + counts.delayed,
                oldest_ms: sum.oldest_ms.into_iter().chain(counts.oldest_ms).min(),
            });
        if let Some(best) = best {
            self.is_at_in_flight_limit |= best.is_full;
            self.lacks_leader |= best.role == ReportedRole::Follower;
            self.locks.extend_from_slice(&best.locks);
        }
    }
}

/// Whether a node that did not answer still seems to be up.
pub(crate) fn is_only_slow(backend: &Backend, node: NodeId) -> bool {
    backend.catalog.peers().is_connected(node) && !backend.groups.is_silent(node)
}

/// A partition's leader, or else the replica with the newest state.
pub(super) fn best_replica<'a>(
    partition: &Partition,
    reports: &Reports<'a>,
) -> Option<(NodeId, &'a QueueReplicaReport)> {
    let all = reports.iter().copied();
    all.filter_map(|(node, report)| Some((node, report.replicas.get(&partition.group.0)?)))
        .filter(|(_, replica)| replica.role != ReportedRole::Quarantined)
        .max_by_key(|(_, replica)| {
            (replica.role == ReportedRole::Leader, replica.applied, replica.locks.len())
        })
}
