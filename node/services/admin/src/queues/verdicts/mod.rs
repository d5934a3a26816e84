//! From the facts about a queue to verdicts. These are pure functions.
//!
//! Commands contain only queue names and message ids, never text that a sender chose.

use std::collections::BTreeSet;

use api_admin::{Severity, Verdict};
use raft::types::NodeId;

use super::facts::QueueFacts;
use super::report::{ReportedCounts, ReportedLock};

const SECOND_MS: u64 = 1_000;
const MINUTE_MS: u64 = 60 * SECOND_MS;
const HOUR_MS: u64 = 60 * MINUTE_MS;
/// A pause in receives or deletes means nothing until it is this long: three long polls.
const PAUSE_MS: u64 = MINUTE_MS;
/// The same for receives while messages are in flight, because all consumers may be at work.
const BUSY_PAUSE_MS: u64 = 15 * MINUTE_MS;

/// The verdicts, worst first. There is at least one.
pub(crate) fn verdicts(facts: &QueueFacts) -> Vec<Verdict> {
    let (stopping, harmless) = match node_full(facts) {
        full if facts.is_throttled => (full, None),
        full => (None, full),
    };
    let all = [
        no_majority_of(&facts.lost_nodes),
        stopping,
        in_flight_limit(facts),
        group_held(facts),
        dead_letters(facts).or_else(|| no_consumer(facts)),
        receives_without_deletes(facts),
        dead_letter_queue_missing(facts),
        harmless,
    ];
    let mut found: Vec<Verdict> = all.into_iter().flatten().collect();
    if found.is_empty() {
        found.push(healthy_verdict(facts));
    }
    found
}

/// The locks that do not look like a consumer's ordinary work, oldest first.
pub(super) fn held_groups(facts: &QueueFacts) -> impl Iterator<Item = &ReportedLock> {
    let is_moving = facts.deleted_ago_ms.is_some_and(|ago| ago < PAUSE_MS);
    facts.locks.iter().filter(move |lock| {
        let left_ms = lock.until_ms.saturating_sub(facts.now_ms);
        let threshold_ms = if lock.receive_count >= 3 || (left_ms > 5 * MINUTE_MS && !is_moving) {
            0
        } else if left_ms > 2 * HOUR_MS {
            5 * SECOND_MS
        } else {
            PAUSE_MS
        };
        left_ms > 0 && facts.now_ms.saturating_sub(lock.received_ms) >= threshold_ms
    })
}

pub(crate) fn no_majority_of(lost: &BTreeSet<NodeId>) -> Option<Verdict> {
    let lost = nodes(lost)?;
    let summary = format!("A partition has no majority without its replicas on {lost}.");
    let advice = "Start or reconnect those nodes. The status also shows quarantined replicas.";
    let command = "status".to_owned();
    Some(problem("NoMajority", Severity::Critical, summary, advice, command))
}

fn node_full(facts: &QueueFacts) -> Option<Verdict> {
    let full = nodes(&facts.full_nodes)?;
    let (severity, effect) = if facts.is_throttled {
        (Severity::Critical, "so sends are throttled")
    } else {
        (Severity::Warning, "but a majority still has room")
    };
    let summary = format!("Disk or memory is short on {full}, {effect}.");
    let advice = "Consume or purge the largest queues, or add disk, memory or nodes.";
    Some(problem("NodeFull", severity, summary, advice, "status".to_owned()))
}

fn in_flight_limit(facts: &QueueFacts) -> Option<Verdict> {
    facts.is_at_in_flight_limit.then(|| {
        let summary = "A partition has reached the limit of messages in flight.".to_owned();
        let advice = "Let consumers delete what they have processed, or release the messages.";
        let command = format!("queue release {} --all --dry-run", facts.name);
        problem("InFlightLimit", Severity::Critical, summary, advice, command)
    })
}

fn group_held(facts: &QueueFacts) -> Option<Verdict> {
    let lock = held_groups(facts).next()?;
    let (name, id) = (&facts.name, &lock.message_id);
    let (holder, advice, command) = match lock.receive_count {
        // A short report reads no payload from a file.
        _ if id.is_empty() => (
            "its first message".to_owned(),
            "The queue's diagnosis names the message.",
            format!("queue why {name}"),
        ),
        0..3 => (
            format!("message {id}"),
            "If its consumer is gone, release the message, so that another one receives it.",
            format!("queue release {name} --id {id}"),
        ),
        count => (
            format!("message {id} (received {count} times)"),
            "Consumers keep failing on it. Fix them, set a dead-letter queue, or delete it.",
            format!("queue delete-messages {name} --id {id}"),
        ),
    };
    let summary = format!(
        "Group {} is held by {holder} for another {}, with {} behind it.",
        lock.group,
        span(lock.until_ms - facts.now_ms),
        counted(lock.waiting, "message"),
    );
    Some(problem("GroupHeld", Severity::Warning, summary, advice, command))
}

fn dead_letters(facts: &QueueFacts) -> Option<Verdict> {
    let visible = facts.counts?.visible;
    (facts.is_dead_letter_queue && visible > 0).then(|| {
        let summary = format!("This dead-letter queue holds {}.", counted(visible, "message"));
        let advice = "Peek at them, fix the cause, and then redrive or delete them.";
        let command = format!("queue redrive {} --all --dry-run", facts.name);
        problem("DeadLetters", Severity::Warning, summary, advice, command)
    })
}

fn dead_letter_queue_missing(facts: &QueueFacts) -> Option<Verdict> {
    let name = facts.dead_letter_queue.as_ref().filter(|_| facts.is_dead_letter_queue_missing)?;
    let summary = format!("The dead-letter queue {name} does not exist.");
    let advice = "Create it again, or remove the redrive policy. Failing messages cannot leave.";
    let command = format!("queue update {} --dead-letter-queue={name}", facts.name);
    Some(problem("DeadLetterQueueMissing", Severity::Warning, summary, advice, command))
}

fn no_consumer(facts: &QueueFacts) -> Option<Verdict> {
    let counts = facts.counts.filter(|counts| counts.visible > 0 && facts.waiting_receives == 0)?;
    let pause_ms = if counts.in_flight == 0 { PAUSE_MS } else { BUSY_PAUSE_MS };
    // A node that restarted has forgotten its consumers.
    let quiet_ms = facts.received_ago_ms.unwrap_or(u64::MAX).min(facts.watched_ms);
    // A node that did not answer may have consumers. Then no message would wait for long.
    let is_evident = facts.is_history_complete || oldest_age_ms(facts)? >= PAUSE_MS;
    let since = match facts.received_ago_ms {
        None if facts.is_history_complete && counts.in_flight == 0 => "yet".to_owned(),
        _ if quiet_ms >= pause_ms && is_evident => format!("for {}", span(quiet_ms)),
        _ => return None,
    };
    let waiting = counted(counts.visible, "message");
    let summary = format!("The queue has {waiting} waiting, but no consumer has polled {since}.");
    let advice = "Start a consumer, or check its queue URL, region and permissions.";
    let command = format!("queue receive {}", facts.name);
    Some(problem("NoConsumer", Severity::Warning, summary, advice, command))
}

fn receives_without_deletes(facts: &QueueFacts) -> Option<Verdict> {
    let ago_ms = facts.redelivered_ago_ms?;
    // If all messages are younger than the redelivery, the failing ones have left.
    let is_current =
        ago_ms <= oldest_age_ms(facts)? && ago_ms < facts.visibility_timeout_ms + PAUSE_MS;
    let has_no_deletes = facts.deleted_ago_ms.is_none_or(|ago| ago > ago_ms + PAUSE_MS)
        && (facts.is_history_complete || facts.watched_ms >= PAUSE_MS);
    (is_current && has_no_deletes).then(|| {
        let summary = "Consumers receive the same messages again, and delete none.".to_owned();
        let advice = "Check that they succeed, and that they delete within the visibility timeout.";
        let has_in_flight = facts.counts.is_some_and(|counts| counts.in_flight > 0);
        let state = if has_in_flight { " --state in-flight" } else { "" };
        let command = format!("queue peek {}{state}", facts.name);
        problem("ReceivesWithoutDeletes", Severity::Warning, summary, advice, command)
    })
}

fn healthy_verdict(facts: &QueueFacts) -> Verdict {
    let Some(ReportedCounts { visible, in_flight, delayed, .. }) = facts.counts else {
        let summary = "No replica of a partition answered in time.".to_owned();
        let advice = "Try again. The nodes may be starting or overloaded.";
        return problem("Unknown", Severity::Warning, summary, advice, "status".to_owned());
    };
    let (code, summary) = match (visible + in_flight, delayed) {
        (0, 0) => ("Empty", "The queue is empty.".to_owned()),
        (0, _) => {
            let summary = format!("The queue has only {}.", counted(delayed, "delayed message"));
            let advice = "Wait, or lower DelaySeconds on the queue or in its senders.";
            let command = format!("queue peek {} --state delayed", facts.name);
            // Delays are deliberate, and end within 15 minutes.
            return problem("AllDelayed", Severity::Ok, summary, advice, command);
        }
        _ if facts.lacks_leader => {
            let summary = "No leader answered for a partition.".to_owned();
            let advice = "An election takes about a second. If this lasts, look for slow nodes.";
            return problem("Unknown", Severity::Warning, summary, advice, "status".to_owned());
        }
        _ => ("Healthy", format!("Nothing looks stuck: {visible} visible, {in_flight} in flight.")),
    };
    let dead = facts.dead_letter_queue.as_ref().filter(|_| code == "Empty");
    Verdict {
        code: code.to_owned(),
        severity: Severity::Ok,
        summary,
        advice: dead.map(|name| format!("Messages that are received too often move to {name}.")),
        command: dead
            .filter(|name| !name.starts_with('-'))
            .map(|name| format!("millrace queue peek {name}")),
    }
}

fn problem(code: &str, severity: Severity, summary: String, advice: &str, run: String) -> Verdict {
    Verdict {
        code: code.to_owned(),
        severity,
        summary,
        advice: Some(advice.to_owned()),
        command: Some(format!("millrace {run}")),
    }
}

fn oldest_age_ms(facts: &QueueFacts) -> Option<u64> {
    Some(facts.now_ms.saturating_sub(facts.counts?.oldest_ms?))
}

/// Such as "nodes 2 and 3". `None` if there are none.
fn nodes(ids: &BTreeSet<NodeId>) -> Option<String> {
    let ids: Vec<String> = ids.iter().map(|id| id.0.to_string()).collect();
    Some(match ids.split_last()? {
        (only, []) => format!("node {only}"),
        (last, others) => format!("nodes {} and {last}", others.join(", ")),
    })
}

pub(crate) fn span(ms: u64) -> String {
    let mut units = [(HOUR_MS, "hour"), (MINUTE_MS, "minute")].into_iter();
    let (unit, name) = units.find(|(unit, _)| ms >= 2 * unit).unwrap_or((SECOND_MS, "second"));
    counted(((ms + unit / 2) / unit).max(1), name)
}

pub(crate) fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests;
