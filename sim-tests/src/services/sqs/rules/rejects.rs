//! Nothing is acknowledged after most nodes have lost their disks (`README.md`: a write is
//! acknowledged once it is on disk on a majority; `node/README.md`: a cluster is bootstrapped
//! once).

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, QueueHistory};

pub(super) fn check(facts: &QueueHistory, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    let Some(majority_loss) = allowance.majority_loss else {
        return Vec::new();
    };
    let sends = facts.sends.iter().map(|send| (send.call, send.began, send.result));
    let deletes = facts.deletes.iter().map(|delete| (delete.call, delete.began, delete.result));
    let changes = facts.changes.iter().map(|change| (change.call, change.began, change.result));
    let lies = sends.chain(deletes).chain(changes);
    lies.filter(|(_, began, result)| *result == CallResult::Done && *began > majority_loss)
        .map(|(call, ..)| RuleFinding::new("acknowledged without a majority".to_owned(), [call]))
        .collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::story;
    use super::*;

    #[test]
    fn an_acknowledgement_after_the_ruin_is_a_lie() {
        let mut facts = story::sent(&[("a", "g", 1), ("b", "g", 2)]);
        let majority_loss = Some(Duration::from_millis(5));
        let allowance = RuleAllowance { majority_loss, ..RuleAllowance::default() };
        assert_eq!(check(&facts, &allowance), []);
        facts.sends[1].began = Duration::from_millis(6);
        assert_eq!(check(&facts, &allowance).len(), 1);
        facts.sends[1].result = CallResult::Unknown;
        assert_eq!(check(&facts, &allowance), []);
    }
}
