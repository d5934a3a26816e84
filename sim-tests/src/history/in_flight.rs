//! Tracks unfinished work. When a run hangs, this shows which workload is stuck, and on what.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use serde_json::Value;

use super::{CallOutcome, CallResource, RecordedCall};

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
    resource: CallResource,
    operation: &'static str,
    input: Value,
    at: Duration,
}

impl UnderWay {
    /// A call begins. The number ends it.
    pub fn call(
        &self,
        client: &str,
        resource: CallResource,
        operation: &'static str,
        input: &Value,
        at: Duration,
    ) -> usize {
        let mut state = self.0.lock();
        state.next += 1;
        let number = state.next;
        let started =
            Begun { client: client.to_owned(), resource, operation, input: input.clone(), at };
        state.calls.insert(number, started);
        number
    }

    /// A call has ended.
    pub fn ended(&self, number: usize) {
        self.0.lock().calls.remove(&number);
    }

    /// What a client's workload is doing now.
    pub fn phase(&self, client: &str, description: String) {
        self.0.lock().workloads.insert(client.to_owned(), description);
    }

    /// A client's workload is at its end.
    pub fn done(&self, client: &str) {
        self.0.lock().workloads.remove(client);
    }

    /// A line for each workload that has not ended, and for each of its calls.
    pub fn lines(&self) -> String {
        let state = self.0.lock();
        let mut lines = String::new();
        for (client, description) in &state.workloads {
            lines += &format!("\n    {client}: {description}");
            for call in state.calls.values().filter(|call| call.client == *client) {
                let Begun { resource: CallResource { label, .. }, operation, input, at, .. } = call;
                let since = at.as_secs_f64();
                lines += &format!("\n        since {since:.3} s: {operation} {label} {input}");
            }
        }
        lines
    }

    /// The calls that a run has cut off at its end. Nobody knows what became of them.
    pub(super) fn unfinished_calls(&self, at: Duration) -> Vec<RecordedCall> {
        let calls = std::mem::take(&mut self.0.lock().calls);
        let calls = calls.into_values().map(|started| RecordedCall {
            number: 0,
            client: started.client,
            resource: started.resource,
            operation: started.operation,
            began: started.at,
            ended: at,
            attempts: 1,
            input: started.input,
            outcome: CallOutcome::Unknown("the run has ended".to_owned()),
        });
        calls.collect()
    }
}
