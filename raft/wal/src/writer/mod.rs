//! The single writer. It takes the queue, writes it as one batch, syncs once, and calls the
//! callbacks.
//!
//! Operations that arrive during a sync form the next batch (group commit). A failure ends the log
//! and fails every waiter; nothing is retried.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use raft_env::WorkerWaker;
use raft_types::GroupId;
use raft_types::planted::{PlantedBug, planted};
use tokio::time::Instant;

use super::cache_window::CacheWindow;
use super::directory::LogDirectory;
use super::entries::WalLocation;
use super::error::WalError;
use super::format::{BATCH_HEADER_BYTES, record_overhead};
use super::live_segments::LiveSegments;
use super::outline::OutlineWriter;
use super::retention::EntryRetention;
use super::segment::LogSegment;
use super::shared::{WalShared, WriteOp};
use crate::format::{BATCH_ALIGNMENT, BatchHeader, RecordKind, encode_record};
use crate::group_index::GroupIndex;
use crate::shared::WriteAction;
use crate::stats::BatchStats;

mod page_cache;
mod segments;
mod zeros;

use page_cache::PageCacheEvictor;
use zeros::ZeroFiller;

/// A batch closes at this size, which bounds the latency of its first operation.
const BATCH_BYTES_MAX: usize = 4 * 1024 * 1024;

/// Where recovery left the log.
pub(super) struct LogTail {
    /// The segment after the active one, if it was prepared.
    pub(super) next: Option<LogSegment>,
    /// Where the next batch goes in the active segment.
    pub(super) position: u64,
    /// The number of the next batch.
    pub(super) next_batch: u64,
    /// The outline of the active segment.
    pub(super) outline: OutlineWriter,
}

pub(super) struct LogWriter {
    pub(super) shared: Arc<WalShared>,
    /// `None` once the log is closed, which unlocks the directory.
    directory: Option<LogDirectory>,
    pub(super) live: LiveSegments,
    pub(super) tail: LogTail,
    /// Operations that were taken from the queue, and are not encoded yet.
    pub(super) waiting: VecDeque<WriteOp>,
    /// Operations that are encoded or written, and not yet acknowledged.
    in_flight: Vec<WriteOp>,
    /// The next batch: space for its header, then records.
    pub(super) buffer: Vec<u8>,
    records: u32,
    /// Whether the manifest must record this batch as durable.
    is_seal_requested: bool,
    /// The locations of the records that were encoded and not yet published, in order.
    locations: Vec<WalLocation>,
    window: CacheWindow,
    /// Wakes the worker that preallocates spares.
    allocator: WorkerWaker,
    /// The outlines of earlier segments for which the disk had no space.
    unwritten: Vec<(Arc<LogSegment>, OutlineWriter)>,
    zeros: ZeroFiller,
    uncached: PageCacheEvictor,
}

impl LogWriter {
    pub(super) fn new(
        shared: Arc<WalShared>,
        directory: LogDirectory,
        live: LiveSegments,
        tail: LogTail,
        allocator: WorkerWaker,
    ) -> LogWriter {
        let window = CacheWindow::new(shared.options.node_cache_bytes);
        let writer = LogWriter {
            shared,
            directory: Some(directory),
            live,
            tail,
            waiting: VecDeque::new(),
            in_flight: Vec::new(),
            buffer: vec![0; BATCH_HEADER_BYTES],
            records: 0,
            is_seal_requested: false,
            locations: Vec::new(),
            window,
            allocator,
            unwritten: Vec::new(),
            zeros: ZeroFiller::default(),
            uncached: PageCacheEvictor::default(),
        };
        writer.report_segments();
        writer
    }

    /// Writes everything that is queued.
    pub(super) fn step(&mut self) {
        while self.directory.is_some() {
            self.waiting.append(&mut self.shared.take_queue());
            if self.waiting.is_empty() {
                return;
            }
            match self.write_and_free() {
                Ok(true) => {}
                // Without space everything waits, until `Wal::tick` retries.
                Ok(false) => return,
                Err(error) => self.fail(error),
            }
        }
    }

    /// Writes a batch and frees unused segments. Returns whether it wrote or freed anything.
    fn write_and_free(&mut self) -> Result<bool, WalError> {
        if let Some(failure) = self.shared.spares.failure() {
            return Err(failure);
        }
        let has_written = self.write_batch()?;
        if self.shared.is_outline_due.swap(false, Ordering::Relaxed) {
            self.write_outline()?;
            self.allocator.wake();
        }
        let has_freed = self.free_and_prepare()?;
        Ok(has_written || has_freed)
    }

    /// Writes one batch and calls its callbacks. Returns whether it wrote anything.
    fn write_batch(&mut self) -> Result<bool, WalError> {
        if self.live.active().is_damaged() {
            self.tail.position = self.live.active().capacity();
        }
        let (bytes, records) = self.live.pending_marks_size();
        let overhead = record_overhead(&self.shared.cipher);
        let pending_marks = if self.has_room(overhead * records + bytes, 0)? {
            self.live.take_pending_marks()
        } else {
            Vec::new()
        };
        for (group, kind, index, body) in &pending_marks {
            self.add_record(*kind, *group, *index, body)?;
        }
        let mut bytes = 0;
        let mut is_stalled = false;
        while bytes < BATCH_BYTES_MAX
            && let Some(op) = self.waiting.pop_front()
        {
            if !self.has_room_for(&op)? {
                self.waiting.push_front(op);
                is_stalled = true;
                break;
            }
            bytes += self.take(op)?;
        }
        if is_stalled {
            bytes += self.overtake()?;
        }
        self.shared.is_stalled.store(is_stalled, Ordering::Relaxed);
        let has_written = !pending_marks.is_empty() || !self.in_flight.is_empty();
        self.flush()?;
        self.seal()?;

        let mut locations = std::mem::take(&mut self.locations);
        let mut next = 0;
        for (group, kind, index, body) in pending_marks {
            self.live.set_mark(group, kind, index, body, locations[next].segment);
            next += 1;
        }
        for op in std::mem::take(&mut self.in_flight) {
            next += self.publish(op, &locations[next..]);
        }
        locations.clear();
        self.locations = locations;
        self.shared.release(bytes);
        // This runs after the callbacks, so that no commit waits for it.
        if self.directory.is_some() {
            self.uncached.advance(self.live.active(), self.tail.position);
        }
        Ok(has_written)
    }

    /// Encodes the operation, and returns its size in the queue.
    pub(crate) fn take(&mut self, op: WriteOp) -> Result<usize, WalError> {
        let bytes = op.bytes();
        self.in_flight.push(op);
        self.encode_last_op()?;
        Ok(bytes)
    }

    /// Encodes the operation that was taken last.
    fn encode_last_op(&mut self) -> Result<(), WalError> {
        let Some(op) = self.in_flight.pop() else {
            return Ok(());
        };
        let group = op.group.id;
        let result = match &op.action {
            WriteAction::Append { first, bodies } => {
                let retention = op.group.state.lock().retention;
                (*first..).zip(bodies).try_for_each(|(index, body)| {
                    self.add_record(RecordKind::Entry, group, index, body)?;
                    self.count_entry(retention, body.len());
                    Ok(())
                })
            }
            WriteAction::Mark { kind, index, body, .. } => {
                self.add_record(*kind, group, *index, body)
            }
            WriteAction::Truncate { end, .. } => {
                self.add_record(RecordKind::Truncate, group, *end, &[])
            }
            WriteAction::Forget { .. } => self.add_record(RecordKind::Forget, group, 0, &[]),
            WriteAction::Seal | WriteAction::Close => {
                self.is_seal_requested = true;
                Ok(())
            }
            WriteAction::EndDoubt => self.flush().and_then(|()| match &mut self.directory {
                Some(directory) => directory.manifest.set_doubt(0),
                None => Ok(()),
            }),
        };
        self.in_flight.push(op);
        result
    }

    /// Counts the entry that was encoded last towards its segment's usage (`retention.rs`).
    fn count_entry(&mut self, retention: EntryRetention, bytes: usize) {
        let is_long = bytes as u64 >= self.shared.extent_bytes_min();
        let retention = if is_long { retention } else { EntryRetention::Purged };
        let segment = self.live.active();
        segment.usage.count(retention, bytes);
        if retention == EntryRetention::Read {
            let end = self.tail.position + self.buffer.len() as u64;
            self.uncached.keep_cached(segment, end - bytes as u64..end);
        }
    }

    /// Adds a record to the batch, rotating the segment if needed.
    fn add_record(
        &mut self,
        kind: RecordKind,
        group: GroupId,
        index: u64,
        body: &[u8],
    ) -> Result<(), WalError> {
        let needed = record_overhead(&self.shared.cipher) + body.len();
        let batch_bytes = |buffer: &Vec<u8>| aligned(buffer.len() + needed) as u64;
        while self.tail.position + batch_bytes(&self.buffer) > self.live.active().capacity() {
            self.flush()?;
            self.rotate()?;
        }
        let segment = self.live.active();
        let offset = self.tail.position + self.buffer.len() as u64;
        let location = WalLocation::of(segment.sequence(), offset, body);
        self.locations.push(location);
        self.tail.outline.add(kind, [group.0, index], location, body);
        let cipher = &self.shared.cipher;
        encode_record(&mut self.buffer, cipher, segment.salt, kind, group.0, index, body);
        self.records += 1;
        Ok(())
    }

    /// Writes the batch and makes it durable.
    pub(crate) fn flush(&mut self) -> Result<(), WalError> {
        if self.records == 0 {
            return Ok(());
        }
        let segment = self.live.active();
        let header = BatchHeader {
            number: self.tail.next_batch,
            body_bytes: (self.buffer.len() - BATCH_HEADER_BYTES) as u32,
            records: self.records,
        };
        self.buffer[..BATCH_HEADER_BYTES].copy_from_slice(&header.encode(segment.salt));
        self.buffer.resize(aligned(self.buffer.len()), 0);
        let started = Instant::now();
        let end = self.tail.position + self.buffer.len() as u64;
        let padded = page_cache::padded_end(segment, end);
        self.buffer.resize((padded - self.tail.position) as usize, 0);
        self.zeros.write_after(segment, self.tail.position..end, padded)?;
        if planted(PlantedBug::VoteUnsynced) && self.in_flight.iter().all(is_vote) {
            segment.write_unsynced(&self.buffer, self.tail.position)?;
        } else {
            segment.write(&self.buffer, self.tail.position)?;
        }
        let stats = BatchStats {
            records: u64::from(self.records),
            bytes: end - self.tail.position,
            took: started.elapsed(),
        };
        self.shared.counters.count(stats);
        if let Some(observer) = &self.shared.options.observer {
            observer(stats);
        }
        segment.written_bytes.store(end, Ordering::Release);
        self.tail.outline.end_batch(self.tail.next_batch, end);
        self.tail.position = end;
        self.tail.next_batch += 1;
        self.buffer.truncate(BATCH_HEADER_BYTES);
        self.records = 0;
        Ok(())
    }

    /// Publishes a durable operation and calls its callback. Returns its number of records.
    fn publish(&mut self, op: WriteOp, locations: &[WalLocation]) -> usize {
        let group = op.group.id;
        let records = match op.action {
            WriteAction::Append { first, bodies } => {
                self.publish_entries(&op.group, first, &locations[..bodies.len()]);
                bodies.len()
            }
            WriteAction::Mark { kind, index, body, dead } => {
                self.live.set_mark(group, kind, index, body, locations[0].segment);
                self.live.remove_entries(&dead);
                1
            }
            WriteAction::Truncate { dead, .. } => {
                op.group.state.lock().entries.truncation_written();
                self.live.remove_entries(&dead);
                1
            }
            WriteAction::Forget { dead } => {
                self.live.remove_entries(&dead);
                self.live.forget(group);
                1
            }
            WriteAction::Seal | WriteAction::EndDoubt => 0,
            WriteAction::Close => {
                self.close();
                0
            }
        };
        let settled = op.group.state.lock().hints.on_durable();
        if let Some(hint) = settled {
            self.live.hint_committed(group, hint);
        }
        if let Some(done) = op.done {
            done(Ok(()));
        }
        records
    }

    fn publish_entries(&mut self, group: &Arc<GroupIndex>, first: u64, locations: &[WalLocation]) {
        let live = &mut self.live;
        let mut state = group.state.lock();
        state.entries.publish(first, locations, |segment| live.add_entry(segment));
        state.entries.evict_to(self.shared.options.group_cache_bytes);
        drop(state);
        let bytes = locations.iter().map(|at| at.body_bytes as usize).sum();
        let last = (first + locations.len() as u64).saturating_sub(1);
        self.window.push(group, last, bytes);
    }

    fn close(&mut self) {
        self.directory = None;
        self.reject(&WalError::Closed);
    }

    fn fail(&mut self, error: WalError) {
        tracing::error!(%error, "the write-ahead log has failed and accepts no more writes");
        let reason = error.to_string();
        self.directory = None;
        self.reject(&WalError::Failed(reason.into()));
    }

    /// Ends the log and fails all waiters, in order.
    fn reject(&mut self, reason: &WalError) {
        let queued = self.shared.end(reason.clone());
        let mut bytes = 0;
        for op in self.in_flight.drain(..).chain(self.waiting.drain(..)).chain(queued) {
            bytes += op.bytes();
            if let Some(done) = op.done {
                done(Err(reason.clone()));
            }
        }
        self.shared.release(bytes);
    }
}

fn is_vote(op: &WriteOp) -> bool {
    matches!(op.action, WriteAction::Mark { kind: RecordKind::Vote, .. })
}

pub(crate) fn aligned(bytes: usize) -> usize {
    bytes.next_multiple_of(BATCH_ALIGNMENT)
}

impl Drop for LogWriter {
    /// Fails all waiters, so that none hangs when the last handle is gone or the thread panics.
    fn drop(&mut self) {
        if self.directory.is_some() {
            self.reject(&WalError::Failed("its writer has stopped".into()));
        }
    }
}
