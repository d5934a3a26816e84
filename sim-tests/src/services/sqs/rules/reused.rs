//! A queue inherits nothing from an earlier queue of the same name. A handle from another
//! incarnation deletes and changes nothing (SQS: DeleteQueue, receipt handles).
//!
//! Each incarnation has its own label in the history and in message bodies. So the rule about lost
//! messages sees a message from another incarnation as never sent.

use super::{RuleAllowance, RuleFinding};
use crate::services::sqs::facts::{CallResult, QueueHistory};

pub(super) fn check(facts: &QueueHistory, _: &RuleAllowance) -> Vec<RuleFinding> {
    let deletes = facts.deletes.iter();
    let deletes = deletes.map(|delete| (&delete.message_id, delete.result, delete.call));
    let changes = facts.changes.iter();
    let changes = changes.map(|change| (&change.message_id, change.result, change.call));
    let foreign = deletes
        .chain(changes)
        .filter(|(id, result, _)| id.is_empty() && *result == CallResult::Done);
    foreign
        .map(|(_, _, call)| {
            RuleFinding::new(
                "a handle was accepted that this queue never gave out".to_owned(),
                [call],
            )
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;

    #[test]
    fn a_handle_of_another_life_was_accepted() {
        let mut facts = story::sent(&[("a", "g", 1)]);
        story::deleted(&mut facts, "a", 1..2);
        assert_eq!(found(check, &facts), [""; 0]);
        facts.deletes[0].message_id.clear();
        assert_eq!(found(check, &facts).len(), 1);
        facts.deletes[0].result = CallResult::Rejected;
        assert_eq!(found(check, &facts), [""; 0]);
    }
}
