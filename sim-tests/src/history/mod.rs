//! The clients' history: every call and its outcome.
//!
//! The cluster executed a call at some unknown moment between `began` and `ended`. Each service
//! interprets its own calls.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::Value;

mod in_flight;
mod timeline;

pub use in_flight::UnderWay;
pub use timeline::{Timeline, TimelineLine};

/// How a call ended.
#[derive(Clone, Debug, PartialEq)]
pub enum CallOutcome {
    /// With success, and this reply.
    Done(Value),
    /// With this error: it did nothing.
    Rejected(Value),
    /// The client gave up, for this reason last: it may have been done, or still be done later.
    Unknown(String),
}

impl CallOutcome {
    /// The reply, if it was done.
    pub fn done(&self) -> Option<&Value> {
        match self {
            CallOutcome::Done(reply) => Some(reply),
            CallOutcome::Rejected(_) | CallOutcome::Unknown(_) => None,
        }
    }
}

/// What a call is on: a queue of SQS, for example.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CallResource {
    /// The name of its service.
    pub service: String,
    /// What the workload calls it: a name that is used again has another label for each life.
    pub label: String,
}

impl std::fmt::Display for CallResource {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}", self.service, self.label)
    }
}

/// One call, its repetitions included.
#[derive(Clone, Debug)]
pub struct RecordedCall {
    /// Its place in the history.
    pub number: usize,
    /// Which client's host.
    pub client: String,
    /// What it is on. Its service is also that of the operation.
    pub resource: CallResource,
    /// The operation.
    pub operation: &'static str,
    /// When it began.
    pub began: Duration,
    /// When it ended, in whichever way.
    pub ended: Duration,
    /// How often it was tried.
    pub attempts: usize,
    /// Its input.
    pub input: Value,
    /// How it ended.
    pub outcome: CallOutcome,
}

impl std::fmt::Display for RecordedCall {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let RecordedCall {
            number,
            client,
            resource: CallResource { label, .. },
            operation,
            attempts,
            ..
        } = self;
        let (began, ended) = (self.began.as_secs_f64(), self.ended.as_secs_f64());
        write!(f, "#{number} {began:.3}..{ended:.3} s {client} {operation} {label}")?;
        if *attempts > 1 {
            write!(f, " ({attempts} attempts)")?;
        }
        write!(f, " {} -> ", self.input)?;
        match &self.outcome {
            CallOutcome::Done(reply) => write!(f, "{reply}"),
            CallOutcome::Rejected(error) => write!(f, "rejected: {error}"),
            CallOutcome::Unknown(reason) => write!(f, "unknown: {reason}"),
        }
    }
}

/// All calls, in the order in which they ended.
#[derive(Clone, Debug, Default)]
pub struct CallHistory(pub Vec<RecordedCall>);

impl CallHistory {
    /// The calls of one service, by its name.
    pub fn of(&self, service: &str) -> impl Iterator<Item = &RecordedCall> {
        self.0.iter().filter(move |call| call.resource.service == service)
    }
}

/// Writes calls down as they end.
pub struct CallRecorder {
    history: Mutex<CallHistory>,
    timeline: Timeline,
    /// What has begun and not ended.
    pub in_flight: UnderWay,
}

impl CallRecorder {
    /// Nothing was seen yet.
    pub fn new(timeline: Timeline) -> Arc<CallRecorder> {
        Arc::new(CallRecorder {
            history: Mutex::default(),
            timeline,
            in_flight: UnderWay::default(),
        })
    }

    /// A call has ended.
    pub fn record(&self, mut call: RecordedCall) {
        let mut history = self.history.lock();
        call.number = history.0.len();
        self.timeline.add_call(&call);
        history.0.push(call);
    }

    /// The run has ended, and cut off what was under way.
    pub fn end(&self, at: Duration) {
        self.in_flight.unfinished_calls(at).into_iter().for_each(|call| self.record(call));
    }

    /// What was seen so far.
    pub fn history(&self) -> CallHistory {
        self.history.lock().clone()
    }
}
