//! Describes the messages involved in a violation: which clients published them, and when each
//! queue had them.

use std::ops::RangeInclusive;
use std::time::Duration;

use super::facts;
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::sqs::messages::{add, result};
use crate::services::{StoryLines, sqs};

/// A line for each time that one of the messages was published or received.
pub(super) fn describe_history(
    history: &CallHistory,
    violation: &Violation,
    _: &RangeInclusive<Duration>,
) -> StoryLines {
    let mut lines = StoryLines::new();
    let is_meant = |text: &str| violation.what.contains(&format!("{text:?}"));
    let topics = facts::of(history);
    let label = violation.resource.as_ref().map(|topic| &topic.label);
    let Some(topic) = label.and_then(|label| topics.get(label)) else {
        return lines;
    };
    let published = topic.published.sends.iter();
    for send in published.filter(|send| is_meant(&send.body)) {
        let (kind, result) = (topic.kind(&send.body), result(send.result));
        let description = format!("publishes {:?}, which is {kind}: {result}", send.body);
        add(&mut lines, history, send.call, &description);
    }
    for (queue, of_it) in sqs::facts::of(history) {
        let deliveries = of_it.deliveries.iter();
        for got in deliveries.filter(|got| is_meant(&got.body)) {
            let description =
                format!("receives {:?} from {queue}, delivery {}", got.body, got.count);
            add(&mut lines, history, got.call, &description);
        }
    }
    lines
}
