//! The gauges of queues in CloudWatch.
//!
//! One node reports each queue: the first reachable member of its first partition. It asks all
//! partitions, as `GetQueueAttributes` does, and that wakes none of them. It does not ask again
//! while its own replicas stay parked at the same entries.
//!
//! So a queue's first report is most of its cost. Those of dormant queues are spread over ten
//! minutes, because a restart or a failover brings all of them at once.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::StreamExt;
use futures::future::join_all;
use node_core::meters::Gauges;
use node_core::routing::catalog::pages::PAGE_GROUPS;
use node_core::routing::catalog::{CatalogView, rank, replicas};
use node_core::service::Backend;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::peers::pb::CountsReply;
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, NodeId};
use tokio::time::{Instant, timeout_at};

mod readings;

use readings::{is_empty, keep_groups, readings};

/// AWS reports an empty queue for this long after its last use.
const ACTIVE: Duration = Duration::from_secs(6 * 3_600);
/// The timeouts for one queue, and for all queues of a tick.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(2);
const TICK_TIMEOUT: Duration = Duration::from_secs(5);
/// The most queues that are asked at a time.
const AT_ONCE_MAX: usize = 128;
/// The first reports of dormant queues are spread over this many ticks. AWS allows 15 minutes.
const SPREAD_TICKS: usize = 60;
/// A tick has room for at least this many of them.
const DORMANT_MIN: usize = 256;

/// The queues that this node reports.
#[derive(Default)]
pub(crate) struct QueueSampler {
    /// The catalog's versions and the reachable nodes that `queues` was derived from.
    basis: (u64, u64, Vec<NodeId>),
    queues: BTreeMap<ResourceKey, SampledQueue>,
}

struct SampledQueue {
    partitions: Vec<u64>,
    /// The last answers of all partitions. Empty if one was silent.
    counts: Vec<CountsReply>,
    /// When it was last asked, if a partition was silent then.
    silent_at: Option<Instant>,
    used: Instant,
    is_active: bool,
}

impl QueueSampler {
    /// Reports the queues that may have changed since the last call.
    pub(crate) async fn sample(&mut self, backend: &Backend, gauges: &mut Gauges) {
        self.follow_catalog(&backend.catalog, gauges).await;
        let (now, mut due) = (Instant::now(), Vec::new());
        let mut room = (self.queues.len() / SPREAD_TICKS).max(DORMANT_MIN);
        for (key, queue) in &mut self.queues {
            tokio::task::consume_budget().await;
            if queue.must_wait(&mut room, |id| is_dormant(backend, id)) {
                continue;
            }
            let was_active = queue.is_active;
            if queue.may_have_changed(now, |id| backend.groups.take_parked_use(id)) {
                due.push((key, queue));
            } else if queue.is_active != was_active {
                queue.report(key, gauges);
            }
        }
        // Silent queues go last and take turns, because their timeouts can use up the tick.
        due.sort_by_key(|(_, queue)| queue.silent_at);
        let mut due = due.into_iter();
        let mut waiting = futures::stream::FuturesUnordered::new();
        loop {
            for (key, queue) in due.by_ref().take(AT_ONCE_MAX - waiting.len()) {
                waiting.push(async move {
                    queue.query(backend, now + TICK_TIMEOUT).await;
                    (key, queue)
                });
            }
            let Some((key, queue)) = waiting.next().await else {
                return;
            };
            queue.report(key, gauges);
            tokio::task::consume_budget().await;
        }
    }

    /// Finds this node's queues again if the catalog or the reachable nodes have changed.
    async fn follow_catalog(&mut self, catalog: &CatalogView, gauges: &mut Gauges) {
        let peers = catalog.peers();
        let basis = catalog.read(|c| {
            let nodes = c.nodes().map(|node| NodeId(node.node_id));
            let reachable = nodes.filter(|node| peers.is_connected(*node));
            (c.version(), c.placement_changes(), reachable.collect::<Vec<_>>())
        });
        if basis == self.basis {
            return;
        }
        let mut former = std::mem::take(&mut self.queues);
        let mut next = Some(ResourceKey {
            resource_type: ResourceType::Queue.into(),
            ..ResourceKey::default()
        });
        while let Some(from) = next {
            next = catalog.read(|c| {
                let mut records = c.all_from(from.clone());
                for record in records.by_ref().take(PAGE_GROUPS) {
                    if let (Some(key), Some(first)) = (&record.key, record.partitions.first())
                        && let Some(first) = c.group(GroupId(*first))
                        && rank(first, peers.node_id(), |node| basis.2.contains(&node)) == Some(0)
                    {
                        let known = former.remove(key);
                        let known = known.filter(|queue| queue.partitions == record.partitions);
                        let queue = known.unwrap_or_else(|| SampledQueue::new(&record.partitions));
                        self.queues.insert(key.clone(), queue);
                    }
                }
                records.next()?.key.clone()
            });
            tokio::task::yield_now().await;
        }
        for key in former.into_keys() {
            gauges.hold(&key, Vec::new());
            tokio::task::consume_budget().await;
        }
        self.basis = basis;
    }
}

impl SampledQueue {
    fn new(partitions: &[u64]) -> SampledQueue {
        SampledQueue {
            partitions: partitions.to_vec(),
            counts: Vec::new(),
            silent_at: None,
            used: Instant::now(),
            is_active: true,
        }
    }

    /// Whether the first report waits for a later tick. That of a dormant queue takes from `room`.
    fn must_wait(&self, room: &mut usize, is_dormant: impl Fn(GroupId) -> bool) -> bool {
        let is_first = self.counts.is_empty() && self.silent_at.is_none();
        if !is_first || !self.partitions.iter().all(|id| is_dormant(GroupId(*id))) {
            return false;
        }
        let is_full = *room == 0;
        *room = room.saturating_sub(1);
        is_full
    }

    /// Whether the partitions must be asked. It also updates `is_active`. `parked` returns the last
    /// index of a replica that is parked here, and whether it was read.
    fn may_have_changed(
        &mut self,
        now: Instant,
        parked: impl Fn(GroupId) -> Option<(u64, bool)>,
    ) -> bool {
        let (mut is_changed, mut is_used) = (self.counts.len() != self.partitions.len(), false);
        for (id, counts) in self.partitions.iter().zip(&self.counts) {
            match parked(GroupId(*id)) {
                Some((last, was_read)) if counts.parked && counts.last == last => {
                    is_used |= was_read || !is_empty(counts);
                }
                _ => is_changed = true,
            }
        }
        if is_changed || is_used {
            self.used = now;
        }
        self.is_active = now < self.used + ACTIVE;
        is_changed
    }

    async fn query(&mut self, backend: &Backend, until: Instant) {
        let before = std::mem::take(&mut self.counts);
        if Instant::now() >= until {
            return;
        }
        let until = until.min(Instant::now() + QUEUE_TIMEOUT);
        let answers = self.partitions.iter().map(|id| counts(backend, GroupId(*id), until));
        self.counts = join_all(answers).await.into_iter().flatten().collect();
        // A sum without one partition would be too low, and an alarm would remove workers.
        if self.counts.len() < self.partitions.len() && !planted(PlantedBug::GaugePartial) {
            self.counts.clear();
        }
        self.silent_at = self.counts.is_empty().then(Instant::now);
        for (counts, before) in self.counts.iter_mut().zip(&before) {
            keep_groups(counts, before);
        }
    }

    fn report(&self, key: &ResourceKey, gauges: &mut Gauges) {
        if self.is_active && !self.counts.is_empty() {
            gauges.hold(key, readings(&self.counts, key.name.ends_with(".fifo")))
        } else {
            gauges.hold(key, Vec::new())
        }
    }
}

/// Whether a partition is parked here without messages, and was not read since the last tick.
fn is_dormant(backend: &Backend, id: GroupId) -> bool {
    backend.groups.parked_messages(id).is_some_and(|messages| messages.count == 0)
        && backend.groups.take_parked_use(id).is_some_and(|(_, was_read)| !was_read)
}

async fn counts(backend: &Backend, id: GroupId, until: Instant) -> Option<CountsReply> {
    let nodes = backend.catalog.read(|c| c.group(id).map(replicas))?;
    timeout_at(until, backend.router.counts(id, &nodes)).await.ok()?
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parked(visible: u64) -> SampledQueue {
        let counts = vec![CountsReply { parked: true, last: 7, visible, ..CountsReply::default() }];
        SampledQueue { counts, ..SampledQueue::new(&[1]) }
    }

    #[test]
    fn a_parked_queue_is_asked_only_after_it_was_opened() {
        let now = Instant::now();
        assert!(!parked(3).may_have_changed(now, |_| Some((7, true))));
        assert!(parked(3).may_have_changed(now, |_| Some((9, false))));
        assert!(parked(3).may_have_changed(now, |_| None));
    }

    #[test]
    fn only_the_first_report_of_a_dormant_queue_waits_for_room() {
        let (new, mut room) = (SampledQueue::new(&[1, 2]), 1);
        assert!(!new.must_wait(&mut room, |_| true));
        assert!(new.must_wait(&mut room, |_| true));
        assert!(!new.must_wait(&mut room, |id| id == GroupId(1)));
        assert!(!parked(0).must_wait(&mut room, |_| true));
    }

    #[test]
    fn only_an_empty_and_unused_queue_becomes_inactive() {
        let is_active = |visible, was_read, after| {
            let mut queue = parked(visible);
            queue.may_have_changed(queue.used + after, |_| Some((7, was_read)));
            queue.is_active
        };
        assert!(!is_active(0, false, ACTIVE));
        assert!(is_active(0, false, ACTIVE / 2));
        assert!(is_active(0, true, ACTIVE));
        assert!(is_active(1, false, ACTIVE));
    }
}
