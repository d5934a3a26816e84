//! The in-memory index of one group's chunks and payload files.
//!
//! A chunk is a range of messages whose payloads were written together. The index is built from the
//! chunks' rows when the checkpoint loads, and each later checkpoint updates it (`delta.rs`). It
//! tells which files are still referenced, so the removal of all others is also here.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use super::chunks::{Chunks, Entry};
use super::open_files::{InUse, OpenFiles};
use super::write::ActiveFile;
use super::{BlobOptions, Loaded, files};
use crate::env::DiskFile;
use crate::env::encryption::Cipher;
use crate::machine::row::number_in_key;
use crate::machine::{Chunk, ChunkSummary, LoadError, Run, Stored, tables};
use crate::store::{Checkpoint, StoreError};
use crate::types::GroupId;

/// The sequence numbers of written messages, with the locations of their payloads.
pub(super) type Placed = Vec<(u64, Stored)>;

/// The index of a group's payload files.
pub(super) struct BlobIndex {
    pub(super) files: Arc<OpenFiles>,
    pub(super) cipher: Cipher,
    pub(super) directory: PathBuf,
    pub(super) options: BlobOptions,
    pub(super) chunks: Chunks,
    /// All lower sequence numbers have been written, in chunks or as rows.
    pub(super) end: u64,
    pub(super) next_file: u64,
    pub(super) last: Option<ActiveFile>,
    /// Handles of its files. They hold no descriptors of their own.
    pub(super) open: BTreeMap<u64, Arc<dyn DiskFile>>,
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
    ) -> Result<BlobIndex, StoreError> {
        let directory = files::directory(directory, group);
        let next_file = files::numbers(&*files.disk, &directory)?.into_iter().max();
        Ok(BlobIndex {
            files,
            cipher,
            directory,
            options,
            chunks: Chunks::default(),
            end: 0,
            next_file: next_file.map_or(1, |number| number + 1),
            last: None,
            open: BTreeMap::new(),
            has_blocks: false,
            has_points: false,
        })
    }

    /// Builds the index from a checkpoint's rows, and opens the payload files that they refer to.
    pub(super) fn load(
        mut self,
        checkpoint: Checkpoint,
    ) -> Result<(BlobIndex, Loaded), StoreError> {
        let mut rows = Vec::new();
        let mut of_messages = Vec::new();
        let mut summaries = BTreeMap::new();
        for (key, value) in checkpoint.rows {
            match key.first() {
                Some(&tables::CHUNKS) => {
                    let first = number_in_key(&key).map_err(wrong)?;
                    let mut entry = Entry::decode(value).map_err(StoreError::Unreadable)?;
                    summaries.insert(first, std::mem::take(&mut entry.summary));
                    self.chunks.insert(first, entry);
                }
                Some(&tables::MESSAGES) => of_messages.push((key, value)),
                table => {
                    self.has_blocks |= table == Some(&tables::BLOCKS);
                    self.has_points |= table == Some(&tables::POINT_BLOCKS);
                    rows.push((key, value));
                }
            }
        }
        let mut histories: BTreeMap<u64, BTreeMap<u64, Bytes>> = BTreeMap::new();
        for (key, value) in of_messages {
            let sequence = number_in_key(&key).map_err(wrong)?;
            self.end = self.end.max(sequence + 1);
            match self.chunks.of(sequence) {
                Some((first, entry)) if entry.with_row.has(sequence - first) => {
                    histories.entry(first).or_default().insert(sequence, value);
                }
                _ => rows.push((key, value)),
            }
        }
        for number in self.chunks.files().into_keys() {
            let file = files::open(&self.files, &self.cipher, &self.directory, number)?;
            self.open.insert(number, file);
        }
        let chunks = self.load_chunks(summaries, histories)?;
        let newest =
            chunks.last().and_then(|chunk| Some(chunk.first + chunk.live.iter().last()? + 1));
        self.end = self.end.max(newest.unwrap_or(0));
        let header = checkpoint.header;
        Ok((self, Loaded { header, rows, chunks }))
    }

    /// Builds the chunks that a machine loads. Both maps are keyed by a chunk's first sequence.
    fn load_chunks(
        &mut self,
        mut summaries: BTreeMap<u64, Bytes>,
        mut histories: BTreeMap<u64, BTreeMap<u64, Bytes>>,
    ) -> Result<Vec<Chunk>, StoreError> {
        // Always read one list of each file, to detect a truncated file.
        let lasts = self.chunks.iter().map(|(first, entry)| (entry.file, first));
        for first in BTreeMap::from_iter(lasts).values() {
            summaries.remove(first);
        }
        let mut chunks = Vec::new();
        for (first, entry) in self.chunks.iter() {
            let file = self.open[&entry.file].clone();
            let (mut list, mut run, mut summary) = (Bytes::new(), None, None);
            if entry.is_run || self.has_blocks || self.has_points {
                list = read_list(&*file, entry)?;
            } else {
                let found = match summaries.remove(&first).filter(|row| !row.is_empty()) {
                    Some(encoded) => ChunkSummary::from_encoded(encoded),
                    None => ChunkSummary::of_list(&read_list(&*file, entry)?),
                };
                summary = Some(found.map_err(wrong)?);
            }
            if entry.is_run {
                let list = std::mem::take(&mut list);
                run = Some(Run::new(file.clone(), first, entry.list_at, list).map_err(wrong)?);
                self.has_blocks = true;
            }
            chunks.push(Chunk {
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
    pub(super) fn written(&mut self, others: &BTreeSet<u64>) -> Result<(), StoreError> {
        let used = self.chunks.files();
        self.last.take_if(|last| !used.contains_key(&last.number));
        self.open.retain(|number, _| used.contains_key(number));
        self.remove_orphans(others)
    }

    /// Removes the files of an abandoned write, from number `first` on.
    pub(super) fn remove_from(&self, first: u64) -> Result<(), StoreError> {
        let mut made = self.open.range(first..);
        made.try_for_each(|(number, _)| {
            files::remove(&self.files, &self.directory, *number, InUse::Remove)
        })
    }

    /// Removes the files that are neither open here nor one of the `others`.
    pub(super) fn remove_orphans(&self, others: &BTreeSet<u64>) -> Result<(), StoreError> {
        let present = BTreeSet::from_iter(files::numbers(&*self.files.disk, &self.directory)?);
        let is_used = |number: &u64| self.open.contains_key(number) || others.contains(number);
        for number in present.iter().filter(|number| !is_used(number)) {
            files::remove(&self.files, &self.directory, *number, InUse::Keep)?;
        }
        // The rows prove that these files were removed, and are not just absent.
        let [group, _] = files::id(&self.directory, 0);
        self.files.release_except(group, |file| is_used(&file) || present.contains(&file));
        Ok(())
    }
}

fn wrong(error: LoadError) -> StoreError {
    StoreError::Unreadable(error.to_string())
}

pub(super) fn read_list(file: &dyn DiskFile, entry: &Entry) -> Result<Bytes, StoreError> {
    let list = entry.read_list_at(file, entry.list_at);
    let list = list.or_else(|_| entry.read_list_at(file, entry.copy_at));
    list.map(Bytes::from).map_err(|error| match files::unreadable(error) {
        // A bad sector affects only this group and may be temporary, so nothing is set aside.
        StoreError::Reading(reason) => StoreError::Unrepaired(reason),
        error => error,
    })
}
