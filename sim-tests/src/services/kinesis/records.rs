//! Describes the records involved in a violation: which clients put them and which read them.

use std::ops::RangeInclusive;
use std::time::Duration;

use super::facts;
use crate::history::History;
use crate::rules::Violation;
use crate::services::Lines;
use crate::services::sqs::messages::{add, fate};

/// A line for each time that one of the records was put or read.
pub(super) fn tell(
    history: &History,
    violation: &Violation,
    _: &RangeInclusive<Duration>,
) -> Lines {
    let mut lines = Lines::new();
    let is_meant = |text: &str| violation.what.contains(&format!("{text:?}"));
    let streams = facts::of(history);
    let label = violation.resource.as_ref().map(|stream| &stream.label);
    let Some(stream) = label.and_then(|label| streams.get(label)) else {
        return lines;
    };
    for put in stream.puts.iter().filter(|put| is_meant(&put.text)) {
        let place = put.place.as_ref();
        let place = place.map(|place| format!(", {} of {}", place.number, place.shard));
        let (text, key, fate) = (&put.text, &put.key, fate(put.fate));
        let place = place.unwrap_or_default();
        let what = format!("puts {text:?} under {key}: {fate}{place}");
        add(&mut lines, history, put.call, &what);
    }
    for read in &stream.reads {
        for record in read.records.iter().filter(|record| is_meant(&record.text)) {
            let (text, number, shard) = (&record.text, &record.number, &read.shard);
            let what = format!("reads {text:?}, {number} of {shard}");
            add(&mut lines, history, read.call, &what);
        }
    }
    lines
}
