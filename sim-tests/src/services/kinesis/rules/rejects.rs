//! Nothing is acknowledged after most nodes have lost their disks (`README.md`: a write is
//! acknowledged once it is on disk on a majority).

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::StreamFacts;
use crate::services::sqs::facts::CallResult;

pub(super) fn check(facts: &StreamFacts, allowance: &RuleAllowance) -> Vec<RuleFinding> {
    let Some(majority_loss) = allowance.majority_loss else {
        return Vec::new();
    };
    let puts = facts.puts.iter();
    let lies = puts.filter(|put| put.result == CallResult::Done && put.began > majority_loss);
    lies.map(|put| RuleFinding::new("acknowledged without a majority".to_owned(), [put.call]))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::story;
    use super::*;

    #[test]
    fn an_acknowledgement_after_the_ruin_is_a_lie() {
        let mut facts = story::put(&["a", "b"]);
        let allowance =
            RuleAllowance { majority_loss: Some(facts.puts[0].began), ..RuleAllowance::default() };
        assert_eq!(check(&facts, &allowance).len(), 1);
        facts.puts[1].result = CallResult::Unknown;
        assert_eq!(check(&facts, &allowance), []);
    }
}
