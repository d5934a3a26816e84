//! On a standard queue with message groups, no other tenant gets more than 11 of 100 deliveries
//! while a quiet tenant's message waits (SQS: fair queues; `raft/machine/src/queue/fair.rs`).
//!
//! A message is quiet if it has no group, or is the only one in its group. A tenant with more than
//! ten of the last 100 deliveries is noisy, and is served after it. So a tenant can get at most 11
//! of any 100 or fewer consecutive deliveries.
//!
//! The rule counts deliveries whose calls fall between the message's acknowledgement and the start
//! of the receive that returned it. The upper bound on deliveries in that time is all known ones,
//! plus ten for each attempt with an unknown result.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, DeliveryFact, QueueHistory};

/// What a tenant gets of a row of deliveries before it is noisy.
const SHARE: usize = 11;
const ROW: usize = 100;
/// SQS's limit of messages in one receive.
const MESSAGES_MAX: usize = 10;

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    let has_groups = facts.sends.iter().any(|send| send.group.is_some());
    if allowance.partitioned || facts.is_fifo() || !has_groups || !facts.purges.is_empty() {
        return Vec::new();
    }
    let mut sizes: BTreeMap<&str, usize> = BTreeMap::new();
    for group in facts.sends.iter().filter_map(|send| send.group.as_deref()) {
        *sizes.entry(group).or_default() += 1;
    }
    let acknowledged = facts.acknowledged();
    let mut found = Vec::new();
    for delivery in facts.deliveries.iter().filter(|delivery| delivery.count == 1) {
        let Some(send) = acknowledged.get(delivery.message_id.as_str()) else {
            continue;
        };
        let is_quiet = send.group.as_deref().is_none_or(|group| sizes[group] == 1);
        let has_delay = !facts.delay(send, delivery.ended).max.is_zero();
        if !is_quiet || has_delay {
            continue;
        }
        let rows = deliveries_max(facts, send.ended, delivery.began).div_ceil(ROW);
        for (tenant, got) in between(facts, send.ended, delivery.began) {
            if got.len() > SHARE * rows {
                let description =
                    format!("{:?} waited while {tenant} got {} messages", send.body, got.len());
                let calls = got.iter().map(|delivery| delivery.call);
                found.push(RuleFinding::new(
                    description,
                    [send.call, delivery.call].into_iter().chain(calls),
                ));
            }
        }
    }
    found
}

/// What each tenant surely got between two moments.
fn between(
    facts: &QueueHistory,
    from: Duration,
    to: Duration,
) -> BTreeMap<&str, Vec<&DeliveryFact>> {
    let mut all: BTreeMap<&str, Vec<&DeliveryFact>> = BTreeMap::new();
    let within = facts.deliveries.iter();
    for delivery in within.filter(|delivery| delivery.began > from && delivery.ended < to) {
        if let Some(tenant) = delivery.group.as_deref() {
            all.entry(tenant).or_default().push(delivery);
        }
    }
    all
}

/// How many deliveries there can have been between two moments.
fn deliveries_max(facts: &QueueHistory, from: Duration, to: Duration) -> usize {
    let receives = facts.receives.iter().filter(|receive| receive.began < to);
    let counts = receives.map(|receive| match receive.result {
        CallResult::Done if receive.ended <= from => 0,
        CallResult::Done if receive.attempts == 1 => receive.messages,
        CallResult::Rejected => 0,
        // It may also be done late.
        CallResult::Done | CallResult::Unknown => receive.attempts * MESSAGES_MAX,
    });
    counts.sum()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;

    /// One loud tenant, of whom so many messages are received before the only one of another
    /// tenant.
    fn waits(messages: usize) -> QueueHistory {
        let bodies: Vec<String> = (0..messages).map(|number| format!("m{number}")).collect();
        let mut sends: Vec<(&str, &str, u128)> =
            bodies.iter().map(|body| (body.as_str(), "loud", 0)).collect();
        sends.push(("q", "quiet", 0));
        let mut facts = story::sent(&sends);
        facts.sends.iter_mut().for_each(|send| send.sequence = None);
        for (number, body) in bodies.iter().enumerate() {
            let began = 10 + 10 * number as u64;
            story::delivered(&mut facts, began..began + 5, &[body]);
            story::empty(&mut facts, began..began + 5);
            facts.receives[number].messages = 1;
        }
        story::delivered(&mut facts, 90_000..90_001, &["q"]);
        facts
    }

    #[test]
    fn eleven_of_a_hundred_may_be_anybodys() {
        assert_eq!(found(check, &waits(11)), [""; 0]);
        assert_eq!(found(check, &waits(12)).len(), 1);
    }

    #[test]
    fn what_others_may_have_got_counts() {
        let mut facts = waits(12);
        for number in 0..10 {
            story::empty(&mut facts, 10 * number..5 + 10 * number);
            facts.receives[12 + number as usize].result = CallResult::Unknown;
        }
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn a_tenant_with_more_messages_may_be_noisy_itself() {
        let mut facts = waits(12);
        let more = facts.sends[12].clone();
        facts.sends.push(more);
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn the_order_of_a_fifo_queue_is_another_matter() {
        let mut facts = waits(12);
        facts.sends.iter_mut().for_each(|send| send.sequence = Some(1));
        assert_eq!(found(check, &facts), [""; 0]);
    }
}
