//! Answers a heartbeat on the catalog's leader. It writes only the records that change.

use std::collections::BTreeSet;
use std::mem::take;
use std::sync::Arc;

use api_analytics::ApplicationStatus;
use api_analytics::runner::{FlinkHeartbeat, RunPhase, RunnerAssignment, RunnerAssignments};
use futures::future::join_all;
use node_core::routing::catalog::ResourceView;

use super::roster::FlinkRunnerRoster;
use super::{RunnerScheduler, cluster_mark};
use crate::record::ApplicationRecord;
use crate::record::lifecycle::RunnerLease;
use crate::store;

impl RunnerScheduler {
    /// Returns the assignments, or why the heartbeat is rejected. `None` if it should be repeated.
    pub(super) async fn heartbeat(
        &self,
        mut beat: FlinkHeartbeat,
    ) -> Option<Result<RunnerAssignments, String>> {
        let backend = &self.backend;
        let (mut remove, session) = (take(&mut beat.stored), backend.env.random.next_u64());
        let lease =
            match self.with_roster(|roster| roster.record_heartbeat(beat.clone(), session))? {
                Ok(lease) => lease,
                Err(reason) => return Some(Err(reason)),
            };
        backend.catalog.group().confirm_leadership().await.ok()?;
        let (all, now_ms) = (self.applications(), store::now_ms(backend).ok()?);
        let chosen = self.with_roster(|roster| {
            (roster.term == lease.term).then(|| choose(roster, &all, &beat))
        })??;
        let served = chosen.into_iter().map(|one| self.serve(one, &beat, &lease, now_ms));
        let served: Option<Vec<_>> = join_all(Vec::from_iter(served)).await.into_iter().collect();
        let assignments = served?.into_iter().flatten().collect();
        if !remove.is_empty() {
            let (mark, known) =
                (cluster_mark(backend), BTreeSet::from_iter(all.iter().map(|one| &one.id)));
            remove.retain(|id| id.starts_with(&mark) && !known.contains(id));
        }
        Some(Ok(RunnerAssignments { assignments, remove }))
    }

    /// Applies a report and writes the lease. Returns the assignment, if the runner has one now.
    /// The outer `None` means that this is not known.
    async fn serve(
        &self,
        before: &ResourceView<ApplicationRecord>,
        beat: &FlinkHeartbeat,
        lease: &RunnerLease,
        now_ms: u64,
    ) -> Option<Option<RunnerAssignment>> {
        let (backend, mut after) = (&self.backend, ApplicationRecord::clone(before));
        let old = before.lifecycle.lease.as_ref();
        if old.is_some_and(|old| old.term > lease.term) {
            return None;
        }
        if let Some(report) = beat.reports.get(&before.id).filter(|_| holds(beat, before)) {
            let is_deleting = before.lifecycle.status() == ApplicationStatus::Deleting;
            if is_deleting
                && report.phase == RunPhase::Deleted
                && store::remove(backend, before).await
            {
                return Some(None);
            }
            after.apply(report, now_ms);
        }
        let keeps = after.lifecycle.needs_runner() && !beat.leaving;
        after.lifecycle.lease = keeps.then(|| lease.clone());
        after.lifecycle.storage = Some(beat.storage.clone());
        let assign = |application: &ApplicationRecord| RunnerAssignment {
            credentials: self.sessions.get_or_assume(backend, application, now_ms),
            ..application.assignment()
        };
        if after.lifecycle == before.lifecycle
            || store::replace(backend, before, after.clone()).await
        {
            return Some(keeps.then(|| assign(&after)));
        }
        // A failed write must not cost a runner the application that it runs.
        if holds(beat, before) {
            (old == Some(lease) && !beat.leaving).then(|| Some(assign(before)))
        } else {
            Some(None)
        }
    }
}

/// The applications that a runner holds, and the free ones that it can take.
fn choose<'a>(
    roster: &FlinkRunnerRoster,
    all: &'a [Arc<ResourceView<ApplicationRecord>>],
    beat: &FlinkHeartbeat,
) -> Vec<&'a ResourceView<ApplicationRecord>> {
    let busy = all.iter().map(Arc::as_ref).filter(|one| one.lifecycle.needs_runner());
    let (mut chosen, others): (Vec<_>, Vec<_>) = busy.partition(|one| holds(beat, one));
    let mut running = chosen.iter().filter(|one| one.lifecycle.needs_flink()).count();
    for application in others.into_iter().filter(|one| !beat.leaving && roster.is_free(one)) {
        let lifecycle = &application.lifecycle;
        let can_run = running < beat.capacity as usize
            && beat.runtimes.contains(&application.running_version().runtime);
        let has_state =
            lifecycle.storage.as_ref().map_or(lifecycle.needs_flink(), |id| *id == beat.storage);
        if has_state && (can_run || !lifecycle.needs_flink()) {
            running += usize::from(lifecycle.needs_flink());
            chosen.push(application);
        }
    }
    chosen
}

fn holds(beat: &FlinkHeartbeat, application: &ApplicationRecord) -> bool {
    application.lifecycle.lease.as_ref().is_some_and(|lease| lease.runner == beat.runner)
}
