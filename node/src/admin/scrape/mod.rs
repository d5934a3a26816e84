//! A scrape: asks every part of a node for its numbers.

use std::sync::Arc;
use std::time::Duration;

use raft::command::catalog::NodeRecord;
use raft::command::catalog::{GroupRecord, ResourceKey, ResourceType};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::catalog::Catalog;
use raft::peers::Peers;
use raft::quarantine::Cause;
use raft::types::GroupId;

use self::disk::DiskUsage;
use self::queues::Queues;
use self::raft_state::{Seen, State};
use crate::admission::{Admission, Watched};
use crate::clock::AgreedClock;
use crate::cluster::readiness::Readiness;
use crate::config::{ApiTls, Limits};
use crate::metrics::Page;
use crate::metrics::{
    ALL, API_CERTIFICATE_EXPIRY, CATALOG_MOVE_TASKS, CATALOG_NODES, CATALOG_PARTITIONS,
    CATALOG_QUEUES, CATALOG_TOPICS, CERTIFICATE_EXPIRY, GROUPS_NOT_OPEN, GROUPS_PARKED,
    GROUPS_QUARANTINED, GROUPS_STUCK, OF_GROUPS, POLLS_WAITING, STRANGERS,
};
use crate::metrics::{Deliveries, Panics};
use crate::metrics::{Requests, Streams, Topics};
use crate::placement::pages::each_group;
use crate::placement::planner::Outlook;
use crate::routing::catalog::CatalogView;
use crate::routing::long_polls::Polls;

mod admission;
mod clock;
mod disk;
mod groups;
mod logs;
mod peers;
mod process;
mod queues;
mod raft_state;

pub(crate) use disk::watch;

/// Groups that are looked at before others of this thread have their turn.
const GROUPS_AT_ONCE: usize = 64;

/// What is counted as it happens, or kept from one scrape to the next.
#[derive(Default)]
pub struct Live {
    /// Requests.
    pub requests: Arc<Requests>,
    /// Topics.
    pub topics: Arc<Topics>,
    /// Streams.
    pub streams: Arc<Streams>,
    /// Deliveries to HTTP endpoints.
    pub deliveries: Arc<Deliveries>,
    /// Panics of workers.
    pub panics: Arc<Panics>,
    /// The disk.
    pub disk: DiskUsage,
    /// Terms and leaders that were seen.
    pub seen: Seen,
}

/// The parts of a node that have something to tell.
#[derive(Clone)]
pub struct Sources {
    /// The outside world.
    pub env: Env,
    /// What is counted as it happens.
    pub live: Arc<Live>,
    /// The agreed clock.
    pub clock: Arc<AgreedClock>,
    /// Whether there is room for more.
    pub admission: Arc<Admission>,
    /// What that goes by.
    pub watched: Watched,
    /// The replicas.
    pub groups: Arc<Groups>,
    /// The other nodes.
    pub peers: Arc<Peers>,
    /// Waiting receives.
    pub polls: Arc<Polls>,
    /// What is planned, if this node leads the catalog.
    pub outlook: Arc<Outlook>,
    /// Health.
    pub readiness: Readiness,
    /// This node.
    pub me: NodeRecord,
    /// The certificate that clients see.
    pub api_tls: ApiTls,
    /// Bounds.
    pub limits: Limits,
    /// How long a follower waits for its leader.
    pub election_timeout: Duration,
}

impl Sources {
    /// The page `/metrics`. There is no catalog before the node belongs to a cluster.
    pub async fn all(&self, catalog: Option<&CatalogView>) -> Page {
        let mut page = Page::new(ALL);
        let now = self.env.clock.now();
        let open = self.groups.list();
        let mut state = State::new(self.election_timeout);
        let mut queues = Queues::default();
        self.each(&open, |group| {
            state.look(group, &self.live.seen);
            if let Some(catalog) = catalog {
                queues.look(group, catalog, now);
            }
        })
        .await;
        page.gauge(&GROUPS_PARKED, [], self.groups.parked_count());
        if let Some(catalog) = catalog {
            queues
                .add_parked(&self.groups, catalog, |node| self.peers.is_connected(node))
                .await;
        }
        state.collect(&self.live.seen, &mut page);
        queues.collect(now, self.limits.queues_in_metrics, &mut page);
        self.live.requests.collect(&self.limits, &mut page);
        self.live.deliveries.collect(&mut page);
        self.live.panics.collect(&mut page);
        page.gauge(&POLLS_WAITING, [], self.polls.waiting());
        page.gauge(&GROUPS_STUCK, [], self.outlook.stuck().len());
        if let Some(catalog) = catalog {
            self.catalog(catalog, &mut page).await;
            let exists = |topic: &ResourceKey| catalog.read(|c| c.resource(topic).is_some());
            self.live.topics.collect(exists, &mut page);
            let first_shard = |stream: &ResourceKey| {
                let first = |c: &Catalog| {
                    let shards = &c.resource(stream)?.stream.as_ref()?.shards;
                    Some(shards.first()?.number)
                };
                catalog.read(first)
            };
            self.live.streams.collect(first_shard, &mut page);
        }
        self.quarantines(&mut page);
        logs::collect(&self.groups, &mut page);
        self.live.disk.collect(&mut page);
        let is_member =
            |node| catalog.is_none_or(|catalog| catalog.read(|c| c.node(node).is_some()));
        peers::collect(&self.peers, is_member, &mut page);
        page.gauge(&STRANGERS, [], self.readiness.strangers().len());
        if let Some(expiry) = self.env.net.certificate_expiry() {
            page.gauge(&CERTIFICATE_EXPIRY, [], Duration::from_millis(expiry.0));
        }
        if let Some(expiry) = self.api_tls.given_expiry() {
            page.gauge(&API_CERTIFICATE_EXPIRY, [], Duration::from_millis(expiry.0));
        }
        admission::collect(&self.admission, &self.watched, &mut page);
        clock::collect(self.clock.standing(), &mut page);
        let usage = self.env.host.process();
        process::collect_threads(&self.env, &mut page);
        process::collect(&self.me, self.readiness.is_ready(), usage.as_ref(), &mut page);
        page
    }

    /// The page `/metrics/groups`.
    pub(crate) async fn of_groups(&self, catalog: Option<&CatalogView>) -> Page {
        let mut page = Page::new(OF_GROUPS);
        self.each(&self.groups.list(), |group| {
            groups::look(group, &self.groups, catalog, &mut page);
        })
        .await;
        groups::holds(&self.groups, catalog, &mut page);
        page
    }

    async fn each(&self, groups: &[Arc<Group>], mut look: impl FnMut(&Group)) {
        for some in groups.chunks(GROUPS_AT_ONCE) {
            some.iter().for_each(|group| look(group));
            tokio::task::yield_now().await;
        }
    }

    fn quarantines(&self, page: &mut Page) {
        let quarantined = self.groups.quarantined();
        for cause in Cause::ALL {
            let of_cause = quarantined.iter().filter(|q| q.broken.cause == cause);
            page.gauge(&GROUPS_QUARANTINED, [cause.name().into()], of_cause.count());
        }
    }

    async fn catalog(&self, catalog: &CatalogView, page: &mut Page) {
        catalog.read(|c| {
            page.gauge(&CATALOG_QUEUES, [], c.all(ResourceType::Queue).count());
            page.gauge(&CATALOG_TOPICS, [], c.all(ResourceType::Topic).count());
            page.gauge(&CATALOG_NODES, [], c.nodes().count());
            page.gauge(&CATALOG_MOVE_TASKS, [], c.active_move_tasks().count());
        });
        let (me, mut partitions, mut not_open) = (self.peers.me().0, 0_usize, 0_usize);
        let count = |record: &GroupRecord| {
            let id = GroupId(record.group_id);
            let is_closed = self.groups.get(id).is_none() && !self.groups.is_parked(id);
            partitions += usize::from(record.resource.is_some());
            not_open += usize::from(is_closed && record.replicas.contains(&me));
        };
        each_group(catalog, count).await;
        page.gauge(&CATALOG_PARTITIONS, [], partitions);
        page.gauge(&GROUPS_NOT_OPEN, [], not_open);
    }
}
