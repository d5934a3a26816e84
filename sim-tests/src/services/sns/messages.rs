//! Describes the messages involved in a violation: which clients published them, and when each
//! queue had them.

use std::ops::RangeInclusive;
use std::time::Duration;

use super::facts;
use crate::history::History;
use crate::rules::Violation;
use crate::services::sqs::messages::{add, fate};
use crate::services::{Lines, sqs};

/// A line for each time that one of the messages was published or received.
pub(super) fn tell(
    history: &History,
    violation: &Violation,
    _: &RangeInclusive<Duration>,
) -> Lines {
    let mut lines = Lines::new();
    let is_meant = |text: &str| violation.what.contains(&format!("{text:?}"));
    let topics = facts::of(history);
    let label = violation.resource.as_ref().map(|topic| &topic.label);
    let Some(topic) = label.and_then(|label| topics.get(label)) else {
        return lines;
    };
    let published = topic.published.sends.iter();
    for send in published.filter(|send| is_meant(&send.body)) {
        let (kind, fate) = (topic.kind(&send.body), fate(send.fate));
        let what = format!("publishes {:?}, which is {kind}: {fate}", send.body);
        add(&mut lines, history, send.call, &what);
    }
    for (queue, of_it) in sqs::facts::of(history) {
        let deliveries = of_it.deliveries.iter();
        for got in deliveries.filter(|got| is_meant(&got.body)) {
            let what = format!("receives {:?} from {queue}, delivery {}", got.body, got.count);
            add(&mut lines, history, got.call, &what);
        }
    }
    lines
}
