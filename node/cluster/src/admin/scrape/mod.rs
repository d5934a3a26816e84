//! Collects metrics from every part of a node.

use std::sync::Arc;
use std::time::Duration;

use node_core::admission::{AccountLimiter, Admission, LatestMeasurements};
use node_core::clock::AgreedClock;
use node_core::config::{ApiTls, ClientLimits};
use node_core::journal::Journal;
use node_core::metrics::{MetricDeclaration, MetricsPage, RequestMetrics, WorkerPanics};
use node_core::routing::catalog::CatalogView;
use node_core::routing::catalog::pages::each_group;
use node_core::routing::long_polls::LongPolls;
use raft::command::catalog::{GroupRecord, NodeRecord};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;
use raft::peers::Peers;
use raft::quarantine::QuarantineCause;
use raft::types::GroupId;

use self::disk::DiskUsage;
use self::history::LoadHistory;
use self::raft_state::{PreviousScrape, RaftTotals};
use crate::cluster::readiness::Readiness;
use crate::metrics::{
    API_CERTIFICATE_EXPIRY, CATALOG_NODES, CATALOG_PARTITIONS, CERTIFICATE_EXPIRY, FOREIGN_SEEDS,
    GROUPS_NOT_OPEN, GROUPS_PARKED, GROUPS_QUARANTINED, GROUPS_STUCK, OF_GROUPS,
};
use crate::metrics::{JOURNAL_BYTES, JOURNAL_DROPPED, JOURNAL_RESETS, JOURNAL_WRITTEN};
use crate::placement::planner::PlannerStatus;

mod admission;
mod clock;
mod disk;
mod groups;
mod history;
mod logs;
mod peers;
mod process;
mod raft_state;

pub use admission::accounts_by_use;
pub(crate) use disk::watch;
pub use history::LoadSample;

/// Groups to visit before yielding to other tasks.
const GROUPS_AT_ONCE: usize = 64;

/// Metrics that are updated as events happen, or kept between scrapes.
#[derive(Default)]
pub struct LiveMetrics {
    /// The event journal.
    pub journal: Journal,
    /// Request metrics.
    pub requests: Arc<RequestMetrics>,
    /// Worker panics.
    pub panics: Arc<WorkerPanics>,
    /// Disk usage.
    pub disk: DiskUsage,
    /// The load of the last hour.
    pub history: LoadHistory,
    /// Terms and leaderships seen so far.
    pub seen: PreviousScrape,
}

impl LiveMetrics {
    /// Starts all counts at zero.
    pub(crate) fn new(journal: Journal) -> LiveMetrics {
        LiveMetrics {
            panics: Arc::new(WorkerPanics::new(journal.clone())),
            journal,
            ..LiveMetrics::default()
        }
    }

    fn collect_journal(&self, page: &mut MetricsPage) {
        let stats = self.journal.stats();
        page.counter(&JOURNAL_WRITTEN, [], stats.written);
        page.counter(&JOURNAL_DROPPED, [], stats.dropped);
        page.counter(&JOURNAL_RESETS, [], stats.resets);
        page.gauge(&JOURNAL_BYTES, [], stats.disk_bytes);
    }
}

/// The parts of a node that provide metrics and status.
#[derive(Clone)]
pub struct MetricSources {
    /// The node's environment.
    pub env: Env,
    /// Declarations of all metrics in `/metrics`, including those of the services.
    pub declarations: &'static [&'static MetricDeclaration],
    /// Metrics that are updated as events happen.
    pub live: Arc<LiveMetrics>,
    /// The agreed clock.
    pub clock: Arc<AgreedClock>,
    /// Admission control.
    pub admission: Arc<Admission>,
    /// The accounts' use and limits.
    pub accounts: Arc<AccountLimiter>,
    /// The measurements that admission control uses.
    pub watched: LatestMeasurements,
    /// The replicas.
    pub groups: Arc<Groups>,
    /// The other nodes.
    pub peers: Arc<Peers>,
    /// Waiting receives.
    pub polls: Arc<LongPolls>,
    /// The planner's status, if this node leads the catalog.
    pub planner_status: Arc<PlannerStatus>,
    /// The node's readiness.
    pub readiness: Readiness,
    /// This node.
    pub this_node: NodeRecord,
    /// The certificate that clients see.
    pub api_tls: ApiTls,
    /// The configured limits.
    pub limits: ClientLimits,
    /// How long a follower waits for its leader.
    pub election_timeout: Duration,
}

impl MetricSources {
    /// Builds `/metrics` without the services' values. `catalog` is `None` until the node has
    /// joined a cluster.
    pub async fn all(&self, catalog: Option<&CatalogView>) -> MetricsPage {
        let mut page = MetricsPage::new(self.declarations);
        let open = self.groups.list();
        let mut state = RaftTotals::new(self.election_timeout);
        self.each(&open, |group| state.add_group(group, &self.live.seen)).await;
        page.gauge(&GROUPS_PARKED, [], self.groups.parked_count());
        state.collect(&self.live.seen, &mut page);
        self.live.requests.collect(self.limits.connections, self.limits.polls, &mut page);
        self.live.panics.collect(&mut page);
        self.live.collect_journal(&mut page);
        self.polls.collect(&mut page);
        page.gauge(&GROUPS_STUCK, [], self.planner_status.stuck().len());
        if let Some(catalog) = catalog {
            self.catalog(catalog, &mut page).await;
        }
        self.quarantines(&mut page);
        logs::collect(&self.groups, &mut page);
        self.live.disk.collect(&mut page);
        let is_member =
            |node| catalog.is_none_or(|catalog| catalog.read(|c| c.node(node).is_some()));
        peers::collect(&self.peers, is_member, &mut page);
        page.gauge(&FOREIGN_SEEDS, [], self.readiness.foreign_seeds().len());
        if let Some(expiry) = self.env.net.certificate_expiry() {
            page.gauge(&CERTIFICATE_EXPIRY, [], Duration::from_millis(expiry.0));
        }
        if let Some(expiry) = self.api_tls.given_expiry() {
            page.gauge(&API_CERTIFICATE_EXPIRY, [], Duration::from_millis(expiry.0));
        }
        admission::collect(&self.admission, &self.watched, &mut page);
        admission::collect_accounts(&self.accounts, &mut page);
        clock::collect(self.clock.status(), &mut page);
        let usage = self.env.host.process();
        process::collect_threads(&self.env, &mut page);
        process::collect(&self.this_node, self.readiness.is_ready(), usage.as_ref(), &mut page);
        page
    }

    /// The page `/metrics/groups`.
    pub(crate) async fn of_groups(&self, catalog: Option<&CatalogView>) -> MetricsPage {
        let mut page = MetricsPage::new(OF_GROUPS);
        self.each(&self.groups.list(), |group| {
            groups::collect_group(group, &self.groups, catalog, &mut page);
        })
        .await;
        groups::collect_log_space(&self.groups, catalog, &mut page);
        page
    }

    async fn each(&self, groups: &[Arc<Group>], mut visit: impl FnMut(&Group)) {
        for some in groups.chunks(GROUPS_AT_ONCE) {
            some.iter().for_each(|group| visit(group));
            tokio::task::yield_now().await;
        }
    }

    fn quarantines(&self, page: &mut MetricsPage) {
        let quarantined = self.groups.quarantined();
        for cause in QuarantineCause::ALL {
            let of_cause = quarantined.iter().filter(|q| q.broken.cause == cause);
            page.gauge(&GROUPS_QUARANTINED, [cause.name().into()], of_cause.count());
        }
    }

    async fn catalog(&self, catalog: &CatalogView, page: &mut MetricsPage) {
        page.gauge(&CATALOG_NODES, [], catalog.read(|c| c.nodes().count()));
        let (this_node, mut partitions, mut not_open) = (self.peers.node_id().0, 0_usize, 0_usize);
        let count = |record: &GroupRecord| {
            let id = GroupId(record.group_id);
            let is_closed = self.groups.get(id).is_none() && !self.groups.is_parked(id);
            partitions += usize::from(record.resource.is_some());
            not_open += usize::from(is_closed && record.replicas.contains(&this_node));
        };
        each_group(catalog, count).await;
        page.gauge(&CATALOG_PARTITIONS, [], partitions);
        page.gauge(&GROUPS_NOT_OPEN, [], not_open);
    }
}
