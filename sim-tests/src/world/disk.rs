//! Files on turmoil's simulated file system. A power loss drops or tears unsynced writes.

use std::any::Any;
use std::collections::BTreeSet;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Weak};

use parking_lot::Mutex;
use raft::env::{Disk, DiskFile};
use turmoil::fs::shim::std::fs::{self, File, OpenOptions};

use super::HostFaults;
use crate::rng::Rng;

/// One life of a host's disk: locks do not outlive the process that took them.
pub(super) struct SimDisk {
    locked: Arc<Mutex<BTreeSet<PathBuf>>>,
    /// Files that are open.
    opened: Mutex<Vec<Weak<SimFile>>>,
    faults: Arc<HostFaults>,
}

impl SimDisk {
    pub(super) fn new(faults: Arc<HostFaults>) -> SimDisk {
        SimDisk { locked: Arc::default(), opened: Mutex::default(), faults }
    }

    /// Lets open files follow a new name, as real ones do: turmoil's go on under the old one.
    fn follow(&self, from: &Path, to: &Path) -> io::Result<()> {
        let opened = self.opened.lock();
        for file in opened.iter().filter_map(Weak::upgrade) {
            let mut named = file.named.lock();
            if named.path == from {
                *named = Named::open(to, false)?;
            }
        }
        Ok(())
    }
}

impl Disk for SimDisk {
    fn open(&self, path: &Path, create: bool) -> io::Result<Arc<dyn DiskFile>> {
        // turmoil takes the new file's data for the old one's, and removes it with the next sync of
        // the directory. So the old one is removed durably first.
        if create
            && self.faults.pages.lock().create(path)
            && let Some(directory) = path.parent()
        {
            fs::sync_dir(directory)?;
        }
        let file = Arc::new(SimFile {
            named: Mutex::new(Named::open(path, create)?),
            faults: self.faults.clone(),
        });
        let mut opened = self.opened.lock();
        opened.retain(|file| file.strong_count() > 0);
        opened.push(Arc::downgrade(&file));
        Ok(file)
    }

    fn create_dir_all(&self, path: &Path) -> io::Result<()> {
        fs::create_dir_all(path)
    }

    fn list(&self, path: &Path) -> io::Result<Vec<PathBuf>> {
        let mut entries = fs::read_dir(path)?
            .map(|entry| entry.map(|e| e.path()))
            .collect::<io::Result<Vec<_>>>()?;
        entries.sort();
        Ok(entries)
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        self.faults.change(false)?;
        fs::rename(from, to)?;
        self.faults.pages.lock().rename(from, to);
        self.follow(from, to)
    }

    /// turmoil's links do not share later writes. So this makes a copy, which gets them too.
    fn link(&self, from: &Path, to: &Path) -> io::Result<()> {
        let bytes = fs::read(from)?;
        self.faults.change(false)?;
        self.open(to, true)?;
        self.faults.pages.lock().links.insert(from.to_owned(), to.to_owned());
        Named::open(to, false)?.write_durably(&bytes, 0)
    }

    fn remove_file(&self, path: &Path) -> io::Result<()> {
        self.faults.change(false)?;
        fs::remove_file(path)?;
        self.faults.pages.lock().remove(path);
        for file in self.opened.lock().iter().filter_map(Weak::upgrade) {
            let mut named = file.named.lock();
            named.is_removed |= named.path == path;
        }
        Ok(())
    }

    fn remove_dir_all(&self, path: &Path) -> io::Result<()> {
        self.faults.change(false)?;
        wipe(path)
    }

    fn sync_dir(&self, path: &Path) -> io::Result<()> {
        self.faults.change(false)?;
        fs::sync_dir(path)
    }

    fn lock(&self, path: &Path) -> io::Result<Box<dyn Any + Send + Sync>> {
        let taken = self.locked.lock().insert(path.to_owned());
        if !taken {
            return Err(io::Error::from(io::ErrorKind::WouldBlock));
        }
        Ok(Box::new(Lock { path: path.to_owned(), locked: self.locked.clone() }))
    }
}

struct Lock {
    path: PathBuf,
    locked: Arc<Mutex<BTreeSet<PathBuf>>>,
}

impl Drop for Lock {
    fn drop(&mut self) {
        self.locked.lock().remove(&self.path);
    }
}

struct SimFile {
    named: Mutex<Named>,
    faults: Arc<HostFaults>,
}

/// A file of turmoil's, which knows its content by its name.
struct Named {
    path: PathBuf,
    file: File,
    /// A real file can still be synced then. turmoil's cannot.
    is_removed: bool,
}

impl Named {
    fn open(path: &Path, create: bool) -> io::Result<Named> {
        let mut options = OpenOptions::new();
        let file = options.read(true).write(true).create(create).open(path)?;
        Ok(Named { path: path.to_owned(), file, is_removed: false })
    }

    fn is_log_file(&self) -> bool {
        self.path.parent().is_some_and(|directory| directory.ends_with("wal"))
    }

    fn len(&self) -> io::Result<u64> {
        self.file.metadata().map(|metadata| metadata.len())
    }

    fn write_durably(&self, bytes: &[u8], offset: u64) -> io::Result<()> {
        self.file.write_all_at(bytes, offset)?;
        self.file.sync_data()
    }

    /// What stands in the file, with zeros beyond its end.
    fn read_up_to(&self, bytes: usize, offset: u64) -> io::Result<Vec<u8>> {
        let available = self.len()?.saturating_sub(offset).min(bytes as u64) as usize;
        let mut buffer = vec![0; bytes];
        self.file.read_exact_at(&mut buffer[..available], offset)?;
        Ok(buffer)
    }
}

impl DiskFile for SimFile {
    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> io::Result<()> {
        let named = self.named.lock();
        named.file.read_exact_at(buf, offset)?;
        self.faults.bit_rot.lock().read(&named.path, buf, offset)
    }

    fn write_all_at(&self, buf: &[u8], offset: u64) -> io::Result<()> {
        let named = self.named.lock();
        if offset + buf.len() as u64 > named.len()? {
            self.grow()?;
        }
        let is_log_file = named.is_log_file();
        self.faults.change(is_log_file && offset == SEGMENT_HEADER_BYTES)?;
        if is_log_file {
            let mut pages = self.faults.pages.lock();
            pages.restore(&named.path, offset, buf.len() as u64);
            if self.faults.next_sync_fails() {
                pages.write(&named.path, offset, named.read_up_to(buf.len(), offset)?);
            }
        }
        let range = offset..offset + buf.len() as u64;
        self.faults.bit_rot.lock().written(&named.path, range);
        if let Some(other) = self.other_name(&named.path) {
            other.write_durably(buf, offset)?;
        }
        named.file.write_all_at(buf, offset)
    }

    fn punch(&self, range: std::ops::Range<u64>) -> io::Result<()> {
        match range.end.min(self.len()?).saturating_sub(range.start) {
            0 => Ok(()),
            bytes => self.write_all_at(&vec![0; bytes as usize], range.start),
        }
    }

    fn links(&self) -> io::Result<u64> {
        Ok(1 + u64::from(self.other_name(&self.named.lock().path).is_some()))
    }

    fn sync_data(&self) -> io::Result<()> {
        self.faults.change(false)?;
        let named = self.named.lock();
        if named.is_removed {
            return Ok(());
        }
        let is_last = named.is_log_file() && self.faults.next_sync_fails();
        if named.is_log_file() {
            self.faults.pages.lock().sync(&named.path, is_last);
        }
        if is_last {
            self.faults.set_next_sync_fails(false);
        }
        if is_last || self.faults.sync_fails() {
            // EIO: after it nobody knows what is on the disk.
            return Err(self.faults.failure(io::Error::from_raw_os_error(5)));
        }
        named.file.sync_data()
    }

    fn allocate(&self, len: u64) -> io::Result<()> {
        let named = self.named.lock();
        if len > named.len()? {
            self.grow()?;
        }
        self.faults.change(false)?;
        named.file.set_len(len)
    }

    fn len(&self) -> io::Result<u64> {
        self.named.lock().len()
    }
}

impl SimFile {
    /// The other end of a hard link, unless a power loss has taken it.
    fn other_name(&self, path: &Path) -> Option<Named> {
        let pages = self.faults.pages.lock();
        let (from, to) = pages.links.iter().find(|(from, to)| *from == path || *to == path)?;
        Named::open(if from == path { to } else { from }, false).ok()
    }

    fn grow(&self) -> io::Result<()> {
        if self.faults.disk_is_full() {
            return Err(io::Error::from(io::ErrorKind::StorageFull));
        }
        Ok(())
    }
}

/// Where the first batch of a segment stands.
const SEGMENT_HEADER_BYTES: u64 = 4096;

/// How a batch of the log is marked, behind its checksum of four bytes.
const BATCH_MARK: &[u8] = b"MRba";

/// Spoils a sector somewhere in the used part of one of the current host's files, durably. Says
/// what. Not in the last batch of a file: that one could as well be torn, and nobody can tell.
pub(crate) fn damage(directory: &Path, rng: &mut Rng) -> io::Result<String> {
    const SECTOR: usize = 512;
    let mut files: Vec<PathBuf> =
        fs::read_dir(directory)?.map(|entry| entry.map(|e| e.path())).collect::<io::Result<_>>()?;
    files.sort();
    files.retain(|file| file.extension().is_some_and(|end| end == "wal"));
    if files.is_empty() {
        return Ok("no file to spoil".to_owned());
    }
    let path = rng.pick(&files).clone();
    let mut bytes = fs::read(&path)?;
    let used = bytes
        .windows(BATCH_MARK.len())
        .rposition(|window| window == BATCH_MARK)
        .map_or(0, |last| last.saturating_sub(4));
    if used <= SECTOR {
        return Ok(format!("{} is empty", path.display()));
    }
    let at = rng.below(used / SECTOR) * SECTOR;
    let end = (at + SECTOR).min(used);
    bytes[at..end].fill_with(|| rng.next() as u8);
    let file = OpenOptions::new().read(true).write(true).open(&path)?;
    file.write_all_at(&bytes[at..end], at as u64)?;
    file.sync_data()?;
    Ok(format!("bytes {at}..{end} of {}", path.display()))
}

/// Empties a directory of the current host's disk, durably.
pub(crate) fn wipe(directory: &Path) -> io::Result<()> {
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        if fs::metadata(&path)?.is_dir() {
            wipe(&path)?;
        } else {
            fs::remove_file(&path)?;
        }
    }
    fs::sync_dir(directory)
}
