//! FIFO: receives with one attempt id return the same messages and handles, and restart their
//! timeout. They may instead be rejected if one of the messages was modified (SQS:
//! ReceiveRequestAttemptId).
//!
//! In the history, an attempt's deliveries come from its first reply with messages. Later replies
//! are repeats. The delivery rules therefore treat an attempt as one receive.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{ROUNDING, RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, DeliveryFact, QueueHistory, ReceiveFact};

/// For how long an attempt is remembered.
const SPAN: Duration = Duration::from_secs(5 * 60);

/// All that is known of an attempt.
#[derive(Default)]
struct Attempt<'a> {
    calls: Vec<&'a ReceiveFact>,
    /// What the first reply with messages brought.
    first: Vec<&'a DeliveryFact>,
    /// By call.
    repeats: BTreeMap<usize, Vec<&'a DeliveryFact>>,
}

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    if !facts.purges.is_empty() {
        return Vec::new();
    }
    let mut attempts: BTreeMap<&str, Attempt> = BTreeMap::new();
    for receive in &facts.receives {
        if let Some(id) = &receive.attempt {
            attempts.entry(id).or_default().calls.push(receive);
        }
    }
    for delivery in &facts.deliveries {
        if let Some(id) = &delivery.attempt {
            attempts.entry(id).or_default().first.push(delivery);
        }
    }
    for repeat in &facts.repeats {
        if let Some(id) = &repeat.attempt {
            let repeats = &mut attempts.entry(id).or_default().repeats;
            repeats.entry(repeat.call).or_default().push(repeat);
        }
    }
    let slack = allowance.clock_slack + ROUNDING;
    let mut found = Vec::new();
    for (id, attempt) in &attempts {
        let began = attempt.calls.iter().map(|call| call.began).min();
        // An older id is a new one.
        let remembered = began.unwrap_or_default() + SPAN.saturating_sub(slack);
        if attempt.calls.iter().all(|call| call.ended < remembered) {
            found.extend(same(id, attempt));
            found.extend(forgotten(id, attempt));
            found.extend(rejected(id, attempt, facts, slack));
            found.extend(shown(id, attempt, facts, slack));
        }
    }
    found
}

/// A repetition brought other messages, or other handles.
fn same(id: &str, attempt: &Attempt) -> Vec<RuleFinding> {
    let receipts =
        |all: &[&DeliveryFact]| all.iter().map(|one| one.receipt.clone()).collect::<Vec<_>>();
    let first = receipts(&attempt.first);
    let other = attempt.repeats.iter().filter(|(_, all)| receipts(all) != first);
    let description = format!("{id} brought other messages the second time");
    other
        .map(|(call, _)| RuleFinding::new(description.clone(), [attempt.first[0].call, *call]))
        .collect()
}

/// A repetition brought nothing.
fn forgotten(id: &str, attempt: &Attempt) -> Vec<RuleFinding> {
    let Some(first) = attempt.first.first() else {
        return Vec::new();
    };
    let empty = attempt.calls.iter().filter(|call| {
        call.result == CallResult::Done && call.messages == 0 && call.began > first.ended
    });
    let description = format!("{id} brought nothing the second time");
    empty.map(|call| RuleFinding::new(description.clone(), [first.call, call.call])).collect()
}

/// A repetition was rejected before anything can have been done with the messages.
fn rejected(
    id: &str,
    attempt: &Attempt,
    facts: &QueueHistory,
    slack: Duration,
) -> Vec<RuleFinding> {
    let Some(began) = attempt.calls.iter().map(|call| call.began).min() else {
        return Vec::new();
    };
    let is_own = |message: &str| attempt.first.iter().any(|one| one.message_id == message);
    let deletes = facts.deletes.iter().filter(|delete| is_own(&delete.message_id));
    let changes = facts.changes.iter().filter(|change| is_own(&change.message_id));
    let touched = deletes.map(|delete| delete.began);
    let touched = touched.chain(changes.map(|change| change.began)).min();
    let may_run_out = began + facts.visibility.min.saturating_sub(slack);
    let wrongly = attempt.calls.iter().filter(|call| {
        let is_touched = touched.is_some_and(|touched| touched <= call.ended);
        call.result == CallResult::Rejected && call.ended < may_run_out && !is_touched
    });
    let description = format!("{id} was rejected although nothing was done with its messages");
    wrongly
        .map(|call| RuleFinding::new(description.clone(), [attempt.calls[0].call, call.call]))
        .collect()
}

/// After a repetition a message was handed out again before its timeout, which had been started
/// anew.
fn shown(id: &str, attempt: &Attempt, facts: &QueueHistory, slack: Duration) -> Vec<RuleFinding> {
    let mut found = Vec::new();
    for repeat in attempt.repeats.values().flatten() {
        let changes = facts.changes.iter();
        let mut changes = changes.filter(|change| change.message_id == repeat.message_id);
        let next = facts.deliveries.iter().find(|delivery| {
            delivery.message_id == repeat.message_id && delivery.count == repeat.count + 1
        });
        if let Some(next) = next
            && next.ended + slack < repeat.began + repeat.visibility.min
            && changes.all(|change| change.result == CallResult::Rejected)
        {
            let description =
                format!("{:?} was shown to others although {id} was repeated", repeat.body);
            found.push(RuleFinding::new(description, [repeat.call, next.call]));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;

    /// A call under the id `one`, with these messages.
    fn call(
        facts: &mut QueueHistory,
        ms: std::ops::Range<u64>,
        bodies: &[&str],
        result: CallResult,
    ) {
        let attempt = Some("one".to_owned());
        story::empty(facts, ms.clone());
        let receive = facts.receives.last_mut().expect("it was just made");
        (receive.attempt, receive.result, receive.messages) =
            (attempt.clone(), result, bodies.len());
        let number = receive.call;
        let known = facts.deliveries.len();
        story::delivered(facts, ms, bodies);
        let mut new = facts.deliveries.split_off(known);
        for delivery in &mut new {
            (delivery.call, delivery.count, delivery.attempt) = (number, 1, attempt.clone());
            delivery.receipt = format!("receipt-{}", delivery.body);
        }
        if facts.deliveries.iter().any(|known| known.attempt == attempt) {
            facts.repeats.extend(new);
        } else {
            facts.deliveries.extend(new);
        }
    }

    fn two() -> QueueHistory {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2)]);
        call(&mut facts, 10..20, &["a", "b"], CallResult::Done);
        facts
    }

    #[test]
    fn the_same_again_is_right_and_anything_else_is_not() {
        let mut facts = two();
        call(&mut facts, 30..40, &["a", "b"], CallResult::Done);
        assert_eq!(found(check, &facts), [""; 0]);
        call(&mut facts, 50..60, &["a"], CallResult::Done);
        assert_eq!(found(check, &facts).len(), 1, "less");
        let mut facts = two();
        call(&mut facts, 30..40, &["a", "b"], CallResult::Done);
        facts.repeats[0].receipt = "another".to_owned();
        assert_eq!(found(check, &facts).len(), 1, "another handle");
        let mut facts = two();
        call(&mut facts, 30..40, &[], CallResult::Done);
        assert_eq!(found(check, &facts).len(), 1, "nothing");
    }

    #[test]
    fn a_rejection_has_a_reason() {
        let mut facts = two();
        call(&mut facts, 30..40, &[], CallResult::Rejected);
        assert_eq!(found(check, &facts).len(), 1);
        story::deleted(&mut facts, "b", 35..36);
        assert_eq!(found(check, &facts), [""; 0], "it was deleted");
        facts.deletes.clear();
        facts.receives[1].ended = Duration::from_millis(10 + story::VISIBILITY_MS);
        assert_eq!(found(check, &facts), [""; 0], "it may have run out");
    }

    #[test]
    fn a_repetition_starts_the_timeout_anew() {
        let mut facts = two();
        call(&mut facts, 50..60, &["a", "b"], CallResult::Done);
        story::delivered(&mut facts, 100..120, &["a"]);
        assert_eq!(found(check, &facts).len(), 1);
        facts.deliveries[2].ended = Duration::from_millis(50 + story::VISIBILITY_MS);
        assert_eq!(found(check, &facts), [""; 0]);
    }
}
