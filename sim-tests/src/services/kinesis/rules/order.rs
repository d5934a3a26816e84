//! Records of a partition key are in the order in which they were put, over splits and merges
//! (Kinesis: records of a partition key are ordered, and the shards that replace others are read
//! after them). A record that was acknowledged before another one was sent comes first.

use std::collections::BTreeMap;

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::{PutFact, StreamFacts};
use crate::services::sqs::facts::CallResult;

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let places = facts.positions();
    let mut keys: BTreeMap<&str, BTreeMap<&str, &PutFact>> = BTreeMap::new();
    for put in &facts.puts {
        // One that is there twice is for another rule.
        let place = places.get(&*put.text).and_then(BTreeMap::first_key_value);
        if let Some((number, _)) = place {
            // A producer may repeat a record long after it was stored.
            keys.entry(&put.key).or_default().entry(number).or_insert(put);
        }
    }
    let mut found = Vec::new();
    for (key, puts) in keys {
        let mut latest: Option<&PutFact> = None;
        for put in puts.into_values() {
            let before = latest.filter(|latest| put.ended < latest.began);
            if let Some(before) = before.filter(|_| put.result == CallResult::Done) {
                let (first, second) = (&put.text, &before.text);
                let description =
                    format!("{first:?} was put before {second:?}, and comes after it");
                found.push(RuleFinding::new(
                    format!("{key}: {description}"),
                    [put.call, before.call],
                ));
            }
            if latest.is_none_or(|latest| latest.began < put.began) {
                latest = Some(put);
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;

    #[test]
    fn a_later_record_comes_first() {
        let mut facts = story::put(&["a", "b", "c"]);
        assert_eq!(found(check, &facts), [""; 0]);
        let [a, b] = [0, 1].map(|put: usize| facts.puts[put].position.take());
        (facts.puts[0].position, facts.puts[1].position) = (b, a);
        let description = r#"k: "a" was put before "b", and comes after it"#;
        assert_eq!(found(check, &facts), [description]);
        // They may have been put at the same time.
        facts.puts[1].began = facts.puts[0].ended;
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn other_keys_have_an_order_of_their_own() {
        let mut facts = story::put(&["a", "b"]);
        facts.puts[0].position.as_mut().unwrap().number = "3".to_owned();
        assert_eq!(found(check, &facts).len(), 1);
        facts.puts[0].key = "other".to_owned();
        assert_eq!(found(check, &facts), [""; 0]);
    }
}
