//! Selects the rules for the end-to-end tests in `node/tests`, which run on real processes.
//!
//! Their clients only send, receive and delete. Each body is sent once, only FIFO messages have a
//! group, and the queue is emptied at the end. That allows stricter checks than the simulation's
//! workloads do. All nodes run on one machine, so there is no allowance for clocks.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    QueueRule, RuleAllowance, RuleFinding, deleted, doubled, lock, lost, order, sequence, timeout,
};
use crate::services::sqs::facts::{CallResult, QueueHistory, SendFact};

const RULES: &[(&str, QueueRule)] = &[
    ("lost", lost::check),
    ("doubled", doubled::check),
    ("deleted", deleted::check),
    ("timeout", timeout::check),
    ("order", order::check),
    ("lock", lock::check_overlapping),
    ("sequence", sequence::check),
    ("acknowledged", check_acknowledgements),
];

/// Describes each violation in a queue's history, with the calls that show it.
pub fn violations(facts: &QueueHistory) -> Vec<String> {
    let mut all = Vec::new();
    for (name, rule) in RULES {
        for RuleFinding { description, calls } in rule(facts, &RuleAllowance::default()) {
            let sends = Vec::from_iter(facts.sends.iter().filter(|it| calls.contains(&it.call)));
            let got = Vec::from_iter(facts.deliveries.iter().filter(|it| calls.contains(&it.call)));
            let deletes =
                Vec::from_iter(facts.deletes.iter().filter(|it| calls.contains(&it.call)));
            all.push(format!("{name}: {description}: {sends:?} {got:?} {deletes:?}"));
        }
    }
    all
}

/// The acknowledged sends whose body no receive has returned.
pub fn unreceived(facts: &QueueHistory) -> Vec<&SendFact> {
    let received: BTreeSet<&str> = facts.deliveries.iter().map(|it| it.body.as_str()).collect();
    let done = facts.sends.iter().filter(|send| send.result == CallResult::Done);
    done.filter(|send| !received.contains(send.body.as_str())).collect()
}

/// Each acknowledged send has its own message id, and a sequence number if it has a group. Its body
/// is received. The other rules assume that sends with the same id are one message.
fn check_acknowledgements(facts: &QueueHistory, _: &RuleAllowance) -> Vec<RuleFinding> {
    let mut owners: BTreeMap<&str, &SendFact> = BTreeMap::new();
    let mut found = Vec::new();
    for send in facts.sends.iter().filter(|send| send.result == CallResult::Done) {
        if let Some(owner) = owners.insert(&send.message_id, send) {
            let description =
                format!("{:?} and {:?} have the same message id", owner.body, send.body);
            found.push(RuleFinding::new(description, [owner.call, send.call]));
        }
        if send.group.is_some() && send.sequence.is_none() {
            found.push(RuleFinding::new(
                format!("{:?} has no sequence number", send.body),
                [send.call],
            ));
        }
    }
    for send in unreceived(facts) {
        found.push(RuleFinding::new(format!("no receive returned {:?}", send.body), [send.call]));
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::{CallResult, RULES, check_acknowledgements, violations};

    #[test]
    fn a_good_history_breaks_no_rule() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2), ("c", "h", 3), ("d", "g", 4)]);
        facts.sends[3].result = CallResult::Unknown;
        story::delivered(&mut facts, 10..20, &["a", "c"]);
        story::deleted(&mut facts, "a", 20..30);
        story::delivered(&mut facts, 30..40, &["b"]);
        story::deleted(&mut facts, "b", 40..50);
        // Nobody deleted c, so it comes again when its timeout has passed.
        story::delivered(&mut facts, 200..210, &["c"]);
        assert_eq!(violations(&facts), [""; 0]);
    }

    #[test]
    fn every_rule_takes_part() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2), ("c", "g", 3), ("x", "g", 3)]);
        story::delivered(&mut facts, 10..20, &["b"]);
        story::deleted(&mut facts, "b", 50..60);
        story::delivered(&mut facts, 30..40, &["a"]);
        story::delivered(&mut facts, 32..42, &["c"]);
        story::delivered(&mut facts, 70..80, &["b", "c"]);
        facts.deliveries[4].message_id = "id-z".to_owned();
        let all = violations(&facts);
        for (rule, _) in RULES {
            assert!(all.iter().any(|it| it.starts_with(rule)), "{rule} is not in {all:#?}");
        }
    }

    #[test]
    fn a_fifo_message_has_no_number() {
        let mut facts = story::sent(&[("a", "g", 5)]);
        story::delivered(&mut facts, 0..1, &["a"]);
        facts.sends[0].sequence = None;
        assert_eq!(found(check_acknowledgements, &facts).len(), 1);
    }

    #[test]
    fn two_sends_have_one_id() {
        let mut facts = story::sent(&[("a", "g", 5), ("b", "g", 5)]);
        story::delivered(&mut facts, 0..1, &["a", "b"]);
        facts.sends[1].message_id = "id-a".to_owned();
        assert_eq!(found(check_acknowledgements, &facts).len(), 1);
    }
}
