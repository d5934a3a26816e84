//! The state that the log's handles share with its writer thread.
//!
//! Handles push operations onto the write queue here, and the writer drains it. The queue's size
//! gives backpressure, and its stored error rejects all writes once the log has closed or failed.
//! Readers find the groups and the open segments here.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};

use bytes::Bytes;
use parking_lot::{Mutex, RwLock};
use raft_env::encryption::Cipher;
use raft_types::GroupId;
use rustc_hash::FxHashMap;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use super::WalOptions;
use super::directory::LogDirectory;
use super::entries::DeadEntries;
use super::error::WalError;
use super::format::{RecordKind, record_overhead};
use super::group_index::GroupIndex;
use super::manifest::SealProgress;
use super::outline::Outlines;
use super::segment::LogSegment;
use super::spares::SpareFiles;
use super::stats::WalCounters;

/// Called once, when the operation is durable or has failed.
pub type DurableCallback = Box<dyn FnOnce(Result<(), WalError>) + Send>;

/// A queued write.
pub(super) struct WriteOp {
    pub(super) group: Arc<GroupIndex>,
    pub(super) action: WriteAction,
    pub(super) done: Option<DurableCallback>,
}

pub(super) enum WriteAction {
    /// Entries from an index on.
    Append { first: u64, bodies: Vec<Bytes> },
    /// A record of which only the group's latest counts: a vote, a purge or the end of a doubt.
    Mark { kind: RecordKind, index: u64, body: Bytes, dead: DeadEntries },
    /// Entries from an index on are gone.
    Truncate { end: u64, dead: DeadEntries },
    /// The group is gone.
    Forget { dead: DeadEntries },
    /// Records in the manifest that all earlier batches are durable. The group is ignored.
    Seal,
    /// See [`Wal::end_doubt`](super::Wal::end_doubt). The group is ignored.
    EndDoubt,
    /// Closes the log cleanly. The group is ignored.
    Close,
}

impl WriteOp {
    /// Bytes of its records in a segment.
    pub(super) fn record_bytes(&self, cipher: &Cipher) -> usize {
        let overhead = record_overhead(cipher);
        match &self.action {
            WriteAction::Append { bodies, .. } => {
                bodies.iter().map(|body| overhead + body.len()).sum()
            }
            WriteAction::Mark { body, .. } => overhead + body.len(),
            WriteAction::Truncate { .. } | WriteAction::Forget { .. } => overhead,
            WriteAction::Seal | WriteAction::EndDoubt | WriteAction::Close => 0,
        }
    }

    /// The operation's size in the queue, including its overhead.
    pub(super) fn bytes(&self) -> usize {
        const OVERHEAD: usize = 64;
        match &self.action {
            WriteAction::Append { bodies, .. } => {
                bodies.iter().map(|body| body.len() + OVERHEAD).sum()
            }
            WriteAction::Mark { body, .. } => body.len() + OVERHEAD,
            WriteAction::Truncate { .. } | WriteAction::Forget { .. } => OVERHEAD,
            WriteAction::Seal | WriteAction::EndDoubt | WriteAction::Close => OVERHEAD,
        }
    }
}

#[derive(Default)]
struct WriteQueue {
    ops: VecDeque<WriteOp>,
    /// The reason why the queue is closed.
    ended: Option<WalError>,
}

pub(super) struct WalShared {
    pub(super) options: WalOptions,
    pub(super) cipher: Cipher,
    pub(super) groups: RwLock<BTreeMap<GroupId, Arc<GroupIndex>>>,
    /// The segments in use, by sequence number.
    pub(super) segments: RwLock<FxHashMap<u64, Arc<LogSegment>>>,
    /// See [`Wal::first_segment`](super::Wal::first_segment).
    pub(super) first_segment: AtomicU64,
    pub(super) counters: WalCounters,
    pub(super) seals: SealProgress,
    pub(super) spares: Arc<SpareFiles>,
    pub(super) outlines: Arc<Outlines>,
    /// Whether the writer should write the outline after its next batch.
    pub(super) is_outline_due: AtomicBool,
    /// The id of the log's current doubt (see `damage.rs`), or 0.
    pub(super) doubt: AtomicU64,
    /// Whether the queue is waiting for disk space.
    pub(super) is_stalled: AtomicBool,
    /// The free bytes in the active and the prepared segment.
    pub(super) tail_bytes: AtomicU64,
    queue: Mutex<WriteQueue>,
    queued_bytes: AtomicUsize,
    has_room: Notify,
    /// Cancelled when the log closes or fails.
    pub(super) ended: CancellationToken,
}

impl WalShared {
    pub(super) fn new(
        options: WalOptions,
        cipher: Cipher,
        groups: BTreeMap<GroupId, Arc<GroupIndex>>,
        segments: FxHashMap<u64, Arc<LogSegment>>,
        directory: &LogDirectory,
    ) -> WalShared {
        let counters = WalCounters::default();
        let damaged = segments.values().filter(|segment| segment.is_damaged()).count();
        counters.damaged_segments.store(damaged as u64, Ordering::Relaxed);
        WalShared {
            options,
            cipher,
            groups: RwLock::new(groups),
            first_segment: AtomicU64::new(segments.keys().copied().min().unwrap_or(0)),
            segments: RwLock::new(segments),
            counters,
            seals: SealProgress::default(),
            spares: directory.spares().clone(),
            outlines: directory.outlines.clone(),
            is_outline_due: AtomicBool::new(false),
            doubt: AtomicU64::new(directory.manifest.doubt()),
            is_stalled: AtomicBool::new(false),
            tail_bytes: AtomicU64::new(0),
            queue: Mutex::default(),
            queued_bytes: AtomicUsize::new(0),
            has_room: Notify::new(),
            ended: CancellationToken::new(),
        }
    }

    /// Queues an operation. Callers hold the group's lock, so that the queue has a group's
    /// operations in the order in which memory saw them.
    pub(super) fn push(&self, op: WriteOp) -> Result<(), WalError> {
        let mut queue = self.queue.lock();
        if let Some(error) = &queue.ended {
            return Err(error.clone());
        }
        self.queued_bytes.fetch_add(op.bytes(), Ordering::Relaxed);
        queue.ops.push_back(op);
        Ok(())
    }

    pub(super) fn note_damage(&self, segment: &LogSegment, error: &WalError) {
        let is_first_damage = segment.note_damage(error);
        self.counters.damaged_segments.fetch_add(is_first_damage.into(), Ordering::Relaxed);
    }

    /// Returns the reason as an error if the log has closed or failed.
    pub(super) fn check_open(&self) -> Result<(), WalError> {
        match &self.queue.lock().ended {
            Some(error) => Err(error.clone()),
            None => Ok(()),
        }
    }

    pub(super) fn take_queue(&self) -> VecDeque<WriteOp> {
        std::mem::take(&mut self.queue.lock().ops)
    }

    /// Subtracts `bytes` from the queue's size, and wakes the callers that wait for capacity.
    pub(super) fn release(&self, bytes: usize) {
        self.queued_bytes.fetch_sub(bytes, Ordering::Relaxed);
        self.has_room.notify_waiters();
    }

    pub(super) fn queued_bytes(&self) -> usize {
        self.queued_bytes.load(Ordering::Relaxed)
    }

    /// Ends the log, and returns the operations that were still queued. The first reason is kept.
    pub(super) fn end(&self, reason: WalError) -> VecDeque<WriteOp> {
        let ops = {
            let mut queue = self.queue.lock();
            queue.ended.get_or_insert(reason);
            std::mem::take(&mut queue.ops)
        };
        self.ended.cancel();
        self.has_room.notify_waiters();
        ops
    }

    /// Waits until the queue is short enough to take more.
    pub(super) async fn wait_for_capacity(&self) {
        loop {
            let mut changed = std::pin::pin!(self.has_room.notified());
            changed.as_mut().enable();
            if self.queued_bytes() < self.options.queue_bytes_max || self.ended.is_cancelled() {
                return;
            }
            changed.await;
        }
    }
}
