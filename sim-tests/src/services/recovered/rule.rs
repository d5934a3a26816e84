//! Each queue gets every message that was published after a recovery, once. A FIFO topic issues no
//! sequence number twice (`raft/README.md`: a recovery reuses no number).

use std::collections::{BTreeMap, BTreeSet};

use super::{AFTER, RECOVERED};
use crate::history::{CallHistory, RecordedCall};
use crate::rules::Violation;
use crate::services::RuleAllowance;

pub(super) fn judge(history: &CallHistory, _: &RuleAllowance) -> Vec<Violation> {
    let calls = |operation: &'static str| {
        let all = history.of(RECOVERED.name);
        all.filter(move |call| call.operation == operation)
    };
    let mut queues: BTreeSet<&str> = calls("Subscribe").map(label).collect();
    // A late attempt may end the subscription again after the recovery has brought it back.
    for call in calls("Unsubscribe").filter(|call| call.attempts > 1) {
        queues.remove(label(call));
    }
    let mut copies: BTreeMap<(&str, &str), BTreeSet<&str>> = BTreeMap::new();
    for call in calls("ReceiveMessage") {
        let messages = call.outcome.done().and_then(|reply| reply["Messages"].as_array());
        for message in messages.into_iter().flatten() {
            let [body, id] = ["Body", "MessageId"].map(|name| message[name].as_str().unwrap_or(""));
            copies.entry((label(call), body)).or_default().insert(id);
        }
    }
    let (mut found, mut numbers) = (Vec::new(), BTreeMap::new());
    for (call, reply) in calls("Publish").filter_map(|call| Some((call, call.outcome.done()?))) {
        let body = call.input["Message"].as_str().unwrap_or_default();
        if let Some(number) = reply["SequenceNumber"].as_str()
            && let Some(first) = numbers.insert(number, body)
        {
            let description = format!("{first:?} and {body:?} have the sequence number {number}");
            found.push(violation(call, description));
        }
        for queue in queues.iter().filter(|_| body.starts_with(AFTER)) {
            let times = copies.get(&(*queue, body)).map_or(0, BTreeSet::len);
            if times != 1 {
                found.push(violation(call, format!("{queue} got {body:?} {times} times")));
            }
        }
    }
    found
}

fn label(call: &RecordedCall) -> &str {
    &call.resource.label
}

fn violation(call: &RecordedCall, description: String) -> Violation {
    Violation {
        rule: "recovered".to_owned(),
        resource: Some(call.resource.clone()),
        what: description,
        calls: vec![call.number],
        at: call.ended,
    }
}
