//! A reader that resumes from an iterator or after a sequence number gets each record once. It gets
//! the shard's next record, and nothing follows the end of a closed shard (Kinesis:
//! `NextShardIterator`, `AFTER_SEQUENCE_NUMBER`).

use std::ops::Bound;

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::{ReadFact, StreamFacts};

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let shards = facts.shards();
    let mut found = Vec::new();
    for read in &facts.reads {
        let (after, first) = (read.after.as_deref(), read.records.first());
        if let Some(first) =
            first.filter(|first| after.is_some_and(|after| *first.number <= *after))
        {
            let description = format!("{:?} comes again", first.text);
            found.push(RuleFinding::new(description, [read.call]));
            continue;
        }
        let Some(shard) = shards.get(&*read.shard) else {
            continue;
        };
        let is_present = |number: &str| read.records.iter().any(|record| record.number == number);
        let begin = after.map_or(Bound::Unbounded, Bound::Excluded);
        let mut passed = shard.range::<str, _>((begin, end(read)));
        if let Some((_, (text, call))) = passed.find(|(number, _)| !is_present(number)) {
            let description = format!("a read of {} passes over {text:?}", read.shard);
            found.push(RuleFinding::new(description, [*call, read.call]));
        }
    }
    found
}

/// How far it should have read everything.
fn end(read: &ReadFact) -> Bound<&str> {
    let numbers = read.records.iter().map(|record| record.number.as_str());
    match (&read.children, numbers.max().or(read.after.as_deref())) {
        (None, Some(end)) => Bound::Included(end),
        // Nothing was there yet.
        (None, None) => Bound::Excluded(""),
        (Some(_), _) => Bound::Unbounded,
    }
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_record_is_passed_over() {
        let mut facts = story::put(&["a", "b", "c"]);
        story::read(&mut facts, None, &[]);
        story::read(&mut facts, None, &["a", "b"]);
        story::read(&mut facts, Some("1"), &["b"]);
        story::read(&mut facts, Some("2"), &[]);
        assert_eq!(found(check, &facts), [""; 0]);
        story::read(&mut facts, Some("1"), &["c"]);
        assert_eq!(found(check, &facts), [r#"a read of s passes over "b""#]);
    }

    #[test]
    fn a_record_comes_again() {
        let mut facts = story::put(&["a", "b"]);
        story::read(&mut facts, Some("1"), &["a", "b"]);
        assert_eq!(found(check, &facts), [r#""a" comes again"#]);
    }

    #[test]
    fn a_closed_shard_has_more_than_was_read() {
        let mut facts = story::put(&["a", "b"]);
        story::read(&mut facts, None, &["a"]);
        assert_eq!(found(check, &facts), [""; 0]);
        facts.reads[0].children = Some(Vec::new());
        assert_eq!(found(check, &facts), [r#"a read of s passes over "b""#]);
    }
}
