//! Checks that leases are linearizable (DynamoDB: `ConsistentRead` and condition expressions).
//!
//! A lease is a register that only conditional writes change, and each write has its own counter
//! value. So two conditions suffice. Each value has one owner. A call that starts after another has
//! ended sees no smaller value, and a greater one if it is a write.

use std::collections::BTreeMap;

use super::DYNAMODB;
use super::facts::{self, LeaseObservation};
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::{RuleAllowance, RuleFinding};

/// Every violation of both rules.
pub(super) fn judge(history: &CallHistory, allowance: &RuleAllowance) -> Vec<Violation> {
    let mut all = Vec::new();
    for ((table, lease), mut seen) in facts::of(history) {
        if let Some(majority_loss) = allowance.majority_loss {
            seen.retain(|seen| seen.ended < majority_loss);
        }
        let found = [("owned once", owned(&seen)), ("linearizable", ordered(&seen))];
        for (rule, found) in found {
            all.extend(found.into_iter().map(|found| {
                let calls = found.calls.iter();
                let ended = calls.filter_map(|number| Some(history.0.get(*number)?.ended));
                Violation {
                    at: ended.max().unwrap_or_default(),
                    rule: rule.to_owned(),
                    resource: Some(DYNAMODB.resource(&table)),
                    what: format!("{lease}: {}", found.description),
                    calls: found.calls,
                }
            }));
        }
    }
    all
}

/// A counter has one owner.
fn owned(all: &[LeaseObservation]) -> Vec<RuleFinding> {
    let mut owners: BTreeMap<u64, &LeaseObservation> = BTreeMap::new();
    let mut found = Vec::new();
    for seen in all {
        let first = *owners.entry(seen.counter).or_insert(seen);
        if first.owner != seen.owner {
            let description =
                format!("{} belongs to {:?} and to {:?}", seen.counter, first.owner, seen.owner);
            found.push(RuleFinding::new(description, [first.call, seen.call]));
        }
    }
    found
}

/// Counters do not fall, and each write raises them.
fn ordered(all: &[LeaseObservation]) -> Vec<RuleFinding> {
    let mut by_end: Vec<&LeaseObservation> = all.iter().collect();
    by_end.sort_by_key(|seen| seen.ended);
    // The greatest counter of those that have ended, after each of them.
    let mut greatest: Vec<&LeaseObservation> = Vec::with_capacity(by_end.len());
    for seen in &by_end {
        let before = greatest.last().filter(|before| before.counter >= seen.counter);
        greatest.push(before.copied().unwrap_or(seen));
    }
    let mut found = Vec::new();
    for seen in all {
        let ended = by_end.partition_point(|other| other.ended < seen.began);
        let Some(before) = ended.checked_sub(1).map(|last| greatest[last]) else {
            continue;
        };
        if seen.counter < before.counter + u64::from(seen.is_write) {
            let description = format!("{} comes after {}", seen.counter, before.counter);
            found.push(RuleFinding::new(description, [before.call, seen.call]));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn seen(
        call: usize,
        ms: (u64, u64),
        counter: u64,
        owner: &str,
        is_write: bool,
    ) -> LeaseObservation {
        LeaseObservation {
            call,
            began: Duration::from_millis(ms.0),
            ended: Duration::from_millis(ms.1),
            counter,
            owner: owner.to_owned(),
            is_write,
        }
    }

    #[test]
    fn a_counter_has_one_owner() {
        let mut all = vec![
            seen(0, (0, 9), 1, "a", true),
            seen(1, (5, 20), 1, "a", false),
            seen(2, (5, 20), 0, "", false),
        ];
        assert!(owned(&all).is_empty());
        all.push(seen(3, (0, 9), 1, "b", true));
        assert_eq!(owned(&all)[0].calls, [0, 3]);
    }

    #[test]
    fn who_comes_later_sees_no_less() {
        let mut all = vec![
            seen(0, (0, 9), 1, "a", true),
            seen(1, (10, 20), 2, "b", true),
            seen(2, (15, 30), 1, "a", false),
            seen(3, (21, 30), 2, "b", false),
        ];
        assert!(ordered(&all).is_empty());
        all[2].began = Duration::from_millis(21);
        assert_eq!(ordered(&all)[0].calls, [1, 2], "an old read");
        all.remove(2);
        all.push(seen(4, (40, 50), 2, "c", true));
        assert_eq!(ordered(&all).len(), 1, "a write that raises nothing");
    }
}
