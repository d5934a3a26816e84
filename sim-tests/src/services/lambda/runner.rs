//! A runner that speaks the real protocol. Its functions fail, hang and report failed items. The
//! runner itself dies, until it is told to behave.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::pin::pin;
use std::time::Duration;

use api::lambda::room::{Capacity, Room};
use api::lambda::runner::{
    COORDINATORS, Ending, Invocation, LEASE, POLL_PATH, Poll, REPORT_PATH, Report, Work,
};
use api::types::Blob;
use futures::StreamExt;
use futures::future::{AbortHandle, abortable, join_all};
use futures::stream::FuturesUnordered;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::ledger::Ledger;
use super::{LAMBDA, call};
use crate::rng::Rng;
use crate::services::s3::text;
use crate::services::{Context, Manner, pause};

const ONCE: Manner = Manner { attempts: 1, ..Manner::PATIENT };
const RETRY_PAUSE: Duration = Duration::from_millis(200);

/// What all runners share.
pub(super) struct Runners<'a> {
    pub(super) context: &'a Context,
    pub(super) ledger: &'a RefCell<Ledger>,
    /// The chance of each kind of failure.
    pub(super) failure_percent: Cell<u64>,
}

impl Runners<'_> {
    /// Runs one runner, and starts it again whenever it dies.
    pub(super) async fn run(&self, name: &str) {
        let mut rng = self.context.rng.child(name);
        for life in 0..u32::MAX {
            let id = format!("{name}-{life}");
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
        let mut running = BTreeMap::<String, AbortHandle>::new();
        let (mut calls, mut lease_end) = (FuturesUnordered::new(), Instant::now());
        for sequence in 1..u64::MAX {
            let sent = Instant::now();
            let mut poll = pin!(self.post(
                "PollInvocations",
                POLL_PATH,
                json!(Poll {
                    runner: runner.to_owned(),
                    coordinator,
                    sequence,
                    runtimes: vec!["provided".to_owned()],
                    room: Room::new(Capacity { processes: 16, memory_mb: 16 << 10 }),
                    running: running.keys().cloned().collect(),
                    ..Poll::default()
                })
            ));
            let reply = loop {
                tokio::select! {
                    biased;
                    () = sleep_until(lease_end), if !running.is_empty() => {
                        running.clear();
                        calls.clear();
                    }
                    Some(ended) = calls.next() => if let Ok(id) = ended {
                        running.remove::<String>(&id);
                    },
                    reply = &mut poll => break reply,
                }
            };
            let Some(reply) = reply else { continue };
            let work = Work::deserialize(reply).expect("a poll returns work");
            lease_end = sent + LEASE;
            work.cancel.iter().filter_map(|id| running.remove(id)).for_each(|call| call.abort());
            for invocation in work.invocations {
                let id = invocation.id.clone();
                let (call, handle) = abortable(self.execute(coordinator, invocation));
                running.insert(id, handle);
                calls.push(call);
            }
        }
    }

    /// Returns the invocation's id once its report is acknowledged.
    async fn execute(&self, coordinator: u32, invocation: Invocation) -> String {
        let (ending, result) =
            self.handle(&invocation, self.context.rng.child(&invocation.id)).await;
        let report = json!(Report {
            coordinator,
            id: invocation.id.clone(),
            ending,
            payload: result.to_string().into(),
            duration_us: 1_000,
            log_tail: String::new(),
        });
        while self.post("ReportInvocation", REPORT_PATH, report.clone()).await.is_none() {}
        invocation.id
    }

    /// The function. For an ordered source it stops at the first failed item, as Powertools does.
    async fn handle(&self, invocation: &Invocation, mut rng: Rng) -> (Ending, Value) {
        let event: Value = serde_json::from_slice(&invocation.payload).expect("an event is JSON");
        let items = match event["Records"].as_array() {
            Some(records) => records.iter().map(|record| self.item(record)).collect(),
            None => vec![(text(&event["name"]).to_owned(), "")],
        };
        let is_ordered = ["fifo", "stream"].contains(&invocation.environment.name.as_str());
        if is_ordered {
            self.ledger.borrow_mut().start(&Vec::from_iter(items.iter().map(|(name, _)| &**name)));
        }
        pause(&mut rng, 200).await;
        let percent = self.failure_percent.get();
        if rng.percent(percent) {
            if rng.percent(30) {
                sleep(Duration::from_secs(invocation.environment.timeout_seconds.into())).await;
            }
            let ending = *rng.pick(&[Ending::Failed, Ending::Failed, Ending::Failed, Ending::Lost]);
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
        (Ending::Succeeded, json!({"batchItemFailures": failures}))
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
