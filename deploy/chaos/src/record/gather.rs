//! Puts the lines of a history together: the beginning and the end of each call.

use std::collections::BTreeMap;
use std::time::Duration;

use sim_tests::history::{CallOutcome, RecordedCall};

use super::{HistoryLine, RecordedHistory};

/// Operations that clients call.
pub const OPERATIONS: &[&str] = &[
    "CancelMessageMoveTask",
    "ChangeMessageVisibility",
    "ChangeMessageVisibilityBatch",
    "CreateQueue",
    "CreateStream",
    "CreateTopic",
    "DeleteMessage",
    "DeleteMessageBatch",
    "DeleteQueue",
    "DescribeStreamConsumer",
    "DescribeStreamSummary",
    "GetQueueAttributes",
    "GetRecords",
    "GetShardIterator",
    "ListMessageMoveTasks",
    "ListShards",
    "MergeShards",
    "Publish",
    "PublishBatch",
    "PurgeQueue",
    "PutRecord",
    "PutRecords",
    "ReceiveMessage",
    "RegisterStreamConsumer",
    "SendMessage",
    "SendMessageBatch",
    "SetQueueAttributes",
    "SetSubscriptionAttributes",
    "SplitShard",
    "StartMessageMoveTask",
    "Subscribe",
    "SubscribeToShard",
    "Unsubscribe",
];

/// What the lines so far say.
#[derive(Default)]
struct Gathered {
    read: RecordedHistory,
    /// Calls without an end.
    started: BTreeMap<usize, RecordedCall>,
    /// When the last call ended.
    last: u64,
}

pub(super) fn gather(lines: Vec<HistoryLine>) -> RecordedHistory {
    let mut gathered = Gathered::default();
    for line in lines {
        gathered.add(line);
    }
    gathered.end()
}

impl Gathered {
    fn add(&mut self, line: HistoryLine) {
        match line {
            HistoryLine::Began { n, at, client, resource, operation, input } => {
                // No rule looks at an unknown operation.
                let operation = OPERATIONS.iter().find(|known| **known == operation);
                let call = RecordedCall {
                    number: 0,
                    client,
                    resource,
                    operation: operation.copied().unwrap_or("an unknown operation"),
                    began: Duration::from_micros(at),
                    ended: Duration::from_micros(at),
                    attempts: 0,
                    input,
                    outcome: CallOutcome::Unknown("the clients ended".to_owned()),
                };
                self.started.insert(n, call);
            }
            HistoryLine::Done { n, at, attempts, reply } => {
                self.ended(n, at, attempts, CallOutcome::Done(reply))
            }
            HistoryLine::Rejected { n, at, attempts, error } => {
                self.ended(n, at, attempts, CallOutcome::Rejected(error))
            }
            HistoryLine::Unknown { n, at, attempts, why: reason } => {
                self.ended(n, at, attempts, CallOutcome::Unknown(reason))
            }
            HistoryLine::Clock(unix_ms) => self.read.began_unix_ms = unix_ms,
            HistoryLine::Shed { .. } => self.read.shed += 1,
            HistoryLine::Failed(description) => self.read.failed.push(description),
            HistoryLine::Hanging(description) => self.read.unfinished_calls = Some(description),
            HistoryLine::Emptied => self.read.is_drained = true,
        }
    }

    fn ended(&mut self, n: usize, at: u64, attempts: usize, outcome: CallOutcome) {
        self.last = at;
        if let Some(mut call) = self.started.remove(&n) {
            call.ended = Duration::from_micros(at);
            (call.attempts, call.outcome) = (attempts, outcome);
            self.push(call);
        }
    }

    /// Calls without an end come last. Nobody knows what they did.
    fn end(mut self) -> RecordedHistory {
        let last = Duration::from_micros(self.last);
        for (_, mut call) in std::mem::take(&mut self.started) {
            call.ended = call.began.max(last);
            self.push(call);
        }
        self.read
    }

    fn push(&mut self, mut call: RecordedCall) {
        call.number = self.read.history.0.len();
        self.read.history.0.push(call);
    }
}
