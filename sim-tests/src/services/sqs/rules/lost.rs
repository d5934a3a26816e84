//! Every acknowledged message is received. Nothing is received that was not sent to the queue or
//! published to one of its topics.
//!
//! A write is acknowledged once it is on disk on a majority (`README.md`). Messages that may have
//! been purged, and those of a deleted queue, are exempt. A message may be missing after its
//! retention period. It counts as lost if the queue reported being empty before then.

use std::collections::BTreeSet;

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, QueueHistory, SendFact};

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    let all = || facts.deliveries.iter().chain(&facts.repeats);
    let received: BTreeSet<&str> = all().map(|d| d.message_id.as_str()).collect();
    let sent: BTreeSet<&str> = facts.sends.iter().map(|s| s.body.as_str()).collect();
    let may_be_purged = |send: &SendFact| {
        let mut purges = facts.purges.iter().filter(|purge| purge.result != CallResult::Rejected);
        purges.any(|purge| send.began <= purge.ended || purge.result == CallResult::Unknown)
    };
    let end = facts.receives.iter().map(|receive| receive.ended).max();
    let must_be_received = |send: &SendFact| {
        let expires = (send.began + facts.retention.min).saturating_sub(allowance.clock_slack);
        let mut emptied = facts.emptied.iter();
        end.is_none_or(|end| end < expires)
            || emptied.any(|(began, ended)| *began > send.ended && *ended < expires)
    };
    let lost = facts
        .acknowledged()
        .into_iter()
        .filter(|(id, send)| !facts.deleted && !received.contains(id) && !may_be_purged(send))
        .filter(|(_, send)| must_be_received(send))
        .map(|(_, send)| {
            RuleFinding::new(
                format!("{:?} was acknowledged and never received", send.body),
                [send.call],
            )
        });
    let published = |text: &str| facts.published.as_ref().is_some_and(|all| all.contains(text));
    let invented = all()
        .filter(|delivery| !sent.contains(delivery.body.as_str()) && !published(&delivery.body))
        .map(|delivery| {
            RuleFinding::new(
                format!("{:?} was never sent to this queue", delivery.body),
                [delivery.call],
            )
        });
    lost.chain(invented).collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn an_acknowledged_message_is_missing() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2)]);
        story::delivered(&mut facts, 0..1, &["a"]);
        assert!(found(check, &facts)[0].contains("\"b\""));
    }

    #[test]
    fn what_ran_out_may_be_missing_but_not_before() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        let ms = std::time::Duration::from_millis;
        facts.retention = crate::services::sqs::facts::TimeBounds::of(ms(1_000));
        story::empty(&mut facts, 2_000..2_001);
        assert_eq!(found(check, &facts), [""; 0]);
        facts.emptied.push((ms(500), ms(501)));
        assert_eq!(found(check, &facts).len(), 1);
    }

    #[test]
    fn a_message_of_unknown_fate_may_be_missing() {
        let facts = story::unknown("a");
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn a_message_came_from_nowhere() {
        let mut facts = story::sent(&[]);
        story::delivered(&mut facts, 0..1, &["ghost"]);
        assert!(found(check, &facts)[0].contains("never sent"));
    }

    #[test]
    fn a_message_came_from_a_topic() {
        let mut facts = story::sent(&[]);
        story::delivered(&mut facts, 0..1, &["a"]);
        facts.published = Some(["a".to_owned()].into());
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn only_what_was_sent_before_a_purge_may_be_missing() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        story::purged(&mut facts, 5..6);
        assert_eq!(found(check, &facts), [""; 0]);
        facts.sends[0].began = std::time::Duration::from_millis(7);
        assert_eq!(found(check, &facts).len(), 1);
    }
}
