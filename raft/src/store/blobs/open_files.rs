//! A bounded cache of descriptors for payload files.
//!
//! A node has a file for each 64 MiB that it stores, and at least one for each shard. That can
//! exceed its descriptor limit. So indexes and machines hold handles, which cost no descriptor. A
//! handle opens its file on use, and the cache then closes its oldest descriptor.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock, Weak};

use parking_lot::Mutex;

use super::damage::DamageReports;
use super::segments::LinkedSegments;
use crate::env::{Disk, DiskFile};
use crate::machine::StoredPayload;

/// The payload files of a node.
pub(super) struct OpenFiles {
    pub(super) disk: Arc<dyn Disk>,
    pub(super) damage: DamageReports,
    /// The log segments that recipes refer to.
    pub(super) segments: OnceLock<LinkedSegments>,
    /// The most descriptors in the cache. Removed files that are still in use may hold as many
    /// again.
    max: usize,
    handles: Mutex<BTreeMap<PathBuf, Weak<PayloadHandle>>>,
    /// Handles in the order in which their files were opened.
    cached: Mutex<VecDeque<Weak<PayloadHandle>>>,
    /// Counts the removed files that are kept open: each holds a clone.
    removed: Arc<()>,
}

struct PayloadHandle {
    files: Arc<OpenFiles>,
    path: PathBuf,
    this: Weak<PayloadHandle>,
    slot: Mutex<DescriptorSlot>,
}

#[derive(Default)]
struct DescriptorSlot {
    cached: Option<Arc<dyn DiskFile>>,
    /// Stays open until it is synced, because another descriptor might not report a failed write.
    unsynced: Option<Arc<dyn DiskFile>>,
    /// The file has no name any more, and stays open for its last readers.
    removed: Option<(Arc<dyn DiskFile>, Arc<()>)>,
    /// Whether the path must never be opened again, because another file may have taken it.
    is_removed: bool,
}

/// What to do if a file is in use and cannot be kept open.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum IfInUse {
    /// Keeps the file. The group's next checkpoint tries again.
    Keep,
    /// Removes the file, so that its readers fail. Their replica is gone anyway.
    Remove,
}

impl OpenFiles {
    pub(super) fn new(disk: Arc<dyn Disk>, max: usize) -> Arc<OpenFiles> {
        Arc::new(OpenFiles {
            disk,
            damage: DamageReports::default(),
            segments: OnceLock::new(),
            max,
            handles: Mutex::default(),
            cached: Mutex::default(),
            removed: Arc::default(),
        })
    }

    /// Like [`Disk::open`]. It always opens the file on disk, so a missing file is noticed.
    pub(super) fn open(
        self: &Arc<Self>,
        path: &Path,
        create: bool,
    ) -> io::Result<Arc<dyn DiskFile>> {
        let file = self.disk.open(path, create)?;
        let handle = self.handle(path).unwrap_or_else(|| {
            let handle = Arc::new_cyclic(|this| PayloadHandle {
                files: self.clone(),
                path: path.to_owned(),
                this: this.clone(),
                slot: Mutex::default(),
            });
            self.handles.lock().insert(path.to_owned(), handle.this.clone());
            handle
        });
        let was_cached = handle.slot.lock().cached.replace(file).is_some();
        if !was_cached {
            self.admit(handle.this.clone());
        }
        Ok(handle)
    }

    /// Like [`Disk::remove_file`], but replies and snapshots in progress can still read the file.
    pub(super) fn remove(&self, path: &Path, in_use: IfInUse) -> io::Result<()> {
        let handle = self.handle(path);
        if let Some(handle) = &handle {
            let mut slot = handle.slot.lock();
            if Arc::strong_count(&self.removed) <= self.max {
                let file = slot.cached.take().or_else(|| self.disk.open(path, false).ok());
                slot.removed = file.map(|file| (file, self.removed.clone()));
            } else if in_use == IfInUse::Keep {
                return Ok(());
            }
            (slot.cached, slot.is_removed) = (None, true);
            self.handles.lock().remove(path);
        }
        self.disk.remove_file(path)?;
        if let Some(segments) = self.segments.get() {
            segments.release(path, handle.map(|handle| handle.this.clone() as _));
        }
        Ok(())
    }

    /// Ends the claims of a group's files, unless they are `kept`.
    pub(super) fn release_except(&self, group: u64, kept: impl Fn(u64) -> bool) {
        if let Some(segments) = self.segments.get() {
            segments.release_except(group, kept);
        }
    }

    fn handle(&self, path: &Path) -> Option<Arc<PayloadHandle>> {
        self.handles.lock().get(path)?.upgrade()
    }

    /// Records a new descriptor, and closes the oldest one if there are too many.
    fn admit(&self, handle: Weak<PayloadHandle>) {
        let mut cached = self.cached.lock();
        cached.push_back(handle);
        let oldest = (cached.len() > self.max).then(|| cached.pop_front());
        drop(cached);
        if let Some(oldest) = oldest.flatten().and_then(|oldest| oldest.upgrade()) {
            oldest.slot.lock().cached = None;
        }
    }
}

impl PayloadHandle {
    fn file(&self) -> io::Result<Arc<dyn DiskFile>> {
        let mut slot = self.slot.lock();
        let removed = slot.removed.as_ref().map(|(file, _)| file);
        if let Some(file) = slot.unsynced.as_ref().or(slot.cached.as_ref()).or(removed) {
            return Ok(file.clone());
        }
        if slot.is_removed {
            return Err(io::ErrorKind::NotFound.into());
        }
        let file = self.files.disk.open(&self.path, false)?;
        slot.cached = Some(file.clone());
        // `admit` locks the slot of the handle that it closes.
        drop(slot);
        self.files.admit(self.this.clone());
        Ok(file)
    }

    fn file_to_change(&self) -> io::Result<Arc<dyn DiskFile>> {
        let file = self.file()?;
        self.slot.lock().unsynced = Some(file.clone());
        Ok(file)
    }
}

impl DiskFile for PayloadHandle {
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> io::Result<()> {
        let recipe = offset.checked_sub(StoredPayload::RECIPE.into());
        match recipe.zip(self.files.segments.get()) {
            Some((at, segments)) => segments.read(&*self.file()?, at, buf),
            None => self.file()?.read_exact_at(buf, offset),
        }
    }

    fn write_all_at(&self, buf: &[u8], offset: u64) -> io::Result<()> {
        self.file_to_change()?.write_all_at(buf, offset)
    }

    fn sync_data(&self) -> io::Result<()> {
        self.file()?.sync_data()?;
        self.slot.lock().unsynced = None;
        Ok(())
    }

    fn allocate(&self, len: u64) -> io::Result<()> {
        self.file_to_change()?.allocate(len)
    }

    fn uncache(&self, range: Range<u64>) {
        if let Some(segments) = self.files.segments.get()
            && range.end > StoredPayload::RECIPE.into()
        {
            segments.uncache(&self.path);
        }
        if let Ok(file) = self.file() {
            file.uncache(range);
        }
    }

    fn len(&self) -> io::Result<u64> {
        self.file()?.len()
    }
}

impl Drop for PayloadHandle {
    fn drop(&mut self) {
        let mut handles = self.files.handles.lock();
        if handles.get(&self.path).is_some_and(|known| known.ptr_eq(&self.this)) {
            handles.remove(&self.path);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::env::real::StdDisk;

    fn written(files: &Arc<OpenFiles>, dir: &Path, number: u8) -> Arc<dyn DiskFile> {
        let file = files.open(&dir.join(number.to_string()), true).unwrap();
        file.write_all_at(&[number], 0).unwrap();
        file.sync_data().unwrap();
        file
    }

    fn read(file: &Arc<dyn DiskFile>) -> Option<u8> {
        let mut byte = [0];
        file.read_exact_at(&mut byte, 0).ok().map(|()| byte[0])
    }

    #[test]
    fn a_removed_file_is_read_until_its_last_handle_goes() {
        let (dir, files) = (tempfile::tempdir().unwrap(), OpenFiles::new(Arc::new(StdDisk), 1));
        let [first, second, third] = [1, 2, 3].map(|n| written(&files, dir.path(), n));
        let remove = |name: &str, in_use| {
            files.remove(&dir.path().join(name), in_use).unwrap();
            !dir.path().join(name).exists()
        };
        assert!(remove("1", IfInUse::Keep));
        // No further removed file may stay open.
        assert!(!remove("2", IfInUse::Keep));
        assert!(remove("3", IfInUse::Remove));
        let _same_name = written(&files, dir.path(), 3);
        assert_eq!([&first, &second, &third].map(read), [Some(1), Some(2), None]);
        drop(first);
        assert!(remove("2", IfInUse::Keep));
        assert_eq!(read(&second), Some(2));
    }
}
