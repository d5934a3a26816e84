//! What must hold for an application, whatever dies. The records of each key are numbered from 0.

use std::collections::BTreeMap;

use super::history::{WorkerAction, WorkerEvent};

/// A worker's reading of a shard.
#[derive(Default)]
struct Lease<'a> {
    after: &'a str,
    /// The last number of each key.
    numbers: BTreeMap<&'a str, u64>,
}

/// What is known after some of the events.
#[derive(Default)]
struct Check<'a> {
    leases: BTreeMap<(usize, &'a str), Lease<'a>>,
    /// The last checkpoint of each shard.
    checkpoints: BTreeMap<&'a str, &'a str>,
    /// The number that comes next for the first time, for each key.
    next: BTreeMap<&'a str, u64>,
    violations: Vec<String>,
}

/// Says what should not have happened.
pub(super) fn violations(events: &[WorkerEvent]) -> Vec<String> {
    let mut events: Vec<&WorkerEvent> = events.iter().collect();
    events.sort_by_key(|event| event.at_ms);
    let mut check = Check::default();
    for event in events {
        if let Some(rule) = check.violated_rule(event) {
            check.violations.push(format!("{rule}: {event:?}"));
        }
    }
    check.violations
}

impl<'a> Check<'a> {
    /// The rule that an event breaks.
    fn violated_rule(&mut self, event: &'a WorkerEvent) -> Option<&'static str> {
        let shard = event.shard.as_str();
        match &event.action {
            WorkerAction::Lease { after } => {
                let lease = Lease { after, ..Lease::default() };
                self.leases.insert((event.worker, shard), lease);
                let checkpoint = self.checkpoints.get(shard).copied().unwrap_or_default();
                (after.as_str() < checkpoint).then_some("a lease begins before the last checkpoint")
            }
            WorkerAction::Checkpoint { place } => {
                let last = self.checkpoints.entry(shard).or_default();
                *last = (*last).max(place);
                None
            }
            WorkerAction::Record { place, key, number } => {
                let Some(lease) = self.leases.get_mut(&(event.worker, shard)) else {
                    return Some("a record comes without a lease");
                };
                let before = lease.numbers.insert(key, *number);
                let next = self.next.entry(key).or_default();
                let is_gap = *number > *next;
                *next = (*next).max(number + 1);
                // The producer library writes a record twice if it does not know where it is.
                match () {
                    () if is_gap => Some("a record is missing before this one"),
                    () if before > Some(*number) => Some("a record comes after a later one"),
                    () if place.as_str() <= lease.after => Some("a record has a checkpoint"),
                    () => None,
                }
            }
            WorkerAction::Lost | WorkerAction::Ended => None,
        }
    }
}

#[test]
fn each_rule_can_be_broken() {
    let violated_rule = |lines: &[&str]| {
        let events = lines.iter().map(|line| WorkerEvent::parse(0, line).unwrap());
        let violations = violations(&events.collect::<Vec<_>>());
        let rules = violations.iter().filter_map(|text| text.split_once(':'));
        rules.map(|(rule, _)| rule.to_owned()).collect::<Vec<_>>()
    };
    let good =
        ["1 lease s TRIM_HORIZON", "2 record s 11 k 0", "3 record s 12 k 1", "4 checkpoint s 11"];
    let then = |lines: &[&str]| violated_rule(&[&good, lines].concat());
    assert_eq!(then(&["5 lease s 11", "6 record s 12 k 1"]), [""; 0]);
    assert_eq!(then(&["5 lease s 10"]), ["a lease begins before the last checkpoint"]);
    assert_eq!(then(&["5 record t 13 k 2"]), ["a record comes without a lease"]);
    assert_eq!(then(&["5 record s 14 k 3"]), ["a record is missing before this one"]);
    assert_eq!(then(&["5 record s 13 k 0"]), ["a record comes after a later one"]);
    assert_eq!(then(&["5 lease s 11", "6 record s 11 k 0"]), ["a record has a checkpoint"]);
}
