//! A FIFO queue is linearizable: each call appears to take effect at one moment between its start
//! and its end (Herlihy and Wing, 1990).
//!
//! The check needs no search. With distinct values, a queue's history is linearizable if and only
//! if it has none of four patterns (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented
//! linearizability proofs", 2013). Each involves only two or three intervals, however long the
//! history is:
//!
//! - A value is dequeued but was never enqueued: rule `lost`.
//! - A value is dequeued twice: rules `timeout`, `deleted` and `doubled`, because a delivery takes
//!   a message only temporarily.
//! - A receive finds nothing although a value was present throughout: rule `empty`.
//! - Two values are enqueued in one order and dequeued in the opposite order: this rule. A first
//!   delivery counts as the dequeue, and each group is a separate queue.
//!
//! An exhaustive search over short windows would find nothing more. It would also have to leave
//! open when timeouts end, which `empty` knows.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{DeliveryFact, QueueHistory, SendFact};

/// A message that was sent once, and its deliveries.
struct Taken<'a> {
    send: &'a SendFact,
    /// The one that ended first: it was taken by then.
    by: &'a DeliveryFact,
    /// When it was taken at the soonest, if the first delivery is known.
    from: Option<&'a DeliveryFact>,
}

pub(super) fn check(facts: &QueueHistory, _: &RuleAllowance) -> Vec<RuleFinding> {
    if !facts.is_fifo() {
        return Vec::new();
    }
    let repeated = facts.repeated();
    let acknowledged = facts.acknowledged();
    let mut groups: BTreeMap<&str, BTreeMap<&str, Taken>> = BTreeMap::new();
    for delivery in &facts.deliveries {
        let Some(send) = acknowledged.get(delivery.message_id.as_str()) else {
            continue;
        };
        let Some(group) =
            send.group.as_deref().filter(|_| !QueueHistory::sent_again(&repeated, send))
        else {
            continue;
        };
        let taken = groups.entry(group).or_default();
        let taken =
            taken.entry(&delivery.message_id).or_insert(Taken { send, by: delivery, from: None });
        // With an attempt id it may be the repetition of a receive that took it before.
        if delivery.count == 1 && delivery.attempt.is_none() {
            taken.from = Some(delivery);
        }
    }
    groups.into_values().flat_map(|taken| of_group(taken.into_values().collect())).collect()
}

/// Goes through the messages from the last sent to the first, with the one in mind that was taken
/// first of all that were surely sent later.
fn of_group(mut taken: Vec<Taken>) -> Vec<RuleFinding> {
    let mut later: Vec<(Duration, usize)> =
        taken.iter().enumerate().map(|(place, taken)| (taken.send.began, place)).collect();
    later.sort_unstable();
    let mut order: Vec<usize> = (0..taken.len()).collect();
    order.sort_by_key(|place| std::cmp::Reverse(taken[*place].send.ended));
    let mut first: Option<usize> = None;
    let mut found = Vec::new();
    for place in order {
        let one = &taken[place];
        while let Some((_, other)) = later.pop_if(|(began, _)| *began > one.send.ended) {
            if first.is_none_or(|first| taken[other].by.ended < taken[first].by.ended) {
                first = Some(other);
            }
        }
        let (Some(from), Some(two)) = (one.from, first.map(|first| &taken[first])) else {
            continue;
        };
        if two.by.ended < from.began {
            let description = format!(
                "{:?} was sent before {:?} and received after it",
                one.send.body, two.send.body
            );
            found.push(RuleFinding::new(
                description,
                [one.send.call, two.send.call, two.by.call, from.call],
            ));
        }
    }
    taken.clear();
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;

    fn two() -> QueueHistory {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2), ("c", "g", 3)]);
        for (place, send) in facts.sends.iter_mut().enumerate() {
            send.began = Duration::from_millis(10 * place as u64);
            send.ended = send.began + Duration::from_millis(5);
        }
        facts
    }

    #[test]
    fn a_later_message_was_received_before() {
        let mut facts = two();
        story::delivered(&mut facts, 100..110, &["c"]);
        story::delivered(&mut facts, 111..120, &["a"]);
        assert_eq!(found(check, &facts).len(), 1);
        facts.deliveries[1].count = 2;
        assert_eq!(found(check, &facts), [""; 0], "its first delivery is not known");
    }

    #[test]
    fn what_overlaps_has_no_order() {
        let mut facts = two();
        story::delivered(&mut facts, 100..110, &["b"]);
        story::delivered(&mut facts, 105..120, &["a"]);
        assert_eq!(found(check, &facts), [""; 0]);
        let mut facts = two();
        facts.sends[0].ended = facts.sends[1].began;
        story::delivered(&mut facts, 100..110, &["b"]);
        story::delivered(&mut facts, 111..120, &["a"]);
        assert_eq!(found(check, &facts), [""; 0]);
    }
}
