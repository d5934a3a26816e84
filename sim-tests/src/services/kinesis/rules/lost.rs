//! A reader of all shards reads every acknowledged record (`README.md`: durable). No record is read
//! that was never put, or that was put under another partition key.

use std::collections::{BTreeMap, BTreeSet};

use super::{Allowance, Finding};
use crate::services::kinesis::facts::Facts;
use crate::services::sqs::facts::Fate;

pub(super) fn check(facts: &Facts, _: &Allowance) -> Vec<Finding> {
    let records = facts.reads.iter().flat_map(|read| {
        let records = read.records.iter();
        records.map(|record| ((&*record.text, &*record.key), read.call))
    });
    let read: BTreeMap<(&str, &str), usize> = records.collect();
    let mut found = Vec::new();
    let mut put = BTreeSet::new();
    for one in facts.puts.iter().filter(|put| put.fate != Fate::Rejected) {
        let record = (&*one.text, &*one.key);
        put.insert(record);
        if one.fate == Fate::Done && !read.contains_key(&record) {
            let what = format!("{:?} was acknowledged and never read", one.text);
            found.push(Finding::new(what, [one.call]));
        }
    }
    let strange = read.into_iter().filter(|(record, _)| !put.contains(record));
    found.extend(strange.map(|((text, key), call)| {
        Finding::new(format!("{text:?} was read and never put under {key}"), [call])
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
        facts.puts[1].fate = Fate::Unknown;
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
