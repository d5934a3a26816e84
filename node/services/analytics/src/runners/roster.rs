//! The runners that one leader of the catalog has heard in one term.

use std::collections::BTreeMap;
use std::time::Duration;

use api_analytics::runner::{FlinkHeartbeat, LEASE, RunReport};
use raft::planted::{PlantedBug, planted};
use tokio::time::Instant;

use crate::record::ApplicationRecord;
use crate::record::lifecycle::RunnerLease;

/// Every live runner reaches a new leader within this time.
pub(super) const REGISTRATION_PERIOD: Duration = Duration::from_secs(8);
/// A runner has this long after its lease to end its processes.
const GRACE: Duration = Duration::from_secs(10);
const RUNNERS_MAX: usize = 256;

pub(super) struct FlinkRunnerRoster {
    pub(super) term: u64,
    began: Instant,
    runners: BTreeMap<String, Runner>,
}

struct Runner {
    session: u64,
    last_heartbeat: Instant,
    beat: FlinkHeartbeat,
}

impl FlinkRunnerRoster {
    pub(super) fn new(term: u64) -> FlinkRunnerRoster {
        FlinkRunnerRoster { term, began: Instant::now(), runners: BTreeMap::new() }
    }

    /// Notes a heartbeat. Returns the lease that the runner's applications must have.
    pub(super) fn record_heartbeat(
        &mut self,
        beat: FlinkHeartbeat,
        new_session: u64,
    ) -> Result<RunnerLease, String> {
        let session = match self.runners.get(&beat.runner) {
            Some(known) if known.beat.sequence > beat.sequence => {
                return Err("A later heartbeat has arrived.".to_owned());
            }
            Some(known) if !known.beat.leaving => known.session,
            None if self.runners.len() >= RUNNERS_MAX => {
                return Err(format!("A cluster has at most {RUNNERS_MAX} Flink runners."));
            }
            _ => new_session,
        };
        let (runner, last_heartbeat) = (beat.runner.clone(), Instant::now());
        self.runners.insert(runner.clone(), Runner { session, last_heartbeat, beat });
        Ok(RunnerLease { runner, term: self.term, session })
    }

    /// Ends the sessions of silent runners.
    pub(super) fn expire(&mut self) {
        self.runners.retain(|_, runner| runner.last_heartbeat.elapsed() < expiry());
    }

    /// Whether no runner can be acting on an application.
    pub(super) fn is_free(&self, application: &ApplicationRecord) -> bool {
        application.lifecycle.lease.as_ref().is_none_or(|lease| {
            lease.term <= self.term
                && self.began.elapsed() >= expiry()
                && !self.runners.contains_key(&lease.runner)
        })
    }

    /// Whether no runner holds an application, and none could take it.
    pub(super) fn is_orphan(&self, application: &ApplicationRecord) -> bool {
        let storage = application.lifecycle.storage.as_ref();
        self.is_complete() && self.is_free(application) && self.live(storage).next().is_none()
    }

    /// Whether all live runners have had the time to report.
    pub(super) fn is_complete(&self) -> bool {
        self.began.elapsed() >= REGISTRATION_PERIOD
    }

    /// The last heartbeats of the runners with this storage, or of all.
    pub(super) fn live(&self, storage: Option<&String>) -> impl Iterator<Item = &FlinkHeartbeat> {
        let all = self.runners.values().map(|runner| &runner.beat);
        all.filter(move |beat| !beat.leaving && storage.is_none_or(|id| *id == beat.storage))
    }

    /// The holder's last report of the latest run.
    pub(super) fn report(&self, application: &ApplicationRecord) -> Option<&RunReport> {
        let lifecycle = &application.lifecycle;
        let runner = self.runners.get(&lifecycle.lease.as_ref()?.runner)?;
        runner.beat.reports.get(&application.id).filter(|report| lifecycle.is_current(report))
    }

    /// See [`super::unavailable_reason`].
    pub(super) fn unavailable_reason(
        &self,
        runtime: &String,
        storage: Option<&String>,
    ) -> Option<String> {
        if self.live(storage).any(|beat| beat.runtimes.contains(runtime)) {
            return None;
        }
        let advice = self.live(storage).find_map(|beat| beat.missing.get(runtime));
        Some(match (advice, storage) {
            (Some(advice), _) => format!("No runner can start {runtime}: {advice}"),
            (None, Some(_)) => format!(
                "No runner of {runtime} has the application's state. Run `millrace flink run` \
                 with the same --state as before, or delete the application and create it again."
            ),
            (None, None) => format!(
                "No runner of {runtime} is connected. Run `millrace flink install`, and then \
                 `millrace flink run`."
            ),
        })
    }
}

fn expiry() -> Duration {
    if planted(PlantedBug::LeaseCutShort) { LEASE - GRACE } else { LEASE + GRACE }
}
