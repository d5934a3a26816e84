//! Interprets the scripts in `testscripts/video`, which test a video stream's state machine.
//!
//! The interpreter plays the producers' connections, which upload fragments in parts. After each
//! line it checks that both the deltas and a scan rebuild the same state, and restarts the machine.
//! The verbs are:
//!
//!     configure version=1 retention=1h [bytes=100]
//!     begin A [since=TIME]                 connection A opens a fragment
//!     append A TEXT
//!     close A TEXT [header=h] [time=0] [notify=TEXT]    every fragment lasts one second
//!     put A TEXT …                         `begin` and `close`
//!     fill A count=9                       that many fragments, with consecutive times
//!     retry A                              its last command again
//!     end A
//!     list [after=NUMBER] [time=TIME] [max=9] [order=reverse]    one page
//!     timeline                             the running totals of the first page
//!     notified to=1                        shows the notifications that remain
//!     expire                               a leader's tick; shows what parking would record
//!     recover                              a recovery from a lost majority

use std::collections::BTreeMap;

use bytes::Bytes;
use raft_machine::command::shard::ConfigureShard;
use raft_machine::command::video::{
    AppendPart, CloseFragment, FragmentFilter, FragmentRow, ListFragments, ReadPart, VideoCommand,
    VideoOp, VideoReply,
};
use raft_machine::video::VideoMachine;
use raft_machine::{FromFiles, Machine, MachineKind, RecoverySkip, StateRow};
use raft_types::Millis;

use crate::check::ScriptInterpreter;
use crate::line::{ScriptLine, apply, reload, span};

pub(crate) struct VideoScript {
    machine: Machine,
    now: u64,
    connections: BTreeMap<String, Connection>,
    /// The rows that all deltas so far add up to.
    saved: BTreeMap<Bytes, Bytes>,
}

#[derive(Default)]
struct Connection {
    reserved: Option<u64>,
    open: CloseFragment,
    last: Option<VideoOp>,
}

impl VideoScript {
    pub(crate) fn new() -> VideoScript {
        VideoScript {
            machine: Machine::new(MachineKind::Video),
            now: 0,
            connections: BTreeMap::new(),
            saved: BTreeMap::new(),
        }
    }

    fn video(&self) -> &VideoMachine {
        self.machine.as_video().expect("it was made as a video stream")
    }

    fn apply(&mut self, op: VideoOp) -> VideoReply {
        let reply = apply(&mut self.machine, self.now, VideoCommand::encoded(op));
        reply.into_message().expect("an answer")
    }

    fn query(&self, op: &VideoOp) -> VideoReply {
        let found = self.video().query(op, Millis(self.now)).expect("a query");
        found.read().expect("all blocks are in memory")
    }

    fn text(&self, op: &VideoOp) -> String {
        String::from_utf8_lossy(&self.query(op).data.expect("stored bytes")).into_owned()
    }

    fn list(&self, line: &ScriptLine) -> Vec<String> {
        let times = line.value("time").map_or(0..=u64::MAX, |time| span(time)..=span(time));
        let list = ListFragments {
            select: FragmentFilter::ALL
                .numbers(line.number("after").unwrap_or(0) + 1..)
                .producer_ms(times),
            limit: line.number("max").unwrap_or(9),
            is_reverse: line.value("order").is_some(),
            wants_header: true,
        };
        let format_row = |row: &FragmentRow| {
            let FragmentRow { position, number, reserved, server_ms, breaks, .. } = *row;
            if line.verb == "timeline" {
                return format!(
                    "at {}, after {}, breaks {breaks}",
                    row.timeline_ms, row.elapsed_ms
                );
            }
            let select = FragmentFilter::ALL.numbers(number..=number);
            let header = self.text(&VideoOp::List(ListFragments { select, ..list }));
            let part = |&block| self.text(&VideoOp::Read(ReadPart { reserved, block }));
            let parts: Vec<String> = row.blocks.iter().map(part).collect();
            format!("{position}: #{number} at {server_ms}, {header} {}", parts.join("+"))
        };
        let page = self.query(&VideoOp::List(list));
        let resume = page.resume.map(|position| format!("resume at {position}"));
        page.fragments.iter().map(format_row).chain(resume).collect()
    }

    fn write(
        &mut self,
        verb: &str,
        line: &ScriptLine,
        connection: &mut Connection,
    ) -> Option<String> {
        let bytes = |text: &str| Bytes::from(text.to_owned());
        let data = bytes(line.words().get(1).unwrap_or(&""));
        connection.open.digest.extend(&data);
        let op = match verb {
            "begin" => {
                let reserved = connection.reserved.take();
                let reserved = reserved.unwrap_or_else(|| self.apply(VideoOp::Begin(())).reserved);
                if connection.open.connection == 0 {
                    connection.open.connection = reserved;
                    connection.open.connected_ms = line.value("since").map_or(self.now, span);
                }
                connection.open.fragment =
                    FragmentRow { reserved, server_ms: self.now, ..FragmentRow::default() };
                connection.open.digest.clear();
                return Some(format!("reserved #{reserved}"));
            }
            "put" => {
                return self
                    .write("begin", line, connection)
                    .and(self.write("close", line, connection));
            }
            "append" => {
                VideoOp::Append(AppendPart { reserved: connection.open.fragment.reserved, data })
            }
            "close" => {
                let (row, header) =
                    (&mut connection.open.fragment, line.value("header").unwrap_or("h"));
                (row.header, row.header_id) = (Some(bytes(header)), header.as_bytes()[0].into());
                (row.producer_ms, row.duration_ms) = (line.value("time").map_or(0, span), 1_000);
                (connection.open.data, connection.open.notification) =
                    (data, line.value("notify").map(bytes));
                VideoOp::Close(Box::new(connection.open.clone()))
            }
            "retry" => connection.last.clone().expect("an earlier command"),
            "end" => VideoOp::End(connection.open.connection),
            other => panic!("no verb `{other}`"),
        };
        let reply = self.apply(connection.last.insert(op).clone());
        connection.open.fragment.blocks.extend((verb == "append").then_some(reply.block));
        connection.reserved = Some(reply.reserved).filter(|reserved| *reserved > 0);
        connection.reserved.map(|_| match reply.number {
            Some(number) if reply.is_resend => format!("resend of #{number}"),
            Some(number) => format!("stored #{number}"),
            None => "rejected".to_owned(),
        })
    }

    fn step(&mut self, line: &str) -> Vec<String> {
        let line = ScriptLine::parse(line, &mut self.now);
        match line.verb {
            "list" | "timeline" => return self.list(&line),
            "configure" => drop(self.apply(VideoOp::Configure(ConfigureShard {
                version: line.number("version").expect("a version"),
                retention_ms: line.value("retention").map_or(0, span),
                bytes_max: line.number("bytes").unwrap_or(0),
                ..ConfigureShard::default()
            }))),
            "fill" => {
                for n in 0..line.number("count").expect("a count") {
                    self.step(&format!("put {} f{n} time={n}s", line.words()[0]));
                }
            }
            "notified" => {
                self.apply(VideoOp::Notified(line.number("to").expect("a number")));
                let all = self.video().notifications();
                return all
                    .map(|(n, it)| format!("{n}: #{} {:?}", it.fragment.number, it.details))
                    .collect();
            }
            "expire" => {
                self.apply(VideoOp::Expire(()));
                return vec![match self.machine.parked_messages(Millis(self.now)) {
                    None => "stays open".to_owned(),
                    Some(parked) => match parked.opens_at() {
                        Some(at) => format!("pages: {}, opens at {}", parked.count, at.0),
                        None => format!("{} bytes", parked.bytes),
                    },
                }];
            }
            "recover" => {
                let skip = RecoverySkip::between(0, 1);
                self.machine.skip_numbers(skip.expect("one epoch"));
            }
            verb => {
                let name = line.words()[0];
                let mut connection = self.connections.remove(name).unwrap_or_default();
                let output = self.write(verb, &line, &mut connection);
                self.connections.insert(name.to_owned(), connection);
                return Vec::from_iter(output);
            }
        }
        Vec::new()
    }
}

impl ScriptInterpreter for VideoScript {
    fn execute(&mut self, line: &str) -> Vec<String> {
        let output = self.step(line);
        let encode = |row: StateRow| (row.key, row.value.encode());
        let delta = self.machine.take_delta();
        self.saved.retain(|key, _| !delta.deletes.contains(key));
        self.saved.extend(delta.puts.into_iter().map(encode));
        let saved = Machine::load(MachineKind::Video, self.saved.clone());
        assert_eq!(saved.expect("deltas can be loaded").digest(), self.machine.digest());
        let (mut cursor, mut scanned) = (self.machine.scan(), Vec::new());
        while !cursor.is_done() {
            scanned.extend(self.machine.next_rows(&mut cursor, 300).into_iter().map(encode));
        }
        let scanned = Machine::load(MachineKind::Video, scanned);
        assert_eq!(scanned.expect("a scan can be loaded").digest(), self.machine.digest());
        self.machine = reload(&self.machine);
        output
    }
}

#[test]
fn the_index_and_the_outbox_stay_small_and_a_page_has_a_header_once() {
    let mut script = VideoScript::new();
    let header = "h".repeat(4_000);
    for n in 0..5_120 {
        script.step(&format!("put A f{n} header={header} notify=x"));
    }
    assert_eq!(script.video().notifications().next().map(|(number, _)| number), Some(4_121));
    script.step("notified to=5120");
    let rows = script.machine.rows();
    let in_memory = rows.iter().filter(|row| row.key[0] != raft_machine::tables::MESSAGES);
    assert!(in_memory.count() < 800);
    assert!(script.machine.stored_bytes() < 5_120 * 400);
}
