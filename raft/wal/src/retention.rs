//! Decides which segments are worth linking, by counting the bytes of their entries.
//!
//! The checkpoint store can keep a segment instead of copying payloads out of it (`links.rs`). The
//! log then cannot reuse the file. So a segment is linked only if most of its bytes may be kept.

use std::sync::atomic::{AtomicU64, Ordering};

/// What happens to a group's long entries after they are applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EntryRetention {
    /// The store never keeps them, so a purge frees them.
    #[default]
    Purged,
    /// The store may keep them.
    Kept,
    /// The store may keep them, and clients read them here. They stay in the page cache.
    Read,
}

/// The bytes of the entries that this process has written to a segment.
#[derive(Default)]
pub(super) struct SegmentUsage {
    purged: AtomicU64,
    kept: AtomicU64,
}

impl SegmentUsage {
    pub(super) fn count(&self, retention: EntryRetention, bytes: usize) {
        let sum = match retention {
            EntryRetention::Purged => &self.purged,
            EntryRetention::Kept | EntryRetention::Read => &self.kept,
        };
        sum.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    /// Whether the segment is worth linking. Otherwise reusing its file is better, because a new
    /// file makes small batches slower.
    pub(super) fn is_mostly_kept(&self) -> bool {
        self.kept.load(Ordering::Relaxed) > self.purged.load(Ordering::Relaxed)
    }
}
