//! Each acknowledged upload and each stored object has its event. No event arrives twice, and the
//! sequencers of one key rise (`node/services/s3/README.md`).

use std::collections::BTreeMap;

use serde_json::Value;

use super::{S3, text};
use crate::history::{CallHistory, RecordedCall};
use crate::rules::Violation;
use crate::services::{RuleAllowance, published};

/// The workload makes this call when it has waited long enough for all events.
pub(super) const LAST_CALL: &str = "GetQueueAttributes";

/// An event that a client has received.
pub(super) struct ReceivedS3Event {
    message_id: String,
    path: String,
    pub(super) size: usize,
    sequencer: String,
}

/// The events in the reply to a receive.
pub(super) fn events(reply: &Value) -> impl Iterator<Item = ReceivedS3Event> {
    reply["Messages"].as_array().into_iter().flatten().filter_map(|message| {
        let body: Value = serde_json::from_str(&published::text(text(&message["Body"]))).ok()?;
        let s3 = &body["Records"][0]["s3"];
        Some(ReceivedS3Event {
            message_id: text(&message["MessageId"]).to_owned(),
            path: format!("{}/{}", text(&s3["bucket"]["name"]), text(&s3["object"]["key"])),
            size: s3["object"]["size"].as_u64()? as usize,
            sequencer: text(&s3["object"]["sequencer"]).to_owned(),
        })
    })
}

pub(super) fn judge(history: &CallHistory, _: &RuleAllowance) -> Vec<Violation> {
    let ends = history.of(S3.name).filter(|call| call.operation == LAST_CALL);
    let violations = ends.filter_map(|end| {
        let calls = history.of(S3.name).filter(|call| call.resource == end.resource);
        let (call, description) = fault(&calls.collect::<Vec<_>>())?;
        Some(Violation {
            rule: "events".to_owned(),
            resource: Some(end.resource.clone()),
            what: description.to_owned(),
            calls: vec![call.number],
            at: call.ended,
        })
    });
    violations.collect()
}

/// The first call of one client that shows a fault, and the fault.
fn fault<'a>(calls: &[&'a RecordedCall]) -> Option<(&'a RecordedCall, &'static str)> {
    let done = || calls.iter().filter_map(|call| Some((*call, call.outcome.done()?)));
    let mut all: BTreeMap<String, ReceivedS3Event> = BTreeMap::new();
    for (call, reply) in done() {
        for event in events(reply) {
            if all.get(&event.sequencer).is_some_and(|first| first.message_id != event.message_id) {
                return Some((call, "an event arrived twice"));
            }
            all.insert(event.sequencer.clone(), event);
        }
    }
    let mut previous = BTreeMap::new();
    for (call, reply) in done().filter(|(call, _)| call.operation.ends_with("Object")) {
        let (is_put, path) = (call.operation == "PutObject", text(&call.input["Path"]));
        let size = text(&(if is_put { &call.input } else { reply })["Body"]).len();
        let mut own = all.values().filter(|event| event.size == size && event.path == path);
        let Some(first) = own.next() else {
            return Some((call, "an object has no event"));
        };
        // Each attempt at a call may write, and one that the client gave up may do so late.
        let last = own.next_back().unwrap_or(first);
        if is_put && previous.insert(path, &first.sequencer) >= Some(&last.sequencer) {
            return Some((call, "a later write has a lower sequencer"));
        }
    }
    None
}
