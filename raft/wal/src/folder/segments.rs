//! Files for the next segments, and what becomes of those that are not needed any more.

use std::path::{Path, PathBuf};

use raft_env::is_no_space;

use super::{Folder, Need, SEGMENT_SUFFIX, remove_file};
use crate::error::WalError;
use crate::found::FreeFile;
use crate::segment::Segment;
use crate::spares::RESERVE_FILES;

/// Files kept for reuse beyond the prepared one; more are removed, so that a burst gives its space
/// back.
const FREE_FILES_MAX: usize = 4;
/// How long the first segment of a log is at most.
const FIRST_BYTES_MAX: u64 = 8 * 1024 * 1024;

impl Folder {
    /// Makes a file ready to be segment `sequence`: once this returns, its header is durable, and
    /// the manifest knows of it. None if no file is to be had: `need` says which ones may be taken.
    pub(crate) fn prepare(
        &mut self,
        sequence: u64,
        need: Need,
    ) -> Result<Option<Segment>, WalError> {
        let Some(file) = self.take(need)? else {
            return Ok(None);
        };
        self.give_sequence(file, sequence).map(Some)
    }

    /// Makes the first segment of an empty log. It is short: a node with little to write has
    /// little to read when it starts.
    pub(crate) fn prepare_first(&mut self, sequence: u64) -> Result<Segment, WalError> {
        let file = self.create(self.first_bytes())?;
        self.give_sequence(file, sequence)
    }

    /// Replaces an empty segment by a longer one, for an entry that exceeds it. If the disk lacks
    /// the space, it stays as it is.
    pub(crate) fn enlarge(&mut self, empty: &mut Segment, bytes: u64) -> Result<(), WalError> {
        let file = loop {
            match self.create(bytes) {
                Ok(file) => break file,
                Err(WalError::Io { source, .. }) if is_no_space(&source) => {
                    // The reserve cannot hold the entry, but its space can. Without this, a purge
                    // would not help: the files that it frees are kept.
                    if !self.remove_unused()? {
                        return Ok(());
                    }
                }
                Err(error) => return Err(error),
            }
        };
        self.discard(empty)?;
        *empty = self.give_sequence(file, empty.sequence)?;
        Ok(())
    }

    fn give_sequence(&mut self, file: FreeFile, sequence: u64) -> Result<Segment, WalError> {
        let bytes = file.bytes;
        let segment = file.into_segment(self.log, sequence, bytes)?;
        self.manifest.prepare(sequence)?;
        Ok(segment)
    }

    fn take(&mut self, need: Need) -> Result<Option<FreeFile>, WalError> {
        if self.spares.available() > RESERVE_FILES
            && let Some(file) = self.take_made()?
        {
            return Ok(Some(file));
        }
        if need == Need::Later {
            return Ok(None);
        }
        match self.create(self.segment_bytes) {
            Ok(file) => Ok(Some(file)),
            Err(WalError::Io { source, .. }) if is_no_space(&source) => {
                self.spares.set_disk_full(true);
                self.take_made()
            }
            Err(error) => Err(error),
        }
    }

    /// A file that is there already: one that a segment has left, or a spare.
    fn take_made(&mut self) -> Result<Option<FreeFile>, WalError> {
        while let Some(free) = self.free.pop_front() {
            self.spares.set_recycled(self.free.len());
            // Of another size: made under another configuration, or cut off.
            if free.bytes == self.segment_bytes {
                return Ok(Some(free));
            }
            self.remove(&free.path)?;
        }
        let Some(spare) = self.spares.take() else {
            return Ok(None);
        };
        let path = self.new_path();
        self.disk
            .rename(&spare.path, &path)
            .map_err(|error| WalError::io("rename", &spare.path, error))?;
        self.sync()?;
        // A handle need not follow its file to another name: the simulated disk's do not.
        let file = self
            .disk
            .open(&path, false)
            .map_err(|error| WalError::io("open", &path, error))?;
        let bytes = spare.bytes;
        Ok(Some(FreeFile::new(path, file, bytes)))
    }

    /// A new file whose space is reserved. If there is none, nothing is left of it.
    fn create(&mut self, bytes: u64) -> Result<FreeFile, WalError> {
        let path = self.new_path();
        let file = self
            .disk
            .open(&path, true)
            .map_err(|error| WalError::io("create", &path, error))?;
        // No spare stands in for an oversize file, so its space has to be certain.
        let is_oversize = bytes > self.segment_bytes;
        let reserved = if is_oversize {
            file.reserve(bytes)
        } else {
            file.allocate(bytes)
        };
        if let Err(error) = reserved {
            if is_no_space(&error) {
                self.remove(&path)?;
            }
            return Err(WalError::io("reserve space for", &path, error));
        }
        self.sync()?;
        Ok(FreeFile::new(path, file, bytes))
    }

    fn new_path(&mut self) -> PathBuf {
        let path = self.path.join(format!("{:08}.{SEGMENT_SUFFIX}", self.next_name));
        self.next_name += 1;
        path
    }

    fn first_bytes(&self) -> u64 {
        self.segment_bytes.min(FIRST_BYTES_MAX)
    }

    /// Whether the segment has a size that new ones get.
    pub(crate) fn has_current_size(&self, segment: &Segment) -> bool {
        segment.capacity == self.segment_bytes || segment.capacity == self.first_bytes()
    }

    /// Removes an empty segment that has the wrong size.
    pub(crate) fn discard(&mut self, segment: &Segment) -> Result<(), WalError> {
        self.manifest.prepare(segment.sequence.saturating_sub(1))?;
        self.remove(&segment.path)
    }

    /// Takes back a segment that no group needs. Oldest first.
    pub(crate) fn recycle(&mut self, segment: &Segment) -> Result<(), WalError> {
        self.free.push_back(FreeFile {
            path: segment.path.clone(),
            file: segment.file.clone(),
            bytes: segment.capacity,
            is_recycled: true,
        });
        // An oversize file is never used again. Older files go before it, or they would be followed
        // by a hole.
        if segment.capacity > self.segment_bytes {
            while let Some(free) = self.free.pop_front() {
                self.remove(&free.path)?;
            }
        }
        self.spares.set_recycled(self.free.len());
        while self.spares.available() > FREE_FILES_MAX && self.remove_unused()? {}
        Ok(())
    }

    /// Removes a spare or recycled file. False if there is none.
    fn remove_unused(&mut self) -> Result<bool, WalError> {
        // Spares go first: a file that was written before needs no zeros.
        let Some(free) = self.spares.take().or_else(|| self.free.pop_front()) else {
            return Ok(false);
        };
        self.spares.set_recycled(self.free.len());
        self.remove(&free.path).map(|()| true)
    }

    /// Synced at once: a removed file that came back after a crash would leave a hole in the
    /// sequence.
    fn remove(&self, path: &Path) -> Result<(), WalError> {
        remove_file(&*self.disk, path)?;
        self.sync()
    }
}
