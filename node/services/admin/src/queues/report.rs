//! What one node knows about a queue. A report opens no group and keeps none open.

use std::collections::BTreeMap;

use node_core::service::Backend;
use node_sqs::Sqs;
use node_sqs::view::QueueView;
use raft::machine::queue::{DUE_MAX, GroupLock};
use raft::types::GroupId;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::message_id;

/// The map needs a report of every queue, so the search for locks is short.
const TIMERS_MAX: usize = 50;
const LOCKS_MAX: usize = 3;

/// One node's report. It has ages instead of times, so that clocks do not matter.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct QueueReport {
    /// The node's replicas, by group.
    pub(super) replicas: BTreeMap<u64, QueueReplicaReport>,
    /// For how long the node has noted receives.
    pub(super) watched_ms: u64,
    pub(super) waiting: u64,
    pub(super) received_ago_ms: Option<u64>,
    pub(super) redelivered_ago_ms: Option<u64>,
    pub(super) deleted_ago_ms: Option<u64>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct QueueReplicaReport {
    pub(super) role: ReportedRole,
    /// The number of log entries in its state.
    pub(super) applied: u64,
    pub(super) counts: ReportedCounts,
    /// Whether it has reached the in-flight limit.
    pub(super) is_full: bool,
    pub(super) locks: Vec<ReportedLock>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum ReportedRole {
    #[default]
    Quarantined,
    Parked,
    Follower,
    /// With a lease, so a majority follows it.
    Leader,
}

#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct ReportedCounts {
    pub(crate) visible: u64,
    pub(crate) in_flight: u64,
    pub(crate) delayed: u64,
    /// When the oldest message was sent.
    pub(crate) oldest_ms: Option<u64>,
}

/// A [`GroupLock`] and its partition.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct ReportedLock {
    pub(super) partition: u64,
    pub(super) sequence: u64,
    pub(super) group: String,
    pub(super) message_id: String,
    pub(super) receive_count: u32,
    pub(super) received_ms: u64,
    pub(super) until_ms: u64,
    pub(super) waiting: u64,
}

pub(crate) fn report(backend: &Backend, queue: &QueueView) -> QueueReport {
    let of_queue = |sqs: &Sqs| (ago_ms(sqs.consumers.since), sqs.consumers.of(queue));
    let (watched_ms, activity) = backend.with_service(of_queue).unwrap_or_default();
    let groups = queue.partitions.iter().map(|partition| partition.group);
    QueueReport {
        replicas: groups.filter_map(|id| Some((id.0, replica(backend, id)?))).collect(),
        watched_ms,
        waiting: activity.waiting,
        received_ago_ms: activity.consumers.iter().map(|(.., at)| ago_ms(*at)).min(),
        redelivered_ago_ms: activity.redelivered.map(ago_ms),
        deleted_ago_ms: activity.deleted.map(ago_ms),
    }
}

fn replica(backend: &Backend, id: GroupId) -> Option<QueueReplicaReport> {
    let groups = &backend.groups;
    if groups.quarantine_of(id).is_some() {
        return Some(QueueReplicaReport::default());
    }
    let Some(group) = groups.get(id) else {
        return groups.parked_messages(id).map(|messages| QueueReplicaReport {
            role: ReportedRole::Parked,
            applied: groups.last_parked(id).map_or(0, |last| last.index + 1),
            counts: ReportedCounts {
                visible: messages.visible(),
                in_flight: messages.in_flight,
                delayed: messages.delayed,
                oldest_ms: messages.oldest_sent().map(|sent| sent.0),
            },
            is_full: false,
            locks: locks(id, groups.parked_locks(id)),
        });
    };
    let (leads, applied) = (group.leads_with_lease(), *group.replica().applied().borrow());
    group.replica().read(|machine| {
        let (queue, now) = (machine.as_queue()?, group.time(machine));
        let stats = queue.stats(now, DUE_MAX);
        Some(QueueReplicaReport {
            role: if leads { ReportedRole::Leader } else { ReportedRole::Follower },
            applied,
            counts: ReportedCounts {
                visible: stats.counts.visible,
                in_flight: stats.counts.in_flight,
                delayed: stats.counts.delayed,
                oldest_ms: stats.oldest_sent.map(|sent| sent.0),
            },
            is_full: queue.is_full(now),
            locks: locks(id, queue.group_locks(now, TIMERS_MAX, LOCKS_MAX)),
        })
    })
}

pub(super) fn locks(partition: GroupId, found: Vec<GroupLock>) -> Vec<ReportedLock> {
    let all = found.into_iter().map(|lock| ReportedLock {
        partition: partition.0,
        sequence: lock.sequence,
        group: lock.group,
        message_id: message_id(&lock.message_id),
        receive_count: lock.receive_count,
        received_ms: lock.received_ms,
        until_ms: lock.until_ms,
        waiting: lock.waiting,
    });
    all.collect()
}

pub(super) fn ago_ms(at: Instant) -> u64 {
    at.elapsed().as_millis() as u64
}
