//! Short histories written by hand: records of one partition key in the shard `s`, with the
//! sequence numbers 1, 2 and so on.

use std::time::Duration;

use super::{Rule, RuleAllowance};
use crate::services::kinesis::facts::{
    ObservedPosition, ObservedRecord, PutFact, ReadFact, StreamFacts,
};
use crate::services::sqs::facts::CallResult;

/// The sentences that a rule finds.
pub(super) fn found(rule: Rule, facts: &StreamFacts) -> Vec<String> {
    let found = rule(facts, &RuleAllowance::default()).into_iter();
    found.map(|finding| finding.description).collect()
}

/// Records with these texts were put, one after the other, from 10 ms on.
pub(super) fn put(texts: &[&str]) -> StreamFacts {
    let puts = (1..).zip(texts).map(|(number, text)| PutFact {
        call: number as usize,
        key: "k".to_owned(),
        text: (*text).to_owned(),
        began: Duration::from_millis(10 * number),
        ended: Duration::from_millis(10 * number + 5),
        result: CallResult::Done,
        position: Some(ObservedPosition { shard: "s".to_owned(), number: number.to_string() }),
    });
    StreamFacts { puts: puts.collect(), ..StreamFacts::default() }
}

/// After all that, somebody read the shard from there on, and got these of its records.
pub(super) fn read(facts: &mut StreamFacts, after: Option<&str>, texts: &[&str]) {
    let record = |text: &&str| {
        let put = facts.puts.iter().find(|put| put.text == **text);
        let put = put.expect("it was put");
        let place = put.position.as_ref().expect("it was acknowledged");
        ObservedRecord {
            number: place.number.clone(),
            key: put.key.clone(),
            text: put.text.clone(),
        }
    };
    let read = ReadFact {
        call: 1_000 + facts.reads.len(),
        shard: "s".to_owned(),
        after: after.map(str::to_owned),
        limit: 1_000,
        began: Duration::from_secs(1),
        records: texts.iter().map(record).collect(),
        children: None,
    };
    facts.reads.push(read);
}
