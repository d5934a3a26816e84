//! Short histories written by hand. Message ids are `id-` and the body; times are in milliseconds.

use std::ops::Range;
use std::time::Duration;

use super::{QueueRule, RuleAllowance};
use crate::services::sqs::facts::{
    CallResult, DeleteFact, DeliveryFact, PurgeFact, QueueHistory, ReceiveFact, SendFact,
    TimeBounds, VisibilityFact,
};

/// The visibility timeout of these histories.
pub(super) const VISIBILITY_MS: u64 = 100;

/// The sentences that a rule finds.
pub(super) fn found(rule: QueueRule, facts: &QueueHistory) -> Vec<String> {
    let allowance = RuleAllowance::default();
    rule(facts, &allowance).into_iter().map(|finding| finding.description).collect()
}

/// A history in which these messages were sent and acknowledged: body, group, sequence number.
pub(in crate::services) fn sent(messages: &[(&str, &str, u128)]) -> QueueHistory {
    let sends = messages.iter().enumerate();
    QueueHistory {
        sends: sends
            .map(|(call, (body, group, sequence))| SendFact {
                call,
                body: (*body).to_owned(),
                group: Some((*group).to_owned()),
                deduplication: None,
                delay: None,
                began: Duration::ZERO,
                ended: Duration::ZERO,
                result: CallResult::Done,
                message_id: format!("id-{body}"),
                sequence: Some(*sequence),
            })
            .collect(),
        visibility: TimeBounds::of(Duration::from_millis(VISIBILITY_MS)),
        retention: TimeBounds::of(Duration::from_secs(100_000)),
        ..QueueHistory::default()
    }
}

/// A history in which one message was sent, and nobody knows what became of it.
pub(super) fn unknown(body: &str) -> QueueHistory {
    let mut facts = sent(&[(body, "g", 1)]);
    facts.sends[0].result = CallResult::Unknown;
    facts
}

/// One call received these bodies, in the groups that they were sent to.
pub(in crate::services) fn delivered(facts: &mut QueueHistory, ms: Range<u64>, bodies: &[&str]) {
    let call = 1_000 + facts.deliveries.len();
    for body in bodies {
        let count = 1 + facts.deliveries.iter().filter(|d| d.body == *body).count() as u64;
        let send = facts.sends.iter().find(|send| send.body == *body);
        facts.deliveries.push(DeliveryFact {
            call,
            body: (*body).to_owned(),
            message_id: format!("id-{body}"),
            receipt: format!("receipt-{call}-{body}"),
            group: send.and_then(|send| send.group.clone()),
            count,
            began: Duration::from_millis(ms.start),
            ended: Duration::from_millis(ms.end),
            visibility: facts.visibility,
            attempt: None,
        });
    }
}

/// One call received nothing.
pub(super) fn empty(facts: &mut QueueHistory, ms: Range<u64>) {
    facts.receives.push(ReceiveFact {
        call: 5_000 + facts.receives.len(),
        began: Duration::from_millis(ms.start),
        ended: Duration::from_millis(ms.end),
        attempts: 1,
        result: CallResult::Done,
        wanted: 1,
        messages: 0,
        attempt: None,
    });
}

/// The message of this body was deleted with success.
pub(super) fn deleted(facts: &mut QueueHistory, body: &str, ms: Range<u64>) {
    facts.deletes.push(DeleteFact {
        call: 2_000 + facts.deletes.len(),
        message_id: format!("id-{body}"),
        began: Duration::from_millis(ms.start),
        ended: Duration::from_millis(ms.end),
        result: CallResult::Done,
    });
}

/// Its visibility was changed, with the handle of its last delivery so far.
pub(super) fn changed(facts: &mut QueueHistory, body: &str, ms: Range<u64>, visibility_ms: u64) {
    let held = facts.deliveries.iter().rfind(|delivery| delivery.body == body);
    let receipt = held.map(|delivery| delivery.receipt.clone());
    facts.changes.push(VisibilityFact {
        receipt: receipt.unwrap_or_default(),
        call: 3_000 + facts.changes.len(),
        message_id: format!("id-{body}"),
        visibility: Duration::from_millis(visibility_ms),
        began: Duration::from_millis(ms.start),
        ended: Duration::from_millis(ms.end),
        result: CallResult::Done,
    });
}

/// The queue was purged.
pub(super) fn purged(facts: &mut QueueHistory, ms: Range<u64>) {
    facts.purges.push(PurgeFact {
        call: 4_000 + facts.purges.len(),
        began: Duration::from_millis(ms.start),
        ended: Duration::from_millis(ms.end),
        result: CallResult::Done,
    });
}
