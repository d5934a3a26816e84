//! The in-memory index of one group's chunks and payload files.
//!
//! A chunk is a range of messages whose payloads were written together. The index is built from the
//! chunks' rows when the checkpoint loads, and each later checkpoint updates it (`delta.rs`). It
//! tells which files are still referenced, so the removal of all others is also here.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use super::chunks::{ChunkEntry, ChunkTable};
use super::open_files::{IfInUse, OpenFiles};
use super::write::ActiveFile;
use super::{BlobOptions, LoadedCheckpoint, files};
use crate::env::DiskFile;
use crate::env::encryption::Cipher;
use crate::machine::row::number_in_key;
use crate::machine::{BlockRun, ChunkSummary, LoadError, PayloadChunk, StoredPayload, tables};
use crate::store::{Checkpoint, CheckpointError};
use crate::types::GroupId;

/// The sequence numbers of written messages, with the locations of their payloads.
pub(super) type PayloadLocations = Vec<(u64, StoredPayload)>;

/// The index of a group's payload files.
pub(super) struct BlobIndex {
    pub(super) files: Arc<OpenFiles>,
    pub(super) cipher: Cipher,
    pub(super) directory: PathBuf,
    pub(super) options: BlobOptions,
    pub(super) chunks: ChunkTable,
    /// All lower sequence numbers have been written, in chunks or as rows.
    pub(super) end: u64,
    pub(super) next_file: u64,
    pub(super) active_file: Option<ActiveFile>,
    /// Handles of its files. They hold no descriptors of their own.
    pub(super) handles: BTreeMap<u64, Arc<dyn DiskFile>>,
    /// Whether payloads are blocks, which always go to files.
    pub(super) has_blocks: bool,
    /// Whether payloads are blocks of time series, whose lifetimes range from hours to a year.
    pub(super) has_points: bool,
}

impl BlobIndex {
    /// Creates an empty index, whose file numbers continue after those on disk.
    pub(super) fn new(
        files: Arc<OpenFiles>,
        cipher: Cipher,
        directory: &Path,
        group: GroupId,
        options: BlobOptions,
    ) -> Result<BlobIndex, CheckpointError> {
        let directory = files::directory(directory, group);
        let next_file = files::numbers(&*files.disk, &directory)?.into_iter().max();
        Ok(BlobIndex {
            files,
            cipher,
            directory,
            options,
            chunks: ChunkTable::default(),
            end: 0,
            next_file: next_file.map_or(1, |number| number + 1),
            active_file: None,
            handles: BTreeMap::new(),
            has_blocks: false,
            has_points: false,
        })
    }

    /// Builds the index from a checkpoint's rows, and opens the payload files that they refer to.
    pub(super) fn load(
        mut self,
        checkpoint: Checkpoint,
    ) -> Result<(BlobIndex, LoadedCheckpoint), CheckpointError> {
        let mut rows = Vec::new();
        let mut message_rows = Vec::new();
        let mut summaries = BTreeMap::new();
        for (key, value) in checkpoint.rows {
            match key.first() {
                Some(&tables::CHUNKS) => {
                    let first = number_in_key(&key).map_err(to_store_error)?;
                    let mut entry =
                        ChunkEntry::decode(value).map_err(CheckpointError::Unreadable)?;
                    summaries.insert(first, std::mem::take(&mut entry.summary));
                    self.chunks.insert(first, entry);
                }
                Some(&tables::MESSAGES) => message_rows.push((key, value)),
                table => {
                    self.has_blocks |= table == Some(&tables::BLOCKS);
                    self.has_points |= table == Some(&tables::POINT_BLOCKS);
                    rows.push((key, value));
                }
            }
        }
        let mut histories: BTreeMap<u64, BTreeMap<u64, Bytes>> = BTreeMap::new();
        for (key, value) in message_rows {
            let sequence = number_in_key(&key).map_err(to_store_error)?;
            self.end = self.end.max(sequence + 1);
            match self.chunks.find_live(sequence) {
                Some((first, entry)) if entry.with_row.contains(sequence - first) => {
                    histories.entry(first).or_default().insert(sequence, value);
                }
                _ => rows.push((key, value)),
            }
        }
        for number in self.chunks.files().into_keys() {
            let file = files::open(&self.files, &self.cipher, &self.directory, number)?;
            self.handles.insert(number, file);
        }
        let chunks = self.load_chunks(summaries, histories)?;
        let newest =
            chunks.last().and_then(|chunk| Some(chunk.first + chunk.live.iter().last()? + 1));
        self.end = self.end.max(newest.unwrap_or(0));
        let header = checkpoint.header;
        Ok((self, LoadedCheckpoint { header, rows, chunks }))
    }

    /// Builds the chunks that a machine loads. Both maps are keyed by a chunk's first sequence.
    fn load_chunks(
        &mut self,
        mut summaries: BTreeMap<u64, Bytes>,
        mut histories: BTreeMap<u64, BTreeMap<u64, Bytes>>,
    ) -> Result<Vec<PayloadChunk>, CheckpointError> {
        // Always read one list of each file, to detect a truncated file.
        let lasts = self.chunks.iter().map(|(first, entry)| (entry.file, first));
        for first in BTreeMap::from_iter(lasts).values() {
            summaries.remove(first);
        }
        let mut chunks = Vec::new();
        for (first, entry) in self.chunks.iter() {
            let file = self.handles[&entry.file].clone();
            let (mut list, mut run, mut summary) = (Bytes::new(), None, None);
            if entry.is_run || self.has_blocks || self.has_points {
                list = read_list(&*file, entry)?;
            } else {
                let found = match summaries.remove(&first).filter(|row| !row.is_empty()) {
                    Some(encoded) => ChunkSummary::from_encoded(encoded),
                    None => ChunkSummary::of_list(&read_list(&*file, entry)?),
                };
                summary = Some(found.map_err(to_store_error)?);
            }
            if entry.is_run {
                let list = std::mem::take(&mut list);
                run = Some(
                    BlockRun::new(file.clone(), first, entry.list_at, list)
                        .map_err(to_store_error)?,
                );
                self.has_blocks = true;
            }
            chunks.push(PayloadChunk {
                list,
                run,
                summary,
                file,
                first,
                live: entry.live.clone(),
                histories: histories.remove(&first).unwrap_or_default(),
            });
        }
        Ok(chunks)
    }

    /// Removes empty files, once the rows are written.
    pub(super) fn remove_empty_files(
        &mut self,
        others: &BTreeSet<u64>,
    ) -> Result<(), CheckpointError> {
        let used = self.chunks.files();
        self.active_file.take_if(|last| !used.contains_key(&last.number));
        self.handles.retain(|number, _| used.contains_key(number));
        self.remove_orphans(others)
    }

    /// Removes the files of an abandoned write, from number `first` on.
    pub(super) fn remove_from(&self, first: u64) -> Result<(), CheckpointError> {
        let mut made = self.handles.range(first..);
        made.try_for_each(|(number, _)| {
            files::remove(&self.files, &self.directory, *number, IfInUse::Remove)
        })
    }

    /// Removes the files that are neither open here nor one of the `others`.
    pub(super) fn remove_orphans(&self, others: &BTreeSet<u64>) -> Result<(), CheckpointError> {
        let present = BTreeSet::from_iter(files::numbers(&*self.files.disk, &self.directory)?);
        let is_used = |number: &u64| self.handles.contains_key(number) || others.contains(number);
        for number in present.iter().filter(|number| !is_used(number)) {
            files::remove(&self.files, &self.directory, *number, IfInUse::Keep)?;
        }
        // The rows prove that these files were removed, and are not just absent.
        let [group, _] = files::id(&self.directory, 0);
        self.files.release_except(group, |file| is_used(&file) || present.contains(&file));
        Ok(())
    }
}

fn to_store_error(error: LoadError) -> CheckpointError {
    CheckpointError::Unreadable(error.to_string())
}

pub(super) fn read_list(file: &dyn DiskFile, entry: &ChunkEntry) -> Result<Bytes, CheckpointError> {
    let list = entry.read_list_at(file, entry.list_at);
    let list = list.or_else(|_| entry.read_list_at(file, entry.copy_at));
    list.map(Bytes::from).map_err(|error| match files::unreadable(error) {
        // A bad sector affects only this group and may be temporary, so nothing is set aside.
        CheckpointError::Reading(reason) => CheckpointError::Unrepaired(reason),
        error => error,
    })
}
