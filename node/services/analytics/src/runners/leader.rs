//! The work of the catalog's leader: it answers other nodes, and ends what no runner will.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_analytics::ApplicationStatus;
use api_analytics::runner::{HEARTBEAT, RunReport};
use node_core::routing::catalog::ResourceView;
use node_core::service::Backend;
use node_core::workers::frame::{PanicGuard, Sweep};
use parking_lot::Mutex;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::machine::catalog::Catalog;
use raft::peers::pb::ServiceMessage;
use tokio::sync::Notify;

use super::credentials::RoleSessions;
use super::roster::FlinkRunnerRoster;
use super::{Question, message};
use crate::record::ApplicationRecord;
use crate::store;

type Applications = Arc<Vec<Arc<ResourceView<ApplicationRecord>>>>;

/// It does nothing while another node leads. Clones share their state.
#[derive(Clone)]
pub(crate) struct RunnerScheduler {
    pub(super) backend: Backend,
    pub(super) sessions: Arc<RoleSessions>,
    needed: Arc<Notify>,
    roster: Arc<Mutex<Option<FlinkRunnerRoster>>>,
    /// All applications, and the catalog's version before they were read.
    cache: Arc<Mutex<(u64, Applications)>>,
}

impl RunnerScheduler {
    pub(crate) fn new(backend: &Backend, needed: Arc<Notify>) -> RunnerScheduler {
        RunnerScheduler {
            backend: backend.clone(),
            sessions: Arc::default(),
            needed,
            roster: Arc::default(),
            cache: Arc::default(),
        }
    }

    /// `None` makes the other node ask again.
    pub(crate) async fn answer(&self, question: ServiceMessage) -> Option<ServiceMessage> {
        match serde_json::from_slice(&question.head).ok()? {
            Question::Heartbeat(beat) => Some(message(&self.heartbeat(beat).await?)),
            Question::Obstacle { runtime, storage } => self.with_roster(|roster| {
                self.needed.notify_one();
                let obstacle = roster.unavailable_reason(&runtime, storage.as_ref());
                (obstacle.is_none() || roster.is_complete()).then(|| message(&obstacle))
            })?,
            Question::Dashboard { id } => {
                let all = self.applications();
                let held = all.iter().find(|one| one.id == id && one.lifecycle.lease.is_some());
                self.with_roster(|roster| match held.map(|held| roster.report(held)) {
                    Some(None) if !roster.is_complete() => None,
                    report => {
                        Some(message(&report.flatten().and_then(|one| one.dashboard.as_ref())))
                    }
                })?
            }
            Question::Reports { account, region } => {
                let mut reports = BTreeMap::new();
                self.each_active(&mut |one, report| {
                    if one.key.account == account && one.key.region == region {
                        reports.extend(report.map(|report| (one.id.clone(), report.clone())));
                    }
                });
                Some(message(&reports))
            }
        }
    }

    /// Visits the applications that should run, with their latest reports. Returns the number of
    /// runners.
    pub(crate) fn each_active(
        &self,
        visit: &mut dyn FnMut(&ApplicationRecord, Option<&RunReport>),
    ) -> usize {
        // A scrape must not begin the roll call, because `dev` has no runner yet.
        if self.roster.lock().is_none() {
            return 0;
        }
        let all = self.applications();
        let runners = self.with_roster(|roster| {
            for application in all.iter().filter(|one| one.lifecycle.needs_flink()) {
                visit(application, roster.report(application));
            }
            roster.live(None).count()
        });
        runners.unwrap_or(0)
    }

    /// Uses the roster of the current term, if this node leads.
    pub(super) fn with_roster<T>(
        &self,
        work: impl FnOnce(&mut FlinkRunnerRoster) -> T,
    ) -> Option<T> {
        let mut roster = self.roster.lock();
        let leadership = self.backend.catalog.group().leadership();
        roster.take_if(|roster| !leadership.leads || roster.term != leadership.term);
        leadership.leads.then(|| {
            let roster = roster.get_or_insert_with(|| FlinkRunnerRoster::new(leadership.term));
            roster.expire();
            work(roster)
        })
    }

    pub(super) fn applications(&self) -> Applications {
        let (mut cache, catalog) = (self.cache.lock(), &self.backend.catalog);
        let version = catalog.read(Catalog::version);
        if cache.0 != version {
            let first = ResourceKey::default().with_type(ResourceType::Application);
            *cache = (version, Arc::new(store::scan(&self.backend, &first, &|_| true)));
        }
        cache.1.clone()
    }

    /// Ends a force stop or a deletion that waits in vain.
    async fn reconcile(&self, application: &ResourceView<ApplicationRecord>, now_ms: u64) {
        let (backend, lifecycle) = (&self.backend, &application.lifecycle);
        let is_orphan = || self.with_roster(|roster| roster.is_orphan(application)) == Some(true);
        match lifecycle.status() {
            ApplicationStatus::Deleting if lifecycle.is_overdue(now_ms) || is_orphan() => {
                store::remove(backend, application).await;
            }
            ApplicationStatus::ForceStopping if is_orphan() => {
                let mut after = ApplicationRecord::clone(application);
                after.lifecycle.abandon(now_ms);
                after.lifecycle.lease = None;
                store::replace(backend, application, after).await;
            }
            _ => {}
        }
    }
}

impl Sweep for RunnerScheduler {
    const NAME: &'static str = "applications";

    async fn sweep(&self, _: &PanicGuard) {
        loop {
            tokio::time::sleep(HEARTBEAT).await;
            if !self.backend.catalog.group().leadership().leads {
                *self.cache.lock() = Default::default();
                continue;
            }
            let all = self.applications();
            if !all.is_empty()
                && let Ok(now_ms) = store::now_ms(&self.backend)
            {
                // The roll call begins now, so that a later start need not wait for it.
                self.with_roster(|_| self.needed.notify_one());
                self.sessions.expire(now_ms);
                for application in all.iter().filter(|one| one.lifecycle.needs_runner()) {
                    self.reconcile(application, now_ms).await;
                }
            }
        }
    }
}
