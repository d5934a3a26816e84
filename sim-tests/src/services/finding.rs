//! The findings of client-side rules, and the tolerances that those rules apply.
//!
//! A rule reports only behavior that no correct cluster could show. It allows for any timing within
//! the calls' intervals, and for the run's clock skew.

use std::time::Duration;

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RuleFinding {
    /// What is wrong.
    pub description: String,
    /// The calls that show it.
    pub calls: Vec<usize>,
}

impl RuleFinding {
    pub(crate) fn new(description: String, calls: impl IntoIterator<Item = usize>) -> RuleFinding {
        let calls = calls.into_iter().collect();
        RuleFinding { description, calls }
    }
}

/// What a rule has to allow for.
#[derive(Clone, Copy, Debug, Default)]
pub struct RuleAllowance {
    /// How far clocks may differ.
    pub clock_slack: Duration,
    /// From when on there are no faults.
    pub healthy_from: Duration,
    /// When most nodes lost their disks, if they did.
    pub majority_loss: Option<Duration>,
    /// Whether queues were not emptied in the end, so that what must come in the end may be
    /// missing.
    pub unfinished: bool,
    /// Whether standard queues have several partitions, each of which is fair by itself.
    pub partitioned: bool,
    /// Whether standard queues grow: a node that does not know it yet may miss what is in the new
    /// partitions, as SQS's short polls may.
    pub grows: bool,
}

/// Timestamps of the cluster have whole milliseconds.
pub(crate) const ROUNDING: Duration = Duration::from_millis(2);
