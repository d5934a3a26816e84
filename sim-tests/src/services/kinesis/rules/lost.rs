//! A reader of all shards reads every acknowledged record (`README.md`: durable). No record is read
//! that was never put, or that was put under another partition key.

use std::collections::{BTreeMap, BTreeSet};

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::StreamFacts;
use crate::services::sqs::facts::CallResult;

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let records = facts.reads.iter().flat_map(|read| {
        let records = read.records.iter();
        records.map(|record| ((&*record.text, &*record.key), read.call))
    });
    let read: BTreeMap<(&str, &str), usize> = records.collect();
    let mut found = Vec::new();
    let mut put = BTreeSet::new();
    for one in facts.puts.iter().filter(|put| put.result != CallResult::Rejected) {
        let record = (&*one.text, &*one.key);
        put.insert(record);
        if one.result == CallResult::Done && !read.contains_key(&record) {
            let description = format!("{:?} was acknowledged and never read", one.text);
            found.push(RuleFinding::new(description, [one.call]));
        }
    }
    let strange = read.into_iter().filter(|(record, _)| !put.contains(record));
    found.extend(strange.map(|((text, key), call)| {
        RuleFinding::new(format!("{text:?} was read and never put under {key}"), [call])
    }));
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::*;

    #[test]
    fn a_record_is_missing() {
        let mut facts = story::put(&["a", "b"]);
        story::read(&mut facts, None, &["a"]);
        assert_eq!(found(check, &facts), [r#""b" was acknowledged and never read"#]);
        facts.puts[1].result = CallResult::Unknown;
        assert_eq!(found(check, &facts), [""; 0]);
    }

    #[test]
    fn a_record_comes_from_nowhere() {
        let mut facts = story::put(&["a"]);
        story::read(&mut facts, None, &["a"]);
        facts.puts[0].key = "other".to_owned();
        assert_eq!(found(check, &facts).len(), 2);
        facts.puts.clear();
        assert_eq!(found(check, &facts), [r#""a" was read and never put under k"#]);
    }
}
