//! Metrics of the log: the sizes and sync times of its batches, and its segment counts.
//!
//! The writer counts each batch, and `Wal::stats` and `Wal::batches` return snapshots. They show
//! how fast the disk syncs, and how many records share a sync.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use raft_env::histogram::{Histogram, HistogramSnapshot};

/// One write and its sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BatchStats {
    /// The number of records in the batch.
    pub records: u64,
    /// Bytes written, headers included.
    pub bytes: u64,
    /// How long write and fdatasync took together.
    pub took: Duration,
}

/// Called by the writer after each batch, before the batch's callbacks: keep it short.
pub type BatchObserver = Arc<dyn Fn(BatchStats) + Send + Sync>;

/// Totals since the log was opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WalStats {
    /// Batches, each with one write and one fdatasync.
    pub batches: u64,
    /// Records in all batches.
    pub records: u64,
    /// Bytes of all batches.
    pub bytes: u64,
    /// Time spent in writes and syncs.
    pub sync_ns: u64,
    /// Bytes that are queued and not yet durable.
    pub queued_bytes: u64,
    /// Segments that hold something a group needs, the active one included.
    pub live_segments: u64,
    /// Segments in which damage was found.
    pub damaged_segments: u64,
}

/// Histograms of the batches since the log was opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WalBatches {
    /// Nanoseconds of a write and its fdatasync.
    pub sync_ns: HistogramSnapshot,
    /// Records of a batch.
    pub records: HistogramSnapshot,
    /// Bytes of a batch.
    pub bytes: HistogramSnapshot,
}

/// From 10 µs to 5 s.
type SyncTimes = Histogram<10_000, 21>;
/// From 1 to 32,768.
type BatchRecords = Histogram<1, 17>;
/// From a vote, 256 bytes, to the size at which a batch closes, 4 MiB.
type BatchBytes = Histogram<256, 16>;

#[derive(Default)]
pub(super) struct WalCounters {
    sync_ns: SyncTimes,
    records: BatchRecords,
    bytes: BatchBytes,
    pub(super) live_segments: AtomicU64,
    pub(super) damaged_segments: AtomicU64,
}

impl WalCounters {
    pub(super) fn count(&self, batch: BatchStats) {
        self.sync_ns.count_time(batch.took);
        self.records.count(batch.records);
        self.bytes.count(batch.bytes);
    }

    pub(super) fn batches(&self) -> WalBatches {
        WalBatches {
            sync_ns: self.sync_ns.snapshot(),
            records: self.records.snapshot(),
            bytes: self.bytes.snapshot(),
        }
    }

    pub(super) fn snapshot(&self, queued_bytes: u64) -> WalStats {
        let batches = self.batches();
        WalStats {
            batches: batches.sync_ns.count(),
            records: batches.records.sum,
            bytes: batches.bytes.sum,
            sync_ns: batches.sync_ns.sum,
            queued_bytes,
            live_segments: self.live_segments.load(Ordering::Relaxed),
            damaged_segments: self.damaged_segments.load(Ordering::Relaxed),
        }
    }
}
