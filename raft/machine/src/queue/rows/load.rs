//! A queue partition from its rows.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;
use raft_types::planted::{Bug, planted};

use super::{FORMAT, MetaRecord, SinceCut};
use crate::base::chunk::Chunk;
use crate::base::clock::Clock;
use crate::base::garbage::Garbage;
use crate::base::idempotency;
use crate::base::inbox::Inbox;
use crate::base::message::Message;
use crate::base::message_row::MessageRow;
use crate::base::row::{LoadError, number_in_key};
use crate::base::turn::Turn;
use crate::base::window::WindowLoader;
use crate::level::Level;
use crate::queue::backlog::Backlog;
use crate::queue::configure::Settings;
use crate::queue::moves::Moves;
use crate::queue::outbox::Outbox;
use crate::queue::{Queue, Totals, attempts, dedup};
use crate::tables;

impl Queue {
    pub(crate) fn load(
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
        chunks: Vec<Chunk>,
    ) -> Result<Queue, LoadError> {
        let mut meta = None;
        let mut invocations = WindowLoader::new(idempotency::limits(u64::MAX));
        let mut deduplication = WindowLoader::new(dedup::LIMITS);
        let mut attempts = WindowLoader::new(attempts::LIMITS);
        let mut messages = Vec::new();
        let mut outbox = Vec::new();
        let mut inbox = Inbox::default();
        let mut moves = Moves::default();
        for (key, value) in rows {
            match key.first() {
                Some(&tables::INVOCATIONS) if planted(Bug::WindowForgotten) => {}
                Some(&tables::META) => meta = Some(decode_meta(value)?),
                Some(&tables::INVOCATIONS) => invocations.add(&key, value)?,
                Some(&tables::DEDUPLICATION) => deduplication.add(&key, value)?,
                Some(&tables::MESSAGES) => messages.push(decode_message(&key, value)?),
                Some(&tables::OUTBOX) => outbox.push((key, value)),
                Some(&tables::INBOX) => inbox.load(&key, value)?,
                Some(&tables::MOVES) => moves = Moves::load(value)?,
                Some(&tables::ATTEMPTS) => attempts.add(&key, value)?,
                table => return Err(LoadError::unknown_table(table, "a queue")),
            }
        }
        let meta = meta.ok_or_else(|| LoadError::Damaged("the meta row is missing".into()))?;
        for chunk in chunks {
            for message in chunk.messages() {
                messages.push(message?);
            }
        }
        Ok(Queue {
            clock: Clock::at(Millis(meta.now_ms)),
            level: Level(meta.level),
            settings: Settings {
                version: meta.version,
                fifo: meta.fifo,
                retention: Millis(meta.retention_ms),
                deduplicate_by_group: meta.deduplicate_by_group,
                partitions: meta.partitions,
            },
            next_sequence: meta.next_sequence,
            last_purge: meta.last_purge_ms.map(Millis),
            gone_until: meta.gone_until_ms.map(Millis),
            judged_at: Millis::default(),
            redelay: meta.redelay,
            backlog: load_backlog(&meta, messages, outbox)?,
            deduplication: deduplication.finish(meta.deduplication_end)?,
            attempts: attempts.finish(meta.attempts_end)?,
            invocations: invocations.finish(meta.invocations_end)?,
            inbox,
            moves,
            totals: Totals::default(),
            timers_handled: 0,
            garbage: Garbage::default(),
            wakes: BTreeSet::new(),
            since_cut: SinceCut {
                clear: false,
                meta: Some(meta),
            },
        })
    }
}

/// It is the first of all rows, so that a state of another format is recognized before anything
/// else is read.
fn decode_meta(value: Bytes) -> Result<MetaRecord, LoadError> {
    let meta =
        MetaRecord::decode(value).map_err(|error| LoadError::undecodable(tables::META, error))?;
    match meta.format {
        FORMAT => Ok(meta),
        found => Err(LoadError::format("a queue", found, FORMAT)),
    }
}

fn decode_message(key: &[u8], value: Bytes) -> Result<(u64, Message), LoadError> {
    Ok((number_in_key(key)?, MessageRow::decode(value)?))
}

fn load_backlog(
    meta: &MetaRecord,
    mut messages: Vec<(u64, Message)>,
    outbox: Vec<(Bytes, Bytes)>,
) -> Result<Backlog, LoadError> {
    messages.sort_by_key(|(sequence, _)| *sequence);
    if messages
        .last()
        .is_some_and(|(sequence, _)| *sequence >= meta.next_sequence)
    {
        return Err(LoadError::Damaged(
            "a message with a sequence still to come".into(),
        ));
    }
    let sequences = messages.iter().map(|(sequence, _)| *sequence);
    if let Some((twice, _)) = sequences.clone().zip(sequences.skip(1)).find(|(a, b)| a == b) {
        return Err(LoadError::Damaged(format!("message {twice} is there twice")));
    }
    let mut backlog = Backlog::new(meta.fifo, Level(meta.level));
    for (sequence, message) in messages {
        backlog.add(sequence, message);
    }
    if Level(meta.level).is_set() {
        backlog.last_turn = Turn(meta.last_turn);
    }
    backlog.load_recent(&meta.recent);
    backlog.changes.saved_end = meta.next_sequence;
    backlog.outbox = Outbox::after(meta.outbox);
    for (key, value) in outbox {
        backlog.outbox.load(&key, value)?;
    }
    Ok(backlog)
}
