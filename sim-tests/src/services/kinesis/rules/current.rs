//! A read returns every record that was acknowledged before it began, up to its limit
//! (`node/services/kinesis/src/ops/reading.rs`).

use std::collections::BTreeMap;
use std::ops::Bound;

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::{PutFact, StreamFacts};

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let mut shards: BTreeMap<&str, BTreeMap<&str, &PutFact>> = BTreeMap::new();
    for put in &facts.puts {
        if let Some(place) = &put.position {
            let shard = shards.entry(&place.shard).or_default();
            shard.insert(&place.number, put);
        }
    }
    let mut found = Vec::new();
    let reads = facts.reads.iter();
    for read in reads.filter(|read| read.records.len() < read.limit) {
        let begin = read.end().map_or(Bound::Unbounded, Bound::Excluded);
        let left = shards.get(&*read.shard);
        let mut left =
            left.into_iter().flat_map(|shard| shard.range::<str, _>((begin, Bound::Unbounded)));
        if let Some((_, put)) = left.find(|(_, put)| put.ended < read.began) {
            let description =
                format!("a later read of {} does not find {:?}", read.shard, put.text);
            found.push(RuleFinding::new(description, [put.call, read.call]));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_read_is_behind() {
        let mut facts = story::put(&["a", "b"]);
        story::read(&mut facts, None, &["a"]);
        assert_eq!(found(check, &facts), [r#"a later read of s does not find "b""#]);
        facts.reads[0].limit = 1;
        assert_eq!(found(check, &facts), [""; 0], "it had no room for more");
        facts.reads[0].limit = 2;
        facts.reads[0].began = Duration::ZERO;
        assert_eq!(found(check, &facts), [""; 0], "it began earlier");
    }
}
