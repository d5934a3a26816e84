//! Connects the S3 events machine (`mod.rs`) to the engine, by implementing [`StateMachine`].
//!
//! The state is exported as key-value rows for checkpoints and snapshots. There is one row of
//! counters, the cached replies, and a row for each intent or event. The indexes have no rows, and
//! are rebuilt while loading.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Events;
use crate::base::clock::Clock;
use crate::base::idempotency;
use crate::base::outbox::Outbox;
use crate::base::row::{LoadError, single_key};
use crate::base::window::{Remember, WindowLoader};
use crate::command::Batch;
use crate::command::events::{EventsCommand, EventsOp, EventsReply};
use crate::feature_level::Level;
use crate::{
    DeferredRows, Delta, MachineKind, ParkedMessages, Reply, Row, ScanCursor, Skip, StateMachine,
    Wake, WindowStats, tables,
};

/// The clock and the counters.
#[derive(Clone, PartialEq, prost::Message)]
struct MetaRecord {
    #[prost(uint64, tag = "1")]
    now_ms: u64,
    #[prost(uint32, tag = "2")]
    level: u32,
    #[prost(uint64, tag = "3")]
    answers_end: u64,
    #[prost(uint64, tag = "4")]
    last_entry: u64,
}

impl Events {
    pub(crate) fn load(
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
    ) -> Result<Events, LoadError> {
        let (mut meta, mut answers, mut entries) =
            (None, WindowLoader::new(idempotency::LIMITS), Vec::new());
        for (key, value) in rows {
            match key.first() {
                Some(&tables::META) => meta = Some(MetaRecord::decode(value)),
                Some(&tables::INVOCATIONS) => answers.add(&key, value)?,
                Some(&tables::OUTBOX) => entries.push((key, value)),
                table => return Err(LoadError::unknown_table(table, "a group of events")),
            }
        }
        let meta = meta.ok_or_else(|| LoadError::Damaged("the meta row is missing".into()))?;
        let meta = meta.map_err(|error| LoadError::undecodable(tables::META, error))?;
        let mut events = Events {
            clock: Clock::at(Millis(meta.now_ms)),
            level: Level(meta.level),
            entries: Outbox::after(meta.last_entry),
            answers: answers.finish(meta.answers_end, Millis(meta.now_ms))?,
            ..Events::new()
        };
        for (key, value) in entries {
            let number = events.entries.load(&key, value)?;
            events.index(number);
        }
        Ok(events)
    }

    fn meta(&self) -> Row {
        let record = MetaRecord {
            now_ms: self.clock.now().0,
            level: self.level.0,
            answers_end: self.answers.end(),
            last_entry: self.entries.count(),
        };
        Row::encoded(single_key(tables::META), &record)
    }
}

impl StateMachine for Events {
    fn kind(&self) -> MachineKind {
        MachineKind::Events
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn level(&self) -> Level {
        self.level
    }

    fn apply(&mut self, batch: &Batch) -> Vec<Reply> {
        let now = self.clock.advance(batch.now_ms);
        self.answers.expire(now);
        let commands = batch.commands.iter();
        commands.map(|command| self.reply(now, command)).collect()
    }

    /// A write is throttled before it reaches the store. Its commit only replaces its intent.
    fn adds_bytes(&self, command: &Bytes) -> bool {
        let command = EventsCommand::decode(command.clone()).unwrap_or_default();
        command.op.is_some_and(|op| match op {
            EventsOp::Begin(_) => true,
            EventsOp::Commit(commit) => commit.intents.is_empty(),
            EventsOp::Renew(_)
            | EventsOp::Remove(_)
            | EventsOp::Reserve(_)
            | EventsOp::SetLevel(_) => false,
        })
    }

    fn stored_bytes(&self) -> u64 {
        self.bytes as u64
    }

    fn skip_numbers(&mut self, skip: Skip) {
        self.entries.skip(skip.numbers());
    }

    fn cut(&mut self) -> (Delta, DeferredRows) {
        let mut delta = Delta::default();
        delta.puts.push(self.meta());
        self.answers.take_delta(&mut delta);
        self.entries.take_delta(&mut delta);
        (delta, DeferredRows::default())
    }

    fn rows(&self) -> Vec<Row> {
        let mut rows = vec![self.meta()];
        self.answers.rows(&mut rows);
        self.entries.rows(&mut rows);
        rows
    }

    fn scan(&self) -> ScanCursor {
        ScanCursor::of(vec![self.answers.saved_end(), self.entries.saved_end()])
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        let mut rows = cursor.take_whole(|| vec![self.meta()]);
        let mut bytes = rows.iter().map(Row::approximate_bytes).sum();
        while bytes < bytes_max && !cursor.is_done() {
            let range = cursor.next..cursor.ends[cursor.table - 1];
            let (rows, bytes) = (&mut rows, &mut bytes);
            match cursor.table {
                1 => cursor.take_numbered(self.answers.rows_in(range), rows, bytes, bytes_max),
                _ => cursor.take_numbered(self.entries.rows_in(range), rows, bytes, bytes_max),
            }
        }
        rows
    }

    fn parked_messages(&self, _now: Millis) -> Option<ParkedMessages> {
        (self.backlog() == 0).then(ParkedMessages::default)
    }

    fn take_wakes(&mut self) -> BTreeSet<Wake> {
        (self.backlog() > 0).then_some(Wake::Outbox).into_iter().collect()
    }

    fn memory_bytes(&self) -> u64 {
        self.stored_bytes() + self.remembered().bytes
    }

    fn remembered(&self) -> WindowStats {
        self.answers.stats()
    }
}

impl Remember for EventsReply {
    fn write(&self, bytes: &mut Vec<u8>) {
        self.encode_raw(bytes);
    }

    fn read(bytes: &[u8]) -> Result<EventsReply, LoadError> {
        EventsReply::decode(bytes)
            .map_err(|error| LoadError::undecodable(tables::INVOCATIONS, error))
    }
}
