//! Implements openraft's log storage on top of the WAL that all groups of a node share.
//!
//! openraft expects a separate log of typed entries for each group, while the WAL stores bytes.
//! This adapter only translates entries, callbacks and errors, and reports to the simulation's
//! probe. [`crate::wal`] is responsible for order, durability and space.

use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use futures::stream::{self, Stream};
use openraft::entry::RaftEntry;
use openraft::storage::{IOFlushed, LogState, RaftLogStorage};
use openraft::{OptionalSend, RaftLogReader};
use tokio::sync::oneshot;

use super::entry::{LogId, RaftLogEntry, decode_entry, decode_log_id};
use crate::env::IoPool;
use crate::group::entry::{Vote, decode_vote, encode_entry, encode_log_id, encode_vote};
use crate::group::types::TypeConfig;
use crate::planted::{PlantedBug, planted};
use crate::probe::{EntryMark, ReplicaProbe};
use crate::types::LogIndex;
use crate::wal::{GroupLog, WalError};

/// The byte limit on the entries of one replication message, unless a single entry is larger.
const READ_BYTES_MAX: usize = 1024 * 1024;

/// One group's log, as openraft sees it. Clones share the log, and serve as its readers.
#[derive(Clone)]
pub struct LogStore {
    log: GroupLog,
    io: IoPool,
    probe: Option<Arc<dyn ReplicaProbe>>,
}

impl LogStore {
    /// Wraps a group's part of the WAL. Entries that have left the WAL's cache are read through
    /// `io`.
    pub fn new(log: GroupLog, io: IoPool) -> LogStore {
        LogStore { log, io, probe: None }
    }

    /// Attaches the probe through which the simulation observes the log.
    pub(super) fn with_probe(self, probe: Option<Arc<dyn ReplicaProbe>>) -> LogStore {
        LogStore { probe, ..self }
    }

    /// The group's part of the write-ahead log.
    pub fn wal(&self) -> &GroupLog {
        &self.log
    }

    /// The index of the last purged entry, if any. The log cannot update a state that lacks that
    /// entry.
    pub(crate) fn last_purged_index(&self) -> Option<u64> {
        self.log.purged().map(|(last, _)| last.0)
    }

    /// Truncates everything after `last`, or the whole log.
    pub(super) fn truncate(&self, last: Option<LogIndex>) -> io::Result<()> {
        if let Some(probe) = &self.probe {
            probe.truncated(self.log.id(), last);
        }
        Ok(self.log.truncate_after(last)?)
    }

    /// Discards all entries. The vote and a purge mark for the last entry remain.
    pub(crate) async fn discard_log(&mut self) -> io::Result<()> {
        match self.get_log_state().await?.last_log_id {
            Some(last) => RaftLogStorage::purge(self, last).await,
            None => Ok(()),
        }
    }

    async fn entries(
        &self,
        start: u64,
        end: u64,
        max_bytes: usize,
    ) -> io::Result<Vec<RaftLogEntry>> {
        let run = match self.log.read_from_memory(start..end, max_bytes) {
            Some(run) => run,
            None => {
                let log = self.log.clone();
                let read = move || log.read(start..end, max_bytes).map_err(io::Error::from);
                self.io.run(read).await??
            }
        };
        let first = run.first.0;
        let entries = (first..).zip(run.bodies).map(|(index, body)| {
            decode_entry(body).map_err(|error| {
                let reason = error.to_string();
                io::Error::new(error.kind(), BadEntry { index, reason })
            })
        });
        entries.collect()
    }

    fn last_purged(&self) -> io::Result<Option<LogId>> {
        match self.log.purged() {
            Some((_, description)) => Ok(Some(decode_log_id(description)?)),
            None => Ok(None),
        }
    }
}

/// An entry that was read intact, but that this version cannot decode.
#[derive(Debug, thiserror::Error)]
#[error("log entry {index} cannot be decoded: {reason}")]
pub(super) struct BadEntry {
    pub(super) index: u64,
    reason: String,
}

impl BadEntry {
    /// Returns the bad entry that caused `error`, if one did.
    pub(super) fn of(error: &io::Error) -> Option<&BadEntry> {
        error.get_ref()?.downcast_ref()
    }
}

/// Identifies an entry by its index, term and checksum, for the probe.
pub(super) fn mark(log_id: &LogId, body: &[u8]) -> EntryMark {
    EntryMark {
        index: LogIndex(log_id.index),
        term: *log_id.leader_id,
        checksum: crc32c::crc32c(body),
    }
}

impl RaftLogStorage<TypeConfig> for LogStore {
    type LogReader = LogStore;

    async fn get_log_state(&mut self) -> Result<LogState<TypeConfig>, io::Error> {
        let last_purged_log_id = self.last_purged()?;
        let last = match self.log.last_index() {
            Some(last) => self.entries(last.0, last.0 + 1, usize::MAX).await?.pop(),
            None => None,
        };
        Ok(LogState {
            last_log_id: last.map(|entry| entry.log_id()).or(last_purged_log_id),
            last_purged_log_id,
        })
    }

    async fn get_log_reader(&mut self) -> LogStore {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        let (done, durable) = oneshot::channel();
        let answer = Box::new(move |result| drop(done.send(result)));
        self.log.save_vote(encode_vote(vote), answer)?;
        durable.await.unwrap_or(Err(WalError::Closed))?;
        if let Some(probe) = &self.probe {
            let (term, candidate) = (vote.leader_id.term, vote.leader_id.voted_for);
            probe.voted(self.log.id(), term, candidate, vote.committed);
        }
        Ok(())
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        if let Some(committed) = committed {
            self.log.save_committed(encode_log_id(&committed))?;
        }
        Ok(())
    }

    /// Returns the commit hint, but only if the log has the entry that it names, or has purged it.
    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        let Some(hint) = self.log.committed() else {
            return Ok(None);
        };
        let hint = decode_log_id(hint)?;
        let purged = self.last_purged()?;
        if planted(PlantedBug::HintAhead) || purged.is_some_and(|purged| hint.index <= purged.index)
        {
            return Ok(Some(hint));
        }
        let named = self.entries(hint.index, hint.index + 1, usize::MAX).await?.pop();
        if named.is_some_and(|entry| entry.log_id == hint) {
            return Ok(Some(hint));
        }
        tracing::warn!(group = %self.log.id(), %hint, "the log lacks the entry that its commit hint names");
        Ok(purged)
    }

    async fn append<I>(
        &mut self,
        entries: I,
        callback: IOFlushed<TypeConfig>,
    ) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = RaftLogEntry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let mut first = None;
        let mut bodies = Vec::new();
        let mut marks = Vec::new();
        for entry in entries {
            first.get_or_insert(entry.log_id().index());
            let body = encode_entry(&entry);
            if self.probe.is_some() {
                marks.push(mark(&entry.log_id, &body));
            }
            bodies.push(body);
        }
        let Some(first) = first else {
            callback.io_completed(Ok(()));
            return Ok(());
        };
        self.log.wait_for_capacity().await;
        if let Some(probe) = &self.probe {
            probe.appended(self.log.id(), &marks);
        }
        let last = LogIndex(first + bodies.len() as u64 - 1);
        let (probe, group) = (self.probe.clone(), self.log.id());
        let answer = move |result: Result<(), WalError>| {
            if let (Some(probe), Ok(())) = (probe, &result) {
                probe.durable(group, last);
            }
            callback.io_completed(result.map_err(io::Error::from));
        };
        if planted(PlantedBug::AckBeforeWrite) {
            self.log.append(LogIndex(first), bodies, Box::new(drop))?;
            answer(Ok(()));
            return Ok(());
        }
        Ok(self.log.append(LogIndex(first), bodies, Box::new(answer))?)
    }

    async fn truncate_after(&mut self, last_log_id: Option<LogId>) -> Result<(), io::Error> {
        self.truncate(last_log_id.map(|last| LogIndex(last.index())))
    }

    async fn purge(&mut self, log_id: LogId) -> Result<(), io::Error> {
        let last = LogIndex(log_id.index());
        Ok(self.log.purge(last, encode_log_id(&log_id))?)
    }
}

fn bounds(range: &impl RangeBounds<u64>) -> (u64, u64) {
    let start = match range.start_bound() {
        Bound::Included(start) => *start,
        Bound::Excluded(before) => before + 1,
        Bound::Unbounded => 0,
    };
    let end = match range.end_bound() {
        Bound::Included(last) => last + 1,
        Bound::Excluded(end) => *end,
        Bound::Unbounded => u64::MAX,
    };
    (start, end)
}

impl RaftLogReader<TypeConfig> for LogStore {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<RaftLogEntry>, io::Error> {
        let (start, end) = bounds(&range);
        self.entries(start, end, usize::MAX).await
    }

    /// Streams the entries to apply in pieces of limited size. After a restart, the range may hold
    /// everything since the last checkpoint.
    async fn entries_stream<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> impl Stream<Item = Result<RaftLogEntry, io::Error>> + OptionalSend {
        let (start, end) = bounds(&range);
        let state = (self.clone(), start, Vec::new().into_iter());
        stream::try_unfold(state, move |(store, next, mut piece)| async move {
            if let Some(entry) = piece.next() {
                return Ok(Some((entry, (store, next, piece))));
            }
            let mut piece = store.entries(next, end, READ_BYTES_MAX).await?.into_iter();
            let Some(last) = piece.as_slice().last() else {
                return Ok(None);
            };
            let next = last.log_id().index() + 1;
            Ok(piece.next().map(|entry| (entry, (store, next, piece))))
        })
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, io::Error> {
        match self.log.vote() {
            Some(vote) => Ok(Some(decode_vote(vote)?)),
            None => Ok(None),
        }
    }

    async fn limited_get_log_entries(
        &mut self,
        start: u64,
        end: u64,
    ) -> Result<Vec<RaftLogEntry>, io::Error> {
        self.entries(start, end, READ_BYTES_MAX).await
    }
}
