//! An in-flight message is not delivered again before its visibility timeout has passed or was
//! shortened (SQS: visibility timeout).
//!
//! A message's receive count orders its deliveries. The first happened no earlier than its call
//! began, and the second no later than its call ended. A gap shorter than the timeout is a
//! violation. Leaders on different nodes stamp the times, so this also catches a failover that
//! forgets in-flight messages.
//!
//! A standard queue accepts any delivery's handle for a visibility change, even after the timeout
//! (recorded on AWS). There, a change sets the time of visibility only if it certainly took effect
//! before something else had ended.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{ROUNDING, RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, DeliveryFact, QueueHistory, VisibilityFact};

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    let changes = VisibilityChanges::of(facts, allowance);
    let mut deliveries: Vec<&DeliveryFact> = facts.deliveries.iter().collect();
    deliveries.sort_by_key(|delivery| delivery.count);
    let mut last: BTreeMap<&str, &DeliveryFact> = BTreeMap::new();
    let mut found = Vec::new();
    for delivery in deliveries {
        if let Some(before) = last.insert(&delivery.message_id, delivery) {
            if before.count == delivery.count {
                let description = format!(
                    "{:?} was handed out twice as number {}",
                    delivery.body, delivery.count
                );
                found.push(RuleFinding::new(description, [before.call, delivery.call]));
                continue;
            }
            let free = changes.free_from(before);
            if delivery.ended + ROUNDING + allowance.clock_slack < free {
                let description = format!(
                    "{:?} was received before its timeout, {free:?} at the soonest",
                    delivery.body
                );
                found.push(RuleFinding::new(description, [before.call, delivery.call]));
            }
        }
    }
    found
}

/// Changes of visibility that may have been done, by message.
pub(super) struct VisibilityChanges<'a> {
    by_message: BTreeMap<&'a str, Vec<&'a VisibilityFact>>,
    /// How far clocks may differ; on FIFO queues it does not matter: a handle is good only as long
    /// as its message was not received again.
    slack: Option<Duration>,
}

impl<'a> VisibilityChanges<'a> {
    pub(super) fn of(facts: &'a QueueHistory, allowance: &RuleAllowance) -> VisibilityChanges<'a> {
        let mut all: BTreeMap<&str, Vec<&VisibilityFact>> = BTreeMap::new();
        for change in facts.changes.iter().filter(|change| change.result != CallResult::Rejected) {
            all.entry(&change.message_id).or_default().push(change);
        }
        VisibilityChanges {
            by_message: all,
            slack: (!facts.is_fifo()).then_some(allowance.clock_slack + ROUNDING),
        }
    }

    /// Until when the message is surely not visible again after this delivery, unless it is
    /// deleted.
    pub(super) fn free_from(&self, delivery: &DeliveryFact) -> Duration {
        let changes = self.by_message.get(delivery.message_id.as_str());
        let changes = changes.into_iter().flatten();
        // A change that was done with this delivery's handle has replaced what was before, if it
        // began after the end of that call and before the next delivery.
        let done = changes.clone().filter(|change| {
            change.result == CallResult::Done && change.receipt == delivery.receipt
        });
        let replaced = |ended: Duration, free: Duration| {
            let mut later = done.clone().filter(|change| change.began > ended);
            later.any(|change| self.slack.is_none_or(|slack| change.ended + slack < free))
        };
        let ends = changes.filter_map(|change| {
            let free = change.began.max(delivery.began) + change.visibility;
            let counts = change.result == CallResult::Unknown
                || change.ended >= delivery.began && !replaced(change.ended, free);
            counts.then_some(free)
        });
        let own = delivery.began + delivery.visibility.min;
        let own = (!replaced(delivery.ended, own)).then_some(own);
        ends.chain(own).min().unwrap_or_default()
    }

    /// From when on the message surely is visible again after this delivery, if it is there at all
    /// and was not delivered again before `until`; never, if nobody knows.
    pub(super) fn surely_free_from(
        &self,
        delivery: &DeliveryFact,
        until: Duration,
    ) -> Option<Duration> {
        let changes = self.by_message.get(delivery.message_id.as_str()).into_iter().flatten();
        let mut ends = delivery.ended + delivery.visibility.max;
        for change in changes.filter(|change| change.began <= until) {
            if change.result == CallResult::Unknown {
                return None;
            }
            ends = ends.max(change.ended + change.visibility);
        }
        Some(ends)
    }
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, VISIBILITY_MS, found};
    use super::check;

    #[test]
    fn a_message_in_flight_was_shown_again() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        story::delivered(&mut facts, 10..20, &["a"]);
        story::delivered(&mut facts, 50..60, &["a"]);
        assert_eq!(found(check, &facts).len(), 1);
        story::changed(&mut facts, "a", 30..31, 0);
        assert_eq!(found(check, &facts), [""; 0], "somebody gave it back");
    }

    #[test]
    fn after_the_timeout_it_may_be() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        story::delivered(&mut facts, 10..20, &["a"]);
        story::delivered(&mut facts, 15..(11 + VISIBILITY_MS), &["a"]);
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn an_extension_holds() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        story::delivered(&mut facts, 10..20, &["a"]);
        story::changed(&mut facts, "a", 30..31, 3 * VISIBILITY_MS);
        story::delivered(&mut facts, 150..(30 + 3 * VISIBILITY_MS - 3), &["a"]);
        assert_eq!(found(check, &facts).len(), 1);
        facts.changes[0].ended = facts.deliveries[0].ended;
        facts.changes[0].began = facts.deliveries[0].began;
        assert_eq!(found(check, &facts), [""; 0], "it may have come before the delivery");
    }

    /// The handle of a standard queue's message is good forever.
    #[test]
    fn a_late_extension_says_nothing_on_a_standard_queue() {
        let case = |fifo: bool| {
            let mut facts = story::sent(&[("a", "g", 1)]);
            facts.sends[0].sequence = fifo.then_some(1);
            story::delivered(&mut facts, 10..20, &["a"]);
            story::changed(&mut facts, "a", 130..131, 3 * VISIBILITY_MS);
            story::delivered(&mut facts, 115..125, &["a"]);
            found(check, &facts).len()
        };
        assert_eq!((case(true), case(false)), (1, 0));
    }

    #[test]
    fn one_reply_does_not_hold_a_message_twice() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        story::delivered(&mut facts, 10..20, &["a", "a"]);
        assert_eq!(found(check, &facts).len(), 1);
    }
}
