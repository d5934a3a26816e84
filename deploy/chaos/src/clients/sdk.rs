//! A client of workloads that calls through the AWS SDK, with the SDK's own retries, and records
//! each call.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use serde_json::Value;
use sim_tests::history::{CallOutcome, UnderWay};
use sim_tests::now::now;
use sim_tests::services::{CallStyle, ClientAnswer, ClientRequest, WorkloadClient};

use super::call_options::{CallOptions, EndpointRotation};
use super::calls::{self, ServiceClients};
use crate::plan::ChaosPlan;
use crate::record::{HistoryLine, HistoryWriter, micros};

/// An endpoint that failed while queues are emptied is not asked first for so long.
const ENDPOINT_COOLDOWN: Duration = Duration::from_secs(5);

/// What all clients of a run share.
pub(crate) struct SharedSdk {
    clients: ServiceClients,
    endpoints: Vec<String>,
    /// Calls so far: each begins with another endpoint.
    calls: AtomicUsize,
    /// From then on queues are only emptied.
    load_end: Duration,
    /// When an endpoint failed, after that.
    failed_at: Mutex<BTreeMap<usize, Duration>>,
    pub(crate) record: Arc<HistoryWriter>,
    pub(crate) in_flight: UnderWay,
}

/// The SDK's own retries, as they are unless an application says otherwise.
pub(crate) const DEFAULT: CallStyle = CallStyle { attempts: 3, ..CallStyle::SDK_DEFAULT };

impl SharedSdk {
    pub(crate) fn new(plan: &ChaosPlan, record: Arc<HistoryWriter>) -> SharedSdk {
        SharedSdk {
            clients: ServiceClients::new(),
            endpoints: plan.endpoints.clone(),
            calls: AtomicUsize::new(0),
            load_end: Duration::from_millis(plan.load_ms),
            failed_at: Mutex::default(),
            record,
            in_flight: UnderWay::default(),
        }
    }

    /// A client of that name.
    pub(crate) fn client(self: &Arc<SharedSdk>, name: String) -> NamedClient {
        NamedClient { name, sdk: self.clone() }
    }

    /// What has not ended.
    pub(crate) fn in_flight(&self) -> String {
        self.in_flight.lines()
    }

    async fn call(
        &self,
        client: &str,
        style: CallStyle,
        request: ClientRequest<'_>,
    ) -> CallOutcome {
        let ClientRequest { service, label, operation, ref input } = request;
        let n = self.record.number();
        let began = now();
        let ticket = self.in_flight.call(client, service.resource(label), operation, input, began);
        self.record.add(&HistoryLine::Began {
            n,
            at: micros(began),
            client: client.to_owned(),
            resource: service.resource(label),
            operation: operation.to_owned(),
            input: input.clone(),
        });
        let first = self.first();
        let call_options = self.call_options(&style, input, first);
        let attempts = call_options.attempts.clone();
        let outcome = calls::perform(&self.clients, call_options, &request).await;
        let (at, attempts) = (micros(now()), attempts.count());
        self.in_flight.ended(ticket);
        let is_answered = !matches!(outcome, CallOutcome::Unknown(_));
        self.note(first, attempts.saturating_sub(usize::from(is_answered)));
        self.record.add(&match outcome.clone() {
            CallOutcome::Done(reply) => HistoryLine::Done { n, at, attempts, reply },
            CallOutcome::Rejected(error) => HistoryLine::Rejected { n, at, attempts, error },
            CallOutcome::Unknown(reason) => HistoryLine::Unknown { n, at, attempts, why: reason },
        });
        outcome
    }

    /// The endpoint of a call's first attempt: each in turn, whatever its health. But a node that
    /// was taken out stays silent: while queues are emptied, one that failed is passed over for a
    /// while, as a load balancer would.
    fn first(&self) -> usize {
        let next = || self.calls.fetch_add(1, Ordering::Relaxed) % self.endpoints.len();
        let failed_at = self.failed_at.lock();
        let is_fit = |endpoint: &usize| {
            failed_at.get(endpoint).is_none_or(|at| now() > *at + ENDPOINT_COOLDOWN)
        };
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
        let mut failed_at = self.failed_at.lock();
        for attempt in 0..failures.min(self.endpoints.len() - 1) {
            failed_at.insert((first + attempt) % self.endpoints.len(), now());
        }
    }

    fn call_options(&self, style: &CallStyle, input: &Value, first: usize) -> CallOptions {
        let wait = Duration::from_secs(input["WaitTimeSeconds"].as_u64().unwrap_or(0));
        let node = style.node.and_then(|node| self.endpoints.get(node as usize - 1));
        let endpoints = match node {
            Some(node) => EndpointRotation::new(std::slice::from_ref(node), 0),
            None => EndpointRotation::new(&self.endpoints, first),
        };
        CallOptions::new(style, wait, endpoints)
    }
}

/// One client.
pub(crate) struct NamedClient {
    name: String,
    sdk: Arc<SharedSdk>,
}

impl WorkloadClient for NamedClient {
    fn call_with<'a>(
        &'a self,
        style: CallStyle,
        request: ClientRequest<'a>,
    ) -> ClientAnswer<'a, CallOutcome> {
        Box::pin(self.sdk.call(&self.name, style, request))
    }

    fn phase(&self, description: String) {
        self.sdk.in_flight.phase(&self.name, description);
    }

    /// No workload of [`crate::workloads::WORKLOADS`] asks for them.
    fn gauges(&self, _: u64) -> ClientAnswer<'_, Option<BTreeMap<String, f64>>> {
        Box::pin(std::future::ready(None))
    }
}
