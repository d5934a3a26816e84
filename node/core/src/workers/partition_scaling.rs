//! Adds partitions to saturated resources, such as standard queues.
//!
//! A partition is saturated when its log commits full batches back to back and commands still wait.
//! More clients would then only add latency. Below that point, larger batches absorb more load.
//! After sustained saturation, the leader asks the catalog to double the partitions, up to
//! a limit. The nodes that lead the fewest groups lead the new partitions.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use raft::command::catalog::{AddPartitions, CatalogOp};
use raft::group::ProposerLoad;
use raft::groups::{Groups, UpdateBatch, UpdateTracker};
use raft::types::{GroupId, Millis};

use super::frame::{PanicGuard, Sweep};
use crate::config::PartitionConfig;
use crate::routing::catalog::{ParsedResource, ResourceView};
use crate::routing::internal_client::InternalClient;
use crate::routing::router::RouteError;

/// Interval between load checks.
const INTERVAL: Duration = Duration::from_secs(1);
/// Default limit of partitions per node. It exceeds one because a partition uses one core at a
/// time.
const PER_NODE: u32 = 2;
/// How long the catalog may take to catch up.
const TIMEOUT: Duration = Duration::from_secs(2);

/// The hooks that a service provides so that its resources can grow.
pub trait GrowthHooks: Send + Sync + 'static {
    /// The worker's name in logs and metrics.
    const NAME: &'static str;
    /// The type of the resources.
    type Resource: ParsedResource;

    /// Whether a resource can use more partitions.
    fn may_grow(resource: &Self::Resource) -> bool;

    /// Runs after a resource has grown.
    fn grew(&self, resource: &ResourceView<Self::Resource>) -> impl Future<Output = ()> + Send;
}

/// The worker that grows the saturated resources of one type.
pub struct PartitionScaling<G> {
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
    /// The partition limit and the saturation thresholds.
    pub partitions: PartitionConfig,
    pub service: G,
}

/// The observed load of a partition that this node leads.
#[derive(Default)]
struct ObservedLoad {
    load: ProposerLoad,
    saturated_for: Duration,
}

impl<G: GrowthHooks> Sweep for PartitionScaling<G> {
    const NAME: &'static str = G::NAME;

    async fn sweep(&self, guard: &PanicGuard) {
        let mut interval = self.groups.cadence().every(INTERVAL);
        let (mut seen, mut updates) = (BTreeMap::new(), self.groups.updates());
        loop {
            interval.tick().await;
            for group in self.find_saturated(&mut updates, &mut seen) {
                if let Some(Err(error)) = guard.run(group, self.grow(group)).await {
                    tracing::debug!(%group, %error, "a resource cannot grow yet");
                }
            }
        }
    }
}

impl<G: GrowthHooks> PartitionScaling<G> {
    /// Returns the partitions that have been saturated long enough for their resources to grow.
    fn find_saturated(
        &self,
        updates: &mut UpdateTracker,
        seen: &mut BTreeMap<GroupId, ObservedLoad>,
    ) -> Vec<GroupId> {
        let UpdateBatch { open, closed } = updates.take_batch(&self.groups);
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
                // The next check must include this group even without updates, because a quiet
                // second ends its saturation.
                updates.include(group.id());
            } else {
                seen.saturated_for = Duration::ZERO;
            }
            seen.saturated_for >= self.partitions.saturation.span
        });
        due.map(|group| group.id()).collect()
    }

    fn is_saturated(&self, load: &ProposerLoad) -> bool {
        let percent = u64::from(self.partitions.saturation.percent);
        load.batches > 0 && load.full * 100 >= load.batches * percent
    }

    /// Grows a partition's resource, unless it is at the limit or grew recently.
    async fn grow(&self, group: GroupId) -> Result<(), RouteError> {
        let catalog = &self.internal.catalog;
        let record = catalog.read(|c| c.group(group).cloned());
        let Some(key) = record.and_then(|record| record.resource) else {
            return Ok(());
        };
        let Some(resource) =
            catalog.local_resource::<G::Resource>(&key).filter(|resource| G::may_grow(resource))
        else {
            return Ok(());
        };
        let current_count = resource.partitions.len() as u32;
        let nodes = catalog.nodes().len() as u32;
        let wanted = (current_count * 2).min(self.partitions.max.unwrap_or(nodes * PER_NODE));
        if wanted <= current_count || self.grew_recently(&resource) {
            return Ok(());
        }
        let add = AddPartitions {
            key: Some(key.clone()),
            seen: current_count,
            wanted,
            replicas: self.partitions.replicas,
            candidates: Vec::new(),
        };
        self.internal.catalog(CatalogOp::AddPartitions(add)).await?;
        let caught_up = catalog.catch_up(TIMEOUT).await;
        caught_up.map_err(|_| RouteError::Unavailable(GroupId::CATALOG))?;
        if let Some(resource) = catalog.local_resource::<G::Resource>(&key) {
            self.service.grew(&resource).await;
        }
        Ok(())
    }

    /// Whether the last growth is too recent to have had its effect.
    fn grew_recently(&self, resource: &ResourceView<G::Resource>) -> bool {
        let cooldown = Millis(self.partitions.saturation.cooldown.as_millis() as u64);
        let last = resource.record.growths.last();
        let now = self.internal.catalog.time();
        last.is_some_and(|growth| Millis(growth.at_ms).after(cooldown) > now)
    }
}
