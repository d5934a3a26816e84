//! Interprets the scripts in `testscripts/shard`, which test one shard's state machine.
//!
//! They cover retention, throughput limits, closing and idempotent producers. Each input line
//! becomes a command or a read, and its result becomes the expected output. The verbs are:
//!
//!     configure version=1 retention=1d [records=2] [bytes=100]    the limits are per second
//!     put a b c [call=KEY]                 records whose keys and data are these words
//!     recall call=KEY                      what the call has put
//!     produce a b producer=1 sequence=1 [digest=0] [ancestors=unasked]
//!     crowd producers=9                    one record from each of these producers
//!     close
//!     expire                               a leader's tick
//!     read [from=0] [since=TIME] [max=9]   records with their times, and the next index
//!     span                                 first and next index
//!     restart                              reloads the machine from its rows

use bytes::Bytes;
use prost::Message;
use raft_machine::command::producer::Produce;
use raft_machine::command::shard::{
    CloseShard, Configure, Expire, Placed, PutRecords, ReadRecords, Recall, RecordEntry,
    ShardAnswer, ShardCommand, ShardOp, ShardRejection, ShardReply, Span,
};
use raft_machine::shard::Shard;
use raft_machine::{FromFiles, Machine, MachineKind};
use raft_types::Millis;

use crate::check::Interpreter;
use crate::words::{Line, apply, reload, span};

pub(crate) struct Script {
    machine: Machine,
    now: u64,
}

impl Script {
    pub(crate) fn new() -> Script {
        Script { machine: Machine::new(MachineKind::Shard), now: 0 }
    }

    fn shard(&self) -> &Shard {
        self.machine.as_shard().expect("it was made as a shard")
    }

    fn read(&self, line: &Line) -> Vec<String> {
        let question = ReadRecords {
            from: line.number("from").unwrap_or(0),
            since_ms: line.value("since").map_or(0, span),
            records_max: line.number("max").map_or(9, |max| max as u32),
            bytes_max: u64::MAX,
            ..ReadRecords::default()
        };
        let found = self.shard().read(&question, Millis(self.now)).read();
        let found = found.expect("all records are in memory");
        let mut told: Vec<String> = found
            .records
            .iter()
            .map(|record| {
                let data = String::from_utf8_lossy(&record.data).into_owned();
                assert_eq!(record.key(), data);
                format!("#{} {data:?} at {}", record.index, record.arrived_ms)
            })
            .collect();
        told.push(match found.next_arrived_ms {
            0 => format!("next {}, the end", found.next),
            arrived => format!("next {}, which arrived at {arrived}", found.next),
        });
        told
    }
}

impl Interpreter for Script {
    fn obey(&mut self, line: &str) -> Vec<String> {
        let line = Line::parse(line, &mut self.now);
        let op = match line.verb {
            "read" => return self.read(&line),
            "span" => return vec![tell_span(&self.shard().span(Millis(self.now)))],
            "restart" => {
                self.machine = reload(&self.machine);
                return Vec::new();
            }
            "configure" => ShardOp::Configure(Configure {
                version: line.number("version").expect("a version"),
                retention_ms: line.value("retention").map_or(0, span),
                records_per_second: line.number("records").unwrap_or(0) as u32,
                bytes_per_second: line.number("bytes").unwrap_or(0),
                ..Configure::default()
            }),
            "put" => ShardOp::Put(PutRecords { entries: entries(&line) }),
            "produce" => ShardOp::Produce(Produce {
                producer: format!("{:016}", line.number("producer").expect("an id")).into(),
                sequence: line.number("sequence").expect("a sequence number"),
                digest: line.number("digest").unwrap_or(0),
                entries: entries(&line),
                are_envelopes: false,
                has_unasked_ancestors: line.value("ancestors").is_some(),
            }),
            "crowd" => {
                for id in 0..line.number("producers").expect("a count") {
                    self.obey(&format!("produce x producer={id} sequence=1"));
                }
                return Vec::new();
            }
            "recall" => ShardOp::Recall(Recall {}),
            "close" => ShardOp::Close(CloseShard {}),
            "expire" => ShardOp::Expire(Expire {}),
            other => panic!("no verb `{other}`"),
        };
        let command = ShardCommand { invocation: line.invocation(), op: Some(op) };
        let reply = apply(&mut self.machine, self.now, command.encode_to_vec());
        let answer = reply.message::<ShardReply>();
        vec![match answer.and_then(|reply| reply.answer.as_ref()) {
            Some(ShardAnswer::Done(_)) => "ok".to_owned(),
            Some(ShardAnswer::Placed(placed)) => tell_placed(placed),
            Some(ShardAnswer::Produced(call)) => {
                return call.attempts.iter().map(|attempt| tell_placed(&attempt.into())).collect();
            }
            Some(ShardAnswer::Rejected(why)) => {
                format!("rejected: {:?}", ShardRejection::try_from(*why).expect("a reason"))
            }
            Some(ShardAnswer::Span(span)) => tell_span(span),
            _ => format!("{reply:?}"),
        }]
    }
}

fn entries(line: &Line) -> Vec<RecordEntry> {
    let words = line.words().iter().filter(|word| !word.contains('='));
    let entries = words.zip(0..).map(|(word, number)| RecordEntry {
        number,
        partition_key: (*word).to_owned(),
        data: Bytes::copy_from_slice(word.as_bytes()),
    });
    entries.collect()
}

fn tell_placed(placed: &Placed) -> String {
    let places = placed.numbers.iter().zip(placed.first..);
    let places: Vec<String> =
        places.map(|(number, index)| format!("entry {number} is #{index}")).collect();
    match places.is_empty() {
        true => "nothing was put".to_owned(),
        false => format!("at {}: {}", placed.arrived_ms, places.join(", ")),
    }
}

fn tell_span(span: &Span) -> String {
    let closed = if span.is_closed { ", closed" } else { "" };
    format!("from {} to before {}{closed}", span.first, span.end)
}
