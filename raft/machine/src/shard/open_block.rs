//! Collects a shard's newest records in memory, until they fill a block and are sealed.
//!
//! Checkpoints must save these records too, but should not rewrite the whole block each time. So
//! the block is divided into *pages*, each of which is one row. A full page never changes, so a
//! checkpoint rewrites at most one page. Successive blocks reuse the same row keys.

use bytes::{Bytes, BytesMut};
use raft_types::Millis;
use raft_types::planted::block_bytes;

use super::records::{self, BlockSummary, DamagedRecords, RecordReader};
use crate::base::origin::{BlockOrigins, TracedEntry};
use crate::base::payload::MessagePayload;
use crate::base::row::{Delta, LoadError, StateRow, numbered_key};
use crate::command::shard::RecordEntry;
use crate::tables;

/// A block is full at this size. Smaller blocks would cost more memory. Larger ones would slow
/// short reads, because a block is read whole.
const BLOCK_BYTES: u64 = 512 << 10;
/// A block is also full at this many records, because finding one means scanning those before it.
pub(super) const BLOCK_RECORDS: u32 = 4_096;
/// A page is full at this size, so a block has up to 16 pages.
const PAGE_BYTES: usize = 32 << 10;

/// Encoded records that arrived in one command, or were loaded from one row.
struct RecordRun {
    summary: BlockSummary,
    bytes: Bytes,
}

/// Consecutive runs that are saved as one row. A page is never empty.
#[derive(Default)]
struct OpenPage {
    runs: Vec<RecordRun>,
    bytes: usize,
}

/// The records that are not sealed yet.
pub(super) struct OpenBlock {
    summary: BlockSummary,
    pages: Vec<OpenPage>,
    /// The number of leading pages that are unchanged since the last delta.
    clean: usize,
    /// The number of pages that may have rows.
    saved: usize,
    /// The spare buffer for the next runs, so that short runs share an allocation.
    spare: BytesMut,
    origins: BlockOrigins,
}

impl OpenBlock {
    /// Creates an empty block whose first record will have the index `next`.
    pub(super) fn new(next: u64) -> OpenBlock {
        OpenBlock {
            summary: BlockSummary::before(next),
            pages: Vec::new(),
            clean: 0,
            saved: 0,
            spare: BytesMut::new(),
            origins: BlockOrigins::default(),
        }
    }

    pub(super) fn summary(&self) -> &BlockSummary {
        &self.summary
    }

    /// Returns whether the block must be sealed.
    pub(super) fn is_full(&self) -> bool {
        is_full(&self.summary)
    }

    /// Returns the encoded size of the records.
    pub(super) fn bytes(&self) -> u64 {
        records::encoded_bytes(&self.summary)
    }

    /// Estimates the block's memory. For tiny records, the runs cost more than the data.
    pub(super) fn memory_bytes(&self) -> u64 {
        let runs: usize = self.pages.iter().map(|page| page.runs.capacity()).sum();
        self.bytes() + (runs * size_of::<RecordRun>()) as u64
    }

    /// Adds records until the block is full, and returns how many were added.
    pub(super) fn append(
        &mut self,
        arrived: Millis,
        entries: &[&RecordEntry],
        data: records::RecordDataKind,
        source: Option<&TracedEntry>,
    ) -> usize {
        let mut summary = BlockSummary::before(self.summary.end());
        let mut taken = 0;
        for entry in entries {
            if is_full(&self.summary.followed_by(summary)) {
                break;
            }
            summary.add(arrived, records::size(entry));
            if let Some(source) = source {
                // A record ends with its data.
                let end = (self.bytes() + records::encoded_bytes(&summary)) as usize;
                self.origins.record_copy(source, &entry.data, end - entry.data.len());
            }
            taken += 1;
        }
        if taken > 0 {
            self.reserve(records::encoded_bytes(&summary) as usize);
            records::encode(arrived, &entries[..taken], data, &mut self.spare);
            let bytes = self.spare.split().freeze();
            self.push(RecordRun { summary, bytes });
        }
        taken
    }

    /// Allocations grow with the block, so that a shard with few records keeps little memory.
    fn reserve(&mut self, bytes: usize) {
        if self.spare.capacity() < bytes {
            let ahead = PAGE_BYTES.min(self.bytes() as usize);
            self.spare = BytesMut::with_capacity(bytes * (ahead / bytes).max(1));
        }
    }

    fn push(&mut self, run: RecordRun) {
        if self.pages.last().is_none_or(|page| page.bytes >= PAGE_BYTES) {
            self.pages.push(OpenPage::default());
        }
        let last = self.pages.len() - 1;
        self.clean = self.clean.min(last);
        self.saved = self.saved.max(self.pages.len());
        self.summary = self.summary.followed_by(run.summary);
        self.pages[last].bytes += run.bytes.len();
        self.pages[last].runs.push(run);
    }

    /// Empties the block, and returns its records as one payload.
    pub(super) fn seal(&mut self) -> (BlockSummary, MessagePayload, BlockOrigins) {
        let runs: Vec<&[u8]> = self.runs().map(|(_, bytes)| &bytes[..]).collect();
        let payload = MessagePayload::of_parts(self.summary.newest(), &runs);
        let origins = std::mem::take(&mut self.origins);
        (self.clear(), payload, origins)
    }

    /// Drops all records.
    pub(super) fn clear(&mut self) -> BlockSummary {
        self.pages = Vec::new();
        self.spare = BytesMut::new();
        self.origins = BlockOrigins::default();
        self.clean = 0;
        let next = BlockSummary::before(self.summary.end());
        std::mem::replace(&mut self.summary, next)
    }

    /// Leaves the next `indexes` indexes unused. The block must be empty.
    pub(super) fn skip(&mut self, indexes: u64) {
        assert_eq!(self.summary.count, 0, "a block has consecutive indexes");
        self.summary = BlockSummary::before(self.summary.end() + indexes);
    }

    /// Returns the runs of encoded records, oldest first.
    pub(super) fn runs(&self) -> impl Iterator<Item = (&BlockSummary, &Bytes)> {
        let runs = self.pages.iter().flat_map(|page| &page.runs);
        runs.map(|run| (&run.summary, &run.bytes))
    }

    /// Returns the first index that arrived at `time` or later, or the next index if there is none.
    pub(super) fn first_since(&self, time: Millis) -> u64 {
        let mut runs = self.runs();
        let Some((summary, bytes)) = runs.find(|(summary, _)| summary.newest() >= time) else {
            return self.summary.end();
        };
        let mut reader = RecordReader::new(bytes.clone());
        let earlier = std::iter::from_fn(|| reader.next().ok().flatten())
            .take_while(|location| location.arrived < time);
        summary.first + earlier.count() as u64
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.rows_from(0));
    }

    fn rows_from(&self, first: usize) -> impl Iterator<Item = StateRow> {
        let pages = self.pages.iter().enumerate().skip(first);
        pages.map(|(number, page)| StateRow::from((key(number), page.to_bytes())))
    }

    /// Adds the rows that changed since the last call.
    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        delta.puts.extend(self.rows_from(self.clean));
        delta.deletes.extend((self.pages.len()..self.saved).map(key));
        self.clean = self.pages.len();
        self.saved = self.clean;
    }

    /// Rebuilds the block from its numbered pages. `first` is the index of its first record.
    ///
    /// # Errors
    /// Fails if the pages are damaged, out of order, or too many for an open block.
    pub(super) fn load(first: u64, rows: Vec<(u64, Bytes)>) -> Result<OpenBlock, LoadError> {
        let mut open = OpenBlock::new(first);
        for (number, bytes) in rows {
            let summary = records::summarize(open.summary.end(), &bytes);
            let summary =
                summary.map_err(|DamagedRecords| damaged("a page holds invalid records"))?;
            let follows = number == open.pages.len() as u64
                && summary.oldest() >= open.summary.newest()
                && !is_full(&open.summary);
            if summary.count == 0 || !follows {
                return Err(damaged("pages are not consecutive"));
            }
            open.summary = open.summary.followed_by(summary);
            open.pages
                .push(OpenPage { bytes: bytes.len(), runs: vec![RecordRun { summary, bytes }] });
        }
        if open.is_full() {
            return Err(damaged("it is full"));
        }
        open.clean = open.pages.len();
        open.saved = open.clean;
        Ok(open)
    }
}

impl OpenPage {
    fn to_bytes(&self) -> Bytes {
        match &self.runs[..] {
            [run] => run.bytes.clone(),
            runs => {
                let mut bytes = Vec::with_capacity(self.bytes);
                runs.iter().for_each(|run| bytes.extend_from_slice(&run.bytes));
                bytes.into()
            }
        }
    }
}

fn is_full(summary: &BlockSummary) -> bool {
    summary.count >= BLOCK_RECORDS || records::encoded_bytes(summary) >= block_bytes(BLOCK_BYTES)
}

fn key(number: usize) -> Bytes {
    numbered_key(tables::OPEN_RECORDS, number as u64)
}

fn damaged(reason: &str) -> LoadError {
    LoadError::Damaged(format!("the open block of a shard: {reason}"))
}
