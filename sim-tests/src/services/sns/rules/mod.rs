//! The client-visible rules of SNS. Each has a file that cites its source, and a line in
//! [`OF_QUEUES`]. Publishing also follows the SQS rules about sending.

use super::SNS;
use super::facts::{self, TopicFacts};
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::sqs::facts::QueueHistory;
use crate::services::sqs::{self, rules};
use crate::services::{RuleAllowance, RuleFinding};

mod filtered;
mod groups;
mod invited;
mod missing;
mod once;
#[cfg(test)]
mod story;

/// A rule of a topic and a queue that was subscribed to it.
type Rule = fn(&TopicFacts, &QueueHistory, &RuleAllowance) -> Vec<RuleFinding>;

const OF_QUEUES: &[(&str, Rule)] = &[
    (MISSING, missing::check),
    ("invited", invited::check),
    ("filtered", filtered::check),
    ("once", once::check),
    ("groups", groups::check),
];

/// What must hold in the end only.
const MISSING: &str = "missing";

/// Rules of SQS that hold of what is published.
const OF_TOPICS: &[&str] = &["rejected", "rejects", "sequence", "deduplicated"];

/// Every violation of any rule.
pub(super) fn judge(history: &CallHistory, allowance: &RuleAllowance) -> Vec<Violation> {
    let queues = sqs::facts::of(history);
    let mut all = Vec::new();
    for (label, topic) in facts::of(history) {
        let mut add = |rule: &str, finding: RuleFinding, description: String| {
            let calls = finding.calls.iter();
            let ended = calls.filter_map(|number| Some(history.0.get(*number)?.ended));
            all.push(Violation {
                at: ended.max().unwrap_or_default(),
                rule: rule.to_owned(),
                resource: Some(SNS.resource(&label)),
                what: description,
                calls: finding.calls,
            });
        };
        for (name, rule) in rules::RULES.iter().filter(|(name, _)| OF_TOPICS.contains(name)) {
            for found in rule(&topic.published, allowance) {
                let description = found.description.clone();
                add(name, found, description);
            }
        }
        let subscribed = |queue: &QueueHistory| topic.of_queue(&queue.name).next().is_some();
        for (queue, of_it) in queues.iter().filter(|(_, queue)| subscribed(queue)) {
            let rules = OF_QUEUES.iter();
            let rules = rules.filter(|(name, _)| !allowance.unfinished || *name != MISSING);
            for (name, rule) in rules {
                for found in rule(&topic, of_it, allowance) {
                    let description = format!("{queue}: {}", found.description);
                    add(name, found, description);
                }
            }
        }
    }
    all
}
