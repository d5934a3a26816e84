//! Reads a group's records in either direction, a few MiB at a time.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use api_wire::error::service_unavailable;
use node_core::routing::catalog::Partition;
use node_core::routing::internal_client::InternalClient;
use raft::command::shard::{ReadRecords, RecordsPage, StoredRecord};
use tokio::sync::OwnedSemaphorePermit;

use crate::{Context, Result};

/// A scan ends after this many bytes, and the next page continues it.
const SCAN_BYTES_MAX: u64 = 128 << 20;
const READ_BYTES_MAX: u64 = 2 << 20;
const READ_RECORDS_MAX: u64 = 8_192;

pub(crate) struct LogScan<'a> {
    internal: InternalClient,
    shard: &'a Partition,
    since_ms: u64,
    /// The indexes that have not been read yet.
    pub(crate) unread: Range<u64>,
    fetched: Vec<StoredRecord>,
    /// The records that the next backward read asks for.
    window: u64,
    bytes: u64,
}

/// A thread that outlives its request keeps a copy.
pub(crate) type ScanPermit = Arc<OwnedSemaphorePermit>;

/// Waits until the node may run one more large read.
pub(crate) async fn permit(context: &Context<'_>) -> Result<ScanPermit> {
    let permit = context.service.scans.clone().acquire_owned();
    let Ok(Ok(permit)) = tokio::time::timeout(context.backend.limits.timeout, permit).await else {
        return Err(context.call.framing.throttled());
    };
    Ok(Arc::new(permit))
}

impl<'a> LogScan<'a> {
    /// Starts a scan of the records in `range` that have arrived since a time. The caller has a
    /// [`ScanPermit`].
    pub(crate) async fn start(
        context: &Context<'_>,
        shard: &'a Partition,
        range: Range<u64>,
        since_ms: u64,
    ) -> Result<LogScan<'a>> {
        let mut scan = LogScan {
            internal: context.backend.internal(),
            shard,
            since_ms,
            unread: 0..0,
            fetched: Vec::new(),
            window: 64,
            bytes: 0,
        };
        let head = scan.read(range.start, 1).await?;
        let end = head.span.unwrap_or_default().end;
        let start = head.records.first().map_or(head.next, |first| first.index);
        scan.unread = start..end.min(range.end);
        Ok(scan)
    }

    /// The next records, or `None` at the end or at the limit. A scan must keep its direction.
    pub(crate) async fn next(&mut self, is_forward: bool) -> Result<Option<Vec<StoredRecord>>> {
        while self.fetched.is_empty() && !self.unread.is_empty() && self.bytes < SCAN_BYTES_MAX {
            if is_forward {
                let found = self.read(self.unread.start, READ_RECORDS_MAX).await?;
                (self.unread.start, self.fetched) = (found.next, found.records);
            } else {
                self.read_back().await?;
            }
        }
        Ok(Some(std::mem::take(&mut self.fetched)).filter(|records| !records.is_empty()))
    }

    /// A shard reads only forward, so this adapts its window to what fits in one read.
    async fn read_back(&mut self) -> Result<()> {
        let (Range { start, end }, before) = (self.unread.clone(), self.bytes);
        let from = end.saturating_sub(self.window).max(start);
        let found = self.read(from, end - from).await?;
        if found.next < end {
            self.window = (end - from).div_ceil(4);
            return Ok(());
        }
        if self.bytes - before < READ_BYTES_MAX / 2 {
            self.window = (self.window * 2).min(READ_RECORDS_MAX);
        }
        self.fetched = found.records.into_iter().rev().filter(|one| one.index < end).collect();
        self.unread.end = from;
        // A recovery leaves a wide gap in the indexes. Bisection finds its start.
        let mut low = start;
        while self.fetched.is_empty() && low < self.unread.end {
            let middle = low.midpoint(self.unread.end);
            let found = self.read(middle, 1).await?;
            // A read of a lost block has no records, and continues behind the block.
            match found.records.first().map_or(found.next, |record| record.index + 1) {
                next if middle < next && next <= from => low = next,
                _ => self.unread.end = middle,
            }
        }
        Ok(())
    }

    async fn read(&mut self, from: u64, records_max: u64) -> Result<RecordsPage> {
        let read = ReadRecords {
            from,
            since_ms: self.since_ms,
            records_max: records_max as u32,
            bytes_max: READ_BYTES_MAX,
            ..ReadRecords::default()
        };
        let Ok(Ok(found)) = self.internal.records(self.shard, read, Duration::ZERO).await else {
            return Err(service_unavailable());
        };
        let sizes = found.records.iter().map(|one| one.partition_key.len() + one.data.len());
        self.bytes += sizes.sum::<usize>() as u64;
        Ok(found)
    }
}
