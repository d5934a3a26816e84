//! The log's folder and its files: identity, manifest, segments in use, and files waiting for
//! another life.
//!
//! A file keeps its name for ever; what it holds is said by its header. Files are reused in the
//! order in which they fell free, so that the sequence numbers found on disk never have a hole.

use std::any::Any;
use std::collections::VecDeque;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use raft_env::{Disk, DiskFile, Env};

use super::error::WalError;
use super::found::{Found, FreeFile};
use super::manifest::Manifest;
use super::segment::Segment;
use super::spares::{Maker, NEW_SUFFIX, RESERVE_FILES, SPARE_SUFFIX, Spares};

mod identity;
mod segments;

use identity::identify;

const LOCK_NAME: &str = "LOCK";
const SEGMENT_SUFFIX: &str = "wal";

/// How much a segment is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Need {
    /// Soon: a file that is there already will do, if it is not of the reserve.
    Later,
    /// Nothing can be written without it.
    Now,
}

/// The folder.
pub(super) struct Folder {
    disk: Arc<dyn Disk>,
    path: PathBuf,
    log: u64,
    segment_bytes: u64,
    next_name: u64,
    manifest: Manifest,
    /// What segments have left, the longest unused first.
    free: VecDeque<FreeFile>,
    spares: Arc<Spares>,
    /// Dropped with the folder, which lets another process in.
    _lock: Box<dyn Any + Send + Sync>,
}

impl Folder {
    /// Takes the folder and finds its segments, in order.
    pub(super) fn open(
        env: &Env,
        path: &Path,
        segment_bytes: u64,
    ) -> Result<(Folder, Vec<Segment>), WalError> {
        let disk = env.disk.clone();
        disk.create_dir_all(path)
            .map_err(|error| WalError::io("create the folder", path, error))?;
        let lock = disk.lock(&path.join(LOCK_NAME)).map_err(|error| {
            if error.kind() == io::ErrorKind::WouldBlock {
                WalError::Locked(path.to_owned())
            } else {
                WalError::io("lock", path, error)
            }
        })?;
        let names = disk
            .list(path)
            .map_err(|error| WalError::io("list", path, error))?;
        let files: Vec<PathBuf> = with_suffix(&names, SEGMENT_SUFFIX).cloned().collect();
        let log = identify(env, path, files.is_empty())?;
        let last_name = files.iter().filter_map(|file| number(file)).max();
        let found = Found::read(&*disk, log, files)?;
        let newest = found.segments.last().map_or(0, |segment| segment.sequence);
        let manifest = match Manifest::read(&*disk, path, log)? {
            Some(manifest) if newest < manifest.prepared() => {
                return Err(WalError::Missing {
                    folder: path.to_owned(),
                    prepared: manifest.prepared(),
                    found: newest,
                });
            }
            Some(manifest) => manifest,
            None => Manifest::create(&*disk, path, log, newest)?,
        };
        let folder = Folder {
            disk,
            path: path.to_owned(),
            log,
            segment_bytes,
            next_name: last_name.map_or(1, |name| name + 1),
            manifest,
            free: found.free,
            spares: Arc::new(find_spares(&*env.disk, &names, segment_bytes)?),
            _lock: lock,
        };
        folder.spares.set_recycled(folder.free.len());
        // The names that were found may be in memory only.
        folder.sync()?;
        Ok((folder, found.segments))
    }

    /// The newest batch that is known to be durable; 0 before the first.
    pub(super) fn sealed(&self) -> u64 {
        self.manifest.sealed()
    }

    /// Notes that batch `sealed` is durable: from now on a recovery misses it. Durable when it
    /// returns.
    pub(super) fn seal(&mut self, sealed: u64) -> Result<(), WalError> {
        self.manifest.seal(sealed)
    }

    /// The files that are made ahead.
    pub(super) fn spares(&self) -> &Arc<Spares> {
        &self.spares
    }

    /// Who makes them.
    pub(super) fn maker(&self) -> Maker {
        let spares = self.spares.clone();
        let next_name = spares.last_name(number).map_or(1, |name| name + 1);
        let (disk, path) = (self.disk.clone(), self.path.clone());
        Maker::new(spares, disk, path, self.segment_bytes, next_name)
    }

    /// The folder's number, which all its files name.
    pub(super) fn log(&self) -> u64 {
        self.log
    }

    fn sync(&self) -> Result<(), WalError> {
        self.disk
            .sync_dir(&self.path)
            .map_err(|error| WalError::io("sync", &self.path, error))
    }
}

impl Drop for Folder {
    /// Before the lock goes.
    fn drop(&mut self) {
        self.spares.end();
    }
}

fn with_suffix<'a>(names: &'a [PathBuf], suffix: &str) -> impl Iterator<Item = &'a PathBuf> {
    let has_suffix = move |name: &&PathBuf| name.extension().is_some_and(|end| end == suffix);
    names.iter().filter(has_suffix)
}

/// The spares that an earlier life has made. What it was still making, or has made for segments of
/// another size, goes; the caller syncs the folder.
fn find_spares(disk: &dyn Disk, names: &[PathBuf], segment_bytes: u64) -> Result<Spares, WalError> {
    let spares = Spares::default();
    for path in with_suffix(names, SPARE_SUFFIX) {
        let file = disk
            .open(path, false)
            .map_err(|error| WalError::io("open", path, error))?;
        let bytes = file.len().map_err(|error| WalError::io("measure", path, error))?;
        if bytes == segment_bytes && spares.available() <= RESERVE_FILES {
            let path = path.clone();
            spares.add(FreeFile::new(path, file, bytes));
        } else {
            remove_file(disk, path)?;
        }
    }
    for path in with_suffix(names, NEW_SUFFIX).filter(|path| number(path).is_some()) {
        remove_file(disk, path)?;
    }
    Ok(spares)
}

fn remove_file(disk: &dyn Disk, path: &Path) -> Result<(), WalError> {
    disk.remove_file(path)
        .map_err(|error| WalError::io("remove", path, error))
}

fn write_durably(
    file: &dyn DiskFile,
    path: &Path,
    bytes: &[u8],
    offset: u64,
) -> Result<(), WalError> {
    file.write_all_at(bytes, offset)
        .map_err(|error| WalError::io("write", path, error))?;
    file.sync_data()
        .map_err(|error| WalError::io("sync", path, error))
}

fn number(path: &Path) -> Option<u64> {
    path.file_stem()?.to_str()?.parse().ok()
}
