//! A violation of a rule.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::CallResource;

/// A broken rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Violation {
    /// The rule's name. Two violations of one rule count as the same fault when a scenario is made
    /// smaller.
    pub rule: String,
    /// The queue, for example, if it is about one.
    pub resource: Option<CallResource>,
    /// What is wrong, as a sentence.
    pub what: String,
    /// The numbers of the calls that show it.
    pub calls: Vec<usize>,
    /// When it was known, in simulated time.
    pub at: Duration,
}

impl Violation {
    /// A rule of replicas' steps.
    pub fn of_steps(rule: &str, description: String, at: Duration) -> Violation {
        Violation {
            rule: rule.to_owned(),
            resource: None,
            what: description,
            calls: Vec::new(),
            at,
        }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: ", self.rule)?;
        if let Some(resource) = &self.resource {
            write!(f, "{resource}: ")?;
        }
        f.write_str(&self.what)
    }
}
