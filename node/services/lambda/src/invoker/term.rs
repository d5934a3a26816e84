//! The invocations of one coordinator, for as long as this node leads its partition.

use std::pin::pin;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use api_lambda::runner::{
    Code, Credentials, Ending, Environment, Invocation, PAYLOAD_BYTES_MAX, POLL_WAIT, Poll,
    REFRESH, Report, Work,
};
use api_wire::foreign::excerpt;
use node_core::service::Backend;
use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::call::{Call, LIMIT_EXCEEDED, Outcome, Ran};
use super::concurrency::Concurrency;
use super::scheduler::{Job, Needs, Scheduler};
use super::urls::Urls;
use super::{START_MAX, START_WAIT};
use crate::PRINCIPAL;
use crate::function::{self, FunctionName, Resolved};
use crate::meters::CONCURRENT_EXECUTIONS;

/// The interval of checks that no event announces.
const TICK: Duration = Duration::from_secs(1);
/// The lifetime of a process's credentials.
const SESSION: Duration = Duration::from_secs(12 * 60 * 60);

type Jobs = Mutex<Scheduler<Arc<(Call, Resolved)>>>;

pub(crate) struct Term {
    backend: Backend,
    urls: Urls,
    group: Arc<Group>,
    /// Raft's term.
    number: u64,
    /// Whether runners may still have the invocations of an earlier coordinator.
    pub(crate) has_predecessor: bool,
    pub(crate) began: Instant,
    pub(crate) ended: CancellationToken,
    pub(super) concurrency: Concurrency,
    pub(super) jobs: Jobs,
}

/// Cancels a job when its caller leaves.
struct Submitted<'a>(&'a Jobs, u64);

impl Drop for Submitted<'_> {
    fn drop(&mut self) {
        self.0.lock().cancel(self.1);
    }
}

impl Term {
    pub(super) fn new(backend: &Backend, urls: Urls, group: Arc<Group>, has_led: bool) -> Term {
        let number = group.leadership().term;
        Term {
            backend: backend.clone(),
            urls,
            number,
            // A leader whose lease returns starts again within the same term of Raft.
            has_predecessor: number > 1 || has_led,
            group,
            began: Instant::now(),
            ended: CancellationToken::new(),
            concurrency: Concurrency::default(),
            jobs: Mutex::new(Scheduler::new(format!("{:016x}", backend.env.random.next_u64()))),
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
            let _ = timeout(TICK, self.group.leadership_changed(seen)).await;
        }
    }

    /// Has runners keep processes for these functions, which have reserved concurrency.
    pub(crate) fn reserve<'a>(&self, functions: impl Iterator<Item = &'a ResourceKey>) {
        let reserved = functions.filter_map(|key| {
            let name = FunctionName { key: key.clone(), qualifier: None };
            let found = function::resolve(&self.backend, &name)?;
            let processes = found.function.reserved_concurrency?;
            self.urls.find(&name).is_none().then(|| (Needs::of(&found, false), processes))
        });
        let reserved = Vec::from_iter(reserved);
        self.jobs.lock().reserve(reserved);
    }

    /// Waits until an invocation would not be throttled or queue behind another of its function.
    /// After [`START_WAIT`] it returns the obstacle.
    pub(crate) async fn ready(&self, name: &FunctionName) -> Result<(), Outcome> {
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

    fn check_ready(&self, name: &FunctionName) -> Result<(), Outcome> {
        let found = function::resolve(&self.backend, name).ok_or(Outcome::Missing)?;
        self.concurrency.check(
            &name.key,
            found.function.reserved_concurrency,
            PAYLOAD_BYTES_MAX,
        )?;
        let is_full = match self.urls.find(name) {
            Some(_) => self.urls.is_full(name),
            None => {
                let jobs = self.jobs.lock();
                jobs.check(&Needs::of(&found, false)).map_err(|why| Outcome::NotRun(why.reason))?;
                jobs.has_waiting(&name.key)
            }
        };
        match is_full {
            true => Err(Outcome::Throttled(LIMIT_EXCEEDED.to_owned())),
            false => self.check_role(&found),
        }
    }

    fn check_role(&self, found: &Resolved) -> Result<(), Outcome> {
        let Backend { access, catalog, .. } = &self.backend;
        let (arn, role) = (found.name.unqualified_arn(), &found.version.config.role);
        match node_identity::service_session(access, catalog, PRINCIPAL, &arn, role) {
            Some(_) => Ok(()),
            None => {
                Err(Outcome::NotRun(format!("{role} is missing or does not trust {PRINCIPAL}")))
            }
        }
    }

    /// Runs a function once. `None` if the term ended while the call waited for a runner.
    pub(super) async fn invoke(&self, call: Call) -> Option<Outcome> {
        let number = OnceLock::new();
        // The job exists until this is dropped.
        let mut running = pin!(self.run(call, &number));
        match self.ended.run_until_cancelled(&mut running).await {
            Some(Ok(outcome) | Err(outcome)) => Some(outcome),
            None if number.get().is_some_and(|job| self.jobs.lock().is_waiting(*job)) => None,
            None => Some(Outcome::moved()),
        }
    }

    /// Sets `number` once the call is a job.
    async fn run(&self, call: Call, number: &OnceLock<u64>) -> Result<Outcome, Outcome> {
        let found = function::resolve(&self.backend, &call.function).ok_or(Outcome::Missing)?;
        let (key, version, bytes) = (&found.name.key, &found.version, call.payload.len());
        let _slot = self.concurrency.admit(key, found.function.reserved_concurrency, bytes)?;
        self.check_role(&found)?;
        // Placement leaves the leadership of a coordinator alone while it is in use.
        self.group.note_use();
        let limit = Duration::from_secs(version.config.timeout_seconds.into());
        if let Some(url) = self.urls.find(&call.function) {
            self.note_start(key);
            return Ok(self.urls.invoke(url, call, &version.name, limit).await);
        }
        let ((done, ended), needs) = (oneshot::channel(), Needs::of(&found, call.is_awaited));
        let job = Job {
            function: key.clone(),
            needs: needs.clone(),
            bytes,
            contents: Arc::new((call, found.clone())),
            done,
        };
        let job = Submitted(&self.jobs, self.jobs.lock().submit(job));
        number.get_or_init(|| job.1);
        let report = tokio::select! {
            // A result counts even if it is late.
            biased;
            report = ended => report.map_err(|_| Outcome::Lost("its runner stopped".to_owned()))?,
            outcome = self.overdue(job.1, &needs, limit) => return Err(outcome),
        };
        let ran = Ran {
            payload: report.payload,
            version: version.name.clone(),
            log_tail: report.log_tail,
            duration_us: report.duration_us,
        };
        Ok(match report.ending {
            Ending::Succeeded => Outcome::Succeeded(ran),
            Ending::Failed => Outcome::Failed(ran),
            Ending::Busy | Ending::Lost => {
                Outcome::RunnerFault(excerpt(&String::from_utf8_lossy(&ran.payload)))
            }
        })
    }

    /// Returns when a job has waited too long for a runner or for its report.
    async fn overdue(&self, job: u64, needs: &Needs, limit: Duration) -> Outcome {
        let began = Instant::now();
        while began.elapsed() < START_MAX + limit {
            self.jobs.lock().refresh(job, Instant::now());
            // A runner may also give a job back, so one that has a runner is checked too.
            sleep(if began.elapsed() < START_WAIT + POLL_WAIT { REFRESH } else { POLL_WAIT }).await;
            let (mut jobs, is_late) = (self.jobs.lock(), began.elapsed() >= START_WAIT);
            let have_all_polled = began.elapsed() >= POLL_WAIT;
            let outcome = match jobs.check(needs) {
                _ if !jobs.is_waiting(job) => continue,
                Err(why) if is_late || (why.is_definite && have_all_polled) => {
                    Outcome::NotRun(why.reason)
                }
                Ok(()) if is_late => Outcome::Throttled(LIMIT_EXCEEDED.to_owned()),
                _ => continue,
            };
            // Under the same lock, or a runner could still get it.
            jobs.cancel(job);
            return outcome;
        }
        Outcome::Lost("its runner reported no result".to_owned())
    }

    /// Answers a runner's poll. `None` if this node may no longer be the coordinator.
    pub(super) async fn poll(&self, poll: Poll) -> Option<Work> {
        let runner = poll.runner.clone();
        let answer = self.jobs.lock().poll(poll, Instant::now());
        let batch = self.ended.run_until_cancelled(timeout(POLL_WAIT, answer)).await?;
        let (cancel, jobs) = batch.ok().and_then(Result::ok).unwrap_or_default();
        let claims = self.jobs.lock().claims(&runner, Instant::now());
        let invocations =
            jobs.into_iter().filter_map(|(id, job)| self.invocation(id, &job.0, &job.1));
        self.holds().then(|| Work { cancel, invocations: invocations.collect(), claims })
    }

    fn invocation(&self, id: String, call: &Call, found: &Resolved) -> Option<Invocation> {
        let Some(environment) = environment(&self.backend, found) else {
            self.jobs.lock().report(Report {
                id,
                ending: Ending::Lost,
                payload: "no credentials could be issued for its role".into(),
                coordinator: 0,
                duration_us: 0,
                log_tail: String::new(),
            });
            return None;
        };
        self.note_start(&call.function.key);
        Some(Invocation {
            id,
            request_id: call.request_id.clone(),
            invoked_arn: call.function.arn(),
            client_context: call.client_context.clone(),
            trace: call.trace.clone(),
            wants_tail: call.wants_tail,
            demand: Needs::of(found, call.is_awaited).demand,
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

fn environment(backend: &Backend, found: &Resolved) -> Option<Environment> {
    let (key, version, config) = (&found.name.key, &found.version, &found.version.config);
    let session = node_identity::ServiceSession {
        account: &key.account,
        role_arn: &config.role,
        name: &key.name,
        keys: vec![("lambda:SourceFunctionArn".to_owned(), found.name.unqualified_arn())],
        lifetime: SESSION + START_MAX,
    };
    let (issued, role_id) = session.issue(backend)?;
    let file = |code: &crate::function::Code| Code {
        id: format!("{} {}", found.name.unqualified_arn(), code.id),
        sha256: code.sha256.clone(),
        bytes: code.bytes,
    };
    Some(Environment {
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
        credentials: Credentials {
            access_key_id: issued.access_key_id,
            secret: issued.secret,
            token: issued.token,
            valid_seconds: SESSION.as_secs(),
        },
    })
}
