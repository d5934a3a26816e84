//! A counter for tests, and the smallest example of a state machine.

use bytes::{Buf, Bytes};
use prost::Message as _;
use raft_types::Millis;

use super::base::clock::Clock;
use super::base::idempotency;
use super::base::row::{LoadError, single_key};
use super::base::window::{Limits, Remember, Window, WindowLoader};
use super::{
    DeferredRows, Delta, MachineKind, ParkedMessages, Reply, Row, ScanCursor, Skip, StateMachine,
    WindowStats, tables,
};
use crate::command::counter::{CounterCommand, CounterOp, CounterReply};
use crate::command::{Batch, required_level};
use crate::feature_level::Level;

const ANSWERS: Limits = Limits::of_time(idempotency::SPAN, tables::INVOCATIONS);

/// A number, and the answers to recent calls.
pub(crate) struct Counter {
    clock: Clock,
    level: Level,
    value: i64,
    answers: Window<Answered>,
}

/// The value that a call was answered.
#[derive(Clone)]
struct Answered(i64);

/// All but the answers.
#[derive(Clone, PartialEq, prost::Message)]
struct StateRecord {
    #[prost(sint64, tag = "1")]
    value: i64,
    #[prost(uint64, tag = "2")]
    now_ms: u64,
    #[prost(uint32, tag = "3")]
    level: u32,
    #[prost(uint64, tag = "4")]
    answers_end: u64,
}

impl Counter {
    pub(crate) fn new() -> Counter {
        Counter {
            clock: Clock::default(),
            level: Level::ZERO,
            value: 0,
            answers: Window::new(ANSWERS),
        }
    }

    pub(crate) fn load(
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
    ) -> Result<Counter, LoadError> {
        let (mut state, mut answers) = (StateRecord::default(), WindowLoader::new(ANSWERS));
        for (key, value) in rows {
            match key.first() {
                Some(&tables::META) => {
                    state = StateRecord::decode(value)
                        .map_err(|error| LoadError::undecodable(tables::META, error))?;
                }
                Some(&tables::INVOCATIONS) => answers.add(&key, value)?,
                table => return Err(LoadError::unknown_table(table, "a counter")),
            }
        }
        Ok(Counter {
            clock: Clock::at(Millis(state.now_ms)),
            level: Level(state.level),
            value: state.value,
            answers: answers.finish(state.answers_end)?,
        })
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> Reply {
        if !required_level(MachineKind::Counter, command).is_met_by(self.level) {
            return Reply::Unintelligible;
        }
        let Ok(CounterCommand { invocation, op }) = CounterCommand::decode(command.clone()) else {
            return Reply::Unintelligible;
        };
        let key = idempotency::key(&invocation);
        if let Some(Answered(value)) = key.and_then(|key| self.answers.get(&key).cloned()) {
            return Reply::of(CounterReply { value });
        }
        match op {
            Some(CounterOp::Add(add)) => self.value = self.value.wrapping_add(add.by),
            Some(CounterOp::SetLevel(set)) => self.level = self.level.max(Level(set.to)),
            None => return Reply::Unintelligible,
        }
        if let Some(key) = key {
            self.answers.record(key, now, Answered(self.value));
        }
        Reply::of(CounterReply { value: self.value })
    }

    fn state(&self) -> Row {
        let record = StateRecord {
            value: self.value,
            now_ms: self.clock.now().0,
            level: self.level.0,
            answers_end: self.answers.end(),
        };
        Row::encoded(single_key(tables::META), &record)
    }
}

impl StateMachine for Counter {
    fn kind(&self) -> MachineKind {
        MachineKind::Counter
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

    fn adds_bytes(&self, command: &Bytes) -> bool {
        let op = CounterCommand::decode(command.clone()).ok().and_then(|command| command.op);
        op.is_some_and(|op| match op {
            CounterOp::Add(_) | CounterOp::SetLevel(_) => false,
        })
    }

    fn stored_bytes(&self) -> u64 {
        0
    }

    /// A counter issues no numbers: its value is data.
    fn skip_numbers(&mut self, _skip: Skip) {}

    fn cut(&mut self) -> (Delta, DeferredRows) {
        let mut delta = Delta::default();
        delta.puts.push(self.state());
        self.answers.take_delta(&mut delta);
        (delta, DeferredRows::default())
    }

    fn rows(&self) -> Vec<Row> {
        let mut rows = vec![self.state()];
        self.answers.rows(&mut rows);
        rows
    }

    fn scan(&self) -> ScanCursor {
        ScanCursor::of(vec![self.answers.saved_end()])
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        let mut rows = cursor.take_whole(|| vec![self.state()]);
        let mut bytes = rows.iter().map(Row::approximate_bytes).sum();
        if bytes < bytes_max && !cursor.is_done() {
            let answers = self.answers.rows_in(cursor.next..cursor.ends[0]);
            cursor.take_numbered(answers, &mut rows, &mut bytes, bytes_max);
        }
        rows
    }

    fn parked_messages(&self, _now: Millis) -> Option<ParkedMessages> {
        Some(ParkedMessages::default())
    }

    fn memory_bytes(&self) -> u64 {
        self.remembered().bytes
    }

    fn remembered(&self) -> WindowStats {
        self.answers.stats()
    }
}

impl Remember for Answered {
    fn to_bytes(&self) -> Bytes {
        Bytes::copy_from_slice(&self.0.to_le_bytes())
    }

    fn from_bytes(bytes: &Bytes) -> Result<Answered, LoadError> {
        let value = bytes.clone().try_get_i64_le();
        let value = value.map_err(|error| LoadError::Damaged(error.to_string()))?;
        Ok(Answered(value))
    }

    fn heap_bytes(&self) -> u64 {
        0
    }
}
