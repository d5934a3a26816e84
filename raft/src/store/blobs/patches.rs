//! Repairs payload files with *patches*. A patch is a good copy of a damaged record or list, in a
//! small file `payloads/<group>/patches/<file>.<offset>`.
//!
//! A read looks for one only after it has failed. So a repair changes no payload file, row or
//! machine, and also helps the reads that are under way. Patches are removed with their file.
//!
//! A patch has its length (4 bytes, little-endian) and its bytes. Readers verify them as they
//! verify the original, so a torn patch counts as missing.

use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::damage::PayloadLocation;
use super::open_files::OpenFiles;
use super::{BlobStore, files};
use crate::env::encryption::Cipher;
use crate::env::{Disk, DiskFile};
use crate::store::CheckpointError;
use crate::types::GroupId;

const DIRECTORY: &str = "patches";
/// The most patches for one replica. With more damage, a snapshot replaces the replica.
const PATCHES_MAX: usize = 4_096;

/// A payload file with its patches.
struct PatchedFile {
    file: Arc<dyn DiskFile>,
    files: Arc<OpenFiles>,
    cipher: Cipher,
    directory: PathBuf,
    number: u64,
    reports_damage: bool,
}

/// Wraps a payload file, so that [`DiskFile::recover`] reads its patches and reports damage.
pub(super) fn wrap(
    file: Arc<dyn DiskFile>,
    files: &Arc<OpenFiles>,
    cipher: &Cipher,
    directory: &Path,
    number: u64,
) -> Arc<dyn DiskFile> {
    let (files, cipher, directory) = (files.clone(), cipher.clone(), directory.to_owned());
    Arc::new(PatchedFile { file, files, cipher, directory, number, reports_damage: true })
}

impl BlobStore {
    /// A view of a file whose failed reads report nothing. Otherwise the repairs of two lost lists
    /// would start each other forever.
    pub(super) fn unreported(
        &self,
        file: Arc<dyn DiskFile>,
        location: PayloadLocation,
    ) -> Arc<dyn DiskFile> {
        Arc::new(PatchedFile {
            file,
            files: self.files.clone(),
            cipher: self.cipher.clone(),
            directory: files::directory(&self.directory, location.group),
            number: location.file,
            reports_damage: false,
        })
    }

    /// Writes a patch durably. Returns false if the replica has too many.
    pub(crate) fn patch(
        &self,
        location: PayloadLocation,
        bytes: &[u8],
    ) -> Result<bool, CheckpointError> {
        let (disk, directory) =
            (&*self.files.disk, files::directory(&self.directory, location.group));
        let patches = directory.join(DIRECTORY);
        if files::list(disk, &patches)?.len() >= PATCHES_MAX {
            return Ok(false);
        }
        let write = || {
            // Check that the file still exists. Otherwise nothing would ever remove its patch.
            disk.open(&files::path(&directory, location.file), false)?;
            disk.create_dir_all(&patches)?;
            let patch = disk.open(&path(&directory, location), true)?;
            let patch = self.cipher.payload_file(patch, id(location));
            let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
            patch.write_all_at(&[&length.to_le_bytes(), bytes].concat(), 0)?;
            patch.sync_data()?;
            disk.sync_dir(&patches)?;
            disk.sync_dir(&directory)
        };
        write().map(|()| true).map_err(files::failed)
    }
}

/// Removes the patches of a file durably, because its number may be used again.
pub(super) fn remove(disk: &dyn Disk, directory: &Path, file: u64) -> Result<(), CheckpointError> {
    let (patches, stem) = (directory.join(DIRECTORY), file.to_string());
    let mut paths = files::list(disk, &patches)?;
    paths.retain(|path| path.file_stem().is_some_and(|found| *found == *stem));
    if paths.is_empty() {
        return Ok(());
    }
    let removed = paths.iter().try_for_each(|path| disk.remove_file(path));
    removed.and_then(|()| disk.sync_dir(&patches)).map_err(files::failed)
}

fn path(directory: &Path, PayloadLocation { file, at, .. }: PayloadLocation) -> PathBuf {
    directory.join(DIRECTORY).join(format!("{file}.{at}"))
}

/// Binds an encrypted patch to its location. No payload file has a number with the highest bit.
fn id(PayloadLocation { group, file, at }: PayloadLocation) -> [u64; 2] {
    [group.0, 1 << 63 | file << 32 | at]
}

impl PatchedFile {
    fn read_patch(&self, location: PayloadLocation) -> Option<Vec<u8>> {
        let patch = self.files.disk.open(&path(&self.directory, location), false).ok()?;
        let patch = self.cipher.payload_file(patch, id(location));
        let mut length = [0; 4];
        patch.read_exact_at(&mut length, 0).ok()?;
        let length = u64::from(u32::from_le_bytes(length)).min(patch.len().ok()?);
        let mut bytes = vec![0; length as usize];
        patch.read_exact_at(&mut bytes, 4).ok()?;
        Some(bytes)
    }
}

impl DiskFile for PatchedFile {
    fn recover(
        &self,
        at: u64,
        is_valid: &dyn Fn(&[u8]) -> bool,
        error: io::Error,
    ) -> io::Result<Vec<u8>> {
        let [group, file] = files::id(&self.directory, self.number);
        let location = PayloadLocation { group: GroupId(group), file, at };
        let patch = self.read_patch(location).filter(|bytes| is_valid(bytes));
        patch.ok_or_else(|| {
            if self.reports_damage { self.files.damage.report(location, error) } else { error }
        })
    }

    fn read_exact_at(&self, buf: &mut [u8], offset: u64) -> io::Result<()> {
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

    fn uncache(&self, range: Range<u64>) {
        self.file.uncache(range);
    }

    fn len(&self) -> io::Result<u64> {
        self.file.len()
    }
}
