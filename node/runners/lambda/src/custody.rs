//! The invocations that a runner has for one coordinator, and for its successors.
//!
//! Each stays here until a coordinator cancels it, which that also does once its result is settled.
//! So the next coordinator can adopt it, and gets the report again.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_lambda::runner::{
    EVENT_BYTES_MAX, FunctionInvocation, InvocationEnd, InvocationReport, RunnerPoll, RunnerWork,
    TICKETS_BYTES_MAX,
};
use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use crate::client::CoordinatorClient;
use crate::failover::is_rejection;
use crate::failure::ProcessFailure;
use crate::pool::ProcessPool;
use crate::process::ProcessOutcome;

/// How long a suspect waits for another one to end. Then it is given back.
const ISOLATION_WAIT: Duration = Duration::from_secs(1);
const REPORT_PAUSE: Duration = Duration::from_secs(1);

pub(crate) struct HeldInvocations {
    coordinator: u32,
    client: Arc<CoordinatorClient>,
    pool: Arc<ProcessPool>,
    /// The runner's one place for a suspect.
    isolation: Arc<Semaphore>,
    /// The term of the last answer.
    term: u64,
    /// The last term that has seen the tickets.
    adopter: watch::Sender<u64>,
    all: BTreeMap<String, HeldInvocation>,
}

struct HeldInvocation {
    /// Dropping it kills the process.
    task: JoinSet<()>,
    ticket: String,
    needs_lease: bool,
    reporter: Reporter,
}

#[derive(Clone)]
struct Reporter {
    coordinator: u32,
    id: String,
    client: Arc<CoordinatorClient>,
    /// The term that started the invocation.
    origin: u64,
    adopter: watch::Receiver<u64>,
    /// The last term that has acknowledged the report.
    reported_to: Arc<AtomicU64>,
}

impl HeldInvocations {
    pub(crate) fn new(
        coordinator: u32,
        client: Arc<CoordinatorClient>,
        pool: Arc<ProcessPool>,
        isolation: Arc<Semaphore>,
    ) -> HeldInvocations {
        let (adopter, all) = (watch::Sender::new(0), BTreeMap::new());
        HeldInvocations { coordinator, client, pool, isolation, term: 0, adopter, all }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// The members of a poll that list the invocations.
    pub(crate) fn list(&mut self) -> RunnerPoll {
        self.all.retain(|_, kept| kept.task.try_join_next().is_none());
        let mut poll = RunnerPoll { term: self.term, ..RunnerPoll::default() };
        let (is_adopted, mut bytes) = (*self.adopter.borrow() == self.term, 0);
        for (id, kept) in &self.all {
            if self.term != 0 && kept.reporter.reported_to.load(Ordering::Relaxed) == self.term {
                poll.reported.push(id.clone());
                continue;
            }
            poll.running.push(id.clone());
            if !is_adopted && bytes + kept.ticket.len() <= TICKETS_BYTES_MAX {
                bytes += kept.ticket.len();
                poll.tickets.insert(id.clone(), kept.ticket.clone());
            }
        }
        poll
    }

    /// Follows the answer to a poll. Returns whether it renews the lease.
    pub(crate) async fn apply(&mut self, work: RunnerWork) -> bool {
        let before = std::mem::replace(&mut self.term, work.term);
        if before != 0 && before != work.term {
            return false;
        }
        self.pool.admission.claim(self.coordinator, work.claims);
        for id in &work.cancel {
            if let Some(mut kept) = self.all.remove(id) {
                kept.task.shutdown().await;
            }
        }
        let now = self.term;
        self.adopter.send_if_modified(|term| std::mem::replace(term, now) != now);
        for invocation in work.invocations {
            self.start(invocation);
        }
        true
    }

    fn start(&mut self, mut invocation: FunctionInvocation) {
        let reporter = Reporter {
            coordinator: self.coordinator,
            id: invocation.id.clone(),
            client: self.client.clone(),
            origin: self.term,
            adopter: self.adopter.subscribe(),
            reported_to: Arc::default(),
        };
        let (ticket, needs_lease) =
            (std::mem::take(&mut invocation.ticket), invocation.needs_lease);
        let mut task = JoinSet::new();
        task.spawn(run(self.pool.clone(), self.isolation.clone(), reporter.clone(), invocation));
        self.all
            .insert(reporter.id.clone(), HeldInvocation { task, ticket, needs_lease, reporter });
    }

    /// Ends the invocations that need the lease. Their results are void too, because a coordinator
    /// may have started them again.
    pub(crate) fn end_lease(&mut self) {
        for kept in self.all.values_mut().filter(|kept| kept.needs_lease) {
            let reason = Bytes::from_static(b"its runner could not reach the coordinator");
            let report = kept.reporter.report(InvocationEnd::Lost, reason);
            (kept.task, kept.needs_lease) = (JoinSet::new(), false);
            kept.task.spawn(kept.reporter.clone().deliver(report, Bytes::new(), None));
        }
    }

    pub(crate) fn clear(&mut self) {
        self.all.clear();
    }
}

async fn run(
    pool: Arc<ProcessPool>,
    isolation: Arc<Semaphore>,
    reporter: Reporter,
    invocation: FunctionInvocation,
) {
    let isolation_permit =
        if invocation.is_suspect { reporter.isolate(isolation).await } else { None };
    let outcome = if !invocation.is_suspect || isolation_permit.is_some() {
        pool.invoke(&reporter.client, reporter.coordinator, &invocation).await
    } else {
        ProcessOutcome::not_run(Ok((InvocationEnd::Busy, Bytes::new())))
    };
    if let Err(ProcessFailure::Runner(reason)) = &outcome.result {
        tracing::warn!(function = invocation.invoked_arn, "cannot run a function: {reason}");
    }
    let (ending, payload) =
        outcome.result.unwrap_or_else(|failure| failure.into_report(&invocation.request_id));
    let report = InvocationReport {
        duration_us: outcome.duration.as_micros() as u64,
        log_tail: outcome.log_tail,
        ..reporter.report(ending, payload)
    };
    let is_small = invocation.payload.len() <= EVENT_BYTES_MAX;
    let event = if is_small { invocation.payload.clone() } else { Bytes::new() };
    drop(invocation);
    reporter.deliver(report, event, isolation_permit).await;
}

impl Reporter {
    fn report(&self, ending: InvocationEnd, payload: Bytes) -> InvocationReport {
        let (coordinator, id) = (self.coordinator, self.id.clone());
        InvocationReport { coordinator, id, ending, payload, ..InvocationReport::default() }
    }

    /// Takes the place for a suspect, and tells the coordinator.
    async fn isolate(&self, isolation: Arc<Semaphore>) -> Option<OwnedSemaphorePermit> {
        let isolation_permit =
            timeout(ISOLATION_WAIT, isolation.acquire_owned()).await.ok()?.ok()?;
        self.client.report(self.report(InvocationEnd::Isolated, Bytes::new())).await.ok()?;
        Some(isolation_permit)
    }

    /// Reports to each coordinator that adopts the invocation.
    async fn deliver(
        mut self,
        mut report: InvocationReport,
        event: Bytes,
        mut isolation_permit: Option<OwnedSemaphorePermit>,
    ) {
        loop {
            let term = *self.adopter.borrow_and_update();
            if term != self.origin {
                report.event = event.clone();
            }
            let answer = tokio::select! {
                // An attempt at a node that has died can take long.
                biased;
                Ok(()) = self.adopter.changed() => continue,
                answer = self.client.report(report.clone()) => answer,
            };
            match answer {
                Ok(to) if to == term && report.ending == InvocationEnd::Busy => return,
                Ok(to) => {
                    drop(isolation_permit.take());
                    if to == term {
                        self.reported_to.store(term, Ordering::Relaxed);
                    }
                    if self.adopter.changed().await.is_err() {
                        return;
                    }
                }
                Err(error) => {
                    tracing::warn!(id = self.id, "cannot report an invocation's result: {error:#}");
                    if is_rejection(&error) {
                        return;
                    }
                    sleep(REPORT_PAUSE).await;
                }
            }
        }
    }
}
