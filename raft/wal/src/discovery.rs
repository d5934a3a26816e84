//! The first step of recovery: sorts the directory's files into segments and reusable files.
//!
//! A file without a valid header is usually free, but it may be a segment whose header is damaged.
//! Reusing that file would lose acknowledged entries. So a header is restored from the segment's
//! outline, or from the checksum salt of its first batch. A gap in the sequence is an error.

use std::collections::VecDeque;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use raft_env::{Disk, DiskFile};

use super::error::WalError;
use super::format::{
    BATCH_HEADER_BYTES, BatchHeader, HeaderError, SEGMENT_HEADER_BYTES, SegmentHeader, salt,
};
use super::outline;
use super::scan::SegmentScanner;
use super::segment::LogSegment;

/// A file that can be reused.
pub(super) struct FreeFile {
    pub(super) path: PathBuf,
    pub(super) file: Arc<dyn DiskFile>,
    pub(super) bytes: u64,
    /// See [`LogSegment::is_recycled`].
    pub(super) is_recycled: bool,
}

impl FreeFile {
    /// Describes a file that is not known to have been written. Its space may only be reserved.
    pub(super) fn new(path: PathBuf, file: Arc<dyn DiskFile>, bytes: u64) -> FreeFile {
        FreeFile { path, file, bytes, is_recycled: false }
    }

    /// Writes the header of segment `sequence`; it is durable when this returns.
    pub(super) fn into_segment(
        self,
        log: u64,
        sequence: u64,
        capacity: u64,
    ) -> Result<LogSegment, WalError> {
        let header = SegmentHeader { log, sequence, capacity };
        let mut segment = LogSegment::new(header, self.path, self.file);
        segment.is_recycled = self.is_recycled;
        segment.write(&header.encode(), 0)?;
        Ok(segment)
    }

    fn read(&self, buffer: &mut [u8], offset: u64) -> Result<(), WalError> {
        self.file
            .read_exact_at(buffer, offset)
            .map_err(|error| WalError::io("read", &self.path, error))
    }
}

/// The segment files of a directory, classified by their headers.
pub(super) struct DiscoveredFiles {
    log: u64,
    /// The segments, consecutive and oldest first.
    pub(super) segments: Vec<LogSegment>,
    /// Reusable files, oldest first.
    pub(super) free: VecDeque<FreeFile>,
}

impl DiscoveredFiles {
    /// Classifies the segment `files` of log `log`. A missing file that has an outline is
    /// recreated.
    pub(super) fn read(
        disk: &dyn Disk,
        log: u64,
        files: Vec<PathBuf>,
    ) -> Result<DiscoveredFiles, WalError> {
        let mut found = DiscoveredFiles { log, segments: Vec::new(), free: VecDeque::new() };
        for path in files {
            found.add(disk, path)?;
        }
        found.restore_headers()?;
        found.segments.sort_by_key(|segment| segment.sequence());
        for pair in found.segments.windows(2) {
            if pair[0].sequence() + 1 != pair[1].sequence() {
                let reason = format!(
                    "it is segment {} but follows segment {}: a file is missing or its header is damaged",
                    pair[1].sequence(),
                    pair[0].sequence()
                );
                return Err(WalError::damaged(&pair[1].path, 0, reason));
            }
        }
        Ok(found)
    }

    fn add(&mut self, disk: &dyn Disk, path: PathBuf) -> Result<(), WalError> {
        let outlined = outline::header(disk, &outline::path(&path)).filter(|it| it.log == self.log);
        let file = match disk.open(&path, outlined.is_some()) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            opened => opened.map_err(|error| WalError::io("open", &path, error))?,
        };
        let bytes = file.len().map_err(|error| WalError::io("measure", &path, error))?;
        match (read_header(&path, &*file, bytes), outlined) {
            (Ok(Some(header)), _) if header.log == self.log => {
                self.segments.push(LogSegment::new(header, path, file));
            }
            (Ok(Some(_)), _) => {
                return Err(WalError::damaged(&path, 0, "it belongs to another log"));
            }
            (
                Ok(None) | Err(WalError::Io { .. }),
                Some(SegmentHeader { sequence, capacity, .. }),
            ) => {
                tracing::warn!(path = %path.display(), sequence, "restored the header of a segment");
                let file = FreeFile::new(path, file, bytes);
                self.segments.push(file.into_segment(self.log, sequence, capacity)?);
            }
            (Ok(None), None) => self.free.push_back(FreeFile::new(path, file, bytes)),
            (Err(error), _) => return Err(error),
        }
        Ok(())
    }

    /// A file without a valid header is unused, half recycled, or damaged. If it is damaged, the
    /// salt of its first batch identifies the segment. Reading a half recycled file is harmless.
    fn restore_headers(&mut self) -> Result<(), WalError> {
        let sequences = || self.segments.iter().map(|segment| segment.sequence());
        let range = sequences().min().zip(sequences().max());
        // The bound keeps the search short. A wider range has a gap, whatever these files hold.
        let candidates_max = self.segments.len() + self.free.len() + 2;
        for free in std::mem::take(&mut self.free) {
            let Some((oldest, newest)) = range else {
                reject_contents(&free)?;
                self.free.push_back(free);
                continue;
            };
            let mut first = [0; BATCH_HEADER_BYTES];
            if free.bytes >= SEGMENT_HEADER_BYTES + first.len() as u64 {
                free.read(&mut first, SEGMENT_HEADER_BYTES)?;
            }
            let sequence = (oldest.saturating_sub(1)..=newest + 1)
                .take(candidates_max)
                .find(|sequence| BatchHeader::decode(&first, salt(self.log, *sequence)).is_some());
            match sequence {
                Some(sequence) => {
                    tracing::warn!(path = %free.path.display(), sequence, "restored the header of a segment");
                    let capacity = free.bytes;
                    self.segments.push(free.into_segment(self.log, sequence, capacity)?);
                }
                None => {
                    self.reject_batches(&free, [oldest.saturating_sub(1), newest + 1])?;
                    self.free.push_back(free);
                }
            }
        }
        Ok(())
    }

    /// A file that lost its header and first batch looks free, and at either end of the log it
    /// leaves no gap. Its later batches reveal it.
    fn reject_batches(&self, free: &FreeFile, sequences: [u64; 2]) -> Result<(), WalError> {
        for sequence in sequences {
            let header = SegmentHeader { log: self.log, sequence, capacity: free.bytes };
            let segment = LogSegment::new(header, free.path.clone(), free.file.clone());
            if let Some(batch) = SegmentScanner::new(&segment)?.later_batch(SEGMENT_HEADER_BYTES)? {
                let reason = format!(
                    "its header and its first batch are unreadable, but batch {batch} of segment {sequence} follows"
                );
                return Err(WalError::damaged(&free.path, 0, reason));
            }
        }
        Ok(())
    }
}

/// With no other segment to identify it, a file without a header is free only if it was never
/// written.
fn reject_contents(free: &FreeFile) -> Result<(), WalError> {
    const WINDOW_BYTES: u64 = 1024 * 1024;
    let mut at = SEGMENT_HEADER_BYTES;
    while at < free.bytes {
        let mut window = vec![0; WINDOW_BYTES.min(free.bytes - at) as usize];
        free.read(&mut window, at)?;
        if window.iter().any(|byte| *byte != 0) {
            let reason = "its header is unreadable, but batches follow";
            return Err(WalError::damaged(&free.path, 0, reason));
        }
        at += window.len() as u64;
    }
    Ok(())
}

fn read_header(
    path: &Path,
    file: &dyn DiskFile,
    bytes: u64,
) -> Result<Option<SegmentHeader>, WalError> {
    if bytes < SEGMENT_HEADER_BYTES {
        return Ok(None);
    }
    let mut header = vec![0; SEGMENT_HEADER_BYTES as usize];
    file.read_exact_at(&mut header, 0).map_err(|error| WalError::io("read", path, error))?;
    match SegmentHeader::decode(&header) {
        Ok(header) => Ok(Some(header)),
        Err(HeaderError::Invalid) => Ok(None),
        Err(HeaderError::Version(found)) => Err(WalError::Version { path: path.to_owned(), found }),
    }
}
