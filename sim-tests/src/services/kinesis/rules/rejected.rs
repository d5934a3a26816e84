//! Valid calls are not rejected. Workloads make no invalid calls, so their history must explain
//! every rejection.

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::StreamFacts;

/// Operations, and their errors that have a reason in what workloads do.
const REASONABLE: &[(&str, &str)] = &[
    // A call before this one was done after all.
    ("CreateStream", "ResourceInUseException"),
    ("RegisterStreamConsumer", "ResourceInUseException"),
    // Shards change already, or have changed since the client saw them.
    ("SplitShard", "ResourceInUseException"),
    ("SplitShard", "InvalidArgumentException"),
    ("MergeShards", "ResourceInUseException"),
    ("MergeShards", "InvalidArgumentException"),
    // A subscription counts for five seconds, even if its connection has broken.
    ("SubscribeToShard", "ResourceInUseException"),
    // The shard lost its leader after the first event. Before it, the status is 503.
    ("SubscribeToShard", "ServiceUnavailable"),
    // The bucket has lied several times in a row.
    ("SubscribeToShard", "DataDamaged"),
    // An idempotent producer repeats an old call.
    ("PutRecords", "ProducerSequencePassedException"),
    // It was kept for more than five minutes.
    ("GetRecords", "ExpiredIteratorException"),
];

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let strange = facts.rejections.iter().filter(|rejection| {
        let mut reasonable = REASONABLE.iter();
        !reasonable.any(|(operation, code)| {
            rejection.operation == *operation && rejection.code.contains(code)
        })
    });
    strange
        .map(|rejection| {
            let description =
                format!("{} was rejected with {}", rejection.operation, rejection.code);
            RuleFinding::new(description, [rejection.call])
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;
    use crate::services::kinesis::facts::RejectedCall;

    #[test]
    fn only_strange_rejections_are_noticed() {
        let mut facts = story::put(&[]);
        for operation in ["SplitShard", "PutRecord"] {
            facts.rejections.push(RejectedCall {
                call: 0,
                operation,
                code: "ResourceInUseException".to_owned(),
            });
        }
        let description = "PutRecord was rejected with ResourceInUseException";
        assert_eq!(found(check, &facts), [description]);
    }
}
