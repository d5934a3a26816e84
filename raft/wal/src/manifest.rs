//! The manifest records how far the log has got, which the segments cannot prove themselves.
//!
//! ```text
//! wal.manifest   two slots of 4,096 bytes, written in turn: magic, format version, CRC,
//!                the log's id, count u64, prepared u64, sealed u64, doubt u64, begun u8
//! ```
//!
//! *Prepared* is the newest segment. Without it, a log that lost its newest files would look like a
//! shorter log. *Sealed* is a batch known to be durable. Without it, a corrupt last batch would
//! look like a torn tail. The slot with the higher count is valid, so a torn write leaves the other
//! one.
//!
//! In a busy log the next batch proves the previous one durable. Only an idle log needs its last
//! batch sealed. Corruption goes unnoticed only before either is written.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft_env::{Disk, DiskFile};

use super::error::WalError;
use super::format::{HeaderError, MANIFEST_USED, ManifestSlot};

const NAME: &str = "wal.manifest";
const NEW_NAME: &str = "wal.manifest.new";
/// A slot has a disk block of its own, so that writing it tears nothing else.
const SLOT_BYTES: u64 = 4096;
const SLOTS: u64 = 2;

pub(super) struct Manifest {
    path: PathBuf,
    file: Arc<dyn DiskFile>,
    slot: ManifestSlot,
}

impl Manifest {
    /// Reads the manifest of `directory`, if it has a readable one.
    pub(super) fn read(
        disk: &dyn Disk,
        directory: &Path,
        log: u64,
    ) -> Result<Option<Manifest>, WalError> {
        let path = directory.join(NAME);
        let file = match disk.open(&path, false) {
            Ok(file) => file,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(WalError::io("open", &path, error)),
        };
        let mut newest: Option<ManifestSlot> = None;
        for slot in 0..SLOTS {
            let mut bytes = [0; MANIFEST_USED];
            if file.read_exact_at(&mut bytes, slot * SLOT_BYTES).is_err() {
                continue;
            }
            match ManifestSlot::decode(&bytes) {
                Ok(slot) if slot.log != log => {
                    return Err(WalError::damaged(&path, 0, "it belongs to another log"));
                }
                Ok(slot) if newest.is_none_or(|newest| newest.count < slot.count) => {
                    newest = Some(slot)
                }
                Ok(_) | Err(HeaderError::Invalid) => {}
                Err(HeaderError::Version(found)) => return Err(WalError::Version { path, found }),
            }
        }
        if newest.is_none() {
            tracing::warn!(path = %path.display(), "replacing the log's damaged manifest");
        }
        Ok(newest.map(|slot| Manifest { path, file, slot }))
    }

    /// Creates the manifest atomically, by writing a temporary file and renaming it.
    pub(super) fn create(
        disk: &dyn Disk,
        directory: &Path,
        log: u64,
        prepared: u64,
        doubt: u64,
    ) -> Result<Manifest, WalError> {
        let (path, new) = (directory.join(NAME), directory.join(NEW_NAME));
        let slot = ManifestSlot { log, count: 0, prepared, sealed: 0, doubt, is_begun: true };
        let file = disk.open(&new, true).map_err(|error| WalError::io("create", &new, error))?;
        let mut manifest = Manifest { path: new.clone(), file, slot };
        for _ in 0..SLOTS {
            manifest.write(manifest.slot)?;
        }
        let slot = manifest.slot;
        disk.rename(&new, &path).map_err(|error| WalError::io("rename", &new, error))?;
        disk.sync_dir(directory).map_err(|error| WalError::io("sync", directory, error))?;
        // Reopen the file, because the simulated disk's handles do not follow a rename.
        let file = disk.open(&path, false).map_err(|error| WalError::io("open", &path, error))?;
        Ok(Manifest { path, file, slot })
    }

    /// The newest segment that was made; 0 before the first.
    pub(super) fn prepared(&self) -> u64 {
        self.slot.prepared
    }

    /// The newest batch that is known to be durable; 0 before the first.
    pub(super) fn sealed(&self) -> u64 {
        self.slot.sealed
    }

    /// The id of the current doubt (see `damage.rs`), or 0 if there is none.
    pub(super) fn doubt(&self) -> u64 {
        self.slot.doubt
    }

    /// Durably sets the id of the doubt. Both slots get it, in case one is damaged later.
    pub(super) fn set_doubt(&mut self, doubt: u64) -> Result<(), WalError> {
        (0..SLOTS).try_for_each(|_| self.write(ManifestSlot { doubt, ..self.slot }))
    }

    /// The newest segment that may have batches.
    pub(super) fn begun(&self) -> u64 {
        self.slot.prepared.saturating_sub((!self.slot.is_begun).into())
    }

    /// Durably records that segment `begun` is the newest, and may have batches.
    pub(super) fn begin(&mut self, begun: u64) -> Result<(), WalError> {
        self.write(ManifestSlot { prepared: begun, is_begun: true, ..self.slot })
    }

    /// Durably records that segment `prepared` is the newest, and has no batch yet.
    pub(super) fn prepare(&mut self, prepared: u64) -> Result<(), WalError> {
        self.write(ManifestSlot { prepared, is_begun: false, ..self.slot })
    }

    /// Durably records that batch `sealed` is durable.
    pub(super) fn seal(&mut self, sealed: u64) -> Result<(), WalError> {
        self.write(ManifestSlot { sealed, ..self.slot })
    }

    fn write(&mut self, slot: ManifestSlot) -> Result<(), WalError> {
        let slot = ManifestSlot { count: slot.count + 1, ..slot };
        let mut bytes = vec![0; SLOT_BYTES as usize];
        bytes[..MANIFEST_USED].copy_from_slice(&slot.encode());
        self.file
            .write_all_at(&bytes, slot.count % SLOTS * SLOT_BYTES)
            .map_err(|error| WalError::io("write", &self.path, error))?;
        self.file.sync_data().map_err(|error| WalError::io("sync", &self.path, error))?;
        self.slot = slot;
        Ok(())
    }
}

/// How far the log is durable, and how far sealed, as batch numbers.
#[derive(Default)]
pub(super) struct SealProgress {
    durable: AtomicU64,
    /// The durable batch at the last check.
    seen: AtomicU64,
    sealed: AtomicU64,
}

impl SealProgress {
    pub(super) fn durable(&self, number: u64) {
        self.durable.store(number, Ordering::Relaxed);
    }

    pub(super) fn sealed(&self, number: u64) {
        self.durable(number);
        self.sealed.store(number, Ordering::Relaxed);
    }

    /// Whether the last batch needs a seal: it has none, and no batch has followed since the last
    /// check.
    pub(super) fn are_due(&self) -> bool {
        let durable = self.durable.load(Ordering::Relaxed);
        let is_idle = self.seen.swap(durable, Ordering::Relaxed) == durable;
        is_idle && self.sealed.load(Ordering::Relaxed) < durable
    }
}
