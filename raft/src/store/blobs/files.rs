//! Creates, opens and removes payload files, `payloads/<group>/<number>`, which hold message
//! bodies.
//!
//! A file starts with 16 bytes: the magic (8), the format version (4) and their CRC-32C (4),
//! little-endian. Chunks follow, and rows point into them.
//!
//! An encrypted file has the same contents in encrypted blocks. Each write starts a new block.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::damage::ReportedDamage;
use super::open_files::{IfInUse, OpenFiles};
use super::patches;
use crate::env::encryption::Cipher;
use crate::env::{Disk, DiskFile};
use crate::store::CheckpointError;
use crate::types::GroupId;

const MAGIC: [u8; 8] = *b"MRPAYLOD";
const VERSION: u32 = 1;
/// Where the first chunk begins.
pub(super) const START: u64 = 16;

/// Returns the directory of a group's payload files.
pub(super) fn directory(directory: &Path, group: GroupId) -> PathBuf {
    directory.join(group.0.to_string())
}

pub(super) fn path(directory: &Path, number: u64) -> PathBuf {
    directory.join(number.to_string())
}

/// Durably creates a payload file. Returns `None` if a non-empty file of that number exists. After
/// a power loss, a file in an unsynced directory may exist without having been listed.
pub(super) fn create(
    files: &Arc<OpenFiles>,
    cipher: &Cipher,
    directory: &Path,
    number: u64,
) -> Result<Option<Arc<dyn DiskFile>>, CheckpointError> {
    let disk = &files.disk;
    let made = || {
        disk.create_dir_all(directory)?;
        let file = files.open(&path(directory, number), true)?;
        let file = cipher.payload_file(file, id(directory, number));
        if !file.is_empty()? {
            return Ok(None);
        }
        file.write_all_at(&head(), 0)?;
        file.sync_data()?;
        disk.sync_dir(directory)?;
        if let Some(parent) = directory.parent() {
            disk.sync_dir(parent)?;
        }
        Ok(Some(patches::wrap(file, files, cipher, directory, number)))
    };
    made().map_err(failed)
}

/// The group and the number of a file, to which its encrypted blocks are bound.
pub(super) fn id(directory: &Path, file: u64) -> [u64; 2] {
    [number(directory).expect("a group's directory is named after it"), file]
}

pub(super) fn head() -> [u8; START as usize] {
    let mut head = [0; START as usize];
    head[..8].copy_from_slice(&MAGIC);
    head[8..12].copy_from_slice(&VERSION.to_le_bytes());
    let checksum = crc32c::crc32c(&head[..12]);
    head[12..].copy_from_slice(&checksum.to_le_bytes());
    head
}

/// Verifies a file's header, and returns its version.
pub(super) fn read_head(file: &dyn DiskFile) -> std::io::Result<u32> {
    let is_valid =
        |head: &[u8]| head[..8] == MAGIC && head[12..] == crc32c::crc32c(&head[..12]).to_le_bytes();
    let head = file.read_valid(0, START as usize, &is_valid)?;
    Ok(u32::from_le_bytes(head[8..12].try_into().expect("four bytes")))
}

/// Opens a file that a row names.
pub(super) fn open(
    files: &Arc<OpenFiles>,
    cipher: &Cipher,
    directory: &Path,
    number: u64,
) -> Result<Arc<dyn DiskFile>, CheckpointError> {
    let path = path(directory, number);
    let file = files.open(&path, false).map_err(unreadable)?;
    let file = cipher.payload_file(file, id(directory, number));
    let file = patches::wrap(file, files, cipher, directory, number);
    let version = match read_head(&*file) {
        Ok(version) => version,
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => return Err(unreadable(error)),
        // A damaged header is ignored, because lists and records have their own checksums.
        Err(_) => VERSION,
    };
    if version != VERSION {
        let version_error =
            if version > VERSION { CheckpointError::TooNew } else { CheckpointError::TooOld };
        return Err(version_error(format!(
            "{} has payload format version {version}, and this build reads {VERSION}",
            path.display()
        )));
    }
    Ok(file)
}

/// Lists the numeric names in a directory. A missing directory has none.
pub(super) fn numbers(disk: &dyn Disk, directory: &Path) -> Result<Vec<u64>, CheckpointError> {
    let paths = list(disk, directory)?;
    let numbers = paths.iter().filter_map(|path| number(path));
    Ok(numbers.collect())
}

pub(super) fn list(disk: &dyn Disk, directory: &Path) -> Result<Vec<PathBuf>, CheckpointError> {
    match disk.list(directory) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
        listed => listed.map_err(failed),
    }
}

/// Removes a file and its patches. A missing file is not an error.
pub(super) fn remove(
    files: &OpenFiles,
    directory: &Path,
    number: u64,
    in_use: IfInUse,
) -> Result<(), CheckpointError> {
    patches::remove(&*files.disk, directory, number)?;
    match files.remove(&path(directory, number), in_use) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(failed(error)),
        _ => Ok(()),
    }
}

/// Removes all files of a directory.
pub(super) fn remove_all(files: &OpenFiles, directory: &Path) -> Result<(), CheckpointError> {
    let numbers = numbers(&*files.disk, directory)?;
    numbers.into_iter().try_for_each(|number| remove(files, directory, number, IfInUse::Remove))
}

/// Durably creates the directory that holds the groups' directories.
pub(super) fn prepare(disk: &dyn Disk, directory: &Path) -> Result<(), CheckpointError> {
    disk.create_dir_all(directory).map_err(failed)?;
    match directory.parent() {
        Some(parent) => disk.sync_dir(parent).map_err(failed),
        None => Ok(()),
    }
}

/// Classifies a read error. Wrong or missing bytes are damage; anything else is a fault of the disk
/// or the process.
pub(in crate::store) fn unreadable(error: std::io::Error) -> CheckpointError {
    match error.kind() {
        ErrorKind::NotFound | ErrorKind::InvalidData | ErrorKind::UnexpectedEof => {
            CheckpointError::Unreadable(error.to_string())
        }
        _ => CheckpointError::Reading(error.to_string()),
    }
}

/// Classifies the read error of a payload that a checkpoint copies.
pub(super) fn copy_error(error: std::io::Error) -> CheckpointError {
    match ReportedDamage::of(&error) {
        Some(damage) => CheckpointError::Unrepaired(damage.to_string()),
        None => unreadable(error),
    }
}

pub(in crate::store) fn failed(error: std::io::Error) -> CheckpointError {
    CheckpointError::from_write_error("a payload file", &error)
}

pub(super) fn number(path: &Path) -> Option<u64> {
    path.file_name()?.to_str()?.parse().ok()
}
