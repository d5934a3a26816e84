//! Describes the records involved in a violation: which clients put them and which read them.

use std::ops::RangeInclusive;
use std::time::Duration;

use super::facts;
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::StoryLines;
use crate::services::sqs::messages::{add, result};

/// A line for each time that one of the records was put or read.
pub(super) fn describe_history(
    history: &CallHistory,
    violation: &Violation,
    _: &RangeInclusive<Duration>,
) -> StoryLines {
    let mut lines = StoryLines::new();
    let is_mentioned = |text: &str| violation.what.contains(&format!("{text:?}"));
    let streams = facts::of(history);
    let label = violation.resource.as_ref().map(|stream| &stream.label);
    let Some(stream) = label.and_then(|label| streams.get(label)) else {
        return lines;
    };
    for put in stream.puts.iter().filter(|put| is_mentioned(&put.text)) {
        let place = put.position.as_ref();
        let place = place.map(|place| format!(", {} of {}", place.number, place.shard));
        let (text, key, result) = (&put.text, &put.key, result(put.result));
        let place = place.unwrap_or_default();
        let description = format!("puts {text:?} under {key}: {result}{place}");
        add(&mut lines, history, put.call, &description);
    }
    for read in &stream.reads {
        for record in read.records.iter().filter(|record| is_mentioned(&record.text)) {
            let (text, number, shard) = (&record.text, &record.number, &read.shard);
            let description = format!("reads {text:?}, {number} of {shard}");
            add(&mut lines, history, read.call, &description);
        }
    }
    lines
}
