//! Valid calls are not rejected. Workloads make no invalid calls, so their history must explain
//! every rejection. Examples are an expired handle, or a purge too soon after another.

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::QueueHistory;

/// Errors that have a reason in what workloads do.
const REASONABLE: &[&str] = &[
    // A message that timed out, or was deleted or purged, meanwhile.
    "ReceiptHandleIsInvalid",
    "MessageNotInflight",
    "InvalidParameterValue",
    "PurgeQueueInProgress",
    "QueueDeletedRecently",
    "QueueDoesNotExist",
];

pub(super) fn check(facts: &QueueHistory, _: &RuleAllowance) -> Vec<RuleFinding> {
    let strange = facts
        .rejections
        .iter()
        .filter(|(_, code)| !REASONABLE.iter().any(|reasonable| code.contains(reasonable)));
    strange.map(|(call, code)| RuleFinding::new(format!("rejected with {code}"), [*call])).collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn only_strange_rejections_are_noticed() {
        let mut facts = story::sent(&[]);
        facts.rejections.push((0, "com.amazonaws.sqs#MessageNotInflight".to_owned()));
        assert_eq!(found(check, &facts), [""; 0]);
        facts.rejections.push((1, "com.amazonaws.sqs#UnsupportedOperation".to_owned()));
        assert_eq!(found(check, &facts).len(), 1);
    }
}
