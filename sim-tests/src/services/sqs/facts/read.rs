//! Derives facts from calls.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::Value;

use super::{
    CallResult, DeleteFact, DeliveryFact, PurgeFact, QueueHistory, ReceiveFact, SendFact,
    TimeBounds, VisibilityFact,
};
use crate::history::{CallHistory, CallOutcome, RecordedCall};
use crate::services::published;
use crate::services::sqs::SQS;

/// The attributes that count messages: together they say whether a queue has any.
pub(crate) const COUNTS: [&str; 3] = [
    "ApproximateNumberOfMessages",
    "ApproximateNumberOfMessagesNotVisible",
    "ApproximateNumberOfMessagesDelayed",
];

/// What happened, by queue.
pub fn of(history: &CallHistory) -> BTreeMap<String, QueueHistory> {
    let mut all: BTreeMap<String, QueueHistory> = BTreeMap::new();
    // Settings first: a receive may end before the call that created its queue is known to
    // have.
    for call in history.of(SQS.name) {
        let facts = all.entry(call.resource.label.clone()).or_default();
        facts.access(call);
        facts.deleted |= call.operation == "DeleteQueue";
        if call.operation == "CreateQueue" && facts.name.is_empty() {
            facts.name = text(&call.input["QueueName"]);
        }
        if call.operation == "CreateQueue" && call.outcome.done().is_some() {
            facts.created = call.ended;
        }
    }
    let published = published::texts(history);
    for facts in all.values_mut() {
        facts.visibility = facts.settings("VisibilityTimeout");
        facts.retention = facts.settings("MessageRetentionPeriod");
        facts.published = published.get(&facts.name).cloned();
    }
    for call in history.of(SQS.name) {
        if let Some(facts) = all.get_mut(&call.resource.label) {
            facts.take(call);
        }
    }
    all
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn optional(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

/// SQS has most numbers as texts.
fn number(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}

fn seconds(value: &Value) -> Option<Duration> {
    number(value).map(Duration::from_secs)
}

/// The entries of a call, each with its fate and its part of the reply: a call that is no batch is
/// its own only entry.
pub(super) fn entries(call: &RecordedCall) -> Vec<(&Value, CallResult, &Value)> {
    let Some(entries) = call.input["Entries"].as_array() else {
        return vec![match &call.outcome {
            CallOutcome::Done(reply) => (&call.input, CallResult::Done, reply),
            CallOutcome::Rejected(error) => (&call.input, CallResult::Rejected, error),
            CallOutcome::Unknown(_) => (&call.input, CallResult::Unknown, &Value::Null),
        }];
    };
    let find = |list: &'static str, entry: &Value| {
        let reply = call.outcome.done()?;
        reply[list].as_array()?.iter().find(|result| result["Id"] == entry["Id"])
    };
    entries
        .iter()
        .map(|entry| match &call.outcome {
            CallOutcome::Rejected(error) => (entry, CallResult::Rejected, error),
            CallOutcome::Unknown(_) => (entry, CallResult::Unknown, &Value::Null),
            CallOutcome::Done(_) => match (find("Successful", entry), find("Failed", entry)) {
                (Some(result), _) => (entry, CallResult::Done, result),
                (None, Some(result)) if is_final(result) => (entry, CallResult::Rejected, result),
                // This attempt or an earlier one may have taken effect.
                _ => (entry, CallResult::Unknown, &Value::Null),
            },
        })
        .collect()
}

/// Whether a failed entry is the sender's fault. SQS marks throttling so too, but it is as
/// temporary for one partition of a batch as for a whole call.
fn is_final(failed: &Value) -> bool {
    failed["SenderFault"] == true && failed["Code"] != "RequestThrottled"
}

impl QueueHistory {
    /// Takes down a call on a queue, or one that has the form of one.
    pub(in crate::services) fn take(&mut self, call: &RecordedCall) {
        for (_, result, error) in entries(call) {
            // A task may have ended before it is cancelled.
            if result == CallResult::Rejected && call.operation != "CancelMessageMoveTask" {
                let code = error["__type"].as_str().or_else(|| error["Code"].as_str());
                self.rejections.push((call.number, code.unwrap_or("no code").to_owned()));
            }
        }
        match call.operation {
            "SendMessage" | "SendMessageBatch" => self.sends.extend(sends(call)),
            "ReceiveMessage" => self.receive(call),
            "DeleteMessage" | "DeleteMessageBatch" => {
                for (entry, result, _) in entries(call) {
                    self.deletes.push(DeleteFact {
                        call: call.number,
                        message_id: self.message(entry),
                        began: call.began,
                        ended: call.ended,
                        result,
                    });
                }
            }
            "ChangeMessageVisibility" | "ChangeMessageVisibilityBatch" => {
                for (entry, result, _) in entries(call) {
                    self.changes.push(VisibilityFact {
                        call: call.number,
                        message_id: self.message(entry),
                        receipt: text(&entry["ReceiptHandle"]),
                        visibility: seconds(&entry["VisibilityTimeout"]).unwrap_or_default(),
                        began: call.began,
                        ended: call.ended,
                        result,
                    });
                }
            }
            "PurgeQueue" => {
                let (_, result, _) = entries(call)[0];
                self.purges.push(PurgeFact {
                    call: call.number,
                    began: call.began,
                    ended: call.ended,
                    result,
                });
            }
            "GetQueueAttributes" if says_empty(call) => {
                self.emptied.push((call.began, call.ended));
            }
            "ListMessageMoveTasks" => self.moves = moved(call),
            _ => {}
        }
    }

    fn receive(&mut self, call: &RecordedCall) {
        let messages = call.outcome.done().and_then(|reply| reply["Messages"].as_array());
        let (_, result, _) = entries(call)[0];
        let attempt = optional(&call.input["ReceiveRequestAttemptId"]);
        let is_repeat =
            attempt.is_some() && self.deliveries.iter().any(|known| known.attempt == attempt);
        self.receives.push(ReceiveFact {
            call: call.number,
            began: call.began,
            ended: call.ended,
            attempts: call.attempts,
            result,
            wanted: number(&call.input["MaxNumberOfMessages"]).unwrap_or(1) as usize,
            messages: messages.map_or(0, Vec::len),
            attempt: attempt.clone(),
        });
        for message in messages.into_iter().flatten() {
            let delivery = DeliveryFact {
                call: call.number,
                body: published::text(message["Body"].as_str().unwrap_or_default()),
                message_id: text(&message["MessageId"]),
                receipt: text(&message["ReceiptHandle"]),
                group: optional(&message["Attributes"]["MessageGroupId"]),
                count: number(&message["Attributes"]["ApproximateReceiveCount"])
                    .unwrap_or_default(),
                began: call.began,
                ended: call.ended,
                visibility: seconds(&call.input["VisibilityTimeout"])
                    .map_or(self.visibility, TimeBounds::of),
                attempt: attempt.clone(),
            };
            self.receipts.insert(delivery.receipt.clone(), delivery.message_id.clone());
            if is_repeat {
                self.repeats.push(delivery);
            } else {
                self.deliveries.push(delivery);
            }
        }
    }

    fn message(&self, entry: &Value) -> String {
        let receipt = entry["ReceiptHandle"].as_str().unwrap_or_default();
        self.receipts.get(receipt).cloned().unwrap_or_default()
    }
}

/// The three numbers of messages, as far as they were asked for all together.
fn says_empty(call: &RecordedCall) -> bool {
    let Some(reply) = call.outcome.done() else {
        return false;
    };
    COUNTS.iter().all(|name| reply["Attributes"][*name] == "0")
}

/// What all move tasks have moved, unless one has not ended.
fn moved(call: &RecordedCall) -> Option<(usize, u64)> {
    let tasks = call.outcome.done()?["Results"].as_array()?;
    let ended = |task: &Value| task["Status"] == "COMPLETED" || task["Status"] == "CANCELLED";
    let moved = tasks.iter().map(|task| number(&task["ApproximateNumberOfMessagesMoved"]));
    let total: Option<u64> = moved.sum();
    Some((call.number, total?)).filter(|_| tasks.iter().all(ended))
}

fn sends(call: &RecordedCall) -> impl Iterator<Item = SendFact> {
    entries(call).into_iter().map(|(entry, fate, result)| SendFact {
        call: call.number,
        body: text(&entry["MessageBody"]),
        group: optional(&entry["MessageGroupId"]),
        deduplication: optional(&entry["MessageDeduplicationId"]),
        delay: seconds(&entry["DelaySeconds"]),
        began: call.began,
        ended: call.ended,
        result: fate,
        message_id: text(&result["MessageId"]),
        sequence: result["SequenceNumber"].as_str().and_then(|number| number.parse().ok()),
    })
}
