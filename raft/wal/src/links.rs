//! Lets the checkpoint store keep a segment under a second name, a hard link.
//!
//! A stream's records can then stay where the log wrote them, and are not written a second time to
//! a payload file. The log frees a linked segment in the usual order, but removes its own name
//! instead of reusing the file (`directory.rs`). The store's side is
//! `raft/src/store/blobs/segments`.

use std::io;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::Ordering;

use raft_env::Disk;
use raft_types::{GroupId, LogIndex};

use super::format::RECORD_HEADER_BYTES;
use super::retention::EntryRetention;
use super::shared::WalShared;
use super::{GroupLog, LogSpace, Wal};

/// Shorter extents are not kept: each costs a read, and partly used disk blocks at its ends.
const EXTENT_BYTES_MIN: u64 = 16 << 10;
/// With small segments, the minimum is the segment size divided by this number.
const EXTENTS_PER_SEGMENT: u64 = 1_024;

/// A byte range of a segment that holds an entry's body, or a part of it.
#[derive(Clone, Copy, Debug)]
pub struct SegmentExtent {
    /// The segment's sequence number, from 1.
    pub segment: u64,
    /// The offset in its file.
    pub offset: u32,
    /// The length.
    pub bytes: u32,
}

impl SegmentExtent {
    /// Its range in the segment's file.
    pub fn range(&self) -> Range<u64> {
        u64::from(self.offset)..u64::from(self.offset) + u64::from(self.bytes)
    }
}

impl GroupLog {
    /// Sets the retention of the entries that are written from now on. An encrypted log keeps none,
    /// because its entries can only be decrypted whole.
    pub fn set_retention(&self, retention: EntryRetention) {
        if self.shared.cipher.overhead_bytes() == 0 {
            self.group.state.lock().retention = retention;
        }
    }
}

impl Wal {
    /// The length of the shortest extent that is worth keeping.
    pub fn extent_bytes_min(&self) -> u64 {
        self.shared.extent_bytes_min()
    }

    /// Locates a committed entry, if it is durable here and its segment may be linked. On a full
    /// disk none may, because the log has to reuse its reserve.
    pub fn extent(&self, group: GroupId, index: LogIndex) -> Option<SegmentExtent> {
        let group = self.shared.groups.read().get(&group).cloned()?;
        let at = group.state.lock().entries.location(index.0)?;
        // An entry that is not durable has no segment yet.
        let is_kept = self.shared.segments.read().get(&at.segment)?.usage.is_mostly_kept();
        (is_kept && self.space() == LogSpace::Ample).then_some(SegmentExtent {
            segment: at.segment,
            offset: at.offset + RECORD_HEADER_BYTES as u32,
            bytes: at.body_bytes,
        })
    }

    /// Links a segment to `path`. Its durable entries stay unchanged while that name exists.
    ///
    /// # Errors
    /// Any error of the disk; `NotFound` if the log has freed the segment.
    pub fn link(&self, disk: &dyn Disk, segment: u64, path: &Path) -> io::Result<()> {
        let find = || self.shared.segments.read().get(&segment).cloned();
        disk.link(&find().ok_or(io::ErrorKind::NotFound)?.path, path)?;
        // The writer removes a segment from this map before it counts the file's links. So a
        // segment that is still here will not be reused.
        if find().is_none() {
            disk.remove_file(path)?;
            return Err(io::ErrorKind::NotFound.into());
        }
        Ok(())
    }

    /// The oldest segment that the log has not freed. The log has durably removed its own names of
    /// older linked segments.
    pub fn first_segment(&self) -> u64 {
        self.shared.first_segment.load(Ordering::Acquire)
    }
}

impl WalShared {
    pub(super) fn extent_bytes_min(&self) -> u64 {
        EXTENT_BYTES_MIN.min(self.options.segment_bytes / EXTENTS_PER_SEGMENT)
    }
}
