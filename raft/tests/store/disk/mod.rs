//! An in-memory disk that crashes at a chosen operation, for the checkpoint store's tests.
//!
//! `after` returns what the next process would find. Data is durable after `sync_data`, and names
//! after `sync_dir`. A power loss may keep any sectors of the unsynced writes, and any prefix of
//! the unsynced name changes. The disk can also run out of space, or fail its reads.

use std::any::Any;
use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use parking_lot::Mutex;
use raft::env::encryption::Cipher;
use raft::env::{Disk, DiskFile};

use crate::common::random::SplitMix64;

mod file;

use file::CrashDiskFile;

const SECTOR: usize = 64;

/// The kind of crash, which decides what survives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CrashKind {
    /// The process is killed. All its writes survive.
    Killed,
    /// The power fails, and all unsynced changes are lost.
    PowerLoss,
    /// The power fails, and this seed selects the unsynced changes that survive.
    Torn(u64),
}

#[derive(Clone, Default)]
pub(crate) struct CrashDisk {
    world: Arc<Mutex<CrashDiskState>>,
}

#[derive(Clone, Default)]
struct CrashDiskState {
    files: Vec<FileState>,
    names: BTreeMap<PathBuf, usize>,
    durable_names: BTreeMap<PathBuf, usize>,
    /// The state of `names` after each change that is not durable yet.
    name_changes: Vec<BTreeMap<PathBuf, usize>>,
    operations: u64,
    /// The number of the first operation that fails. All later ones fail too.
    ends_at: Option<u64>,
    reads_fail: bool,
    /// How many more new files and writes succeed before the disk is full. `None` means no limit.
    room: Option<u64>,
    cipher: Cipher,
}

#[derive(Clone, Default)]
struct FileState {
    bytes: Vec<u8>,
    durable: Vec<u8>,
    writes: Vec<(usize, Vec<u8>)>,
}

impl CrashDisk {
    /// Restarts the count of operations at 0, and fails all from number `operation` on.
    pub(crate) fn crash_at(&self, operation: u64) {
        let mut world = self.world.lock();
        (world.operations, world.ends_at) = (0, Some(operation));
    }

    /// Makes the disk full after `room` more new files and writes. `None` removes the limit.
    pub(crate) fn set_room(&self, room: Option<u64>) {
        self.world.lock().room = room;
    }

    /// Processes on this disk use `cipher`.
    pub(crate) fn with_cipher(self, cipher: Cipher) -> CrashDisk {
        self.world.lock().cipher = cipher;
        self
    }

    pub(crate) fn cipher(&self) -> Cipher {
        self.world.lock().cipher.clone()
    }

    pub(crate) fn operations(&self) -> u64 {
        self.world.lock().operations
    }

    pub(crate) fn fail_reads(&self, fail: bool) {
        self.world.lock().reads_fail = fail;
    }

    /// Returns a copy of the disk as the next process would find it after this crash.
    pub(crate) fn after(&self, end: CrashKind) -> CrashDisk {
        let mut world = self.world.lock().clone();
        let mut random = SplitMix64(match end {
            CrashKind::Torn(seed) => seed,
            _ => 0,
        });
        world.names = match end {
            CrashKind::Killed => world.names,
            CrashKind::PowerLoss => world.durable_names,
            CrashKind::Torn(_) => {
                let kept = random.below(world.name_changes.len() as u64 + 1) as usize;
                match kept {
                    0 => world.durable_names,
                    kept => world.name_changes[kept - 1].clone(),
                }
            }
        };
        for file in &mut world.files {
            match end {
                CrashKind::Killed => {}
                CrashKind::PowerLoss => file.bytes = file.durable.clone(),
                CrashKind::Torn(_) => file.tear(&mut random),
            }
            file.durable = file.bytes.clone();
            file.writes.clear();
        }
        world.durable_names = world.names.clone();
        world.name_changes.clear();
        (world.ends_at, world.operations) = (None, 0);
        CrashDisk { world: Arc::new(Mutex::new(world)) }
    }

    pub(crate) fn read(&self, path: &Path) -> Vec<u8> {
        let world = self.world.lock();
        world.files[world.names[path]].bytes.clone()
    }

    pub(crate) fn replace(&self, path: &Path, bytes: Vec<u8>) {
        let mut world = self.world.lock();
        let file = world.names[path];
        world.files[file] = FileState { durable: bytes.clone(), bytes, writes: Vec::new() };
    }

    pub(crate) fn paths(&self) -> Vec<PathBuf> {
        self.world.lock().names.keys().cloned().collect()
    }
}

impl FileState {
    fn tear(&mut self, random: &mut SplitMix64) {
        if self.durable.len() > self.bytes.len() && random.below(2) == 0 {
            // The unsynced truncation is lost.
            return self.bytes = self.durable.clone();
        }
        let length =
            random.below((self.bytes.len() - self.durable.len().min(self.bytes.len())) as u64 + 1);
        let mut bytes = self.durable.clone();
        bytes.resize((self.durable.len() + length as usize).min(self.bytes.len()), 0);
        for (offset, write) in &self.writes {
            for (number, sector) in write.chunks(SECTOR).enumerate() {
                let at = offset + number * SECTOR;
                if random.below(2) == 0 && at < bytes.len() {
                    let end = (at + sector.len()).min(bytes.len());
                    bytes[at..end].copy_from_slice(&sector[..end - at]);
                }
            }
        }
        self.bytes = bytes;
    }
}

impl CrashDiskState {
    fn operate(&mut self) -> io::Result<()> {
        let is_over = self.ends_at.is_some_and(|end| self.operations >= end);
        self.operations += 1;
        if is_over { Err(io::Error::other("this is the end")) } else { Ok(()) }
    }

    /// Counts an operation that needs space.
    fn add(&mut self) -> io::Result<()> {
        match &mut self.room {
            Some(0) => return Err(io::ErrorKind::StorageFull.into()),
            Some(left) => *left -= 1,
            None => {}
        }
        self.operate()
    }

    fn renamed(&mut self) {
        self.name_changes.push(self.names.clone());
    }
}

impl Disk for CrashDisk {
    fn open(&self, path: &Path, create: bool) -> io::Result<Arc<dyn DiskFile>> {
        let mut world = self.world.lock();
        let file = match world.names.get(path) {
            Some(file) => *file,
            None if !create => return Err(io::ErrorKind::NotFound.into()),
            None => {
                world.add()?;
                world.files.push(FileState::default());
                let file = world.files.len() - 1;
                world.names.insert(path.to_owned(), file);
                world.renamed();
                file
            }
        };
        Ok(Arc::new(CrashDiskFile(self.world.clone(), file)))
    }

    fn create_dir_all(&self, _: &Path) -> io::Result<()> {
        Ok(())
    }

    fn list(&self, path: &Path) -> io::Result<Vec<PathBuf>> {
        let world = self.world.lock();
        let names = world.names.keys().filter(|name| name.parent() == Some(path));
        Ok(names.cloned().collect())
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        let mut world = self.world.lock();
        world.operate()?;
        let file = world.names.remove(from).ok_or(io::ErrorKind::NotFound)?;
        world.names.insert(to.to_owned(), file);
        world.renamed();
        Ok(())
    }

    fn link(&self, from: &Path, to: &Path) -> io::Result<()> {
        let mut world = self.world.lock();
        world.add()?;
        let file = *world.names.get(from).ok_or(io::ErrorKind::NotFound)?;
        assert!(world.names.insert(to.to_owned(), file).is_none());
        world.renamed();
        Ok(())
    }

    fn remove_file(&self, path: &Path) -> io::Result<()> {
        let mut world = self.world.lock();
        world.operate()?;
        world.names.remove(path).ok_or(io::ErrorKind::NotFound)?;
        world.renamed();
        Ok(())
    }

    fn remove_dir_all(&self, _: &Path) -> io::Result<()> {
        unreachable!("checkpoints are in one directory")
    }

    fn sync_dir(&self, _: &Path) -> io::Result<()> {
        let mut world = self.world.lock();
        world.operate()?;
        world.durable_names = world.names.clone();
        world.name_changes.clear();
        Ok(())
    }

    fn lock(&self, _: &Path) -> io::Result<Box<dyn Any + Send + Sync>> {
        Ok(Box::new(()))
    }
}
