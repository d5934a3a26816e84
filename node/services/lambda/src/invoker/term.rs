//! The invocations of one coordinator, for as long as this node leads its partition.

use std::mem::take;
use std::pin::pin;
use std::sync::atomic::Ordering;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use api_lambda::runner::{
    CodeArchive, FunctionCredentials, FunctionInvocation, InvocationEnd, InvocationReport,
    PAYLOAD_BYTES_MAX, POLL_WAIT, ProcessEnvironment, REFRESH, RunnerPoll, RunnerWork,
};
use api_wire::foreign::excerpt;
use node_core::service::Backend;
use node_shared::items::ItemStore;
use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::adoption::RunnerHoldings;
use super::call::{FunctionResult, InvokeCall, InvokeOutcome, LIMIT_EXCEEDED};
use super::concurrency::ConcurrencyTracker;
use super::losses::RunnerLosses;
use super::roster::FunctionRunnerRoster;
use super::scheduler::{InvocationScheduler, RunnerRequirements, ScheduledInvocation};
use super::urls::CodeUrls;
use super::{START_MAX, START_WAIT, TIMEOUT_MAX};
use crate::PRINCIPAL;
use crate::function::{self, FunctionName, ResolvedFunction};
use crate::meters::CONCURRENT_EXECUTIONS;

/// The interval of checks that no event announces.
const TICK: Duration = Duration::from_secs(1);
/// The lifetime of a process's credentials.
const SESSION: Duration = Duration::from_secs(12 * 60 * 60);

type Contents = Arc<(InvokeCall, ResolvedFunction)>;
type Jobs = Mutex<InvocationScheduler<Contents>>;

pub(crate) struct CoordinatorTerm {
    /// See [`RunnerWork::term`].
    pub(crate) id: u64,
    pub(super) backend: Backend,
    urls: CodeUrls,
    group: Arc<Group>,
    /// Raft's term.
    number: u64,
    /// Whether runners may still have the invocations of an earlier coordinator.
    pub(crate) has_predecessor: bool,
    pub(crate) began: Instant,
    pub(crate) ended: CancellationToken,
    pub(super) concurrency: ConcurrencyTracker,
    pub(super) jobs: Jobs,
    pub(super) custody: RunnerHoldings,
    pub(super) roster: FunctionRunnerRoster,
    losses: RunnerLosses,
}

/// Cancels a job when its caller leaves.
struct Submitted<'a>(&'a Jobs, u64);

impl Drop for Submitted<'_> {
    fn drop(&mut self) {
        self.0.lock().cancel(self.1);
    }
}

impl CoordinatorTerm {
    pub(super) fn new(
        backend: &Backend,
        urls: CodeUrls,
        group: Arc<Group>,
        has_led: bool,
    ) -> CoordinatorTerm {
        let (number, id) = (group.leadership().term, backend.env.random.next_u64() | 1);
        CoordinatorTerm {
            id,
            backend: backend.clone(),
            urls,
            number,
            // A leader whose lease returns starts again within the same term of Raft.
            has_predecessor: number > 1 || has_led,
            group,
            began: Instant::now(),
            ended: CancellationToken::new(),
            concurrency: ConcurrencyTracker::default(),
            jobs: Mutex::new(InvocationScheduler::new(format!("{id:016x}"))),
            custody: RunnerHoldings::default(),
            roster: FunctionRunnerRoster::default(),
            losses: RunnerLosses::default(),
        }
    }

    /// Whether no other node can be the coordinator now. Nothing starts without that.
    pub(super) fn holds(&self) -> bool {
        !self.ended.is_cancelled()
            && self.group.leads_with_lease()
            && self.group.leadership().term == self.number
    }

    /// Watches the runners. Returns when this node is deposed, or has no lease at two checks in a
    /// row.
    pub(crate) async fn watch(&self) {
        let mut had_lease = true;
        loop {
            let (seen, has_lease) = (self.group.leadership(), self.holds());
            if !seen.leads || seen.term != self.number || !(has_lease || had_lease) {
                return;
            }
            had_lease = has_lease;
            if !self.concurrency.is_idle() {
                self.group.note_use();
            }
            self.jobs.lock().expire(Instant::now());
            self.custody.expire(Instant::now());
            let _ = timeout(TICK, self.group.leadership_changed(seen)).await;
        }
    }

    /// Has runners keep processes for these functions, which have reserved concurrency.
    pub(crate) fn reserve<'a>(&self, functions: impl Iterator<Item = &'a ResourceKey>) {
        let reserved = functions.filter_map(|key| {
            let name = FunctionName { key: key.clone(), qualifier: None };
            let found = function::resolve(&self.backend, &name)?;
            let processes = found.function.reserved_concurrency?;
            self.urls
                .find(&name)
                .is_none()
                .then(|| (RunnerRequirements::of(&found, false), processes))
        });
        let reserved = Vec::from_iter(reserved);
        self.jobs.lock().reserve(reserved);
    }

    /// See [`FunctionRunnerRoster::keep`].
    pub(crate) async fn keep_roster(&self) {
        self.roster.keep(ItemStore::OfGroup(&self.backend, self.group.id())).await;
    }

    /// See [`FunctionRunnerRoster::complete`].
    pub(crate) async fn until_gathered(&self) {
        self.roster.complete().await;
    }

    /// Waits until an invocation would not be throttled or queue behind another of its function.
    /// After [`START_WAIT`] it returns the obstacle.
    pub(crate) async fn ready(&self, name: &FunctionName) -> Result<(), InvokeOutcome> {
        let began = Instant::now();
        loop {
            let changes = self.concurrency.watch(&name.key);
            let checked = self.check_ready(name);
            if checked.is_ok() || began.elapsed() >= START_WAIT {
                return checked;
            }
            match changes {
                Some(mut changes) => drop(timeout(TICK, changes.changed()).await),
                None => sleep(TICK).await,
            }
        }
    }

    fn check_ready(&self, name: &FunctionName) -> Result<(), InvokeOutcome> {
        let found = function::resolve(&self.backend, name).ok_or(InvokeOutcome::Missing)?;
        self.concurrency.check(
            &name.key,
            found.function.reserved_concurrency,
            PAYLOAD_BYTES_MAX,
        )?;
        let is_full = match self.urls.find(name) {
            Some(_) => self.urls.is_full(name),
            None => {
                let jobs = self.jobs.lock();
                jobs.check(&RunnerRequirements::of(&found, false))
                    .map_err(|unserved| InvokeOutcome::NotRun(unserved.reason))?;
                jobs.has_waiting(&name.key)
            }
        };
        if is_full {
            Err(InvokeOutcome::Throttled(LIMIT_EXCEEDED.to_owned()))
        } else {
            self.check_role(&found)
        }
    }

    fn check_role(&self, found: &ResolvedFunction) -> Result<(), InvokeOutcome> {
        let Backend { access, catalog, .. } = &self.backend;
        let (arn, role) = (found.name.unqualified_arn(), &found.version.config.role);
        match node_identity::service_session(access, catalog, PRINCIPAL, &arn, role) {
            Some(_) => Ok(()),
            None => Err(InvokeOutcome::NotRun(format!(
                "{role} is missing or does not trust {PRINCIPAL}"
            ))),
        }
    }

    /// Runs a function once. `None` if the term ended while the call waited for a runner.
    pub(super) async fn invoke(&self, call: InvokeCall) -> Option<InvokeOutcome> {
        let (number, claim) = (OnceLock::new(), call.claim.clone());
        // The job exists until this is dropped.
        let mut running = pin!(self.run(call, &number));
        match self.ended.run_until_cancelled(&mut running).await {
            Some(Ok(outcome) | Err(outcome)) => Some(outcome),
            None if number.get().is_some_and(|job| self.jobs.lock().is_waiting(*job)) => None,
            None => claim.is_dispatched().load(Ordering::SeqCst).then_some(InvokeOutcome::Moved),
        }
    }

    /// Sets `number` once the call is a job.
    async fn run(
        &self,
        call: InvokeCall,
        number: &OnceLock<u64>,
    ) -> Result<InvokeOutcome, InvokeOutcome> {
        if call.adopted.is_some() {
            return self.resume(call).await;
        }
        self.roster.complete().await;
        let found =
            function::resolve(&self.backend, &call.function).ok_or(InvokeOutcome::Missing)?;
        let (key, version, bytes) = (&found.name.key, &found.version, call.payload.len());
        let _slot = self.concurrency.admit(key, found.function.reserved_concurrency, bytes)?;
        self.check_role(&found)?;
        // Placement leaves the leadership of a coordinator alone while it is in use.
        self.group.note_use();
        let limit = Duration::from_secs(version.config.timeout_seconds.into());
        if let Some(url) = self.urls.find(&call.function) {
            self.note_start(key);
            call.claim.is_dispatched().store(true, Ordering::SeqCst);
            return Ok(self.urls.invoke(url, call, &version.name, limit).await);
        }
        let (contents, (done, ended)) = (Arc::new((call, found.clone())), oneshot::channel());
        let job = Submitted(&self.jobs, self.jobs.lock().submit(job(&contents, done)));
        number.get_or_init(|| job.1);
        Ok(self.outcome(job.1, &contents, ended, limit).await)
    }

    /// Counts an invocation that a runner already has, and waits for it.
    async fn resume(&self, mut call: InvokeCall) -> Result<InvokeOutcome, InvokeOutcome> {
        let (runner, id) = call.adopted.take().unwrap_or_default();
        let found =
            function::resolve(&self.backend, &call.function).ok_or(InvokeOutcome::Missing)?;
        // It runs even if its function's limit has been lowered since.
        let reserved = found.function.reserved_concurrency.map(|_| u32::MAX);
        let _slot = self.concurrency.admit(&found.name.key, reserved, 0)?;
        let (contents, (done, ended)) = (Arc::new((call, found)), oneshot::channel());
        let job = Submitted(&self.jobs, self.jobs.lock().adopt(job(&contents, done), runner, id));
        Ok(self.outcome(job.1, &contents, ended, TIMEOUT_MAX).await)
    }

    async fn outcome(
        &self,
        job: u64,
        contents: &Contents,
        ended: oneshot::Receiver<InvocationReport>,
        limit: Duration,
    ) -> InvokeOutcome {
        let (call, version) = (&contents.0, &contents.1.version);
        let needs = RunnerRequirements::of(&contents.1, call.is_awaited);
        let report = tokio::select! {
            // A result counts even if it is late.
            biased;
            report = ended => report.ok(),
            outcome = self.overdue(job, &needs, limit) => match outcome {
                InvokeOutcome::Lost(_) => None,
                outcome => return outcome,
            },
        };
        let Some(InvocationReport { ending, payload, event, log_tail, duration_us, .. }) = report
        else {
            return self.losses.record_loss(call, &version.name);
        };
        if !matches!(ending, InvocationEnd::Succeeded | InvocationEnd::Failed) {
            return InvokeOutcome::RunnerFault(excerpt(&String::from_utf8_lossy(&payload)));
        }
        self.losses.clear_suspicion(call);
        let ran =
            FunctionResult { event, payload, version: version.name.clone(), log_tail, duration_us };
        if ending == InvocationEnd::Succeeded {
            InvokeOutcome::Succeeded(ran)
        } else {
            InvokeOutcome::Failed(ran)
        }
    }

    /// Returns when a job has waited too long for a runner or for its report.
    async fn overdue(
        &self,
        job: u64,
        needs: &RunnerRequirements,
        limit: Duration,
    ) -> InvokeOutcome {
        let began = Instant::now();
        while began.elapsed() < START_MAX + limit {
            self.jobs.lock().refresh(job, Instant::now());
            // A runner may also give a job back, so one that has a runner is checked too.
            sleep(if began.elapsed() < START_WAIT + POLL_WAIT { REFRESH } else { POLL_WAIT }).await;
            let (mut jobs, is_late) = (self.jobs.lock(), began.elapsed() >= START_WAIT);
            let have_all_polled = began.elapsed() >= POLL_WAIT;
            let outcome = match jobs.check(needs) {
                _ if !jobs.is_waiting(job) => continue,
                Err(unserved) if is_late || (unserved.is_definite && have_all_polled) => {
                    InvokeOutcome::NotRun(unserved.reason)
                }
                Ok(()) if is_late => {
                    jobs.keep_claim(job, Instant::now());
                    InvokeOutcome::Throttled(LIMIT_EXCEEDED.to_owned())
                }
                _ => continue,
            };
            // Under the same lock, or a runner could still get it.
            jobs.cancel(job);
            return outcome;
        }
        InvokeOutcome::Lost("its runner reported no result".to_owned())
    }

    /// Answers a runner's poll. `None` if this node may no longer be the coordinator.
    pub(super) async fn poll(self: &Arc<Self>, mut poll: RunnerPoll) -> Option<RunnerWork> {
        if poll.term != 0 && poll.term != self.id {
            return Some(RunnerWork { term: self.id, ..RunnerWork::default() });
        }
        // A runner repeats its reports only after the answer to its tickets.
        let mut wait = if poll.tickets.is_empty() { POLL_WAIT } else { Duration::ZERO };
        // A claim must be repeated, also while its function has no job.
        if self.jobs.lock().next(&poll.runner, Instant::now()).is_some() {
            wait = wait.min(REFRESH);
        }
        for (id, ticket) in take(&mut poll.tickets) {
            self.adopt(&poll.runner, id, &ticket);
        }
        let (runner, mut listed) = (poll.runner.clone(), take(&mut poll.reported));
        listed.extend(poll.running.iter().cloned());
        let answer = self.jobs.lock().poll(poll, Instant::now());
        self.roster.note(&runner, !listed.is_empty());
        let batch = self.ended.run_until_cancelled(timeout(wait, answer)).await?;
        let (mut cancel, jobs) = batch.ok().and_then(Result::ok).unwrap_or_default();
        // Settled results travel with the next answer, so they cause no further polls.
        listed.retain(|id| self.custody.claim(id).is_none());
        cancel.append(&mut listed);
        let invocations = Vec::from_iter(
            jobs.iter().filter_map(|(id, job)| self.invocation(id.clone(), &job.0, &job.1)),
        );
        if !self.holds() {
            for (_, job) in &jobs {
                job.0.claim.is_dispatched().store(false, Ordering::SeqCst);
            }
            return None;
        }
        self.roster.note(&runner, !invocations.is_empty());
        let claims = self.jobs.lock().claims(&runner, Instant::now());
        Some(RunnerWork { term: self.id, cancel, invocations, claims })
    }

    pub(super) fn report(&self, mut report: InvocationReport) {
        if report.ending == InvocationEnd::Isolated {
            if let Some(claim) = self.custody.claim(&report.id) {
                claim.is_isolated().store(true, Ordering::SeqCst);
            }
            return;
        }
        // Only the coordinator that had the event could hand it out again.
        if report.ending == InvocationEnd::Busy
            && !report.id.starts_with(&format!("{:016x}", self.id))
        {
            (report.ending, report.payload) = (InvocationEnd::Lost, "its runner was full".into());
        }
        self.jobs.lock().report(report);
    }

    fn invocation(
        &self,
        id: String,
        call: &InvokeCall,
        found: &ResolvedFunction,
    ) -> Option<FunctionInvocation> {
        let Some(environment) = environment(&self.backend, found) else {
            self.jobs.lock().report(InvocationReport {
                id,
                ending: InvocationEnd::Lost,
                payload: "no credentials could be issued for its role".into(),
                ..InvocationReport::default()
            });
            return None;
        };
        self.note_start(&call.function.key);
        Some(FunctionInvocation {
            ticket: self.custody.issue(&id, call, found.version_arn()),
            needs_lease: call.ticket.is_ordered || found.function.reserved_concurrency.is_some(),
            is_suspect: self.losses.is_suspect(call),
            id,
            request_id: call.request_id.clone(),
            invoked_arn: call.function.arn(),
            client_context: call.client_context.clone(),
            trace: call.trace.clone(),
            wants_tail: call.wants_tail,
            demand: RunnerRequirements::of(found, call.is_awaited).demand,
            payload: call.payload.clone(),
            environment,
        })
    }

    fn note_start(&self, function: &ResourceKey) {
        let calls = self.concurrency.started(function) as u64;
        self.backend
            .meters
            .record(Some(function), |events| events.add(CONCURRENT_EXECUTIONS, calls));
    }
}

fn job(
    contents: &Contents,
    done: oneshot::Sender<InvocationReport>,
) -> ScheduledInvocation<Contents> {
    let (call, found) = &**contents;
    ScheduledInvocation {
        function: found.name.key.clone(),
        needs: RunnerRequirements::of(found, call.is_awaited),
        bytes: call.payload.len(),
        contents: contents.clone(),
        done,
    }
}

fn environment(backend: &Backend, found: &ResolvedFunction) -> Option<ProcessEnvironment> {
    let (key, version, config) = (&found.name.key, &found.version, &found.version.config);
    let session = node_identity::ServiceSession {
        account: &key.account,
        role_arn: &config.role,
        name: &key.name,
        keys: vec![("lambda:SourceFunctionArn".to_owned(), found.name.unqualified_arn())],
        lifetime: SESSION + START_MAX,
    };
    let (issued, role_id) = session.issue(backend)?;
    let file = |code: &crate::function::CodeReference| CodeArchive {
        id: format!("{} {}", found.name.unqualified_arn(), code.id),
        sha256: code.sha256.clone(),
        bytes: code.bytes,
    };
    Some(ProcessEnvironment {
        // Sessions end with their role, so a new role of the same name needs new processes.
        id: format!("{} {} {role_id}", found.version_arn(), version.revision),
        account: key.account.clone(),
        region: key.region.clone(),
        name: key.name.clone(),
        version: version.name.clone(),
        runtime: config.runtime.clone(),
        handler: config.handler.clone(),
        timeout_seconds: config.timeout_seconds,
        memory_mb: config.memory_mb,
        variables: config.environment.clone(),
        log_group: found.log_group(),
        json_logs: config.json_logs.clone(),
        code: file(&version.code),
        layers: config.layers.iter().map(|layer| file(&layer.code)).collect(),
        role: config.role.clone(),
        credentials: FunctionCredentials {
            access_key_id: issued.access_key_id,
            secret: issued.secret,
            token: issued.token,
            valid_seconds: SESSION.as_secs(),
        },
    })
}
