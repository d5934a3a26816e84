//! Holds the lease, and keeps one steering task for each assignment.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_analytics::runner::{
    FlinkHeartbeat, HEARTBEAT, LEASE, RunReport, RunnerAssignment, RunnerAssignments,
};
use futures::FutureExt;
use node_runner::failover::FailoverClient;
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

use crate::protocol::{SERVICE, request};
use crate::steering::{self, RunnerShared, files};

/// Several endpoints can hang within one lease.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The time between two searches for the remains of deleted applications.
const SWEEP_INTERVAL: Duration = Duration::from_secs(60);
/// This keeps a heartbeat below a node's limit for requests.
const REPORTS_BYTES_MAX: usize = 4 << 20;

pub(crate) struct FlinkRunner {
    site: Arc<RunnerShared>,
    cluster: FailoverClient,
    heartbeat: FlinkHeartbeat,
    tasks: BTreeMap<String, Task>,
    /// The search in storage, and the removals. A task returns the ids to ask the cluster about.
    sweep: JoinSet<anyhow::Result<Vec<String>>>,
    next_sweep: Instant,
}

struct Task {
    assignment: watch::Sender<RunnerAssignment>,
    report: watch::Receiver<RunReport>,
    steering: JoinHandle<()>,
}

impl FlinkRunner {
    pub(crate) fn new(
        site: Arc<RunnerShared>,
        cluster: FailoverClient,
        heartbeat: FlinkHeartbeat,
    ) -> FlinkRunner {
        FlinkRunner {
            site,
            cluster,
            heartbeat,
            tasks: BTreeMap::new(),
            sweep: JoinSet::new(),
            next_sweep: Instant::now(),
        }
    }

    /// Steers until `stop`, and then releases all applications.
    pub(crate) async fn serve(&mut self, stop: &CancellationToken) {
        let (mut expiry, mut was_answered) = (Instant::now(), None);
        while !stop.is_cancelled() {
            self.continue_sweep();
            let (sent, has_tasks) = (Instant::now(), !self.tasks.is_empty());
            let answer = tokio::select! {
                biased;
                () = stop.cancelled() => break,
                () = sleep_until(expiry), if has_tasks => Err(anyhow::anyhow!("no response")),
                answer = self.send() => answer,
            };
            if was_answered.replace(answer.is_ok()) != Some(answer.is_ok()) {
                match &answer {
                    Ok(_) => {
                        tracing::info!(runtimes = ?self.heartbeat.runtimes, "the Flink runner is connected")
                    }
                    Err(error) => tracing::warn!("the Flink runner's heartbeat failed: {error:#}"),
                }
            }
            if has_tasks && Instant::now() >= expiry {
                tracing::warn!("the lease expired; letting go of all applications");
                self.follow(RunnerAssignments::default()).await;
            }
            // A process that was frozen may read an old answer.
            if let Ok(answer) = answer
                && sent.elapsed() < TIMEOUT
            {
                expiry = sent + LEASE;
                self.follow(answer).await;
            }
            stop.run_until_cancelled(sleep_until(sent + HEARTBEAT)).await;
        }
        self.follow(RunnerAssignments::default()).await;
    }

    /// Gives the leases back, so that a successor need not wait for their end.
    pub(crate) async fn leave(&mut self) {
        self.heartbeat.leaving = true;
        if self.send().await.is_err()
            && let Err(error) = self.send().await
        {
            tracing::warn!("cannot give the leases back: {error:#}");
        }
    }

    async fn send(&mut self) -> anyhow::Result<RunnerAssignments> {
        self.heartbeat.sequence += 1;
        self.heartbeat.runtimes.clear();
        self.heartbeat.missing.clear();
        for (runtime, found) in self.site.platform.runtimes() {
            match found.and_then(|()| self.site.storage.check(&runtime)) {
                Ok(()) => self.heartbeat.runtimes.push(runtime),
                Err(advice) => drop(self.heartbeat.missing.insert(runtime, advice)),
            }
        }
        let reports =
            self.tasks.iter().map(|(id, task)| (id.clone(), task.report.borrow().clone()));
        self.heartbeat.reports = within_limit(reports.collect());
        let request = request("RunnerHeartbeat", &self.heartbeat)?;
        self.heartbeat.stored.clear();
        self.cluster.poll(SERVICE, &request, TIMEOUT).await
    }

    async fn follow(&mut self, answer: RunnerAssignments) {
        let by_id = answer.assignments.into_iter().map(|it| (it.application.id.clone(), it));
        let mut wanted: BTreeMap<_, _> = by_id.filter(|(id, _)| files::is_id(id)).collect();
        for (id, task) in std::mem::take(&mut self.tasks) {
            let run = task.assignment.borrow().run.number;
            // Only a panic finishes a task. Its replacement recovers as a new runner would.
            if wanted.get(&id).is_some_and(|it| it.run.number == run)
                && !task.steering.is_finished()
                && let Some(assignment) = wanted.remove(&id)
            {
                task.assignment.send_replace(assignment);
                self.tasks.insert(id, task);
            } else {
                task.steering.abort();
                let _ = task.steering.await;
            }
        }
        for (id, assignment) in wanted {
            let (reporter, report) =
                watch::channel(RunReport { run: assignment.run.number, ..RunReport::default() });
            let (assignment, assigned) = watch::channel(assignment);
            let steering = tokio::spawn(steering::steer(self.site.clone(), assigned, reporter));
            self.tasks.insert(id, Task { assignment, report, steering });
        }
        for id in answer.remove.into_iter().filter(|id| files::is_id(id)) {
            let removal = steering::remove(self.site.clone(), id);
            self.sweep.spawn(removal.map(|removed| removed.map(|()| Vec::new())));
        }
    }

    fn continue_sweep(&mut self) {
        while let Some(Ok(outcome)) = self.sweep.try_join_next() {
            match outcome {
                Ok(ids) => self.heartbeat.stored.extend(ids),
                Err(error) => {
                    tracing::warn!("cannot clean up after deleted applications: {error:#}")
                }
            }
        }
        if Instant::now() >= self.next_sweep && self.sweep.is_empty() {
            self.next_sweep = Instant::now() + SWEEP_INTERVAL;
            self.sweep.spawn(files::applications(self.site.storage.clone()));
        }
    }
}

/// Leaves out the largest reports. An application's code shapes its report, and a rejected
/// heartbeat would cost all others their lease.
fn within_limit(mut reports: BTreeMap<String, RunReport>) -> BTreeMap<String, RunReport> {
    let bytes = |report: &RunReport| serde_json::to_vec(report).map_or(0, |json| json.len());
    let mut sizes = Vec::from_iter(reports.iter().map(|(id, report)| (bytes(report), id.clone())));
    sizes.sort_unstable();
    let mut total = 0;
    for (bytes, id) in sizes {
        total += bytes;
        if total > REPORTS_BYTES_MAX {
            tracing::warn!(id, bytes, "an application's report does not fit into the heartbeat");
            reports.remove(&id);
        }
    }
    reports
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_huge_report_displaces_no_other() {
        let huge =
            RunReport { error: Some("\0".repeat(REPORTS_BYTES_MAX / 6)), ..RunReport::default() };
        let all = [("a".to_owned(), huge), ("b".to_owned(), RunReport::default())];
        assert_eq!(Vec::from_iter(within_limit(all.into()).into_keys()), ["b"]);
    }
}
