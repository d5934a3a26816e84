//! Stores message bodies (*payloads*) in append-only files, beside the rows of a checkpoint.
//!
//! A payload is written once and read once or twice. As a row, it would stay in memory, and every
//! compaction would copy it. So this layer takes large amounts of payloads out of each delta, and
//! passes the remaining rows to a [`CheckpointStore`]. The machine can then evict the payloads.
//!
//! Payloads are written in *chunks* of up to 1,024 neighbouring messages. A chunk consists of their
//! records and a *list* that locates each record. One row describes the whole chunk.
//!
//! ```text
//! payloads/7/1   [header] [records 1..1024] [list] [list] [records 1025..2048] [list] [list]
//!                                           ^
//! row of chunk 1:  file 1, offset of the list, bitmap of the live messages
//! ```
//!
//! For example, a checkpoint of 10,000 new messages of 1 KiB writes ten chunks and ten small rows.
//! When consumers delete the first 500 messages, the next checkpoint rewrites only the bitmap of
//! the first chunk. A file is removed with its last live message. If less than an eighth of a file
//! is live, the rest is moved to the newest file.
//!
//! A file is durable before the rows that refer to it, so a checkpoint is still one atomic write.
//! Unreferenced files are removed when the group loads. But absence is no proof of deletion: while
//! a group's checkpoint is missing, damaged or too old for its log, all its files stay. A
//! checkpoint that has lost a file stays, too (`restore.rs`).

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;

use super::{CheckpointError, CheckpointStore, DamagedCheckpoint};
use crate::env::Disk;
use crate::env::encryption::Cipher;
use crate::machine::PayloadChunk;
use crate::planted::{PlantedBug, planted};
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
pub(super) mod remains;
pub(super) mod restore;
mod reuse;
mod runs;
mod segments;
mod stage;
mod write;

pub(crate) use budget::PayloadBudget;
pub(super) use checkpoint::PendingCheckpoint;
use index::BlobIndex;
use open_files::OpenFiles;
pub use reuse::PayloadNumbers;
use reuse::StagedPayloads;

/// The most payload files open at a time: a quarter of a node's reserved descriptors.
const OPEN_FILES_MAX: usize = 128;

/// Sizes of payload files.
#[derive(Clone, Copy, Debug)]
pub struct BlobOptions {
    /// Fewer new payload bytes than this stay in rows: a small queue needs no files.
    pub bytes_min: u64,
    /// The most sequence numbers that one chunk spans.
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

/// A loaded checkpoint, from which a machine can be built.
pub struct LoadedCheckpoint {
    /// The header of the last write.
    pub header: Bytes,
    /// The rows that belong to no chunk, as keys and values.
    pub rows: Vec<(Bytes, Bytes)>,
    /// The messages whose payloads are in files.
    pub chunks: Vec<PayloadChunk>,
}

/// A checkpoint store that keeps payloads in separate files. Calls block on the disk.
pub struct BlobStore {
    rows: Arc<dyn CheckpointStore>,
    files: Arc<OpenFiles>,
    cipher: Cipher,
    directory: PathBuf,
    options: BlobOptions,
    /// The log in whose segments blocks may stay.
    wal: Option<Arc<Wal>>,
    pub(super) budget: PayloadBudget,
    indexes: Mutex<BTreeMap<GroupId, BlobIndex>>,
    /// The indexes of staged snapshots.
    staged: Mutex<BTreeMap<GroupId, StagedPayloads>>,
    /// Groups that have lost their latest checkpoint. Their files may hold payloads that no row
    /// lists, so none is removed.
    keeping_files: Mutex<BTreeSet<GroupId>>,
    /// The chunks that a search has found in the files of groups without a checkpoint.
    searches: Mutex<BTreeMap<GroupId, remains::SearchResult>>,
}

impl BlobStore {
    /// Wraps a store of rows.
    ///
    /// # Errors
    /// If the directory cannot be read.
    pub fn open(
        rows: Arc<dyn CheckpointStore>,
        disk: Arc<dyn Disk>,
        directory: &Path,
        options: BlobOptions,
    ) -> Result<BlobStore, CheckpointError> {
        files::prepare(&*disk, directory)?;
        Ok(BlobStore {
            rows,
            files: OpenFiles::new(disk, OPEN_FILES_MAX),
            cipher: Cipher::default(),
            directory: directory.to_owned(),
            options,
            wal: None,
            budget: PayloadBudget::default(),
            indexes: Mutex::default(),
            staged: Mutex::default(),
            keeping_files: Mutex::default(),
            searches: Mutex::default(),
        })
    }

    /// Removes the payload files and claims that interrupted work has left. They belong to groups
    /// that have no checkpoint, and for which `had_checkpoint` is false. Call it once, at startup.
    ///
    /// # Errors
    /// If a directory cannot be read or changed.
    pub fn remove_leftovers(
        &self,
        had_checkpoint: impl Fn(GroupId) -> bool,
    ) -> Result<(), CheckpointError> {
        let mut known = BTreeSet::from_iter(self.rows.groups()?);
        known.extend(self.rows.damaged_checkpoints().iter().map(|aside| aside.group));
        let deletes_on_absence = planted(PlantedBug::AbsenceAsDeletion);
        let mut groups = BTreeSet::from_iter(files::numbers(&*self.files.disk, &self.directory)?);
        groups.extend(
            self.files.segments.get().into_iter().flat_map(segments::LinkedSegments::owners),
        );
        for group in groups.into_iter().map(GroupId) {
            if !known.contains(&group) && (deletes_on_absence || !had_checkpoint(group)) {
                self.remove_files(group)?;
            } else if deletes_on_absence {
                let directory = files::directory(&self.directory, group);
                let present = files::numbers(&*self.files.disk, &directory)?;
                self.files.release_except(group.0, |file| present.contains(&file));
            }
        }
        Ok(())
    }

    /// Removes all payload files of a group, and ends its claims.
    fn remove_files(&self, group: GroupId) -> Result<(), CheckpointError> {
        files::remove_all(&self.files, &files::directory(&self.directory, group))?;
        self.files.release_except(group.0, |_| false);
        Ok(())
    }

    /// Reads and writes all payload files with `cipher`. Call it right after [`BlobStore::open`].
    #[must_use]
    pub fn with_cipher(self, cipher: Cipher) -> BlobStore {
        BlobStore { cipher, ..self }
    }

    /// See [`CheckpointStore::load`].
    ///
    /// # Errors
    /// Any error of the store; [`CheckpointError::Incomplete`] if a file or a list is lost.
    pub fn load(&self, group: GroupId) -> Result<Option<LoadedCheckpoint>, CheckpointError> {
        self.indexes.lock().remove(&group);
        while let Some(checkpoint) = self.rows.load(group)? {
            match self.new_index(group)?.load(checkpoint) {
                Ok((index, loaded)) => {
                    self.indexes.lock().insert(group, index);
                    return Ok(Some(loaded));
                }
                Err(CheckpointError::Unreadable(reason) | CheckpointError::Unrepaired(reason))
                    if self.lost_chunks(group)?.is_some() =>
                {
                    return Err(CheckpointError::Incomplete(reason));
                }
                Err(CheckpointError::Unreadable(reason)) => self.set_aside(group, &reason)?,
                Err(error) => return Err(error),
            }
        }
        Ok(None)
    }

    /// The values of one table's rows. See [`CheckpointStore::peek`].
    pub(super) fn peek(&self, group: GroupId, table: u8) -> Option<Vec<Bytes>> {
        let rows = self.rows.peek(group)?.rows.into_iter();
        Some(rows.filter(|(key, _)| key.first() == Some(&table)).map(|(_, value)| value).collect())
    }

    /// Confirms the loaded checkpoint, and removes the files of earlier ones. Files of a damaged
    /// checkpoint stay with it.
    ///
    /// # Errors
    /// Any error of the store.
    fn confirm_loaded(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.resume_file_cleanup(group);
        self.rows.confirm_loaded(group)?;
        if self.keeps_files(group) {
            return Ok(());
        }
        let others = self.files_of_staged(group);
        let indexes = self.indexes.lock();
        let index = indexes.get(&group);
        index.map_or(Ok(()), |index| index.remove_orphans(&others))
    }

    /// See [`CheckpointStore::set_aside`]. Its payloads stay where they are.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError> {
        self.indexes.lock().remove(&group);
        self.rows.set_aside(group, reason)
    }

    /// See [`CheckpointStore::damaged_checkpoints`].
    pub fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.rows.damaged_checkpoints()
    }

    /// Whether the group's files may belong to a checkpoint that is lost or damaged.
    fn keeps_files(&self, group: GroupId) -> bool {
        self.keeping_files.lock().contains(&group)
            || self.damaged_checkpoints().iter().any(|aside| aside.group == group)
    }

    /// Allows the group's files to be removed again, once it has a complete state or needs none.
    fn resume_file_cleanup(&self, group: GroupId) {
        self.keeping_files.lock().remove(&group);
        self.searches.lock().remove(&group);
    }

    /// See [`CheckpointStore::verify`].
    pub(crate) fn verify(&self, group: GroupId) -> Result<u64, String> {
        self.rows.verify(group)
    }

    /// The header of a group's checkpoint. See [`CheckpointStore::peek`].
    pub(crate) fn header(&self, group: GroupId) -> Option<Bytes> {
        self.rows.peek(group).map(|checkpoint| checkpoint.header)
    }

    /// See [`CheckpointStore::forget`].
    ///
    /// # Errors
    /// Any error of the store.
    pub fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.indexes.lock().remove(&group);
        self.staged.lock().remove(&group);
        self.rows.forget(group)?;
        self.resume_file_cleanup(group);
        self.remove_files(group)
    }

    /// See [`CheckpointStore::groups`].
    ///
    /// # Errors
    /// Any error of the store.
    pub fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        self.rows.groups()
    }

    /// Removes unreferenced files, once the rows are written.
    fn remove_unreferenced(
        &self,
        group: GroupId,
        index: &mut BlobIndex,
    ) -> Result<(), CheckpointError> {
        if self.keeps_files(group) {
            Ok(())
        } else {
            index.remove_empty_files(&self.files_of_staged(group))
        }
    }

    fn new_index(&self, group: GroupId) -> Result<BlobIndex, CheckpointError> {
        let (files, cipher) = (self.files.clone(), self.cipher.clone());
        BlobIndex::new(files, cipher, &self.directory, group, self.options)
    }
}
