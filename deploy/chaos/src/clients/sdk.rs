//! A client of workloads that calls through the AWS SDK, with the SDK's own retries, and records
//! each call.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use serde_json::Value;
use sim_tests::history::{Outcome, UnderWay};
use sim_tests::now::now;
use sim_tests::services::{Answer, Client, Manner, Request};

use super::calls::{self, Clients};
use super::terms::{Endpoints, Terms};
use crate::plan::Plan;
use crate::record::{Line, Record, micros};

/// An endpoint that failed while queues are emptied is not asked first for so long.
const PASSED_OVER: Duration = Duration::from_secs(5);

/// What all clients of a run share.
pub(crate) struct Sdk {
    clients: Clients,
    endpoints: Vec<String>,
    /// Calls so far: each begins with another endpoint.
    calls: AtomicUsize,
    /// From then on queues are only emptied.
    load_end: Duration,
    /// When an endpoint failed, after that.
    failed: Mutex<BTreeMap<usize, Duration>>,
    pub(crate) record: Arc<Record>,
    pub(crate) under_way: UnderWay,
}

/// The SDK's own retries, as they are unless an application says otherwise.
pub(crate) const DEFAULT: Manner = Manner { attempts: 3, ..Manner::PATIENT };

impl Sdk {
    pub(crate) fn new(plan: &Plan, record: Arc<Record>) -> Sdk {
        Sdk {
            clients: Clients::new(),
            endpoints: plan.endpoints.clone(),
            calls: AtomicUsize::new(0),
            load_end: Duration::from_millis(plan.load_ms),
            failed: Mutex::default(),
            record,
            under_way: UnderWay::default(),
        }
    }

    /// A client of that name.
    pub(crate) fn client(self: &Arc<Sdk>, name: String) -> Named {
        Named { name, sdk: self.clone() }
    }

    /// What has not ended.
    pub(crate) fn under_way(&self) -> String {
        self.under_way.lines()
    }

    async fn call(&self, client: &str, manner: Manner, request: Request<'_>) -> Outcome {
        let Request { service, label, operation, ref input } = request;
        let n = self.record.number();
        let began = now();
        let ticket = self.under_way.call(client, service.resource(label), operation, input, began);
        self.record.add(&Line::Began {
            n,
            at: micros(began),
            client: client.to_owned(),
            resource: service.resource(label),
            operation: operation.to_owned(),
            input: input.clone(),
        });
        let first = self.first();
        let terms = self.terms(&manner, input, first);
        let attempts = terms.attempts.clone();
        let outcome = calls::perform(&self.clients, terms, &request).await;
        let (at, attempts) = (micros(now()), attempts.count());
        self.under_way.ended(ticket);
        let is_answered = !matches!(outcome, Outcome::Unknown(_));
        self.note(first, attempts.saturating_sub(usize::from(is_answered)));
        self.record.add(&match outcome.clone() {
            Outcome::Done(reply) => Line::Done { n, at, attempts, reply },
            Outcome::Rejected(error) => Line::Rejected { n, at, attempts, error },
            Outcome::Unknown(why) => Line::Unknown { n, at, attempts, why },
        });
        outcome
    }

    /// The endpoint of a call's first attempt: each in turn, whatever its health. But a node that
    /// was taken out stays silent: while queues are emptied, one that failed is passed over for a
    /// while, as a load balancer would.
    fn first(&self) -> usize {
        let next = || self.calls.fetch_add(1, Ordering::Relaxed) % self.endpoints.len();
        let failed = self.failed.lock();
        let is_fit =
            |endpoint: &usize| failed.get(endpoint).is_none_or(|at| now() > *at + PASSED_OVER);
        let first = next();
        let others = (1..self.endpoints.len()).map(|_| next());
        std::iter::once(first).chain(others).find(is_fit).unwrap_or(first)
    }

    /// Notes the endpoints of a call's failed attempts. An SDK whose retry quota is used up makes
    /// only one attempt.
    fn note(&self, first: usize, failures: usize) {
        if now() < self.load_end {
            return;
        }
        let mut failed = self.failed.lock();
        for attempt in 0..failures.min(self.endpoints.len() - 1) {
            failed.insert((first + attempt) % self.endpoints.len(), now());
        }
    }

    fn terms(&self, manner: &Manner, input: &Value, first: usize) -> Terms {
        let wait = Duration::from_secs(input["WaitTimeSeconds"].as_u64().unwrap_or(0));
        let node = manner.node.and_then(|node| self.endpoints.get(node as usize - 1));
        let endpoints = match node {
            Some(node) => Endpoints::of(std::slice::from_ref(node), 0),
            None => Endpoints::of(&self.endpoints, first),
        };
        Terms::of(manner, wait, endpoints)
    }
}

/// One client.
pub(crate) struct Named {
    name: String,
    sdk: Arc<Sdk>,
}

impl Client for Named {
    fn call_so<'a>(&'a self, manner: Manner, request: Request<'a>) -> Answer<'a, Outcome> {
        Box::pin(self.sdk.call(&self.name, manner, request))
    }

    fn phase(&self, what: String) {
        self.sdk.under_way.phase(&self.name, what);
    }

    /// No workload of [`crate::workloads::WORKLOADS`] asks for them.
    fn gauges(&self, _: u64) -> Answer<'_, Option<BTreeMap<String, f64>>> {
        Box::pin(std::future::ready(None))
    }
}
