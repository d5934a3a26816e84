//! An idempotent producer's records of a key are stored once and in its order, also within a call
//! (`api/services/kinesis/producers.md`).

use std::collections::BTreeMap;

use super::{RuleAllowance, RuleFinding};
use crate::services::kinesis::facts::StreamFacts;
use crate::services::kinesis::workloads::PREFIX;

pub(super) fn check(facts: &StreamFacts, _: &RuleAllowance) -> Vec<RuleFinding> {
    let mut stored = BTreeMap::new();
    for read in &facts.reads {
        for record in read.records.iter().filter(|record| record.text.starts_with(PREFIX)) {
            let lane = (record.text.split('/').next(), &record.key);
            stored.insert((lane, &record.number), (&record.text, read.call));
        }
    }
    let pairs = stored.iter().zip(stored.iter().skip(1));
    let found = pairs.filter_map(|(((lane, _), (first, one)), ((next, _), (second, other)))| {
        let description = || format!("{second:?} is stored after {first:?}");
        (lane == next && first >= second).then(|| RuleFinding::new(description(), [*one, *other]))
    });
    found.collect()
}
