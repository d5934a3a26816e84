//! Nothing is acknowledged after most nodes have lost their disks (`README.md`: a write is
//! acknowledged once it is on disk on a majority).

use super::{Allowance, Finding};
use crate::services::kinesis::facts::Facts;
use crate::services::sqs::facts::Fate;

pub(super) fn check(facts: &Facts, allowance: &Allowance) -> Vec<Finding> {
    let Some(ruin) = allowance.ruin else {
        return Vec::new();
    };
    let puts = facts.puts.iter();
    let lies = puts.filter(|put| put.fate == Fate::Done && put.began > ruin);
    lies.map(|put| Finding::new("acknowledged without a majority".to_owned(), [put.call])).collect()
}

#[cfg(test)]
mod tests {
    use super::super::story;
    use super::*;

    #[test]
    fn an_acknowledgement_after_the_ruin_is_a_lie() {
        let mut facts = story::put(&["a", "b"]);
        let allowance = Allowance { ruin: Some(facts.puts[0].began), ..Allowance::default() };
        assert_eq!(check(&facts, &allowance).len(), 1);
        facts.puts[1].fate = Fate::Unknown;
        assert_eq!(check(&facts, &allowance), []);
    }
}
