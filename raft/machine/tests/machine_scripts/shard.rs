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
use raft_machine::command::producer::ProduceRecords;
use raft_machine::command::shard::{
    CloseShard, ConfigureShard, ExpireRecords, PlacedRecords, PutRecords, ReadRecords,
    RecallRecords, RecordEntry, ShardAnswer, ShardCommand, ShardOp, ShardRejection, ShardReply,
    ShardSpan,
};
use raft_machine::shard::Shard;
use raft_machine::{FromFiles, Machine, MachineKind};
use raft_types::Millis;

use crate::check::ScriptInterpreter;
use crate::line::{ScriptLine, apply, reload, span};

pub(crate) struct ShardScript {
    machine: Machine,
    now: u64,
}

impl ShardScript {
    pub(crate) fn new() -> ShardScript {
        ShardScript { machine: Machine::new(MachineKind::Shard), now: 0 }
    }

    fn shard(&self) -> &Shard {
        self.machine.as_shard().expect("it was made as a shard")
    }

    fn read(&self, line: &ScriptLine) -> Vec<String> {
        let request = ReadRecords {
            from: line.number("from").unwrap_or(0),
            since_ms: line.value("since").map_or(0, span),
            records_max: line.number("max").map_or(9, |max| max as u32),
            bytes_max: u64::MAX,
            ..ReadRecords::default()
        };
        let found = self.shard().read(&request, Millis(self.now)).read();
        let found = found.expect("all records are in memory");
        let mut output: Vec<String> = found
            .records
            .iter()
            .map(|record| {
                let data = String::from_utf8_lossy(&record.data).into_owned();
                assert_eq!(record.key(), data);
                format!("#{} {data:?} at {}", record.index, record.arrived_ms)
            })
            .collect();
        output.push(match found.next_arrived_ms {
            0 => format!("next {}, the end", found.next),
            arrived => format!("next {}, which arrived at {arrived}", found.next),
        });
        output
    }
}

impl ScriptInterpreter for ShardScript {
    fn execute(&mut self, line: &str) -> Vec<String> {
        let line = ScriptLine::parse(line, &mut self.now);
        let op = match line.verb {
            "read" => return self.read(&line),
            "span" => return vec![format_span(&self.shard().span(Millis(self.now)))],
            "restart" => {
                self.machine = reload(&self.machine);
                return Vec::new();
            }
            "configure" => ShardOp::Configure(ConfigureShard {
                version: line.number("version").expect("a version"),
                retention_ms: line.value("retention").map_or(0, span),
                records_per_second: line.number("records").unwrap_or(0) as u32,
                bytes_per_second: line.number("bytes").unwrap_or(0),
                ..ConfigureShard::default()
            }),
            "put" => ShardOp::Put(PutRecords { entries: entries(&line) }),
            "produce" => ShardOp::Produce(ProduceRecords {
                producer: format!("{:016}", line.number("producer").expect("an id")).into(),
                sequence: line.number("sequence").expect("a sequence number"),
                digest: line.number("digest").unwrap_or(0),
                entries: entries(&line),
                are_envelopes: false,
                has_unasked_ancestors: line.value("ancestors").is_some(),
            }),
            "crowd" => {
                for id in 0..line.number("producers").expect("a count") {
                    self.execute(&format!("produce x producer={id} sequence=1"));
                }
                return Vec::new();
            }
            "recall" => ShardOp::Recall(RecallRecords {}),
            "close" => ShardOp::Close(CloseShard {}),
            "expire" => ShardOp::Expire(ExpireRecords {}),
            other => panic!("no verb `{other}`"),
        };
        let command = ShardCommand { invocation: line.invocation(), op: Some(op) };
        let reply = apply(&mut self.machine, self.now, command.encode_to_vec());
        let answer = reply.message::<ShardReply>();
        vec![match answer.and_then(|reply| reply.answer.as_ref()) {
            Some(ShardAnswer::Done(_)) => "ok".to_owned(),
            Some(ShardAnswer::Placed(placed)) => format_placed(placed),
            Some(ShardAnswer::Produced(call)) => {
                return call
                    .attempts
                    .iter()
                    .map(|attempt| format_placed(&attempt.into()))
                    .collect();
            }
            Some(ShardAnswer::Rejected(reason)) => {
                format!("rejected: {:?}", ShardRejection::try_from(*reason).expect("a reason"))
            }
            Some(ShardAnswer::Span(span)) => format_span(span),
            _ => format!("{reply:?}"),
        }]
    }
}

fn entries(line: &ScriptLine) -> Vec<RecordEntry> {
    let words = line.words().iter().filter(|word| !word.contains('='));
    let entries = words.zip(0..).map(|(word, number)| RecordEntry {
        number,
        partition_key: (*word).to_owned(),
        data: Bytes::copy_from_slice(word.as_bytes()),
    });
    entries.collect()
}

fn format_placed(placed: &PlacedRecords) -> String {
    let positions = placed.numbers.iter().zip(placed.first..);
    let positions: Vec<String> =
        positions.map(|(number, index)| format!("entry {number} is #{index}")).collect();
    if positions.is_empty() {
        "nothing was put".to_owned()
    } else {
        format!("at {}: {}", placed.arrived_ms, positions.join(", "))
    }
}

fn format_span(span: &ShardSpan) -> String {
    let closed = if span.is_closed { ", closed" } else { "" };
    format!("from {} to before {}{closed}", span.first, span.end)
}
