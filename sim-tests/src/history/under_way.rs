//! Tracks unfinished work. When a run hangs, this shows which workload is stuck, and on what.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use serde_json::Value;

use super::{Call, Outcome, Resource};

/// Everything under way.
#[derive(Default)]
pub struct UnderWay(Mutex<State>);

#[derive(Default)]
struct State {
    next: usize,
    calls: BTreeMap<usize, Begun>,
    workloads: BTreeMap<String, String>,
}

struct Begun {
    client: String,
    resource: Resource,
    operation: &'static str,
    input: Value,
    at: Duration,
}

impl UnderWay {
    /// A call begins. The number ends it.
    pub fn call(
        &self,
        client: &str,
        resource: Resource,
        operation: &'static str,
        input: &Value,
        at: Duration,
    ) -> usize {
        let mut state = self.0.lock();
        state.next += 1;
        let number = state.next;
        let begun =
            Begun { client: client.to_owned(), resource, operation, input: input.clone(), at };
        state.calls.insert(number, begun);
        number
    }

    /// A call has ended.
    pub fn ended(&self, number: usize) {
        self.0.lock().calls.remove(&number);
    }

    /// What a client's workload is doing now.
    pub fn phase(&self, client: &str, what: String) {
        self.0.lock().workloads.insert(client.to_owned(), what);
    }

    /// A client's workload is at its end.
    pub fn done(&self, client: &str) {
        self.0.lock().workloads.remove(client);
    }

    /// A line for each workload that has not ended, and for each of its calls.
    pub fn lines(&self) -> String {
        let state = self.0.lock();
        let mut lines = String::new();
        for (client, what) in &state.workloads {
            lines += &format!("\n    {client}: {what}");
            for call in state.calls.values().filter(|call| call.client == *client) {
                let Begun { resource: Resource { label, .. }, operation, input, at, .. } = call;
                let since = at.as_secs_f64();
                lines += &format!("\n        since {since:.3} s: {operation} {label} {input}");
            }
        }
        lines
    }

    /// The calls that a run has cut off at its end. Nobody knows what became of them.
    pub(super) fn cut_off(&self, at: Duration) -> Vec<Call> {
        let calls = std::mem::take(&mut self.0.lock().calls);
        let calls = calls.into_values().map(|begun| Call {
            number: 0,
            client: begun.client,
            resource: begun.resource,
            operation: begun.operation,
            began: begun.at,
            ended: at,
            attempts: 1,
            input: begun.input,
            outcome: Outcome::Unknown("the run has ended".to_owned()),
        });
        calls.collect()
    }
}
