//! The client-visible rules of SQS. Each has a file that cites its source, and a line in [`RULES`].
//! Rules that span a queue and its destination queue are in [`PAIRS`].

use super::SQS;
use super::facts::{self, QueueHistory};
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::{ROUNDING, RuleAllowance, RuleFinding};

mod asked;
mod attempts;
mod dead_letters;
mod deduplicated;
mod delayed;
mod deleted;
mod doubled;
mod empty;
mod fair;
mod linearizable;
mod lock;
mod lost;
mod moved;
mod order;
mod plain_traffic;
mod purged;
mod register;
mod rejected;
mod rejects;
mod retained;
mod reused;
mod sequence;
#[cfg(test)]
pub(in crate::services) mod story;
mod timeout;
mod visible;
mod woken;

pub(crate) use dead_letters::{DEAD, out_of_order};
pub(crate) use moved::MOVED;
pub use plain_traffic::{unreceived, violations};
pub(crate) use woken::SETTLED_AFTER;

/// A rule of what clients saw of one queue. Each violation is a sentence and the numbers of the
/// calls that it is about.
pub(crate) type QueueRule = fn(&QueueHistory, &RuleAllowance) -> Vec<RuleFinding>;

/// Rules of what clients saw.
pub(crate) const RULES: &[(&str, QueueRule)] = &[
    ("lost", lost::check),
    ("doubled", doubled::check),
    ("deleted", deleted::check),
    ("timeout", timeout::check),
    ("order", order::check),
    ("lock", lock::check),
    ("asked", asked::check),
    ("attempts", attempts::check),
    ("fair", fair::check),
    ("sequence", sequence::check),
    ("rejected", rejected::check),
    ("rejects", rejects::check),
    ("deduplicated", deduplicated::check),
    ("delayed", delayed::check),
    ("retained", retained::check),
    ("purged", purged::check),
    ("reused", reused::check),
    ("register", register::check),
    ("empty", empty::check),
    ("woken", woken::check),
    ("linearizable", linearizable::check),
];

/// A rule of what clients saw of a queue and the one that its messages go to.
pub(crate) type PairRule = fn(&QueueHistory, &QueueHistory, &RuleAllowance) -> Vec<RuleFinding>;

/// Rules of two queues, by what the history adds to the first one's name for the second one.
pub(crate) const PAIRS: &[(&str, &[(&str, PairRule)])] = &[
    (
        DEAD,
        &[
            ("dead letters", dead_letters::check),
            ("dead letters in the end", dead_letters::check_end),
        ],
    ),
    (MOVED, &[("moved", moved::check), ("moved in the end", moved::check_end)]),
];

/// What also holds of a queue that nobody sends to, because its messages come from another one.
const OF_ANY_QUEUE: &[&str] = &["doubled", "deleted", "timeout", "lock", "rejected", "rejects"];

/// What holds of a queue that is subscribed to a topic, and that nobody sends to.
const OF_SUBSCRIBED: &[&str] = &["lost", "deleted", "timeout", "asked", "rejected", "rejects"];

/// Rules of what must come in the end: after a ruin nothing comes any more.
const IN_THE_END: &[&str] =
    &["lost", "retained", "woken", "linearizable", "dead letters in the end", "moved in the end"];

/// Every violation of any rule.
pub(super) fn judge(history: &CallHistory, allowance: &RuleAllowance) -> Vec<Violation> {
    let applies = |name: &&str| !allowance.unfinished || !IN_THE_END.contains(name);
    let mut all = Vec::new();
    let facts = facts::of(history);
    for (queue, of_it) in &facts {
        // The queue that this one's messages come from, with the rules of both.
        let mut pairs = PAIRS.iter().filter_map(|(suffix, rules)| {
            let source = facts.get(queue.strip_suffix(suffix)?)?;
            Some((source, rules))
        });
        let pair = pairs.next();
        let alone = RULES.iter().filter(|(name, _)| applies(name));
        let alone = alone.filter(|(name, _)| pair.is_none() || OF_ANY_QUEUE.contains(name));
        let is_subscribed = of_it.published.is_some();
        let alone = alone.filter(|(name, _)| !is_subscribed || OF_SUBSCRIBED.contains(name));
        // What was received without anybody's knowledge may have moved: then the rules of both
        // queues say whether it is lost.
        let moves = PAIRS.iter().any(|(suffix, _)| facts.contains_key(&format!("{queue}{suffix}")));
        let alone = alone.filter(|(name, _)| !moves || *name != "lost");
        let mut found: Vec<(&str, RuleFinding)> = alone
            .flat_map(|(name, rule)| rule(of_it, allowance).into_iter().map(|found| (*name, found)))
            .collect();
        if let Some((source, rules)) = pair {
            let rules = rules.iter().filter(|(name, _)| applies(name));
            found.extend(rules.flat_map(|(name, rule)| {
                let found = rule(source, of_it, allowance);
                found.into_iter().map(|found| (*name, found))
            }));
        }
        for (rule, RuleFinding { description, calls }) in found {
            let ended = calls.iter().filter_map(|number| Some(history.0.get(*number)?.ended));
            all.push(Violation {
                at: ended.max().unwrap_or_default(),
                rule: rule.to_owned(),
                resource: Some(SQS.resource(queue)),
                what: description,
                calls,
            });
        }
    }
    all
}
