//! A runner that speaks the real protocol. Its functions fail, hang and report failed items. The
//! runner itself dies, until it is told to behave.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::pin::pin;
use std::time::Duration;

use api::lambda::room::{Capacity, RunnerCapacity};
use api::lambda::runner::{
    COORDINATORS, FunctionInvocation, InvocationEnd, InvocationReport, LEASE, POLL_PATH,
    REPORT_PATH, RunnerPoll, RunnerWork,
};
use api::types::Blob;
use futures::StreamExt;
use futures::future::{AbortHandle, Aborted, abortable, join_all};
use futures::stream::FuturesUnordered;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::ledger::InvocationLedger;
use super::{LAMBDA, call};
use crate::rng::Rng;
use crate::services::s3::text;
use crate::services::{CallStyle, WorkloadContext, pause};

const ONCE: CallStyle = CallStyle { attempts: 1, ..CallStyle::SDK_DEFAULT };
const RETRY_PAUSE: Duration = Duration::from_millis(200);

/// What all runners share.
pub(super) struct SimFunctionRunners<'a> {
    pub(super) context: &'a WorkloadContext,
    pub(super) ledger: &'a RefCell<InvocationLedger>,
    /// The chance of each kind of failure.
    pub(super) failure_percent: Cell<u64>,
}

/// An invocation that a runner has, until a coordinator cancels it.
struct Kept {
    ticket: String,
    needs_lease: bool,
    call: AbortHandle,
    report: Option<InvocationReport>,
    reported_to: u64,
}

impl SimFunctionRunners<'_> {
    /// Runs one runner, and starts it again whenever it dies.
    pub(super) async fn run(&self, name: &str) {
        let mut rng = self.context.rng.child(name);
        for incarnation in 0..u32::MAX {
            let id = format!("{name}-{incarnation}");
            let serve = join_all((0..COORDINATORS).map(|coordinator| self.serve(&id, coordinator)));
            let lifetime = match self.failure_percent.get() {
                0 => Duration::from_secs(3_600),
                _ => Duration::from_millis(rng.range(2_000..40_000)),
            };
            let _ = timeout(lifetime, serve).await;
            pause(&mut rng, 2_000).await;
        }
    }

    async fn serve(&self, runner: &str, coordinator: u32) {
        let mut all = BTreeMap::<String, Kept>::new();
        let (mut calls, mut reports) = (FuturesUnordered::new(), FuturesUnordered::new());
        // The term of the last answer, and the last term that has seen the tickets.
        let (mut term, mut adopter, mut lease_end) = (0, 0, Instant::now());
        for sequence in 1..u64::MAX {
            let listed = list(&all, term, adopter);
            let poll =
                json!(RunnerPoll { runner: runner.to_owned(), coordinator, sequence, ..listed });
            let (sent, mut poll) =
                (Instant::now(), pin!(self.post("PollInvocations", POLL_PATH, poll)));
            let reply = loop {
                tokio::select! {
                    biased;
                    () = sleep_until(lease_end), if all.values().any(|kept| kept.needs_lease) => {
                        for (id, kept) in all.iter_mut().filter(|(_, kept)| kept.needs_lease) {
                            let lost = InvocationReport { coordinator, id: id.clone(), ..InvocationReport::default() };
                            kept.call.abort();
                            (kept.needs_lease, kept.report) = (false, Some(lost.clone()));
                            reports.push(self.report(lost, adopter));
                        }
                    }
                    Some(ended) = calls.next() => {
                        let ended: Result<InvocationReport, Aborted> = ended;
                        if let Ok(report) = ended && let Some(kept) = all.get_mut(&report.id) {
                            kept.report = Some(report.clone());
                            reports.push(self.report(report, adopter));
                        }
                    }
                    Some((id, to)) = reports.next() => {
                        if let Some(kept) = all.get_mut::<String>(&id) && to == adopter {
                            kept.reported_to = to;
                        }
                    }
                    reply = &mut poll => break reply,
                }
            };
            let Some(reply) = reply.filter(|_| sent.elapsed() < LEASE) else { continue };
            let work = RunnerWork::deserialize(reply).expect("a poll returns work");
            if ![0, work.term].contains(&std::mem::replace(&mut term, work.term)) {
                continue;
            }
            lease_end = sent + LEASE;
            work.cancel.iter().filter_map(|id| all.remove(id)).for_each(|kept| kept.call.abort());
            if std::mem::replace(&mut adopter, term) != term {
                for report in all.values().filter_map(|kept| kept.report.clone()) {
                    reports.push(self.report(report, term));
                }
            }
            for invocation in work.invocations {
                let FunctionInvocation { id, ticket, needs_lease, .. } = invocation.clone();
                let (running, call) = abortable(self.execute(coordinator, invocation));
                all.insert(id, Kept { ticket, needs_lease, call, report: None, reported_to: 0 });
                calls.push(running);
            }
        }
    }

    async fn execute(&self, coordinator: u32, invocation: FunctionInvocation) -> InvocationReport {
        let (ending, result) =
            self.handle(&invocation, self.context.rng.child(&invocation.id)).await;
        InvocationReport {
            coordinator,
            id: invocation.id,
            ending,
            payload: result.to_string().into(),
            event: invocation.payload,
            duration_us: 1_000,
            log_tail: String::new(),
        }
    }

    /// Returns the invocation's id, and `term` if that acknowledged the report or else 0.
    async fn report(&self, report: InvocationReport, term: u64) -> (String, u64) {
        loop {
            if let Some(to) = self.post("ReportInvocation", REPORT_PATH, json!(report)).await {
                return (report.id, if to.as_u64() == Some(term) { term } else { 0 });
            }
        }
    }

    /// The function. For an ordered source it stops at the first failed item, as Powertools does.
    async fn handle(
        &self,
        invocation: &FunctionInvocation,
        mut rng: Rng,
    ) -> (InvocationEnd, Value) {
        let event: Value = serde_json::from_slice(&invocation.payload).expect("an event is JSON");
        let items = match event["Records"].as_array() {
            Some(records) => records.iter().map(|record| self.item(record)).collect(),
            None => vec![(text(&event["name"]).to_owned(), "")],
        };
        let is_ordered = ["fifo", "stream"].contains(&invocation.environment.name.as_str());
        if is_ordered {
            self.ledger.borrow_mut().start(&Vec::from_iter(items.iter().map(|(name, _)| &**name)));
        }
        let names = items.iter().map(|(name, _)| name.as_str());
        let is_stream = invocation.environment.name == "stream";
        let _working = is_stream.then(|| self.ledger.borrow_mut().work_on(names));
        let percent = self.failure_percent.get();
        // A slow start lets an invocation outlast a failover.
        let start_ms = if rng.percent(percent / 6) { 30_000 } else { 200 };
        pause(&mut rng, start_ms).await;
        if rng.percent(percent) {
            if rng.percent(30) {
                sleep(Duration::from_secs(invocation.environment.timeout_seconds.into())).await;
            }
            let ending = *rng.pick(&[
                InvocationEnd::Failed,
                InvocationEnd::Failed,
                InvocationEnd::Failed,
                InvocationEnd::Lost,
            ]);
            return (ending, json!({"errorType": "Simulated", "errorMessage": "it failed"}));
        }
        let mut failures = Vec::new();
        for (name, id) in items {
            if (is_ordered && !failures.is_empty()) || (!id.is_empty() && rng.percent(percent / 2))
            {
                failures.push(json!({"itemIdentifier": id}));
            } else {
                self.ledger.borrow_mut().succeed(&name);
            }
        }
        (InvocationEnd::Succeeded, json!({"batchItemFailures": failures}))
    }

    /// The name and the identifier of a message or a record.
    fn item<'a>(&self, record: &'a Value) -> (String, &'a str) {
        let Some((shard, number)) = text(&record["eventID"]).split_once(':') else {
            return (text(&record["body"]).to_owned(), text(&record["messageId"]));
        };
        let data = Blob::deserialize(&record["kinesis"]["data"]).expect("data is Base64");
        let name = String::from_utf8_lossy(&data.0).into_owned();
        self.ledger
            .borrow_mut()
            .records
            .insert((shard.to_owned(), number.to_owned()), name.clone());
        (name, number)
    }

    /// Makes one attempt, and pauses if it fails.
    async fn post(&self, operation: &'static str, path: &str, body: Value) -> Option<Value> {
        let input = json!({"Path": path[1..], "Body": body});
        let reply = call(self.context, ONCE, (&LAMBDA, operation, input)).await.done().cloned();
        if reply.is_none() {
            sleep(RETRY_PAUSE).await;
        }
        reply
    }
}

/// A poll with a runner's offer and invocations.
fn list(all: &BTreeMap<String, Kept>, term: u64, adopter: u64) -> RunnerPoll {
    let mut poll = RunnerPoll {
        runtimes: vec!["provided".to_owned()],
        room: RunnerCapacity::new(Capacity { processes: 16, memory_mb: 16 << 10 }),
        term,
        ..RunnerPoll::default()
    };
    for (id, kept) in all {
        if kept.reported_to == term {
            poll.reported.push(id.clone());
        } else {
            poll.running.push(id.clone());
            poll.tickets.extend((term != adopter).then(|| (id.clone(), kept.ticket.clone())));
        }
    }
    poll
}
