//! A line-by-line record of a run, for reading and for comparing two runs.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;

use super::RecordedCall;

/// One line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineLine {
    /// Simulated time.
    pub at: Duration,
    /// Who: a node, a client, or the world.
    pub actor: String,
    /// What.
    pub description: String,
    /// The number of the call that it is about, if it is about one.
    pub call: Option<usize>,
}

impl std::fmt::Display for TimelineLine {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:>9.3} s  {:<6} {}", self.at.as_secs_f64(), self.actor, self.description)
    }
}

/// The lines so far; clones share them.
#[derive(Clone, Debug, Default)]
pub struct Timeline(Arc<Mutex<Vec<TimelineLine>>>);

impl Timeline {
    /// Adds a line.
    pub fn add(&self, at: Duration, actor: &str, description: impl Into<String>) {
        self.push(TimelineLine {
            at,
            actor: actor.to_owned(),
            description: description.into(),
            call: None,
        });
    }

    /// Adds a call that has ended.
    pub(crate) fn add_call(&self, call: &RecordedCall) {
        self.push(TimelineLine {
            at: call.ended,
            actor: call.client.clone(),
            description: call.to_string(),
            call: Some(call.number),
        });
    }

    fn push(&self, line: TimelineLine) {
        tracing::debug!("{line}");
        self.0.lock().push(line);
    }

    /// Adds a line of somebody inside of the simulation.
    pub(crate) fn add_now(&self, actor: &str, description: impl Into<String>) {
        self.add(turmoil::sim_elapsed().unwrap_or_default(), actor, description);
    }

    /// All lines.
    pub fn lines(&self) -> Vec<TimelineLine> {
        self.0.lock().clone()
    }
}
