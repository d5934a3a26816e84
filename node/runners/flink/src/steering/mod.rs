//! Steers one run towards its goal, in steps that can each fail or be interrupted.
//!
//! Every start and every end of a run passes through [`Steering::halt`], which ends all processes
//! and then reads the storage. So a crash, a new runner and an orderly stop share one path.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_analytics::runner::{
    ApplicationIdentity, RunGoal, RunPhase, RunReport, RunSettings, RunnerAssignment,
};
use node_core::http_client::HttpClient;
use raft::env::Backoff;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};

use self::files::{RunFiles, RunProgress};
use self::health::{FAILURES_MAX, JobHealth, RECOVERY};
use self::rest::{FlinkJob, FlinkRestClient, Savepoint};
use crate::platform::{DeploymentLaunch, DeploymentStatus, FlinkDeployment, FlinkPlatform};
use crate::storage::FlinkStorage;

pub(crate) mod files;
mod health;
mod rest;

const STEP: Duration = Duration::from_secs(1);
const METRICS_INTERVAL: Duration = Duration::from_secs(5);
const RESTARTS: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(60));
/// A run without a checkpoint is given up after [`FAILURES_MAX`] failures, or after this time.
const START_TIMEOUT: Duration = Duration::from_secs(15 * 60);
/// A Flink that has stopped answering is replaced after this time.
const SILENCE_MAX: Duration = Duration::from_secs(3 * 60);
/// How long a snapshot waits for the job to run. Once it has begun, Flink's own timeout applies.
const SNAPSHOT_WAIT: Duration = Duration::from_secs(5 * 60);
/// Flink can report a failed snapshot this long before the job's failure that caused it.
const FAILURE_DELAY: Duration = Duration::from_secs(5);
const ERROR_BYTES_MAX: usize = 2000;

/// What all runs of a runner share.
pub(crate) struct RunnerShared {
    pub(crate) platform: Box<dyn FlinkPlatform>,
    pub(crate) storage: Arc<dyn FlinkStorage>,
    pub(crate) http: HttpClient,
    /// The operator's options for Flink.
    pub(crate) options: BTreeMap<String, String>,
}

struct Steering {
    site: Arc<RunnerShared>,
    deployment: Box<dyn FlinkDeployment>,
    files: RunFiles,
    /// With a fixed id, another application's Flink at the same address is not mistaken for ours.
    job_id: String,
    report: RunReport,
    started_at: Instant,
    attempt: Attempt,
    health: JobHealth,
    /// The number of starts since the last checkpoint.
    starts: u32,
    /// The restarts that the current Flink does not know of.
    earlier_restarts: f64,
    /// When each requested snapshot was first seen, or last seen in progress.
    waiting: BTreeMap<String, Instant>,
}

/// One start of Flink.
struct Attempt {
    started_at: Instant,
    /// When Flink last described the job.
    seen: Option<Instant>,
    measured: Option<Instant>,
    has_checkpoint: bool,
}

/// Steers until the task is aborted.
pub(crate) async fn steer(
    site: Arc<RunnerShared>,
    assigned: watch::Receiver<RunnerAssignment>,
    reporter: watch::Sender<RunReport>,
) {
    let mut steering = Steering::new(site, &assigned);
    loop {
        let assignment = assigned.borrow().clone();
        let application = &assignment.application.name;
        // Discarding goes first, because it may be what frees a full disk.
        let discarded = steering.discard(&assignment).await;
        if let Err(error) = steering.step(&assignment).await.and(discarded) {
            steering.note(format!("{error:#}"));
        }
        steering.report_health();
        steering.expire_snapshots(&assignment);
        let RunReport { phase, error, .. } = &steering.report;
        let before = reporter.send_replace(steering.report.clone());
        if before.phase != *phase || (before.error != *error && error.is_some()) {
            tracing::info!(application, ?phase, error, "an application's state changed");
        }
        sleep(STEP).await;
    }
}

/// Ends the processes of a deleted application, and removes its files.
pub(crate) async fn remove(site: Arc<RunnerShared>, id: String) -> anyhow::Result<()> {
    let (_lease, assigned) = watch::channel(RunnerAssignment {
        application: ApplicationIdentity { id, ..ApplicationIdentity::default() },
        run: RunSettings::default(),
        goal: RunGoal::Delete,
        take: Vec::new(),
        discard: Vec::new(),
        credentials: None,
    });
    Steering::new(site, &assigned).delete().await
}

impl Steering {
    fn new(site: Arc<RunnerShared>, assigned: &watch::Receiver<RunnerAssignment>) -> Steering {
        let RunnerAssignment { application, run, .. } = assigned.borrow().clone();
        Steering {
            deployment: site.platform.open(assigned.clone()),
            files: RunFiles::new(site.storage.clone(), &application.id, run.number),
            site,
            job_id: format!("{}{:016x}", application.id, run.number),
            report: RunReport { run: run.number, ..RunReport::default() },
            started_at: Instant::now(),
            attempt: Attempt::new(),
            health: JobHealth::new(),
            starts: 0,
            earlier_restarts: 0.0,
            waiting: BTreeMap::new(),
        }
    }

    async fn step(&mut self, assignment: &RunnerAssignment) -> anyhow::Result<()> {
        match &assignment.goal {
            RunGoal::Delete if self.report.phase != RunPhase::Deleted => {
                return self.delete().await;
            }
            _ if self.has_ended() => return Ok(()),
            RunGoal::Cancel | RunGoal::Interrupt => return self.cancel(&assignment.goal).await,
            // Once a failed snapshot is reported, the cluster expects the run to go on.
            RunGoal::Stop(id)
                if self.health.is_failing() && !self.report.snapshots.contains_key(id) =>
            {
                return self.stop_at_checkpoint(id).await;
            }
            _ => self.report.phase = RunPhase::Starting,
        }
        if self.files.attempt == 0 {
            // The platform may still run the attempt of an earlier runner.
            self.report.checkpointed |= self.files.progress().await? != RunProgress::None;
        }
        if !self.report.checkpointed && self.started_at.elapsed() > START_TIMEOUT {
            self.report
                .error
                .get_or_insert_with(|| format!("no checkpoint completed within {START_TIMEOUT:?}"));
            return self.give_up().await;
        }
        match self.deployment.status().await? {
            DeploymentStatus::Absent => return self.start(assignment).await,
            DeploymentStatus::Pending(reason) => {
                reason.into_iter().for_each(|reason| self.note(reason))
            }
            DeploymentStatus::Started { rest, dashboard, problem } => {
                let url = format!("{rest}/jobs/{}", self.job_id);
                let rest = FlinkRestClient { http: self.site.http.clone(), url };
                if let Ok(job) = rest.job().await {
                    self.attempt.seen = Some(Instant::now());
                    self.report.dashboard = Some(dashboard);
                    self.supervise(assignment, &rest, &job).await?;
                    // Flink itself only knows that slots are missing.
                    if let Some(problem) = problem.filter(|_| !job.is_running()) {
                        self.note(problem);
                    }
                    return Ok(());
                }
                problem.into_iter().for_each(|problem| self.note(problem));
            }
            DeploymentStatus::Exited(exit) => {
                self.note(exit.err().unwrap_or_else(|| "Flink exited".to_owned()));
                return match self.attempt.seen {
                    // The code failed before it made a job, and would do so again.
                    None => self.give_up().await,
                    Some(_) => self.halt().await.map(drop),
                };
            }
        }
        if self.attempt.is_silent() {
            self.note("Flink does not respond".to_owned());
            self.halt().await?;
        } else if let RunGoal::Stop(id) = &assignment.goal
            && self.files.snapshot(id).await?.is_some()
        {
            // Flink's own failover would resume from before the snapshot.
            self.halt().await?;
        }
        Ok(())
    }

    /// Ends all processes, and reports what the storage shows. Returns the checkpoint to resume
    /// from, if the run has one and has not ended.
    async fn halt(&mut self) -> anyhow::Result<Option<String>> {
        self.deployment.stop().await?;
        let report = &mut self.report;
        (report.phase, report.dashboard) = (RunPhase::Starting, None);
        report.metrics.retain(|name, _| name == "numRestarts");
        let progress = self.files.progress().await?;
        report.checkpointed |= progress != RunProgress::None;
        match progress {
            RunProgress::None => {}
            RunProgress::Resume(path) => return Ok(Some(path)),
            RunProgress::Finished => report.phase = RunPhase::Finished,
            RunProgress::Stopped { snapshot, path } => {
                report.snapshots.insert(snapshot, Ok(path));
                report.phase = RunPhase::Stopped;
            }
        }
        Ok(None)
    }

    /// Halts, and turns the latest checkpoint into a snapshot. Returns its path.
    async fn halt_and_keep(&mut self) -> anyhow::Result<Option<String>> {
        let checkpoint = self.halt().await?;
        if let Some(path) = &checkpoint {
            self.files.keep(path).await?;
        }
        Ok(checkpoint)
    }

    /// Stops a job that cannot take a snapshot. Its next restart would use the same checkpoint.
    async fn stop_at_checkpoint(&mut self, id: &str) -> anyhow::Result<()> {
        if let Some(path) = self.halt_and_keep().await? {
            self.report.snapshots.insert(id.to_owned(), Ok(path));
            self.report.phase = RunPhase::Stopped;
        } else if !self.has_ended() {
            self.report.phase = RunPhase::Failed;
        }
        Ok(())
    }

    /// A force stop must end even if the storage cannot be used.
    async fn cancel(&mut self, goal: &RunGoal) -> anyhow::Result<()> {
        self.deployment.stop().await?;
        let kept = match goal {
            RunGoal::Interrupt => self.halt_and_keep().await,
            _ => self.halt().await.map(|_| None),
        };
        self.report.phase = RunPhase::Stopped;
        self.report.kept = kept?;
        Ok(())
    }

    /// A checkpoint may have committed output. So a run that turns out to have one is resumed.
    async fn give_up(&mut self) -> anyhow::Result<()> {
        self.halt().await?;
        if !self.report.checkpointed {
            self.report.phase = RunPhase::Failed;
        }
        Ok(())
    }

    async fn delete(&mut self) -> anyhow::Result<()> {
        self.deployment.stop().await?;
        self.files.remove_application().await?;
        self.report.phase = RunPhase::Deleted;
        Ok(())
    }

    async fn start(&mut self, assignment: &RunnerAssignment) -> anyhow::Result<()> {
        if self.starts >= FAILURES_MAX && !self.report.checkpointed {
            return self.give_up().await;
        }
        if self.starts > 0 && self.attempt.started_at.elapsed() < RESTARTS.pause(self.starts) {
            return Ok(());
        }
        let checkpoint = self.halt().await?;
        if self.has_ended() {
            return Ok(());
        }
        if self.starts > 0 || checkpoint.is_some() {
            let restarts = self.report.metrics.entry("numRestarts".to_owned()).or_default();
            *restarts += 1.0;
            self.earlier_restarts = *restarts;
            self.health.record_failure();
        }
        (self.starts, self.attempt) = (self.starts + 1, Attempt::new());
        anyhow::ensure!(
            checkpoint.is_some() || !self.report.checkpointed,
            "the run's checkpoints are not in the storage"
        );
        anyhow::ensure!(
            assignment.credentials.is_some(),
            "the application's role cannot be assumed"
        );
        self.files.begin_attempt().await?;
        let restore = checkpoint.as_ref().or(assignment.run.restore.as_ref());
        // Our sink skips the last commit of a finished stop, and repeats that of any other.
        let mut stop_finished = checkpoint.is_none();
        if let Some(path) = restore {
            self.site.storage.prepare_restore(path.clone()).await?;
            stop_finished &= !self.files.is_kept(path).await?;
        }
        let mut launch = self.launch(restore);
        launch.options.insert("millrace.stop-finished".to_owned(), stop_finished.to_string());
        self.deployment.start(launch).await
    }

    fn launch(&self, restore: Option<&String>) -> DeploymentLaunch {
        let directory = self.files.url(&self.files.directory());
        let mut options = self.site.options.clone();
        for (key, value) in [
            ("$internal.pipeline.job-id", self.job_id.as_str()),
            ("execution.checkpointing.dir", &directory),
            ("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION"),
            ("restart-strategy.type", "exponential-delay"),
            // Flink caches its answers for this long.
            ("web.refresh-interval", "900"),
            ("metrics.fetcher.update-interval", "2000"),
        ] {
            options.insert(key.to_owned(), value.to_owned());
        }
        DeploymentLaunch { directory, restore: restore.map(|path| self.files.url(path)), options }
    }

    async fn supervise(
        &mut self,
        assignment: &RunnerAssignment,
        rest: &FlinkRestClient,
        job: &FlinkJob,
    ) -> anyhow::Result<()> {
        self.report.sources = job.streams("millrace-source");
        self.report.sinks = job.streams("millrace-sink");
        match job.state() {
            "INITIALIZING" => return Ok(()),
            "FINISHED" => {
                self.files.mark_finished().await?;
                return self.halt().await.map(drop);
            }
            // Failed tasks are restarted without end, so Flink found this one unrecoverable.
            "FAILED" | "CANCELED" => {
                let cause = rest.failures(1).await.unwrap_or_default().pop().map(|it| it.cause);
                self.note(cause.unwrap_or_else(|| format!("the job is {}", job.state())));
                return self.give_up().await;
            }
            _ if job.is_running() => {
                self.report.phase = RunPhase::Running;
                self.health.record_running();
            }
            _ => {}
        }
        for id in requested(assignment) {
            if !self.report.snapshots.contains_key(id) {
                self.snapshot(assignment, id, rest, job).await?;
            }
        }
        if self.has_ended() {
            return Ok(());
        }
        if !self.attempt.has_checkpoint && rest.ensure_checkpoint(job, 0).await? {
            self.files.mark_checkpointed().await?;
            self.report.checkpointed = true;
            self.report.error.take_if(|_| !self.health.has_failed());
            (self.attempt.has_checkpoint, self.starts) = (true, 0);
            self.files.prune().await?;
        }
        let is_due = self.attempt.measured.is_none_or(|at| at.elapsed() >= METRICS_INTERVAL);
        if is_due || !self.report.checkpointed || assignment.goal != RunGoal::Run {
            let failures = rest.failures(FAILURES_MAX).await?;
            self.health.record_history(&failures);
            let newest = failures.first().map(|it| it.cause.clone());
            self.report.error = newest.or(self.report.error.take());
            if failures.len() >= FAILURES_MAX as usize && !self.report.checkpointed {
                return self.give_up().await;
            }
        }
        if self.health.has_failed()
            && let Some(since_ms) = job.steady_since_ms(RECOVERY)
            && rest.ensure_checkpoint(job, since_ms).await?
        {
            self.health.record_recovery();
            self.report.error = None;
        }
        if is_due {
            if let Ok(Ok(mut metrics)) = timeout(METRICS_INTERVAL, rest.metrics(job)).await {
                *metrics.entry("numRestarts".to_owned()).or_default() += self.earlier_restarts;
                self.report.metrics = metrics;
            }
            self.attempt.measured = Some(Instant::now());
        }
        Ok(())
    }

    async fn snapshot(
        &mut self,
        assignment: &RunnerAssignment,
        id: &str,
        rest: &FlinkRestClient,
        job: &FlinkJob,
    ) -> anyhow::Result<()> {
        let is_stop = matches!(&assignment.goal, RunGoal::Stop(stop) if stop == id);
        let target = self.files.snapshot_target(id)?;
        let others_ended = assignment.take.iter().all(|id| self.report.snapshots.contains_key(id));
        let is_fresh = self.waiting.get(id).is_some_and(|at| at.elapsed() < FAILURE_DELAY);
        let outcome = match (rest.savepoint(id).await?, self.files.snapshot(id).await?) {
            // The sinks of a stopping job still commit after the snapshot is written.
            (Savepoint::InProgress, _) => None,
            // The next step sees that the job has finished.
            (Savepoint::Done, Some(_)) if is_stop => return Ok(()),
            (_, Some(_)) if is_stop => return self.halt().await.map(drop),
            (_, Some(path)) => Some(Ok(path)),
            (Savepoint::Failed(_), None) if is_stop && self.health.has_failed() => {
                return self.stop_at_checkpoint(id).await;
            }
            (Savepoint::Failed(_), None) if is_stop && is_fresh => return Ok(()),
            (Savepoint::Failed(reason), None) => Some(Err(reason)),
            (Savepoint::Done, None) => Some(Err("the snapshot is not in the storage".to_owned())),
            _ if !job.is_running() => return Ok(()),
            _ if !is_stop => rest.take(id, &target).await.map(|()| None)?,
            _ if !others_ended => None,
            _ => {
                self.files.mark_stop(id).await?;
                rest.stop(id, &target).await.map(|()| None)?
            }
        };
        self.waiting.insert(id.to_owned(), Instant::now());
        self.report.snapshots.extend(outcome.map(|outcome| (id.to_owned(), outcome)));
        Ok(())
    }

    fn report_health(&mut self) {
        self.report.is_failing = self.health.is_failing() && !self.has_ended();
        if self.report.is_failing {
            // A source that has just restarted claims to have no lag.
            self.report.metrics.remove("millisBehindLatest");
        }
    }

    /// Fails the snapshots that cannot begin, and forgets those that the cluster has recorded.
    fn expire_snapshots(&mut self, assignment: &RunnerAssignment) {
        let has_ended = self.has_ended();
        let is_requested = |id: &String| requested(assignment).any(|it| it == id);
        self.waiting.retain(|id, _| is_requested(id));
        self.report.snapshots.retain(|id, _| has_ended || is_requested(id));
        let is_down = self.report.is_failing && self.report.phase != RunPhase::Running;
        for id in requested(assignment).filter(|_| !has_ended) {
            let waited = self.waiting.entry(id.clone()).or_insert_with(Instant::now).elapsed();
            if waited > SNAPSHOT_WAIT || (is_down && assignment.take.contains(id)) {
                let reason = self.report.error.as_deref().unwrap_or("the job is not running");
                self.report.snapshots.entry(id.clone()).or_insert(Err(reason.to_owned()));
            }
        }
    }

    async fn discard(&mut self, assignment: &RunnerAssignment) -> anyhow::Result<()> {
        self.report.discarded.retain(|path| assignment.discard.contains(path));
        for path in &assignment.discard {
            if !self.report.discarded.contains(path) {
                self.files.discard(path).await?;
                self.report.discarded.push(path.clone());
            }
        }
        Ok(())
    }

    fn has_ended(&self) -> bool {
        !matches!(self.report.phase, RunPhase::Starting | RunPhase::Running)
    }

    fn note(&mut self, mut error: String) {
        while error.len() > ERROR_BYTES_MAX {
            error.pop();
        }
        self.report.error = Some(error);
    }
}

impl Attempt {
    fn new() -> Attempt {
        Attempt { started_at: Instant::now(), seen: None, measured: None, has_checkpoint: false }
    }

    fn is_silent(&self) -> bool {
        Instant::now()
            > self.seen.map_or(self.started_at + START_TIMEOUT, |seen| seen + SILENCE_MAX)
    }
}

/// The ids of the snapshots to take. That of a stop is the last.
fn requested(assignment: &RunnerAssignment) -> impl Iterator<Item = &String> {
    let stop = match &assignment.goal {
        RunGoal::Stop(id) => Some(id),
        _ => None,
    };
    assignment.take.iter().chain(stop)
}
