//! Short histories written by hand: records of one partition key in the shard `s`, with the
//! sequence numbers 1, 2 and so on.

use std::time::Duration;

use super::{Allowance, Rule};
use crate::services::kinesis::facts::{Facts, Place, Put, Read, Record};
use crate::services::sqs::facts::Fate;

/// The sentences that a rule finds.
pub(super) fn found(rule: Rule, facts: &Facts) -> Vec<String> {
    let found = rule(facts, &Allowance::default()).into_iter();
    found.map(|finding| finding.what).collect()
}

/// Records with these texts were put, one after the other, from 10 ms on.
pub(super) fn put(texts: &[&str]) -> Facts {
    let puts = (1..).zip(texts).map(|(number, text)| Put {
        call: number as usize,
        key: "k".to_owned(),
        text: (*text).to_owned(),
        began: Duration::from_millis(10 * number),
        ended: Duration::from_millis(10 * number + 5),
        fate: Fate::Done,
        place: Some(Place { shard: "s".to_owned(), number: number.to_string() }),
    });
    Facts { puts: puts.collect(), ..Facts::default() }
}

/// After all that, somebody read the shard from there on, and got these of its records.
pub(super) fn read(facts: &mut Facts, after: Option<&str>, texts: &[&str]) {
    let record = |text: &&str| {
        let put = facts.puts.iter().find(|put| put.text == **text);
        let put = put.expect("it was put");
        let place = put.place.as_ref().expect("it was acknowledged");
        Record { number: place.number.clone(), key: put.key.clone(), text: put.text.clone() }
    };
    let read = Read {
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
