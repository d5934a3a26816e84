//! Parks idle groups. Reopens groups whose messages are expired or due, or whose local replica is
//! outdated. See `raft/src/groups/parked.rs`.

use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use node_core::admission::AccountLimiter;
use node_core::routing::catalog::{CatalogView, rank};
use node_core::workers::frame::{PanicGuard, Sweep};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Machine;
use raft::peers::Peers;
use raft::types::{GroupId, Millis};

use crate::placement::parked::has_work;

mod candidates;
mod catch_up;

use candidates::ParkingCandidates;

/// Interval between checks.
const INTERVAL: Duration = Duration::from_secs(1);
/// Groups that are parked at a time. Each may write a checkpoint first.
const AT_ONCE_MAX: usize = 16;
/// Maximum groups opened per check. Each uses memory until it is parked again.
const OPENED_MAX: usize = 64;
/// Each further member of a group waits this much longer before opening it. An earlier member may
/// be reachable but unable to open it.
const TURN_MS: u64 = 60_000;

/// A group is parked this many times sooner if others wait for its room.
const CROWDED_SPEEDUP: u32 = 15;

/// The worker that parks and reopens groups.
pub(crate) struct ParkingWorker {
    /// This node's replicas.
    pub groups: Arc<Groups>,
    /// Shows which nodes are reachable.
    pub peers: Arc<Peers>,
    /// Provides the clock.
    pub env: Env,
    /// Shows which groups have pending work.
    pub catalog: Arc<CatalogView>,
    /// Shows whether there is room for open replicas.
    pub accounts: Arc<AccountLimiter>,
    /// How long an idle group stays open.
    pub after: Duration,
}

impl Sweep for ParkingWorker {
    const NAME: &'static str = "parking";

    async fn sweep(&self, guard: &PanicGuard) {
        // Separate loops, because parking thousands of groups takes a while.
        futures::future::join3(self.open_overdue(), self.catch_up(), self.park_unused(guard)).await;
    }
}

impl ParkingWorker {
    async fn open_overdue(&self) {
        let mut interval = self.groups.cadence().every(INTERVAL);
        loop {
            interval.tick().await;
            for id in self.overdue() {
                // The group drops expired messages once it has a leader.
                self.groups.request_wake(id);
            }
        }
    }

    async fn park_unused(&self, guard: &PanicGuard) {
        let mut interval = self.groups.cadence().every(INTERVAL);
        let mut candidates = ParkingCandidates::new(&self.groups);
        loop {
            interval.tick().await;
            let unused = candidates.unused(&self.groups, self.after).into_iter();
            let unused = unused.map(|group| (group, self.after)).chain(self.early_candidates());
            let idle = unused.filter(|(group, after)| self.is_idle(group, *after));
            let parked = futures::stream::iter(idle).map(async |(group, _)| {
                if guard.run(group.id(), self.groups.park(&group)).await == Some(true) {
                    tracing::debug!(group = %group.id(), "parked a group that nobody uses");
                }
            });
            parked.buffer_unordered(AT_ONCE_MAX).collect::<()>().await;
        }
    }

    /// The groups that are parked early, each with its idle time.
    fn early_candidates(&self) -> Vec<(Arc<Group>, Duration)> {
        let Some(is_crowded) = self.accounts.crowded_filter() else {
            return Vec::new();
        };
        let early = self.after / CROWDED_SPEEDUP..self.after;
        let mut groups = self.groups.list();
        groups.retain(|it| it.leadership().leads && early.contains(&it.unused_for()));
        groups.retain(|it| it.id() != GroupId::CATALOG && is_crowded(it.id()));
        groups.into_iter().map(|group| (group, early.start)).collect()
    }

    /// Parked groups with expired or due messages that this node should open.
    fn overdue(&self) -> Vec<GroupId> {
        let now = self.env.clock.now();
        let is_reachable = |node| self.peers.is_connected(node);
        let is_assigned_here = |since: Millis, id| {
            let rank =
                self.catalog.read(|c| rank(c.group(id)?, self.peers.node_id(), is_reachable));
            rank.is_some_and(|rank| since.0 + rank as u64 * TURN_MS <= now.0)
        };
        let overdue = self.groups.overdue(now).into_iter();
        let assigned = overdue.filter(|(since, id)| is_assigned_here(*since, *id));
        assigned
            .map(|(_, id)| id)
            .filter(|id| self.accounts.may_open(*id))
            .take(OPENED_MAX)
            .collect()
    }

    /// A client may have used it while other groups were parked.
    fn is_idle(&self, group: &Group, after: Duration) -> bool {
        group.unused_for() >= after && group.leads_with_lease() && self.has_no_work(group)
    }

    fn has_no_work(&self, group: &Group) -> bool {
        // Do not nest these reads: other code reads the catalog while it reads the group.
        let is_for_endpoints = self.catalog.read(|c| {
            let record = c.group(group.id()).filter(|record| !has_work(c, record))?;
            let resource = record.resource.as_ref().map(ResourceKey::resource_type);
            Some(resource.and_then(ResourceType::sender).is_some())
        });
        match is_for_endpoints {
            // These messages are pushed without a client request.
            Some(true) => group.replica().read(Machine::message_bytes) == 0,
            Some(false) => true,
            None => false,
        }
    }
}
