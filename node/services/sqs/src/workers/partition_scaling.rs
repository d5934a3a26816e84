//! Adds partitions to saturated standard queues.
//!
//! A partition is saturated when its log commits full batches back to back and commands still wait.
//! More clients would then only add latency. Below that point, larger batches absorb more load.
//! After sustained saturation, the leader asks the catalog to double the queue's partitions, up to
//! a limit. The nodes that lead the fewest groups lead the new partitions.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::future::join_all;
use node_core::config::Partitions;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use node_core::workers::frame::{Guard, Sweep};
use raft::command::catalog::{AddPartitions, CatalogOp};
use raft::command::queue::QueueOp;
use raft::group::Load;
use raft::groups::{Groups, UpdateBatch, Updates};
use raft::types::{GroupId, Millis};

use crate::view::{Queue, QueueView, QueueViewExt};

/// Interval between load checks.
const INTERVAL: Duration = Duration::from_secs(1);
/// Default limit of partitions per node. It exceeds one because a partition uses one core at a
/// time.
const PER_NODE: u32 = 2;
/// How long the catalog may take to catch up.
const TIMEOUT: Duration = Duration::from_secs(2);

/// The worker that grows saturated queues.
pub(crate) struct PartitionScaling {
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
    /// The partition limit and the saturation thresholds.
    pub partitions: Partitions,
    /// Counts the queues that grew.
    pub grown: Arc<AtomicU64>,
}

/// The observed load of a partition that this node leads.
#[derive(Default)]
struct Seen {
    load: Load,
    saturated_for: Duration,
}

impl Sweep for PartitionScaling {
    const NAME: &'static str = "partition_scaling";

    async fn sweep(&self, guard: &Guard) {
        let mut interval = self.groups.cadence().every(INTERVAL);
        let (mut seen, mut updates) = (BTreeMap::new(), self.groups.updates());
        loop {
            interval.tick().await;
            for group in self.look(&mut updates, &mut seen) {
                if let Some(Err(error)) = guard.run(group, self.grow(group)).await {
                    tracing::debug!(%group, %error, "a queue cannot grow yet");
                }
            }
        }
    }
}

impl PartitionScaling {
    /// Returns the partitions that have been saturated long enough for their queues to grow.
    fn look(&self, updates: &mut Updates, seen: &mut BTreeMap<GroupId, Seen>) -> Vec<GroupId> {
        let UpdateBatch { open, closed } = updates.look(&self.groups);
        let (led, followed): (Vec<_>, Vec<_>) =
            open.into_iter().partition(|group| group.leadership().leads);
        for id in followed.iter().map(|group| group.id()).chain(closed) {
            seen.remove(&id);
        }
        let due = led.into_iter().filter(|group| {
            let seen = seen.entry(group.id()).or_default();
            let load = group.load();
            let since = load.since(&std::mem::replace(&mut seen.load, load));
            if self.is_saturated(&since) {
                seen.saturated_for = seen.saturated_for.saturating_add(INTERVAL);
                // A quiet second ends its saturation.
                updates.include(group.id());
            } else {
                seen.saturated_for = Duration::ZERO;
            }
            seen.saturated_for >= self.partitions.saturation.span
        });
        due.map(|group| group.id()).collect()
    }

    fn is_saturated(&self, load: &Load) -> bool {
        let percent = u64::from(self.partitions.saturation.percent);
        load.batches > 0 && load.full * 100 >= load.batches * percent
    }

    /// Grows a partition's queue, unless it is at the limit or grew recently.
    async fn grow(&self, group: GroupId) -> Result<(), RouteError> {
        let catalog = &self.internal.catalog;
        let record = catalog.read(|c| c.group(group).cloned());
        let Some(key) = record.and_then(|record| record.resource) else {
            return Ok(());
        };
        let Some(queue) = catalog
            .resource_here::<Queue>(&key)
            .filter(|queue| !queue.settings.fifo)
        else {
            return Ok(());
        };
        let has = queue.partitions.len() as u32;
        let nodes = catalog.nodes().len() as u32;
        let wanted = (has * 2).min(self.partitions.max.unwrap_or(nodes * PER_NODE));
        if wanted <= has || self.grew_recently(&queue) {
            return Ok(());
        }
        let add = AddPartitions {
            key: Some(key.clone()),
            seen: has,
            wanted,
            replicas: self.partitions.replicas,
            candidates: Vec::new(),
        };
        self.internal.catalog(CatalogOp::AddPartitions(add)).await?;
        let caught_up = catalog.catch_up(TIMEOUT).await;
        caught_up.map_err(|_| RouteError::Unavailable(GroupId::CATALOG))?;
        if let Some(queue) = catalog.resource_here::<Queue>(&key) {
            let partitions = queue.partitions.len();
            self.grown.fetch_add(1, Ordering::Relaxed);
            tracing::info!(
                queue = key.name,
                partitions,
                "added partitions to a saturated queue"
            );
            self.tell(&queue).await;
        }
        Ok(())
    }

    /// Sends the new partition count to all partitions now, because waiting receives must also
    /// check the new ones. An unreachable partition gets it with its next command.
    async fn tell(&self, queue: &QueueView) {
        let configured = queue.partitions.iter().map(|partition| {
            let configure = QueueOp::Configure(queue.configure());
            tokio::time::timeout(TIMEOUT, self.internal.queue(partition.group, configure))
        });
        join_all(configured).await;
    }

    /// Whether the last growth may not have had its effect yet.
    fn grew_recently(&self, queue: &QueueView) -> bool {
        let rest = Millis(self.partitions.saturation.rest.as_millis() as u64);
        let last = queue.record.growths.last();
        let now = self.internal.catalog.time();
        last.is_some_and(|growth| Millis(growth.at_ms).after(rest) > now)
    }
}
