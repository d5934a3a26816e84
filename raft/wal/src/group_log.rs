//! The handle through which one Raft group writes and reads its part of the shared log.
//!
//! A write changes the group's in-memory index and queues an operation for the writer, so it never
//! blocks on the disk. Reads take recent entries from memory, and older ones from their segments.

use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use raft_env::WorkerWaker;
use raft_types::{GroupId, LogIndex};

use super::entries::WalLocation;
use super::error::WalError;
use super::format::RecordKind;
use super::group_index::{GroupIndex, GroupIndexState};
use super::options::WalOptions;
use super::shared::{DurableCallback, WalShared, WriteAction, WriteOp};

/// A handle to one group's log; clones share it.
///
/// A write returns once it is queued, and is durable when its [`DurableCallback`] is called. A
/// node's operations become durable in the order of the calls, except on a full disk
/// (`capacity.rs`).
#[derive(Clone)]
pub struct GroupLog {
    pub(super) shared: Arc<WalShared>,
    pub(super) group: Arc<GroupIndex>,
    pub(super) waker: WorkerWaker,
}

impl GroupLog {
    /// The group that this handle belongs to.
    pub fn id(&self) -> GroupId {
        self.group.id
    }

    /// Waits while the write queue is over its limit. Call it before appending.
    pub async fn wait_for_capacity(&self) {
        self.shared.wait_for_capacity().await;
    }

    /// Adds entries from index `first` on; they can be read at once.
    pub fn append(
        &self,
        first: LogIndex,
        bodies: Vec<Bytes>,
        done: DurableCallback,
    ) -> Result<(), WalError> {
        if let Some(body) = bodies.iter().find(|body| body.len() > WalOptions::ENTRY_BYTES_MAX) {
            return Err(WalError::TooLarge { bytes: body.len() });
        }
        let mut state = self.lock()?;
        if let Some(expected) = state.next_index().filter(|next| *next != first.0) {
            return Err(WalError::Gap {
                group: self.group.id,
                index: first,
                expected: LogIndex(expected),
            });
        }
        let mut done = Some(done);
        let mut next = first.0;
        let mut rest = bodies.as_slice();
        while !rest.is_empty() || done.is_some() {
            let count = self.shared.options.count_fitting_in_segment(rest, &self.shared.cipher);
            let (part, others) = rest.split_at(count);
            let action = WriteAction::Append { first: next, bodies: part.to_vec() };
            let is_last = others.is_empty();
            self.push(&mut state, action, done.take_if(|_| is_last))?;
            next += part.len() as u64;
            rest = others;
        }
        state.entries.append(first.0, &bodies);
        state.entries.evict_to(self.shared.options.group_cache_bytes);
        drop(state);
        self.waker.wake();
        Ok(())
    }

    /// Replaces the vote.
    pub fn save_vote(&self, vote: Bytes, done: DurableCallback) -> Result<(), WalError> {
        let mut state = self.lock()?;
        let action = WriteAction::Mark {
            kind: RecordKind::Vote,
            index: 0,
            body: vote.clone(),
            dead: Vec::new(),
        };
        self.push(&mut state, action, Some(done))?;
        state.vote = Some(vote);
        drop(state);
        self.waker.wake();
        Ok(())
    }

    /// Records how far the log is known to be committed. This is only a hint: it goes with a later
    /// batch, after everything that was queued before it, and costs no sync of its own.
    pub fn save_committed(&self, committed: Bytes) -> Result<(), WalError> {
        let mut state = self.lock()?;
        self.shared.check_open()?;
        state.hints.add_hint(committed.clone());
        state.committed = Some(committed);
        Ok(())
    }

    /// Removes the entries after `last`, or all of them.
    pub fn truncate_after(&self, last: Option<LogIndex>) -> Result<(), WalError> {
        let mut state = self.lock()?;
        self.shared.check_open()?;
        let end = last.map_or(0, |last| last.0 + 1);
        if end >= state.entries.end() {
            return Ok(());
        }
        let dead = state.entries.truncate(end);
        self.push(&mut state, WriteAction::Truncate { end, dead }, None)?;
        drop(state);
        self.waker.wake();
        Ok(())
    }

    /// Removes the entries up to `last`, which may lie beyond the end after a snapshot was
    /// installed. `description` comes back from [`GroupLog::purged`].
    pub fn purge(&self, last: LogIndex, description: Bytes) -> Result<(), WalError> {
        let mut state = self.lock()?;
        self.shared.check_open()?;
        let is_known = |(old, known): &(LogIndex, Bytes)| {
            *old > last || (*old == last && *known == description)
        };
        if state.purged.as_ref().is_some_and(is_known) {
            return Ok(());
        }
        let dead = state.entries.purge(last.0 + 1);
        state.purged = Some((last, description.clone()));
        let action =
            WriteAction::Mark { kind: RecordKind::Purge, index: last.0, body: description, dead };
        self.push(&mut state, action, None)?;
        drop(state);
        self.waker.wake();
        Ok(())
    }

    /// The latest vote.
    pub fn vote(&self) -> Option<Bytes> {
        self.group.state.lock().vote.clone()
    }

    /// The latest commit hint that is known.
    pub fn committed(&self) -> Option<Bytes> {
        self.group.state.lock().committed.clone()
    }

    /// The last purged index and its description.
    pub fn purged(&self) -> Option<(LogIndex, Bytes)> {
        self.group.state.lock().purged.clone()
    }

    /// The indexes of the entries that can be read.
    pub fn range(&self) -> Range<u64> {
        let state = self.group.state.lock();
        state.entries.first()..state.entries.end()
    }

    /// The index of the last entry, if there is one.
    pub fn last_index(&self) -> Option<LogIndex> {
        let range = self.range();
        (!range.is_empty()).then(|| LogIndex(range.end - 1))
    }

    /// Whether the log has this entry, and has synced it.
    pub fn is_durable(&self, index: LogIndex) -> bool {
        let location = self.group.state.lock().entries.location(index.0);
        location.is_some_and(|location| !location.is_pending())
    }

    /// The bytes of unpurged entries, which a checkpoint would free.
    pub fn bytes_since_purge(&self) -> u64 {
        self.group.state.lock().entries.live_bytes()
    }

    /// Bytes of the entries before `end` that were not purged.
    pub fn bytes_before(&self, end: LogIndex) -> u64 {
        self.group.state.lock().entries.bytes_before(end.0)
    }

    /// The first index of the longest run before `end` that fits into `bytes`; `end` if none fits.
    pub fn first_within(&self, end: LogIndex, bytes: u64) -> LogIndex {
        LogIndex(self.group.state.lock().entries.first_within(end.0, bytes))
    }

    /// Removes the group: see [`super::Wal::forget`].
    pub(super) fn forget(&self, done: DurableCallback) -> Result<(), WalError> {
        let mut state = self.lock()?;
        let end = state.entries.end();
        let dead = state.entries.purge(end);
        self.push(&mut state, WriteAction::Forget { dead }, Some(done))?;
        *state = GroupIndexState { is_forgotten: true, ..GroupIndexState::default() };
        drop(state);
        self.waker.wake();
        Ok(())
    }

    pub(super) fn lock(&self) -> Result<parking_lot::MutexGuard<'_, GroupIndexState>, WalError> {
        let state = self.group.state.lock();
        if state.is_forgotten {
            return Err(WalError::Forgotten(self.group.id));
        }
        Ok(state)
    }

    pub(super) fn push(
        &self,
        state: &mut GroupIndexState,
        action: WriteAction,
        done: Option<DurableCallback>,
    ) -> Result<(), WalError> {
        self.shared.push(WriteOp { group: self.group.clone(), action, done })?;
        state.hints.on_queued();
        Ok(())
    }

    /// Like [`GroupLog::read`], but only if all entries are cached.
    pub fn read_from_memory(&self, range: Range<u64>, max_bytes: usize) -> Option<EntryRun> {
        let (first, sources) = self.find(range, max_bytes);
        let bodies = sources.into_iter().map(|source| match source {
            EntrySource::Memory(body) => Some(body),
            EntrySource::Disk(_) => None,
        });
        let first = LogIndex(first);
        Some(EntryRun { first, bodies: bodies.collect::<Option<_>>()? })
    }

    /// Frees the memory of durable entries before `end`. Later reads of them go to the disk.
    pub fn uncache_before(&self, end: LogIndex) {
        if let Some(last) = end.0.checked_sub(1) {
            self.group.state.lock().entries.evict_through(last);
        }
    }

    /// Reads the existing entries of `range`, up to `max_bytes` but at least one. Reading an entry
    /// that is not cached blocks on the disk.
    pub fn read(&self, range: Range<u64>, max_bytes: usize) -> Result<EntryRun, WalError> {
        loop {
            let (first, sources) = self.find(range.clone(), max_bytes);
            let mut bodies = Vec::with_capacity(sources.len());
            let mut has_moved = false;
            for (index, source) in (first..).zip(sources) {
                match source {
                    EntrySource::Memory(body) => bodies.push(body),
                    EntrySource::Disk(location) => match self.read_disk(index, location) {
                        Ok(Some(body)) => bodies.push(body),
                        // The entry was purged or replaced during the read, and its segment may
                        // have been reused. Start again.
                        _ if !self.is_at(index, location) => {
                            has_moved = true;
                            break;
                        }
                        Ok(None) => {
                            unreachable!(
                                "the segment of entry {index} was recycled during the read"
                            )
                        }
                        Err(error) => return Err(error),
                    },
                }
            }
            if !has_moved {
                let first = LogIndex(first);
                return Ok(EntryRun { first, bodies });
            }
        }
    }

    /// Locates the entries. Cached bodies are cloned, so eviction cannot affect them.
    fn find(&self, range: Range<u64>, max_bytes: usize) -> (u64, Vec<EntrySource>) {
        let state = self.group.state.lock();
        let entries = &state.entries;
        let first = range.start.max(entries.first());
        let mut sources = Vec::new();
        let mut bytes = 0;
        for index in first..range.end.min(entries.end()) {
            let (source, len) = match (entries.cached(index), entries.location(index)) {
                (Some(body), _) => (EntrySource::Memory(body.clone()), body.len()),
                (None, Some(location)) => {
                    (EntrySource::Disk(location), location.body_bytes as usize)
                }
                (None, None) => break,
            };
            bytes += len;
            if bytes > max_bytes && !sources.is_empty() {
                break;
            }
            sources.push(source);
        }
        (first, sources)
    }

    fn is_at(&self, index: u64, location: WalLocation) -> bool {
        self.group.state.lock().entries.location(index) == Some(location)
    }

    /// Returns `None` if the segment has been freed. A failed read marks the entry as damaged.
    fn read_disk(&self, index: u64, location: WalLocation) -> Result<Option<Bytes>, WalError> {
        let segment = self.shared.segments.read().get(&location.segment).cloned();
        let Some(segment) = segment else {
            return Ok(None);
        };
        let read = segment.read_entry(&self.shared.cipher, [self.group.id.0, index], location);
        if let Err(error) = &read
            && self.is_at(index, location)
        {
            self.group.state.lock().entries.set_damaged(index, true);
            self.shared.note_damage(&segment, error);
        }
        read.map(Some)
    }
}

/// Consecutive entries.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct EntryRun {
    /// The index of the first one.
    pub first: LogIndex,
    /// The entries' bodies, in index order.
    pub bodies: Vec<Bytes>,
}

enum EntrySource {
    Memory(Bytes),
    Disk(WalLocation),
}
