//! An outline is a second copy of a segment's records, without the bodies of its entries.
//!
//! With it, recovery knows exactly what a damaged, short or missing segment had. Votes, purges and
//! truncations come back from the outline. Only the bodies of entries must come from other
//! replicas, and a fingerprint tells which are the right ones. This follows "Protocol-Aware
//! Recovery for Consensus-Based Storage" (FAST 2018), section 3.3.
//!
//! ```text
//! 00000007.outline   the header of 00000007.wal, without padding; then records of kind Outline
//! their bodies       batches: number u64, end u32, length u32, items
//! item               kind u8, group u64, index u64, offset u32, length u32, fingerprint u32,
//!                    and the body unless it is an entry
//! ```
//!
//! No commit waits for an outline. It holds only durable batches, and normally gets them within a
//! second. Recovery adds the batches that an outline lacks.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use bytes::{Buf, BufMut, Bytes};
use parking_lot::Mutex;
use raft_env::encryption::Cipher;
use raft_env::{Disk, DiskFile, is_no_space};

use super::entries::WalLocation;
use super::error::WalError;
use super::format::{
    RECORD_HEADER_BYTES, RecordKind, SEGMENT_HEADER_USED, SegmentHeader, decode_record,
    encode_record,
};
use super::segment::LogSegment;

pub(super) const SUFFIX: &str = "outline";

/// Returns the path of the outline that belongs to a segment file.
pub(super) fn path(segment: &Path) -> PathBuf {
    segment.with_extension(SUFFIX)
}

/// The outline's copy of one record.
pub(super) struct OutlineItem {
    pub(super) kind: RecordKind,
    pub(super) group: u64,
    pub(super) index: u64,
    pub(super) location: WalLocation,
    /// Empty for an entry.
    pub(super) body: Bytes,
}

/// The outline's copy of one batch.
pub(super) struct OutlinedBatch {
    pub(super) number: u64,
    /// Where the next batch begins.
    pub(super) end: u64,
    items: Bytes,
}

impl OutlinedBatch {
    /// Its records, except commit hints.
    pub(super) fn items(mut self, segment: u64) -> impl Iterator<Item = OutlineItem> {
        std::iter::from_fn(move || {
            let items = &mut self.items;
            let kind = RecordKind::from_byte(items.try_get_u8().ok()?)?;
            let (group, index) = (items.try_get_u64_le().ok()?, items.try_get_u64_le().ok()?);
            let mut word = || items.try_get_u32_le().ok();
            let location =
                WalLocation { segment, offset: word()?, body_bytes: word()?, fingerprint: word()? };
            let body =
                take(items, if kind == RecordKind::Entry { 0 } else { location.body_bytes })?;
            Some(OutlineItem { kind, group, index, location, body })
        })
    }
}

fn take(from: &mut Bytes, bytes: u32) -> Option<Bytes> {
    (bytes as usize <= from.len()).then(|| from.split_to(bytes as usize))
}

/// The header in a segment's file or in its outline, if it is readable.
pub(super) fn header(disk: &dyn Disk, file: &Path) -> Option<SegmentHeader> {
    let mut bytes = [0; SEGMENT_HEADER_USED];
    disk.open(file, false).ok()?.read_exact_at(&mut bytes, 0).ok()?;
    SegmentHeader::decode(&bytes).ok()
}

/// Reads a segment's outline up to its first fault. Returns its batches and its valid bytes.
pub(super) fn read(
    disk: &dyn Disk,
    cipher: &Cipher,
    segment: &LogSegment,
) -> (Vec<OutlinedBatch>, u64) {
    let whole = || {
        let file = disk.open(&path(&segment.path), false).ok()?;
        // An item is barely longer than its record, so this bound fits any valid outline.
        let mut bytes = vec![0; file.len().ok()?.min(4 * segment.header.capacity) as usize];
        file.read_exact_at(&mut bytes, 0).ok()?;
        (SegmentHeader::decode(&bytes) == Ok(segment.header)).then_some(bytes)
    };
    let Some(mut bytes) = whole() else {
        return (Vec::new(), 0);
    };
    let (mut batches, mut at) = (Vec::<OutlinedBatch>::new(), SEGMENT_HEADER_USED);
    // A record's index is the number of batches before it.
    while let Ok(record) = decode_record(&mut bytes[at..], cipher, segment.salt)
        && (record.kind, record.index) == (RecordKind::Outline, batches.len() as u64)
    {
        let start = at + RECORD_HEADER_BYTES;
        let mut body = Bytes::copy_from_slice(&bytes[start..start + record.body_bytes as usize]);
        at = start + body.len() + cipher.overhead_bytes();
        batches.extend(std::iter::from_fn(|| {
            let (number, end) = (body.try_get_u64_le().ok()?, body.try_get_u32_le().ok()?.into());
            let length = body.try_get_u32_le().ok()?;
            Some(OutlinedBatch { number, end, items: take(&mut body, length)? })
        }));
    }
    (batches, at as u64)
}

/// Appends to the outline of one segment.
#[derive(Default)]
pub(super) struct OutlineWriter {
    file: Option<Arc<dyn DiskFile>>,
    /// The number of batches in the file. `waiting` counts those that are still in `durable`.
    written: u64,
    waiting: u64,
    durable: Vec<u8>,
    /// The items of the batch that is not durable yet.
    items: Vec<u8>,
}

impl OutlineWriter {
    /// Continues an outline whose file already has `batches` batches.
    pub(super) fn after(batches: usize) -> OutlineWriter {
        OutlineWriter { written: batches as u64, ..OutlineWriter::default() }
    }

    /// Whether it has durable batches that its file lacks.
    pub(super) fn has_waiting(&self) -> bool {
        self.waiting > 0
    }

    /// Adds a record to the current batch.
    pub(super) fn add(&mut self, kind: RecordKind, ids: [u64; 2], at: WalLocation, body: &[u8]) {
        if kind == RecordKind::Committed {
            return;
        }
        self.items.put_u8(kind as u8);
        for id in ids {
            self.items.put_u64_le(id);
        }
        for word in [at.offset, at.body_bytes, at.fingerprint] {
            self.items.put_u32_le(word);
        }
        if kind != RecordKind::Entry {
            self.items.put_slice(body);
        }
    }

    /// Ends the current batch, which is durable now.
    pub(super) fn end_batch(&mut self, number: u64, end: u64) {
        self.durable.put_u64_le(number);
        self.durable.put_u32_le(end as u32);
        self.durable.put_u32_le(self.items.len() as u32);
        self.durable.append(&mut self.items);
        self.waiting += 1;
    }

    /// Writes the waiting batches without a sync. On a full disk they stay in memory.
    pub(super) fn write(
        &mut self,
        outlines: &Outlines,
        segment: &LogSegment,
    ) -> Result<(), WalError> {
        let path = path(&segment.path);
        match self.try_write(outlines, segment, &path) {
            Err(error) if !is_no_space(&error) => Err(WalError::io("write", &path, error)),
            _ => Ok(()),
        }
    }

    fn try_write(
        &mut self,
        outlines: &Outlines,
        segment: &LogSegment,
        path: &Path,
    ) -> io::Result<()> {
        if self.waiting == 0 {
            return Ok(());
        }
        let file = match self.file.clone() {
            Some(file) => file,
            None => self.file.insert(outlines.disk.open(path, true)?).clone(),
        };
        let (offset, mut bytes) = (segment.outline_bytes.load(Ordering::Relaxed), Vec::new());
        if offset == 0 {
            bytes.extend(&segment.header.encode()[..SEGMENT_HEADER_USED]);
        }
        let (cipher, kind) = (&outlines.cipher, RecordKind::Outline);
        encode_record(&mut bytes, cipher, segment.salt, kind, 0, self.written, &self.durable);
        file.write_all_at(&bytes, offset)?;
        segment.outline_bytes.store(offset + bytes.len() as u64, Ordering::Release);
        self.written += std::mem::take(&mut self.waiting);
        self.durable.clear();
        outlines.unsynced.lock().insert(segment.sequence(), (file, offset == 0));
        Ok(())
    }
}

/// Where a log's outlines are written, and which of them are not durable yet.
pub(super) struct Outlines {
    pub(super) disk: Arc<dyn Disk>,
    cipher: Cipher,
    directory: PathBuf,
    unsynced: Mutex<Unsynced>,
}

#[derive(Default)]
struct Unsynced {
    files: std::collections::BTreeMap<u64, Arc<dyn DiskFile>>,
    has_new_name: bool,
}

impl Unsynced {
    fn insert(&mut self, segment: u64, (file, is_new): (Arc<dyn DiskFile>, bool)) {
        self.files.insert(segment, file);
        self.has_new_name |= is_new;
    }
}

impl Outlines {
    pub(super) fn new(disk: Arc<dyn Disk>, cipher: Cipher, directory: &Path) -> Outlines {
        Outlines { disk, cipher, directory: directory.to_owned(), unsynced: Mutex::default() }
    }

    /// Syncs the written outlines. In a busy log the spare allocator calls this, not the writer.
    pub(super) fn sync(&self) -> Result<(), WalError> {
        let Unsynced { files, has_new_name } = std::mem::take(&mut *self.unsynced.lock());
        let mut synced = files.values().try_for_each(|file| file.sync_data());
        if has_new_name {
            synced = synced.and_then(|()| self.disk.sync_dir(&self.directory));
        }
        synced.map_err(|error| WalError::io("sync an outline in", &self.directory, error))
    }
}
