//! A message in any state is gone once it reaches the queue's retention period (SQS:
//! MessageRetentionPeriod, counted from SentTimestamp). The rule about lost messages checks that it
//! is not gone earlier.

use super::{ROUNDING, RuleAllowance, RuleFinding};
use crate::services::sqs::facts::QueueHistory;

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    let acknowledged = facts.acknowledged();
    let late = facts.deliveries.iter().filter_map(|delivery| {
        let send = acknowledged.get(delivery.message_id.as_str())?;
        let gone = send.ended + facts.retention.max + allowance.clock_slack + ROUNDING;
        let description = format!("{:?} was received after its retention", delivery.body);
        (delivery.began > gone).then(|| RuleFinding::new(description, [send.call, delivery.call]))
    });
    late.collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;
    use crate::services::sqs::facts::TimeBounds;

    #[test]
    fn a_message_was_kept_too_long() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        facts.retention = TimeBounds::of(std::time::Duration::from_secs(60));
        story::delivered(&mut facts, 59_000..61_000, &["a"]);
        assert_eq!(found(check, &facts), [""; 0], "it may have looked before");
        story::delivered(&mut facts, 61_000..61_001, &["a"]);
        assert_eq!(found(check, &facts).len(), 1);
    }
}
