//! The table of log streams, for a shard that holds a log group.
//!
//! All streams of the group share the shard's records, with the stream's name as the partition key.
//! The table holds each stream's range of indexes and times. A deleted stream leaves a marker that
//! hides its records until they expire.
//!
//! Writers never delete their streams, so a full table forgets the stream that has been idle
//! longest. Its records stay. The table keeps every stream that awaits its first record, and every
//! marker that still hides records.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Shard;
use super::records::{self, RecordDataKind};
use crate::MachineReply;
use crate::base::idempotency;
use crate::base::row::{Delta, LoadError, StateRow};
use crate::command::log_streams::{LOG_STREAMS_MAX, ListStreams, LogStream, LogStreams, PutEvents};
use crate::command::shard::{
    PlacedRecords, PutRecords, RecordEntry, ShardAnswer, ShardCommand, ShardDone, ShardOp,
    ShardRejection, ShardReply,
};
use crate::tables;

/// The approximate memory of a stream, without the two copies of its name.
const STREAM_BYTES: u64 = 256;

#[derive(Default)]
pub(super) struct LogStreamTable {
    by_name: BTreeMap<String, LogStream>,
    touched: BTreeSet<String>,
    memory_bytes: u64,
}

impl Shard {
    /// Returns `None` if the name cannot be a partition key.
    pub(super) fn create_stream(
        &mut self,
        now: Millis,
        invocation: &[u8],
        name: String,
    ) -> Option<ShardAnswer> {
        if name.len() > records::KEY_BYTES_MAX {
            return None;
        }
        let kept_from = self.span(now).first;
        Some(self.change_once(now, invocation, |streams| {
            let deleted_before = match streams.by_name.get(&name) {
                Some(old) if old.is_deleted => old.deleted_before,
                Some(_) => return Err(ShardRejection::StreamExists),
                None => streams.make_room(kept_from).map(|()| 0)?,
            };
            let created_ms = now.0;
            streams.set(LogStream { name, created_ms, deleted_before, ..LogStream::default() });
            Ok(())
        }))
    }

    pub(super) fn delete_stream(
        &mut self,
        now: Millis,
        invocation: &[u8],
        name: String,
    ) -> ShardAnswer {
        let kept = self.span(now);
        self.change_once(now, invocation, |streams| {
            streams.existing(&name).ok_or(ShardRejection::NoSuchStream)?;
            let deleted_before = kept.end;
            let old = streams.remove(&name).unwrap_or_default();
            if old.end.max(old.deleted_before) > kept.first {
                let is_deleted = true;
                streams.set(LogStream { name, deleted_before, is_deleted, ..LogStream::default() });
            }
            Ok(())
        })
    }

    pub(super) fn put_events(
        &mut self,
        now: Millis,
        invocation: &[u8],
        put: PutEvents,
    ) -> Option<ShardAnswer> {
        if let Some(first) = self.cached_reply(now, invocation) {
            return Some(ShardAnswer::Placed(first));
        }
        let Some(mut stream) = self.log_streams.existing(&put.stream).cloned() else {
            return Some(ShardAnswer::Rejected(ShardRejection::NoSuchStream.into()));
        };
        let entry =
            |(data, number)| RecordEntry { number, partition_key: put.stream.clone(), data };
        let entries = put.records.into_iter().zip(0..).map(entry).collect();
        let answer =
            self.put_once(now, invocation, &PutRecords { entries }, RecordDataKind::Plain)?;
        if let ShardAnswer::Placed(placed) = &answer
            && !placed.numbers.is_empty()
        {
            if stream.end == 0 {
                (stream.first, stream.oldest_ms) = (placed.first, put.oldest_ms);
            }
            stream.end = self.open.summary().end();
            stream.written_ms = now.0;
            stream.oldest_ms = stream.oldest_ms.min(put.oldest_ms);
            stream.newest_ms = stream.newest_ms.max(put.newest_ms);
            self.log_streams.set(stream);
            self.lead_ms = self.lead_ms.max(put.newest_ms.saturating_sub(now.0));
        }
        Some(answer)
    }

    /// Answers a [`ListStreams`] without a log entry. Returns `None` for any other command.
    pub fn query_log_streams(&self, command: &Bytes) -> Option<MachineReply> {
        let ShardOp::ListStreams(list) = ShardCommand::decode(command.clone()).ok()?.op? else {
            return None;
        };
        Some(MachineReply::of(ShardReply { answer: Some(self.list_streams(&list)) }))
    }

    pub(super) fn list_streams(&self, list: &ListStreams) -> ShardAnswer {
        let kept_from = self.span(self.clock.now()).first;
        let from = self.log_streams.by_name.range(list.prefix.clone()..).map(|(_, stream)| stream);
        let named = from.take_while(|stream| stream.name.starts_with(&list.prefix));
        let wanted = named.filter(|stream| {
            if list.wants_deleted { stream.deleted_before > kept_from } else { !stream.is_deleted }
        });
        let streams = wanted.take(list.max as usize).cloned().collect();
        ShardAnswer::LogStreams(LogStreams { streams, lead_ms: self.lead_ms })
    }

    /// Applies a change once. Its retry succeeds, whatever has happened to the stream since.
    fn change_once(
        &mut self,
        now: Millis,
        invocation: &[u8],
        change: impl FnOnce(&mut LogStreamTable) -> Result<(), ShardRejection>,
    ) -> ShardAnswer {
        if self.cached_reply(now, invocation).is_none() {
            if let Err(rejection) = change(&mut self.log_streams) {
                return ShardAnswer::Rejected(rejection.into());
            }
            if let Some(key) = idempotency::key(invocation) {
                self.invocations.record(key, now, &PlacedRecords::default());
            }
        }
        ShardAnswer::Done(ShardDone {})
    }
}

impl LogStreamTable {
    fn existing(&self, name: &str) -> Option<&LogStream> {
        self.by_name.get(name).filter(|stream| !stream.is_deleted)
    }

    /// Forgets one idle stream if the table is full. `kept_from` is the index of the oldest record.
    fn make_room(&mut self, kept_from: u64) -> Result<(), ShardRejection> {
        if self.by_name.len() < LOG_STREAMS_MAX {
            return Ok(());
        }
        let spare = self.by_name.values().filter(|stream| {
            stream.deleted_before <= kept_from && (stream.is_deleted || stream.end > 0)
        });
        let idle = spare.min_by_key(|stream| stream.end).map(|stream| stream.name.clone());
        self.remove(&idle.ok_or(ShardRejection::TooManyStreams)?);
        Ok(())
    }

    fn set(&mut self, stream: LogStream) {
        self.touched.insert(stream.name.clone());
        self.insert(stream);
    }

    fn insert(&mut self, stream: LogStream) {
        let bytes = memory_of(&stream.name);
        if self.by_name.insert(stream.name.clone(), stream).is_none() {
            self.memory_bytes += bytes;
        }
    }

    fn remove(&mut self, name: &str) -> Option<LogStream> {
        let stream = self.by_name.remove(name)?;
        self.memory_bytes -= memory_of(name);
        self.touched.insert(name.to_owned());
        Some(stream)
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.memory_bytes
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.by_name.iter().map(|(name, stream)| StateRow::encoded(key(name), stream)));
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        for name in std::mem::take(&mut self.touched) {
            match self.by_name.get(&name) {
                Some(stream) => delta.puts.push(StateRow::encoded(key(&name), stream)),
                None => delta.deletes.push(key(&name)),
            }
        }
    }

    pub(super) fn load(&mut self, row_key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let stream = LogStream::decode(value)
            .map_err(|error| LoadError::undecodable(tables::LOG_STREAMS, error))?;
        if key(&stream.name)[..] != *row_key || stream.name.len() > records::KEY_BYTES_MAX {
            return Err(LoadError::Damaged("a log stream's row has the wrong key".to_owned()));
        }
        self.insert(stream);
        Ok(())
    }
}

fn memory_of(name: &str) -> u64 {
    STREAM_BYTES + 2 * name.len() as u64
}

fn key(name: &str) -> Bytes {
    [&[tables::LOG_STREAMS][..], name.as_bytes()].concat().into()
}
