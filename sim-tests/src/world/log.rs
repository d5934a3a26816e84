//! Reads the current host's log as `raft/wal/src/format.rs` describes it, so that faults can aim at
//! single records. Headers are never encrypted, so this needs no key.

use std::collections::BTreeSet;
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

use turmoil::fs::shim::std::fs::{self, OpenOptions};

const SEGMENT_HEADER_BYTES: usize = 4096;
/// An outline begins with this much of its segment's header.
const OUTLINE_HEADER_BYTES: usize = 40;
const BATCH_HEADER_BYTES: usize = 24;
const RECORD_HEADER_BYTES: usize = 25;

/// The kinds of records. No record has the kind 0, so it stands for the header of a batch.
const BATCH: u8 = 0;
pub(super) const ENTRY: u8 = 1;
const PURGE: u8 = 4;
const FORGET: u8 = 5;

pub(super) struct DiskSegment {
    pub(super) path: PathBuf,
    pub(super) bytes: Vec<u8>,
    sequence: u64,
    batches: Vec<Vec<DiskRecord>>,
    /// The outline has at least this many batches.
    outlined: usize,
}

pub(super) struct DiskRecord {
    pub(super) kind: u8,
    pub(super) group: u64,
    pub(super) index: u64,
    /// Its bytes in the file.
    pub(super) range: Range<usize>,
}

impl DiskSegment {
    /// The records and batch headers that the outline describes.
    pub(super) fn outlined(&self) -> impl Iterator<Item = &DiskRecord> {
        self.batches.iter().take(self.outlined).flatten()
    }

    fn parse(path: PathBuf, bytes: Vec<u8>, outline: &[u8]) -> Option<DiskSegment> {
        let header = bytes.get(..OUTLINE_HEADER_BYTES)?;
        if !header.starts_with(b"MILLRSEG") {
            return None;
        }
        let (log, sequence) = (number(&header[16..24]), number(&header[24..32]));
        let salt = ((log ^ (log >> 32)) as u32).wrapping_add(sequence as u32);
        let (mut batches, mut at) = (Vec::new(), SEGMENT_HEADER_BYTES);
        while let Some((records, end)) = batch(&bytes, at, salt) {
            batches.push(records);
            at = end;
        }
        // Each record of an outline has one or more batches. Its index counts those before it.
        let (mut outlined, mut at) = (0, OUTLINE_HEADER_BYTES);
        while outline.starts_with(header)
            && let Some(found) = record(outline, at, salt)
        {
            (outlined, at) = (found.index as usize + 1, found.range.end);
        }
        Some(DiskSegment { path, bytes, sequence, batches, outlined })
    }
}

/// The segments in their order. It syncs them, so that no later power loss changes what it saw.
pub(super) fn segments(directory: &Path) -> io::Result<Vec<DiskSegment>> {
    let (paths, mut segments) = (list(directory), Vec::<DiskSegment>::new());
    for path in paths.iter().filter(|path| path.extension().is_some_and(|end| end == "wal")) {
        let outline = path.with_extension("outline");
        let outline = if paths.contains(&outline) { read_durably(&outline)? } else { Vec::new() };
        segments.extend(DiskSegment::parse(path.clone(), read_durably(path)?, &outline));
    }
    if !paths.is_empty() {
        fs::sync_dir(directory)?;
    }
    segments.sort_by_key(|segment| segment.sequence);
    Ok(segments)
}

/// The groups that need their checkpoints, because their logs are purged. The log must be sound.
pub(super) fn purged_groups(directory: &Path) -> io::Result<BTreeSet<u64>> {
    let mut groups = BTreeSet::new();
    for found in segments(directory)?.iter().flat_map(|segment| &segment.batches).flatten() {
        if found.kind == PURGE {
            groups.insert(found.group);
        } else if found.kind == FORGET {
            groups.remove(&found.group);
        }
    }
    Ok(groups)
}

/// The sorted entries of a directory. One that does not exist has none.
pub(super) fn list(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn read_durably(path: &Path) -> io::Result<Vec<u8>> {
    OpenOptions::new().read(true).write(true).open(path)?.sync_data()?;
    fs::read(path)
}

/// The valid batch at an offset, and where the next one begins.
fn batch(bytes: &[u8], at: usize, salt: u32) -> Option<(Vec<DiskRecord>, usize)> {
    let range = at..at + BATCH_HEADER_BYTES;
    let header = bytes.get(range.clone()).filter(|header| is_valid(header, salt))?;
    let (end, mut next) = (range.end + number(&header[16..20]) as usize, range.end);
    let mut records = vec![DiskRecord { kind: BATCH, group: 0, index: 0, range }];
    for _ in 0..number(&header[20..24]) {
        let found = record(bytes, next, salt)?;
        next = found.range.end;
        records.push(found);
    }
    Some((records, end.next_multiple_of(8)))
}

fn record(bytes: &[u8], at: usize, salt: u32) -> Option<DiskRecord> {
    let header = bytes.get(at..at + RECORD_HEADER_BYTES)?;
    let range = at..at + RECORD_HEADER_BYTES + number(&header[4..8]) as usize;
    // The top bit of the kind tells whether the body is encrypted.
    let (kind, group, index) = (header[24] & 0x7f, number(&header[8..16]), number(&header[16..24]));
    is_valid(bytes.get(range.clone())?, salt).then_some(DiskRecord { kind, group, index, range })
}

fn is_valid(bytes: &[u8], salt: u32) -> bool {
    number(&bytes[..4]) == u64::from(crc32c::crc32c_append(salt, &bytes[4..]))
}

fn number(little_endian: &[u8]) -> u64 {
    little_endian.iter().rev().fold(0, |number, byte| (number << 8) | u64::from(*byte))
}
