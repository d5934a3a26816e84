//! FIFO: while a message is in flight, no other call receives a later message of its group
//! (recorded on AWS).
//!
//! A message counts as in flight from the end of the call that received it. That lasts until a
//! delete begins or the timeout expires, measured from the call's start. One reply may contain
//! several messages of a group.
//!
//! Earlier messages may be received.

use std::collections::BTreeMap;
use std::time::Duration;

use super::timeout::VisibilityChanges;
use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, DeliveryFact, QueueHistory};

/// No run is that long.
const SHORT_RETENTION: Duration = Duration::from_secs(3_600);

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    find(facts, allowance, |holder, delivery| holder.ended < delivery.began)
}

/// Also compares receives that overlap. Consumers must not change visibility timeouts.
pub(super) fn check_overlapping(
    facts: &QueueHistory,
    allowance: &RuleAllowance,
) -> Vec<RuleFinding> {
    find(facts, allowance, |_, _| true)
}

/// `precedes` says whether a delivery whose reply came first counts as the earlier one.
fn find(
    facts: &QueueHistory,
    allowance: &RuleAllowance,
    precedes: fn(&DeliveryFact, &DeliveryFact) -> bool,
) -> Vec<RuleFinding> {
    let standard = facts.sends.iter().all(|send| send.sequence.is_none());
    if standard || !facts.purges.is_empty() || facts.retention.min < SHORT_RETENTION {
        // Groups of standard queues lock nothing; what a purge or its age took away, neither.
        return Vec::new();
    }
    let changes = VisibilityChanges::of(facts, allowance);
    let acknowledged = facts.acknowledged();
    let place = |delivery: &DeliveryFact| acknowledged.get(delivery.message_id.as_str())?.sequence;
    let mut deletes: BTreeMap<&str, Vec<Duration>> = BTreeMap::new();
    for delete in facts.deletes.iter().filter(|delete| delete.result != CallResult::Rejected) {
        deletes.entry(&delete.message_id).or_default().push(delete.began);
    }
    let surely_locked = |holder: &DeliveryFact, at: Duration| {
        let began = deletes.get(holder.message_id.as_str());
        let being_deleted = began.is_some_and(|began| began.iter().any(|b| *b <= at));
        !being_deleted && at + allowance.clock_slack < changes.free_from(holder)
    };

    let mut groups: BTreeMap<&str, Vec<&DeliveryFact>> = BTreeMap::new();
    let mut found = Vec::new();
    for delivery in &facts.deliveries {
        let Some(group) = delivery.group.as_deref() else {
            continue;
        };
        let earlier = groups.entry(group).or_default();
        let holder = earlier.iter().find(|holder| {
            holder.call != delivery.call
                && precedes(holder, delivery)
                && matches!((place(holder), place(delivery)), (Some(first), Some(then)) if first < then)
                && surely_locked(holder, delivery.ended)
        });
        if let Some(holder) = holder {
            let description =
                format!("{:?} locks {group} while {:?} is received", holder.body, delivery.body);
            found.push(RuleFinding::new(description, [holder.call, delivery.call]));
        }
        // Whoever has begun to be free by now stays so.
        earlier.retain(|holder| {
            surely_locked(holder, delivery.began.saturating_sub(allowance.clock_slack))
        });
        earlier.push(delivery);
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::{QueueHistory, check, check_overlapping};

    fn two() -> QueueHistory {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2)]);
        story::delivered(&mut facts, 10..20, &["a"]);
        facts
    }

    #[test]
    fn the_next_message_came_too_early() {
        let mut facts = two();
        story::delivered(&mut facts, 30..40, &["b"]);
        story::deleted(&mut facts, "a", 50..60);
        assert_eq!(found(check, &facts).len(), 1);
    }

    #[test]
    fn overlapping_receives_count_only_on_request() {
        let mut facts = two();
        story::delivered(&mut facts, 15..40, &["b"]);
        assert_eq!((found(check, &facts).len(), found(check_overlapping, &facts).len()), (0, 1));
    }

    #[test]
    fn a_delete_frees_the_group() {
        let mut facts = two();
        story::deleted(&mut facts, "a", 25..35);
        story::delivered(&mut facts, 30..40, &["b"]);
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn the_timeout_frees_the_group() {
        let mut facts = two();
        story::delivered(&mut facts, 100..115, &["a", "b"]);
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn a_partly_deleted_reply_still_locks() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2), ("c", "g", 3)]);
        story::delivered(&mut facts, 10..20, &["a", "b"]);
        story::deleted(&mut facts, "a", 21..22);
        story::delivered(&mut facts, 30..40, &["c"]);
        assert_eq!(found(check, &facts).len(), 1);
    }

    #[test]
    fn what_is_before_a_message_in_flight_may_come() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2), ("c", "g", 3)]);
        story::delivered(&mut facts, 10..20, &["a", "b"]);
        story::changed(&mut facts, "b", 30..31, 1_000);
        story::delivered(&mut facts, 150..160, &["a"]);
        assert_eq!(found(check, &facts), [""; 0]);
        story::delivered(&mut facts, 400..410, &["c"]);
        assert_eq!(found(check, &facts).len(), 1);
    }

    #[test]
    fn other_groups_are_free() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "h", 1)]);
        story::delivered(&mut facts, 10..20, &["a"]);
        story::delivered(&mut facts, 30..40, &["b"]);
        assert_eq!(found(check, &facts), [""; 0]);
    }
}
