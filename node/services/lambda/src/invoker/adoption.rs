//! Lets an invocation outlive its coordinator and its caller.
//!
//! A runner keeps each invocation's [`InvocationTicket`], and then its result, until the outcome is
//! settled. A new coordinator adopts these invocations, and keeps them until the ticket's owner
//! comes.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use bytes::Bytes;
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use parking_lot::Mutex;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::call::{InvocationTicket, InvokeCall, InvokeOutcome, ResultClaim};
use super::term::CoordinatorTerm;
use crate::function::FunctionName;

/// How long a result waits for its owner. An ordered invocation without one is cancelled then.
const OWNER_WAIT: Duration = Duration::from_secs(30);

/// An invocation that runs without a caller. Dropping all clones cancels or releases it.
#[derive(Clone)]
pub(crate) struct DetachedInvocation {
    pub(crate) request_id: String,
    pub(super) function: FunctionName,
    ticket: InvocationTicket,
    claim: ResultClaim,
    pub(super) outcome: Shared<BoxFuture<'static, Option<InvokeOutcome>>>,
    _task: Arc<JoinSet<Option<InvokeOutcome>>>,
    /// The start of [`OWNER_WAIT`].
    since: Instant,
}

impl DetachedInvocation {
    /// What its owner wrote into the ticket.
    pub(crate) fn details<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_str(&self.ticket.details).ok()
    }
}

/// What runners have on behalf of one coordinator.
#[derive(Default)]
pub(super) struct RunnerHoldings {
    /// The claim of each attempt that a runner was given.
    claims: Mutex<BTreeMap<String, Weak<[AtomicBool; 2]>>>,
    /// By the owner of their ticket.
    detached: Mutex<BTreeMap<String, Vec<DetachedInvocation>>>,
    adopted: Notify,
}

/// The contents of [`FunctionInvocation::ticket`](api_lambda::runner::FunctionInvocation::ticket).
#[derive(Serialize, Deserialize)]
struct Issued {
    version_arn: String,
    request_id: String,
    ticket: InvocationTicket,
}

impl RunnerHoldings {
    /// Notes that a runner gets an attempt, and returns its ticket.
    pub(super) fn issue(&self, id: &str, call: &InvokeCall, version_arn: String) -> String {
        self.register(id, &call.claim);
        let (request_id, ticket) = (call.request_id.clone(), call.ticket.clone());
        let issued = Issued { version_arn, request_id, ticket };
        serde_json::to_string(&issued).expect("a ticket has only plain values")
    }

    fn register(&self, id: &str, claim: &ResultClaim) {
        claim.is_dispatched().store(true, Ordering::SeqCst);
        claim.is_isolated().store(false, Ordering::SeqCst);
        self.claims.lock().insert(id.to_owned(), Arc::downgrade(&claim.0));
    }

    /// `None` once the attempt's outcome is settled.
    pub(super) fn claim(&self, id: &str) -> Option<ResultClaim> {
        self.claims.lock().get(id)?.upgrade().map(ResultClaim)
    }

    /// Forgets settled attempts, and invocations whose owner did not come.
    pub(super) fn expire(&self, now: Instant) {
        self.claims.lock().retain(|_, claim| claim.strong_count() > 0);
        self.detached.lock().retain(|_, all| {
            all.retain_mut(|one| {
                if !one.ticket.is_ordered && one.outcome.peek().is_none() {
                    one.since = now;
                }
                now.duration_since(one.since) < OWNER_WAIT
            });
            !all.is_empty()
        });
    }
}

impl CoordinatorTerm {
    /// Takes over a runner's attempt. If that fails, the scheduler cancels it as unknown.
    pub(super) fn adopt(self: &Arc<Self>, runner: &str, id: String, ticket: &str) {
        if self.custody.claim(&id).is_none()
            && let Ok(Issued { version_arn, request_id, ticket }) = serde_json::from_str(ticket)
            && let Some(function) = FunctionName::from_arn(&version_arn)
        {
            let mut call = InvokeCall {
                request_id,
                ticket,
                ..InvokeCall::new(&self.backend, function, Bytes::new())
            };
            self.custody.register(&id, &call.claim);
            call.adopted = Some((runner.to_owned(), id));
            let (owner, detached) = (call.ticket.owner.clone(), self.detach(call));
            self.custody.detached.lock().entry(owner).or_default().push(detached);
            self.custody.adopted.notify_waiters();
        }
    }

    fn detach(self: &Arc<Self>, call: InvokeCall) -> DetachedInvocation {
        let (request_id, function) = (call.request_id.clone(), call.function.clone());
        let (ticket, claim, term) = (call.ticket.clone(), call.claim.clone(), self.clone());
        let outcome = async move { term.invoke(call).await }.boxed().shared();
        // The first poll gives the job to the scheduler, before it looks at the runner's list.
        let _ = outcome.clone().now_or_never();
        let mut task = JoinSet::new();
        task.spawn(outcome.clone());
        let since = Instant::now();
        DetachedInvocation {
            request_id,
            function,
            ticket,
            claim,
            outcome,
            _task: Arc::new(task),
            since,
        }
    }

    /// Waits for the invocation of a synchronous caller. If there is none, it starts `call`.
    /// `None` if the term ended before a runner had it.
    pub(super) async fn attach(
        self: &Arc<Self>,
        owner: &str,
        call: Option<InvokeCall>,
    ) -> Option<InvokeOutcome> {
        self.ended.run_until_cancelled(self.roster.complete()).await?;
        let found = {
            let mut detached = self.custody.detached.lock();
            let all = detached.entry(owner.to_owned()).or_default();
            if all.is_empty() {
                all.extend(call.map(|call| self.detach(call)));
            }
            all.last().cloned()
        };
        let Some(found) = found else {
            return Some(InvokeOutcome::Lost(
                "its coordinator failed, and no runner has it".to_owned(),
            ));
        };
        let outcome = found.outcome.await;
        // A retry after this outcome is a new invocation.
        let mut detached = self.custody.detached.lock();
        let is_found = |one: &DetachedInvocation| Arc::ptr_eq(&one.claim.0, &found.claim.0);
        if detached.get(owner).is_some_and(|all| all.iter().any(is_found)) {
            detached.remove(owner);
        }
        outcome
    }

    /// Takes the adopted invocations of a poller.
    pub(crate) fn inherit(&self, owner: &str) -> Vec<DetachedInvocation> {
        self.custody.detached.lock().remove(owner).unwrap_or_default()
    }

    /// Returns once a poller has adopted invocations.
    pub(crate) async fn until_adopted(&self, owner: &str) {
        loop {
            let adopted = self.custody.adopted.notified();
            if self.custody.detached.lock().contains_key(owner) {
                return;
            }
            adopted.await;
        }
    }
}
