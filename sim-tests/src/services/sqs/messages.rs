//! Describes the messages involved in a violation, and their neighbors in a message group.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::time::Duration;

use super::facts::{self, CallResult, DeliveryFact, QueueHistory, SendFact};
use crate::history::CallHistory;
use crate::rules::Violation;
use crate::services::StoryLines;

/// A line for each fact about these messages.
pub(super) fn describe_history(
    history: &CallHistory,
    violation: &Violation,
    around: &RangeInclusive<Duration>,
) -> StoryLines {
    let all = facts::of(history);
    let mut lines = StoryLines::new();
    let queue = violation.resource.as_ref().map(|queue| &queue.label);
    let Some(facts) = queue.and_then(|queue| all.get(queue)) else {
        return lines;
    };
    let messages = Messages::of(facts, violation);
    let mut add = |call: usize, description: String| add(&mut lines, history, call, &description);
    for send in facts.sends.iter().filter(|send| messages.has_sent(send, around)) {
        let group = send.group.as_ref().map(|group| format!(" in {group}"));
        let sequence = send.sequence.map(|number| format!(", number {number}"));
        let (group, sequence) = (group.unwrap_or_default(), sequence.unwrap_or_default());
        let (body, result) = (&send.body, result(send.result));
        add(send.call, format!("sends {body:?}{group}: {result}{sequence}"));
    }
    let deliveries = facts.deliveries.iter().chain(&facts.repeats);
    for got in deliveries.filter(|got| messages.has_delivered(got, around)) {
        let (body, count, hidden) = (&got.body, got.count, got.visibility);
        let description = format!("receives {body:?}, delivery {count}, invisible for {hidden:?}");
        add(got.call, description);
    }
    let name = |id: &str| messages.names.get(id).copied().unwrap_or("?").to_owned();
    for delete in &facts.deletes {
        if messages.ids.contains(delete.message_id.as_str()) {
            let (body, result) = (name(&delete.message_id), result(delete.result));
            add(delete.call, format!("deletes {body:?}: {result}"));
        }
    }
    for change in &facts.changes {
        if messages.ids.contains(change.message_id.as_str()) {
            let (body, hidden) = (name(&change.message_id), change.visibility);
            let result = result(change.result);
            add(change.call, format!("makes {body:?} invisible for {hidden:?}: {result}"));
        }
    }
    lines
}

/// Adds what happened in a call.
pub(in crate::services) fn add(
    lines: &mut StoryLines,
    history: &CallHistory,
    number: usize,
    description: &str,
) {
    let Some(call) = history.0.get(number) else {
        return;
    };
    let (began, ended) = (call.began.as_secs_f64(), call.ended.as_secs_f64());
    let attempts = match call.attempts {
        1 => String::new(),
        attempts => format!(", in {attempts} attempts"),
    };
    let client = &call.client;
    let line =
        format!("{began:>8.3} to {ended:>8.3} s  {client:<4} #{number} {description}{attempts}");
    let of_call = lines.range((call.began, number, 0)..=(call.began, number, usize::MAX));
    let place = of_call.count();
    lines.insert((call.began, number, place), line);
}

/// How it ended, in words.
pub(in crate::services) fn result(result: CallResult) -> &'static str {
    match result {
        CallResult::Done => "done",
        CallResult::Rejected => "rejected",
        CallResult::Unknown => "nobody knows",
    }
}

/// The messages in question.
struct Messages<'a> {
    bodies: BTreeSet<&'a str>,
    ids: BTreeSet<&'a str>,
    groups: BTreeSet<&'a str>,
    /// Bodies of all messages of the queue, by id.
    names: BTreeMap<&'a str, &'a str>,
}

impl<'a> Messages<'a> {
    /// Those that the sentence quotes; if it quotes none, those of the violation's calls.
    fn of(facts: &'a QueueHistory, violation: &Violation) -> Messages<'a> {
        let sends = facts.sends.iter();
        let sends =
            sends.map(|send| (send.call, &*send.body, &*send.message_id, send.group.as_deref()));
        let got = facts.deliveries.iter();
        let got = got.map(|got| (got.call, &*got.body, &*got.message_id, got.group.as_deref()));
        let all: Vec<_> = sends.chain(got).collect();
        let quoted: BTreeSet<&str> = all
            .iter()
            .map(|(_, body, ..)| *body)
            .filter(|body| violation.what.contains(&format!("{body:?}")))
            .collect();
        let mut these = Messages {
            bodies: BTreeSet::new(),
            ids: BTreeSet::new(),
            groups: BTreeSet::new(),
            names: BTreeMap::new(),
        };
        for (call, body, id, group) in all {
            these.names.insert(id, body);
            if quoted.contains(body) || quoted.is_empty() && violation.calls.contains(&call) {
                these.bodies.insert(body);
                these.groups.extend(group);
                // A send that was not answered has no id.
                these.ids.extend(Some(id).filter(|id| !id.is_empty()));
            }
        }
        these
    }

    fn has_sent(&self, send: &SendFact, around: &RangeInclusive<Duration>) -> bool {
        let SendFact { body, message_id, group, began, .. } = send;
        self.has(body, message_id, group.as_deref(), around, *began)
    }

    fn has_delivered(&self, got: &DeliveryFact, around: &RangeInclusive<Duration>) -> bool {
        let DeliveryFact { body, message_id, group, began, .. } = got;
        self.has(body, message_id, group.as_deref(), around, *began)
    }

    fn has(
        &self,
        body: &str,
        id: &str,
        group: Option<&str>,
        around: &RangeInclusive<Duration>,
        at: Duration,
    ) -> bool {
        let in_group = group.is_some_and(|group| self.groups.contains(group));
        self.bodies.contains(body) || self.ids.contains(id) || in_group && around.contains(&at)
    }
}
