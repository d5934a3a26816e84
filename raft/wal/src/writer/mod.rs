//! The one writer: takes what is queued, writes it with one positional write, syncs once, and
//! then tells everybody who waited.
//!
//! While it syncs, operations gather for the next batch: that is the whole of group commit.
//! A failure ends the log; nothing is tried twice.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use raft_env::Waker;

use super::entries::Location;
use super::error::WalError;
use super::folder::Folder;
use super::format::{BATCH_HEADER_BYTES, RECORD_HEADER_BYTES};
use super::live::Live;
use super::segment::Segment;
use super::shared::{Op, Shared};
use super::window::CacheWindow;

mod batch;
mod end;
mod page_cache;
mod publish;
mod segments;
mod zeros;

pub(super) use batch::aligned;
use page_cache::Uncached;
use zeros::Zeros;

/// A batch closes at this size, so that the first of a long queue do not wait for the last.
const BATCH_BYTES_MAX: usize = 4 * 1024 * 1024;

/// Where recovery left the log.
pub(super) struct Tail {
    /// The segment after the active one, if it was prepared.
    pub(super) next: Option<Segment>,
    /// Where the next batch goes in the active segment.
    pub(super) position: u64,
    /// Its number.
    pub(super) next_batch: u64,
}

pub(super) struct Writer {
    shared: Arc<Shared>,
    /// None once the log is closed, which lets go of the folder's lock.
    folder: Option<Folder>,
    pub(super) live: Live,
    pub(super) tail: Tail,
    /// Taken from the queue, not written.
    pub(super) waiting: VecDeque<Op>,
    /// Written or being written, not acknowledged.
    in_flight: Vec<Op>,
    /// The batch in the making: space for its header, then records.
    pub(super) buffer: Vec<u8>,
    records: u32,
    /// The manifest is to say that this batch is durable.
    seal_asked: bool,
    /// Where each record of the step lies, in order.
    placed: Vec<Location>,
    window: CacheWindow,
    /// Of the worker that makes spares.
    maker: Waker,
    zeros: Zeros,
    uncached: Uncached,
}

impl Writer {
    pub(super) fn new(
        shared: Arc<Shared>,
        folder: Folder,
        live: Live,
        tail: Tail,
        maker: Waker,
    ) -> Writer {
        let window = CacheWindow::new(shared.options.node_cache_bytes);
        let writer = Writer {
            shared,
            folder: Some(folder),
            live,
            tail,
            waiting: VecDeque::new(),
            in_flight: Vec::new(),
            buffer: vec![0; BATCH_HEADER_BYTES],
            records: 0,
            seal_asked: false,
            placed: Vec::new(),
            window,
            maker,
            zeros: Zeros::default(),
            uncached: Uncached::default(),
        };
        writer.report_segments();
        writer
    }

    /// Writes everything that is queued.
    pub(super) fn step(&mut self) {
        while self.folder.is_some() {
            self.waiting.append(&mut self.shared.take_queue());
            if self.waiting.is_empty() {
                return;
            }
            match self.write_and_tidy() {
                Ok(true) => {}
                // Without space, all waits. `Wal::tend` has it tried again.
                Ok(false) => return,
                Err(error) => self.fail(error),
            }
        }
    }

    /// Whether anything was written or freed.
    fn write_and_tidy(&mut self) -> Result<bool, WalError> {
        if let Some(failure) = self.shared.spares.failure() {
            return Err(failure);
        }
        let has_written = self.write_batch()?;
        let has_freed = self.tidy()?;
        Ok(has_written || has_freed)
    }

    /// Whether anything was written.
    fn write_batch(&mut self) -> Result<bool, WalError> {
        let (bytes, records) = self.live.carry_size();
        let carry = match self.has_room(RECORD_HEADER_BYTES * records + bytes, 0)? {
            true => self.live.take_carry(),
            false => Vec::new(),
        };
        for (group, kind, index, body) in &carry {
            self.place(*kind, *group, *index, body)?;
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
        let has_written = !carry.is_empty() || !self.in_flight.is_empty();
        self.flush()?;
        self.seal()?;

        let mut placed = std::mem::take(&mut self.placed);
        let mut next = 0;
        for (group, kind, index, body) in carry {
            self.live.set_mark(group, kind, index, body, placed[next].segment);
            next += 1;
        }
        for op in std::mem::take(&mut self.in_flight) {
            next += self.publish(op, &placed[next..]);
        }
        placed.clear();
        self.placed = placed;
        self.shared.release(bytes);
        // After the answers: no commit waits for this.
        if self.folder.is_some() {
            self.uncached.advance(self.live.active(), self.tail.position);
        }
        Ok(has_written)
    }
}
