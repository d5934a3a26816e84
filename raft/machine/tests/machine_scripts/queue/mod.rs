//! Interprets the scripts in `testscripts/queue`, which test one queue partition's state machine.
//!
//! Each input line becomes a command or a query, and its result becomes the expected output. A
//! message is shown as `#sequence.delivery "body" mID`. Ids are numbered in order of appearance, so
//! that scripts do not depend on random values. The verbs are:
//!
//!     configure version=1 [fifo] [by-group] [retention=4d] [delay=5s]
//!     send body=a [group=g] [dedup=d] [delay=5s] [+ body=b …] [call=KEY]
//!     receive [max=10] [visibility=30s] [receives-max=3 dead-letters=7] [attempt=id] [call=KEY]
//!     claim x=0 y=2                    deduplication ids, each for a partition's place
//!     outbox                           number, sequence, target
//!     acknowledge 7 up-to=3 [returned]
//!     accept origin=7 1=a 2=b [group=g] [sent=1000] [received=1000] [new] [published]
//!     move 9 [1=7 2=7] [close]             the task, then sequence=target for each message
//!     select redrive 1=7 2 [edit=BYTES] [dry] [call=KEY]    or delete or release; 7 is a target
//!     progress 9                           of a move task, and what it could move now
//!     delete 1.1 2.1 [call=KEY]            receipts: sequence.delivery
//!     visibility 1.1=60s 2.1=0s [call=KEY]
//!     purge [forced] [call=KEY]
//!     set-level N                          the machine's level
//!     undo 1.1=5s [attempt=ID]             takes deliveries back, and hides their messages
//!     fill N                               sends N messages and receives them all for 1 h
//!     many N [group=g] [delay=5s]          sends N messages with one command
//!     expire                               a leader's tick
//!     stats                                expired messages still held; the oldest send time
//!     look                                 counts, what is visible, the next change
//!     config, level, knows KEY, knows-attempt ID, oldest, restart, garbage

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message;
use raft_machine::command::CommandBatch;
use raft_machine::command::queue::{
    DeliveredMessage, QueueAnswer, QueueCommand, QueueOp, QueueOutcome, QueueReply,
    ReceiveMessages, SendEntry, SendMessages, SentEntry,
};
use raft_machine::queue::Queue;
use raft_machine::{FromFiles, Machine, MachineKind};
use raft_types::Millis;

use crate::check::ScriptInterpreter;
use crate::line::{ScriptLine, apply, batch, invocation, number, reload, span};

mod ops;

use ops::{many, op};

pub(crate) struct QueueScript {
    machine: Machine,
    now: u64,
    /// The number of each message id, in order of appearance.
    ids: BTreeMap<Bytes, usize>,
}

impl QueueScript {
    pub(crate) fn new() -> QueueScript {
        QueueScript { machine: Machine::new(MachineKind::Queue), now: 0, ids: BTreeMap::new() }
    }

    fn queue(&self) -> &Queue {
        self.machine.as_queue().expect("it was made as a queue")
    }

    fn perform(&mut self, invocation: Bytes, op: QueueOp) -> Vec<String> {
        let command = QueueCommand { invocation, op: Some(op) };
        let batch = batch(self.now, command.encode_to_vec());
        let mut replies = self.machine.apply(&batch);
        let reply = replies.pop().expect("one reply for one command");
        match reply.message::<QueueReply>() {
            Some(QueueReply { answer: Some(answer) }) => self.format_answer(answer.clone()),
            _ => vec![format!("{reply:?}")],
        }
    }

    fn format_answer(&mut self, answer: QueueAnswer) -> Vec<String> {
        match answer {
            QueueAnswer::Sent(sent) => sent.entries.iter().map(|e| self.format_sent(e)).collect(),
            QueueAnswer::Received(received) if received.messages.is_empty() => {
                vec!["nothing".into()]
            }
            QueueAnswer::Received(received) => {
                received.messages.iter().map(|message| self.format_delivered(message)).collect()
            }
            QueueAnswer::Outcomes(answer) if answer.outcomes.is_empty() => vec!["ok".into()],
            QueueAnswer::Outcomes(answer) => answer.outcomes.into_iter().map(outcome).collect(),
            QueueAnswer::Claimed(claimed) => {
                let holders = claimed.holders.iter().map(|holder| match &holder.message {
                    Some(message) => {
                        format!("place {}: {}", holder.place, self.format_sent(message))
                    }
                    None if holder.is_repeated => format!("place {} again", holder.place),
                    None => format!("place {}", holder.place),
                });
                holders.collect()
            }
            QueueAnswer::Selected(selected) => {
                let entries = selected.entries.iter().map(|entry| match &entry.message_id {
                    id if id.is_empty() => format!("{:?}", entry.outcome()),
                    id => format!("to g{} as {}", entry.target(), self.id(id)),
                });
                entries.collect()
            }
            QueueAnswer::Described(_) => unreachable!("no verb asks for it"),
            QueueAnswer::Rejected(reason) => vec![format!("rejected: {}", outcome(reason))],
        }
    }

    fn format_sent(&mut self, sent: &SentEntry) -> String {
        format!("#{} {}", sent.sequence, self.id(&sent.message_id))
    }

    fn format_delivered(&mut self, message: &DeliveredMessage) -> String {
        let receipt = message.receipt.expect("a delivery has a receipt");
        assert_eq!(receipt.delivery, message.receive_count);
        let body = String::from_utf8_lossy(&message.body).into_owned();
        let mut output = format!("#{}.{} {body:?}", receipt.sequence, receipt.delivery);
        output += &format!(" {} sent {}", self.id(&message.message_id), message.sent_ms);
        output += &format!(" first received {}", message.first_received_ms);
        for (name, text) in [("group", &message.group), ("dedup", &message.deduplication_id)] {
            if !text.is_empty() {
                output += &format!(" {name}={text}");
            }
        }
        output
    }

    fn id(&mut self, id: &Bytes) -> String {
        assert_eq!(id.len(), 16);
        assert_eq!((id[6] >> 4, id[8] >> 6), (4, 2), "a version 4 UUID");
        let next = self.ids.len() + 1;
        let number = self.ids.entry(id.clone()).or_insert(next);
        format!("m{number}")
    }

    fn format_counts(&self) -> String {
        let (queue, now) = (self.queue(), Millis(self.now));
        let counts = queue.counts(now);
        let next = queue.next_change(now).map_or("never".into(), |next| next.to_string());
        assert_eq!(queue.has_visible(now), queue.visible_count(now) > 0);
        format!(
            "visible {} in flight {} delayed {}; receivable {}; next change {next}",
            counts.visible,
            counts.in_flight,
            counts.delayed,
            queue.visible_count(now)
        )
    }

    fn outbox(&self) -> Vec<String> {
        let (outbox, messages) = self.queue().outbox(100, usize::MAX);
        let messages = messages.read().expect("all payloads are in memory");
        assert_eq!(self.queue().has_outgoing(), !outbox.is_empty());
        let output = outbox.iter().zip(&messages).map(|(entry, message)| {
            let body = String::from_utf8_lossy(&message.body);
            let edit = entry.redriven.as_ref().and_then(|redriven| redriven.edit.as_ref());
            let edit = edit.map_or(String::new(), |edit| format!(", edit={}", edit.body.len()));
            format!(
                "{}: #{} {body:?} to {}, received {}{edit}",
                entry.number, entry.sequence, entry.target, message.receive_count
            )
        });
        output.collect()
    }

    fn progress(&self, task: u64) -> String {
        let Some(progress) = self.queue().move_progress(task) else {
            return "not begun".into();
        };
        let movable = self.queue().movable(100).read();
        let movable = movable.expect("all payloads are in memory");
        let movable: Vec<u64> = movable
            .iter()
            .map(|message| message.receipt.expect("a message has a sequence").sequence)
            .collect();
        format!(
            "moved {} of {}, under way {}, some left: {}, closed: {}, movable {movable:?}",
            progress.moved,
            progress.to_move,
            progress.in_transit,
            progress.has_remaining,
            progress.closed
        )
    }

    /// Sends and receives `count` messages, a multiple of ten, so that they are in flight.
    fn fill(&mut self, count: u64) {
        let entries = vec![SendEntry { body: "x".into(), ..SendEntry::default() }; 10];
        let receive =
            ReceiveMessages { max: 10, visibility_ms: span("1h"), ..ReceiveMessages::default() };
        let ops = [QueueOp::Send(SendMessages { entries }), QueueOp::Receive(receive)];
        let commands = ops.map(|op| QueueCommand { invocation: Bytes::new(), op: Some(op) });
        let commands: Vec<Bytes> = commands.iter().map(|c| c.encode_to_vec().into()).collect();
        let all = (0..count / 10).flat_map(|_| commands.clone());
        let commands = all.collect();
        self.machine.apply(&CommandBatch { now_ms: self.now, seed: 1, commands });
    }

    /// Executes a query or a test action. Returns `None` if the line is an ordinary command.
    fn run_query(&mut self, line: &ScriptLine) -> Option<Vec<String>> {
        Some(match line.verb {
            "many" => {
                self.perform(Bytes::new(), many(line));
                vec![self.format_counts()]
            }
            "stats" => {
                let stats = self.queue().stats(Millis(self.now), usize::MAX);
                vec![format!("expired {}, oldest {:?}", stats.expired, stats.oldest_sent)]
            }
            "level" => vec![self.machine.level().to_string()],
            "outbox" => self.outbox(),
            "progress" => vec![self.progress(number(line.words()[0]))],
            "look" => vec![self.format_counts()],
            "config" => vec![format!("version {}", self.queue().config_version())],
            "oldest" => vec![format!("{:?}", self.queue().oldest_sent())],
            "knows" => {
                let known = self.queue().knows_invocation(&invocation(line.words()[0]));
                vec![known.to_string()]
            }
            "knows-attempt" => {
                vec![self.queue().knows_attempt(line.words()[0]).to_string()]
            }
            "fill" => {
                self.fill(number(line.words()[0]));
                vec![self.format_counts()]
            }
            "restart" => {
                self.machine = reload(&self.machine);
                Vec::new()
            }
            "garbage" => {
                let reply = apply(&mut self.machine, self.now, Bytes::from_static(b"\xff\xff"));
                vec![format!("{reply:?}")]
            }
            _ => return None,
        })
    }
}

impl ScriptInterpreter for QueueScript {
    fn execute(&mut self, line: &str) -> Vec<String> {
        let line = ScriptLine::parse(line, &mut self.now);
        if let Some(output) = self.run_query(&line) {
            return output;
        }
        self.perform(line.invocation(), op(&line))
    }
}

fn outcome(number: i32) -> String {
    QueueOutcome::try_from(number)
        .map_or_else(|_| number.to_string(), |outcome| format!("{outcome:?}"))
}
