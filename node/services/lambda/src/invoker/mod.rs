//! Runs a function once, from any node. It checks no permission, and repeats no started call.
//!
//! Invocations, and the polls and reports of runners, all go to the function's coordinator. They
//! meet there in a [`CoordinatorTerm`]. A call follows its invocation to the next coordinator.

use std::collections::BTreeMap;
use std::mem::take;
use std::sync::{Arc, Weak};
use std::time::Duration;

use api_lambda::runner::{InvocationReport, LEASE, RunnerPoll};
use bytes::Bytes;
use node_core::http_client::FunctionEndpoints;
use node_core::metrics::MetricsPage;
use node_core::routing::router::ServiceCallError;
use node_core::service::Backend;
use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use raft::machine::catalog::Catalog;
use raft::peers::pb::{ServiceCall, ServiceMessage};
use raft::types::GroupId;
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use tokio::time::Instant;

use crate::function::{self, FunctionName};
use crate::{meters, metrics, partitions};

mod adoption;
mod call;
mod concurrency;
mod losses;
mod recent;
mod roster;
mod scheduler;
mod term;
mod urls;

pub(crate) use adoption::DetachedInvocation;
pub(crate) use call::{FunctionResult, InvocationTicket, InvokeCall, InvokeOutcome, ResultClaim};
pub(crate) use losses::fingerprint;
pub use recent::LastInvocations;
pub(crate) use term::CoordinatorTerm;
use urls::CodeUrls;

/// How long an invocation waits for a runner or a URL that has room.
pub(crate) const START_WAIT: Duration = Duration::from_secs(10);
/// The time for that wait, the download of the code and the start of a process together.
const START_MAX: Duration = Duration::from_secs(120);
/// The most coordinators that one invocation waits at.
const TERMS_MAX: usize = 16;
/// The longest timeout of a function.
const TIMEOUT_MAX: Duration = Duration::from_secs(900);
/// How long a call waits for the latest catalog. Then it uses what the node knows.
pub(crate) const CATALOG_WAIT: Duration = Duration::from_secs(1);
/// The bytes of a node's detached invocations. Each counts with its payload and an overhead.
const DETACHED_BYTES_MAX: usize = 128 << 20;
const DETACHED_OVERHEAD_BYTES: usize = 16 << 10;
/// Converting more than this would hold up heartbeats on the same thread.
const INLINE_BYTES_MAX: usize = 512 << 10;

/// A call to a coordinator. It travels as JSON, together with the sender's catalog version.
#[derive(Serialize, Deserialize)]
enum Request {
    Invoke(InvokeCall),
    /// Waits for the invocation of a ticket's owner, and starts none.
    Resume(String),
    Poll(RunnerPoll),
    Report(InvocationReport),
    /// Asks about the runners of an account.
    Unsandboxed(String),
}

/// Clones share their state.
#[derive(Clone)]
pub(crate) struct Invoker(Arc<Shared>);

struct Shared {
    backend: Backend,
    urls: CodeUrls,
    terms: Mutex<BTreeMap<GroupId, Weak<CoordinatorTerm>>>,
    detached_bytes: Semaphore,
    outcomes: Mutex<BTreeMap<&'static str, u64>>,
    recent: Mutex<recent::RecentInvocations>,
}

impl Invoker {
    pub(crate) fn new(backend: &Backend, functions: FunctionEndpoints) -> Invoker {
        Invoker(Arc::new(Shared {
            backend: backend.clone(),
            urls: CodeUrls::new(backend, functions),
            terms: Mutex::default(),
            detached_bytes: Semaphore::new(DETACHED_BYTES_MAX),
            outcomes: Mutex::default(),
            recent: Mutex::default(),
        }))
    }

    /// Runs a function. Calls whose tickets have the same owner share an invocation while it runs.
    pub(crate) async fn invoke(&self, call: InvokeCall) -> InvokeOutcome {
        let key = call.function.key.clone();
        let outcome = match self.bare_url(&call.function) {
            Some(url) => self.0.urls.invoke(url, call, "$LATEST", TIMEOUT_MAX).await,
            None => self
                .forward(call)
                .await
                .unwrap_or_else(|error| InvokeOutcome::Lost(error.to_string())),
        };
        self.count(&key, outcome)
    }

    /// Like `invoke`, but it goes on and is counted even if the future is dropped.
    pub(crate) async fn invoke_detached(&self, call: InvokeCall) -> InvokeOutcome {
        let (invoker, bytes) = (self.clone(), call.payload.len() + DETACHED_OVERHEAD_BYTES);
        let task = tokio::spawn(async move {
            let Ok(_held) = invoker.0.detached_bytes.try_acquire_many(bytes as u32) else {
                let throttled = InvokeOutcome::Throttled(call::LIMIT_EXCEEDED.to_owned());
                return invoker.count(&call.function.key, throttled);
            };
            invoker.invoke(call).await
        });
        task.await.unwrap_or_else(|error| InvokeOutcome::Lost(error.to_string()))
    }

    /// Like `invoke`, for a coordinator's own functions. A deposed one must not forward them.
    pub(crate) async fn invoke_in(
        &self,
        term: &CoordinatorTerm,
        call: InvokeCall,
    ) -> InvokeOutcome {
        let key = call.function.key.clone();
        while !term.holds() && !term.ended.is_cancelled() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        let outcome = if term.ended.is_cancelled() { None } else { term.invoke(call).await };
        self.count_in_term(&key, outcome).await
    }

    /// Like `invoke_in`, for an invocation that an earlier coordinator started.
    pub(crate) async fn follow(&self, adopted: &DetachedInvocation) -> InvokeOutcome {
        self.count_in_term(&adopted.function.key, adopted.outcome.clone().await).await
    }

    /// Never returns if the next coordinator settles the invocation.
    async fn count_in_term(
        &self,
        function: &ResourceKey,
        outcome: Option<InvokeOutcome>,
    ) -> InvokeOutcome {
        match outcome {
            Some(InvokeOutcome::Moved) => std::future::pending().await,
            Some(outcome) => self.count(function, outcome),
            None => InvokeOutcome::NotRun("its coordinator moved to another node".to_owned()),
        }
    }

    /// Whether a function is only a URL of `--lambda-endpoint`, without a record in the catalog.
    pub(crate) fn is_bare_url(&self, function: &FunctionName) -> bool {
        self.bare_url(function).is_some()
    }

    /// Whether `--lambda-endpoint` runs a function, so that it needs no runner.
    pub(crate) fn has_url(&self, function: &FunctionName) -> bool {
        self.0.urls.find(function).is_some()
    }

    fn bare_url(&self, function: &FunctionName) -> Option<String> {
        let url = self.0.urls.find(function)?;
        self.0.backend.catalog.read(|c| c.resource(&function.key).is_none()).then_some(url)
    }

    async fn forward(&self, mut call: InvokeCall) -> Result<InvokeOutcome, ServiceCallError> {
        if function::resolve(&self.0.backend, &call.function).is_none() {
            return Ok(InvokeOutcome::Missing);
        }
        let (to, payload) = (partitions::of_function(&call.function.key), take(&mut call.payload));
        let mut may_run = false;
        for _ in 0..TERMS_MAX {
            let (request, payload) = if may_run {
                (Request::Resume(call.ticket.owner.clone()), Bytes::new())
            } else {
                (Request::Invoke(call.clone()), payload.clone())
            };
            let answer = self.send(to, request, payload).await;
            if matches!(answer, Err(ServiceCallError::Lost)) {
                may_run = true;
                continue;
            }
            let answer = answer?;
            let outcome: Option<InvokeOutcome> =
                serde_json::from_slice(&answer.head).map_err(|_| ServiceCallError::Lost)?;
            // A coordinator whose term ends gives back the calls that no runner has.
            let Some(mut outcome) = outcome else { continue };
            if matches!(outcome, InvokeOutcome::Moved) {
                may_run = true;
                continue;
            }
            if let Some(ran) = outcome.ran() {
                ran.payload = answer.payload;
            }
            return Ok(outcome);
        }
        Ok(InvokeOutcome::Moved)
    }

    /// Forwards a runner's poll, and returns the encoded answer.
    pub(crate) async fn poll(&self, poll: RunnerPoll) -> Result<Bytes, ServiceCallError> {
        Ok(self.send(poll.coordinator, Request::Poll(poll), Bytes::new()).await?.head)
    }

    /// Forwards a runner's report, and returns the encoded answer.
    pub(crate) async fn report(
        &self,
        mut report: InvocationReport,
    ) -> Result<Bytes, ServiceCallError> {
        let payload = take(&mut report.payload);
        Ok(self.send(report.coordinator, Request::Report(report), payload).await?.head)
    }

    /// The reason of each runner that serves `account` without a sandbox. All poll coordinator 0.
    pub(crate) async fn unsandboxed(&self, account: &str) -> Result<Vec<String>, ServiceCallError> {
        let answer = self.send(0, Request::Unsandboxed(account.to_owned()), Bytes::new()).await?;
        serde_json::from_slice(&answer.head).map_err(|_| ServiceCallError::Lost)
    }

    async fn send(
        &self,
        coordinator: u32,
        request: Request,
        payload: Bytes,
    ) -> Result<ServiceMessage, ServiceCallError> {
        let backend = &self.0.backend;
        let all = partitions::find(backend).ok_or(ServiceCallError::NotTaken)?;
        let timeout = match request {
            Request::Invoke(_) | Request::Resume(_) => START_MAX + TIMEOUT_MAX + LEASE,
            Request::Poll(_) | Request::Report(_) | Request::Unsandboxed(_) => LEASE,
        };
        let head = encode(&(backend.catalog.read(Catalog::version), request));
        let call = ServiceCall {
            service: api_lambda::SERVICE.signing_name.to_owned(),
            message: Some(ServiceMessage { head, payload }),
        };
        backend.router.call_service(all.partition(coordinator.into()), call, timeout).await
    }

    /// Answers a call to the coordinator of `group`, if that is this node.
    pub(crate) async fn answer(
        &self,
        group: GroupId,
        message: ServiceMessage,
    ) -> Option<ServiceMessage> {
        let ServiceMessage { head, payload } = message;
        let (version, request): (u64, Request) = serde_json::from_slice(&head).ok()?;
        let until = Instant::now() + CATALOG_WAIT;
        self.0.backend.catalog.wait_until(until, |c| c.version() >= version).await;
        let term = self.0.terms.lock().get(&group)?.upgrade()?;
        let mut answer = ServiceMessage::default();
        match request {
            _ if !term.holds() => return None,
            Request::Invoke(call) => {
                let owner = call.ticket.owner.clone();
                answer = outcome_message(
                    term.attach(&owner, Some(InvokeCall { payload, ..call })).await,
                );
            }
            Request::Resume(owner) => answer = outcome_message(term.attach(&owner, None).await),
            Request::Unsandboxed(account) => {
                answer.head = encode(&term.jobs.lock().unsandboxed(&account));
            }
            Request::Poll(poll) => {
                let work = term.poll(poll).await?;
                let bytes = work.invocations.iter().map(|one| one.payload.len()).sum();
                answer.head = convert(bytes, move || encode(&work)).await?;
            }
            Request::Report(report) => {
                term.report(InvocationReport { payload, ..report });
                answer.head = encode(&term.id);
            }
        }
        Some(answer)
    }

    /// Makes this node the coordinator of a group that it leads.
    pub(crate) fn begin_term(&self, group: Arc<Group>) -> Arc<CoordinatorTerm> {
        let id = group.id();
        let has_led = self.0.terms.lock().contains_key(&id);
        let term =
            Arc::new(CoordinatorTerm::new(&self.0.backend, self.0.urls.clone(), group, has_led));
        self.0.terms.lock().insert(id, Arc::downgrade(&term));
        term
    }

    fn terms(&self) -> Vec<Arc<CoordinatorTerm>> {
        self.0.terms.lock().values().filter_map(Weak::upgrade).collect()
    }

    pub(crate) fn last_invocations(&self, function: &ResourceKey) -> Option<LastInvocations> {
        self.0.recent.lock().0.get(function).cloned()
    }

    fn count(&self, function: &ResourceKey, outcome: InvokeOutcome) -> InvokeOutcome {
        if !matches!(
            outcome,
            InvokeOutcome::Throttled(_) | InvokeOutcome::Missing | InvokeOutcome::Moved
        ) {
            let has_failed = !matches!(outcome, InvokeOutcome::Succeeded(_));
            let error = has_failed.then(|| recent::error_of(&outcome));
            self.0.recent.lock().note(function, error, self.0.backend.env.clock.now().0);
        }
        *self.0.outcomes.lock().entry(outcome.label()).or_default() += 1;
        self.0.backend.meters.record(Some(function), |events| match &outcome {
            InvokeOutcome::Succeeded(FunctionResult { duration_us, .. })
            | InvokeOutcome::Failed(FunctionResult { duration_us, .. }) => {
                events.add(meters::INVOCATIONS, 1);
                events.add(meters::ERRORS, matches!(outcome, InvokeOutcome::Failed(_)).into());
                events.add(meters::THROTTLES, 0);
                events.add(meters::DURATION, duration_us.div_ceil(1_000));
            }
            InvokeOutcome::Throttled(_) => events.add(meters::THROTTLES, 1),
            InvokeOutcome::Missing
            | InvokeOutcome::NotRun(_)
            | InvokeOutcome::Lost(_)
            | InvokeOutcome::RunnerFault(_)
            | InvokeOutcome::Moved => {}
        });
        outcome
    }

    /// Records the current concurrency, so that long invocations show in every period.
    pub(crate) fn sample(&self) {
        for (function, calls) in self.terms().iter().flat_map(|term| term.concurrency.functions()) {
            let meters = &self.0.backend.meters;
            meters.record(Some(&function), |events| {
                events.add(meters::CONCURRENT_EXECUTIONS, calls as u64)
            });
        }
    }

    pub(crate) fn collect(&self, page: &mut MetricsPage) {
        for (outcome, count) in self.0.outcomes.lock().iter() {
            page.counter(&metrics::INVOCATIONS, [(*outcome).into()], *count);
        }
        let counts = Vec::from_iter(self.terms().iter().map(|term| term.jobs.lock().counts()));
        let each = |index: usize| counts.iter().map(move |counts| counts[index] as u64);
        page.gauge(&metrics::RUNNING, [], each(0).sum::<u64>());
        page.gauge(&metrics::WAITING, [], each(1).sum::<u64>());
        page.gauge(&metrics::RUNNERS, [], each(2).max().unwrap_or(0));
    }
}

fn outcome_message(mut outcome: Option<InvokeOutcome>) -> ServiceMessage {
    let payload = outcome.as_mut().and_then(InvokeOutcome::ran).map(|ran| take(&mut ran.payload));
    ServiceMessage { head: encode(&outcome), payload: payload.unwrap_or_default() }
}

/// The JSON of a message for a node or a runner.
pub(crate) fn encode(message: &impl Serialize) -> Bytes {
    serde_json::to_vec(message).expect("a message has only plain values").into()
}

/// Encodes or parses a message of `bytes`, on another thread if it is large. `None` at shutdown.
pub(crate) async fn convert<T: Send + 'static>(
    bytes: usize,
    work: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    if bytes <= INLINE_BYTES_MAX {
        Some(work())
    } else {
        tokio::task::spawn_blocking(work).await.ok()
    }
}
