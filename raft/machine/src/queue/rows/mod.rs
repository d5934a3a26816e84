//! A queue partition as rows, and back.

use super::Queue;
use super::redelay::Redelay;
use crate::base::message::Message;
use crate::base::message_row::MessageRow;
use crate::base::row::{Delta, Later, Row, RowValue, numbered_key, single_key};
use crate::scan::ScanCursor;
use crate::tables;

mod load;

/// The version of the rows' format. Rises when older code could no longer read them.
const FORMAT: u32 = 1;

/// What changed since the last cut, as far as the parts do not know it themselves.
#[derive(Default)]
pub(super) struct SinceCut {
    /// All messages went at once.
    pub(super) clear: bool,
    /// The meta row of the last cut.
    meta: Option<MetaRecord>,
}

/// Settings and counters.
#[derive(Clone, PartialEq, prost::Message)]
struct MetaRecord {
    #[prost(uint32, tag = "1")]
    format: u32,
    #[prost(uint64, tag = "2")]
    now_ms: u64,
    #[prost(uint64, tag = "3")]
    next_sequence: u64,
    #[prost(uint64, optional, tag = "4")]
    last_purge_ms: Option<u64>,
    #[prost(uint64, tag = "5")]
    version: u64,
    #[prost(bool, tag = "6")]
    fifo: bool,
    #[prost(uint64, tag = "7")]
    retention_ms: u64,
    #[prost(bool, tag = "8")]
    deduplicate_by_group: bool,
    #[prost(uint64, tag = "9")]
    invocations_end: u64,
    #[prost(uint64, tag = "10")]
    deduplication_end: u64,
    #[prost(uint64, tag = "11")]
    outbox: u64,
    #[prost(uint64, tag = "12")]
    attempts_end: u64,
    /// Standard queues: the tenants of the last deliveries, the oldest first; empty for a message
    /// without a group.
    #[prost(string, repeated, tag = "13")]
    recent: Vec<String>,
    #[prost(uint32, tag = "14")]
    partitions: u32,
    #[prost(uint32, tag = "40")]
    level: u32,
    #[prost(uint64, optional, tag = "41")]
    gone_until_ms: Option<u64>,
    #[prost(message, optional, tag = "42")]
    redelay: Option<Redelay>,
    #[prost(uint64, tag = "43")]
    last_turn: u64,
}

impl Queue {
    pub(super) fn all_rows(&self) -> Vec<Row> {
        let mut rows = vec![Row::encoded(single_key(tables::META), &self.meta())];
        self.invocations.rows(&mut rows);
        self.deduplication.rows(&mut rows);
        rows.extend(self.backlog.iter().map(message_row));
        self.backlog.outbox.rows(&mut rows);
        self.inbox.rows(&mut rows);
        self.moves.rows(&mut rows);
        self.attempts.rows(&mut rows);
        rows
    }

    /// In the order of [`Queue::next_part`]; messages come last, so that they arrive in the order
    /// of their sequences.
    pub(super) fn cursor(&self) -> ScanCursor {
        ScanCursor::of(vec![
            self.invocations.saved_end(),
            self.deduplication.saved_end(),
            self.attempts.saved_end(),
            self.backlog.outbox.saved_end(),
            self.backlog.changes.saved_end,
        ])
    }

    pub(super) fn read_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        let mut rows = cursor.take_whole(|| {
            let mut rows = vec![Row::encoded(single_key(tables::META), &self.meta())];
            self.inbox.rows(&mut rows);
            self.moves.rows(&mut rows);
            rows
        });
        let mut bytes = rows.iter().map(Row::approximate_bytes).sum();
        while bytes < bytes_max && !cursor.is_done() {
            let range = cursor.next..cursor.ends[cursor.table - 1];
            let (rows, bytes) = (&mut rows, &mut bytes);
            match cursor.table {
                1 => cursor.take_numbered(self.invocations.rows_in(range), rows, bytes, bytes_max),
                2 => {
                    cursor.take_numbered(self.deduplication.rows_in(range), rows, bytes, bytes_max)
                }
                3 => cursor.take_numbered(self.attempts.rows_in(range), rows, bytes, bytes_max),
                4 => {
                    cursor.take_numbered(self.backlog.outbox.rows_in(range), rows, bytes, bytes_max)
                }
                _ => {
                    let messages = self.backlog.iter_from(range.start);
                    let messages = messages.take_while(|(sequence, _)| *sequence < range.end);
                    let messages = messages
                        .map(|(sequence, message)| (sequence, message_row((sequence, message))));
                    cursor.take_numbered(messages, rows, bytes, bytes_max);
                }
            }
        }
        rows
    }

    /// What changed since the last cut, and rows that belong to it and are made later. There are
    /// some after a purge: all that is left has to be written, and what is remembered of calls may
    /// be much.
    pub(super) fn cut_rest(&mut self) -> (Delta, Later) {
        match std::mem::take(&mut self.since_cut.clear) {
            true => self.cut_whole(),
            false => (self.cut_changes(), Later::default()),
        }
    }

    fn cut_changes(&mut self) -> Delta {
        let mut delta = Delta::default();
        let meta = self.meta();
        if self.since_cut.meta.as_ref() != Some(&meta) {
            delta.puts.push(Row::encoded(single_key(tables::META), &meta));
            self.since_cut.meta = Some(meta);
        }
        self.invocations.take_delta(&mut delta);
        self.deduplication.take_delta(&mut delta);
        self.take_messages(&mut delta);
        self.backlog.outbox.take_delta(&mut delta);
        self.inbox.take_delta(&mut delta);
        self.moves.take_delta(&mut delta);
        self.attempts.take_delta(&mut delta);
        delta
    }

    /// Everything, as after a purge: all messages came since.
    fn cut_whole(&mut self) -> (Delta, Later) {
        let mut later = self.invocations.take_whole();
        later.append(self.deduplication.take_whole());
        later.append(self.attempts.take_whole());
        // What is left to say has changed since the purge, but for some rows of other queues and
        // tasks.
        let changes = self.cut_changes();
        let of_messages = |row: &Row| {
            let table = row.key.first();
            table == Some(&tables::MESSAGES) || table == Some(&tables::OUTBOX)
        };
        let mut puts: Vec<Row> = changes.puts.into_iter().filter(of_messages).collect();
        puts.push(Row::encoded(single_key(tables::META), &self.meta()));
        self.inbox.rows(&mut puts);
        self.moves.rows(&mut puts);
        let delta = Delta {
            clear: true,
            puts,
            deletes: Vec::new(),
        };
        (delta, later)
    }

    fn take_messages(&mut self, delta: &mut Delta) {
        let gone = std::mem::take(&mut self.backlog.changes.gone);
        let gone = gone
            .into_iter()
            .map(|sequence| numbered_key(tables::MESSAGES, sequence));
        delta.deletes.extend(gone);
        let touched = self.backlog.take_touched(usize::MAX).into_iter();
        delta.puts.extend(touched.map(message_row));
        self.take_new(usize::MAX, delta);
    }

    fn meta(&self) -> MetaRecord {
        MetaRecord {
            format: FORMAT,
            now_ms: self.clock.now().0,
            next_sequence: self.next_sequence,
            last_purge_ms: self.last_purge.map(|time| time.0),
            version: self.settings.version,
            fifo: self.settings.fifo,
            retention_ms: self.settings.retention.0,
            deduplicate_by_group: self.settings.deduplicate_by_group,
            invocations_end: self.invocations.end(),
            deduplication_end: self.deduplication.end(),
            outbox: self.backlog.outbox.count(),
            attempts_end: self.attempts.end(),
            recent: self.backlog.recent(),
            partitions: self.settings.partitions,
            level: self.level.0,
            gone_until_ms: self.gone_until.map(|time| time.0),
            redelay: self.redelay,
            last_turn: match self.level.is_set() {
                true => self.backlog.last_turn.0,
                false => 0,
            },
        }
    }
}

pub(super) fn message_row((sequence, message): (u64, &Message)) -> Row {
    Row {
        key: numbered_key(tables::MESSAGES, sequence),
        value: RowValue::Message(MessageRow::new(message)),
    }
}
