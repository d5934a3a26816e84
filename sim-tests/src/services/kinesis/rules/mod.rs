//! The client-visible rules of Kinesis. Each has a file that cites its source, and a line in
//! [`RULES`].

use super::KINESIS;
use super::facts::{self, StreamFacts};
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::{RuleAllowance, RuleFinding};

mod continued;
mod current;
mod doubled;
mod lost;
mod order;
mod produced;
mod rejected;
mod rejects;
mod sequence;
#[cfg(test)]
mod story;

/// A rule of what clients saw of one stream.
type Rule = fn(&StreamFacts, &RuleAllowance) -> Vec<RuleFinding>;

const RULES: &[(&str, Rule)] = &[
    (LOST, lost::check),
    ("doubled", doubled::check),
    ("order", order::check),
    ("produced", produced::check),
    ("sequence", sequence::check),
    ("continued", continued::check),
    ("current", current::check),
    ("rejected", rejected::check),
    ("rejects", rejects::check),
];

/// What must hold in the end only.
const LOST: &str = "lost";

/// Every violation of any rule.
pub(super) fn judge(history: &CallHistory, allowance: &RuleAllowance) -> Vec<Violation> {
    let mut all = Vec::new();
    for (label, stream) in facts::of(history) {
        let rules = RULES.iter();
        let rules = rules.filter(|(name, _)| !allowance.unfinished || *name != LOST);
        for (name, rule) in rules {
            all.extend(rule(&stream, allowance).into_iter().map(|found| {
                let calls = found.calls.iter();
                let ended = calls.filter_map(|number| Some(history.0.get(*number)?.ended));
                Violation {
                    at: ended.max().unwrap_or_default(),
                    rule: (*name).to_owned(),
                    resource: Some(KINESIS.resource(&label)),
                    what: found.description,
                    calls: found.calls,
                }
            }));
        }
    }
    all
}
