//! A receive returns at most as many messages as it asks for (SQS: "never returns more messages
//! than this value"). This holds even if earlier tries received other messages. FIFO attempts are
//! the exception: a retry gets the first try's messages, however many it asks for.

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::QueueHistory;

pub(super) fn check(facts: &QueueHistory, _: &RuleAllowance) -> Vec<RuleFinding> {
    let receives = facts.receives.iter();
    let excessive =
        receives.filter(|receive| receive.messages > receive.wanted && receive.attempt.is_none());
    excessive
        .map(|receive| {
            let (wanted, messages) = (receive.wanted, receive.messages);
            let description = format!("{messages} messages came, and {wanted} were asked for");
            RuleFinding::new(description, [receive.call])
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn more_than_was_asked_for_is_noticed() {
        let mut facts = story::sent(&[]);
        story::empty(&mut facts, 0..10);
        facts.receives[0].wanted = 2;
        for (messages, findings) in [(2, 0), (3, 1)] {
            facts.receives[0].messages = messages;
            assert_eq!(found(check, &facts).len(), findings);
        }
    }
}
