//! Adds the counts of a queue's partitions into one value for each gauge.

use node_core::meters::{GaugeReading, GaugeReadings};
use raft::peers::pb::{CountsReply, GroupCounts};
use raft::types::Millis;

use crate::meters::SQS;

const ALL: [&str; 4] = [
    "ApproximateNumberOfMessagesVisible",
    "ApproximateNumberOfMessagesNotVisible",
    "ApproximateNumberOfMessagesDelayed",
    "ApproximateAgeOfOldestMessage",
];
const QUIET: [&str; 4] = [
    "ApproximateNumberOfMessagesVisibleInQuietGroups",
    "ApproximateNumberOfMessagesNotVisibleInQuietGroups",
    "ApproximateNumberOfMessagesDelayedInQuietGroups",
    "ApproximateAgeOfOldestMessageInQuietGroups",
];

/// The gauges of a queue, from the answers of all its partitions.
pub(super) fn readings(partitions: &[CountsReply], is_fifo: bool) -> GaugeReadings {
    let mut readings = backlog(ALL, partitions);
    if is_fifo {
        let busy = partitions.iter().map(|counts| match counts.in_flight {
            0 => Some(0),
            messages => Some(counts.groups?.busy.min(messages)),
        });
        let metric = SQS.count("ApproximateNumberOfGroupsWithInflightMessages");
        readings.extend(busy.sum::<Option<u64>>().map(|busy| (metric, GaugeReading::Number(busy))));
    } else if let Some(noisy) = partitions.iter().filter_map(|c| Some(c.groups?.busy)).max() {
        // A group of a standard queue is in all partitions, so a sum would count it repeatedly.
        readings.push((SQS.count("ApproximateNumberOfNoisyGroups"), GaugeReading::Number(noisy)));
        readings.extend(backlog(QUIET, &Vec::from_iter(partitions.iter().map(quiet))));
    }
    readings
}

fn backlog(names: [&'static str; 4], partitions: &[CountsReply]) -> GaugeReadings {
    let [visible, in_flight, delayed, age] = names;
    let sum =
        |count: fn(&CountsReply) -> u64| GaugeReading::Number(partitions.iter().map(count).sum());
    let oldest = partitions.iter().filter_map(|counts| counts.oldest_sent_ms).min();
    let oldest = oldest.map_or(GaugeReading::Number(0), |sent| GaugeReading::Age(Millis(sent)));
    vec![
        (SQS.count(visible), sum(|counts| counts.visible)),
        (SQS.count(in_flight), sum(|counts| counts.in_flight)),
        (SQS.count(delayed), sum(|counts| counts.delayed)),
        (SQS.metric(age, "Seconds"), oldest),
    ]
}

/// A partition without its noisy groups.
fn quiet(all: &CountsReply) -> CountsReply {
    let Some(groups) = all.groups else { return *all };
    CountsReply {
        visible: all.visible.saturating_sub(groups.noisy_visible),
        in_flight: all.in_flight.saturating_sub(groups.noisy_in_flight),
        delayed: all.delayed.saturating_sub(groups.noisy_delayed),
        oldest_sent_ms: groups.oldest_quiet_ms,
        ..*all
    }
}

/// A parked partition does not know its message groups. Its earlier answer holds while its messages
/// are the same.
pub(super) fn keep_groups(counts: &mut CountsReply, before: &CountsReply) {
    let messages = |c: &CountsReply| (c.visible, c.in_flight, c.delayed, c.oldest_sent_ms);
    if counts.parked && messages(counts) == messages(before) {
        counts.groups = before.groups;
    } else if counts.parked && is_empty(counts) {
        counts.groups = before.groups.map(|_| GroupCounts::default());
    }
}

pub(super) fn is_empty(counts: &CountsReply) -> bool {
    counts.visible + counts.in_flight + counts.delayed == 0
}
