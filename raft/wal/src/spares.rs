//! A worker preallocates spare files, so that the writer need not wait for a new segment's space.
//!
//! A spare has a segment's length, and its space is reserved. Recycled files are used first,
//! because they need no zeros (`writer/zeros.rs`).
//!
//! ```text
//! 00000007.new     unfinished; removed at the next start
//! 00000007.spare   whole; renamed to 00000007.wal when it becomes a segment
//! ```
//!
//! The last [`RESERVE_FILES`] are used only when the disk has no space for another segment. They
//! let receives, deletes and purges run and free some space. On a full disk the worker retries at
//! the next [`super::Wal::tick`]. Any other error ends the log.

use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use parking_lot::Mutex;
use raft_env::{Disk, is_no_space};

use super::discovery::FreeFile;
use super::error::WalError;
use super::outline::Outlines;

/// The number of files that only a full disk may use.
pub(super) const RESERVE_FILES: usize = 2;
pub(super) const SPARE_SUFFIX: &str = "spare";
pub(super) const NEW_SUFFIX: &str = "new";

/// State shared by the allocator, the writer and the log's handle.
#[derive(Default)]
pub(super) struct SpareFiles {
    files: Mutex<VecDeque<FreeFile>>,
    /// The number of recycled files, which `LogDirectory` holds.
    recycled: AtomicUsize,
    /// The last attempt to make a file found no space.
    is_disk_full: AtomicBool,
    failure: Mutex<Option<WalError>>,
    /// Locked during each step of the worker; set once the directory is unlocked.
    has_ended: Mutex<bool>,
}

impl SpareFiles {
    /// Whether more files should be made.
    pub(super) fn needs_more(&self) -> bool {
        self.available() <= RESERVE_FILES
    }

    /// Files that can become segments at once.
    pub(super) fn available(&self) -> usize {
        self.files.lock().len() + self.recycled.load(Ordering::Relaxed)
    }

    pub(super) fn set_recycled(&self, files: usize) {
        self.recycled.store(files, Ordering::Relaxed);
    }

    pub(super) fn is_disk_full(&self) -> bool {
        self.is_disk_full.load(Ordering::Relaxed)
    }

    pub(super) fn set_disk_full(&self, is_full: bool) {
        if self.is_disk_full.swap(is_full, Ordering::Relaxed) != is_full {
            if is_full {
                tracing::warn!("the disk has no space for another segment of the write-ahead log");
            } else {
                tracing::info!("the disk has space for segments of the write-ahead log again");
            }
        }
    }

    pub(super) fn add(&self, file: FreeFile) {
        self.files.lock().push_back(file);
    }

    pub(super) fn take(&self) -> Option<FreeFile> {
        self.files.lock().pop_front()
    }

    /// The highest number in a spare's file name, as parsed by `number`.
    pub(super) fn last_name(&self, number: fn(&Path) -> Option<u64>) -> Option<u64> {
        let files = self.files.lock();
        files.iter().filter_map(|file| number(&file.path)).max()
    }

    /// Stops the worker. It changes no file after this returns.
    pub(super) fn end(&self) {
        *self.has_ended.lock() = true;
    }

    /// The error that stopped the worker, if any.
    pub(super) fn failure(&self) -> Option<WalError> {
        self.failure.lock().clone()
    }
}

/// The worker that creates spares, one in each step. It also syncs the outlines.
pub(super) struct SpareAllocator {
    spares: Arc<SpareFiles>,
    disk: Arc<dyn Disk>,
    outlines: Arc<Outlines>,
    directory: PathBuf,
    segment_bytes: u64,
    /// The number in the next file name, higher than all existing ones.
    next_name: u64,
}

impl SpareAllocator {
    pub(super) fn new(
        spares: Arc<SpareFiles>,
        outlines: Arc<Outlines>,
        directory: PathBuf,
        segment_bytes: u64,
        next_name: u64,
    ) -> SpareAllocator {
        let disk = outlines.disk.clone();
        SpareAllocator { spares, disk, outlines, directory, segment_bytes, next_name }
    }

    /// Syncs the outlines. Creates a spare if one is needed and `headroom_bytes` would stay free.
    pub(super) fn step(&mut self, headroom_bytes: u64) {
        let spares = self.spares.clone();
        let has_ended = spares.has_ended.lock();
        if *has_ended || spares.failure().is_some() {
            return;
        }
        if let Err(error) = self.outlines.sync() {
            *spares.failure.lock() = Some(error);
            return;
        }
        if !self.spares.needs_more() {
            self.spares.set_disk_full(false);
            return;
        }
        match self.make(headroom_bytes) {
            Ok(file) => {
                spares.set_disk_full(false);
                spares.add(file);
            }
            Err(WalError::Io { source, .. }) if is_no_space(&source) => spares.set_disk_full(true),
            Err(error) => *spares.failure.lock() = Some(error),
        }
    }

    fn make(&mut self, headroom_bytes: u64) -> Result<FreeFile, WalError> {
        let new = self.directory.join(format!("{:08}.{NEW_SUFFIX}", self.next_name));
        self.next_name += 1;
        let (path, bytes) = (new.with_extension(SPARE_SUFFIX), self.segment_bytes);
        let file = self.disk.open(&new, true);
        let file = file.map_err(|error| WalError::io("create", &new, error))?;
        let fits = if headroom_bytes > 0 { file.allocate(bytes + headroom_bytes) } else { Ok(()) };
        let reserved = fits.and_then(|()| file.reserve(bytes)).and_then(|()| file.sync_data());
        if let Err(error) = reserved.and_then(|()| self.disk.rename(&new, &path)) {
            if is_no_space(&error) {
                let removed = self.disk.remove_file(&new);
                removed.map_err(|error| WalError::io("remove", &new, error))?;
            }
            return Err(WalError::io("reserve space for", &new, error));
        }
        Ok(FreeFile::new(path, file, bytes))
    }
}
