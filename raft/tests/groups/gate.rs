//! A test helper: the real disk, with a gate that blocks the reads of one directory.
//!
//! It lets a test stall a read for as long as it likes, and check that other work continues
//! (`reads.rs`). It also records which files were dropped from the page cache (`cache.rs`).

use std::any::Any;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use parking_lot::{Condvar, Mutex};
use raft::env::real::StdDisk;
use raft::env::{Disk, DiskFile};

use crate::groups::node::TIMEOUT;

/// The switch that blocks reads, shared between the test and its disk.
#[derive(Default)]
pub(crate) struct ReadGate {
    state: Mutex<GateState>,
    changed: Condvar,
}

#[derive(Default)]
struct GateState {
    /// The directory whose files cannot be read now.
    closed: Option<&'static str>,
    /// The number of reads that are blocked.
    waiting: usize,
    /// Files that the page cache was told to drop parts of.
    uncached: Vec<PathBuf>,
}

impl ReadGate {
    /// Blocks all further reads of files under a directory with this name.
    pub(crate) fn close(&self, directory: &'static str) {
        self.state.lock().closed = Some(directory);
    }

    /// Lets all reads continue.
    pub(crate) fn open(&self) {
        self.state.lock().closed = None;
        self.changed.notify_all();
    }

    /// The number of reads that are blocked.
    pub(crate) fn waiting(&self) -> usize {
        self.state.lock().waiting
    }

    /// Whether part of a file under a directory with this name was dropped from the page cache.
    pub(crate) fn has_uncached(&self, directory: &str) -> bool {
        self.state.lock().uncached.iter().any(|path| is_within(path, directory))
    }

    /// Blocks while the gate is closed for `path`. It times out, because a test whose only thread
    /// is blocked here could never open the gate.
    fn pass(&self, path: &Path) -> io::Result<()> {
        let is_closed = |state: &mut GateState| state.closed.is_some_and(|f| is_within(path, f));
        let mut state = self.state.lock();
        state.waiting += 1;
        let waited = self.changed.wait_while_for(&mut state, is_closed, TIMEOUT);
        state.waiting -= 1;
        if waited.timed_out() { Err(io::Error::from(io::ErrorKind::TimedOut)) } else { Ok(()) }
    }
}

fn is_within(path: &Path, directory: &str) -> bool {
    path.components().any(|part| part.as_os_str() == directory)
}

/// The real disk, whose reads pass through a gate.
pub(crate) struct GatedDisk(pub(crate) Arc<ReadGate>);

struct GatedFile {
    file: Arc<dyn DiskFile>,
    path: PathBuf,
    gate: Arc<ReadGate>,
}

impl DiskFile for GatedFile {
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> io::Result<()> {
        self.gate.pass(&self.path)?;
        self.file.read_exact_at(buf, offset)
    }

    fn write_all_at(&self, buf: &[u8], offset: u64) -> io::Result<()> {
        self.file.write_all_at(buf, offset)
    }

    fn sync_data(&self) -> io::Result<()> {
        self.file.sync_data()
    }

    fn allocate(&self, len: u64) -> io::Result<()> {
        self.file.allocate(len)
    }

    fn uncache(&self, _: std::ops::Range<u64>) {
        self.gate.state.lock().uncached.push(self.path.clone());
    }

    fn len(&self) -> io::Result<u64> {
        self.file.len()
    }
}

impl Disk for GatedDisk {
    fn open(&self, path: &Path, create: bool) -> io::Result<Arc<dyn DiskFile>> {
        Ok(Arc::new(GatedFile {
            file: StdDisk.open(path, create)?,
            path: path.to_owned(),
            gate: self.0.clone(),
        }))
    }

    fn create_dir_all(&self, path: &Path) -> io::Result<()> {
        StdDisk.create_dir_all(path)
    }

    fn list(&self, path: &Path) -> io::Result<Vec<PathBuf>> {
        StdDisk.list(path)
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        StdDisk.rename(from, to)
    }

    fn remove_file(&self, path: &Path) -> io::Result<()> {
        StdDisk.remove_file(path)
    }

    fn remove_dir_all(&self, path: &Path) -> io::Result<()> {
        StdDisk.remove_dir_all(path)
    }

    fn sync_dir(&self, path: &Path) -> io::Result<()> {
        StdDisk.sync_dir(path)
    }

    fn lock(&self, path: &Path) -> io::Result<Box<dyn Any + Send + Sync>> {
        StdDisk.lock(path)
    }
}
