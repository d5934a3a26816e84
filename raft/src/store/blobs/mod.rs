//! Stores the payloads of a long backlog in append-only files, beside the rows.
//!
//! A payload is written once and read once or twice. As a row, compaction would copy it repeatedly.
//! So large amounts go to a file, and one row describes each *chunk* of neighbouring messages: its
//! position, and which are live.
//!
//! A file is durable before the rows that refer to it. Unreferenced files are removed when the
//! group loads. This is a layer over any [`Store`], and a checkpoint is still one atomic write.
//!
//! A file is removed with its last message. The remainder of a nearly empty file is moved to the
//! newest one.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;

use super::{DamagedCheckpoint, Store, StoreError};
use crate::env::Disk;
use crate::env::encryption::Cipher;
use crate::machine::Chunk;
use crate::types::GroupId;
use crate::wal::Wal;

mod budget;
mod checkpoint;
mod chunks;
pub(super) mod damage;
mod delta;
pub(super) mod files;
mod index;
pub(super) mod inspect;
mod open_files;
mod patches;
mod reuse;
mod runs;
mod segments;
mod stage;
mod write;

pub(crate) use budget::Budget;
pub(super) use checkpoint::Begun;
use index::BlobIndex;
use open_files::OpenFiles;
pub use reuse::Numbers;
use reuse::Staged;

/// Payload files that are open at a time: a quarter of a node's reserved descriptors.
const OPEN_FILES_MAX: usize = 128;

/// Sizes of payload files.
#[derive(Clone, Copy, Debug)]
pub struct BlobOptions {
    /// Fewer new payload bytes than this stay in rows: a small queue needs no files.
    pub bytes_min: u64,
    /// Sequences that a chunk spans.
    pub chunk_span: u64,
    /// A new file is started at this size.
    pub file_bytes: u64,
    /// The payloads of this many leading sequences stay in memory, if the node has room.
    pub front: u64,
}

impl Default for BlobOptions {
    fn default() -> BlobOptions {
        BlobOptions { bytes_min: 4 << 20, chunk_span: 1_024, file_bytes: 64 << 20, front: 16_384 }
    }
}

/// A checkpoint as it is loaded.
pub struct Loaded {
    /// The header of the last write.
    pub header: Bytes,
    /// Key and value, in the order of the keys.
    pub rows: Vec<(Bytes, Bytes)>,
    /// The messages whose payloads are in files.
    pub chunks: Vec<Chunk>,
}

/// Checkpoints, with payloads in files. Calls block.
pub struct BlobStore {
    rows: Arc<dyn Store>,
    files: Arc<OpenFiles>,
    cipher: Cipher,
    directory: PathBuf,
    options: BlobOptions,
    /// The log in whose segments blocks may stay.
    wal: Option<Arc<Wal>>,
    pub(super) budget: Budget,
    indexes: Mutex<BTreeMap<GroupId, BlobIndex>>,
    /// The indexes of staged snapshots.
    staged: Mutex<BTreeMap<GroupId, Staged>>,
}

impl BlobStore {
    /// Wraps a store of rows. Removes the payload files of groups without any checkpoint, even a
    /// damaged one.
    ///
    /// # Errors
    /// If the directory cannot be read.
    pub fn open(
        rows: Arc<dyn Store>,
        disk: Arc<dyn Disk>,
        directory: &Path,
        options: BlobOptions,
    ) -> Result<BlobStore, StoreError> {
        files::prepare(&*disk, directory)?;
        let mut known = rows.groups()?;
        known.extend(rows.aside().iter().map(|aside| aside.group));
        let files = OpenFiles::new(disk, OPEN_FILES_MAX);
        files::remove_orphans(&files, directory, &known)?;
        Ok(BlobStore {
            rows,
            files,
            cipher: Cipher::default(),
            directory: directory.to_owned(),
            options,
            wal: None,
            budget: Budget::default(),
            indexes: Mutex::default(),
            staged: Mutex::default(),
        })
    }

    /// Reads and writes all payload files with `cipher`. Call it right after [`BlobStore::open`].
    #[must_use]
    pub fn with_cipher(self, cipher: Cipher) -> BlobStore {
        BlobStore { cipher, ..self }
    }

    /// See [`Store::load`]. A checkpoint that has lost a file or a list is set aside, too.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn load(&self, group: GroupId) -> Result<Option<Loaded>, StoreError> {
        self.indexes.lock().remove(&group);
        while let Some(checkpoint) = self.rows.load(group)? {
            match self.new_index(group)?.load(checkpoint) {
                Ok((index, loaded)) => {
                    self.indexes.lock().insert(group, index);
                    return Ok(Some(loaded));
                }
                Err(StoreError::Unreadable(reason)) => self.put_aside(group, &reason)?,
                Err(error) => return Err(error),
            }
        }
        Ok(None)
    }

    /// The values of one table's rows. See [`Store::peek`].
    pub(super) fn peek(&self, group: GroupId, table: u8) -> Option<Vec<Bytes>> {
        let rows = self.rows.peek(group)?.rows.into_iter();
        Some(rows.filter(|(key, _)| key.first() == Some(&table)).map(|(_, value)| value).collect())
    }

    /// Confirms the loaded checkpoint, and removes the files of earlier ones. Files of a damaged
    /// checkpoint stay with it.
    ///
    /// # Errors
    /// Any error of the store.
    fn proven(&self, group: GroupId) -> Result<(), StoreError> {
        self.rows.proven(group)?;
        if self.has_aside(group) {
            return Ok(());
        }
        let others = self.files_of_staged(group);
        let indexes = self.indexes.lock();
        let index = indexes.get(&group);
        index.map_or(Ok(()), |index| index.remove_orphans(&others))
    }

    /// See [`Store::put_aside`]. Its payloads stay where they are.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn put_aside(&self, group: GroupId, reason: &str) -> Result<(), StoreError> {
        self.indexes.lock().remove(&group);
        self.rows.put_aside(group, reason)
    }

    /// See [`Store::aside`].
    pub fn aside(&self) -> Vec<DamagedCheckpoint> {
        self.rows.aside()
    }

    fn has_aside(&self, group: GroupId) -> bool {
        self.rows.aside().iter().any(|aside| aside.group == group)
    }

    /// See [`Store::forget`].
    ///
    /// # Errors
    /// Any error of the store.
    pub fn forget(&self, group: GroupId) -> Result<(), StoreError> {
        self.indexes.lock().remove(&group);
        self.staged.lock().remove(&group);
        self.rows.forget(group)?;
        files::remove_all(&self.files, &files::directory(&self.directory, group))
    }

    /// See [`Store::groups`].
    ///
    /// # Errors
    /// Any error of the store.
    pub fn groups(&self) -> Result<Vec<GroupId>, StoreError> {
        self.rows.groups()
    }

    /// Removes unreferenced files, once the rows are written.
    fn tidy(&self, group: GroupId, index: &mut BlobIndex) -> Result<(), StoreError> {
        match self.has_aside(group) {
            true => Ok(()),
            false => index.written(&self.files_of_staged(group)),
        }
    }

    fn new_index(&self, group: GroupId) -> Result<BlobIndex, StoreError> {
        let (files, cipher) = (self.files.clone(), self.cipher.clone());
        BlobIndex::new(files, cipher, &self.directory, group, self.options)
    }
}
