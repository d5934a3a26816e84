//! A call puts each of its records once, however often the SDK retries it (`node/README.md`: every
//! call has an idempotency key). The response gives the record's actual position.

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::StreamFacts;

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let places = facts.positions().into_iter();
    let doubled = places.filter(|(_, places)| places.len() > 1);
    doubled
        .map(|(text, places)| {
            let put = facts.puts.iter().filter(|put| put.text == text);
            let calls = put.map(|put| put.call).chain(places.values().copied());
            RuleFinding::new(format!("{text:?} has {} places", places.len()), calls)
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_record_is_there_twice() {
        let mut facts = story::put(&["a"]);
        story::read(&mut facts, None, &["a"]);
        story::read(&mut facts, None, &["a"]);
        assert_eq!(found(check, &facts), [""; 0], "it was read twice");
        facts.reads[1].records[0].number = "2".to_owned();
        assert_eq!(found(check, &facts), [r#""a" has 2 places"#]);
    }

    #[test]
    fn a_record_is_elsewhere_than_was_answered() {
        let mut facts = story::put(&["a"]);
        story::read(&mut facts, None, &["a"]);
        facts.puts[0].position.as_mut().unwrap().number = "7".to_owned();
        assert_eq!(found(check, &facts).len(), 1);
    }
}
