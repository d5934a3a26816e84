//! Sequence numbers rise within a shard, in the order of reading, and a shard's numbers are greater
//! than those of the shards that it replaces (Kinesis: `SequenceNumber`; over lineages it is
//! Millrace's promise, `node/services/kinesis/src/streams`).

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::StreamFacts;

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let mut found = Vec::new();
    for read in &facts.reads {
        for pair in read.records.windows(2) {
            if pair[0].number >= pair[1].number {
                let (first, second) = (&pair[0].text, &pair[1].text);
                let description =
                    format!("{second:?} has no greater number than {first:?} before it");
                found.push(RuleFinding::new(description, [read.call]));
            }
        }
    }
    let shards = facts.shards();
    // Who reads the end of a shard again learns the same.
    let ends = facts.reads.iter();
    let ends = ends.filter_map(|read| Some((&*read.shard, read.children.as_ref()?)));
    for (parent, children) in ends.collect::<std::collections::BTreeMap<_, _>>() {
        let last = shards.get(parent).and_then(|parent| parent.last_key_value());
        for child in children {
            let first = shards.get(&**child).and_then(|child| child.first_key_value());
            if let (Some((last, before)), Some((first, after))) = (last, first)
                && last >= first
            {
                let (before, after, calls) = (before.0, after.0, [before.1, after.1]);
                let description =
                    format!("{after:?} of {child} has no greater number than {before:?}");
                found.push(RuleFinding::new(format!("{description} of {parent}"), calls));
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn numbers_do_not_rise() {
        let mut facts = story::put(&["a", "b"]);
        story::read(&mut facts, None, &["a", "b"]);
        assert_eq!(found(check, &facts), [""; 0]);
        facts.reads[0].records.reverse();
        assert_eq!(found(check, &facts).len(), 1);
    }

    #[test]
    fn a_child_begins_before_its_parent_ends() {
        let mut facts = story::put(&["a", "b"]);
        story::read(&mut facts, None, &["a"]);
        facts.reads[0].children = Some(vec!["child".to_owned()]);
        story::read(&mut facts, None, &["b"]);
        facts.reads[1].shard = "child".to_owned();
        facts.puts.clear();
        assert_eq!(found(check, &facts), [""; 0]);
        facts.reads[1].records[0].number = "0".to_owned();
        assert_eq!(found(check, &facts).len(), 1);
    }
}
