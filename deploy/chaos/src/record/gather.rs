//! Puts the lines of a history together: the beginning and the end of each call.

use std::collections::BTreeMap;
use std::time::Duration;

use sim_tests::history::{Call, Outcome};

use super::{Line, Read};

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
    read: Read,
    /// Calls without an end.
    begun: BTreeMap<usize, Call>,
    /// When the last call ended.
    last: u64,
}

pub(super) fn gather(lines: Vec<Line>) -> Read {
    let mut gathered = Gathered::default();
    for line in lines {
        gathered.add(line);
    }
    gathered.end()
}

impl Gathered {
    fn add(&mut self, line: Line) {
        match line {
            Line::Began { n, at, client, resource, operation, input } => {
                // No rule looks at an unknown operation.
                let operation = OPERATIONS.iter().find(|known| **known == operation);
                let call = Call {
                    number: 0,
                    client,
                    resource,
                    operation: operation.copied().unwrap_or("an unknown operation"),
                    began: Duration::from_micros(at),
                    ended: Duration::from_micros(at),
                    attempts: 0,
                    input,
                    outcome: Outcome::Unknown("the clients ended".to_owned()),
                };
                self.begun.insert(n, call);
            }
            Line::Done { n, at, attempts, reply } => {
                self.ended(n, at, attempts, Outcome::Done(reply))
            }
            Line::Rejected { n, at, attempts, error } => {
                self.ended(n, at, attempts, Outcome::Rejected(error))
            }
            Line::Unknown { n, at, attempts, why } => {
                self.ended(n, at, attempts, Outcome::Unknown(why))
            }
            Line::Clock(unix_ms) => self.read.began_unix_ms = unix_ms,
            Line::Shed { .. } => self.read.shed += 1,
            Line::Failed(what) => self.read.failed.push(what),
            Line::Hanging(what) => self.read.hanging = Some(what),
            Line::Emptied => self.read.emptied = true,
        }
    }

    fn ended(&mut self, n: usize, at: u64, attempts: usize, outcome: Outcome) {
        self.last = at;
        if let Some(mut call) = self.begun.remove(&n) {
            call.ended = Duration::from_micros(at);
            (call.attempts, call.outcome) = (attempts, outcome);
            self.push(call);
        }
    }

    /// Calls without an end come last. Nobody knows what they did.
    fn end(mut self) -> Read {
        let last = Duration::from_micros(self.last);
        for (_, mut call) in std::mem::take(&mut self.begun) {
            call.ended = call.began.max(last);
            self.push(call);
        }
        self.read
    }

    fn push(&mut self, mut call: Call) {
        call.number = self.read.history.0.len();
        self.read.history.0.push(call);
    }
}
