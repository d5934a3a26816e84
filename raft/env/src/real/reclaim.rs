//! Frees the space of large files in small steps.
//!
//! While a file system frees blocks, syncs of all other files may wait: for its journal, or for the
//! device to discard them. That takes about a millisecond for each MiB, and the log's syncs are
//! among those that wait. RocksDB's `DeleteScheduler` has the same purpose.
//!
//! A removed file loses its name at once, but stays open. After its last reader, a thread shortens
//! it. A crash needs no cleanup, because the file system frees files without a name.

use std::collections::BTreeMap;
use std::fs::{File, Metadata};
use std::io;
use std::ops::Range;
use std::os::unix::fs::MetadataExt;
use std::sync::mpsc::{self, SyncSender};
use std::sync::{Arc, LazyLock, OnceLock, Weak};
use std::time::Instant;

use parking_lot::Mutex;

/// The bytes that are freed at a time.
pub(super) const STEP_BYTES: u64 = 2 << 20;
/// Files that may wait for the thread, each with a descriptor. Further ones are freed at once.
const WAITING_MAX: usize = 64;

/// A device and an inode number.
type FileId = (u64, u64);

/// The files that this process has open. It is global, because descriptors belong to the process.
static OPEN: Mutex<BTreeMap<FileId, Weak<Inode>>> = Mutex::new(BTreeMap::new());

static WAITING: LazyLock<SyncSender<File>> = LazyLock::new(|| {
    let (sender, files) = mpsc::sync_channel(WAITING_MAX);
    let work = move || files.into_iter().for_each(free);
    // Without the thread the channel is closed, and files are freed at once.
    let _ = std::thread::Builder::new().name("reclaim".to_owned()).spawn(work);
    sender
});

/// Shared by all descriptors of a file, under any of its names. A removed file is not shortened
/// until this is dropped.
pub(super) struct Inode {
    id: FileId,
    removed: OnceLock<File>,
}

impl Inode {
    pub(super) fn of(file: &Metadata) -> Arc<Inode> {
        let id = (file.dev(), file.ino());
        let mut open = OPEN.lock();
        if let Some(known) = open.get(&id).and_then(Weak::upgrade) {
            return known;
        }
        let inode = Arc::new(Inode { id, removed: OnceLock::new() });
        open.insert(id, Arc::downgrade(&inode));
        inode
    }

    /// Takes a descriptor of the file, which has lost its last name.
    pub(super) fn free_when_unused(&self, file: File) {
        let _ = self.removed.set(file);
    }
}

impl Drop for Inode {
    fn drop(&mut self) {
        let mut open = OPEN.lock();
        if open.get(&self.id).is_some_and(|known| known.strong_count() == 0) {
            open.remove(&self.id);
        }
        drop(open);
        if let Some(file) = self.removed.take().filter(may_wait) {
            // If the queue is full, the file is closed, which frees it at once.
            let _ = WAITING.try_send(file);
        }
    }
}

/// Whether the disk can do without a file's space for a while. A nearly full one gets it at once.
fn may_wait(file: &File) -> bool {
    let (Ok(disk), Ok(file)) = (rustix::fs::fstatvfs(file), file.metadata()) else {
        return false;
    };
    disk.f_bavail.saturating_mul(disk.f_frsize) / WAITING_MAX as u64 > file.len()
}

fn free(file: File) {
    let len = file.metadata().map_or(0, |file| file.len());
    if let Err(error) = in_steps(&file, 0..len, |step| file.set_len(step.start)) {
        tracing::warn!(%error, "could not free a removed file in steps; freeing the rest at once");
    }
}

/// Calls `free` for each step of a range, from its end. Other files get half of the disk's time.
pub(super) fn in_steps(
    file: &File,
    mut range: Range<u64>,
    free: impl Fn(Range<u64>) -> io::Result<()>,
) -> io::Result<()> {
    while range.end - range.start > STEP_BYTES {
        // A hole frees only whole blocks, so steps meet at their boundaries.
        let start = (range.end - 1) / STEP_BYTES * STEP_BYTES;
        let begun = Instant::now();
        free(start..range.end)?;
        // A journal would otherwise collect the steps, and free them all in one commit.
        file.sync_data()?;
        std::thread::sleep(begun.elapsed());
        range.end = start;
    }
    free(range)
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::path::Path;
    use std::time::Duration;

    use super::*;
    use crate::real::StdDisk;
    use crate::{Disk, DiskFile};

    const LEN: u64 = 2 * STEP_BYTES;

    fn create(path: &Path) -> Arc<dyn DiskFile> {
        let file = StdDisk.open(path, true).unwrap();
        file.write_all_at(&[7], LEN - 1).unwrap();
        file
    }

    /// Removes a new file, and waits until the thread has emptied it, and so all earlier ones.
    fn await_thread(directory: &Path) {
        let path = directory.join("marker");
        drop(create(&path));
        let unknown = File::open(&path).unwrap();
        StdDisk.remove_file(&path).unwrap();
        await_empty(&unknown);
    }

    fn await_empty(file: &File) {
        let deadline = Instant::now() + Duration::from_secs(60);
        while file.metadata().unwrap().len() > 0 {
            assert!(Instant::now() < deadline, "the file was not freed");
            std::thread::yield_now();
        }
    }

    #[test]
    fn a_file_is_freed_after_its_last_name_and_its_last_reader() {
        let dir = tempfile::tempdir().unwrap();
        let [first, second, third] = ["a", "b", "c"].map(|name| dir.path().join(name));
        drop(create(&first));
        let unknown = File::open(&first).unwrap();
        StdDisk.link(&first, &second).unwrap();
        StdDisk.remove_file(&first).unwrap();
        await_thread(dir.path());
        assert_eq!(unknown.metadata().unwrap().len(), LEN);

        let reader = StdDisk.open(&second, false).unwrap();
        StdDisk.rename(&second, &third).unwrap();
        StdDisk.remove_file(&third).unwrap();
        await_thread(dir.path());
        assert!(StdDisk.list(dir.path()).unwrap().is_empty());
        assert_eq!(reader.read_valid(LEN - 1, 1, &|_| true).unwrap(), [7]);

        drop(reader);
        await_empty(&unknown);
    }

    #[test]
    fn removing_a_symbolic_link_leaves_its_target() {
        let dir = tempfile::tempdir().unwrap();
        let [target, link] = ["a", "b"].map(|name| dir.path().join(name));
        drop(create(&target));
        std::os::unix::fs::symlink(&target, &link).unwrap();
        StdDisk.remove_file(&link).unwrap();
        await_thread(dir.path());
        assert_eq!(std::fs::metadata(&target).unwrap().len(), LEN);
    }

    #[test]
    fn steps_cover_their_range_and_meet_at_whole_blocks() {
        let (file, steps) = (tempfile::tempfile().unwrap(), RefCell::new(Vec::new()));
        let note = |step: Range<u64>| {
            steps.borrow_mut().push(step);
            Ok(())
        };
        in_steps(&file, 5..LEN + 9, note).unwrap();
        assert_eq!(steps.into_inner(), [LEN..LEN + 9, STEP_BYTES..LEN, 5..STEP_BYTES]);
    }
}
