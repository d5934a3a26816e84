//! The second half of a shard read: fetches the chosen blocks, and extracts the records.
//!
//! A state machine does no I/O. So `Shard::read` (`view.rs`) only chooses blocks by their
//! summaries, and returns [`FoundRecords`]. The caller completes that from memory, files or a
//! bucket. Only this step sees single records, so it applies the exact limits.

use std::io;

use bytes::Bytes;
use raft_types::Millis;

use super::records::{BlockSummary, DamagedRecords, RecordReader};
use crate::FromFiles;
use crate::base::payload::{MessagePayload, PackedPayload, StoredPayload};
use crate::command::shard::{RecordsPage, ShardSpan};
use crate::tier::RemoteRead;

/// As in AWS, the last record of a reply must not take the reply beyond this size.
const ANSWER_BYTES_MAX: u64 = 10 << 20;

/// The blocks that a read has chosen. `read` fetches them and extracts the requested records.
#[derive(Clone)]
pub struct FoundRecords {
    bounds: ReadBounds,
    span: ShardSpan,
    /// Blocks and parts of the open block, each with the index of its first record.
    runs: Vec<(u64, RunSource)>,
    /// The number of records in `runs`. It is 0 if the records are in a bucket.
    count: u64,
    /// Replaces `runs` if the records are in a bucket.
    remote: Option<Box<RemoteRead>>,
    /// The index at which to resume.
    next: u64,
    next_arrived: Millis,
}

/// The bounds of a read.
#[derive(Clone, Copy)]
pub(super) struct ReadBounds {
    /// The index of the first record.
    pub(super) from: u64,
    /// Records that arrived earlier are skipped.
    pub(super) since: Millis,
    pub(super) records_max: u64,
    /// The read stops after the record that reaches this many bytes of data and keys.
    pub(super) bytes_max: u64,
}

/// The location of consecutive records.
#[derive(Clone)]
pub(super) enum RunSource {
    InMemory(Bytes),
    OnDisk(StoredPayload),
}

impl ReadBounds {
    /// Returns whether the read has reached its limits.
    fn is_met(&self, records: u64, bytes: u64) -> bool {
        records >= self.records_max || records > 0 && bytes >= self.bytes_max
    }

    /// Returns a lower bound on the records and bytes that a block contributes to the read.
    fn lower_bound(&self, records: &BlockSummary) -> (u64, u64) {
        if records.oldest() < self.since {
            return (0, 0);
        }
        if self.from <= records.first {
            (u64::from(records.count), records.bytes)
        } else {
            (records.end().saturating_sub(self.from), 0)
        }
    }
}

impl From<&MessagePayload> for RunSource {
    fn from(payload: &MessagePayload) -> RunSource {
        match payload {
            MessagePayload::InMemory(packed) => RunSource::InMemory(body(packed)),
            MessagePayload::OnDisk(stored) => RunSource::OnDisk(stored.clone()),
        }
    }
}

/// Returns the encoded records of a block's payload.
pub(super) fn body(packed: &PackedPayload) -> Bytes {
    let [_, body, _] = packed.shared();
    body
}

impl FoundRecords {
    /// Creates an empty result for a shard with this range of indexes.
    pub(super) fn new(bounds: ReadBounds, span: ShardSpan) -> FoundRecords {
        FoundRecords {
            bounds,
            span,
            runs: Vec::new(),
            count: 0,
            remote: None,
            next: bounds.from,
            next_arrived: Millis(0),
        }
    }

    /// Takes runs until they certainly satisfy the read. `runs` must continue to the shard's end.
    pub(super) fn fill<'a>(&mut self, runs: impl Iterator<Item = (&'a BlockSummary, RunSource)>) {
        let (mut records, mut bytes) = (0, 0);
        for (summary, source) in runs {
            if self.bounds.is_met(records, bytes) {
                self.next = summary.first;
                self.next_arrived = summary.oldest();
                return;
            }
            let least = self.bounds.lower_bound(summary);
            records += least.0;
            bytes += least.1;
            self.count += u64::from(summary.count);
            self.runs.push((summary.first, source));
        }
        self.next = self.next.max(self.span.end);
    }

    /// Reads from an object in a bucket instead. `next` describes the records after that object.
    pub(super) fn fill_remote(&mut self, remote: Box<RemoteRead>, next: &BlockSummary) {
        (self.remote, self.next, self.next_arrived) = (Some(remote), next.first, next.oldest());
    }

    /// Turns the blocks that came from a bucket into runs.
    fn take_remote(&mut self) -> io::Result<()> {
        let Some(remote) = self.remote.take() else {
            return Ok(());
        };
        for (first, block) in remote.blocks()? {
            self.runs.push((*first, RunSource::InMemory(body(block))));
        }
        if let Some(rest) = remote.rest() {
            (self.next, self.next_arrived) = (rest.first, Millis(rest.oldest_ms));
        }
        Ok(())
    }

    /// Reads the blocks that are in files.
    fn fetch(runs: Vec<(u64, RunSource)>) -> io::Result<Vec<(u64, Bytes)>> {
        let read = |(first, source)| match source {
            RunSource::InMemory(bytes) => Ok((first, bytes)),
            RunSource::OnDisk(stored) => Ok((first, stored.read_body()?)),
        };
        // Every block is read before an error is returned, so that all damage is reported at once.
        let runs: Vec<_> = runs.into_iter().map(read).collect();
        runs.into_iter().collect()
    }
}

impl FromFiles for FoundRecords {
    type Output = RecordsPage;

    fn has_all_data(&self) -> bool {
        let mut runs = self.runs.iter();
        self.remote.is_none() && runs.all(|(_, source)| matches!(source, RunSource::InMemory(_)))
    }

    fn remote(&mut self) -> Option<&mut RemoteRead> {
        self.remote.as_deref_mut()
    }

    fn read(mut self) -> io::Result<RecordsPage> {
        self.take_remote()?;
        let bounds = self.bounds;
        let mut found = RecordsPage {
            records: Vec::with_capacity(self.count.min(bounds.records_max) as usize),
            next: self.next,
            span: Some(self.span),
            next_arrived_ms: self.next_arrived.0,
            load: None,
            buffer: None,
        };
        let mut bytes = 0;
        for (first, run) in FoundRecords::fetch(self.runs)? {
            let mut reader = RecordReader::new(run);
            for index in first.. {
                let Some(location) = reader.next()? else {
                    break;
                };
                if index < bounds.from || location.arrived < bounds.since {
                    continue;
                }
                let is_too_long =
                    bytes > 0 && bytes + location.bytes() > ANSWER_BYTES_MAX.max(bounds.bytes_max);
                if is_too_long || bounds.is_met(found.records.len() as u64, bytes) {
                    found.next = index;
                    found.next_arrived_ms = location.arrived.0;
                    return Ok(found);
                }
                bytes += location.bytes();
                found.records.push(reader.record(index, location)?);
            }
        }
        Ok(found)
    }
}

impl From<DamagedRecords> for io::Error {
    fn from(_: DamagedRecords) -> io::Error {
        io::Error::new(io::ErrorKind::InvalidData, "a block of records is damaged")
    }
}
